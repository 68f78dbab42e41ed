#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A server lists its bucket: it uploads missing files again, and reports what would keep a restore from working."""
import re
import subprocess

from harness.lib import check, step, wait_for
from harness.local_server import BUILD, Server
from harness.regions import status
from harness.s3_server import S3, SECRET

URL = "s3://backups/prod"
CREDENTIALS = dict(AWS_ACCESS_KEY_ID="full", AWS_SECRET_ACCESS_KEY=SECRET)
FAST = "--set", "checks.interval_seconds=2"


def restore(machine, *flags):
    return subprocess.run([BUILD / "watchfired", "restore", "--from", URL, "--s3-endpoint", s3.endpoint, *flags],
                          input=key, env={**machine.env, "TMPDIR": str(machine.home)}, text=True, capture_output=True,
                          timeout=120)


def check_restore():
    done = restore(copy, "--check")
    check(done.returncode == 0, done.stdout + done.stderr)


def warnings(node):
    return " ".join(text for text in status(node).get("warnings", []) if "backups are failing" in text)


def doctor():
    return subprocess.run([BUILD / "watchfire", "doctor"], env=server.env, capture_output=True, text=True,
                          timeout=60).stdout


def create_service(name):
    server.cli("service", "create", name)
    index = int(status(server)["commitIndex"])
    wait_for("the log in the bucket", lambda: s3.reaches("prod", index), 90, 0.3)


def delete(names):
    check(names, "there is nothing to delete")
    for name in names:
        s3.request("DELETE", "/prod/" + name)


def comes_back(names):
    delete(names)
    wait_for("the upload of %s" % names, lambda: set(names) <= set(s3.names("prod")), 90, 0.3)
    check_restore()


s3, server, copy = S3(), Server(), Server()
server.env.update(CREDENTIALS)
copy.env.update(CREDENTIALS)
key, = server.start("--name", "fra-1", *FAST).printed(r"AGE-SECRET-KEY-\w+")
server.cli("settings", "set", "--s3-url", URL, "--s3-endpoint", s3.endpoint)
wait_for("the first upload", lambda: server.printed("the state is uploaded"), 90)
create_service("first")
create_service("second")

step("a complete bucket is left alone")
check(not server.printed("missing in the bucket") and not warnings(server), server.log.read_text())

step("a log file, the recovery bundle and the full backup are uploaded again")
comes_back(s3.names("prod", ".log.age")[-2:-1])
comes_back([name for name in s3.names("prod") if name.startswith("recovery.")])
comes_back(s3.names("prod", ".state.age")[-1:])

step("so is a full backup that has become empty")
state = "/prod/" + s3.names("prod", ".state.age")[-1]
s3.request("PUT", state)
wait_for("its upload", lambda: s3.request("GET", state)[1], 90, 0.3)
check_restore()

step("an emptied prefix is filled again")
delete(s3.names("prod"))
wait_for("a complete restore", lambda: re.search(r"Services +2\n", restore(copy, "--check").stdout), 90, 2)
check_restore()
wait_for("no warning", lambda: not warnings(server), 90, 0.3)

step("both clusters report that a restored copy writes to the same prefix")
server.stop()
done = restore(copy, "--name", "copy")
check(done.returncode == 0, done.stdout + done.stderr)
copy.start(*FAST)
wait_for("the copy's upload", lambda: copy.printed("the state is uploaded"), 90)
check(not warnings(copy), "the backups from before a restore count as a second cluster")
server.start(*FAST)
wait_for("the original's warning", lambda: "last written by copy" in warnings(server), 90, 0.3)
server.cli("service", "create", "third")
wait_for("the copy's warning", lambda: "(incarnation 1, last written by fra-1" in warnings(copy), 90, 0.3)
check("second cluster" in doctor(), doctor())
done = restore(copy, "--check")
check(done.returncode == 67 and re.search("fra-1 last wrote the older.* copy the newer", done.stderr), done.stderr)

step("backups continue meanwhile, and the warning ends when the copy's files are gone")
copy.stop()
create_service("fourth")
delete([name for name in s3.names("prod") if ".copy." in name])
wait_for("no warning", lambda: not warnings(server), 90, 0.3)
check_restore()

step("an endpoint that contains the bucket accepts uploads, but is reported")
server.stop()
server.start("--set", "backup.s3_endpoint=%s/backups" % s3.endpoint, *FAST)
wait_for("the warning", lambda: "cannot list" in warnings(server), 90, 0.3)
server.stop()

step("with credentials that can only write, doctor does not call the backups ok")
server.env["AWS_ACCESS_KEY_ID"] = "writer"
server.start(*FAST)
wait_for("doctor's note", lambda: re.search("not checked +Backups: .*s3:ListBucket", doctor()), 90, 0.3)
check(not warnings(server), warnings(server))
server.stop()
print("ok")
