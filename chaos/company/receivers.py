# SPDX-License-Identifier: Apache-2.0
"""Everything outside the cluster. Each message that arrives goes into the journal."""
import http.server
import json
import pathlib
import re
import threading
import time
from collections.abc import Callable
from typing import Any

import net
from company import push
from company.journal import OPERATOR, Arrival, Journal
from harness import audience, dovecot, modems, providers, sip_trunks, vendors
from harness import primary_pagers

HOST = net.MGMT % 254
CALLER = "+141555"  # a hotline's caller has a marker's digits after this prefix


def marker_in(text: str) -> str:
    """An update may quote earlier updates, so the highest marker is its own."""
    return str(max(re.findall(r"\bmk\d{5}\b", text.replace(CALLER, "mk")), default=""))


class Receivers(providers.World):
    def __init__(self, folder: str, journal: Journal, clock: Callable[[], float]) -> None:
        super().__init__(folder, HOST)
        self.journal, self.clock = journal, clock
        self.inboxes: dict[str, list[Arrival]] = {}
        self.calling: dict[str, str] = {}  # the marker of each phone's latest alert, because SIP carries no text
        self.proxy.RequestHandlerClass = push.Handler
        self.vendors, self.web, self.imap = vendors.Vendors(self, HOST), Web(self), dovecot.Dovecot(HOST)
        self.relays = [audience.Relay(HOST, self) for _ in range(2)]
        self.modem = modems.AtModem(lambda to, text: self.keep("modem", to, text))
        self.trunk = sip_trunks.Trunk(HOST)
        self.answered: set[sip_trunks.Call] = set()

    def record(self, provider: str, to: str, text: str, marker: str, labelled: bool | None) -> None:
        arrival = Arrival(marker, to, self.clock(), text, provider, labelled)
        self.journal.arrivals.append(arrival)
        self.inboxes.setdefault(to, []).append(arrival)

    def keep(self, provider: str, to: str, text: str, fields: Any = None, node: Any = None, status: Any = None) -> Any:
        """The harness's mocks call this for each message."""
        marker, details = marker_in(text), fields or {}
        if to == OPERATOR:
            marker = details["alert"]["id"] if details["alert"] else details["key"]
        if provider == "telnyx":
            provider += "-voice" if "Texml" in details else "-sms"
        if not details.get("edits") and not details.get("thread_ts"):
            self.record(provider, to, text, marker, "may be a repeat" in text.lower())
        return super().keep(provider, to, text, fields, node, status)

    def extend(self, emails: Any) -> None:
        """The relays call this for each email."""
        for email in emails:
            self.keep("email", email.to, email.text)

    def poll(self) -> None:
        """Collects the script's messages, and acknowledges SIP calls with key 4."""
        for file in pathlib.Path(self.programs).glob("*.ran"):
            self.keep("exec", *file.read_text().split("\n", 1))
            file.unlink()
        for call in self.trunk.calls:
            if call not in self.answered:
                self.answered.add(call)
                self.record("sip", call.number, "", self.calling.get(call.number, "unknown"), None)
                call.answer()
            elif call.confirmed and not call.ended:
                call.press(4)
                if time.monotonic() - call.began > 10:
                    call.request("BYE")


class WebHandler(http.server.BaseHTTPRequestHandler):
    server: "Web"

    def do_GET(self) -> None:
        self.wfile.write(b"HTTP/1.0 %d X\r\n\r\n" % (503 if self.path in self.server.down else 200))

    def do_POST(self) -> None:
        text = self.rfile.read(int(self.headers["Content-Length"])).decode()
        if self.path in self.server.down:
            self.wfile.write(b"HTTP/1.0 503 X\r\n\r\n")
            return
        marker = marker_in(text) + ("/resolved" if json.loads(text).get("type") == "alert.resolved" else "")
        self.server.receivers.record("", self.path, text, marker, self.headers["Watchfire-Repeat"] == "true")
        self.wfile.write(b"HTTP/1.0 200 X\r\n\r\n")


class Web(http.server.ThreadingHTTPServer):
    """The targets of probes and outgoing webhooks. The paths in `down` return 503."""
    request_queue_size = 128

    def __init__(self, receivers: Receivers) -> None:
        super().__init__((HOST, 0), WebHandler)
        self.receivers, self.url = receivers, f"http://{HOST}:{self.server_port}"
        self.down: set[str] = set()
        threading.Thread(target=self.serve_forever, daemon=True).start()


class Primary(primary_pagers.Mock):
    """A primary pager whose responder acknowledges at once. As at the vendors, only a new incident pages."""
    receivers: Receivers
    service: str

    def server_bind(self) -> None:
        self.server_address = HOST, 0
        super().server_bind()

    def open(self, key: str, title: str, severity: str = "") -> primary_pagers.Incident:
        incident = super().open(key, title, severity)
        self.receivers.record(self.service, self.service, title, marker_in(title), False)
        self.change(incident, "acknowledged")
        return incident


class PagerDuty(Primary, primary_pagers.PagerDuty):
    service = "pagerduty"


class Opsgenie(Primary, primary_pagers.Opsgenie):
    service = "opsgenie"
