#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""What people read about a new cluster's events is in today's words, and what programs read is as released."""
import http.server
import json
import pathlib
import queue
import re
import subprocess
import threading

from harness.lib import Cli, check, step, wait_for
from harness.pager_cluster import Pager

OLD_WORDS = ("made the|routing key|comes to|has taken it|no other comes|held back|is over|Its source|by name"
             "|contact for")
CODES = (pathlib.Path(__file__).resolve().parents[3] / "docs/reference/findings.md").read_text()
bodies = queue.Queue()


class Receiver(http.server.BaseHTTPRequestHandler):
    def log_message(self, *args):
        pass

    def do_POST(self):
        bodies.put((self.path, json.loads(self.rfile.read(int(self.headers["Content-Length"])))))
        self.send_response(200)
        self.end_headers()


def shows(command, *wanted):
    text = "".join(cli(*command.split())[1:])
    print("$ watchfire %s\n%s" % (command, text), end="", flush=True)
    text = " ".join(text.split())
    check(not re.search(OLD_WORDS, text), "old words: %s" % re.findall(OLD_WORDS, text))
    for words in wanted:
        check(words in text, "it does not show " + words)
    return text


def set_up():
    c.provider("email", "mail")
    c.person("dana", email="dana@example.org")
    cli.ok("user", "set", "dana", "responder", "--display-name", "Dana Novak")
    cli.ok("policy", "create", "web", "--step", "dana 1h")
    cli.ok("service", "create", "web", "--policy", "web")
    cli.ok("key", "create", "web")
    cli.ok("webhook", "create", "plain", URL + "/plain", "--event", "alert.triggered")
    c.call("WebhookService/CreateWebhook", webhook=dict(
        name="own", url=URL + "/own", events=["alert.triggered"],
        bodyTemplate='{"text": "{{description}} [{{alert.label_values.tags}}]"}'))


def an_alert():
    step("pages, the CLI and webhooks have the new words, and show a list label once")
    tags = dict(name="tags", value='["db", "eu"]', moreValues=["db", "eu"])
    c.call("AlertService/TriggerAlert", service="web", signal=dict(summary="Disk", severity=1, labels=[tags]))
    check("Why you: step 1 of the escalation policy" in c.take("dana@example.org").text, "the page's reason")
    wait_for("the provider's answer", lambda: c.ledger("ALT-1", "SENT"))
    check("[" not in shows("alert show 1", "tags=db|eu", "step 1, named directly"), "the JSON copy is shown")
    shows("page prove 1", "ALT-1 is assigned to Dana Novak (step 1, named directly)", "by email: accepted by mail")
    shows("contact list dana", "accepted by mail")
    for command in "log show --all", "audit", "log search key", "watch --after 0 --count 20":
        shows(command, "root created an integration key for web")
    shows("grant list --of root", "integration key of web")
    sent = dict(bodies.get(timeout=60) for _ in range(2))
    check(sent["/own"] == {"text": "ALT-1 triggered on web (critical): Disk [db, eu]"}, str(sent["/own"]))
    body = sent["/plain"]
    check((body["text"], body["description"], body["alert"]["labels"], body["alert"]["label_values"]) == (
        "ALT-1 of web is CRITICAL: Disk", "ALT-1 triggered on web (critical): Disk", {"tags": '["db", "eu"]'},
        {"tags": ["db", "eu"]}), str(body))

    step("the released fields and the hash chain are as before")
    check(c.ledger("ALT-1", "ESCALATED")[0]["text"] == "ALT-1 comes to dana (step 1, by name)", "ProofLine.text")
    person = json.loads(cli.ok("alert", "show", "1", "--json"))["alert"]["people"][0]
    check((person["why"], person["whyDescription"]) == ("step 1, by name", "step 1, named directly"), str(person))
    cli.ok("log", "verify")


def watch(zone, after):
    """Yields the description in each message of a Connect stream."""
    request = json.dumps(dict(afterSeq=after, timeZone=zone)).encode()
    cert, key = c.admin
    curl = subprocess.Popen(
        ["curl", "-sN", "--noproxy", "*", "--cacert", c.ca, "--cert", cert, "--key", key, "--data-binary", "@-",
         "-H", "content-type: application/connect+json",
         "https://%s/watchfire.v1.LogService/WatchEvents" % c.nodes[0].address],
        stdin=subprocess.PIPE, stdout=subprocess.PIPE)
    curl.stdin.write(b"\0" + len(request).to_bytes(4, "big") + request)
    curl.stdin.close()
    try:
        while True:
            message = json.loads(curl.stdout.read(int.from_bytes(curl.stdout.read(5)[1:], "big")))
            yield message.get("event", {}).get("description", "")
    finally:
        curl.kill()
        curl.wait()


def time_zones():
    step("times are in the reader's zone, in lists and in streams that share an event")
    last = c.call("LogService/ListEvents", newestFirst=True, pageSize=1)["events"][0]["seq"]
    streams = {zone: watch(zone, last) for zone in ("Asia/Kolkata", "")}
    for stream in streams.values():
        next(stream)
    cli.ok("service", "maintenance", "web", "--until", "2h")
    alert = cli.ok("alert", "trigger", "web", "Quiet", "-q").strip()
    streams["Nowhere/Else"] = watch("Nowhere/Else", last)
    for zone, stream in streams.items():
        lines = c.call("AlertService/ProveAlert", alertId=alert, read=dict(timeZone=zone))["lines"]
        wanted = r"%s is silenced by the maintenance of web until [\d :-]+ %s$" % (
            alert, "IST" if "Asia" in zone else "UTC")
        check(re.match(wanted, lines[1]["description"]), str(lines))
        check(next(text for text in stream if "is silenced by" in text) == lines[1]["description"], "the stream")
        stream.close()


def findings():
    step("findings and risks have documented codes")
    cli.ok("user", "set", "eve", "responder")
    risks = c.call("PolicyService/CreatePolicy", policy=dict(name="db", steps=[dict(users=["eve"])]))["risks"]
    check([(r["code"], r["text"], r["description"]) for r in risks] == [(
        "NO_CONTACT_METHOD", "eve has no contact for urgent pages", "eve has no contact method for urgent pages")],
        str(risks))
    cli.ok("service", "create", "db")
    found = {f["code"]: f["description"] for f in json.loads(cli("doctor", "--json")[1])["findings"]}
    check(found["NO_POLICY"] == "service db has no escalation policy" and "NO_CONTACT_METHOD" in found, str(found))
    check(found["ONE_PROVIDER"] == "Dana Novak depends on one provider, mail", str(found))
    status = c.call("ClusterService/GetClusterStatus")
    check(len(status["warnings"]) == len(status["warningDetails"]), str(status))
    for code in [*found, *(warning["code"] for warning in status["warningDetails"])]:
        check("`%s`" % code in CODES, code + " is not documented")
    shows("doctor", "eve has no contact method")


def reused_name():
    step("a user who comes back with another display name is not called so in earlier events")
    cli.ok("user", "set", "blake", "viewer", "--display-name", "Blake Miller")
    cli.ok("user", "remove", "blake", "-y")
    cli.ok("user", "set", "blake", "responder", "--display-name", "Blake Jones", "--returning")
    shows("audit -n 8", "root added blake as viewer", "root added Blake Jones as responder")


server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Receiver)
threading.Thread(target=server.serve_forever, daemon=True).start()
URL = "http://127.0.0.1:%d" % server.server_port
with Pager() as c:
    c.start()
    cli = Cli(c)
    for part in set_up, an_alert, time_zones, findings, reused_name:
        part()
