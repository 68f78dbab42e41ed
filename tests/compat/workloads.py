# SPDX-License-Identifier: Apache-2.0
"""Seeded random logs, recorded from the release's state machine. They reach what a short run of real nodes does not:
days of timers, every provider outcome, spool merges, limits and refusals."""
import base64
import datetime
import hashlib
import itertools
import random

from google.protobuf import json_format, message

import common
import recording

START_MS = 1341026280000  # as in tests/state/generate.c
PROVISIONAL = 10 ** 10  # the first id of a spool item
NODES = ["fra-1", "iad-1", "syd-1"]
PEOPLE = ["ada", "bob", "cat", "dan"]
SERVICES = ["web", "db", "batch"]
ADDRESSES = dict(SMS="+1555123010%d", VOICE="+1555123010%d", EMAIL="u%d@example.org", PUSHOVER="u" * 29 + "%d",
                 NTFY="topic-%d", SLACK="U0000000%d", WEBHOOK="hook-%d")
MATCHERS = ["env!=prod", "env=prod", "stage!='prod'", "stage='prod'", "a=b,c=d", "team==db", 'team=~"d.*"', "env = dev",
            '{env="prod"}', "team!~db|web", "l035=v", "l035!=v", "env=", "env", "team=db", "team=~(?i)DB", "env=~*",
            r'l001=~"\w+"', "tags=a", "severity=critical", '"a.b"="c"', "team=`db`", "env!==prod", "summary=~.*full.*"]
LABELS = dict(env=["prod", "dev", "", "x" * 700], stage=["prod", "'prod'"], team=["db", "web", "=db", "db,batch"],
              a=["b", "b,c=d"], c=["d"], tags=["a", "a,b"], responders=["db, batch"], **{"n" * 200: ["long name"]})
TEXTS = ["disk is full", "disk is 97% full", "Диск заполнен 磁盘", "", "two\nlines\u00a0<b>", "long " * 300]
URLS = ["https://example.org/a", "", "", "wiki/runbook", "HTTP://example.org/a b", "obsidian://open?x"]
FAILURES = ["", "HTTP 429", "no-answer", "busy", "voicemail", "554 relay access denied", "no active devices", "timeout"]
REPLIES = ["1a", "2c", "a", "ACK", "ok", "Ack 1.", "1\u00a0a", "yes", "cancel", "stop", "start", "unstop", "?"]
ODD_VALUES = [
    ("provider", "email0", "sender", ["Pager <pager@example.org>", "pager@example.org", "pager"]),
    ("provider", "email0", "url", ["smtp://relay:25", "smtps://relay", "smtp+plain://relay", "http://relay"]),
    ("provider", "sms0", "sender", ["+1 555 000 0000", "MG0123", "Pager"]),
    ("service", "web", "runbook_url", URLS),
    ("service", "db", "group_by", [["env"], ["l035"], [f"l{i:03}" for i in range(40)]]),
    ("heartbeat", "web-job", "paused", [True, False]),
    ("heartbeat", "db-job", "grace", ["0s", "1s", "600s"]),
    ("user", "bob", "display_name", ["Bob\u00a0B", "\u3000Bob", "Bob\u202fB", " Bob ", "\u0639\u200c\u0631", "CAT"]),
    ("user", "bob", "time_zone", ["utc", "UTC", "europe/prague"]),
    ("team", "ops", "members", [PEOPLE, ["bob", "nobody"]]),
    ("team", "ops", "manager", ["ada", "nobody"])]


def encoded(data):
    return base64.b64encode(data).decode()


def key_digest(service):
    return hashlib.sha256(service.encode()).digest()


def key_hash(service):
    return encoded(key_digest(service))


def sms_reply(user, text):
    return dict(reply={"provider": "sms0", "from": ADDRESSES["SMS"] % PEOPLE.index(user), "text": text})


def web_event(action, **signal):
    return dict(intake=dict(key_hash=key_hash("web"), items=[dict(action="INTAKE_ACTION_" + action, signal=signal)]))


