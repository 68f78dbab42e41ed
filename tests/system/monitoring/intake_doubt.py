#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""No silence, route or shared key hides an alert whose body is damaged or has an unusual shape."""
import contextlib
import gzip
import http.client
import json
import ssl

from harness.lib import Cli, Cluster, check, step, wait_for

JSON, EVENTS, OPSGENIE = "/hooks/json", "/v2/enqueue", "/v2/alerts"
GROUP, PROMETHEUS = "/hooks/alertmanager", "/api/v2/alerts"
NAN, PROD = float("nan"), {"env": "prod"}
seen, failures = set(), []


def post(path, body, service="web"):
    def once():
        with contextlib.closing(http.client.HTTPSConnection(c.nodes[0].address, context=tls, timeout=60)) as connection:
            connection.request("POST", path, body if isinstance(body, (str, bytes)) else json.dumps(body),
                               {"Authorization": "Bearer " + keys[service]})
            status = connection.getresponse().status
            return status != 503 and status
    return wait_for("a response", once, 60)


def expect(condition, text):
    if not condition:
        failures.append(text)


def triggers(count, path, body, status=None, service="web"):
    """Expects that the request triggers so many more alerts, and returns them."""
    answer = post(path, body, service)
    alerts = json.loads(cli.ok("alert", "list", "--open", "--json")).get("alerts", [])
    new = [a for a in alerts if a["state"] == "ALERT_STATE_TRIGGERED" and a["id"] not in seen]
    seen.update(a["id"] for a in new)
    new = [a for a in new if not a["signal"]["key"].startswith("no-steps/")]  # self-monitoring opens these at any time
    expect(len(new) == count and (answer == status if status else answer < 300),
           f"{path} {str(body)[:90]}: status {answer}, triggered {[a['signal'] for a in new]}")
    return new


def event(summary, details="", action="trigger", service="web"):
    return dict(payload=dict(summary=summary, custom_details=details), event_action=action, routing_key=keys[service])


def damaged_bodies():
    step("a silence suppresses a damaged alert only for a label that was read")
    for env, count in ("prod", 1), ("test", 0):
        labels = {"env": env}
        triggers(count, JSON, dict(v=[NAN, float("-inf")], labels=labels))
        triggers(count, JSON, str(dict(details="it's", v=None, up=False, labels=labels)))
        triggers(count, JSON, json.dumps(dict(labels=labels, details="truncated"))[:-5])
        triggers(count, GROUP, dict(alerts=[dict(labels=labels, values={"A": NAN})]))
        triggers(count, OPSGENIE, str(dict(message="down", details=labels)))
    for body in '{"labels":{"env":"pr', "plain text", ["down"]:
        triggers(1, JSON, body)


def label_shapes():
    step("labels and tags are read from text and lists")
    for env, count in ("prod", 1), ("test", 0):
        for labels in (f"env={env},host=a", f"host:a b env:{env}", f'{{host="a,b", env="{env}"}}', [{"env": env}],
                       json.dumps({"env": env}), [f"env={env}, host=a"], [["env", env]]):
            triggers(count, JSON, dict(labels=labels))
        triggers(count, JSON, f"labels=env%3D{env},host%3Da")
        triggers(count, PROMETHEUS, [dict(labels=f"env={env}")])
    cli.ok("route", "create", "tag", "--service", "web", "--match", "tags=b", "--to", "db")
    for path in JSON, OPSGENIE:
        triggers(1, path, dict(message="down", tags="a, b"))


def separate_alerts():
    step("different alerts do not share a key")
    for n in 1, 2:
        triggers(1, JSON, '{"key":%d,"summary":"Down","v":?}' % n, service="db")
        new = triggers(1, JSON + "?key=m.id", '{"m":{"id":"h%d"},"summary":"Disk","v":?}' % n, service="db")
        expect([a["signal"]["key"] for a in new] == [f"h{n}"], "the nested key is not read")
        triggers(1, OPSGENIE, '{"message":"%d' % n, 400)
    triggers(0, OPSGENIE, '{"message":"2', 400)
    for path, make in ((JSON, lambda n: dict(title=n)), (OPSGENIE, lambda n: dict(message=n)),
                       (EVENTS, lambda n: event(n, service="db")),
                       (GROUP, lambda n: dict(alerts=[dict(labels=dict(alertname=n))]))):
        triggers(2, path, [make("a"), make("b")], service="db")
        triggers(2, path, json.dumps(make("c")) + "\n" + json.dumps(make("d")), service="db")
    triggers(1, JSON + "?summary=1.t", [{"t": "a"}, {"t": "b"}], service="db")


def refused_events():
    step("an event with a valid key pages even if it is refused")
    triggers(1, EVENTS, json.dumps(event('3.5" disk', "x" * 3000)).replace("\\", ""))
    triggers(1, EVENTS, str(event("quotes", "x" * 3000)))
    triggers(1, EVENTS, event("action", action="critical"), 400)
    triggers(1, EVENTS, event("large", "x" * 600000), 413)
    triggers(1, EVENTS, gzip.compress(json.dumps(dict(routing_key=keys["web"], payload="x" * 600000)).encode()), 413)
    triggers(0, EVENTS, dict(event("large", "x" * 600000), routing_key="unknown"), 413)
    for alert in triggers(1, EVENTS, [event("a"), event("b", service="db")], 400):
        shown = cli.ok("alert", "show", alert["id"], "--json")
        expect(not any(key in shown for key in keys.values()), "the alert shows an integration key")


def recipients():
    step("every team is reached, and admins get what cannot be routed")
    cli.ok("route", "create", "team", "--service", "inbox", "--to-label", "team")
    cli.ok("silence", "create", "db", "--service", "web", "--match", "team=db", "--until", "1h")
    both = dict(key="both", labels=dict(PROD, responder=["x", "y"], team=["db", "web"]))
    triggers(2, JSON, both, service="inbox")
    triggers(0, JSON, both, service="inbox")
    triggers(1, JSON, both)
    for alert in triggers(1, JSON, '{"labels":{"te', service="inbox"):
        expect("root" in [p["user"] for p in alert.get("people", [])], "no admin gets the unroutable alert")
    cli.ok("silence", "create", "x", "--match", "responder=x", "--until", "1h")
    triggers(0, OPSGENIE, dict(alias="r", priority="P1", responders=["x"]), service="db")
    for alert in triggers(1, OPSGENIE, dict(alias="r", priority="P3", responders=["x", "y"]), service="db"):
        expect(alert["signal"]["severity"] == "ALERT_SEVERITY_CRITICAL", "a repeat lowered the severity")


def large_group():
    step("a group of 800 alerts and nearly 4 MiB is accepted")
    alerts = [dict(labels=dict(alertname=str(i)), annotations=dict(description="x" * 5000)) for i in range(800)]
    expect(post(GROUP, gzip.compress(json.dumps(dict(alerts=alerts)).encode()), "db") == 200, "the group is refused")


with Cluster(1) as c:
    c.start()
    cli, tls, keys = Cli(c), ssl.create_default_context(cafile=c.ca), {}
    for name in "web", "db", "inbox":
        cli.ok("service", "create", name)
        keys[name] = cli.ok("key", "create", name, "-q").strip()
    cli.ok("silence", "create", "s", "--service", "web", "--match", "env!=prod", "--until", "1h")
    for scenario in damaged_bodies, label_shapes, separate_alerts, refused_events, recipients, large_group:
        scenario()
    check(not failures, "\n".join(failures))
