# SPDX-License-Identifier: Apache-2.0
"""A company loses a region for four hours, and a server with it: row 52 of the matrix.

The servers share a wall clock that the scenario moves forward.
"""
import concurrent.futures
import datetime
import json
import time
from collections.abc import Callable
from typing import Any

import nemesis
import net
from harness import lib, pages, waiting
from registry import scenario
from world import World

LOST, HEALTHY = "eu-west-1", "us-east-1"
TEAMS = [f"team{i}" for i in range(12)]
SERVICES = [f"s{i}" for i in range(60)]
# The region's Prometheus alerts for six of its services before it dies, and for four it never gets to.
# A monitor outside the region sees the other 14.
STALE, UNMONITORED, WATCHED = SERVICES[:6], SERVICES[6:10], SERVICES[10:24]
MONITORING = SERVICES[-2]  # has the heartbeat of that Prometheus
COMMANDER = "team10-first"  # is paged for the first alert
JUMP_MINUTES, HOLD_MINUTE, END_MINUTE = 5, 10, 240


def shared_clock(w: World) -> None:
    for node in w.nodes:
        nemesis.own_clock(w, node)


def team_of(service: str) -> str:
    return TEAMS[SERVICES.index(service) % len(TEAMS)]


def key_of(service: str) -> str:
    return service.ljust(32, "x")


class Company:
    def __init__(self, w: World) -> None:
        self.w, self.minute, self.ahead = w, 0, 0
        self.pager = pages.Pager(w.cluster, net.MGMT % 254)
        self.phones = pages.PushPhones(self.pager)
        self.prometheus_runs = False

    def set_up(self) -> None:
        with concurrent.futures.ThreadPoolExecutor(12) as pool:
            list(pool.map(self.add_team, TEAMS))
            list(pool.map(self.add_service, SERVICES))
        self.pager.call("HeartbeatService/CreateHeartbeat", heartbeat={
            "name": "prometheus", "service": MONITORING, "every": "300s", "grace": "240s",
            "labels": ["region=" + LOST]})
        self.prometheus_runs = True
        for status in "firing", "resolved":  # an ordinary week
            for service in UNMONITORED:
                self.alertmanager(service, "DiskFilling", status)
            self.event(SERVICES[-1], "slow", HEALTHY, "trigger" if status == "firing" else "resolve")
        self.pass_until(30)
        self.minute = 0
        self.phones.arrived.clear()

    def add_team(self, team: str) -> None:
        people = [team + "-first", team + "-second"]
        for user in people:
            self.phones.person(user)
        self.pager.call("TeamService/CreateTeam", team={"name": team, "members": people})
        self.pager.call("PolicyService/CreatePolicy", policy={
            "name": team, "repeats": 3, "steps": [{"users": [user], "wait": "600s"} for user in people]})

    def add_service(self, name: str) -> None:
        team = team_of(name)
        self.pager.call("ServiceService/CreateService", service={"name": name, "team": team, "policy": team})
        self.pager.call("ServiceService/CreateRoutingKey", service=name, secret=key_of(name))

    def alertmanager(self, service: str, name: str, status: str = "firing", path: str = "/hooks/alertmanager") -> None:
        alert = {"status": status, "labels": {"alertname": name, "severity": "critical", "region": LOST}}
        self.pager.post(path, {"status": status, "alerts": [alert]}, bearer=key_of(service))

    def event(self, service: str, name: str, region: str = LOST, action: str = "trigger") -> None:
        self.pager.post("/v2/enqueue", {
            "routing_key": key_of(service), "event_action": action, "dedup_key": f"{name}/{region}",
            "payload": {"summary": f"{service} is {name} in {region}", "severity": "critical",
                        "custom_details": {"region": region}}})

    def as_commander(self, method: str, **request: Any) -> Any:
        cluster = self.w.cluster
        request["requestId"] = f"{method}-{self.minute}".replace("/", "-")

        def attempt() -> Any:
            answer = json.loads(lib.answer_to(cluster, self.w.leader(), cluster.user(COMMANDER), method, **request)
                                or '{"code": "unavailable"}')
            return answer.get("code") not in ("unavailable", "deadline_exceeded") and [answer]
        answer = waiting.wait_for(method, attempt, pages.PATIENCE_S)[0]
        self.w.expect("code" not in answer, f"{method}: {answer}")
        return answer

    def has_followed_the_clock(self) -> bool:
        status = json.loads(lib.answer_to(self.w.cluster, self.w.leader(), self.w.cluster.admin,
                                          "ClusterService/GetClusterStatus") or "{}")
        return "time" in status and datetime.datetime.fromisoformat(status["time"]).timestamp() > (
            time.time() + self.ahead - 30)

    def pass_until(self, minute: int) -> None:
        """After each jump, one write has the cluster see the time, and the next comes after its timers."""
        while self.minute < minute:
            if self.prometheus_runs:
                self.alertmanager(MONITORING, "Watchdog", path=f"/ping/{key_of(MONITORING)}/prometheus")
            self.w.sleep(0.3)  # most messages have arrived by then
            jump = min(minute - self.minute, JUMP_MINUTES)
            self.minute, self.ahead = self.minute + jump, self.ahead + 60 * jump
            for node in self.w.nodes:
                nemesis.write_clock(node, f"+{self.ahead}")
            self.w.wait_for("the cluster's time", self.has_followed_the_clock, pages.PATIENCE_S)
            for _ in range(2):
                self.event(SERVICES[-1], "slow", HEALTHY, "resolve")

    def settle(self, what: str, condition: Callable[[], Any]) -> None:
        self.w.wait_for(what, condition, pages.PATIENCE_S)

    def open_alerts(self) -> list[Any]:
        answer = self.pager.call("AlertService/ListAlerts", open=True, pageSize=1000)
        return [alert for alert in answer.get("alerts", []) if "service" in alert]


