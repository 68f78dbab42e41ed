# SPDX-License-Identifier: Apache-2.0
"""The workload of schema 5, mixed with the commands, fields and rules that schema 6 added."""
import hashlib

import common
import recording
import workloads
import workloads_schema5
from workloads import PROVISIONAL, encoded, key_hash, web_event
from workloads_schema3 import SECRET
from workloads_schema5 import DAY_S, PROD, skip_key

PROVISIONAL_STORY = 10 ** 9  # WF_PROVISIONAL_STORY
QUIET, PRIVATE = "INCIDENT_VISIBILITY_QUIET", "INCIDENT_VISIBILITY_PRIVATE"
MONITORING = "watchfire"  # WF_OWNERS_SERVICE
SCRIBE = "INCIDENT_ROLE_SCRIBE"
SITREP = dict(what_is_broken="Payroll", impact="All staff", being_done="Rotating the key", who="bob")
NEW_FIELDS = [
    ("service", "batch", "never_urgent", [True, False]), ("probe", "home", "down_after", ["30s", "3601s"]),
    ("probe", "home", "proxy", ["http://proxy.example.org:3128", "", "socks5://proxy.example.org"]),
    ("site", "status", "mail_fallback_provider", ["email1", "", "sms0"]),
    ("heartbeat", "web-job", "summary", ["The nightly job is late", ""]), ("heartbeat", "db-job", "severity", [0, 3]),
    ("heartbeat", "web-job", "tags", [["a", "b"], []]), ("heartbeat", "web-job", "use_routes", [True, False])]


def status_post(incident, body, kind="ISSUE"):
    return dict(post_status=dict(request=dict(incident, kind="STATUS_KIND_" + kind, body=body,
                                              component_groups=["Shop"])))


def receipt_key(post, event_case, recipient):
    """As key_of() in spool/updates.c. Receipts are stored, so the logs must notice if their keys change."""
    numbers = b"".join(number.to_bytes(8, "little") for number in (post, 0, event_case))
    return int.from_bytes(hashlib.sha256(numbers + recipient.encode()).digest()[:8], "little") >> 1


