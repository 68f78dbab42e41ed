# SPDX-License-Identifier: Apache-2.0
"""Accounts of Opsgenie and PagerDuty with past alerts, behind mocks of their APIs.

Whom each alert paged is spelled out here from the vendors' documented behaviour. It is derived neither from the
configuration nor by Watchfire's code.
"""
import datetime
import os
import pathlib
import re
import subprocess

from harness.http_mock import HttpMock, Response
from harness.old_pagers import DAY, HOUR, NOW, iso

SCRIPT = pathlib.Path(__file__).resolve().parents[2] / "docs/examples/dump-pager.sh"
KEYS = {"global": "0f0e0d0c-1111-4222-8333-000000000001", "mon": "0f0e0d0c-1111-4222-8333-000000000002"}
DAYS = 4
START = NOW - 60 * DAY


def seconds(text):
    return datetime.datetime.fromisoformat(text).timestamp()


def ref(kind, name):
    return {"type": kind, "id": f"{kind}-{name}", "name": name}


def when(field, operation, value):
    return {"type": "match-all-conditions",
            "conditions": [{"field": field, "operation": operation, "expectedValue": value}]}


def rule(minutes, kind, name):
    return {"condition": "if-not-acked", "notifyType": "default", "recipient": ref(kind, name),
            "delay": {"timeAmount": minutes, "timeUnit": "minutes"}}


