#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Prometheus's batches of new and repeated alerts on one node, beside Alertmanager: see README.md."""
import concurrent.futures
import datetime
import http.client
import json
import os
import statistics
import subprocess
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from harness import procs, watchfire  # noqa: E402
from paging import cpu_us, start_alertmanager  # noqa: E402

SERVICES, BATCHES, BATCH, ROUNDS = 4, 50, 64, 3
STARTED = datetime.datetime.now(datetime.timezone.utc)


def batch(service, name):
    ends = datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(minutes=4)
    return json.dumps([{
        "labels": dict(alertname="PodCrashLooping", severity="warning", service="s%d" % service, container="app",
                       pod="web-%s-%d" % (name, i), job="kube-state-metrics", cluster="prod",
                       prometheus="monitoring/k8s"),
        "annotations": dict(summary="A pod keeps restarting", description="Pod web-%d is waiting to restart. " % i * 3),
        "startsAt": STARTED.isoformat(), "endsAt": ends.isoformat(), "generatorURL": "http://prometheus.example/graph",
    } for i in range(BATCH)]).encode()


def send(address, key, bodies):
    connection = http.client.HTTPConnection(address, timeout=60)
    for body in bodies:
        connection.request("POST", "/api/v2/alerts", body,
                           {"Content-Type": "application/json", "Authorization": "Bearer " + key})
        response = connection.getresponse()
        text = response.read()
        if response.status != 200:
            sys.exit("%s answered %d: %s" % (address, response.status, text[:200]))


def measure(address, process, keys, number):
    """Sends the alerts of that round. Returns alerts per second, and microseconds of CPU for each."""
    work = [[batch(s, "%d-%d" % (number, b)) for b in range(BATCHES)] for s in range(SERVICES)]
    n, used, began = SERVICES * BATCHES * BATCH, cpu_us(process), time.monotonic()
    with concurrent.futures.ThreadPoolExecutor(SERVICES) as pool:
        list(pool.map(send, [address] * SERVICES, keys, work))
    return n / (time.monotonic() - began), (cpu_us(process) - used) / n


def start_node(folder, wrapper=()):
    """Returns the process, its HTTP address, and an integration key for each service."""
    listen, address = ("127.0.0.1:%d" % port for port in procs.free_ports(2))
    node = procs.Process([*wrapper, watchfire.binary("watchfired"), "serve", "--dir", folder + "/node",
                          "--listen", listen, "--http-listen", address], folder + "/node.log")

    def cli(*args):
        return subprocess.run([watchfire.binary("watchfire"), "--config", folder + "/node/admin/config.yaml", *args],
                              capture_output=True, text=True)
    deadline = time.monotonic() + 60
    while cli("policy", "create", "p", "--step", "admin 30m").returncode != 0:
        if time.monotonic() > deadline:
            sys.exit("the node did not start")
        time.sleep(0.2)
    keys = []
    for service in range(SERVICES):
        cli("service", "create", "s%d" % service, "--policy", "p").check_returncode()
        keys.append(cli("key", "create", "s%d" % service, "-q").stdout.strip())
    return node, address, keys


def main():
    folder = procs.directory("watchfire-prometheus.")
    node, address, keys = start_node(folder)
    manager, its_process = start_alertmanager(folder, None)
    ratios = {"new": [], "repeat": []}
    for number in range(ROUNDS):
        for kind in ratios:
            ours, theirs = measure(address, node, keys, number), measure(manager, its_process, keys, number)
            ratios[kind].append(ours[0] / theirs[0])
            print("%-6s watchfire %6.0f/s %4.0f us   alertmanager %6.0f/s %4.0f us" % (kind, *ours, *theirs))
    print("ratio_new=%.2f ratio_repeat=%.2f" % tuple(map(statistics.median, ratios.values())))


if __name__ == "__main__":
    main()
