#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""What chat and the CLI list when a region fails, and what booking maintenance says about dependents."""
import json

from harness.lib import check, step, wait_for
from harness.slack_cluster import SlackCluster


def trigger(service: str, summary: str, severity: str = "CRITICAL", **labels: str) -> str:
    signal = dict(summary=summary, severity="ALERT_SEVERITY_" + severity,
                  labels=[dict(name=name, value=value) for name, value in labels.items()])
    return str(c.call("AlertService/TriggerAlert", service=service, signal=signal)["alert"]["id"])


def shows(text: str, *passages: str, without: str = "") -> None:
    """Checks that the passages occur in that order."""
    print(text, end="\n\n", flush=True)
    rest = " ".join(text.split())
    check(not without or without not in rest, f"did not expect {without!r}")
    for passage in passages:
        check(passage in rest, f"expected {passage!r}")
        rest = rest.partition(passage)[2]


def add_service(name: str, user: str, *depends_on: str) -> None:
    slack.add_channel(name)
    c.call("TeamService/CreateTeam", team=dict(name=name + "-team", chatChannel="#" + name, members=[user]))
    c.call("PolicyService/CreatePolicy", policy=dict(name=name, steps=[dict(users=[user], wait="3600s")]))
    c.call("ServiceService/CreateService", service=dict(
        name=name, policy=name, team=name + "-team", dependsOn=depends_on, urgentFrom="ALERT_SEVERITY_ERROR"))


def posts(channel: str) -> int:
    return sum("Maintenance of" in m.content for m in slack.channel(channel).messages)


def booking() -> None:
    step("booking names direct and indirect dependents, and tells their teams' channels")
    c.wf("maintenance create trial --service postgres --from 5h --until 6h --dry-run")
    shows(c.wf("maintenance create upgrade --service postgres --from 2h --until 3h --title Upgrade"),
          "cart and search depend on what it silences", "root is paged once, and their alerts wait")
    shows(slack.message("#cart", "Maintenance of").content, "postgres (Upgrade)", "for 1 h", "cart depends on",
          without="search")
    slack.message("#search", "search depends on")

    step("a longer window or a new title is no news, but another day is")
    shows(c.wf("maintenance extend upgrade --by 30m"), "cart and search depend on")
    changed = json.loads(c.wf("maintenance update upgrade --title 'Big upgrade' --json"))
    check(changed["dependents"] == ["cart", "search"], "the response lacks the dependents")
    c.wf("maintenance update upgrade --from 26h --until 27h")
    slack.message("#cart", r"\(Big upgrade\)")
    check(posts("#cart") == 2 and posts("#postgres") == 0, "a channel was told too often")

    step("a service in the maintenance is no dependent, and a service's short command names them too")
    shows(c.wf("maintenance update upgrade --service postgres,cart"), "search depends on", without="cart and search")
    shows(c.wf("maintenance cancel upgrade"), "is cancelled", without="depend")
    shows(c.wf("service maintenance cart --from 50h --until 51h"), "search depends on")


def lost_region() -> None:
    step("status begins with the incident's alerts, and lists urgent problems before a warning")
    warning = trigger("mail", "A certificate expires", "WARNING")
    own = trigger("mail", "The cluster is down", region="eu-west-1")
    c.wf("alert declare " + own)
    other = trigger("mail", "Out of capacity", env="prod", region="us-east-1")
    slack.command(di, "ack " + other).text
    shows(slack.command(di, "status").text, "Broken: 1 service", "Alerts of INC-2:",
          f"{own} mail in eu-west-1", "Other alerts:",
          f"{other} mail in prod us-east-1, acknowledged by Di", f"{warning} mail, NOT acknowledged")
    shows(slack.command(di, "status INC-2").text, "Broken: 1 service", own, without=other + " ")

    step("status takes matchers")
    shows(slack.command(di, "status region=us-east-1 env=~prod.*").text, other, without=own + " ")
    shows(slack.command(di, "status INC-2 region=us-east-1").text, "None of its open alerts matches")
    shows(slack.command(di, "status region=mars").text, "No open alert matches")
    shows(slack.command(di, "status postgres").text, "Nothing was done", "status region=eu-west-1")

    step("the alerts of a held place are waiting, and have their rows")
    c.call("IncidentService/HoldPlace", incidentId="INC-2", matchers=["region=eu-west-1"])
    held = [trigger("cart", f"Pod web-{i} fails", region="eu-west-1", pod=f"web-{i}") for i in range(2)]
    wait_for("the hold", lambda: set(held) <= set(c.wf("alert list --waiting -q").split()), 60)
    check(set(held) <= set(c.wf("alert list --behind HOLD-1 -q").split()), "--behind omits them")
    shows(c.wf("alert list --open --fold"), held[0], "waiting", "+1 similar alert; pod and summary differ")
    shows(slack.command(di, "status").text, "2 alerts wait", f"{held[0]} cart in eu-west-1, waiting")
    shows(slack.home(cy).content, "Waiting", "eu-west-1", "2 alerts of cart", "INC-2")

    step("a silence of alerts like one spares other places")
    shows(slack.command(di, f"silence {other} 1h").text, 'env="prod", region="us-east-1" are silenced')
    shows(slack.command(di, f"silence {other} 1h").text, "already silenced")
    shows(c.wf(f"alert silence {held[0]}"), 'region="eu-west-1"')


with SlackCluster(socket_mode=False) as c:
    c.start()
    slack = c.slack
    c.wf("incident resolve INC-1")  # the harness has declared it
    c.connect_slack()
    di, cy = c.responder("di", "Di"), c.responder("cy", "Cy")
    add_service("postgres", "di")
    add_service("mail", "di")
    add_service("cart", "cy", "postgres")
    add_service("search", "cy", "cart")
    booking()
    lost_region()
    c.check_types()
