#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Keys that a removed server holds, or that a restore brings back, are problems until they are rotated."""
import json
import shutil

from harness.lib import check, step, wait_for
from harness.local_server import Server
from harness.regions import join
from harness.restoring import FAST, SECRET_KEY, cleared, problems, raised, restore, run

REMOVED, UNDONE = "REMOVED_SERVER_HAS_KEYS", "ROTATION_UNDONE"


def is_admin(holder):
    admin = holder.dir / "admin"
    return run(first, "watchfire", "whoami", "--cert", admin / "user.pem", "--key", admin / "user.key",
               "--timeout", "5s").returncode == 0


def remove_new_server(name):
    server = join(first, name)
    wait_for("its admin certificate", lambda: is_admin(server), 60, 0.3)
    server.stop()
    first.cli("cluster", "remove", name, "-y")
    return server


def rotate_ca(server):
    server.cli("ca", "add")
    server.cli("ca", "drop", "-y")


def full_backup(server):
    """Restarts the server, adds its backups to the archive, and returns the newest state there."""
    server.stop()
    server.start(*FAST)
    wait_for("a full backup", lambda: server.printed("the state is backed up"), 60)
    shutil.copytree(server.dir / "data/backups", archive, dirs_exist_ok=True, ignore=shutil.ignore_patterns("backup-*"))
    return max(archive.glob("*.state.age"))


def undone(output):
    return [name for name, text in (("ca", "before a CA rotation"), ("key", "before a rotation of the encryption key"))
            if text in output]


first = Server().start("--name", "fra-1", *FAST)
key, = first.printed(SECRET_KEY)
archive = first.home / "archive"
wait_for("the replicated CA", lambda: json.loads(first.cli("ca", "show", "--json")).get("shared"), 60, 0.3)
before_both = full_backup(first)

step("a removed server is a problem, although it is revoked")
check(not problems(first, REMOVED), "a new cluster has the problem")
second = remove_new_server("iad-1")
first.cli("cluster", "revoke", "--node", "iad-1", "--reason", "lost", "-y")
raised(first, REMOVED, "admin rights")
check(is_admin(second) and "iad-1" in problems(first, REMOVED), problems(first, REMOVED))

step("a CA rotation does not help against a server that had the new CA too")
first.cli("ca", "add")
third = remove_new_server("syd-1")
first.cli("ca", "drop", "-y")
check(is_admin(third) and not is_admin(second), "the wrong server has lost its rights")
raised(first, REMOVED, "(syd-1) still give admin rights")

step("the problem ends when both keys are rotated")
rotate_ca(first)
raised(first, REMOVED, "still decrypt")
check(not is_admin(third) and "ca add" not in problems(first, REMOVED), problems(first, REMOVED))
before_key = full_backup(first)
first.cli("cluster", "rotate-key")
cleared(first, REMOVED)

step("a restore names the rotations that it undoes")
full_backup(first)
first.stop()
heir = Server()
for source, expected in (archive, []), (before_key, ["key"]), (before_both, ["ca", "key"]):
    output = restore(heir, source, key, "--check")
    check(undone(output) == expected, output)

step("they are a problem until they are repeated")
check(undone(restore(heir, before_both, key, "--name", "ams-1")) == ["ca", "key"], "the restore is silent")
raised(heir.start(*FAST), UNDONE, "rotate-key")
raised(heir, REMOVED, "fra-1")
heir.cli("cluster", "rotate-key")
check("ca add" in problems(heir, UNDONE) and "rotate-key" not in problems(heir, UNDONE), problems(heir, UNDONE))
rotate_ca(heir)
cleared(heir, UNDONE)
cleared(heir, REMOVED)
full_backup(heir)
heir.stop()
check(not undone(restore(Server(), archive, key, "--check")), "the abandoned rotations still count")

step("a restore with a server's own files notices them too")
shutil.rmtree(first.dir / "data")
with (first.dir / "ca.pem").open("a") as trusted:
    trusted.write((first.dir / "ca/retired.pem").read_text())
output = restore(first, before_both, key, "--config", first.dir / "watchfired.yaml")
check(undone(output) == ["ca", "key"], output)
raised(first.start(*FAST), UNDONE, "ca add")
print("ok")
