#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A single server's pre-migration backup stays in the bucket for 14 days, and the release restores it from there."""
import re
import subprocess
import time
from unittest import mock

import common

from harness.lib import check, step, wait_for
from harness.pages import PATIENCE_S, Phones
from harness.local_server import Server
from harness.s3_server import S3, SECRET

URL = "s3://backups/prod"
release = mock.patch("harness.local_server.BUILD", common.RELEASE.build)
s3, phones, server, heir = S3(), Phones("127.0.0.1"), Server(), Server()
server.env.update(AWS_ACCESS_KEY_ID="full", AWS_SECRET_ACCESS_KEY=SECRET)
heir.env.update(AWS_ACCESS_KEY_ID="reader", AWS_SECRET_ACCESS_KEY=SECRET)


def restart(until="the state is backed up"):
    server.stop()
    server.start("--set", "backup.keep=2")
    wait_for(until, lambda: server.printed(until), PATIENCE_S)


def in_folder():
    return sorted(path.name for path in server.dir.glob("data/backups/*.state.age"))


def wait_for_bucket():
    wait_for("the bucket to match the folder", lambda: in_folder() == [
        name for name in s3.names("prod", ".state.age") if ".heir." not in name], PATIENCE_S, 0.3)


def backdate(old, days):
    """Renames a backup everywhere. The server's clock cannot be moved instead, because the bucket checks it."""
    server.stop()
    data = server.dir / "data"
    new = time.strftime("%Y%m%dT%H%M%SZ.", time.gmtime(time.time() - days * 86400)) + old.split(".", 1)[1]
    content = (data / "backups" / old).rename(data / "backups" / new).read_bytes()
    check(s3.request("PUT", "/prod/" + new, content)[0] == 200, "the upload failed")
    s3.request("DELETE", "/prod/" + old)
    for path in data.glob("*.list"):
        path.write_text(path.read_text().replace(old, new))
    return new


with release:
    key, = server.start("--admin", "ada").printed(r"AGE-SECRET-KEY-\w+")
    server.cli("settings", "set", "--s3-url", URL, "--s3-endpoint", s3.endpoint)
    server.cli("provider", "create", "hook", "webhook", "--url", "http://%s:%d/" % phones.server_address)
    contact = server.cli("contact", "add", "webhook", "ada", "-q")
    message = wait_for("the code", lambda: phones.arrived, PATIENCE_S)[0]
    server.cli("contact", "verify", contact, re.search(r"\b\d{6}\b", message["title"])[0])
    server.cli("policy", "create", "me", "--step", "ada 1h")
    server.cli("service", "create", "shop", "--policy", "me")
    wait_for_bucket()

step("the server migrates while the bucket refuses it")
with mock.patch.dict(server.env, AWS_SECRET_ACCESS_KEY="wrong"):
    restart("the pre-migration backup is stored")
name, = (server.dir / "data/migration.list").read_text().split()

step("the backup reaches the bucket, and thinning spares it")
for number in range(3):
    server.cli("team", "create", f"team{number}")
    restart("the state is uploaded")
wait_for_bucket()
check(len(in_folder()) == 3 and name in in_folder(), str(in_folder()))

step("the release restores it on another machine, and pages")
server.stop()
subprocess.run([common.RELEASE.build / "watchfired", "restore", "--from", f"{URL}/{name}", "--name", "heir"],
               input=key, text=True, env=heir.env, check=True, timeout=PATIENCE_S)
with release:
    heir.start().cli("alert", "trigger", "shop", "After the downgrade")
wait_for("the page", lambda: "After the downgrade" in str(phones.arrived), PATIENCE_S)
heir.stop()

step("after 14 days, it leaves the folder and the bucket")
for days, kept in (13, True), (15, False):
    name = backdate(name, days)
    restart()
    check((name in in_folder()) == kept, f"after {days} days: {in_folder()}")
    wait_for_bucket()
print("ok")
