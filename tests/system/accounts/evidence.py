#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A viewer with the auditor permission answers an auditor's questions about a scripted quarter."""
import base64
import csv
import datetime
import io
import json
import subprocess

from harness.lib import check, clock_ahead, step
from harness.local_server import BUILD, Server

TODAY = datetime.datetime.now(datetime.timezone.utc).date()
COMMIT = "4f2a9c1 Page only search's primary, 100% quieter\n(Líva Šťastná)"
PRIVATE = ["Payroll leak", "mallory", "tia@example.org", "+15551230100", "s3cr3t-path", "chemotherapy"]
FILES = """
teams:
- {name: search, manager: liv, members: [%s]}
policies:
- name: search
  manager: liv
  steps: [%s]
"""
STEPS = ["{users: [liv], wait: 5m}", "{users: [tia], wait: 10m}", "{users: [ada], wait: 15m}"]


def day(number):
    """The quarter has the days 0 to 89, and ended ten days ago."""
    return str(TODAY + datetime.timedelta(days=number - 100))


def go_to(number):
    """Restarts the server at noon of that day."""
    noon = datetime.datetime.fromisoformat(day(number) + "T12:00+00:00")
    if hasattr(server, "process"):
        server.stop()
    behind = (noon - datetime.datetime.now(datetime.timezone.utc)).total_seconds()
    check(server.launch("--admin", "ada", prefix=clock_ahead(int(behind))), server.log.read_text())


def run(user, *args, **env):
    token = {"WATCHFIRE_TOKEN": tokens[user]} if user != "ada" else {}
    return subprocess.run([BUILD / "watchfire", *args], env=server.env | token | env, capture_output=True, text=True,
                          timeout=60, stdin=subprocess.DEVNULL)


def cli(user, *args, **env):
    done = run(user, *args, **env)
    check(done.returncode == 0, f"{user}: {args}: {done.stderr}")
    return done.stdout


def join(user, role, *flags):
    cli("ada", "user", "set", user, role, *flags)
    tokens[user] = cli("ada", "token", "create", "laptop", "--owner", user, "--expires", "365d", "-q").strip()


def apply(user, members, steps, *flags, **env):
    (server.home / "pager.yaml").write_text(FILES % (members, ", ".join(steps)))
    cli(user, "apply", server.home / "pager.yaml", "--yes", *flags, **env)


def script_quarter():
    go_to(-20)
    join("liv", "responder", "--display-name", "Liv S.")
    join("tia", "responder", "--display-name", "=Tia")
    join("wes", "responder", "--display-name", "Wes P.")
    join("old", "admin")
    join("ci", "admin", "--kind", "service")
    cli("ada", "user", "remove", "old", "-y")
    cli("ada", "user", "email", "tia", "tia@example.org")
    cli("ada", "token", "create", "brief", "--expires", "1d")
    cli("ada", "token", "create", "dashboard", "--role", "viewer", "--expires", "50d")
    apply("ci", "liv, tia, wes", STEPS, WATCHFIRE_REASON="0c1d2e3 Add the search team")
    cli("liv", "incident", "declare", "Before the quarter", "--severity", "sev3")
    cli("liv", "incident", "resolve", "1", "-y")

    go_to(10)
    cli("liv", "policy", "update", "search", "--step", "liv 5m")
    join("noor", "responder")
    apply("ci", "liv, tia, wes, noor", STEPS[:2], "--reason", COMMIT)
    cli("ada", "webhook", "create", "zap", "--url", "https://hooks.example.org/catch/s3cr3t-path")
    cli("ada", "api", "StakeholderService/CreateStakeholder", "--data",
        json.dumps(dict(stakeholder=dict(name="execs", emails=["tia@example.org"]))))
    cli("tia", "api", "ScheduleService/RequestTimeOff", "--data", json.dumps(dict(
        startsAt=day(20) + "T00:00:00Z", endsAt=day(22) + "T00:00:00Z", reason="chemotherapy")))
    check(run("tia", "user", "profile", "tia@example.org", "--no-reports").returncode != 0, "it was not denied")

    go_to(40)
    cli("liv", "incident", "declare", "=HYPERLINK(\"http://x\"), search is down", "--severity", "sev2")
    cli("liv", "role", "offer", "2", "ic", "wes")
    cli("wes", "role", "accept", "2", "ic")
    cli("wes", "incident", "update", "2", "--severity", "sev1")
    cli("wes", "incident", "resolve", "2", "-y")
    for title in "Add a replica", "Rewrite it", "Alert on lag":
        cli("wes", "action", "add", "2", title, "--owner", "liv", "--by", day(70))
    cli("wes", "postmortem", "happened", "2", "The index was lost; call +15551230100.")
    cli("wes", "postmortem", "remedy", "2", "A replica.")
    cli("wes", "postmortem", "publish", "2", "-y")
    cli("tia", "incident", "declare", "Payroll leak by mallory", "--private")
    cli("tia", "incident", "declare", "Slow search", "--severity", "sev3")
    cli("tia", "incident", "resolve", "4", "-y")

    go_to(60)
    cli("liv", "action", "done", "2", "1")
    cli("tia", "action", "drop", "2", "2")
    cli("ada", "user", "set", "tia", "admin")
    cli("ada", "user", "remove", "wes", "--successor", "liv", "-y", WATCHFIRE_REASON="HR-17")

    go_to(89)
    cli("ada", "user", "set", "tia", "responder")
    go_to(90)
    join("aud", "viewer")


