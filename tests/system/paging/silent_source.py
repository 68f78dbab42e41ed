#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""What people read when a Prometheus dies during an incident: in the CLI, in Slack, and in the post-mortem."""
import http.client
import json
from typing import Any

from harness.lib import check, step, wait_for
from harness.slack_cluster import SlackCluster

SERVICES = ("postgres", "cart", "search", "mail", "prometheus")


def shows(text: str, *passages: str) -> None:
    print(text, end="\n\n", flush=True)
    for passage in passages:
        check(passage in " ".join(text.split()), f"expected {passage!r}")


def post(path: str, body: Any, service: str) -> None:
    connection = http.client.HTTPSConnection(c.leader().admin, context=c.tls, timeout=60)
    connection.request("POST", path.replace("KEY", key_of(service)), json.dumps(body),
                       {"Authorization": "Bearer " + key_of(service)})
    check(connection.getresponse().status == 200, f"{path} was refused")
    connection.close()


def channel(name: str) -> str:
    return "\n\n".join(message.content for message in slack.channel(name).messages)


def key_of(service: str) -> str:
    return service.ljust(32, "0")


def alertmanager(service: str, summary: str, status: str = "firing", path: str = "/hooks/alertmanager") -> None:
    alert = dict(status=status, labels=dict(alertname=summary, severity="critical", region="eu-west-1"))
    post(path, dict(status=status, alerts=[alert]), service)


def watchdog() -> None:
    alertmanager("prometheus", "Watchdog", path="/ping/KEY/prometheus")


def set_up() -> None:
    for name in SERVICES:
        slack.add_channel(name)
        c.call("TeamService/CreateTeam", team=dict(name=name + "-team", chatChannel="#" + name))
        c.call("PolicyService/CreatePolicy", policy=dict(name=name, steps=[dict(users=["di"], wait="3600s")]))
        c.call("ServiceService/CreateService", service=dict(
            name=name, policy=name, team=name + "-team", dependsOn=["postgres"] if name in ("cart", "search") else []))
        c.call("ServiceService/CreateRoutingKey", service=name, secret=key_of(name))
    alertmanager("mail", "Mail bounces")
    alertmanager("mail", "Mail bounces", "resolved")


def outage() -> None:
    step("the database fails, and one symptom recovers")
    alertmanager("postgres", "postgres is down")
    slack.command(di, "declare ALT-2 sev1 postgres is down").text
    alertmanager("cart", "Carts are lost")
    alertmanager("search", "Search is slow")
    alertmanager("search", "Search is slow", "resolved")
    shows(c.wf("brief INC-2"), "Broken: 2 services of 2 teams (1 alert waits).", "Recovered: 1 service.")


def source_dies() -> None:
    step("Prometheus dies, and Alertmanager resolves one of its alerts")
    c.wf("heartbeat create prometheus --service prometheus --every 1h --label region=eu-west-1")
    watchdog()
    c.wf("heartbeat update prometheus --every 1s --grace 1s")
    wait_for("the heartbeat to be missing",
             lambda: "unknownBecause" in c.call("AlertService/GetAlert", alertId="ALT-2")["alert"], 60)
    alertmanager("postgres", "postgres is down", "resolved")
    shows(c.wf("alert show ALT-2"), "Prometheus eu-west-1 is silent, so the problem may not be over.")
    shows(c.wf("alert list"), "ALT-2 postgres unknown", "ALT-3 cart waiting, stale", "ALT-4 search resolved")
    shows(c.wf("brief INC-2"), "Unknown: Prometheus eu-west-1 has been silent for",
          "2 alerts are stale, and 1 service is unmonitored.", "team mail-team, mail: unmonitored")
    shows(slack.command(di, "brief INC-2").text, "has been silent for", "mail-team: mail")
    shows(c.wf("heartbeat show prometheus"), "has been silent for")
    wait_for("the card's edit", lambda: "Unknown: Prometheus eu-west-1 is silent" in channel("#postgres"), 90)
    shows(channel("#postgres"))
    pin = wait_for("the pin", lambda: slack.channel("#inc-2-postgres-is-down").pins, 60)[0]
    wait_for("the pin's edit", lambda: "Prometheus eu-west-1 is silent" in pin.content, 90)
    shows(pin.content, "Last ping of Prometheus eu-west-1")
    shows(slack.message("#cart", "without a sign of recovery").content, "the alert of postgres (ALT-2) has ended")


def post_mortem() -> None:
    step("the post-mortem keeps what was unknown at the end")
    c.wf("incident resolve INC-2")
    c.wf("heartbeat update prometheus --every 1h")
    watchdog()
    document = c.wf("postmortem export INC-2")
    shows(document, "ALT-2 was closed while Prometheus eu-west-1 was silent", "Recovered: 1 service.",
          "had been silent for", "| Unknown | mail-team | mail |")
    check("ALT-2 recovered" not in document, "an unknown alert is called recovered")
    shows(c.wf("heartbeat close-stale prometheus -y"), "Resolved 0 alerts")


with SlackCluster(socket_mode=False) as c:
    c.start()
    slack = c.slack
    c.wf("incident resolve INC-1")  # the harness has declared it
    c.connect_slack(createIncidentChannels=True)
    di = c.responder("di", "Di")
    set_up()
    outage()
    source_dies()
    post_mortem()
    c.check_types()
