#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Emails in a real Dovecot become alerts: once each, through failures of Dovecot, the polling server and the quorum."""
import contextlib
import pathlib
import shutil
import socketserver
import ssl
import sys
import threading

from harness.lib import Cli, InitCluster, check, step, wait_for
from harness import certs, dovecot
from harness.pages import Pager

PATIENCE_S = 90
FOLDER, ENCODED_FOLDER = 'Störungen & "mehr"', r'"St&APY-rungen &- \"mehr\""'


def health(name: str) -> dict:
    return pager.call("MailboxService/GetMailbox", name=name)["mailbox"]["condition"]


def wait_for_state(name: str, state: str, failure: str = "") -> None:
    def reached() -> bool:
        now = health(name)
        return now["state"] == "MAILBOX_STATE_" + state and failure in now.get("failure", "")
    try:
        wait_for(f"{name} to be {state} {failure}", reached, PATIENCE_S, 0.2)
    finally:
        print(" ", name, health(name))


def alerts(summary: str) -> list[dict]:
    return [a for a in pager.all("AlertService/ListAlerts", "alerts") if a["signal"]["summary"].startswith(summary)]


def wait_for_alert(summary: str, state: str = "TRIGGERED") -> dict:
    return wait_for(f"{summary} to be {state}",
                    lambda: [a for a in alerts(summary) if a["state"] == "ALERT_STATE_" + state], PATIENCE_S, 0.2)[0]


def wait_for_page(words: str) -> dict:
    return wait_for("a page about " + words, lambda: [p for p in pager.pages() if words in p["title"]], PATIENCE_S)[0]


def set_secret(name: str, secret: str) -> None:
    pager.call("MailboxService/SetMailboxSecret", name=name, secret=secret)


def check_count(name: str, expected: int) -> None:
    check(int(health(name)["received"]) == expected, f"expected {expected} emails: {health(name)}")


def test_setup() -> None:
    step("a new mailbox says what is wrong, and skips old emails")
    mail.deliver("Old: last month", age=30 * 86400)
    mail.deliver("Old: an hour ago", age=3600)
    cli.ok("mailbox", "create", "ups", mail.url, "--account", "alerts", "--service", "s0", "--every", "1s",
           "--sender", "@example.com", "--dedup-from", r"(ups-\d+)", "--resolve-if", "^OK", "--label", "env=prod")
    mail.deliver("=?UTF-8?Q?St=C3=B6rung?= ups-1", body="Content-Type: text/html\n\n<p>On <b>battery</b></p>")
    check("MAILBOX_NO_SECRET" in cli("doctor", "--json")[1], "the doctor misses the missing secret")
    set_secret("ups", "wrong")
    wait_for_state("ups", "FAILING", "refused the login")
    check("MAILBOX_UNREADABLE" in cli("doctor", "--json")[1], "the doctor misses the failure")
    print(cli.ok("mailbox", "list"))
    set_secret("ups", dovecot.PASSWORD)
    wait_for_page("Störung ups-1")
    signal = pager.call("AlertService/GetAlert", alertId=alerts("Störung")[0]["id"])["alert"]["signal"]
    labels = {label["name"]: label["value"] for label in signal["labels"]}
    check(labels == {"mailbox": "ups", "env": "prod", "from": "ups@example.com"}, str(labels))
    check(signal["details"] == "On battery" and not alerts("Old"), str(signal))

    step("recoveries resolve, other senders are ignored, and large or read emails count")
    mail.deliver("Spam", sender='"<ups@example.com>" <ups@notexample.com>')
    mail.deliver("OK: ups-1")
    mail.deliver("Large", body="\n" + "wf OK {5}\n" * 200000, flags=r"\Seen")
    wait_for_alert("Large")
    wait_for_alert("Störung", "RESOLVED")
    check(health("ups")["ignored"] == "1" and not alerts("Spam"), str(health("ups")))
    with mail.client() as imap:
        imap.select(readonly=True)
        check(len(imap.search(None, "UNSEEN")[1][0].split()) == 5, "polling has marked or deleted emails")
    print(cli.ok("mailbox", "show", "ups"))


