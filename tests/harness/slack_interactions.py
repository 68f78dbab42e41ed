# SPDX-License-Identifier: Apache-2.0
"""The part of the Slack mock (slack.py) in which people type, press, submit forms and open the Home tab.

It follows docs.slack.dev/interactivity and /surfaces. As in Slack, a payload repeats its whole message or view, a press
in the Home tab has no channel and no response URL, a trigger ID works once, and a response URL five times."""
import contextlib
import hmac
import json
import re
import time
import types
import urllib.parse
import uuid

from aiohttp import web

from . import block_kit
from .proxied_mock import wait

SIGNING_SECRET, TEAM, APP = "mock-signing-secret", "T0MOCK", "A0MOCK"
RESPONSES_PER_URL, VIEW_BYTES = 5, 250_000


class ApiError(Exception):
    pass


class Reply:
    """What the app does about one interaction. node has received it; payload came with the acknowledgement."""

    def __init__(self, user):
        self.user, self.trigger = user, "1.2." + uuid.uuid4().hex
        self.node = self.payload = self.opened = self.channel = None
        self.acknowledged, self.responses = False, []
        self.began, self.url_uses, self.form = time.monotonic(), 0, None

    @property
    def response(self):
        """Waits for a message to the person."""
        return wait("a response", lambda: self.responses)[0]

    @property
    def text(self):
        return block_kit.text_of(self.response)

    @property
    def texts(self):
        """Everything that the person has been shown so far."""
        return [block_kit.text_of(response) for response in self.responses]

    @property
    def message(self):
        """The response as a message that only the person sees, for press() and choose()."""
        fields = self.response
        return types.SimpleNamespace(fields=fields, channel=self.channel, ts="1.000001", ephemeral=True)

    @property
    def view(self):
        return wait(lambda: "a form; the responses are %s" % self.responses, lambda: self.opened)

    @property
    def errors(self):
        return (self.payload or {}).get("errors", {})


class Home:
    """A member's Home tab, as it was published."""

    def __init__(self, view):
        self.fields, self.content = view, block_kit.text_of(view)

    def item(self, pattern):
        """Returns the tab with only the buttons below the first text that matches, for press() and choose()."""
        blocks = self.fields["blocks"]
        at = [i for i, b in enumerate(blocks) if b["type"] == "section" and re.search(pattern, block_kit.text_of(b))
              and b["text"]["type"] == "mrkdwn"]
        assert at, "the Home tab has no %r: %s" % (pattern, self.content)
        return types.SimpleNamespace(fields=blocks[at[0] + 1], view=self.fields)


