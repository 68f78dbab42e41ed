#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A follower whose disk was set back to a snapshot gets again what it has forgotten, and a second machine that runs on
a copy of a disk does not disturb the first. The logs say what is wrong: once, and with what to do."""
import shutil
import time

from harness.lib import Cli, Cluster, check, procs, step, wait_for, watchfire


def said(node, since=0):
    with open(node.log) as f:
        return "".join(line for line in f if "msg=verdict" not in line)[since:]


def copy_of(c, node, data):
    """Another machine with the node's name, certificate and that data directory."""
    clone = watchfire.Node(node.name, node.region, "127.0.0.1:%d" % procs.free_ports(1)[0], c.folder)
    clone.data, clone.config, clone.log = data, node.config + ".copy", node.log + ".copy"
    with open(node.config) as source, open(clone.config, "w") as out:
        out.write(source.read().replace('listen: "%s"' % node.address, 'listen: "%s"' % clone.address)
                  .replace("data_dir: " + node.data, "data_dir: " + clone.data))
    return clone


with Cluster() as c:
    c.start()
    c.settle()
    leader = c.leader()
    away, other = c.others(leader)
    snapshot = away.data + ".old"
    away.stop()
    shutil.copytree(away.data, snapshot)
    c.start_node(away)
    c.wait()
    for i in range(50):
        leader.client.call(watchfire.ADD_NOTE, c.note("note %d" % i), 10)
    c.settle()

    step("a disk is set back while its leader goes on")
    away.stop()
    shutil.rmtree(away.data)
    shutil.copytree(snapshot, away.data)
    c.start_node(away)
    c.settle(20)
    check(c.leader() is leader, "another one leads: nothing is shown")
    check(said(leader).count("was rolled back") == 1, "the leader does not say it once")
    cli = Cli(c)
    wait_for("a follower's warning", lambda: "NODE_ROLLED_BACK" in cli.ok("cluster", "status", "--json", "--node", other.address))
    check(away.name + " was found with a rolled-back disk" in cli("doctor")[1], "the doctor does not show it")

    step("a copy of the disk runs on another machine")
    marks = {node: len(said(node)) for node in c.nodes}
    clone = copy_of(c, away, snapshot)
    c.start_node(clone)
    wait_for("both to say so", lambda: all("two machines claim to be " + away.name in said(node) for node in (leader, other)))
    wait_for("the copy to say so", lambda: "check its log" in said(clone))
    time.sleep(5)
    check(c.ready(away), "the first machine is disturbed")
    for node in c.nodes:
        check(len(said(node, marks[node]).splitlines()) <= 10, "%s says too much" % node.name)
    check(len(said(clone).splitlines()) <= 15, "the copy says too much")
    clone.stop()
print("ok")
