# SPDX-License-Identifier: Apache-2.0
"""Mocks of Teams, Telegram, Discord, Google Chat, Matrix and Telnyx, and a receiver for Apprise, on one loopback port.
They share messages and faults with a providers.World. system.vendor_mocks checks them with client libraries.

Sources: Teams Workflows with Adaptive Cards, Telegram's Bot API, Discord's and Google Chat's webhooks, Matrix's
client-server API, and Telnyx's API v2 with its page on concurrent call limits. vendor_limits.py has the rates."""
import base64
import http.server
import itertools
import json
import re
import threading
import time
import urllib.parse
import xml.etree.ElementTree

from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from .providers import SECRET
from .vendor_limits import Refusal, require

BOT_TOKEN = "4711:" + SECRET
UNAUTHORIZED = dict(
    teams={"error": {"code": "AuthorizationFailed", "message": "The credentials are not valid."}},
    telegram={"ok": False, "error_code": 401, "description": "Unauthorized"},
    discord={"code": 50027, "message": "Invalid Webhook Token"},
    google_chat={"error": {"code": 401, "status": "UNAUTHENTICATED", "message": "Invalid token"}},
    matrix={"errcode": "M_UNKNOWN_TOKEN", "error": "Unknown access token"},
    telnyx={"errors": [{"code": "10009", "title": "Authentication failed"}]}, apprise={})
RATE_LIMITED = dict(
    teams=(429, {"error": {"code": "WorkflowRequestsThrottled", "message": "Too many requests"}}),
    telegram=(429, {"ok": False, "error_code": 429, "description": "Too Many Requests",
                    "parameters": {"retry_after": 1}}),
    discord=(429, {"message": "You are being rate limited.", "retry_after": 0.3, "global": False}),
    google_chat=(429, {"error": {"code": 429, "status": "RESOURCE_EXHAUSTED", "message": "Quota exceeded"}}),
    matrix=(429, {"errcode": "M_LIMIT_EXCEEDED", "error": "Too many requests", "retry_after_ms": 300}),
    telnyx=(429, {"errors": [{"code": "10011", "title": "Too many requests"}]}))

NO_FREE_LINE = 403, {"errors": [{"code": "10010", "title": "Forbidden", "detail": "User channel limit exceeded D1"}]}