class Interactions:
    """Slack's trigger IDs expire after 3 seconds. Tests assert no timings, so trigger_seconds is far longer, unless a
    test sets it. shown has every message and view that the app has sent, for slack_types.py."""

    def __init__(self):
        self.views, self.homes, self.shown, self.trigger_seconds = {}, {}, [], 120
        self._replies, self._envelopes = {}, {}

    # --- views ---

    def _show(self, view, kind, view_id=None):
        if view.get("type") != kind or len(json.dumps(view)) > VIEW_BYTES:
            self.problems.append("the view is too large, or no " + kind)
            raise ApiError("invalid_arguments")
        self._check_blocks(view, "invalid_arguments")
        for block in view["blocks"]:
            block.setdefault("block_id", uuid.uuid4().hex[:5])
            block.get("element", {}).setdefault("action_id", uuid.uuid4().hex[:5])
        for text in block_kit.objects(view):
            if text.get("type") == "plain_text":
                text.setdefault("emoji", True)
        view_id = view_id or "V0%07d" % next(self._numbers)
        shown = self.views.setdefault(view_id, {})
        shown.clear()
        shown.update({"private_metadata": "", "callback_id": "", **view}, id=view_id, team_id=TEAM,
                     hash=uuid.uuid4().hex)
        return shown

    def api_views_open(self, a):
        reply = self._replies.get(a["trigger_id"])
        if not reply or reply.opened:
            raise ApiError("exchanged_trigger_id" if reply else "invalid_trigger_id")
        if time.monotonic() - reply.began > self.trigger_seconds:
            raise ApiError("expired_trigger_id")
        reply.opened = self._show(a["view"], "modal")
        return dict(view=reply.opened)

    def api_views_update(self, a):
        if a["view_id"] not in self.views:
            raise ApiError("not_found")
        return dict(view=self._show(a["view"], "modal", a["view_id"]))

    def api_views_publish(self, a):
        if self.manifest and not self.manifest["features"]["app_home"].get("home_tab_enabled"):
            raise ApiError("not_enabled")
        if a["user_id"] not in self.users:
            raise ApiError("invalid_arguments")
        view = self._show(a["view"], "home")
        self.homes[a["user_id"]] = Home(view)
        return dict(view=view)

    async def _on_response(self, request):
        reply, message = self._replies[request.match_info["trigger"]], await request.json()
        reply.url_uses += 1
        if reply.url_uses > RESPONSES_PER_URL:
            return web.Response(status=404, text="used_url")
        try:
            self._check_blocks(message, "invalid_blocks")
        except ApiError as error:
            return web.Response(status=400, text=str(error))
        reply.responses.append(message)
        return web.json_response(dict(ok=True))

    def _acknowledge(self, reply, kind, payload):
        """Slack ignores the payload for Block Kit buttons, shortcuts and events."""
        with contextlib.suppress(ApiError):
            if payload and kind in ("slash_commands", "interactive_message"):
                self._check_blocks(payload, "invalid_blocks")
                reply.responses.append(payload)
            if payload and kind == "view_submission":
                self.problems += block_kit.response_violations(reply.form, payload)
            if payload and kind == "view_submission" and "view" in payload:
                reply.opened = self._show(payload["view"], "modal")
                reply.responses.append(payload["view"])
        reply.payload, reply.acknowledged = payload, True

    # --- people ---

    def _deliver(self, reply, payload, via):
        """via is a connection or a node's name. By default, the connections take turns."""
        kind = payload.get("type", "slash_commands")
        payload = dict(payload, token="deprecated", api_app_id=APP)
        if kind != "event_callback":
            self._replies[reply.trigger], payload["trigger_id"] = reply, reply.trigger
        if "channel" in payload or "channel_id" in payload:
            reply.channel = self.channels[payload.get("channel_id") or payload["channel"]["id"]]
            payload["response_url"] = "%s/respond/%s" % (self.url, reply.trigger)
        if self.post_signed:
            return self._deliver_by_http(reply, kind, payload)
        assert kind != "interactive_message", "Socket Mode does not deliver the buttons of legacy attachments"
        if not isinstance(via, types.SimpleNamespace):
            choice = wait("a connection", lambda: [c for c in self.connections if via in (None, c.node)])
            via = choice[len(self._envelopes) % len(choice)]
        envelope = dict(envelope_id=str(uuid.uuid4()), payload=payload,
                        type=dict(slash_commands=kind, event_callback="events_api").get(kind, "interactive"),
                        accepts_response_payload=kind in ("slash_commands", "view_submission"))
        self._envelopes[envelope["envelope_id"]], reply.node = (reply, kind), via.node
        self.send(via, envelope)
        wait("the acknowledgement of %s by %s" % (kind, via.node), lambda: reply.acknowledged)
        return reply

    def post(self, path, body, content_type="application/json"):
        """Sends a signed request, and returns the response's JSON or None."""
        now = str(int(time.time()))
        mac = hmac.new(SIGNING_SECRET.encode(), ("v0:%s:%s" % (now, body)).encode(), "sha256").hexdigest()
        status, text = self.post_signed(path, body, {
            "Content-Type": content_type, "X-Slack-Request-Timestamp": now, "X-Slack-Signature": "v0=" + mac})
        assert status == 200, "Slack shows an error for HTTP %d: %s" % (status, text)
        return json.loads(text) if text.strip() else None

    def _deliver_by_http(self, reply, kind, payload):
        text, form = json.dumps(payload, separators=",:").replace("/", "\\/"), "application/x-www-form-urlencoded"
        if kind == "event_callback":
            response = self.post("/chat/event", text)
        elif kind == "slash_commands":
            response = self.post("/chat/command/slack", urllib.parse.urlencode(payload), form)
        else:
            response = self.post("/chat/button", urllib.parse.urlencode(dict(payload=text)), form)
        self._acknowledge(reply, kind, response)
        return reply

    @staticmethod
    def _interaction(kind, user, message=None, **more):
        payload = dict(more, type=kind, team=dict(id=TEAM, domain="mock"),
                       user=dict(id=user, username=user.lower(), team_id=TEAM))
        if message:
            name = "directmessage" if message.channel.id[0] == "D" else message.channel.name
            payload.update(channel=dict(id=message.channel.id, name=name))
        if message and not hasattr(message, "ephemeral"):
            payload.update(message=message.as_json())
        return payload

    @staticmethod
    def mention(member):
        """Returns what stands for a mention in the text of command()."""
        return "<@%s|%s>" % (member, member.removeprefix("U0").lower())

    def command(self, user, text, where="#pages", via=None):
        channel = self.channel(where)
        return self._deliver(Reply(user), dict(
            team_id=TEAM, team_domain="mock", channel_id=channel.id, user_id=user, user_name=user.lower(),
            command="/watchfire",
            channel_name="directmessage" if channel.id[0] == "D" else channel.name, text=text), via)

    def _act(self, user, where, element, via, **state):
        block = next(o for o in block_kit.objects(where.fields) if element in o.get("elements", [o.get("accessory")]))
        action = dict({key: value for key, value in element.items() if key not in ("options", "confirm")}, **state,
                      block_id=block.get("block_id", "auto"), action_ts="%.6f" % time.time())
        if hasattr(where, "channel"):
            container = dict(type="message", message_ts=where.ts, channel_id=where.channel.id,
                             is_ephemeral=hasattr(where, "ephemeral"))
            payload = self._interaction("block_actions", user, where, actions=[action], container=container)
        else:
            view = getattr(where, "view", where.fields)
            payload = self._interaction("block_actions", user, actions=[action], view=view,
                                        container=dict(type="view", view_id=view["id"]))
        return self._deliver(Reply(user), payload, via)

    def press(self, user, where, label, via=None):
        """where is a message, a Home tab, or an item of that."""
        buttons = block_kit.buttons(where.fields)
        assert label in buttons, "no button %s among %s of %s" % (label, list(buttons), where)
        if isinstance(buttons[label]["text"], str):
            return self._deliver(Reply(user), self._interaction("interactive_message", user, where,
                                                                actions=[buttons[label]]), via)
        return self._act(user, where, buttons[label], via)

    def choose(self, user, where, placeholder, option, via=None):
        menus = [o for o in block_kit.objects(where.fields) if o.get("placeholder", {}).get("text") == placeholder]
        assert menus, "no menu %s in %s" % (placeholder, where)
        return self._act(user, where, menus[0], via, selected_option=block_kit.option(menus[0], option))

    def shortcut(self, user, callback_id, message=None, via=None):
        wanted = dict(callback_id=callback_id, type="message" if message else "global")
        assert not self.manifest or any(wanted.items() <= s.items() for s in self.manifest["features"]["shortcuts"]), \
            "the manifest lacks the shortcut %s" % wanted
        more = dict(message_ts=message.ts) if message else {}
        return self._deliver(Reply(user), self._interaction(
            "message_action" if message else "shortcut", user, message, callback_id=callback_id,
            action_ts="%.6f" % time.time(), **more), via)

    def submit(self, user, view, entries, via=None):
        """entries are keyed by label or block_id. Options are given by their text or value."""
        reply = Reply(user)
        reply.form = dict(view, state=dict(values=block_kit.fill(view, entries)))
        return self._deliver(reply, self._interaction("view_submission", user, view=reply.form, response_urls=[]), via)

    def open_tab(self, user, tab, via=None):
        subscribed = not self.manifest or "app_home_opened" in self.manifest["settings"].get(
            "event_subscriptions", {}).get("bot_events", [])
        assert subscribed, "the manifest lacks the event app_home_opened"
        event = dict(type="app_home_opened", user=user, channel=self.channel(user).id, tab=tab,
                     event_ts="%.6f" % time.time())
        if tab == "home" and user in self.homes:
            event["view"] = self.homes[user].fields
        self._deliver(Reply(user), dict(type="event_callback", team_id=TEAM, event=event, event_time=int(time.time()),
                                        event_id="Ev" + uuid.uuid4().hex[:10]), via)

    def home(self, user, after=None):
        """Returns the Home tab that the app publishes when the person opens it, or after that function has run."""
        before = self.homes.get(user)
        after() if after else self.open_tab(user, "home")
        return wait("a new Home tab for " + user, lambda: self.homes.get(user) is not before and self.homes[user])
