# SPDX-License-Identifier: Apache-2.0
"""An HTTP client that keeps a session cookie, as a browser does."""
import html
import http.client
import json
import ssl
import struct
import urllib.parse

from harness.lib import check

COOKIE = "__Host-watchfire"


class Browser:
    """Keeps cookies, follows nothing, and names its origin as browsers do."""

    def __init__(self, c, node, cert=None):
        self.address, self.cookies = node.address, {}
        self.tls = ssl.create_default_context(cafile=c.ca)
        if cert:
            self.tls.load_cert_chain(*cert)

    def at(self, node):
        self.address = node.address
        return self

    def open(self, method, path, body=None, **headers):
        all_ = {"user-agent": "Mozilla/5.0 (X11; Linux x86_64; rv:128.0) Gecko/20100101 Firefox/128.0",
                "cookie": "; ".join(["theme=dark"] + ["%s=%s" % each for each in self.cookies.items()]),
                "origin": "https://" + self.address if method == "POST" else None}
        all_.update({name.replace("_", "-"): value for name, value in headers.items()})
        connection = http.client.HTTPSConnection(self.address, context=self.tls, timeout=60)
        connection.request(method, path, body, {name: value for name, value in all_.items() if value})
        answer = connection.getresponse()
        for line in answer.headers.get_all("set-cookie", []):
            name, value = line.split(";")[0].split("=", 1)
            self.cookies[name] = value
            if "Max-Age=0" in line:
                del self.cookies[name]
        return answer

    def page(self, path, form=None, **headers):
        answer = self.open("GET", path, **headers) if form is None else self.open(
            "POST", path, urllib.parse.urlencode(form), content_type="application/x-www-form-urlencoded", **headers)
        answer.text = html.unescape(answer.read().decode())
        return answer

    def call(self, method, headers={}, **request):
        answer = self.open("POST", "/watchfire.v1." + method, json.dumps(request),
                           content_type="application/json", **headers)
        return dict(json.load(answer), status=answer.status)

    def me(self):
        return self.call("AccessService/WhoAmI")

    def watch(self):
        """Returns a function that reads the stream to its end, and returns the error's code."""
        answer = self.open("POST", "/watchfire.v1.LogService/WatchEvents", b"\0\0\0\0\2{}",
                           content_type="application/connect+json")

        def message():
            flags, size = struct.unpack(">BI", answer.read(5))
            return flags, json.loads(answer.read(size))

        def end():
            while True:
                flags, body = message()
                if flags & 2:
                    return body["error"]["code"]
        check(message()[0] == 0, "the watch has not begun")
        return end
