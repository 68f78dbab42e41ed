#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A node stands still with requests that their senders give up. When it goes on, they undo nothing newer."""
import json
import signal
import time

from harness.lib import Cli, PlantedCluster, check, flag, step, wait_for
from harness.pages import Pager

STALL_S = 12  # longer than a call may be under way


def event(action, key):
    return dict(routing_key="%032d" % 0, event_action=action, dedup_key=key, payload=dict(summary=key))


def open_keys():
    return sorted(alert["signal"]["key"] for alert in pager.all("AlertService/ListAlerts", "alerts")
                  if alert["state"] != "ALERT_STATE_RESOLVED" and alert.get("service") == "s0")


def stall(how, begin, end, may_open=()):
    def say(action, key):
        pager.post("/v2/enqueue", event(action, how + key), pager.connect(leader))

    step("%s: requests wait at a follower, and their senders go elsewhere" % how)
    c.lead(leader)
    say("trigger", "-db")
    lost = [("/v2/enqueue", event("resolve", how + "-db")), ("/v2/enqueue", event("trigger", how + "-web")),
            ("/watchfire.v1.AccessService/GrantRole", dict(name="eve", kind="ACTOR_KIND_USER", role="ROLE_ADMIN")),
            ("/watchfire.v1.AlertService/TriggerAlert", dict(service="s0", signal=dict(key="only-" + how, summary=how)))]
    lines = [pager.connect(follower) for _ in lost]
    for line in lines:
        pager.post("/watchfire.v1.AlertService/ListAlerts", {}, line)
    begin()
    for line, (path, body) in zip(lines, lost):
        line.request("POST", path, json.dumps(body), {"Content-Type": "application/json"})
    time.sleep(2)
    for line in lines:
        line.close()
    for action, key in ("resolve", "-db"), ("trigger", "-db"), ("trigger", "-web"), ("resolve", "-web"):
        say(action, key)
    time.sleep(STALL_S)

    step("it goes on, and carries out only the alert that was sent nowhere else")
    end()
    c.settle()
    time.sleep(2)  # what it has spooled
    pager.post("/v2/enqueue", event("resolve", "nothing"), pager.connect(follower))
    check([key for key in open_keys() if key.startswith(how) and key not in may_open] == [how + "-db"],
          "open: %s" % open_keys())
    check("eve" not in cli.ok("user", "list"), "eve has a role")
    wait_for("the alert", lambda: "only-" + how in open_keys(), 60)


def pipelined():
    step("a resolve that waits behind other requests is as old as they are")

    def request(action, key):
        body = json.dumps(event(action, key))
        return ("POST /v2/enqueue HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s" % (len(body), body)).encode()

    c.lead(leader)
    line = pager.connect(follower)
    pager.post("/v2/enqueue", event("trigger", "piped"), line)
    follower.process.freeze()
    line.sock.sendall(request("resolve", "nothing") * 5 + request("resolve", "piped"))
    time.sleep(2)
    pager.post("/v2/enqueue", event("trigger", "piped"), pager.connect(leader))
    time.sleep(2)
    follower.process.send(signal.SIGCONT)
    answers = b""
    while answers.count(b"HTTP/1.1 ") < 6:
        more = line.sock.recv(4096)
        check(more, "the node has closed the connection after %r" % answers)
        answers += more
    check("piped" in open_keys(), "it has ended a newer firing")


def hold_consensus():
    flag(follower, "stuck").touch()
    c.written(leader, "the follower's disk takes this")
    wait_for("it to stand still", lambda: flag(follower, "stuck").stat().st_size, 60)


with PlantedCluster() as c:
    c.start()
    pager, cli = Pager(c), Cli(c)
    pager.person("ada")
    pager.service(0, ("ada", 3600))
    leader, _, follower = c.nodes
    pipelined()
    stall("stuck", hold_consensus, flag(follower, "stuck").unlink)
    stall("paused", follower.process.freeze, lambda: follower.process.send(signal.SIGCONT),
          may_open=["paused-web"])  # a trigger in a socket may be new
