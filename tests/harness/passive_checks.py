# SPDX-License-Identifier: Apache-2.0
"""The scenario for Nagios and Icinga, which read the same external commands from a pipe."""
import pathlib
import time

from harness.deployment import attempt, run
from harness.lib import check, step
from harness.real_tools import as_user, from_manual, wait_until

OK, WARNING, CRITICAL = range(3)
UP, DOWN = range(2)
HOSTS = "db1", "db2", "db3"
SERVICES = "Disk", "Load", "Raid", "Swap", "Link", "Fans", "Queue"  # of db1


class Scenario:
    """A subclass says where the tool's pipe and configuration are, and how it reports a downtime and flapping."""
    pipe = config = None

    def __init__(self, watchfire):
        self.watchfire = watchfire

    def in_downtime(self, name):
        raise NotImplementedError

    def is_flapping(self, service):
        raise NotImplementedError

    def command(self, *words):
        with open(self.pipe, "w") as pipe:
            pipe.write(f"[{int(time.time())}] {';'.join(map(str, words))}\n")

    def service(self, name, state, output="checked"):
        self.command("PROCESS_SERVICE_CHECK_RESULT", "db1", name, state, output)

    def host(self, name, state):
        self.command("PROCESS_HOST_CHECK_RESULT", name, state, "Packet loss = %d%%" % (100 * state))

    def keep_reporting(self, service, state, wanted):
        def reached():
            self.service(service, state)
            return self.watchfire.alerts(service)[:1] == [wanted]
        wait_until(f"{service} to be {wanted}", reached)

    def problem(self):
        step("a warning opens an alert, which worsens, is acknowledged and recovers")
        self.service("Disk", WARNING, "it's 85% of \"/var\" $(full)")
        self.watchfire.expect("85% of", "triggered warning")
        self.service("Disk", CRITICAL, r"99% in Zürich\nsecond line")
        self.watchfire.expect("Disk: 99% in Zürich", "triggered critical")
        self.command("ACKNOWLEDGE_SVC_PROBLEM", "db1", "Disk", 2, 1, 0, "admin", "looking")
        self.watchfire.expect("Disk", "acknowledged critical")
        self.service("Disk", OK)
        self.watchfire.expect("Disk", "resolved critical")

    def dead_host(self):
        step("a dead host pages, is acknowledged and recovers")
        self.host("db2", DOWN)
        self.watchfire.phone.expect("db2 is DOWN: Packet loss = 100%")
        self.command("ACKNOWLEDGE_HOST_PROBLEM", "db2", 2, 1, 0, "admin", "looking")
        self.watchfire.expect("db2", "acknowledged critical")
        self.host("db2", UP)
        self.watchfire.expect("db2", "resolved critical")

    def downtime(self):
        step("after a downtime, what was repaired is resolved, and what is broken is open")
        self.host("db3", DOWN)
        self.service("Load", CRITICAL)
        self.service("Raid", CRITICAL)
        for name in "db3", "Load", "Raid":
            self.watchfire.expect(name, "triggered critical")
        period = int(time.time()), int(time.time()) + 30, 1, 0, 30, "admin", "repair"
        self.command("SCHEDULE_HOST_DOWNTIME", "db3", *period)
        for name in "Load", "Raid", "Swap":
            self.command("SCHEDULE_SVC_DOWNTIME", "db1", name, *period)
        wait_until("the downtimes", lambda: all(map(self.in_downtime, ("db3", "Load", "Raid", "Swap"))))
        self.host("db3", UP)
        self.service("Load", OK)
        self.service("Swap", CRITICAL)
        self.watchfire.expect("db3", "resolved critical")
        self.watchfire.expect("Load", "resolved critical")
        self.keep_reporting("Swap", CRITICAL, "triggered critical")
        self.watchfire.expect("Raid", "triggered critical")

    def flapping(self):
        step("a service that stops flapping is resolved if it is healthy, and pages if it is not")
        for name, state, wanted in ("Link", OK, "resolved critical"), ("Fans", CRITICAL, "triggered critical"):
            self.flap(name, last_notified=CRITICAL - state)
            self.keep_reporting(name, state, wanted)

    def flap(self, name, last_notified):
        """Changes the state until the service flaps, and leaves its alert in the given state."""
        self.service(name, CRITICAL)
        self.watchfire.expect(name, "triggered critical")
        if last_notified == OK:
            self.service(name, OK)
            self.watchfire.expect(name, "resolved critical")
        before = self.watchfire.alerts(name)
        self.command("DISABLE_SVC_NOTIFICATIONS", "db1", name)
        self.command("ENABLE_SVC_FLAP_DETECTION", "db1", name)
        for state in (OK, CRITICAL) * 6:
            self.service(name, state)
        wait_until(name + " to flap", lambda: self.is_flapping(name))
        self.command("ENABLE_SVC_NOTIFICATIONS", "db1", name)
        check(self.watchfire.alerts(name) == before, "the alert changed while notifications were off")

    def restart(self):
        step("a problem that begins while Watchfire is down pages after the manual's cron job")
        spool = pathlib.Path("/var/lib/nagios/.local/state/watchfire/spool")
        with self.watchfire.stopped():
            self.service("Queue", CRITICAL)
            wait_until("the spooled event", lambda: attempt("grep", "-rq", "Queue", spool).returncode == 0)
            wait_until("the command to give up", lambda: attempt("pgrep", "-x", "watchfire").returncode == 1)
        user, *job = from_manual("reference/integrations.md", self.config + " --flush").split()[5:]
        run(*as_user(user), *job)
        self.watchfire.phone.expect("Queue")

    def play(self):
        wait_until("the command pipe", pathlib.Path(self.pipe).is_fifo)
        for name in HOSTS:
            self.host(name, UP)
        for name in SERVICES:
            self.service(name, OK)
        for part in self.dead_host, self.problem, self.restart, self.downtime, self.flapping:
            part()
