#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A prefix belongs to one cluster: a rehearsal keeps out of it, and a real restore takes it over."""
import os
import re
import signal

from harness.lib import check, step, wait_for
from harness.local_server import BUILD, Server
from harness.regions import status
from harness.restoring import FAST, SECRET_KEY, cleared, problems, raised, restore, run
from harness.s3_server import S3, SECRET

URL = "s3://backups/prod"


def files_of(node):
    return [name for name in s3.names("prod") if ".%s." % node in name]


def doctor_says(server, pattern):
    wait_for(pattern, lambda: re.search(pattern, run(server, "watchfire", "doctor").stdout, re.S), 120, 0.5)


s3 = S3()
os.environ.update(AWS_ACCESS_KEY_ID="full", AWS_SECRET_ACCESS_KEY=SECRET)
production = Server().start("--name", "fra-1", *FAST)
key, = production.printed(SECRET_KEY)

step("backups are not ok before the first check of the bucket")
wait_for("a local backup", lambda: production.printed("the state is backed up"), 60)
s3.process.freeze()
production.cli("settings", "set", "--s3-url", URL, "--s3-endpoint", s3.endpoint)
doctor_says(production, r"not checked +Backups: .*not been\s+checked")
s3.process.send(signal.SIGCONT)
doctor_says(production, "ok +Backups")

step("a copy that cannot reach the idle production cluster uploads nothing")
wait_for("a marker", lambda: s3.names("prod", ".log.age") and s3.names("prod", ".running"), 120, 0.5)
copy = Server()
production.process.freeze()
check("fra-1 wrote to" in restore(copy, URL, key, "--name", "copy"), "the restore gives no warning")
production.process.send(signal.SIGCONT)
copy.env["AWS_ACCESS_KEY_ID"] = "writer"
raised(copy.start(*FAST), "BACKUPS_UNSAFE", "cannot list the bucket")
copy.stop()
copy.env["AWS_ACCESS_KEY_ID"] = "full"
raised(copy.start(*FAST), "BACKUPS_UNSAFE", "(last: fra-1 at")
check(not files_of("copy") and not problems(production, "BACKUPS_UNSAFE"), str(s3.names("prod")))
wait_for("the deletion of old markers", lambda: len(s3.names("prod", ".running")) == 1, 60, 0.3)

step("it also keeps out after a restart while production is down, and may use a prefix of its own")
copy.stop()
production.process.kill()
raised(copy.start(*FAST), "BACKUPS_UNSAFE", "uploads nothing")
copy.cli("settings", "set", "--s3-url", "s3://backups/rehearsal")
doctor_says(copy, "ok +Backups")
check(not files_of("copy") and s3.names("rehearsal", ".state.age"), str(s3.names("prod")))
copy.stop()

step("after a total loss, the restored cluster takes the prefix over by itself")
heir = Server()
restore(heir, URL, key, "--name", "ams-1")
doctor_says(heir.start(*FAST), "not checked +Backups: .*restored")
doctor_says(heir, "ok +Backups")
check("made by ams-1" in restore(Server(), URL, key, "--check"), "the new backups are not used")
heir.stop()

step("an unrelated cluster in the prefix is reported, also if its server has the same name")
newcomer = Server().start("--name", "fra-1", *FAST)
for prefix, node in ("one", "iad-1"), ("two", "fra-1"):
    name = "/%s/20200101T000000Z.%s.1.9000-9000.state.age" % (prefix, node)
    s3.request("PUT", name, b"x")
    newcomer.cli("settings", "set", "--s3-url", "s3://backups/" + prefix, "--s3-endpoint", s3.endpoint)
    raised(newcomer, "BACKUPS_UNSAFE", "unrelated cluster (last written by " + node)
    s3.request("DELETE", name)
    cleared(newcomer, "BACKUPS_UNSAFE")

step("a bundle that is missing in both the folder and the bucket is stored again")
bundle, = (newcomer.dir / "data/backups").glob("recovery.*")
bundle.unlink()
s3.request("DELETE", "/two/" + bundle.name)
wait_for("the bundle", lambda: bundle.name in s3.names("two"), 90, 0.5)

step("listings that crash the server are set aside, and uploads continue")
newcomer.stop()
(newcomer.home / "bug").write_text("crash curl_easy_setopt")
for n in range(1001):  # the URL of the second page has one of these names, which triggers the bug
    s3.request("PUT", "/two/plantedbug-%d" % n)
buggy = ("prlimit", "--core=0", "env", "LD_PRELOAD=%s/chaos/libplanted_bug.so" % BUILD, "WF_BUG=%s/bug" % newcomer.home,
         "WF_BUG_LOG=%s/fired" % newcomer.home)
wait_for("the job to be set aside", lambda: (newcomer.process.alive() or newcomer.launch(*FAST, prefix=buggy)) and
         "bucket checks aside" in run(newcomer, "watchfire", "doctor", "--timeout", "3s").stdout, 120, 0.5)
newcomer.cli("service", "create", "after-crashes")
index = int(status(newcomer)["commitIndex"])
wait_for("the log in the bucket", lambda: s3.reaches("two", index), 90, 0.5)
print("ok")
