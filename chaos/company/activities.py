# SPDX-License-Identifier: Apache-2.0
"""What the company does. Each function is one round of a worker.

A server that is cut off pages with its last configuration. A round that changes the configuration therefore waits
until all servers have the change before it causes an alert.
"""
import datetime
import time

from company import formats, outages, region, setup
from company.client import HOSTNAME, PUBLIC_URL
from company.journal import ON_TIME_S, OPERATOR
from company.receivers import CALLER
from company.setup import POLL_S
from company.worker import Worker
from harness import switchboard

CHANNEL_PAUSE_S = 150
HEARTBEAT_S = 20
METRIC_AFTER_S = 5


def page(w: Worker, service: str, address: str, source: str = "") -> None:
    w.rest(address)
    w.outside.calling[address] = w.marker
    tool = w.send(service)
    w.respond(w.expect(address, source or tool))
    w.send(service, firing=False)


def channel(w: Worker) -> None:
    page(w, w.name, setup.ADDRESSES[w.name])
    w.sleep_until(w.company.now() + CHANNEL_PAUSE_S)


def phone(w: Worker) -> None:
    """Another provider is the first choice in each round."""
    carriers, numbers = setup.CARRIERS[w.name], setup.PHONES[w.name]
    for i, name in enumerate(carriers):
        w.api.call("ProviderService/UpdateProvider", updateMask="rank",
                   provider=dict(name=name, rank=1 + (i - w.round - 1) % len(carriers)))
    page(w, f"{w.name}{w.round % len(numbers)}", numbers[w.round % len(numbers)])


def rotation(w: Worker) -> None:
    previous, user = (setup.ROTATION[i % len(setup.ROTATION)] for i in (w.round - 1, w.round))
    if w.round % 2:
        w.api.call("ScheduleService/UpdateSchedule", schedule=setup.schedule_of(user), updateMask="layers")
        w.api.await_all_servers()
        page(w, "rotation", user, "schedule-edit")
    else:
        ends = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(hours=1)
        created = w.api.call("ScheduleService/CreateOverride", override=dict(
            schedule="rotation", user=user, insteadOf=previous, endsAt=ends.isoformat()))
        w.api.await_all_servers()
        page(w, "rotation", user, "override")
        w.api.call("ScheduleService/DeleteOverride", id=created["override"]["id"])


def escalation(w: Worker) -> None:
    w.rest(*setup.STEPS)
    w.send(w.name)
    w.expect(setup.STEPS[0])
    w.respond(w.expect(setup.STEPS[1], within=setup.STEP_S + ON_TIME_S))
    w.send(w.name, firing=False)


def alert_events(w: Worker) -> None:
    """The outgoing webhook and the chat channel learn of a spooled request when the spool is merged."""
    def needs() -> list[str]:
        return ["quorum", "merge"] if w.api.spooled else ["quorum"]
    w.rest(w.name)
    w.send(w.name)
    for due in [w.expect(w.name), w.expect("/events", needs=needs(), stream="events"),
                w.expect("#alerts", needs=needs())]:
        w.receive(due)
    w.send(w.name, firing=False)
    w.receive(w.expect("/events", marker=w.marker + "/resolved", needs=needs(), stream="events"))


def primary_pager(w: Worker) -> None:
    w.rest(w.name + "-backup")
    w.send(w.name)
    w.respond(w.expect(w.name, "forwarding", backup=w.name + "-backup"))
    w.send(w.name, firing=False)


def mailbox(w: Worker) -> None:
    w.rest(w.name)
    w.outside.imap.deliver("DOWN: " + w.marker)
    w.respond(w.expect(w.name, within=POLL_S + ON_TIME_S, needs=["imap"]))
    w.outside.imap.deliver("OK: " + w.marker)


def hotline(w: Worker) -> None:
    def post(url: str, body: str, headers: dict[str, str]) -> tuple[int, bytes]:
        return 200, w.api.post(url.removeprefix(PUBLIC_URL), body, {
            **headers, "Host": HOSTNAME, "Content-Type": "application/x-www-form-urlencoded"})
    w.rest(w.name)
    switchboard.Call(post, w.outside.vendors, PUBLIC_URL + "/twilio/hotline/support", w.marker.replace("mk", CALLER),
                     ["no-answer"], "The shop is down").run()
    w.respond(w.expect(w.name), "Resolve")


def manual_page(w: Worker) -> None:
    w.rest(w.name)
    w.api.call("AlertService/CallPeople", targets=["user:" + w.name], why=w.marker)
    w.respond(w.expect(w.name), "Resolve")


def ping(w: Worker, result: str) -> None:
    w.api.post(f"/ping/{formats.key_of(w.name)}/{w.marker}/{result}", "", {})


