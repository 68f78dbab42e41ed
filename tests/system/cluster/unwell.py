#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A state that differs, a wrong clock and a lost region each raise an alert."""
import contextlib
import glob
import sqlite3
import struct

from harness.lib import Cli, Cluster, step, wait_for

FAKETIME = glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")[0]


def shown(words, *command):
    wait_for('"%s" in %s' % (words, command[0]), lambda: words in cli(*command)[1], 90, 0.5)


def change_digest(node):
    """With right sums of the pages (cluster/vfs/vfs.c), so that only the others can tell."""
    path = glob.glob(node.data + "/**/state.db", recursive=True)[0]
    with contextlib.closing(sqlite3.connect(path, isolation_level=None)) as db:
        db.execute("UPDATE meta SET digest = randomblob(32)")
        size = db.execute("PRAGMA page_size").fetchone()[0]
    open(path + "-sums", "w").close()
    with open(path, "r+b") as file:
        while page := bytearray(file.read(size - 8)):
            a, b = file.tell() - len(page), 0x57464d53
            if a == 0:
                page[18:20] = bytes(2)
            for x, y in struct.iter_unpack("<II", page):
                a = (a + x + b) & 0xffffffff
                b = (b + y + a) & 0xffffffff
            file.write(struct.pack("<II", a, b))


with Cluster(5) as c:
    c.start()
    cli = Cli(c)
    c.settle()
    odd, lost = c.others(c.leader())[:2]
    odd.stop()
    change_digest(odd)
    c.start_node(odd, ["env", "LD_PRELOAD=" + FAKETIME, "FAKETIME=+60.5", "FAKETIME_DONT_FAKE_MONOTONIC=1",
                       "FAKETIME_FORCE_MONOTONIC_FIX=0"])
    step("the digest is an alert, and the clock an event")
    shown("The state of node %s differs" % odd.name, "alert", "list")
    shown("The clock of node %s is " % odd.name, "log", "show")
    step("the clock and a lost region are alerts")
    lost.process.kill()
    shown("Region %s is lost" % lost.region, "alert", "list")
    shown("The clock of node", "alert", "list")
    print(cli.ok("log", "show"), cli.ok("alert", "list"), sep="\n")
print("ok")
