#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The server's CPU time for each screen and command, after a year of a usual and of a large company: see README.md."""
import argparse
import collections
import contextlib
import functools
import itertools
import json
import os
import pathlib
import random
import re
import shlex
import subprocess
import sys
import time
import uuid

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
import change_features  # noqa: E402
import outage_features  # noqa: E402
from aged_server import CHAT_TOKEN, CHAT_USER, Server, Unsupported  # noqa: E402
from harness import watchfire  # noqa: E402
from harness.browser import Browser  # noqa: E402
from harness.lib import check, wait_for  # noqa: E402
from link_pages import Forms  # noqa: E402

ROOT = pathlib.Path(watchfire.ROOT)
SCREENS = """
    / /me /setup /alerts /alerts/{alert} /silences /maintenance /incidents /i/{incident} /postmortems /actions /drills
    /oncall /oncall/primary-7 /oncall/primary-7/edit /schedules /time-off /holidays /policies /policies/team-7 /teams
    /teams/team-7 /people /people/user-7 /services /services/app-0-0 /services/lifecycle/board /integrations /monitors
    /probes /probes/probe-7 /heartbeats /health-metrics /routes /runbooks /status-page /providers /webhooks /reports
    /reports/trends /reports/reliability /reports/hours /cluster /cluster/settings /cluster/keys /settings/sso
    /settings/audit /settings/retention /settings/go-live""".split()
QUIET_SCREEN = "/settings/redactions"
FIRST_LOAD = "screen /, first load"
FIRST_TRENDS = "screen /reports/trends, first after a start"  # its cache was filled in the background
LISTS = """action alert calendar change contact grant heartbeat incident key log maintenance policy postmortem probe
    provider route schedule service session silence team token user""".split()
COMMANDS = [*(noun + " list" for noun in LISTS),
            "overview", "doctor", "alert list --open", "alert list --service app-7-0", "alert show {alert}",
            "incident show {incident}", "brief {incident}", "service show app-0-0", "schedule show primary-7",
            "probe show probe-7", "user show user-7", "task mine",
            "oncall now", "oncall check", "oncall conflicts", "oncall timeline --team team-7",
            "oncall handoff primary-7", "oncall shifts --for user-7", "report pager", "report review", "report hours",
            "report reliability", "export {folder}/export --force", "service update app-7-0 --runbook {link}"]
CHAT_COMMANDS = ["status", "who", "who team-7", "handoff primary-7", "sitrep {incident}", "note {alert} {unique}"]

# The first pattern that matches a feature's name gives its group, and the target in ms for ten times the usual size.
GROUPS = [(r"screen /oncall/primary-7$", "schedule", 30), (r"screen /reports/trends$", "trends", 500),
          (r"screen /reports/trends, first", "first_trends", 500), (r"cli apply", "apply", 100),
          (r"screen /reports|cli report (?!go-live)|cli export", "report", None),
          (r"cli (import|subscriber import)", "import", None),
          (r"cli doctor|screen /, after a|cli provider .* --dry-run|console undo an offboarding", "company", 100),
          (r"console (?!.*offboarding)|link that (names|undoes|holds|releases)", "outage", 100), ("", "other", 100)]


def group_of(name):
    return next((group, target) for pattern, group, target in GROUPS if re.match(pattern, name))


