#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""10,000 alerts of 200 services at once, on three nodes: see README.md."""
import argparse
import concurrent.futures
import os
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from harness import pages, procs, watchfire  # noqa: E402

ALERTS, SERVICES, CONNECTIONS = 10000, 200, 60
SHARES = (1, 2, 3, 4, 10, 30, 50, 100)  # of the services, one for each person


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=int, default=600, help="how long to count messages")
    seconds = parser.parse_args().seconds
    cluster = watchfire.Cluster(procs.directory("watchfire-storm."))
    cluster.start()
    pager = pages.Pager(cluster)
    people = ["p%d" % share for share in SHARES]
    for person in people:
        pager.person(person)
    for number, person in enumerate(person for person, share in zip(people, SHARES) for _ in range(share)):
        pager.service(number, (person, 3600))
    cluster.settle()
    idle = [node.process.memory_kib() for node in cluster.nodes]

    def send(first):
        connection = pager.connect(cluster.nodes[first % len(cluster.nodes)], 60)
        for i in range(first, ALERTS, CONNECTIONS):
            pager.fire(i % SERVICES, "host-%d" % i, connection)

    began = time.monotonic()
    with concurrent.futures.ThreadPoolExecutor(CONNECTIONS) as pool:
        list(pool.map(send, range(CONNECTIONS)))
    print("all accepted after %.1f s; counting messages for %d s" % (time.monotonic() - began, seconds), flush=True)
    time.sleep(max(0, began + seconds - time.monotonic()))

    above = max(node.process.memory_kib() - kib for node, kib in zip(cluster.nodes, idle)) / 1024
    got = {person: pager.pages(person) for person in people}
    for share, mine in zip(SHARES, got.values()):
        print("%3d services: %s" % (share, ", ".join("%d at %.1f s" % (p["alerts"], p["at"] - began) for p in mine)))
    first = max(mine[0]["at"] - began if mine else seconds for mine in got.values())
    most = max(map(len, got.values()))
    untold = ALERTS - sum({p["key"]: p["alerts"] for mine in got.values() for p in mine}.values())
    lost = ALERTS - len({alert["signal"]["key"] for alert in pager.all("AlertService/ListAlerts", "alerts")})
    print("lost=%d untold=%d first_message_s=%.1f most_messages=%d above_idle_mib=%.1f" % (lost, untold, first, most, above))
    sys.exit(lost != 0 or untold != 0 or first > 10 or most > 3 or above > 64)


main()
