# SPDX-License-Identifier: Apache-2.0
"""A thread that repeats one activity of the company, and records which messages are due."""
import re
import threading
import time
import traceback
from collections.abc import Callable
from typing import Any

from company import formats, judge
from company.journal import Arrival, Due
from company.setup import Company

RATE_LIMIT_S = 65  # a contact method gets one page a minute
MAX_IDLE_S = 120
OVERTIME_S = 120  # a worker waits this long after a deadline, to tell a late message from a lost message


class Closing(Exception):
    """The run is over."""


class Worker(threading.Thread):
    def __init__(self, company: Company, name: str, activity: Callable[["Worker"], None]) -> None:
        super().__init__(name=name, daemon=True)
        self.company, self.activity, self.outside = company, activity, company.outside
        self.api = company.client(name)
        self.round, self.marker = 0, ""
        self.rested_at = 0.0
        self.formats = self.api.rng.sample(formats.NAMES, len(formats.NAMES))

    def run(self) -> None:
        while not self.company.closing.is_set():
            try:
                self.new_marker()
                self.activity(self)
            except Closing:
                return
            except Exception as error:
                traceback.print_exc()
                self.company.journal.errors.append(f"{self.name} at {self.company.now():.0f} s: {error!r}")
                self.company.closing.wait(RATE_LIMIT_S)
            self.round += 1

    def new_marker(self) -> None:
        self.marker = f"mk{next(self.company.markers):05}"

    def sleep_until(self, moment: float) -> None:
        if self.company.closing.wait(max(0, moment - self.company.now())):
            raise Closing

    def idle(self, longest: float = MAX_IDLE_S) -> None:
        """Often returns just as a fault begins or ends, so that little traffic still finds races."""
        rng, now = self.api.rng, self.company.now()
        races = [at + rng.triangular(-1, 2, -0.3) for at in self.company.changes if at > now and rng.random() < 0.5]
        self.sleep_until(min([now + rng.uniform(0, longest), *races]))

    def rest(self, *addresses: str) -> None:
        """Waits until no rate limit can delay a page to these addresses."""
        def free_at() -> float:
            return max([self.rested_at, *(a.at + RATE_LIMIT_S for to in addresses
                                          for a in self.outside.inboxes.get(to, [])[-1:])])
        while True:
            self.sleep_until(free_at())
            self.idle()
            if free_at() <= self.company.now():
                self.rested_at = self.company.now() + RATE_LIMIT_S
                return

    def send(self, service: str, firing: bool = True) -> str:
        """Triggers or resolves this round's alert, and returns the name of its format."""
        name = self.formats[self.round % len(self.formats)]
        if not firing:
            self.await_abandoned_requests()
        self.api.post(*self.company.formats.request(name, service, self.marker, firing))
        return name

    def await_abandoned_requests(self) -> None:
        """A trigger that waits at a frozen server may reopen a resolved alert: docs/reference/alert-requests.md."""
        if self.api.timed_out:
            self.api.await_all_servers()

    def expect(self, to: str, source: str = "", marker: str = "", **terms: Any) -> Due:
        due = Due(marker or self.marker, to, self.company.now(), source or self.name, **terms)
        self.company.journal.due.append(due)
        return due

    def receive(self, due: Due) -> Arrival | None:
        while self.company.now() < judge.deadline(self.company.journal, due) + OVERTIME_S:
            for arrival in self.outside.inboxes.get(due.to, []) + self.outside.inboxes.get(due.backup, []):
                if arrival.marker == due.marker:
                    return arrival
            time.sleep(1)
        return None

    def respond(self, due: Due, action: str = "Acknowledge") -> None:
        """Takes as long as a person, which gives the cluster time to repeat the page."""
        page = self.receive(due)
        time.sleep(self.api.rng.uniform(5, 25))
        if page and (alert := re.search(r"ALT-\d+", page.text)):
            self.await_abandoned_requests()
            self.api.call(f"AlertService/{action}Alert", alertId=alert[0])
