#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A day on call, lived in Slack alone over Socket Mode: a page, a snooze, a reassignment, cover, an incident,
questions from a viewer and from support, and a handoff with a note. After the set-up, nobody uses the console, the
CLI or the API."""
import copy
import json
import re
import time

from harness import block_kit
from harness.lib import check, step, wait_for
from harness.slack_cluster import SlackCluster

KEY, MENU = "checkout".ljust(32, "0"), "More actions"


def shows(text, pattern):
    print(text, flush=True)
    check(re.search(pattern, text, re.S), "expected %r" % pattern)


def monitor(summary):
    """Sends an alert as the monitoring system does."""
    status, text = c.post_from_slack("/v2/enqueue", json.dumps(dict(
        routing_key=KEY, event_action="trigger", dedup_key=summary,
        payload=dict(summary=summary, source="prometheus", severity="critical"))), {"Content-Type": "application/json"})
    check(status == 202, text)


def set_up():
    c.wf("incident resolve INC-1")  # the harness has declared it
    slack.add_channel("payments")
    slack.add_channel("support")
    c.wf("user set cto viewer")
    c.wf("user email cto cto@example.org")
    c.connect_slack(chatChannel="#pages", createIncidentChannels=True)
    members = [c.responder(name.lower(), name) for name in ("Ada", "Bob", "Cy")]
    c.wf("team create payments --member ada,bob,cy")
    c.wf("schedule create primary -u ada,bob,cy --every week --start '%s' --timezone UTC --notices --chat '#payments' "
         "--owner team:payments" % time.strftime("%Y-%m-%dT%H:%M", time.gmtime(time.time() - 86400)))
    c.wf("policy create payments --step 'schedule:primary 1h' --owner team:payments")
    c.wf("service create checkout --policy payments --owner team:payments")
    c.call("ServiceService/CreateRoutingKey", service="checkout", secret=KEY)
    c.wf("stakeholder create support --chat-provider slack --chat-channel '#support' --customer-updates")
    return members


def morning():
    step("Ada is paged, and snoozes the alert from her direct message")
    shows(slack.command(bob, "who payments").text, "On call in primary: Ada")
    monitor("Card payments are slow")
    page = slack.message(ada, "Card payments are slow", button="Acknowledge")
    check(list(page.buttons) == ["Acknowledge", "Resolve"], str(page.buttons))
    form = slack.choose(ada, page, MENU, "Snooze…").view
    shows(slack.submit(ada, form, {"For how long": "30 minutes"}).text,
          r"ALT-\d+ is snoozed until \w+ \d+ \w+, \d\d:\d\d")
    wait_for("the edit of the page", lambda: "Acknowledge" not in page.buttons, 60)
    check(MENU in page.content, "the edit has removed the menu")
    home = slack.home(ada)
    shows(home.content, "Card payments are slow.*Snoozed until.*primary.*On call now")

    step("from the Home tab, she gives it to Bob, who acknowledges it in the channel")
    form = slack.choose(ada, home.item("Card payments"), MENU, "Reassign…").view
    shows(slack.home(ada, lambda: slack.submit(ada, form, {"To a person": bob})).content,
          "is reassigned.\nBob is paged.*No alert needs you")
    slack.message(bob, "Card payments are slow", button="Acknowledge")
    card = slack.message("#pages", "Card payments are slow", button="Acknowledge")
    shows(slack.press(bob, card, "Acknowledge").text, "is acknowledged")
    return card


def incident(card):
    step("Bob declares an incident from the alert, and gives Cy a task, which she closes in her Home tab")
    form = slack.choose(bob, card, MENU, "Declare an incident…").view
    shows(slack.submit(bob, form, {}).text, "INC-2 is declared as SEV2: Card payments are slow")
    room = slack.channel("#inc-2-card-payments-are-slow").id
    shows(slack.command(bob, "task <@%s|cy> Ask the bank" % cy, room).text, "added for Cy")
    home = slack.home(cy)
    shows(home.content, "Your tasks.*Ask the bank.*Open incidents.*INC-2 · SEV2 · Commander: Bob · <#%s>" % room)
    home = slack.home(cy, lambda: slack.press(cy, home.item("Ask the bank"), "Done"))
    shows(home.content, "Task 1 of INC-2 is done")
    check("Your tasks" not in home.content, "the task is still listed")
    return room


def responders(room):
    step("Bob asks Cy and Ada to join. Only they can decline on the request's card, and only once")
    slack.command(bob, "page cy,ada We need the bank's contact", room)
    card = slack.message("#pages", "bank's contact", button="Decline")
    check(list(card.buttons) == ["Accept", "Decline"], str(card.buttons))
    slack.message(cy, "bank's contact", button="Decline")
    shows(slack.press(bob, card, "Decline").text, "does not ask you")
    shows(slack.press(cy, card, "Decline").text, "You declined the request")
    shows(slack.press(cy, card, "Decline").text, "you have already declined")
    slack.press(ada, card, "Accept")


def questions(room):
    step("a viewer asks for the status, and support, without an account, asks what customers were told")
    cto, support = slack.add_user("U0CTO", email="cto@example.org"), slack.add_user("U0SUPPORT")
    shows(slack.command(bob, "update investigating: Some payments take longer than usual.", room).text, "is posted")
    shows(slack.command(cto, "status").text, "INC-2 .*SEV2: Card payments are slow")
    shows(slack.command(cto, "resolve INC-2").text, "Nothing was done")
    slack.message("#support", "Tell customers.*\n+Some payments take longer")
    shows(slack.command(support, "customers", "#support").text, "about INC-2.*Some payments take longer")


def cover():
    step("Ada asks for cover from half an hour on. Bob declines, and Cy accepts in the team's channel")
    form = slack.press(ada, slack.home(ada).item("On call now"), "Ask for cover").view
    # The reminder before her shift ends is then due 20 seconds from now.
    starts = int(time.time()) + 30 * 60 + 20
    shows(slack.submit(ada, form, dict(From=starts, Until=starts + 4 * 3600, Reason="Dentist")).text,
          "You have asked everybody in the schedule to cover primary")
    request = slack.message(bob, "Ada asks someone to cover", button="Decline")
    shows(request.content, "Accept or decline here.*Dentist")
    unedited = copy.copy(request)
    unedited.fields = copy.deepcopy(request.fields)
    shows(slack.press(bob, request, "Decline").text, "You have declined to cover for Ada")
    shows(slack.press(cy, slack.message("#payments", "to cover", button="Accept"), "Accept").text,
          "You cover for Ada in primary")
    shows(slack.press(bob, unedited, "Accept").text, "Nothing was done: Cy already covers primary")
    slack.message(ada, "Cy accepted your cover request")
    for place in "#payments", bob:
        settled = slack.message(place, "Accepted by Cy")
        check("Dentist" in settled.content and "Accept or decline" not in settled.content, settled.content)
        check(not settled.buttons, "a settled request has buttons")


def handoff():
    step("before her shift ends, Ada gets the loose ends, and leaves a note")
    ending = slack.message(ada, "Your shift in primary ends", button="Leave a note")
    shows(ending.content, "Next: Cy.*1 open incident, 1 open alert.*INC-2 SEV2: Card payments are slow")
    form = slack.press(ada, ending, "Leave a note").view
    shows(block_kit.text_of(form), "Open incidents:\nINC-2")
    shows(slack.submit(ada, form, dict(Note="Do not retry batch 8812.")).text, "Your note is saved for Cy")

    step("Cy takes over early, for an hour, and gets the note and the incident")
    form = slack.press(cy, slack.home(cy), "Take over on-call").view
    shows(slack.submit(cy, form, {}).text, "You are on call in primary until .*, instead of Ada")
    shows(slack.message(cy, "On call in primary now: Cy").content, "Do not retry batch 8812.*INC-2 SEV2")
    shows(slack.message("#payments", "On call in primary now: Cy").content, "INC-2 SEV2.*commander: Bob")
    slack.message(ada, "Cy took you off call in primary from now", button="Leave a note")
    shows(slack.command(bob, "who checkout").text, "Step 1: Cy")


def evening(room):
    step("Bob resolves the alert and the incident")
    home = slack.home(bob)
    shows(slack.home(bob, lambda: slack.press(bob, home.item(r"ALT-\d"), "Resolve")).content, "is resolved")
    shows(slack.command(bob, "resolve", room).text, "INC-2 is resolved")
    shows(slack.home(bob, lambda: slack.choose(bob, home.item(r"ALT-\d"), MENU, "Escalate")).content,
          "Nothing was done: .* is already resolved by Bob.*No alert needs you.*No incident is open")


with SlackCluster() as c:
    c.start()
    slack = c.slack
    ada, bob, cy = set_up()
    alert_card = morning()
    channel = incident(alert_card)
    responders(channel)
    questions(channel)
    cover()
    handoff()
    evening(channel)
    c.check_types()