class Features(workloads_schema5.Features):
    def pack(self, who=None, request_id="", **fields):
        command = self.command_type.FromString(super().pack(who, **fields))
        command.request_id, command.request_id_assigned = request_id, not request_id
        return command.SerializeToString()

    def set_up(self):
        super().set_up()
        self.create("provider", name="email1", channel="CHANNEL_EMAIL", rank=1, url="smtp://example.org",
                    account="account", sender="pager@example.org")

    def last_incident(self):
        return dict(incident_id=f"INC-{self.newest('incidents')}")

    def drain(self, *pauses, **outcome):
        for seconds in pauses:
            self.advance(seconds)
            self.deliveries(**outcome)

    # Quiet and private incidents

    def declare_restricted(self, visibility, who="bob", **request):
        self.send(who, declare_restricted=dict(visibility=visibility, salt=self.secret(), request=dict(
            request, title="The payroll key has leaked", severity="SEVERITY_SEV1", services=["web"],
            component_groups=["Shop"], call_url="https://meet.example.org/payroll")))
        return self.last_incident()

    def quiet_incident(self):
        self.send("ada", trigger_alert=dict(service="web", signal=dict(summary="An unusual login")))
        incident = self.declare_restricted(QUIET, **self.pick({}, self.last_alert()))
        self.send("bob", post_sitrep=dict(incident, **SITREP))
        self.send("bob", add_incident_members=dict(incident, users=["cat"]))
        self.send("bob", disclose_incident=incident)
        if self.pick(True, False):
            self.send("bob", change_incident_state=dict(incident, to="INCIDENT_STATE_RESOLVED"))
        for user in "cat", self.pick("ada", "bob"), "bob":
            self.send(user, announce_incident=incident)
        self.drain(1, 5, outcome=2)

    def private_texts(self, incident):
        for command, fields in dict(
                change_incident_state=dict(to="INCIDENT_STATE_CONFIRMED", reason="Seen in the logs"),
                add_note=dict(text=SECRET), post_sitrep=SITREP, add_task=dict(title="Rotate the key"),
                add_link=dict(url="https://vault.example.org/payroll", title="Vault"),
                add_vendor_ticket=dict(ticket=dict(vendor="Bank", ticket="4711", state="open")),
                call_people=dict(targets=["user:cat"], why="Please rotate the key"),
                offer_role=dict(role=SCRIBE, to="cat")).items():
            self.send("bob", **{command: dict(incident, **fields)})
        self.send("bob", **status_post(incident, "We are investigating."))

    def private_incident(self):
        self.declare_restricted(0)
        incident = self.declare_restricted(PRIVATE)
        self.private_texts(incident)
        self.send("cat", accept_role=dict(incident, role=SCRIBE))
        for fields in (dict(who="dan", add_note=dict(incident, text="Not a member")),
                       dict(who="dan", add_incident_members=dict(incident, users=["dan"])),
                       dict(who="bob", merge_incident=dict(incident, into="INC-1")),
                       dict(who="bob", announce_incident=incident),
                       dict(who="ada", add_incident_members=dict(incident, users=["ada"])),
                       dict(who="bob", add_incident_members=dict(incident, teams=["ops"])),
                       *[dict(who="cat", remove_incident_member=dict(incident, user=user)) for user in ("bob", "cat")]):
            self.send(**fields)
        self.drain(1, outcome=2)
        ending = self.pick("redacted", "member leaves", "resolved")
        if ending == "redacted":
            [[seq]] = self.state.select("last_seq + 1", "meta")
            self.send("bob", add_note=dict(incident, text="A password"))
            self.send("ada", redact_text=dict(seq=seq))
            self.send("bob", disclose_incident=incident)
            self.run_timers()
        elif ending == "member leaves":
            self.send("ada", revoke_role=dict(name="dan", successor="ada", shifts_successor="ada"))
            self.add_user("dan")
        else:
            self.send("bob", change_incident_state=dict(incident, to="INCIDENT_STATE_RESOLVED"))
        self.send("bob", disclose_incident=incident)

    # Posts without a quorum

    def post(self, known, who, command, **fields):
        """A spool item with a post that its node accepted. known: what that node knew, as a SpooledPost."""
        item = self.spool_item(self.now, command=encoded(self.pack(who, **command)), person=who)
        return dict(item, own_clock=False, good_at=2 ** 64 - 1, issued_ms=2 ** 63 - 1, judged_at=0,
                    post=dict(known, **fields))

    def known_to_node(self, incident, commander="ada"):
        [[seq]] = self.state.select("last_seq", "meta")
        return dict(node="iad-1", known_seq=seq, incident=incident, declared_ms=self.now, commander=commander, epoch=1)

    def spooled_declaration(self, who, **request):
        """Returns the item, and what its node knows afterwards."""
        known = self.known_to_node(self.spool_id + 1, who)
        return self.post(known, who, dict(declare_incident=dict(request, title="Mail is down", without_quorum=True)),
                         known_incidents=self.newest("incidents"), title="Mail is down", severity=1,
                         services=["web"]), known

    def spooled_updates(self, known, who):
        incident = dict(incident_id=f"INC-{known['incident']}")
        return [self.post(known, who, dict(add_note=dict(incident, text="From the outage"))),
                self.post(known, who, dict(post_sitrep=dict(incident, **SITREP))),
                self.post(known, who, status_post(incident, "Mail is delayed."),
                          story=PROVISIONAL_STORY + self.spool_id % PROVISIONAL_STORY + 1)]

    def merge(self, *items):
        self.now += 20000
        self.send(spool=dict(items=list(items)))
        self.drain(3, 2, 5, outcome=2)

    def declared_without_quorum(self):
        self.send("ada", trigger_alert=dict(service="web", signal=dict(summary="Mail bounces")))
        alert = self.pick({}, self.last_alert(), self.last_alert())
        self.send(**self.spooled(dict(who="bob", call_commander=self.last_alert()), person="bob"))
        declaration, known = self.spooled_declaration("bob", **alert)
        updates = self.spooled_updates(known, "bob")
        cases = recording.message_types(common.RELEASE.sources)[2].DESCRIPTOR.fields_by_name
        receipts = self.spool_item(self.now, sent=[
            dict(key=receipt_key(declaration["id"], cases["declared"].number, f"{lane} {address}"))
            for lane, address in self.state.select("lane, address", "(SELECT DISTINCT lane, address FROM outbound)")])
        rival, _ = self.spooled_declaration("cat", **alert)
        self.merge(declaration, *updates, receipts)
        self.merge(rival, updates[0])
        self.send("bob", add_note=dict(incident_id=f"INC-{declaration['id']}", text="By its provisional number"))

    def posted_without_quorum(self):
        self.send("ada", declare_incident=dict(title="Mail is slow", severity="SEVERITY_SEV1", first_responder="ada"))
        incident = self.last_incident()
        self.send("ada", change_incident_state=dict(incident, to="INCIDENT_STATE_CONFIRMED"))
        if self.pick(True, False):
            self.send("ada", **status_post(incident, "Mail is slow."))
        known = self.known_to_node(self.newest("incidents"))
        receipts = self.spool_item(self.now, sent=[dict(key=self.state.index, event=known["known_seq"]),
                                                   dict(key=-self.state.index, bulletin=self.newest("bulletins"))])
        updates = self.spooled_updates(known, "ada")
        self.now += 5000
        for fields in self.some([dict(change_incident_state=dict(incident, to="INCIDENT_STATE_RESOLVED")),
                                 dict(post_sitrep=dict(incident, **SITREP)), status_post(incident, "Mail is back."),
                                 dict(tick={})], 2):
            self.send("ada", **fields)
        self.merge(*updates, receipts)
        self.send("ada", change_incident_state=dict(incident, to="INCIDENT_STATE_RESOLVED"))

    def rejected_posts(self):
        known = self.known_to_node(1)
        passed_on = dict(self.spooled_updates(known, "ada")[0], good_at=1)
        self.revoke_node_certificate()
        self.merge(*self.spooled_updates(self.known_to_node(PROVISIONAL), "bob")[1:],
                   *self.spooled_updates(known, "nobody")[1:], passed_on)

    def retried_posts(self):
        """The first attempt had reached the log."""
        retry = dict(request_id=f"retry{self.state.index}", fingerprint=self.secret())
        declare = dict(retry, declare_incident=dict(title="Login fails", severity="SEVERITY_SEV2"))
        known = self.known_to_node(self.spool_id + 1)
        first = self.post(known, "ada", declare, known_incidents=self.newest("incidents"), title="Login fails")
        self.send("ada", **declare)
        chat = dict(text="note From chat", provider="slack0", member=workloads.ADDRESSES["SLACK"] % 9,
                    id=str(self.state.index), without_quorum=True)
        self.merge(first, *[dict(self.post(known, None, dict(chat=chat)), person="ada") for _ in range(2)])

    # Imports, and the fields that they need

    def import_records(self):
        name = f"import{self.state.index}"
        created = dict(action="CONFIG_ACTION_CREATED", service=dict(name=name, policy="main", shadow=True))
        record = dict(source="team/2", name=name, fingerprint=2)
        later = dict(source=self.pick("team/2", ""), name="renamed", fingerprint=self.pick(0, -3))
        for who, change in [("bob", dict(import_record=record)), ("ada", dict(config=created, import_record=record)),
                            ("ada", dict(import_record=later))]:
            name = f"set{self.state.index}"
            self.send(who, stage_changes=dict(name=name, changes=[dict(change=change)]))
            self.send(who, apply_changes=dict(name=name, staged=1))

    def schema6_fields(self):
        for kind, name, field, values in self.some(NEW_FIELDS, len(NEW_FIELDS)):
            self.update(kind, name, **{field: self.pick(*values)})

    def route_chain(self):
        last = self.pick(dict(to_service="web", use_target_routes=True), dict(policy="main"))
        routes = dict(web=dict(to_service="batch", use_target_routes=True),
                      batch=dict(to_service="db", use_target_routes=self.pick(True, False), wait_before_paging="40s"),
                      db=last)
        self.update("service", "batch", never_urgent=self.pick(True, False))
        for service, fields in routes.items():
            self.create("route", name="chain-" + service, service=service, matchers=["tags=chain"], **fields)
        self.create("route", name="refused", service="web", matchers=["a=b"], policy="main", use_target_routes=True)
        self.create("heartbeat", name="routed", service="web", every="60s", use_routes=True, tags=["chain"],
                    summary="The export is late", severity=self.pick(0, 2))
        self.send(intake=dict(key_hash=key_hash("web"), items=[dict(
            action="INTAKE_ACTION_TRIGGER", lease_seconds=240,
            signal=dict(key=f"chain{self.state.index}", summary="Routed", labels=[dict(name="tags", value="chain")]))]))
        self.send(**web_event("PING", key="routed"))
        self.drain(39, 2, 200)
        self.update("heartbeat", "routed", use_routes=self.pick(True, False))
        self.send(**web_event("PING", key="routed"))
        self.send("ada", delete_heartbeat=dict(name="routed"))
        for service in routes:
            self.send("ada", delete_route=dict(name="chain-" + service))

    # Changed rules

    def subscriber_fallback(self):
        self.update("site", "status", mail_provider=self.pick("email0", "email1"),
                    mail_fallback_provider=self.pick("", "email0", "email1"))
        self.status_updates()
        self.drain(1, 9, 30, outcome=6, detail=self.pick("550 no such user", "554 relay access denied"))
        self.drain(60, 300, outcome=2)

    def late_step(self):
        self.send("ada", trigger_alert=dict(service="db", signal=dict(summary="Overdue", severity=1, labels=[
            dict(name="env", value=str(self.state.index))])))
        self.drain(0, self.pick(150, 1000), 100, 200, outcome=2)

    def flapping_server(self):
        def verdict(**fields):
            self.send(liveness=dict(members=[dict(fields, name=self.nodes[-1])]))

        for seconds in 44, 2, 10:
            verdict(health=3)
            self.advance(seconds)
            verdict(health=1)
        verdict(health=1, stands_still=True)
        self.drain(30, 26)
        self.send("ada", resolve_alert=self.last_alert())
        self.drain(31)
        verdict(health=1)
        for work in [dict(key="restarts", summary="The server has restarted")], []:
            self.send(self.nodes[0], set_aside=dict(node=self.nodes[0], work=work))

    def suppressed_monitoring(self):
        def crashes(*keys):
            self.send(self.nodes[0], set_aside=dict(node=self.nodes[0], work=[
                dict(key=key, summary="A crash") for key in keys]))

        self.create("policy", name="operators", steps=[dict(users=["ada"])])
        self.create("service", name=MONITORING, policy="operators")
        crashes("probe/home")
        self.send("dan", snooze_alert=dict(self.last_alert(), duration="60s"))
        self.send("dan", create_silence=dict(silence=dict(name="monitoring", service=MONITORING,
                                                          ends_at=self.timestamp(300))))
        crashes("probe/home", "provider/bark")
        self.drain(61)
        self.send("ada", delete_silence=dict(name="monitoring"))
        crashes()

    def removed_settings(self):
        settings = dict(domain="page.example.org", acmeEmail="ops@example.org", s3Url="s3://acme/pager",
                        s3Endpoint="https://s3.example.org", s3Region="eu", s3AccessKeyId="AK")
        self.send(problems=dict(working=["hostname page.example.org", "bucket s3://acme/pager", "waking bob"]))
        for fields in settings, {}, dict(behindProxy=True), {}:
            self.send("ada", update_settings=dict(settings=fields, update_mask=",".join([*settings, "behindProxy"])))

    def key_of_deleted_service(self):
        name = f"gone{self.state.index}"
        self.create("service", name=name, policy="main")
        self.send("ada", create_routing_key=dict(service=name, secret_hash=key_hash(name)))
        self.send(intake=dict(web_event("TRIGGER", key="k", summary="Paged", labels=PROD)["intake"],
                              key_hash=key_hash(name)))
        self.send("ada", resolve_alert=self.last_alert())
        self.send("ada", delete_service=dict(name=name))
        request = dict(at=self.timestamp(0), status=401, message="unknown key", route="/v2/enqueue", node="fra-1")
        for no_alerts in self.pick(True, False), False:
            self.send(rejections=dict(rejections=[dict(hash_prefix=encoded(workloads.key_digest(name)[:8]),
                                                       request=request, count=1, no_alerts=no_alerts)]))

    def skipped_repeats(self):
        keys = [skip_key("updates", b""), skip_key("node/sounding", b"sms0")]
        self.send(skip=dict(index=self.state.index + 1, admin="ada",
                            work=[dict(key=key, description="some work") for key in keys]))
        self.status_updates()
        for state in 2, 1:
            self.send(sounding=dict(provider="sms0", state=state))
            self.drain(2, outcome=2)
        self.send("ada", unskip_work={})

    def scenarios(self):
        """Those of schema 5 have logs of their own."""
        return [self.quiet_incident, self.private_incident, self.declared_without_quorum, self.posted_without_quorum,
                self.posted_without_quorum, self.rejected_posts, self.retried_posts, self.import_records,
                self.schema6_fields, self.route_chain, self.subscriber_fallback, self.late_step, self.flapping_server,
                self.suppressed_monitoring, self.removed_settings, self.key_of_deleted_service, self.skipped_repeats]


