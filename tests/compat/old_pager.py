# SPDX-License-Identifier: Apache-2.0
"""A small Opsgenie account of June 2024, in the files that docs/examples/dump-pager.sh writes."""
import json

KAY, LOU = [dict(type="user", id="user-" + name, username=name + "@example.org") for name in ("kay", "lou")]
SHIFT = dict(startsAt="2024-06-10T09:00:00Z", endsAt="2024-06-17T09:00:00Z", user="user-kay")


def write_lines(path, lines):
    path.write_text("".join(json.dumps(line) + "\n" for line in lines))
    return path


def write_dump(path, minutes=20):
    """minutes: the delay of the second escalation rule."""
    rules = [dict(condition="if-not-acked", notifyType="default", recipient=recipient,
                  delay=dict(timeAmount=delay, timeUnit="minutes"))
             for delay, recipient in ((0, dict(type="schedule", id="schedule-search")), (minutes, LOU))]
    answers = {
        "users": [dict(user, fullName=user["username"][:3].title(), timeZone="UTC", role=dict(name="User"))
                  for user in (KAY, LOU)],
        "teams": [dict(id="team-search", name="Search")],
        "teams/team-search": dict(members=[dict(user=KAY), dict(user=LOU)]),
        "teams/team-search/routing-rules": [dict(isDefault=True, notify=dict(type="escalation", id="rules-search"))],
        "schedules": [dict(id="schedule-search", name="search", timezone="UTC", rotations=[dict(
            id="weeks", name="weeks", type="weekly", startDate=SHIFT["startsAt"], participants=[KAY, LOU])])],
        "escalations": [dict(id="rules-search", name="search", rules=rules)],
        "integrations": [dict(id="monitoring", name="monitoring", type="API", teamId="team-search")]}
    return write_lines(path, [dict(path="/v2/" + name, answer=dict(data=data)) for name, data in answers.items()])


def write_history(path):
    """One alert paged the person on call, and one somebody else."""
    at = "2024-06-12T12:00:00Z"
    lines = [dict(pager="opsgenie", until="2024-06-14T00:00:00Z"),
             dict(timeline=dict(schedule="schedule-search", shifts=[SHIFT])),
             *[dict(alert=dict(id="alert-" + user["id"], service="monitoring", triggeredAt=at,
                               body=json.dumps(dict(message="The index is stale", priority="P1")),
                               stoppedAt="2024-06-12T12:05:00Z", pages=[dict(user=user["id"], at=at)]))
               for user in (KAY, LOU)]]
    return write_lines(path, [*lines, dict(lines=len(lines))])
