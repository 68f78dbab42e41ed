#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Two of three disks are set back to before the last election, so that one term has two leaders, and their entries the
same index and term. The third node does not take one's entries for the other's."""
import shutil

from harness.lib import Cluster, check, step, wait_for, watchfire


def set_back(node):
    shutil.rmtree(node.data)
    shutil.copytree(node.data + ".old", node.data)


with Cluster() as c:
    c.start()
    c.settle()
    *back, ahead = c.nodes
    for node in c.nodes:
        node.stop()
    for node in back:
        shutil.copytree(node.data, node.data + ".old")
    for node in c.nodes:
        c.start_node(node)
    c.wait()
    for i in range(50):
        ahead.client.call(watchfire.ADD_NOTE, c.note("lost %d" % i), 10)
    c.settle()
    term = c.status(ahead).term

    step("two disks are set back, and use the term again")
    for node in c.nodes:
        node.process.kill()
    for attempt in range(10):  # an election that fails uses another term
        for node in back:
            if node.process.alive():
                node.process.kill()
            set_back(node)
        for node in back:
            c.start_node(node)
        wait_for("them to serve", lambda: all(c.ready(node) for node in back))
        if c.status(back[0]).term == term:
            break
    check(c.status(back[0]).term == term, "the term was not used again")
    back[0].client.call(watchfire.ADD_NOTE, c.note("new"), 10)

    step("the third one comes back, and nobody writes")
    c.start_node(ahead)
    wait_for("it to say what is wrong", lambda: "a majority has lost it" in open(ahead.log).read())
    c.settle()
    check(c.notes(ahead) == ["new"], "it has another record")

    step("what it acknowledges then is there when the leader is lost")
    leader = next(node for node in c.nodes if c.status(node).state == "leader")
    other = next(node for node in back if node is not leader)
    if leader is not ahead:
        other.stop()
        for i in range(5):
            leader.client.call(watchfire.ADD_NOTE, c.note("kept %d" % i), 10)
        leader.process.kill()
        c.start_node(other)
        wait_for("the others to serve", lambda: c.ready(other) and c.ready(ahead))
        check(c.notes(other) == ["new"] + ["kept %d" % i for i in range(5)], "notes are lost: %s" % c.notes(other))
        c.start_node(leader)
    c.settle()
print("ok")
