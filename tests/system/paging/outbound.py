#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Stakeholder updates and outgoing webhooks on three nodes, with mocks of Jira and GitHub and a change of leader."""
import base64
import collections
import hmac
import http.server
import json
import pathlib
import queue
import re
import shlex
import subprocess
import threading

from harness.lib import Cli, check, step, wait_for
from harness.pager_cluster import PUBLIC, Pager

EXAMPLES = pathlib.Path(__file__).resolve().parents[3] / "docs/examples"
JIRA, GITHUB = "/rest/api/3/issue", "/repos/acme/shop/issues"
SUMMARY = '", "assignee": "x\\ {{alert.id}} ' + "ż" * 300
DETAILS = "```\n@acme/everyone ![x](y)"
requests = collections.defaultdict(queue.Queue)
responses = collections.defaultdict(list)  # the next statuses of a path; an Event hangs until it is set


def jira(headers, body):
    if headers["Authorization"] != "Basic " + base64.b64encode(b"bot@example.com:jira-token").decode():
        return 401
    fields = body["fields"]
    document = fields["description"]
    valid = (set(fields) == {"project", "issuetype", "summary", "description"}
             and re.fullmatch(".{1,255}", fields["summary"])
             and (document["type"], document["version"]) == ("doc", 1)
             and all(text["text"] for block in document["content"] for text in block["content"]))
    return 201 if valid else 400


def github(headers, body):
    if headers["Authorization"] != "Bearer github-token" or not headers["User-Agent"]:
        return 401
    return 201 if set(body) == {"title", "body"} and 0 < len(body["title"]) <= 256 else 422


class Receiver(http.server.BaseHTTPRequestHandler):
    def log_message(self, *args):
        pass

    def do_POST(self):
        self.raw = self.rfile.read(int(self.headers["Content-Length"]))
        self.body = json.loads(self.raw)
        judge = {JIRA: jira, GITHUB: github}.get(self.path, lambda *_: 200)
        self.status = responses[self.path].pop(0) if responses[self.path] else judge(self.headers, self.body)
        requests[self.path].put(self)
        if isinstance(self.status, threading.Event):
            self.status.wait()
            return
        self.send_response(self.status)
        self.send_header("Location", URL + "/elsewhere")
        self.end_headers()


def take(path):
    return requests[path].get(timeout=60)


def wf(line, stdin="", code=0):
    done = subprocess.run(cli.argv + ["--timeout", "60"] + shlex.split(line), input=stdin, text=True,
                          env=cli.env, capture_output=True)
    print("$ watchfire %s\n%s" % (line, done.stdout + done.stderr), end="", flush=True)
    check(done.returncode == code, "exit code %d" % done.returncode)
    return done.stdout


def stakeholders():
    step("a SEV1 reaches a mailing list and a chat channel, in order")
    wf("stakeholder create company --email staff@example.org --chat-provider slack"
       " --chat-channel '#company' --min-severity sev2")
    check("no email provider" in wf("stakeholder test company", code=1), "the test hides the missing provider")
    c.take("#company")
    c.provider("email", "email")
    wf("incident update 1 --severity sev4 -q")
    wf("incident declare 'Checkout <!channel>' --severity sev1 -q")
    c.call("IncidentService/PostSitrep", incidentId="INC-2", whatIsBroken="Payments", impact="Europe",
           beingDone="Rollback", who="Ada")
    wf("incident resolve 2 -y -q")
    for title, text in [("Declared", PUBLIC + "/u/"), ("Sitrep 1", "Impact: Europe"),
                        ("Resolved", "State: Resolved")]:
        mail, post = c.take("staff@example.org"), c.take("#company")
        print(mail.text)
        check(mail.fields["Subject"] == "SEV1 %s: Checkout <!channel>" % title.lower() and text in mail.text, mail.text)
        check(title in post.text and text in post.text and "<!" not in post.text, post.text)
    check("#company" in wf("stakeholder recipients 2"), "the recipients of a SEV1")
    check("#company" not in wf("stakeholder recipients 1"), "the recipients of a SEV4")
    wf("stakeholder list")


def recipes():
    step("the recipes create issues, and the alert's text stays text")
    for name, path, secret in [("jira", JIRA, "Basic bot@example.com:jira-token"),
                               ("github", GITHUB, "Bearer github-token")]:
        wf("webhook create %s %s --event alert.triggered --match severity=critical"
           " --header 'Accept: application/json, */*' --template %s"
           % (name, URL + path, shlex.quote("%s/webhook-%s.json" % (EXAMPLES, name))))
        check("HTTP 401" in wf("webhook test " + name, code=1), "no secret yet")
        wf("webhook secret %s --header Authorization" % name, secret)
        check("HTTP 201" in wf("webhook test " + name), "the test")
        check([take(path).status for _ in range(2)] == [401, 201], "a test was retried")
    c.call("AlertService/TriggerAlert", service="web", signal=dict(summary=SUMMARY, details=DETAILS, severity=1))
    ticket, issue = take(JIRA), take(GITHUB)
    check(ticket.status == issue.status == 201 and issue.headers["Accept"] == "application/json, */*", "rejected")
    check(ticket.body["fields"]["description"]["content"][1]["content"][0]["text"] == SUMMARY + "\n" + DETAILS,
          str(ticket.body))
    check(SUMMARY[:50] in issue.body["title"] and "\n    @acme/everyone" in issue.body["body"], str(issue.body))
    c.take("U0ADA")
    wf("webhook show github")


