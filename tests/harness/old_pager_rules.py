# SPDX-License-Identifier: Apache-2.0
"""API responses, by path, with the routing rules and contact methods of PagerDuty, Opsgenie and Grafana OnCall."""
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from harness.old_pagers import DAY, END, HOUR, NOW, WEEK, iso

GLOBAL_KEY = "R" + "0" * 31
OFFICE = "now in Mon,Tue,Wed,Thu,Fri 09:00:00 to 17:00:00 America/Lima"


def pagerduty():
    def rule(*expressions, **actions):
        return {"id": "r", "conditions": [{"expression": e} for e in expressions], "actions": actions}

    def path(catch_all, **sets):
        return {"orchestration_path": {"sets": [{"id": k, "rules": v} for k, v in sets.items()],
                                       "catch_all": {"actions": catch_all}}}

    def service(name, policy, **more):
        return {"id": name, "name": name, "escalation_policy": {"id": policy}, **more}

    users = [{"id": n, "email": n + "@example.org", "time_zone": "UTC"} for n in ("ann", "bob", "cyd")]
    users[0].update(
        contact_methods=[{"id": "app", "type": "push_notification_contact_method", "address": "x"},
                         {"id": "sms", "type": "sms_contact_method", "country_code": 1, "address": "5551230100"},
                         {"id": "call", "type": "phone_contact_method", "country_code": 44, "address": "7700900123"},
                         {"id": "mail", "type": "email_contact_method", "address": "ann@example.org"}],
        notification_rules=[{"contact_method": {"id": c}, "urgency": u, "start_delay_in_minutes": m} for c, u, m in [
            ("app", "high", 0), ("sms", "high", 2), ("call", "high", 5), ("mail", "low", 0)]])
    return {
        "/users": {"users": users}, "/schedules": {"schedules": []},
        "/escalation_policies": {"escalation_policies": [{"id": u["id"], "name": "pd-" + u["id"], "escalation_rules": [
            {"escalation_delay_in_minutes": 5, "targets": [{"type": "user", "id": u["id"]}]}]} for u in users]},
        "/services": {"services": [service("shop", "ann"), service("db", "bob"), service(
            "flaky", "cyd", auto_pause_notifications_parameters={"enabled": True, "timeout": 300})]},
        "/event_orchestrations/services/shop/active": {"active": True},
        "/event_orchestrations/services/shop": path({}, start=[
            rule(f"event.severity matches 'info' and not ({OFFICE})", suppress=True),
            rule("not (event.source exists or event.summary matches part 'it\\'s')", route_to="two"),
        ], two=[rule("event.summary matches regex '^db[0-9]'", escalation_policy="bob")]),
        "/event_orchestrations": {"orchestrations": [{"id": "O", "name": "Global"}]},
        "/event_orchestrations/O/integrations": {"integrations": [{"id": "i",
                                                                   "parameters": {"routing_key": GLOBAL_KEY}}]},
        "/event_orchestrations/O/router": path({"route_to": "unrouted"}, start=[
            rule("event.custom_details.team matches 'data'", "event.summary matches part 'sql'", route_to="db")]),
        "/rulesets": {"rulesets": [{"id": "R", "name": "Legacy"}]},
        "/rulesets/R/rules": {"rules": [
            {"position": 1, "catch_all": True, "actions": {"route": {"value": "shop"}}},
            {"position": 0, "actions": {"route": {"value": "db"}}, "conditions": {"operator": "and", "subconditions": [
                {"operator": "ncontains", "parameters": {"path": "payload.summary", "value": "[test]"}}]},
             "time_frame": {"scheduled_weekly": {"start_time": 22 * HOUR * 1000, "duration": 8 * HOUR * 1000,
                                                 "timezone": "UTC", "weekdays": [7]}}}]}}


def opsgenie():
    def rule(name, user, kind, *conditions, **more):
        return {"name": name, "notify": {"type": "escalation", "id": user} if user else {"type": "none"}, **more,
                "criteria": {"type": kind, "conditions": [
                    dict(zip(("field", "operation", "expectedValue", "key"), c)) for c in conditions]}}

    phone = {"method": "voice", "to": "49-15123456789"}
    weekend = {"type": "weekday-and-time-of-day", "restrictions": [
        {"startDay": "friday", "startHour": 18, "endDay": "monday", "endHour": 8}]}
    return {path: {"data": data} for path, data in {
        "/v2/users": [{"id": n, "username": n + "@example.org", "timeZone": "UTC", "role": {"name": "User"}}
                      for n in ("dee", "eli")],
        "/v2/users/dee/contacts": [phone, {"method": "sms", "to": "49-15100000000", "status": {"enabled": False}}],
        "/v2/users/dee/notification-rules": [{"id": "n", "actionType": "create-alert"},
                                             {"id": "c", "actionType": "closed-alert"}],
        "/v2/users/dee/notification-rules/n": {"steps": [{"contact": phone, "sendAfter": {"timeAmount": 3}}]},
        "/v2/teams": [{"id": "ops", "name": "ops"}, {"id": "odd", "name": "odd"}],
        "/v2/schedules": [], "/v2/integrations": [],
        "/v2/escalations": [{"id": n, "name": "og-" + n, "rules": [{"recipient": {"type": "user", "id": n}}]}
                            for n in ("dee", "eli")],
        "/v2/policies/notification": [{"id": "p", "name": "Pause", "enabled": True}],
        "/v2/policies/p": {"filter": {"type": "match-all"},
                           "delayAction": {"delayOption": "for-duration", "duration": {"timeAmount": 4}}},
        "/v2/teams/ops/routing-rules": [
            rule("Urgent", "dee", "match-any-condition", ("priority", "greater-than", "P3"),
                 ("extra-properties", "starts-with", "prod", "env")),
            rule("Weekend", "eli", "match-all", timezone="America/Lima", timeRestriction=weekend),
            rule("Default", None, "match-all", isDefault=True)],
        "/v2/teams/odd/routing-rules": [rule("Actions", "eli", "match-all-conditions",
                                             ("actions", "contains", "Restart")),
                                        rule("Default", None, "match-all", isDefault=True)]}.items()}


