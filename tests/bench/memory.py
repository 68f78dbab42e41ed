#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""One server's heap while it handles more and more alerts, of which few are open at a time: see README.md."""
import argparse
import concurrent.futures
import os
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from harness import pages, procs, watchfire  # noqa: E402

SERVICES, READINGS = 16, 10


def handle(pager, service, numbers):
    connection = pager.connect(pager.cluster.nodes[0], 60)
    for number in numbers:
        key = f"host-{number}"
        pager.fire(service, key, connection)
        for action in "acknowledge", "resolve":
            pager.post("/v2/enqueue", dict(routing_key=f"{service:032}", event_action=action, dedup_key=key),
                       connection)
    connection.close()


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--alerts", type=int, default=160000)
    step = parser.parse_args().alerts // READINGS // SERVICES
    cluster = watchfire.Cluster(procs.directory("watchfire-memory."), 1)
    cluster.start()
    pager, heap = pages.Pager(cluster), []
    for service in range(SERVICES):
        pager.person(f"u{service}")
        pager.service(service, (f"u{service}", 3600))
    for first in range(0, READINGS * step, step):
        with concurrent.futures.ThreadPoolExecutor(SERVICES) as pool:
            list(pool.map(handle, [pager] * SERVICES, range(SERVICES), [range(first, first + step)] * SERVICES))
        heap.append(cluster.nodes[0].process.memory_kib("RssAnon") / 1024)
        print(f"{(first + step) * SERVICES:8} alerts: {heap[-1]:.0f} MiB", flush=True)
    print(f"halfway_mib={heap[READINGS // 2 - 1]:.0f} final_mib={heap[-1]:.0f}")


if __name__ == "__main__":
    main()
