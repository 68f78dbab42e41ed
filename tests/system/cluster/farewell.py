#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A node that a recovery has left behind pages for its spool before it ends."""
import json

from harness.lib import ADMIN, InitCluster, check, step, wait_for
from harness.pages import Pager


def ask(node, path, body=None):
    connection = pager.connect(node, 20)
    try:
        connection.request("POST" if body else "GET", path, body)
        answer = connection.getresponse()
        return answer.getheader("watchfire-durability"), answer.read().decode()
    finally:
        connection.close()


def ends(node):
    c.start_node(node)
    wait_for("the node to end", lambda: not node.process.alive(), 90)
    check(node.process.child.returncode == 79, "the exit code is %d" % node.process.child.returncode)


with InitCluster() as c:
    c.start()
    fra, iad, syd = c.nodes
    pager = Pager(c)
    pager.person("ada")
    pager.person("owner")
    pager.service(0, ("ada", 3600))
    c.grant_role("owner", ADMIN)
    pager.service(1, ("owner", 240), ("ada", 3600))
    for name in "bob", "cy", "dee":
        pager.person(name)
    pager.service(3, ("bob", 3600), ("cy", 3600))
    pager.fire(3, "too much for bob")
    pager.service(2, ("dee", 3600))
    pager.call("HeartbeatService/CreateHeartbeat", heartbeat=dict(name="job", service="s2", every="86400s"))
    pager.fire(1, "the cluster's business")
    wait_for("its first page", lambda: pager.pages("owner"), 60)
    c.settle()

    step("only syd-1 has an alert, a failed ping and an escalation, and fra-1 goes on alone")
    fra.process.kill()
    iad.process.kill()
    wait_for("syd-1 to notice", lambda: "no leader" in ask(syd, "/readyz")[1], 60)
    event = json.dumps(dict(routing_key="0" * 32, event_action="trigger", payload=dict(summary="db is down")))
    wait_for("the alert to be spooled", lambda: ask(syd, "/v2/enqueue", event)[0] == "node", 60)
    check(ask(syd, "/ping/%032d/job/fail" % 2, "boom")[0] == "node", "the ping is not spooled")
    pager.call("AlertService/EscalateAlert", alertId="ALT-1")
    syd.process.kill()
    code, text = c.run("recover", "--config", fra.config, "--force")
    check(code == 0, text)
    c.nodes = [fra]
    c.start_node(fra)
    c.wait()
    c.settle()
    c.nodes += [iad, syd]

    step("it pages, tells the owners, lists the alert, and ends")
    ends(syd)
    print(wait_for("the page", lambda: pager.pages("ada"), 5)[0]["title"])
    check(pager.pages("ada")[0]["no_quorum"] == "syd", "the page has no mark")
    check(any("spool has 3 alerts" in page["title"] for page in pager.arrived), "the owners have not heard of it")
    check(len(pager.pages("ada")) == 1, "it has escalated an alert of the cluster")
    check("db is down" in syd.process.tail(10000), "its log does not list the alert")
    check("has escalated ALT-1" in syd.process.tail(10000), "its log does not list the escalation")
    check(pager.pages("cy"), "the escalation pages nobody")
    check(pager.pages("dee"), "the failed ping pages nobody")
    check("is transferring its spool" not in fra.process.tail(10000), "the cluster has taken its spool")

    step("another start repeats nothing")
    pages = len(pager.pages("ada"))
    ends(syd)
    check(len(pager.pages("ada")) == pages, "it has paged again")
