#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A chain of routes has a limit on its work, and pages when a match is in doubt or the quorum is lost."""
from harness.lib import Cli, Cluster, check, step
from harness.pages import Pager
from harness.waiting import wait_for


def route(name, service, **fields):
    pager.call("RouteService/CreateRoute", route={"name": name, "service": service, **fields})


def trigger(labels):
    signal = {"summary": "Down", "labels": [{"name": name, "value": value} for name, value in labels]}
    return pager.call("AlertService/TriggerAlert", service="s1", signal=signal)["alert"]


def in_doubt():
    step("after a doubtful match, an alert still passes through a service without a policy")
    route("a-doubt", "s1", matchers=["query=~.*needle"], toService="quiet")
    alert = trigger([("query", "x" * 20000)])
    check(alert["service"] == "s2", "the alert stays in " + alert["service"])
    wait_for("a page", lambda: pager.pages("ann"))
    pager.call("RouteService/DeleteRoute", name="a-doubt")


def many_recipients():
    step("the routes of later services count towards an alert's limit")
    for i in range(20):
        route(f"a-{i}", "team", matchers=["query=~.*needle"], toService="quiet")
    alert = trigger([("query", "x" * 200)] + [("responder", name) for name in "ab"] +
                    [("team", str(i)) for i in range(400)])
    said = cli.ok("log", "show", "--json")
    check("not routed to every recipient" in said and alert["service"] == "s2", "the work had no limit")


def without_quorum():
    step("a node without a quorum follows the chain")
    for node in c.nodes[1:]:
        node.process.kill()
    pager.fire(1, "alone")
    wait_for("a page without a quorum", lambda: pager.pages("bob"), seconds=60)


with Cluster(3) as c:
    c.start()
    cli, pager = Cli(c), Pager(c)
    pager.person("ann")
    pager.person("bob")
    pager.service(1)
    pager.service(2, ("ann", 600))
    pager.service(3, ("bob", 600))
    for name in "team", "quiet":
        pager.call("ServiceService/CreateService", service={"name": name})
    route("to-team", "s1", toService="team", useTargetRoutes=True, waitBeforePaging="1s")
    route("b-alone", "team", matchers=["summary=~alone.*"], toService="s3")
    route("to-ann", "team", toService="s2")
    in_doubt()
    many_recipients()
    without_quorum()
