#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Edited and withdrawn text leaves the status page, and a mirror that never deletes files."""
import json
import pathlib

from harness.lib import Cli, Cluster, check, step, wait_for
from harness import outside

PATIENCE = 60
PATHS = "/", "/history", "/incidents/1", "/feed.atom", "/feed.rss", "/api/v2/summary.json", "/api/v2/incidents.json"


def served(text):
    return [path for path in PATHS if text in public.ask(node, path).text]


def mirrored(text):
    return [file for file in mirror.rglob("*") if file.is_file() and text.encode() in file.read_bytes()]


def components():
    return [one["status"] for one in json.loads(public.ask(node, "/api/v2/components.json").text)["components"]]


with Cluster(1) as c:
    programs, mirror = pathlib.Path(c.home, "programs"), pathlib.Path(c.home, "mirror")
    programs.mkdir(0o755)
    mirror.mkdir()
    (programs / "copy").write_text('#!/bin/sh\ncd "$1" && cut -f1 "$2" | xargs cp --parents -t %s\n' % mirror)
    (programs / "copy").chmod(0o755)
    public = outside.Outside(c, "programs: %s" % programs)
    c.start()
    cli, node = Cli(c), c.nodes[0]
    cli.ok("site", "create", "status", "https://" + outside.NAME, "--group", "Web,API", "--publish", "copy")
    incident = cli.ok("incident", "declare", "Outage", "--severity", "sev1", "--group", "Web", "-q").strip()
    cli.ok("status", "post", incident, "issue", "--title", "Acme is down", "Acme cannot log in.")
    wait_for("the post", lambda: len(served("Acme")) == len(PATHS) and mirrored("Acme"), PATIENCE)

    step("an edit gets the wording check, and replaces the text, heading and components")
    code, _, error = cli("status", "edit", incident, "1", "It will be fixed in 10 minutes.")
    check(code != 0 and "advises" in error, error)
    print(cli.ok("status", "edit", incident, "1", "Logins fail.", "--title", "Logins are down"))
    cli.ok("status", "edit", incident, "1", "--group", "API", "--operational", "Web")
    wait_for("the edit", lambda: components() == ["operational", "partial_outage"], PATIENCE)
    check(not served("Acme") and len(served("Logins")) == len(PATHS), served("Acme"))
    wait_for("the mirror", lambda: mirrored("Logins fail") and not mirrored("Acme"), PATIENCE)
    check("Logins fail." in cli.ok("status", "list", incident), "the list has the old text")

    step("an edit sets each component's state")
    cli.ok("status", "edit", incident, "1", "--degraded", "Web", "--major-outage", "API")
    wait_for("the states", lambda: components() == ["degraded_performance", "major_outage"], PATIENCE)

    step("withdrawing the only post removes the incident")
    print(cli.ok("status", "withdraw", incident, "1", "--yes"))
    wait_for("the withdrawal", lambda: not served("Logins") and not mirrored("Logins"), PATIENCE)
    check(public.ask(node, "/incidents/1").status == 404, "its page is still served")
    check(components() == ["operational"] * 2, components())
    cli.ok("status", "post", incident, "issue", "Again.")
    check(cli.ok("status", "list", incident, "-q").split() == ["2"], "the withdrawn post is listed")
    cli.ok("log", "verify")

    step("resolving says that the entry is still open, and the post that ends it gives the real times")
    code, _, error = cli("incident", "resolve", incident)
    check(code == 0 and "still shows this incident as ongoing" in error and "resolved TEXT" in error, error)
    code, _, error = cli("status", "post", incident, "resolved", "Over.", "--start", "1h ago", "--end", "2h ago")
    check(code != 0 and "is not after its start" in error, error)
    said = cli.ok("status", "post", incident, "resolved", "Over.", "--start", "3h ago", "--end", "90m ago")
    check("The outage began at" in said and "The outage ended at" in said, said)
    wait_for("the times", lambda: served("1 h 30 min (corrected)") and mirrored("1 h 30 min (corrected)"), PATIENCE)
    check("The outage began at" in cli.ok("status", "edit", incident, "3", "--start", "4h"), "the edit is not shown")
    wait_for("the correction", lambda: mirrored("for 2 h "), PATIENCE)

    step("hiding the uptime takes it off the mirror")
    check(mirrored("uptime_percent") and "API" in public.ask(node, "/uptime.csv").text, "there is no uptime")
    cli.ok("site", "update", "status", "--hide-uptime")
    wait_for("the mirror", lambda: not mirrored("uptime_percent"), PATIENCE)
    check(public.ask(node, "/uptime.csv").status == 404, "the uptime is still served")
