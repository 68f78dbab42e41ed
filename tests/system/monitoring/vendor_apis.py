#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Opsgenie's Node SDK, amtool, and the requests of Netdata, Icinga and pdagent; and what each key may access."""
import contextlib
import datetime
import http.client
import json
import os
import pathlib
import re
import ssl
import subprocess
import textwrap

from harness.lib import Cli, Cluster, check, npm_folder, step, wait_for
from harness import peers
from harness.https_receiver import Receiver


def send(status, request, body=None, secret=None, scheme="GenieKey"):
    def once():
        with contextlib.closing(http.client.HTTPSConnection(address, context=tls, timeout=60)) as connection:
            connection.request(*request.split(), body and json.dumps(body),
                               {"Authorization": f"{scheme} {secret or key}"} if scheme else {})
            response = connection.getresponse()
            return response.status not in (429, 503) and (response.status, json.load(response))
    got, answer = wait_for("a response", once, 60)
    check(got == status, f"{request}: {got} {answer}")
    return answer


def get(path, secret=None):
    return send(200, "GET /v2/" + path, secret=secret)["data"]


def sdk(method, *args):
    done = subprocess.run(["node", "call.mjs", "https://" + address, key, method, json.dumps(args)], cwd=sdk_folder,
                          env=dict(os.environ, NODE_EXTRA_CA_CERTS=c.ca, NO_PROXY="*"),
                          capture_output=True, text=True, timeout=120, check=True)
    answer = json.loads(done.stdout)
    check(not answer["error"], f"{method}: {answer}")
    return answer["result"]


def has(found, **wanted):
    check({name: found.get(name) for name in wanted} == wanted, f"{wanted} is not in {found}")


def new_key(service, *flags):
    return cli.ok("key", "create", service, "-q", *flags).strip()


def in_days(n):
    return (datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(days=n)).strftime("%Y-%m-%dT%H:%M:%SZ")


def edits():
    step("the SDK reads and changes an alert by alias, id and tiny id")
    send(202, "POST /v2/alerts", {"message": "Disk full", "alias": "disk", "tags": ["a", "b"], "details": {"x": "1"}})
    alias = {"identifier": "disk", "identifierType": "alias"}
    alert = sdk("get", alias)["data"]
    has(alert, status="open", tags=["a", "b"], priority="P3", owner="")
    by_id = {"identifier": alert["id"], "identifierType": "id"}
    tiny = {"identifier": alert["tinyId"], "identifierType": "tiny"}
    sdk("addTags", by_id, {"tags": ["b", "c", "d"]})
    sdk("removeTags", tiny, {"tags": ["a", "d"]})
    sdk("addDetails", alias, {"details": {"y": "2"}})
    sdk("removeDetails", alias, {"keys": "x"})
    send(202, "PUT /v2/alerts/disk/priority", {"priority": "P1"})
    send(202, f"PUT /v2/alerts/{alert['id']}/description", {"description": "sda"})
    sdk("snooze", by_id, {"endTime": in_days(1)})
    has(get("alerts/disk"), message="Disk full", description="sda", tags=["b", "c"], details={"y": "2"},
        priority="P1", snoozed=True)
    sdk("unacknowledge", tiny, {})
    sdk("escalateToNext", alias, {"escalation": {"name": "web_escalation"}})
    has(json.loads(cli.ok("alert", "show", alert["tinyId"], "--json"))["alert"], step=2)
    sdk("assign", alias, {"owner": {"username": "Root@example.org"}})
    has(get("alerts/disk"), owner="root", snoozed=False, acknowledged=False)
    send(422, "POST /v2/alerts/disk/snooze", {"endTime": in_days(8)})
    send(422, "POST /v2/alerts/disk/assign", {"owner": {"username": "nobody@example.org"}})
    send(202, "POST /v2/alerts/disk/acknowledge", {"note": "first", "user": "Ada"})
    sdk("close", by_id, {"note": "second"})
    has(get("alerts/requests/" + sdk("addNote", alias, {"note": "third"})["requestId"]), success=True)
    send(409, "POST /v2/alerts/disk/unacknowledge")
    notes = sdk("listAlertNotes", tiny, {"order": "asc", "limit": 2})
    has(notes["data"][0], note="first", owner="Ada")
    has(get(notes["paging"]["next"].split("/v2/")[1])[0], note="third")


