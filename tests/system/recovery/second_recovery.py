#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""After a second recovery, of a node that was left behind by the first one, a node that is still alone gives way
to the later one. Others have joined the cluster: then one machine does not end it, and a person has to choose."""
import glob
import subprocess

from harness.lib import STANDBY, Cluster, check, pb, procs, rpc, step, wait_for, watchfire

REMOVED = 79  # the exit code of a node that the cluster goes on without


def ends(node):
    wait_for("%s to end" % node.name, lambda: not node.process.alive())
    check(node.process.child.returncode == REMOVED, "exit code %d" % node.process.child.returncode)


def warns(node):
    try:
        return b"quorum was recovered twice" in node.client.call(watchfire.CLUSTER + "GetClusterStatus", b"", 5)
    except rpc.Error:  # it has just started
        return False


def recover_at(c, node, clock):
    return subprocess.run(["env", "LD_PRELOAD=" + glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")[0], "FAKETIME=" + clock,
                           "FAKETIME_DONT_FAKE_MONOTONIC=1", "FAKETIME_FORCE_MONOTONIC_FIX=0", c.program, "recover", "--config",
                           node.config, "--force"], capture_output=True, text=True, timeout=60)


def recover(c, node, *how):
    code, text = c.run("recover", "--config", node.config, "--force", *how)
    check(code == 0, text)
    c.nodes = [node]
    c.start_node(node)
    c.wait()


with Cluster() as c:
    c.start()
    c.settle()
    first, later, third = c.nodes
    for node in c.nodes:
        node.process.kill()

    step("%s is recovered, takes in a new member, and both die" % first.name)
    recover(c, first)
    joined = watchfire.Node("gru-1", "gru", "127.0.0.1:%d" % procs.free_ports(1)[0], c.folder)
    c.write_joining(joined)
    first.client.call(watchfire.CLUSTER + "AddMember", pb.encode({2: joined.name, 3: "gru", 4: joined.address}), 10)
    c.start_node(joined)
    first.client.call(watchfire.CLUSTER + "AssignMember", pb.encode({2: joined.name, 3: STANDBY}), 20)
    c.nodes.append(joined)
    c.settle()
    for node in c.nodes:
        node.process.kill()

    step("%s is recovered, too, and goes on" % later.name)
    recover(c, later)
    later.client.call(watchfire.ADD_NOTE, c.note("later"), 10)

    step("what is left of the first recovery comes back: both sides say what to do, and nobody ends")
    c.start_node(joined)
    c.start_node(first)
    for node in (first, joined, later):
        wait_for("%s to warn" % node.name, lambda node=node: warns(node))
        check(node.process.alive(), "%s has ended" % node.name)
    first.stop()
    joined.stop()

    step("%s is recovered last: %s, which is alone, gives way" % (third.name, later.name))
    recover(c, third, "--leave-behind")
    ends(later)
    check(third.process.alive(), "%s has ended, too" % third.name)

with Cluster() as c:
    c.start()
    c.settle()
    first, later, _ = c.nodes
    for node in c.nodes:
        node.process.kill()

    step("a clock that is behind the log recovers nothing")
    refused = recover_at(c, first, "-600")
    check(refused.returncode != 0 and "set the clock" in refused.stderr, refused.stderr)

    step("a recovery by a clock that is ahead does not end a later one")
    check(recover_at(c, first, "+3600").returncode == 0, "it is refused")
    recover(c, later)
    c.start_node(first)
    wait_for("the warning", lambda: warns(later))
    check(later.process.alive(), "it has ended")
print("ok")
