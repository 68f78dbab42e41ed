#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Twilio is down, and Telnyx delivers SMS and calls, with replies, key presses and delivery reports."""
import base64
import hmac
import re

from harness.lib import check, step, wait_for
from harness.vendors import RATE_LIMITED
from harness.vendor_cluster import PUBLIC, VendorCluster, telnyx_event

INBOUND = "/telnyx/sms/sms"
# Numbers for SMS and voice. Each step pages another person, because a phone gets one page a minute.
PHONES = {user: ("+155512301%d0" % i, "+155512301%d1" % i) for i, user in enumerate(["ada", "bob", "cat"])}


def page(user, summary, *sms_faults):
    mobile, landline = PHONES[user]
    c.world.faults.update({mobile: [*sms_faults, "sent"], landline: ["ringing"]})
    alert = c.trigger(user, summary)
    sms, call = [c.take(mobile) for _ in range(len(sms_faults) + 1)][-1], c.take(landline)
    check(all(m.provider == "telnyx" and summary in m.text for m in (sms, call)), str((sms, call)))
    wait_for("both outcomes", lambda: len(c.ledger(alert, "SENT")) == 2)
    return alert, sms, call


def reply(text, **more):
    return telnyx_event("message.received", {"id": text, "from": dict(phone_number=sms.to), "text": text, **more})


with VendorCluster() as c:
    c.start()
    for channel in "sms", "voice":
        c.provider(channel, "twilio-" + channel)
        c.vendor(channel, rank=1)
    for name, numbers in PHONES.items():
        c.responder(name, dict(sms=[numbers[0]] * 2, voice=[numbers[1]] * 2))
    check(all(m.provider.startswith("twilio") for m in c.world.messages()), "Twilio is not the first choice")
    c.rest()

    step("Twilio goes down, and Telnyx rings")
    c.world.proxy.shutdown()
    c.world.proxy.server_close()
    alert, sms, call = page("ada", "disk full")
    check({line["provider"] for line in c.ledger(alert, "FAILED")} == {"twilio-sms", "twilio-voice"}, "the failover")

    step("a delivery report arrives, and a key acknowledges")
    report = telnyx_event("message.finalized", dict(to=[dict(status="delivered")]))
    check(c.webhook(sms.fields["webhook_url"], report)[0] == 200 and c.ledger(alert, "DELIVERED"), "the report")
    keys = re.search('action="(.*?)"', call.fields["Texml"])[1]
    check(c.webhook(keys, "Digits=4", c.vendors.telnyx_headers("Digits=5"))[0] == 403, "a changed key was accepted")
    check("is acknowledged" in c.webhook(keys, "Digits=4")[1], "the key")
    c.rest()
    check(not call.stopped, "the confirmation was cut off")

    step("only a fresh Telnyx signature counts; a reply acknowledges and ends the ringing")
    alert, sms, call = page("bob", "replica lags", RATE_LIMITED["telnyx"])
    for headers in {"telnyx-timestamp": "1"}, c.vendors.telnyx_headers(reply("ack"), age=600):
        check(c.webhook(INBOUND, reply("ack"), headers)[0] == 403, str(headers))
    mac = hmac.digest(c.vendors.public_key.encode(), (PUBLIC + "/twilio/sms/smsBodyack").encode(), "sha1")
    check(c.webhook("/twilio/sms/sms", "Body=ack", {"X-Twilio-Signature": base64.b64encode(mac)})[0] == 403,
          "the public key served as an auth token")
    check(c.webhook(INBOUND, report)[0] == 200 and not c.acknowledged_by(alert), "another event")
    c.webhook(INBOUND, reply("ack"))
    check("is acknowledged" in c.take(sms.to).text, "the reply")
    wait_for("the end of the ringing", lambda: call.stopped, 60)

    step("voicemail is no delivery, polling finds a receipt, and an opt-out disables the contact method")
    alert, sms, call = page("cat", "queue grows")
    sms.status = "delivered"
    c.webhook(call.fields["AsyncAmdStatusCallback"], "AnsweredBy=machine_start")
    check("voicemail" in str(c.ledger(alert, "FAILED")), "voicemail")
    wait_for("the receipt", lambda: c.ledger(alert, "DELIVERED"), 60)
    c.webhook(INBOUND, reply("arret", autoresponse_type="STOP"))
    check(c.call("ContactService/ListContacts", user="cat")["contacts"][0].get("disabled"), "the opt-out")
