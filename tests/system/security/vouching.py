#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Members vouch for members: a node that was away finds a leader that joined meanwhile, a spare that was
removed ends, and who is no member does not become one by what it says."""
import os
import shutil
import time

from harness.lib import STANDBY, VOTER, Cluster, check, pb, procs, rpc, step, wait_for, watchfire
from harness.liar import BEYOND, Liar, change, disk_of, join
from harness import raft

REMOVED = 79


def leads(cluster, node):
    """True once it does; until then leadership is sent there: with a voter away it may come back."""
    if cluster.status(node).state == "leader":
        return True
    change(cluster.leader(), "TransferLeadership", {1: node.name})
    return False


with Cluster() as c:
    c.start()
    step("a spare that was removed before it got anything ends")
    spare, leader = join(c, "nrt-1"), c.leader()
    wait_for("the link to it", lambda: c.members(leader)[spare.name][1])
    lag = 'watchfire_peer_lag_bytes{peer="%s"}' % spare.name
    wait_for("its lag to be a metric", lambda: lag in c.get(leader, "/metrics")[1])
    change(leader, "RemoveMember", {2: spare.name})
    wait_for("it to end", lambda: not spare.process.alive())
    check(spare.process.child.returncode == REMOVED, "exit code %d" % spare.process.child.returncode)
    wait_for("its lag to be no metric", lambda: lag not in c.get(leader, "/metrics")[1])

    step("one is away while another takes the place of a third")
    away, gone = c.others(leader)[0], leader
    away.stop()
    shutil.copytree(away.data, away.data + ".old")
    eve = Liar(c, "eve-1", 777, "127.0.0.1:%d" % procs.free_ports(1)[0],
               c.authority.issue("eve-1", "spiffe://%s/node/eve-1" % watchfire.NAME), bytes(range(16)))
    new = join(c, "gru-1", eve)
    for role in (STANDBY, VOTER):
        change(leader, "AssignMember", {2: new.name, 3: role})
    wait_for("it to lead", lambda: leads(c, new))
    gone_id = {m.str(2): m.int(1) for m in pb.decode(eve.status(new)).messages(9)}[gone.name]
    change(new, "RemoveMember", {2: gone.name})
    wait_for("%s to end" % gone.name, lambda: not gone.process.alive())
    c.nodes.remove(gone)
    c.nodes.append(new)
    new.client.call(watchfire.ADD_NOTE, c.note("while it was away"), 10)

    step("back, it hears the one that was removed first, then a member who contradicts that: it heeds neither")
    status = pb.decode(eve.status(new))
    ids = {m.str(2): m.int(1) for m in status.messages(9)}
    sold = Liar(c, gone.name, gone_id, gone.address,
                (c.folder + "/%s.pem" % gone.name, c.folder + "/%s-key.pem" % gone.name), disk_of(gone))
    lie = raft.members(BEYOND, [(ids[away.name], away.name, away.address), (gone_id, gone.name, gone.address)])
    term = c.status(new).term
    c.start_node(away)
    link = sold.link(away, status, ids)
    for _ in range(100):
        link.send(raft.status(BEYOND), lie, raft.append(term + 1000), raft.timeout_now(term + 1000))
        time.sleep(0.02)
    check(c.status(away).term <= term, "its term counts")
    link.close()

    step("once that one is silent it finds the leader that it has never heard of")
    c.wait()
    c.settle()

    step("what the new one was told when it joined gives way to its log")
    check(eve.is_stranger(new, status, ids), "who lied to it is a member")

    step("away again, it hears nobody else")
    for node in c.nodes:
        node.stop()
    shutil.rmtree(away.data)
    os.rename(away.data + ".old", away.data)
    c.start_node(away)
    link = sold.link(away, status, ids)
    members = [(ids[node.name], node.name, node.address) for node in c.nodes]
    link.send(raft.removed(1 << 40), raft.removed(1 << 41),
              raft.members(BEYOND, [*members, (gone_id, gone.name, gone.address)]))
    wait_for("it to doubt that", lambda: "says that this node was removed" in away.process.tail(40))
    link.close()

    step("it goes on, and believes its log once it has caught up")
    for node in c.nodes:
        if node is not away:
            c.start_node(node)
    c.wait()
    new.client.call(watchfire.ADD_NOTE, c.note("together"), 10)
    c.settle()
    wait_for("%s to be nobody" % gone.name, lambda: sold.is_stranger(away, status, ids))
print("ok")
