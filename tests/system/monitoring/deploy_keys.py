#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A key for deploys is refused by every route for alerts, with or without a quorum."""
import json
import subprocess

from harness.lib import Cli, Cluster, check, step, wait_for

ALERTMANAGER = dict(alerts=[dict(status="firing", labels=dict(alertname="Disk"))])


def send(path, body=None, scheme="Bearer", secret=None):
    """Returns the status and the text."""
    secret = secret or key
    data = ["-d", json.dumps(body).replace("KEY", secret)] if body is not None else []
    text, _, status = subprocess.run(
        ["curl", "-sS", "--noproxy", "*", "--cacert", c.ca, "-w", "\n%{http_code}", *data,
         "-H", "Content-Type: application/json", "-H", f"Authorization: {scheme} {secret}",
         f"https://{c.nodes[0].admin}{path.replace('KEY', secret)}"],
        check=True, capture_output=True, text=True).stdout.rpartition("\n")
    return int(status), text


def refused(*request):
    status, text = send(*request)
    check(status == 403 and "alerts:send" in text, f"{request}: {status} {text}")


def alerts_are_refused():
    refused("/hooks/json", dict(key="disk", status="resolved"))
    refused("/hooks/json", dict(key="new", summary="New"))
    refused("/hooks/alertmanager", ALERTMANAGER)
    refused("/api/v2/alerts", ALERTMANAGER["alerts"])
    refused("/v2/enqueue", dict(routing_key="KEY", event_action="acknowledge", dedup_key="disk"))
    refused("/v2/alerts", dict(message="New"), "GenieKey")
    refused("/v2/alerts/disk/close?identifierType=alias", {}, "GenieKey")
    refused("/ping/KEY/job/fail")
    refused("/v2/heartbeats/job/ping", None, "GenieKey")
    check(send("/v2/change/enqueue", dict(routing_key="KEY", payload=dict(summary="Deploy")))[0] == 202, "no deploy")


with Cluster() as c:
    c.start()
    cli = Cli(c)
    cli.ok("service", "create", "web")
    cli.ok("heartbeat", "create", "job", "--service", "web", "--every", "1d")
    monitor = cli.ok("key", "create", "web", "monitor", "-q").strip()
    key = cli.ok("key", "create", "web", "ci", "--scope", "changes:write", "-q").strip()
    check(send("/hooks/json", dict(key="disk", summary="Disk full"), secret=monitor)[0] == 200, "no alert")

    step("with a quorum")
    alerts_are_refused()
    for path in "alerts", "alerts/count", "alerts/disk?identifierType=alias", "heartbeats/job":
        refused("/v2/" + path, None, "GenieKey")
    refused("/v2/alerts/disk/notes?identifierType=alias", dict(note="Text"), "GenieKey")
    check("job" not in send("/v2/heartbeats", None, "GenieKey")[1], "the key lists a heartbeat")
    wait_for("the rejection on the key", lambda: "alerts:send" in cli.ok("key", "list", "--json"), 60)
    alerts = json.loads(cli.ok("alert", "list", "--json"))["alerts"]
    check([a["state"] for a in alerts if a["service"] == "web"] == ["ALERT_STATE_TRIGGERED"], str(alerts))

    step("a key that sends alerts stops only on request")
    both = json.loads(cli.ok("key", "create", "web", "both", "--json"))["key"]["id"]
    update = ("key", "update", both, "--scope", "changes:write", "--yes", "--json")
    check("alerts:send" in json.loads(cli.ok(*update))["key"]["scopes"], "the scope was not added")
    check("NOTHING_TO_CHANGE" in "".join(cli(*update)[1:]), "the same command has changed the key again")
    check(json.loads(cli.ok(*update, "--remove-added-scope"))["key"]["scopes"] == ["changes:write"], "the scope stays")

    step("without a quorum, the sender is told at once")
    for node in c.nodes[1:]:
        node.stop()
    check(send("/hooks/json", dict(key="load", summary="Load"), secret=monitor)[0] == 200, "nothing is spooled")
    alerts_are_refused()
