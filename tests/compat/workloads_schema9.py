# SPDX-License-Identifier: Apache-2.0
"""The commands, fields and rules that schema 9 added, and its paging rules, one situation at a time."""
import itertools
from collections.abc import Callable
from typing import Any

import recording
import workloads
import workloads_schema8
from workloads import key_hash
from workloads_schema5 import DAY_S
from workloads_schema7 import CRITICAL, DELIVERED, REFUSED, SENT, UTC, WARNING

Fields = dict[str, Any]
ADA_IN_SLACK = workloads.ADDRESSES["SLACK"] % 9
EU = dict(env="prod", region="eu", cluster="a")
# Labels of a cause and of a possible symptom: equal, different in one label, or missing on either side.
PLACES = [(EU, EU), (EU, dict(EU, env="staging")), (EU, dict(EU, region="us")), (EU, dict(EU, cluster="b")),
          (dict(EU, env="staging"), EU), (EU, {}), ({}, EU), (dict(environment="prod"), dict(environment="dev"))]


class Features(workloads_schema8.Features):
    def slash(self, text: str, **fields: Any) -> None:
        self.send(chat=dict(member=ADA_IN_SLACK, text=text, provider="slack0", id=str(self.state.index)) | fields)

    def report_ticket(self, outcome: str, **fields: Any) -> None:
        action, version = max(self.state.select("action, version", "tickets"), default=[0, 0])
        self.send(tracker_report=dict(fields, tracker="jira", revision=self.revision("jira"), action=action,
                                      version=version, outcome="TRACKER_OUTCOME_" + outcome))

    def trackers(self) -> None:
        self.create("tracker", name="jira", type="TRACKER_TYPE_JIRA_CLOUD", url="https://example.atlassian.net",
                    project="OPS", account="bot@example.org")
        self.send("ada", set_tracker_secret=dict(name="jira", sealed=self.secret(2)))
        self.send("ada", test_tracker=dict(name="jira"))
        self.send(tracker_report=dict(tracker="jira", revision=self.revision("jira"), outcome="TRACKER_OUTCOME_TESTED"))
        self.update("tracker", "jira", labels=["postmortem"])
        incident = self.declare("Exports fail")
        for owner in "bob", "":
            self.send("ada", add_task=dict(incident, title="Add a canary", owner=owner))
        self.send("ada", change_incident_state=dict(incident, to="INCIDENT_STATE_CONFIRMED"))
        self.resolve(incident)
        self.send("ada", convert_tasks=dict(incident, task_numbers=[1, 2], due_at=self.timestamp(DAY_S), team="ops"))
        self.report_ticket("CREATING")
        self.report_ticket("FAILED", detail="HTTP 401", refused=True, not_created=True)
        self.report_ticket("CREATING")
        for state in 1, 2:
            self.report_ticket("TICKET", ticket_id="100", key="OPS-1", status=f"Status {state}", state=state,
                               url="https://example.atlassian.net/browse/OPS-1")
        for wish in dict(unlink=True), dict(ticket="OPS-7"):
            self.send("ada", set_action_ticket=dict(incident, number=2, **wish))
        self.report_ticket("NO_TICKET")
        self.drain(2 * DAY_S, outcome=DELIVERED)
        self.send("ada", delete_tracker=dict(name="jira"))

    def provisioning(self) -> None:
        token = self.secret()
        ids = {f"scim{self.state.index}-{number}": self.state.index * 10 + number for number in range(6)}
        names = list(ids)

        def provision(name: str, active: bool, **fields: Any) -> None:
            self.send(scim=dict(fields, token_hash=token, id=ids[name], user=dict(
                user_name=name + "@example.org", emails=[name + "@example.org"], active=active, json="{}")))

        self.send("ada", set_oidc=dict(sealed=self.secret(2), oidc=dict(
            workloads_schema8.OIDC, default_role="ROLE_RESPONDER")))
        self.send("ada", create_scim_token=dict(secret_hash=token, url="https://page.example.org/scim/v2"))
        for name in names:
            provision(name, True, create=True)
        self.send(scim=dict(token_hash=token, id=self.state.index * 10, create=True, group=dict(
            display_name=f"sre-{self.state.index}", added=list(ids.values()))))
        provision(names[0], False)
        self.drain(1, 3700, outcome=DELIVERED)
        for name in names[1:5]:  # so many are held for an admin
            provision(name, False)
        self.drain(1, 3700, outcome=DELIVERED)
        self.send("ada", confirm_deactivations=dict(users=names[1:3]))
        self.send("ada", reactivate_users=dict(users=names[3:4]))
        provision(names[4], True)
        self.send(scim=dict(token_hash=token, id=ids[names[5]], deleted=True, user={}))
        for returning in False, True:
            self.send("ada", grant_role=dict(name=names[0], kind="ACTOR_KIND_USER", role="ROLE_VIEWER",
                                             returning=returning))
        self.send("ada", disable_scim={})

    def refresh_tokens(self) -> None:
        [[revision]] = self.state.select("last_seq + 1", "meta")
        self.send("ada", set_oidc=dict(sealed=self.secret(2), oidc=dict(
            workloads_schema8.OIDC, display_name=f"Acme {revision}")))
        self.send(oidc_session=dict(
            user="ida", email="ida@example.org", subject_hash=key_hash("ida"), revision=revision, browser="Firefox",
            secret_hash=self.secret(), refresh_token=dict(parts=[self.secret(2)])))
        for step, fields in [("ACCEPTED", dict(refresh_token=dict(parts=[self.secret(2)]))),
                             ("FAILED", dict(error="timeout")), ("REFUSED", {})]:
            self.advance(DAY_S)
            for name, more in ("BEGIN", {}), (step, fields):
                [serial] = self.row("serial", "oidc_refresh_tokens WHERE user = 'ida'", [0])
                self.send(oidc_check=dict(more, user="ida", serial=serial, step="OIDC_CHECK_STEP_" + name))

    def slack_members(self) -> None:
        self.send("ada", set_login_email=dict(user="dan", email="dan@example.org"))
        member = dict(id="U00000077", full=True, email="dan@example.org")
        for fields in dict(missing_scope=True), dict(members=[member]), dict(members=[dict(member, full=False)]):
            self.send(chat_members=dict(fields, provider="slack0"))
            self.slash("who", member=member["id"], sender=dict(member, name="Dan"))
        self.slash("status", member="U00000078", sender=dict(id="U00000078", full=True, name="A visitor"))

    def slack_actions(self) -> None:
        self.send("ada", trigger_alert=dict(service="web", signal=dict(summary="Carts fail", severity=CRITICAL)))
        alert = self.last_alert()["alert_id"]
        for text in ("", "status", "who ops", "takeover primary 2h", "handoff primary note All quiet", "handoff",
                     "cover primary 1h", f"note {alert} Looking", f"snooze {alert} 30m", f"reassign {alert} user:bob",
                     f"silence {alert} 2h because noise", "page all:ops Please join", f"resolve {alert}"):
            self.slash(text)
            self.deliveries(outcome=DELIVERED)

    def renamed_schedule(self) -> None:
        for old, new in ("primary", "first"), ("first", "primary"):
            self.send("ada", rename_schedule=dict(name=old, new_name=new), change_reason="CHG-42")

    def scenarios(self) -> list[Callable[[], None]]:
        """Those of earlier schemas have logs of their own."""
        return [self.trackers, self.provisioning, self.refresh_tokens, self.slack_members, self.slack_actions,
                self.renamed_schedule]


