#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Measures the time from an alert to its provider while expensive requests run in a loop: see README.md."""
import argparse
import collections
import concurrent.futures
import fnmatch
import gzip
import itertools
import json
import math
import multiprocessing
import os
import pathlib
import queue
import subprocess
import sys
import time
import urllib.parse

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from harness import pages, pb, procs, watchfire  # noqa: E402

TARGET_MS, STORM_MEDIAN_TARGET_MS, STORM_TARGET_MS = 50, 20, 75
ALERT_EVERY_S, CLIENTS, STORM_ALERTS = 0.07, 2, 2000
CONTACT_REST_S = 61  # a contact method gets one page a minute, so the alerts rotate through enough people
CAUSE, SYMPTOMS, SYMPTOM_SERVICES = 9100, 10000, 10  # the services after CAUSE depend on it
NOISY = 9000  # the first of the services that have the open alerts
DETAILS = ("Traceback (most recent call last): connection refused by café-db at port 5432. " * 40)[:3000]


def loads(bench):
    """Returns a function for each kind of load, which makes one request."""
    viewer, key = {"Authorization": "Bearer " + bench.viewer}, {"Authorization": "Bearer %032d" % NOISY}

    def http(method, path, body=None, headers=viewer, statuses=(200,)):
        def request(connection):
            connection.request(method, path, body, headers)
            answer = connection.getresponse()
            text = answer.read()
            if answer.status not in statuses:
                raise OSError("%s: %d %s" % (path[:60], answer.status, text[:300]))
        return request

    def call(method, **request):
        return http("POST", "/watchfire.v1." + method, json.dumps(request),
                    {**viewer, "Content-Type": "application/json"})

    def compressed(path, body, status=200, **headers):
        return http("POST", path, gzip.compress(body), {**key, **headers}, (status,))

    def apply(n):
        return lambda _: bench.apply(n)

    def markdown(text):  # each request has a new text, which no cache holds
        return lambda connection: call("IncidentService/RenderMarkdown", texts=[text + str(time.time())])(connection)

    def calendar(lines):  # as the admin, because viewers may not; the file is refused
        text = "BEGIN:VCALENDAR\nBEGIN:VEVENT\n%sEND:VEVENT\nEND:VCALENDAR\n" % lines
        return http("POST", "/watchfire.v1.HolidayCalendarService/ParseHolidays",
                    pb.encode({1: text}), {"Content-Type": "application/proto"}, (400,))

    def storm(connection):
        keys = ["storm-%d-%d" % (os.getpid(), next(bench.keys)) for _ in range(STORM_ALERTS)]
        for alerts in ([dict(key=k, summary=k + " is down") for k in keys],
                       [dict(key=k, status="resolved") for k in keys]):
            http("POST", "/hooks/json", json.dumps(alerts), key)(connection)

    def outage(connection):
        def count(**filters):
            request = dict(filters, open=True, count=True, pageSize=1, team="dependents")
            return bench.pager.post("/watchfire.v1.AlertService/ListAlerts", request, connection)["counts"]

        def send(status):
            for service in range(CAUSE + 1, CAUSE + 1 + SYMPTOM_SERVICES):
                alerts = [dict(key="pod-%d" % i, summary="pod %d fails" % i, status=status)
                          for i in range(SYMPTOMS // SYMPTOM_SERVICES)]
                bench.pager.post("/hooks/json/%032d" % service, alerts, connection)

        cause = bench.pager.call("AlertService/TriggerAlert", service="s%d" % CAUSE,
                                 signal=dict(summary="down", severity="ALERT_SEVERITY_CRITICAL"))["alert"]["id"]
        bench.pager.call("AlertService/AcknowledgeAlert", alertId=cause)
        send("firing")
        if count().get("silenced") != SYMPTOMS:
            raise OSError("not all symptoms wait: %s" % count())
        bench.pager.call("AlertService/ReleaseAlerts", behind=cause)
        while count().get("silenced"):
            time.sleep(0.5)
        send("resolved")
        bench.pager.call("AlertService/ResolveAlert", alertId=cause)

    terms = " OR ".join("description:*host%d*" % i for i in range(64))
    ended = [dict(labels=dict(alertname="Gone", instance="host-%d" % i), endsAt="2020-01-01T00:00:00Z")
             for i in range(10000)]
    return {
        "none": lambda _: time.sleep(0.1),
        "opsgenie_query": http("GET", "/v2/alerts/count?query=" + urllib.parse.quote(terms)),
        # A list of over five pages is read, and then refused.
        "alertmanager_list": http("GET", "/api/v2/alerts/groups", statuses=(200, 400)),
        "alert_search": call("AlertService/ListAlerts", open=True, count=True, query="CAFÉ naïve"),
        "alert_list": call("AlertService/ListAlerts", open=True, problemsFirst=True, allIds=True, pageSize=1000),
        "event_list": call("LogService/ListEvents", pageSize=1000),
        "event_search": call("LogService/SearchEvents", query="job*", pageSize=1000),
        "report": call("ReportService/GetPagerReport", weeks=52),
        "hours": call("ReportService/GetOnCallHours", startDate=time.strftime("%Y-01-01"),
                      endDate=time.strftime("%Y-12-31")),
        "doctor": call("DoctorService/Diagnose"),
        "gzip_body": compressed("/hooks/alertmanager", b'{"a":"' + b'" ' * 1990000),
        "charset_body": compressed("/hooks/alertmanager", b"\x82" * 4000000, 413,
                                   **{"Content-Type": "text/plain; charset=TSCII"}),
        "prometheus_batch": compressed("/api/v2/alerts", json.dumps(ended).encode()),
        "webhook_batch": compressed("/hooks/json", json.dumps(
            [dict(key="gone-%d" % i, status="resolved") for i in range(10000)]).encode()),
        "parse_md_tables": markdown("a\n-|-\n" * 10000),
        "parse_md_lists": markdown("- " * 16000 + "a" + "\n" * 32000),
        "parse_ical_memory": calendar(("CATEGORIES" + ";X-A=b" * 90 + ":a" + ("\n\n  " + ",a" * 98) * 5 + "\n") * 257),
        "parse_ical_cpu": calendar("URL:\n" * 100000),
        "apply_250": apply(250),
        "apply_1000": apply(1000),
        "outage": outage,
        "storm": storm,  # last, because its alerts stay in the state
    }


class Bench:
    def __init__(self, nodes, open_alerts, people):
        self.folder, self.open_alerts = procs.directory("watchfire-interference."), open_alerts
        self.cluster = watchfire.Cluster(self.folder, nodes)
        self.cluster.start()
        self.pager, self.node = pages.Pager(self.cluster), self.cluster.leader()
        self.pager.call("AccessService/GrantRole", name="vi", kind="ACTOR_KIND_USER", role="ROLE_VIEWER")
        self.viewer = self.pager.call("AccessService/CreateToken", name="load", owner="vi")["secret"]
        with concurrent.futures.ThreadPoolExecutor(8) as pool:
            list(pool.map(self.add_responder, range(people)))
        self.rested = collections.deque((i, 0) for i in range(people))
        self.fill()
        self.arrivals, self.keys = queue.Queue(), itertools.count()
        self.pager.status = lambda page: self.arrivals.put(page) or 204

    def add_responder(self, i):
        self.pager.person("p%d" % i)
        self.pager.service(i, ("p%d" % i, 3600))

    def fill(self):
        self.pager.person("noisy")
        for service in range(NOISY, NOISY + 10):
            self.pager.service(service, ("noisy", 3600))
        self.pager.call("TeamService/CreateTeam", team=dict(name="dependents"))
        for service in range(CAUSE, CAUSE + 1 + SYMPTOM_SERVICES):
            self.pager.service(service, ("noisy", 3600))
            if service != CAUSE:
                self.pager.call("ServiceService/UpdateService", updateMask="team,dependsOn", service=dict(
                    name="s%d" % service, team="dependents", dependsOn=["s%d" % CAUSE]))
        for first in range(0, self.open_alerts, 100):
            self.pager.post("/hooks/json/%032d" % (NOISY + first // 100 % 10), [
                dict(summary="job %d failed" % i, severity="info", details=DETAILS)
                for i in range(first, min(first + 100, self.open_alerts))], self.pager.connect(self.node, 60))
        self.cluster.settle()

    def apply(self, n):
        file = pathlib.Path(self.folder, "teams.yaml")
        file.write_text(json.dumps(dict(teams=[dict(name="t%d" % i, display_name=str(time.time())) for i in range(n)])))
        cert, key = self.cluster.admin
        subprocess.run([watchfire.binary("watchfire"), "--endpoint", self.node.address, "--ca", self.cluster.ca,
                        "--cert", cert, "--key", key, "apply", "-y", file], capture_output=True, check=True,
                       env=dict(os.environ, WATCHFIRE_CONFIG="/dev/null"))

    def page_ms(self, connection):
        person, paged = self.rested.popleft()
        time.sleep(max(0, paged + CONTACT_REST_S - time.monotonic()) if paged else 0)
        began = time.monotonic()
        self.pager.fire(person, "alert-%d" % next(self.keys), connection)
        while (page := self.arrivals.get(timeout=pages.PATIENCE_S))["to"] != "p%d" % person:
            pass
        self.rested.append((person, page["at"]))
        time.sleep(max(0, began + ALERT_EVERY_S - time.monotonic()))
        return (page["at"] - began) * 1000

    def repeat(self, request, stop, done):
        connection = self.pager.connect(self.node, 600)
        while not stop.is_set():
            request(connection)
            with done.get_lock():
                done.value += 1

    def measure(self, name, request, samples):
        """Returns the median and p99. The load has its own processes, so as not to hold this interpreter's lock."""
        stop, done = multiprocessing.Event(), multiprocessing.Value("i", 0)
        clients = [multiprocessing.Process(target=self.repeat, args=(request, stop, done), daemon=True)
                   for _ in range(1 if name.startswith(("apply", "outage")) else CLIENTS)]
        connection = self.pager.connect(self.node, 60)
        for client in clients:
            client.start()
        connection.connect()
        times = []
        while len(times) < samples or (done.value == 0 and clients[0].is_alive()):  # a whole request at least
            times.append(self.page_ms(connection))
        times, samples = sorted(times), len(times)
        stop.set()
        for client in clients:
            client.join()
        if any(client.exitcode for client in clients):
            sys.exit("the load %s has failed" % name)
        p99 = times[math.ceil(samples * 0.99) - 1]
        print("%-18s p50 %6.1f ms, p99 %7.1f ms, slowest %7.1f ms; %d requests" % (
            name, times[samples // 2], p99, times[-1], done.value), flush=True)
        return times[samples // 2], p99


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--nodes", type=int, default=3)
    parser.add_argument("--open-alerts", type=int, default=10000)
    parser.add_argument("--samples", type=int, default=100, help="pages for each load")
    parser.add_argument("--only", default="*", help="a pattern for the names of loads")
    args = parser.parse_args()
    bench = Bench(args.nodes, args.open_alerts, min(15 * args.samples, math.ceil(CONTACT_REST_S / ALERT_EVERY_S)))
    results = {name: bench.measure(name, request, args.samples)
               for name, request in loads(bench).items() if fnmatch.fnmatch(name, args.only)}
    missed = False
    if "storm" in results:
        median, p99 = results.pop("storm")
        print("storm_median_ms=%.1f storm_p99_ms=%.1f" % (median, p99))
        missed = median > STORM_MEDIAN_TARGET_MS or p99 > STORM_TARGET_MS
    if results:
        p99, worst = max((p99, name) for name, (_, p99) in results.items())
        print("p99_ms=%.1f worst=%s" % (p99, worst))
        missed |= p99 > TARGET_MS
    sys.exit(missed)


main()
