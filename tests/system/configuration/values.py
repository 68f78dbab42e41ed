#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Values as people type them mean the same in flags and in YAML, and mistakes are refused."""
import csv
import json
import os
import shlex
import subprocess
from datetime import datetime

from harness.lib import Cli, Cluster, check, step
from harness import watchfire

TYPED = """
users: [{name: ada, display_name: "Ada\\u00a0King", time_zone: america/new york}]
policies: [{name: p, steps: [{users: [ada], wait: 1.5h}]}]
services:
  - {name: web, policy: p, shadow: False, time_zone: Utc,
     support_hours: [{starts: 9am, ends: "24:00", weekdays: [Mon-Thu, fri]}]}
schedules:
  - name: ops
    time_zone: UTC
    layers:
      - {users: [ada, root], unit: weeks, length: 2, first_handover: 2026-01-05 09:00:00Z, hours: Fri 5pm - Mon 9am}
"""


def write(text):
    path = os.path.join(c.home, "typed.yaml")
    with open(path, "w", encoding="utf-8") as f:
        f.write(text)
    return path


def wf(line):
    return json.loads(cli.ok(*shlex.split(line), "--json"))


def stderr_of(line, fails=False):
    code, _, err = cli(*shlex.split(line))
    check(code >= 0 and bool(code) == fails, f"{line}: exit {code}: {err}")
    return " ".join(err.split())


def seconds(timestamp):
    return datetime.fromisoformat(timestamp.replace("Z", "+00:00")).timestamp()


with Cluster() as c:
    c.start()
    cli = Cli(c)

    step("flags and YAML agree")
    wf("user set ada responder --display 'Ada\u3000King '")
    wf("user profile ada --zone america/new_york")
    check("no unit" not in stderr_of("policy create p --step 'ada 90 min'"), "a warning despite the unit")
    wf("service create web --policy p --zone utc --support-hours 'weekdays 9:00-24:00'")
    wf("schedule create ops -z utc -u 'ada, root' --every '2 weeks' --since '2026-1-5 9am' "
       "--hours 'fri 17:00-mon 09:00'")
    diff = cli.ok("apply", "--dry-run", write(TYPED))
    check(not any(line.startswith(("+", "~")) for line in diff.splitlines()), diff)
    shifts = wf("schedule shifts ops --from '1 day' --until '1w 1d'")["shifts"]
    start = datetime.now().timestamp() + 86400  # the list has whole shifts, which may reach beyond this week
    covered = sum(min(seconds(s["endsAt"]), start + 7 * 86400) - max(seconds(s["startsAt"]), start)
                  for s in shifts if s.get("users"))
    check(round(covered / 3600) == 64, f"the weekend has {covered} s")

    step("phone numbers")
    provider = wf(f"provider create sms sms --url https://{c.nodes[0].address} --account AC{'0' * 32} "
                  "--sender '+1 (555) 010-0100'")["provider"]
    check(provider["sender"] == "+15550100100", str(provider))
    check(wf("contact add sms '+44 7700 900123'")["contact"]["address"] == "+447700900123", "the address")

    step("bare numbers")
    check("means 60 minutes" in stderr_of("heartbeat create job --service web --every 60"), "no warning")
    check(wf("heartbeat show job")["heartbeat"]["every"] == "3600s", "the meaning has changed")
    check("means 5 minutes" in stderr_of("policy create q --step 'ada 5 everybody'"), "no warning in a step")

    step("mistakes")
    for line in "oncall --for adda", "contact list adda", "grant list --of adda", "session revoke -ay -u adda":
        check('no user "adda"' in stderr_of(line, fails=True), line)
    check(not wf("contact list ada").get("contacts"), "an existing user's list is not empty")
    check("nested" in stderr_of("apply --dry-run " + write("users: " + "[" * 200000), fails=True), "deep YAML")
    check("'cert'" in stderr_of("whoami --config " + write("cert:\n"), fails=True), "the key is not named")
    for text, cause in ("a: b\n\tc: d", "a tab"), ("```yaml\n", "code fence"), ("a:\u00a0b\nc: d", "no-break space"):
        for command in "apply --dry-run ", "whoami --config ":
            check(cause in stderr_of(command + write(text), fails=True), f"{command}does not name {cause}")
    for text in "", "# a comment\n", "---\n":
        done = subprocess.run([watchfire.binary("watchfired"), "--check-config", write(text)], timeout=60)
        check(done.returncode == 78, f"{text!r}: exit {done.returncode}")

    step("CSV")
    cli.ok("service", "create", "--", "-1-2")
    rows = list(csv.reader(cli.ok("report", "pager", "--csv").splitlines()))
    check(any("'-1-2" in row for row in rows), str(rows))
