#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Updates on three nodes while a mail server hangs or a sender dies, and pages that share the mail server."""
import asyncio
import email
import email.policy

from aiosmtpd.controller import Controller
from harness.lib import Cli, check, step, wait_for
from harness.pager_cluster import Pager
from harness import procs

STAFF = ["staff%d@example.org" % i for i in range(4)]
CUSTOMER, ADA = "customer@example.org", "ada@example.org"


class Relay:
    """A mail server that hangs for some recipients, either before or after it has the message."""

    def __init__(self, name, **settings):
        self.name, self.before, self.after, self.hung = name, set(), set(), []
        server = Controller(self, "127.0.0.1", procs.free_ports(1)[0], ready_timeout=60, server_hostname="mail")
        server.start()
        c.call("ProviderService/CreateProvider", provider=dict(
            settings, name=name, channel="CHANNEL_EMAIL", url="smtp://127.0.0.1:%d" % server.port,
            sender="pager@example.org"))

    async def hang(self, to, addresses):
        if to in addresses:
            self.hung.append(to)
        while to in addresses:
            await asyncio.sleep(0.05)

    async def handle_RCPT(self, server, session, envelope, address, options):
        await self.hang(address, self.before)
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):
        mail = email.message_from_bytes(envelope.content, policy=email.policy.strict)
        c.world.keep(self.name, envelope.rcpt_tos[0], mail["Subject"] + "\n" + mail.get_body(["plain"]).get_content())
        await self.hang(envelope.rcpt_tos[0], self.after)
        return "250 OK"


def sitrep(text):
    c.call("IncidentService/PostSitrep", incidentId=incident, whatIsBroken=text, impact="a", beingDone="b", who="c")


def status(text):
    cli.ok("status", "post", incident, "issue", text, "-y")


def expect(addresses, text, provider=None, repeat=False):
    for to in addresses:
        m = c.take(to)
        check(text in m.text and provider in (None, m.provider) and ("may be a repeat" in m.text) == repeat,
              "%s got from %s: %s" % (to, m.provider, m.text))
    return m


with Pager() as c:
    c.start()
    cli = Cli(c)
    first = Relay("first", rank=1)
    c.person("ada", email=ADA)
    cli.ok("stakeholder", "create", "company", "--email", ",".join(STAFF))
    c.call("SiteService/CreateSite", site=dict(name="status", url="https://status.example.org", mailProvider="first"))
    cli.ok("subscriber", "add", CUSTOMER)
    incident = c.call("IncidentService/DeclareIncident", title="Checkout", severity=1)["incident"]["id"]
    expect(STAFF, "Checkout")

    step("one hanging recipient holds up no other, and the brief names it")
    first.before.add(STAFF[0])
    for text in "Alpha", "Bravo":
        sitrep(text)
        expect(STAFF[1:], text)
    brief = cli.ok("brief", incident)
    print(brief)
    check(STAFF[0] + " (company): sending" in brief, brief)
    first.before.clear()
    for text in "Alpha", "Bravo":
        expect(STAFF[:1], text)

    step("a page takes the provider's only slot from an update, which follows without a label")
    cli.ok("provider", "update", "first", "--max-concurrency", "1")
    first.hung.clear()
    first.before.update(STAFF)
    sitrep("Charlie")
    wait_for("the update to hang", lambda: first.hung)
    alert = c.page("ada")
    expect([ADA], "come")
    check(len(c.ledger(alert, "ATTEMPT")) == 1, "the page had to move to another server")
    first.before.clear()
    expect(STAFF, "Charlie")

    step("updates leave a hanging provider, also those that wait for its slot")
    second = Relay("second", rank=2)
    first.before.update(STAFF + [CUSTOMER])
    sitrep("Delta")
    status("Payments fail.")
    expect(STAFF, "Delta", "second")
    expect([CUSTOMER], "Payments fail.", "second")
    c.rest()

    step("what a killed leader was sending is repeated with a label")
    c.call("ProviderService/UpdateProvider", provider=dict(name="first", disabled=True), updateMask="disabled")
    second.after.update([STAFF[0], CUSTOMER])
    sitrep("Echo")
    status("Refunds fail too.")
    expect(STAFF[:1], "Echo")
    expect([CUSTOMER], "Refunds")
    c.leader().process.kill()
    second.after.clear()
    print(expect(STAFF[:1], "Echo", repeat=True).text, expect([CUSTOMER], "Refunds", repeat=True).text)
    wait_for("an empty list", lambda: "unreached" not in c.call("IncidentService/GetBrief", incidentId=incident), 60)
