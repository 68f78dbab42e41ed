# SPDX-License-Identifier: Apache-2.0
"""A call over SIP when nothing else works: row 46 of the matrix."""
import http.server
import pathlib
import queue
import re
import threading
import time
import urllib.parse
from typing import Any

import net
from harness import pages, sip
from registry import scenario

OFFICE = net.MGMT % 254
NUMBER = "+15551230100"
RINGS_WITHIN_S = 15


class Twilio(http.server.BaseHTTPRequestHandler):
    """Passes health checks, and completes the call with the verification code."""
    calls: queue.Queue[str] = queue.Queue()

    def do_GET(self) -> None:
        self.wfile.write(b'HTTP/1.0 200 OK\r\n\r\n{"sid": "CA1", "status": "completed"}')

    def do_POST(self) -> None:
        self.calls.put(urllib.parse.unquote(self.rfile.read(int(self.headers["Content-Length"])).decode()))
        self.do_GET()


def prepare(w: Any) -> None:
    w.dns = sip.NameServer(w.folder, OFFICE, [OFFICE])
    key = pathlib.Path(w.folder, "pager.key")
    key.touch(0o600)
    key.write_text(w.rng.randbytes(32).hex())
    for node in w.nodes:
        with open(node.config, "a") as config:
            config.write("pager: {key_file: %s, provider_probe_seconds: 5}\n" % key)


def add_voice(pager: Any, twilio_port: int) -> None:
    """Twilio is the first choice, and SIP the second."""
    voice = dict(channel="CHANNEL_VOICE", sender="+15550001111")
    pager.call("ProviderService/CreateProvider", provider=dict(
        voice, name="twilio", account="AC1", url=f"http://{OFFICE}:{twilio_port}"))
    pager.call("ProviderService/SetProviderSecret", name="twilio", secret="token")
    contact = pager.call("ContactService/CreateContact", contact=dict(
        user="ada", channel="CHANNEL_VOICE", address=NUMBER, rules=[dict(urgency="URGENCY_HIGH")]))["contact"]
    code = re.findall(r"\d(?:, \d){5}", Twilio.calls.get(timeout=pages.PATIENCE_S))[0]
    pager.call("ContactService/VerifyContact", contactId=contact["id"], code=code.replace(", ", ""))
    pager.call("ProviderService/CreateProvider", provider=dict(
        voice, name="pbx", vendor="VENDOR_SIP", url="sip:pbx.test", rank=1))


def last_resort(w: Any) -> None:
    """DNS and all HTTP providers fall silent, two of three nodes are killed, and an alert arrives at once.
    A SIP phone must ring within 15 seconds, and its key must acknowledge."""
    phone = sip.Phone(w.folder, NUMBER, 5060, OFFICE)
    twilio = http.server.ThreadingHTTPServer((OFFICE, 0), Twilio)
    threading.Thread(target=twilio.serve_forever, daemon=True).start()
    pager = pages.Pager(w.cluster, OFFICE)
    pager.person("ada")
    add_voice(pager, twilio.server_port)
    pager.service(0, ("ada", 86400))
    survivor = w.rng.choice(w.nodes)
    cache = pathlib.Path(survivor.data, "dns-cache")
    w.wait_for("the trunk's health check", lambda: cache.exists() and "pbx.test" in cache.read_text())

    w.mark("outage", "DNS and the HTTP providers are silent")
    w.dns.down = True
    survivor.where.run("nft", "add table inet http; add chain inet http out { type filter hook output priority 0; }; "
                       "add rule inet http out tcp dport { %d, %d } drop" % (twilio.server_port, pager.server_port))
    w.kill(*w.others(survivor))
    alerted = time.monotonic()
    pager.fire(0, connection=pager.connect(survivor, pages.PATIENCE_S))
    phone.expect("INCOMING")
    seconds = time.monotonic() - alerted
    w.figure("the phone rang: alert_to_ring_s=%.1f" % seconds)
    w.expect(seconds <= RINGS_WITHIN_S, "the phone rang only after %.1f s" % seconds)
    w.expect(not pager.pages(), "an HTTP provider was reached")

    def acknowledged(stale: bool) -> bool:
        alerts = pager.call("AlertService/ListAlerts", read=dict(stale=stale)).get("alerts", [])
        return any(alert.get("acknowledgedBy") == "ada" for alert in alerts)
    phone.pick_up()
    phone.press("4")
    w.wait_for("the acknowledgement without a quorum", lambda: acknowledged(True))
    phone.hang_up()
    survivor.where.run("nft", "delete table inet http")
    w.restart(*w.others(survivor))
    w.wait_for("the acknowledgement in the log", lambda: acknowledged(False), pages.PATIENCE_S)


scenario("sip-last-resort", rows=[46], nodes=3, topology="flat:20:3", prepare=prepare)(last_resort)
