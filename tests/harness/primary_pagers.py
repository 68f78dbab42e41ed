# SPDX-License-Identifier: Apache-2.0
"""Mocks of PagerDuty (Events API v2, webhooks v3) and Opsgenie (Alert API, Webhook integration).

Like the vendors, they also send webhooks for changes that came through their API. Sources:

- PagerDuty/developer-docs: "Events API v2 Overview", "Events API Rate Limits", and the webhooks' "Overview" and
  "Behavior". An incident with alerts has no incident_key (PagerDuty/pdpyras#44).
- docs.opsgenie.com: "Alerts and Alert Fields" and "Alert API". They give the fields' limits, but not what happens
  beyond them, so the mock refuses. Jira Service Management's path is from prometheus/alertmanager#3949.

The mocks retry a webhook sooner than the vendors, and without a limit.
"""
import hmac
import http.server
import json
import queue
import re
import threading
import time
import urllib.parse
import uuid
from dataclasses import dataclass, field
from datetime import datetime, timezone
from typing import Callable

SECRET = "a-webhook-secret-of-the-mock"


@dataclass
class Incident:
    key: str
    title: str
    severity: str = ""
    status: str = "triggered"
    created: float = field(default_factory=time.time)
    id: str = field(default_factory=lambda: str(uuid.uuid4()))


class Handler(http.server.BaseHTTPRequestHandler):
    def do_POST(self) -> None:
        body = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        status, response = (500, {}) if self.server.down else self.server.receive(self.path, self.headers, body)
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.end_headers()
        self.wfile.write(json.dumps(response).encode())

    def log_message(self, *args: object) -> None:
        pass


class Mock(http.server.ThreadingHTTPServer):
    """deliver(body, headers) posts a webhook and returns its status. `requests` has (action, key)."""
    disabled_after = float("inf")  # dropped webhooks in a row

    def __init__(self, api_key: str, deliver: Callable[[bytes, dict], int]):
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = "http://%s:%d" % self.server_address
        self.api_key, self.deliver = api_key, deliver
        self.down = self.silent = False
        self.incidents, self.requests, self.statuses = {}, [], []
        self.dropped = 0
        self.accepted_at = []
        self.webhooks = queue.Queue()
        for work in self.serve_forever, self.send_webhooks:
            threading.Thread(target=work, daemon=True).start()

    def send_webhooks(self) -> None:
        while True:
            body = self.webhooks.get()
            if self.dropped < self.disabled_after:
                while (status := self.deliver(body, self.sign(body))) >= 500 or status == 429:
                    time.sleep(0.2)
                self.dropped = self.dropped + 1 if status >= 400 else 0
                self.statuses.append(status)
            self.webhooks.task_done()

    def change(self, incident: Incident, status: str, person: bool = True) -> None:
        incident.status = status
        if not self.silent:
            self.webhooks.put(self.webhook(incident, status, person))

    def open(self, key: str, title: str, severity: str = "") -> Incident:
        incident = Incident(key, title, severity)
        self.change(incident, "triggered", False)
        self.incidents[key] = incident
        return incident

    def act(self, action: str, key: str, title: str = "", severity: str = "") -> None:
        self.requests.append((action, key))
        incident = self.incidents.get(key)
        is_open = incident and incident.status != "resolved"
        if action == "trigger" and not is_open:
            self.open(key, title, severity)
        elif action != "trigger" and is_open:
            self.change(incident, action + "d", False)


def iso(t: float, unit: str) -> str:
    return datetime.fromtimestamp(t, timezone.utc).isoformat(timespec=unit).replace("+00:00", "Z")


