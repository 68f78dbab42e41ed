#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A node that makes its state anew refuses what was revoked, also before a leader lets it apply its log."""
import contextlib
import pathlib
import shutil

from lib import VIEWER, Cli, Cluster, check, step, wait_for
from harness import rpc, watchfire


def gets_in(pair):
    with contextlib.suppress(rpc.Error):
        rpc.Client(node.admin, c.ca, *pair).call(watchfire.CLUSTER + "GetClusterStatus", b"", 10)
        return True
    return False


with Cluster() as c:
    c.start()
    node, cli = c.others(c.leader())[0], Cli(c)
    c.grant_role("eve", VIEWER)
    eve = c.user("eve")
    c.settle()
    cli.ok("cluster", "snapshot", "--node", node.address)
    check(gets_in(eve), "she has no access")
    cli.ok("cluster", "revoke", "--user", "eve", "-y")
    c.settle()
    for each in c.nodes:
        each.stop()
    shutil.rmtree(pathlib.Path(node.data, "state"))

    for start in "from its image", "once more":
        step("it starts alone, " + start)
        c.start_node(node)
        wait_for("its image", lambda: gets_in(c.admin), 60)
        check(not gets_in(eve), "it has forgotten the revocation")
        node.stop()
print("ok")