def rows(table, **wanted):
    text = (server.home / f"q/{table}.csv").read_text(encoding="utf-8-sig")
    return [row for row in csv.DictReader(io.StringIO(text)) if wanted.items() <= row.items()]


def spans(table, *columns, **wanted):
    return [(*(row[c] for c in columns), row["from"][:10], row["until"][:10]) for row in rows(table, **wanted)]


def same(found, expected):
    check(found == expected, f"{found}\nis not\n{expected}")


def may_i_look_myself():
    step("may I look myself?")
    for command in ["audit"], ["report", "evidence", *PERIOD]:
        check("--auditor" in run("aud", *command).stderr, "a viewer is not told what they lack")
    check(run("aud", "user", "profile", "aud", "--auditor").returncode != 0, "a viewer made themselves an auditor")
    cli("ada", "user", "profile", "aud", "--auditor")
    check("auditor" in cli("aud", "whoami"), "whoami does not show the permission")
    cli("aud", "report", "evidence", *PERIOD, "--dir", server.home / "q")
    check("earlier export" in run("aud", "report", "evidence", *PERIOD, "--dir", server.home / "q").stderr,
          "an export was overwritten")
    log = list(csv.DictReader(io.StringIO(cli("aud", "audit", *PERIOD, "--csv"))))
    same((log[0]["time"][:10], log[-1]["time"][:10]), (day(89), day(10)))
    same([(row["actor"], row["target"]) for row in log if row["result"] == "denied"], [("tia", "[hidden]")])
    for command in ["token", "list", "--owner", "ada"], ["user", "set", "aud", "admin"], ["oidc", "show"]:
        check(run("aud", *command).returncode != 0, f"an auditor may run {command}")

    step("nothing private is exported, also for a member of the private incident")
    (server.home / "users.yaml").write_text("users:\n- {name: tia, display_name: =Tia, auditor: true}\n")
    cli("ada", "apply", server.home / "users.yaml", "--yes")
    everything = "".join(path.read_text() for path in (server.home / "q").iterdir())
    for user in "aud", "tia":
        everything += cli(user, "audit", "--csv") + cli(user, "audit", "--json") + cli(user, "audit")
        everything += cli(user, "report", "evidence", *PERIOD) + cli(user, "report", "evidence", *PERIOD, "--json")
    same([text for text in [*PRIVATE, *tokens.values(), "incident #"] if text in everything], [])


