#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Applies, exports and prunes a large configuration while alerts arrive: see README.md."""
import argparse
import concurrent.futures
import json
import os
import pathlib
import subprocess
import sys
import threading
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from harness import pages, procs, watchfire  # noqa: E402

LIMITS = dict(users=10000, teams=5000, schedules=5000, policies=10000, services=25000, routes=25000, probes=5000,
              heartbeats=10000, keys=25000)
# A contact method gets one page a minute, so the alerts rotate through enough people.
RESPONDERS, ALERT_EVERY_S = 130, 0.5


def configuration(percent, probed_port):
    """That share of every limit, less what the benchmark itself uses."""
    own = dict(users=RESPONDERS + 5, policies=RESPONDERS, services=RESPONDERS)
    size = {kind: min(limit * percent // 100, limit - own.get(kind, 0)) for kind, limit in LIMITS.items()}

    def name(kind, i):
        return "%s-%d" % (kind, i % size[kind])

    def people(first, n):
        return [name("users", first + i) for i in range(min(n, size["users"]))]

    fields = dict(
        users=lambda i: dict(display_name="Engineer %d" % i, time_zone="Europe/Prague"),
        teams=lambda i: dict(members=people(i, 8 if i % 250 else 1000)),
        schedules=lambda i: dict(time_zone="America/Lima", layers=[
            dict(users=people(i + k, 6), unit="week", first_handover="2026-01-05T09:00")
            for k in range(2 if i % 250 else 32)]),
        policies=lambda i: dict(steps=[dict(schedules=[name("schedules", i)]), dict(teams=[name("teams", i)])]),
        services=lambda i: dict(team=name("teams", i), policy=name("policies", i)),
        routes=lambda i: dict(service=name("services", i), matchers=["tier=db"], to_service=name("services", i + 1)),
        probes=lambda i: dict(url="tcp://127.0.0.1:%d" % probed_port, service=name("services", i), every="1h"),
        heartbeats=lambda i: dict(service=name("services", i), every="25h"),
        keys=lambda i: dict(service=name("services", i), sha256="%064x" % i))
    return {kind: [dict(name=name(kind, i), **fields[kind](i)) for i in range(n)] for kind, n in size.items()}


class Bench:
    def __init__(self, folder, nodes):
        self.cluster = watchfire.Cluster(folder, nodes)
        self.cluster.start()
        self.pager, self.alerts, self.worst = pages.Pager(self.cluster), 0, 0
        for i in range(RESPONDERS):
            self.pager.person("p%d" % i)
            self.pager.service(i, ("p%d" % i, 3600))

    def node_cpu(self):
        stats = [pathlib.Path("/proc/%d/stat" % node.process.pid).read_text().split() for node in self.cluster.nodes]
        return sum(int(stat[13]) + int(stat[14]) for stat in stats) / os.sysconf("SC_CLK_TCK")

    def peak_mib(self):
        return max(node.process.memory_kib("VmHWM") for node in self.cluster.nodes) / 1024

    def page_until(self, done):
        """Returns the longest time from an alert's request to its page."""
        longest = 0
        while not done.wait(ALERT_EVERY_S):
            self.alerts += 1
            person = "p%d" % (self.alerts % RESPONDERS)
            known, began = len(self.pager.pages(person)), time.monotonic()
            self.pager.fire(self.alerts % RESPONDERS, "alert-%d" % self.alerts)
            while len(self.pager.pages(person)) == known:
                if time.monotonic() > began + pages.PATIENCE_S:
                    raise OSError("no page came for " + person)
                time.sleep(0.02)
            longest = max(longest, self.pager.pages(person)[known]["at"] - began)
        return longest

    def measure(self, title, *args):
        cert, key = self.cluster.admin
        argv = [watchfire.binary("watchfire"), "--endpoint", self.cluster.nodes[0].address, "--ca", self.cluster.ca,
                "--cert", cert, "--key", key, *args]
        done, began, cpu, own = threading.Event(), time.monotonic(), self.node_cpu(), sum(os.times()[2:4])
        with concurrent.futures.ThreadPoolExecutor(1) as pool:
            delay = pool.submit(self.page_until, done)
            try:
                result = subprocess.run(argv, capture_output=True, text=True,
                                        env=dict(os.environ, WATCHFIRE_CONFIG="/dev/null"))
            finally:
                done.set()
        if result.returncode:
            sys.exit("%s failed: %s" % (title, result.stderr[-1000:]))
        self.worst = max(self.worst, delay.result())
        print("%-12s %6.1f s; CPU: CLI %5.1f s, nodes %5.1f s; slowest page %.2f s; peak %.0f MiB" % (
            title, time.monotonic() - began, sum(os.times()[2:4]) - own, self.node_cpu() - cpu, delay.result(),
            self.peak_mib()), flush=True)
        return result.stdout


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--percent", type=int, default=100, help="share of the limits")
    parser.add_argument("--nodes", type=int, default=3)
    args = parser.parse_args()
    folder = procs.directory("watchfire-apply.")
    bench, file = Bench(folder, args.nodes), pathlib.Path(folder, "company.yaml")
    resources = configuration(args.percent, pages.Phones("127.0.0.1").server_port)
    resources["users"][0]["role"] = "admin"
    for service in resources["services"]:
        service["manager"] = "users-1"

    file.write_text(json.dumps(resources, indent=1))
    bench.measure("apply", "apply", file, "-y")
    file.write_text(bench.measure("export", "export"))
    if "Nothing to change" not in bench.measure("apply again", "apply", file, "-y"):
        sys.exit("the export differs from the cluster")
    bench.measure("user remove", "user", "remove", "users-1", "--successor", "users-0", "-y")
    file.write_text("routes: []\nprobes: []\nheartbeats: []\n")
    bench.measure("prune", "apply", file, "-y", "--prune")
    print("resources=%d slowest_page_s=%.2f peak_rss_mib=%.0f" % (
        sum(map(len, resources.values())), bench.worst, bench.peak_mib()))
    sys.exit(bench.worst > 1 or bench.peak_mib() > 200)


main()
