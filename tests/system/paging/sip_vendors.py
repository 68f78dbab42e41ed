#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Calls through trunks and phone systems with their vendors' limits and habits, and what `provider test` reports."""
import time

from harness.lib import check, step, wait_for
from harness.sip_trunks import Asterisk, Flexisip, Telnyx, ThreeCX, Trunk, Twilio
from harness.sip_cluster import SipCluster, enter_namespaces


def use(mock, *flags):
    for provider in c.call("ProviderService/ListProviders")["providers"]:
        if provider["channel"] == "CHANNEL_VOICE":
            c.delete(provider["name"])
    c.trunk("pbx", mock.url, *flags)
    return mock


def page(people):
    return c.page(*("user:" + next(c.unpaged) for _ in range(people)))


def ring(people):
    wait_for(f"{people} phones", lambda: len({call.number for call in trunk.calls}) == people, 90)


def reports(result, code, text):
    check(result[0] == code and text in " ".join(result[1].split()), f"expected {text}: {result}")


def health_is(text):
    wait_for(text, lambda: text in str(c.call("ProviderService/GetProvider", name="pbx").get("soundings")), 60, 0.3)


def answered_test_call():
    call, command = c.start_test_call("pbx", trunk)
    call.answer()
    wait_for("the ACK", lambda: call.confirmed)
    return call, command


enter_namespaces()
with SipCluster(probe_seconds=5) as c:
    c.start_with_people(15)

    step("eight calls through a trunk that takes one a second")
    trunk = use(Twilio())
    alert = page(8)
    ring(8)
    print("  they rang after", [round(call.began - trunk.calls[0].began) for call in trunk.calls], "seconds")
    c.logged(alert, "FAILED", "Trunk CPS limit exceeded")
    c.call("AlertService/ResolveAlert", alertId=alert)

    step("the third call waits for one of two lines")
    trunk = use(Telnyx())
    alert = page(3)
    wait_for("more refusals than servers", lambda: trunk.refusals > 3, 90)
    c.logged(alert, "FAILED", "channel limit exceeded D1")
    trunk.calls[0].give_up()
    ring(3)
    c.call("AlertService/ResolveAlert", alertId=alert)

    step("two calls from an extension with one contact, and three digest offers")
    trunk = use(Asterisk(), "--sip-register")
    alert = page(2)
    ring(2)
    health_is("_GOOD")
    check(trunk.refusals == 1, f"{trunk.refusals} registrations were refused")
    c.call("AlertService/ResolveAlert", alertId=alert)

    step("a separate login name; the second call needs the extension's only contact")
    trunk = use(ThreeCX(max_contacts=1), "--sip-register", "--sip-extension", "2001")
    alert = page(2)
    c.logged(alert, "FAILED", "allow more contacts")
    ring(1)
    trunk.calls[0].give_up()
    ring(2)
    c.call("AlertService/ResolveAlert", alertId=alert)

    step("without that setting, the caller ID is registered")
    trunk = use(ThreeCX(), "--sip-register")
    reports(c.cli("provider", "test", "pbx", "--to", "+15551230199"), 1, "check the extension")
    health_is("check the extension")
    c.cli.ok("provider", "update", "pbx", "--sender", "2001")
    health_is("_GOOD")
    call, command = answered_test_call()
    call.press(7)
    reports(command.result(), 0, "a key was pressed")

    step("sips: in a route or a contact, also of another server, and a new SRTP offer")
    other = Trunk(tls=c.world.tls)
    for headers in Flexisip.dialog_headers, [f"Contact: <sips:phone@{other.address};transport=tcp>"]:
        trunk = use(Flexisip(tls=c.world.tls, dialog_headers=headers))
        other.calls = trunk.calls
        call, command = answered_test_call()
        call.request("INVITE", trunk.sdp(srtp=True, tag=7))
        wait_for("the offered tag", lambda: "a=crypto:7 " in call.responses.get("INVITE", ""))
        call.request("BYE")
        check("answered" in command.result()[1], str(command.result()))

    step("a test fails for the trunk's faults, and not for the person's")
    trunk = use(Trunk())
    for status, code, text in [("486 Busy Here", 0, "busy"), ("404 Not Found", 1, "unknown number"),
                               ("404 Account blocked D19", 1, "balance (SIP 404); the server says: Account blocked")]:
        call, command = c.start_test_call("pbx", trunk)
        time.sleep(2)  # the phone rings; a call that ends at once counts as refused
        call.give_up(status)
        reports(command.result(), code, text)
    reports(c.cli("provider", "test", "pbx", "--to", "+15551230199", "--no-wait"), 0, "accepted")
    reports(c.cli("provider", "test", "pbx", "--to", "+15551230199", "--timeout", "10s"), 0, "not ended yet")
    trunk.digests = ["SHA-256"]
    reports(c.cli("provider", "test", "pbx", "--to", "+15551230199"), 1, "allow MD5")