def test_parser_failures() -> None:
    step("a body that is too slow to parse hides neither the sender nor the subject")
    with mail.client("alerts") as imap:
        imap.create("slow")
    cli.ok("mailbox", "create", "slow", mail.url, "--account", "alerts", "--service", "s5", "--every", "1s",
           "--sender", "@example.com", "--folder", "slow")
    set_secret("slow", dovecot.PASSWORD)
    body = "Content-Type: text/html\n\n" + "".join(f"<b a b c d e f g h i j z={i}>" for i in range(7800))
    mail.deliver("Offer", body=body, sender="x@other.test", folder="slow")
    mail.deliver("Heavy", body=body, folder="slow")
    wait_for_alert("Heavy")
    check(not alerts("Offer") and not alerts("An email could not be parsed"), "an ignored sender opened an alert")

    step("an email pages while the parser process does not work")
    parser.unlink()
    parser.symlink_to("/bin/false")
    cli.ok("mailbox", "update", "slow", "--service", "s6")
    mail.deliver("Newsletter", sender="x@other.test", folder="slow")
    mail.deliver("Unparsed", folder="slow")
    wait_for_page("An email could not be parsed")
    check("Newsletter" not in str(alerts("An email could not be parsed")), "an ignored sender opened an alert")
    parser.unlink()
    parser.symlink_to(cli.argv[0])
    cli.ok("mailbox", "delete", "slow", "-y")


def test_oauth() -> None:
    step("apply creates a mailbox with OAuth2 and STARTTLS")
    file = pathlib.Path(c.home, "mailboxes.yaml")
    file.write_text(f"mailboxes:\n  - {{name: cloud, service: s1, url: '{mail.starttls_url}', account: oauth, "
                    f"folder: '{FOLDER}', every: 1s, oauth_token_url: '{mail.token_url}', oauth_client_id: pager}}\n")
    cli.ok("apply", "-y", str(file))
    set_secret("cloud", dovecot.CLIENT_SECRET + " revoked")
    wait_for_state("cloud", "FAILING", "invalid_grant")
    set_secret("cloud", dovecot.CLIENT_SECRET + " " + dovecot.REFRESH_TOKEN)
    wait_for_state("cloud", "FAILING", "folder cannot be opened")
    with mail.client("oauth") as imap:
        imap.create(ENCODED_FOLDER)
    wait_for_state("cloud", "HEALTHY")
    mail.tokens.clear()
    mail.deliver("With a new token", user="oauth", folder=ENCODED_FOLDER)
    wait_for_page("With a new token")
    cli.ok("export", c.home + "/export")
    check("Nothing to change" in cli.ok("apply", c.home + "/export"), "export and apply disagree")
    file.write_text(file.read_text().replace("imap://127.0.0.1", "imap://localhost"))
    check("deletes a mailbox's secret" in "".join(cli("apply", "-y", str(file))[1:]), "apply did not warn")
    wait_for_state("cloud", "NO_SECRET")
    set_secret("cloud", dovecot.CLIENT_SECRET)


def test_mail_server_outage() -> None:
    step("an unreadable mailbox pages, and nothing logs in without TLS")
    cli.ok("mailbox", "update", "ups", "--grace", "1s", "--service", "s2")
    with mail.client() as imap:
        validity = imap.status("INBOX", "(UIDVALIDITY)")
    mail.stop()
    mail.start(tls="no")
    wait_for_page("Mailbox ups cannot be read")
    wait_for_state("cloud", "FAILING", "no STARTTLS")

    step("the server returns with new UIDs and another OAuth2 mechanism")
    mail.stop()
    mail.renumber()
    (mail.home / "mail/alerts/new/9999999999.outage").write_text("From: a@example.com\nSubject: In the outage\n\n.\n")
    mail.start(mechanisms="plain oauthbearer")
    with mail.client() as imap:
        check(validity != imap.status("INBOX", "(UIDVALIDITY)"), "Dovecot has kept its UIDs")
    wait_for_alert("Mailbox ups cannot be read", "RESOLVED")
    wait_for_alert("In the outage")
    wait_for_state("cloud", "HEALTHY")
    check_count("ups", 4)
    check_count("cloud", 1)
    cli.ok("mailbox", "update", "ups", "--grace", "default")


class FaultyServer(socketserver.BaseRequestHandler):
    """Unlike Dovecot, it has no SASL, and cannot return its first email."""
    ANSWERS = {
        "CAPABILITY": "* CAPABILITY IMAP4rev1\r\n", "LOGIN a b": "", "LOGOUT": "* BYE\r\n",
        "EXAMINE": "* 2 EXISTS\r\n* OK [UIDVALIDITY 1]\r\n", "FETCH *": "* 2 FETCH (UID 2)\r\n",
        "UID SEARCH": "* SEARCH 1 2\r\n", "(INTERNALDATE)": "* 2 FETCH (UID 2)\r\n* 1 FETCH (UID 1)\r\n",
        "UID FETCH 2 ": "* 2 FETCH (BODY[]<0> {19}\r\nSubject: Second\r\n\r\n UID 2)\r\n"}

    def handle(self) -> None:
        with contextlib.suppress(OSError), self.server.tls.wrap_socket(self.request, server_side=True) as peer:
            peer.sendall(b"* OK\r\n")
            for line in peer.makefile():
                found = [answer for command, answer in self.ANSWERS.items() if command in line]
                peer.sendall(f"{''.join(found)}{line.split()[0]} {'OK' if found else 'NO'} done\r\n".encode())