def grafana_final_shifts():
    """By schedule: (start, end, user), counted day by day from the first shift."""
    def at(day, hour, zone):
        return int((datetime(2025, 3, 3, hour, tzinfo=ZoneInfo(zone)) + timedelta(days=day)).timestamp())

    days = range((END - at(0, 0, "UTC")) // DAY)
    weeks = [(at(d, 9, "UTC"), at(d + 7, 9, "UTC"), u) for d in days[::7]
             for u in (["gus", "hal"], ["fay"])[d // 7 % 2]]
    weeks = [(a, b, "hal" if u == "fay" and NOW + WEEK <= a < NOW + 3 * WEEK else u) for a, b, u in weeks]  # a swap
    office = [(at(d, 9, "Europe/Prague"), at(d, 17, "Europe/Prague"), ("fay", "gus", "hal")[i % 3])
              for i, d in enumerate(d for d in days if d % 7 < 5)]
    return {name: [s for s in shifts if s[1] > NOW] for name, shifts in (("weeks", weeks), ("office", office))}


def grafana_oncall():
    def ordered(*items, **shared):
        return [{"position": i, **shared, **item} for i, item in enumerate(items)][::-1]

    rolling = {"type": "rolling_users", "start": "2025-03-03T09:00:00",
               "interval": 1, "time_zone": None, "week_start": "MO"}
    users = [{"id": n, "email": n + "@example.org", "username": n, "role": role, "teams": ["T"], "timezone": None,
              "slack": {"user_id": "U0" + n.upper(), "team_id": "T0"}}
             for n, role in (("fay", "admin"), ("gus", "editor"), ("hal", "viewer"), ("ivy", "viewer"))]
    lists = {
        "teams/": [{"id": "T", "name": "SRE"}], "webhooks/": [],
        "personal_notification_rules/": ordered({"type": "notify_by_slack"}, {"type": "wait", "duration": 300},
                                                {"type": "notify_by_phone_call"}, user_id="fay", important=False),
        "on_call_shifts/": [
            {"id": "W", **rolling, "frequency": "weekly", "duration": WEEK, "rolling_users": [["fay"], ["gus", "hal"]],
             "start_rotation_from_user_index": 1},
            {"id": "D", **rolling, "frequency": "daily", "duration": 8 * HOUR, "by_day": ["MO", "TU", "WE", "TH", "FR"],
             "rolling_users": [["fay"], ["gus"], ["hal"]]}],
        "schedules/": [{"id": n, "name": n, "type": kind, "time_zone": "Europe/Prague", "shifts": [shift]}
                       for n, kind, shift in (("weeks", "web", "W"), ("office", "calendar", "D"))],
        "escalation_chains/": [{"id": "A", "name": "Main"}, {"id": "B", "name": "Slow"}],
        "escalation_policies/": ordered(
            {"type": "notify_persons", "persons_to_notify": ["fay"]}, {"type": "wait", "duration": 900},
            {"type": "notify_on_call_from_schedule", "notify_on_call_from_schedule": "weeks"},
            {"type": "notify_whole_channel"}, {"type": "repeat_escalation"}, escalation_chain_id="A") + ordered(
            {"type": "wait", "duration": 60},
            {"type": "notify_persons", "persons_to_notify": ["gus"]}, escalation_chain_id="B"),
        "integrations/": [{"id": "I", "name": "Prom", "type": "alertmanager", "team_id": "T",
                           "default_route": {"escalation_chain_id": "A"}}],
        "routes/": ordered(
            {"routing_type": "regex", "routing_regex": '"env": "(dev|test)"', "escalation_chain_id": None},
            {"routing_type": "jinja2", "escalation_chain_id": "B",
             "routing_regex": """{{ "stag" in payload.commonLabels.env
                                    and payload.labels['severity'] != 'critical' }}"""},
            {"is_the_last_route": True, "escalation_chain_id": "A"}, integration_id="I")}
    for name, shifts in grafana_final_shifts().items():
        lists[f"schedules/{name}/final_shifts"] = [{"user_pk": u, "shift_start": iso(a), "shift_end": iso(b)}
                                                   for a, b, u in shifts]
    return {"/api/v1/users/": [{"results": users[:1], "next": "?page=2"}, {"results": users[1:], "next": None}],
            **{"/api/v1/" + path: {"results": items, "next": None} for path, items in lists.items()}}
