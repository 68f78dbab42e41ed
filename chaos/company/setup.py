# SPDX-License-Identifier: Apache-2.0
"""The company's configuration: servers, providers, people, services and audiences."""
import itertools
import os
import pathlib
import re
import shutil
import threading
import time
from typing import Any

from company import formats, push
from company.client import PUBLIC_URL, Client
from company.journal import OPERATOR, Journal
from company.receivers import HOST, Opsgenie, PagerDuty, Primary, Receivers
from harness import dovecot, sip, watchfire
from harness import primary_pagers

# Each channel has a responder and a service with the channel's name.
ADDRESSES = dict(email="responder@example.test", ntfy="topic", pushover="u" * 30, slack="U0123456789",
                 mattermost="@responder", webhook="webhook", exec="script", web_push="browser", bark="b" * 22,
                 teams="teams", telegram="4242", discord="discord", google_chat="google_chat", matrix="!a:example.org")
# With twelve phones for each channel, no page has to wait for a rate limit.
PHONES = {channel: [f"+1555123{i}{n:03}" for n in range(12)] for i, channel in enumerate(("sms", "voice"))}
CARRIERS = dict(sms=["twilio-sms", "telnyx-sms", "modem"], voice=["twilio-voice", "telnyx-voice", "sip"])
# Each of these has a service, and a responder who is paged by webhook.
SOURCES = ["mailbox", "hotline", "failed-ping", "missed-ping", "probe", "probed-metric", "pushed-metric", "manual-page",
           "alert-events"]
ROTATION = ["ana", "ben", "cho"]
STEPS, STEP_S = ["first-step", "second-step"], 20
# Each of these twelve teams has a channel, a responder, and a service that depends on the database or on DNS.
DEPENDENTS = dict(database=["payments", "search", "billing", "identity", "content", "data"],
                  dns=["mobile", "growth", "edge", "mail", "media", "support"])
# These services also run in the region that is lost. Each has a responder.
REGIONAL = ["storefront", "cart", "catalog", "shipping", "reviews", "invoices"]
STAFF = [f"staff{i}@example.test" for i in range(3)]
CUSTOMERS = [f"customer{i}@example.test" for i in range(2)]
POLL_S = 10


def schedule_of(user: str) -> dict[str, Any]:
    return dict(name="rotation", timeZone="UTC", layers=[dict(
        name="weekly", users=[user], unit="TURN_UNIT_WEEK", length=1, firstHandover="2024-01-01T09:00")])


