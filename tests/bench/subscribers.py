#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Measures the time from an alert to its page on three nodes, alone and during an update to all subscribers."""
import argparse
import concurrent.futures
import math
import multiprocessing
import os
import pathlib
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from harness import audience, pages, procs, watchfire  # noqa: E402

TARGET_MS, ALERT_EVERY_S, UPDATE_PATIENCE_S = 100, 0.1, 1800


def receive(pipe):
    """Runs in its own process, so that the subscribers' traffic does not delay the receiver of pages."""
    arrived = []
    pipe.send((audience.Relay("127.0.0.1", arrived, parse=False).provider("relay"),
               audience.Hooks("127.0.0.1", arrived).url))
    while pipe.recv():
        pipe.send(len({message.to for message in list(arrived)}))


def add_encryption_key(cluster):
    """It signs the unsubscribe links, so no update leaves without it."""
    key = pathlib.Path(cluster.folder, "pager.key")
    key.touch(0o600)
    key.write_text(os.urandom(32).hex() + "\n")
    for node in cluster.nodes:
        with open(node.config, "a") as config:
            config.write("pager: {key_file: %s}\n" % key)


def subscribe(pager, addresses):
    connection = pager.connect(pager.cluster.nodes[0], pages.PATIENCE_S)
    for address in addresses:
        pager.post("/watchfire.v1.SiteService/CreateSubscriber", dict(subscriber=dict(address=address)), connection)


def page_times(pager, services, go_on=lambda: True):
    """Each service has its own person, because a contact method gets one page a minute. Returns milliseconds."""
    connection, sent = pager.connect(pager.cluster.nodes[0], pages.PATIENCE_S), {}
    connection.connect()
    for service in services:
        if not go_on():
            break
        sent["u%d" % service] = time.monotonic()
        pager.fire(service, connection=connection)
        time.sleep(ALERT_EVERY_S)
    wait("all pages", lambda: all(map(pager.pages, sent)), pages.PATIENCE_S)
    return sorted(1000 * (pager.pages(user)[0]["at"] - at) for user, at in sent.items())


def wait(what, condition, seconds):
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end:
            sys.exit("waited %d s for %s" % (seconds, what))
        time.sleep(0.2)


def p99(times):
    return round(times[math.ceil(0.99 * len(times)) - 1], 1)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--emails", type=int, default=10000)
    parser.add_argument("--webhooks", type=int, default=500)
    parser.add_argument("--alerts", type=int, default=200)
    options = parser.parse_args()
    pipe, other_end = multiprocessing.Pipe()
    multiprocessing.Process(target=receive, args=(other_end,), daemon=True).start()
    relay, url = pipe.recv()
    addresses = ["c%d@example.test" % i for i in range(options.emails)]
    addresses += ["%s/%d" % (url, i) for i in range(options.webhooks)]

    def sending():
        pipe.send(True)
        return pipe.recv() < len(addresses)

    cluster = watchfire.Cluster(procs.directory("wf-subscribers."), 3)
    add_encryption_key(cluster)
    cluster.start()
    pager = pages.Pager(cluster)
    pager.call("ProviderService/CreateProvider", provider=relay)
    pager.call("SiteService/CreateSite", site=dict(
        name="status", url="https://status.example.test", groups=["Shop"], mailProvider="relay"))
    services = range(2 * options.alerts)
    with concurrent.futures.ThreadPoolExecutor(8) as pool:
        list(pool.map(lambda i: (pager.person("u%d" % i), pager.service(i, ("u%d" % i, 86400))), services))
        list(pool.map(lambda i: subscribe(pager, addresses[i::8]), range(8)))
    incident = pager.call("IncidentService/DeclareIncident", title="Checkout fails")["incident"]["id"]
    cluster.settle()

    print("%d subscribers and %d services are set up" % (len(addresses), len(services)), flush=True)
    alone = page_times(pager, services[::2])
    posted = time.monotonic()
    pager.call("StatusService/PostStatus", incidentId=incident, kind="STATUS_KIND_INVESTIGATING",
               body="We are investigating failed payments.", componentGroups=["Shop"], overrideFindings=True)
    during = page_times(pager, services[1::2], sending)
    wait("the update to reach every subscriber", lambda: not sending(), UPDATE_PATIENCE_S)
    print("p99_alone_ms=%.1f p99_during_update_ms=%.1f pages_during_update=%d update_s=%.0f" % (
        p99(alone), p99(during), len(during), time.monotonic() - posted), flush=True)
    sys.exit(p99(during) > TARGET_MS)


if __name__ == "__main__":
    main()
