# SPDX-License-Identifier: Apache-2.0
"""Finds the violations in a journal. `python3 -m company.judge FILE` judges a saved journal again."""
import collections
import re
import statistics
import sys
from collections.abc import Iterator

from company.journal import ON_TIME_S, OPERATOR, Arrival, Due, Fault, Journal, load

FAILOVER_S = 45 - ON_TIME_S  # docs/reference/degraded-mode.md: a page leaves within 45 s of any stall
RECOVERY_S = 15  # a fault still counts for this long after its repair
ALERT_LAG_S = 180  # docs/operate/monitoring.md: a problem becomes an alert within three minutes
FLAPPING_ABSENCES, FLAPPING_GAP_S = 3, 1800  # docs/runbooks/network.md
KILLS = ("kill", "kill_others")
LONG_RUN_S = 1200  # a shorter run neither warms up nor uses every feature
MAX_GROWTH = dict(memory_mib=8, descriptors=8, threads=2, children=0)  # 8 MiB is the state's page cache

Copies = dict[tuple[str, str], list[Arrival]]
Cause = tuple[float, str]  # when it began, and the kind of alert


def copies_of(journal: Journal) -> Copies:
    copies: Copies = collections.defaultdict(list)
    for arrival in sorted(journal.arrivals, key=lambda a: a.at):
        copies[arrival.marker, arrival.to].append(arrival)
    return copies


def faults_between(journal: Journal, start: float, end: float) -> list[Fault]:
    return [fault for fault in journal.faults if fault.start <= end and start <= fault.end + RECOVERY_S]


def deadline(journal: Journal, due: Due) -> float:
    limit = due.at + due.within
    for fault in faults_between(journal, due.at, float("inf")):
        if fault.start <= limit:
            resumes = fault.end if set(due.needs) & set(fault.blocks) else fault.start
            limit = max(limit, max(due.at, resumes) + due.within + FAILOVER_S)
    return limit


def takeovers(journal: Journal, copies: Copies, due: Due) -> list[Arrival]:
    """Returns the backup's pages that a fault justifies."""
    return [page for page in copies[due.marker, due.backup]
            if any("forwarding" in fault.blocks for fault in faults_between(journal, due.at, page.at))]


def lost_or_late(journal: Journal, copies: Copies) -> Iterator[str]:
    for due in journal.due:
        times = [a.at for a in copies[due.marker, due.to] + takeovers(journal, copies, due)]
        limit, what = deadline(journal, due), f"{due.marker} ({due.source}, at {due.at:.0f} s)"
        if not times and journal.now > limit:
            yield f"lost: {what} has not reached {due.to}"
        elif times and min(times) > limit:
            yield f"late: {what} took {min(times) - due.at:.1f} s to {due.to}; the limit is {limit - due.at:.0f} s"


def repeated(journal: Journal, copies: Copies) -> Iterator[str]:
    """A labelled retry can overtake the first attempt, so any one copy may lack the label."""
    for due in journal.due:
        for to in due.to, due.backup:
            plain = [a for a in copies[due.marker, to]
                     if a.labelled is False or (a.labelled is None and not faults_between(journal, due.at, a.at))]
            if len(plain) > 1:
                yield f"repeated: {due.marker} reached {to} without a label at {[round(a.at) for a in plain]} s"


def out_of_order(journal: Journal, copies: Copies) -> Iterator[str]:
    previous: dict[tuple[str, str], Arrival] = {}
    for due in journal.due:
        if due.stream and (arrivals := copies[due.marker, due.to]):
            older = previous.get((due.stream, due.to))
            if older and older.at > arrivals[0].at:
                yield f"out of order: {older.marker} reached {due.to} at {older.at:.0f} s, after {due.marker}"
            previous[due.stream, due.to] = arrivals[-1]


def misdirected(journal: Journal, copies: Copies) -> Iterator[str]:
    wanted = {(due.marker, due.to) for due in journal.due}
    wanted |= {(due.marker, due.backup) for due in journal.due if takeovers(journal, copies, due)}
    for a in journal.arrivals:
        if a.marker and a.to in journal.responders and (a.marker, a.to) not in wanted:
            yield f"misdirected: {a.marker} paged {a.to} at {a.at:.0f} s"


def flapping_since(journal: Journal, alert: Arrival) -> float | None:
    """If the alert is right that a server keeps disappearing, returns when that began."""
    match = re.search(r"Server (\S+) keeps disappearing", alert.text)
    series: list[Fault] = []
    for fault in journal.faults:
        if match and match[1] in fault.absent and fault.end <= alert.at:
            series = [*series, fault] if series and fault.end - series[-1].end <= FLAPPING_GAP_S else [fault]
    return series[0].start if len(series) >= FLAPPING_ABSENCES and alert.at <= series[-1].end + ALERT_LAG_S else None


