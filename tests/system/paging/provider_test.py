#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""`watchfire provider test` on every channel, the health checks of harness/vendors.py, `apply`, and real Apprise."""
import json
import pathlib

from harness.lib import RESPONDER, Cli, answer_to, check, step, wait_for
from harness.vendors import SECRET
from harness.pager_cluster import ADA
from harness.vendor_cluster import CHATS, VendorCluster

RECIPIENTS = dict(CHATS, sms=("+1 555 123 0100", "+15551230100"), voice=["+15551230101"] * 2, exec=["ada@home"] * 2)


def provider(expected_code, expected_text, *args):
    code, out, err = cli("--timeout", "50", "provider", *args)
    print(out + err, end="")
    check(code == expected_code and expected_text in out + err and SECRET not in out + err,
          "%s: exit code %d" % (args, code))


def health(name):
    return {row["state"].removeprefix("SOUNDING_STATE_")
            for row in c.call("ProviderService/GetProvider", name=name)["soundings"]}


with VendorCluster(probe_seconds=2) as c:
    c.start()
    cli = Cli(c)

    step("a test goes through the named provider, even if that is disabled")
    provider(0, "Telnyx SMS", "kinds")
    kinds = "ProviderService/ListProviderKinds"
    first = c.call(kinds, pageSize=5)
    check(first["kinds"] + c.call(kinds, pageToken=first["nextPageToken"])["kinds"] == c.call(kinds)["kinds"], "pages")
    for channel, (address, inbox) in RECIPIENTS.items():
        c.vendor(channel)
        provider(0, "accepted", "test", channel, "--to", address)
        check("provider %s works" % channel in c.take(inbox).text, channel)
    for channel, address in ADA.items():
        c.provider(channel, "off-" + channel, disabled=True)
        provider(0, "accepted", "test", "off-" + channel, "--to", address)
        check(c.take(address).provider in (channel, "off-" + channel), channel)
    provider(0, "accepted", "test", "discord")
    c.take("discord")

    step("bad requests are explained")
    provider(4, "does not exist", "test", "nothing")
    provider(1, "enter a recipient", "test", "sms")
    provider(1, "looks like", "test", "telegram", "--to", "@ada")
    provider(1, "secret", "create", "open", "discord", "--url", c.vendors.url + SECRET)
    provider(1, "Matrix ID", "update", "matrix", "--chat", "#ops:example.org")
    provider(1, "application", "update", "voice", "--application-id", "none")
    c.grant_role("ada", RESPONDER)
    c.init("--ca", c.made, "--add-user", "ada")
    answer = answer_to(c, c.leader(), c.user("ada"), "ProviderService/TestProvider", name="teams")
    check("permission_denied" in answer, answer)

    step("health checks pass without sending, and notice an empty account")
    wait_for("health checks", lambda: all(health(name) == {"GOOD"} for name in RECIPIENTS), 90, 0.5)
    c.vendors.credit = "0.00"
    wait_for("the empty account", lambda: "no credit" in cli.ok("provider", "probes"), 90, 0.5)

    step("a wrong secret shows the provider's answer, and nothing fails over")
    c.provider("sms", "twilio")
    for channel, (address, _) in RECIPIENTS.items():
        c.call("ProviderService/SetProviderSecret", name=channel,
               secret=c.vendors.provider(channel, channel)[1].replace(SECRET, "wrong"))
        provider(1, "exit code 75" if channel == "exec" else "The provider's answer: ",
                 "test", channel, "--to", address)
    check(json.loads(cli("provider", "test", "discord", "--json")[1])["providerMessage"] == "Invalid Webhook Token",
          "--json")
    wait_for("health checks", lambda: all(health(name) <= {"FAILING", "REFUSED"}
                                          for name in ("telegram", "discord", "matrix")), 90, 0.5)
    check(not c.unread(), "more was sent: %s" % c.unread())

    step("export and apply keep the providers")
    cli.ok("provider", "update", "matrix", "--chat", "!ops:example.org")
    cli.ok("provider", "update", "telegram", "--chat", "-1005")
    exported = pathlib.Path(c.home, "setup.yaml")
    exported.write_text(cli.ok("export"))
    for name in RECIPIENTS:
        c.call("ProviderService/DeleteProvider", name=name)
    cli.ok("apply", str(exported), "--yes")
    check("vendor: telnyx" in exported.read_text() and cli.ok("export") == exported.read_text(), exported.read_text())
