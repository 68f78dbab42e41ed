# SPDX-License-Identifier: Apache-2.0
"""A tenant of Microsoft Teams with one bot: its teams, channels and people, and the connector API that the bot calls.

It follows learn.microsoft.com/microsoftteams/platform/bots, and system.teams_mock checks it with Microsoft's own
client. teams_identity.py has the tokens, and teams_interactions.py what people do. One address serves everything."""
import collections
import itertools
import json
import re
import secrets
import time
import types
import uuid

from aiohttp import web

from . import adaptive_cards
from .proxied_mock import ProxiedMock, wait
from .teams_identity import CLIENT, TENANT, Identity
from .teams_interactions import BOT, Interactions
from .teams_limits import WindowLimits

MESSAGE_BYTES = 100_000  # in UTF-16
ROUTES = [("POST", "conversations", "create"),
          ("POST", "conversations/([^/]+)/activities(?:/([^/]+))?", "send"),
          ("PUT", "conversations/([^/]+)/activities/([^/]+)", "update"),
          ("GET", "conversations/([^/]+)/paged[mM]embers", "members"),
          ("GET", "conversations/([^/]+)/members/([^/]+)", "member"),
          ("GET", "teams/([^/]+)", "team"),
          ("GET", "teams/([^/]+)/conversations", "channels")]
Call = collections.namedtuple("Call", "operation target node status time")


class ApiError(Exception):
    def __init__(self, status, code, headers=None):
        super().__init__(code)
        self.status, self.headers, self.body = status, headers, dict(error=dict(code=code, message=code))
        if code == "MessageWritesBlocked":
            self.body = dict(errorCode=209, message=json.dumps(dict(subCode=code, details="Thread is blocked.")))


class Message:
    """fields has the activity, as the last edit has left it. thread is the ID of the post that it replies to, or None.
    node has sent it."""

    def __init__(self, conversation, message_id, thread, fields, node=None):
        self.conversation, self.id, self.thread, self.fields, self.node = conversation, message_id, thread, fields, node
        self.edits = 0

    @property
    def card(self):
        return next((attachment["content"] for attachment in self.fields.get("attachments", [])), {})

    @property
    def content(self):
        return "\n".join(filter(None, [self.fields.get("text"), adaptive_cards.text_of(self.card)]))

    @property
    def buttons(self):
        return adaptive_cards.actions(self.card, "Execute")

    @property
    def links(self):
        return {title: action["url"] for title, action in adaptive_cards.actions(self.card, "OpenUrl").items()}

    @property
    def address(self):
        """The ID of the conversation in which people answer it. In a channel, that is its thread."""
        return self.conversation.id + (";messageid=" + (self.thread or self.id) if self.conversation.team else "")

    def __repr__(self):
        return "<%s in %s: %r>" % (self.id, self.conversation.name, self.content)


