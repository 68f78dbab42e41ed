#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""On three real nodes: probes of providers, the product's health, and the heartbeat to deploy/'s receiver."""
import contextlib
import pathlib
import re
import shlex
import socket
import subprocess
import sys
import urllib.parse

from harness.lib import Cli, check, step, wait_for
from harness import procs
from harness.providers import SECRET
from harness.pager_cluster import ADA, Pager

RECEIVER = pathlib.Path(__file__).resolve().parents[3] / "deploy" / "heartbeat-receiver"
BEATS = "watchfire_outside_heartbeats_total"
VITALS = """
vitals:
  - {name: apps, display_name: Apps impacted, source: pushed, unit: apps, warn_above: 0, bad_above: 99.5, fresh_for: 1h}
  - {name: http, source: availability, probes: [shop], bad_below: 100}
  - {name: speed, source: latency, probes: [shop], bad_above: 60000}
probes:
  - {name: shop, url: "tcp://127.0.0.1:%d", every: 1s, down_after: none}
"""


def wf(line):
    return Cli(c).ok("--timeout", "50", *shlex.split(line))


def shows(line, pattern):
    found = wait_for("%s with %s" % (line, pattern), lambda: re.search(pattern, wf(line)), 60, 0.5)
    print("$ watchfire %s\n%s" % (line, found.string), flush=True)


def providers():
    step("each region probes each kind of provider, and nobody gets a message")
    for channel in ADA:
        c.provider(channel, channel)
    shows("provider probes", r"(.* good .*\n){%d}" % (3 * len(ADA)))
    check(not c.unread(), str(c.unread()))
    for channel in "email", "mattermost":
        wf("provider disable " + channel)

    step("what would fail a page is found before it")
    for name in "sms", "slack":
        c.call("ProviderService/SetProviderSecret", name=name, secret="wrong")
    c.world.probe_faults.update(voice=(200, {"status": "suspended"}), pushover=(200, {"remaining": 0}), ntfy=(200, "<html>"))
    wf("provider update exec --program gone")
    shows("provider probes", "".join(r"(%s.*\n){3}" % row for row in (
        "exec.*failing.*not in", "ntfy.*failing.*format", "pushover.*refused.*used up", "slack.*refused.*invalid_auth",
        "sms.*refused.*401", "voice.*refused.*suspended")))
    for name in "exec", "ntfy", "pushover", "slack", "voice":
        wf("provider disable " + name)
    c.provider("sms", "sms-2", rank=1)
    shows("provider show sms-2", r"(.* good .*\n){3}")
    c.person("bob", sms="+15551230125")
    check("failedAt" not in str(c.call("ProviderService/GetProvider", name="sms")), "the first provider was tried")

    step("the first attempt leaves from the one region that has a way out")
    c.person("ada", webhook="ada-hook")
    way = c.others(c.leader())[-1]
    c.world.cut_off = {node.name for node in c.others(way)}
    shows("provider show webhook", r"(?s)(-1 +failing.*){2}")
    blocked = sorted(c.others(way), key=lambda node: node.region)
    said = Cli(c)("doctor")[1]
    check("fails from %s, %s:" % tuple(node.region for node in blocked) in said and
          "DNS of %s, %s," % tuple(node.name for node in blocked) in said, said)
    alert, m = c.page("ada"), c.take("ada-hook")
    check(c.ledger(alert, "ATTEMPT")[0]["node"] == way.name, str(c.ledger(alert, "ATTEMPT")))
    c.world.cut_off = set()
    return urllib.parse.urlsplit(m.fields["link"]).path


def vitals(link):
    step("vitals come first")
    with socket.create_server(("127.0.0.1", 0), backlog=1000) as shop:
        file = pathlib.Path(c.folder, "vitals.yaml")
        file.write_text(VITALS % shop.getsockname()[1])
        wf("apply -y %s" % file)
        shows("health", r"impacted +UNKNOWN.*\nhttp +good +100 %\s*\nspeed +good +[\d.]+ ms")
    shows("vital push apps 120", "bad")
    for line in "status", "overview", "brief":
        shows(line, r"^PRODUCT HEALTH.*\nApps impacted +BAD +120 apps +above 99.5\nhttp +BAD")
    shows("vital push apps 0", "good")
    check("0 apps, good" in c.get(c.leader(), link, 30)[1], "the page behind the link")
    check("vital" in Cli(c)("probe", "delete", "shop", "-y")[2], "a probe stays while a vital names it")


def without_a_quorum():
    step("without a quorum the heartbeat stops, and a number still goes stale")
    wait_for("heartbeats", lambda: all(c.metric(node, BEATS) for node in c.nodes), 60)
    wf("vital update apps --fresh-for 5s")
    wf("vital push apps 0")
    c.settle()
    last = c.nodes[0]
    for node in c.others(last):
        node.process.kill()
    wait_for("the loss", lambda: not c.ready(last), 60)
    missed.write_text("")
    wait_for("the receiver's alarm", lambda: all(node.region in missed.read_text() for node in c.nodes), 60)
    shows("status --stale", "impacted +UNKNOWN +0 apps +stale")
    before = c.metric(last, BEATS)
    c.start_node(c.nodes[1])
    wait_for("heartbeats again", lambda: c.metric(last, BEATS) > before, 60)
    check(SECRET not in pathlib.Path(last.log).read_text(), "a secret is in the log")
    check(last.stop() == 0, "it stops in order")


port = procs.free_ports(1)[0]
with Pager('  provider_probe_seconds: 2\n  heartbeat_seconds: 1\n  heartbeat_url: "http://127.0.0.1:%d/%s/{region}"\n'
           % (port, SECRET)) as c, contextlib.ExitStack() as end:
    missed = pathlib.Path(c.folder, "missed")
    receiver = end.enter_context(subprocess.Popen(
        [sys.executable, RECEIVER, "127.0.0.1:%d" % port, SECRET, "2", "echo >>%s" % missed, *(n.region for n in c.nodes)]))
    end.callback(receiver.kill)
    c.start()
    vitals(providers())
    without_a_quorum()
