#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""An escalation and an alert park three nodes. `cluster skip` keeps all other pages, and tells the operators."""
import os

from harness.lib import ADMIN, Cli, check, step
from harness.crashing_cluster import POISON, CrashingCluster
from harness.pages import Pager


def send(node, service, what):
    return c.post(node, "/v2/enqueue", dict(
        routing_key="%032d" % service, event_action="trigger", dedup_key=what, payload=dict(summary=what)))


def await_page(user, words):
    return c.until("a page to %s about %s" % (user, words),
                   lambda: [page for page in pager.pages(user) if words in str(page)], 120)[0]


def open_alerts():
    return [alert["signal"]["summary"] for alert in pager.call("AlertService/ListAlerts", open=True)["alerts"]]


with CrashingCluster() as c:
    key = os.path.join(c.home, "pager.key")
    with open(os.open(key, os.O_WRONLY | os.O_CREAT, 0o600), "w") as out:
        out.write(os.urandom(32).hex())
    for node in c.nodes:
        with open(node.config, "a") as config:
            config.write('pager: {key_file: "%s"}\n' % key)
    c.immune = set(c.nodes)
    c.start()
    pager, cli = Pager(c), Cli(c)
    for user in "ada", "bob", "owner", POISON:
        pager.person(user)
    c.grant_role("owner", ADMIN)
    pager.service(0, ("ada", 10), (POISON, 3600))
    pager.service(1, ("bob", 3600))
    c.settle()
    c.restart()
    c.await_agreement()

    step("an escalation parks the cluster; after the skip, the operators are paged for it")
    pager.fire(0)
    escalation = "the escalation of " + await_page("ada", "down")["alert"]["id"]
    c.await_parked()
    c.skip(0, escalation, "-y")
    c.await_agreement()
    print(await_page("owner", escalation)["title"])

    step("an alert parks the cluster; its spooled retry is skipped too, and the rest of the spool is merged")
    send(c.leader(), 1, POISON)
    parked = c.await_parked()[0]
    for what in "disk full", POISON:
        c.until("the spool to accept it", lambda: send(parked, 1, what)[0] == 202)
    c.skip(0, "an alert of service s1", "-y")
    c.await_agreement()
    await_page("bob", "disk full")
    c.until("empty spools", lambda: all("\nwatchfire_spool_items 0" in c.get(node, "/metrics")[1] for node in c.nodes))
    c.until("a refusal that ends the retries", lambda: send(c.leader(), 1, POISON)[0] == 400)
    c.await_agreement()
    check("disk full" in open_alerts() and POISON not in open_alerts() and len(c.skips()) == 2, str(open_alerts()))
    check(any("skipping an alert of service s1" in text for text in open_alerts()), str(open_alerts()))

    step("with a fixed version and `cluster unskip`, the escalation continues")
    c.restart(immune=c.nodes)
    c.await_agreement()
    check(not pager.pages(POISON), "the skipped escalation has paged")
    print(cli.ok("cluster", "unskip", "-y"))
    check(not any("skipping" in text for text in open_alerts()), str(open_alerts()))
    await_page(POISON, "down")
    c.await_agreement()
