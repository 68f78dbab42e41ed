# SPDX-License-Identifier: Apache-2.0
"""A Slack workspace with one app: the Web API, Socket Mode, response URLs, and people who type and press.

It follows docs.slack.dev, and system.slack_mock checks it with Slack's own client. Nodes reach it through its proxy,
which knows who connects and can drop their traffic. slack_interactions.py has the views, and what people do."""
import itertools
import json
import re
import time
import types
import uuid

from aiohttp import WSMsgType, web

from . import block_kit
from .proxied_mock import ProxiedMock, wait as _wait
from .slack_interactions import APP, SIGNING_SECRET, TEAM, ApiError, Interactions  # noqa: F401
from .slack_limits import MethodLimits, RateLimited
from .slack_members import Members

BOT_TOKEN, APP_TOKEN, BOT = "xoxb-mock-bot", "xapp-1-mock-app", "U0BOT"
MOST_CONNECTIONS, EDIT_MAX = 10, 4000
SCOPES = {"chat.postMessage": "chat:write", "chat.update": "chat:write", "chat.postEphemeral": "chat:write",
          "conversations.join": "channels:join", "pins.add": "pins:write",
          "usergroups.users.update": "usergroups:write"}


class Message:
    """fields has the arguments of the post, as later edits have changed them."""

    def __init__(self, channel, ts, user, fields):
        self.channel, self.ts, self.user, self.fields, self.thread = channel, ts, user, fields, fields.get("thread_ts")

    @property
    def content(self):
        return block_kit.text_of(self.fields)

    @property
    def buttons(self):
        return block_kit.buttons(self.fields)

    def as_json(self):
        shown = {key: value for key, value in self.fields.items()
                 if key in ("text", "blocks", "attachments", "thread_ts")}
        return dict(shown, type="message", user=self.user, ts=self.ts)

    def __repr__(self):
        return "<%s in %s: %r>" % (self.ts, self.channel.name, self.content)


