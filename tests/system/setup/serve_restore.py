#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The steps of docs/runbooks/restore.md for `watchfired serve`, after every disk is lost."""
import json
import shutil
import subprocess

from harness.lib import check, procs, step, wait_for
from harness.local_server import BUILD, Server
from harness.regions import join, wait_for_voters


def lose_disks_and_restore(servers):
    backups = first.home / ("backups-%d" % len(servers))
    backups.mkdir()
    first.stop()
    first.start("--set", "backup.folder=%s" % backups)
    wait_for("a backup", lambda: list(backups.glob("*.state.age")), 90)
    for server in servers:
        subprocess.run(["tar", "-C", server.dir, "--exclude=./data", "-cf", server.home / "copy.tar", "."], check=True)
    for server in servers:
        server.process.kill()
        shutil.rmtree(server.dir)
    for server in servers:
        server.dir.mkdir(0o700)
        subprocess.run(["tar", "-C", server.dir, "-xf", server.home / "copy.tar"], check=True)
        subprocess.run([BUILD / "watchfired", "restore", "--config", server.dir / "watchfired.yaml", "--from", backups],
                       input=key + "\n", text=True, check=True, timeout=60)
    for server in servers[1:]:
        server.process = procs.Process([BUILD / "watchfired", "serve", "--join", server.token], server.log, server.env)
    first.start("--name", "fra-1")
    check("shop" in first.cli("service", "list", "--timeout", "50s"), "the service is gone")
    first.cli("service", "create", "after-%d" % len(servers))


step("one server")
first = Server().start("--name", "fra-1")
key, = first.printed(r"AGE-SECRET-KEY-\w+")
check(first.printed("A restore needs only this key"), first.log.read_text())
first.cli("service", "create", "shop")
lose_disks_and_restore([first])

step("the restored server invites two others, and all three are restored")
cluster = [first, join(first, "iad-1"), join(first, "syd-1")]
wait_for_voters(first, "fra-1", "iad-1", "syd-1")
lose_disks_and_restore(cluster)
wait_for_voters(first, "fra-1", "iad-1", "syd-1")
for server in cluster:
    server.stop()

step("the backups right after `ca drop` need only the new CA")
alone = Server().start()
key, = alone.printed(r"AGE-SECRET-KEY-\w+")
wait_for("the replicated CA", lambda: json.loads(alone.cli("ca", "show", "--json")).get("shared"), 60, 0.3)
alone.cli("ca", "add")
alone.cli("ca", "drop", "-y")
alone.cli("service", "create", "late")
alone.stop()
lost = (alone.dir / "data").rename(alone.home / "lost")
subprocess.run([BUILD / "watchfired", "restore", "--config", alone.dir / "watchfired.yaml", "--from", lost / "backups"],
               input=key + "\n", text=True, check=True, timeout=60)
check("late" in alone.start().cli("service", "list"), "the service is gone")
