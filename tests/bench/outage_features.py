# SPDX-License-Identifier: Apache-2.0
"""The steps of an outage through each interface, for features.py."""
import contextlib
import uuid

from aged_server import CHAT_USER
from company import TEAM_SIZE

ALERTS_A_SERVICE, SPARED_TEAMS = 3, 10  # of the 20 teams of a usual company
CAUSE_SERVICE, PLACE = "database", "region=eu-west-1"

# For the format, see Bench.run().
IN_THE_CLI = [
    (None, "cli", "incident declare eu-west-1 is down"),
    (None, "declared"),
    ("cli alert ack", "cli", "alert ack {cause}"),
    ("cli alert symptoms", "cli", "alert symptoms {cause}"),
    ("cli alert hold", "cli", "alert hold --behind {cause}"),
    ("cli alert list, with symptoms", "cli", "alert list --open"),
    ("cli alert release --undo", "cli", "alert release --behind {cause} --undo"),
    ("cli incident hold --dry-run", "cli", "incident hold {incident} --dry-run --match " + PLACE),
    ("cli incident hold", "cli", "incident hold {incident} --match " + PLACE),
    ("cli alert list --waiting", "cli", "alert list --waiting"),
    ("cli overview, with a hold", "cli", "overview"),
    ("cli brief, with a hold", "cli", "brief {incident}"),
    ("cli incident release", "cli", "incident release {incident}"),
    ("cli task add", "cli", "task add {incident} Add a replica --owner user-7"),
    ("cli incident resolve", "cli", "incident resolve {incident} --alerts --keep-tasks"),
    ("cli incident update --start --end", "cli", "incident update {incident} --start '2h ago' --end '1h ago'"),
    ("cli action add", "cli", "action add {incident} Write the runbook --owner user-7 --by 14d"),
    ("cli action done", "cli", "action done {incident} 1"),
    (None, "cli", "action done {incident} 2"),
    ("cli incident record", "cli", "incident record Search was down --start '4h ago' --end '3h ago'"),
]
IN_THE_CONSOLE = [
    (None, "cli", "incident declare eu-west-1 is down"),
    (None, "declared"),
    (None, "order", "phone", "/settings/redactions"),
    ("screen /alerts, in an outage", "order", "visit", "/alerts"),
    ("console acknowledge in the list", "order", "press", "^Acknowledge.*ALT-"),
    (None, "leave"),
    (None, "cli", "alert ack {cause}"),
    ("screen of a cause", "order", "visit", "/alerts/{cause}"),
    (None, "order", "press", "^Name the cause"),
    ("console name the cause", "order", "press", "^Stop paging for"),
    ("console undo the cause", "order", "press", "^Undo"),
    ("screen of an incident, in an outage", "order", "visit", "/i/{incident}"),
    ("console hold a place", "order", "press", "hold its alerts"),
    (None, "leave"),
    ("screen /, with a hold", "order", "visit", "/"),
    ("screen /alerts, with a hold", "order", "visit", "/alerts"),
    ("screen of a waiting alert", "order", "visit", "/alerts/{symptom}"),
    ("screen of an incident, with a hold", "order", "visit", "/i/{incident}"),
    (None, "order", "press", "^Release eu-west-1"),
    ("console release a place", "order", "press", "^Release"),
    ("console open Resolve", "order", "press", "^Resolve"),
    ("console resolve an incident", "order", "press", "^Resolve"),
]
IN_CHAT = [
    ("chat ack", "say", "ack {cause}", "acknowledged by"),
    ("chat declare", "say", "declare {cause} sev2 eu-west-1 is down", "is declared"),
    (None, "declared"),
    ("chat hold behind", "say", "hold behind {cause}", "wait while"),
    ("chat undo", "say", "undo {cause}", "no longer named"),
    ("chat hold a place", "say", "hold {incident} " + PLACE, "holds eu-west-1"),
    ("chat status, with a hold", "say", "status"),
    ("chat brief, with a hold", "say", "brief {incident}", "eu-west-1"),
    ("chat release a place", "say", "release {incident}", "no longer holds"),
    ("chat task", "say", "task {incident} Add a replica", "is added"),
    ("chat resolve", "say", "resolve {incident}", "is resolved"),
]
BY_LINK = [
    (None, "paged"),
    ("link to an alert, in an outage", "follow", ""),
    ("link to its symptoms", "follow", "?cause", "Stop paging for"),
    ("link that names the cause", "press", "Stop paging for"),
    ("link that undoes the cause", "press", "Undo"),
    (None, "say", "declare {cause} sev2 eu-west-1 is down", "is declared"),
    (None, "declared"),
    (None, "follow", ""),
    ("link that holds a place", "press", "hold its alerts"),
    ("link that releases a place", "press", "Undo"),
]


def spared_teams(server):
    """Their services never alert here. They include the team of CHAT_USER, who gets only the cause."""
    return range(SPARED_TEAMS * server.scale)


@contextlib.contextmanager
def outage(bench):
    """A region fails. CHAT_USER is paged for its database, and then a sixth of all services alert."""
    server, key = bench.server, uuid.uuid4().hex
    affected = range(len(spared_teams(server)), server.people // TEAM_SIZE)
    connection = server.pager.connect(server.node, 60)

    def trigger(service, name, region="eu-west-1"):
        labels = [dict(name="region", value=region), dict(name="env", value="prod")]
        return server.pager.post("/watchfire.v1.AlertService/TriggerAlert", dict(service=service, signal=dict(
            key=f"{key}/{name}", summary=f"{region} times out ({key}, {name})", labels=labels)),
            connection)["alert"]["id"]

    with contextlib.closing(connection):
        # Nobody is offered to hold the only known region.
        server.cli("alert", "resolve", trigger(f"app-{affected[0]}-1", "elsewhere", "us-east-1"))
        cause = trigger(CAUSE_SERVICE, "cause")
        symptoms = [trigger(f"app-{team}-0", number) for team in affected
                    for number in range(ALERTS_A_SERVICE)]
    with bench.using(cause=cause, symptom=symptoms[-1], page=key + ", cause", incident=None):
        try:
            yield
        finally:
            server.cli("alert", "resolve", "--match", PLACE, "--yes")
            if bench.values["incident"]:
                with contextlib.suppress(OSError):  # the steps may have resolved it
                    server.pager.call("IncidentService/ChangeIncidentState", incidentId=bench.values["incident"],
                                      to="INCIDENT_STATE_RESOLVED")


def measure(bench):
    bench.server.apply(policies=[dict(name=CAUSE_SERVICE, steps=[dict(users=[CHAT_USER], wait="1h")])],
                       services=[dict(name=CAUSE_SERVICE, policy=CAUSE_SERVICE)])
    for steps in BY_LINK, IN_CHAT, IN_THE_CLI, IN_THE_CONSOLE:
        bench.run(steps, outage)
