#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A node that cannot sync a file of its state ends, and makes that state anew, wherever the sync was."""
import os

from harness.lib import Cli, PlantedCluster, check, flag, step, wait_for, watchfire


def ends_and_comes_back():
    wait_for("the sync that fails", lambda: not failing.exists(), 120)
    wait_for("the node's end", lambda: not node.process.alive(), 60)
    check(node.process.child.poll() == 69 and "cannot be synced" in node.process.tail(), node.process.tail())
    check(not os.path.exists(os.path.join(node.data, "state", "state.db")), "it has kept its state")
    c.start_node(node)
    c.wait()
    c.settle()
    check(c.notes(node) == ["before"], str(c.notes(node)))


with PlantedCluster() as c:
    c.start()
    node = c.others(c.leader())[0]
    failing = flag(node, "failing")
    node.client.call(watchfire.ADD_NOTE, c.note("before"), 30)

    for i, name in enumerate(("state.db", "state.db-sums", "state.db-wal")):
        step("a change of access brings a checkpoint, which cannot sync " + name)
        failing.write_text(name)
        Cli(c).ok("user", "set", "bob%d" % i, "viewer")
        ends_and_comes_back()

    step("so it is when an image is loaded")
    node = c.leader()
    failing = flag(node, "failing")
    node.client.call(watchfire.CLUSTER + "TakeSnapshot", b"", 60)
    node.stop()
    os.remove(os.path.join(node.data, "state", "state.db"))
    failing.write_text("state.db-sums")
    c.start_node(node)
    ends_and_comes_back()
print("ok")