def killed_since(journal: Journal, alert: Arrival) -> float | None:
    """If the alert is right about how often a server was killed, returns the time of the first kill."""
    match = re.search(r"Server (\S+) has restarted (\d+) times without a clean shutdown", alert.text)
    kills = [fault for fault in journal.faults
             if match and fault.name.split()[0] in KILLS and match[1] in fault.absent and fault.end <= alert.at]
    is_right = match and kills and len(kills) == int(match[2]) and alert.at <= kills[-1].end + ALERT_LAG_S
    return kills[0].start if is_right else None


def causes_of(journal: Journal, alert: Arrival) -> Iterator[Cause]:
    if (since := flapping_since(journal, alert)) is not None:
        yield since, "flapping"
    if (since := killed_since(journal, alert)) is not None:
        yield since, "restarts"
    for fault in journal.faults:
        if fault.start <= alert.at <= fault.end + ALERT_LAG_S:
            for pattern in filter(None, (*fault.other_alerts, fault.alert)):
                if re.search(pattern, alert.text):
                    yield fault.start, pattern


def operator_alerts(journal: Journal, copies: Copies) -> Iterator[str]:
    """The marker of an operator's message identifies its alert."""
    heard: dict[Cause, Arrival] = {}
    for arrivals in [found for (_, to), found in copies.items() if to == OPERATOR and found]:
        first = arrivals[0]
        what = f"{first.text.splitlines()[0]!r} at {first.at:.0f} s"
        causes = list(causes_of(journal, first))
        if not causes:
            yield f"false alarm: no fault explains {what}"
        elif heard.setdefault(causes[-1], first) is not first or sum(not a.labelled for a in arrivals) > 1:
            yield f"reported twice: {what}"
    for fault in journal.faults:
        limit = fault.start + fault.alert_within
        reported = any(cause == (fault.start, fault.alert) and a.at <= limit for cause, a in heard.items())
        if fault.alert and limit <= min(fault.end, journal.now) and not reported:
            yield f"unreported: no alert within {fault.alert_within:.0f} s of {fault.name} at {fault.start:.0f} s"


def floors(journal: Journal, resource: str) -> list[float]:
    """Returns the lowest value in each quarter of the run. A leak raises it, and a burst of work does not."""
    values, n = [sample[resource] for sample in journal.samples], len(journal.samples)
    return [min(values[n * i // 4:n * (i + 1) // 4], default=0) for i in range(4)]


def growth(journal: Journal) -> Iterator[str]:
    for resource, allowed in MAX_GROWTH.items():
        _, warm, _, last = floors(journal, resource)
        if last - warm > allowed:
            yield f"growth: {resource} rose from {warm:g} to {last:g}"


def unused(journal: Journal, copies: Copies) -> Iterator[str]:
    used = {name for due in journal.due for a in copies[due.marker, due.to] for name in (due.source, a.provider)}
    if missing := sorted(set(journal.features) - used):
        yield "unused: nothing arrived through " + ", ".join(missing)


def violations(journal: Journal) -> list[str]:
    copies = copies_of(journal)
    found = [f"error: {text}" for text in journal.errors]
    for check in lost_or_late, repeated, out_of_order, misdirected, operator_alerts:
        found += check(journal, copies)
    if journal.now >= LONG_RUN_S:
        found += [*growth(journal), *unused(journal, copies)]
    return found


def figures(journal: Journal) -> Iterator[str]:
    copies, delays = copies_of(journal), collections.defaultdict(list)
    for due in journal.due:
        for first in copies[due.marker, due.to][:1]:
            delays[due.source].append(max(0, first.at - due.at))
    for source, times in sorted(delays.items()):
        yield f"{source:20} {len(times):5} messages, median {statistics.median(times):5.1f} s, worst {max(times):.1f} s"
    for resource in MAX_GROWTH:
        yield f"{resource}, lowest in each quarter: {floors(journal, resource)}"
    repeats = sum(len(copies[due.marker, due.to][1:]) for due in journal.due)
    yield f"{len(journal.faults)} faults, {len(journal.due)} messages due, {repeats} repeats"
    if journal.now < LONG_RUN_S:
        yield "the run is too short to judge growth and unused features"


def verdict(journal: Journal) -> int:
    """Prints the result, and returns the exit code."""
    found = violations(journal)
    print(*figures(journal), *found, f"FAIL {len(found)} violations" if found else "PASS company", sep="\n", flush=True)
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(verdict(load(sys.argv[1])))
