#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""An email page leaves a mail server that hangs, and waits for one that is only slow."""
import asyncio
import email
import email.policy

from aiosmtpd.controller import Controller
from harness.lib import check, step
from harness.pager_cluster import Pager
from harness import procs

SLOW_S = 11  # longer than a page waits while another provider is left


class Relay:
    """For each recipient, `before` and `after` have the seconds to wait before and after taking the text."""

    def __init__(self, name, rank):
        self.name, self.before, self.after, self.refused = name, {}, {}, set()
        server = Controller(self, "127.0.0.1", procs.free_ports(1)[0], ready_timeout=60, server_hostname="mail")
        server.start()
        c.call("ProviderService/CreateProvider", provider=dict(
            name=name, rank=rank, channel="CHANNEL_EMAIL", url="smtp://127.0.0.1:%d" % server.port,
            sender="pager@example.org"))

    async def handle_RCPT(self, server, session, envelope, address, options):
        if address in self.refused:
            return "550 5.1.1 No such mailbox"
        await asyncio.sleep(self.before.get(address, 0))
        envelope.rcpt_tos.append(address)
        return "250 OK"

    async def handle_DATA(self, server, session, envelope):
        mail = email.message_from_bytes(envelope.content, policy=email.policy.strict)
        c.world.keep(self.name, envelope.rcpt_tos[0], mail["Subject"] + "\n" + mail.get_body(["plain"]).get_content())
        await asyncio.sleep(self.after.get(envelope.rcpt_tos[0], 0))
        return "250 OK"


def page(user, *providers):
    """The person must get one unlabelled email, after attempts through these providers."""
    alert = c.page(user)
    m = c.take(user + "@example.org")
    c.nothing_else_was_sent()
    check(m.provider == providers[-1] and "may be a repeat" not in m.text, str(m))
    tried = tuple(attempt["provider"] for attempt in c.ledger(alert, "ATTEMPT"))
    check(tried == providers, str(tried))


with Pager() as c:
    c.start()
    first, second = Relay("first", 1), Relay("second", 2)
    for user in "ada", "bob", "cho":
        c.person(user, email=user + "@example.org")

    step("a mail server that has the text may confirm it slowly")
    first.after["ada@example.org"] = SLOW_S
    page("ada", "first")

    step("a slow mail server gets its time after the other provider has failed")
    first.before["bob@example.org"] = SLOW_S
    second.refused.add("bob@example.org")
    page("bob", "first", "second", "first")

    step("a mail server that hangs is tried once")
    first.before["cho@example.org"] = 3600
    page("cho", "first", "second")
