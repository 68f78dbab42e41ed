#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A member that is down keeps each release's cluster at its old schema version. The others page meanwhile."""
import os

import common
import recording
from deployment import PATIENCE_S, Deployment, enter_private_network
from harness.lib import check, step, wait_for, watchfire

BUILD = os.path.abspath(os.path.dirname(watchfire.binary("watchfired")))


def send_alerts(d, key):
    d.event(key, "before the migration")
    d.page("eve", "before the migration")
    genie = dict(authorization="GenieKey " + key)
    for path, body in (("/v2/alerts", dict(alias="genie", message="From Opsgenie")),
                       ("/v2/alerts/genie/close?identifierType=alias", dict(note="Fixed")),
                       (f"/ping/{key}/job/start", "")):
        answer = d.request(path, body, **genie)
        check(answer.status < 300, f"{path}: {answer.text}")
    check(d.alert("genie")["state"] == "ALERT_STATE_RESOLVED", "a note has kept the alert open")
    d.write("Alert/TriggerAlert", service=d.alert("genie")["service"], signal=dict(
        key="large", summary="Large", labels=[dict(name=f"l{i}", value="v" * 1000) for i in range(100)]))
    d.write("Alert/AcknowledgeAlert", alertId=d.alert("large")["id"])


def use_newer_features(d, key):
    """These read tables or build commands that the schema version may lack. Any answer will do, but no crash."""
    unknown = d.request("/v2/enqueue", dict(routing_key="f" * 32, event_action="trigger", payload=dict(summary="x")))
    check(400 <= unknown.status < 500, unknown.text)
    d.http("/v2/alerts/large/notes?identifierType=alias", dict(note="Hello"), authorization="GenieKey " + key)
    d.http("/login")
    for command in "doctor --now", "cluster status", "token create assistant --scope mcp:read", "oncall check":
        d.run("watchfire", *command.split(), codes=range(64))


def test(release):
    facts = recording.load(release.fixtures / "expected.json.xz")
    with Deployment(BUILD, facts["stopped_at"] + 10) as d:
        step(f"schema version {release.schema}")
        d.unpack(release)
        *d.nodes, late = d.nodes
        d.start()
        send_alerts(d, facts["keys"]["mail"])
        use_newer_features(d, facts["keys"]["mail"])
        own_client = d.request("/watchfire.v1.ServiceService/ListServices", {}, user="root",
                               **{"watchfire-schema": str(release.schema)})
        check(own_client.status == 200, own_client.text)
        d.settle()
        for node in d.nodes:
            check(d.processes[node].alive(), node + " has exited")
            check(common.stored_schema(d.data(node)) == release.schema, node + " has migrated")
        d.nodes.append(late)
        d.launch(late)
        wait_for("the migration", lambda: common.stored_schema(d.data(d.nodes[0])) == common.SCHEMA, PATIENCE_S)
        d.settle()


enter_private_network()
for each in common.RELEASES:
    test(each)
