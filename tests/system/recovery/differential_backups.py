#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The hourly backup of a large state is one log since the last full backup, in the folder and in the bucket. Each kept
hour can be restored, and one damaged file loses nothing."""
import json
import os
import pathlib
import re
import shutil
import subprocess

from harness.lib import check, covered, step, wait_for
from harness.local_server import BUILD, Server
from harness.regions import status
from harness.restoring import FAST, SECRET_KEY, restore, run
from harness.s3_server import S3, SECRET

URL = "s3://backups/prod"
READER = {"AWS_ACCESS_KEY_ID": "reader", "AWS_SECRET_ACCESS_KEY": SECRET}


def names(ending: str) -> list[str]:
    return sorted(path.name for path in folder.glob("*" + ending))


def span(name: str) -> tuple[int, int]:
    first, last = re.findall(r"\.(\d+)-(\d+)\.", name)[0]
    return int(first), int(last)


def create_service(name: str) -> None:
    """Returns when a log backup has the service."""
    server.cli("service", "create", name)
    index = int(status(server)["commitIndex"])
    wait_for("the log backup", lambda: covered(folder)[0] >= index and s3.reaches("prod", index), 90, 0.5)


def pass_hour() -> str:
    """Returns the name of the hourly backup."""
    before = len(server.printed("the state is backed up"))
    hour.touch()
    wait_for("the hourly backup", lambda: len(server.printed("the state is backed up")) > before, 60)
    return (server.dir / "data/backups.list").read_text().split()[-1]


def services_in(source: object) -> int:
    text = restore(other, str(source), key, "--check", "--s3-endpoint", s3.endpoint, **READER)
    check(text.count("Skipped") <= 1, text)
    return int(re.findall(r"Services +(\d+)", text)[0])


def copy_with_damage(name: str) -> pathlib.Path:
    copy = shutil.copytree(folder, other.home / (name + ".damaged"), ignore=shutil.ignore_patterns("backup-*"))
    os.truncate(copy / name, (copy / name).stat().st_size - 1)
    return copy


s3, server, other = S3(), Server(), Server()
folder, hour = server.dir / "data/backups", server.home / "hour"
planted = ["env", f"LD_PRELOAD={BUILD}/tests/system/libplanted.so", f"WF_HOUR={hour}",
           "ASAN_OPTIONS=verify_asan_link_order=0:" + os.environ.get("ASAN_OPTIONS", "")]
check(server.launch("--name", "fra-1", "--admin", "ada", *FAST, prefix=planted), server.log.read_text())
key, = server.printed(SECRET_KEY)
server.cli("settings", "set", "--s3-url", URL, "--s3-endpoint", s3.endpoint, "--s3-access-key-id", "full")
subprocess.run([BUILD / "watchfire", "settings", "s3-secret"], input=SECRET.encode(), env=server.env, check=True)
wait_for("the first upload", lambda: server.printed("the state is uploaded"), 90)

step("a small state gets a full backup every hour")
server.cli("incident", "declare", "Ballast")
for _ in range(300):
    server.cli("note", "add", "1", os.urandom(4000).hex())
full = pass_hour()
check(full.endswith(".state.age") and (folder / full).stat().st_size > 1 << 20, full)

step("a large one gets differential backups, which replace the logs before them")
hours = []
for number in range(4):
    create_service(f"s{number}")
    server.cli("note", "add", "1", "after the log backup")
    hours.append(pass_hour())
    check(hours[-1].endswith(".log.age") and span(hours[-1])[0] == span(full)[1], f"{hours} after {full}")
    wait_for("its upload", lambda: hours[-1] in s3.names("prod"), 60, 0.5)
start, end = span(hours[2])
replaced = [name for name in names(".log.age") if name not in hours and start <= span(name)[0] and span(name)[1] <= end]
check(not replaced and len(set(hours[:2]) & set(names(".log.age"))) < 2, str(names(".age")))
create_service("s4")
wait_for("the same logs in the bucket", lambda: {name for name in s3.names("prod", ".log.age") if span(name)[1] > start}
         <= set(names(".log.age")), 60, 0.5)

step("the newest data and each kept hour can be restored, from the folder and from the bucket")
for source in folder, URL:
    check(services_in(source) == 5, f"{source} lacks a service")
    check([services_in(f"{source}/{name}") for name in (full, *hours[2:])] == [0, 3, 4], f"the hours in {source}")

step("any one of those files may be damaged")
for name in full, *hours[2:]:
    check(services_in(damaged := copy_with_damage(name)) == 5, name + " was needed")

step("a restore to an hour that it cannot reach fails")
for path in damaged.glob("*.state.age"):
    path.unlink()
done = run(other, "watchfired", "restore", "--check", "--from", damaged / hours[2], stdin=key)
check(done.returncode != 0 and "cannot restore up to " + hours[2] in done.stderr, done.stdout + done.stderr)

step("after a redaction, no new backup continues one that has the text")
note = json.loads(server.cli("note", "add", "1", "The password is hunter2", "--json"))
server.cli("log", "redact", note["seq"], "-y")
wait_for("the compaction", lambda: server.printed("compaction started"), 60)
full = pass_hour()
check(full.endswith(".state.age"), full)

step("a new backup key gets a full backup")
key, = re.findall(SECRET_KEY, server.cli("settings", "backup-key", "-y"))
wait_for("a full backup", lambda: names(".state.age")[-1] != full, 60)
create_service("s5")
check(pass_hour().endswith(".log.age") and services_in(folder) == 6, str(names(".age")))

step("a killed server is restored to an earlier hour, and runs")
earlier = pass_hour()
create_service("late")
server.process.kill()
restore(other, str(folder / earlier), key, "--name", "ams-1")
listed = other.start().cli("service", "list")
check("s5" in listed and "late" not in listed, listed)
print("ok")
