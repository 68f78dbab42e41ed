#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A restore lists the silences and maintenance that it brings back, and the operators are asked about them. It opens no
second ticket for an action item."""
import json
import re
import shutil
import subprocess

from harness.http_mock import Response
from harness.lib import check, covered, step, wait_for
from harness.local_server import BUILD, Server
from harness.pages import Phones
from harness.regions import status
from harness.restoring import FAST, SECRET_KEY, cleared, problems, restore
from harness.trackers import TOKEN, GitHub

CODE = "SUPPRESSIONS_RESTORED"


def questions() -> list[dict]:
    alerts = json.loads(new.cli("alert", "list", "--json")).get("alerts", [])
    return [alert for alert in alerts
            if "restored-suppressions" in alert["signal"]["key"] and alert["state"] != "ALERT_STATE_RESOLVED"]


phones, github, new = Phones("127.0.0.1"), GitHub(), Server()
old = Server().start("--name", "fra-1", "--admin", "ada", *FAST)
key, = old.printed(SECRET_KEY)
old.cli("provider", "create", "hook", "webhook", "--url", f"http://127.0.0.1:{phones.server_port}/")
contact = old.cli("contact", "add", "webhook", "ada", "-q")
old.cli("contact", "verify", contact, re.findall(r"\d{6}", wait_for("the code", lambda: phones.arrived)[0]["title"])[0])
old.cli("policy", "create", "me", "--step", "ada 30m")
old.cli("service", "create", "web", "--policy", "me")
old.cli("settings", "set", "--self-monitoring-policy", "me")

step("the backup has maintenance and silences, also for Watchfire's own alerts, and an action item without a ticket")
old.cli("maintenance", "create", "db", "--service", "web", "--service", "watchfire", "--until", "3h")
old.cli("maintenance", "create", "weekend", "--service", "web", "--from", "2d", "--until", "3d")
old.cli("maintenance", "create", "over", "--service", "web", "--until", "3h")
old.cli("maintenance", "end", "over")
old.cli("silence", "create", "quiet", "--service", "watchfire", "--until", "3h")
github.fail = lambda request: Response(429, {}, {"Retry-After": "1"})
old.cli("tracker", "create", "hub", GitHub.type, github.url, GitHub.project, "--every", "1s")
subprocess.run([BUILD / "watchfire", "tracker", "secret", "hub", "-q"], input=TOKEN, text=True, env=old.env, check=True)
old.cli("incident", "declare", "Errors")
old.cli("incident", "resolve", "1")
old.cli("action", "add", "1", "Add a disk alert", "--owner", "ada", "--by", "14d")
index = int(status(old)["commitIndex"])
wait_for("the backup", lambda: covered(old.dir / "data/backups")[0] >= index, 60)
backups = shutil.copytree(old.dir / "data/backups", new.home / "backups", ignore=shutil.ignore_patterns("backup-*"))
check(not problems(old, CODE), "a cluster that was never restored asks")

step("afterwards the maintenance ends, and the ticket is opened in a busy repository")
old.cli("maintenance", "end", "db")
github.fail = lambda request: None
ticket, = wait_for("the ticket", github.ours, 120)
for _ in range(160):
    github.add("Somebody else's")
old.stop()

step("the restore lists what is not over")
text = restore(new, str(backups), key, "--name", "ams-1")
print(text)
check(re.findall(r"(?m)^  (maintenance|silence) (\w+):", text)
      == [("maintenance", "db"), ("maintenance", "weekend"), ("silence", "quiet")], text)

step("the operators are paged in spite of them")
phones.arrived.clear()
new.start(*FAST)
wait_for("the page", lambda: any("Do they still apply?" in page["title"] for page in phones.arrived), 90)
print(new.cli("alert", "show", (question := questions()[0])["id"]))
check(not question["signal"].get("ticket") and "silence quiet" in question["signal"]["details"], str(question))

step("the action item finds its ticket")
wait_for("the link", lambda: "example/shop#" in new.cli("action", "list"), 120, 1)
check(github.ours() == [ticket], str(github.ours()))

step("maintenance that has not begun wakes nobody, and new silences raise no question")
new.cli("maintenance", "end", "db")
new.cli("silence", "delete", "quiet", "-y")
new.cli("silence", "create", "fresh", "--service", "web", "--until", "1h")
wait_for("low urgency", lambda: [alert["signal"].get("ticket") for alert in questions()] == [True], 90, 1)
check("weekend" in problems(new, CODE) and "fresh" not in problems(new, CODE), problems(new, CODE))
new.cli("maintenance", "delete", "weekend", "-y")
cleared(new, CODE)
wait_for("the alert's end", lambda: not questions(), 90, 1)
print("ok")
