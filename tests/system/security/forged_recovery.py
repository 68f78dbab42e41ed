#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Nobody ends a node by saying that quorum was recovered without it, unless a member has signed that."""
import time

from harness.lib import STANDBY, VOTER, Cluster, check, pb, procs, step, wait_for, watchfire
from harness.liar import Liar, change, disk_of, join
from harness import raft
from harness import signed

URI = "spiffe://%s/node/%%s" % watchfire.NAME


def all_live(cluster):
    for node in cluster.nodes:
        check(node.process.alive(), "%s has ended: %s" % (node.name, node.process.tail(2)))


def tell(node, cluster, certificate, *messages):
    """On a link of its own, until the node has closed it or said something."""
    link = raft.Link(node.address, cluster.ca, certificate)
    link.send(*messages)
    try:
        link.receive()
    except OSError:
        pass
    link.close()


with Cluster() as c:
    c.start()
    leader = c.leader()
    status = pb.decode(leader.client.call(watchfire.CLUSTER + "GetClusterStatus", b"", 5))
    ids = {m.str(2): m.int(1) for m in status.messages(9)}
    later = status.int(20) + 1
    eve = Liar(c, "eve-1", 777, "127.0.0.1:%d" % procs.free_ports(1)[0], c.authority.issue("eve-1", URI % "eve-1"),
               bytes(range(16)))

    step("keys of members whose certificates have expired sign nothing")
    old = {by.name: signed.brief(c.authority, by.name, URI % by.name, 2) for by in c.nodes[:2]}
    letters = {by.name: signed.letter(signed.hello(status, by, ids[by.name], eve.disk_of(by, status, ids), later),
                                      old[by.name]) for by in c.nodes[:2]}
    time.sleep(3)
    for node, by in ((c.nodes[0], c.nodes[1]), (c.nodes[1], c.nodes[0]), (c.nodes[2], c.nodes[0])):
        tell(node, c, eve.pair, letters[by.name])
    time.sleep(2)
    all_live(c)

    step("a thief signs with the key of a member that goes on")
    robbed = c.others(leader)[0]
    key = (c.folder + "/%s.pem" % robbed.name, c.folder + "/%s-key.pem" % robbed.name)
    forged = signed.letter(signed.hello(status, robbed, ids[robbed.name], eve.disk_of(robbed, status, ids), later), key)
    for node in c.others(robbed):
        tell(node, c, eve.pair, forged)
        wait_for("it to say so", lambda: "its key is stolen" in open(node.log).read())
    all_live(c)

    step("one that joins was told of another incarnation, and says so to the members")
    misled = join(c, "nrt-1", eve, pb.encode({20: later}))
    wait_for("it to be refused", lambda: "%s says that quorum was recovered" % misled.name in open(leader.log).read())
    all_live(c)
    change(leader, "RemoveMember", {2: misled.name})
    misled.stop()

    step("one is away while another is removed, whose machine is the first to speak to it")
    away, sold = c.others(leader)
    away.stop()
    c.nodes.sort(key=lambda node: node is not leader)  # who is asked by the one that joins
    new = join(c, "gru-1")
    for role in (STANDBY, VOTER):
        change(leader, "AssignMember", {2: new.name, 3: role})
    change(leader, "RemoveMember", {2: sold.name})
    wait_for("it to end", lambda: not sold.process.alive())
    c.nodes.remove(sold)
    c.nodes.append(new)
    pair = (c.folder + "/%s.pem" % sold.name, c.folder + "/%s-key.pem" % sold.name)
    thief = Liar(c, sold.name, ids[sold.name], sold.address, pair, disk_of(sold))
    words = signed.hello(status, sold, ids[sold.name], thief.disk, later)
    c.start_node(away)
    thief.link(away, status, ids, later).close()
    tell(away, c, pair, signed.letter(words, pair))
    c.wait()
    c.settle()
    tell(away, c, pair, signed.letter(words, pair))
    time.sleep(2)
    all_live(c)
print("ok")
