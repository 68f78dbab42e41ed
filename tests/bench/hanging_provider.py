#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Measures the time from an alert's acceptance to its page on three nodes, while the first of two providers hangs."""
import os
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from harness import pages, procs, watchfire  # noqa: E402

TARGET_S = 4


def measure(pager, spare, service):
    """Returns the seconds until the second provider has the page, and the page."""
    before = len(spare.arrived)
    pager.fire(service)
    accepted = time.monotonic()
    while len(spare.arrived) == before:
        if time.monotonic() > accepted + pages.PATIENCE_S:
            sys.exit("no page arrived")
        time.sleep(0.01)
    return max(spare.arrived[before]["at"] - accepted, 0), spare.arrived[before]


def main():
    cluster = watchfire.Cluster(procs.directory("wf-hanging."), 3)
    cluster.start()
    pager = pages.Pager(cluster)
    for service, user in enumerate(("ada", "bob"), 1):
        pager.person(user)
        pager.service(service, (user, 3600))
    spare = pages.Phones("127.0.0.1")
    pager.status = lambda page: time.sleep(60) or 503
    pager.call("ProviderService/CreateProvider", provider=dict(
        name="spare", rank=1, channel="CHANNEL_WEBHOOK", url="http://%s:%d/" % spare.server_address))
    cluster.settle()
    first_s, first = measure(pager, spare, 1)
    next_s, _ = measure(pager, spare, 2)
    labelled = bool(first.get("repeat"))
    print("accept_to_page_s=%.2f labelled=%d next_alert_s=%.2f" % (first_s, labelled, next_s), flush=True)
    sys.exit(0 if labelled and max(first_s, next_s) <= TARGET_S else 1)


if __name__ == "__main__":
    main()