class PagerDuty(Mock):
    service = ""
    reports_keys = False  # incident_key is null
    disabled_after = 3

    def receive(self, path: str, headers: dict, body: dict) -> tuple[int, dict]:
        action, key, payload = body.get("event_action"), body.get("dedup_key", ""), body.get("payload", {})
        valid = action in ("acknowledge", "resolve") or (
            action == "trigger" and 0 < len(payload.get("summary", "")) <= 1024 and payload.get("source")
            and payload.get("severity") in ("critical", "error", "warning", "info")
            and all(link.get("href") for link in body.get("links", [])))
        valid = valid and int(headers["Content-Length"]) <= 512 * 1024
        if path != "/v2/enqueue" or body.get("routing_key") != self.api_key or not valid or not 0 < len(key) <= 255:
            return 400, dict(status="invalid event", message="Event object is invalid")
        if sum(t > time.monotonic() - 60 for t in self.accepted_at) >= 120:
            return 429, dict(message="Request Limit Exceeded")
        self.accepted_at.append(time.monotonic())
        self.act(action, key, payload.get("summary", ""), payload.get("severity", ""))
        return 202, dict(status="success", message="Event processed", dedup_key=key)

    def webhook(self, incident: Incident, status: str, person: bool) -> bytes:
        agent = dict(type="user_reference", summary="Pat Doe") if person else dict(type="inbound_integration_reference")
        timed_out = status == "unacknowledged" and not person
        return json.dumps(dict(event=dict(
            id=str(uuid.uuid4()), event_type="incident." + status, resource_type="incident", client=None,
            agent=None if timed_out else agent, occurred_at=iso(time.time(), "milliseconds"),
            data=dict(id=incident.id, type="incident", status=status.replace("unacknowledged", "triggered"),
                      title=incident.title, urgency="high", priority=None, conference_bridge=None, resolve_reason=None,
                      incident_key=incident.key if self.reports_keys else None,
                      created_at=iso(incident.created, "seconds"),
                      service=dict(id="P" + self.service, type="service_reference", summary=self.service))))).encode()

    def sign(self, body: bytes, secret: str = SECRET) -> dict:
        return {"X-PagerDuty-Signature": ",".join(
            "v1=" + hmac.new(key.encode(), body, "sha256").hexdigest() for key in ("rotated", secret))}


def fits_opsgenie(body: dict) -> bool:
    limits = dict(message=130, alias=512, description=15000, entity=512, source=100, user=100, tags=20)
    return (all(len(body.get(name, "")) <= most for name, most in limits.items())
            and all(len(tag) <= 50 for tag in body.get("tags", []))
            and sum(len(name) + len(value) for name, value in body.get("details", {}).items()) <= 8000)


class Opsgenie(Mock):
    def receive(self, path: str, headers: dict, body: dict) -> tuple[int, dict]:
        if headers["Authorization"] != "GenieKey " + self.api_key:
            return 401, dict(message="Could not authenticate")
        path = path.removeprefix("/jsm/ops/integration")
        if match := re.fullmatch(r"/v2/alerts/([^/]+)/(acknowledge|close)\?identifierType=alias", path):
            self.act(match[2].replace("close", "resolve"), urllib.parse.unquote(match[1]))
        elif (path == "/v2/alerts" and body["message"] and re.fullmatch("P[1-5]", body["priority"])
              and all(isinstance(value, str) for value in body["details"].values()) and fits_opsgenie(body)):
            self.act("trigger", body["alias"], body["message"], body["priority"])
        else:
            return 422, dict(message="Request body is not processable")
        return 202, dict(result="Request will be processed", took=0.1, requestId=str(uuid.uuid4()))

    def webhook(self, incident: Incident, status: str, person: bool) -> bytes:
        actions = dict(triggered="Create", acknowledged="Acknowledge", unacknowledged="UnAcknowledge", resolved="Close")
        return json.dumps(dict(
            action=actions[status], source=dict(name="", type="web" if person else "API"), integrationType="Webhook",
            alert=dict(alertId=incident.id, alias=incident.key, message=incident.title,
                       username="pat@example.org" if person else "System",
                       createdAt=int(incident.created * 1000), updatedAt=time.time_ns()))).encode()

    def sign(self, body: bytes, secret: str = SECRET) -> dict:
        return {"Authorization": "Bearer " + secret}
