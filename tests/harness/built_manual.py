# SPDX-License-Identifier: Apache-2.0
"""Reads the built manual as a browser would, from a node or from the static site."""
import html.parser
import re
from urllib.parse import urldefrag, urljoin, urlsplit


class Page(html.parser.HTMLParser):
    """ids, links (also to images, styles and scripts), and code: one text for each span or line of a block."""

    def __init__(self, text):
        super().__init__()
        self.ids, self.links, self.code, self.inside = set(), [], [], None
        self.feed(text)

    def handle_starttag(self, tag, attributes):
        attributes = dict(attributes)
        self.ids.add(attributes.get("id"))
        self.links += [attributes[name] for name in ("href", "src", "action") if name in attributes]
        if tag == "pre" or (tag == "code" and not self.inside):
            self.inside, self.text = tag, ""

    def handle_data(self, data):
        if self.inside:
            self.text += data

    def handle_endtag(self, tag):
        if tag != self.inside:
            return
        self.inside = None
        if tag == "code":
            self.code.append(" ".join(self.text.split()))
        else:
            self.code += [re.sub(r"(^|\s)# .*", "", line).strip()
                          for line in re.sub(r"\\\n\s*", "", self.text).splitlines()]


def crawl(fetch, starts):
    """Follows all links from the given paths. fetch(path) returns bytes, or None if there is no such file.

    Returns the files as {path: Page or bytes}, and a description of each broken link."""
    files, broken, waiting = {}, [], [("the test", start) for start in starts]
    for source, link in waiting:
        path, anchor = urldefrag(link)
        if path not in files:
            content = files[path] = fetch(path)
            if content and content.startswith(b"<!doctype html>"):
                files[path] = Page(content.decode())
                waiting += [(path, urljoin(path, to)) for to in files[path].links if not urlsplit(to).scheme]
        if files[path] is None or (anchor and anchor not in getattr(files[path], "ids", ())):
            broken.append("%s: %s does not exist" % (source, link))
    return files, broken
