#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Commands and apply show the server's consequences, removals stay, and verbs do what they say."""
import json
import os
import pathlib
import pty
import subprocess

from harness.lib import Cli, Cluster, check, step
from harness import pages

REFUSED, USAGE, NOT_FOUND, DENIED, UNPAGEABLE = 1, 2, 4, 5, 8
FILES = """users: [{name: bo}, {name: cy}]
schedules: [{name: ops, time_zone: UTC, layers: [{users: [bo], unit: week, first_handover: '2026-01-05T09:00'}]}]
policies: [{name: ops, steps: [{schedules: [ops]}]}]
services: [{name: shop, policy: ops}]
"""


def run(line, code=0, out="", err=""):
    got = cli(*line.split())
    check(got[0] == code and out in got[1] and err in got[2], f"{line}: wanted {code} {out!r} {err!r}, got {got}")
    return got[1]


def apply(text, flags, *args, **expected):
    file.write_text(text)
    return run(f"apply {file} {flags}", *args, **expected)


def at_terminal(line, answer, code):
    ours, theirs = pty.openpty()
    os.write(ours, answer.encode() + b"\n")
    done = subprocess.run(cli.argv + line.split(), env=cli.env, stdin=theirs, stdout=theirs, stderr=theirs, timeout=60)
    os.write(theirs, b"\0")
    shown = b""
    while not shown.endswith(b"\0"):
        shown += os.read(ours, 4096)
    os.close(ours)
    os.close(theirs)
    check(done.returncode == code, f"{line} ended with {done.returncode}: {shown}")
    return " ".join(shown.decode().split())


def single_commands():
    step("a dry run, or a declined question, changes nothing")
    before = cli.ok("export")
    run("provider disable hook --dry-run", out="can no longer be paged")
    check(json.loads(run("provider delete hook --dry-run --json"))["unpageable"], "no typed result")
    run(f"provider disable hook --dry-run {viewer}", out="can no longer be paged", err="as if an admin")
    run(f"user set bo viewer --dry-run {viewer}", DENIED, err="Nobody will be on call")
    run("policy update ops --step cy --dry-run", out="will page cy")
    run("policy delete ops --dry-run", REFUSED, err="STILL_USED")
    run("service update nope --policy ops --dry-run", NOT_FOUND)
    run("user invite dee --dry-run", out="Nothing was changed")
    check("user" in json.loads(run("user set bo viewer --dry-run --json", err="Nobody will be on call")), "other JSON")
    check("reach nobody" in at_terminal("provider disable hook", "n", USAGE), "no warning")
    check(at_terminal("provider delete hook", "n", USAGE).count("Continue?") == 1, "not one question")
    check("from responder to admin" in at_terminal("user create cy admin", "n", USAGE), "user create does not warn")
    check(cli.ok("export") == before, "something was changed")

    step("scripts are warned but not asked, and harmless changes need no answer")
    check(run("service update shop --policy none -q", err="reach nobody") == "shop\n", "stdout has changed")
    for line in "service update shop --policy ops", "user create dee viewer", "user set dee responder":
        at_terminal(line, "n", 0)
    at_terminal("user add dee commander", "y", 0)
    run("user show dee", out="commander")
    run("user create dee viewer", out="viewer")

    step("a voice provider's hotline, and holidays rm")
    run("provider create voice voice --url https://127.0.0.1:1 --account AC1 --sender +15551230100")
    pager.call("ProviderService/SetProviderSecret", name="voice", secret="secret")
    pager.call("HotlineService/CreateHotline", hotline=dict(name="help", provider="voice", service="shop"))
    run("provider disable voice", err="hotline help")
    run("holidays create cz")
    check("whole calendar" in at_terminal("holidays rm cz", "n", USAGE), "no warning")


def show():
    step("show finds an entry of a list")
    for title in "First", "Second":
        incident = c.declare(title)
        run(f"task add {incident} {title}", err=f"task assign {incident} 1 NAME")
        code, _, said = cli("task", "add", incident, "Assigned", "--owner", "cy")
        check(code == 0 and "task assign" not in said, f"an assigned task needs no assignee: {said}")
        run(f"task show {incident} 1", out=title)
        run(f"incident resolve {incident}")
        run(f"action add {incident} {title} --owner cy --by 7d")
        run(f"action show {incident} 1", out=title)
    for noun in "token", "contact":
        last = run(f"{noun} list -q").split()[-1]
        check(json.loads(run(f"{noun} show {last} --json"))[noun]["id"] == last, "another entry")
    for noun in "token", "grant", "session", "subscriber", "calendar", "change":
        run(f"{noun} show 0", NOT_FOUND, err=f"{noun} list")
    for noun in "ticket", "status":
        run(f"{noun} show {incident} 0", NOT_FOUND, err=f"{noun} list")


def review():
    step("a viewer sees what an admin sees, and the flag fails CI")
    gap = FILES.replace("2026-01-05", "2090-01-05")
    audit = cli.ok("audit", "-q")
    seen, own = [json.loads(apply(gap, f"--dry-run --json --fail-on-unpageable {who}", UNPAGEABLE))
                 for who in (viewer, "")]
    check(seen["consequences"] == own["consequences"] and seen["shiftReport"], str(seen))
    check({"GAP", "SERVICE_UNPAGEABLE"} <= {w["code"] for w in seen["warnings"]}, str(seen))
    apply(gap, f"--dry-run {viewer}", out="Nobody will be on call")
    apply(gap, "-y --fail-on-unpageable", UNPAGEABLE, err="Nothing was changed")
    apply(FILES.replace("[bo]", "[cy]"), f"--dry-run --fail-on-unpageable {viewer}", out="instead of bo")
    apply("policies: [{name: p, repeats: 999}]", f"--dry-run {viewer}", REFUSED, err="all.yaml:1: policy p")
    apply("services: [{name: shop, policy: ops, shadow: true}]", "--dry-run --json", out="service shop stays live")
    large = gap + "runbooks: " + json.dumps([dict(name=f"r{i}", service="shop", body="x" * 9000) for i in range(9)])
    apply(large, f"--dry-run -q {viewer}", err="Nobody will be on call")
    check(cli.ok("audit", "-q") == audit, "a dry run is in the audit log")


