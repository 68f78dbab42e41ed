#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Failure detection at 80 ms round trip, beside Serf: see README.md."""
import argparse
import json
import math
import os
import subprocess
import sys
import time

ROOT = os.path.abspath(os.path.join(os.path.dirname(__file__), "..", ".."))
sys.path[:0] = [os.path.join(ROOT, "chaos"), os.path.join(ROOT, "tests")]
import sandbox  # noqa: E402
from harness import procs  # noqa: E402

# Those of a wave run side by side. Fifty processes would disturb the others.
WAVES = (("kill", "loss-10", "loss-25", "one-way", "pause", "region"), ("bytes-25",))
PARTS = sum(WAVES, ())
STAGGER_S = 5


def arguments():
    parser = argparse.ArgumentParser(prog="tests/bench/detection.sh", description=__doc__)
    parser.add_argument("--seconds", type=int, default=300, help="of each fault that lasts (300)")
    parser.add_argument("--kills", type=int, default=50, help="(50)")
    parser.add_argument("--only", nargs="+", choices=PARTS, default=PARTS)
    parser.add_argument("--hour", action="store_true", help="the same as --only loss-10 --seconds 3600")
    parser.add_argument("--part", help=argparse.SUPPRESS)
    options = parser.parse_args()
    if options.hour:
        options.only, options.seconds = ["loss-10"], 3600
    return options


def one_part(options):
    """In namespaces of its own. Its last line is its result."""
    def work(folder):
        import detection_parts  # gRPC must not be loaded before the fork
        sandbox.settle_in()
        print(json.dumps(detection_parts.run(options, folder)))
        return 0
    return sandbox.inside(work, "wf-detection.")


def all_parts(options):
    """Returns {figure: values of watchfire, values of serf}."""
    from harness import watchfire
    subprocess.run([os.path.join(ROOT, "deploy", "deps.sh"), "serf"], check=True)
    watchfire.binary("wan", "chaos")
    os.environ["WF_BUILD"] = os.path.dirname(watchfire.binary("watchfired"))
    folder, figures = procs.directory("wf-detection."), {}
    for wave in WAVES:
        running = {}
        for part in (part for part in wave if part in options.only):
            print("%s begins" % part, flush=True)
            running[part] = procs.Process([sys.executable, *sys.argv, "--part", part], os.path.join(folder, part))
            time.sleep(STAGGER_S)
        try:
            for part, process in running.items():
                if process.child.wait():
                    sys.exit("%s failed:\n%s" % (part, process.tail(30)))
                figures.update(json.loads(process.tail(1)))
        finally:
            for process in running.values():
                process.stop()
    return figures


def quantile(q):
    return lambda values: sorted(values)[math.ceil(q * len(values)) - 1]


def report(figures, options):
    """Returns the aims that were missed."""
    missed, last = [], {}

    def row(text, key, of, aim=None, name=None):
        if key not in figures:
            return
        ours, serfs = ("%.0f" % of(values) if values else "-" for values in figures[key])
        if aim is not None and float(ours) > aim:
            missed.append(text)
        print("%-54s %9s %7s %6s" % (text, ours, serfs, "" if aim is None else aim))
        last[name] = ours, serfs

    print("\n%-54s %9s %7s %6s" % ("80 ms round trip, %d kills, faults of %d s" % (options.kills, options.seconds),
                                   "watchfire", "serf", "aim"))
    row("kill -9 to the first node's verdict, ms, p50", "first", quantile(0.5), 1500, "p50_ms")
    row("kill -9 to the first node's verdict, ms, p99", "first", quantile(0.99), 2500, "p99_ms")
    for text, key in (("the last node's verdict", "last"), ("the event on the record", "event")):
        row("kill -9 to %s, ms, p50" % text, key, quantile(0.5))
        row("kill -9 to %s, ms, p99" % text, key, quantile(0.99))
    false = [key for key in figures if key.startswith("false down")]
    for key in false:
        row(key, key, sum, 0)
    figures["false"] = [[n for key in false for n in figures[key][side]] or [0] for side in (0, 1)]
    row("false down in all", "false", sum, name="false_down")
    row("down of a node that nobody hears (not false)", "mute", sum)
    row("long pause: down withdrawn after waking, ms, worst", "withdrawn", max, 5000)
    row("region lost: events, most", "region events", max, 1)
    row("region lost: to the last of them, ms, p50", "region", quantile(0.5))
    row("region lost: to the last of them, ms, worst", "region", max, 3000)
    row("gossip in and out, B/s a node, 5 nodes", "bytes 5", max, 2000, "bytes_per_s")
    row("gossip in and out, B/s a node, 25 nodes", "bytes 25", max, 3000)
    for n in (5, 25):
        row("besides: Raft's idle links, B/s a node, %d nodes" % n, "raft %d" % n, max)
    print("\n" + ("\n".join("MISSED: " + text for text in missed) or "every aim that was measured is met"))
    names = [name for name in ("p50_ms", "p99_ms", "false_down", "bytes_per_s") if name in last]
    print(*("%s=%s" % (name, last[name][0]) for name in names),
          *("serf_%s=%s" % (name, last[name][1]) for name in names if name != "bytes_per_s"))
    return missed


def main():
    options = arguments()
    if options.part:
        return one_part(options)
    return 1 if report(all_parts(options), options) else 0


if __name__ == "__main__":
    sys.exit(main())
