#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Pages outlast the limits of vendors' HTTP APIs: a rate, a number of lines, and a queue that overflows."""
from harness.lib import check, wait_for
from harness.vendor_cluster import VendorCluster

PHONES = {f"user{i}": f"+1555123010{i}" for i in range(3)}
MOBILE = "+15551230199"

with VendorCluster() as c:
    c.start()
    c.vendor("voice")
    c.vendor("google_chat")
    c.provider("sms", "twilio")
    for user, phone in PHONES.items():
        c.responder(user, dict(voice=[phone] * 2, google_chat=["google_chat:" + phone[1:], "google_chat"]))
        c.world.faults[phone] = ["ringing"]
    c.person("ada", sms=MOBILE)
    c.world.faults[MOBILE] = ["queue overflow"]
    alert = c.page("ada", *("user:" + user for user in PHONES))

    wait_for("more refusals than servers", lambda: str(c.ledger(alert, "FAILED")).count("channel limit") > 3, 90, 0.5)
    calls = [m for phone in PHONES.values() for m in c.unread(phone)]
    check(len(calls) == 2, str(calls))
    calls[0].status = "no-answer"
    for address in *PHONES.values(), MOBILE, MOBILE:
        c.take(address)
    check(len({c.take("google_chat").text.split()[0] for _ in PHONES}) == 3, "each person is mentioned")
    check("queue is full (Twilio's error 30001)" in " ".join(line["text"] for line in c.ledger(alert, "FAILED")),
          "the vendor's reason")