def region_fails(c: Company) -> str:
    """Returns the incident."""
    c.w.kill(c.w.leader())
    c.event(WATCHED[0], "down")
    c.settle("the first page", lambda: c.phones.alarms(COMMANDER))
    first = next(alert["id"] for alert in c.open_alerts() if alert["service"] == WATCHED[0])
    incident = c.as_commander("IncidentService/DeclareIncident", alertId=first, severity="SEVERITY_SEV1")
    for service in STALE:
        c.alertmanager(service, "HighErrorRate")
    c.prometheus_runs = False
    for service in WATCHED[1:8]:
        c.event(service, "down")
    c.pass_until(5)
    for service in STALE[:3]:  # Alertmanager ends what Prometheus no longer repeats
        c.alertmanager(service, "HighErrorRate", "resolved")
    return str(incident["incident"]["id"])


def commander_holds(c: Company, incident: str) -> None:
    offer = c.pager.call("AlertService/GetOutage", incidentId=incident).get("sharedPlace", {})
    c.w.expect(offer.get("matcher") == "region=" + LOST, f"the commander is offered {offer}")
    c.as_commander("IncidentService/HoldPlace", incidentId=incident, matchers=["region=" + LOST])
    c.settle("the region's alerts to wait", lambda: all(
        "symptom" in alert or alert["state"] == "ALERT_STATE_ACKNOWLEDGED"
        for alert in c.open_alerts() if alert["service"] in STALE + WATCHED))
    c.w.sleep(2)  # pages that had left before the hold


def healthy_region_pages(c: Company, service: str) -> None:
    """The clock is not moved meanwhile, so only a page without a wait can arrive."""
    began = time.monotonic()
    c.event(service, "overloaded", HEALTHY)
    c.settle("the healthy region's page",
             lambda: c.phones.alarms(team_of(service) + "-first", f"{service} is overloaded in {HEALTHY}"))
    c.w.figure(f"at minute {c.minute}, the healthy region's page arrived after {time.monotonic() - began:.2f} s")
    c.event(service, "overloaded", HEALTHY, "resolve")


def check_panel(c: Company, incident: str) -> None:
    summary = c.pager.call("AlertService/GetOutage", incidentId=incident)["summary"]
    rows = {part: summary.get(part, {}).get("services", []) for part in ("broken", "recovered", "unknown")}
    unmonitored = {row["service"] for row in rows["unknown"] if row.get("unmonitored")}
    called_known = {row["service"] for row in rows["broken"] + rows["recovered"]} & set(STALE)
    stale = sum(row.get("stale", 0) for row in rows["unknown"])
    c.w.figure(f"at minute {c.minute}, {len(unmonitored)} of {len(UNMONITORED)} unmonitored services are shown, and "
               f"{len(called_known)} of {len(STALE)} alerts of the dead Prometheus are called current or recovered")
    broken = {row["service"] for row in rows["broken"]}
    c.w.expect(unmonitored == set(UNMONITORED), f"unmonitored are {sorted(unmonitored)}")
    c.w.expect(not called_known and stale == len(STALE), f"{stale} alerts are stale, and not {sorted(called_known)}")
    c.w.expect(broken == {*WATCHED, MONITORING}, f"broken are {sorted(broken)}")


def region_returns(c: Company, incident: str) -> None:
    c.w.restart(*c.w.nodes)
    c.prometheus_runs = True
    for service in STALE[3:]:
        c.alertmanager(service, "HighErrorRate", "resolved")
    for service in WATCHED:
        for name in "down", "backlogged":
            c.event(service, name, action="resolve")
    c.pass_until(END_MINUTE + 5)
    c.as_commander("IncidentService/ChangeIncidentState", incidentId=incident, to="INCIDENT_STATE_RESOLVED")
    c.pass_until(END_MINUTE + 20)


@scenario("lost-region", rows=[52], nodes=3, topology="flat:20:3",  # type: ignore[misc]
          seconds=240, prepare=shared_clock)
def lost_region(w: World) -> None:
    """A region with 24 of 60 services fails for four hours, with its Prometheus and the leader. The commander holds
    the region at minute 10, and acts every 20 minutes."""
    c = Company(w)
    c.set_up()
    incident = region_fails(c)
    c.pass_until(HOLD_MINUTE)
    commander_holds(c, incident)
    before = len(c.phones.alarms())
    for i, minute in enumerate(range(HOLD_MINUTE + 20, END_MINUTE, 20)):
        c.pass_until(minute)
        c.as_commander("IncidentService/AddNote", incidentId=incident, text="The provider is still at work")
        for service in WATCHED:  # late alerts, and repeats
            c.event(service, "down")
        c.event(WATCHED[i], "backlogged")
        if minute in (50, 190):
            healthy_region_pages(c, WATCHED[i + 1])
            check_panel(c, incident)
    c.pass_until(END_MINUTE)
    region_returns(c, incident)
    later = [pages.text_of(m) for m in c.phones.alarms()[before:] if f"overloaded in {HEALTHY}" not in pages.text_of(m)]
    w.figure(f"{before} alarms before the hold, and {len(later)} about the region after it")
    w.expect(not later, "these rang after the hold:\n" + "\n\n".join(later))
