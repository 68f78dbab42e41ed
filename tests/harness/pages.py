# SPDX-License-Identifier: Apache-2.0
"""A cluster's pager with one webhook, and the receiver of its pages: for benches and chaos."""
import http.client
import http.server
import json
import re
import ssl
import threading
import time
import uuid

PATIENCE_S = 90
RINGS = 4  # ntfy's lowest priority that sounds an alarm


class Receiver(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        page = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        page.update(at=time.monotonic(), peer=self.client_address[0])
        status = self.server.status(page)
        if status != 503:
            self.server.arrived.append(page)
        self.send_response(status)
        self.end_headers()

    def log_message(self, *args):
        pass


class Phones(http.server.ThreadingHTTPServer):
    """`arrived` has the webhook's bodies. status(page) gives its answer; with 503 the page is not taken."""
    request_queue_size = 128

    def __init__(self, host):
        super().__init__((host, 0), Receiver)
        self.arrived, self.status = [], lambda page: 204
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def handle_error(self, *args):
        """A node that was killed reads no answer."""


class Pager(Phones):
    def __init__(self, cluster, host="127.0.0.1"):
        super().__init__(host)
        self.cluster = cluster
        self.tls = ssl.create_default_context(cafile=cluster.ca)
        self.tls.load_cert_chain(*cluster.admin)
        self.call("ProviderService/CreateProvider", provider=dict(
            name="hook", channel="CHANNEL_WEBHOOK", url="http://%s:%d/" % self.server_address))

    def connect(self, node, seconds=5):
        return http.client.HTTPSConnection(node.admin, context=self.tls, timeout=seconds)

    def post(self, path, body, connection=None, bearer=None):
        """At one node after the other, until it is answered."""
        end, tries = time.monotonic() + PATIENCE_S, 0
        headers = {"Content-Type": "application/json"} | ({"Authorization": "Bearer " + bearer} if bearer else {})
        while True:
            connection = connection or self.connect(self.cluster.nodes[tries % len(self.cluster.nodes)])
            try:
                connection.request("POST", path, json.dumps(body).encode(), headers)
                answer = connection.getresponse()
                status, text = answer.status, answer.read()
            except (OSError, http.client.HTTPException) as error:
                connection.close()
                status, text = 503, error
            if status < 300:
                return json.loads(text) if text.startswith(b"{") else text
            if (status < 500 and status != 429) or time.monotonic() > end:
                raise OSError("%s: %s" % (path, text))
            connection, tries = None, tries + 1
            time.sleep(0.1)

    def call(self, method, **request):
        if not re.search("/(Get|List|Prove)", method):
            request["requestId"] = uuid.uuid4().hex
        return self.post("/watchfire.v1." + method, request)

    def all(self, method, field):
        answer = {"nextPageToken": ""}
        while "nextPageToken" in answer:
            answer = self.call(method, pageSize=1000, pageToken=answer["nextPageToken"])
            yield from answer.get(field, [])

    def person(self, name, updates=False):
        self.call("AccessService/GrantRole", name=name, kind="ACTOR_KIND_USER", role="ROLE_RESPONDER")
        made = self.call("ContactService/CreateContact", contact=dict(
            user=name, channel="CHANNEL_WEBHOOK", address=name, noUpdates=not updates))
        end = time.monotonic() + PATIENCE_S
        while not (codes := [page["title"] for page in self.arrived if page["to"] == name]):
            if time.monotonic() > end:
                raise OSError("no code came for " + name)
            time.sleep(0.01)
        self.call("ContactService/VerifyContact", contactId=made["contact"]["id"], code=re.search(r"\d{6}", codes[0])[0])

    def service(self, number, *steps):
        """Makes service s<number>. Each step is a person and seconds."""
        name = "s%d" % number
        self.call("PolicyService/CreatePolicy", policy=dict(
            name=name, steps=[dict(users=[user], wait="%ds" % seconds) for user, seconds in steps]))
        self.call("ServiceService/CreateService", service=dict(name=name, policy=name))
        self.call("ServiceService/CreateRoutingKey", service=name, secret="%032d" % number)

    def fire(self, service, key="down", connection=None):
        self.post("/v2/enqueue", dict(routing_key="%032d" % service, event_action="trigger", dedup_key=key,
                                      payload=dict(summary="%s is down" % key)), connection)

    def pages(self, to=None):
        """Those about alerts."""
        return [page for page in self.arrived if page["alert"] and to in (None, page["to"])]


def text_of(message):
    return message.get("title", "") + "\n" + message["message"]


class Ntfy(Receiver):
    def do_POST(self):
        message = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        # A jump of the clock can make a server doubt a message that is on its way.
        known = self.server.messages(message["topic"], re.escape(message["message"][:40]))
        if not known or "(may be a repeat)" not in text_of(message):
            self.server.arrived.append(message)
        self.send_response(200)
        self.end_headers()
        receipt = dict(id=uuid.uuid4().hex[:12], event="message", topic=message["topic"])
        self.wfile.write(json.dumps(receipt).encode())


class PushPhones(Phones):
    """An ntfy provider beside the pager's webhook. Each person's topic is their name."""

    def __init__(self, pager):
        super().__init__(pager.server_address[0])
        self.pager, self.RequestHandlerClass = pager, Ntfy
        pager.call("ProviderService/CreateProvider", provider=dict(
            name="push", channel="CHANNEL_NTFY", url="http://%s:%d" % self.server_address))

    def messages(self, user=None, words=""):
        return [m for m in self.arrived if user in (None, m["topic"]) and re.search(words, text_of(m))]

    def alarms(self, user=None, words=""):
        return [m for m in self.messages(user, words) if m.get("priority", 3) >= RINGS]

    def person(self, user):
        """Adds somebody who may command."""
        self.pager.call("AccessService/GrantRole", name=user, kind="ACTOR_KIND_USER", role="ROLE_COMMANDER")
        made = self.pager.call("ContactService/CreateContact", contact=dict(user=user, channel="CHANNEL_NTFY", address=user))
        end = time.monotonic() + PATIENCE_S
        while not (codes := self.messages(user, r"code is \d{6}")):
            if time.monotonic() > end:
                raise OSError("no code came for " + user)
            time.sleep(0.01)
        code = re.search(r"code is (\d{6})", text_of(codes[0]))[1]
        self.pager.call("ContactService/VerifyContact", contactId=made["contact"]["id"], code=code)
