#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A lone surviving node shows an alert's runbook and deploys on the page's link, without a login or a quorum."""
import http.client
import json
import pathlib
import ssl

from harness.lib import Cli, InitCluster, check, step, wait_for
from harness.pages import Pager

PUBLIC = "https://page.example.org"
LINK_PAGE_BYTES = 15000
DISK = "1. Run `df -h`.\n2. **Delete old logs.**\n\n<script>alert(1)</script>"
LONG = "\n".join("%d. Check replica %d, and then the next." % (i, i) for i in range(1, 700))


def visit(path, body=None):
    """As a phone does: without a certificate, token or cookie."""
    context = ssl.create_default_context(cafile=c.ca)
    connection = http.client.HTTPSConnection(survivor.admin, timeout=30, context=context)
    connection.request("GET" if body is None else "POST", path, body)
    answer = connection.getresponse()
    text = answer.read().decode()
    connection.close()
    check(answer.status in (200, 202), "%s: %d %s" % (path, answer.status, text[-300:]))
    return text


def fire(service, kind):
    pager.post("/v2/enqueue", dict(routing_key="%032d" % service, event_action="trigger", dedup_key=kind,
                                   payload={"summary": "Trouble", "class": kind}), pager.connect(survivor, 60))


def deploy(service, summary):
    visit("/v2/change/enqueue", json.dumps(dict(
        routing_key="%032d" % service, payload=dict(summary=summary, custom_details=dict(author="Tomas Berg")))))


def page_to(user):
    page = wait_for("a page to " + user, lambda: pager.pages(user), 90)[0]
    return page, page["link"].removeprefix(PUBLIC)


with InitCluster() as c:
    for node in c.nodes:
        config = pathlib.Path(node.config)
        config.write_text(config.read_text().replace(
            "pager:\n", "pager:\n  last_gasp_seconds: 6\n  public_url: %s\n" % PUBLIC))
    c.start()
    pager, cli, survivor = Pager(c), Cli(c), c.nodes[0]
    for number, user in enumerate(("before", "alone", "private", "long")):
        pager.person(user)
        pager.service(number, (user, 3600))
        cli.ok("runbook", "create", "any-%d" % number, "-s", "s%d" % number, "--text", "General advice")
        cli.ok("runbook", "create", "disk-%d" % number, "-s", "s%d" % number, "--title", "Disk is full",
               "--match", "class=disk", "--text", LONG if user == "long" else DISK)
    pager.call("ServiceService/UpdateService", service=dict(name="s2", runbooksNeedLogin=True))
    deploy(0, "4790: Cache tax rates")
    fire(0, "other")
    early, early_link = page_to("before")
    check("Last deploy: 4790: Cache tax rates (Tomas Berg, just before the alert)" in early["text"], early["text"])
    c.settle()

    step("two of three regions are lost, and alerts are accepted without a quorum")
    for node in c.nodes[1:]:
        node.process.kill()
    fire(1, "disk")
    fire(2, "disk")
    fire(3, "disk")
    page, link = page_to("alone")
    check(page["no_quorum"] and "Runbook: Disk is full" in page["text"], str(page))

    step("the link has the runbook that the labels select, in one small response")
    html = visit(link)
    check("<strong>Delete old logs.</strong>" in html and "General advice" not in html, html[-2500:])
    check("<script" not in html and len(html.encode()) <= LINK_PAGE_BYTES, "%d bytes" % len(html))
    deploy(1, "Roll back 4812")
    html = visit(link, "do=ack")
    check("You acknowledged" in html and '<details class="card" open>' in html and "Delete old logs" in html,
          html[-2500:])
    check("Roll back 4812" in html and len(html.encode()) <= LINK_PAGE_BYTES, html[-2500:])

    step("so has the link of an alert from before the outage")
    html = visit(early_link)
    check("General advice" in html and "4790: Cache tax rates" in html and "Delete old logs" not in html, html[-2500:])

    step("a service can require a login, and a long runbook has a page of its own")
    link = page_to("private")[1]
    for html in visit(link), visit(link + "?runbook"), visit(link, "do=ack"):
        check("Log in to read" in html and "Delete old logs" not in html, html[-2500:])
    link = page_to("long")[1]
    html = visit(link)
    check('href="?runbook"' in html and len(html.encode()) <= LINK_PAGE_BYTES, html[-2500:])
    check("Check replica 699" in visit(link + "?runbook"), "the long runbook is incomplete")

    step("the command line reads them from the survivor too")
    shown = cli.ok("alert", "show", page["alert"]["id"], "--stale")
    check("Delete old logs" in shown and "Roll back 4812" in shown, shown)
    check("Delete old logs" in cli.ok("runbook", "show", "disk-2", "--stale"), "runbook show")

    step("the deploy from the outage reaches the cluster")
    for node in c.nodes[1:]:
        c.start_node(node)
    wait_for("the merge", lambda: "Roll back 4812" in cli("change", "list", "-s", "s1")[1], 90)
