# SPDX-License-Identifier: Apache-2.0
"""The commands, fields and rules that schema 8 added, and its paging rules, one situation at a time."""
import itertools

import recording
import workloads
import workloads_schema7
from workloads import PEOPLE, encoded, key_hash
from workloads_schema5 import DAY_S
from workloads_schema6 import PRIVATE, SCRIBE, SITREP, status_post
from workloads_schema7 import COMMANDER, CRITICAL, DELIVERED, REFUSED, SENT, WARNING

OIDC = dict(issuer="https://id.example.org", client_id="watchfire", suffix="@example.org", create_users=True,
            default_role="ROLE_VIEWER", group_roles=[dict(group="sre", role="ROLE_COMMANDER")])


class Features(workloads_schema7.Features):
    def second_addresses(self):
        for node, address in (("fra-1", "192.0.2.1:7411"), ("iad-1", "192.0.2.1:7411"), ("fra-1", "no port"),
                              ("unknown", "192.0.2.2:7411"), ("fra-1", "")):
            self.send("ada", set_second_address=dict(name=node, second_address=address))

    def moved_alerts(self):
        self.send(**workloads.web_event("TRIGGER", key="moved", summary="Slow", severity=CRITICAL, values="B=93.4"))
        for service in "db", "db", "unknown":
            self.send("bob", move_alert=dict(self.last_alert(), service=service))
        self.send("ada", bulk_update_alerts=dict(action="BULK_ACTION_MOVE", service="batch", alert_ids=sorted(
            {f"ALT-{self.open_alert()}" for _ in range(3)})))
        self.send(**workloads.web_event("RESOLVE", key="moved"))

    def schema8_fields(self):
        self.update("provider", "sms0", summary_only=self.pick(True, False))
        self.send(sounding=dict(provider="sms0", state=1, no_compliance_profile=self.pick(True, False)))
        self.send("ada", update_settings=dict(settings=dict(incident_call_url="https://meet.example.org/standing"),
                                              update_mask="incidentCallUrl"))
        self.resolve(self.declare("It has the standing call"))
        incident = self.declare_restricted(PRIVATE)
        self.send("bob", trigger_alert=dict(incident, service="web", signal=dict(summary="Rotate", values="keys=2")))

    def outage_times(self):
        def outage(**times):
            return dict(outage={name: self.timestamp(seconds) for name, seconds in times.items()})

        incident = self.declare("Search fails", component_groups=["Shop"])
        post = dict(incident, body="Search fails.", component_groups=["Shop"])
        self.send("ada", post_status=dict(request=dict(post, kind="STATUS_KIND_ISSUE", **outage(started_at=-900))))
        self.resolve(incident)
        self.drain(1, 3600, DAY_S, outcome=DELIVERED)  # reminders of the open entry
        self.send("ada", **status_post(incident, "Search works again.", "RESOLVED"))
        for times in dict(ended_at=-DAY_S), dict(started_at=-2 * DAY_S), dict(ended_at=600):
            self.send("ada", edit_status_post=dict(request=dict(post, number=2, **outage(**times))))
        incident = self.declare("Nobody had posted it", component_groups=["Shop"])
        self.resolve(incident)
        self.send("ada", post_status=dict(request=dict(
            post, **incident, kind="STATUS_KIND_RESOLVED", **outage(started_at=-900, ended_at=-300))))

    def expiring_credentials(self):
        self.send("ada", create_token=dict(secret_hash=self.secret(), request=dict(
            name="deploy", role="ROLE_RESPONDER", expires_in=f"{60 * DAY_S}s")))
        token, issued = f"tok-{self.newest('tokens')}", self.now
        self.advance(45 * DAY_S)
        for _ in range(2):
            self.send(token_use=dict(ids=[token], certificates=[
                dict(user="bob", issued_ms=issued - 300 * DAY_S * 1000, expires_ms=issued + 60 * DAY_S * 1000)]))
            self.drain(2 * DAY_S, 1, outcome=DELIVERED)

    def admin_link_without_quorum(self):
        link, login = self.secret(), dict(node="iad-1", known_index=self.state.index)
        self.merge(*[
            dict(self.spool_item(self.now, command=encoded(command), person=person), own_clock=False, login=login)
            for person, command in [
                ("ada", self.pack("ada", create_session=dict(secret_hash=link, request=dict(
                    owner="bob", without_quorum=True)))),
                ("bob", self.pack(open_session=dict(link_hash=link, secret_hash=self.secret(), browser="Firefox")))]])

    def spooled_positions(self):
        """A server without a quorum has escalated an alert, which the cluster may have answered."""
        for meanwhile in "acknowledge", "resolve", None:
            self.send("ada", trigger_alert=dict(service="web", signal=dict(summary="Orders fail", severity=CRITICAL)))
            alert = self.newest("alerts")
            self.drain(0, outcome=DELIVERED)
            if meanwhile:
                self.send("bob", **{meanwhile + "_alert": self.last_alert()})
            self.now += 130000
            contact, user, channel = self.row("id, user, channel", "contacts WHERE user = 'cat'", [1, "cat", 1])
            page = dict(alias=self.spool_id + 1, key=f"p{self.spool_id}", kind=1, contact=contact, user=user,
                        channel=channel, alert=alert, alerts=1,
                        attempts=[dict(provider="sms0", node="iad-1", outcome=DELIVERED)])
            self.merge(self.spool_item(self.now, page=dict(made_ms=self.now, since_ms=self.now, subject="web",
                                                           alerts=[alert], has_positions=True, page=page)),
                       self.spool_item(self.now, positions=[dict(
                           alert=alert, round=1, step=2, began_ms=self.now, ends_ms=self.now + 300000, reached=True)]))

    def scenarios(self):
        """Those of earlier schemas have logs of their own."""
        return [self.second_addresses, self.moved_alerts, self.schema8_fields, self.outage_times,
                self.expiring_credentials, self.admin_link_without_quorum, self.spooled_positions]


