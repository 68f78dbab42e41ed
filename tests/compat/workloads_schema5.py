# SPDX-License-Identifier: Apache-2.0
"""The workload of schema 4, mixed with the commands, fields and rules that schema 5 added."""
import hashlib

import common
import recording
import workloads
import workloads_schema4
from workloads import FAILURES, PEOPLE, SERVICES, encoded, key_hash, web_event
from workloads_schema4 import UTC

DAY_S = 86400
DUE_CONTACT = 99  # WF_DUE_CONTACT
COMPONENTS = ["Shop", "API", "Search"]
PROD = [dict(name="env", value="prod")]
OUTCOME_FLAGS = "node_specific recipient_specific rang timed_out renew deferred node_fault gone".split()
NEW_FIELDS = [
    ("user", "bob", "no_low_urgency_fallback", [True, False]), ("provider", "pbx", "sip_extension", ["100", ""]),
    ("stakeholder", "leads", "no_internal_postmortems", [True, False]), ("mailbox", "inbox", "service", SERVICES),
    ("heartbeat", "batch-job", "service", ["batch", "db"]), ("site", "status", "auto_post", [["env=prod"], ["a=b"]]),
    ("site", "status", "groups", [COMPONENTS, COMPONENTS + ["Billing"]]),
    ("primary_pager", "first", "url", ["https://api.opsgenie.com", "https://api.atlassian.com/jsm/ops/integration"])]


def skip_key(kind, content):
    """As key_of() in skips.c. These keys are stored, so the logs must notice if they change."""
    return int.from_bytes(hashlib.sha256(kind.encode() + b"\0" + content).digest()[:8], "little") | 1


