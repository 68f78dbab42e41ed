#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Without a quorum Prometheus and a probe page by SMS, call and push, and people answer there."""
import base64
import hmac
import http.client
import json
import pathlib
import re
import socket
import urllib.parse

from harness.lib import Cli, check, step, wait_for
from harness.pager_cluster import PUBLIC, Pager
from harness.providers import SECRET

WAYS = dict(sms="+15551230100", voice="+15551230101", pushover="uKey")


def post(path, body, **headers):
    def once():
        connection = http.client.HTTPSConnection(last.admin, context=c.tls, timeout=60)
        connection.request("POST", path, body, headers)
        answer = connection.getresponse()
        return answer.status == 200 and [answer.read().decode()]
    return wait_for(path, once, 60)[0]


def twilio(url, **form):
    signed = url + "".join(name + form[name] for name in sorted(form))
    return post(url.removeprefix(PUBLIC), urllib.parse.urlencode(form), **{
        "X-Twilio-Signature": base64.b64encode(hmac.digest(SECRET.encode(), signed.encode(), "sha1"))})


def acknowledged(**read):
    alerts = c.post(last, "AlertService/ListAlerts", dict(read=read))[1].get("alerts", [])
    return sorted(alert.get("acknowledgedBy", "") for alert in alerts if "service" in alert) == sorted(WAYS)


with Pager() as c:
    for node in c.nodes:
        config = pathlib.Path(node.config)
        config.write_text(config.read_text().replace("pager:\n", "pager:\n  last_gasp_seconds: 6\n"))
    c.start()
    last, target = c.nodes[0], socket.create_server(("127.0.0.1", 0), backlog=1000)
    for way, address in WAYS.items():
        c.provider(way, way)
        c.person(way, **{way: address})
        c.call("PolicyService/CreatePolicy", policy=dict(name=way, steps=[dict(users=[way], wait="3600s")]))
        c.call("ServiceService/CreateService", service=dict(name=way, policy=way))
        c.call("ServiceService/CreateRoutingKey", service=way, secret=way.ljust(32, "0"))
    Cli(c).ok("probe", "add", "tcp://%s:%d" % target.getsockname(), "--name", "db", "--service", "pushover", "--every", "1s",
              "--down-after", "0")
    c.rest()

    step("two regions die, and the probe's target")
    for node in c.others(last):
        node.process.kill()
    wait_for("fra-1 to notice", lambda: "no leader" in c.get(last, "/readyz", 60)[1], 60)
    target.close()
    for way in "sms", "voice", "sms":
        post("/api/v2/alerts", json.dumps([dict(labels=dict(alertname="DiskFull", severity="critical"))]),
             Authorization="Bearer " + way.ljust(32, "0"))
    sms, call, push = (c.take(address) for address in WAYS.values())
    for m in sms, call, push:
        print(m.text)
        check("no quorum, region fra" in m.text, "no mark")
    check("DiskFull" in sms.text, "the SMS does not say what is wrong")

    step("a reply, a key and a tap acknowledge")
    twilio(PUBLIC + "/twilio/sms/sms", From=WAYS["sms"], Body="ack", MessageSid="SM1")
    check("is acknowledged" in c.take(WAYS["sms"]).text, "the reply")
    check("is acknowledged" in twilio(re.search('action="(.*?)"', call.fields["Twiml"])[1], Digits="4"), "the key")
    push.status = "acknowledged"
    wait_for("three acknowledgements", lambda: acknowledged(stale=True), 60)

    step("the cluster learns all that, and sends nothing")
    for node in c.others(last):
        c.start_node(node)
    c.wait()
    wait_for("the merge", acknowledged, 60)
    check(c.ledger(re.search(r"ALT-\d+", push.text)[0], "DELIVERED")[0]["noQuorum"] == "fra", "the receipt")
    c.nothing_else_was_sent()
