#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Telegram's buttons work without a public hostname. All channels of harness/vendors.py page without a quorum."""
import json
import re
import socket

from harness.lib import InitCluster, check, step, wait_for
from harness.vendors import buttons
from harness.vendor_cluster import CHATS, VendorCluster

ALL = dict(CHATS, sms=["+15551230100"] * 2, voice=["+15551230101"] * 2, exec=["ada-apprise"] * 2)
KEY = "ada".ljust(32, "0")


class Cluster(VendorCluster):
    def start_node(self, node, prefix=()):
        """The third node's proxy refuses connections."""
        broken = ["http_proxy=http://%s:%d" % closed.getsockname()] if node is self.nodes[2] else []
        InitCluster.start_node(self, node, self.world.environment(node.name) + broken)


def button_problems():
    checks = c.call("ProviderService/ListProviders")["soundings"]
    return [s["failure"] for s in checks if s["state"].endswith("GOOD") and s.get("failure")]


with socket.socket() as closed, Cluster(public=False, probe_seconds=2) as c:
    closed.bind(("127.0.0.1", 0))
    c.start()
    last = c.nodes[0]
    c.lead(c.nodes[1])
    c.vendors.bot_has_webhook = True
    for name in ALL:
        c.vendor(name)

    step("the health check shows that a webhook takes the button presses, until it is deleted")
    check("has a webhook" in wait_for("the problem", button_problems, 60)[0], "the reason")
    c.vendors.bot_has_webhook = False

    step("the bot tells a person and a group their IDs, also behind an update that is too large")
    c.vendors.write_to_bot("9", "x" * 100000)
    for chat, text in ("2002", "/start"), ("-1005", "/id@pager_bot"):
        c.vendors.write_to_bot(chat, text)
        check("ID is " + chat in c.take(chat).text, "the ID")
    wait_for("the problem to clear", lambda: not button_problems(), 60)
    c.responder("ada", ALL)
    c.responder("bob", dict(telegram=["2002"] * 2))
    c.call("ServiceService/CreateRoutingKey", service="ada", secret=KEY)

    step("only the recipient can acknowledge, also under a leader that cannot reach Telegram")
    alert = c.trigger("bob", "disk full")
    page = c.take("2002")
    data = buttons(page.fields)["Acknowledge"]
    check("/a/" not in page.text, "there is a public URL")
    check("Only the person" in c.press("1001", data) and "no longer" in c.press("2002", data[:-1]), "the refusals")
    check(not c.acknowledged_by(alert), "a refused press has counted")
    c.lead(c.nodes[2])
    c.press("2002", "ends the previous leader's last poll")
    check("acknowledged" in c.press("2002", data) and c.acknowledged_by(alert) == "bob", "the press")
    wait_for("the updates to be confirmed", lambda: not c.vendors.updates, 60)
    c.rest()

    step("without a quorum, every channel pages and the button works")
    for node in c.others(last):
        node.process.kill()
    wait_for("the loss of the leader", lambda: "no leader" in c.get(last, "/readyz", 60)[1], 60)
    c.webhook("/api/v2/alerts", json.dumps([dict(labels=dict(alertname="DiskFull", severity="critical"))]),
              dict(Authorization="Bearer " + KEY))
    got = {channel: wait_for(channel, lambda: [m for m in c.unread(inbox) if "DiskFull" in m.text], 60)[0]
           for channel, (_, inbox) in ALL.items()}
    check(all("no quorum" in m.text for m in got.values()), str(got))
    check("is acknowledged" in c.press("1001", buttons(got["telegram"].fields)["Acknowledge"]), str(c.vendors.toasts))

    step("the cluster learns of the acknowledgement")
    for node in c.others(last):
        c.start_node(node)
    c.wait()
    alert = re.search(r"ALT-\d+", got["telegram"].text)[0]
    wait_for("the merge", lambda: c.post(c.nodes[1], "AlertService/GetAlert", dict(alertId=alert))[1]
             .get("alert", {}).get("acknowledgedBy") == "ada", 60)
