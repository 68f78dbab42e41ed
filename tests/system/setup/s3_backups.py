#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A server uploads its backups to SeaweedFS: changed settings, wrong credentials, an outage and retention."""
import os
import signal
import subprocess

from harness.lib import check, covered, step, wait_for
from harness.local_server import BUILD, Server
from harness.regions import status
from harness.s3_server import S3, SECRET

s3 = S3()
server = Server().start("--name", "fra-1")
folder, config = server.dir / "data/backups", server.dir / "watchfired.yaml"
original = config.read_text()


def set_target(prefix=None, user="full", secret=SECRET):
    lines = ["keep: 2"] + (["s3_url: s3://backups/" + prefix, "s3_endpoint: " + s3.endpoint,
                            "s3_access_key_id: " + user, "s3_secret_access_key: '%s'" % secret] if prefix else [])
    config.write_text(original.replace("backup:\n", "backup:\n" + "".join("  %s\n" % line for line in lines)))
    server.process.send(signal.SIGHUP)


def warnings():
    return " ".join(w for w in status(server).get("warnings", []) if "backup" in w or "bucket" in w)


def restart():
    server.stop()
    server.start()
    wait_for("the upload", lambda: server.printed("the state is uploaded"), 60)


step("wrong credentials show with the server's error")
state, = wait_for("a backup", lambda: list(folder.glob("*.state.age")), 60)
wait_for("its check", lambda: server.printed("the state is backed up"), 60)
check("own disk" in warnings(), warnings())
set_target("a/one", secret="wrong")
wait_for("the warning", lambda: "403 SignatureDoesNotMatch" in warnings(), 60, 0.3)
doctor = subprocess.run([BUILD / "watchfire", "doctor", "--json"], env=server.env, capture_output=True, text=True,
                        timeout=60)
check("SignatureDoesNotMatch" in doctor.stdout, doctor.stdout)

step("corrected without a restart, the bucket gets the bundle, and a large state in parts")
with state.open("ab") as file:
    file.write(os.urandom(17 << 20))
set_target("a/one")
wait_for("the upload", lambda: server.printed("the state is uploaded"), 90)
check(s3.request("GET", "/a/one/" + state.name)[1] == state.read_bytes(), "the object differs from the file")
bundle, = (name for name in s3.names("a/one") if name.startswith("recovery.fra-1."))
check(s3.request("GET", "/a/one/" + bundle)[1].startswith(b"age-encryption.org/"), "the bundle is not encrypted")
wait_for("no warning", lambda: not warnings(), 60, 0.3)

step("during an outage, writes and local backups continue, and afterwards the bucket catches up")
s3.process.kill()
server.cli("service", "create", "during-outage")
index = int(status(server)["commitIndex"])
wait_for("the local log", lambda: covered(folder)[0] >= index, 60)
wait_for("the warning", lambda: "connect" in warnings(), 60, 0.3)
s3.start()
wait_for("the log in the bucket", lambda: s3.reaches("a/one", index), 90, 0.3)
wait_for("no warning", lambda: not warnings(), 60, 0.3)

step("retention deletes the node's old files, and nothing else")
foreign = ["20200101T000000Z.fra-1.1.1-1.state.age", "20200101T000000Z.iad-1.1.1-2.log.age", "notes.txt"]
for name in foreign:
    s3.request("PUT", "/a/one/" + name, b"x")
logs = set(s3.names("a/one", ".log.age")) - set(foreign)
restart()
restart()
wait_for("the deletion", lambda: not (logs | {state.name}) & set(s3.names("a/one")), 60, 0.3)
check(set(foreign) <= set(s3.names("a/one")) and len(s3.names("a/one", ".state.age")) == 3, str(s3.names("a/one")))

step("another prefix gets a full backup, with credentials that can only write")
set_target("two", "writer")
wait_for("the refused listing", lambda: server.printed("old backups stay in the bucket.*AccessDenied"), 60)
check(s3.names("two", ".state.age") and not warnings(), warnings())

step("a bucket that hangs does not block a change of the settings")
s3.process.freeze()
set_target("three")
wait_for("the reload", lambda: len(server.printed("certificates reloaded")) == 2)
server.cli("service", "create", "during-hang")
set_target()
wait_for("the warning", lambda: "own disk" in warnings() and "failing" not in warnings(), 60, 0.3)
server.stop()
print("ok")
