#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The outage of 30 June 2012, run from Slack without a public hostname. The leader's region is lost midway.

The title, the facts and the first three status updates are from the talk "Heroku Operations" (Zoschke). The people,
the customer, the deploy and the other texts are test data."""
import contextlib
import http.client
import json
import pathlib
import re
import shutil

from harness.lib import COMMANDER, check, step, wait_for
from harness.markdown_code import ROOT
from harness.slack_cluster import SlackCluster

TITLE = "Widespread Application Outage"
UPDATES = [
    "Our automated systems have detected potential platform errors. We are investigating.",
    "We're currently experiencing a widespread application outage. We've disabled API access while engineers work on "
    "resolving the issues.",
    "We have lost connectivity to some of our infrastructure. Our engineers are working to restore affected systems.",
    "All applications are running again, and API access has been restored."]
MONITORING, HELPDESK = "monitoring".ljust(32, "0"), "helpdesk".ljust(32, "0")


def typed(member, text, expected, where=None):
    """Like a person, types the command again while the cluster does not answer."""
    def once():
        said = slack.command(member, text, where or room).text
        print("%s: /watchfire %s\n%s" % (member, text, said), flush=True)
        return "does not answer" not in said and said
    said = wait_for(text, once, 90, 1)
    check(re.search(expected, said), "expected %r" % expected)
    return said


def fill(member, button, entries):
    """Opens a form from the pinned brief, and submits it."""
    reply = slack.submit(member, slack.press(member, brief, button).view, entries)
    check(not reply.errors, str(reply.errors))


def hand_over(giver, role, name, taker, announcement):
    typed(giver, "offer %s <@%s|%s>" % (role, taker, name), "(?i)offer")
    print(slack.press(taker, slack.message(taker, "(?i)offer", button="Accept role"), "Accept role").text)
    slack.message(room, announcement)


def send(path, body, key=None):
    """Posts to a running node, as a monitoring system or a helpdesk would."""
    def once():
        node = next(node for node in c.nodes if node.process.alive())
        connection = http.client.HTTPSConnection(node.admin, context=c.tls, timeout=60)
        connection.request("POST", path, json.dumps(body), dict(Authorization="Bearer " + key) if key else {})
        answer = connection.getresponse()
        check(answer.status < 300 or answer.status == 503, "%s: %s" % (path, answer.read()))
        return answer.status < 300
    wait_for(path, once, 60)


def alert(name, summary):
    send("/api/v2/alerts", [dict(labels=dict(alertname=name, severity="critical"), annotations=dict(summary=summary))],
         MONITORING)


def published(passage):
    """Waits until the incident's page on the status page's mirror has the passage, and returns the page."""
    def once():
        with contextlib.suppress(FileNotFoundError):
            return [text for path in mirror.glob("incidents/**/*.html") if passage in (text := path.read_text())]
    return wait_for("%r on the status page" % passage, once, 90, 0.2)[0]


with SlackCluster() as c:
    c.start()
    slack = c.slack

    step("before the night: Slack by Socket Mode, people, a service with a runbook and a deploy, a key customer")
    c.wf("incident resolve INC-1")  # the harness has declared it
    c.connect_slack(chatChannel="#pages", createIncidentChannels=True)
    oncall, comms, ops, dba, owner = [c.responder(user, name) for user, name in (
        ("ada", "Ada"), ("chris", "Chris"), ("omar", "Omar"), ("dana", "Dana"), ("maria", "Maria"))]
    first_ic, second_ic = c.responder("ricardo", "Ricardo", COMMANDER), c.responder("ines", "Ines", COMMANDER)
    c.wf("policy create platform --step 'ada 1h' --step 'ricardo 1h'")
    c.wf("service create platform --policy platform --display-name Platform")
    c.wf("policy create data --step 'dana 1h'")
    c.wf("service create data --policy data --display-name Databases")
    c.call("ServiceService/CreateRoutingKey", service="platform", secret=MONITORING)
    c.call("ServiceService/CreateRoutingKey", service="platform", secret=HELPDESK, scopes=["tickets:write"])
    c.wf("runbook create errors --service platform --title 'Platform errors' --match alertname=PlatformErrors "
         "--text '1. Check the cloud status. 2. Call an incident commander.'")
    c.wf("change report platform '4812: Retry once' --author Omar")
    mirror = pathlib.Path(c.home, "mirror")
    shutil.copy(ROOT / "deploy/publish-rsync", c.world.programs)
    pathlib.Path(c.world.programs, "publish-rsync.conf").write_text("TARGET=%s/\n" % mirror)
    c.wf("site create status https://status.example.net --group Production,Development --publish publish-rsync")
    c.wf("customer create alder --display-name 'Alder Hotels' --owner maria --component Production")

    step("03:18: monitoring pages the engineer on call, who acknowledges and declares the incident")
    alert("PlatformErrors", "Platform errors are rising")
    page = slack.message(oncall, "Platform errors are rising", button="Acknowledge")
    print(page.content)
    check("Runbook: Platform errors" in page.content and "4812: Retry once" in page.content,
          "the page does not say what to do")
    check("is acknowledged" in slack.press(oncall, page, "Acknowledge").text, "the acknowledgement")
    said = typed(oncall, "declare %s sev1 %s" % (re.search(r"ALT-\d+", page.content)[0], TITLE),
                 "You are its commander", "#pages")
    inc = re.search(r"INC-\d+", said)[0]
    room = "#%s-widespread-application-outage" % inc.lower()
    channel = slack.channel(room)
    brief = wait_for("the pinned brief", lambda: channel.pins, 60)[0]
    fill(oncall, "Update status page",
         dict(kind="investigating", body=UPDATES[0], components=["Production", "Development"]))

    step("command, communications and operations are offered and accepted by button")
    hand_over(oncall, "ic", "ricardo", first_ic, "Ricardo.* is now the incident commander")
    hand_over(first_ic, "comms", "chris", comms, "Chris.* is now the communications lead")
    hand_over(first_ic, "ops", "omar", ops, "Omar.* is now the operations lead")
    typed(first_ic, "confirm", "(?i)confirmed")
    slack.message(room, "Incident Confirmed")
    typed(ops, "note Block storage and compute are lost in one cloud region", "(?i)note")
    typed(first_ic, "task <@%s|omar> Restore the customer databases" % ops, "(?i)task")
    wait_for("the invitations", lambda: {oncall, first_ic, comms, ops} <= channel.members, 60)

    step("03:25: the leader's region is lost, and the response goes on through the other two")
    lost = c.leader()
    lost.process.kill()
    c.wait_for_connections(c.others(lost))
    typed(ops, "note Internal ops apps and their instances are lost", "(?i)note")
    typed(first_ic, "major", "(?i)major")
    fill(comms, "Update status page", dict(kind="identified", body=UPDATES[1], next="30m"))
    c.wf("alert trigger data 'Customer databases do not answer'")
    page = slack.message(dba, "Customer databases do not answer", button="Acknowledge")
    check("is acknowledged" in slack.press(dba, page, "Acknowledge").text, "a page after the loss")
    finding = slack.say(ops, room, "The cloud provider's API is offline, so there is no new capacity")
    check(not slack.submit(first_ic, slack.shortcut(first_ic, "add_to_timeline", finding).view, {}).errors,
          "the quoted message")

    step("the key customer's owner is notified, tickets are counted, and the sitrep reaches the channel")
    slack.message(owner, "Alder Hotels")
    c.wf("customer contacted %s alder --by called" % inc)
    for ticket in "81", "82", "83":
        send("/hooks/tickets/" + HELPDESK, dict(ticket_id=ticket, subject="My app is down", incident=inc))
    fill(first_ic, "Post sitrep",
         dict(broken="The API and customer databases", impact="30 % of the app servers are lost",
              doing="Restoring databases from backups", who="Omar"))
    slack.message(room, "30 % of the app servers are lost")
    typed(owner, "brief", "(?s)Ricardo.*Restoring databases from backups")

    step("03:49: a draft with an estimate is not posted, and the corrected update is")
    typed(comms, "update progress: Everything will be back by tomorrow morning.",
          "(?s)Nothing was posted.*by tomorrow morning")
    typed(comms, "update progress next 1h: " + UPDATES[2], "is posted")

    step("after eight hours a fresh commander takes over, and resolves the incident")
    hand_over(first_ic, "ic", "ines", second_ic, "Ines.* is now the incident commander")
    typed(ops, "task done 1", "(?i)done")
    typed(second_ic, "resolve " + inc, "(?i)resolved")
    slack.message(room, "Incident Resolved")
    typed(comms, "update %s resolved: %s" % (inc, UPDATES[3]), "is posted")
    check(len(c.wf("ticket list %s --unanswered -q" % inc).split()) == 3, "support's list")

    step("the post-mortem is written from the timeline, and published")
    events = c.call("LogService/ListEvents", incidentId=inc, pageSize=1000)["events"]
    c.wf("postmortem pick %s %s" % (inc, ",".join(e["seq"] for e in events if "note" in e or "sitrep" in e)))
    c.wf("postmortem apology %s We are sorry that your applications were down." % inc)
    c.wf("postmortem happened %s We lost storage and compute in the one region that ran the API." % inc)
    c.wf("postmortem remedy %s The API will run in three regions." % inc)
    c.wf("postmortem public-happened %s We lost one region." % inc)
    c.wf("postmortem public-remedy %s We will run in three regions." % inc)
    c.wf("action add %s 'Run the API in three regions' --owner omar --by 30d" % inc)
    c.wf("postmortem publish %s --status-site" % inc)
    document = c.wf("postmortem export " + inc)
    for fact in "Block storage and compute", "Internal ops apps", "no new capacity", "4812: Retry once", "Ines":
        check(fact in document, "the post-mortem lacks: " + fact)
    public = published("We are sorry that your applications were down")
    check(all(text[-40:] in public for text in UPDATES), "an update is missing: " + public)
    check(not re.search("tomorrow morning|Alder|no new capacity", public), "internal text is public")

    step("the lost region returns, connects to Slack, and knows what happened")
    c.start_node(lost)
    c.wait_for_connections(c.nodes)
    check("Restoring databases" in slack.command(second_ic, "sitrep " + inc, via=lost.name).text,
          "the returned node's answer")
    check("is valid" in c.wf("log verify"), "the event log")
