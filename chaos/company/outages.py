# SPDX-License-Identifier: Apache-2.0
"""Outages across teams. The worker has the name of the service that fails.

No page is due for a symptom that waits, so the judge reports such a page as misdirected.
"""
import time
from dataclasses import dataclass
from typing import Any

from company import setup
from company.client import PATIENCE_S
from company.journal import ON_TIME_S
from company.worker import Closing, Worker

POST_DELAY_S = 5  # docs/spec/chat.md
GRACE_S = 600  # docs/spec/outages.md
MARGIN_S = 30


@dataclass
class Outage:
    marker: str  # of the cause; the symptoms have the worker's
    alert_id: str
    teams: list[str]


def send_cause(w: Worker, marker: str, firing: bool) -> None:
    """In a format whose alerts are critical, because a more severe symptom does not wait."""
    w.api.post(*w.company.formats.request("alertmanager", w.name, marker, firing))


def await_open_alerts(w: Worker, service: str, count: int) -> list[Any]:
    """The cluster learns of a spooled request only when the spool is merged."""
    end = time.monotonic() + PATIENCE_S
    while time.monotonic() < end:
        alerts: list[Any] = w.api.call("AlertService/ListAlerts", service=service, open=True).get("alerts", [])
        if len(alerts) == count:
            return alerts
        time.sleep(1)
    raise TimeoutError(f"{service} does not get to {count} open alerts")


def begin(w: Worker) -> Outage:
    """The cause pages and is acknowledged. Then each team's service alerts, and its channel is told."""
    teams = setup.DEPENDENTS[w.name]
    w.rest(w.name, *teams)
    send_cause(w, w.marker, True)
    w.receive(w.expect(w.name))
    [cause] = await_open_alerts(w, w.name, 1)
    w.api.call("AlertService/AcknowledgeAlert", alertId=cause["id"])
    w.api.await_all_servers()
    outage, posts = Outage(w.marker, cause["id"], teams), []
    w.new_marker()
    for team in teams:
        time.sleep(w.api.rng.uniform(0, 8))
        w.send(team)
        posts.append(w.expect("#" + team, "team-post", marker=outage.marker, within=POST_DELAY_S + ON_TIME_S,
                              needs=["quorum", "merge"]))
    for post in posts:
        w.receive(post)
    return outage


def recover(w: Worker, outage: Outage, teams: list[str]) -> None:
    """Resolves the cause, and then these teams' symptoms."""
    w.await_abandoned_requests()
    send_cause(w, outage.marker, False)
    await_open_alerts(w, w.name, 0)
    for team in teams:
        w.send(team, firing=False)
    for team in teams:
        await_open_alerts(w, team, 0)


def with_release(w: Worker) -> None:
    """One team decides that its alert is no symptom."""
    outage = begin(w)
    team = outage.teams[w.round % len(outage.teams)]
    try:
        w.idle(60)
        released = w.api.call("AlertService/ReleaseAlerts", behind=outage.alert_id, team=team)
        if released.get("services") != [team]:
            raise ValueError(f"the symptom of {team} was not waiting: {released}")
        w.respond(w.expect(team, "released-symptom"))
    finally:
        recover(w, outage, outage.teams)


def with_remaining_symptom(w: Worker) -> None:
    """One symptom outlasts the cause, and pages when its grace ends."""
    outage = begin(w)
    team = outage.teams[w.round % len(outage.teams)]
    earliest = w.company.now() + GRACE_S
    recover(w, outage, [other for other in outage.teams if other != team])
    latest = w.company.now() + GRACE_S
    try:
        w.sleep_until(earliest - MARGIN_S)
    except Closing:
        w.send(team, firing=False)
        raise
    due = w.expect(team, "remaining-symptom", within=latest - w.company.now() + ON_TIME_S)
    page = w.receive(due)
    if page and page.at < earliest - 1:
        w.company.journal.errors.append(f"{w.marker} paged {team} {earliest - page.at:.0f} s before its grace ended")
    w.respond(due)
    w.send(team, firing=False)
    await_open_alerts(w, team, 0)
