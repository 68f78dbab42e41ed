#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Verification codes as scripts read them, checklist waivers, and stakeholders that get no links or internal text."""
import pathlib
import re

from harness.lib import Cli, check, step
from harness.pager_cluster import Pager


def verification_codes():
    step("a verification code is the text's last word, its only digits, and a field")
    script, variables = pathlib.Path(c.world.programs, "ring"), pathlib.Path(c.world.programs, "ring.variables")
    script.write_text(script.read_text().replace(
        "\n", '\necho "$WATCHFIRE_PAGE_CONTACT_ID $WATCHFIRE_PAGE_CODE" >"$0.variables"\n', 1))
    for channel in "exec", "webhook":
        c.provider(channel, channel)
        contact = cli.ok("contact", "add", channel, "to-" + channel, "-q").strip()
        message = c.take("to-" + channel)
        code = message.text.split()[-1]
        check(code == re.sub(r"\D", "", message.text), message.text)
        if channel == "exec":
            fields = tuple(variables.read_text().split())
        else:
            fields = message.fields["contact_id"], message.fields["code"]
        check(fields == (contact, code), str(fields))
        cli.ok("contact", "verify", contact, code)

    step("a repeated code says so, and is still the last word")
    c.world.faults["twice"] = [(500, {})]
    cli.ok("contact", "add", "webhook", "twice")
    first, second = c.take("twice").text, c.take("twice").text
    check(second == "(may be a repeat) " + first, second)


def waivers():
    step("evidence for every item lets a service advance, with a warning")
    cli.ok("service", "create", "shop", "--stage", "development")
    for point in cli.ok("service", "checklist", "shop", "-q").split():
        cli.ok("service", "check", "shop", point, "--evidence", "See the wiki")
    code, _, err = cli("service", "advance", "shop")
    check(code == 0 and err.count("warning:") == 2 and "It has no runbook" in err, err)
    check(cli.ok("service", "checklist", "shop").count("waived") == 2, "the checklist hides the waivers")


def stakeholders():
    step("a stakeholder that has opted out gets no link")
    c.provider("email", "email")
    cli.ok(*"stakeholder create partner --email partner@example.org --no-links --no-internal-postmortems".split())
    cli.ok(*"stakeholder create staff --email staff@example.org --internal-postmortems".split())
    for command in ("declare", "Checkout fails"), ("confirm", "1"), ("resolve", "1"):
        cli.ok("incident", *command)
        check("/u/" in c.take("staff@example.org").text, "the staff has no link")
        check("/u/" not in c.take("partner@example.org").text, "the partner has a link")

    step("publishing names who gets the internal text")
    for part in "happened", "remedy":
        cli.ok("postmortem", part, "1", "gooseberry")
    for flags in ["--dry-run"], []:
        out = cli.ok("postmortem", "publish", "1", *flags)
        check(re.search(r"internal text .* sent to:\n  staff@.*\n.*turned off for:\n  partner@", out), out)
    check("gooseberry" in c.take("staff@example.org").text, "the post-mortem was not sent")

    step("after the opt-in, the partner's next email is the next publication")
    cli.ok("stakeholder", "update", "partner", "--links", "--internal-postmortems")
    cli.ok("postmortem", "remedy", "1", "quince")
    cli.ok("postmortem", "publish", "1", "--notify", "always")
    for address in "partner@example.org", "staff@example.org":
        check("quince" in c.take(address).text, address + " got an extra email")


with Pager() as c:
    c.start()
    cli = Cli(c)
    verification_codes()
    waivers()
    stakeholders()
print("ok")
