#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A lasting problem opens one alert, which follows silences, acceptances, restarts and the repair."""
import json
import re

from harness.lib import check, step, wait_for
from harness.pages import Phones
from harness.local_server import Server

FLAGS = "--set", "checks.interval_seconds=2", "--set", "pager.provider_probe_seconds=1"
phones = Phones("127.0.0.1")
server = Server().start("--admin", "ada", *FLAGS)
cli = server.cli


def add_contact(user):
    contact = cli("contact", "add", "webhook", user, "--user", user, "-q")
    code = wait_for("the code", lambda: [m["code"] for m in phones.arrived if m.get("contact_id") == contact], 60)[0]
    cli("contact", "verify", contact, code)
    return contact


def open_alerts():
    response = server.http("/watchfire.v1.AlertService/ListAlerts", '{"open": true}', Authorization="Bearer " + token)
    check(response.status == 200, response.text)
    return json.loads(response.text).get("alerts", [])


def only_alert(key, urgency):
    alerts = wait_for("the alert " + key, open_alerts, 90, 0.5)
    check([(a["signal"]["key"], a["urgency"]) for a in alerts] == [(key, "URGENCY_" + urgency)], str(alerts))
    return alerts[0]


def resolves():
    wait_for("the alert to resolve", lambda: not open_alerts(), 90, 0.5)


def told(user, words):
    return [m for m in phones.arrived if m["to"] == user and words in m["text"]]


def metric(code):
    text = server.http("/metrics", Authorization="Bearer " + token).text
    return re.findall(r'^watchfire_problems\{code="%s",severity="(\w+)"\} (\d+)' % code, text, re.M)


def finding(code):
    response = server.http("/watchfire.v1.DoctorService/Diagnose", "{}", Authorization="Bearer " + token)
    return next(f for f in json.loads(response.text)["findings"] if f["code"] == code)


cli("provider", "create", "hook", "webhook", "--url", "http://%s:%d/" % phones.server_address)
token = cli("token", "create", "ada", "--role", "viewer", "-q")
for name in "bob", "eve", "olga", "newcomer":
    cli("user", "set", name, "responder")
contacts = {name: add_contact(name) for name in ("ada", "bob", "eve", "olga")}
cli("policy", "create", "db", "--step", "bob 5m", "--step", "eve 5m")
cli("service", "create", "db", "--policy", "db", "--manager", "olga")
cli("service", "create", "cache", "--policy", "db")

step("a setup that never worked is critical, and stays without an alert for the rest of this test")
cli("policy", "create", "new", "--step", "newcomer 5m")
cli("service", "create", "new", "--policy", "new")
cli("service", "create", "bare")
wait_for("the metric", lambda: metric("NO_POLICY") == [("critical", "1")], 60, 0.5)

step("a second responder who can no longer be paged has low urgency")
cli("contact", "delete", contacts["eve"], "-y")
only_alert("problem/user/eve", "LOW")
check(not wait_for("its message", lambda: told("ada", "eve has no contact method"), 60)[0]["urgent"], "it is urgent")
add_contact("eve")
resolves()

step("the first responder of two services is one urgent alert, and the owner is told")
cli("contact", "delete", contacts["bob"], "-y")
alert = only_alert("problem/user/bob", "HIGH")
check("service db" in alert["signal"]["details"] and "service cache" in alert["signal"]["details"], str(alert))
for name in "ada", "olga":
    print(wait_for("the message to " + name, lambda: told(name, "bob has no contact method"), 90)[0]["text"])
check(server.download("/" + alert["signal"]["runbookText"]), "the runbook is not served")

step("an alert that is resolved by hand comes back")
cli("alert", "resolve", alert["id"])
alert = only_alert("problem/user/bob", "HIGH")

step("an accepted problem is still listed, and stays quiet across a restart while another problem alerts")
print(cli("cluster", "accept-problem", alert["id"], "--for", "1h"))
server.stop()
server.start(*FLAGS)
check("acceptedUntil" in finding("FIRST_RESPONDER_UNREACHABLE"), "the finding is not accepted")
cli("settings", "set", "--heartbeat-url", "http://%s:%d/" % phones.server_address)  # which refuses GET
cli("cluster", "accept-problem", only_alert("problem/outside-heartbeat-failing", "LOW")["id"])

step("when the acceptance ends, the self-monitoring policy and its silences apply")
cli("policy", "create", "ops", "--step", "eve 5m")
cli("settings", "set", "--self-monitoring-policy", "ops")
cli("silence", "create", "work", "--service", "watchfire", "--until", "1h", "-y")
cli("cluster", "accept-problem", alert["id"], "--for", "1s")
check(only_alert("problem/user/bob", "HIGH")["state"] == "ALERT_STATE_SILENCED", "the silence was ignored")
cli("silence", "delete", "work", "-y")
wait_for("the page", lambda: told("eve", "bob has no contact method"), 90)

step("the repair resolves the alert and removes the metric")
check(metric("FIRST_RESPONDER_UNREACHABLE") == [("critical", "2")], "the metric is wrong")
add_contact("bob")
resolves()
check(not metric("FIRST_RESPONDER_UNREACHABLE"), "the metric remains")
server.stop()
print("ok")
