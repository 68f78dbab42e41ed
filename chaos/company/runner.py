# SPDX-License-Identifier: Apache-2.0
"""One run: starts the company, injects the faults, samples a server's resources, and prints the verdict."""
import argparse
import contextlib
import os
import pathlib
import time
import traceback
import types
from typing import Any

import sandbox
from company import activities, faults, judge
from company.journal import Journal
from company.setup import Company
from company.worker import Worker
from harness import dovecot, procs, watchfire
from judge import UNAVAILABLE, nothing_odd_in_the_logs
from world import World

SAMPLE_S, SAVE_S = 5, 60
DRAIN_S = 60, 400  # the shortest and the longest wait for the last messages


def resources(process: Any) -> dict[str, float]:
    children = 0
    for stat in pathlib.Path("/proc").glob("[0-9]*/stat"):
        with contextlib.suppress(OSError):  # the process has exited
            children += stat.read_text().rpartition(")")[2].split()[1] == str(process.pid)
    return dict(memory_mib=round(process.memory_kib("RssAnon") / 1024, 1), children=children,
                descriptors=len(os.listdir(f"/proc/{process.pid}/fd")),
                threads=len(os.listdir(f"/proc/{process.pid}/task")))


class Run:
    def __init__(self, company: Company, report: str) -> None:
        self.company, self.report, self.saved_at = company, report, 0.0

    def wait_until(self, moment: float) -> None:
        c, journal = self.company, self.company.journal
        while (now := c.now()) < moment:
            c.world.sleep(min(0.5, moment - now))
            c.outside.poll()
            if now >= journal.now + SAMPLE_S:
                journal.now = now
                journal.samples.append(resources(c.survivor.process))
            if now >= self.saved_at + SAVE_S:
                self.saved_at = now
                journal.save(self.report)

    def inject(self, plan: list[faults.Planned], before: float) -> None:
        """Takes the faults that start before that time from the plan. A fault may lie within another."""
        while plan and plan[0].start < before:
            planned = plan.pop(0)
            self.wait_until(planned.start)
            with faults.injected(self.company, planned):
                self.inject(plan, planned.end)
        self.wait_until(before)

    def play(self, seconds: float) -> None:
        c = self.company
        c.open()
        c.world.say(f"the company is set up; {c.survivor.name} is never killed")
        plan = faults.plan(c.world.seed, c.now(), seconds)
        c.changes = [moment for planned in plan for moment in (planned.start, planned.end)]
        workers = [Worker(c, name, activity) for name, activity in activities.ACTIVITIES.items()]
        for worker in workers:
            worker.start()
        self.inject(plan, c.now() + seconds)
        c.closing.set()
        earliest, latest = (c.now() + wait for wait in DRAIN_S)
        while any(worker.is_alive() for worker in workers) and c.now() < latest:
            self.wait_until(c.now() + 1)
        self.wait_until(max([earliest, *(judge.deadline(c.journal, due) for due in c.journal.due)]))
        c.journal.now = c.now()
        c.journal.errors += [f"{worker.name} has not finished" for worker in workers if worker.is_alive()]
        c.world.settle()
        c.journal.errors += c.world.failures + nothing_odd_in_the_logs(c.world)


def run(options: argparse.Namespace, folder: str) -> int:
    """Returns the exit code."""
    journal = Journal()
    try:
        sandbox.settle_in()
        if reason := dovecot.unavailable():
            raise sandbox.Unavailable(reason)
        for helper in "watchfire", "watchfire-sip":
            watchfire.binary(helper)
        world: Any = World(types.SimpleNamespace(nodes=3, storage="plain", settle_s=60),
                           types.SimpleNamespace(**vars(options), seconds=0, trace=False), folder)
        world.began = time.monotonic()
        Run(Company(world, journal), options.report).play(options.minutes * 60)
    except sandbox.Unavailable as error:
        print(f"soak: cannot run here: {error}")
        return UNAVAILABLE
    except (Exception, SystemExit) as error:
        traceback.print_exc()
        journal.errors.append(f"the run stopped early: {error!r}")
    finally:
        procs.clean_up()
    journal.save(options.report)
    print(f"soak: the journal is {options.report}")
    if judge.violations(journal):
        print(f"soak: logs and data are kept in {folder}\nsoak: again: chaos/soak.sh --company "
              f"--minutes {options.minutes:g} --seed {options.seed} --topology {options.topology}")
    return judge.verdict(journal)