def who_had_access():
    step("who had access?")
    same(spans("roles", "user", "role"), [
        ("ada", "admin", day(-20), ""), ("ci", "admin", day(-20), ""), ("liv", "responder", day(-20), ""),
        ("noor", "responder", day(10), ""), ("tia", "responder", day(-20), day(60)), ("tia", "admin", day(60), day(89)),
        ("tia", "responder", day(89), ""), ("wes", "responder", day(-20), day(60))])
    leaver, = rows("roles", user="wes")
    same([leaver[c] for c in ("name", "granted_by", "ended", "ended_by", "ended_reason")],
         ["Wes P.", "ada", "user removed", "ada", "HR-17"])
    same(rows("roles", user="tia")[0]["name"], "'=Tia")
    same(spans("teams", "user", "membership"), [
        ("liv", "owner", day(-20), ""), ("liv", "member", day(-20), ""), ("tia", "member", day(-20), ""),
        ("wes", "member", day(-20), day(60)), ("noor", "member", day(10), "")])
    same(spans("tokens", "name", "role", "ended", owner="ada"), [("dashboard", "viewer", "expired", day(-20), day(30))])
    same(spans("tokens", "ended_by", owner="wes"), [("ada", day(-20), day(60))])
    same({row["owner"] for row in rows("tokens")}, {"ada", "ci", "liv", "noor", "tia", "wes"})


def who_changed_this():
    step("who changed this policy, and who made this change from CI?")
    by_hand, from_ci = [row for row in rows("changes", target="search") if "policy" in row["description"]]
    same([by_hand[c] for c in ("actor", "actor_name", "details", "after", "reason")],
         ["liv", "Liv S.", "removed two escalation steps", "escalation steps: 1 (users: liv; wait: 5m)", ""])
    check("users: tia; wait: 10m" in by_hand["before"] and "users: ada" in by_hand["before"], by_hand)
    same([from_ci[c] for c in ("actor", "details", "reason")],
         ["ci", "added one escalation step", COMMIT.replace("\n", " ")])
    same(from_ci["credential"], rows("tokens", owner="ci")[0]["token"])
    same(rows("teams", user="noor")[0]["granted_reason"], from_ci["reason"])
    listed = " ".join(cli("aud", "audit", "--target", "search").split())
    check("removed two escalation steps" in listed and "Reason: 0c1d2e3 Add the search team" in listed, listed)
    check("at most 1000" in run("ci", "apply", server.home / "pager.yaml", "--reason", "x" * 1001).stderr,
          "a long reason is not explained")
    cli("ada", "team", "create", "vault", WATCHFIRE_REASON="Rotate password=quince-42")
    check("quince" not in cli("ada", "log", "show", "--json"), "a reason's secret is in the event log")


def were_incidents_reviewed():
    step("were incidents reviewed?")
    same([[row[c] for c in ("incident", "title", "post_mortem", "reviewed_by", "follow_ups", "open_follow_ups")]
          for row in rows("incidents")],
         [["INC-2", "'=HYPERLINK(\"http://x\"), search is down", "published", "wes", "3", "1"],
          ["INC-3", "Private incident", "none while it is private", "", "0", "0"],
          ["INC-4", "Slow search", "not published", "", "0", "0"]])
    same([line[24:] for line in rows("incidents")[0]["decisions"].split("\n")],
         ["declared as SEV2 by liv", "changed to SEV1 by wes", "resolved by wes"])
    same(spans("incident-roles", "role", "user", incident="INC-2"),
         [("commander", "liv", day(40), day(40)), ("commander", "wes", day(40), day(40))])
    same([(row["state"], row["closed"][:10], row["closed_by"]) for row in rows("follow-ups")],
         [("done", day(60), "liv"), ("won't do", day(60), "tia"), ("overdue", "", "")])

    step("the hashes are those of the event log")
    summary = {row["item"]: row["value"] for row in rows("summary")}
    last = int(summary["End of the period in the log"].split()[1])
    inside, outside = json.loads(cli("aud", "api", "LogService/ListEvents", "--data",
                                     json.dumps(dict(afterSeq=last - 1, pageSize=2))))["events"]
    same((inside["at"][:10], outside["at"][:10], base64.b64decode(inside["hash"]).hex()),
         (day(89), day(90), summary["Log hash at the end of the period"]))


PERIOD = ["--from", day(0), "--until", day(89)]
server, tokens = Server(), {}
server.env["TZ"] = "UTC"
script_quarter()
may_i_look_myself()
who_had_access()
who_changed_this()
were_incidents_reviewed()
cli("ada", "user", "profile", "aud", "--no-auditor")
check(run("aud", "audit").returncode != 0, "the permission was not revoked")
server.stop()
