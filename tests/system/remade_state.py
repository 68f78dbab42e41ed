#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A node that makes its state anew refuses what was revoked, also before a leader lets it apply its log."""
import contextlib
import pathlib
import shutil

from lib import VIEWER, Cli, Cluster, check, step, wait_for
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
        node.stop()

    step("once it has caught up, it answers stale reads alone again")
    for each in c.nodes:
        c.start_node(each)
    c.wait()
    c.settle()
    for each in c.nodes:
        each.stop()
    c.start_node(node)
    wait_for("a stale read", lambda: reads_stale(c.admin), 60)
print("ok")
