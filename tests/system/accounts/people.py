#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Invitations, emailed login links and offboarding through the CLI, on three real nodes."""
import json
import pathlib
import re

from harness.lib import Cli, check, step
from harness.browser import Browser
from harness.pager_cluster import PUBLIC, Pager


def emailed_link():
    return re.search(r"https://([^/\s]+)(/login/link/\S+)", c.take("dana@example.org").text)


def request_link(email, **headers):
    return Browser(c, c.nodes[0]).page("/login/email", dict(email=email), **headers)


def joining():
    step("without an email provider, only printed invitations work")
    check("Email me" not in Browser(c, c.nodes[0]).page("/login").text, "the form is offered")
    check("not available" in request_link("dana@example.org").text, "a link is promised")
    check("email provider" in cli("user", "invite", "dana", "--email", "dana@example.org")[2], "an email is promised")
    for user in ("dana", "blake", "chris"):
        check("/login/link/" in cli.ok("user", "invite", user), "no link")

    step("an invitation goes to those who have proposals; the disk does not have its secret")
    c.provider("email", "email")
    cli.ok("user", "email", "dana", "dana@example.org")
    cli.ok("user", "propose", "dana", "--contact", "sms +15551230100 high,high 5m")
    check(cli.ok("user", "invite", "--pending").count("\n") == 1, "others were invited")
    path = emailed_link()[2]
    stored = b"".join(f.read_bytes() for f in pathlib.Path(c.nodes[0].data).glob("*.db*"))
    check(re.search(r"link/([\w-]+)", path)[1].encode() not in stored, "the secret is stored")
    answer = Browser(c, c.nodes[1]).page(path, {})
    check(int(re.search(r"Max-Age=(\d+)", answer.headers["set-cookie"])[1]) > 365 * 86400, "the cookie expires early")
    token = cli.ok("token", "create", "t", "--owner", "dana", "-q").strip()
    check("high 5m" in cli.ok("--token", token, "user", "confirm", "--contact", "sms +15551230100"), "rules are lost")
    check("dana@example.org" in cli.ok("user", "status"), "the address is not listed")


def login_by_email():
    step("the form reveals no accounts, ignores the Host header, and is rate limited")
    c.settle()
    known = request_link("dana@example.org", host="other.invalid", origin="https://other.invalid")
    unknown = request_link("nobody@example.org")
    check((known.status, known.text.replace("dana@", "nobody@")) == (200, unknown.text) and unknown.status == 200,
          "the responses differ")
    check("https://" + emailed_link()[1] == PUBLIC, "the client chose the link's host")
    check(request_link("dana@example.org", origin="https://other.invalid").status == 403, "another site can ask")
    for wrong in ("", "dana", b"\xff@example.org", "a" * 300 + "@example.org"):
        check(request_link(wrong).status == 400, "accepted: %r" % wrong)
    check(any(request_link("nobody@example.org").status == 429 for _ in range(200)), "there is no limit")


def leaving():
    step("the successor gets exactly the leaver's shifts, overrides and follow-up work")
    cli.ok("schedule", "create", "ops", "-z", "UTC", "-u", "blake,chris,root", "--every", "day",
           "--start", "2024-01-01T09:00")
    cli.ok("oncall", "override", "ops", "blake", "-i", "chris", "--from", "1d", "--until", "5d")
    cli.ok("oncall", "override", "ops", "root", "-i", "blake", "--from", "6d", "--until", "10d")
    cli.ok("incident", "declare", "Checkout fails", "--severity", "sev1")
    c.call("IncidentService/ChangeIncidentState", incidentId="INC-1", to="INCIDENT_STATE_RESOLVED")
    c.call("PostmortemService/UpdatePostmortem", postmortem=dict(incidentId="INC-1", owner="blake"))
    cli.ok("action", "add", "1", "Add an alert", "--owner", "blake", "--by", "14d")
    preview = cli.ok("user", "remove", "blake", "--successor", "dana", "--dry-run")
    check(all(kind in preview for kind in ("schedule", "override", "action item", "post-mortem")), preview)
    check("cannot be paged" in cli("user", "remove", "blake", "--successor", "dana")[2], "no warning")
    check(cli("user", "remove", "blake", "--successor", "", "-y")[0] != 0, "an empty successor revokes")
    done = json.loads(cli.ok("user", "remove", "blake", "--successor", "dana", "-y", "--json"))
    impact = {each["user"]: each for each in done["shiftReport"]["schedules"][0]["users"]}
    check(set(impact) == {"blake", "dana"} and impact["blake"]["lost"] == impact["dana"]["gained"], str(impact))
    check(not done.get("left") and not done.get("orphans"), str(done))


with Pager() as c:
    c.start()
    cli = Cli(c)
    joining()
    login_by_email()
    leaving()
