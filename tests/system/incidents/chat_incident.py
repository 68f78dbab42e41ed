#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Incidents are run from Slack over signed HTTP, and from Mattermost. system.outage_2012 covers Socket Mode."""
import json
import pathlib
import re
import urllib.parse
import uuid

from harness.lib import check, step, wait_for
from harness.providers import SECRET
from harness.slack import Message
from harness.pager_cluster import PUBLIC
from harness.slack_cluster import SlackCluster

HOSTILE = "<!channel> @all [x](https://a.example) *down*"


def says(reply, pattern):
    print(reply.text, flush=True)
    check(re.search(pattern, reply.text), "expected %r" % pattern)
    return reply


def shown(reply):
    """The ephemeral answer as a message, whose buttons can be pressed."""
    return Message(slack.channel("#pages"), "1.1", "U0BOT", reply.response)


def notes(incident):
    return [e["note"]["text"] for e in c.call("LogService/ListEvents", incidentId=incident)["events"] if "note" in e]


def in_slack():
    step("Slack: a form declares the incident, once")
    view = slack.command(ada, "declare sev2").view
    check("call_url" in slack.submit(ada, view, {"Title": HOSTILE, "Call link": "zoom"}).errors, "a bad link")
    entries = {"Title": HOSTILE, "Services": ["Checkout"]}
    says(slack.submit(ada, view, entries), "INC-2 is declared as SEV2")
    says(slack.submit(ada, view, entries), "already submitted")
    check("contact method" in str(slack.shortcut(slack.add_user("U0EVE"), "declare").view), "a stranger gets the form")

    step("its channel is created, linked, and has the brief pinned")
    room = slack.channel("#inc-2-channel-all-x-https-a-example-down")
    slack.message("#pages", "<#%s> is the channel of INC-2" % room.id)
    brief = wait_for("the pin", lambda: room.pins, 60)[0]
    print(brief.content)
    check("Incident commander: Ada Lovelace" in brief.content and "Services: Checkout" in brief.content, "the brief")

    step("a role is offered from a menu and accepted by button, only by its recipient")
    menus = shown(slack.press(ada, brief, "Offer a role"))
    says(slack.choose(ada, menus, "Communications", "Chris Stolt"), "You have offered Chris Stolt")
    says(slack.command(ada, "offer comms <@%s|chris>" % chris, room.name), r"until \d{4}-\d\d-\d\d [\d:]+ JST")
    offer = slack.message(room.name, button="Accept role")
    check("ALT-" not in offer.fields["text"] and "Status: pending" in offer.content, "a handoff looks like an alert")
    says(slack.press(ada, offer, "Accept role"), "not to you")
    says(slack.press(chris, offer, "Accept role"), "You now have the role Communications")
    wait_for("the brief and the card", lambda: "Communications: Chris Stolt" in brief.content and not offer.buttons, 60)
    wait_for("the invitations", lambda: {ada, chris} <= room.members, 60)

    step("the wording check objects in the form and to a command")
    view = slack.press(chris, brief, "Update status page").view
    check("Promises a time" in slack.submit(chris, view, {"Message": "It will be fixed in 10 minutes."}).errors["body"],
          "the form")
    check(not slack.submit(chris, view, {"Message": "We are **investigating**.", "Components": ["API"]}).errors,
          "a good draft")
    slack.message(room.name, "(?s)Chris Stolt posted status update 1 of INC-2.*Investigating: We are investigating")
    draft = shown(says(slack.command(chris, "update identified next 30m: It will be fixed in 10 minutes."),
                       "Nothing was posted"))
    says(slack.press(chris, draft, "Post anyway"), "Status update 2 of INC-2 is posted")
    says(slack.press(chris, draft, "Post anyway"), "already posted")
    post = c.call("StatusService/ListStatusPosts", incidentId="INC-2")["posts"][0]
    check(post["overridden"] and post["nextUpdateAt"] and post["componentGroups"] == ["API"], str(post))

    step("a sitrep by form, and a message for the timeline")
    parts = dict(broken=HOSTILE, impact="All; who: anybody", doing="A rollback", who="Ada")
    view = slack.press(chris, brief, "Post sitrep").view
    check("commands INC-2" in slack.submit(chris, view, parts).errors["broken"], "rights")
    check(not slack.submit(ada, slack.press(ada, brief, "Post sitrep").view, parts).errors, "the sitrep")
    says(slack.command(ada, "sitrep"), r"Sitrep 1 of INC-2, [\d-]+ [\d:]+ JST")
    slack.message(room.name, "(?s)posted sitrep 1.*Impact: All; who: anybody")
    finding = slack.say(chris, room.name, "<@%s> the disk is &gt; 99 %%" % ada)
    check(not slack.submit(ada, slack.shortcut(ada, "add_to_timeline", finding).view, {}).errors, "the note")
    check(re.fullmatch(r"Chris Stolt wrote in Slack at \d\d:\d\d UTC: Ada Lovelace the disk is > 99 %\n\n"
                       r"https://mock.slack.com/\S+",
                       notes("INC-2")[-1]), str(notes("INC-2")))
    slack.fail("views.open", "expired_trigger_id")
    says(slack.command(ada, "note"), "did not open the form")

    step("a form that is older than the newest sitrep stays open once")
    stale = slack.press(ada, brief, "Post sitrep").view
    says(slack.command(ada, "sitrep broken: The cache impact: Few doing: A restart who: Ada"), "Sitrep 2 of INC-2")
    error = slack.submit(ada, stale, parts).errors["broken"]
    check("Ada Lovelace posted a sitrep after you opened this form" in error and "The cache" in error, error)
    says(slack.command(ada, "sitrep"), "Sitrep 2 of INC-2")
    check(not slack.submit(ada, stale, parts).errors, "the stale form's second submission")
    says(slack.command(ada, "sitrep"), "Sitrep 3 of INC-2")

    step("a page has its buttons in the direct message")
    c.wf("alert trigger web 'The disk is full'")
    page = slack.message(ada, "The disk is full", button="Acknowledge")
    says(slack.press(chris, page, "Acknowledge"), "Only the person who was paged")
    says(slack.press(ada, page, "Acknowledge"), "is acknowledged")

    says(slack.press(ada, brief, "Resolve incident"), "(?s)INC-2 is resolved.*still shows it as open")
    wait_for("the last brief",
             lambda: "State: Resolved" in brief.content and "Resolve incident" not in brief.buttons, 60)
    print(brief.content)
    check(room.pins == [brief], "the brief was pinned again")
    check(not any("<!channel> @all" in m.content for m in room.messages), "a title mentions everybody")

    step("a redaction edits the brief")
    events = c.call("LogService/ListEvents", incidentId="INC-2")["events"]
    sitrep = next(e for e in events if e.get("sitrep", {}).get("number") == 3)
    c.call("RedactionService/RedactText", seq=sitrep["seq"], reason="A test")
    wait_for("the redacted brief", lambda: "A rollback" not in brief.content, 60)

    step("export and apply keep the settings")
    folder = pathlib.Path(c.home, "export")
    c.wf("export %s" % folder)
    file = next(path for path in folder.glob("*.yaml") if "create_incident_channels: true" in path.read_text())
    file.write_text(re.sub(r"( *)create_incident_channels: true", r"\g<0>\n\1incident_channel_prefix: sev",
                           file.read_text()))
    c.wf("apply %s -y" % folder)

    step("if Slack refuses to create a channel, a prepared one serves")
    slack.fail("conversations.create", "restricted_action")
    says(slack.command(ada, "declare Slow checkout"), "INC-3 is declared")
    slack.message("#pages", "did not create a channel for INC-3.*restricted_action.*#inc-a")
    check(("conversations.create", dict(name="sev-3-slow-checkout")) in slack.calls, "the prefix")
    slack.message("#inc-a", "Ada Lovelace is now the incident commander")
    says(slack.command(ada, "resolve", "#inc-a"), "INC-3 is resolved")


