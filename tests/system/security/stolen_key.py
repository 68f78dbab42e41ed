#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Who has the revoked key of a member is nobody, also to a node that was down when the key was revoked."""
import shutil
import signal
import time

from harness.lib import Cluster, check, pb, step, wait_for, watchfire
from harness.liar import BEYOND, Liar
from harness import raft
from harness import signed

NODE = 3  # kind of actor


def certificate(node):
    """The files that the node reads: (certificate, key)."""
    path = open(node.config).read().split("cert: ")[1].split(",")[0]
    return path, path.replace(".pem", "-key.pem")


def connected(cluster, node, to):
    return cluster.members(node)[to.name][1]


def renew(cluster, node, seen_by):
    """A new certificate; one that was made within the second of the revocation does not count."""
    new = cluster.authority.issue("renewed", "spiffe://%s/node/%s" % (watchfire.NAME, node.name))
    for source, target in zip(new, certificate(node)):
        shutil.copy(source, target)
    node.process.send(signal.SIGHUP)
    time.sleep(1)
    return connected(cluster, seen_by, node)


def rob(cluster, away, robbed, leader, thief):
    """While one is down, the key of another is stolen and revoked, and that one gets a new certificate."""
    cluster.lead(leader)  # the last theft has cost the quorum, and another node may have won the election
    away.stop()
    thief.pair = [shutil.copy(path, path + ".stolen") for path in certificate(robbed)]
    for i in range(300):  # it has something to catch up with before it comes to that
        leader.client.call(watchfire.ADD_NOTE, cluster.note("meanwhile %d" % i), 10)
    leader.client.call(watchfire.ACCESS + "RevokeCertificate", pb.encode({3: NODE, 4: robbed.name}), 5)
    wait_for("the link's end", lambda: not connected(cluster, leader, robbed))
    wait_for("the new certificate to be good", lambda: renew(cluster, robbed, leader))


def speak(thief, node, status, ids, *messages):
    """As the first who does, until the node has closed the link, or for a while."""
    try:
        link = thief.link(node, status, ids)
        for _ in range(500):
            link.send(*messages)
            time.sleep(0.002)
        link.close()
    except OSError:
        pass


def show(letter, node, cluster, pair):
    """Again and again, as members show a recovery."""
    end = time.monotonic() + 3
    while time.monotonic() < end:
        try:
            link = raft.Link(node.address, cluster.ca, pair, 0.05)
            link.send(letter)
            link.receive()
        except OSError:
            time.sleep(0.002)


with Cluster() as c:
    c.start()
    leader = c.leader()
    away, robbed = c.others(leader)
    status = pb.decode(leader.client.call(watchfire.CLUSTER + "GetClusterStatus", b"", 5))
    ids = {m.str(2): m.int(1) for m in status.messages(9)}
    eve = Liar(c, "eve-1", 777, "127.0.0.1:1", c.authority.issue("eve-1", "spiffe://%s/node/eve-1" % watchfire.NAME),
               bytes(range(16)))
    thief = Liar(c, robbed.name, ids[robbed.name], robbed.address, None, eve.disk_of(robbed, status, ids))

    step("one that was down hears the thief first: neither terms nor votes of his count")
    rob(c, away, robbed, leader, thief)
    term = max(c.status(node).term for node in (leader, robbed)) + 1000
    c.start_node(away)
    speak(thief, away, status, ids, raft.status(1), raft.append(term), raft.vote(term, thief.number),
          raft.timeout_now(term))
    c.wait()
    c.settle()
    for node in c.nodes:
        check(c.status(node).term < term, "%s has taken the thief's term" % node.name)

    step("it does not end because he signs that quorum was recovered")
    rob(c, away, robbed, leader, thief)
    letter = signed.letter(signed.hello(status, robbed, thief.number, thief.disk, status.int(20) + 1), thief.pair)
    c.start_node(away)
    show(letter, away, c, thief.pair)
    check(away.process.alive(), "it has ended: %s" % away.process.tail(2))
    c.wait()
    c.settle()

    step("it does not believe him that the certificates of the others were revoked")
    rob(c, away, robbed, leader, thief)
    later = int(time.time() * 1000) + 3600000
    c.start_node(away)
    speak(thief, away, status, ids, raft.status(1, BEYOND),
          raft.members(1, [], BEYOND, raft.revoked([(node.name, later) for node in (leader, robbed)])))
    c.wait()
    c.settle()
print("ok")