class Features(workloads_schema4.Features):
    def pack(self, who=None, client_schema=0, **fields):
        command = self.command_type.FromString(super().pack(who, **fields))
        command.caller.client_schema = client_schema
        return command.SerializeToString()

    def set_up(self):
        super().set_up()
        self.update("site", "status", groups=COMPONENTS, mail_provider="email0", webhooks=True, auto_post=["env=prod"],
                    auto_groups=["Shop"], auto_after="60s")
        for address in "pat@example.org", "kim@example.org", "lee@example.org", "https://example.net/hook":
            self.create("subscriber", address=address, confirmed=True)
        self.create("stakeholder", name="support", chat_provider="slack0", chat_channel="#support")
        self.create("vital", name="uptime", source="VITAL_SOURCE_AVAILABILITY", probes=["home"], bad_below="99",
                    service="web", on_bad=3, on_warning=2)

    def revision(self, name):
        return self.row("revision", f"things WHERE name = '{name}'", [0])[0]

    def last_alert(self):
        return dict(alert_id=f"ALT-{self.newest('alerts')}")

    def spooled(self, command, **fields):
        return dict(spool=dict(items=[self.spool_item(self.now, command=encoded(self.pack(**command)), **fields)]))

    def advance(self, seconds):
        self.now += seconds * 1000
        self.send(tick={})

    def deliveries(self, **fixed):
        """From schema 5, updates go through the outbox like pages."""
        commands = [self.pack(node, outcome=dict(page=page, attempt=attempt, **fixed or dict(
            {self.pick(*OUTCOME_FLAGS): self.pick(True, False)}, outcome=self.pick(1, 2, 2, 3, 4, 5, 6),
            detail=self.pick(*FAILURES, "is_archived"), retry_after_seconds=self.pick(0, 0, 90))))
            for page, attempt, node in self.state.select("page, attempt, node", "outbox")[-24:]]
        if commands:
            self.state.record(self.now, [(1, command) for command in commands])

    def provider_outage(self):
        self.status_updates()
        self.send(mail_report=dict(user=self.pick(*PEOPLE), name=f"week {self.state.index}", text="A quiet week"))
        outcome = self.pick(3, 4, 5, 6)
        for seconds in 0, 9, 9, 30, 300, 300, self.pick(600, DAY_S):
            self.advance(seconds)
            self.deliveries(outcome=outcome, detail="connection refused")
        self.problems()
        for state in 2, 1:
            self.send(self.nodes[0], sounding=dict(provider="email0", state=state))
        for seconds in 1, 60, 600:
            self.advance(seconds)
            self.deliveries(outcome=2)

    def status_updates(self):
        self.send("ada", declare_incident=dict(title="Search is slow", severity="SEVERITY_SEV1", first_responder="ada",
                                               component_groups=self.pick([], ["Shop"])))
        incident = dict(incident_id=f"INC-{self.newest('incidents')}")
        self.send("ada", change_incident_state=dict(incident, to="INCIDENT_STATE_CONFIRMED"))
        self.now += 20000
        self.send("bob", add_note=dict(incident, text="Queued", written_at=self.timestamp(self.pick(-60, -10, 60))))
        for state in "major_outage", "degraded", "operational":
            self.send("ada", client_schema=self.pick(0, 4), post_status=dict(request=dict(
                incident, kind="STATUS_KIND_ISSUE", body="Search is slow.", states={state: [self.pick(*COMPONENTS)]})))

    def problems(self):
        key = self.pick("problem/service web", "problem/mailbox inbox")
        for urgent in self.some([False, True], 2):
            self.send(problems=dict(working=["service web"], lasting=[dict(
                key=key, urgent=urgent, summary="Nobody can be paged", details="Add a contact method.",
                runbook="/docs/runbooks/undeliverable", subjects=["service web", "user bob"])]))
            alert = self.last_alert()
            for duration in self.some(["0s", "60s", "86400s", "9999999s"], 2):
                self.send(self.pick("ada", "ada", "bob"), accept_problem=dict(alert, duration=duration))
        self.advance(61)
        self.send(problems=dict(ended=self.pick([], [key])))

    def crashes(self):
        for node in self.some(self.nodes, len(self.nodes)):
            self.send(node, set_aside=dict(node=node, work=[
                dict(key=key, summary="Set aside: " + key)
                for key in self.some(["provider/sms0", "provider/voice0", "probe/home"], 3)[1:]]))

    def skipped_work(self):
        alert = web_event("TRIGGER", key="poison", summary="Crashes the servers")
        note = dict(who="ada", add_note=dict(incident_id="INC-1", text="Crashes the servers"))
        firing, noting = [self.command_type.FromString(self.pack(**fields)) for fields in (alert, note)]
        keys = [skip_key("alert/web", firing.intake.items[0].SerializeToString()),
                skip_key("/watchfire.v1.IncidentService/AddNote", noting.add_note.SerializeToString()),
                skip_key(f"timer/{DUE_CONTACT}", str(self.row("id", "contacts WHERE user = 'ada'", [1])[0]).encode())]
        self.send(skip=dict(index=self.state.index + 1, admin="ada", work=[
            dict(key=key, retry_key=skip_key("retry", b"f" * 32), description="some work") for key in keys]))
        self.advance(self.pick(61, 3700))
        for fields in alert, note, self.spooled(alert):
            self.send(**fields)
        self.send("ada", fingerprint=encoded(b"f" * 32), add_note=dict(incident_id="INC-1", text="A retry"))
        self.send("ada", unskip_work={})
        self.send(**note)

    def secrets(self):
        self.send("ada", set_backup_key=dict(backup_key="age1" + self.random.randbytes(8).hex(), sealed=self.secret(2)))
        self.send("ada", set_provider_secret=dict(name="email0", sealed=self.secret(2)))
        for table, name in ("mailboxes", "inbox"), ("providers", "email0"):
            stored = encoded(bytes.fromhex(self.row("hex(sealed)", f"{table} WHERE name = '{name}'", [""])[0]))
            self.send(refresh_token=dict(of_mailbox=table == "mailboxes", name=name, after=self.secret(2),
                                         before=self.pick(stored, stored, self.secret(2))))

    def new_fields(self):
        for kind, name, field, values in self.some(NEW_FIELDS, 4):
            self.update(kind, name, **{field: self.pick(*values)})

    def older_client(self):
        client = dict(who="ada", client_schema=self.pick(2, 3, 3, 4))
        self.send("ada", delete_stakeholder=dict(name="partner"))
        self.send(**client, create_stakeholder=dict(stakeholder=dict(name="partner", emails=["pat@example.net"])))
        self.send(**client, update_policy=dict(update_mask="steps", policy=dict(name="main", steps=[
            dict(schedules=["primary"], wait="120s"), dict(teams=["ops"])])))
        changes = [dict(config=dict(action="CONFIG_ACTION_UPDATED", stakeholder=dict(
                       name="leads", emails=["cto@example.org"], display_name=f"Leads {self.state.index}"))),
                   dict(config=dict(action="CONFIG_ACTION_CREATED", override=dict(
                       schedule="primary", user="dan", instead_of=self.pick("", "bob"), starts_at=self.timestamp(60),
                       ends_at=self.timestamp(DAY_S)))),
                   dict(contacts=dict(name="cat", login_email="cat@example.org",
                                      methods=[dict(channel="CHANNEL_NTFY", address="cat-topic")]))]
        name = f"set{self.state.index}"
        self.send(**client, stage_changes=dict(name=name, changes=[dict(change=change) for change in changes]))
        self.send(**client, apply_changes=dict(name=name, staged=len(changes)))

    def swap(self):
        asker, partner = self.random.sample(PEOPLE[1:], 2)
        first, second = [dict(starts_at=self.timestamp(at), ends_at=self.timestamp(at + 600)) for at in (60, 900)]
        self.create("override", schedule="primary", user=asker, **first)
        self.create("override", schedule="primary", user=partner, **second)
        self.send(asker, offer_shift=dict(first, schedule="primary", to=partner, in_return=second))
        offer = f"ovr-{self.newest('overrides')}"
        ending = self.pick("cancelled", "cancelled", "half served", "moved", "partner leaves")
        if ending == "moved":
            self.create("override", schedule="primary", user="ada", **self.pick(first, second))
        elif ending == "partner leaves":
            self.send(asker, request_time_off=dict(ends_at=self.timestamp(DAY_S), to=partner))
            self.send("ada", revoke_role=dict(name=partner, successor="ada", shifts_successor="ada"))
            self.advance(1)
            self.add_user(partner)
        else:
            self.send(partner, accept_shift=dict(id=offer))
            self.advance(700 if ending == "half served" else 1)
            for half in self.random.sample([offer, f"ovr-{self.newest('overrides')}"], 2):
                self.send(self.pick("ada", partner), client_schema=self.pick(0, 4), delete_override=dict(id=half))
        self.advance(1)

    def invitation(self):
        name, link = f"new{self.state.index}", self.secret()
        self.send("ada", invite_user=dict(secret_hash=link, encrypted_url=self.secret(3), request=dict(
            name=name, role="ROLE_RESPONDER", email=name + "@example.org", send_email=True)))
        self.deliveries()
        self.send(open_session=dict(link_hash=link, secret_hash=self.secret(), browser="Firefox"))

    def low_urgency(self):
        self.send("ada", trigger_alert=dict(service=self.pick(*SERVICES), signal=dict(summary="Tidy up", ticket=True)))
        for seconds in 61, 300:
            self.advance(seconds)
            self.deliveries(outcome=self.pick(2, 6))

    def lanes(self):
        """Drills, tests and role offers have their own rate limits."""
        self.send("ada", start_drill=dict(participants=PEOPLE, scenario=dict(name="short", title="Practice", cues=[
            dict(at="1s", alert="Search fails")])))
        drill = dict(incident_id=f"INC-{self.newest('incidents')}")
        self.send("ada", offer_role=dict(incident_id="INC-1", role="INCIDENT_ROLE_SCRIBE", to=self.pick(*PEOPLE[1:])))
        for test in True, False, True:
            self.send("ada", trigger_alert=dict(service="web", signal=dict(summary="Is it on?", test=test)))
            self.advance(self.pick(2, 118))
        self.send("ada", stop_drill=drill)

    def email_thread(self):
        self.send("ada", delete_mailbox=dict(name="inbox"))
        self.add("mailbox")
        emails = [{}, *self.some([{}, dict(resolve=True), dict(references=[1], reply_prefix=True), dict(resolve=True),
                                  dict(references=[9])], 5)]
        for uid, fields in enumerate(emails):
            sender = self.pick(1, 1, 2)
            self.send(mailbox=dict(
                fields, name="inbox", generation=self.row("generation", "mailboxes", [0])[0], from_validity=min(uid, 1),
                from_uid=uid, to=dict(validity=1, uid=uid + 1), more=self.pick(True, False), per_sender=True,
                sender_key=f"ups {sender}", email=dict(message_id=uid + 1, subject=9, sender=sender),
                signal=dict(key="ups", summary="UPS on battery", details="Since noon")))
            if self.pick(True, False, False):
                self.update("mailbox", "inbox", service=self.pick(*SERVICES))

    def redacted_call(self):
        report = dict(hotline="night", call=f"CA{self.state.index}", caller="+15551230142", state=4, recording_id="RE1")
        self.send("ada", delete_route=dict(name="calls"))
        self.create("route", name="calls", service="web", matchers=[self.pick("env=prod", "a=b")], to_service="batch")
        self.send(hotline_report=report)
        self.send("ada", redact_text=self.last_alert())
        self.run_timers()
        self.send(hotline_report=dict(report, transcript="The shop is down"))

    def primary_step(self):
        self.send("ada", delete_primary_pager=dict(name="first"))
        self.create("primary_pager", name="first", type=self.pick(1, 2), services=["db"], wait="120s",
                    forward=self.pick(True, True, False))
        secret, name, created = self.random.randbytes(64), f"lag{self.state.index}", self.now
        for slot in {}, dict(service="db"):
            self.send("ada", set_primary_pager_secret=dict(slot, name="first", sealed=encoded(secret)))

        def firing(key=name, **signal):
            return dict(intake=dict(web_event("TRIGGER", key=key, summary=key, labels=[dict(name="env", value=name)],
                                              **signal)["intake"], key_hash=key_hash("db")))

        def webhook(action):
            return dict(primary_event=dict(
                name="first", secret_hash=encoded(hashlib.sha256(secret).digest()), action=action, person="Pat",
                key=self.pick(name, name, ""), title=name, service=self.pick("", "db"), incident_id="Q" + name,
                service_id="P1", created_ms=created, at_ms=self.now))

        for fields in self.random.sample([webhook(1), firing(severity=2, ticket=self.pick(False, False, True))], 2):
            self.send(**fields)
        alert = self.last_alert()
        self.send(**firing(name + "b", severity=2))
        self.deliveries()
        for action in 2, 3, self.pick(4, 5, 5):
            self.now += 10000
            self.send(**webhook(action))
            self.send(**self.pick(
                dict(who="bob", unacknowledge_alert=alert), dict(who="bob", acknowledge_alert=alert),
                dict(who="ada", attach_alert=dict(alert, incident_id="INC-1")), dict(tick={}),
                self.spooled(firing(severity=2)), firing(severity=1)))

    def monitors(self):
        self.send(vital_measured=dict(name="uptime", revision=self.revision("uptime"),
                                      value=self.pick(50, 100) * 10 ** 6, one_region=self.pick(True, False)))
        for verdict, vote in (3, 3), self.pick((5, 3), (4, 4)), (1, 1):
            self.send(probe_verdict=dict(revision=self.revision("home"), changed=dict(probe="home", condition=dict(
                verdict=verdict, votes=[dict(region=node[:3], node=node, vote=vote, error="timeout")
                                        for node in self.nodes]))))
            if verdict == 3:
                self.send("ada", acknowledge_alert=self.last_alert())
            self.advance(500)

    def early_ping(self):
        self.send("ada", clock=UTC, create_heartbeat=dict(heartbeat=dict(
            name="hourly", service="web", cron="0 * * * *", time_zone="UTC", grace="60s")))
        self.advance(3600 - (self.now // 1000 + self.pick(30, 90, 91)) % 3600)
        self.send(**web_event("PING", key="hourly"))
        self.advance(200)
        self.send("ada", delete_heartbeat=dict(name="hourly"))
        self.send(**web_event("PING", key="hourly"))

    def late_firing(self):
        item = dict(signal=dict(key="late", summary="disk is full", labels=PROD), began_ms=self.now - 1000)
        for action in ["TRIGGER", "RESOLVE", "TRIGGER", "RESOLVE"][:self.pick(3, 4)]:
            self.send(intake=dict(key_hash=key_hash("web"), items=[dict(item, action="INTAKE_ACTION_" + action)]))
        self.advance(361)
        self.advance(61)  # the status page's automatic post outlasts a silence
        self.create("silence", name="late", matchers=["env=prod"], ends_at=self.timestamp(900))
        self.advance(400)
        self.send("ada", delete_silence=dict(name="late"))

    def rejected_traffic(self):
        name = f"gone{self.state.index}"
        self.send("ada", create_routing_key=dict(service="web", secret_hash=key_hash(name)))
        self.send(intake=dict(self.event()["intake"], key_hash=key_hash(name)))
        self.send("ada", delete_routing_key=dict(id=f"key-{self.newest('routing_keys')}"))
        request = dict(at=self.timestamp(0), status=401, message="unknown key", route="/v2/enqueue", node="fra-1")
        self.send(rejections=dict(rejections=[
            dict(hash_prefix=encoded(workloads.key_digest(name)[:8]), request=request, count=3),
            *[dict(streak_kind=kind, streak_name=subject, count=self.pick(1, 5))
              for kind, subject in ((3, "night"), (4, "first"), (6, "old.example.org"), (8, ""), (10, "night"))]]))

    def non_member(self):
        self.update("team", "ops", members=["bob", "cat"], restricted=False)
        self.send("dan", create_heartbeat=dict(heartbeat=dict(name="outside", service="web", every="3600s")))
        self.create("route", name="outside", service="batch", to_service="web", matchers=["a!=b"])
        for [silence] in self.state.select("name", "silences"):
            self.send("ada", delete_silence=dict(name=silence))
        self.update("service", "web", group_by=["env"], manager="cat", owner_team="ops")
        self.update("team", "ops", restricted=True)
        alerts, labels = [], [dict(name="env", value=str(self.state.index))]
        for user in "dan", "bob":
            self.send(user, trigger_alert=dict(service="web", signal=dict(summary="From " + user, labels=labels)))
            alerts.append(self.last_alert()["alert_id"])
        self.send("bob", merge_alert=dict(alert_id=alerts[1], into=alerts[0]))
        self.send("dan", update_heartbeat=dict(heartbeat=dict(name="outside", service="dan"), update_mask="service"))
        for user in "bob", "dan":
            self.send(user, trigger_alert=dict(service="batch", signal=dict(key="routed", summary="From " + user)))
        for kind in "heartbeat", "route":
            self.send(self.pick("bob", "cat"), **{"delete_" + kind: dict(name="outside")})
        self.send("ada", revoke_role=dict(name="cat", successor="ada", shifts_successor="ada"))
        self.add_user("cat")
        self.update("team", "ops", members=PEOPLE[1:], restricted=False)

    def servers(self):
        def members(nodes):
            self.send(members=dict(incarnation=1, configuration=self.state.index, members=[
                dict(name=node, region=node[:3], address=node + ":7411", role="MEMBER_ROLE_VOTER") for node in nodes]))

        members(self.nodes + ["gru-1"])
        self.send(liveness=dict(members=[
            dict(name=node, health=self.pick(1, 1, 3, 4), conditions=self.pick(0, 1, 2, 4, 8, 16),
                 disk_low=self.pick(True, False), backups_fail=self.pick(True, False))
            for node in self.nodes + ["gru-1"]]))
        self.send(acme=dict(hostname=f"h{self.state.index}.example.org", issuer="https://ca.example.org", revision=1,
                            node=self.nodes[0], attempts=5, failure="no such host"))
        for seconds in 70, 600:
            self.advance(seconds)
        members(self.nodes)
        self.send(liveness=dict(members=[dict(name=node, health=1) for node in self.nodes]))

    def chat_without_quorum(self):
        for text in "page bob Please look", f"ack ALT-{self.open_alert()}":
            chat = dict(text=text, provider="slack0", member=workloads.ADDRESSES["SLACK"] % 9, id=str(self.state.index))
            self.send(**self.spooled(dict(chat=chat), person="ada"))

    def scenarios(self):
        return [self.provider_outage, self.status_updates, self.problems, self.crashes, self.skipped_work, self.secrets,
                self.new_fields, self.older_client, self.swap, self.swap, self.invitation, self.low_urgency, self.lanes,
                self.email_thread, self.redacted_call, self.primary_step, self.primary_step, self.monitors,
                self.early_ping, self.late_firing, self.rejected_traffic, self.non_member, self.servers,
                self.chat_without_quorum, self.rotate_ca]

    def step(self):
        """Plays every scenario, with commands of the earlier schemas in between."""
        scenarios = self.scenarios()
        for scenario in self.random.sample(scenarios, len(scenarios)):
            scenario()
            self.deliveries()
            for _ in range(3):
                super().step()


class RareCases(Features):
    """Rules that need a quiet cluster or many steps."""

    def drain(self, rounds, seconds, **outcome):
        for _ in range(rounds):
            self.advance(seconds)
            self.deliveries(**outcome)

    def archived_channel(self):
        self.update("provider", "slack0", create_incident_channels=False, incident_channels=["#one", "#two"])
        self.drain(6, 2, outcome=2, message="C1 1.1")
        self.status_updates()
        self.drain(12, 20, outcome=6, recipient_specific=True, detail="is_archived")

    def long_outage(self):
        self.status_updates()
        self.drain(40, 10, outcome=3)
        self.send(distress=dict(text="The cluster has no quorum", since_ms=self.now - 60000))
        self.drain(120, 200, outcome=3)
        self.drain(6, 900, outcome=2)

    def unfinished_ca_rotation(self):
        added, previous = [dict(certificate=name, fingerprint=name, expires_ms=self.now + 10 ** 11, chains=True,
                                cross_certificate="cross") for name in ("new", "old")]
        self.send("fra-1", ca_report=dict(
            storage="CA_STORAGE_CLUSTER", share=dict(previous, sealed_key=self.secret()), admin="ada",
            certificate=dict(node="fra-1", serial="ab01", holds_key=True, expires_at=self.timestamp(10 ** 7))))
        self.send("ada", add_ca=dict(request={}, added=dict(added, sealed_key=self.secret()), previous=previous))
        self.send("ada", drop_ca={})

    def repeated_declaration(self):
        for text in "declare sev2 Login fails", "declare sev2 Login fails", "update next 30m: Login fails.":
            self.send(chat=dict(text=text, provider="slack0", member=workloads.ADDRESSES["SLACK"] % 9,
                                id=str(self.state.index)))

    def deleted_status_page(self):
        self.late_firing()
        self.send("ada", delete_site=dict(name="status"))


def rare_cases(seed):
    with recording.Recorder() as recorder:
        w = RareCases(recorder, seed)
        for part in (w.set_up, w.archived_channel, w.long_outage, w.non_member, w.unfinished_ca_rotation,
                     w.repeated_declaration, w.deleted_status_page):
            part()
        return recorder.finish()


def schema5(seed):
    return workloads.paging(seed, Features)


def migration(old):
    """The log of an older release's workload, then the migration that this release makes, and further commands."""
    with recording.Recorder() as recorder:
        logs = recording.load(old.fixtures / "logs.json.xz")
        richest = next(name for name in (f"schema{old.schema}-1", "features-1", "paging-1") if name in logs)
        for entry in logs[richest][:400]:
            term, time_ms, *words = entry["apply"].split()
            recorder.record(time_ms, [(via, bytes.fromhex(data)) for via, data in zip(words[::2], words[1::2])], term)
        workload = workloads.Paging(recorder, 1)
        workload.now = int(time_ms)
        workload.send(migrate=dict(schema=common.RELEASE.schema))
        while recorder.index < 500:
            workload.step()
        return recorder.finish()
