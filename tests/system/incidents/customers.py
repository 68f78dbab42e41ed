#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Key customers, the helpdesk webhook with the manual's snippets, and the promised update. None becomes public."""
import base64
import json
import pathlib
import re

from harness.lib import Cli, Cluster, check, step, wait_for
from harness import outside, pages, providers

DOCS = pathlib.Path(__file__).resolve().parents[3] / "docs"
PATIENCE = 90
PATHS = "/", "/history", "/incidents/1", "/feed.atom", "/feed.rss", "/api/v2/summary.json", "/api/v2/incidents.json"
PRIVATE = re.compile(r"alder|5550100|bank transfers meanwhile|declined|8812|key customer|support ticket|in the last 15",
                     re.I)
SAMPLES = {"ticket.title": 'My card is "declined"', "ticket.subject": "Declined\nagain", "ticket.status": "Open",
           "ticket.link": "https://acme.zendesk.com/agent/tickets/8812", "ticket.tags": "vip incident inc-1",
           "ticket.state.name": "closed", "config.http_type": "https", "config.fqdn": "help.example.org"}


def snippet(helpdesk, number):
    """The manual's body for a helpdesk, filled in without any escaping."""
    body = re.search(r"### %s\n.*?```json\n(.*?)```" % helpdesk, (DOCS / "guides/customers.md").read_text(), re.S)[1]
    values = {**SAMPLES, "ticket.id": number, "ticket.number": number}
    return re.sub(r"(?:\{\{|#\{)([\w.]+)\}\}?", lambda m: values[m[1]], body).replace("CONVERSATION_ID", number)


def report(body, path="/hooks/tickets", **headers):
    answer = public.ask(node, path, body if isinstance(body, str) else json.dumps(body), host="localhost", **headers)
    return answer.status, json.loads(answer.text)


def mail(to, words):
    return wait_for("%s for %s" % (words, to), lambda: [m for m in world.messages() if m.to == to and words in m.text],
                    PATIENCE)[0]


def postmortem(version):
    request = dict(incidentId="INC-1", version="POSTMORTEM_VERSION_" + version)
    return api.post("/watchfire.v1.PostmortemService/ExportPostmortem", request)["document"]


def add_responder(name):
    cli.ok("user", "set", name, "responder")
    contact = api.call("ContactService/CreateContact", contact=dict(
        user=name, channel="CHANNEL_EMAIL", address=name + "@example.org",
        rules=[dict(urgency="URGENCY_HIGH")]))["contact"]
    code = re.search(r"\d{6}", mail(name + "@example.org", "code").text)[0]
    api.call("ContactService/VerifyContact", contactId=contact["id"], code=code)


class QuietCluster(Cluster):
    """Starts without the harness's incident."""

    def declare(self, title):
        return None


