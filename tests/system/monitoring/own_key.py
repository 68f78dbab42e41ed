#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A request's own integration key is stored nowhere."""
import contextlib
import gzip
import http.client
import json
import pathlib
import ssl

from harness.lib import Cli, Cluster, check, step, wait_for


def send(status, path, body=None, method="POST", headers=None):
    def once():
        with contextlib.closing(http.client.HTTPSConnection(c.nodes[0].address, context=tls, timeout=60)) as link:
            link.request(method, path, json.dumps(body) if isinstance(body, dict) else body, headers or {})
            response = link.getresponse()
            return response.status != 503 and (response.status, response.read())
    response = wait_for("a response", once, 60)
    check(response[0] == status, f"{path}: {response}")


def open_alerts():
    return len(json.loads(cli.ok("alert", "list", "--open", "--json")).get("alerts", []))


def masking():
    step("a deduplication key that contains the key still names one alert")
    payload = dict(summary=key, source=key, severity="error", custom_details={key: "x" + key})
    event = dict(routing_key=key, event_action="trigger", dedup_key=key + "/disk", payload=payload)
    send(202, "/v2/enqueue", event)
    send(202, "/v2/enqueue", gzip.compress(json.dumps(event).encode()), headers={"Content-Encoding": "gzip"})
    check(open_alerts() == 1, "the repeat opened another alert")
    send(202, "/v2/enqueue", dict(event, event_action="resolve"))
    send(202, "/v2/alerts?apiKey=" + key, dict(alias=key, message="m" * 1000 + key, tags=[key]))
    path = f"/v2/alerts/{key}%s?identifierType=alias&apiKey={key}"
    send(200, path % "", method="GET")
    send(202, path % "/notes", dict(note=key, user=key))
    send(202, path % "/close", dict(note=key))
    check(open_alerts() == 0, "a resolve missed its alert")
    step("other routes mask it too")
    send(200, "/hooks/json/" + key, event)
    send(202, "/v2/change/enqueue", dict(routing_key=key, payload=dict(summary=key)))
    send(404, f"/ping/{key}/{key}")
    wait_for("the rejected request", lambda: "masked_key_" in cli.ok("key", "list", "--json"), 60, 0.5)
    for file in pathlib.Path(c.nodes[0].data).rglob("*.db*"):
        check(key[:16].encode() not in file.read_bytes(), f"{file} contains the key")


def stored_unmasked():
    step("an alert that is open with the unmasked key, as after an upgrade, is still found")
    before = open_alerts()
    cli.ok("alert", "trigger", "web", "old", "--dedup", key + "/old")
    event = dict(routing_key=key, dedup_key=key + "/old", payload=dict(summary="old", source="a", severity="error"))
    for action, more in ("trigger", 1), ("resolve", 0):
        send(202, "/v2/enqueue", dict(event, event_action=action))
        check(open_alerts() == before + more, f"the {action} missed the alert")


with Cluster(1) as c:
    c.start()
    cli, tls = Cli(c), ssl.create_default_context(cafile=c.ca)
    cli.ok("service", "create", "web")
    key = cli.ok("key", "create", "web", "-q").strip()
    masking()
    stored_unmasked()
