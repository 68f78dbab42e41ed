#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""One command replaces the backup key on all servers. Keys that differ, or that an attacker has set, are problems."""
import json
import os
import re
import shutil

from harness.lib import check, step, wait_for
from harness.local_server import Server
from harness.regions import cli_fails, invite
from harness.restoring import FAST, SECRET_KEY, cleared, is_restorable, raised, restore, run
from harness.s3_server import S3, SECRET

URL = "s3://backups/prod"


def join(name):
    server = Server()
    return server.start("--join", invite(first, name, server), *FAST)


def folder(server):
    return server.dir / "data/backups"


def restores(key, *sources):
    for source in sources:
        wait_for("a restore from %s" % source, lambda: is_restorable(spare, source, key), 90, 2)


def derived(key):
    return re.findall("key: '(.*)'", run(spare, "watchfired", "recovery-key", stdin=key).stdout)


s3 = S3()
os.environ.update(AWS_ACCESS_KEY_ID="full", AWS_SECRET_ACCESS_KEY=SECRET)
first, spare = Server().start("--name", "fra-1", *FAST), Server()
original, = first.printed(SECRET_KEY)
first.cli("settings", "set", "--s3-url", URL, "--s3-endpoint", s3.endpoint)
second = join("iad-1")

step("a server's own key still applies, and is a problem if the others have another")
other = re.search(SECRET_KEY, run(first, "watchfire", "init", "--ca", first.dir, "--new-backup-key").stderr)[0]
public, recovery = derived(other)
second.stop()
second.start("--set", "backup.key=" + public, "--set", "backup.recovery_key=" + recovery, *FAST)
raised(first, "BACKUP_KEYS_DIFFER", public + " on iad-1")
restores(other, folder(second))

step("the command needs a confirmation, a valid key and a lasting credential")
check(not cli_fails(first, "-y", "settings", "backup-key"), "a key was printed")
done = run(first, "watchfire", "settings", "backup-key", "--import", "-y", stdin=other[:-1])
check(done.returncode != 0 and "typos" in done.stderr, done.stderr)
token = first.cli("token", "create", "ci", "--role", "admin", "-q")
for keys, error in ((public, recovery), "fixed lifetime"), ((public, derived(original)[1]), "for one secret key"):
    body = json.dumps(dict(zip(("backupKey", "recoveryKey"), keys)))
    response = first.http("/watchfire.v1.SettingsService/SetBackupKey", body, Authorization="Bearer " + token)
    check(error in response.text, response.text)

step("one command replaces the key on both servers")
key = first.cli("settings", "backup-key", "-y")
cleared(first, "BACKUP_KEYS_DIFFER")
restores(key, folder(first), folder(second), URL)
check(not is_restorable(spare, URL, original), "the old key restores the newest backups")
shown = first.cli("settings", "show", "--json") + first.cli("log", "show", "--json")
check(derived(key)[0] in shown and derived(key)[1] not in shown, shown)

step("`apply` keeps the key")
(first.home / "settings.yaml").write_text("settings: {s3_url: '%s', s3_endpoint: '%s', public_console: true, "
                                          "log_level: info}\n" % (URL, s3.endpoint))
first.cli("apply", first.home / "settings.yaml", "-y")
check(json.loads(first.cli("settings", "--json"))["settings"]["backupKey"] == derived(key)[0], "the key is gone")

step("a server that missed a change follows, as does a new server after a rotation of the encryption key")
second.stop()
check(run(first, "watchfire", "settings", "backup-key", "--import", "-y", stdin=other).returncode == 0, "no import")
second.start(*FAST)
first.cli("cluster", "rotate-key")
third = join("syd-1")
check(public in (third.dir / "watchfired.yaml").read_text(), "the new server starts with a replaced key")
restores(other, folder(second), folder(third))

step("uploads pause when the admin who set the key and the bucket is revoked")
first.cli("user", "set", "eve", "admin")
first.cli("init", "--ca", first.dir, "--add-user", "eve")
eve = "--config", first.dir / "users/eve/config.yaml"
first.cli("settings", "set", "--s3-url", "s3://backups/eve", *eve)
stolen = first.cli("settings", "backup-key", "-y", *eve)
restores(stolen, "s3://backups/eve")
first.cli("cluster", "revoke", "--user", "eve", "--reason", "stolen", "-y")
check("setting/backup_key" in first.cli("grant", "list"), "the key is not listed")
raised(first, "BACKUP_KEY_SUSPENDED", "revoked")
for server in first, second, third:
    wait_for("the pause", lambda: server.printed("uploads are paused"), 60)
first.cli("service", "create", "after-revocation")
wait_for("the local log", lambda: re.search(r"Services +1\n", run(
    spare, "watchfired", "restore", "--check", "--from", folder(first), stdin=stolen).stdout), 90, 2)
check(re.search(r"Services +0\n", restore(spare, "s3://backups/eve", stolen, "--check")), "eve reads later changes")
key = first.cli("settings", "backup-key", "-y")
first.cli("settings", "set", "--s3-url", URL)
cleared(first, "BACKUP_KEY_SUSPENDED")
cleared(first, "BACKUPS_UNSAFE")
restores(key, URL)

step("a restored cluster keeps the key")
for server in first, second, third:
    server.process.kill()
    shutil.rmtree(server.dir)
heir = Server()
restore(heir, URL, key, "--name", "ams-1")
restores(key, folder(heir.start()))
print("ok")