def waking():
    step("a change that only stops waking people warns, and neither fails nor asks a script")
    quiet = "services: [{name: shop, policy: ops, never_urgent: true}]"
    apply(quiet, "--dry-run --fail-on-unpageable", UNPAGEABLE, out="no low-urgency messages")
    cli.ok("user", "profile", "bo", "--rule", "webhook high", "--rule", "webhook low")
    apply(quiet, "--dry-run --fail-on-unpageable", out="Critical alerts of service shop will wake nobody")
    run("service update shop --support-hours 09:00-17:00 --timezone UTC", err="will wake nobody")
    apply(FILES, "-y")

    step("simulate shows when a delayed message leaves")
    cli.ok("user", "profile", "bo", "--rule", "webhook high 30m")
    shown = run("simulate --service shop --at 21:00", out="only 30m after step 1 begins")
    check(":30:00Z" in shown, shown)
    run("user profile bo --rule none")


def removals():
    step("--prune spares self-monitoring with its policy")
    run("policy create operators --step cy")
    run("settings set --self-monitoring-policy operators")
    apply(FILES, "--prune --dry-run --exit-code", out="service watchfire")

    step("a removal and the successor's shifts stay")
    run("user remove bo --successor cy -y")
    apply(FILES, "--dry-run --exit-code", out="user bo stays removed")
    text = FILES + "contacts: [{name: bo, login_email: bo@example.org}]\nteams: [{name: new}]"
    apply(text, "--keep-manual -y", out="user bo stays removed")
    apply(text, f"--keep-manual --dry-run --exit-code {viewer}", out="schedule ops still names bo")
    run("user show bo", NOT_FOUND)

    step("a removed user stays so, although no earlier apply has listed them")
    run("user set fe responder")
    run("user remove fe --successor cy -y")
    apply("users: [{name: fe}]", "-y", out="user fe stays removed")
    run("user show fe", NOT_FOUND)

    step("a pruned user is created with a warning, unless --keep-manual is given")
    apply("users: [{name: cy}, {name: di}]", "-y")
    apply("users: [{name: cy}]", "--prune -y")
    run("user restore di --dry-run", out="di returns to no rotation")
    apply("users: [{name: di}]", "--dry-run", out="was removed")
    apply("users: [{name: di}]", "--keep-manual --dry-run --exit-code", out="user di stays removed")
    run("user set bo responder")
    apply(FILES.replace("{name: cy}", "{name: eve}"), "--keep-manual -y", out="1 to create, 1 to change")


def validate():
    step("validate applies the server's rules, but assumes nothing about the cluster")
    for text, field in (("heartbeats: [{name: a, service: s}]", "every"),
                        ("policies: [{name: a, steps: [{users: [x], wait: 99h}]}]", "wait"),
                        ("probes: [{name: a, url: 'https://a.example', timeout: 5m}]", "timeout"),
                        ("providers: [{name: a}]", "channel"),
                        ("schedules: [{name: a, time_zone: UTC, layers: [{users: [x], unit: week}]}]", "first_hand"),
                        ("users: [{name: a, shift_reminders: [30d]}]", "remind"),
                        ("overrides: [{schedule: s, user: x}]", "ends_at"),
                        ("keys: [{name: a}]", "service"),
                        ("contacts: [{name: a, methods: [{channel: sms, address: x}]}]", "user a"),
                        ("settings: {log_level: loud}", "log_level")):
        file.write_text(text)
        run(f"validate {file}", USAGE, err=field)
    file.write_text("""
providers: [{name: a, channel: sms, vendor: gammu, nodes: [elsewhere]}]
probes: [{name: a, url: 'https://a.example', regions: [elsewhere]}]
routes: [{name: a, service: s, policy: p, hours: mon-fri 09:00-17:00, time_zone: Asia/Tokyo, team_holidays: true}]
maintenances: [{name: a, display_name: A, body: B, starts_at: '2020-01-01T00:00:00Z', ends_at: '2020-01-02T00:00:00Z'},
               {name: b, display_name: A, body: B, monthly: second tuesday, time_zone: UTC}]
overrides: [{schedule: s, user: x, ends_at: '2090-01-01T00:00:00Z'}]
users: [{name: a, role: admin, kind: service, display_name: A}]
contacts: [{name: b, login_email: b@example.org, methods: [{channel: sms, address: '+15551230100'}]}]
settings: {log_level: warn, self_monitoring_policy: p}
""")
    run(f"validate {file}", out="no errors")


with Cluster(1) as c:
    key = pathlib.Path(c.home, "pager.key")
    key.touch(0o600)
    key.write_text(os.urandom(32).hex())
    with open(c.nodes[0].config, "a") as config:
        config.write(f"pager: {{key_file: {key}}}\n")
    c.start()
    cli, pager, file = Cli(c), pages.Pager(c), pathlib.Path(c.home, "all.yaml")
    for name in "bo", "cy":
        pager.person(name)
    apply(FILES, "-y --fail-on-unpageable")
    token = pathlib.Path(c.home, "token")
    token.write_text(cli.ok("token", "create", "ci", "--role", "viewer", "-q"))
    viewer = f"--token @{token}"
    for part in single_commands, show, review, waking, removals, validate:
        part()
print("ok")
