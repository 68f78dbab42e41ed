#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""`apply --prune` offboards users, and its guard holds many leavers until an admin confirms.

Files that still name a leaver apply, and an offboarding can be undone.
"""
import json
import pathlib
import re

from harness.lib import Cli, check, rpc, step
from harness.browser import Browser
from harness.pager_cluster import Pager
from harness.scim_clients import OktaCustomApp

PEOPLE = ["ann", "bo", "cy", "dee", "wes"]


def files(people, members=None):
    users = [dict(name=name, display_name=name.title() + " K.") for name in people]
    team = dict(name="pay", manager="ann", members=members or people)
    path = pathlib.Path(c.home) / "pager.yaml"
    path.write_text(json.dumps(dict(users=users, teams=[team])))
    return str(path)


def drift(path):
    return cli("apply", path, "--prune", "--dry-run", "--exit-code")


def has_access(user):
    return cli("--token", tokens[user], "alert", "list")[0] == 0


def one_leaves():
    step("a user whom no apply has listed is left alone, and an apply without changes lists users")
    cli.ok("apply", files(PEOPLE[:4]), "--prune", "-y")
    check(has_access("wes"), "an unlisted user was pruned")
    check("Nothing to change" in cli.ok("apply", files(PEOPLE, PEOPLE[:4]), "-y"), "listing a user is a change")
    cli.ok("apply", files(PEOPLE), "-y")

    step("the dry run and the drift check name the leaver and the successor")
    cli.ok("schedule", "create", "ops", "-z", "UTC", "-u", "wes", "--every", "day", "--start", "2024-01-01T09:00")
    cli.ok("policy", "create", "ops", "--step", "schedule:ops 5m")
    cli.ok("service", "create", "db", "--policy", "ops")
    alert = cli.ok("alert", "trigger", "db", "Disk full", "-q").strip()
    cli.ok("--token", tokens["wes"], "ack", alert)
    code, out, _ = drift(files(PEOPLE[:4], PEOPLE))
    check("team pay still names wes" in out, out)
    code, out, _ = drift(files(PEOPLE[:4]))
    check(code != 0 and "- user wes" in out and re.search(r"schedule +ops -> ann", out), out)
    check("Disk full -> ann" in out, "the preview does not name whom his alert pages: " + out)
    cli.ok("apply", files(PEOPLE[:4]), "-y")
    check(has_access("wes"), "the user was removed without --prune")

    step("--prune offboards him, although an earlier apply has taken him out of the team")
    cli.ok("apply", files(PEOPLE[:4]), "--prune", "-y")
    check(not has_access("wes") and drift(files(PEOPLE[:4]))[0] == 0, "wes is still there")
    check("ann" in cli.ok("schedule", "show", "ops"), "the team's owner has no shifts")
    check("Disk full" in c.take("+15551230101").text, "his alert did not page the successor")
    cli.ok("alert", "resolve", "-y", alert)

    step("a namesake is refused, and he can come back")
    code, _, err = cli("user", "invite", "wes", "--display-name", "Wes Other")
    check(code != 0 and "wes2" in err, err)
    cli.ok("apply", files(PEOPLE), "-y")
    check(not has_access("wes"), "his old token works")


def many_leave():
    step("three leavers within an hour lose access, but get and answer pages")
    c.person("bo", sms="+15551230100")
    c.call("PolicyService/CreatePolicy", policy=dict(name="web", steps=[dict(users=["bo"])]))
    stream = c.client(c.nodes[1], token=tokens["bo"]).stream("/watchfire.v1.LogService/WatchEvents", b"", 60)
    next(stream)
    code, _, err = cli("apply", files(["ann", "wes"]), "--prune", "-y")
    try:
        list(stream)
        check(False, "the stream has ended without an error")
    except rpc.Error as error:
        check(error.code() == rpc.Code.UNAUTHENTICATED and "deactivated" in error.details(), error.details())
    check(code == 0 and "confirm-deactivation" in err, err)
    listed = cli.ok("user", "list")
    check(len(re.findall("held", listed, re.I)) == 3 and not has_access("bo"), listed)
    check(drift(files(["ann", "wes"]))[0] != 0, "the drift check misses held users")
    c.page("bo")
    link = re.search(r"/a/[\w-]+", c.take("+15551230100").text)[0]
    check(Browser(c, c.nodes[0]).page(link).status == 200, "the page's link is refused")

    step("the files and an admin reactivate, and an admin confirms")
    check("user cy, reactivated" in cli.ok("apply", files(["ann", "cy", "wes"]), "-y"), "no reactivation is shown")
    cli.ok("user", "reactivate", "dee")
    check(has_access("cy") and has_access("dee"), "access is not back")
    preview = cli.ok("user", "confirm-deactivation", "--all", "--dry-run")
    check(re.search(r"policy +web -> ann", preview), preview)
    check(cli("user", "confirm-deactivation", "cy", "-y")[0] != 0, "an active user was confirmed")
    cli.ok("user", "confirm-deactivation", "--all", "-y")
    c.settle()
    check(Browser(c, c.nodes[0]).page(link).status != 200, "the page's link still works")
    cli.ok("user", "erase", "bo", "-y")
    check(cli("user", "set", "bo", "responder")[0] != 0, "anybody gets an erased user's name")
    cli.ok("user", "set", "bo", "responder", "--returning")

    step("the display name or the login email address shows that it is the same person")
    cli.ok("user", "remove", "dee", "--successor", "ann", "-y")
    cli.ok("user", "set", "dee", "responder", "--display-name", "Dee K.", "--dry-run")
    cli.ok("user", "set", "dee", "responder", "--display-name", "Dee K.")
    cli.ok("user", "email", "wes", "wes@example.org")
    cli.ok("user", "remove", "wes", "--successor", "ann", "-y")
    cli.ok("user", "invite", "wes", "--email", "wes@example.org", "--print")


def named_in_files():
    def setup(rotation, more=()):
        layer = dict(users=rotation, unit="week", first_handover="2024-01-01T09:00")
        path = pathlib.Path(c.home) / "named.yaml"
        path.write_text(json.dumps(dict(
            users=[dict(name=name) for name in ("eve", "fay", "gus", "hal")],
            teams=[dict(name="cms", manager="fay", members=["eve", "fay"])],
            schedules=[dict(name=name, time_zone="UTC", manager="eve", layers=[layer]) for name in ("cms", *more)],
            policies=[dict(name="cms", steps=[dict(users=["eve"]), dict(users=["eve", "gus"])])])))
        return str(path)

    def stored(noun, name):
        return json.loads(cli.ok(noun, "show", name, "--json"))[noun]

    step("files that still name a leaver are no drift, and do not bring her back")
    cli.ok("apply", setup(["eve", "fay", "gus"]), "-y")
    c.person("eve", sms="+15551230102")
    token = cli.ok("token", "create", "t", "--owner", "eve", "-q").strip()
    cli.ok("user", "remove", "eve", "--successor", "fay", "--shifts-to", "gus", "-y")
    print(out := cli.ok("apply", setup(["eve", "fay", "gus"]), "--dry-run", "--exit-code"))
    out = " ".join(out.split())
    check("user eve stays removed" in out
          and "schedule cms still names eve, who has left. gus takes their place" in out, out)

    step("an edit of her rotation, and a new schedule, apply with her successors")
    cli.ok("apply", setup(["hal", "eve", "fay", "gus"], ["new"]), "-y")
    for name in ("cms", "new"):
        schedule = stored("schedule", name)
        check((schedule["layers"][0]["users"], schedule["manager"]) == (["hal", "gus", "fay", "gus"], "fay"), schedule)
    check(cli("user", "show", "eve")[0] != 0, "the files have created her again")

    step("an admin undoes the offboarding: she is paged again, but her token stays revoked")
    print(listed := cli.ok("user", "offboarded"))
    check(re.search(r"eve +responder", listed), listed)
    print(preview := cli.ok("user", "restore", "eve", "--dry-run"))
    check(re.search(r"contact method +SMS", preview) and re.search(r"schedule +cms", preview), preview)
    print(cli.ok("user", "restore", "eve", "-y"))
    check(stored("schedule", "cms")["layers"][0]["users"] == ["hal", "eve", "fay", "gus"],
          "she has not got her turn back")
    check([step["users"] for step in stored("policy", "cms")["steps"]] == [["eve"], ["eve", "gus"]], "nor her steps")
    check(cli("--token", token, "alert", "list")[0] != 0, "her old token works")
    c.page("eve")
    c.take("+15551230102")
    code, _, err = cli("user", "restore", "eve", "-y")
    check(code != 0 and "no offboarding that can be undone" in err, err)


def shown_on_call():
    step("every list of who is on call says that a deactivated user is not paged")
    c.person("ivy", sms="+15551230103")
    cli.ok("user", "email", "ivy", "ivy@example.org")
    cli.ok("schedule", "create", "solo", "-z", "UTC", "-u", "ivy", "--every", "day", "--start", "2024-01-01T09:00")
    token = json.loads(cli.ok("scim", "token", "--yes", "--json"))["secret"]
    scim = OktaCustomApp(c, token)
    scim.set_active(ivy := scim.assign("ivy@example.org", "Ivy Lane"), False)
    for command in (("oncall", "now", "solo"), ("schedule", "shifts", "solo"), ("oncall", "handoff", "solo"),
                    ("oncall", "timeline", "solo")):
        print(out := cli.ok(*command))
        check(re.search("(?i)deactivated|cannot be paged", out), out)
    scim.set_active(ivy, True)


with Pager() as c:
    c.start()
    cli = Cli(c)
    tokens = {}
    for person in PEOPLE:
        cli.ok("user", "set", person, "responder", "--display-name", person.title() + " K.")
        tokens[person] = cli.ok("token", "create", "t", "--owner", person, "-q").strip()
    c.provider("sms", "sms")
    c.person("ann", sms="+15551230101")
    shown_on_call()
    one_leaves()
    many_leave()
    named_in_files()
