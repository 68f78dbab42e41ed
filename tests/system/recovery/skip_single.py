#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A survivor of a parked cluster recovers quorum and skips. As a single server, it then skips each kind of failure."""
import pathlib

from harness.lib import check, step
from harness.crashing_cluster import POISON, CrashingCluster


def skip_and_write(text):
    c.await_parked(1, 240)
    c.skip(0, "one AddNote request", "-y")
    c.await_agreement()
    check(c.written(node, text), "no write")


with CrashingCluster() as c:
    c.start()
    step("the other members are gone for good")
    c.poison()
    node = c.await_parked()[0]
    c.kill(*c.nodes)
    c.nodes = [node]
    code, text = c.run("recover", "--config", node.config, "--force")
    check(code == 0, text)
    c.revive(node)
    skip_and_write("recovered")

    for failure in "nomem", "deep", "hang":
        step("a single server: " + failure)
        c.poison("%s-%s" % (POISON, failure))
        skip_and_write(failure)
    check(c.notes(node) == ["recovered", "nomem", "deep", "hang"], str(c.notes(node)))

    step("a node with damaged orders parks, since it might apply an entry differently")
    orders = pathlib.Path(node.data, "skips")
    intact = orders.read_bytes()
    orders.write_bytes(intact[:5] + bytes([intact[5] ^ 1]) + intact[6:])
    c.restart()
    c.until("it to park", lambda: c.skip_status(node).get("parked") and "skips is damaged" in node.process.tail(100))
    orders.write_bytes(intact)
    c.restart()
    c.await_agreement()
