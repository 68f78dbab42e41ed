# SPDX-License-Identifier: Apache-2.0
"""The part of the Teams mock (teams.py) in which people install the app, type, mention, press and submit forms.

As in Teams, the bot hears a channel only if it is mentioned, a press sends the card's inputs too, and an invoke that is
not answered within five seconds fails."""
import datetime
import html
import json
import re
import time
import uuid

from . import adaptive_cards
from .proxied_mock import wait
from .teams_identity import CLIENT, TENANT

BOT, BOT_NAME = "28:" + CLIENT, "Watchfire"
INVOKE_SECONDS, REPEAT_SECONDS = 5, 15
TOAST = "application/vnd.microsoft.activity.message"


class Reply:
    """What the bot does about one activity. status and body are its HTTP response. toast is the text that only the
    person who has pressed sees, and replaced the message whose card the response has replaced."""

    def __init__(self, activity, places):
        self.activity, self.status, self.body, self.toast, self.replaced = activity, None, None, None, None
        self._places = [(messages, len(messages)) for messages in places]

    @property
    def messages(self):
        """The replaced message, and those that have reached the person's chat since. A page may be among them."""
        return [self.replaced] * bool(self.replaced) + [m for messages, known in self._places for m in messages[known:]]

    @property
    def texts(self):
        """Everything that the person has been shown so far."""
        return [self.toast] * bool(self.toast) + [m.content for m in self.messages]

    @property
    def text(self):
        return wait("a response", lambda: self.texts)[0]

    @property
    def message(self):
        return wait(lambda: "a message after %s" % self.texts, lambda: self.messages)[0]

    @property
    def view(self):
        """Waits for a message with a form."""
        return wait(lambda: "a form among %s" % self.texts,
                    lambda: [m for m in self.messages if adaptive_cards.inputs(m.card)])[0]


