#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A node that makes its state anew knows who was shut out, also before it hears a leader (decision 0151)."""
import contextlib
import pathlib
import shutil

from harness.lib import STANDBY, VIEWER, VOTER, Cli, Cluster, check, step, wait_for
from harness.liar import change, join, says
from harness import pb, rpc, watchfire


def answers(pair, method, request=b""):
    with contextlib.suppress(rpc.Error):
        rpc.Client(node.admin, c.ca, *pair).call(method, request, 10)
        return True
    return False


def gets_in(pair):
    return answers(pair, watchfire.CLUSTER + "GetClusterStatus")


def reads_stale(pair):
    return answers(pair, watchfire.LOG + "ListEvents", pb.encode({15: pb.encode({1: 1})}))


with Cluster() as c:
    c.start()
    node, cli = c.others(c.leader())[0], Cli(c)
    c.grant_role("eve", VIEWER)
    c.grant_role("rem", VIEWER)
    eve, rem = c.user("eve"), c.user("rem")
    c.settle()
    cli.ok("cluster", "snapshot", "--node", node.address)
    check(gets_in(eve) and reads_stale(rem), "they have no access")
    cli.ok("cluster", "revoke", "--user", "eve", "-y")
    cli.ok("user", "remove", "rem", "-y")
    c.settle()
    for each in c.nodes:
        each.stop()
    shutil.rmtree(pathlib.Path(node.data, "state"))

    for start in "from its image", "once more":
        step("it starts alone, " + start)
        c.start_node(node)
        wait_for("its image", lambda: gets_in(c.admin), 60)
        check(not gets_in(eve), "it has forgotten the revocation")
        check(not reads_stale(rem), "it has forgotten the removal")
        check(reads_stale(c.admin), "it answers nobody")
        node.stop()

with Cluster() as c:
    step("it knows of a member's removal")
    c.start()
    leader = c.leader()
    node, gone = c.others(leader)
    new = join(c, "gru-1")
    for role in STANDBY, VOTER:
        change(leader, "AssignMember", {2: new.name, 3: role})
    c.nodes = [leader, node, new]
    Cli(c).ok("cluster", "snapshot", "--node", node.address)
    gone.stop()
    change(c.leader(), "RemoveMember", {2: gone.name})
    wait_for("the record of it", lambda: any("removed" in action for action, *_ in c.changes(node)))
    for each in c.nodes:
        each.stop()
    shutil.rmtree(pathlib.Path(node.data, "state"))
    c.start_node(node)
    wait_for("its start", lambda: gets_in(c.admin), 60)
    c.start_node(gone)
    wait_for("the removed node to be told", lambda: says(gone, "was removed"), 60)
print("ok")