class PagingRules(workloads_schema7.PagingRules):
    def intake_at(self, service, action, key, severity=CRITICAL, **labels):
        self.service = service
        return self.intake(action, key, severity, **labels)

    def respond(self, user, answer, alert):
        if answer:
            self.send(user, **{answer + "_alert": alert})

    # Dependencies

    def dependent_services(self, **fields):
        """Returns a database, a service that depends on it, and the first person of each."""
        database_user, _ = self.new_service(["SMS"], ack_timeout="600s")
        database = self.service
        user, _ = self.new_service(["SMS"], depends_on=[database], **fields)
        return database, self.service, database_user, user

    def causes(self):
        for severity, answer, symptom_first in itertools.product(
                [CRITICAL, WARNING], ["acknowledge", "snooze", None], [False, True]):
            database, app, user, _ = self.dependent_services(**self.pick({}, dict(inhibit_for="400s")))
            if symptom_first:
                self.intake_at(app, "TRIGGER", "early", host="a")
                self.run(20)
            cause = self.intake_at(database, "TRIGGER", "cause", severity, host="a")
            self.intake_at(app, "TRIGGER", "errors", host="a")
            self.run(40, self.pick(DELIVERED, DELIVERED, REFUSED))
            self.respond(user, answer, cause)
            self.intake_at(app, "TRIGGER", "latency", WARNING, host="b")
            self.run(self.pick(100, 700))
            self.intake_at(database, "RESOLVE", "cause")
            self.run(60)
            self.intake_at(app, "RESOLVE", "errors")
            self.run(320)

    def changed_causes(self):
        for change in "dependency", "move", "merge", "incident", "escalate", "maintenance", "second cause":
            database, app, user, app_user = self.dependent_services()
            self.new_service(["SMS"], depends_on=[app], group_by=["host"], group_window="300s")
            edge = self.service
            cause = self.intake_at(database, "TRIGGER", "cause")
            symptom = self.intake_at(app, "TRIGGER", "errors")
            for key in "one", "two":
                self.intake_at(edge, "TRIGGER", key, host="a")
            self.run(30)
            if change == "dependency":
                self.update("service", app, depends_on=[])
            elif change == "move":
                self.send(user, move_alert=dict(cause, service="web"))
            elif change == "merge":
                self.send(user, merge_alert=dict(cause, into=self.intake_at(database, "TRIGGER", "disk")["alert_id"]))
            elif change == "incident":
                self.declare("The database is down", user, services=[database], **cause)
            elif change == "escalate":
                self.send(app_user, escalate_alert=symptom)
            elif change == "maintenance":
                self.update("service", database, maintenance_ends_at=self.timestamp(300))
            else:
                self.intake_at(database, "TRIGGER", "disk")
            self.run(350)
            self.intake_at(database, "RESOLVE", "cause")
            self.run(100)

    # Moves and edits

    def moves(self):
        for target, answer in itertools.product(
                ["plain", "maintenance", "silence", "hours", "wait", "dependency", "group"], ["acknowledge", None]):
            self.new_service(["SMS"], **dict(
                maintenance=dict(maintenance_ends_at=self.timestamp(400)), wait=dict(wait_before_paging="200s"),
                hours=dict(support_hours=self.hours(400, 4000), time_zone="UTC"), dependency=dict(depends_on=["db"]),
                group=dict(group_by=["cluster"])).get(target, {}))
            to = self.service
            user, _ = self.new_service(["SMS"], group_by=["cluster"], group_window="300s")
            if target == "silence":
                self.create("silence", name=to, service=to, ends_at=self.timestamp(400))
            elif target == "dependency":
                self.send("ada", trigger_alert=dict(service="db", signal=dict(summary="The cause", severity=CRITICAL)))
            alerts = [self.intake("TRIGGER", f"host{number}", cluster="a") for number in range(3)]
            self.run(30)
            self.respond(user, answer, alerts[0])
            self.send("ada", **self.pick(
                dict(move_alert=dict(alerts[0], service=to)), dict(bulk_update_alerts=dict(
                    action="BULK_ACTION_MOVE", service=to, alert_ids=[alert["alert_id"] for alert in alerts]))))
            self.run(200)
            self.intake("TRIGGER", "host0", cluster="a")
            self.run(300)
            self.intake("RESOLVE", "host0")

    def policy_edits(self):
        for edit, seconds in itertools.product(range(7), [30, 330]):
            first, second = self.new_service(["SMS"], ack_timeout="300s")
            self.intake("TRIGGER", "escalates")
            self.send(first, acknowledge_alert=self.intake("TRIGGER", "acknowledged"))
            self.run(seconds)
            one, two = dict(users=[first], wait="300s"), dict(users=[second], wait="300s")
            if edit == 6:
                self.update("service", self.service, policy="main")
            else:
                self.update("policy", self.service, steps=[
                    [dict(one, users=[first, "bob"]), two], [one, dict(two, users=["bob"])], [one],
                    [dict(one, wait="60s"), two], [one, two, dict(users=["bob"])], [two, one]][edit])
            self.run(400)

    def idle_timeouts(self):
        for answer in "acknowledge", "snooze", None:
            user, _ = self.new_service(["SMS"], idle_timeout="900s", ack_timeout="600s")
            name = self.service
            self.create("heartbeat", name=name, service=name, every="300s", grace="60s")
            self.create("probe", name=name + "-site", url="https://example.org", service=name)
            for action in "PING", "PING_FAILED":
                self.intake(action, name)
            self.probe_fails(name + "-site")
            for key in "quiet", "repeats":
                self.intake("TRIGGER", key)
            for [alert] in self.state.select("id", "open_alerts"):
                self.respond(user, answer, dict(alert_id=f"ALT-{alert}"))
            self.run(600)
            self.intake("TRIGGER", "repeats")
            self.run(1500)
            self.intake("PING", name)
            self.send("ada", delete_heartbeat=dict(name=name))
            self.send("ada", delete_probe=dict(name=name + "-site"))

    def probe_fails(self, name):
        votes = [dict(region=node[:3], node=node, vote=3, error="timeout") for node in self.nodes]
        self.send(probe_verdict=dict(revision=self.revision(name),
                                     changed=dict(probe=name, condition=dict(verdict=3, votes=votes))))

    def service_without_steps(self):
        self.new_service()
        self.update("service", self.service, policy="")
        self.intake("TRIGGER", "disk")
        self.run(400)
        self.update("service", self.service, policy=self.service)
        self.run(100)

    # Answers

    def held_acknowledgements(self):
        for hold, who in itertools.product(["incident", "maintenance", "hours", "group", None], ["paged", "volunteer"]):
            paged, _ = self.new_service(["SMS"], ack_timeout="300s", **dict(
                hours=dict(support_hours=self.hours(-600, 200), time_zone="UTC"),
                group=dict(group_by=["cluster"], group_window="900s")).get(hold, {}))
            user = paged if who == "paged" else self.person("SMS")
            alert = self.intake("TRIGGER", "host1", cluster="a")
            self.intake("TRIGGER", "host2", cluster="a")
            self.run(20)
            self.send(user, acknowledge_alert=alert)
            if hold == "incident":
                incident = self.declare("The disks fail", user, **alert)
            elif hold == "maintenance":
                self.update("service", self.service, maintenance_ends_at=self.timestamp(600))
            elif hold == "group":
                self.intake("RESOLVE", "host1")
            self.run(500)
            if hold == "incident":
                self.resolve(incident, user)
            elif hold == "hours":
                self.update("service", self.service, support_hours=self.hours(100, 3000))
            self.run(500)

    def answered_rate_limits(self):
        self.send("ada", grant_role=dict(name="cat", kind="ACTOR_KIND_USER", role="ROLE_COMMANDER"))
        self.update("schedule", "primary", commanders=True)
        for channel, answers in itertools.product(["SMS", "VOICE", "PUSHOVER"], [False, True]):
            user, _ = self.new_service([channel, "SLACK"], wait="120s")
            for number in range(8):
                alert = self.intake("TRIGGER", f"host{number}")
                self.run(12, self.pick(SENT, DELIVERED))
                if answers and number % 3 == 2:
                    self.send(user, acknowledge_alert=alert)
            self.send(answer=dict(page=self.newest_page(user), call_commander=True))
            self.run(300)

    # Incidents

    def team_requests(self):
        for has_rotation, answer in itertools.product([True, False], ["ACKNOWLEDGE", "ESCALATE", "silent", "refused"]):
            members = [*self.new_service(["SMS"]), self.person("VOICE")]
            team = self.service
            self.create("team", name=team, members=members, chat_channel="#" + team)
            if has_rotation:
                self.update("service", team, team=team)
            incident = self.declare("Refunds fail", services=[team])
            self.send("ada", call_people=dict(incident, targets=["team:" + team, "team:ops"], why="Please join"))
            self.run(20, REFUSED if answer == "refused" else DELIVERED)
            if answer.isupper():
                self.send(answer=dict(page=self.newest_page(members[0]), answer="ANSWER_" + answer))
            self.run(400)
            self.resolve(incident)

    def reminders_and_offers(self):
        for active, role in itertools.product([True, False], [SCRIBE, COMMANDER]):
            commander, colleague = self.new_service(["SMS"])
            incident = self.declare("Login fails", commander, **self.intake("TRIGGER", "disk"))
            self.send(commander, change_incident_state=dict(incident, to="INCIDENT_STATE_CONFIRMED"))
            self.send(commander, post_sitrep=dict(incident, next_due_in="600s", **SITREP))
            self.run(550)
            for user in [commander, colleague] if active else []:
                self.send(user, add_note=dict(incident, text="Looking at the replica"))
            self.send(commander, offer_role=dict(incident, role=role, to=colleague))
            self.send(commander, add_task=dict(incident, title="Roll back", owner=colleague))
            self.run(1500)
            self.resolve(incident)

    def postmortem_texts(self):
        public = dict(publicTitle="Search", publicWhatHappened="A fault.", publicRemedy="More tests.")
        ways = [{}, dict(on_status_site=True), dict(version=1), dict(version=2), dict(withdraw=True)]
        self.create("site", name="status", url="https://status.example.org", groups=["Shop"])
        for more, first in itertools.product([{}, public, dict(public, separateVersions=True)], ways[:4]):
            incident = self.declare("Search fails", component_groups=["Shop"])
            self.send("ada", change_incident_state=dict(incident, to="INCIDENT_STATE_CONFIRMED"))
            self.resolve(incident)
            texts = dict(more, apology="We are sorry.", whatHappened="A bad release.", remedy="A canary.")
            for how in first, *self.some(ways, 3):
                self.send("ada", update_postmortem=dict(postmortem=dict(incident, **texts),
                                                        update_mask=",".join(texts)))
                self.send("ada", publish_postmortem=dict(incident, **how))
                texts = dict(remedy=f"Canary {self.state.index}.")

    def linked_accounts(self):
        """Accounts at the identity provider log in with various names and addresses, while the users change."""
        def configure(**fields):
            [[self.oidc_revision]] = self.state.select("last_seq + 1", "meta")
            self.send("ada", set_oidc=dict(sealed=self.secret(2), oidc=dict(OIDC, **fields)))

        def log_in(account, user, email):
            groups = self.pick([], ["sre"], ["dev"])
            self.send(oidc_session=dict(
                user=user, email=email, subject_hash=key_hash(account), revision=self.oidc_revision, browser="Firefox",
                secret_hash=self.secret(), groups=groups, group_role="ROLE_COMMANDER" if groups == ["sre"] else 0,
                sent=dict(groups=groups, groups_claim=1 if groups else self.pick(1, 2, 3))))

        configure()
        self.send("ada", set_login_email=dict(user="bob", email="robert@example.org"))
        self.send("ada", set_login_email=dict(user="ada", email="lovelace@example.org"))
        for change in [
                lambda: self.send("ada", invite_user=dict(secret_hash=self.secret(), request=dict(name="cat"))),
                lambda: self.send("ada", revoke_role=dict(name="eve", successor="ada")),
                lambda: configure(client_id="other"), lambda: configure(issuer="https://id.example.net"),
                lambda: self.send("ada", set_login_email=dict(user="bob", email="bob@example.org")), configure]:
            for account, user in [("ada's namesake", "ada"), ("ada", "lovelace"), ("bob", "robert"),
                                  ("bob's namesake", "bob"), ("cat", "cat"), ("cat again", "cat"), ("eve", "eve"),
                                  ("eve", "evelyn")]:
                log_in(account, user, self.pick(user + "@example.org", user + "@example.org", ""))
            log_in("dan", "", "robert@example.org")
            change()
        for user in PEOPLE:  # the sessions of people in a rotation last longer
            self.send("ada", create_session=dict(secret_hash=self.secret(), browser="Firefox",
                                                 request=dict(owner=user)))
        self.advance(15 * DAY_S)


SITUATIONS = {
    **workloads_schema7.SITUATIONS,
    "dependencies": ["causes", "changed_causes"],
    "edits": ["moves", "policy_edits", "idle_timeouts", "service_without_steps"],
    "acknowledgements": ["held_acknowledgements", "answered_rate_limits"],
    "incidents": ["team_requests", "reminders_and_offers", "postmortem_texts", "linked_accounts"]}


def paging_rules(topic, seed):
    with recording.Recorder() as recorder:
        workload = PagingRules(recorder, seed)
        for part in "set_up", *SITUATIONS[topic]:
            getattr(workload, part)()
        return recorder.finish()


def schema8(seed):
    return workloads.paging(seed, Features)