def test_faulty_server() -> None:
    step("a follower polls a server that the leader does not trust, and a damaged email blocks nothing")
    authority, follower = certs.Authority(c.home + "/other-ca"), c.others(c.leader())[0]
    with open(follower.config + ".ca", "a") as trusted:
        trusted.write(pathlib.Path(authority.ca).read_text())
    server = socketserver.ThreadingTCPServer(("127.0.0.1", 0), FaultyServer)
    server.daemon_threads, server.tls = True, ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    server.tls.load_cert_chain(*authority.issue("mail"))
    threading.Thread(target=server.serve_forever, daemon=True).start()
    cli.ok("mailbox", "create", "faulty", "imaps://%s:%d" % server.server_address, "--account", "a",
           "--service", "s0", "--every", "1s")
    set_secret("faulty", "b")
    wait_for_state("faulty", "HEALTHY")
    check(health("faulty")["node"] == follower.name, "a server has accepted an untrusted certificate")
    check(alerts("An email could not be downloaded") and alerts("Second"), "an email is lost")
    cli.ok("mailbox", "delete", "faulty", "-y")


def test_poller_dies() -> None:
    step("the polling server dies in a backlog")
    poller = c.leader()
    wait_for("the leader to poll", lambda: health("ups")["node"] == poller.name, PATIENCE_S, 0.2)
    set_secret("ups", "")
    mail.deliver(*(f"Storm {n}" for n in range(110)))
    set_secret("ups", dovecot.PASSWORD)
    wait_for("the first emails", lambda: int(health("ups")["received"]) > 4, PATIENCE_S)
    poller.process.kill()
    print("  killed after", health("ups")["received"])
    wait_for_alert("Storm 109")
    check(len(alerts("Storm")) == 110, "emails are missing")
    check_count("ups", 114)
    c.start_node(poller)


def test_no_quorum() -> None:
    step("one server pages alone, also about an unreadable mailbox")
    cli.ok("mailbox", "update", "ups", "--service", "s3")
    cli.ok("mailbox", "update", "cloud", "--service", "s4", "--grace", "2s")
    c.settle()
    survivor = c.others(c.leader())[0]
    for node in c.others(survivor):
        node.process.kill()
    mail.deliver("Alone ups-7")
    with mail.client("oauth") as imap:
        imap.rename(ENCODED_FOLDER, "away")
    page = wait_for_page("Alone ups-7")
    check(page["no_quorum"] and wait_for_page("Mailbox cloud cannot be read")["no_quorum"], "it had a quorum")
    pager.post("/watchfire.v1.AlertService/AcknowledgeAlert", dict(alertId=page["alert"]["id"], requestId="ack"),
               pager.connect(survivor, 60))

    step("the quorum returns, counts the email once, and keeps the acknowledgement")
    for node in c.others(survivor):
        c.start_node(node)
    wait_for_alert("Alone", "ACKNOWLEDGED")
    with mail.client("oauth") as imap:
        imap.rename("away", ENCODED_FOLDER)
    mail.deliver("OK: ups-7")
    wait_for_alert("Alone", "RESOLVED")
    wait_for_alert("Mailbox cloud cannot be read", "RESOLVED")
    check(len(alerts("Alone")) == 1, "the email has opened two alerts")
    check_count("ups", 116)


if reason := dovecot.unavailable():
    print("skipped:", reason)
    sys.exit(77)
mail = dovecot.Dovecot()
try:
    with InitCluster() as c:
        for config in (pathlib.Path(node.config) for node in c.nodes):
            shutil.copy(mail.ca, f"{config}.ca")
            config.write_text(config.read_text().replace(
                "pager:\n", f"pager:\n  last_gasp_seconds: 6\n  provider_ca: {config}.ca\n"))
        parser = pathlib.Path(c.home, "bin", "watchfire")
        parser.parent.mkdir()
        parser.symlink_to(pathlib.Path(c.program).with_name("watchfire"))
        c.program = shutil.copy(c.program, parser.parent)
        c.start()
        pager, cli = Pager(c), Cli(c)
        for number in range(7):  # separate people, so that no page is bundled or rate-limited
            pager.person(f"user{number}")
            pager.service(number, (f"user{number}", 3600))
        test_setup()
        test_parser_failures()
        test_oauth()
        test_mail_server_outage()
        test_faulty_server()
        test_poller_dies()
        test_no_quorum()
finally:
    mail.stop()
    print(mail.process.tail(5))
