#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A client from before the latest release can send and answer alerts, and is otherwise told to upgrade."""
import contextlib
import json
import pathlib
import re

from harness.lib import Cluster, check, step, wait_for
from harness.pages import PATIENCE_S, Pager

VERSIONS = (pathlib.Path(__file__).resolve().parents[3] / "src/base/version.h").read_text()
SCHEMA = int(re.search(r"WF_SCHEMA_VERSION = WF_SCHEMA_(\d+)", VERSIONS)[1])
OLD = [{"Watchfire-Schema": str(schema)} for schema in (5, SCHEMA - 2)]
CURRENT = [{}, {"User-Agent": "curl/8.0"}, {"Watchfire-Schema": "-1x"},
           *({"Watchfire-Schema": str(schema)} for schema in (SCHEMA - 1, SCHEMA, SCHEMA + 1))]


def send(headers, method, **request):
    with contextlib.closing(pager.connect(c.nodes[0], PATIENCE_S)) as connection:
        connection.request("POST", "/watchfire.v1." + method, json.dumps(request),
                           {"Content-Type": "application/json", **headers})
        response = connection.getresponse()
        return response.status, response.read().decode()


def call(headers, method, **request):
    status, body = send(headers, method, **request)
    check(status == 200, f"{method} with {headers}: {body}")
    return json.loads(body)


def check_refused(headers, method, **request):
    status, body = send(headers, method, **request)
    check(status == 400 and "CLIENT_TOO_OLD" in body and "upgrade the client" in body, f"{method}: {body}")


with Cluster(1) as c:
    c.start()
    pager = Pager(c)
    for number, old in enumerate(OLD):
        step(f"{old}: an alert pages, and is acknowledged and resolved")
        user = f"user{number}"
        pager.person(user)
        pager.service(number, (user, 3600))
        alert = call(old, "AlertService/TriggerAlert", service=f"s{number}", signal=dict(summary="Full"))["alert"]["id"]
        wait_for("the page", lambda: pager.pages(user), PATIENCE_S)
        check(alert in str(call(old, "AlertService/ListAlerts")), "the alert is not listed")
        for method, state in ("AcknowledgeAlert", "ACKNOWLEDGED"), ("ResolveAlert", "RESOLVED"):
            call(old, "AlertService/" + method, alertId=alert)
            check(pager.call("AlertService/GetAlert", alertId=alert)["alert"]["state"].endswith(state), method)
        call(old, "IncidentService/DeclareIncident", title="Outage")

        step("other writes and reads are refused, and change nothing")
        check_refused(old, "ServiceService/UpdateService", service=dict(name=f"s{number}"), updateMask="policy")
        check(pager.call("ServiceService/GetService", name=f"s{number}")["service"]["policy"], "the policy is gone")
        check_refused(old, "ScheduleService/ListRisks")

    step("only current clients read a private incident's text")
    secret = dict(title="Breach", visibility="INCIDENT_VISIBILITY_PRIVATE")
    for headers in CURRENT + OLD:
        incident = call(headers, "IncidentService/DeclareRestrictedIncident", **secret)["incident"]
        check(incident["title"] == ("Breach" if headers in CURRENT else "Private incident"), f"{headers}: {incident}")
        if headers in CURRENT:
            call(headers, "IncidentService/GetIncident", incidentId=incident["id"])
        else:
            check_refused(headers, "IncidentService/GetIncident", incidentId=incident["id"])
print("ok")