class _Handler(http.server.BaseHTTPRequestHandler):
    def log_message(self, *args):
        pass

    def do_POST(self):
        self.mock, self.fault = self.server, None
        body = self.rfile.read(int(self.headers["Content-Length"] or 0)).decode()
        url = urllib.parse.urlsplit(self.path)
        _, self.vendor, path = urllib.parse.unquote(url.path).split("/", 2)
        self.route, self.query = self.command + " " + path, dict(urllib.parse.parse_qsl(url.query))
        is_json = body and "json" in self.headers.get("Content-Type", "")
        self.fields = json.loads(body) if is_json else dict(urllib.parse.parse_qsl(body))
        try:
            require(SECRET in self.path or self.headers["Authorization"] == "Bearer " + SECRET, 401,
                    UNAUTHORIZED[self.vendor])
            answer = getattr(self, self.vendor)(self.fields)
        except Refusal as refusal:
            answer = refusal.response
        status, body = self.fault if isinstance(self.fault, tuple) else answer
        body = (body if isinstance(body, str) else json.dumps(body)).encode()
        head = b"HTTP/1.1 %d X\r\nContent-Type: application/json\r\nConnection: close\r\nVia: 1.1 mock\r\n" % status
        try:
            self.wfile.write(head + b"Content-Length: %d\r\n\r\n%s" % (len(body), body))
        except OSError:
            pass  # the node was killed

    do_GET = do_PUT = do_PATCH = do_POST

    def enforce_rate(self, to):
        limit = "telegram_group" if self.vendor == "telegram" and to.startswith("-") else self.vendor
        if seconds := self.mock.world.limits.wait(limit, "account" if limit == "matrix" else to):
            status, body = RATE_LIMITED[self.vendor]
            delays = dict(retry_after=seconds, retry_after_ms=1000 * seconds, parameters=dict(retry_after=seconds))
            raise Refusal(status, {name: delays.get(name, value) for name, value in body.items()})

    def keep(self, to, text, edits=None):
        """Records a message, and returns its number."""
        world = self.mock.world
        self.fault = world.faults[to].pop(0) if world.faults.get(to) else None
        if not self.fault:
            self.enforce_rate(to)
        number = next(self.mock.numbers)
        fields = dict(self.fields, number=number, edits=edits and int(edits))
        self.mock.messages[number] = world.by_id[world.keep(self.vendor, to, text, fields, None, self.fault)]
        return number

    def teams(self, f):
        attachment, = f["attachments"]
        assert (f["type"], attachment["contentType"]) == ("message", "application/vnd.microsoft.card.adaptive")
        assert int(self.headers["Content-Length"]) < 28000 and self.query["sig"] == SECRET
        heading, *rest = attachment["content"]["body"]
        lines = [block.get("text") or "".join(run["text"] for run in block["inlines"])
                 for block in heading["items"] + rest]
        self.keep(re.fullmatch("POST workflows/(.*)/triggers/manual/paths/invoke", self.route)[1], "\n".join(lines))
        return 202, ""

    def discord(self, f):
        hook, edits = re.fullmatch(r"\w+ webhooks/([^/]+)/[^/]+(?:/messages/(\d+))?", self.route).groups()
        assert (self.command == "PATCH") == bool(edits)
        if self.command == "GET":
            return 200, {"id": hook, "type": 1, "token": SECRET}
        if len(f["content"]) > 2000:
            return 400, {"code": 50035, "message": "Invalid Form Body"}
        number = self.keep(hook, f["content"], edits)
        if not edits and self.query.get("wait") not in ("true", "1"):
            return 204, ""
        return 200, dict(id=str(edits or number), channel_id="1", content=f["content"], type=0, attachments=[],
                         embeds=[], edited_timestamp=None, pinned=False, mention_everyone=False, tts=False)

    def google_chat(self, f):
        space = re.fullmatch("POST v1/spaces/(.*)/messages", self.route)[1]
        assert self.query["token"] == SECRET and ("thread" in f) == ("messageReplyOption" in self.query)
        return 200, {"name": "spaces/%s/messages/%d" % (space, self.keep(space, f["text"]))}

    def matrix(self, f):
        if self.route == "GET _matrix/client/v3/account/whoami":
            return 200, {"user_id": "@pager:example.org"}
        room = re.fullmatch("PUT _matrix/client/(?:v3|r0)/rooms/(.*)/send/m.room.message/.+", self.route)[1]
        edits = f["m.relates_to"]["event_id"][1:] if "m.new_content" in f else None
        number = self.mock.transactions.get(self.route) or self.keep(room, f["body"], edits)
        if not self.fault:
            self.mock.transactions[self.route] = number
        return 200, {"event_id": "$%d" % number}

    def telegram(self, f):
        method, result = self.route.removeprefix("POST bot%s/" % BOT_TOKEN), True
        if method == "getUpdates":
            return self.mock.get_updates(f)
        if method == "getMe":
            result = {"id": 4711, "is_bot": True, "first_name": "Pager", "username": "pager_bot"}
        elif method == "answerCallbackQuery":
            assert len(f["text"]) <= 200
            self.mock.toasts.setdefault(f["callback_query_id"], f["text"])
        else:
            assert method == ("editMessageText" if "message_id" in f else "sendMessage") and len(f["text"]) <= 4096
            assert all(len(data.encode()) <= 64 for data in buttons(f).values())
            number = self.keep(str(f["chat_id"]), f["text"], f.get("message_id"))
            result = {"message_id": f.get("message_id", number), "date": 1, "chat": {"id": int(f["chat_id"])}}
        return 200, {"ok": True, "result": result}

    def telnyx(self, f):
        if self.route == "GET v2/balance":
            return 200, {"data": {"record_type": "balance", "available_credit": self.mock.credit}}
        if self.route == "POST v2/messages":
            assert f["from"].startswith("+") or f["messaging_profile_id"]
            return 200, {"data": {"id": str(self.keep(f["to"], f["text"])), "to": [{"status": "queued"}], "errors": [],
                                  "sent_at": None, "completed_at": None, "cost": None}}
        if self.route == "POST v2/texml/Accounts/acme/Calls":
            assert f["ApplicationSid"] == "77" and f["From"]
            with self.mock.changed:
                require(self.mock.calls_in_progress() < self.mock.lines, *NO_FREE_LINE)
                number = self.keep(f["To"], xml.etree.ElementTree.fromstring(f["Texml"]).findtext(".//Say"))
            return 200, {"call_sid": "v3:%d" % number, "from": f["From"], "to": f["To"], "status": "queued"}
        number = re.fullmatch(r"\w+ v2/(?:messages/|texml/Accounts/acme/Calls/v3:)(\d+)", self.route)[1]
        m = self.mock.messages[int(number)]
        m.stopped |= f.get("Status") == "completed"
        if "Texml" in m.fields:
            return 200, {"status": m.status or "completed", "answered_by": None}
        return 200, {"data": {"to": [{"status": m.status or "delivered"}]}}

    def apprise(self, f):
        self.keep(self.route.split("/")[-1], f["message"])
        return 200, {}


