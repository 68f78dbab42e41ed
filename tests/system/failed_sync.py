#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A node whose checkpoint cannot sync the state ends, and makes that state anew."""
import os

from lib import Cli, PlantedCluster, check, flag, step, wait_for, watchfire

with PlantedCluster() as c:
    c.start()
    node = c.others(c.leader())[0]
    failing = flag(node, "failing")
    node.client.call(watchfire.ADD_NOTE, c.note("before"), 30)

    step("a change of access brings a checkpoint, whose sync fails")
    open(failing, "w").close()
    Cli(c).ok("user", "set", "bob", "viewer")
    wait_for("the node's end", lambda: not node.process.alive(), 60)
    check(node.process.child.poll() == 69 and "cannot be synced" in open(node.log).read(), node.process.tail(3))
    check(not os.path.exists(os.path.join(node.data, "state", "state.db")), "it has kept its state")

    step("with a good disk it comes back")
    os.remove(failing)
    c.start_node(node)
    c.wait()
    c.settle()
    check(c.notes(node) == ["before"], str(c.notes(node)))
print("ok")
