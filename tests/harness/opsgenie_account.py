# SPDX-License-Identifier: Apache-2.0
"""An Opsgenie account that processes alerts, remembers what was sent, and serves the result over its API.

It follows opsgenie/opsgenie-oas and the manual's "Alert Notifications Flow": the integration and its first matching
action make the alert, alert policies change it, and each team's first matching routing rule starts an escalation.
The API returns only the changed alert. Nothing here comes from Watchfire's importer.
"""
import dataclasses
import datetime
import os
import pathlib
import re
import shutil
import subprocess
import time
import uuid

from harness.http_mock import HttpMock, Response

SCRIPT = pathlib.Path(__file__).resolve().parents[2] / "docs/examples/dump-pager.sh"
MINUTE, DAY, WEEK = 60, 86400, 604800
NOW = int(time.time()) // 3600 * 3600
FIRST_SHIFT = NOW - DAY - 10 * WEEK  # the last handoff was a day ago
SUMMER = "CET-1CEST,J1/0,J365/25"  # summer time all year
TEAMS = {"App": ["ann", "bob", "cyd"], "DB": ["dee", "eli", "ida"], "Web": ["fay", "gus"], "Lab": ["hal"]}
# Each rule is (minutes, type, name, notifyType).
ESCALATIONS = {
    "App": [(0, "schedule", "App", "default"), (10, "schedule", "App", "next"), (20, "user", "hal", "default")],
    "Databases": [(0, "schedule", "DB", "default"), (15, "schedule", "DB", "previous")],
    "Web": [(0, "schedule", "Web", "default"), (10, "user", "hal", "default")],
    "Web slow": [(5, "schedule", "Web", "default")]}
# Each rule is (condition, escalation). The last one is the default.
ROUTING = {"App": [(("tags", "contains", "staging"), None), (None, "App")], "DB": [(None, "Databases")],
           "Web": [(("priority", "less-than", "P2"), "Web slow"), (None, "Web")], "Lab": [(None, None)]}


def iso(t):
    return f"{datetime.datetime.fromtimestamp(int(t), datetime.timezone.utc):%Y-%m-%dT%H:%M:%S}.{int(t % 1 * 100)}Z"


def id_of(kind, name):
    return str(uuid.uuid5(uuid.NAMESPACE_URL, f"{kind}/{name}"))


def key_of(integration):
    return id_of("key", integration)


def ref(kind, name):
    return {"type": kind, "id": id_of(kind, name)}


def named(kind, name):
    return ref(kind, name) | ({"username": name + "@example.org"} if kind == "user" else {"name": name})


def criteria(condition, key="type"):
    if not condition:
        return {key: "match-all", "conditions": []}
    return {key: "match-all-conditions",
            "conditions": [dict(zip(("field", "operation", "expectedValue"), condition), **{"not": False})]}


def holds(condition, alert):
    if not condition:
        return True
    field, operation, value = condition
    return {"contains": lambda: value in alert[field], "equals": lambda: value == alert[field],
            "less-than": lambda: alert[field] > value}[operation]()  # P5 is the least priority


@dataclasses.dataclass
class Change:
    """An integration's create action, or an alert policy."""
    name: str
    condition: tuple = None
    message: str = "{{message}}"
    priority: str = None
    teams: tuple = ()

    def apply(self, alert):
        alert["message"] = self.message.replace("{{message}}", alert["message"])
        alert["priority"] = self.priority or alert["priority"]
        alert["responders"] += [("team", team) for team in self.teams if ("team", team) not in alert["responders"]]

    def fields(self):
        return {"name": self.name, "message": self.message, "tags": [],
                "responders": [ref("team", team) for team in self.teams],
                **{field: "{{%s}}" % field for field in ("alias", "description", "entity", "source")},
                **({"priority": self.priority} if self.priority else {})}


@dataclasses.dataclass
class Integration:
    team: str = None
    teams: tuple = ()
    ignores_payload: bool = False
    suppresses: bool = False
    enabled: bool = True
    actions: tuple = ()

    def all_actions(self):
        return [*self.actions, Change("Create Alert", teams=self.teams)]


