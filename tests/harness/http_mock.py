# SPDX-License-Identifier: Apache-2.0
"""An HTTP or HTTPS server on loopback that records each request, and answers it with the test's function.

    with HttpMock(lambda request: Response(200, {"id": 1}) if request.path == "/send" else Response(404)) as vendor:
        ...  # give vendor.url to Watchfire
        wait_for("a message", lambda: vendor.requests)[0].json()
"""
import dataclasses
import email.message
import http.server
import json
import ssl
import threading
import urllib.parse


@dataclasses.dataclass
class Request:
    method: str
    path: str
    query: dict  # each name has a list of values
    headers: email.message.Message
    body: bytes

    def json(self):
        return json.loads(self.body)


@dataclasses.dataclass
class Response:
    status: int = 204
    body: object = b""  # bytes, text, or a value to send as JSON
    headers: dict = dataclasses.field(default_factory=dict)


class Handler(http.server.BaseHTTPRequestHandler):
    def answer(self):
        length = int(self.headers.get("Content-Length", 0))
        body = self.rfile.read(length)
        if len(body) < length:  # the sender gave up, so a real receiver would drop the request
            return
        url = urllib.parse.urlsplit(self.path)
        request = Request(self.command, url.path, urllib.parse.parse_qs(url.query), self.headers, body)
        self.server.requests.append(request)
        self.send(self.server.respond(request))

    do_GET = do_HEAD = do_POST = do_PUT = do_PATCH = do_DELETE = answer

    def send(self, response):
        body, headers = response.body, response.headers
        if not isinstance(body, (bytes, str)):
            body, headers = json.dumps(body), {"Content-Type": "application/json", **headers}
        if isinstance(body, str):
            body = body.encode()
        self.send_response(response.status)
        for name, value in {"Content-Length": len(body), **headers}.items():
            self.send_header(name, value)
        self.end_headers()
        if self.command != "HEAD":
            self.wfile.write(body)

    def log_message(self, *args):
        pass


class HttpMock(http.server.ThreadingHTTPServer):
    request_queue_size = 128

    def __init__(self, respond=lambda request: Response(), certificate=None):
        """With the files (certificate, key), it speaks HTTPS as localhost."""
        super().__init__(("127.0.0.1", 0), Handler)
        self.respond, self.requests, self.failed_handshakes = respond, [], 0
        self.tls, self.url = None, f"http://127.0.0.1:{self.server_port}"
        if certificate:
            self.tls, self.url = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER), f"https://localhost:{self.server_port}"
            self.tls.load_cert_chain(*certificate)
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def finish_request(self, request, address):
        if not self.tls:
            return super().finish_request(request, address)
        try:
            connection = self.tls.wrap_socket(request, server_side=True)
        except OSError:
            self.failed_handshakes += 1
            return
        with connection:
            super().finish_request(connection, address)

    def __exit__(self, *exception):
        self.shutdown()
        self.server_close()
