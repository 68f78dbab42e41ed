#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Postfix sends Watchfire's email, with STARTTLS, logins and quotas, and pipes email to `watchfire event`."""
import email.policy
import pathlib
import re
import smtplib

from harness import certs
from harness.deployment import run
from harness.lib import check, step
from harness.real_tools import (Watchfire, add_user, directory, from_manual, isolate, logs, start, wait_for_port,
                                wait_until, write)

QUOTA = 10  # emails an hour on each port
PORTS = {"pager": 587, "customers": 588}
PASSWORD = "pass word+/="
CUSTOMERS = [f"customer{i}" for i in range(3 * QUOTA)]
LOG, MAILBOXES = pathlib.Path("/var/log/postfix.log"), pathlib.Path("/run/mail")
# Postfix delivers only to local mailboxes.
MAIN = f"""compatibility_level = 3.6
default_transport = error
relay_transport = error
inet_interfaces = 127.0.0.1
inet_protocols = ipv4
myhostname = example.org
mydestination = example.org
alias_maps = hash:/etc/aliases
biff = no
maillog_file = {LOG}
smtpd_tls_cert_file = /run/ca/postfix.pem
smtpd_tls_key_file = /run/ca/postfix-key.pem
smtpd_sasl_local_domain = example.org
cyrus_sasl_config_path = /etc/postfix/sasl
smtpd_client_event_limit_exceptions =
smtpd_client_message_rate_limit = {QUOTA}
anvil_rate_time_unit = 1h
"""
SUBMISSION = """{} inet n - n - - smtpd -o smtpd_tls_security_level=encrypt -o smtpd_sasl_auth_enable=yes
  -o smtpd_client_restrictions=permit_sasl_authenticated,reject
"""


def install_postfix():
    add_user("postfix", "/var/lib/postfix")
    run("groupadd", "--force", "--system", "postdrop")
    write("/etc/postfix/main.cf", MAIN)
    write("/etc/postfix/dynamicmaps.cf", "")
    write("/etc/postfix/master.cf", pathlib.Path("/usr/share/postfix/master.cf.dist").read_text()
          + "".join(map(SUBMISSION.format, PORTS.values())))
    run("postconf", "-F", "*/*/chroot=n")
    write("/etc/postfix/sasl/smtpd.conf", "pwcheck_method: auxprop\nmech_list: PLAIN LOGIN\n")
    for account in PORTS:
        run("saslpasswd2", "-cp", "-u", "example.org", account, input=PASSWORD)
    run("chown", "postfix", "/etc/sasldb2")
    for folder in MAILBOXES, "/var/spool/watchfire":
        directory(folder, "nobody")
    write("/etc/aliases", "".join(f"{name}: {MAILBOXES}/{name}/\n" for name in ("ada", *CUSTOMERS))
          + from_manual("reference/integrations.md", "event --mail") + "\n")
    run("postalias", "/etc/aliases")
    logs.append(LOG)


def received(mailboxes, text):
    messages = [email.message_from_bytes(path.read_bytes(), policy=email.policy.default)
                for path in MAILBOXES.glob(mailboxes + "/new/*")]
    texts = [f"{m['from']}\n{m['subject']}\n{m.get_body(('plain',)).get_content()}" for m in messages]
    return [each for each in texts if text in each]


def email_from_ups(subject):
    with smtplib.SMTP("127.0.0.1", timeout=60) as smtp:
        smtp.sendmail("device@example.org", "ups@example.org", f"From: device@example.org\nSubject: {subject}\n\n80%")


with isolate():
    authority = certs.Authority("/run/ca")
    authority.issue("postfix")
    watchfire = Watchfire("--set", "pager.provider_ca=" + authority.ca)
    watchfire.install_cli("/etc/watchfire/event.yaml", "/etc/watchfire/ups.key")
    install_postfix()
    wait_for_port(start("postfix", "postfix", "start-fg"), PORTS["customers"])

    step("a verification code arrives through STARTTLS and a login")
    for priority, (account, port) in enumerate(PORTS.items()):
        watchfire.cli("provider", "create", account, "email", "--url", f"smtp://localhost:{port}", "--account", account,
                      "--sender", account + "@example.org", "--priority", str(priority))
        watchfire.set_secret(PASSWORD, "provider", "secret", account)
    contact = watchfire.cli("contact", "add", "email", "ada@example.org", "-q")
    code, = wait_until("the code", lambda: received("ada", "code"))
    watchfire.cli("contact", "verify", contact, re.search(r"\b\d{6}\b", code)[0])

    step("a status update exhausts the customers' account")
    watchfire.cli("site", "create", "status", "https://status.example.org", "--group", "API", "--mail", "customers")
    for name in *CUSTOMERS, "unknown":
        watchfire.cli("subscriber", "add", name + "@example.org")
    incident = watchfire.cli("incident", "declare", "Outage", "-q")
    watchfire.cli("status", "post", incident, "issue", "--title", "Outage", "--major-outage", "API", "We are looking.")
    wait_until("refusals", lambda: LOG.read_text().count("rate limit exceeded") >= 3)

    step("an email to the manual's alias opens an alert, which pages through the paging account")
    email_from_ups("On battery")
    page, *_ = wait_until("the page", lambda: received("ada", "On battery"))
    check("pager@example.org" in page, page)

    step("with a higher quota, every customer gets the update, and none through the paging account")
    run("postconf", "smtpd_client_message_rate_limit=0")
    run("postfix", "reload")
    wait_until("all updates", lambda: all(received(name, "We are looking.") for name in CUSTOMERS))
    check(not received("customer*", "pager@example.org"), "customers' emails used the paging account")

    step("an email that arrives while Watchfire is down is not bounced, and opens its alert after a flush")
    with watchfire.stopped():
        email_from_ups("Battery low")
        wait_until("the delivery to the pipe", lambda: LOG.read_text().count("delivered to command") == 2)
    run("runuser", "-u", "nobody", "--", "watchfire", "event", "--flush", "--config", "/etc/watchfire/event.yaml",
        "--spool", "/var/spool/watchfire")
    watchfire.expect("Battery low", "triggered error")
    check(LOG.read_text().count("<unknown@example.org>: Recipient address rejected") == 1,
          "the unknown recipient was not tried exactly once")