def as_code():
    step("export and apply keep both kinds, and no secret is stored in clear text")
    exported = pathlib.Path(c.home, "setup.yaml")
    exported.write_text(cli.ok("export"))
    wf("webhook delete jira -y")
    wf("stakeholder delete company -y")
    wf("apply %s -y -q" % exported)
    check(cli.ok("export") == exported.read_text() and "body_template" in exported.read_text(), "the export differs")
    for file in [exported, *pathlib.Path(c.nodes[0].data).rglob("*.db*")]:
        check(b"github-token" not in file.read_bytes(), "%s contains the secret" % file)


def moving():
    step("webhook update and apply name the secrets that another server does not get")
    wf("webhook create moved %s/a --event alert.reopened" % URL)
    wf("webhook secret moved --header Authorization", "Bearer x")
    said = cli("webhook", "update", "moved", "--url", "http://127.0.0.1:1/")[2]
    check("watchfire webhook secret moved --header Authorization" in said, said)
    wf("webhook secret moved", "signing-key")
    file = pathlib.Path(c.home, "moved.yaml")
    file.write_text("webhooks: [{name: moved, url: '%s/a', events: [alert.reopened]}]" % URL)
    check("moved: signing key" in cli.ok("apply", str(file), "-y"), "apply does not warn")
    check(not c.call("WebhookService/GetWebhook", name="moved")["webhook"]["condition"].get("hasSigningKey"), "kept")
    wf("webhook delete moved -y")


def failures():
    step("a redirect is not followed, and the admins get an alert whose runbook the node serves")
    contact = c.call("ContactService/CreateContact", contact=dict(
        user="root", channel="CHANNEL_EMAIL", address="root@example.org",
        rules=[dict(urgency="URGENCY_LOW")]))["contact"]
    c.call("ContactService/VerifyContact", contactId=contact["id"],
           code=re.search(r"\d{6}", c.take("root@example.org").text)[0])
    wf("webhook create all " + URL)
    wf("webhook secret all", "signing-key")
    wf("webhook secret all --url-suffix", "token", code=1)
    wf("webhook secret all --url-suffix", "/token")
    responses["/token"].append(307)
    wf("incident resolve 1 -y -q")
    take("/token")
    text = c.take("root@example.org").text
    print(text)
    runbook = c.get(c.nodes[0], re.search("Runbook: %s(\\S+)" % PUBLIC, text)[1])
    check("HTTP 307" in text and requests["/elsewhere"].empty() and "<h1" in str(runbook), text + str(runbook))


def leader_change():
    step("a hanging receiver delays no page, and the next leader retries with the same ID")
    hang = threading.Event()
    responses["/token"] += [hang, 503]
    wf("alert trigger db first -q")
    attempts = [take("/token")]
    check("first" in c.take("U0BOB").text, "no page")
    wf("incident declare Second -q")
    c.leader().process.kill()
    attempts += [take("/token"), take("/token")]
    hang.set()
    check({(r.headers["Idempotency-Key"], r.body["type"]) for r in attempts}
          == {(attempts[0].body["id"], "alert.triggered")}, "IDs")
    for r in attempts:
        at, mac = re.fullmatch(r"t=(\d+),v1=(\w+)", r.headers["Watchfire-Signature"]).groups()
        check(mac == hmac.new(b"signing-key", at.encode() + b"." + r.raw, "sha256").hexdigest(), "the signature")
    check(take("/token").body["incident"]["title"] == "Second", "the order")
    wait_for("the status",
             lambda: c.call("WebhookService/GetWebhook", name="all")["webhook"]["condition"].get("delivered") == "2")
    wf("webhook list")


server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Receiver)
threading.Thread(target=server.serve_forever, daemon=True).start()
URL = "http://127.0.0.1:%d" % server.server_port
with Pager() as c:
    c.start()
    cli = Cli(c)
    c.provider("slack", "slack")
    for service, user in ("web", "ada"), ("db", "bob"):
        c.person(user, slack="U0" + user.upper())
        cli.ok("policy", "create", service, "--step", user + " 1h")
        cli.ok("service", "create", service, "--policy", service)
    for part in stakeholders, recipes, as_code, moving, failures, leader_change:
        part()