class Paging:
    """Sends commands that fit the current state: outcomes of pages in flight, answers to open alerts, and so on."""

    def __init__(self, recorder, seed):
        self.state, self.random, self.now = recorder, random.Random(seed), START_MS
        self.command_type = recording.message_types(common.RELEASE.sources)[0]
        self.nodes = NODES[:1] if seed % 3 == 0 else NODES
        self.spool_id = PROVISIONAL

    def pick(self, *choices):
        return self.random.choice(choices)

    def some(self, choices, most):
        return self.random.sample(list(choices), self.random.randint(1, most))

    def row(self, columns, source, default):
        return self.random.choice(self.state.select(columns, source) or [default])

    def timestamp(self, seconds):
        return datetime.datetime.fromtimestamp(self.now // 1000 + seconds, datetime.timezone.utc).isoformat()

    def pack(self, who=None, **fields):
        who = who or self.pick(*self.nodes)
        fields.update(caller=dict(name=who, kind="ACTOR_KIND_NODE" if who in NODES else "ACTOR_KIND_USER"),
                      sender=who if who in NODES else self.nodes[0], request_id_assigned=True)
        return json_format.ParseDict(fields, self.command_type()).SerializeToString()

    def send(self, who=None, **fields):
        self.state.record(self.now, [(1, self.pack(who, **fields))])

    def create(self, kind, **resource):
        self.send("ada", **{"create_" + kind: {kind: resource}})

    def update(self, kind, name, **fields):
        mask = ",".join(field[0] + field.title().replace("_", "")[1:] for field in fields)
        self.send("ada", **{"update_" + kind: {kind: dict(fields, name=name), "update_mask": mask}})

    def set_up(self):
        self.send(genesis=dict(cluster_id=encoded(b"7" * 16), cluster_name="compat", schema=common.RELEASE.schema,
                               users=[dict(name="ada", kind="ACTOR_KIND_USER", role="ROLE_ADMIN")]))
        self.send(members=dict(incarnation=1, configuration=1, members=[
            dict(name=node, region=node[:3], address=node + ":7411", role="MEMBER_ROLE_VOTER") for node in self.nodes]))
        for channel in ADDRESSES:
            for rank in range(self.pick(1, 2)):
                self.create("provider", name=f"{channel.lower()}{rank}", channel="CHANNEL_" + channel, rank=rank,
                            url=("smtp" if channel == "EMAIL" else "https") + "://example.org", account="account",
                            sender="pager@example.org" if channel == "EMAIL" else "+15550000000")
        for user in PEOPLE:
            self.add_user(user)
        self.create("team", name="ops", members=PEOPLE[1:], chat_channel="#ops")
        self.edit_schedule()
        self.create("policy", name="main", repeats=1, steps=[
            dict(schedules=["primary"], wait="120s"), dict(users=["bob", "cat"], wait="300s"), dict(teams=["ops"])])
        self.create("service", name="db", policy="main", group_by=["env", "l035"], group_window="300s")
        self.create("service", name="web", policy="main", team="ops", ack_timeout="900s")
        self.create("service", name="batch", policy="main", depends_on=["db"])
        for service in SERVICES:
            self.send("ada", create_routing_key=dict(service=service, secret_hash=key_hash(service)))
            self.create("heartbeat", name=service + "-job", service=service, every="1800s", grace="120s")

    def add_user(self, user):
        if user != "ada":
            self.send("ada", grant_role=dict(name=user, kind="ACTOR_KIND_USER", role="ROLE_RESPONDER"))
        for position, channel in enumerate([self.pick("VOICE", "SMS"), *self.some(ADDRESSES, 2)]):
            self.send(user, create_contact=dict(code=123456, request=dict(contact=dict(
                channel="CHANNEL_" + channel, address=ADDRESSES[channel] % PEOPLE.index(user),
                rules=[dict(urgency="URGENCY_HIGH", after=f"{position * 60}s")]))))
            [contact] = self.row("id", "(SELECT max(id) AS id FROM contacts)", [0])
            self.send(user, verify_contact=dict(contact_id=f"con-{contact}", code="123456"))

    def replace_user(self):
        user = self.pick(*PEOPLE[1:])
        self.send("ada", revoke_role=dict(name=user))
        self.wait()
        self.add_user(user)

    def edit_schedule(self):
        [revision] = self.row("revision", "things WHERE name = 'primary'", [0])
        users, hour, days = self.some(PEOPLE, 4), self.pick(9, 10), 70
        start = (self.now // 86400000 - 2) * 1440 + hour * 60
        request = dict(dry_run=bool(revision) and self.pick(False, False, True), schedule=dict(
            name="primary", time_zone="UTC", notices=True,
            layers=[dict(users=users, unit="TURN_UNIT_DAY", first_handover=f"2012-06-01T{hour:02}:00")]))
        plan = dict(revision=revision, time_zones="2026a", starts=start, ends=start + days * 1440,
                    layers=[dict(minutes=[1440] * days, users=[day % len(users) + 1 for day in range(days)])])
        if revision:
            self.send("ada", plan=plan, update_schedule=dict(request, update_mask="layers"))
        else:
            self.send("ada", plan=plan, create_schedule=request)

    def override(self):
        self.create("override", schedule="primary", user=self.pick(*PEOPLE, "nobody"),
                    instead_of=self.pick("", "nobody", *PEOPLE), starts_at=self.timestamp(self.pick(0, 3600)),
                    ends_at=self.timestamp(self.pick(7200, 200000)))

    def edit_rule(self):
        kind, name = self.pick("silence", "route"), self.pick("one", "two")
        fields = dict(ends_at=self.timestamp(900)) if kind == "silence" else self.pick(
            dict(to_service="db"), dict(to_label="team"), dict(to_label="responders"))
        if self.pick(True, False, False):
            self.update(kind, name, matchers=self.some(MATCHERS, 2))
        else:
            self.send("ada", **{"delete_" + kind: dict(name=name)})
            self.create(kind, name=name, service="web", matchers=[self.pick(*MATCHERS)], **fields)

    def odd_value(self):
        """Values at the edge of what the release accepts."""
        kind, name, field, values = self.pick(*ODD_VALUES)
        self.update(kind, name, **{field: self.pick(*values)})
        self.send("ada", **self.pick(
            dict(create_contact=dict(code=123456, dry_run=True, request=dict(contact=dict(
                channel=self.pick("CHANNEL_SMS", "CHANNEL_EMAIL", "CHANNEL_PUSHOVER", "CHANNEL_NTFY"),
                address=self.pick("+44 7700 900123", "+447700900123", "A <a@example.org>", "ü@example.org"))))),
            dict(create_probe=dict(dry_run=True, probe=dict(
                name="home", url="https://example.org", service="web",
                pattern=self.pick("ok", "(?i)ok", r"\d+", "(")))),
            dict(clock=dict(name="UTC", time_zones="2026a", starts=[START_MS // 60000 - 1440], offsets=[0]),
                 create_silence=dict(dry_run=True, silence=dict(
                     name="night", service="web", matchers=["a=b"], time_zone="UTC",
                     hours=[dict(starts=self.pick("09:00", "9:00"), ends=self.pick("17:00", "24:00", "00:00"))])))))

    def signal(self):
        labels = [(f"l{i:03}", "v") for i in range(self.pick(0, 0, 0, 0, 2, 31, 40, 40, 300))]
        labels += [(name, self.pick(*LABELS[name])) for name in self.some(LABELS, 5) + self.pick([], ["team"])]
        return dict(key=self.pick(*["k0", "k1", "k2"] * 6, "", "k" * 600), summary=self.pick(*TEXTS),
                    severity=self.pick(0, 1, 1, 2, 3, 4), details=self.pick("", "", *TEXTS[:3], "detail " * 2000),
                    url=self.pick(*URLS), runbook_url=self.pick(*URLS),
                    labels=[dict(name=name, value=value) for name, value in labels])

    def event(self):
        service = self.pick("web", *SERVICES)
        action = self.pick(*["TRIGGER"] * 6, *["RESOLVE"] * 3, "ACKNOWLEDGE", "RENEW", "CHANGE", "PING", "PING_FAILED")
        item = dict(action="INTAKE_ACTION_" + action, signal=self.signal())
        if action.startswith("PING"):
            item["signal"] = dict(key=self.pick(service, service, "unknown") + "-job", details=self.pick(*TEXTS[:4]))
        elif self.random.random() < 0.2:
            item.update(lease_seconds=240, began_ms=self.now - self.pick(0, 600000), may_be_over=self.pick(True, False))
        return dict(intake=dict(key_hash=key_hash(self.pick(*[service] * 30, "unknown")), items=[item]))

    def response(self):
        [alert] = self.row("id", "open_alerts", [1])
        [page] = self.row("page", f"told WHERE alert = {alert}", [1])
        user = self.pick(*PEOPLE)
        verb = self.pick("acknowledge", "resolve", "resolve", "escalate", "snooze")
        return self.pick(
            *[{"who": user, verb + "_alert": dict(alert_id=f"ALT-{alert}")}] * 3,
            *[dict(answer=dict(page=page, answer="ANSWER_" + verb.upper()))] * 3,
            dict(who=user, trigger_alert=dict(service=self.pick(*SERVICES), signal=self.signal())),
            sms_reply(user, self.pick(*REPLIES)))

    def outcomes(self):
        commands = [self.pack(node, outcome=dict(
            page=page, attempt=attempt, outcome=self.pick(1, 1, 1, 2, 2, 2, 3, 4, 5, 6), detail=self.pick(*FAILURES),
            **self.pick({}, dict(receipt="r", receipt_seconds=90), dict(message="m"))))
            for page, attempt, node in self.state.select("page, attempt, node", "outbox")[:12]]
        if commands:
            self.state.record(self.now, [(1, command) for command in commands])

    def health_check(self):
        self.send(sounding=dict(provider=self.pick("sms0", "voice0", "email0"), state=self.pick(1, 1, 2, 3),
                                failure=self.pick(*FAILURES)))

    def spool_item(self, at_ms, **fields):
        self.spool_id += 1
        origin = self.pick(dict(good_at=2 ** 64 - 1, issued_ms=2 ** 63 - 1), dict(good_at=self.state.index),
                           dict(good_at=1, judged_at=1))
        return dict(id=self.spool_id, at_ms=at_ms, region="iad", givers=7, giver=7,
                    own_clock=self.random.random() < 0.15, **origin, **fields)

    def merge_spool(self):
        """An alert that was triggered, paged and answered without a quorum, among other commands."""
        self.now += self.pick(0, 40000, 200000)
        began, gap = self.now - self.pick(9000, 150000, 900000), self.pick(1, 2000)
        key, alert, page = self.pick("k0", "k1", "spooled"), self.spool_id + 1, self.spool_id + 2
        contact, user, channel = self.row("id, user, channel", "contacts", [1, "ada", 1])

        def event(action):
            return web_event(action, key=key, summary="spooled", severity=1)

        items = [self.spool_item(began, command=encoded(self.pack(**event("TRIGGER")))),
                 self.spool_item(began, page=dict(
                     made_ms=began, since_ms=began, subject="web", alerts=[alert], page=dict(
                         alias=page, key=f"p{page}", kind=1, contact=contact, user=user, channel=channel, alert=alert,
                         alerts=1, attempts=[dict(provider="sms0", node="iad-1", outcome=self.pick(0, 1, 2, 6))])))]
        later = [event("RESOLVE"), event("RESOLVE"), event("ACKNOWLEDGE"), event("TRIGGER"), self.event(),
                 self.response(), dict(answer=dict(page=page, answer=self.pick(1, 2)))]
        for position, fields in enumerate(self.some(later, 3), 1):
            promise = dict(person=user, alert=alert) if "answer" in fields else {}
            items.append(self.spool_item(began + position * gap, command=encoded(self.pack(**fields)), **promise))
        split = self.random.randrange(len(items))
        for part in self.pick([items], [items[:split], items], [items[split:], items[:split]]):
            if self.random.random() < 0.3:
                self.send(**event(self.pick("RESOLVE", "RESOLVE", "ACKNOWLEDGE", "TRIGGER")))
            self.send(spool=dict(items=part, more=self.pick(True, False)))

    def revoke_node_certificate(self):
        self.send("ada", revoke_certificate=dict(serial=f"abcd{self.state.index:04x}"))

    def wait(self):
        end = self.now + 1000 * self.pick(*[5, 30, 130, 400] * 6, 4000, 90000)
        for _ in range(4):
            if self.state.due <= end:
                self.now = max(self.now, self.state.due)
                self.send(tick={})
                if self.random.random() < 0.7:
                    self.outcomes()
        self.now = end
        self.send(tick={})

    def step(self):
        weights = {lambda: self.send(**self.event()): 30, lambda: self.send(**self.response()): 16, self.outcomes: 25,
                   self.wait: 7, self.edit_rule: 8, self.merge_spool: 6, self.odd_value: 5, self.health_check: 2,
                   self.edit_schedule: 2, self.override: 2, self.replace_user: 0.7, self.revoke_node_certificate: 0.2}
        self.now += self.pick(0, 0, 1000)
        self.random.choices(list(weights), list(weights.values()))[0]()


def paging(seed, kind=Paging):
    with recording.Recorder() as recorder:
        workload = kind(recorder, seed)
        workload.set_up()
        while recorder.index < 800:
            workload.step()
        return recorder.finish()


class EdgeCases(Paging):
    """Goes through combinations that random commands rarely reach."""

    def rules(self):
        """Each matcher meets an alert that is then repeated with other labels."""
        label_sets = [[("env", "prod"), ("stage", "prod"), ("team", "db"), ("team", "batch"), ("a", "b"), ("c", "d"),
                       ("responder", "db"), ("responder", "batch")],
                      [(f"l{i:03}", "v") for i in range(40)] + [("env", "prod"), ("team", "db")],
                      [("env", "dev"), ("stage", "'prod'"), ("team", "db,batch"), ("a", "b,c=d"), ("responder", "web")]]
        for matcher, kind in itertools.product(MATCHERS, ["silence", "route"]):
            fields = dict(ends_at=self.timestamp(900)) if kind == "silence" else dict(
                to_label=self.pick("team", "responder"))
            self.create(kind, name="rule", service="web", matchers=[matcher], **fields)
            for first in range(len(label_sets)):
                for labels in label_sets[first], label_sets[first - 1]:
                    self.send(**web_event("TRIGGER", key="k", labels=[dict(name=n, value=v) for n, v in labels]))
                self.send(**web_event("RESOLVE", key="k"))
            self.send("ada", **{"delete_" + kind: dict(name="rule")})
            self.now += 60000

    def late_events(self):
        """Of three events ten seconds apart, one arrives last, from a spool."""
        for key, actions in ("k", ["TRIGGER", "ACKNOWLEDGE", "RESOLVE"]), ("web-job", ["PING_FAILED", "PING"]):
            for sequence, late in itertools.product(itertools.product(actions, repeat=3), range(3)):
                for position, action in enumerate(sequence):
                    self.now += 10000
                    if position == late:
                        item = self.spool_item(self.now, command=encoded(self.pack(**web_event(action, key=key))))
                    else:
                        self.send(**web_event(action, key=key))
                self.send(spool=dict(items=[item]))
                self.send(**web_event(actions[-1], key=key))
                self.outcomes()

    def values(self):
        for kind, name, field, values in ODD_VALUES:
            for value in values:
                self.update(kind, name, **{field: value})
        for text in REPLIES:
            self.now += 3600000
            for user, reply in itertools.product(PEOPLE, ["stop", text, "start"]):
                self.send(**sms_reply(user, reply))

    def clock_set_back(self):
        self.send(**web_event("TRIGGER", key="k"))
        self.now -= 3600000
        self.wait()


def edge_cases(seed):
    with recording.Recorder() as recorder:
        workload = EdgeCases(recorder, seed)
        for part in workload.set_up, workload.late_events, workload.rules, workload.values, workload.clock_set_back:
            part()
        return recorder.finish()


def as_proposed(data):
    """The command as a node of the release could propose it, or nothing. The generator also damages commands, which
    yields field numbers that a later version may define."""
    try:
        command = recording.message_types(common.RELEASE.sources)[0].FromString(data)
    except message.DecodeError:
        return b""
    command.DiscardUnknownFields()
    if command.HasField("genesis"):
        command.genesis.schema = common.RELEASE.schema
    return b"" if command.HasField("migrate") else command.SerializeToString()


def any_commands(seed):
    """Commands of every kind from the release's tests/state/generate.c. Many are refused."""
    now = START_MS
    with recording.Recorder() as recorder:
        while recorder.index < 600:
            seconds, *commands = recorder.ask(f"generate {seed}").split(" ")
            now += 1000 * int(seconds)
            recorder.record(now, [(1, data) for word in commands if (data := as_proposed(bytes.fromhex(word)))])
        return recorder.finish()
