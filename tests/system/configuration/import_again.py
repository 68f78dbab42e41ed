#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Imports into a cluster that is in use: people are recognised, and local changes and live services stay."""
import json
import pathlib

from harness.lib import Cli, Cluster, check, step
from harness.old_history import KEYS, Opsgenie, ref, rule
from harness.old_pagers import DAY, NOW, iso
from harness.pages import Pager


def imports(*expected, flags=()):
    dump.write_text("\r\n \n".join(json.dumps({"path": path, "answer": answer})
                                   for path, answer in old.configuration().items()))
    said = cli.ok("import", "apply", "opsgenie", str(dump), "--keys", str(keys), "-y", *flags)
    for text in expected:
        check(text in said, f"no {text} in {said}")


def get(kind, name):
    return pager.call(f"{kind}Service/Get{kind}", name=name)[kind.lower()]


def on_call(schedule, day):
    return pager.call("ScheduleService/GetOnCall", schedule=schedule, at=iso(NOW + day * DAY))["onCall"][0].get("users")


def people():
    step("people are matched by login email, and nobody gets another person's account")
    for name, display, email in (("boss", "Ann Berg", "ANN@example.org"), ("bob", "Robert", "bob@example.net"),
                                 ("deirdre", "Dee Berg", "")):
        cli.ok("user", "set", name, "admin", "--display", display)
        if email:
            pager.call("AccountService/SetLoginEmail", user=name, email=email)
    pager.person("cyd")
    imports("ann (here: boss)", "user bob-2, user dee: they get a new account")
    check(get("Team", "app")["members"] == ["boss", "bob-2", "cyd"], str(get("Team", "app")))
    emails = {one["user"]["name"]: one.get("email") for one in pager.all("AccountService/ListAccounts", "accounts")}
    check([emails.get(name) for name in ("ann", "bob", "bob-2", "cyd", "deirdre")] ==
          [None, "bob@example.net", "bob@example.org", None, None], str(emails))
    old.people["eli"] = "elias@example.net"
    imports("Nothing to change", "2 of 2 schedules")


def schedules():
    step("a new order of a rotation applies at once, also to the person who is on call")
    for _ in range(2):
        old.rotations["db"].reverse()
        imports("1 of 2 schedules", "schedule db differs", "0 to create, 1 to change")
        check(on_call("db", 3) == [old.on_call("db", NOW + 3 * DAY)], str(on_call("db", 3)))
        imports("Nothing to change", "2 of 2 schedules")
    step("an override comes and goes")
    old.overrides = [{"user": ref("user", "fay"), "startDate": iso(NOW + 3 * DAY), "endDate": iso(NOW + 4 * DAY)}]
    imports("1 to create")
    check(on_call("db", 3) == ["fay"], "the override is missing")
    old.overrides = []
    imports("1 to delete")
    imports("Nothing to change", "2 of 2 schedules")


def local_changes():
    step("local changes stay unless they are overwritten")
    cli.ok("policy", "update", "db", "--step", "cyd", "-y")
    cli.ok("route", "delete", "app-low", "-y")
    imports("Nothing to change", "policy/db was changed here", "route/app-low was removed here")
    old.escalations["db"][1] = rule(25, "user", "fay")
    imports("~ policy app", "policy/db differs, and may have been changed here")
    check(get("Policy", "db")["steps"][0]["users"] == ["cyd"], "the local change is lost")
    imports("1 to create, 1 to change", flags=("--overwrite", "policy/db,route/app-low"))
    check(get("Policy", "db")["steps"][0]["wait"] == "1500s", str(get("Policy", "db")))
    step("renames on both sides create no copies")
    cli.ok("service", "rename", "app", "shop", "-y")
    imports("Nothing to change")
    old.team_names["db"] = "Databases"
    imports("~ team db", "~ service db")


def live_service():
    step("going live names a route into shadow mode")
    check("routes alerts to shop, which is in shadow mode" in cli("service", "live", "inbox", "-y")[2], "no warning")
    check("ROUTED_TO_SHADOW" in cli("doctor", "--json")[1], "the doctor misses it")
    for name in "shop", "db":
        check("routes alerts to" not in cli("service", "live", name, "-y")[2], "a suppressing route is reported")
    check("ROUTED_TO_SHADOW" not in cli("doctor", "--json")[1], "the problem stays")
    step("silencing the old pager does not silence a live service")
    cli.ok("service", "update", "shop", "--runbook", "https://example.org/")
    old.policies["off"] = {"filter": {"type": "match-all"}, "suppress": True}
    old.team_names["app"] = "APP"
    imports("route/app-off differs, but its service is live", "0 to create")
    imports("~ service shop", flags=("--overwrite", "all"))
    check("shadow" not in get("Service", "shop") and get("Service", "shop")["runbookUrl"], str(get("Service", "shop")))


def many_teams():
    step("a key without a team reaches the last of 250 teams")
    old.team_names |= {f"{i:08}-1111-4222-8333-000000000001": f"Platform Engineering {i}" for i in range(248)}
    imports(flags=("--overwrite", "all"))
    for responder in "platform engineering 247", "team-00000247-1111-4222-8333-000000000001":
        said = cli.ok("simulate", "--service", "inbox", "--label", "responder=" + responder, "--json")
        check("goes to Platform Engineering 247" in said, said)


with Cluster(1) as c, Opsgenie() as old:
    c.start()
    cli, pager = Cli(c), Pager(c)
    dump, keys = pathlib.Path(c.home, "dump.jsonl"), pathlib.Path(c.home, "keys.json")
    keys.write_text(json.dumps(KEYS))
    people()
    schedules()
    local_changes()
    live_service()
    many_teams()

    step("a layer's end can be set and removed")
    cli.ok("schedule", "update", "db", "--layer-end", iso(NOW + 5 * DAY), "-y")
    check(on_call("db", 4) and not on_call("db", 5), "the layer does not end")
    cli.ok("schedule", "update", "db", "--layer-end", "none", "-y")
    check(on_call("db", 5), "the layer still ends")

    step("an error in the keys names its line, and quotes no key")
    keys.write_text('{"mon": "a",\n"global" "sesame"}')
    said = cli("import", "opsgenie", str(dump), c.home + "/yaml", "--keys", str(keys))[2]
    check("line 2: ':' expected" in said and "sesame" not in said, said)
