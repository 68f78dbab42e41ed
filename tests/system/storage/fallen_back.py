#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A state falls back by damage or a power cut. The node notices, and answers nothing wrong."""
import contextlib
import pathlib
import shutil
import sqlite3

from harness.lib import VIEWER, Cli, Cluster, check, flag, planted, step, wait_for


def flip(path, at):
    data = bytearray(path.read_bytes())
    data[at] ^= 1
    path.write_bytes(data)


def sql(statement):
    """Runs it on the state of the stopped node."""
    with contextlib.closing(sqlite3.connect("file:%s/state.db?immutable=1" % state, uri=True)) as db:
        return db.execute(statement).fetchone()[0]


def start():
    c.start_node(node)
    c.wait()


def fall_back(change):
    """The node makes the change, stops, and has its state from before."""
    c.settle()
    node.stop()
    shutil.copytree(state, c.home + "/older")
    start()
    change()
    c.settle()
    node.stop()
    shutil.rmtree(state)
    shutil.move(c.home + "/older", state)


with Cluster(1) as c:
    c.start()
    node = c.nodes[0]
    state = pathlib.Path(node.data, "state")
    wal = state / "state.db-wal"

    for later in 3, 0:
        step("a bit flips in a frame that is written back already, and %d transactions follow" % later)
        with contextlib.closing(sqlite3.connect("file:%s/state.db?mode=ro" % state, uri=True)) as reader:
            reader.executescript("BEGIN; SELECT * FROM meta")  # keeps the WAL from beginning anew
            for i in range(2 + later):
                wait_for("a note", lambda: c.written(node, "note-%d-%d" % (later, i)))
            notes, frames = c.notes(node), wal.read_bytes()
        node.stop()  # writes them back; a kill after a checkpoint leaves them in place
        wal.write_bytes(frames)
        flip(wal, frames.index(b"note-%d-1" % later))
        check(c.run("verify", "--config", node.config)[0] != 0, "verify finds nothing")
        start()
        check(c.notes(node) == notes, "notes are gone")

    step("a power cut leaves a hole in frames that are not written back: the state stays")
    with contextlib.closing(sqlite3.connect("file:%s/state.db?mode=ro" % state, uri=True)) as reader:
        reader.executescript("BEGIN; SELECT * FROM meta")  # no checkpoint passes it
        for i in range(5):
            wait_for("a note", lambda: c.written(node, "unsynced-%d" % i))
        notes = c.notes(node)
        node.process.kill()
    frames = wal.read_bytes()
    at = frames.index(b"unsynced-1") // 4096 * 4096
    wal.write_bytes(frames[:at] + bytes(4096) + frames[at + 4096:])
    dropped = node.process.tail(10000).count("not intact")
    start()
    check(node.process.tail(10000).count("not intact") == dropped > 0, "the state was dropped")
    check(c.notes(node) == notes, "notes are gone")

with Cluster() as c:
    c.start()
    node, cli = c.nodes[0], Cli(c)
    state = pathlib.Path(node.data, "state")

    step("the start meets a damaged page while it applies the log: the next one makes the state anew")
    fall_back(lambda: wait_for("a note", lambda: c.written(node, "late")))
    flip(state / "state.db", sql("SELECT rootpage FROM sqlite_master WHERE name = 'events_of'") * sql("PRAGMA page_size") - 100)
    c.start_node(node)
    wait_for("its end", lambda: not node.process.alive(), 60)
    start()

    step("a parked node cannot apply a removal again, and gives no stale read")
    c.grant_role("eve", VIEWER)
    fall_back(lambda: cli.ok("user", "remove", "eve", "-y"))
    flag(node, "full").touch()
    c.start_node(node, planted(node))
    cli.argv[2] = node.address  # its only endpoint
    wait_for("its refusal", lambda: "BEHIND" in cli("user", "list", "--stale", "--timeout", "3s")[2], 60)
print("ok")
