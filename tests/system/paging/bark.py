#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Bark, against a mock of bark-server: critical alerts, its errors, Apple's size limit, and paging without a quorum."""
import base64
import http.server
import json
import pathlib
import re
import threading

from harness.lib import Cli, check, step, wait_for
from harness.vendor_cluster import PUBLIC, VendorCluster

KEYS = {user: user.ljust(22, "7") for user in ("ada", "bob", "cat")}


class Bark(http.server.BaseHTTPRequestHandler):
    def log_message(self, *args: object) -> None:
        pass

    def answer(self, body: bytes) -> tuple[int, object]:
        if self.headers["Authorization"] != "Basic " + base64.b64encode(b"ops:sesame").decode():
            return 418, "I'm a teapot"
        if self.path == "/bark/info":
            return 200, dict(version="v2")
        assert (self.command, self.path) == ("POST", "/bark/push")
        push = json.loads(body)
        if push["device_key"] not in KEYS.values():
            return 400, dict(code=400, message="failed to get device token: not in the database")
        if len(re.sub(b"[<>&]", b"xu003c", body)) > 3900:
            return 500, dict(code=500, message="push failed: PayloadTooLarge")
        c.world.keep("bark", push["device_key"], push["title"] + "\n" + push["body"], push)
        return 200, dict(code=200, message="success")

    def do_POST(self) -> None:
        status, answer = self.answer(self.rfile.read(int(self.headers["Content-Length"] or 0)))
        self.send_response(status)
        self.end_headers()
        self.wfile.write(json.dumps(answer).encode())

    do_GET = do_POST


def health(expected: str) -> None:
    wait_for(expected, lambda: all(expected in str(row) for row in c.call(
        "ProviderService/GetProvider", name="bark")["soundings"]), 60, 0.2)


def is_critical(push: dict) -> bool:
    return (push["level"], push.get("volume"), push.get("call")) == ("critical", "10", "1")


server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Bark)
threading.Thread(target=server.serve_forever, daemon=True).start()
url = "http://127.0.0.1:%d/bark" % server.server_port

with VendorCluster(probe_seconds=2) as c:
    c.start()
    cli = Cli(c)

    step("a wrong password and an unknown key are reported")
    setup = pathlib.Path(c.home, "setup.yaml")
    setup.write_text('providers: [{name: bark, channel: bark, account: ops, url: "%s"}]' % url)
    cli.ok("apply", str(setup), "-y")
    health("HTTP 418")
    check("username and password" in str(cli("provider", "test", "bark", "--to", KEYS["ada"])), "the password")
    c.call("ProviderService/SetProviderSecret", name="bark", secret="sesame")
    health("GOOD")
    check("not registered" in str(cli("provider", "test", "bark", "--to", "unknown")), "the key")

    step("the app's URL serves as an address, and verification codes do not ring")
    for user, key in KEYS.items():
        c.responder(user, dict(bark=("%s/%s/Body Text?sound=bell" % (url, key), key)))
    check(all(m.fields["level"] == "active" and "call" not in m.fields for m in c.world.messages()), "a code rang")

    step("an urgent page is a critical alert, and its link acknowledges")
    alert = c.trigger("ada", 'Łódź "is" down')
    push = c.take(KEYS["ada"]).fields
    check(is_critical(push) and 'Łódź "is" down' in push["title"] and push["url"].startswith(PUBLIC), str(push))
    c.webhook(push["url"] + "/ack", "")
    check(c.acknowledged_by(alert) == "ada", "the link")

    step("a long page fits")
    c.call("AlertService/TriggerAlert", service="bob", signal=dict(
        summary="<" * 250, details="<é>" * 1000, url="https://example.org/?" + "&" * 1500,
        severity="ALERT_SEVERITY_CRITICAL"))
    check(is_critical(c.take(KEYS["bob"]).fields), "the long page")

    step("one node pages without a quorum")
    c.rest()
    for node in c.nodes[1:]:
        node.process.kill()
    cli.ok("--timeout", "50", "alert", "trigger", "cat", "uplink lost")
    message = c.take(KEYS["cat"])
    check(is_critical(message.fields) and "no quorum" in message.text, str(message))
