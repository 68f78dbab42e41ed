#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Watchfire ends a SIP call that rings on, and a call that is answered by silence."""
from harness.lib import check
from harness import sip
from harness.sip_cluster import SipCluster, enter_namespaces

enter_namespaces()
with SipCluster() as c:
    c.start_with_people(2)
    c.delete("twilio")
    calls = []
    for i, reason in enumerate(["no key was pressed", "no answer"]):
        phone = sip.Phone(c.home, f"+1555123010{i}", 5070 + 10 * i)
        c.trunk(f"pbx-{i}", f"sip:127.0.0.1:{5070 + 10 * i}", "--rank", str(1 - i))
        calls.append((phone, reason, *c.page_next()))
        phone.expect("INCOMING")
    calls[0][0].pick_up()
    for phone, reason, user, alert in calls:
        phone.expect("CLOSED")
        c.logged(alert, "FAILED", reason)
        check(alert in c.take(user).text, "the next contact method")
