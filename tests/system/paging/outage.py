#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A database fails for 48 minutes, and 15 services of 8 teams depend on it. The leader is lost meanwhile.

Three servers share a clock that the test moves. With --show, it prints every message that the phones have received.
"""
import json
import pathlib
import sys
import time
from datetime import datetime

from harness.lib import Cluster, answer_to, check, clock_ahead, step, wait_for
from harness.pages import Pager, PushPhones, text_of

TEAMS = ["payments", "search", "growth", "mobile", "billing", "identity", "content", "data"]
DEPENDENTS = [f"{TEAMS[i % 8]}-{'api' if i < 8 else 'worker'}" for i in range(15)]


class TimedCluster(Cluster):
    def __init__(self):
        super().__init__()
        self.clock, self.minutes = pathlib.Path(self.home, "clock"), 0
        self.clock.write_text("+0")

    def start_node(self, node, prefix=()):
        faked = [word for word in clock_ahead(0) if not word.startswith("FAKETIME=")]
        super().start_node(node, [*faked, f"FAKETIME_TIMESTAMP_FILE={self.clock}", "FAKETIME_NO_CACHE=1"])


def add_team(team, *people):
    for user in people:
        phones.person(user)
    pager.call("TeamService/CreateTeam", team=dict(name=team, members=people))
    pager.call("PolicyService/CreatePolicy", policy=dict(
        name=team, steps=[dict(users=[user], wait="300s") for user in people]))


def add_service(name, team, *depends_on):
    pager.call("ServiceService/CreateService", service=dict(name=name, team=team, policy=team, dependsOn=depends_on))
    keys[name] = pager.call("ServiceService/CreateRoutingKey", service=name)["secret"]


def send(service, action="trigger", summary="More than 5% of requests fail"):
    pager.post("/v2/enqueue", dict(routing_key=keys[service], event_action=action, dedup_key="down",
                                   payload=dict(summary=summary, severity="critical")))


def as_di(method, **request):
    answer = json.loads(answer_to(c, c.leader(), c.user("di"), method, **request) or '{"code": "unavailable"}')
    check("code" not in answer, f"{method}: {answer}")
    return answer


def open_alerts():
    return pager.call("AlertService/ListAlerts", open=True, pageSize=100).get("alerts", [])


def waiting():
    return sorted(a["service"] for a in open_alerts() if "pagesAt" in a.get("symptom", {}))


def has_followed_the_clock():
    """The cluster's time follows a jump only once most voters have told each other of it."""
    status = json.loads(answer_to(c, c.leader(), c.admin, "ClusterService/GetClusterStatus") or "{}")
    return "time" in status and datetime.fromisoformat(status["time"]).timestamp() > time.time() + 60 * c.minutes - 30


def pass_until(minute):
    """A write after each jump has the cluster see the time, and the next one comes after its timers."""
    while c.minutes < minute:
        time.sleep(0.3)  # most messages have arrived by then
        c.minutes = min(minute, c.minutes + 2)
        new = c.clock.with_suffix(".new")
        new.write_text(f"+{60 * c.minutes}")
        new.replace(c.clock)
        wait_for("the cluster's time", has_followed_the_clock, 60)
        send("wiki", "resolve")
        send("wiki", "resolve")


def expect_alarms(*users):
    check([m["topic"] for m in phones.alarms()] == list(users),
          f"at minute {c.minutes}, the alarms were:\n" + "\n\n".join(map(text_of, phones.alarms())))


with TimedCluster() as c:
    c.start()
    pager, keys = Pager(c), {}
    phones = PushPhones(pager)
    add_team("databases", "di")
    add_team("office", "wes")
    add_service("postgres", "databases")
    add_service("wiki", "office")
    add_service("vpn", "office")
    for name in TEAMS:
        add_team(name, name + "-first", name + "-second")
    for name in DEPENDENTS:
        add_service(name, name.split("-")[0], "postgres")
    pass_until(2)  # the phones rest after their codes
    phones.arrived.clear()

    step("the database fails, and its person declares an incident")
    send("postgres", summary="postgres is down")
    wait_for("the database's page", phones.alarms, 60)
    cause = open_alerts()[0]["id"]
    incident = as_di("IncidentService/DeclareIncident", alertId=cause, severity="SEVERITY_SEV1")["incident"]["id"]

    step("the symptoms wait, and each team is told quietly")
    for i, name in enumerate(DEPENDENTS):
        pass_until(2 + i // 3)
        send(name)
    # After a jump of the clock, a server can accept an alert into its spool, a moment before the cluster has it.
    wait_for("all alerts", lambda: {alert["service"] for alert in open_alerts()} >= set(DEPENDENTS), 60)
    check(waiting() == sorted(DEPENDENTS), f"only these wait: {waiting()}")
    pass_until(10)
    for name in TEAMS:
        told = wait_for("the notice to " + name, lambda: phones.messages(name + "-first", cause), 60)
        check(len(told) == 1 and incident in text_of(told[0]), f"{name} was told: {told}")
    expect_alarms("di")

    step("a service that does not depend on it pages at once, and names the incident")
    send("vpn", summary="The VPN is down")
    page = wait_for("the page for the VPN", lambda: phones.messages("wes", "VPN"), 60)[0]
    check(incident in text_of(page), text_of(page))
    send("vpn", "resolve")

    step("the leader is lost, and the commander acts every 20 minutes")
    pass_until(15)
    c.leader().process.kill()
    wait_for("another leader", open_alerts, 60)
    for minute in 22, 42:
        pass_until(minute)
        as_di("IncidentService/AddNote", incidentId=incident, text="Still restoring")
    pass_until(50)
    check(waiting() == sorted(DEPENDENTS), f"only these wait: {waiting()}")

    step("the database recovers, and all symptoms but one clear within ten minutes")
    send("postgres", "resolve")
    for i, name in enumerate(DEPENDENTS[1:]):
        pass_until(51 + i // 2)
        send(name, "resolve")
    pass_until(59)
    check(waiting() == DEPENDENTS[:1], f"these wait: {waiting()}")
    expect_alarms("di", "wes")

    step("the last symptom pages its team, and says why")
    pass_until(61)
    page = wait_for("the last symptom's page", lambda: phones.alarms()[2:], 60)[-1]
    check(cause in text_of(page) and "recovered" in text_of(page), text_of(page))
    expect_alarms("di", "wes", "payments-first")
    if "--show" in sys.argv:
        for message in phones.arrived:
            print(f"\n=== to {message['topic']}, priority {message.get('priority')}\n{text_of(message)}")