class RareCases(Features):
    """Rules that need a certain order of commands, or many steps."""

    def private_edge_cases(self):
        self.declare_restricted(PRIVATE, first_responder="nobody")
        incident = self.declare_restricted(PRIVATE)
        for command, fields in dict(
                update_incident=dict(incident=dict(id=incident["incident_id"], title="Two keys"), update_mask="title"),
                trigger_alert=dict(incident, service="web", signal=dict(summary="Please look", details=SECRET)),
                add_incident_members=dict(incident, users=["cat", "dan"]),
                rotate_command=dict(incident, users=["bob", "cat"], turn="3600s"),
                offer_role=dict(incident, role=SCRIBE, to="cat")).items():
            self.send("bob", **{command: fields})
        for _ in range(2):
            self.send("bob", remove_incident_member=dict(incident, user="cat"))
        self.merge(*self.spooled_updates(self.known_to_node(self.newest("incidents"), "bob"), "bob"))

    def concurrent_posts(self):
        """The cluster's sitrep is older than the node's. Then a receipt shows that the node sent an outdated update."""
        self.send("ada", declare_incident=dict(title="DNS fails", severity="SEVERITY_SEV1"))
        known = self.known_to_node(self.newest("incidents"))
        self.send("ada", post_sitrep=dict(self.last_incident(), **SITREP))
        self.now += 5000
        self.merge(*self.spooled_updates(known, "ada"))
        outdated = self.newest("bulletins")
        self.send("ada", **status_post(self.last_incident(), "DNS is back.", "UPDATE"))
        self.merge(self.spool_item(self.now, sent=[dict(key=1, bulletin=outdated)]))

    def superseded_story(self):
        """The status page has only the superseded post when the incident is resolved."""
        self.send("ada", declare_incident=dict(title="NTP fails", severity="SEVERITY_SEV3"))
        self.merge(*self.spooled_updates(self.known_to_node(self.newest("incidents"), "bob"), "bob"))
        self.send("ada", change_incident_state=dict(self.last_incident(), to="INCIDENT_STATE_RESOLVED"))

    def page_for_rejected_declaration(self):
        page = dict(targets=["user:cat"], why="Please join", incident_id=f"INC-{PROVISIONAL}")
        self.send(**self.spooled(dict(who="bob", call_people=page), person="bob"))

    def undeliverable_before_production(self):
        self.send("ada", grant_role=dict(name="new", kind="ACTOR_KIND_USER", role="ROLE_RESPONDER"))
        self.create("policy", name="unreachable", steps=[dict(users=["new"])])
        self.create("service", name="prototype", policy="unreachable", stage="STAGE_DEVELOPMENT")
        self.send("ada", trigger_alert=dict(service="prototype", signal=dict(summary="It fails", severity=1)))
        self.drain(1, 60, 600)

    def long_private_incident(self):
        """Its events are opened in several batches."""
        incident = self.declare_restricted(PRIVATE)
        for batch in range(21):
            self.state.record(self.now, [(1, self.pack("bob", add_note=dict(incident, text=f"Note {batch}.{i}")))
                                         for i in range(10)])
        self.send("bob", disclose_incident=incident)
        self.run_timers()

    def expired_receipts(self):
        for key in 1, 2:
            self.merge(self.spool_item(self.now, sent=[dict(key=key)]))
            self.advance(3 * DAY_S)


def rare_cases(seed):
    with recording.Recorder() as recorder:
        workload = RareCases(recorder, seed)
        for part in (workload.set_up, workload.private_edge_cases, workload.concurrent_posts, workload.superseded_story,
                     workload.page_for_rejected_declaration, workload.undeliverable_before_production,
                     workload.long_private_incident, workload.expired_receipts):
            part()
        return recorder.finish()


def schema6(seed):
    return workloads.paging(seed, Features)
