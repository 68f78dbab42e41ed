#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""An incident's writes with and without 10,000 requests a second to the status site: see README.md."""
import argparse
import json
import os
import re
import statistics
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from harness import outside, pages, procs, watchfire  # noqa: E402

OUTAGE = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "deploy", "demo", "outage-2012-06-30.json")
CLIENTS, WRITES_A_SECOND, POST_EVERY = 8, 100, 200


def post(pager, cluster, kind, body):
    pager.call("StatusService/PostStatus", incidentId=cluster.incident, kind="STATUS_KIND_" + kind.upper(), body=body,
               componentGroups=["Production", "Development"], overrideFindings=True)


def work(pager, cluster, seconds):
    """Notes at a steady pace, and now and then a status post. Returns the notes' p99 in ms."""
    leader, took = cluster.leader(), []
    start = time.monotonic()
    for i in range(int(seconds * WRITES_A_SECOND)):
        time.sleep(max(0, start + i / WRITES_A_SECOND - time.monotonic()))
        began = time.monotonic()
        leader.client.call(cluster.write_path, cluster.write_request())
        took.append((time.monotonic() - began) * 1000)
        if i % POST_EVERY == POST_EVERY // 2:
            post(pager, cluster, "update", "We are still working on it.")
    return statistics.quantiles(took, n=100)[98]


def under_load(pager, cluster, folder, options):
    """(p99 in ms, pages served each second)."""
    nodes = [cluster.leader()] if options.at == "leader" else cluster.nodes
    loads = [procs.Process(
        ["h2load", "-c", str(CLIENTS), "-m", "16", "--rps", str(options.rate / len(nodes) / CLIENTS),
         "-D", str(options.seconds + 1), "-H", ":authority: " + outside.NAME, "https://%s/" % node.public],
        os.path.join(folder, "h2load-%s-%d" % (node.name, time.monotonic_ns()))) for node in nodes]
    time.sleep(0.5)
    p99, served = work(pager, cluster, options.seconds), 0
    for load in loads:
        while load.alive():
            time.sleep(0.05)
        codes = re.search(r"status codes: (\d+) 2xx, 0 3xx, 0 4xx, 0 5xx", load.tail(30))
        if not codes:
            sys.exit("not all requests got the page:\n" + load.tail(30))
        served += int(codes[1])
    return p99, served / (options.seconds + 1)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--rate", type=int, default=10000)
    parser.add_argument("--seconds", type=int, default=10)
    parser.add_argument("--rounds", type=int, default=3)
    parser.add_argument("--at", choices=["all", "leader"], default="all")
    options = parser.parse_args()
    folder = procs.directory("watchfire-site.")
    cluster = watchfire.Cluster(folder)
    public = outside.Outside(cluster)
    cluster.start()
    pager = pages.Pager(cluster)
    pager.call("SiteService/CreateSite", site=dict(name="status", url="https://" + outside.NAME,
                                                   groups=["Production", "Development"]))
    with open(OUTAGE) as f:
        for said in json.load(f)["status_posts"]:
            post(pager, cluster, said["kind"], said["body"])
    work(pager, cluster, 1)
    print("the first page has %d bytes" % len(public.ask(cluster.leader(), "/").text.encode()))
    rounds = []
    for _ in range(options.rounds):
        rounds.append((work(pager, cluster, options.seconds), *under_load(pager, cluster, folder, options)))
        print("p99 of a write: %.2f ms alone, %.2f ms beside %.0f pages a second" % rounds[-1], flush=True)
    alone, beside, rate = map(statistics.median, zip(*rounds))
    print("pages_per_s=%.0f p99_alone_ms=%.2f p99_beside_ms=%.2f ratio_p99=%.2f" % (rate, alone, beside, beside / alone))


if __name__ == "__main__":
    main()
