#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Renaming and deleting services and components loses no key and no subscriber without a warning."""
import json
import pathlib
import ssl
import urllib.error
import urllib.request

from harness.lib import Cli, Cluster, check, step, wait_for


def says(*args, shows):
    code, out, err = cli(*args)
    text = " ".join((out + err).split())
    check(code == 0 and shows in text, f"{args} ended with {code}, or does not show {shows!r}: {text}")
    return text


def apply(text, *flags, shows):
    file.write_text(text)
    return says("apply", str(file), *flags, shows=shows)


def ask(*args):
    return json.loads(cli.ok(*args, "--json"))


def send(key, action):
    body = dict(routing_key=secret, event_action=action, dedup_key=key,
                payload=dict(summary=key, source="test", severity="critical"))
    request = urllib.request.Request(f"https://{c.nodes[0].address}/v2/enqueue", json.dumps(body).encode())
    try:
        return opener.open(request, timeout=60).status
    except urllib.error.HTTPError as error:
        return error.code


with Cluster(1) as c:
    c.start()
    cli, file = Cli(c), pathlib.Path(c.home, "all.yaml")
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}),
                                         urllib.request.HTTPSHandler(context=ssl.create_default_context(cafile=c.ca)))
    before = """services: [{name: api}]
heartbeats: [{name: backup, service: api, every: 1d, labels: [env=prod]}]
keys: [{name: imported, service: api, sha256: %s}]
""" % ("ab" * 32)
    apply(before, "-y", shows="Done")
    secret = cli.ok("key", "create", "api", "prom", "-q").strip()
    check([send("old", "trigger"), send("old", "resolve"), send("open", "trigger")] == [202] * 3, "not accepted")

    step("plans and dependents list keys with their last use")
    says("dependents", "service", "api", shows="prom of api, last used")
    cli.ok("alert", "resolve", "2")
    after = before.replace(": api", ": platform-api")
    apply(after.split("keys:")[0], "--prune", "--dry-run", "--delete-in-use",
          shows="imported of service api will stop working. It was never")

    step("apply renames a service, and earlier files rename it back")
    send("open", "trigger")
    after = after.replace("platform-api}]\nheart", "platform-api, former_names: [api]}]\nheart")
    text = apply(after, "--prune", "-y", shows="service platform-api, renamed from api")
    check("stop working" not in text, text)
    apply(after.replace(", former_names: [api]", ""), "--prune", shows="Nothing to change")
    check(send("open", "resolve") == 202, "the key was lost")
    alerts = ask("alert", "list", "--service", "platform-api")["alerts"]
    check([(a["service"], a["state"]) for a in alerts] == [("platform-api", "ALERT_STATE_RESOLVED")] * 3, str(alerts))
    figures = ask("report", "pager", "--weeks", "2")["services"]
    check([(s["name"], s["alerts"]) for s in figures] == [("platform-api", 3)], str(figures))
    apply(before, "--prune", "-y", shows="service api, renamed from platform-api")
    says("service", "rename", "api", "shop", shows="api is now shop")
    check("former_names: [platform-api, api]" in cli.ok("export"), "the export lacks the former names")

    step("the answer to a silence, apply and doctor name what it hides")
    cli.ok("heartbeat", "update", "backup", "--label", "none")
    silence = "silence", "create", "staging", "--service", "shop", "--match", "env!=prod", "--until", "1h"
    says(*silence, "--dry-run", shows="would cover the alerts of heartbeat backup")
    says(*silence, shows="would cover the alerts of heartbeat backup")
    found = [f for f in json.loads(cli("doctor", "--json")[1])["findings"] if f["code"] == "MONITORS_SILENCED"]
    check(len(found) == 1 and "heartbeat backup" in found[0]["description"], str(found))
    apply("heartbeats: [{name: cron, service: shop, every: 1d}]", "--dry-run", shows="alerts of heartbeat cron")
    cli.ok("silence", "delete", "staging", "-y")

    step("a sender with a deleted service's key raises an alert")
    apply("services: []\nheartbeats: []\n", "--prune", "--delete-in-use", "-y",
          shows="service shop will stop working. It was last used")
    check(send("lost", "trigger") == 400, "the key still works")
    wait_for("the alert", lambda: "(prom) of the deleted service shop" in str(ask("alert", "list", "--open")), 60)

    step("components")
    site = "sites: [{name: status, url: 'https://status.example.test', webhooks: true, groups: [%s, Web]%s}]"
    apply(site % ("API", ""), "-y", shows="Done")
    cli.ok("subscriber", "add", "https://127.0.0.1:1/", "--group", "API")
    apply(site % ("Core", ""), "--dry-run", shows="this removes from the status page: API")
    text = apply(site % ("Core", ", renamed_groups: [{from: API, to: Core}]"), "-y", shows="Done")
    check("this removes" not in text, text)
    apply(site % ("Core", ""), shows="Nothing to change")
    says("site", "update", "status", "--group", "Edge,Web", shows="has 1 subscriber")
    says("site", "rename-component", "Core", "Edge", shows="Core is now Edge")
    says("site", "show", "status", shows="Core Edge")
    check(ask("subscriber", "list")["subscribers"][0]["groups"] == ["Edge"], "the subscriber was lost")
print("ok")
