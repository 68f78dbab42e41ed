#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""All nodes move at once. Every new address goes on record by itself, also the first leader's."""
import contextlib
import sqlite3

from harness.lib import Cli, Cluster, procs, step, wait_for


def has_members(node):
    with contextlib.closing(sqlite3.connect("file:%s/state/state.db?mode=ro" % node.data, uri=True)) as state:
        return state.execute("SELECT count(*) FROM members").fetchone()[0] > 0


def move_all():
    # The first record of the members makes no event, whatever addresses it has.
    wait_for("the first addresses on record", lambda: has_members(c.nodes[0]))
    for node in c.nodes:
        node.stop()
    moved = ["127.0.0.1:%d" % port for port in procs.free_ports(len(c.nodes))]
    for node, address in zip(c.nodes, moved):
        with open(node.config) as file:
            config = file.read().split("bootstrap:")[0].replace(node.address, address)
        with open(node.config, "w") as file:
            file.write(config + "join: {endpoints: [%s]}\n" % ", ".join('"%s"' % other for other in moved))
        node.address = node.listen = node.admin = address
    for node in c.nodes:
        c.start_node(node)
    c.wait()
    cli = Cli(c)
    wait_for("all addresses on record", lambda: all(address in cli("log", "show")[1] for address in moved), 90)


with Cluster() as c:
    c.start()
    step("all come back at other ports, and are told where the others are")
    move_all()

with Cluster(1) as c:
    c.start()
    step("a node that is alone has no next leader")
    move_all()
print("ok")