class Slack(Interactions, Members, ProxiedMock):
    """post_signed(path, body, headers) -> (status, text) replaces Socket Mode if it is set. problems lists the rules of
    Slack that the app has broken."""

    def __init__(self, tls=None, next_proxy=None):
        super().__init__()
        self.channels, self.users, self.groups = {}, {BOT}, {}
        self.people, self.withheld_scopes = {}, set()
        self.calls, self.problems, self.connections = [], [], []
        self.manifest = self.post_signed = None
        self.limits, self.only_admins_edit_groups = MethodLimits(self.problems), False
        self._faults, self._tickets = {}, set()
        self._numbers = itertools.count(1)
        self.serve([web.post("/api/{method}", self._on_call), web.post("/respond/{trigger}", self._on_response),
                    web.get("/link/", self._on_socket)], tls, next_proxy)
        self.add_channel("pages")

    # --- the workspace ---

    def add_channel(self, name, private=False, members=(BOT,), prefix="C"):
        channel = types.SimpleNamespace(id="%s0%07d" % (prefix, next(self._numbers)), name=name, private=private,
                                        topic="", only_admins_post=False, threads=True,
                                        archived=False, members=set(members), messages=[], pins=[])
        self.channels[channel.id] = channel
        return channel

    def add_user(self, member, email=None, **fields):
        self.describe(member, TEAM, email, **fields)
        self.users.add(member)
        self.add_channel(member, private=True, members=(BOT, member), prefix="D")
        return member

    def _find(self, where):
        return next((c for c in list(self.channels.values()) if where.lstrip("#") in (c.id, c.name)), None)

    def channel(self, where):
        """Waits for a channel with that name or ID. A member's ID stands for the direct messages."""
        return _wait(lambda: "the channel %s among %s" % (where, [c.name for c in self.channels.values()]),
                     lambda: self._find(where))

    def message(self, where, pattern="", button=None, seconds=60):
        """Waits for a message whose text matches, and returns the newest."""
        messages = self.channel(where).messages
        return _wait(lambda: "%r with the button %s among %s" % (pattern, button, messages), lambda: [
            m for m in messages if re.search(pattern, m.content) and (not button or button in m.buttons)], seconds)[-1]

    def say(self, user, where, text):
        return self._post(self.channel(where), user, dict(text=text))

    def _post(self, channel, user, fields):
        message = Message(channel, "%d.%06d" % (time.time(), next(self._numbers)), user, fields)
        channel.messages.append(message)
        return message

    # --- the Web API ---

    def fail(self, method, error, times=1, retry_after=1):
        """The next calls of the method get that error code. times=0 ends the failures."""
        self._faults[method] = [(error, retry_after)] * times

    async def _on_call(self, request):
        method = request.match_info["method"]
        if request.content_type == "application/json":
            arguments = await request.json()
        else:
            arguments = {key: json.loads(value)
                         if key in ("blocks", "attachments", "view", "is_private", "force") else value
                         for key, value in (await request.post()).items()}
        self.calls.append((method, arguments))
        try:
            handler = getattr(self, "api_" + method.replace(".", "_"), None)
            self._admit(method, handler, request.headers.get("Authorization", "").removeprefix("Bearer "))
            return web.json_response(dict(handler(arguments), ok=True))
        except KeyError as missing:
            self.problems.append("%s lacks %s" % (method, missing))
            return web.json_response(dict(ok=False, error="invalid_arguments"))
        except RateLimited as limit:
            return web.json_response(dict(ok=False, error="ratelimited"), status=429,
                                     headers={"Retry-After": str(limit.seconds)})
        except ApiError as error:
            return web.json_response(dict(ok=False, error=str(error)))

    def _admit(self, method, handler, token):
        if not handler:
            self.problems.append("the mock has no method " + method)
            raise ApiError("unknown_method")
        if token not in (BOT_TOKEN, APP_TOKEN):
            raise ApiError("invalid_auth" if token else "not_authed")
        if (token == APP_TOKEN) != (method == "apps.connections.open"):
            raise ApiError("not_allowed_token_type")
        self._admit_members(method)
        if method in SCOPES:
            self._need_scope(SCOPES[method])
        self.limits.admit(method)
        if self._faults.get(method):
            error, retry_after = self._faults[method].pop()
            if error == "ratelimited":
                self.limits.refuse(method, retry_after)
            raise ApiError(error)

    @staticmethod
    def refuse(error):
        raise ApiError(error)

    def _has_scope(self, scope):
        if scope in self.withheld_scopes:
            return False
        return not self.manifest or scope in self.manifest["oauth_config"]["scopes"]["bot"]

    def _need_scope(self, scope):
        if not self._has_scope(scope):
            if scope not in self.withheld_scopes:
                self.problems.append("the manifest lacks the scope " + scope)
            raise ApiError("missing_scope")

    def _check_blocks(self, value, error):
        self.shown.append(json.loads(json.dumps(value)))
        for part in [value] + value.get("attachments", []):
            found = list(block_kit.violations(part if part.get("type") in block_kit.VIEWS
                                              else dict(blocks=part.get("blocks", []))))
            self.problems += found
            if found:
                raise ApiError(error)

    def _joined(self, where, by_name=False, posting=False):
        channel = self._find(where) if by_name else self.channels.get(where)
        if not channel or (channel.private and BOT not in channel.members):
            raise ApiError("channel_not_found")
        if channel.archived:
            raise ApiError("is_archived")
        if BOT not in channel.members and not (posting and self._has_scope("chat:write.public")):
            raise ApiError("not_in_channel")
        return channel

    def _managed(self, where):
        channel = self._joined(where)
        self._need_scope("groups:write" if channel.private else "channels:manage")
        return channel

    def _message_at(self, where, ts):
        message = next((m for m in self._joined(where, posting=True).messages if m.ts == ts), None)
        if not message:
            raise ApiError("message_not_found")
        return message

    @staticmethod
    def _described(channel):
        return dict(channel=dict(id=channel.id, name=channel.name, is_channel=True, is_private=channel.private,
                                 creator=BOT))

    def api_auth_test(self, a):
        return dict(url="https://mock.example.org/", team="Mock", user="watchfire", team_id=TEAM, user_id=BOT)

    def api_chat_postMessage(self, a):
        self._check_blocks(a, "invalid_blocks")
        if not (a.get("text") or a.get("blocks") or a.get("attachments")):
            raise ApiError("no_text")
        channel = self._joined(a["channel"], by_name=True, posting=True)
        if channel.only_admins_post:
            raise ApiError("restricted_action")
        if "thread_ts" in a and not channel.threads:
            raise ApiError("restricted_action_non_threadable_channel")
        self.limits.admit_post(channel.id)
        message = self._post(channel, BOT, a)
        return dict(channel=message.channel.id, ts=message.ts, message=message.as_json())

    def api_chat_update(self, a):
        """Attachments stay unless they are replaced. New text without blocks removes the blocks. A direct message
        needs the ID of its channel, and not the member's."""
        self._check_blocks(a, "invalid_blocks")
        self.problems += ["chat.update has no argument " + name for name in ("mrkdwn", "thread_ts") if name in a]
        if a["channel"] in self.channels and self.channels[a["channel"]].archived:
            raise ApiError("is_inactive")
        message = self._message_at(a["channel"], a["ts"])
        if message.user != BOT:
            raise ApiError("cant_update_message")
        if len(a.get("text", "")) > EDIT_MAX:
            self.problems.append("chat.update has over %d characters" % EDIT_MAX)
            raise ApiError("msg_too_long")
        message.fields = {**{k: v for k, v in message.fields.items() if k != "blocks" or "text" not in a}, **a}
        return dict(channel=message.channel.id, ts=message.ts, text=a.get("text", ""))

    def api_chat_postEphemeral(self, a):
        self._check_blocks(a, "invalid_blocks")
        self._joined(a["channel"], by_name=True, posting=True)
        for reply in [r for r in self._replies.values() if r.user == a["user"]][-1:]:
            reply.responses.append(a)
        return dict(message_ts="%d.%06d" % (time.time(), next(self._numbers)))

    def api_chat_getPermalink(self, a):
        message = self._message_at(a["channel"], a["message_ts"])
        return dict(channel=a["channel"],
                    permalink="https://mock.example.org/archives/%s/p%s" % (a["channel"], message.ts.replace(".", "")))

    def api_conversations_create(self, a):
        name, private = a["name"], bool(a.get("is_private"))
        self._need_scope("groups:write" if private else "channels:manage")
        if not re.fullmatch(r"[a-z0-9_-]{1,80}", name):
            raise ApiError("invalid_name_maxlength" if len(name) > 80 else "invalid_name_specials")
        if self._find(name):
            raise ApiError("name_taken")
        return self._described(self.add_channel(name, private))

    def api_conversations_invite(self, a):
        """One user who cannot be invited fails the whole call, unless it has force."""
        channel = self._managed(a["channel"])
        errors = {user: "cant_invite_self" if user == BOT else "user_not_found" if user not in self.users else
                  "already_in_channel" if user in channel.members else None for user in a["users"].split(",")}
        if all(errors.values()) or (any(errors.values()) and not a.get("force")):
            raise ApiError(next(filter(None, errors.values())) if a["users"] else "no_user")
        channel.members |= {user for user, error in errors.items() if not error}
        return self._described(channel)

    def api_conversations_join(self, a):
        channel = self.channels.get(a["channel"])
        if not channel or channel.private:
            raise ApiError("channel_not_found")
        channel.members.add(BOT)
        return self._described(channel)

    def api_conversations_setTopic(self, a):
        channel = self._managed(a["channel"])
        if len(a["topic"]) > 250:
            raise ApiError("too_long")
        channel.topic = a["topic"]
        return self._described(channel)

    def api_conversations_archive(self, a):
        self._managed(a["channel"]).archived = True
        return {}

    def api_pins_add(self, a):
        message = self._message_at(self._joined(a["channel"]).id, a["timestamp"])
        if message in message.channel.pins:
            raise ApiError("already_pinned")
        message.channel.pins.append(message)
        return {}

    def api_usergroups_users_update(self, a):
        """A test creates the group in `groups`."""
        people = [self.people.get(member) for member in a["users"].split(",")]
        if self.only_admins_edit_groups:
            raise ApiError("permission_denied")
        if a["usergroup"] not in self.groups:
            raise ApiError("no_such_subteam")
        if not all(p and not (p["deleted"] or p["is_restricted"] or p["is_ultra_restricted"]) for p in people):
            raise ApiError("invalid_users" if a["users"] else "no_users_provided")
        self.groups[a["usergroup"]] = a["users"].split(",")
        return dict(usergroup=dict(id=a["usergroup"], users=self.groups[a["usergroup"]]))

    # --- Socket Mode ---

    def api_apps_connections_open(self, a):
        ticket = str(uuid.uuid4())
        self._tickets.add(ticket)
        return dict(url="%s/link/?ticket=%s&app_id=%s" % (self.url.replace("http", "ws", 1), ticket, APP))

    async def _on_socket(self, request):
        if request.query.get("ticket") not in self._tickets:
            raise web.HTTPUnauthorized()
        self._tickets.remove(request.query["ticket"])
        socket = web.WebSocketResponse(compress=False, timeout=1)
        connection = types.SimpleNamespace(socket=socket, node=self._node_of(request), transport=request.transport)
        await socket.prepare(request)
        if len(self.connections) >= MOST_CONNECTIONS:
            await socket.send_json(dict(type="disconnect", reason="too_many_websockets"))
            return socket
        await socket.send_json(dict(type="hello", num_connections=len(self.connections) + 1,
                                    connection_info=dict(app_id=APP),
                                    debug_info=dict(host="mock", build_number=1, approximate_connection_time=18060)))
        self.connections.append(connection)
        try:
            async for frame in socket:
                self._on_acknowledgement(json.loads(frame.data) if frame.type == WSMsgType.TEXT else {})
        finally:
            self.connections.remove(connection)
        return socket

    def _on_acknowledgement(self, message):
        reply, kind = self._envelopes.get(message.get("envelope_id"), (None, None))
        if not reply or reply.acknowledged:
            return self.problems.append("an acknowledgement of no open envelope: %s" % message)
        self._acknowledge(reply, kind, message.get("payload"))

    def connected(self):
        """Returns the name of the node of each open connection, sorted."""
        return sorted(connection.node for connection in list(self.connections))

    def send(self, connection, message):
        """Sends a JSON value, or any text."""
        self._run(connection.socket.send_str(message if isinstance(message, str) else json.dumps(message)))

    def disconnect(self, connection, reason):
        """Announces the end of a connection: "warning" comes ten seconds before, the other reasons at the end."""
        self.send(connection, dict(type="disconnect", reason=reason, debug_info=dict(host="mock")))
        if reason != "warning":
            self._run(connection.socket.close())

    def reset(self, connection):
        self._loop.call_soon_threadsafe(connection.transport.abort)
