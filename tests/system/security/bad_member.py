#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Who has the key and the disk of a member cannot end the cluster with one message."""
import time

from harness.lib import Cluster, check, pb, step, wait_for, watchfire
from harness import raft
from harness.liar import BEYOND, Liar, disk_of

LAST_TERM = (1 << 63) - 1
NODE = 3  # an actor's kind

with Cluster() as c:
    c.start()
    c.settle()
    leader = c.leader()
    gone, other = c.others(leader)
    status = pb.decode(leader.client.call(watchfire.CLUSTER + "GetClusterStatus", b"", 5))
    ids = {m.str(2): m.int(1) for m in status.messages(9)}
    gone.stop()
    thief = Liar(c, gone.name, ids[gone.name], gone.address,
                 (c.folder + "/%s.pem" % gone.name, c.folder + "/%s-key.pem" % gone.name), disk_of(gone))

    def say(node, *messages):
        """As the member that it was, and until the node has taken it in."""
        link = thief.link(node, status, ids)
        link.receive()
        link.send(raft.status(), *messages)
        time.sleep(1)
        link.close()

    def goes_on():
        for node in (leader, other):
            check(node.process.alive(), "%s has ended: %s" % (node.name, node.process.tail(2)))
        wait_for("a write", lambda: c.leader().client.call(watchfire.ADD_NOTE, c.note("on"), 20))

    step("a command that no program knows is not taken into the log")
    who = pb.encode({2: gone.name, 3: NODE})
    say(leader, raft.forward(1, pb.encode({1: "a", 3: who, 4: bytes(32), 999: b""})))
    goes_on()

    step("nor is a schema that no program knows")
    say(c.leader(), raft.forward(2, pb.encode({1: "b", 3: who, 4: bytes(32), 65: pb.encode({1: 999})})))
    goes_on()

    step("an entry that nobody can read is not taken into the log")
    for node in (leader, other):
        at = c.status(node)
        say(node, raft.entry(at.term + 5, at.commit, at.term, b"no commands"))
    goes_on()

    step("a leader does not end because somebody else claims its term")
    say(c.leader(), raft.append(c.status(c.leader()).term))
    goes_on()

    step("who has a leader does not hear from a member that the others are none, or revoked")
    later = int(time.time() * 1000) + 3600000
    lies = [raft.members(BEYOND, [(ids[node.name], node.name, node.address), (777, "nobody", "127.0.0.1:1")])
            for node in (leader, other)]
    lies.append(raft.members(1, [], BEYOND, raft.revoked([(node.name, later) for node in (leader, other)])))
    for lie in lies:
        for node in (leader, other):
            say(node, raft.status(BEYOND, BEYOND), lie)
    goes_on()

    step("the last term there is counts for nobody")
    for node in (leader, other):
        say(node, raft.vote(LAST_TERM, ids[gone.name]), raft.append(LAST_TERM), raft.timeout_now(LAST_TERM))
    goes_on()
    c.start_node(gone)
    c.wait()
    c.settle()
    check(all(c.status(node).term < 1000 for node in c.nodes), "a term from nowhere")
print("ok")
