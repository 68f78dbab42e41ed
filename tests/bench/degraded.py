#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Measures the first page for an alert that is sent at the moment when a majority of the nodes fails."""
import argparse
import json
import os
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from harness import pages, procs, watchfire  # noqa: E402

BATCH = 200


def fill(cluster, pager, count):
    """Opens alerts of about 1 KiB in services that page nobody."""
    connection = pager.connect(cluster.leader(), 60)
    for batch in range(count // BATCH):
        name, key = "filler-%d" % batch, "f%031d" % batch
        pager.call("ServiceService/CreateService", service=dict(name=name))
        pager.call("ServiceService/CreateRoutingKey", service=name, secret=key)
        alerts = [dict(labels=dict(alertname="a%d" % i, severity="info"), annotations=dict(description="x" * 900),
                       endsAt="2100-01-01T00:00:00Z") for i in range(BATCH)]
        connection.request("POST", "/api/v2/alerts", json.dumps(alerts), {"Authorization": "Bearer " + key})
        response = connection.getresponse()
        text = response.read()
        if response.status != 200:
            sys.exit("cannot open alerts: %s" % text)


def measure(nodes, fault, leader_survives, options):
    cluster = watchfire.Cluster(procs.directory("wf-degraded."), nodes)
    cluster.start()
    pager = pages.Pager(cluster)
    pager.person("ada")
    pager.service(1, ("ada", 3600))
    if options.hanging:
        spare = pages.Phones("127.0.0.1")
        spare.arrived, pager.status = pager.arrived, lambda page: time.sleep(60) or 503
        pager.call("ProviderService/CreateProvider", provider=dict(
            name="spare", rank=1, channel="CHANNEL_WEBHOOK", url="http://%s:%d/" % spare.server_address))
    fill(cluster, pager, options.open_alerts)
    cluster.settle()
    time.sleep(5)  # gossip is more patient with peers that it has hardly heard
    leader = cluster.leader()
    order = sorted(cluster.nodes, key=lambda node: (node is leader) == leader_survives)
    for node in order[:nodes // 2 + 1]:
        getattr(node.process, fault)()
    failed = time.monotonic()
    pager.fire(1, connection=pager.connect(order[-1], 30))
    accepted = time.monotonic()
    while not pager.pages():
        if time.monotonic() > accepted + pages.PATIENCE_S:
            sys.exit("no page arrived")
        time.sleep(0.1)
    time.sleep(4)  # for the other survivor's turn
    paged = pager.pages()[0]["at"]
    print("nodes=%d fault=%-6s leader_survives=%d state_mb=%d accept_to_page_s=%.1f failure_to_page_s=%.1f pages=%d" % (
        nodes, fault, leader_survives, os.path.getsize(order[-1].data + "/state/state.db") // 10**6,
        paged - accepted, paged - failed, len(pager.pages())), flush=True)
    for node in cluster.nodes:
        node.process.kill()


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--nodes", type=int, nargs="+", choices=(3, 5), default=(3, 5))
    parser.add_argument("--faults", nargs="+", choices=("kill", "freeze"), default=("kill", "freeze"))
    parser.add_argument("--leader", nargs="+", choices=("fails", "survives"), default=("fails", "survives"))
    parser.add_argument("--hanging", action="store_true", help="the first of two providers never responds")
    parser.add_argument("--open-alerts", type=int, default=0, help="to open beforehand")
    options = parser.parse_args()
    for nodes in options.nodes:
        for fault in options.faults:
            for leader in options.leader:
                measure(nodes, fault, leader == "survives", options)


if __name__ == "__main__":
    main()
