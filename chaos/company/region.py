# SPDX-License-Identifier: Apache-2.0
"""A region is lost with its server, and a commander holds the alerts from there.

No page is due for an alert that waits, so the judge reports such a page as misdirected.
"""
import json
from typing import Any

from company import formats, setup
from company.outages import await_open_alerts
from company.worker import Worker

LOST, HEALTHY = "eu-west-1", "us-east-1"
OUTAGE_LEFT_S = 45  # enough to page, declare and hold while the server is away


def send(w: Worker, service: str, marker: str, region: str, action: str = "trigger", only: Any = None) -> None:
    if action == "resolve":
        w.await_abandoned_requests()
    w.api.post("/v2/enqueue", json.dumps(dict(
        routing_key=formats.key_of(service), event_action=action, dedup_key=marker,
        payload=dict(summary=marker, severity="critical", custom_details=dict(region=region)))), {}, only=only)


def await_lost_server(w: Worker) -> Any:
    """Returns a server of another region. A server that is cut off does not learn of the hold, and would page."""
    c = w.company
    while True:
        for fault in c.journal.faults[-1:]:
            if len(fault.absent) == 1 and fault.end > c.now() + OUTAGE_LEFT_S:
                return w.api.rng.choice([node for node in c.world.nodes if node.name not in fault.absent])
        w.sleep_until(c.now() + 1)


def hold(w: Worker, service: str, server: Any) -> str:
    """The region's first alert pages, and its responder holds the region. Returns the incident."""
    send(w, service, w.marker, LOST, only=server)
    w.receive(w.expect(service))
    [alert] = await_open_alerts(w, service, 1)
    w.api.call("AlertService/AcknowledgeAlert", alertId=alert["id"])
    incident = w.api.call("IncidentService/DeclareIncident", alertId=alert["id"], title=f"{LOST} is down",
                          severity="SEVERITY_SEV1")["incident"]["id"]
    w.api.call("IncidentService/HoldPlace", incidentId=incident, matchers=["region=" + LOST])
    return str(incident)


def lost_region(w: Worker) -> None:
    first, *early, late, last = setup.REGIONAL
    server = await_lost_server(w)
    incident, markers = hold(w, first, server), {first: w.marker}

    def fail(service: str, only: Any = None) -> None:
        w.new_marker()
        markers[service] = w.marker
        send(w, service, w.marker, LOST, only=only)

    for service in early:
        fail(service, server)
    w.new_marker()
    send(w, early[0], w.marker, HEALTHY, only=server)
    w.respond(w.expect(early[0], "healthy-region"))
    send(w, early[0], w.marker, HEALTHY, "resolve")

    w.api.await_all_servers()
    for service in late, last:  # these meet the next faults
        w.idle()
        fail(service)
    await_open_alerts(w, last, 1)
    w.idle()

    for service in first, *early, late:
        send(w, service, markers[service], LOST, "resolve")
        await_open_alerts(w, service, 0)
    w.api.call("IncidentService/ReleasePlace", incidentId=incident)
    w.respond(w.expect(last, "released-region"))
    send(w, last, w.marker, LOST, "resolve")
    await_open_alerts(w, last, 0)
    w.api.call("IncidentService/ChangeIncidentState", incidentId=incident, to="INCIDENT_STATE_RESOLVED")