class PagingRules(workloads_schema8.PagingRules):
    # Causes and symptoms

    def places(self) -> None:
        for (of_cause, of_symptom), equal in itertools.product(PLACES, [[], ["env", "region"]]):
            database, app, user, _ = self.dependent_services()
            self.update("service", database, inhibit_equal=equal)
            cause = self.intake_at(database, "TRIGGER", "cause", **of_cause)
            self.intake_at(app, "TRIGGER", "errors", **of_symptom)
            self.run(40)
            self.send(user, acknowledge_alert=cause)
            self.intake_at(app, "TRIGGER", "latency", **of_symptom)
            self.run(100)
            self.intake_at(database, "RESOLVE", "cause")
            self.run(650)

    def waiting_times(self) -> None:
        for outcome, answer, delay in itertools.product(
                [DELIVERED, SENT, REFUSED], ["acknowledge", "snooze", None], [0, 840, 960]):
            database, app, user, _ = self.dependent_services()
            cause = self.intake_at(database, "TRIGGER", "cause", **EU)
            self.run(10, outcome)
            self.respond(user, answer, cause)
            self.run(delay, outcome)
            self.intake_at(app, "TRIGGER", "errors", **EU)
            self.run(1900 if answer else 700, outcome)

    def late_causes(self) -> None:
        for age, answer, (of_cause, of_symptom) in itertools.product(
                [60, 960], ["acknowledge", "resolve", None], PLACES[:3]):
            database, app, user, app_user = self.dependent_services(ack_timeout="600s")
            self.intake_at(app, "TRIGGER", "errors", **of_symptom)
            self.send(app_user, acknowledge_alert=self.intake_at(app, "TRIGGER", "latency", **of_symptom))
            self.run(age)
            self.respond(user, answer, self.intake_at(database, "TRIGGER", "cause", **of_cause))
            self.run(700)

    def recoveries(self) -> None:
        for answer, then in itertools.product(["acknowledge", None], ["recovers", "new cause", "new symptom", "stays"]):
            database, app, user, _ = self.dependent_services()
            self.new_service(["SMS"], depends_on=[app])
            edge = self.service
            self.respond(user, answer, self.intake_at(database, "TRIGGER", "cause", **EU))
            for service in app, edge:
                self.intake_at(service, "TRIGGER", "errors", **EU)
            self.run(200)
            self.intake_at(database, "RESOLVE", "cause")
            self.run(60)
            if then == "recovers":
                self.intake_at(app, "RESOLVE", "errors")
            elif then != "stays":
                self.intake_at(database if then == "new cause" else app, "TRIGGER", "next", **EU)
            self.run(1300)

    def releases(self) -> None:
        for way in "all", "team", "service", "link", "escalate", "reassign", "move", "worsen", "incident":
            database, app, user, app_user = self.dependent_services(team="ops")
            cause = self.intake_at(database, "TRIGGER", "cause", **EU)
            self.run(10)
            self.send(user, acknowledge_alert=cause)
            symptom = self.intake_at(app, "TRIGGER", "errors", 2, **EU)
            self.run(200)
            behind = dict(behind=cause["alert_id"])
            if way == "worsen":
                self.intake_at(app, "TRIGGER", "errors", **EU)
            elif way == "link":
                self.send(answer=dict(page=self.newest_page(user), release=behind))
            elif way == "incident":
                self.declare("The shop fails", app_user, **symptom)
            else:
                self.send(app_user, **dict(
                    all=dict(release_alerts=behind), team=dict(release_alerts=dict(behind, team="ops")),
                    service=dict(release_alerts=dict(behind, services=[app])), escalate=dict(escalate_alert=symptom),
                    reassign=dict(reassign_alert=dict(symptom, targets=["user:bob"])),
                    move=dict(move_alert=dict(symptom, service="batch")))[way])
            self.intake_at(app, "TRIGGER", "latency", **EU)
            self.run(400)

    def name_cause(self, who: str, people: dict[str, str], cause: Fields, symptom: Fields) -> None:
        request = dict(behind=cause["alert_id"], alert_ids=self.pick([], [symptom["alert_id"]]))
        if who == "link":
            self.send(people["cause"], acknowledge_alert=cause)
            self.send(answer=dict(page=self.newest_page(people["cause"]), hold=request))
            return
        if who == "commander":
            self.declare("The network fails", people[who], **cause)
        elif who != "bystander":
            self.send(people[who], acknowledge_alert=cause if who == "cause" else symptom)
        self.send(people[who], hold_alerts=request)

    def named_causes(self) -> None:
        for who, (of_cause, of_symptom) in itertools.product(
                ["cause", "symptom", "commander", "bystander", "link"], PLACES[:4]):
            user, _ = self.new_service(["SMS"], ack_timeout="600s", **self.pick({}, {}, dict(inhibit_equal=["env"])))
            network = self.service
            app_user, _ = self.new_service(["SMS"])
            app = self.service
            symptom = self.intake_at(app, "TRIGGER", "errors", **of_symptom)
            cause = self.intake_at(network, "TRIGGER", "cause", self.pick(CRITICAL, 2), **of_cause)
            self.run(40)
            self.name_cause(who, dict(cause=user, symptom=app_user, commander="ada", bystander="bob"), cause, symptom)
            self.intake_at(app, "TRIGGER", "latency", **of_symptom)
            self.run(400)
            self.send("ada", **self.pick(
                dict(release_alerts=dict(behind=cause["alert_id"])), dict(resolve_alert=cause),
                dict(hold_alerts=dict(behind=symptom["alert_id"], alert_ids=[cause["alert_id"]]))))
            self.run(700)
            if who == "commander":
                self.resolve(self.last_incident())

    def causes_in_chat(self) -> None:
        self.send("ada", create_contact=dict(code=123456, request=dict(contact=dict(
            channel="CHANNEL_SLACK", address=ADA_IN_SLACK))))
        self.send("ada", verify_contact=dict(contact_id=f"con-{self.newest('contacts')}", code="123456"))
        self.new_service(["SLACK", "SMS"], team="ops")
        cause = self.intake("TRIGGER", "cause", **EU)["alert_id"]
        self.intake_at("web", "TRIGGER", "errors", **dict(EU, region="us"))
        for text in f"ack {cause}", f"hold behind {cause}", "status", f"release team ops behind {cause}":
            self.send(chat=dict(text=text, provider="slack0", member=ADA_IN_SLACK, id=str(self.state.index)))
            self.run(200)

    def causes_that_hold_nothing(self) -> None:
        for fields in dict(shadow=True), dict(never_urgent=True), dict(maintenance_ends_at=self.timestamp(DAY_S)):
            database, app, user, _ = self.dependent_services()
            self.update("service", database, **fields)
            self.send(user, acknowledge_alert=self.intake_at(database, "TRIGGER", "cause", **EU))
            self.intake_at(app, "TRIGGER", "errors", **EU)
            self.run(400)

    # Maintenance

    def adjust(self, name: str, action: str, **fields: Any) -> None:
        self.send("ada", adjust_maintenance=dict(fields, name=name, action="MAINTENANCE_ACTION_" + action))

    def maintenance_windows(self) -> None:
        self.create("site", name="status", url="https://status.example.org", groups=["Shop"])
        for change, include_open in itertools.product(
                ["extend", "link", "end", "cancel", "correct", "services", "field", "delete", None], [False, True]):
            database, app, _, _ = self.dependent_services()
            owner = self.person("SMS")
            self.intake_at(database, "TRIGGER", "early", **EU)
            self.create("maintenance", name=app, manager=owner, services=[database], include_open_alerts=include_open,
                        starts_at=self.timestamp(60), ends_at=self.timestamp(1860), **self.pick(
                            {}, dict(display_name="Upgrade", body="The shop is slow.", groups=["Shop"])))
            self.run(30 if change == "cancel" else 100)
            self.intake_at(database, "TRIGGER", "restart", **EU)
            self.intake_at(app, "TRIGGER", "errors", self.pick(CRITICAL, WARNING), **EU)
            self.run(1600 if change == "link" else 10)
            if change == "link":
                [page] = self.row("page", "(SELECT max(pages.id) AS page FROM pages JOIN contacts "
                                  f"ON contacts.id = contact WHERE user = '{owner}')", [0])
                self.send(answer=dict(page=page, extend_minutes=30))
            elif change in ("extend", "end", "cancel", "correct"):
                self.adjust(app, change.upper(), **dict(
                    extend=dict(extend_by="600s"), correct=dict(starts_at=self.timestamp(-20))).get(change, {}))
            elif change == "services":
                self.update("maintenance", app, services=[app])
            elif change == "field":
                self.update("service", database, maintenance_ends_at=self.timestamp(300))
            elif change == "delete":
                self.send("ada", delete_maintenance=dict(name=app))
            self.run(2500)

    def repeating_maintenance(self) -> None:
        self.new_service(["SMS"])
        self.send("ada", clock=UTC, create_maintenance=dict(maintenance=dict(
            name="nightly", services=[self.service], hours=self.hours(120, 1320), time_zone="UTC")))
        for action, fields in ("EXTEND", dict(extend_by="600s")), ("END", {}), ("CANCEL", {}):
            self.run(200)
            self.intake("TRIGGER", "restart", **EU)
            self.adjust("nightly", action, **fields)
            self.run(2000)
            self.intake("RESOLVE", "restart")
            self.run(DAY_S - 2200)


SITUATIONS = {
    "places": ["places", "causes_that_hold_nothing"],
    "symptoms": ["waiting_times", "late_causes", "recoveries"],
    "named-causes": ["named_causes", "releases", "causes_in_chat"],
    "maintenance": ["maintenance_windows", "repeating_maintenance"]}


def paging_rules(topic: str, seed: int) -> list[Fields]:
    with recording.Recorder() as recorder:
        workload = PagingRules(recorder, seed)
        for part in "set_up", *SITUATIONS[topic]:
            getattr(workload, part)()
        return recorder.finish()


def schema9(seed: int) -> list[Fields]:
    return workloads.paging(seed, Features)