def post(path, body):
    status, text = c.request(path, body, {})
    print(text, flush=True)
    return json.loads(text) if status == 200 else status


def typed(user, text):
    return post("/chat/command/bot", urllib.parse.urlencode(dict(
        token="proof", user_name=user, channel_id="room1", trigger_id=uuid.uuid4().hex, text=text)))


def press(user, message, label, trigger=None, **context):
    action = next(a for part in message["attachments"] for a in part.get("actions", [])
                  if a["name"] == label)["integration"]
    return post(action["url"].removeprefix(PUBLIC), json.dumps(dict(
        user_name=user, channel_id="room1", trigger_id=trigger or uuid.uuid4().hex,
        context=dict(action["context"], **context))))


def posted(pattern):
    return wait_for(pattern, lambda: [m for m in c.unread("room1")
                                      if re.search(pattern, json.dumps(m.fields, default=str))], 60)[0]


def in_mattermost():
    step("Mattermost: the same by commands, menus and buttons")
    c.wf("provider update slack --no-create-incident-channels --incident-chat none")
    c.provider("mattermost", "mattermost")
    c.person("bob", mattermost="@bob")
    c.person("cy", mattermost="@cyril")
    c.wf("provider create bot mattermost --url https://localhost/mattermost/bot --incident-chat room1")
    c.call("ProviderService/SetProviderSecret", name="bot", secret=SECRET + " proof")
    check("give a title" in typed("bob", "declare")["text"], "there is no form")
    check("INC-4 is declared" in typed("bob", "declare sev1 " + HOSTILE)["text"], "the declaration")
    menus = typed("bob", "offer")
    check(press("bob", menus, "Scribe", command="resolve INC-4") == 403, "a button's proof allows another command")
    check("offered cy" in press("bob", menus, "Scribe", selected_option="cy")["ephemeral_text"], "the menu")
    card = posted("Accept role").fields["props"]
    answers = [press("cyril", card, "Accept role", trigger="same")["ephemeral_text"] for _ in range(2)]
    check("You now have the role Scribe" in answers[0] and "already received" in answers[1], "the button")
    check("for cy" in typed("bob", "task @cyril Tell @all")["text"], "a mention")
    check("@all" not in posted("added task 1").text, "a task mentions everybody")
    check("Scribe" in str(typed("cyril", "brief")["attachments"]), "the brief")
    check("names no component" in typed("bob", "update investigating: The site is slow.")["text"], "the warning")

    step("a link to a post of this channel adds the post to the timeline")
    here, elsewhere = "a" * 26, "b" * 26
    for name, channel in (here, "room1"), (elsewhere, "private"):
        c.world.mattermost["api/v4/posts/" + name] = dict(channel_id=channel, user_id="u7", message="It is back",
                                                          create_at=1341040500000)
        typed("bob", "note https://chat.example.org/team/pl/" + name)
    check(notes("INC-4") == ["cy wrote in Mattermost at 07:15 UTC: It is back\n\n"
                             "https://chat.example.org/team/pl/" + here,
                             "https://chat.example.org/team/pl/" + elsewhere], str(notes("INC-4")))
    check("INC-4 is resolved" in typed("bob", "resolve")["text"], "the end")


with SlackCluster(socket_mode=False) as c:
    c.start()
    slack = c.slack
    c.world.mattermost["api/v4/users/u7"] = dict(username="cyril")
    c.wf("incident resolve INC-1")  # the harness has declared it
    slack.add_channel("inc-a")
    c.connect_slack(chatChannel="#pages")
    c.wf("provider update slack --create-incident-channels --incident-chat '#inc-a'")
    ada, chris = c.responder("ada", "Ada Lovelace"), c.responder("chris", "Chris Stolt")
    c.call("UserService/UpdateUser", user=dict(name="ada", timeZone="Asia/Tokyo"))
    c.wf("policy create web --step 'ada 1h'")
    c.wf("service create web --policy web --display-name Checkout")
    c.wf("site create status https://status.example.net --group API,Dashboard")
    in_slack()
    in_mattermost()
    c.check_types()