@dataclasses.dataclass
class Past:
    integration: str
    sent: dict
    minutes: int  # until somebody acted
    alert: dict
    recipients: list
    log: list


class Account(HttpMock):
    """The manuals leave two things open: with early, all people of an escalation are recipients from the beginning;
    without logs, the key may not read activity logs."""

    def __init__(self, logs=True, early=False):
        super().__init__(self.answer)
        self.logs, self.early, self.past = logs, early, {}
        self.teams = {team: list(users) for team, users in TEAMS.items()}
        self.integrations = {
            "Prometheus": Integration("App"), "DB monitor": Integration("DB"), "Web checks": Integration("Web"),
            "Lab": Integration("Lab"), "Muted": Integration("DB", suppresses=True), "Default API": Integration(),
            "Shared": Integration(teams=("App", "DB")), "Billing": Integration(teams=("DB",)),
            "Locked": Integration(teams=("App", "Web"), ignores_payload=True),
            "Jobs": Integration(actions=[Change("Backups", ("message", "contains", "backup"), teams=("DB",))])}
        self.policies = {  # by team
            None: [Change("Prefix", message="[prod] {{message}}"),
                   Change("Raise checkout", ("message", "contains", "checkout"), priority="P1")],
            "App": [Change("Databases too", ("tags", "contains", "sql"), teams=("DB",))]}

    # --- what Opsgenie does with a request ---

    def create(self, name, sent):
        integration = self.integrations[name]
        responders = [(one["type"], one["name"]) for one in sent.get("responders", [])]
        alert = {"priority": "P3", "tags": [], **sent, "responders": [] if integration.ignores_payload else responders}
        next(action for action in integration.all_actions() if holds(action.condition, alert)).apply(alert)
        if integration.team:
            alert["responders"] = [("team", integration.team)]
        for team, policies in self.policies.items():
            for policy in policies:
                if (not team or ("team", team) in alert["responders"]) and holds(policy.condition, alert):
                    policy.apply(alert)
        return alert

    def on_call(self, schedule, at, how="default"):
        users = self.teams[schedule]
        return users[(int(at - FIRST_SHIFT) // WEEK + {"default": 0, "next": 1, "previous": -1}[how]) % len(users)]

    def escalate(self, alert, responders, at):
        """Returns the minute of each person's first page, if nobody answers."""
        pages = {}
        for kind, name in responders:
            if kind == "team":
                name = next(escalation for condition, escalation in ROUTING[name] if holds(condition, alert))
            for minutes, target, who, how in ESCALATIONS.get(name, []):
                user = who if target == "user" else self.on_call(who, at + minutes * MINUTE, how)
                pages[user] = min(minutes, pages.get(user, minutes))
        return pages

    def would_page(self, integration, sent, at):
        alert = self.create(integration, sent)
        return {} if self.integrations[integration].suppresses else self.escalate(alert, alert["responders"], at)

    def receive(self, integration, sent, at, minutes, action="acknowledge"):
        """After some minutes somebody acts. The alert is acknowledged half an hour after any other action."""
        alert, plan = self.create(integration, sent), self.would_page(integration, sent, at)
        answered = minutes + 30 * (action != "acknowledge")
        paged = {user: after for user, after in plan.items() if after < (minutes if action == "snooze" else answered)}
        log = [(0, "System", f"Alert created via API[{integration}-Create Alert] with tiny id [{len(self.past)}]")]
        more, owner = {}, min(paged, key=paged.get, default="ann")
        if action == "snooze":
            more = {"snoozedUntil": iso(at + 2 * 3600)}
            log.append((minutes, owner, "Alert snoozed until [two hours later] via web"))
        elif action == "assign":
            log.append((minutes, owner, "Alert ownership assigned to [gus@example.org] via web"))
            paged.setdefault(owner := "gus", minutes)
        elif action == "add":
            log.append((minutes, owner, "Added [Web] as responder via web"))
            alert["responders"].append(("team", "Web"))
            for user, after in self.escalate(alert, [("team", "Web")], at + minutes * MINUTE).items():
                paged.setdefault(user, minutes + after)
        elif action == "raise":
            log.append((minutes, owner, "Priority changed to [P1] via web"))
            alert["priority"] = "P1"
        log.append((answered, owner, "Alert acknowledged via web"))
        listed = {user: (after, "delivered") for user, after in paged.items()}
        if self.early:
            listed |= {user: (0, "delivered" if user in paged else "notactive") for user in plan}
        listed[owner] = (listed.get(owner, [answered])[0], "action")
        key, email = id_of("alert", len(self.past)), owner + "@example.org"
        self.past[key] = Past(integration, sent, minutes, {
            **alert, **more, "id": key, "status": "closed", "createdAt": iso(at + 0.25), "owner": email,
            "responders": [ref(*one) for one in alert["responders"]],
            "integration": {"id": id_of("integration", integration), "name": integration, "type": "API"},
            "report": {"ackTime": answered * 60000, "closeTime": 3 * 3600000, "acknowledgedBy": email}},
            [{"user": {"id": id_of("user", user), "username": user + "@example.org"}, "state": state,
              "method": "" if state == "notactive" else "sms", "createdAt": iso(at + after * MINUTE + 0.5)}
             for user, (after, state) in listed.items()],
            [{"log": text, "type": "system", "owner": who if who == "System" else who + "@example.org",
              "createdAt": iso(at + after * MINUTE + 0.25), "offset": f"{after}_0"} for after, who, text in log])

    # --- the API ---

    def timeline(self, schedule, since, until):
        periods = [{"startDate": iso(max(t, since)), "endDate": iso(t + WEEK), "type": "default",
                    "recipient": named("user", self.on_call(schedule, t))}
                   for t in range(FIRST_SHIFT, int(until), WEEK) if t + WEEK > since]
        return {"rotations": [{"id": id_of("rotation", schedule), "periods": periods}]}

    def configuration(self):
        api = {"users": [named("user", user) | {"role": {"name": "User"}, "timeZone": "UTC"}
                         for users in self.teams.values() for user in users],
               "teams": [{"id": id_of("team", team), "name": team} for team in self.teams],
               "schedules": [{"id": id_of("schedule", team), "name": team, "timezone": "UTC", "rotations": [
                   {"id": id_of("rotation", team), "name": "Weeks", "type": "weekly", "length": 1,
                    "startDate": iso(FIRST_SHIFT), "participants": [named("user", user) for user in users]}]}
                   for team, users in self.teams.items()],
               "escalations": [{"id": id_of("escalation", name), "name": name, "rules": [
                   {"condition": "if-not-acked", "notifyType": how, "recipient": named(kind, who),
                    "delay": {"timeAmount": minutes, "timeUnit": "minutes"}} for minutes, kind, who, how in rules]}
                   for name, rules in ESCALATIONS.items()],
               "integrations": []}
        for team, users in self.teams.items():
            api[f"teams/{id_of('team', team)}"] = {"members": [{"user": named("user", user)} for user in users]}
            api[f"teams/{id_of('team', team)}/routing-rules"] = [
                {"name": f"Rule {order}", "order": order, "isDefault": not condition, "criteria": criteria(condition),
                 "notify": named("escalation", escalation) if escalation else {"type": "none"}}
                for order, (condition, escalation) in enumerate(ROUTING[team])]
        for name, one in self.integrations.items():
            listed = {"id": id_of("integration", name), "name": name, "type": "API", "enabled": one.enabled,
                      **({"teamId": id_of("team", one.team)} if one.team else {})}
            flags = {"ignoreRespondersFromPayload": one.ignores_payload}
            api["integrations"].append(listed)
            api[f"integrations/{listed['id']}"] = listed | flags | {
                "responders": [ref("team", team) for team in one.teams], "suppressNotifications": one.suppresses,
                "isAdvanced": bool(one.actions)}
            api[f"integrations/{listed['id']}/actions"] = {"create": [
                action.fields() | flags | {"type": "create", "order": order,
                                           "filter": criteria(action.condition, "conditionMatchType")}
                for order, action in enumerate(one.all_actions())]}
        for team in None, *self.teams:
            query = f"?teamId={id_of('team', team)}" if team else ""
            api["policies/alert" + query] = listed = []
            for order, policy in enumerate(self.policies.get(team, [])):
                listed.append({"id": id_of("policy", policy.name), "name": policy.name, "type": "alert", "order": order,
                               "enabled": True})
                api[f"policies/{listed[-1]['id']}{query}"] = listed[-1] | policy.fields() | {
                    "continue": True, "filter": criteria(policy.condition)}
        return api

    def answer(self, request):
        query = {name: ",".join(values) for name, values in request.query.items()}
        path = request.path.removeprefix("/v2/")
        if request.method != "GET" or request.headers["Authorization"] != "GenieKey sesame":
            return Response(401)
        if not 0 < int(query.get("limit", 20)) <= 100 or query.get("order", "desc") not in ("asc", "desc"):
            return Response(422)
        if path == "alerts":
            since, until = re.fullmatch(r"createdAt >= (\d{13}) AND createdAt < (\d{13})", query["query"]).groups()
            found = [{"id": key} for key, past in self.past.items()
                     if iso(int(since) / 1000) <= past.alert["createdAt"] < iso(int(until) / 1000)]
            end = int(query["offset"]) + int(query["limit"])
            return Response(200, {"data": found[int(query["offset"]):end],
                                  "paging": {"next": self.url} if end < len(found) else {}})
        if found := re.fullmatch(r"alerts/([^/]+)(|/recipients|/logs)", path):
            past = self.past[found[1]]
            if found[2] == "/logs" and not (self.logs and "_" in query.get("offset", "_")):  # this offset is a cursor
                return Response(422 if self.logs else 403)
            parts = {"": past.alert, "/recipients": past.recipients, "/logs": past.log}
            return Response(200, {"data": parts[found[2]]})
        if found := re.fullmatch(r"schedules/([^/]+)/timeline", path):
            schedule = next(team for team in self.teams if id_of("schedule", team) == found[1])
            since = datetime.datetime.fromisoformat(query["date"]).timestamp() if "date" in query else NOW
            unit = {"days": DAY, "weeks": WEEK, "months": 30 * DAY}[query["intervalUnit"]]
            timeline = self.timeline(schedule, since, since + int(query["interval"]) * unit)
            return Response(200, {"data": {"finalTimeline": timeline,
                                           **({"baseTimeline": timeline} if query.get("expand") == "base" else {})}})
        data = self.configuration().get(path + (f"?teamId={query['teamId']}" if "teamId" in query else ""))
        if path == "schedules" and query.get("expand") != "rotation":
            data = [schedule | {"rotations": []} for schedule in data]
        return Response(404) if data is None else Response(200, {"data": data})

    def export(self, shell, dump, *arguments):
        """Runs the dump script in summer time. With the shell busybox, all tools but curl and jq are BusyBox's too."""
        environment = {"PATH": os.environ["PATH"], "TZ": SUMMER, "API_KEY": "sesame", "API_URL": self.url,
                       "HISTORY_DAYS": "2", "HISTORY_PAUSE": "0"}
        if shell == "busybox":
            tools = dump.with_name("tools")
            tools.mkdir(exist_ok=True)
            subprocess.run([shutil.which("busybox"), "--install", "-s", tools], check=True)
            for program in "curl", "jq":
                (tools / program).unlink(missing_ok=True)
                (tools / program).symlink_to(shutil.which(program))
            environment["PATH"], shell = str(tools), tools / "sh"
        with open(dump, "w") as out:
            return subprocess.run([shell, SCRIPT, "opsgenie", *arguments], stdout=out, stderr=subprocess.PIPE,
                                  text=True, env=environment)
