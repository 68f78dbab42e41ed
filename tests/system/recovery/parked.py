#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A node that starts on a full disk knows who it is, that it is fenced, that it has ended, and the time."""
import contextlib
import datetime
import json
import pathlib
import time

from harness.lib import VIEWER, Cli, Cluster, answer_to, check, clock_ahead, flag, planted, step, wait_for, watchfire
from harness.pages import Pager

DISK_FULL, REMOVED = 68, 79


def park(node, ahead=0):
    flag(node, "full").touch()
    prefix = planted(node) + (clock_ahead(ahead)[1:] if ahead else [])
    libraries = [word.removeprefix("LD_PRELOAD=") for word in prefix if word.startswith("LD_PRELOAD=")]
    c.start_node(node, prefix + ["LD_PRELOAD=" + ":".join(libraries)])


def end_of(node):
    wait_for("its end", lambda: not node.process.alive(), 60)
    return node.process.child.returncode


def ask(node, *args):
    there = Cli(c)
    there.argv[2] = node.address  # its only endpoint
    return there(*args, "--timeout", "2s")


def stale_read(node, *args):
    """Returns what the node has against it."""
    return ask(node, "user", "list", "--stale", *args)[2]


def prometheus(node, name, ends_in):
    """True if the node takes the alert."""
    ends = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(seconds=ends_in)
    body = json.dumps([dict(labels=dict(alertname=name), endsAt=ends.isoformat())])
    with contextlib.suppress(OSError), contextlib.closing(pager.connect(node)) as connection:
        connection.request("POST", "/api/v2/alerts", body, {"Authorization": "Bearer " + "0" * 32})
        return connection.getresponse().status == 200


def is_open(name):
    return name in ask(leader, "alert", "list", "--open", "--json")[1]


with Cluster(4) as c:
    c.start()
    pager = Pager(c)
    pager.person("ada")
    pager.service(0, ("ada", 3600))
    leader = c.leader()
    removed, node, third = c.others(leader)
    log = pathlib.Path(node.data, "log.db")

    step("a removed node ends again")
    Cli(c).ok("cluster", "remove", removed.name, "-y")
    end_of(removed)
    park(removed)
    check(end_of(removed) == REMOVED, removed.process.tail(5))
    c.nodes.remove(removed)

    step("a clock that is ahead turns no firing into a resolve")
    secret = pager.call("AccessService/CreateToken", name="short", expiresIn="3600s")["secret"]
    c.settle()
    node.stop()
    time.sleep(3)  # its last entry ages
    park(node, ahead=7200)
    wait_for("its answer", lambda: prometheus(node, "Burning", 240), 60)
    wait_for("the alert", lambda: is_open("Burning"), 60)

    step("it has the time from a member, and a resolve counts")
    wait_for("its answer", lambda: prometheus(node, "Burning", 0), 60)
    wait_for("the alert's end", lambda: not is_open("Burning"), 60)

    step("a token that may have expired is refused")
    wait_for("its refusal", lambda: "TOKEN_EXPIRED" in stale_read(node, "--token", secret), 60)
    node.stop()

    step("so is one that has expired by a member's time, if the node's clock is behind")
    flag(node, "full").unlink()
    c.start_node(node)
    c.wait()
    secret = pager.call("AccessService/CreateToken", name="shorter", expiresIn="10s")["secret"]
    c.settle()
    node.stop()
    expired = c.authority.issue("expired", "spiffe://%s/user/root" % watchfire.NAME, 1, clock=clock_ahead(-86400))
    wait_for("its end", lambda: "TOKEN_EXPIRED" in stale_read(leader, "--token", secret), 60)
    park(node, ahead=-120)
    for name in ("First", "Second"):  # the second hand-over follows the answer to the first
        wait_for("its answer", lambda: prometheus(node, name, 240), 60)
        wait_for("the alert", lambda: is_open(name), 60)
    check("TOKEN_EXPIRED" in stale_read(node, "--token", secret), "it takes the token")
    answer = answer_to(c, node, expired, "AlertService/ListAlerts", read=dict(stale=True))
    check("has expired" in answer, "the certificate gets: " + answer)
    node.stop()
    flag(node, "full").unlink()

    step("a quota that df does not show is a full disk")
    c.start_node(node, planted(node))
    c.wait()
    flag(node, "quota").touch()
    wait_for("its end", lambda: ask(leader, "incident", "declare", "x" * 100) and not node.process.alive(), 60)
    check(end_of(node) == DISK_FULL, node.process.tail(5))
    c.start_node(node, planted(node))
    wait_for("its word", lambda: "the disk is full" in ask(node, "cluster", "status")[2], 60)
    wait_for("its answer", lambda: prometheus(node, "Quota", 240), 60)
    wait_for("the alert", lambda: is_open("Quota"), 60)
    flag(node, "quota").unlink()
    c.wait()
    node.stop()

    step("a node that fences itself spools no call")
    flag(node, "wrong").touch()
    c.start_node(node, planted(node))
    wait_for("a call", lambda: ask(node, "whoami")[0] == 0, 60)
    third.stop()  # of two that differ, neither gives the other its state
    c.grant_role("eve", VIEWER)
    wait_for("the fence", lambda: "FENCED" in stale_read(node), 60)
    leader.stop()
    end = time.monotonic() + 15  # a sound node would spool by then
    while time.monotonic() < end:
        check(ask(node, "page", "ada", "wake up")[0] != 0, "a fenced node has taken a call")
    node.stop()

    step("it serves nothing when it is parked, either")
    park(node)
    wait_for("its refusal", lambda: "FENCED" in stale_read(node), 60)
    node.stop()

    step("nor when the inodes have run out after a check")
    flag(node, "full").unlink()
    for command in (["verify"], ["recover", "--inspect"]):
        said = c.run(*command, "--config", node.config)[1]
        check("has fenced itself" in said, "%s hides the fence: %s" % (command[0], said))
    flag(node, "inodes").touch()
    c.start_node(node, planted(node))
    wait_for("its refusal", lambda: "FENCED" in stale_read(node), 60)
    check("the disk is full" in node.process.tail(30), node.process.tail(30))
    node.stop()
    flag(node, "inodes").unlink()

    step("the data directory of another node is refused")
    log.write_bytes(pathlib.Path(removed.data, "log.db").read_bytes())
    park(node)
    end_of(node)
    check("belongs to node " + removed.name in node.process.tail(5), node.process.tail(5))

    step("a node that cannot read its log may be fenced, and gives no stale read")
    log.write_bytes(b"x" * 8192)
    park(node)
    wait_for("its refusal", lambda: "BEHIND" in stale_read(node), 60)
print("ok")
