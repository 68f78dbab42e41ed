#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Alerts in the forms that real senders use: Opsgenie's Node SDK, odd paths and encodings, and heartbeat pings."""
import contextlib
import fnmatch
import gzip
import http.client
import json
import os
import ssl
import subprocess
import zlib

from harness.lib import Cli, Cluster, check, npm_folder, step, wait_for

TOO_LARGE = 2 * 1024 * 1024 + 1


def send(method, path, body=None, headers=None):
    """Returns status, content type and body. Retries after 503, as senders do."""
    def once():
        with contextlib.closing(http.client.HTTPSConnection(address, context=tls, timeout=60)) as connection:
            connection.request(method, path, body, headers or {})
            response = connection.getresponse()
            return response.status != 503 and (response.status, response.headers["Content-Type"], response.read())
    return wait_for("a response", once, 60)


def expect(status, *request):
    response = send(*request)
    check(response[0] == status, f"{request[:2]}: {response}")


def open_alert(alert_key):
    """The open alert whose key matches that glob, as JSON text, or ""."""
    alerts = json.loads(cli.ok("alert", "list", "--open", "--json")).get("alerts", [])
    ids = [alert["id"] for alert in alerts if fnmatch.fnmatchcase(alert["signal"].get("key", ""), alert_key)]
    return cli.ok("alert", "show", ids[0], "--json") if ids else ""


def shows(alert_key, text):
    alert = open_alert(alert_key)
    check(text in alert, f"alert {alert_key} lacks {text!r}: {alert}")


def sdk(method, *args):
    done = subprocess.run(["node", "call.mjs", "https://" + address, key, method, json.dumps(args)], cwd=sdk_folder,
                          env=dict(os.environ, NODE_EXTRA_CA_CERTS=c.ca, NO_PROXY="*"),
                          capture_output=True, text=True, timeout=120)
    check(done.returncode == 0, done.stderr)
    return json.loads(done.stdout)


def opsgenie_sdk():
    step("Opsgenie's Node SDK creates, acknowledges and closes an alert, and can read an error")
    alias = "disk 90% full"
    which = {"identifier": alias, "identifierType": "alias"}
    created = sdk("create", {"message": "Disk full", "alias": alias})
    check(not created["error"] and created["result"]["requestId"], str(created))
    shows(alias, "Disk full")
    expect(202, "PUT", "/v2/alerts/disk%2090%25%20full/message?apiKey=" + key, '{"message": "Two disks full"}')
    shows(alias, "Two disks full")
    sdk("acknowledge", which, {})
    shows(alias, "ALERT_STATE_ACKNOWLEDGED")
    error = sdk("addTeam", which, {})["error"]
    check(error["httpStatusCode"] == 404 and error["message"], str(error))
    check(not sdk("close", which, {})["error"] and not open_alert(alias), "the alert is still open")


def vendor_errors():
    step("errors have the vendor's JSON format")
    for method, path, status, part in (
            ("GET", "/v2/enqueue/", 405, "errors"), ("POST", "/v2/change/x", 404, "errors"),
            ("DELETE", "/opsgenie/v2/alerts", 405, "requestId"), ("GET", "/v1/incidents", 404, "took"),
            ("GET", "/api/v2/nothing", 404, "no such"), ("GET", "/api/v2/silences/", 401, "token"),
            ("GET", "/hooks/json", 405, "error")):
        response = send(method, path)
        check(response[:2] == (status, "application/json") and part in json.loads(response[2]), f"{path}: {response}")


def encodings():
    step("every protocol reads compressed bodies and other character sets, at paths with extra slashes")
    forms = [({"Content-Encoding": "gzip"}, lambda s: gzip.compress(s[:9].encode()) + gzip.compress(s[9:].encode())),
             ({"Content-Encoding": "deflate"}, lambda s: zlib.compress(s.encode())),
             ({"Content-Encoding": "deflate"}, lambda s: zlib.compress(s.encode())[2:-4]),
             ({"Content-Encoding": "gzip"}, lambda s: s.encode("utf-8-sig")),
             ({"Content-Type": "application/json; charset=ISO-8859-1"}, lambda s: s.encode("latin1")),
             ({}, lambda s: s.encode("utf-16"))]
    bodies = {"/v2/enqueue/": {"routing_key": key, "event_action": "trigger", "payload": {"summary": "TEXT"}},
              "//v2/alerts": {"message": "TEXT"},
              "/api/v2/alerts/": [{"labels": {"alertname": "TEXT"}}],
              "/hooks//grafana/": {"alerts": [{"labels": {"alertname": "TEXT"}}]},
              "/hooks/json/": {"summary": "TEXT"}}
    sent = set()
    for path, body in bodies.items():
        for i, (headers, encode) in enumerate(forms):
            text = f"Kühlung {path} {i}"
            sent.add(text)
            send("POST", path, encode(json.dumps(body).replace("TEXT", text)),
                 {"Authorization": "Bearer " + key, **headers})
    alerts = json.loads(cli.ok("alert", "list", "--open", "--json"))["alerts"]
    missing = sent - {alert["signal"]["summary"] for alert in alerts}
    check(not missing, f"no alerts for {missing}")


def size_limits():
    step("a body that is too large is refused, and pages only with a valid key")
    expect(413, "POST", "/hooks/json/unknown", None, {"Content-Length": TOO_LARGE})
    check(not open_alert("watchfire/unreadable-request/*"), "an unknown key opened an alert")
    expect(413, "POST", "/hooks/json/" + key, gzip.compress(b" " * TOO_LARGE), {"Content-Encoding": "gzip"})
    shows("watchfire/unreadable-request/*", "decompressed body is larger")


def pings():
    step("pings report failures in several ways, and a start needs an end")
    cli.ok("heartbeat", "create", "job", "--service", "web", "--every", "1d", "--grace", "2s")
    ping = f"/ping/{key}/job"
    for tail, headers, text in (("?status=down&msg=no%20space", {}, "no space"), ("/-1/", {}, "Exit code -1"),
                                ("/fail", {"Content-Length": TOO_LARGE}, "output not kept")):
        expect(200, "POST", ping + tail, None, headers)
        shows("heartbeat/job", text)
        expect(200, "PUT", ping + "/")
        check(not open_alert("heartbeat/job"), "a healthy ping did not resolve the alert")
    expect(200, "GET", ping + "/start")
    wait_for("the alert", lambda: "did not finish" in open_alert("heartbeat/job"), 60, 0.5)


sdk_folder = npm_folder("opsgenie")
with Cluster(1) as c:
    c.start()
    cli, address, tls = Cli(c), c.nodes[0].address, ssl.create_default_context(cafile=c.ca)
    cli.ok("service", "create", "web")
    key = cli.ok("key", "create", "web", "-q").strip()
    for scenario in opsgenie_sdk, vendor_errors, encodings, size_limits, pings:
        scenario()
