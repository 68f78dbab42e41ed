#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""No secret or personal value of an alert reaches push, SMS, calls or chat. Email and webhooks keep them."""
import json
import re

from harness.lib import check, step
from harness.slack_cluster import SlackCluster

SENSITIVE = "quince|maria|plum"
CALL = "https://meet.example.org/j/1?pwd=passcode-42"
GRAPH = "https://grafana.example.org/d/1?var-keyspace=orders"
MEDIA = "ntfy", "sms", "voice", "email", "webhook"


def addresses(i):
    return dict(ntfy=f"topic{i}", sms=f"+155512301{i:02}", voice=f"+155512302{i:02}", email=f"user{i}@example.org",
                webhook=f"hook{i}")


def trigger(i, summary, labels, **signal):
    """Pages a person of its own, and returns the alert's ID."""
    c.person(f"user{i}", updates=["ntfy"], **addresses(i))
    c.call("PolicyService/CreatePolicy", policy=dict(name=f"p{i}", steps=[dict(users=[f"user{i}"], wait="3600s")]))
    c.call("ServiceService/CreateService", service=dict(name=f"s{i}", policy=f"p{i}"))
    return c.call("AlertService/TriggerAlert", service=f"s{i}", signal=dict(
        signal, summary=summary, labels=[dict(name=n, value=v) for n, v in labels.items()]))["alert"]["id"]


def clean(what, sent, *wanted):
    text = json.dumps(sent, default=str)
    check(not re.search(SENSITIVE, text) and all(part in text for part in wanted), f"{what}: {text}")


def pages():
    step("a page and its notice")
    alert = trigger(0, "Payment of maria@customer.example failed with quince-42",
                    dict(customerEmail="maria@customer.example", keyspace="orders"),
                    details='request: {"apiKey":"quince-42","job":"export"}',
                    source="https://app:plum/7@api.example.org/up", url=GRAPH + "&auth_token=plum-8")
    got = {medium: c.take(address) for medium, address in addresses(0).items()}
    print(*(m.text for m in got.values()), sep="\n\n", flush=True)
    clean("push", got["ntfy"].fields, "Payment of [hidden] failed with [hidden]", "orders", "export", GRAPH)
    clean("SMS", got["sms"].fields, "Payment of")
    clean("call", got["voice"].fields, "Payment of")
    for medium in "email", "webhook":
        check("maria@customer.example failed with quince-42" in got[medium].text, f"{medium}: {got[medium].text}")
    c.wf("alert ack " + alert)
    clean("the notice", c.take("topic0").fields, "Payment of [hidden]")
    return alert


def chat(alert):
    step("a channel's card, replies to commands, and an incident that quotes the alert")
    slack.message("#pages", r"Payment of \[hidden\]")
    clean("status", slack.command(ada, "status").response, "Payment of [hidden]")
    clean("declare", slack.command(ada, f"declare {alert}").response, "Payment of [hidden]")
    c.wf(f"incident update INC-2 --call '{CALL}'")
    clean("brief", slack.command(ada, "brief INC-2").response, "Payment of [hidden]", CALL)
    slack.message("#news", r"Payment of \[hidden\]")
    c.call("AlertService/CallPeople", targets=["ada"], why="Please look", incidentId="INC-2")
    clean("the request", slack.message(ada, "Please look").fields, CALL)
    clean("Slack", slack.calls)


def summary_only():
    step("--summary-only shows no more of the source than the default")
    c.wf("provider update ntfy --summary-only")
    url = "https://api.example.org/up?tenant=acme"
    trigger(1, "A check fails", dict(instance=url), source=url)
    text = c.take("topic1").text
    check("Source: api.example.org/up\n" in text and "acme" not in text, text)
    trigger(2, "A pod restarts", dict(instance="10.0.0.7:80", pod="web-0"), source="10.0.0.7:80")
    text = c.take("topic2").text
    check("10.0.0.7" not in text and "web-0" not in text, text)


def email_addresses():
    step("an outsider's address loses its local part")
    c.wf("user email ada ada@acme.example")
    trigger(3, "No mail for maria@shop.example", {}, details="Ask ops@acme.example about rabbit@mq-1.shop.example")
    clean("push", c.take("topic3").fields, "[hidden]@shop.example", "ops@acme.example about rabbit@mq-1.shop.example")
    clean("SMS", c.take(addresses(3)["sms"]).fields, "No mail for")
    check("maria@shop.example" in c.take("user3@example.org").text, "the email lacks the address")


def without_quorum():
    step("without a quorum")
    c.rest()
    last = c.others(c.leader())[0]
    for node in c.others(last):
        node.process.kill()
    c.wait_for_connections([last])
    c.wf("alert trigger web 'Export refused quince-43' --details password=quince-43")
    clean("the page", slack.message(ada, "Export refused").fields, "Export refused [hidden]")
    clean("status", slack.command(ada, "status").response, "Export refused [hidden]")
    c.wf("alert trigger web 'Bounce from maria@shop.example to ops@acme.example'")
    clean("addresses", slack.message(ada, "Bounce from").fields, "[hidden]@shop.example to ops@acme.example")


with SlackCluster() as c:
    c.start()
    slack = c.slack
    c.wf("incident resolve INC-1")  # the harness has declared it
    slack.add_channel("news")
    c.connect_slack(chatChannel="#pages")
    for medium in MEDIA:
        c.provider(medium, medium)
    ada = c.responder("ada", "Ada Lovelace")
    c.wf("stakeholder create board --chat-provider slack --chat-channel '#news'")
    c.wf("policy create web --step 'ada 1h'")
    c.wf("service create web --policy web")
    chat(pages())
    email_addresses()
    summary_only()
    without_quorum()
