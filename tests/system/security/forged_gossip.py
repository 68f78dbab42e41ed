#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Who has a member's key and accuses everybody brings nobody down, and is out when the key is revoked."""
import itertools
import re
import socket
import struct
import time

from harness.lib import Cluster, check, pb, step, wait_for, watchfire
from harness import raft
from harness.liar import Liar, change, disk_of, join

GOSSIP, MISS, NEWS, ALL_SILENT, LAST_BOOT = 60, 4, 5, 0b111111, (1 << 32) - 1  # src/cluster/gossip/packet.h
UP, DOWN, UDP_IMPAIRED, SILENT, NODE = 1, 3, 4, 3, 3


def status(node):
    return pb.decode(node.client.call(watchfire.CLUSTER + "GetClusterStatus", b"", 5))


def seen(by, node):
    return next(m for m in status(by).messages(9) if m.str(2) == node.name)


with Cluster() as c:
    c.start()
    leader = c.leader()
    gone, other = c.others(leader)
    wait_for("all to be up", lambda: all(seen(a, b).int(110) == UP for a in c.nodes for b in c.nodes))
    ids, roll, numbers = {node.name: seen(leader, node).int(1) for node in c.nodes}, 0, itertools.count(1)
    for number in sorted(ids.values()):
        roll = (roll ^ roll >> 32 ^ number) * 0x9e3779b97f4a7c15 % (1 << 64)
    gone.stop()
    thief = Liar(c, gone.name, ids[gone.name], gone.address, (gone.data + ".pem", gone.data + "-key.pem"), disk_of(gone))
    links = [thief.link(node, status(leader), ids) for node in (leader, other)]

    def accuse():
        for link, (kind, subject) in itertools.product(links, ((NEWS, 0), (MISS, 0), (MISS, 1), (MISS, 2))):
            link.send(bytes([GOSSIP]) + raft.data(struct.pack(
                "<BBIIIQIIBH", kind, 0, LAST_BOOT, next(numbers), roll >> 32 | 1, ALL_SILENT, 1, 0, subject, 60000)))
        return any(s.str(1) == gone.region and s.int(2) == SILENT for s in seen(leader, other).messages(112))

    step("the thief's word arrives, and convicts nobody")
    wait_for("the accusation to be shown", accuse)
    for _ in range(30):
        accuse()
        check(DOWN not in (seen(leader, other).int(110), seen(other, leader).int(110)), "an honest node is down")
        time.sleep(0.1)

    step("with its key revoked the member is down")
    leader.client.call(watchfire.ACCESS + "RevokeCertificate", pb.encode({3: NODE, 4: gone.name}), 20)
    wait_for("the verdict", lambda: seen(leader, gone).int(110) == DOWN)

    step("it comes back with a new key and a lower boot than the thief's, although its UDP port is taken")
    time.sleep(1)  # a certificate's time is in seconds
    c.authority.issue(gone.name, "spiffe://%s/node/%s" % (watchfire.NAME, gone.name))
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as squatter:
        squatter.bind(("127.0.0.1", int(gone.address.split(":")[1])))
        c.start_node(gone)
        wait_for("it to be heard on its link", lambda: seen(leader, gone).int(110) == UDP_IMPAIRED)
    gone.stop()
    c.start_node(gone)
    wait_for("its third start to be known", lambda: [seen(leader, gone).int(n) for n in (110, 113)] == [UP, 3])

    step("a new member gets an association and metrics, and loses both when it is removed")
    new = join(c, "gru-1")

    def shown():
        text = c.get(leader, "/metrics")[1]
        return re.search(r"^watchfire_gossip_associations (.*)", text, re.M)[1], 'member_verdict{peer="gru-1"}' in text
    wait_for("it to be up", lambda: seen(leader, new).int(110) == UP and shown() == ("3", True))
    change(c.leader(), "RemoveMember", {2: new.name})
    wait_for("it to be out", lambda: shown() == ("2", False))
print("ok")
