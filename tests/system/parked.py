#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A node that starts on a full disk knows who it is, that it is fenced, and that it has ended."""
import contextlib
import hashlib
import pathlib
import sqlite3
import struct

from lib import Cli, Cluster, check, flag, planted, step, wait_for

REMOVED = 79


def park(node):
    flag(node, "full").touch()
    c.start_node(node, planted(node))


def end_of(node):
    wait_for("its end", lambda: not node.process.alive(), 60)
    return node.process.child.returncode


def stale_read(node):
    """Returns what the node has against it."""
    there = Cli(c)
    there.argv[2] = node.address  # its only endpoint
    return there("user", "list", "--stale", "--timeout", "2s")[2]


with Cluster(5) as c:
    c.start()
    removed, fenced = c.others(c.leader())[:2]
    log = pathlib.Path(fenced.data, "log.db")

    step("a removed node ends again")
    Cli(c).ok("cluster", "remove", removed.name, "-y")
    end_of(removed)
    park(removed)
    check(end_of(removed) == REMOVED, removed.process.tail(5))

    step("a fenced node serves nothing")
    fence = struct.pack("<Q40s200s", c.status(fenced).applied, b"", b"its state differs")
    fenced.stop()
    with contextlib.closing(sqlite3.connect(log, isolation_level=None)) as db:
        db.execute("REPLACE INTO meta VALUES('fence', ?, ?)", (fence, hashlib.sha256(b"fence\0" + fence).digest()))
    park(fenced)
    wait_for("its refusal", lambda: "FENCED" in stale_read(fenced), 60)
    fenced.stop()

    step("the data directory of another node is refused")
    log.write_bytes(pathlib.Path(removed.data, "log.db").read_bytes())
    park(fenced)
    end_of(fenced)
    check("belongs to node " + removed.name in fenced.process.tail(5), fenced.process.tail(5))

    step("a node that cannot read its log may be fenced, and gives no stale read")
    log.write_bytes(b"x" * 8192)
    park(fenced)
    wait_for("its refusal", lambda: "BEHIND" in stale_read(fenced), 60)
print("ok")
