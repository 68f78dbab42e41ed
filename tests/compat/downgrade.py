#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""After the migration, a release restores the pre-migration backup on three nodes, and pages."""
import pathlib
import re
import shutil
import subprocess

import common
from harness.lib import Cli, Cluster, check, make_keys, step, wait_for
from harness.pages import PATIENCE_S, Pager

OLD = common.RELEASE.build / "watchfired"


def logged(node, pattern):
    return re.findall(pattern, pathlib.Path(node.log).read_text())


def restart(node):
    check(node.stop(PATIENCE_S) == 0, node.name + " did not stop cleanly")
    node.program = None
    c.start_node(node)
    c.wait(PATIENCE_S)


def stored(node, target):
    wait_for("the backup of " + node.name, lambda: logged(node, "the pre-migration backup is stored"), PATIENCE_S)
    name, = pathlib.Path(node.data, "migration.list").read_text().split()
    return target / name


def page(number):
    pager.fire(number)
    wait_for(f"the page of service s{number}", lambda: pager.pages(f"user{number}"), PATIENCE_S)


with Cluster() as c:
    fra, iad, syd = c.nodes
    folder, remote = pathlib.Path(c.home, "backups"), pathlib.Path(c.home, "remote")
    public, secret = make_keys(c.home + "/keys")
    for node, target in (fra, f"folder: {folder}, keep: 2"), (iad, f"program: 'cat >{remote}/$WATCHFIRE_BACKUP'"):
        with open(node.config, "a") as config:
            config.write(f"backup: {{key: {public}, {target}}}\n")
    for node in c.nodes:
        node.program = OLD
    c.start()
    pager, cli = Pager(c), Cli(c)

    step("the cluster migrates and pages, although one node's backups fail and another node makes none")
    restart(fra)
    restart(iad)
    for number in range(3):
        pager.person(f"user{number}")
        pager.service(number, (f"user{number}", 3600))
    restart(syd)
    from_folder = stored(fra, folder)
    page(0)
    wait_for("the warning", lambda: logged(syd, "migrating the schema without a backup"), PATIENCE_S)
    wait_for("the finding", lambda: "before the schema migration" in cli("doctor", "--json")[1], PATIENCE_S, 1)

    step("the backup survives a crash, and reaches the program once that works")
    iad.process.kill()
    remote.mkdir()
    c.start_node(iad)
    from_program = stored(iad, remote)

    step("thinning spares it")
    for number in range(3):
        c.declare(f"After the migration {number}")
        fra.stop(PATIENCE_S)
        before = len(logged(fra, "the state is backed up"))
        c.start_node(fra)
        wait_for("a backup", lambda: len(logged(fra, "the state is backed up")) > before, PATIENCE_S)
    check(len(list(folder.glob("*.state.age"))) == 3 and from_folder.exists(), str(list(folder.iterdir())))

    for number, source in enumerate((from_folder, from_program), 1):
        step(f"the release restores {source.name}, and pages")
        for node in c.nodes:
            node.stop(PATIENCE_S)
        for node in c.nodes:
            data, aside = pathlib.Path(node.data), pathlib.Path(f"{node.data}.old{number}")
            aside.mkdir()
            for path in *data.glob("log.*"), data / "state", data / "images":
                shutil.move(path, aside)
            done = subprocess.run([OLD, "restore", "--config", node.config, "--from", source], input=secret + "\n",
                                  capture_output=True, text=True, timeout=PATIENCE_S)
            check(done.returncode == 0, done.stdout + done.stderr)
        for node in c.nodes:
            node.program = OLD
            c.start_node(node)
        c.wait(PATIENCE_S)
        page(number)
        c.settle()
print("ok")