class Interactions:
    """post_activity(body, headers, via) -> (status, text) calls the bot's messaging endpoint. via is whatever the test
    has passed to select a server, or None."""

    def __init__(self):
        self.post_activity = None

    # --- activities ---

    def activity(self, kind, user, where, tenant=TENANT, **fields):
        """Returns an activity of that person in a conversation or thread."""
        conversation, account = self.channel(where), self.people[user].account
        data = dict(tenant=dict(id=tenant))
        address = dict(id=where if ";" in where else conversation.id, tenantId=tenant, conversationType="personal")
        if team := conversation.team:
            address.update(conversationType="channel", isGroup=True)
            data.update(teamsChannelId=conversation.id, teamsTeamId=team.id, channel=dict(id=conversation.id),
                        team=dict(id=team.id))
        return {"type": kind, "id": "f:%s" % uuid.uuid4(), "channelId": "msteams", "serviceUrl": self.service_url,
                "timestamp": datetime.datetime.now(datetime.UTC).strftime("%Y-%m-%dT%H:%M:%S.%f0Z"),
                "from": {key: account[key] for key in ("id", "name", "aadObjectId")}, "conversation": address,
                "recipient": dict(id=BOT, name=BOT_NAME), "locale": "en-GB", "localTimezone": "UTC",
                "entities": [dict(type="clientInfo", locale="en-GB", platform="iOS", timezone="UTC")],
                **fields, "channelData": data | fields.get("channelData", {})}

    def deliver(self, activity, via=None, token=None):
        """Sends any activity, also a second time, and returns the Reply whatever its status. An empty token leaves the
        header out."""
        reply = Reply(activity, [self.channel(activity["from"]["id"]).messages])
        token = self.token(serviceurl=activity["serviceUrl"]) if token is None else token
        headers = {"Content-Type": "application/json; charset=utf-8"} | (
            {"Authorization": "Bearer " + token} if token else {})
        began = time.monotonic()
        reply.status, reply.body = self.post_activity(json.dumps(activity, ensure_ascii=False).encode(), headers, via)
        seconds = time.monotonic() - began
        if activity["type"] == "invoke" and seconds > INVOKE_SECONDS:
            self.problems.append("an invoke was answered after %.1f s" % seconds)
        elif activity["type"] == "invoke" and reply.status == 200:
            self._show_response(reply, json.loads(reply.body))
        elif seconds > REPEAT_SECONDS:
            self.post_activity(json.dumps(activity).encode(), headers, via)
        return reply

    def _show_response(self, reply, response):
        """A card replaces the pressed one. Teams does not promise that only the person sees it, so all do."""
        kind, value = (response.get("statusCode"), response.get("type")), response.get("value")
        if kind == (200, TOAST) and value and isinstance(value, str):
            reply.toast = value
        elif kind == (200, adaptive_cards.CONTENT_TYPE):
            self.shown.append(value)
            self.problems += adaptive_cards.violations(value)
            messages = self.channel(reply.activity["conversation"]["id"]).messages
            reply.replaced = next(m for m in messages if m.id == reply.activity["replyToId"])
            reply.replaced.fields = dict(type="message", attachments=[dict(contentType=kind[1], content=value)])
        else:
            self.problems.append("Teams shows only a general error for this response to a press: %s" % response)

    def _accepted(self, activity, via):
        reply = self.deliver(activity, via)
        assert reply.status in (200, 202), "Teams shows an error for HTTP %d: %s" % (reply.status, reply.body)
        return reply

    # --- installation ---

    def install(self, user, team=None, via=None, installed=True):
        """The person adds the app to a team, or else for themselves. Teams sends two activities about it."""
        where, data = team.id if team else user, {}
        (team or self.people[user]).installed = installed
        if team:
            data = dict(team=dict(id=team.id, name=team.name, aadGroupId=team.group),
                        settings=dict(selectedChannel=dict(id=team.id)))
        self._accepted(self.activity("installationUpdate", user, where, action="add" if installed else "remove",
                                     channelData=data), via)
        event = dict(eventType="teamMemberAdded" if installed else "teamMemberRemoved") if team else {}
        change = {"membersAdded" if installed else "membersRemoved": [dict(id=BOT)]}
        return self._accepted(self.activity("conversationUpdate", user, where, channelData=data | event, **change), via)

    def create_channel(self, user, name, team=None, via=None):
        """Unlike add_channel(), it tells the bot."""
        channel = self.add_channel(name, team)
        self._accepted(self.activity("conversationUpdate", user, channel.team.id, channelData=dict(
            eventType="channelCreated", channel=dict(id=channel.id, name=name))), via)
        return channel

    # --- typing ---

    def mention(self, member):
        """Returns what stands for a mention in the text of command()."""
        return "<@%s>" % member

    def typed(self, user, text, where="#pages"):
        """Posts the person's message, and returns its activity. In a channel, it begins with a mention of the bot, and
        starts a thread unless `where` is one."""
        conversation, mentions = self.channel(where), []

        def tag(found):
            name = BOT_NAME if found[1] == BOT else self.people[found[1]].account["name"]
            mentions.append(dict(type="mention", text="<at>%s</at>" % name, mentioned=dict(id=found[1], name=name)))
            return mentions[-1]["text"]

        text = re.sub(r"<@(2[89]:[\w-]+)>", tag, "<@%s> %s" % (BOT, text) if conversation.team else text)
        message = self._post(conversation, where.partition(";messageid=")[2] or None, {"from": dict(id=user)})
        activity = self.activity("message", user, message.address, id=message.id, text=text, textFormat="plain",
                                 attachments=[dict(contentType="text/html", content="<p>%s</p>" % html.escape(text))])
        activity["entities"][:0] = mentions
        return activity

    def command(self, user, text, where="#pages", via=None):
        """where is "#name", a thread's ID, or the person's own ID for the personal chat."""
        conversation = self.channel(where)
        assert not conversation.team or conversation.team.installed and not conversation.private, \
            "the bot cannot be mentioned in " + where
        return self._accepted(self.typed(user, text, where), via)

    # --- cards ---

    def pressed(self, user, message, label, entries=None, card=None):
        """Returns the activity of a press. If the button asks first, the person confirms."""
        card = card or message.card
        found = adaptive_cards.actions(card, "Execute", "ShowCard")
        assert label in found, "no button %s among %s of %s" % (label, list(found), message)
        action = found[label]
        if action["type"] == "Action.ShowCard":
            return self.pressed(user, message, next(iter(adaptive_cards.actions(action["card"], "Execute"))), entries,
                                action["card"])
        data = dict(action.get("data", {}))
        if action.get("associatedInputs", "auto").lower() != "none":
            data |= adaptive_cards.fill(card, entries or {}, data.get("zone", "UTC"))
        return self.activity("invoke", user, message.address, name="adaptiveCard/action", replyToId=message.id,
                             value=dict(trigger="manual", action=dict(action, data=data)))

    def press(self, user, message, label, via=None):
        return self._accepted(self.pressed(user, message, label), via)

    def choose(self, user, message, menu, option, via=None):
        """A menu is a card that opens, with a button for each option, or with a list."""
        menus = adaptive_cards.actions(message.card, "ShowCard")
        assert menu in menus, "no menu %s among %s of %s" % (menu, list(menus), message)
        lists = adaptive_cards.inputs(menus[menu]["card"])
        return self._accepted(self.pressed(user, message, menu, {lists[0]["id"]: option}) if lists else
                              self.pressed(user, message, option, card=menus[menu]["card"]), via)

    def submit(self, user, form, entries, via=None):
        """entries are keyed by label or ID. Choices are given by their title or value, and times in seconds since 1970.
        For a member's ID, the person types that member's name."""
        entries = {key: self.people[value].account["name"] if isinstance(value, str) and value in self.people else value
                   for key, value in entries.items()}
        return self._accepted(self.pressed(user, form, next(iter(form.buttons)), entries), via)
