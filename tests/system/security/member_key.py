#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Who has the key of a member, which nobody has revoked yet, can disturb the others, but not for ever: either an admin
can revoke it meanwhile, or whoever runs the nodes has them refuse it."""
import signal
import threading
import time

from harness.lib import Cluster, check, pb, rpc, step, wait_for, watchfire
from harness import raft
from harness.liar import BEYOND, Liar, disk_of

NODE = 3  # kind of actor
REFUSED = "refuse_nodes: [%s]\n"


class Thief(Liar):
    """Says the same to some nodes again and again, as the member whose key it has."""

    def begin(self, nodes, words):
        """words(node) are the messages."""
        self.ends = False
        self.threads = [threading.Thread(target=self.go_on, args=(node, words), daemon=True) for node in nodes]
        for thread in self.threads:
            thread.start()

    def go_on(self, node, words):
        while not self.ends:
            try:
                link = self.link(node, status, ids)
                while not self.ends:
                    link.send(*words(node))
                    time.sleep(0.02)
                link.close()
            except (OSError, rpc.Error, SystemExit):
                time.sleep(0.05)

    def end(self):
        self.ends = True
        for thread in self.threads:
            thread.join()


def term(node):
    return cluster.status(node).term


def writes(text, seconds=3):
    try:
        rest[0].client.call(watchfire.ADD_NOTE, cluster.note(text), seconds)
        return True
    except rpc.Error:
        return False


def configure(line):
    """With this line at the end of each configuration; empty: without."""
    for node in rest:
        with open(node.config) as f:
            text = f.read().split("refuse_nodes")[0]
        with open(node.config, "w") as f:
            f.write(text + line)
        node.process.send(signal.SIGHUP)


with Cluster() as cluster:
    cluster.start()
    cluster.settle()
    leader = cluster.leader()
    robbed, other = cluster.others(leader)
    rest = [leader, other]
    status = pb.decode(leader.client.call(watchfire.CLUSTER + "GetClusterStatus", b"", 5))
    ids = {m.str(2): m.int(1) for m in status.messages(9)}
    robbed.stop()
    thief = Thief(cluster, robbed.name, ids[robbed.name], robbed.address,
                  (cluster.folder + "/%s.pem" % robbed.name, cluster.folder + "/%s-key.pem" % robbed.name),
                  disk_of(robbed))

    step("a node that was restarted does not wait for ever for what he claims to know")
    other.stop()
    thief.begin([other], lambda node: [raft.status(BEYOND, BEYOND)])
    cluster.start_node(other)
    wait_for("a write", lambda: writes("on"), 30)
    check("reports a newer membership" in open(other.log).read(), "its log does not say who has claimed it")
    thief.end()

    step("he tells one that starts that the other one was revoked; its configuration refuses him")
    other.stop()
    lie = raft.members(1, [], BEYOND, raft.revoked([(leader.name, int(time.time() * 1000) + 3600000)]))
    thief.begin([other], lambda node: [raft.status(1, BEYOND), lie])
    cluster.start_node(other)
    time.sleep(8)
    check(not writes("no"), "the lie is not believed: nothing is shown")
    configure(REFUSED % robbed.name)
    wait_for("a write", lambda: writes("on again"), 40)
    configure("")
    thief.end()

    step("he poses as the leader, and nobody can write; each node's configuration refuses him")
    thief.begin(rest, lambda node: [raft.status(1, ahead_s=0), raft.append(term(node) + 1)])
    wait_for("the writes to end", lambda: not writes("no"))
    configure(REFUSED % robbed.name)
    wait_for("a write", lambda: writes("again"), 30)
    configure("")
    thief.end()
    wait_for("a write", lambda: writes("and again"), 30)

    step("he calls one election after the other; there is a leader for long enough to revoke his key")
    thief.begin(rest, lambda node: [raft.vote(term(node) + 1, thief.number), raft.timeout_now(term(node))])
    time.sleep(3)
    end = time.monotonic() + 30
    revoke = pb.encode({3: NODE, 4: robbed.name})
    while True:
        try:
            leader.client.call(watchfire.ACCESS + "RevokeCertificate", revoke, 5)
            break
        except rpc.Error as error:
            check(time.monotonic() < end, "the key was not revoked: %s" % error.details())
    wait_for("a write", lambda: writes("without him"), 10)
    thief.end()
    for node in rest:
        check(node.process.alive(), "%s has ended: %s" % (node.name, node.process.tail(2)))
print("ok")