class Company:
    def __init__(self, world: Any, journal: Journal) -> None:
        self.world, self.journal = world, journal
        self.survivor = world.rng.choice(world.nodes)  # it has the modem, and is never killed
        self.outside, self.formats = Receivers(world.folder, journal, self.now), formats.Formats(world.folder)
        self.outside.sns[formats.SNS_CERTIFICATE] = 200, self.formats.sns_certificate
        self.api = self.client("setup")
        self.primaries: dict[str, Primary] = {}
        self.markers, self.closing = itertools.count(1), threading.Event()
        self.changes: list[float] = []  # when faults will begin and end

    def now(self) -> float:
        return time.monotonic() - float(self.world.began)

    def client(self, name: str) -> Client:
        return Client(self.world.cluster, f"{self.world.seed} {name}")

    def open(self) -> None:
        self.start_servers()
        self.add_providers()
        self.add_responders()
        self.add_sources()
        self.add_audiences()
        self.add_dependents()
        for kind in PagerDuty, Opsgenie:
            self.add_primary_pager(kind)
        self.api.await_all_servers()
        self.journal.arrivals.clear()  # verification codes
        self.outside.inboxes.clear()
        self.journal.features += [*formats.NAMES, *ADDRESSES, *CARRIERS["sms"], *CARRIERS["voice"], *SOURCES,
                                  *self.primaries, "override", "schedule-edit", "escalation", "sitrep", "status-update",
                                  *DEPENDENTS, "team-post", "released-symptom", "remaining-symptom",
                                  "lost-region", "healthy-region", "released-region"]

    def start_servers(self) -> None:
        outside, folder = self.outside, pathlib.Path(self.world.folder)
        key, ca = folder / "pager.key", folder / "providers.pem"
        key.touch(0o600)
        key.write_text(os.urandom(32).hex())
        ca.write_text("".join(pathlib.Path(path).read_text() for path in (outside.ca, outside.imap.ca)))
        shutil.copy(pathlib.Path(watchfire.ROOT, "deploy/gammu-modem"), outside.programs)
        pathlib.Path(outside.programs, "modem.gammurc").write_text(outside.modem.config)
        for node in self.world.nodes:
            with open(node.config, "a") as config:
                config.write(f"pager: {{key_file: {key}, provider_ca: {ca}, programs: {outside.programs}, "
                             f'public_url: "{PUBLIC_URL}"}}\n')
            node.prefix = [*outside.environment(node.name), "http_proxy=", "all_proxy="]
            self.world.cluster.start_node(node)
        self.world.cluster.wait()

    def add_provider(self, fields: dict[str, Any], secret: str = "", **more: Any) -> None:
        self.api.create("Provider", **{**fields, **more})
        if secret:
            self.api.call("ProviderService/SetProviderSecret", name=fields["name"], secret=secret)

    def add_providers(self) -> None:
        outside = self.outside
        for rank, relay in enumerate(outside.relays):
            self.add_provider(relay.provider(f"relay{rank}", rank))
        for channel in "ntfy", "pushover", "slack", "mattermost", "webhook", "exec", "bark":
            self.add_provider(*outside.provider(channel, channel))
        for channel in "teams", "telegram", "discord", "google_chat", "matrix":
            self.add_provider(*outside.vendors.provider(channel, channel))
        for channel in PHONES:
            self.add_provider(*outside.provider(channel, "twilio-" + channel), rank=1)
            self.add_provider(*outside.vendors.provider(channel, "telnyx-" + channel), rank=2)
        self.add_provider(dict(name="web_push", channel="CHANNEL_WEB_PUSH", url=push.URL, sender="ops@example.test"))
        self.add_provider(dict(name="modem", channel="CHANNEL_SMS", vendor="VENDOR_GAMMU", rank=3,
                               nodes=[self.survivor.name]))
        self.add_provider(dict(name="sip", channel="CHANNEL_VOICE", vendor="VENDOR_SIP", rank=3, url=outside.trunk.url,
                               sender="2001", account="pager"), sip.PASSWORD)

    def add_contact(self, user: str, channel: str, address: str, after: str = "0s") -> None:
        rules = [dict(urgency="URGENCY_HIGH", after=after), *[dict(urgency="URGENCY_LOW")] * (user == OPERATOR)]
        contact = self.api.call("ContactService/CreateContact", contact=dict(
            user=user, channel="CHANNEL_" + channel.upper(), address=address, noUpdates=True, rules=rules),
            subscription=push.SUBSCRIPTION if channel == "web_push" else None)["contact"]

        def codes() -> list[str]:
            self.outside.poll()
            return re.findall(r"\b\d{6}\b", " ".join(
                re.sub(r"(?<=\d), (?=\d)", "", a.text) for a in self.outside.inboxes.get(address, [])))
        if not contact.get("verified"):
            code = self.world.wait_for("the code for " + address, codes, 60)[0]
            self.api.call("ContactService/VerifyContact", contactId=contact["id"], code=code)

    def add_person(self, name: str, channel: str = "webhook", address: str = "") -> dict[str, Any]:
        """Returns an escalation step that pages the person."""
        self.api.call("AccessService/GrantRole", name=name, kind="ACTOR_KIND_USER", role="ROLE_RESPONDER")
        self.add_contact(name, channel, address or name)
        if name != OPERATOR:
            self.journal.responders.append(address or name)
        return dict(users=[name], wait="86400s")

    def add_service(self, name: str, *steps: dict[str, Any], **fields: Any) -> None:
        self.api.create("Policy", name=name, steps=steps)
        self.api.create("Service", name=name, policy=name, **fields)
        self.api.call("ServiceService/CreateRoutingKey", service=name, secret=formats.key_of(name))

    def add_responders(self) -> None:
        self.add_service("watchfire", self.add_person(OPERATOR))
        self.add_contact("root", "webhook", "commander")
        for channel, address in ADDRESSES.items():
            self.add_service(channel, self.add_person(channel, channel, address))
        for channel, numbers in PHONES.items():
            for i, number in enumerate(numbers):
                self.add_service(f"{channel}{i}", self.add_person(f"{channel}{i}", channel, number))
        for user in ROTATION:
            self.add_person(user)
        self.api.create("Schedule", **schedule_of(ROTATION[-1]))
        self.add_service("rotation", dict(schedules=["rotation"], wait="86400s"))
        self.add_service("escalation", dict(self.add_person(STEPS[0]), wait=f"{STEP_S}s"), self.add_person(STEPS[1]))

    def add_sources(self) -> None:
        for name in SOURCES + REGIONAL:
            self.add_service(name, self.add_person(name))
        self.add_contact("hotline", "voice", "+15551239999", after="1800s")
        self.api.create("Hotline", name="support", service="hotline", provider="twilio-voice")
        self.api.create("Mailbox", name="devices", service="mailbox", account="alerts", senders=["@example.com"],
                        url=f"imaps://{HOST}:{self.outside.imap.tls_port}", dedupFrom=": (.*)", resolveIf="^OK",
                        every=f"{POLL_S}s", grace="3600s")
        self.api.call("MailboxService/SetMailboxSecret", name="devices", secret=dovecot.PASSWORD)

    def add_audiences(self) -> None:
        api, url = self.api, self.outside.web.url
        # A channel for all services would overflow in a burst, and then only count its alerts.
        api.create("Team", name="shop", chatChannel="#alerts")
        api.call("ServiceService/UpdateService", service=dict(name="alert-events", team="shop"), updateMask="team")
        api.create("Stakeholder", name="company", emails=STAFF, chatProvider="mattermost", chatChannel="company")
        api.create("Webhook", name="tickets", url=url + "/tickets", events=["incident.sitrep"])
        api.create("Webhook", name="events", url=url + "/events", events=["alert.triggered", "alert.resolved"],
                   services=["alert-events"])
        api.create("Site", name="status", url="https://status.example.test", groups=["Shop"], mailProvider="relay0")
        for address in *CUSTOMERS, url + "/subscriber":
            api.call("SiteService/CreateSubscriber", subscriber=dict(address=address))

    def add_dependents(self) -> None:
        for cause, teams in DEPENDENTS.items():
            self.add_service(cause, self.add_person(cause))
            for team in teams:
                step = self.add_person(team)
                self.api.create("Team", name=team, members=[team], chatChannel="#" + team)
                self.add_service(team, step, team=team, dependsOn=[cause])

    def add_primary_pager(self, kind: type[Primary]) -> None:
        name, client = kind.service, self.client(kind.service + " webhooks")
        mock = self.primaries[name] = kind("a" * 32, lambda body, headers: client.post_once(
            client.rng.choice(client.nodes), "/hooks/primary/" + name, body, headers)[0])
        mock.receivers = self.outside
        self.add_service(name, self.add_person(name + "-backup"))
        self.api.create("PrimaryPager", name=name, type="PRIMARY_PAGER_TYPE_" + name.upper(), services=[name],
                        forward=True, url=mock.url)
        set_secret = "PrimaryPagerService/SetPrimaryPagerSecret"
        self.api.call(set_secret, name=name, secret=primary_pagers.SECRET)
        self.api.call(set_secret, name=name, secret=mock.api_key, key=True, service=name)