def lists():
    step("lists are filtered, sorted and paged")
    for name in "a", "b", "c", "a":
        send(202, "POST /v2/alerts", {"message": "Load", "alias": name, "tags": []})
    page = sdk("list", {"query": "status: open AND message: load", "limit": 2})
    rest = get(page["paging"]["next"].split("/v2/")[1])
    check([alert["alias"] for alert in page["data"] + rest] == ["c", "b", "a"], f"{page} {rest}")
    has(get("alerts?sort=count&query=status:open")[0], alias="a", count=2, tags=[])
    has(get("alerts/count?query=status:closed"), count=1)
    check("isSeen" in send(422, "GET /v2/alerts?query=isSeen:true")["message"], "the field is not named")
    check("not support" in send(404, "DELETE /opsgenie/v2/alerts/a")["message"], "no reason")


def scopes():
    step("other services' data needs a scope")
    cli.ok("heartbeat", "create", "nightly", "--service", "web", "--every", "1d", "--display", "Nächtliches Backup")
    alert, beat = "alerts/" + get("alerts/a")["id"], "heartbeats/N%C3%A4chtliches%20Backup"
    plain = new_key("db")
    keys = {s: new_key("db", "--scope", s) for s in ("alerts:read", "alerts:write", "heartbeats:ping", "oncall:read")}
    for request, scope, allowed, refused in (
            (f"GET /v2/{alert}", "alerts:read", 200, 404), (f"GET /v2/{alert}/notes", "alerts:read", 200, 404),
            ("GET /v2/alerts/a", "alerts:read", 200, 404), (f"POST /v2/{alert}/acknowledge", "alerts:write", 202, 404),
            (f"GET /v2/{beat}", "heartbeats:ping", 200, 404), (f"GET /v2/{beat}/ping", "heartbeats:ping", 202, 404),
            ("GET /v2/heartbeats/nightly/ping", "heartbeats:ping", 202, 404),
            ("GET /v2/schedules/on-calls", "oncall:read", 200, 403)):
        for secret in plain, *keys.values():
            send(allowed if secret == keys[scope] else refused, request, secret=secret)
        send(401, request, secret="x" * 32)
    check(get("alerts", plain) == [] and get("heartbeats", plain) == {"heartbeats": []}, "a plain key sees too much")
    has(get("alerts/count", keys["alerts:read"]), count=4)
    check(get("heartbeats")["heartbeats"][0]["lastPingTime"], "the ping was not counted")
    send(202, f"GET /v2/{beat}/ping?apiKey={key}", scheme=None)
    send(403, f"POST /v2/{alert}/close", secret=token)

    step("a key follows its routed alert, but does not read the other team's notes")
    cli.ok("route", "create", "r", "--service", "db", "--match", "tags=web", "--to", "web")
    send(202, "POST /v2/alerts", {"message": "Routed", "alias": "r", "tags": ["web"]}, plain)
    send(202, "POST /v2/alerts/r/notes", {"note": "n"}, plain)
    has(get("alerts/r", plain), message="Routed")
    send(403, "GET /v2/alerts/r/notes", secret=plain)

    step("a key loses its scopes when the credential that granted them is revoked")
    admin = json.loads(cli.ok("token", "create", "admin", "--role", "admin", "--json"))
    wide = new_key("db", "--scope", "alerts:read,heartbeats:ping", "--token", admin["secret"])
    get(alert, wide)
    cli.ok("token", "revoke", admin["token"]["id"], "-y")
    send(403, f"GET /v2/{alert}", secret=wide)
    send(404, f"GET /v2/{beat}/ping", secret=wide)
    send(202, "POST /v2/alerts", {"message": "Still pages"}, wide)


def on_call():
    step("who is on call, and who is next")
    cli.ok("user", "set", "ada", "responder")
    cli.ok("schedule", "create", "web", "--display", "Web Team_schedule", "--user", "root,ada", "--zone", "UTC",
           "--every", "week", "--since", in_days(-1)[:16])
    path = "schedules/Web%20Team_schedule/"
    has(get(path + "on-calls?scheduleIdentifierType=name&flat=true", token), onCallRecipients=["root"])
    has(get(path + "on-calls?date=" + in_days(7), token)["onCallParticipants"][0], name="ada", type="user")
    has(get(path + "next-on-calls?flat=true", token), nextOnCallParticipants=["ada"])
    has(get("schedules/on-calls", token)[0]["_parent"], name="Web Team_schedule")


