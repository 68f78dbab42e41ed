# SPDX-License-Identifier: Apache-2.0
"""What the APIs of Opsgenie and PagerDuty answer for one small company, by path. The timelines come from asking the
rules for each half hour of a year, with Python's time zones and none of our code."""
import itertools
import time
from datetime import datetime, timedelta, timezone
from zoneinfo import ZoneInfo

STEP, HOUR, DAY, WEEK = 1800, 3600, 86400, 604800
NOW = int(time.time()) // DAY * DAY
END = NOW + 360 * DAY
DAYS = "monday tuesday wednesday thursday friday saturday sunday".split()
PEOPLE = {"ann": "Ann (SRE)", "bob": "Bob", "cyd": "Cyd Novák", "dee": "Dee", "eli": "Eli", "fay": "Fay"}
KEYS = {"pagerduty": "0123456789abcdef" * 2, "opsgenie": "eb243592-faa2-4ba2-a551-1afdf565c889"}


def iso(t, zone=timezone.utc):
    return t and datetime.fromtimestamp(t, zone).isoformat().replace("+00:00", "Z")


def wall(t, zone):
    return datetime.fromtimestamp(t, zone).replace(tzinfo=None)


class Layer:
    """hours: (day or None, from, for how long), in hours."""

    def __init__(self, name, users, anchor, turn, hours=(), starts=None, ends=None):
        self.name, self.users, self.anchor = name, users.split(), datetime.fromisoformat(anchor)
        self.turn, self.hours, self.starts, self.ends = turn, hours, starts, ends

    def who(self, t, clock):
        hour = clock.weekday() * 24 + clock.hour + clock.minute / 60
        within = [(hour - (day or 0) * 24 - start) % (24 if day is None else 168) < n for day, start, n in self.hours]
        if (self.starts or 0) <= t < (self.ends or END) and (any(within) or not within):
            return self.users[(clock - self.anchor) // timedelta(seconds=self.turn) % len(self.users)]


def walk(zone, who):
    """(start, end, user) for each shift."""
    for user, run in itertools.groupby(range(NOW, END, STEP), lambda t: who(t, wall(t, zone))):
        run = list(run)
        if user:
            yield run[0], run[-1] + STEP, user


def schedules():
    """Name, zone, layers from the lowest on, overrides as (start, end, user, Opsgenie's rotation)."""
    yield "Europe", ZoneInfo("Europe/Prague"), [
        Layer("weeks", "ann bob ann cyd", "2021-07-05T09:00", WEEK),
        Layer("nights", "dee eli", "2022-01-03T18:30", 2 * DAY, [(None, 22, 8.5)]),
        Layer("weekends", "fay ann", "2023-03-01T12:00", 2 * WEEK, [(4, 17, 64)], ends=NOW + 150 * DAY),
        Layer("gone", "bob", "2020-01-01T00:00", DAY, ends=NOW - DAY),
    ], [(NOW - DAY, NOW + 3 * DAY, "eli", None), (NOW + 20 * DAY, NOW + 29 * DAY, "fay", "weeks")]
    yield "Sydney", ZoneInfo("Australia/Sydney"), [
        Layer("thirds", "ann bob cyd dee eli", "2024-01-10T06:00", 8 * HOUR, [(d, 5, 18) for d in range(5)]),
    ], [(NOW + 100 * DAY + STEP, NOW + 104 * DAY, "fay", None)]


def shift_based():
    """The timeline and the answer of a schedule of PagerDuty's version 3. Shifts are counted day by day."""
    zone, rotations, final = ZoneInfo("America/New_York"), [], []
    member = lambda name: {"type": "user_member", "user_id": "P" + name} if name != "-" else {"type": "empty_member"}
    for first, hours, rule, on, users, each in [  # on: by days since the first, and weekday. each 0: everybody
            ("2025-03-03T09:00", 168, "WEEKLY", lambda n, d: n % 7 == 0, "ann - bob", 2),
            ("2025-03-05T09:00", 8, "WEEKLY;BYDAY=MO,WE,FR", lambda n, d: d in (0, 2, 4), "cyd dee", 3),
            ("2025-03-04T22:00", 8, "WEEKLY;BYDAY=MO,TU,TH", lambda n, d: d in (0, 1, 3), "eli fay", 1),
            ("2025-03-08T12:00", 30, "WEEKLY;INTERVAL=2;BYDAY=SA", lambda n, d: n % 14 == 0, "cyd dee", 0),
            ("2025-03-01T18:00", 2, "DAILY", lambda n, d: True, "eli fay", 3)]:
        first, lasts, users = datetime.fromisoformat(first).replace(tzinfo=zone), timedelta(hours=hours), users.split()
        days = (first + timedelta(days=n) for n in range(int(END - first.timestamp()) // DAY + 2))
        for k, day in enumerate(day for n, day in enumerate(days) if on(n, day.weekday())):
            a, b = int(day.timestamp()), min(int((day + lasts).timestamp()), END)
            swapped = hours == 168 and a <= NOW + 24 * DAY < b
            final += [(a, b, "fay" if swapped else u, "schedule_rotation" + "_override" * swapped)
                      for u in ([users[k // each % len(users)]] if each else users) if max(a, NOW) < b]
        rotations.append({"events": [{
            "name": rule, "recurrence": ["RRULE:FREQ=" + rule], "effective_since": iso(first.timestamp()),
            "start_time": {"date_time": iso(first.timestamp()), "time_zone": zone.key},
            "end_time": {"date_time": iso((first + lasts).timestamp()), "time_zone": zone.key},
            "assignment_strategy": {"type": ("rotating" if each else "every") + "_member_assignment_strategy",
                                    "shifts_per_member": each, "members": [member(u) for u in users]}}]})
    final.append((NOW + 100 * DAY, NOW + 103 * DAY, "dee", "custom_shift"))
    return [s[:3] for s in final if s[2] != "-"], {"schedule": {
        "id": "V", "name": "Shifts", "time_zone": zone.key, "rotations": rotations,
        "final_schedule": {"computed_shift_assignments": [
            {"start_time": iso(a), "end_time": iso(b), "member": member(u), "source": {"type": why}} for a, b, u, why in final]}}}


def pagerduty():
    user = lambda name: {"id": "P" + name, "type": "user_reference"}
    entry = lambda a, b, name, *_: {"start": iso(a), "end": iso(b), "user": user(name)}
    api, timelines = {"/schedules": {"schedules": []}}, {}
    for name, zone, layers, overrides in schedules():
        if name == "Sydney":  # starts within a turn, and before its virtual start
            layers.append(Layer("later", "fay bob cyd", "2040-01-01T10:00", WEEK, starts=NOW + 250 * DAY + STEP))
        timelines["pd-" + name.lower()] = final = list(walk(zone, lambda t, clock: next(filter(None, [
            u for a, b, u, _ in overrides if a <= t < b] + [l.who(t, clock) for l in layers[::-1]]), None)))
        head = {"id": name, "name": "PD " + name, "time_zone": zone.key, "teams": [{"id": "T"}]}
        api["/schedules"]["schedules"].append(head)
        api["/schedules/%s/overrides" % name] = {"overrides": [entry(*o) for o in overrides]}
        api["/schedules/" + name] = {"schedule": dict(head, schedule_layers=[{
            "id": l.name, "name": l.name, "start": iso(l.starts or NOW - 30 * DAY, zone), "end": iso(l.ends, zone),
            "rotation_virtual_start": l.anchor.replace(tzinfo=zone).isoformat(),
            "rotation_turn_length_seconds": l.turn, "users": [{"user": user(u)} for u in l.users],
            "restrictions": [{"type": "daily_restriction" if day is None else "weekly_restriction",
                              "start_day_of_week": None if day is None else day + 1,
                              "start_time_of_day": "%02d:00:00" % start, "duration_seconds": int(n * HOUR)}
                             for day, start, n in l.hours]} for l in layers[::-1]],
            final_schedule={"rendered_schedule_entries": [entry(*s) for s in final]})}
    timelines["shifts"], api["/v3/schedules/V"] = shift_based()
    users = [{"id": "P" + n, "name": full, "email": n + "@example.com", "role": "owner" if n == "ann" else "user",
              "time_zone": "Europe/Prague"} for n, full in PEOPLE.items()]
    return timelines, api | {
        "/users": [{"users": users[:2], "more": True}, {"users": users[2:], "more": False}],
        "/teams": {"teams": [{"id": "T", "name": "Shop Team"}]},
        "/teams/T/members": {"members": [{"user": user("bob"), "role": "manager"}, {"user": user("cyd")}]},
        "/escalation_policies": {"escalation_policies": [{"id": "E", "name": "Shop", "num_loops": 2, "escalation_rules": [
            {"escalation_delay_in_minutes": 10, "targets": [{"id": "Europe", "type": "schedule_reference"},
                                                            {"id": "V", "type": "schedule_v3_reference"}]},
            {"escalation_delay_in_minutes": 30, "targets": [user("ann"), user("bob"), user("deleted")],
             "escalation_rule_assignment_strategy": {"type": "round_robin"}}]}]},
        "/services": {"services": [{
            "id": "S", "name": "Checkout", "acknowledgement_timeout": 600, "auto_resolve_timeout": None,
            "escalation_policy": {"id": "E"}, "teams": [{"id": "T"}],
            "incident_urgency_rule": {"type": "use_support_hours", "during_support_hours": {"urgency": "high"},
                                      "outside_support_hours": {"urgency": "low"}},
            "support_hours": {"time_zone": "America/Lima", "start_time": "09:00:00", "end_time": "17:00:00",
                              "days_of_week": [1, 2, 7]},
            "integrations": [{"type": "events_api_v2_inbound_integration", "summary": "Prometheus",
                              "integration_key": KEYS["pagerduty"]}]}]},
        "/v3/schedules": {"schedules": [{"id": "V", "type": "schedule_v3_reference", "summary": "Shifts"}]},
        "/rulesets": {"rulesets": [{"id": "R", "name": "Legacy"}]},
        "/webhook_subscriptions": {"webhook_subscriptions": [{"id": "W", "description": "Tickets"}]},
        "/event_orchestrations/services/S": {"orchestration_path": {"sets": [{"id": "start", "rules": [{"actions": {"priority": "P"}}]}]}},
        "/maintenance_windows": {"maintenance_windows": []},
        "/event_orchestrations": {"orchestrations": [{"id": "O", "name": "Global"}]}}


def restriction(hours):
    each = [{"startHour": start, "startMin": 0, "endHour": int(start + n) % 24, "endMin": int(n % 1 * 60)} |
            ({} if day is None else {"startDay": DAYS[day], "endDay": DAYS[(day + int(start + n) // 24) % 7]})
            for day, start, n in hours]
    if each:
        return ({"type": "weekday-and-time-of-day", "restrictions": each} if "startDay" in each[0] else
                {"type": "time-of-day", "restriction": each[0]})


def opsgenie():
    user = lambda name: {"type": "user", "id": "u-" + name, "username": name + "@example.com"}
    rule = lambda minutes, how, to: {"condition": "if-not-acked", "notifyType": how, "recipient": to,
                                     "delay": {"timeAmount": minutes, "timeUnit": "minutes"}}
    api, timelines = {"/v2/schedules": []}, {}
    for name, zone, layers, overrides in schedules():
        rows = [list(walk(zone, lambda t, clock: next(
            (u for a, b, u, only in overrides if a <= t < b and only in (None, l.name)), l.who(t, clock)))) for l in layers]
        timelines["og-" + name.lower()] = sum(rows, [])
        api["/v2/schedules"].append({"id": name, "name": "OG " + name, "timezone": zone.key, "enabled": True, "rotations": [{
            "id": l.name, "name": l.name, "startDate": iso(l.anchor.replace(tzinfo=zone).timestamp()),
            "endDate": iso(l.ends), "participants": [user(u) for u in l.users] if l.name != "nights" else
            [{"type": "team", "id": "n", "name": "Owls"}], "timeRestriction": restriction(l.hours),
            **next({"type": word, "length": l.turn // unit} for word, unit in
                   (("weekly", WEEK), ("daily", DAY), ("hourly", HOUR)) if l.turn % unit == 0)} for l in layers]})
        api["/v2/schedules/%s/overrides" % name] = [
            {"user": user(u), "startDate": iso(a), "endDate": iso(b), "rotations": [{"id": only}] if only else []}
            for a, b, u, only in overrides]
        api["/v2/schedules/%s/timeline" % name] = {"finalTimeline": {"rotations": [
            {"periods": [{"startDate": iso(a), "endDate": iso(b), "recipient": user(u)} for a, b, u in row]} for row in rows]}}
    return timelines, {path: {"data": data} for path, data in (api | {
        "/v2/users": [user(n) | {"fullName": full, "role": {"name": "User"}, "timeZone": "Europe/Prague"}
                      for n, full in PEOPLE.items()],
        "/v2/teams": [{"id": "t", "name": "Ops"}, {"id": "n", "name": "Owls"}],
        "/v2/teams/n": {"members": [{"user": user("dee")}, {"user": user("eli")}]}, "/v2/teams/n/routing-rules": [],
        "/v2/teams/t": {"members": [{"user": user("ann"), "role": "admin"}, {"user": user("dee"), "role": "admin"}]},
        "/v2/teams/t/routing-rules": [{"name": "Databases", "notify": {"type": "none"}},
                                      {"isDefault": True, "notify": {"type": "escalation", "id": "e"}}],
        "/v2/escalations": [{"id": "e", "name": "Ops_escalation", "repeat": {"waitInterval": 20, "count": 20}, "rules": [
            rule(0, "default", {"type": "schedule", "id": "Europe"}), rule(15, "all", {"type": "team", "id": "t"}),
            rule(5, "next", {"type": "schedule", "id": "Sydney"}), rule(5, "default", user("fay"))]}],
        "/v1/services": [{"id": "s", "name": "Search", "teamId": "t"}],
        "/v2/integrations": [{"id": i, "name": i, "type": "API", "enabled": True, "teamId": "t"} for i in ("cron", "hidden")],
        "/v2/integrations/cron": {}, "/v2/integrations/hidden": {},
        "/v2/integrations/cron/actions": {"_parent": {"name": "cron"}, "ignore": [{"name": "Staging"}]},
        "/v2/policies/notification": [{"id": "p", "name": "Nights"}],
        "/v2/heartbeats": {"heartbeats": [{"name": "Nightly Backup", "interval": 25, "intervalUnit": "hours",
                                           "enabled": True, "ownerTeam": {"id": "t"}}]},
        "/v2/forwarding-rules": [{"fromUser": user("bob")}], "/v1/maintenance": [], "/v2/policies/alert": []}).items()}
