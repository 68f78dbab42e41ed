#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The CLI acts on several alerts by id or by filter, and handles notes, silences and an incident's alerts."""
import json
import shlex

from harness.lib import Cli, Cluster, check, step, wait_for


def wf(line, shows="", code=0):
    got, out, err = cli(*shlex.split(line))
    print(f"$ watchfire {line}\n{out}{err}", end="", flush=True)
    check(got == code and shows in out + err, f"exit code {got}; expected {code} and {shows!r}")
    return out


def numbers(flags):
    return sorted(int(word[4:]) for word in cli.ok("alert", "list", "-q", *flags.split()).split())


with Cluster(1) as c:
    c.start()
    cli = Cli(c)
    cli.ok("policy", "create", "p", "--step", "root 1h")
    cli.ok("service", "create", "db", "--policy", "p", "--shadow")
    for i in range(1, 31):
        cli.ok("alert", "trigger", "db", f'Disk "{i}" is full', "--label", "env=prod" if i <= 8 else "env=test")

    step("people get one row for each problem, and scripts get every alert")
    check(wf("alert list --open --fold", "+21 similar alerts").count("ALT-") == 2, "not one row for each env")
    wf("overview", "+7 similar alerts; summary differs")
    check(len(numbers("--open --fold")) == 30 and len(numbers("--same-as 9")) == 22, "a script misses alerts")
    check(numbers("--open --search -env=test") == list(range(1, 9)), "a word is not excluded")
    wf("alert resolve --same-as 1 --search 'env: prod'", "Matching alerts: 8", 2)
    wf("alert resolve --search env=pro -y", "Resolved 0 alerts")
    wf("alert resolve --behind 1 -y", "Resolved 0 alerts")
    wf("alert resolve --same-as 99 -y", "ALT-99", 4)

    step("several ids")
    wf("ack 1 alt-2 99", "Acknowledged 2 alerts", 1)
    wf("alert snooze 3 20", "ALT-3")
    wf("alert snooze ALT-4 ALT-5", "Snoozed 2 alerts")
    check(json.loads(wf("alert snooze 4 5 2h --json")) == {"updated": ["ALT-4", "ALT-5"]}, "wrong JSON")
    wf("alert merge 6 7 8", "Merged 2 alerts")
    wf("alert unack 2", "triggered")
    check(numbers("--state acknowledged") == [1, 3, 4, 5, 6, 7], "other alerts are acknowledged")

    step("a filter needs confirmation, and never means everything by accident")
    wf("alert resolve --match env=test", "Matching alerts: 22", 2)
    wf("alert resolve -y", "ALERT", 2)
    wf("alert resolve --search '' -y", "--all", 2)
    wf("alert resolve 1 --all -y", "not both", 2)
    wf("alert resolve --service bd -y", "bd", 4)
    wf("alert snooze --match env=test --severity error 30m -y", "Snoozed 22 alerts")
    wf("alert resolve --search 'disk env=test' -y", "Resolved 22 alerts")
    check(len(numbers("--open")) == 8, "other alerts are resolved")

    step("notes, history and silences")
    wf("alert note 9 Rotated the logs", "ALT-9")
    wf("alert show 9", "Rotated the logs")
    wf("alert notes 9", "Rotated the logs")
    cli.ok("alert", "trigger", "db", 'Disk "9" is full', "--label", "env=test")
    wf("alert history 31", "Rotated the logs")
    wf("alert silence 9 2h", "summary=")
    wait_for("the silence", lambda: numbers("--state silenced") == [31], 60)

    step("resolving an incident offers to resolve its alerts")
    incident = cli.ok("alert", "declare", "1", "-q").strip()
    cli.ok("alert", "attach", "2", incident)
    check("Resolve 2 alerts?" in cli.interrupted("incident", "resolve", incident, after="[y/N]")[1], "no offer")
    wf(f"incident resolve {incident} --alerts", "Resolved 2 alerts")
    check(numbers("--open") == [3, 4, 5, 6, 7, 8, 31], "other alerts are resolved")
