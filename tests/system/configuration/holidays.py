#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Holiday calendars, monthly repetition and on-call hours in the CLI, in the doctor, and in export and apply."""
import datetime
import os
import pathlib
import pty
import shlex
import subprocess
import zoneinfo

from harness.lib import Cli, Cluster, check, step

YEAR = datetime.date.today().year


def wf(line, shows="", code=0):
    result, out, err = cli(*shlex.split(line))
    print("$ watchfire %s\n%s%s" % (line, out, err), end="", flush=True)
    check(code is None or result == code, "it ended with %d" % result)
    check(shows in out + err, "it does not show " + shows)
    return out


def write(name, text):
    path = pathlib.Path(c.home, name)
    path.write_text(text)
    return path


def calendars():
    step("a calendar is created from a file, and the doctor warns until it reaches far enough")
    old = write("old.csv", f"Date;Name\n01.01.{YEAR - 1};New Year\n25.12.{YEAR - 1};Christmas\n")
    rule = write("rule.ics", "BEGIN:VCALENDAR\nBEGIN:VEVENT\nSUMMARY:Labour Day\nDTSTART;VALUE=DATE:20000501\n"
                             "RRULE:FREQ=YEARLY\nEND:VEVENT\nEND:VCALENDAR\n")
    wf(f"holidays create germany {old} --team ops --display Germany", "germany has 2 holidays")
    wf("doctor", f"Schedules: holiday calendar Germany’s dates end with {YEAR - 1}", code=None)
    check("Dry run" in wf(f"holidays import germany {rule} --dry-run", "Labour Day"), "it does not say so")
    wf(f"holidays import germany {rule}", "germany has 14 holidays (12 new)")
    wf(f"holidays import germany {rule}", "germany has 14 holidays (0 new)")
    check("dates end" not in wf("doctor", code=None), "the doctor still warns")
    wf(f"holidays import germany {write('bad.csv', '01/02/2030,Fest')}", "line 1", code=1)
    wf(f"holidays import germany {write('bad.csv', '24.-26.12.2030 Fest')}", "looks like a range", code=1)
    wf("holidays add germany 12-24..12-26 --name 'Christmas; closed'", "(1 new)")
    wf(f"holidays days --team ops --start {YEAR}-12-25 --end {YEAR}-12-25", "Christmas; closed")
    wf(f"holidays remove germany {YEAR - 1}-01-01", "germany has 14 holidays")
    wf("holidays remove germany 01-02", "no holiday of germany begins on 01-02", code=None)
    wf("holidays", str(YEAR + 10))
    wf("log show", "created the holiday calendar Germany")


def review():
    step("an import shows its days, and asks only at a terminal")
    days = write("days.csv", f"{YEAR + 1}-05-07,Company day\n")
    for answer, code in (b"n\n", 2), (b"y\n", 0):
        keys, terminal = pty.openpty()
        os.write(keys, answer)
        done = subprocess.run([*cli.argv, "holidays", "create", "firm", days], env=cli.env, timeout=60,
                              stdin=terminal, stdout=terminal, stderr=terminal)
        shown = os.read(keys, 4096).decode()
        check(done.returncode == code and "Company day" in shown and "[y/N]" in shown, shown)
    other = write("other.csv", f"{YEAR + 1}-06-07,Summer day\n")
    check("Summer day" in wf(f"holidays import firm {other} --replace", "Company day"), "the new day is not shown")
    wf("holidays delete firm -y")


def as_code():
    step("services, routes, silences and maintenance keep their new settings through export and apply")
    wf("service create web --team ops --support-hours 'mon-fri 09:00-17:00' --timezone Europe/Berlin --team-holidays")
    wf("silence create patches --service web --monthly '2nd Tue' --hours 22:00-02:00 --timezone Europe/Berlin")
    wf("silence list", "second tuesday")
    wf("maintenance create m --title Patches --text Slow. --monthly 15th --hours 22:00-23:00 --timezone Asia/Tokyo")
    wf("maintenance list", "day 15")
    wf("maintenance create once --title Patches --text Slow.", "--until is missing", code=1)
    text = wf("export", "team_holidays: true")
    check("condition" not in text, "the export has what the cluster computes")
    wf(f"apply -y {write('all.yaml', text.replace('second tuesday', 'Second Tuesday'))}", "Nothing to change")
    wf("holidays delete germany -y")
    wf(f"apply -y {write('all.yaml', text)}")
    wf("holidays show germany", "Labour Day")


def hours():
    step("the report of hours takes its flags")
    today = datetime.datetime.now(datetime.timezone.utc).date()
    wf(f"schedule create ops --timezone UTC --user root --every week --start {YEAR - 1}-01-05T09:00")
    wf(f"report hours --start {today - datetime.timedelta(1)} --end {today + datetime.timedelta(1)} "
       "--night 23:00-06:00 --weekend fri,sat", "Nights are 23:00 to 06:00")
    wf(f"report hours --month {today:%Y-%m} --weekend fri-sat --json", "WEEKDAY_FRIDAY")
    wf(f"report interruptions root --month {today:%Y-%m}")
    wf("report hours --month December", "2026-12", code=2)
    wf("report hours --team opps", "there is no team", code=None)
    for zone in "Pacific/Kiritimati", "Pacific/Pago_Pago":
        last = datetime.datetime.now(zoneinfo.ZoneInfo(zone)).date().replace(day=1) - datetime.timedelta(1)
        wf(f"report hours --timezone {zone}", f"to {last}")
        cli.env["TZ"] = zone
        wf("report hours", f"to {last}")


with Cluster(1) as c:
    c.start()
    cli = Cli(c)
    wf("team create ops")
    calendars()
    review()
    as_code()
    hours()
print("ok")
