#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A restricted team, as an outsider and a member see it in the CLI, the API and Alertmanager's API."""
import datetime
import http.client
import json
import shlex
import ssl

from harness.lib import Cli, Cluster, check, step, wait_for

GET_ALERT = "/watchfire.v1.AlertService/GetAlert"


def wf(line, shows="", code=0):
    got, out, err = cli(*shlex.split(line))
    print(f"$ watchfire {line}\n{out}{err}", end="", flush=True)
    check(got == code and shows in " ".join((out + err).split()), f"exit code {got}; expected {code} and {shows!r}")
    return out


def send(token, path, body=None):
    connection = http.client.HTTPSConnection(c.nodes[0].address, context=ssl._create_unverified_context())
    connection.request("GET" if body is None else "POST", path, None if body is None else json.dumps(body),
                       {"Authorization": f"Bearer {token}", "Content-Type": "application/json"})
    response = connection.getresponse()
    result = response.status, json.load(response)
    connection.close()
    return result


def alertmanager_silence(token, name, value):
    now = datetime.datetime.now(datetime.timezone.utc)
    return send(token, "/api/v2/silences", {
        "matchers": [{"name": name, "value": value, "isRegex": False}], "comment": "test", "createdBy": "root",
        "startsAt": now.isoformat(), "endsAt": (now + datetime.timedelta(hours=1)).isoformat()})


with Cluster(3) as c:
    c.start()
    cli = Cli(c)
    for user in "tia", "chris":
        cli.ok("user", "set", user, "responder")
    tia, chris = (cli.ok("token", "create", "test", "--owner", user, "-q").strip() for user in ("tia", "chris"))
    wf("team create payments --member tia --restricted")
    wf("team list", "RESTRICTED")
    wf("team show payments", "estricted")
    cli.ok("policy", "create", "p", "--step", "root 1h")
    cli.ok("service", "create", "billing", "--policy", "p", "--team", "payments")
    cli.ok("alert", "trigger", "billing", "Down", "--label", "env=prod")

    step("each caller gets their own answer to the same read")
    for token, team in (chris, "payments"), (tia, ""), (chris, "payments"):
        found = send(token, GET_ALERT, {"alertId": "ALT-1"})[1]
        check(found.get("restrictedBy", "") == team, str(found))
        found = send(token, "/watchfire.v1.AlertService/MatchAlerts", {"matchers": ["env=prod"]})[1]
        check(("skipped" in found) == bool(team) and found.get("matched", 0) == (not team), str(found))

    step("Alertmanager's API refuses an outsider, or names what their silence skips")
    status, text = alertmanager_silence(chris, "watchfire_service", "billing")
    check(status == 403 and "payments" in text, f"{status} {text}")
    status, made = alertmanager_silence(chris, "env", "prod")
    check(status == 200 and made["skippedServices"] == ["billing"], f"{status} {made}")
    check(send(tia, "/api/v2/silence/" + made["silenceID"])[1]["skippedServices"] == ["billing"], "not shown")

    step("so does the CLI")
    admin, cli = cli, Cli(c)
    cli.argv = cli.argv[:cli.argv.index("--cert")]
    cli.env["WATCHFIRE_TOKEN"] = chris
    wf("alert resolve 1", "the team payments restricts", 5)
    wf("silence create all --match env=prod --until 1h", "because their teams restrict them: billing")
    wf("silence create dry --match env=prod --until 1h --dry-run", "restrict them: billing")
    wf("silence list", "billing")
    wf("silence show all", "billing")
    exported = admin.ok("export")
    check("restricted: true" in exported and "author" not in exported and "skipped" not in exported, exported)

    step("the restriction can be lifted")
    admin.ok("team", "update", "payments", "--restricted=false")
    wf("alert resolve 1")

    step("without a quorum, an outsider is refused and a member's resolve stands")
    admin.ok("team", "update", "payments", "--restricted")
    admin.ok("alert", "trigger", "billing", "Down again")
    wait_for("the first node", lambda: send(tia, GET_ALERT, {"alertId": "ALT-2"})[0] == 200, 60)
    for node in c.nodes[1:]:
        node.stop()
    wf("alert resolve 2", "the team payments restricts", 5)
    found = send(chris, GET_ALERT, {"alertId": "ALT-2", "read": {"stale": True}})[1]
    check(found.get("restrictedBy") == "payments", str(found))
    cli.env["WATCHFIRE_TOKEN"] = tia
    wf("alert resolve 2")
    for node in c.nodes[1:]:
        c.start_node(node)
    wait_for("the merge",
             lambda: send(tia, GET_ALERT, {"alertId": "ALT-2"})[1].get("alert", {}).get("resolvedBy") == "tia", 120)