class Vendor(HttpMock):
    """Pages by offset. faults has a status for the next request whose path matches a pattern."""

    def __init__(self):
        super().__init__(self.answer)
        self.rotations = {"app": ["ann", "bob", "cyd"], "db": ["dee", "eli"]}
        self.people = {name: name + "@example.org" for name in ("ann", "bob", "cyd", "dee", "eli", "fay")}
        self.faults, self.alerts = {}, {}

    def on_call(self, schedule, at):
        if schedule == "app" and NOW - 2 * DAY <= at < NOW - DAY:
            return "fay"  # a past override, which only the timeline has
        return self.rotations[schedule][int(at - START) // DAY % len(self.rotations[schedule])]

    def shifts(self, schedule, since, until):
        return [(iso(t), iso(t + DAY), self.on_call(schedule, t))
                for t in range(int(since) // DAY * DAY, int(until), DAY)]

    def answer(self, request):
        query = {name: ",".join(values) for name, values in request.query.items()}
        if request.method != "GET" or request.headers["Authorization"] != self.authorization:
            return Response(401)
        if int(query["limit"]) > 100 or int(query.get("offset", 0)) + int(query["limit"]) > self.offset_max:
            return Response(400)
        for pattern in list(self.faults):
            if re.search(pattern, request.path):
                return Response(self.faults.pop(pattern))
        body = self.get(request.path, query)
        return Response(404) if body is None else Response(200, body)

    def page(self, items, query):
        end = int(query["offset"]) + int(query["limit"])
        return items[int(query["offset"]):end], end < len(items)

    def export(self, dump, *arguments):
        environment = {"PATH": os.environ["PATH"], "API_KEY": "sesame", "API_URL": self.url,
                       "HISTORY_DAYS": str(DAYS), "HISTORY_PAUSE": "0"}
        with open(dump, "w") as out:
            return subprocess.run(["bash", SCRIPT, self.name, *arguments], stdout=out, stderr=subprocess.PIPE,
                                  text=True, env=environment)


class Opsgenie(Vendor):
    name, authorization, offset_max = "opsgenie", "GenieKey sesame", 20000

    def __init__(self):
        super().__init__()
        night = {"type": "time-of-day", "restriction": {"startHour": 0, "endHour": 6}}
        self.team_names, self.overrides = {"app": "App", "db": "DB"}, []
        self.escalations = {"app": [rule(0, "schedule", "app"), rule(10, "team", "db")],
                            "db": [rule(0, "schedule", "db"), rule(20, "user", "fay")],
                            "night": [rule(5, "user", "cyd")]}
        self.routing = [
            {"name": "sql", "criteria": when("tags", "contains", "sql"), "notify": ref("escalation", "db")},
            {"name": "night", "criteria": {"type": "match-all"}, "timeRestriction": night, "timezone": "Asia/Tokyo",
             "notify": ref("escalation", "night")}]
        self.policies = {"low": {"filter": when("priority", "less-than", "P3"), "suppress": True},
                         "flaky": {"filter": when("message", "starts-with", "Flaky"), "delayAction": {
                             "delayOption": "for-duration", "duration": {"timeAmount": 15, "timeUnit": "minutes"}}}}
        for noon in range(NOW - 2 * DAY + 12 * HOUR, NOW, DAY):
            app, db = self.on_call("app", noon), self.on_call("db", noon)
            self.alert(noon, 3, {app: 0}, priority="P1", message='=HYPERLINK("x"),\n"down"')
            self.alert(noon, 15, {app: 0, db: 10})
            self.alert(noon, 25, {db: 0, "fay": 20}, tags=["sql", "eu"])
            self.alert(noon, 60, {}, priority="P4")
            self.alert(noon, 18, {app: 15}, message="Flaky test")
            self.alert(noon, 18, {db: 15}, message="Flaky query", tags=["sql"])
            self.alert(noon, 4, {}, message="Flaky test")
            self.alert(noon + 4 * HOUR, 9, {"cyd": 5})
            self.alert(noon, 3, {db: 0}, "global", tags=["sql"])
            self.alert(noon, 3, {app: 0, db: 0}, "global", teams=("app", "db"))

    def alert(self, at, lasts, paged, integration="mon", teams=("app",), **fields):
        """lasts and the values of paged are minutes. Eli closes every alert."""
        def recipient(user, state, after):
            return {"user": {"id": "user-" + user, "username": user + "@example.org"}, "state": state,
                    "createdAt": iso(at + after).replace("Z", ".52Z")}

        recipients = [recipient(user, "notified", 60 * minutes + 1) for user, minutes in paged.items()]
        recipients += [recipient("eli", "action", 60 * lasts)] * ("eli" not in paged)
        key = f"alert-{len(self.alerts)}"
        self.alerts[key] = recipients, {
            "id": key, "message": "Disk full", "priority": "P3", "createdAt": iso(at).replace("Z", ".197Z"),
            "integration": {"id": integration}, "report": {"closeTime": 60000 * lasts},
            "responders": [{"type": "team", "id": "team-" + team} for team in teams], **fields}

    def configuration(self):
        api = {
            "users": [{"id": "user-" + name, "username": email, "fullName": name.title() + " Berg", "timeZone": "UTC",
                       "role": {"name": "User"}} for name, email in self.people.items()],
            "teams": [{"id": "team-" + team, "name": name} for team, name in self.team_names.items()],
            "schedules": [{"id": "schedule-" + name, "name": name, "timezone": "UTC", "rotations": [
                {"id": "r", "name": "days", "type": "daily", "startDate": iso(START),
                 "participants": [ref("user", user) for user in users]}]} for name, users in self.rotations.items()],
            "escalations": [{"id": "escalation-" + name, "name": name, "rules": rules}
                            for name, rules in self.escalations.items()],
            "integrations": [{"id": "global", "name": "global", "type": "API"},
                             {"id": "mon", "name": "mon", "type": "API", "teamId": "team-app"}],
            "policies/notification?teamId=team-app": [{"id": name, "name": name} for name in self.policies],
            "schedules/schedule-db/overrides": self.overrides}
        for name, policy in self.policies.items():
            api[f"policies/{name}?teamId=team-app"] = {"name": name, **policy}
        for team, users in self.rotations.items():
            default = {"isDefault": True, "notify": ref("escalation", team)}
            api[f"teams/team-{team}"] = {"members": [{"user": ref("user", user)} for user in sorted(users)]}
            api[f"teams/team-{team}/routing-rules"] = self.routing * (team == "app") + [default]
        for name in self.rotations:
            api[f"schedules/schedule-{name}/timeline"] = self.timeline(name, NOW, 360)
        return {"/v2/" + path: {"data": data} for path, data in api.items()}

    def timeline(self, schedule, since, days):
        return {"finalTimeline": {"rotations": [{"periods": [
            {"startDate": start, "endDate": end, "recipient": ref("user", user)}
            for start, end, user in self.shifts(schedule, since, since + days * DAY)]}]}}

    def get(self, path, query):
        if path == "/v2/alerts":
            since, until = map(int, re.fullmatch(r"createdAt >= (\d+) AND createdAt < (\d+)", query["query"]).groups())
            items, more = self.page([{"id": key} for key, (_, alert) in self.alerts.items()
                                     if since <= 1000 * seconds(alert["createdAt"]) < until], query)
            return {"data": items, "paging": {"next": self.url} if more else {}}
        if found := re.fullmatch(r"/v2/alerts/([^/]+)(/recipients)?", path):
            return {"data": self.alerts[found[1]][0 if found[2] else 1]}
        if (found := re.fullmatch(r"/v2/schedules/schedule-(\w+)/timeline", path)) and query["intervalUnit"] == "days":
            return {"data": self.timeline(found[1], seconds(query["date"]), int(query["interval"]))}
        return self.configuration().get(path + (f"?teamId={query['teamId']}" if "teamId" in query else ""))


class PagerDuty(Vendor):
    name, authorization, offset_max = "pagerduty", "Token token=sesame", 10000

    def __init__(self):
        super().__init__()
        noon = NOW - 2 * DAY + 12 * HOUR
        self.incident(noon, "shop", 3, {"fay": 0})
        self.incident(noon, "shop", 14, {"fay": 0, "dee": 10}, notifications=120)
        self.incident(noon, "shop", 40, {"fay": 0}, "low", severity="warning")
        self.incident(noon, "shop", 3, {"eli": 0}, details={"team": "data"})
        self.incident(noon, "tickets", 40, {"fay": 0}, "low")
        self.incident(noon, "turns", 3, {"bob": 0})

    def incident(self, at, service, lasts, paged, urgency="high", notifications=1, **event):
        def entry(kind, after, **fields):
            return {"type": kind + "_log_entry", "created_at": iso(at + after), "service": {"id": service}, **fields}

        log = [entry("trigger", 0, incident={"urgency": urgency}, channel={
            "type": "api", "summary": "Slow", "cef_details": {"severity": "critical", "source_origin": "a", **event}})]
        for name, minutes in paged.items():
            user = {"id": name, "summary": name}
            log.append(entry("escalate" if minutes else "assign", 60 * minutes, assignees=[user]))
            log += [entry("notify", 60 * minutes + 120, user=user)] * notifications
        log.append(entry("assign", 60 * lasts, agent={"type": "user_reference"}, assignees=[{"id": "cyd"}]))
        self.alerts[f"Q{len(self.alerts)}"] = log

    def configuration(self):
        def policy(name, *steps, **more):
            return {"id": name, "name": "pd-" + name, "escalation_rules": [
                {"escalation_delay_in_minutes": 10, **more, "targets": [
                    {"id": target, "type": "schedule" if target == "app" else "user"} for target in step.split()]}
                for step in steps]}

        def service(name, policy, urgency):
            return {"id": name, "name": name, "escalation_policy": {"id": policy},
                    "incident_urgency_rule": {"type": "constant", "urgency": urgency}}

        lists = {"users": [{"id": name, "email": email, "time_zone": "UTC"} for name, email in self.people.items()],
                 "schedules": [{"id": "app", "name": "pd-app", "time_zone": "UTC"}],
                 "escalation_policies": [policy("shop", "app", "dee"), policy("data", "eli"),
                                         policy("turns", "ann bob", escalation_rule_assignment_strategy="round_robin")],
                 "services": [service("shop", "shop", "severity_based"), service("tickets", "shop", "low"),
                              service("turns", "turns", "high")]}
        data = {"conditions": [{"expression": "event.custom_details.team matches 'data'"}],
                "actions": {"escalation_policy": "data"}}
        return {"/event_orchestrations/services/shop": {
            "orchestration_path": {"sets": [{"id": "start", "rules": [data]}]}},
            **{"/" + name: {name: items} for name, items in lists.items()}}

    def get(self, path, query):
        since, until = (seconds(query.get(name, iso(NOW))) for name in ("since", "until"))
        if path == "/incidents":
            items, more = self.page([{"id": key} for key, log in self.alerts.items()
                                     if since <= seconds(log[0]["created_at"]) <= until], query)
            return {"incidents": items, "more": more}
        if found := re.fullmatch(r"/incidents/(\w+)/log_entries", path):
            items, more = self.page(self.alerts[found[1]][::-1], query)
            references = {name: {} for name in ("channel", "incident") if name + "s" not in query.get("include[]", "")}
            return {"log_entries": [item | references for item in items], "more": more}
        if path == "/schedules/app":
            layer = {"rotation_virtual_start": iso(START), "rotation_turn_length_seconds": DAY,
                     "users": [{"user": {"id": user}} for user in self.rotations["app"]]}
            return {"schedule": {"schedule_layers": [layer], "final_schedule": {"rendered_schedule_entries": [
                {"start": start, "end": end, "user": {"id": user}}
                for start, end, user in self.shifts("app", since, until)]}}}
        return self.configuration().get(path)
