#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Low-urgency alerts reach a person who has no rule for them, also without a quorum, unless the person opts out."""
import pathlib
import re

from lib import Cli, InitCluster, check, step, wait_for
from harness.pages import Pager


def fire(service, severity):
    event = dict(routing_key=f"{service:032d}", event_action="trigger", dedup_key=severity,
                 payload=dict(summary="slow", severity=severity))
    pager.post("/v2/enqueue", event, pager.connect(c.nodes[0], 60))


def opted_out():
    return pager.call("UserService/GetUser", name="quiet")["user"].get("noLowUrgencyFallback")


with InitCluster() as c:
    for node in c.nodes:
        config = pathlib.Path(node.config)
        config.write_text(config.read_text().replace("pager:\n", "pager:\n  last_gasp_seconds: 6\n"))
    c.start()
    pager, cli = Pager(c), Cli(c)
    pager.person("quiet")
    for number, user in enumerate(("ada", "bob")):
        pager.person(user)
        pager.service(number, ("quiet", 3600), (user, 3600))
        cli.ok("service", "update", f"s{number}", "--urgent-from", "error")

    step("the person turns the fallback off, and apply keeps that")
    cli.ok("export", c.home + "/export")
    for flag, expected in ("--no-low-fallback", True), ("--low-fallback", False), ("--no-low-fallback", True):
        cli.ok("user", "profile", "quiet", flag)
        check(bool(opted_out()) == expected, flag + " had no effect")
    check("Nothing to change" in cli.ok("apply", c.home + "/export") and opted_out(), "apply undid the opt-out")

    step("the preview, the receiver and the notification log agree")
    preview = cli.ok("simulate", "--service", "s0", "--severity", "warning")
    check(re.search(r"quiet +yes +step 1.*\n.* ada +step 2", preview), preview)
    fire(0, "warning")
    page = wait_for("a message to ada", lambda: pager.pages("ada"))[0]
    check(not page["urgent"], str(page))
    log = cli("page", "prove", page["alert"]["id"])[1]
    check("cannot page quiet" in log and "assigned to ada" in log, log)

    step("one server does the same alone")
    c.settle()
    for node in c.nodes[1:]:
        node.process.kill()
    fire(1, "warning")
    page = wait_for("a message to bob", lambda: pager.pages("bob"), 90)[0]
    check(page["no_quorum"] and not page["urgent"], str(page))
    check(not pager.pages("quiet"), "the person who opted out was notified")
