#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The server's CPU time for an incident's panel while a region with many alerts fails and recovers: see README.md."""
import argparse
import ctypes
import os
import sys
import time
from collections.abc import Callable
from typing import Any

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from harness import pages, procs, watchfire  # noqa: E402
from harness.lib import check, wait_for  # noqa: E402

BATCH = 100


class Bench:
    def __init__(self, folder: str, services: int, alerts: int) -> None:
        self.cluster = watchfire.Cluster(folder, 1)
        self.cluster.start()
        self.pager, self.services, self.each = pages.Pager(self.cluster), services, alerts // services
        self.clock = ctypes.c_int()
        ctypes.CDLL(None).clock_getcpuclockid(self.cluster.nodes[0].process.pid, ctypes.byref(self.clock))
        self.pager.person("ada")
        for i in range(services):
            self.pager.service(i, ("ada", 86400))
        self.send(0, "firing", "us-east-1", range(1))
        self.incident = self.pager.call("IncidentService/DeclareIncident", title="eu-west-1 is down")["incident"]["id"]
        self.slowest = 0.0

    def send(self, service: int, status: str, region: str, pods: range) -> None:
        def alert(pod: int) -> dict[str, Any]:
            name = f"api-7d9f8b6c5-{pod}"
            labels = dict(alertname="TargetDown", severity="critical", env="prod", region=region, cluster="main",
                          zone=region + "abc"[pod % 3], namespace=f"s{service}", job="api", pod=name)
            return dict(status=status, fingerprint=f"{region}/{pod}", labels=labels,
                        generatorURL="https://prometheus.example.org/graph?g0.expr=up",
                        annotations=dict(summary=f"{name} is down", description="It has not answered for 5 minutes."))

        for first in range(0, len(pods), BATCH):
            self.pager.post(f"/hooks/alertmanager/{service:032}",
                            dict(alerts=[alert(pod) for pod in pods[first:first + BATCH]]))

    def cpu_at_rest(self) -> float:
        now = time.clock_gettime(self.clock.value) * 1000
        while True:
            time.sleep(0.05)
            before, now = now, time.clock_gettime(self.clock.value) * 1000
            if now - before < 1:
                return now

    def read(self, method: str) -> Any:
        return self.pager.call(method, incidentId=self.incident)

    def measure(self, phase: str, is_expected: Callable[[Any], bool]) -> None:
        wait_for(phase, lambda: is_expected(self.read("AlertService/GetOutage")), 300, 1)
        for method in "AlertService/GetOutage", "IncidentService/GetBrief":
            times = []
            for _ in range(5):
                self.pager.call("IncidentService/AddNote", incidentId=self.incident, text="It empties the cache")
                before = self.cpu_at_rest()
                self.read(method)
                times.append(self.cpu_at_rest() - before)
            print(f"{phase:12} {method.split('/')[1]:10} {min(times):5.0f} ms", flush=True)
            if method.endswith("Outage"):
                self.slowest = max(self.slowest, min(times))

    def run(self) -> None:
        total = self.services * self.each

        def count(group: str, field: str, n: int) -> Callable[[Any], bool]:
            return lambda answer: answer.get("summary", {}).get(group, {}).get(field) == n

        for i in range(self.services):
            self.send(i, "firing", "eu-west-1", range(self.each))
        self.measure("not held", lambda answer: answer.get("sharedPlace", {}).get("alerts") == total)
        self.pager.call("IncidentService/HoldPlace", incidentId=self.incident, matchers=["region=eu-west-1"])
        self.measure("held", count("broken", "waiting", total))
        for i in range(self.services // 2):
            self.send(i, "resolved", "eu-west-1", range(self.each))
        self.measure("recovering", count("recovered", "alerts", self.services // 2 * self.each))
        self.pager.call("HeartbeatService/CreateHeartbeat", heartbeat=dict(
            name="prometheus", service="s0", every="1s", grace="1s", labels=["region=eu-west-1"]))
        self.measure("silent", count("unknown", "alerts", total - self.services // 2 * self.each))
        check(not self.read("AlertService/GetOutage")["summary"].get("incomplete"), "the summary is incomplete")
        print(f"panel_ms={self.slowest:.0f}")


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--alerts", type=int, default=10000)
    parser.add_argument("--services", type=int, default=50)
    options = parser.parse_args()
    Bench(procs.directory("watchfire-outage."), options.services, options.alerts).run()


main()
