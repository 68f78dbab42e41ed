#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Plants one bug in all three nodes of a cluster, and checks that paging continues. See README.md."""
import argparse
import concurrent.futures
import fnmatch
import os
import pathlib
import subprocess
import sys
import threading
import time
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "tests"))
import bug_sites
from harness import procs, watchfire
from harness.bugs import OPERATOR, BuggyCluster, Failed, wait_for

RECOVERY_S, HANG_RECOVERY_S, PAGE_S = 20, 90, 10
CRASHES_PER_NODE = 2
ALERT_EVERY_S, ALERTS_MIN = 4, 4
PEOPLE = 18     # they take turns, because each gets at most one page per minute
QUIET_S = 15    # without a crash, before the crashes count as stopped
GIVE_UP_S = 300
STAGGER_S = 3   # between the starts of two trials, whose setup takes most of their CPU time

WORK = {"mailbox": bug_sites.Mailbox, "webhook": bug_sites.Webhook, "job": bug_sites.Job,
        "provider": bug_sites.Provider, "probe": bug_sites.Probe, "status-page": bug_sites.StatusPage,
        "call": bug_sites.Call, "alert": bug_sites.AlertRequest}
VARIANTS = {"pooled-call": bug_sites.PooledCall, "call-body": bug_sites.CallBody, "page-text": bug_sites.PageText,
            "both-providers": bug_sites.BothProviders}
# The longest come first.
TRIALS = ["both-providers.hang",
          *(f"{work}.{fault}" for fault in ("hang", "memory", "crash", "stack") for work in WORK),
          "pooled-call.crash", "call-body.crash", "page-text.crash", "job.malloc"]


class Trial:
    def __init__(self, cluster: Any, name: str) -> None:
        work, self.fault = name.split(".")
        self.cluster, self.work = cluster, (WORK | VARIANTS)[work](cluster)
        self.sent: dict[str, float] = {}  # the unrelated alerts by summary
        self.first_fired = self.last_trouble = 0.0
        self.ended = threading.Event()

    def run(self) -> str:
        for number in range(1, PEOPLE + 1):
            self.cluster.add_service(number, f"person{number}")
        self.cluster.plant(self.fault, self.work.function)
        with concurrent.futures.ThreadPoolExecutor(8) as threads:
            users = threads.submit(self.cause_work)
            try:
                wait_for("the planted bug to fire", lambda: self.cluster.fired() or users.done() and users.result())
                self.watch(threads)
                self.work.check()
                self.check_operators_page()
                self.cluster.pager.call("IncidentService/DeclareIncident", title="Writes still work")
                self.check_crashes()
            finally:
                self.ended.set()
            users.result()
        return "%d crashes, %d unrelated alerts paged within %.1f s" % (
            self.cluster.exits(), len(self.sent), max(map(self.delay, self.sent)))

    def cause_work(self) -> None:
        self.work.start()
        while not self.ended.wait(1):
            self.work.repeat()

    def watch(self, threads: concurrent.futures.Executor) -> None:
        """Sends unrelated alerts, until the crashes have stopped and all those alerts are paged."""
        self.first_fired = self.last_trouble = time.monotonic()
        next_alert = self.first_fired + (HANG_RECOVERY_S if self.fault == "hang" else RECOVERY_S)
        exits = 0
        while True:
            now = time.monotonic()
            if self.cluster.fired() > exits:  # also for as long as a node hangs
                self.last_trouble, exits = now, self.cluster.exits()
            self.check_crashes()
            self.check_delays()
            if now > self.first_fired + GIVE_UP_S:
                raise Failed(f"a node still hangs or crashes after {GIVE_UP_S} s")
            quiet = now > self.last_trouble + QUIET_S
            if quiet and len(self.sent) >= ALERTS_MIN:
                if all(map(self.paged_at, self.sent)):
                    return
            elif now >= next_alert:
                summary = f"unrelated-{len(self.sent):03}"
                threads.submit(self.cluster.send_alert, 1 + len(self.sent) % PEOPLE, summary, summary)
                self.sent[summary], next_alert = now, now + ALERT_EVERY_S
            time.sleep(0.25)

    def paged_at(self, summary: str) -> float | None:
        return next((page["at"] for page in self.cluster.pager.pages() if summary in page["text"]), None)

    def delay(self, summary: str) -> float:
        return (self.paged_at(summary) or time.monotonic()) - self.sent[summary]

    def check_delays(self) -> None:
        for summary, sent in self.sent.items():
            if self.delay(summary) > PAGE_S:
                raise Failed(f"{summary}, sent {sent - self.first_fired:.0f} s after the bug first fired, "
                             f"was not paged within {PAGE_S} s")

    def check_crashes(self) -> None:
        for supervisor in self.cluster.supervisors:
            exits, fired = list(supervisor.exits), supervisor.fired()
            if not len(exits) <= fired <= CRASHES_PER_NODE:
                raise Failed(f"the bug fired {fired} times on {supervisor.node.name}, which exited with {exits}")
            log = pathlib.Path(supervisor.node.log)
            if self.fault == "hang" and exits and "makes no progress" not in log.read_text():
                raise Failed(f"{supervisor.node.name} has aborted, and has not logged why")

    def check_operators_page(self) -> None:
        pages = wait_for("the operators' page", lambda: self.cluster.pager.pages(OPERATOR))
        # A node that crashes while it sends a page causes a repeat, which has the same key.
        texts = list({page["key"]: page["text"] for page in pages}.values())
        if len(texts) != 1 or self.work.named.lower() not in texts[0].lower():
            raise Failed(f"operators need one page that names {self.work.named!r}, and got {texts}")
        alerts = [alert["signal"]["summary"] for alert in self.cluster.crash_alerts()]
        if len(alerts) != 1:
            raise Failed(f"operators need one alert, and have {alerts}")


