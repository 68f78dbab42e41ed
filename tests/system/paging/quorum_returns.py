#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A quorum returns without the node that has the spool. Answers and links meet a cluster that lacks their alerts."""
import http.client
import json
import re

from harness.lib import check, step, wait_for
from harness.pager_cluster import Pager

KEY = "k" * 32


def ask(node, path, body=None):
    connection = http.client.HTTPSConnection(node.admin, context=c.tls, timeout=60)
    connection.request("GET" if body is None else "POST", path, body, {"Authorization": "Bearer " + KEY})
    answer = connection.getresponse()
    return answer.status, answer.headers, answer.read().decode()


def event(node, action, key):
    body = json.dumps(dict(routing_key=KEY, event_action=action, dedup_key=key,
                           payload=dict(summary=key, source="test", severity="critical")))
    wait_for(action, lambda: ask(node, "/v2/enqueue", body)[0] == 202, 60)


def prometheus(node, **times):
    body = json.dumps([dict(labels=dict(alertname="DiskFull", severity="critical"), **times)])
    wait_for("Prometheus's request", lambda: ask(node, "/api/v2/alerts", body)[0] == 200, 60)


def states():
    alerts = c.call("AlertService/ListAlerts", service="web").get("alerts", [])
    return {a["signal"]["summary"]: a["state"].removeprefix("ALERT_STATE_") for a in alerts}


with Pager("  last_gasp_seconds: 6\n") as c:
    c.start()
    last, other, _ = c.nodes
    c.provider("ntfy", "ntfy")
    c.person("ada", ntfy="ada")
    c.call("PolicyService/CreatePolicy", policy=dict(name="ops", steps=[dict(users=["ada"], wait="3600s")]))
    c.call("ServiceService/CreateService", service=dict(name="web", policy="ops"))
    c.call("ServiceService/CreateRoutingKey", service="web", secret=KEY)
    c.rest()

    step("the last node spools alerts, pages, and dies")
    for node in c.others(last):
        node.process.kill()
    wait_for("the loss of the quorum", lambda: "no leader" in c.get(last, "/readyz", 60)[1], 60)
    event(last, "trigger", "paged")
    link = re.search("/a/.*", c.take("ada").fields["actions"][1]["url"])[0]
    for key in "over", "taken", "unseen":
        event(last, "trigger", key)
    prometheus(last)
    last.process.kill()

    step("the other nodes accept the answers, and ask to try the link again")
    for node in c.others(last):
        c.start_node(node)
    wait_for("a quorum", lambda: c.ready(other) and ask(other, "/a/9999-" + "x" * 16)[0] == 404, 60)
    event(other, "resolve", "over")
    event(other, "acknowledge", "taken")
    prometheus(other, endsAt="2020-01-01T00:00:00Z")
    for status, headers, text in ask(other, link), ask(other, link + "/ack", ""):
        check(status == 503 and "Try again" in text and headers["Retry-After"], "the link answers %d" % status)
        check('href="https://%s%s"' % (last.admin, link) in text, "the page does not lead to the sender: " + text)
    check(last.admin not in ask(other, link[:-16] + "x" * 16)[2], "a wrong link reveals a server's address")

    step("the merge applies the answers")
    c.start_node(last)
    wanted = dict(paged="TRIGGERED", unseen="TRIGGERED", over="RESOLVED", taken="ACKNOWLEDGED", DiskFull="RESOLVED")
    wait_for("the answers to count", lambda: states() == wanted, 60)

    step("the link works, and lists the alert that it does not cover")
    text = ask(other, link)[2]
    check("Not included: 1 other alert<" in text and "web: unseen" in text, text)
    status, headers, _ = ask(other, link + "/ack", "")
    check(status == 200 and headers["Access-Control-Allow-Origin"] == "*", "%d %s" % (status, headers))
    wait_for("the acknowledgement", lambda: states() == dict(wanted, paged="ACKNOWLEDGED"), 60)
