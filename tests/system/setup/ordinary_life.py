#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Everyday operations and short faults wake no operator. A sender whose alerts are refused wakes them once.

The faults last for fixed times, because their length is what the test is about. Checks run four times as often as by
default, so a provider's blip lasts for half a check interval. Link cuts and restarts have their real length.
"""
import contextlib
import json
import subprocess

from harness.breakage_site import SERVER_NAMES, firewall
from harness.breakages import Harmless, breakage, describe, main, wait_until_resolved
from harness.lib import check, step
from harness.regions import wait_for_voters
from harness.s3_server import S3, SECRET, seaweedfs

PHONE = "+15550100110"
INTERVAL_S, LINK_CUT_S, REBOOT_S = 15, 30, 60


def wake_ups(site):
    return [describe(message) for message in site.messages() if message["urgent"]]


def alerts(site, prefix=""):
    return [alert for alert in site.own_alerts() if alert["signal"].get("key", "").startswith(prefix)]


def restarts(site):
    for server, seconds in zip(site.servers * 2, [0] * 3 + [REBOOT_S] * 3):
        server.stop()
        site.run_for(seconds)
        server.boot()
        wait_for_voters(site.admin, *SERVER_NAMES)


def load(site):
    post = site.sender()
    for number in range(200):
        check(post("/v2/enqueue", event(site.key, "resolve", str(number))) == 202, "an event was refused")


def rotations(site):
    for line in "cluster rotate-key -y", "cluster renew", "ca add -y", "ca drop -y":
        site.wf(line)
    site.wf("provider secret carrier", site.world.provider("sms", "carrier")[1])
    site.wf("settings s3-secret", SECRET)
    old = site.wf("key list -q")
    site.key = site.wf("key create db icinga -q")
    site.wf("key delete -y " + old)


def people_and_services(site):
    site.wf("user set dana responder")
    site.world.faults["+15550100999"] = [(400, dict(code=21211, message="invalid number"))] * 9
    site.wf("contact add sms +15550100999 --user dana -q")
    site.contact("dana", "sms", "+15550100111")
    site.wf("schedule create office --timezone UTC --user cy,dana --every week --start 2026-01-05T09:00 "
            "--hours 'mon-fri 09:00-17:00'")
    site.wf("policy create office --step schedule:office")
    site.wf("service create intranet --policy office")
    site.wf("service create unfinished")
    site.wf("oncall away --from 7d --until 14d")
    site.wf("user remove dana --successor cy --shifts-to cy -y")


@contextlib.contextmanager
def failing_provider(site, name):
    site.world.probe_faults[name] = 503, ""
    yield
    site.world.probe_faults.clear()


@contextlib.contextmanager
def failing_monitor(site):
    site.monitor.status = 503
    yield
    site.monitor.status = 200


def blips(site):
    for _ in range(2):
        for fault in (failing_provider(site, "carrier"), failing_provider(site, "pushes"), failing_monitor(site),
                      firewall(f"tcp dport {site.s3.ports[0]} reject with tcp reset"),
                      failing_provider(site, "hook")):
            with fault:
                site.run_for(INTERVAL_S / 2)


def isolated(site, server):
    """All servers share one address, so only the existing connections between the other two are let through."""
    others = [other for other in site.servers if other is not server]
    sockets = subprocess.check_output(["ss", "-Htnp"], text=True).splitlines()
    kept = ", ".join({line.split()[3].rpartition(":")[2] for line in sockets
                      if any(f"pid={other.process.child.pid}," in line for other in others)})
    return firewall(f"meta l4proto {{ tcp, udp }} th dport {server.port} drop; udp sport {server.port} drop; "
                    f"tcp dport {{ {others[0].port}, {others[1].port} }} tcp sport != {{ {kept} }} drop")


def link_cuts(site):
    for server in site.servers[0], site.servers[2]:
        with isolated(site, server):
            site.run_for(LINK_CUT_S)
        site.run_for(LINK_CUT_S)


def phone_without_signal(site):
    site.world.faults[PHONE] = ["undelivered"] * 100
    alert = site.wf("alert trigger db 'Replication lags' -q")
    site.wait("the next step", lambda: site.received("cy")[1:])
    site.wf("alert resolve -y " + alert)
    site.world.faults.clear()
    site.wait("an alert about the page", lambda: alerts(site, "problem/p"), 2)
    site.wf("alert trigger db 'Replication has stopped'")
    wait_until_resolved(site)


def event(key, action, name="load"):
    return json.dumps(dict(routing_key=key, event_action=action, dedup_key=name,
                           payload=dict(summary="High load", source="nagios", severity="critical")))


def retire_senders(site):
    """The host of a deleted service sends resolves, a job pings a deleted heartbeat, and a monitor sends alerts."""
    post = site.sender()
    site.wf("service create old --policy databases")
    site.wf("heartbeat create job --service db --every 1h")
    monitor_key, host_key = site.key, site.wf("key create old host -q")
    monitor_id, job_key = site.wf("key list db -q"), site.wf("key create db cron -q")

    def send(action):
        return [post("/v2/enqueue", event(host_key, "resolve")), post(f"/ping/{job_key}/job", ""),
                post("/v2/enqueue", event(monitor_key, action))]
    check(send("resolve") == [202, 200, 202], "the senders do not work")
    for line in "service delete old", "heartbeat delete job", "key delete " + monitor_id:
        site.wf(line + " -y")
    site.traffic = lambda: send("trigger")


class OneWakeUp:
    def while_broken(self, site):
        for prefix in "deleted/", "problem/heartbeat", "problem/deleted-key/":
            site.wait("the alert " + prefix, lambda: alerts(site, prefix), 2)
        return site.wait("the page", lambda: wake_ups(site))[0]

    def after_repair(self, site):
        wait_until_resolved(site)
        check(len(wake_ups(site)) == 1 and "nagios" in wake_ups(site)[0], str(wake_ups(site)))
        check(len(alerts(site, ("deleted/", "problem/heartbeat", "problem/deleted-key/"))) == 3,
              "a retired sender has several alerts")


def play(site, *events):
    for happen in events:
        step(happen.__name__.replace("_", " "))
        happen(site)
        check(not wake_ups(site), str(wake_ups(site)))


def start(site, servers):
    site.start(servers)
    site.provider("sms", "carrier")
    site.provider("ntfy", "pushes")
    site.responder("sms", PHONE)
    site.wf("user set cy responder")
    site.contact("cy", "webhook", "cy")
    site.wf("policy update databases --step 'bob 1m' --step 'cy 1h'")
    site.settle()


@breakage(Harmless(), min_interval=INTERVAL_S)
def servers_restart(site):
    start(site, 3)
    play(site, restarts)
    yield


@breakage(Harmless(), min_interval=60)
def links_blip(site):
    """isolated() also blocks new connections between the other servers, which faster checks would report."""
    site.start(3)
    play(site, link_cuts)
    log = site.wf("log show --since 1h --json")
    check("Region fra is back" in log and "Region syd is back" in log, "the cuts were not noticed")
    yield


@breakage(Harmless(), min_interval=INTERVAL_S)
def daily_work(site):
    start(site, 3)
    site.s3 = S3()
    site.back_up(site.s3)
    play(site, load, rotations, people_and_services, blips)
    yield


@breakage(OneWakeUp())
def phones_and_senders(site):
    start(site, 1)
    play(site, phone_without_signal, retire_senders)
    yield
    site.traffic = lambda: None


main(seaweedfs)
