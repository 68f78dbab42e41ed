#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A thief makes a node that was away a cluster of its own. The others say so, however it refuses them."""
import contextlib
import shutil
import signal
import struct
import time

from harness.lib import STANDBY, VOTER, Cli, Cluster, check, flag, pb, planted, step, wait_for
from harness.liar import HARMLESS_S, change, join, members_of, posing_as, revoke
from harness import raft
from harness.pages import Pager

COMMAND, CHANGE = 1, 3


def membership(*spares):
    servers = [(ids[away.name], away.name, away.address, 1)] + [(*spare, 2) for spare in spares]
    return CHANGE, struct.pack("<BQ", 1, len(servers)) + b"".join(
        struct.pack("<Q", number) + ("%s|r|%s" % (name, address)).encode() + bytes([0, role]) for number, name, address, role in servers)


def revocations():
    commands = [pb.encode({1: node.name, 3: pb.encode({2: "root", 3: 1}), 4: bytes(32), 44: pb.encode({3: 3, 4: node.name})})
                for node in healthy]
    return COMMAND, struct.pack("<BQQI", 1, before.commit + 1, int(time.time() * 1000), len(commands)) + b"".join(
        struct.pack("<Q", ids[sold.name]) + raft.data(command) for command in commands)


def mislead(*rows):
    shutil.rmtree(away.data)
    shutil.copytree(away.data + ".old", away.data)
    for node in healthy:
        node.process.freeze()
    c.start_node(away)
    term = before.term + 100
    entries = struct.pack("<BQQQQI", raft.APPEND, term, before.commit, before.term, before.commit + len(rows), len(rows)) + b"".join(
        struct.pack("<QB", term, kind) + raft.data(data) for kind, data in rows)
    with contextlib.closing(thief.link(away, status, ids)) as link:
        wait_for("it to take the entries", lambda: link.send(raft.status(1), entries) or c.status(away, 10).term >= term, 60, 0.2)
    wait_for("it to lead itself", lambda: c.status(away, 10).leader, 60)
    for node in healthy:
        node.process.send(signal.SIGCONT)


def shown():
    return Cli(c).ok("cluster", "status", "--node", leader.address)


def is_named():
    return away.name + " has split off" in shown()


def stop():
    away.process.kill()
    wait_for("the warning to go", lambda: not is_named(), 120, 0.5)


with Cluster() as c:
    c.start()
    leader = c.leader()
    away, sold = c.others(leader)
    c.nodes = [leader, away, sold]  # a new node joins by the first
    new = join(c, "gru-1")
    for role in (STANDBY, VOTER):
        change(leader, "AssignMember", {2: new.name, 3: role})
    c.nodes.append(new)
    c.settle()
    status, ids = members_of(leader)
    before = c.status(away)
    away.stop()
    shutil.copytree(away.data, away.data + ".old")
    change(leader, "RemoveMember", {2: sold.name})
    revoke(leader, sold)
    sold.process.kill()
    c.nodes = healthy = [leader, new]
    thief = posing_as(c, sold, ids)
    pager = Pager(c)
    pager.person("owner")
    pager.call("AccessService/GrantRole", name="owner", kind="ACTOR_KIND_USER", role="ROLE_ADMIN")

    step("a parked node refuses nobody")
    flag(away, "full").touch()
    c.start_node(away, planted(away))
    time.sleep(2 * HARMLESS_S)
    check("the disk is full" in away.process.tail(50) and not is_named(), shown())
    away.process.kill()

    step("it takes the members for strangers: the status names it, and the owners are woken")
    mislead(membership())
    wait_for("the warning", is_named, 120, 0.5)
    wait_for("their page", lambda: any("split brain" in str(page) for page in pager.pages("owner")), 240, 0.5)
    stop()
    wait_for("the end of their alert", lambda: all("resolvedAt" in a for a in pager.all("AlertService/ListAlerts", "alerts")
                                                   if a["signal"].get("key") == "apart/" + away.name), 60, 0.5)

    step("it has other names for their numbers")
    mislead(membership(*[(ids[node.name], "eve-%d" % i, "127.0.0.1:%d" % (9 + i)) for i, node in enumerate(healthy)]))
    wait_for("the warning", is_named, 120, 0.5)
    stop()

    step("it refuses their certificates, which are good")
    mislead(revocations(), membership())
    wait_for("the warning", is_named, 120, 0.5)
    check("refused our certificate" in leader.process.tail(50), leader.process.tail(50))
    check("refuses its certificate" not in shown(), shown())
print("ok")
