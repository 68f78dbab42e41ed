#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Slack's Socket Mode on three nodes without a public hostname, behind a proxy and with a private CA."""
import json
import re

from harness.lib import Cli, check, flag, planted, step, wait_for
from harness.slack import APP_TOKEN, BOT_TOKEN
from harness.markdown_code import ROOT, blocks
from harness.slack_cluster import SlackCluster


class Cluster(SlackCluster):
    def start_node(self, node, prefix=()):
        super().start_node(node, planted(node))


def connection_of(node, other_than=None):
    return wait_for("a connection from " + node.name,
                    lambda: [x for x in slack.connections if x.node == node.name and x is not other_than], 90)[0]


def answers(via):
    return "INC-1" in slack.command(ada, "status", via=via).text


def problems():
    checks = c.call("ProviderService/ListProviders")["soundings"]
    return {s["node"]: s["failure"] for s in checks if s["state"].endswith("GOOD") and s.get("failure")}


def trigger(user, summary):
    c.wf("policy create %s --step '%s 1h'" % (user, user))
    c.wf("service create %s --policy %s" % (user, user))
    return c.wf("alert trigger %s -q '%s'" % (user, summary)).strip()


def acknowledged_by(alert):
    return c.post(c.nodes[0], "AlertService/GetAlert", dict(alertId=alert))[1].get("alert", {}).get("acknowledgedBy")


with Cluster(probe_seconds=2) as c:
    c.start()
    slack, (first, second, third) = c.slack, c.nodes

    step("the CLI and the manual have the same manifest; every node connects and answers")
    c.connect_slack(chatChannel="#pages")
    printed = [json.loads(block[2]) for block in blocks(ROOT / "docs/spec/chat-setup.md") if block[1] == "json"]
    check(printed == [json.loads(c.wf("provider slack-manifest"))] == [slack.manifest], "the manifests differ")
    ada, bob, eve = [c.responder(user) for user in ("ada", "bob", "eve")]
    check(all(answers(node.name) for node in c.nodes), "a node does not answer")
    check(c.metric(first, "watchfire_slack_requests_total") == 1, "the metric")

    step("a page and a channel's message have buttons, and no link")
    alert = trigger("ada", "disk full")
    page = slack.message(ada, "disk full", button="Acknowledge")
    check(not re.search(r"/a/|\(null\)|in the Watchfire console", page.content), page.content)
    check("is acknowledged" in slack.press(ada, page, "Acknowledge").text and acknowledged_by(alert) == "ada",
          "the press")
    check("is resolved" in slack.press(bob, slack.message("#pages", "disk full", button="Resolve"), "Resolve").text,
          "the card")

    step("unknown and malformed messages leave the connection open")
    old = connection_of(first)
    for text in "{", "[]", '{"type": "news"}', '{"type": "interactive", "envelope_id": "a\\"b", "payload": {}}':
        slack.send(old, text)
    check(answers(old), "the connection no longer works")
    check("shorten it" in slack.command(ada, "update identified: " + "x" * 40000).text, "an oversized command")

    step("after a warning, the old connection serves beside the new one until Slack ends it")
    slack.disconnect(old, "warning")
    new = connection_of(first, old)
    check(answers(old) and answers(new), "the renewal has a gap")
    slack.disconnect(old, "refresh_requested")
    c.wait_for_connections(c.nodes)
    check(connection_of(first) is new and c.metric(first, "watchfire_slack_connection_failures_total") == 0,
          "a renewal fails")

    step("a node reconnects after a reset, an oversized message and a rate limit")
    slack.fail("apps.connections.open", "ratelimited")
    before = [connection_of(node) for node in (first, second)]
    slack.reset(before[0])
    slack.send(before[1], json.dumps(dict(type="news", text="x" * 300000)))
    check(answers(connection_of(first, before[0])) and answers(connection_of(second, before[1])),
          "a new connection is mute")

    step("a node gives up a silent connection, and the others keep theirs")
    before = [connection_of(node) for node in c.nodes]
    slack.cut_off.add(third.name)
    wait_for("the node to give up", lambda: third.name not in slack.connected(), 90)
    slack.cut_off.clear()
    check(answers(connection_of(third)) and [connection_of(first), connection_of(second)] == before[:2],
          "the connections")

    step("an answer that takes too long for Slack arrives at the response URL")
    leader = c.leader()
    for node in c.others(leader):
        flag(node, "hung").touch()
    try:
        reply = slack.command(ada, "note the disks are slow", via=leader.name)
    finally:
        for node in c.others(leader):
            flag(node, "hung").unlink()
    check(reply.payload is None and "INC-1" in reply.text, "the late answer: %s" % reply.responses)

    step("health checks and doctor report a wrong app-level token, until it is corrected")
    c.wf("provider secret slack", BOT_TOKEN + " xapp-wrong\n")
    wait_for("every node's report", lambda: len(problems()) == 3, 90)
    check(all("invalid_auth" in text for text in problems().values()) and not slack.connections, str(problems()))
    report = "".join(Cli(c)("doctor")[1:])
    print(report)
    check(report.count("Socket Mode connection fails") == 1 and "xapp-" not in report, "the finding")
    c.wf("provider secret slack", "%s %s\n" % (BOT_TOKEN, APP_TOKEN))
    c.wait_for_connections(c.nodes)
    check(not problems(), "the problem stays")

    step("a key rotation keeps the connections")
    before = [connection_of(node) for node in c.nodes]
    c.wf("cluster rotate-key")
    check(all(answers(connection) for connection in before), "a connection no longer works")

    step("a disabled provider has no connections")
    c.wf("provider disable slack")
    c.wait_for_connections([])
    c.wf("provider enable slack")
    c.wait_for_connections(c.nodes)

    step("without a quorum, the last node takes acknowledgements of an earlier page and of its own")
    earlier = trigger("bob", "queue stuck")
    page = slack.message(bob, "queue stuck", button="Acknowledge")
    c.wf("policy create eve --step 'eve 1h'")
    c.wf("service create eve --policy eve")
    c.rest()
    for node in second, third:
        node.process.kill()
    c.wait_for_connections([first])
    wait_for("degraded mode", lambda: c.metric(first, "watchfire_last_gasp") == 1, 90)
    check("is acknowledged" in slack.press(bob, page, "Acknowledge").text, "the earlier page")
    status, answer = c.post(first, "AlertService/TriggerAlert", dict(
        service="eve", signal=dict(summary="out of memory", severity="ALERT_SEVERITY_CRITICAL")))
    check(status == 200, "the alert is not spooled: %s" % answer)
    page = slack.message(eve, "(?s)no quorum.*out of memory", button="Acknowledge")
    check("is acknowledged" in slack.press(eve, page, "Acknowledge").text, "the node's own page")

    step("the cluster learns of both, and a node that is stopped disconnects cleanly")
    for node in second, third:
        c.start_node(node)
    c.wait()
    spooled = re.search(r"ALT-\d+", page.content)[0]
    wait_for("the merge", lambda: (acknowledged_by(earlier), acknowledged_by(spooled)) == ("bob", "eve"), 90)
    c.wait_for_connections(c.nodes)
    check(third.stop() == 0, "the node does not exit cleanly")
    c.wait_for_connections([first, second])
    check(not any(APP_TOKEN in open(node.log).read() or "ticket=" in open(node.log).read() for node in c.nodes),
          "a log has a secret")
