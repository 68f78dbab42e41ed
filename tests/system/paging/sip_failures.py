#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Each way in which a SIP call fails leads to the right next attempt."""
import os
import signal
import subprocess

from harness.lib import check, step
from harness import sip
from harness.sip_cluster import SipCluster, enter_namespaces


def next_contact_method_is_paged(reason: str) -> None:
    c.logged(alert, "FAILED", reason)
    check(alert in c.take(user).text and not c.ledger(alert, "DELIVERED"), reason)
    check(not c.call("ProviderService/GetProvider", name="pbx")["condition"].get("failing"), "the trunk is blamed")


enter_namespaces()
with SipCluster() as c:
    sip.start_trunk(c.home)
    phone = sip.Phone(c.home, "phone", 5070)
    c.start_with_people(9)
    c.delete("twilio")
    c.trunk("pbx", "sip:127.0.0.1", "--rank", "1", "--sip-domain", "impatient.test")

    step("no answer")
    user, alert = c.page_next()
    phone.expect("CLOSED")
    next_contact_method_is_paged("no answer")
    c.cli.ok("provider", "update", "pbx", "--sip-domain", "default")

    step("busy")
    user, alert = c.page_next()
    phone.expect("INCOMING")
    phone.hang_up()
    next_contact_method_is_paged("the line is busy (SIP 486)")

    step("answered without a key")
    user, alert = c.page_next()
    phone.expect("INCOMING")
    phone.pick_up()
    phone.hang_up()
    next_contact_method_is_paged("no key was pressed")

    step("voicemail's beep")
    phone.plays(sip.tone(1) + sip.tone(0.5, 1000))
    user, alert = c.page_next()
    phone.expect("INCOMING")
    phone.pick_up()
    next_contact_method_is_paged("voicemail answered")
    phone.hang_up()
    phone.plays(b"")

    for reason, flags, password in [("login refused", ["sip:127.0.0.1"], "wrong"),
                                    ("SIP 503", ["sip:127.0.0.1", "--sip-domain", "overloaded.test"], sip.PASSWORD),
                                    ("", ["sip:127.0.0.1:5999"], sip.PASSWORD)]:
        step((reason or "a dead trunk") + ": the next provider calls")
        c.trunk("broken", *flags, password=password)
        user, alert = c.page_next()
        phone.expect("INCOMING")
        check(c.logged(alert, "FAILED", reason)["provider"] == "broken", reason)
        c.acknowledge(phone, user, alert)
        c.delete("broken")

    step("watchfire-sip is killed while the phone rings: the call is repeated")
    user, alert = c.page_next()
    phone.expect("INCOMING")
    name = c.logged(alert, "SENT", "calling")["node"]
    caller = next(node for node in c.nodes if node.name == name)
    child = int(subprocess.check_output(["pgrep", "--newest", "--parent", str(caller.process.pid), "watchfire-sip"]))
    os.kill(child, signal.SIGSTOP)
    phone.hang_up()  # so that it can take the next call
    os.kill(child, signal.SIGKILL)
    c.logged(alert, "FAILED", "ended without a result")
    phone.expect("INCOMING")
    c.acknowledge(phone, user, alert)

    step("the calling node is killed: another node repeats the call")
    user, alert = c.page_next()
    phone.expect("INCOMING")
    name = c.logged(alert, "SENT", "calling")["node"]
    next(node for node in c.nodes if node.name == name).process.kill()
    phone.expect("CLOSED")
    phone.expect("INCOMING")
    c.logged(alert, "FAILED", "went down during the call")
    c.acknowledge(phone, user, alert)
