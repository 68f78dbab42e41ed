#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The way to a responder breaks, and the operator is told once. See ../breakages.py."""
import ssl

from harness.lib import certs
from harness.breakages import UNDELIVERABLE_FIRST_S, HeartbeatStops, breakage, low, main, urgent
from harness.slack import APP_TOKEN, BOT_TOKEN, Slack

PHONE, ALWAYS = "+15550100110", 1000


def start_with(site, channel, provider, address):
    site.start()
    site.provider(channel, provider)
    contact = site.responder(channel, address)
    site.settle()
    return contact


def failing_sends(site, address, response):
    """The provider passes its health check, so only a real alert can reveal the fault."""
    site.world.faults[address] = [response] * ALWAYS
    alert = site.wf("alert trigger db 'Replication lags' -q")
    yield
    site.world.faults.clear()
    site.wf(f"alert resolve {alert}")
    site.wf("alert trigger db 'Replication has stopped'")


@breakage(urgent("carrier", "401|token|credential"))
def sms_token_revoked(site):
    start_with(site, "sms", "carrier", PHONE)
    site.world.probe_faults["carrier"] = 401, dict(code=20003)
    yield
    site.world.probe_faults.clear()


@breakage(urgent("carrier", "undelivered|30003"), min_interval=UNDELIVERABLE_FIRST_S)
def sms_never_delivered(site):
    start_with(site, "sms", "carrier", PHONE)
    yield from failing_sends(site, PHONE, "undelivered")


@breakage(urgent("pushes", "429|quota"))
def ntfy_quota(site):
    response = 429, dict(code=42908, http=429, error="limit reached: daily message quota reached")
    start_with(site, "ntfy", "pushes", "topic")
    yield from failing_sends(site, "topic", response)


@breakage(HeartbeatStops())
def receiver_404(site):
    """The webhook is also the only way to the operator."""
    site.start()
    site.responder()
    site.settle()
    site.world.faults["ada"] = [(404, "")] * ALWAYS
    yield from failing_sends(site, "bob", (404, ""))


@breakage(urgent("relay", "certificate"))
def provider_certificate(site):
    trusted = site.home / "outside/provider.pem", site.home / "outside/provider-key.pem"
    mail_tls, site.world.tls = site.world.tls, ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    site.world.tls.load_cert_chain(*trusted)  # the other providers keep their certificate
    start_with(site, "email", "relay", "bob@example.org")
    mail_tls.load_cert_chain(*certs.Authority(str(site.home / "unknown")).issue("relay"))
    yield
    mail_tls.load_cert_chain(*trusted)


@breakage(low("workspace", "Socket Mode"))
def slack_socket(site):
    """Pages still arrive, but their buttons do nothing."""
    slack = Slack(site.world.tls)
    site.start()
    site.wf(f"provider create workspace slack --url {slack.url}")
    site.wf("provider secret workspace", f"{BOT_TOKEN} {APP_TOKEN}")
    site.responder("slack", slack.add_user("U0BOB"), lambda: slack.message("U0BOB", r"\d{6}").content)
    site.wait("Socket Mode", lambda: slack.connections)
    site.settle()
    slack.fail("apps.connections.open", "invalid_auth", ALWAYS)
    slack.reset(slack.connections[0])
    yield
    slack.fail("apps.connections.open", "", 0)


@breakage(urgent("bob", "contact method"))
def last_contact_deleted(site):
    """system.external_heartbeat deletes the last contact method of the operator."""
    site.wf("contact delete -y " + start_with(site, "sms", "carrier", PHONE))
    yield
    site.contact("bob", "webhook", "bob")


@breakage(low("heartbeat", "404"))
def heartbeat_404(site):
    site.start(3)
    site.settle()
    site.monitor.status = 404
    yield
    site.monitor.status = 200


main()