def legacy_senders():
    step("Netdata, Icinga and Events v1 trigger, acknowledge and resolve")
    icinga = {"apiKey": key, "host_name": "db1", "service_desc": "disk", "service_state": "WARNING"}
    for path, body, field, words, message, priority in (
            ("/v1/json/integrations/webhooks/netdata?apiKey=" + key, {"host": "db1", "chart": "cpu", "name": "load"},
             "status", ("CRITICAL", "CLEAR"), "load on db1 is CRITICAL", "P1"),
            ("/v1/json/icinga2", icinga, "notification_type", ("PROBLEM", "ACKNOWLEDGEMENT", "RECOVERY"),
             "disk on db1 is WARNING", "P3"),
            ("/generic/2010-04-15/create_event.json", {"service_key": key, "incident_key": "i", "description": "Down"},
             "event_type", ("trigger", "acknowledge", "resolve"), "Down", "P2")):
        for word in words:
            send(200, "POST " + path, {**body, field: word}, scheme=None)
            has(get("alerts?limit=1")[0], message=message, priority=priority,
                status="closed" if word == words[-1] else "open", acknowledged=len(words) == 3 and word != words[0])


def old_ids():
    step("the id from a request's status never closes a later alert with its alias")
    request = send(202, "POST /v2/alerts", {"message": "First", "alias": "shop down"})["requestId"]
    first = get("alerts/requests/" + request)
    has(get("alerts/shop%20down"), id=first["alertId"], alias=first["alias"])
    request = send(202, f"POST /v2/alerts/{first['alertId']}/close")["requestId"]
    send(202, "POST /v2/alerts", {"message": "Second", "alias": "shop down"})
    has(get("alerts/requests/" + request), alertId=first["alertId"], alias="shop down")
    send(202, f"POST /v2/alerts/{first['alertId']}/close?identifierType=id")
    has(get("alerts/shop%20down"), message="Second", status="open")


def snippet():
    step("Alertmanager's snippet loads as it is shown")
    _, _, shown = cli("key", "create", "web", "snippet", "--type", "alertmanager")
    config = pathlib.Path(c.home, "alertmanager.yml")
    config.write_text(textwrap.dedent(re.search(r"(?ms)^ *route:.*credentials: .*?$", shown)[0]))
    subprocess.check_call([os.path.join(peers.USR, "bin", "amtool"), "check-config", config], timeout=60)


def alertmanager():
    step("amtool finds what was posted to v1, and alerts are grouped")
    posted = [{"labels": {"alertname": name, "host": host}} for name, host in (("Up", "a"), ("Hot", "a"), ("Up", "b"))]
    has(send(200, "POST /api/v1/alerts", posted), status="success")
    config = pathlib.Path(c.home, "amtool.yml")
    config.write_text(json.dumps({"tls_config": {"ca_file": c.ca}, "authorization": {"credentials": token}}))
    shown = subprocess.check_output([os.path.join(peers.USR, "bin", "amtool"), "--alertmanager.url=https://" + address,
                                     f"--http.config.file={config}", "alert", "query", "-ojson", "Up"], timeout=60)
    check(len(json.loads(shown)) == 2, str(shown))
    groups = send(200, "GET /api/v2/alerts/groups?filter=host%3D~%22a%7Cb%22", None, token, "Bearer")
    check([(g["receiver"]["name"], g["labels"]["alertname"], len(g["alerts"])) for g in groups] ==
          [("web", "Hot", 1), ("web", "Up", 2)], str(groups))
    has(send(200, "GET /api/v1/alerts?filter=host%3Db", None, token, "Bearer")["data"][0], receivers=["web"])
    send(401, "GET /api/v2/alerts/groups", None, key, "Bearer")


sdk_folder = npm_folder("opsgenie")
with Cluster(1) as c:
    phone = Receiver(pathlib.Path(c.home, "phone"))
    os.environ["SSL_CERT_FILE"] = phone.ca
    c.start()
    cli, address, tls = Cli(c), c.nodes[0].address, ssl.create_default_context(cafile=c.ca)
    cli.ok("provider", "create", "hook", "webhook", "--url", phone.url, "--unprobed")
    contact = cli.ok("contact", "add", "webhook", "phone", "-q").strip()
    cli.ok("contact", "verify", contact, re.search(r"\d{6}", phone.message("code")["text"])[0])
    cli.ok("policy", "create", "p", "--step", "root 1h", "--step", "root 1h")
    for service_name in "web", "db":
        cli.ok("service", "create", service_name, "--policy", "p")
    key, token = new_key("web"), cli.ok("token", "create", "reader", "--role", "viewer", "-q").strip()
    for scenario in edits, lists, scopes, on_call, legacy_senders, alertmanager, old_ids, snippet:
        scenario()