def buttons(fields):
    """The callback data of a Telegram message, by label."""
    return {b["text"]: b["callback_data"]
            for row in fields.get("reply_markup", {}).get("inline_keyboard", []) for b in row}


class Vendors(http.server.ThreadingHTTPServer):
    request_queue_size = 128

    def __init__(self, world, host="127.0.0.1"):
        super().__init__((host, 0), _Handler)
        self.url = "http://%s:%d/" % self.server_address
        self.world, self.numbers, self.messages, self.transactions = world, itertools.count(1), {}, {}
        self.updates, self.toasts, self.poller, self.changed = [], {}, None, threading.Condition()
        self.bot_has_webhook = False
        self.lines = 2  # of a new Telnyx account
        self.credit, self.key = "10.00", Ed25519PrivateKey.generate()
        raw = self.key.public_key().public_bytes(serialization.Encoding.Raw, serialization.PublicFormat.Raw)
        self.public_key = base64.b64encode(raw).decode()
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def provider(self, channel, name):
        """(a Provider as JSON, its secret). A webhook's messages are recorded under the provider's name."""
        url = self.url + channel
        telnyx = dict(vendor="VENDOR_TELNYX", url=self.url + "telnyx", sender="+15550000001")
        fields, secret = dict(
            teams=({}, f"{url}/workflows/{name}/triggers/manual/paths/invoke?api-version=1&sig={SECRET}"),
            discord=({}, f"{url}/webhooks/{name}/{SECRET}"),
            google_chat=({}, f"{url}/v1/spaces/{name}/messages?key=k&token={SECRET}"),
            telegram=(dict(url=url), BOT_TOKEN), matrix=(dict(url=url), SECRET),
            sms=(telnyx, f"{SECRET} {self.public_key}"),
            voice=(dict(telnyx, account="acme", applicationId="77"), f"{SECRET} {self.public_key}"),
            exec=(dict(program="notify-apprise"),
                  self.url.replace("http", "json") + "apprise/%s/{address}" % SECRET))[channel]
        return dict(fields, name=name, channel="CHANNEL_" + channel.upper()), secret

    def calls_in_progress(self):
        return sum(m.status in ("ringing", "in-progress") and not m.stopped for m in list(self.messages.values()))

    def telnyx_headers(self, body, age=0):
        stamp = str(int(time.time()) - age)
        signature = base64.b64encode(self.key.sign(f"{stamp}|{body}".encode())).decode()
        return {"telnyx-timestamp": stamp, "telnyx-signature-ed25519": signature}

    def get_updates(self, f):
        """An offset confirms the updates below it, and a new poll ends the previous one."""
        if self.bot_has_webhook:
            return 409, {"ok": False, "error_code": 409,
                         "description": "Conflict: can't use getUpdates method while webhook is active"}
        with self.changed:
            self.updates = [u for u in self.updates if u["update_id"] >= f.get("offset", 0)]
            self.poller = f
            self.changed.notify_all()
            self.changed.wait_for(lambda: self.updates or self.poller is not f, f.get("timeout", 0))
            if self.poller is not f:
                return 409, {"ok": False, "error_code": 409,
                             "description": "Conflict: terminated by other getUpdates request"}
            return 200, {"ok": True, "result": self.updates[:f.get("limit", 100)]}

    def add_update(self, **update):
        with self.changed:
            self.updates.append(dict(update_id=next(self.numbers), **update))
            self.changed.notify_all()

    def write_to_bot(self, chat, text):
        self.add_update(message=dict(message_id=1, date=1, chat=dict(id=int(chat)), text=text))

    def press(self, user, data):
        """Returns the key under which the bot's answer appears in toasts."""
        query = str(next(self.numbers))
        self.add_update(callback_query={"id": query, "from": {"id": int(user)}, "chat_instance": "1", "data": data})
        return query