def run_here(name: str, keep: bool) -> bool:
    try:
        with BuggyCluster(3) as cluster:
            if keep:
                procs.keep(str(cluster.home))
                print(f"{name}: logs and data are in {cluster.home}")
            print(f"PASS {name}: {Trial(cluster, name).run()}")
        return True
    except (Failed, OSError) as failure:
        print(f"FAIL {name}: {failure}")
        return False


def run_side_by_side(names: list[str], jobs: int, keep: bool) -> bool:
    children: dict[str, subprocess.Popen[bytes]] = {}
    for name in names:
        while sum(child.poll() is None for child in children.values()) >= jobs:
            time.sleep(0.2)
        children[name] = subprocess.Popen(
            ["setpriv", "--pdeathsig", "TERM", "--", sys.executable, __file__, name, *["--keep"] * keep])
        time.sleep(STAGGER_S)
    failed = [name for name, child in children.items() if child.wait() != 0]
    print("FAIL: to repeat, run chaos/bugs.py " + " ".join(failed) if failed else f"PASS all {len(names)} trials")
    return not failed


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, epilog="Trials: " + ", ".join(sorted(TRIALS)))
    parser.add_argument("patterns", nargs="*", default=["*"], metavar="TRIAL", help="such as probe.crash or '*.hang'")
    parser.add_argument("--jobs", type=int, default=8, help="clusters that run side by side (default: 8)")
    parser.add_argument("--keep", action="store_true", help="keep the logs and data")
    options = parser.parse_args()
    for pattern in options.patterns:
        if not fnmatch.filter(TRIALS, pattern):
            parser.error(f"no trial matches {pattern}; --help lists them")
    names = [name for name in TRIALS if any(fnmatch.fnmatch(name, pattern) for pattern in options.patterns)]
    os.environ["WF_BUILD"] = os.path.abspath(os.path.dirname(watchfire.binary("watchfired")))
    if len(names) == 1:
        return 0 if run_here(names[0], options.keep) else 1
    return 0 if run_side_by_side(names, max(options.jobs, 1), options.keep) else 1


if __name__ == "__main__":
    sys.exit(main())
