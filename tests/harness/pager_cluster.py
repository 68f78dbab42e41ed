# SPDX-License-Identifier: Apache-2.0
"""Three real nodes that page through the mock providers."""
import http.client
import json
import pathlib
import re
import ssl
import uuid

from harness.lib import RESPONDER, InitCluster, check, wait_for
from harness.providers import World

PUBLIC = "https://page.example.org"
ADA = dict(email="ada@example.org", sms="+15551230100", voice="+15551230101", ntfy="ada-topic", pushover="uAdaKey",
           slack="U0ADA", mattermost="@ada.l", webhook="ada-hook", exec="ada-beeper")
HOSTILE = "Łódź <!here> @all </Say>&To=1 $(id)"


class Pager(InitCluster):
    def __init__(self, more="  provider_probe_seconds: 600\n"):
        """more: of the section pager. Probes would find a fault before the page that is to meet it."""
        super().__init__()
        self.world = World(self.home)
        self.tls = ssl.create_default_context(cafile=self.ca)
        self.tls.load_cert_chain(*self.admin)
        for node in self.nodes:
            config = pathlib.Path(node.config)
            config.write_text(config.read_text().replace("pager:\n", 'pager:\n  public_url: "%s"\n  programs: %s\n'
                              "  provider_ca: %s\n" % (PUBLIC, self.world.programs, self.world.ca) + more))

    def start_node(self, node, prefix=()):
        super().start_node(node, self.world.environment(node.name))

    def post(self, node, method, request):
        connection = http.client.HTTPSConnection(node.admin, context=self.tls, timeout=60)
        connection.request("POST", "/watchfire.v1." + method, json.dumps(request), {"Content-Type": "application/json"})
        answer = connection.getresponse()
        return answer.status, json.load(answer)

    def call(self, method, **request):
        """At a node that is not about to be killed, until there is a leader."""
        def once():
            node = next(node for node in self.others(self.leader()) if node.process.alive())
            status, answer = self.post(node, method, request)
            check(status < 400 or status >= 500, "%s: %s" % (method, answer))
            return status == 200 and [answer]
        if not re.search("/(Get|List|Prove)", method):
            request.setdefault("requestId", uuid.uuid4().hex)
        return wait_for(method, once, 60)[0]

    def provider(self, channel, name, **more):
        provider, secret = self.world.provider(channel, name)
        self.call("ProviderService/CreateProvider", provider=dict(provider, **more))
        self.call("ProviderService/SetProviderSecret", name=name, secret=secret, requestId="secret-of-" + name)

    def person(self, user, updates=(), later=(), **contacts):
        self.grant_role(user, RESPONDER)
        for channel, address in contacts.items():
            contact = self.call("ContactService/CreateContact", contact=dict(
                user=user, channel="CHANNEL_" + channel.upper(), address=address, noUpdates=channel not in updates,
                rules=[dict(urgency="URGENCY_HIGH", after="3600s" if channel in later else "0s")]))["contact"]
            code = re.search(r"\d{6}", self.take(address).text.replace(", ", ""))[0]
            self.call("ContactService/VerifyContact", contactId=contact["id"], code=code)

    def page(self, *users):
        return self.call("AlertService/CallPeople", targets=users, why="come")["alert"]["id"]

    def unread(self, to=None):
        """Leaves out the edits of pages in Slack, which notify nobody."""
        return [m for m in self.world.messages()
                if not m.taken and to in (None, m.to) and not (m.to.startswith("U") and (m.fields or {}).get("edits"))]

    def take(self, to):
        m = wait_for("a message to " + to, lambda: self.unread(to), 60, 0.01)[0]
        m.taken = True
        return m

    def ledger(self, alert, action):
        lines = self.call("AlertService/ProveAlert", alertId=alert, pageSize=1000)["lines"]
        return [dict(line["record"], text=line["text"]) for line in lines
                if line["record"]["action"] == "PAGER_ACTION_" + action]

    def metric(self, node, name):
        return float(re.search("^%s (.*)" % re.escape(name), self.get(node, "/metrics")[1], re.M)[1])

    def rest(self):
        def idle():
            before = self.settle()
            busy = any(self.metric(node, "watchfire_outbox_attempts") for node in self.nodes)
            return not busy and self.settle() == before
        wait_for("empty outboxes", idle, 60)

    def nothing_else_was_sent(self):
        self.rest()
        check(not self.unread(), "more was sent: %s" % self.unread())