class Bench:
    def __init__(self, server, options, is_baseline):
        self.server, self.options, self.is_baseline, self.results = server, options, is_baseline, {}
        self.browser = Browser(server.cluster, server.node)
        self.values = dict(alert=server.pager.call("AlertService/ListAlerts", pageSize=1)["alerts"][0]["id"],
                           folder=server.folder)
        self.declared()

    def fill(self, template):
        unique = uuid.uuid4().hex
        return template.format(**self.values, unique=unique, link="https://wiki.example.org/" + unique)

    @contextlib.contextmanager
    def using(self, **values):
        """Meanwhile, fill() knows these values too."""
        before, self.values = self.values, self.values | values
        try:
            yield
        finally:
            self.values = before

    def cpu_at_rest(self):
        """Waits for the work that follows a response, too."""
        now = self.server.cpu_ms()
        for _ in range(1000):
            time.sleep(0.03)
            before, now = now, self.server.cpu_ms()
            if now - before < 0.5:
                break
        return now

    @contextlib.contextmanager
    def console(self):
        link = self.server.pager.call("SessionService/CreateLoginLink")["url"]
        with subprocess.Popen([ROOT / "src/web/build.sh", "--run", "node", ROOT / "tests/bench/features_console.mjs",
                               link], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as self.chromium:
            yield

    def wants(self, name):
        return name and re.search(self.options.only, name)

    def time_once(self, name, action, prepare=lambda: None):
        # The server remembers responses until the next write.
        self.server.pager.call("IncidentService/AddNote", incidentId="INC-1", text="Still true")
        prepare()
        before = self.cpu_at_rest()
        detail = action()
        ms = self.cpu_at_rest() - before
        # The slower rounds may include self-monitoring, which runs the doctor's checks.
        self.results[name] = min(ms, self.results.get(name, ms))
        if self.options.verbose:
            print(name, round(ms), repr(detail)[:400], file=sys.stderr)

    def time(self, name, action, prepare=lambda: None, rounds=None):
        try:
            for _ in range(rounds or self.options.rounds) if self.wants(name) else ():
                self.time_once(name, action, prepare)
        except Unsupported as error:
            check(self.is_baseline, f"{name}: {error}")

    def run(self, steps, setting=contextlib.nullcontext):
        """Runs steps that depend on each other, in each round within setting(self). A step is a feature's name, a
        method of this class, and its arguments. A step without a name only prepares the next. The sequence ends at a
        step that the baseline lacks."""
        if not any(self.wants(name) for name, *_ in steps):
            return
        with self.console() if any(step[1] == "order" for step in steps) else contextlib.nullcontext():
            for _ in range(self.options.rounds):
                with setting(self):
                    self.run_once(steps)

    def run_once(self, steps):
        for name, method, *arguments in steps:
            action = functools.partial(getattr(self, method), *arguments)
            try:
                self.time_once(name, action) if self.wants(name) else action()
            except Unsupported as error:
                return check(self.is_baseline, f"{name or arguments}: {error}")

    # What a step can do.

    def leave(self):
        """Loads a quiet screen, so that the console has nothing in its cache."""
        self.order("load", QUIET_SCREEN)

    def cli(self, line):
        return self.server.cli(*shlex.split(self.fill(line)))

    def order(self, verb, argument):
        """See features_console.mjs."""
        print(verb, self.fill(argument), file=self.chromium.stdin, flush=True)
        shown = json.loads(self.chromium.stdout.readline() or sys.exit(f"the browser has failed at {argument}"))
        if "missing" in shown or (verb == "visit" and shown["heading"] == "Page not found"):
            raise Unsupported(f"no such screen or button, only {shown.get('missing')}")
        return dict(collections.Counter(shown["calls"]))

    def say(self, text, expected=""):
        """A refused command gets a reply too, so it must have the expected words."""
        reply = self.fetch("/chat/command/bot", dict(token=CHAT_TOKEN, user_name=CHAT_USER, channel_id="room",
                                                     trigger_id=uuid.uuid4().hex, text=self.fill(text)))
        if expected not in reply:
            raise Unsupported(reply)
        return reply

    def declared(self):
        """The newest incident becomes {incident}."""
        newest = self.server.pager.call("IncidentService/ListIncidents", pageSize=1)["incidents"][0]
        self.values["incident"] = newest["id"]

    def paged(self):
        """Waits for a page with {page} in its title, whose link follow() and press() then use."""
        self.link = wait_for("a page", lambda: [m for m in self.server.pager.arrived
                                                if self.values["page"] in m.get("title", "")], 120)[0]["link"]

    def follow(self, query, expected=""):
        self.link_page = self.fetch(self.link + query)
        if expected not in self.link_page:
            raise Unsupported(f"the page does not say {expected}")

    def press(self, words, **fields):
        """Submits a form of the link's last page."""
        forms = Forms(self.link_page)
        if not (form := forms.submitted_by(words)):
            raise Unsupported(f"no such button, only {[label for label, *_ in forms.buttons]}")
        self.link_page = self.fetch(self.link, form | fields)
        return " ".join(re.sub(r"<[^>]*>", " ", self.link_page.rpartition("</style>")[2]).split())

    # The features that need no sequence.

    def screens(self):
        names = {f"screen {path}": path for path in SCREENS}
        if not any(map(self.wants, [*names, FIRST_LOAD, FIRST_TRENDS])):
            return
        with self.console():
            self.time(FIRST_LOAD, lambda: self.order("load", "/"), self.leave)
            self.time(FIRST_TRENDS, lambda: self.order("visit", "/reports/trends"), self.leave, 1)
            for name, path in names.items():
                self.time(name, lambda: self.order("visit", path), self.leave)

    def delete_overrides(self):
        shifts = self.server.pager.call("ScheduleService/GetShifts", schedule="primary-7")
        for override in shifts.get("overrides", []):
            self.server.pager.call("ScheduleService/DeleteOverride", id=override["id"])

    def commands(self):
        for line in COMMANDS:
            self.time("cli " + line.split(" {")[0], lambda: self.cli(line))
        self.time("cli oncall override", lambda: self.server.cli(
            "oncall", "override", "primary-7", "user-8", "--from", "48h", "--until", "56h"), self.delete_overrides)
        self.delete_overrides()
        self.time("cli apply of one change", lambda: self.server.apply(services=[dict(
            name="app-8-0", team="team-8", policy="team-8", ack_timeout="2h", runbook_url=self.fill("{link}"))]))

    def fetch(self, url, form=None):
        response = self.browser.page(re.sub(r"^https://[^/]*", "", url), form)
        check(response.status < 400, f"{url}: {response.status} {response.text}")
        return response.text

    def chat(self):
        for text in CHAT_COMMANDS:
            self.time("chat " + text.split(" {")[0], lambda: self.say(text))

    def links(self):
        # The outages page the other teams, whose next messages are therefore bundled or delayed.
        pager, spared = self.server.pager, outage_features.spared_teams(self.server)
        teams, triggered = itertools.cycle(random.sample(spared, len(spared))), []

        def page_somebody(query=None):
            self.values["page"] = uuid.uuid4().hex
            triggered.append(pager.call("AlertService/TriggerAlert", service=f"app-{next(teams)}-2",
                                        signal=dict(summary=self.values["page"]))["alert"]["id"])
            self.paged()
            if query:
                self.follow(query)

        self.time("link to an alert", lambda: self.fetch(self.link), page_somebody)
        self.time("link that acknowledges", lambda: self.fetch(self.link + "/ack", {}), page_somebody)
        self.time("link to Reassign", lambda: self.follow("?form=reassign", "team:team-7"), page_somebody)
        self.time("link that reassigns", lambda: self.press("Reassign", target="schedule:secondary-19"),
                  lambda: page_somebody("?form=reassign"))
        for alert in triggered:
            pager.call("AlertService/ResolveAlert", alertId=alert)
        made = pager.call("CalendarService/CreateCalendar", schedule="primary-7")
        self.time("link to a calendar feed", lambda: self.fetch(made["url"]))
        pager.call("CalendarService/RevokeCalendar", id=made["calendar"]["id"])

    def scim(self):
        try:
            scim = self.server.scim()
        except Unsupported as error:
            return check(self.is_baseline, error)
        by_name = dict(filter='userName eq "user-9@example.com"')
        user = scim.search("/Users", **by_name)["Resources"][0]["id"]
        group = scim.search("/Groups", filter='displayName eq "team-8"')["Resources"][0]["id"]
        self.time("scim find a user", lambda: scim.search("/Users", **by_name))
        self.time("scim last 100 users", lambda: scim.search("/Users", startIndex=self.server.people - 99, count=100))
        self.time("scim first 100 groups", lambda: scim.search("/Groups", count=100))
        self.time("scim change a user", lambda: scim.patch(
            "/Users/" + user, dict(op="Add", path="nickName", value=self.fill("{unique}"))))
        self.time("scim add a member", lambda: scim.add(group, user), lambda: scim.remove(group, user))


def measure(build, scale, options, is_baseline):
    """Returns the CPU time of each feature."""
    version = subprocess.check_output([build / "watchfire", "--version"], text=True).split()[1]
    server = Server(build, options.data.resolve() / f"{version}-x{scale}-{options.days}d", scale, options.days)
    print(f"{version} x{scale}: {server.people} people, {server.size}", flush=True)
    bench = Bench(server, options, is_baseline)
    for part in bench.screens, bench.commands, bench.chat, bench.links, bench.scim:
        part()
    change_features.measure(bench)
    outage_features.measure(bench)
    server.close()
    return bench.results


def report(columns, largest):
    """Features that exceed their target the most come first, and those without a target last."""
    def rank(name):
        target = group_of(name)[1]
        return (bool(target), largest[name] / (target or 1))

    print(f"\n{'Server CPU time, ms':44}" + "".join(f"{title:>14}" for title in [*columns, "target"]))
    for name in sorted(largest, key=rank, reverse=True):
        cells = [f"{results[name]:.0f}" if name in results else "-" for results in columns.values()]
        print(f"{name:44}" + "".join(f"{cell:>14}" for cell in [*cells, group_of(name)[1] or ""]))
    for title, results in columns.items():
        worst = {group_of(name)[0]: ms for name, ms in sorted(results.items(), key=lambda item: item[1])}
        print(title, *(f"{group}_ms={ms:.0f}" for group, ms in sorted(worst.items())))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--scales", type=int, nargs="+", default=[1, 10], help="multiples of a usual company (1 10)")
    parser.add_argument("--days", type=int, default=365, help="length of the history (365)")
    parser.add_argument("--rounds", type=int, default=3, help="measurements of each feature (3)")
    parser.add_argument("--only", default="", metavar="REGEX", help="time only the features with such a name")
    parser.add_argument("--baseline", type=pathlib.Path, metavar="FOLDER",
                        help="also time the watchfired and watchfire in this folder")
    parser.add_argument("--data", type=pathlib.Path, default=ROOT / ".build/bench/features", metavar="FOLDER",
                        help="keeps the generated data (.build/bench/features)")
    parser.add_argument("--verbose", action="store_true", help="print each measurement, and the start of its result")
    options = parser.parse_args()
    if not 7 <= options.days <= 365 or options.rounds < 1 or not all(1 <= scale <= 20 for scale in options.scales):
        parser.error("--days must be 7 to 365, --scales 1 to 20, and --rounds at least 1")
    watchfire.binary("watchfired")
    builds = {"baseline ": options.baseline, "": pathlib.Path(watchfire.binary("watchfire")).parent}
    columns = {f"{label}x{scale}": measure(build.resolve(), scale, options, bool(label))
               for label, build in builds.items() if build for scale in options.scales}
    report(columns, columns[f"x{max(options.scales)}"])


if __name__ == "__main__":
    main()
