#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The largest change that is atomic by default is applied, and its export to an empty cluster. The leader stays.
With --heavy, lists are full, turns last an hour, and there are all keys and overrides. That takes minutes."""
import json
import pathlib
import subprocess
import sys
import threading
import time

from harness.lib import Cli, Cluster, check, step, wait_for

N, HEAVY = 1000, "--heavy" in sys.argv
USERS = N - 10  # the cluster has some


def everything():
    people = lambda i: ["u%d" % ((i + k) % USERS) for k in range(64 if HEAVY else 4)]
    each = lambda fields: [dict(name="x%d" % i, **fields(i, "x%d" % i)) for i in range(N)]
    day = lambda n: time.strftime("%Y-%m-%dT00:00:00Z", time.gmtime(time.time() + n * 86400))
    return {
        "users": [{"name": "u%d" % i, "time_zone": "Europe/Prague",
                   "default_rules": [{"channel": "voice", "urgency": "high", "after": "2m"}]} for i in range(USERS)],
        "teams": each(lambda i, x: {"members": people(i)}),
        "schedules": each(lambda i, x: {"time_zone": "Europe/Prague", "layers": [
            {"users": people(i), "unit": "hour" if HEAVY or str(i).startswith("10") else "week", "first_handover": "2026-01-05T09:00"}]}),
        "policies": each(lambda i, x: {"steps": [{"schedules": [x], "teams": [x]}] * (16 if HEAVY else 1)}),
        "services": each(lambda i, x: {"team": x, "policy": x,
                                       "depends_on": ["x%d" % (i + 1)] * bool((i + 1) % (100 if HEAVY else 10))}),
        "routes": each(lambda i, x: {"service": x, "matchers": ["app=~shop.*"], "to_label": "app"}),
        "silences": each(lambda i, x: {"service": x, "ends_at": day(9)}),
        "heartbeats": each(lambda i, x: {"service": x, "every": "25h"}),
        "overrides": [{"schedule": "x%d" % i, "user": "u1", "starts_at": day(2 + k), "ends_at": day(3 + k)}
                      for i in range(N * HEAVY) for k in range(64)],
        "keys": [{"service": "x%d" % (i % N), "name": "k%d" % i, "sha256": "%064x" % i} for i in range(20 * N * HEAVY)]}


def apply(cli, path):
    done = subprocess.run([*cli.argv, "apply", path, "-y", "--json"], env=cli.env, capture_output=True, text=True)
    print(done.stdout[:120], done.stderr[-600:].split("\n\n")[-1])
    return done.returncode


def write_meanwhile():
    while not over.wait(0.05):
        began = time.monotonic()
        cli("user", "profile", "nobody", "--no-reports")  # goes through the log, and is refused there
        waits.append(time.monotonic() - began)
        over.wait(0.1)


with Cluster() as c, Cluster(1) as other:
    c.start()
    cli, file, things = Cli(c), pathlib.Path(c.home, "all.yaml"), everything()
    term = lambda: json.loads(cli.ok("cluster", "status", "--json"))["term"]

    step("all of it is done at once, through a follower")
    cli.argv[2] = c.others(c.leader())[0].address
    file.write_text(json.dumps(things))
    before, waits, over = term(), [], threading.Event()
    writer = threading.Thread(target=write_meanwhile, daemon=True)
    writer.start()
    check(apply(cli, file) == 0, "it was refused")
    over.set()
    writer.join()
    print("other writes waited for at most %.2f s" % max(waits))
    check(term() == before, "there was an election")

    step("a schedule with many turns has somebody on call at once, and soon in half a year")
    on_call = lambda *at: json.loads(cli.ok("oncall", "now", "x109", "--json", *at))["onCall"][0].get("users")
    check(on_call(), "nobody is on call")
    wait_for("later shifts", lambda: on_call("--at", "180d"), 300, 0.5)

    step("its export comes back from an empty cluster")
    file.write_text(cli.ok("export"))
    check(file.read_text().count("- name: x") == 7 * N, "something is missing")
    other.start()
    check(apply(Cli(other), file) == 0 and Cli(other).ok("export") == file.read_text(), "the exports differ")
