#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Removes each statement and condition of the rules of causes and symptoms, and lists those that no test misses.

    tests/state/cause_mutants.py build             after building test_state, test_query and test_degraded
    tests/state/cause_mutants.py run [NUMBER...]

All mutants share one build, as in random_mutants.py. Each test case runs once, with its state in memory. Where it first
reaches a mutant that is still alive, it forks, and the child finishes the case with that mutant.
"""
import argparse
import json
import os
import re
import shutil
import subprocess
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import random_mutants as base

SOURCES = ["outages/causes", "outages/cause_tables", "outages/outage_requests", "outages/place_holds",
           "outages/place_requests", "outages/planned_causes", "escalation/ack_hold"]
TESTS = [("test_state", "state/outages", name)
         for name in ["causes", "named_causes", "cause_timing", "cause_details",
                      "places", "place_holds", "planned_causes"]]
TESTS += [("test_state", "state/outages", "cause_forecasts"),
          ("test_state", "state/outages", "symptom_news"), ("test_degraded", "delivery/degraded", "causes"),
          ("test_query", "query/outages", "silent_sources")]
CASE = re.compile(r"(?:^ {8}|= \{)(?:\w+_TEST|CASE|cmocka_unit_test\w*)\(\s*(\w+)", re.M)

# The working directory has a file for each mutant that is alive.
SWITCH = r"""
#include <stdio.h>
#include <stdlib.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>
void world_open(void *w);
void __wrap_world_open_dir(void *w) { world_open(w); }
void __wrap_world_reopen(void *w) {}
int wf_mutant(int n)
{
    static char reached[2000];
    static int on;
    char name[16];
    int status;
    if (on || reached[n])
        return on == n;
    reached[n] = 1;
    snprintf(name, sizeof name, "%d", n);
    if (access(name, F_OK) != 0)
        return 0;
    if (fork() == 0) {
        setrlimit(RLIMIT_CPU, &(struct rlimit){4, 4}); // ends an endless loop
        setrlimit(RLIMIT_CORE, &(struct rlimit){0, 0});
        on = n;
        return 1;
    }
    if (wait(&status) > 0 && status != 0)
        unlink(name);
    return 0;
}
"""


def build(args):
    paths = [f"src/state/{name}.c" for name in SOURCES]
    mutants = [site for path in paths for site in base.sites(path)
               if not site["code"].startswith(("_Static_assert", "g_autoptr"))]
    # The rest of ack_hold.c is about incidents, maintenance and probes.
    lines = (base.ROOT / paths[-1]).read_text().split("\n")
    mutants = [m for m in mutants if m["path"] != paths[-1] or re.search("wf_cause_|DEPENDENCY", lines[m["line"] - 1])]
    for number, m in enumerate(mutants, 1):
        m["number"] = number
    args.out.mkdir(exist_ok=True)
    (args.out / "switch.c").write_text(SWITCH)
    subprocess.run(["cc", "-O2", "-c", "switch.c"], cwd=args.out, check=True)
    objects = [base.compile_file(args, path, [m for m in mutants if m["path"] == path]) for path in paths]
    for program in {program for program, _, _ in TESTS}:
        base.link(args, program, [*objects, args.out / "switch.o", "-Wl,--wrap=world_open_dir,--wrap=world_reopen"])
    (args.out / "mutants.json").write_text(json.dumps(mutants))
    print(f"{len(mutants)} mutants")


def run(args):
    mutants = [m for m in json.loads((args.out / "mutants.json").read_text())
               if not args.numbers or m["number"] in args.numbers]
    cases = [(program, test, name) for program, folder, test in TESTS
             for name in CASE.findall((base.ROOT / "tests" / folder / f"test_{test}.c").read_text())
             if re.search(args.tests, f"{program} {test} {name}")]
    alive = args.out / "alive"
    shutil.rmtree(alive, ignore_errors=True)
    alive.mkdir()
    for m in mutants:
        (alive / str(m["number"])).touch()

    def play(case):
        program, test, name = case
        env = {**os.environ, "WF_ONLY_CASE": name, "CMOCKA_TEST_ABORT": "1"}
        if subprocess.run([args.out / program, test], cwd=alive, env=env, stdout=subprocess.DEVNULL,
                          stderr=subprocess.DEVNULL).returncode != 0:
            raise SystemExit(f"{' '.join(case)} fails without any mutant")

    with ThreadPoolExecutor(args.jobs) as pool:
        list(pool.map(play, cases))
    survivors = [m for m in mutants if (alive / str(m["number"])).exists()]
    for m in survivors:
        print(f"{m['number']:3} survives: {Path(m['path']).name}:{m['line']} without `{m['code']}`")
    print(f"killed {len(mutants) - len(survivors)} of {len(mutants)}")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--build", type=Path, default=base.ROOT / ".build/release", help="the build directory")
    parser.add_argument("--out", type=Path, default=base.ROOT / ".build/cause_mutants",
                        help="where the mutants are kept")
    commands = parser.add_subparsers(required=True)
    commands.add_parser("build").set_defaults(command=build)
    running = commands.add_parser("run")
    running.add_argument("numbers", type=int, nargs="*", help="only these mutants")
    running.add_argument("--tests", default="", metavar="REGEX", help="only the cases with such a name")
    running.add_argument("--jobs", type=int, default=os.cpu_count())
    running.set_defaults(command=run)
    args = parser.parse_args()
    args.build, args.out = args.build.resolve(), args.out.resolve()
    args.command(args)


if __name__ == "__main__":
    main()
