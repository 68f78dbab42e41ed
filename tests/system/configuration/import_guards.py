#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A dump opens no existing account to another person, and leaves no live service without people."""
import json
import pathlib

from harness.lib import Cli, Cluster, check, step
from harness.old_history import Opsgenie
from harness.pages import Pager


def write(answers):
    pathlib.Path(dump).write_text("\n".join(json.dumps({"path": path, "answer": answer})
                                            for path, answer in answers.items()))


def emails(*names):
    found = {one["user"]["name"]: one.get("email") for one in pager.all("AccountService/ListAccounts", "accounts")}
    return [found[name] for name in names]


def namesake():
    step("an account that only has the same ID gets no login email")
    cli.ok("user", "set", "bob", "responder", "--display", "Bob Other")
    cli.ok("user", "set", "cyd", "responder", "--display", "Cyd Berg")
    for _ in range(2):
        cli.ok("import", "apply", "opsgenie", dump, "-y")
        check(emails("bob", "cyd") == [None, "cyd@example.org"], str(emails("bob", "cyd")))


def imported_files():
    step("imported files set no login email of an account that is in use")
    folder = pathlib.Path(c.home, "yaml")
    cli.ok("user", "set", "ann", "admin")
    cli.ok("user", "set", "bob", "responder")
    pager.call("AccountService/SetLoginEmail", user="bob", email="bob@example.net")
    pager.person("cyd")
    cli.ok("import", "opsgenie", dump, str(folder))
    for _ in range(2):
        said = cli.ok("apply", str(folder), "-y")
        found = emails("ann", "bob", "cyd", "dee")
        check(found == [None, "bob@example.net", None, "dee@example.org"], str(found))
        check(said.count("does not get the imported login email") == 3, said)
    (folder / "not-carried-over.txt").unlink()
    cli.ok("apply", str(folder), "-y")
    check(emails("bob") == ["bob@example.org"], "other files cannot set a login email")


def emptied():
    step("emptying the old pager does not empty a live service's policy, schedule or team")
    cli.ok("import", "apply", "opsgenie", dump, "-y")
    cli.ok("service", "live", "db", "-y")
    old.escalations |= {"db": [], "night": []}
    answers = old.configuration()
    answers["/v2/schedules"]["data"][1]["rotations"] = []
    answers["/v2/teams/team-db"]["data"]["members"] = []
    write(answers)
    said = cli.ok("import", "apply", "opsgenie", dump, "-y")
    for kind in "policy", "schedule", "team":
        check(f"~ {kind} db" not in said, said)
    check("policy/db differs, but its service is live" in said and "~ policy night" in said, said)


def unreadable():
    step("a gap in the dump changes no live service's policy, and a rename deletes no route to it")
    cli.ok("import", "apply", "opsgenie", dump, "-y")
    cli.ok("service", "live", "app", "-y")
    old.team_names["app"] = "Shop"
    write({path: answer for path, answer in old.configuration().items() if "teams/team-db" not in path})
    said = cli.ok("import", "apply", "opsgenie", dump, "-y")
    check("policy/app differs, but its service is live" in said, said)
    said = cli.ok("simulate", "--service", "inbox", "--label", "responder=App", "--json")
    check("goes to App" in said or "policy night in App" in said, said)  # by the time of day


for case in namesake, imported_files, emptied, unreadable:
    with Cluster(1) as c, Opsgenie() as old:
        c.start()
        cli, pager, dump = Cli(c), Pager(c), c.home + "/dump.jsonl"
        write(old.configuration())
        case()
