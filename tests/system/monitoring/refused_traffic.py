#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Failures of real traffic become findings, which end with their cause. Each request goes to another server."""
import base64
import contextlib
import hmac
import http.server
import itertools
import json
import pathlib
import re
import shutil
import socketserver
import threading
import urllib.parse
import uuid

from harness.lib import Cli, InitCluster, check, step, wait_for
from harness import dovecot
from harness.pages import Pager

PATIENCE_S = 90
PUBLIC, SECRET = "https://page.watchfire.test", "a" * 32
turns = itertools.count()


class Vendor(http.server.BaseHTTPRequestHandler):
    """Slack, Twilio and a probe's target."""
    channel_error = ""

    def do_POST(self) -> None:
        request = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        error = self.channel_error if b"#ops" in request else ""
        body = json.dumps(dict(ok=not error, error=error, status="active")).encode()
        self.send_response(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_POST

    def log_message(self, *args: object) -> None:
        pass


class Trunk(socketserver.BaseRequestHandler):
    def handle(self) -> None:
        lines = self.request[0].decode().split("\r\n")
        statuses = dict(OPTIONS="200 OK", INVITE='404 Account blocked D19 +1 555 0100 <sip:bo@pbx> "\\ é')
        if status := statuses.get(lines[0].split()[0]):
            kept = [x + ";tag=1" * x.startswith("To:") for x in lines if re.match("(Via|From|To|Call-ID|CSeq):", x)]
            response = "\r\n".join(["SIP/2.0 " + status, *kept, "Content-Length: 0", "", ""])
            self.request[1].sendto(response.encode(), self.client_address)


def listen(server: socketserver.BaseServer) -> str:
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return "%s:%d" % server.server_address


def post(path: str, body: str = "{}", **headers: str) -> int:
    with contextlib.closing(pager.connect(c.nodes[next(turns) % len(c.nodes)], 60)) as connection:
        connection.request("POST", path, body, {name.replace("_", "-"): text for name, text in headers.items()})
        return connection.getresponse().status


def findings(code: str) -> list[dict]:
    return [f for f in json.loads(cli("doctor", "--json")[1])["findings"] if f["code"] == code]


def raised(code: str, words: str, severity: str = "WARNING") -> None:
    found = wait_for(code, lambda: [f for f in findings(code) if words in f.get("subject", "") + f["problem"]],
                     PATIENCE_S, 0.5)[0]
    print("  {problem}\n    {fix}".format(**found))
    check(found["severity"].endswith(severity), str(found))


def cleared(code: str) -> None:
    wait_for(code + " to end", lambda: not findings(code), PATIENCE_S, 0.5)


def deleted_key(name: str, used: bool = True) -> str:
    made = pager.call("ServiceService/CreateRoutingKey", service="s0", name=name)
    check(not used or post(f"/ping/{made['secret']}/job") == 200, "the key does not work")
    cli.ok("key", "delete", made["key"]["id"], "-y")
    return made["secret"]


def test_keys() -> None:
    step("a deleted key is noticed in every format, unless it never worked or came only once")
    cli.ok("heartbeat", "create", "job", "--service", "s0", "--every", "1h")
    senders = dict(
        events=lambda key: post("/v2/enqueue", json.dumps(dict(routing_key=key, event_action="resolve"))),
        alertmanager=lambda key: post("/hooks/alertmanager/" + key),
        prometheus=lambda key: post("/api/v2/alerts", "[]", Authorization="Bearer " + key),
        opsgenie=lambda key: post("/v2/alerts", Authorization="GenieKey " + key),
        notes=lambda key: post("/v2/alerts/1/notes", Authorization="GenieKey " + key),
        tickets=lambda key: post("/hooks/tickets/" + key),
        ping=lambda key: post(f"/ping/{key}/job"))
    unused = deleted_key("stray", used=False)
    for name, send in senders.items():
        key = deleted_key(name)
        for secret in unused, deleted_key("stray"), key, key:
            check(send(secret) // 100 == 4, name)
        raised("DELETED_KEY_REFUSED", name, "CRITICAL")
        check("stray" not in str(findings("DELETED_KEY_REFUSED")), name)

    step("a deleted heartbeat")
    cli.ok("heartbeat", "delete", "job", "-y")
    for name in ["never", "job"] * 2:
        check(post(f"/ping/{0:032}/{name}") == 404, name)
    raised("HEARTBEAT_REFUSED", "job")
    check(len(findings("HEARTBEAT_REFUSED")) == 1, "a heartbeat that never existed is reported")
    cli.ok("heartbeat", "create", "job", "--service", "s0", "--every", "1h")
    cleared("HEARTBEAT_REFUSED")


def call(hotline: str, token: str, url: str = PUBLIC) -> int:
    form = dict(CallSid="CA" + uuid.uuid4().hex, From="+15557770000", To="+15550100100")
    path = "/twilio/hotline/" + hotline
    signed = hmac.digest(token.encode(), (url + path + "".join(k + v for k, v in form.items())).encode(), "sha1")
    return post(path, urllib.parse.urlencode(form), Host=url.removeprefix("https://"),
                X_Twilio_Signature=base64.b64encode(signed).decode())


def test_hotline() -> None:
    step("a hotline's signature")
    cli.ok("settings", "set", "--public-url", PUBLIC)
    cli.ok("provider", "create", "tw", "voice", "--url", vendor, "--account", "AC0", "--sender", "+15550100100")
    pager.call("ProviderService/SetProviderSecret", name="tw", secret=SECRET)
    for name in "never", "support":
        pager.call("HotlineService/CreateHotline", hotline=dict(name=name, service="s0", provider="tw"))
    wait_for("calls at all servers", lambda: all(call("support", SECRET) == 200 for _ in c.nodes), PATIENCE_S)
    wait_for("the calls to be stored", lambda: len(findings("HOTLINE_UNTESTED")) == 1, PATIENCE_S)
    for name in ["never"] * 3 + ["support"] * 3:
        check(call(name, "rotated") == 403, name)
    raised("HOTLINE_REFUSED", "support")
    check(len(findings("HOTLINE_REFUSED")) == 1, "a hotline that never worked is reported")
    check(not findings("HOTLINE_WRONG_URL"), "a wrong signature is urgent")
    check(all(call("support", SECRET, "https://old.watchfire.test") == 403 for _ in range(2)), "it is accepted")
    raised("HOTLINE_WRONG_URL", "support", "CRITICAL")
    check(call("support", SECRET) == 200, "the call was refused")
    cleared("HOTLINE_WRONG_URL")
    cleared("HOTLINE_REFUSED")


def webhook(secret: str) -> int:
    body = json.dumps(dict(event=dict(event_type="pagey.ping", occurred_at="2026-12-01T00:00:00Z")))
    signature = hmac.digest(secret.encode(), body.encode(), "sha256").hex()
    return post("/hooks/primary/pd", body, X_PagerDuty_Signature="v1=" + signature)


def test_primary_pager() -> None:
    step("a primary pager's webhook")
    cli.ok("primary-pager", "create", "pd", "pagerduty", "--service", "s0", "--wait", "1s", "--url", vendor)
    check(webhook(SECRET) == 503, "without a secret, the status must make PagerDuty retry")
    pager.call("PrimaryPagerService/SetPrimaryPagerSecret", name="pd", secret=SECRET)
    wait_for("a webhook", lambda: all(webhook(SECRET) == 202 for _ in c.nodes), PATIENCE_S)
    check(all(webhook("rotated") == 401 for _ in c.nodes), "a wrong secret is accepted")
    raised("PRIMARY_WEBHOOK_REFUSED", "pd")
    pager.fire(0, "unanswered")
    raised("PRIMARY_SILENT", "pd")
    check(webhook(SECRET) == 202, "the webhook was refused")
    cleared("PRIMARY_WEBHOOK_REFUSED")
    cleared("PRIMARY_SILENT")
    cli.ok("primary-pager", "delete", "pd", "-y")


def test_mailbox() -> None:
    step("a device sends from a new address")
    cli.ok("mailbox", "create", "ups", mail.url, "--account", "alerts", "--service", "s0", "--every", "1s",
           "--sender", "@example.com")
    pager.call("MailboxService/SetMailboxSecret", name="ups", secret=dovecot.PASSWORD)
    mail.deliver("On battery")
    mail.deliver("One", "Two", "Three", sender="ups@elsewhere.test")
    raised("MAILBOX_SENDER_REFUSED", "ups")
    check("elsewhere" not in cli("doctor", "--json")[1], "a finding quotes an unknown sender")
    cli.ok("mailbox", "update", "ups", "--sender", "@elsewhere.test")
    cleared("MAILBOX_SENDER_REFUSED")


def test_chat() -> None:
    step("one chat channel's error is not its provider's")
    cli.ok("provider", "create", "slack", "slack", "--url", vendor)
    pager.call("ProviderService/SetProviderSecret", name="slack", secret="xoxb-mock")
    cli.ok("provider", "update", "slack", "--chat", "#ops")
    for Vendor.channel_error in "is_archived", "channel_not_found", "not_in_channel":
        pager.fire(0, Vendor.channel_error)
        raised("CHAT_CHANNEL_FAILING", Vendor.channel_error)
        check(not pager.call("ProviderService/GetProvider", name="slack")["condition"].get("failing"), "it is blamed")
    Vendor.channel_error = ""
    pager.fire(0, "unarchived")
    cleared("CHAT_CHANNEL_FAILING")


def test_trunk() -> None:
    step("a SIP trunk's reason is shown, without numbers and addresses")
    trunk = listen(socketserver.UDPServer(("127.0.0.1", 0), Trunk))
    cli.ok("provider", "create", "pbx", "voice", "--vendor", "sip", "--url", "sip:" + trunk, "--sender", "2001")
    said = pager.post("/watchfire.v1.ProviderService/TestProvider", dict(name="pbx", address="+15550100111"),
                      pager.connect(c.nodes[0], 60))["detail"]
    check(said.endswith("(SIP 404); the server says: Account blocked D19"), said)


mail = None if dovecot.unavailable() else dovecot.Dovecot()
vendor = "http://" + listen(http.server.ThreadingHTTPServer(("127.0.0.1", 0), Vendor))
with InitCluster() as c, contextlib.ExitStack() as cleanup:
    for config in (pathlib.Path(node.config) for node in c.nodes):
        shutil.copy(mail.ca if mail else c.ca, f"{config}.ca")
        config.write_text(config.read_text().replace("pager:\n", f"pager:\n  provider_ca: {config}.ca\n")
                          + "checks: {interval_seconds: 2, public: 'off'}\n")
    if mail:
        cleanup.callback(mail.stop)
    c.start()
    pager, cli = Pager(c), Cli(c)
    pager.person("ada")
    pager.service(0, ("ada", 3600))
    pager.call("ProbeService/CreateProbe", probe=dict(
        name="shop", url=vendor, authenticated=True, every="2s", timeout="1s"))
    test_keys()
    test_hotline()
    test_primary_pager()
    if mail:
        test_mailbox()
    test_chat()
    test_trunk()

    step("a probe that never runs")
    raised("PROBE_NOT_RUNNING", "credentials are missing")
    pager.call("ProbeService/UpdateProbe", probe=dict(name="shop"), updateMask="authenticated")
    cleared("PROBE_NOT_RUNNING")

    step("the senders with deleted keys have stopped")
    cleared("DELETED_KEY_REFUSED")
