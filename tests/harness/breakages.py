# SPDX-License-Identifier: Apache-2.0
"""Runs the breakages of setup/breakages_*.py, and judges what the operator receives.

A breakage is a generator: it sets up a Site, calls settle(), breaks something, yields, and repairs it. Its @breakage
line says how the operator must learn of it. Each runs in its own process, in namespaces that have only loopback.
"""
import argparse
import concurrent.futures
import contextlib
import dataclasses
import os
import pathlib
import re
import subprocess
import sys
import time
from collections.abc import Callable

from harness.lib import check
from harness.breakage_site import Site, run

# A contact method gets one page a minute, so a second message can take that long.
SECOND_MESSAGE_S = 70
# An alert is reported as undeliverable after a fixed time, and its failed page after some check intervals. From this
# interval on, they come in the same order as at the default interval, where the first report covers the second.
UNDELIVERABLE_FIRST_S = 24
IN_NAMESPACES = "setpriv --pdeathsig KILL unshare --map-root-user --net --pid --kill-child --mount-proc".split()
BREAKAGES = {}


@dataclasses.dataclass
class OneMessage:
    """The operator gets one message about one alert. Its title matches every pattern of the cause."""
    urgent: bool
    cause: tuple[str, ...]
    has_quorum: bool = True  # without a quorum, the heartbeat stops too

    def while_broken(self, site: Site) -> str:
        message = site.wait("a message to the operator", site.messages)[0]
        delay = time.monotonic() - site.broken_at
        site.run_for(SECOND_MESSAGE_S + site.interval)
        faults = [f"the title does not match /{pattern}/" for pattern in self.cause
                  if not re.search(pattern, message["title"], re.I)]
        if message["urgent"] != self.urgent:
            faults.append("the urgency must be " + ("high" if self.urgent else "low"))
        if len(site.messages()) > 1 or len(site.own_alerts()) > 1:
            faults.append("one cause gives several messages or alerts")
        if any(alert["state"].endswith("RESOLVED") for alert in site.own_alerts()):
            faults.append("an alert has resolved before the repair")
        if self.has_quorum and site.heartbeat_is_silent():
            faults.append("the heartbeat has stopped, although the operator can be paged")
        check(not faults, "; ".join(faults))
        return f"after {delay:.0f} s: {describe(message)}"

    def after_repair(self, site: Site) -> None:
        wait_until_resolved(site)
        check(len(site.own_alerts()) <= 1, "the repair has opened another alert")


@dataclasses.dataclass
class HeartbeatStops:
    most_messages: int = 0

    def while_broken(self, site: Site) -> str:
        site.wait("the heartbeat to stop", site.heartbeat_is_silent)
        last = site.monitor.last
        site.run_for(SECOND_MESSAGE_S)
        check(site.monitor.last == last, "the heartbeat has resumed before the repair")
        check(len(site.messages()) <= self.most_messages, "the operator has too many messages")
        return f"the heartbeat stops after {max(0, last - site.broken_at):.0f} s; {len(site.messages())} messages"

    def after_repair(self, site: Site) -> None:
        site.wait("the heartbeat to resume", lambda: not site.heartbeat_is_silent())
        wait_until_resolved(site)


class Harmless:
    """Watchfire prevents or repairs the damage, which the breakage itself checks. Nobody is disturbed."""

    def while_broken(self, site: Site) -> str:
        site.run_for(5 * site.interval)
        check(not site.messages() and not site.heartbeat_is_silent(), "the operator is told, although all works")
        return "no damage, and no message"

    def after_repair(self, site: Site) -> None:
        wait_until_resolved(site)


def urgent(*cause: str, has_quorum: bool = True) -> OneMessage:
    return OneMessage(True, cause, has_quorum)


def low(*cause: str) -> OneMessage:
    return OneMessage(False, cause)


def breakage(outcome: OneMessage | HeartbeatStops | Harmless, repaired: bool = True, min_interval: int = 0) -> Callable:
    return lambda function: BREAKAGES.update({function.__name__: (function, outcome, repaired, min_interval)})


def wait_until_resolved(site: Site) -> None:
    site.wait("the alert to resolve", lambda: all(a["state"].endswith("RESOLVED") for a in site.own_alerts()), 2,
              intervals=17)  # refusals remain a problem for 15 intervals


def describe(message: dict) -> str:
    return "[%s] %s" % ("urgent" if message["urgent"] else "low", message["title"])


def print_evidence(site: Site) -> None:
    for message in site.messages():
        print("message:", describe(message), repr(message["text"]))
    for server in site.servers:
        print(f"--- log of {server.name}\n{server.process.tail(10)}", end="")
    if site.servers:
        print(site.attempt("doctor --stale").stdout)
        with contextlib.suppress(SystemExit):
            for alert in site.own_alerts():
                print("alert:", alert["id"], alert["state"], alert["signal"].get("key"), alert["signal"]["summary"])


def run_one(name: str, interval: int) -> None:
    check(os.getpid() == 1 and not pathlib.Path("/proc/net/route").read_text().splitlines()[1:],
          "start this test without --child")
    run("ip", "link", "set", "lo", "up")
    function, outcome, repaired, min_interval = BREAKAGES[name]
    site = Site(max(interval, min_interval))
    try:
        with contextlib.contextmanager(function)(site):
            print(outcome.while_broken(site), flush=True)
        if repaired:
            outcome.after_repair(site)
    except (SystemExit, Exception):
        print_evidence(site)
        raise


def main(prepare: Callable[[], object] = lambda: None) -> None:
    """prepare runs once, outside the namespaces."""
    parser = argparse.ArgumentParser(epilog="Breakages: " + ", ".join(BREAKAGES))
    parser.add_argument("names", nargs="*", metavar="BREAKAGE", help="default: all")
    parser.add_argument("--jobs", type=int, default=4, help="breakages that run at once; they mostly wait")
    parser.add_argument("--interval", type=int, default=4, help="seconds between checks; the product's default is 60")
    parser.add_argument("--child", action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if unknown := set(options.names) - set(BREAKAGES):
        parser.error("unknown breakage: " + ", ".join(unknown))
    if options.child:
        return run_one(options.names[0], options.interval)

    def passes(name: str) -> bool:
        done = subprocess.run([*IN_NAMESPACES, sys.executable, sys.argv[0], "--child", name,
                               f"--interval={options.interval}"],
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        print("FAIL" if done.returncode else "pass", name + "\n" + done.stdout.rstrip(), flush=True)
        return done.returncode == 0
    prepare()
    names = options.names or list(BREAKAGES)
    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        failed = [name for name, passed in zip(names, pool.map(passes, names)) if not passed]
    check(not failed, " ".join(failed))