class Teams(Identity, Interactions, ProxiedMock):
    """problems lists the rules of Teams that the bot has broken, calls its requests to the connector API, and shown
    every card that it has sent. The tenant begins with the team "Acme" and its channel "pages", without the app."""

    def __init__(self, tls=None, next_proxy=None):
        Identity.__init__(self)
        Interactions.__init__(self)
        self.people, self.conversations, self.problems, self.calls, self.shown = {}, {}, [], [], []
        self.limits, self.disabled_by_admin, self.page_size = WindowLimits(), False, 500
        self._faults, self._numbers = collections.defaultdict(list), itertools.count(int(time.time()) * 1000)
        self.serve([*self._identity_routes(), web.route("*", "/{path:.*}", self._on_call)], tls, next_proxy)
        self.service_url = "%s/emea/%s/" % (self.url, TENANT)
        self.team = self.add_team("Acme")
        self.add_channel("pages")

    # --- the tenant ---

    def _add_conversation(self, conversation_id, name, **fields):
        fields = dict(team=None, person=None, private=False, blocked=False, messages=[]) | fields
        self.conversations[conversation_id] = types.SimpleNamespace(id=conversation_id, name=name, **fields)
        return self.conversations[conversation_id]

    def add_team(self, name):
        """A team has the ID of its channel General."""
        team = types.SimpleNamespace(name=name, group=str(uuid.uuid4()), members=[], installed=False)
        team.id = self.add_channel("General", team).id
        return team

    def add_channel(self, name, team=None, private=False):
        return self._add_conversation("19:%s@thread.tacv2" % secrets.token_hex(16), name, team=team or self.team,
                                      private=private)

    def add_user(self, name, email=None, guest=False, tenant=TENANT, teams=None):
        """Returns the member's ID. By default, the person joins the first team. The bot is not told."""
        member, email = "29:1" + secrets.token_urlsafe(64), email or name.lower() + "@example.org"
        self.people[member] = types.SimpleNamespace(installed=False, account=dict(
            id=member, name=name, aadObjectId=str(uuid.uuid4()), givenName=name, surname="", email=email,
            userPrincipalName=email.replace("@", "_") + "#EXT#@acme.example.org" if guest else email,
            tenantId=tenant, userRole="guest" if guest else "user"))
        self._add_conversation("a:1" + secrets.token_urlsafe(96), member, person=member)
        for team in [self.team] if teams is None else teams:
            team.members.append(member)
        return member

    def channel(self, where):
        """where is "#name", a conversation's or a thread's ID, or a member's ID for the personal chat."""
        name = where.lstrip("#").partition(";")[0]
        return next(c for c in list(self.conversations.values()) if name in (c.id, c.name))

    def messages(self, where):
        return [m for m in list(self.channel(where).messages) if ";" not in where or m.address == where]

    def message(self, where, pattern="", button=None, seconds=60):
        """Waits for a message whose text matches, and returns the newest."""
        return wait(lambda: "%r with the button %s among %s" % (pattern, button, self.messages(where)), lambda: [
            m for m in self.messages(where) if re.search(pattern, m.content) and (not button or button in m.buttons)],
            seconds)[-1]

    def _post(self, conversation, thread, fields, node=None):
        conversation.messages.append(Message(conversation, str(next(self._numbers)), thread, fields, node))
        return conversation.messages[-1]

    # --- the connector API ---

    def fail(self, operation, status, code="ServiceError", times=1, headers=None, where=None):
        """The next calls of an operation of ROUTES get that error; with `where`, only those for that conversation.
        times=0 ends the failures."""
        self._faults[operation, where and self.channel(where).id] = [ApiError(status, code, headers)] * times

    async def _on_call(self, request):
        path = re.sub("^/(teams|emea/%s)/v3/" % TENANT, "", request.path)
        routes = [(name, found.groups()) for method, pattern, name in ROUTES
                  if method == request.method and (found := re.fullmatch(pattern, path))]
        if not routes:
            self.problems.append("the mock has no %s %s" % (request.method, request.path))
            raise web.HTTPNotFound()
        (operation, ids), node, text = routes[0], self._node_of(request), await request.text()
        target = ids[0] if ids else None
        try:
            self._admit(request, operation, target)
            body = json.loads(text) if request.method != "GET" else None
            call = types.SimpleNamespace(body=body, query=request.query, node=node)
            response = web.json_response(getattr(self, "_api_" + operation)(call, *ids),
                                         status=201 if request.method == "POST" else 200)
        except ApiError as error:
            response = web.json_response(error.body, status=error.status, headers=error.headers)
        except (KeyError, TypeError, ValueError) as error:
            self.problems.append("%s is malformed (%r): %s" % (operation, error, text))
            response = web.json_response(ApiError(400, "BadArgument").body, status=400)
        self.calls.append(Call(operation, target, node, response.status, time.monotonic()))
        return response

    def _admit(self, request, operation, target):
        if not self._is_authorized(request):
            raise ApiError(401, "Unauthorized")
        self._require(request.method == "GET" or request.content_type == "application/json", "a body is not JSON")
        if self.disabled_by_admin:
            raise ApiError(403, "BotDisabledByAdmin")
        if faults := self._faults[operation, target] or self._faults[operation, None]:
            raise faults.pop()

    def _require(self, condition, problem, status=400, code="BadArgument"):
        if not condition:
            self.problems.append(problem)
            raise ApiError(status, code)

    def _count(self, kind, conversation):
        if seconds := self.limits.wait(kind, conversation.id):
            raise ApiError(429, "Throttled", {"Retry-After": str(seconds)})

    def _may_message(self, member):
        return self.people[member].installed or any(
            c.team.installed and member in c.team.members for c in list(self.conversations.values()) if c.team)

    def _joined(self, address, kind):
        """Returns the conversation and the thread's ID or None, and counts the request."""
        conversation_id, _, thread = address.partition(";messageid=")
        conversation = self.conversations.get(conversation_id)
        if not conversation or thread and not any(m.id == thread and not m.thread for m in conversation.messages):
            raise ApiError(404, "ConversationNotFound")
        if conversation.private or not (conversation.team.installed if conversation.team
                                        else self._may_message(conversation.person)):
            raise ApiError(403, "BotNotInConversationRoster")
        if conversation.blocked and kind == "send":
            raise ApiError(403, "ConversationBlockedByUser" if conversation.team else "MessageWritesBlocked")
        self._count(kind, conversation)
        return conversation, thread or None

    def _check_card(self, card):
        self.shown.append(card)
        found = list(adaptive_cards.violations(card))
        self._require(not found, "; ".join(found))

    def _check_activity(self, activity):
        attachments = activity.get("attachments", [])
        self._require(activity["type"] == "message" and (activity.get("text") or attachments), "a message is empty")
        self._require(len(json.dumps(activity, ensure_ascii=False).encode("utf-16")) <= MESSAGE_BYTES,
                      "a message is too large", 413, "MessageSizeTooBig")
        self._require(len(attachments) + bool(activity.get("text")) == 1,
                      "Teams splits a message with text and a card, or with several cards, and cannot edit it")
        for attachment in attachments:
            self._require(attachment["contentType"] == adaptive_cards.CONTENT_TYPE, "an attachment is no card")
            self._check_card(attachment["content"])
        return activity

    def _api_create(self, call):
        body, data = call.body, call.body.get("channelData", {})
        self._require(data.get("tenant", {}).get("id", body.get("tenantId")) == TENANT, "create names no tenant")
        self._require(body.get("bot", {}).get("id", BOT) in (BOT, CLIENT), "create names another bot")
        if "channel" in data:
            channel, _ = self._joined(data["channel"]["id"], "send")
            message = self._post(channel, None, self._check_activity(body["activity"]), call.node)
            return dict(id=message.address, activityId=message.id)
        self._require(len(body["members"]) == 1 and not body.get("isGroup"), "a bot cannot create a group chat")
        wanted = body["members"][0]["id"]
        member = next((m for m, person in self.people.items() if wanted in (m, person.account["aadObjectId"])), None)
        if not member:  # such as an email address
            raise ApiError(400, "BadArgument")
        if not (self._may_message(member) if wanted == member else self.people[member].installed):
            raise ApiError(403, "ForbiddenOperationException")
        self._count("create", self.channel(member))
        return dict(id=self.channel(member).id)

    def _api_send(self, call, address, reply_to):
        """Only the conversation's ID selects a thread."""
        conversation, thread = self._joined(address, "send")
        return dict(id=self._post(conversation, thread, self._check_activity(call.body), call.node).id)

    def _api_update(self, call, address, message_id):
        conversation, thread = self._joined(address, "send")
        message = next((m for m in conversation.messages if m.id == message_id), None)
        if not message or (thread or message_id) != (message.thread or message_id):
            raise ApiError(404, "ActivityNotFoundInConversation")
        self._require(message.fields.get("from", {}).get("id", BOT) == BOT, "the bot edits a person's message",
                      403, "NotEnoughPermissions")
        message.fields = self._check_activity(call.body)
        message.edits += 1
        return dict(id=message.id)

    def _roster(self, address):
        conversation, _ = self._joined(address, "read")
        return [self.people[m].account for m in (conversation.team.members if conversation.team
                                                 else [conversation.person])]

    def _api_members(self, call, address):
        """A page may be shorter than the bot has asked for."""
        size = min(max(int(call.query.get("pageSize", 200)), 50), self.page_size)
        token, roster = call.query.get("continuationToken", "at+0/="), self._roster(address)
        self._require(re.fullmatch(r"at\+\d+/=", token), "the continuation token has changed: " + token)
        end = int(token[3:-2]) + size
        more = dict(continuationToken="at+%d/=" % end) if end < len(roster) else {}
        return dict(more, members=roster[end - size:end])

    def _api_member(self, call, address, wanted):
        for account in self._roster(address):
            if wanted in (account["id"], account["aadObjectId"]):
                return account
        raise ApiError(404, "MemberNotFoundInConversation")

    def _team(self, team_id):
        team = self._joined(team_id, "read")[0].team
        self._require(team and team.id == team_id, "%s is no team's ID" % team_id)
        return team

    def _api_team(self, call, team_id):
        team = self._team(team_id)
        return dict(id=team.id, name=team.name, aadGroupId=team.group)

    def _api_channels(self, call, team_id):
        """General has no name, because each client translates it."""
        team = self._team(team_id)
        return dict(conversations=[dict(id=c.id, name=None if c.id == team.id else c.name)
                                   for c in self.conversations.values() if c.team is team and not c.private])
