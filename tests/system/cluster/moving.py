#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Nodes move to other addresses, one alone and then all at once, and find each other."""
from harness.lib import Cli, Cluster, check, pb, procs, refusal, rpc, step, wait_for, watchfire

MOVE = watchfire.CLUSTER + "MoveMember"


def move(node, port, join=()):
    """Stopped, it gets another port in its configuration, and the endpoints to look for the others."""
    old, new = node.address, "127.0.0.1:%d" % port
    with open(node.config) as f:
        text = f.read().split("join:")[0]
    head, beginning = text.split("bootstrap:")
    text = head.replace(old, new) + "bootstrap:" + beginning
    if join:
        text += "join: {endpoints: [%s]}\n" % ", ".join('"%s"' % a for a in join)
    with open(node.config, "w") as f:
        f.write(text)
    node.address = node.listen = node.admin = new


def address_of(client, name):
    status = pb.decode(client.call(watchfire.CLUSTER + "GetClusterStatus", b"", 5))
    return {m.str(2): m.str(4) for m in status.messages(9)}[name]


def linked(cluster):
    """All are in touch with all."""
    try:
        return all(up for node in cluster.nodes for _, up in cluster.members(node).values())
    except rpc.Error:
        return False


with Cluster() as c:
    c.start()
    ports = procs.free_ports(8)
    step("one node moves: the others follow it, and the record says where it is")
    moved = c.others(c.leader())[0]
    moved.stop()
    move(moved, ports[0])
    c.start_node(moved)
    wait_for("the links", lambda: linked(c), 40)
    wait_for("the event", lambda: ("moved", moved.name) in [e[:2] for e in c.changes(c.leader())])
    for node in c.nodes:
        wait_for("%s to know" % node.name,
                 lambda: address_of(node.client, moved.name) == moved.address)

    step("all move at once: they look where the configuration says")
    for node in c.nodes:
        node.stop()
    places = ["127.0.0.1:%d" % port for port in ports[1:4]]
    for node, port in zip(c.nodes, ports[1:4]):
        move(node, port, places)
        c.start_node(node)
    wait_for("the links", lambda: linked(c), 60)
    c.wait()
    c.nodes[0].client.call(watchfire.ADD_NOTE, c.note("from elsewhere"), 10)
    leader = c.leader()
    followers = c.others(leader)
    for node in followers:
        wait_for("the record of it", lambda: ("moved", node.name) in
                 [e[:2] for e in c.changes(leader)[-4:]])
    c.settle()

    step("after that the record is enough")
    for node in c.nodes:
        node.stop()
        with open(node.config) as f:
            text = f.read().split("join:")[0]
        with open(node.config, "w") as f:
            f.write(text)
    for node in c.nodes:
        c.start_node(node)
    wait_for("the links", lambda: linked(c), 60)
    c.wait()

    step("an admin can say where a member is")
    code, text, reason = refusal(c.nodes[0].client.call, MOVE,
                                 pb.encode({2: "nobody", 3: "127.0.0.1:1"}), 10)
    check(reason == "UNKNOWN_MEMBER", "%s %s" % (code, text))
    leader = c.leader()
    Cli(c).ok("cluster", "set-address", leader.name, leader.address)
    check(c.changes(leader)[-1] == ("moved", leader.name, "root"), str(c.changes(leader)[-1]))

    step("a wrong one does not stay on record while the leader reaches the member elsewhere")
    linked_one = c.others(leader)[0]
    leader.client.call(MOVE, pb.encode({2: linked_one.name, 3: "127.0.0.1:1"}), 10)
    wait_for("the record to be put right", lambda: c.changes(leader)[-2:] == [
        ("moved", linked_one.name, "root"), ("moved", linked_one.name, leader.name)])
print("ok")
