#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Every change of a schedule reports whose shifts change, which overrides lose effect, and who gets no shift."""
import json
import pathlib
from datetime import datetime, timedelta, timezone

from harness.lib import Cli, Cluster, check, step

TODAY = datetime.now(timezone.utc)
WEEK = "604800s"


def day(n, clock="09:00:00Z"):
    return f"{TODAY + timedelta(days=n):%Y-%m-%d}T{clock}"


def said(*args):
    code, out, err = cli(*args)
    print("$", *args, "\n" + out + err)
    check(code == 0, err)
    return " ".join((out + err).split())


def report(*args):
    return json.loads(cli.ok(*args, "--json"))["shiftReport"]


def impact(*args):
    return report(*args)["schedules"][0]


def on_call():
    return cli.ok("oncall", "now", "ops", "-q").split()


def same(seen, expected):
    check(seen == expected, f"{seen}, expected {expected}")


def overrides(schedule):
    return {o["override"]["id"]: (o["lost"], o.get("remaining")) for o in schedule.get("overrides", [])}


with Cluster(1) as c:
    c.start()
    cli = Cli(c)
    for user in "ann bo cy di ed fe gil".split():
        cli.ok("user", "set", user, "responder")
    cli.ok("schedule", "create", "ops", "--zone", "UTC", "--user", "ann,bo,cy", "--every", "week",
           "--since", day(-24, "09:00"))
    cover = cli.ok("oncall", "override", "ops", "ed", "-i", "cy", "--from", day(11), "--until", day(18), "-q").strip()
    leave = cli.ok("oncall", "override", "ops", "-i", "bo", "--from", day(5), "--until", day(6), "-q").strip()

    step("an edit that moves no shift has an empty report")
    same(report("schedule", "update", "ops", "--name", "weeks"), {})

    step("a dry run names the shifts and the overrides, and changes nothing")
    setup = cli.ok("export")
    edit = "schedule", "update", "ops", "--user", "ann,di,bo,cy", "--dry-run"
    ops = impact(*edit)
    same(ops["changes"][0], {"startsAt": day(4), "endsAt": day(5), "before": ["bo"], "after": ["di"]})
    same(overrides(ops), {cover: (WEEK, None), leave: ("86400s", None)})
    check({"user": "ed", "firstChangeAt": day(11), "lost": WEEK} in ops["users"], str(ops))
    check(f"override {cover} in ops (ed instead of cy" in said(*edit), "the CLI does not name the override")
    same(set(overrides(impact("schedule", "delete", "ops", "--dry-run"))), {cover, leave})
    same(overrides(impact("oncall", "restore", cover, "--dry-run")), {})

    step("so do the dry runs of removing and demoting a user")
    ops = impact("user", "remove", "ed", "--dry-run")
    same(ops["changes"], [{"startsAt": day(11), "endsAt": day(18), "before": ["ed"], "after": ["cy"]}])
    same(overrides(ops), {cover: (WEEK, None)})
    check("From NOW" in said("user", "set", "ann", "viewer", "-d", "Anna", "--dry-run"), "the pager moves silently")
    check("nobody (was ann)" in said("user", "remove", "ann", "--dry-run"), "the pager moves silently")
    same(cli.ok("export"), setup)

    step("moving the handoff keeps who is on call, also after the list has changed")
    cli.ok("schedule", "update", "ops", "--user", "ann,bo,cy,di")
    ops = impact("schedule", "update", "ops", "--since", day(-24, "10:00"))
    same(on_call(), ["ann"])
    same(ops["changes"][0], {"startsAt": day(4), "endsAt": day(4, "10:00:00Z"), "before": ["bo"], "after": ["ann"]})
    same(overrides(ops), {cover: ("3600s", "601200s")})

    step("apply reports the same in a dry run and for real")
    file = pathlib.Path(c.home, "setup.yaml")
    file.write_text(cli.ok("export").replace("[ann, bo, cy, di]", "[ann, bo, di, cy]"))
    for flag in "--dry-run", "-y":
        text = said("apply", str(file), flag)
        check("di (was ed)" in text and cover in text, text)
    same(overrides(impact("schedule", "update", "ops", "--user", "ann,bo,di")), {})  # it was void already

    step("users whose shifts always fall outside the layer's hours are named")
    text = said("schedule", "create", "days", "--zone", "UTC", "--user", "ann,bo,cy,di,ed,fe,gil", "--every", "day",
                "--since", "2024-01-01T09:00", "--hours", "mon-fri 09:00-17:00")
    check("fe, gil are listed in days, but never on call" in text, text)

    step("a removal reports all schedules, and names those beyond the report's limit")
    for unit, user, count, complete in ("week", "fe", 25, True), ("hour", "gil", 7, False):
        names = {f"{unit}{i}" for i in range(count)}
        file.write_text(json.dumps({"schedules": [{"name": name, "time_zone": "UTC", "layers": [
            {"users": ["ann", user], "unit": unit, "first_handover": "2024-01-01T09:00"}]} for name in names]}))
        cli.ok("apply", str(file), "-y")
        removal = report("user", "remove", user, "-y")
        omitted = set(removal.get("omittedSchedules", []))
        same({s["schedule"] for s in removal["schedules"] if "changes" in s} | omitted, names)
        same(not omitted, complete)
