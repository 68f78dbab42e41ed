#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A mailbox and an email provider at a mock of Microsoft 365: throttling, backlogs, refused logins, rotated tokens."""
import pathlib

from harness.lib import Cli, InitCluster, check, step, wait_for
from harness import certs, microsoft365
from harness.pages import Pager

SECRET = microsoft365.CLIENT_SECRET + " " + microsoft365.REFRESH_TOKEN


def wait(what, condition):
    return wait_for(what, condition, 90, 0.2)


def health(name):
    return str(pager.call("MailboxService/GetMailbox", name=name)["mailbox"]["condition"])


def oauth_flags(server):
    return "--account", "a@example.com", "--oauth-token-url", server.oauth.url, "--oauth-client-id", "pager"


def mailbox(name, service):
    server = microsoft365.Imap(*certificate)
    cli.ok("mailbox", "create", name, server.url, "--service", service, "--every", "1s", "--sender", "@example.com",
           "--dedup-from", ": (.*)", "--resolve-if", "^OK", *oauth_flags(server))
    pager.call("MailboxService/SetMailboxSecret", name=name, secret=SECRET)
    wait("the first poll", lambda: "HEALTHY" in health(name))
    return server


def email(subject, sender="ups@example.com", header="X-Mailer: UPS"):
    return f"From: {sender}\r\nSubject: {subject}\r\n{header}\r\n\r\nText\r\n"


def alerts():
    return sorted(a["signal"]["summary"] for a in pager.all("AlertService/ListAlerts", "alerts"))


def send_email(address):
    cli.ok("contact", "add", "email", address, "--user", "user0")
    wait("the email to " + address, lambda: address in str(smtp.emails))


def test_throttling():
    step("refused downloads lose no email, and the backlog gives one page")
    imap.refusal = "NO " + microsoft365.THROTTLED
    imap.emails += [email("Offer", "x@other.test"), email("DOWN: pump"),
                    email("DOWN: mains", header="Message-ID: <1@ups>"),
                    email("Re: DOWN: mains", "bo@example.com", "In-Reply-To: <1@ups>"),
                    email("Away", "cy@example.com", "Auto-Submitted: auto-replied"),
                    email("On battery"), email("On battery", "ups2@example.com"), email("OK: pump")]
    wait("throttled polls", lambda: imap.refused > 6 and "throttling" in health("ups"))
    print(cli.ok("mailbox", "list"))
    imap.refusal, imap.refused = "NO FETCH failed.", 0
    wait("refused polls", lambda: imap.refused > 9)
    imap.refusal = None
    page = wait("a page", pager.pages)[0]
    check(alerts() == ["DOWN: mains", "DOWN: pump", "On battery", "On battery"], str(alerts()))
    check("mains" in page["title"] and page["alerts"] == 3, str(page))
    print(cli.ok("alert", "show", page["alert"]["id"]))


def test_refused_logins():
    step("all servers together try a refused login less often than one server polls")
    locked = mailbox("locked", "s0")
    locked.locked, locked.logins = True, 0
    wait("the failure", lambda: "refused the OAuth2 login" in health("locked"))
    imap.logins = 0
    wait("polls of the other mailbox", lambda: imap.logins >= 16)
    check(locked.logins < imap.logins, f"{locked.logins} refused logins")
    locked.locked = False
    pager.call("MailboxService/SetMailboxSecret", name="locked", secret=SECRET)
    wait("the recovery", lambda: "HEALTHY" in health("locked"))
    check(len(imap.oauth.tokens) <= len(c.nodes), "a rotation has emptied the cache of access tokens")


def test_rotation():
    step("rotated refresh tokens outlast a crash of all servers, and reach the other servers")
    for node in c.nodes:
        node.process.kill()
    imap.oauth.pass_90_days()
    smtp.oauth.pass_90_days()
    for node in c.nodes:
        c.start_node(node)
    imap.emails.append(email("DOWN: fan"))
    wait("the next email", lambda: "DOWN: fan" in alerts())
    cli.ok("provider", "update", "mail", "--region", c.nodes[1].region)
    send_email("third@example.com")


def test_no_quorum():
    step("a server without a quorum also applies a poll whole")
    cli.ok("mailbox", "update", "ups", "--service", "s1")
    c.settle()
    for node in c.nodes[1:]:
        node.process.kill()
    imap.emails += [email("DOWN: door"), email("DOWN: roof"), email("OK: door")]
    page = wait("a page", lambda: pager.pages("user1"))[0]
    check(page["no_quorum"] and "roof" in page["title"] and "door" not in str(page), str(page))


with InitCluster() as c:
    authority = certs.Authority(c.home + "/mail-ca")
    certificate = authority.issue("mail")
    for config in (pathlib.Path(node.config) for node in c.nodes):
        config.write_text(config.read_text().replace(
            "pager:\n", f"pager:\n  last_gasp_seconds: 6\n  provider_ca: {authority.ca}\n"))
    c.start()
    pager, cli, smtp = Pager(c), Cli(c), microsoft365.Smtp(*certificate)
    for number in range(2):
        pager.person(f"user{number}")
        pager.service(number, (f"user{number}", 3600))
    cli.ok("provider", "create", "mail", "email", "--url", smtp.url, "--sender", "a@example.com", "--unprobed",
           "--region", c.nodes[0].region, *oauth_flags(smtp))
    pager.call("ProviderService/SetProviderSecret", name="mail", secret=SECRET)
    send_email("first@example.com")
    imap = mailbox("ups", "s0")
    test_throttling()
    send_email("second@example.com")
    check(len(smtp.oauth.tokens) == 1, "a rotation has emptied the cache of access tokens")
    test_refused_logins()
    test_rotation()
    test_no_quorum()
