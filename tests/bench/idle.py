#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Disk writes, CPU and memory of three nodes that only run probes, and then an outage of all targets: see README.md."""
import argparse
import asyncio
import collections
import concurrent.futures
import os
import pathlib
import re
import sys
import threading
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from harness import pages, procs, watchfire  # noqa: E402

FLUSH_S = 600  # WF_TALLY_FLUSH_MS
SERVICES, CONNECTIONS = 10, 16


class Target(asyncio.Protocol):
    """Answers every request with `status`, or never if that is None."""
    status, requests = 200, 0

    def connection_made(self, transport):
        self.transport = transport

    def data_received(self, data):
        Target.requests += 1
        if Target.status:
            self.transport.write(b"HTTP/1.1 %d Status\r\nContent-Length: 0\r\n\r\n" % Target.status)
            self.transport.close()


def start_target():
    loop = asyncio.new_event_loop()
    server = loop.run_until_complete(loop.create_server(Target, "127.0.0.1", 0, backlog=4096))
    threading.Thread(target=loop.run_forever, daemon=True).start()
    return "http://%s:%d/" % server.sockets[0].getsockname()


def create_probes(pager, count):
    url, leader = start_target(), pager.cluster.leader()
    pager.person("sam")
    for number in range(SERVICES):
        pager.service(number, ("sam", 3600))

    def create(first):
        connection = pager.connect(leader, 60)
        for i in range(first, count, CONNECTIONS):
            pager.post("/watchfire.v1.ProbeService/CreateProbe", dict(requestId="%032d" % i, probe=dict(
                name="p%d" % i, url=url + str(i), service="s%d" % (i % SERVICES))), connection)

    with concurrent.futures.ThreadPoolExecutor(CONNECTIONS) as pool:
        list(pool.map(create, range(CONNECTIONS)))


def await_verdicts(pager, verdict):
    """Returns the seconds until all probes have that verdict in the state."""
    began = time.monotonic()
    while any(p["condition"]["verdict"] != "PROBE_VERDICT_" + verdict
              for p in pager.all("ProbeService/ListProbes", "probes")):
        if time.monotonic() - began > 300:
            sys.exit("not all probes are %s after five minutes" % verdict)
        time.sleep(2)
    return time.monotonic() - began


def usage(cluster):
    """Returns the mean node's bytes written and CPU seconds, by thread name and under "total"."""
    written, cpu = collections.Counter(), collections.Counter()
    for node in cluster.nodes:
        process = pathlib.Path("/proc/%d" % node.process.pid)
        for task in process, *process.glob("task/*"):
            try:
                name, io, stat = ((task / file).read_text() for file in ("comm", "io", "stat"))
            except OSError:  # the thread has ended, and still counts in the total
                continue
            name = "total" if task == process else name.strip()
            written[name] += int(re.search(r"\nwrite_bytes: (\d+)", io)[1]) / len(cluster.nodes)
            ticks = sum(map(int, stat.rpartition(")")[2].split()[11:13]))
            cpu[name] += ticks / os.sysconf("SC_CLK_TCK") / len(cluster.nodes)
    return written, cpu


def measure_idle(cluster, seconds):
    before, requests = usage(cluster), Target.requests
    time.sleep(seconds)
    written, cpu = (now - then for now, then in zip(usage(cluster), before))
    for name in sorted(written | cpu):
        print("%-16s %9.0f kB written %6.2f s of CPU" % (name, written[name] / 1e3, cpu[name]), flush=True)
    result = "cpu_percent=%.1f checks_per_s=%.1f" % (
        100 * cpu["total"] / seconds, (Target.requests - requests) / seconds)
    if seconds % FLUSH_S == 0:  # any other window would miss deferred writes
        result += " written_mb_per_day=%.0f" % (written["total"] / seconds * 86400 / 1e6)
    return result + " rss_mib=%.0f" % (max(node.process.memory_kib() for node in cluster.nodes) / 1024)


def measure_outage(pager, hang):
    if pager.call("AlertService/ListAlerts").get("alerts"):
        sys.exit("healthy targets have opened alerts")
    began, Target.status = time.monotonic(), None if hang else 503
    down = await_verdicts(pager, "DOWN")
    Target.status = 200
    up = await_verdicts(pager, "UP")
    if not pager.pages():
        sys.exit("the outage has paged nobody")
    return "first_page_s=%.1f all_down_s=%.0f all_up_s=%.0f peak_rss_mib=%.0f" % (
        pager.pages()[0]["at"] - began, down, up,
        max(node.process.memory_kib("VmHWM") for node in pager.cluster.nodes) / 1024)


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--probes", type=int, default=100)
    parser.add_argument("--seconds", type=int, default=FLUSH_S,
                        help="idle time; daily writes need a multiple of %d" % FLUSH_S)
    parser.add_argument("--hang", action="store_true", help="in the outage, targets time out instead of answering 503")
    options = parser.parse_args()
    cluster = watchfire.Cluster(procs.directory("watchfire-idle."))
    cluster.start()
    pager = pages.Pager(cluster)
    create_probes(pager, options.probes)
    print("all probes are up after %.0f s" % await_verdicts(pager, "UP"), flush=True)
    time.sleep(35)  # for the checkpoint of the setup's writes
    print(measure_idle(cluster, options.seconds), measure_outage(pager, options.hang))


if __name__ == "__main__":
    main()
