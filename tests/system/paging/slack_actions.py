#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""An alert's menu, merging and the Home tab over signed requests, and the menu in Mattermost. Every form is opened, and
everything that Slack is sent is checked against its own types."""
import json
import re
import time
import urllib.parse
import uuid

from harness import block_kit
from harness.lib import check, step, wait_for
from harness.pager_cluster import PUBLIC
from harness.providers import SECRET
from harness.slack_cluster import SlackCluster
from harness.slack_types import type_errors

MENU = "More actions"


def shows(text, pattern):
    print(text, flush=True)
    check(re.search(pattern, text, re.S), "expected %r" % pattern)


def trigger(summary, service="web"):
    return c.call("AlertService/TriggerAlert", service=service,
                  signal=dict(summary=summary, severity="ALERT_SEVERITY_CRITICAL"))["alert"]["id"]


def card_of(summary):
    return slack.message("#pages", summary, button="Resolve")


def fill(user, card, entry, **entries):
    return slack.submit(user, slack.choose(user, card, MENU, entry).view, entries)


def menu():
    step("an alert's card escalates once, takes a note, pages a commander, and moves the alert")
    alert, card = trigger("disk full"), card_of("disk full")
    shows(slack.choose(ada, card, MENU, "Escalate").text, "is escalated.\nBob is paged")
    shows(slack.choose(ada, card, MENU, "Escalate").text, "you have already escalated .*\nBob is paged")
    check(not fill(bob, card, "Add a note…", Note="It is the log volume").payload, "the form stays open")
    check(c.call("AlertService/ListAlertNotes", alertId=alert)["notes"][0]["text"] == "It is the log volume",
          "the note")
    shows(slack.choose(bob, card, MENU, "Page a commander").text, "Ada is paged as incident commander")
    shows(slack.choose(bob, card, MENU, "Page a commander").text, "Ada is already being paged")
    shows(str(fill(bob, card, "Reassign…").errors), "choose a person, a team or a schedule")
    shows(str(fill(bob, card, "Reassign…", person=stranger).errors), "knows no user")
    shows(fill(bob, card, "Move to another service…", Service="db").text, "db, NOT acknowledged.*Bob is paged")
    trigger("queue is long password=hunter2secret")
    symptom = card_of("queue is long")
    slack.command(bob, "ack " + alert)
    preview = slack.choose(bob, card, MENU, "This is the cause")
    shows(preview.text, "Waits: web, ALT-.*queue is long")
    check("hunter2secret" not in preview.text, "the list shows a password")
    shows(slack.press(bob, preview.message, alert + " is the cause: hold 1 alert").text,
          "The alerts of web wait while somebody works on")
    slack.command(bob, "release behind " + alert)

    step("a silence shows no password, and can be ended")
    form = slack.choose(ada, symptom, MENU, "Silence alerts like it…").view
    check("hunter2secret" not in json.dumps(form), "the form shows a password")
    silence = re.search(r"are silenced until.*(unsilence \S+)", slack.submit(ada, form, {}).text, re.S)
    shows(slack.command(ada, silence[1]).text, "has ended")
    silenced = slack.command(ada, "silence %s 2h because of the migration" % alert)
    shows(slack.press(ada, silenced.message, "End the silence").text, "has ended")
    shows(slack.press(ada, silenced.message, "End the silence").text, "has already ended")

    step("if Slack does not open a form, the reply says what to type")
    slack.trigger_seconds = 0
    shows(slack.choose(bob, card, MENU, "Snooze…").text, "did not open the form. Instead, type: snooze " + alert)
    slack.trigger_seconds = 120
    return card


def incidents(card):
    step("alerts are attached and incidents merged, but a private incident is never offered")
    secret = c.call("IncidentService/DeclareRestrictedIncident", title="Stolen laptop",
                    visibility="INCIDENT_VISIBILITY_PRIVATE")["incident"]["id"]
    shows(slack.command(ada, "declare sev2 The site is down").text, "INC-3 is declared")
    shows(slack.command(bob, "declare sev3 Logins fail").text, "INC-4 is declared")
    form = slack.choose(bob, card, MENU, "Attach to an incident…").view
    check(secret not in json.dumps(form), "the private incident is offered")
    shows(slack.submit(bob, form, dict(Incident="INC-4")).text, "is attached to INC-4")
    for text in "declare", "note INC-3", "sitrep INC-3 new", "update INC-3":
        check(slack.command(ada, text).view["type"] == "modal", text)
    choices = slack.press(bob, slack.command(bob, "brief INC-4").message, "Merge into…").message
    question = slack.choose(bob, choices, "The incident to keep", "INC-3: The site is down")
    shows(question.text, "Nothing was done yet. This ends INC-4 as a duplicate of INC-3.\n.*INC-3")
    shows(slack.press(bob, question.message, "Merge INC-4").text, "INC-4 is merged into INC-3")
    shows(slack.press(bob, question.message, "Merge INC-4").text, "already merged into INC-3")
    shows(slack.command(ada, "merge INC-3 into " + secret).text, "is private")
    check(secret not in slack.home(ada).content, "the Home tab lists the private incident")
    check("Stolen laptop" not in json.dumps(slack.shown), "Slack got the private title")
    shows(slack.press(bob, card, "Resolve").text, "is resolved")
    shows(slack.command(ada, "resolve INC-3").text, "is resolved")


def home_tab():
    step("Slack checks the request URL; other tabs and unknown members get no list")
    challenge = json.dumps(dict(type="url_verification", challenge="3eZb"))
    check(slack.post("/chat/event", challenge) == dict(challenge="3eZb"), "the challenge")
    check(c.request("/chat/event", challenge, {})[0] == 403, "an unsigned request is answered")
    slack.open_tab(stranger, "messages")
    unknown = slack.home(stranger)
    check("INC-" not in unknown.content and not block_kit.buttons(unknown.fields), unknown.content)
    check([a["user_id"] for method, a in slack.calls if method == "views.publish"].count(stranger) == 1,
          "the tab Messages")

    step("a form that does not open says so, also where Slack gives no response URL")
    home = slack.home(ada)
    slack.fail("views.open", "expired_trigger_id", times=2)
    shows(slack.home(ada, lambda: slack.press(ada, home, "Declare an incident")).content, "did not open the form")
    slack.shortcut(ada, "declare")
    slack.message(ada, "did not open the form. Instead, give a title")

    step("a full tab of awkward texts still fits into the request of a press")
    c.wf("service create cache --policy web")
    awkward = '"/" <!channel> ' + '"/' * 50
    for i in range(6):
        trigger("%d %s" % (i, awkward), "cache")
        incident = c.call("IncidentService/DeclareIncident", title="%d %s" % (i, awkward))["incident"]["id"]
        c.call("IncidentService/AddTask", incidentId=incident, title=awkward, owner="ada")
        c.call("AlertService/CallPeople", targets=["ada"], why="%d %s" % (i, awkward))
    home = slack.home(ada)
    check(home.content.count("There are more") == 4 and "<!channel>" not in home.content, home.content)
    shows(slack.home(ada, lambda: slack.press(ada, home.item("Triggered"), "Acknowledge")).content,
          "acknowledged by Ada")

    step("a takeover warns as the CLI does")
    c.wf("schedule create backup -u bob --every week --start '%s' --timezone UTC" % start)
    c.wf("policy create both --step 'schedule:commanders 5m' --step 'schedule:backup 5m'")
    c.wf("service create shop --policy both")
    shows(slack.command(ada, "takeover backup").text, "You are on call in backup.*\nWarning: .*Ada")


def in_mattermost():
    step("Mattermost has the same menu. An entry with a default runs, and the others say what to type")
    c.provider("mattermost", "mattermost")
    c.person("mia", mattermost="@mia")
    c.wf("provider create bot mattermost --url https://localhost/mattermost/bot --chat room1")
    c.call("ProviderService/SetProviderSecret", name="bot", secret=SECRET + " proof")
    alert = trigger("cache is cold", "cache")
    card = wait_for("the card", lambda: [m for m in c.unread("room1") if "cache is cold" in str(m.fields)], 60)[0]
    actions = card.fields["props"]["attachments"][0]["actions"]
    check([a["name"] for a in actions] == ["Acknowledge", "Resolve", MENU], str(actions))

    def select(value):
        return c.request(actions[2]["integration"]["url"].removeprefix(PUBLIC), json.dumps(dict(
            user_name="mia", channel_id="room1", trigger_id=uuid.uuid4().hex,
            context=dict(actions[2]["integration"]["context"], selected_option=value))), {})

    def choose(label):
        value = next(o["value"] for o in actions[2]["options"] if o["text"] == label)
        return json.loads(select(value)[1])["ephemeral_text"]
    check(select("resolve INC-5")[0] == 403, "the menu's proof allows a command about something else")
    shows(choose("Snooze…"), alert + " is snoozed until")
    shows(choose("Reassign…"), "type: reassign %s WHO" % alert)
    shows(choose("Declare an incident…"), "type: declare %s sev2" % alert)
    shows(c.request("/chat/command/bot", urllib.parse.urlencode(dict(
        token="proof", user_name="mia", channel_id="room1", trigger_id="1", text="reassign %s to bob" % alert)), {})[1],
          "Bob is paged")


with SlackCluster(socket_mode=False) as c:
    c.start()
    slack, start = c.slack, time.strftime("%Y-%m-%dT%H:%M", time.gmtime(time.time() - 86400))
    c.wf("incident resolve INC-1")  # the harness has declared it
    c.connect_slack(chatChannel="#pages")
    ada, bob, stranger = c.responder("ada", "Ada"), c.responder("bob", "Bob"), slack.add_user("U0STRANGER")
    c.wf("schedule create commanders -u ada --every week --start '%s' --timezone UTC --commanders" % start)
    c.wf("policy create web --step 'ada 1h' --step 'bob 1h'")
    c.wf("policy create db --step 'bob 1h'")
    c.wf("service create web --policy web")
    c.wf("service create db --policy db")
    incidents(menu())
    home_tab()
    in_mattermost()

    step("Slack's types accept everything that was sent, and reject a misspelt field")
    c.check_types()
    misspelt = dict(type="header", text=dict(type="plain_text", text="a", emojis=True))
    check("emojis" in type_errors([dict(blocks=[misspelt])]), "the check finds nothing")
