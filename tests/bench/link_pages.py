# SPDX-License-Identifier: Apache-2.0
"""Reads the forms on the page behind a link, as a browser would submit them."""
import html.parser


class Forms(html.parser.HTMLParser):
    def __init__(self, text):
        super().__init__()
        self.fields, self.buttons, self.in_button = {}, [], False
        self.feed(text)

    def handle_starttag(self, tag, attributes):
        given = dict(attributes)
        field = {given["name"]: given.get("value", "")} if "name" in given else {}
        if tag == "form":
            self.fields = {}
        elif tag == "input" and (given.get("type") == "hidden" or "checked" in given):
            self.fields.update(field)
        elif tag == "button":
            self.buttons.append(["", self.fields, field])
            self.in_button = True

    def handle_data(self, text):
        if self.in_button:
            self.buttons[-1][0] += text

    def handle_endtag(self, tag):
        self.in_button &= tag != "button"

    def submitted_by(self, words):
        """Returns what the first button with those words in its label sends, or None."""
        return next((fields | own for label, fields, own in self.buttons if words in label), None)
