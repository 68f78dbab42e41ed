# SPDX-License-Identifier: Apache-2.0
"""The workload of schema 3, mixed with the commands and fields that schema 4 added."""
import hashlib

import workloads
import workloads_schema3
from workloads import ADDRESSES, FAILURES, PEOPLE, SERVICES, TEXTS, encoded, key_hash
from workloads_schema3 import SECRET

MARK_KEY = 84  # WF_MARK_KEY
UTC = dict(name="UTC", time_zones="2026a", starts=[workloads.START_MS // 60000 - 1440], offsets=[0])
# For each new kind: its only resource, and the changes to choose from.
KINDS = dict(
    customer=(dict(name="globex", manager="bob", components=["Shop"], contact_name="Pat", notes="Call first",
                   contact_email="pat@example.org", contact_phone="+15551230199"),
              [dict(owner_team="ops"), dict(notes=SECRET), dict(manager="ada")]),
    holiday_calendar=(dict(name="germany", teams=["ops"], holidays=[dict(date="12-25", name="Christmas")]),
                      [dict(holidays=[dict(date="2012-06-30", last_date="2012-08-01")]), dict(owner_team="ops")]),
    hotline=(dict(name="night", service="web", provider="voice0", phone_number="+15550009999", labels=["env=prod"]),
             [dict(transcribe=True, ring_time="10s"), dict(service="db", greeting="Hello", voicemail_greeting="Hi")]),
    mailbox=(dict(name="inbox", service="db", url="imaps://example.org", account="alerts", labels=["env=prod"]),
             [dict(senders=["@example.org"]), dict(folder="Alerts"), dict(disabled=True), dict(grace="60s"),
              dict(dedup_from="k[0-9]", resolve_if="OK"), dict(url="imap://example.net"), dict(alert_per_email=True)]),
    primary_pager=(dict(name="first", type="PRIMARY_PAGER_TYPE_OPSGENIE", services=["db"], wait="60s", forward=True),
                   [dict(forward=False), dict(disabled=True), dict(services=SERVICES), dict(url="https://example.eu")]),
    runbook=(dict(name="disk", service="web", matchers=["env=prod"], body="# Disk\n\nFree some space."),
             [dict(body=SECRET), dict(position=2, matchers=[])]))
NEW_FIELDS = [
    ("team", "ops", dict(restricted=True)), ("team", "ops", dict(restricted=False)),
    ("service", "web", dict(owner_team="ops", runbooks_need_login=True)), ("policy", "main", dict(owner_team="ops")),
    ("heartbeat", "web-job", dict(labels=["env=prod"], owner_team="ops")), ("vital", "orders", dict(labels=["a=b"])),
    ("probe", "home", dict(labels=["env=dev"], owner_team="ops")), ("user", "bob", dict(shift_reminders=["3600s"])),
    ("stakeholder", "leads", dict(no_links=True)), ("stakeholder", "leads", dict(no_links=False, time_zone="UTC")),
    ("site", "status", dict(support_url="https://help.example.org"))]
TYPED_POINTS = "code staging logs tls credentials launch scaling healing".split()
CHAT = ["declare sev2 Search is slow", "brief", "note from chat", "severity sev1", "confirm", "offer comms @bob",
        "offer", "accept", "take ic", "task Roll back", "task done 1", "sitrep", "update identified next 30m: Slow.",
        "sitrep broken: Search impact: Some doing: Rollback who: cat", "resolve", "reopen", "oncall", "help"]


class Features(workloads_schema3.Features):
    def send(self, who=None, **fields):
        super().send(who, **fields)
        if "genesis" in fields:
            super().send(seed_settings=dict(settings=dict(public_url="https://page.example.org")))

    def set_up(self):
        super().set_up()
        for kind in KINDS:
            self.add(kind)
        self.send("ada", create_routing_key=dict(service="web", secret_hash=key_hash("helpdesk"),
                                                 scopes=["tickets:write"]))
        for user in PEOPLE[1:]:  # for a successor to take over
            self.send(user, create_service=dict(service=dict(name=user)))
            self.send(user, create_routing_key=dict(service=user, secret_hash=key_hash(user)))
        self.update("provider", "slack0", chat_channel="#alerts", create_incident_channels=True,
                    incident_channel_prefix="outage-")
        self.send("ada", create_contact=dict(code=123456, request=dict(contact=dict(
            channel="CHANNEL_SLACK", address=ADDRESSES["SLACK"] % 9))))
        self.send("ada", verify_contact=dict(contact_id=f"con-{self.newest('contacts')}", code="123456"))
        self.create("provider", name="bark", channel="CHANNEL_BARK", url="https://example.org")
        self.create("provider", name="pbx", channel="CHANNEL_VOICE", vendor="VENDOR_SIP", url="sip:example.org", rank=5,
                    account="pager", sender="+15550000000", sip_domain="example.org", sip_register=True)
        self.create("provider", name="modem", channel="CHANNEL_SMS", vendor="VENDOR_GAMMU", nodes=["fra-1"], rank=5)

    def newest(self, table):
        return self.state.select("id", f"(SELECT max(id) AS id FROM {table})")[0][0]

    def add(self, kind):
        self.create(kind, **KINDS[kind][0])
        if kind == "mailbox":
            self.send("ada", set_mailbox_secret=dict(name="inbox", sealed=self.secret(2)))
        if kind == "primary_pager":
            for slot in {}, self.pick(dict(key=True), dict(service="db")):
                self.send("ada", set_primary_pager_secret=dict(slot, name="first", sealed=self.secret(2)))

    def resource(self):
        kind = self.pick(*KINDS)
        resource, changes = KINDS[kind]
        if self.pick(True, False):
            self.update(kind, resource["name"], **self.pick(*changes))
        else:
            self.send("ada", **{"delete_" + kind: dict(name=resource["name"])})
            self.add(kind)
        kind, name, fields = self.pick(*NEW_FIELDS)
        self.update(kind, name, **fields)

    def calendar_rule(self):
        hours = [dict(starts="02:00", ends="23:00")]
        monthly = dict(monthly=self.pick("last day", "day 1", "second tuesday"), hours=hours, time_zone="UTC")
        kind, fields = self.pick(
            ("silence", dict(monthly, matchers=["env=prod"])),
            ("maintenance", dict(monthly, display_name="Patches", body="The shop is slow.", groups=["Shop"])),
            ("service", dict(team="ops", policy="main", support_hours=hours, time_zone="UTC", team_holidays=True)),
            ("route", dict(service="web", to_service="db", hours=hours, time_zone="UTC", team_holidays=True,
                           owner_team="ops")))
        self.send("ada", **{"delete_" + kind: dict(name="dated")})
        self.send(self.pick("ada", "bob"), clock=UTC, **{"create_" + kind: {kind: dict(fields, name="dated")}})

    def rename(self):
        command, name = self.pick(("rename_service", self.pick(*SERVICES)), ("rename_component", "Shop"))
        self.send("ada", **{command: dict(name=name, new_name=name + "2")})
        self.send(**self.event())
        self.send("ada", **{command: dict(name=name + "2", new_name=name)})

    def deleted_key(self):
        name = f"gone{self.state.index}"
        self.create("service", name=name, policy="main")
        self.send("ada", create_routing_key=dict(service=name, secret_hash=key_hash(name)))
        self.send("ada", delete_service=dict(name=name))
        self.send(intake=dict(self.event()["intake"], key_hash=key_hash(name)))

    def customers(self):
        incident = f"INC-{self.pick(1, self.newest('incidents'))}"
        ticket = dict(id=f"T{self.random.randrange(9)}", subject=self.pick("No checkout", SECRET),
                      url="https://help.example.org/1")
        self.send(**self.pick(
            dict(who="bob", record_outreach=dict(incident_id=incident, customer="globex", note="Told Pat",
                                                 outreach=self.random.randint(1, 5))),
            dict(who="bob", report_support_ticket=dict(incident_id=incident, ticket=ticket)),
            dict(who="bob", mark_support_tickets=dict(self.pick(dict(all=True), dict(ids=[ticket["id"]])),
                                                      incident_id=incident, mark=self.pick(1, 2, 3))),
            dict(helpdesk=dict(key_hash=key_hash(self.pick("helpdesk", "helpdesk", "web")), ticket=ticket)),
            dict(who="ada", post_status=dict(request=dict(
                incident_id=incident, kind="STATUS_KIND_ISSUE", body="Orders are slow.", component_groups=["Shop"],
                next_update_at=self.timestamp(600),
                states={self.pick("degraded", "partial_outage", "major_outage"): ["Shop"]})))))

    def postmortem(self):
        self.send("ada", declare_incident=dict(title="Search fails", severity="SEVERITY_SEV1", services=SERVICES,
                                               component_groups=["Shop"], first_responder="ada"))
        incident = dict(incident_id=f"INC-{self.newest('incidents')}")
        for state in "CONFIRMED", "RESOLVED":
            self.send("ada", change_incident_state=dict(incident, to="INCIDENT_STATE_" + state))
        texts = dict(apology="We are sorry.", whatHappened="A bad release.", remedy="A canary.", **self.pick({}, dict(
            separateVersions=True, publicTitle="Search", publicWhatHappened="A fault.", publicRemedy="More tests.")))
        self.send("ada", update_postmortem=dict(postmortem=dict(incident, **texts), update_mask=",".join(texts)))
        for how in self.some([{}, dict(on_status_site=True), dict(version=1), dict(version=2), dict(withdraw=True)], 3):
            self.send("ada", publish_postmortem=dict(incident, notify=self.pick(0, 0, 1, 2), **how))

    def lifecycle(self):
        name = f"new{self.state.index}"
        self.create("service", name=name, stage="STAGE_DEVELOPMENT", policy=self.pick("", "main", "main"),
                    runbook_url=self.pick("", "https://example.org"),
                    checks=[dict(point=point, owner="ada", evidence="done") for point in TYPED_POINTS])
        for point in self.pick(["alerts", "docs", "board"], ["alerts", "docs"], ["docs"]):
            self.send("ada", set_check=dict(name=name, point=point, evidence="in the wiki"))
        self.send("ada", advance_service=dict(name=name))

    def chat(self):
        form = dict(text="note", from_form=True, values=[dict(name="text", value="from a form")])
        [channel] = self.row("channel", "chat_incidents", [""])
        self.send(chat=dict(self.pick(form, *[dict(text=text) for text in CHAT]), provider="slack0",
                            member=ADDRESSES["SLACK"] % 9, id=str(self.state.index), channel_id=channel))

    def email(self):
        [generation] = self.row("generation", "mailboxes", [0])
        poll = dict(name="inbox", generation=generation)
        self.send(mailbox=dict(poll, failure=self.pick("", "", "login failed")))
        for uid in range(3):
            self.send(mailbox=dict(
                poll, from_validity=min(uid, 1), from_uid=uid, to=dict(validity=1, uid=uid + 1, fingerprints=[uid]),
                **self.pick(dict(ignored=True), *[dict(resolve=resolve, signal=dict(key="k0", summary="UPS on battery"))
                                                  for resolve in (False, False, True)])))

    def call(self):
        report = dict(hotline="night", call=f"CA{self.state.index}", caller="+15551230142",
                      contacts=self.row("id", "contacts", [1]))
        for fields in self.some([dict(state=1, wait_seconds=60), dict(state=2), dict(state=3, unconnected=1),
                                 dict(state=3, only_if_known=True),
                                 dict(state=4, recording_id="RE1", transcript="The shop is down")], 3):
            self.send(hotline_report=dict(report, **fields))

    def primary_pager(self):
        [sealed] = self.row("hex(sealed)", "primary_secrets WHERE slot = ''", [""])
        key = self.pick("k0", "k1")
        trigger = dict(workloads.web_event("TRIGGER", key=key, summary="replica lags", severity=1)["intake"],
                       key_hash=key_hash("db"))
        event = dict(name="first", secret_hash=encoded(hashlib.sha256(bytes.fromhex(sealed)).digest()), person="Pat",
                     action=self.random.randint(0, 5), key=self.pick(key, ""), title="replica lags",
                     created_ms=self.now, at_ms=self.now)
        for fields in self.random.sample([dict(intake=trigger), dict(primary_event=event)], 2):
            self.send(**fields)

    def shifts(self):
        user, cover = self.random.sample(PEOPLE, 2)
        self.send(user, set_handoff_note=dict(schedule="primary", text=self.pick("Watch the disk", SECRET, "")))
        self.send("ada", request_time_off=dict(user=user, ends_at=self.timestamp(4 * 86400)))
        time_off = dict(id=f"off-{self.newest('time_off')}")
        self.send(cover, accept_shift=dict(time_off, schedule="primary", starts_at=self.timestamp(3600),
                                           ends_at=self.timestamp(2 * 86400), dry_run=self.pick(False, False, True)))
        if self.pick(True, True, False):
            self.send(user, delete_time_off=time_off)

    def replace_schedule(self):
        """The shifts of a deleted schedule stay for reports."""
        self.update("policy", "main", steps=[dict(users=["bob"])])
        self.send("ada", delete_schedule=dict(name="primary"))
        self.edit_schedule()
        self.update("policy", "main", steps=[dict(schedules=["primary"], wait="120s"), dict(teams=["ops"])])

    def single_sign_on(self):
        self.send("ada", set_oidc=dict(sealed=self.secret(2), oidc=dict(
            issuer="https://id.example.org", client_id="watchfire", suffix="@example.org", create_users=True,
            default_role="ROLE_RESPONDER", group_teams=[dict(group=self.pick("sre", "dev"), team="ops")])))
        [[self.oidc_revision]] = self.state.select("last_seq", "meta")
        self.send(oidc_session=dict(user=self.pick("sso", "dan"), revision=self.oidc_revision, browser="Firefox",
                                    secret_hash=self.secret(), groups=self.some(["sre", "dev"], 2)))

    def report(self):
        node, item = self.pick(*self.nodes), dict(signal=dict(key="k0", summary="disk is full", severity=1))
        self.send(**self.pick(
            dict(who="bob", report_change=dict(service=self.pick(*SERVICES), summary=self.pick(*TEXTS), author="Bob",
                                               source="ci", url="https://example.org/1", at=self.timestamp(-60))),
            dict(intake=dict(key_hash=key_hash("web"), items=[dict(item, action="INTAKE_ACTION_CHANGE", unlisted=True),
                                                              dict(item, action="INTAKE_ACTION_UPDATE",
                                                                   raises_severity=True)])),
            dict(who="ada", trigger_alert=dict(service="web", signal=dict(summary="A test", test=True))),
            dict(reply=dict(workloads.sms_reply(self.pick(*PEOPLE), "ack")["reply"], delayed=True)),
            dict(tick=dict(started_ms=self.now - 5000)),
            dict(liveness=dict(members=[dict(name=node, health=1, rolled_back_ms=self.pick(0, self.now))])),
            dict(who=node, paths=dict(node=node, changes=[dict(
                path="url", target=self.pick(0, 7, 7), cause=self.pick("", "url"), summary=self.pick(*FAILURES))]))))

    def cluster_settings(self):
        settings = self.pick(
            dict(logLevel=self.pick("warn", "loud")), dict(selfMonitoringPolicy=self.pick("main", "")),
            dict(domain="page.example.org", acmeEmail="ops@example.org", publicConsole=True),
            dict(behindProxy=True, proxyListen="loopback"), dict(heartbeatUrl="https://example.org/{node}"),
            dict(s3Url="s3://acme/pager", s3Endpoint="https://s3.example.org", s3Region="eu", s3AccessKeyId="AK"))
        self.send("ada", **self.pick(
            dict(update_settings=dict(settings=settings, update_mask=",".join(settings))),
            dict(import_settings=dict(settings=settings, sets_console=True)),
            dict(set_s3_secret=dict(sealed=self.secret(2)))))

    def rotate_key(self):
        self.send("ada", rotate_key={})
        [rotation] = self.row("n", f"marks WHERE name = 'rotation' AND kind = {MARK_KEY}", [0])
        key = self.random.randbytes(32).hex()
        self.send(key_rotation=dict(rotation=rotation, offer=dict(id=key)))
        for node in self.nodes[:self.pick(2, 3, 3)]:
            self.send(node, key_rotation=dict(rotation=rotation, receipt=dict(id=key, first="0" * 64)))
        before = bytes.fromhex(self.row("hex(sealed)", "mailboxes", [""])[0])
        self.send(key_rotation=dict(rotation=rotation, reencryption=dict(last=True, values=[dict(
            place="mailbox", row="inbox", before=encoded(before), after=encoded(key[:8].encode() + before[8:]))])))

    def rotate_ca(self):
        def new_ca():
            name = self.random.randbytes(8).hex()
            return dict(certificate=name, fingerprint=name, expires_ms=self.now + 10 ** 11, sealed_key=self.secret(),
                        cross_certificate="cross", chains=self.pick(True, False))

        def report(**fields):
            ca = self.newest("cluster_cas") or 0
            for node in self.nodes:
                self.send(node, ca_report=dict(fields, certificate=dict(
                    node=node, serial=f"ab{self.state.index:04x}", issuer=ca, newest_trusted=ca, oldest_trusted=ca,
                    holds_key=node == "fra-1", expires_at=self.timestamp(10 ** 7))))

        previous = new_ca()
        report(storage="CA_STORAGE_CLUSTER", share=previous, admin="ada")
        self.send("ada", renew_certificates=dict(days=90))
        self.send("ada", add_ca=dict(request={}, added=new_ca(), previous=dict(previous, sealed_key="")))
        report()
        self.send("ada", drop_ca={})
        self.send("ada", set_ca_storage=dict(storage=self.pick(1, 1, 2, 3)))

    def step(self):
        weights = {super().step: 70, self.resource: 10, self.customers: 10, self.chat: 9, self.report: 9,
                   self.primary_pager: 5, self.cluster_settings: 4, self.shifts: 3, self.calendar_rule: 3, self.call: 3,
                   self.email: 2, self.rename: 2, self.postmortem: 2, self.lifecycle: 2, self.single_sign_on: 1,
                   self.deleted_key: 0.7, self.rotate_key: 0.7, self.rotate_ca: 0.7, self.deliveries: 4,
                   self.replace_schedule: 0.7}
        self.random.choices(list(weights), list(weights.values()))[0]()


def schema4(seed):
    return workloads.paging(seed, Features)
