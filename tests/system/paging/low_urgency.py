#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Low-urgency alerts reach a person who has no rule for them, also without a quorum, unless the person opts out."""
import pathlib
import re

from harness.lib import Cli, InitCluster, check, step, wait_for
from harness.pages import Pager, Phones


def fire(service, severity):
    event = dict(routing_key=f"{service:032d}", event_action="trigger", dedup_key=severity,
                 payload=dict(summary="slow", severity=severity))
    pager.post("/v2/enqueue", event, pager.connect(c.nodes[0], 60))


def pushed(user, words):
    return [m for m in push.arrived if m["topic"] == user and re.search(words, m["title"] + m["message"])]


def add_person(user):
    """Their webhook is older than their push, but is no fallback."""
    pager.person(user)
    contact = cli.ok("contact", "add", "ntfy", user, "--user", user, "-q").strip()
    message = wait_for("the code", lambda: pushed(user, r"code is \d{6}"))[0]
    cli.ok("contact", "verify", contact, re.search(r"code is (\d{6})", str(message))[1])


def opted_out():
    return pager.call("UserService/GetUser", name="quiet")["user"].get("noLowUrgencyFallback")


with InitCluster() as c:
    for node in c.nodes:
        config = pathlib.Path(node.config)
        config.write_text(config.read_text().replace("pager:\n", "pager:\n  last_gasp_seconds: 6\n"))
    c.start()
    pager, cli = Pager(c), Cli(c)
    push = Phones("127.0.0.1")
    cli.ok("provider", "create", "push", "ntfy", "--url", "http://%s:%d" % push.server_address)
    add_person("quiet")
    for number, user in enumerate(("ada", "bob")):
        add_person(user)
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
    page = wait_for("a message to ada", lambda: pushed("ada", "slow"))[0]
    check(page["priority"] <= 3, str(page))
    log = cli("page", "prove", "ALT-1")[1]
    check("cannot page quiet" in log and "assigned to ada" in log, log)

    step("one server does the same alone")
    c.settle()
    for node in c.nodes[1:]:
        node.process.kill()
    fire(1, "warning")
    page = wait_for("a message to bob", lambda: pushed("bob", "slow"), 90)[0]
    check("no quorum" in str(page) and page["priority"] <= 3, str(page))
    check(not pushed("quiet", "slow"), "the person who opted out was notified")
    check(not pager.pages(), "a webhook was used as a fallback")
