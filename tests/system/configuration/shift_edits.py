#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""In the CLI and in files: edits that wait for the handoff, overrides that replace, and times beside a time zone."""
import json
import pathlib
from datetime import datetime, timedelta, timezone
from zoneinfo import ZoneInfo

from harness.lib import Cli, Cluster, check, step

START = f"{datetime.now(timezone.utc) - timedelta(days=2):%Y-%m-%d}T09:00"


def says(command, *phrases, code=0):
    ended, out, err = cli(*command.split())
    print(f"$ watchfire {command}\n{out}{err}")
    text = " ".join((out + err).split())
    check(ended == code and all(phrase in text for phrase in phrases), f"it ended with {ended}, or lacks {phrases}")


def answer(command):
    return json.loads(cli.ok(*command.split(), "--json"))


def is_on_call(schedule, *users):
    found = answer(f"oncall now {schedule}")["onCall"][0].get("users", [])
    check(sorted(found) == sorted(users), f"{found} are on call in {schedule}, not {users}")


def apply(users, *phrases, flags=""):
    layers = [dict(users=users.split(), unit="week", first_handover=START)]
    file.write_text(json.dumps({"schedules": [dict(name="ops", time_zone="UTC", layers=layers)]}))
    says(f"apply {file} -y {flags}", *phrases)
    says(f"apply {file} --dry-run", "Nothing to change")


with Cluster(1) as c:
    c.start()
    cli, file = Cli(c), pathlib.Path(c.home, "schedules.yaml")
    for user in "ann bo cy di".split():
        cli.ok("user", "set", user, "responder")
    says(f"schedule create ops -u ann,bo,cy --timezone UTC --every week --start {START}")
    says("schedule add-secondary ops backup")

    step("the secondary stays until the handoff, unless the editor says --now")
    says("schedule update ops -u ann,di,bo,cy --dry-run", "bo stays on call in backup", "add --now")
    says("schedule update ops -u ann,di,bo,cy", "bo stays on call in backup", "watchfire schedule update backup --now")
    says("schedule show backup")
    is_on_call("backup", "bo")
    check("kept" not in cli.ok("export"), "the export has the kept shifts")
    says("schedule update backup --now", "From NOW")
    is_on_call("backup", "di")
    says("schedule update ops -u ann,bo,cy,di --now", "From NOW")
    is_on_call("backup", "bo")

    step("so it does with files")
    apply("ann cy bo di")
    is_on_call("backup", "bo")
    apply("ann di cy bo", flags="--now")
    is_on_call("backup", "di")

    step("an override replaces, and cover that is passed on is one chain")
    end = f"{datetime.now(timezone.utc) + timedelta(hours=2):%Y-%m-%dT%H:%M:%SZ}"  # "2h" would move with the clock
    first = answer(f"oncall override ops bo --until {end}")["override"]["id"]
    is_on_call("ops", "bo")
    says(f"oncall override ops cy --until {end}")
    is_on_call("ops", "cy")
    says("schedule shifts ops", f"bo has passed on hours of {first} to cy")
    check("without effect" not in cli.ok("schedule", "shifts", "ops"), "a needed link has no effect")
    says(f"oncall cancel {first}", "which passed the shift on to cy")
    says("oncall override ops bo --add --until 2h")
    is_on_call("ops", "ann", "bo")
    says("oncall override ops cy --until 1h", "are on call at the same time", code=1)
    says("oncall override ops cy --add --instead-of bo --until 1h", "not both", code=2)

    step("temporary rules begin their rotation with their period")
    day = f"{datetime.now(timezone.utc) + timedelta(days=9):%Y-%m-%d}"
    replace = f"schedule replace ops -u bo,cy --every day --from {day}T10:00:00Z --until 20d"
    for flags, first in ("", "T10:00"), ("--layer-timezone Asia/Tokyo", "T19:00"):
        layer = answer(f"{replace} {flags}")["schedule"]["temporary"]["layers"][0]
        check(layer["firstHandover"] == day + first, layer)
    says(f"{replace} --start soon", "--start is no local time", code=1)
    says("schedule resume ops")

    step("deleting a primary detaches its follower")
    says("schedule delete ops -y", "The follower backup keeps its shifts")
    is_on_call("backup", "di")

    step("a time is read in the zone beside it")
    cli.ok("policy", "create", "p", "--step", "schedule:backup")
    cli.ok("service", "create", "web", "--policy", "p")
    start = (datetime.now(ZoneInfo("America/New_York")) + timedelta(days=9)).replace(
        hour=22, minute=0, second=0, microsecond=0)
    local, period = f"{start:%Y-%m-%dT%H:%M}", [start, start + timedelta(minutes=90)]
    for kind, zone in ("maintenance", "America/New_York"), ("silence", "america/new_york"), ("silence", "US/Eastern"):
        made = answer(f"{kind} create work --service web --from {local} --until 23:30 --timezone {zone}")[kind]
        check([datetime.fromisoformat(made[end]) for end in ("startsAt", "endsAt")] == period,
              f"{kind} in {zone}: {made}")
        cli.ok(kind, "delete", "work", "-y")
    layer = answer(f"schedule update backup --layer-end {local} --timezone Asia/Tokyo "
                   "--layer-timezone America/New_York")
    check(datetime.fromisoformat(layer["schedule"]["layers"][0]["endsAt"]) == start, "the layer's zone does not count")
    says(f"silence create work --service web --until {local} --timezone Mars/Olympus", "has no time zone", code=2)
