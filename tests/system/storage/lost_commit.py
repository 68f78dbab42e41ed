#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A server whose readers miss its commits exits, rebuilds its state, and pages for the alert that it accepted."""
import contextlib
import http.client
import json
import os
import struct

from harness import pages, procs, watchfire
from harness.lib import check, step
from harness.waiting import wait_for

BACKFILL_OFFSET = 96  # https://sqlite.org/walformat.html#the_wal_index_header
ALERT = dict(routing_key="%032d" % 0, event_action="trigger", payload=dict(summary="It is down"))

cluster = watchfire.Cluster(procs.directory("watchfire-lost-commit."), n=1)
cluster.start()
node, pager = cluster.nodes[0], pages.Pager(cluster)
pager.person("ada")
pager.service(0, ("ada", 3600))


def accepts_an_alert_and_exits():
    """A write of the server's own can come first. It then exits without having accepted the alert."""
    node.stop()  # empties the WAL, so that readers get an old but consistent state
    cluster.start_node(node)
    cluster.wait()
    connection = pager.connect(node)
    connection.connect()
    with open(os.path.join(node.data, "state", "state.db-shm"), "r+b") as index:
        index.seek(BACKFILL_OFFSET)
        index.write(struct.pack("=I", 4000))
    accepted = False
    with contextlib.suppress(OSError, http.client.HTTPException):
        connection.request("POST", "/v2/enqueue", json.dumps(ALERT))
        accepted = connection.getresponse().status == 202
    wait_for("the server's exit", lambda: not node.process.alive())
    check(node.process.child.poll() == 69 and "has lost a commit" in node.process.tail(), node.process.tail())
    if not accepted:
        cluster.start_node(node)
        cluster.wait()
    return accepted


step("the WAL index claims that future frames are checkpointed, as after SQLite's WAL-reset bug")
wait_for("an accepted alert", accepts_an_alert_and_exits, 120)

step("after its restart, the alert pages")
cluster.start_node(node)
wait_for("the page", lambda: pager.pages("ada"), 90)
node.stop()
print("ok")
