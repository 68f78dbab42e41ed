#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A fault of one server gives one alert, which names the cause and resolves after the repair."""
import os
import signal

from harness.lib import check, wait_for
from harness.named_cluster import NamedCluster, run


def leader_is_frozen():
    c.lead(iad)
    iad.process.freeze()
    yield
    check([f["subject"] for f in c.findings("NODE_UNREACHABLE")] == ["node iad-1"], "doctor does not name it")
    iad.process.send(signal.SIGCONT)


def disk_is_suddenly_full():
    def write_until_exit():
        c.attempt("incident", "declare", "Fill the log", "--severity", "sev4")
        return not iad.process.alive()
    disk = os.statvfs(iad.disk)
    used = (disk.f_blocks - disk.f_bfree) * disk.f_frsize
    run("mount", "--options-mode", "ignore", "-o", "remount,size=%d" % (used + 65536), iad.disk)
    wait_for("the exit", write_until_exit, 90)
    iad.start(until="the disk is full")  # as systemd would
    yield
    check("Region lost" not in c.messages[0]["text"], "the page blames the region")
    run("mount", "--options-mode", "ignore", "-o", "remount,size=1g", iad.disk)


def disk_has_no_inodes():
    disk = os.statvfs(syd.disk)
    files = [syd.disk / str(i) for i in range(disk.f_favail - 12)]
    for file in files:
        file.touch()
    yield
    check("inodes" in c.findings("DISK_LOW")[0]["problem"], "doctor does not name the inodes")
    for file in files:
        file.unlink()


def data_directory_is_gone():
    (syd.dir / "data").rename(syd.dir / "moved")
    yield
    check("data directory" in c.findings("NODE_UNREACHABLE")[0]["problem"], "doctor does not name the directory")
    (syd.dir / "moved").rename(syd.dir / "data")
    syd.start()


def server_crashes_after_a_clean_restart():
    iad.process.stop(60)
    iad.start()
    c.wait_until_healthy()
    iad.process.kill()
    yield
    iad.start()


c = NamedCluster(interval=5)
fra, iad, syd = c.servers
c.expect_one_alert_each(
    (leader_is_frozen, "region/iad", "iad-1 is down"),
    (disk_is_suddenly_full, "region/iad", "its disk is full"),
    (disk_has_no_inodes, "disk/syd-1", "no free inodes", "URGENCY_LOW"),
    (data_directory_is_gone, "region/syd", "data directory was deleted"),
    (server_crashes_after_a_clean_restart, "region/iad", "iad-1 is down"))