def failed_ping(w: Worker) -> None:
    w.api.create("Heartbeat", name=w.marker, service=w.name, every="86400s")
    w.api.await_all_servers()
    w.rest(w.name)
    ping(w, "fail")
    w.respond(w.expect(w.name))
    ping(w, "ok")
    w.api.await_all_servers()
    w.api.call("HeartbeatService/DeleteHeartbeat", name=w.marker)


def missed_ping(w: Worker) -> None:
    w.rest(w.name)
    w.api.create("Heartbeat", name=w.marker, service=w.name, every=f"{HEARTBEAT_S - 1}s", grace="1s")
    w.respond(w.expect(w.name, within=HEARTBEAT_S + ON_TIME_S, needs=["quorum"]))
    w.api.call("HeartbeatService/DeleteHeartbeat", name=w.marker)


def break_target(w: Worker, within: float) -> None:
    w.api.await_all_servers()
    w.rest(w.name)
    w.outside.web.down.add("/" + w.marker)
    w.respond(w.expect(w.name, within=within))
    w.outside.web.down.remove("/" + w.marker)
    time.sleep(2 * POLL_S)


def probe(w: Worker) -> None:
    w.api.create("Probe", name=w.marker, url=f"{w.outside.web.url}/{w.marker}", every=f"{POLL_S}s", service=w.name)
    break_target(w, POLL_S + ON_TIME_S)
    w.api.call("ProbeService/DeleteProbe", name=w.marker)


def probed_metric(w: Worker) -> None:
    w.api.create("Probe", name=w.marker, url=f"{w.outside.web.url}/{w.marker}", every=f"{POLL_S}s")
    w.api.create("Vital", name=w.marker, source="VITAL_SOURCE_AVAILABILITY", probes=[w.marker], badBelow="70",
                 service=w.name, alertAfter=f"{METRIC_AFTER_S}s")
    break_target(w, POLL_S + METRIC_AFTER_S + ON_TIME_S)
    w.api.call("VitalService/DeleteVital", name=w.marker)
    w.api.call("ProbeService/DeleteProbe", name=w.marker)


def pushed_metric(w: Worker) -> None:
    w.api.create("Vital", name=w.marker, source="VITAL_SOURCE_PUSHED", badBelow="70", service=w.name)
    w.rest(w.name)
    w.api.call("VitalService/PushVital", name=w.marker, value="10")
    w.respond(w.expect(w.name))
    w.api.call("VitalService/PushVital", name=w.marker, value="100")
    w.api.call("VitalService/DeleteVital", name=w.marker)


def incident(w: Worker) -> None:
    number = w.api.call("IncidentService/DeclareIncident", title="Checkout fails", severity="SEVERITY_SEV1",
                        componentGroups=["Shop"])["incident"]["id"]

    def sitrep() -> None:
        w.new_marker()
        w.api.call("IncidentService/PostSitrep", incidentId=number, whatIsBroken=w.marker, impact="Europe",
                   beingDone="A rollback", who="Ana")
        for to in *setup.STAFF, "company", "/tickets":
            w.expect(to, "sitrep", needs=["quorum", to], stream="sitreps")

    def status(kind: str) -> None:
        w.new_marker()
        w.api.call("StatusService/PostStatus", incidentId=number, body=w.marker, kind="STATUS_KIND_" + kind,
                   overrideFindings=True)
        for to in *setup.CUSTOMERS, "/subscriber":
            w.expect(to, "status-update", needs=["quorum"], stream="status")

    w.api.call("IncidentService/ChangeIncidentState", incidentId=number, to="INCIDENT_STATE_CONFIRMED")
    status("ISSUE")
    for _ in range(4):
        w.idle(60)
        for _ in range(2):  # close together, so that one could overtake the other
            sitrep()
            status("UPDATE")
        time.sleep(5)
    w.api.call("IncidentService/ChangeIncidentState", incidentId=number, to="INCIDENT_STATE_RESOLVED")
    status("RESOLVED")


def operator(w: Worker) -> None:
    """Acknowledges the next self-monitoring alert."""
    while len(w.outside.inboxes.get(OPERATOR, [])) <= w.round:
        w.sleep_until(w.company.now() + 1)
    message = w.outside.inboxes[OPERATOR][w.round]
    w.company.world.say("the operator reads: " + message.text.splitlines()[0])
    for alert in w.api.call("AlertService/ListAlerts", service="watchfire", open=True).get("alerts", []):
        if alert["id"] == message.marker:
            w.api.call("AlertService/AcknowledgeAlert", alertId=message.marker)


ACTIVITIES = {
    **dict.fromkeys(setup.ADDRESSES, channel), **dict.fromkeys(setup.PHONES, phone),
    **dict.fromkeys(("pagerduty", "opsgenie"), primary_pager),
    "database": outages.with_release, "dns": outages.with_remaining_symptom,
    **{activity.__name__.replace("_", "-"): activity for activity in (
        rotation, escalation, alert_events, mailbox, hotline, manual_page, failed_ping, missed_ping, probe,
        probed_metric, pushed_metric, incident, region.lost_region, operator)}}
