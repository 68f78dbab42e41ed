#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""One input's crashes turn off nothing that other alerts need, and slow work is no hang."""
import pathlib
import socketserver
import ssl
import subprocess
import threading
import time

from harness.lib import check, step
from harness.bugs import MARKER, OWNER, BuggyCluster, wait_for

SLOW_REPLY_S = 12  # within an IMAP command's timeout; three replies exceed the hang limit


class SlowImap(socketserver.BaseRequestHandler):
    SLOW = {b"EXAMINE": b"* 1 EXISTS\r\n* OK [UIDVALIDITY 1] x\r\n", b"FETCH": b"* 1 FETCH (UID 1)\r\n", b"UID": b""}

    def handle(self):
        with self.server.tls.wrap_socket(self.request, server_side=True) as connection:
            connection.sendall(b"* OK ready\r\n")
            for line in connection.makefile("rb"):
                tag, command = line.split()[:2]
                if command == b"CAPABILITY":
                    connection.sendall(b"* CAPABILITY IMAP4rev1 AUTH=PLAIN SASL-IR\r\n")
                if command in self.SLOW:
                    time.sleep(SLOW_REPLY_S)
                    self.server.slow_replies += 1
                connection.sendall(self.SLOW.get(command, b"") + tag + b" OK done\r\n")


def start_imap():
    """The node trusts the server from its next start."""
    key, certificate = c.home / "imap.key", c.home / "imap.pem"
    subprocess.run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=127.0.0.1", "-addext",
                    "subjectAltName=IP:127.0.0.1", "-keyout", key, "-out", certificate],
                   check=True, capture_output=True)
    config = pathlib.Path(c.nodes[0].config)
    config.write_text(config.read_text().replace("pager: {", f"pager: {{provider_ca: {certificate}, "))
    server = socketserver.TCPServer(("127.0.0.1", 0), SlowImap)
    server.slow_replies, server.tls = 0, ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    server.tls.load_cert_chain(certificate, key)
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server


def expect_page(service, person):
    wait_for("the alert to be accepted", lambda: c.send_alert(service, "disk", "disk full"))
    wait_for("a page with its text", lambda: any("disk full" in page["text"] for page in c.pager.pages(person)))


with BuggyCluster(1) as c:
    c.add_service(1, "ann")
    c.add_service(2, "bob")
    imap = start_imap()

    step("a text that crashes the only provider is omitted, and the provider stays on")
    c.plant("crash", "request_body")
    c.send_alert(0, "bad", MARKER)
    wait_for("the page without text", lambda: any("omitted" in page["text"] for page in c.pager.pages(OWNER)))
    expect_page(1, "ann")
    check(c.fired() == 1, f"{c.fired()} crashes")

    step("requests without a key close no route")
    c.plant("crash", "strstr")
    wait_for("a refusal", lambda: c.post(c.nodes[0], "/v2/enqueue", dict(note=MARKER))[0])
    check(c.fired() == 3, f"{c.fired()} crashes")
    expect_page(2, "bob")

    step("a slow mail server is no hang")
    wait_for("the node", c.all_ready)
    c.pager.connections.clear()
    c.pager.call("MailboxService/CreateMailbox", mailbox=dict(
        name="slow", service="s0", url="imaps://127.0.0.1:%d" % imap.server_address[1], account="alerts"))
    c.pager.call("MailboxService/SetMailboxSecret", name="slow", secret="password")
    wait_for("three slow replies", lambda: imap.slow_replies >= 3, 120)
    check(c.exits() == 3, "the node has aborted")
