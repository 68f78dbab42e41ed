# SPDX-License-Identifier: Apache-2.0
"""A webhook receiver behind HTTPS, with a CA of its own, and the steps from an empty cluster to a first page."""
import http.server
import json
import re
import ssl
import threading

from lib import certs, wait_for


class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.server.fetched.add(self.path)
        self.send_response(204)
        self.end_headers()

    def do_POST(self):
        self.server.messages.append(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
        self.do_GET()

    def log_message(self, *args):
        pass


class Receiver(http.server.ThreadingHTTPServer):
    def __init__(self, folder):
        super().__init__(("127.0.0.1", 0), Handler)
        authority = certs.Authority(str(folder))
        self.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.tls.load_cert_chain(*authority.issue("receiver"))
        self.ca, self.url = authority.ca, f"https://localhost:{self.server_port}"
        self.messages, self.fetched, self.failed_handshakes = [], set(), 0
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def finish_request(self, request, address):
        try:
            connection = self.tls.wrap_socket(request, server_side=True)
        except OSError:
            self.failed_handshakes += 1
            return
        with connection:
            super().finish_request(connection, address)

    def message(self, kind):
        return wait_for(f"a message of kind {kind}", lambda: [m for m in self.messages if m["kind"] == kind], 60)[0]

    def first_page(self, cli):
        """Pages the caller through a schedule and this receiver. cli(*args) returns the command's output."""
        self.messages.clear()
        cli("provider", "create", "hook", "webhook", "--url", self.url, "--unprobed")
        contact = cli("contact", "add", "webhook", "phone", "-q").strip()
        cli("contact", "verify", contact, re.search(r"\d{6,}", self.message("code")["text"])[0])
        user = cli("whoami", "-q").strip()
        cli("schedule", "create", "daily", "--user", user, "--zone", "Europe/Prague", "--every", "day",
            "--since", "2024-01-01T00:00")
        cli("policy", "create", "first", "--step", "schedule:daily 5m")
        cli("service", "create", "website", "--policy", "first")
        cli("alert", "trigger", "website", "My first page")
        return self.message("alert")