with QuietCluster(1) as c:
    world = providers.World(c.home)
    mirror, copy = pathlib.Path(c.home, "mirror"), pathlib.Path(world.programs, "copy")
    mirror.mkdir()
    copy.write_text('#!/bin/sh\ncd "$1" && cut -f1 "$2" | xargs cp --parents -t %s\n' % mirror)
    copy.chmod(0o755)
    public = outside.Outside(c,
                             'programs: %s, provider_ca: %s, public_url: "https://page.example.org"' % (world.programs,
                                                                                                        world.ca))
    c.start()
    cli, api, node = Cli(c), pages.Pager(c), c.nodes[0]
    provider, secret = world.provider("email", "email")
    api.call("ProviderService/CreateProvider", provider=provider)
    api.call("ProviderService/SetProviderSecret", name="email", secret=secret)
    add_responder("maria")
    cli.ok("site", "create", "status", "https://" + outside.NAME, "--group", "Payments,API", "--publish", "copy",
           "--mail", "email")
    cli.ok("subscriber", "create", "fan@example.org")
    cli.ok("stakeholder", "create", "company", "--email", "staff@example.org")
    cli.ok("service", "create", "support")

    step("the guide's YAML applies, and survives an export")
    setup = pathlib.Path(c.home, "setup.yaml")
    setup.write_text(re.search(r"```yaml\n(.*?)```", (DOCS / "guides/customers.md").read_text(), re.S)[1])
    cli.ok("apply", str(setup), "-y")
    cli.ok("customer", "create", "lumen", "--owner", "maria", "--component", "API", "--contact-email",
           "it@lumen.example")
    setup.write_text(cli.ok("export"))
    check("contact_phone" in setup.read_text(), setup.read_text())
    check("Nothing to change" in "".join(cli("apply", str(setup), "--dry-run")[1:]), "the export differs")
    print(cli.ok("customer", "list"))

    step("only a key with the scope reports tickets, and none counts without an incident")
    key, plain = (json.loads(cli.ok("key", "create", "support", name, *more, "--json"))["secret"]
                  for name, more in (("helpdesk", ["--scope", "tickets:write"]), ("plain", [])))
    hint = cli("key", "create", "support", "second-helpdesk", "--scope", "tickets:write")[2]
    check("/hooks/tickets" in hint and "/v2/enqueue" not in hint, hint)
    hint = cli("key", "create", "support", "monitor")[2]
    check("page.example.org/v2/enqueue" in hint and "--cacert" not in hint, "not the public hostname: " + hint)
    bearer = dict(authorization="Bearer " + key)
    check(report({"ticket_id": 1})[0] == 401 and report({"ticket_id": 1}, "/hooks/tickets/" + "0" * 32)[0] == 401,
          "no key")
    check(report({"ticket_id": 1}, "/hooks/tickets/" + plain)[0] == 403, "no scope")
    got = report({"ticket_id": 1}, **bearer)
    check(got == (200, dict(status="ignored", reason="no incident is open")), str(got))

    step("each helpdesk's snippet counts once")
    cli.ok("incident", "declare", "Payments fail", "--severity", "sev2", "--group", "Payments")
    basic = dict(authorization="Basic " + base64.b64encode(b"zammad:" + key.encode()).decode())
    for helpdesk, number, how in (("Zendesk", "8812", bearer),
                                  ("Freshdesk", "8813", dict(path="/hooks/tickets/" + key)),
                                  ("Intercom", "8814", bearer), ("Zammad", "8815", basic)):
        for status in "counted", "duplicate":
            got = report(snippet(helpdesk, number), **how)
            check(got == (200, dict(status=status, incident="INC-1")), "%s: %s" % (helpdesk, got))
    tickets = json.loads(cli.ok("ticket", "list", "--unanswered", "--json"))["tickets"]
    check([(t["id"], t.get("subject"), t["url"][:8]) for t in tickets] ==
          [("8814", None, "https://"), ("8813", "Declined again", "https://"),
           ("8812", 'My card is "declined"', "https://")], str(tickets))

    step("bad requests say what is wrong, and count nothing")
    for body, status, words in (({"id": "7"}, 400, "ticket_id"), ({"ticket_id": "{{ticket.id}}"}, 400, "placeholder"),
                                ({"ticket_id": "x" * 121}, 400, "120 bytes"), ("<ticket/>", 400, "JSON"),
                                ({"ticket_id": 7, "incident": "payments"}, 400, "INC-42"),
                                ({"ticket_id": 7, "tags": ["inc-9"]}, 422, "INC-9"),
                                ({"ticket_id": 7, "subject": "x" * 20000}, 413, "")):
        got = report(body, **bearer)
        check(got[0] == status and words in got[1]["error"], "%s: %s" % (str(body)[:40], got))

    step("a status update notifies the account owner, and its promise is kept")
    cli.ok("incident", "confirm", "1")
    cli.ok("status", "post", "1", "issue", "--next", "4s", "Some **card payments** are failing.")
    print(mail("maria@example.org", "INC-1 affects Alder Hotels").text)
    wait_for("the overdue update", lambda: "promised status update is overdue" in cli.ok("brief", "1"), PATIENCE)
    brief = cli.ok("brief", "1")
    print(brief)
    check(all(words in brief for words in ("it is OVERDUE", "Still waiting: Alder Hotels",
                                           "4 (4 in the last 15 min, rising)")), brief)
    check("it is OVERDUE" in cli.ok("overview"), "the overview hides the promise")
    cli.ok("customer", "contacted", "1", "alder", "--by", "called", "--note", "They use bank transfers meanwhile")
    print(cli.ok("customer", "affected"), cli.ok("ticket", "list"))
    check(cli.ok("customer", "affected", "--waiting", "-q") == "", "somebody is still waiting")
    reply = cli.ok("ticket", "reply")
    check("Some card payments are failing." in reply and outside.NAME + "/incidents/1" in reply, reply)
    check("Payments fail" not in reply, "the reply has the internal title")

    step("the sitrep has the count")
    api.call("IncidentService/PostSitrep", incidentId="INC-1", whatIsBroken="The gateway", impact="Europe",
             beingDone="Rollback", who="Ops")
    sitrep = mail("staff@example.org", "The gateway").text
    check("4 (4 in the last 15 min, rising)" in sitrep and "Alder" not in sitrep, sitrep)

    step("nothing about customers or tickets is public")
    cli.ok("incident", "resolve", "1")
    mail("maria@example.org", "is resolved: tell Alder Hotels")
    cli.ok("status", "post", "1", "resolved", "Payments work again.")
    events = api.call("LogService/ListEvents", incidentId="INC-1")["events"]
    api.call("PostmortemService/UpdatePostmortem", postmortem=dict(
        incidentId="INC-1", apology="Sorry.", whatHappened="A gateway failed.", remedy="A second gateway.",
        publicWhatHappened="A gateway failed.", publicRemedy="A second gateway.",
        timelineSeqs=[e["seq"] for e in events]))
    api.call("PostmortemService/PublishPostmortem", incidentId="INC-1", onStatusSite=True)
    mail("fan@example.org", "A second gateway")
    wait_for("the mirror", lambda: any(b"A second gateway" in f.read_bytes() for f in mirror.rglob("*") if f.is_file()),
             PATIENCE)
    link = public.ask(node, re.search(r"/u/[\w-]+", sitrep)[0], host="localhost").text
    check("The gateway" in link, link)
    check("Alder Hotels" in postmortem("INTERNAL"), "the internal timeline lacks the call")
    texts = {"the stakeholder's link": link, "the post-mortem": postmortem("PUBLIC"),
             **{path: public.ask(node, path).text for path in PATHS},
             **{str(f): f.read_text(errors="replace") for f in mirror.rglob("*") if f.is_file()},
             **{"email %d" % i: str(m.fields) for i, m in enumerate(world.messages()) if m.to == "fan@example.org"}}
    leaks = {where: PRIVATE.findall(text) for where, text in texts.items() if PRIVATE.search(text)}
    check(not leaks, str(leaks))
    check(not [m for m in world.messages() if m.to.endswith(".example")], "a customer got a message")

    step("the tickets are answered, and a redaction covers them")
    check("Payments work again." in cli.ok("ticket", "reply", "1"), "the reply is old")
    print(cli.ok("ticket", "answered", "1", "8812,8813"), cli.ok("ticket", "answered", "1", "--all"))
    check(cli.ok("ticket", "list", "1", "--unanswered", "-q") == "", "a ticket is unanswered")
    note = api.call("IncidentService/AddNote", incidentId="INC-1", text="Declined again")["seq"]
    call = next(e["seq"] for e in events if "outreach" in e)
    for seq, text, command in ((note, "Declined again", ("ticket", "list", "1")),
                               (call, "bank transfers meanwhile", ("customer", "affected", "1"))):
        check(text in cli.ok(*command, "--json"), "nothing to redact")
        api.call("RedactionService/RedactText", seq=seq, reason="personal data")
        wait_for("the redaction", lambda: text not in cli.ok(*command, "--json"), PATIENCE)
        wait_for("its end",
                 lambda: all("finishedAt" in job for job in api.all("RedactionService/ListRedactions", "jobs")),
                 PATIENCE)
    cli.ok("log", "verify")
print("ok")
