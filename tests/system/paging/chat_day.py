#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""chat_day.py [slack|teams]: a day on call, lived in Slack alone, and then in Microsoft Teams alone.

It has a page, a snooze, a reassignment, cover, an incident, questions from a viewer and from support, and a handoff
with a note. After the set-up, nobody uses the console, the CLI or the API, and every check reads what the chat service
has received. InSlack and InTeams have all that differs."""
import copy
import re
import sys
import time

from harness import block_kit
from harness.chat_cluster import answers, shows
from harness.lib import check, step, wait_for
from harness.slack_cluster import SlackCluster
from harness.teams_cluster import TeamsCluster

KEY, MENU = "checkout".ljust(32, "0"), "More actions"


class InSlack:
    """People start from the Home tab, and an incident gets a channel. The app uses Socket Mode."""
    cluster, provider, picker_seconds, snoozed = SlackCluster, "slack", 1, "Snoozed until"

    def connect(self):
        c.connect_slack(chatChannel="#pages", createIncidentChannels=True)

    def setting(self, channel):
        return "#" + channel

    def member(self, name):
        return chat.add_user("U0" + name.upper(), email=name + "@example.org")

    def room(self):
        return chat.channel("#inc-2-card-payments-are-slow").id

    def form_text(self, form):
        return block_kit.text_of(form)

    def own_alert(self, user, pattern):
        home = chat.home(user)
        shows(home.content, pattern + ".*primary.*On call now" * (user == ada))
        return home.item(r"ALT-\d")

    def outcome(self, user, action, pattern, rest_of_home=""):
        shows(chat.home(user, action).content, pattern + ".*" + rest_of_home)

    def finish_task(self, user, room):
        home = chat.home(user)
        shows(home.content, "Your tasks.*Ask the bank.*Open incidents.*INC-2 · SEV2 · Commander: Bob · <#%s>" % room)
        home = chat.home(user, lambda: chat.press(user, home.item("Ask the bank"), "Done"))
        check("Your tasks" not in home.content, "the task is still listed")
        return home.content

    def cover_form(self, user):
        return chat.press(user, chat.home(user).item("On call now"), "Ask for cover").view

    def take_over(self, user):
        return chat.submit(user, chat.press(user, chat.home(user), "Take over on-call").view, {})


class InTeams:
    """People start from their chat with the bot, and an incident gets a thread. The servers take turns."""
    cluster, provider, picker_seconds, snoozed = TeamsCluster, "teams", 60, "Snoozed by Ada"

    def connect(self):
        c.connect_teams(chatChannel="Acme/pages")

    def setting(self, channel):
        return "Acme/" + channel

    def member(self, name):
        return chat.add_user(name)

    def room(self):
        brief = chat.message("#pages", "^INC-2.*Card payments are slow")
        return brief.address

    def form_text(self, form):
        return form.content

    def own_alert(self, user, pattern):
        page = chat.message(user, "(?s)" + pattern, button="Resolve")
        return snapshot(page)

    def outcome(self, user, action, pattern, rest_of_home=""):
        answers(action(), pattern)

    def finish_task(self, user, room):
        chat.message(user, "Ask the bank")
        chat.message(room, "Ask the bank")
        return answers(chat.command(user, "task done 1", room), "is done")

    def cover_form(self, user):
        return chat.command(user, "cover", user).view

    def take_over(self, user):
        return chat.command(user, "takeover primary", user)


def snapshot(message):
    """Returns the message as a phone shows it that misses the later edits."""
    unedited = copy.copy(message)
    unedited.fields = copy.deepcopy(message.fields)
    return unedited


def set_up():
    c.wf("incident resolve INC-1")  # the harness has declared it
    chat.add_channel("payments")
    chat.add_channel("support")
    c.wf("user set cto viewer")
    c.wf("user email cto cto@example.org")
    app.connect()
    members = [c.responder(name.lower(), name) for name in ("Ada", "Bob", "Cy")]
    c.wf("team create payments --member ada,bob,cy")
    c.wf("schedule create primary -u ada,bob,cy --every week --start '%s' --timezone UTC --notices --chat '%s' "
         "--owner team:payments" % (time.strftime("%Y-%m-%dT%H:%M", time.gmtime(time.time() - 86400)),
                                    app.setting("payments")))
    c.wf("policy create payments --step 'schedule:primary 1h' --owner team:payments")
    c.wf("service create checkout --policy payments --owner team:payments")
    c.call("ServiceService/CreateRoutingKey", service="checkout", secret=KEY)
    c.wf("stakeholder create support --chat-provider %s --chat-channel '%s' --customer-updates"
         % (app.provider, app.setting("support")))
    return members


def morning():
    step("Ada is paged, and snoozes the alert from her direct message")
    answers(chat.command(bob, "who payments"), "On call in primary: Ada")
    c.monitor(KEY, "Card payments are slow")
    page = chat.message(ada, "Card payments are slow", button="Acknowledge")
    check(list(page.buttons) == ["Acknowledge", "Resolve"], str(page.buttons))
    form = chat.choose(ada, page, MENU, "Snooze…").view
    answers(chat.submit(ada, form, {"For how long": "30 minutes"}),
            r"ALT-\d+ is snoozed until \w+ \d+ \w+, \d\d:\d\d")
    wait_for("the edit of the page", lambda: "Acknowledge" not in page.buttons, 60)
    check(MENU in page.content, "the edit has removed the menu")
    alert = app.own_alert(ada, "Card payments are slow.*" + app.snoozed)

    step("she gives it to Bob, who acknowledges it in the channel")
    form = chat.choose(ada, alert, MENU, "Reassign…").view
    app.outcome(ada, lambda: chat.submit(ada, form, {"To a person": bob}), "is reassigned.\nBob is paged",
                "No alert needs you")
    page = chat.message(bob, "Card payments are slow", button="Acknowledge")
    card = chat.message("#pages", "Card payments are slow", button="Acknowledge")
    answers(chat.press(bob, card, "Acknowledge"), "is acknowledged")
    for message in page, card:
        wait_for("the edit of %s" % message, lambda: re.search("Acknowledged by:? Bob", message.content), 60)
    return card


def incident(card):
    step("Bob declares an incident from the alert, and gives Cy a task, which she closes")
    form = chat.choose(bob, card, MENU, "Declare an incident…").view
    answers(chat.submit(bob, form, {}), "INC-2 is declared as SEV2: Card payments are slow")
    room = app.room()
    answers(chat.command(bob, "task %s Ask the bank" % chat.mention(cy), room), "added for Cy")
    shows(app.finish_task(cy, room), "Task 1 of INC-2 is done")
    return room


def responders(room):
    step("Bob asks Cy and Ada to join. Only they can decline on the request's card, and only once")
    chat.command(bob, "page %s %s We need the bank's contact" % (chat.mention(cy), chat.mention(ada)), room)
    card = chat.message("#pages", "bank's contact", button="Decline")
    check(list(card.buttons) == ["Accept", "Decline"], str(card.buttons))
    shows(card.content, "Ada.*Cy|Cy.*Ada")
    chat.message(cy, "bank's contact", button="Decline")
    answers(chat.press(bob, card, "Decline"), "does not ask you")
    answers(chat.press(cy, card, "Decline"), "You declined the request")
    answers(chat.press(cy, card, "Decline"), "you have already declined")
    chat.press(ada, card, "Accept")


def questions(room):
    step("a viewer asks for the status, and support, without an account, asks what customers were told")
    cto, support = app.member("cto"), app.member("support")
    answers(chat.command(bob, "update investigating: Some payments take longer than usual.", room), "is posted")
    chat.message(room, "Some payments take longer")
    answers(chat.command(cto, "status"), "INC-2 .*SEV2: Card payments are slow")
    answers(chat.command(cto, "resolve INC-2"), "Nothing was done")
    chat.message("#support", "Tell customers.*\n+Some payments take longer")
    answers(chat.command(support, "customers", "#support"), "about INC-2.*Some payments take longer")


def cover():
    step("Ada asks for cover from half an hour on. Bob declines, and Cy accepts in the team's channel")
    form = app.cover_form(ada)
    # The reminder before her shift ends is then due in 20 seconds, or at the next time that the form can express.
    starts = int(time.time()) + 30 * 60 + 20
    starts += -starts % app.picker_seconds
    answers(chat.submit(ada, form, dict(From=starts, Until=starts + 4 * 3600, Reason="Dentist")),
            "You have asked everybody in the schedule to cover primary")
    request = chat.message(bob, "Ada asks someone to cover", button="Decline")
    shows(request.content, "Accept or decline here.*Dentist")
    unedited = snapshot(request)
    answers(chat.press(bob, request, "Decline"), "You have declined to cover for Ada")
    answers(chat.press(cy, chat.message("#payments", "to cover", button="Accept"), "Accept"),
            "You cover for Ada in primary")
    answers(chat.press(bob, unedited, "Accept"), "Nothing was done: Cy already covers primary")
    chat.message(ada, "Cy accepted your cover request")
    for place in "#payments", bob:
        settled = chat.message(place, "Accepted by Cy")
        check("Dentist" in settled.content and "Accept or decline" not in settled.content, settled.content)
        check(not settled.buttons, "a settled request has buttons")


def handoff():
    step("before her shift ends, Ada gets the loose ends, and leaves a note")
    ending = chat.message(ada, "Your shift in primary ends", button="Leave a note", seconds=150)
    shows(ending.content, "Next: Cy.*1 open incident, 1 open alert.*INC-2 SEV2: Card payments are slow")
    form = chat.press(ada, ending, "Leave a note").view
    shows(app.form_text(form), "Open incidents:\nINC-2")
    answers(chat.submit(ada, form, dict(Note="Do not retry batch 8812.")), "Your note is saved for Cy")

    step("Cy takes over early, for an hour, and gets the note and the incident")
    answers(app.take_over(cy), "You are on call in primary until .*, instead of Ada")
    shows(chat.message(cy, "On call in primary now: Cy").content, "Do not retry batch 8812.*INC-2 SEV2")
    shows(chat.message("#payments", "On call in primary now: Cy").content, "INC-2 SEV2.*commander: Bob")
    chat.message(ada, "Cy took you off call in primary from now", button="Leave a note")
    answers(chat.command(bob, "who checkout"), "Step 1: Cy")


def evening(card, room):
    step("Bob resolves the alert and the incident")
    alert = app.own_alert(bob, "Card payments are slow")
    app.outcome(bob, lambda: chat.press(bob, alert, "Resolve"), "is resolved")
    answers(chat.command(bob, "resolve", room), "INC-2 is resolved")
    app.outcome(bob, lambda: chat.choose(bob, alert, MENU, "Escalate"),
                "Nothing was done: .* is already resolved by Bob", "No alert needs you.*No incident is open")
    wait_for("the last edit of the card", lambda: re.search("Resolved", card.content) and not card.buttons, 60)


for service in sys.argv[1:] or ("slack", "teams"):
    app = dict(slack=InSlack, teams=InTeams)[service]()
    with app.cluster() as c:
        c.start()
        chat = c.chat
        ada, bob, cy = set_up()
        alert_card = morning()
        incident_room = incident(alert_card)
        responders(incident_room)
        questions(incident_room)
        cover()
        handoff()
        evening(alert_card, incident_room)
        c.check_types()
        for node in c.nodes:
            node.stop()
