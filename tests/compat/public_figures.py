#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""An upgrade from 0.7.0 changes no entry on the status page, and only the figures that disagreed with their entries."""
import datetime
import http.client
import json
import pathlib
import shlex

import common
import session
from deployment import PATIENCE_S, enter_private_network
from harness.lib import check, step, wait_for, watchfire

PLAIN_PORT, DAY_S = 7415, 86400
TIMES = ("id", "name", "status", "started_at", "resolved_at", "scheduled_for", "scheduled_until")


def public(name):
    connection = http.client.HTTPConnection("127.0.0.1", PLAIN_PORT, timeout=PATIENCE_S)
    connection.request("GET", f"/api/v2/{name}.json", headers={"Host": f"status.localhost:{PLAIN_PORT}"})
    answer = connection.getresponse()
    return json.loads(answer.read()) if answer.status == 200 else None


def maintenances():
    return {entry["name"]: entry for entry in public("scheduled-maintenances")["scheduled_maintenances"]}


def run(server, lines):
    for line in lines.strip().splitlines():
        server.cli(*shlex.split(line), "--yes")


def restart(server, days_later):
    server.stop()
    server.offset += days_later * DAY_S
    server.start()


def write_history(server):
    """The page is created on 13 June. All entries are of 14 June, which the clock reaches at 10:01."""
    run(server, "site create status https://status.example.org --group Shop,API,Search\nservice create web")
    restart(server, 1)
    run(server, """
        retention set 8
        alert trigger web "Orders fail"
        incident declare "Orders fail" --group Shop
        status post INC-1 issue "Orders are failing." --start 2024-06-14T08:00Z
        incident resolve INC-1
        alert resolve ALT-1
        status post INC-1 resolved "Orders work again." --end 2024-06-14T09:00Z
        alert trigger web "Retention keeps the newest alert"
        site rename-component Shop Store
        incident declare "No component"
        incident resolve INC-2
        status post INC-2 resolved "It was down." --start 2024-06-14T02:00Z --end 2024-06-14T03:30Z
        maintenance create moved --title Moved --text Slow --group API --from now --until 2h
        maintenance update moved --from 2024-06-14T09:00Z
        maintenance create timely --title Timely --text Slow --group Search --from now --until 5s""")
    wait_for("the end of the work", lambda: maintenances().get("Timely", {}).get("status") == "completed", PATIENCE_S)
    run(server, "maintenance update moved --until now")


def figures():
    """Returns June's totals by component, and the entries' times. None: the page has not reached July."""
    uptime = public("uptime")
    if not uptime or uptime["components"][0]["months"][0]["month"] != "2024-07":
        return None
    entries = public("incidents")["incidents"] + list(maintenances().values())
    return ({one["name"]: one["months"][1] for one in uptime["components"]},
            {entry["name"]: {key: entry.get(key) for key in TIMES} for entry in entries})


def seconds_of(entry):
    start, end = (datetime.datetime.fromisoformat(entry[key]) for key in ("scheduled_for", "scheduled_until"))
    return (end - start).total_seconds()


def compare(old, new):
    (old_totals, old_entries), (totals, entries) = old, new
    check(old_totals["Store"]["outage_seconds"] == 3600, f"the release has {old_totals}")
    check(old_totals["API"]["maintenance_seconds"] < 600, f"the release's total was right: {old_totals}")
    for component, title in ("API", "Moved"), ("Search", "Timely"):
        total = totals[component].pop("maintenance_seconds")
        check(abs(total - seconds_of(entries[title])) <= 1, f"{component} has {total} s for {entries[title]}")
        check(entries[title].pop("started_at") == entries[title]["scheduled_for"], f"{title} has two starts")
        del old_totals[component]["maintenance_seconds"], old_entries[title]["started_at"]
    check(totals == old_totals, f"the totals were {old_totals}, and are {totals}")
    check(entries == old_entries, f"the entries were {old_entries}, and are {entries}")


def main():
    with session.Server(common.RELEASE.build, session.START - DAY_S) as server:
        step("the release posts outages and maintenance, and deletes their alerts and records")
        server.cli_build = server.build
        server.create()
        with server.config(session.NODE).open("a") as config:
            config.write(f'http: {{listen: "127.0.0.1:{PLAIN_PORT}"}}\n')
        write_history(server)
        restart(server, 20)
        wait_for("the deletions", lambda: not server.call("Maintenance/ListMaintenances", {}).get("maintenances")
                 and server.run("watchfire", "alert", "show", "ALT-1", codes=range(256)).returncode, PATIENCE_S)
        old = wait_for("July", figures, PATIENCE_S)

        step("this build shows the same, except for the total that disagreed with its entry")
        server.stop()
        server.build = server.cli_build = pathlib.Path(watchfire.binary("watchfired")).resolve().parent
        server.start_and_migrate()
        compare(old, wait_for("the page", figures, PATIENCE_S))


if __name__ == "__main__":
    enter_private_network()
    main()
