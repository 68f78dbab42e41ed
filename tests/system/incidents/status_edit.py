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
    cli.ok("status", "edit", incident, "1", "--group", "API")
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
