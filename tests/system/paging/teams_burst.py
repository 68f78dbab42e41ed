#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The Teams bot keeps to Microsoft's rate limits in a burst of pages, sends new pages first, and retries what Microsoft
refuses for the moment."""
import re

from harness.lib import check, step, wait_for
from harness.teams_cluster import TeamsCluster

PEOPLE, ALERTS = 60, 12


def edited(messages):
    return sum(message.edits > 0 for message in messages)


def alerts_in(channel):
    """A channel's queue holds ten alerts, and one line counts the others."""
    text = "\n".join(message.content for message in teams.messages(channel))
    return len(set(re.findall(r"Disk \d+ is full", text))) + sum(map(int, re.findall(r"(\d+) more not shown", text)))


def page(user, why):
    c.call("AlertService/CallPeople", targets=[user], why=why)
    return teams.message(members[user], why, seconds=120)


with TeamsCluster() as c:
    c.start()
    teams, users = c.teams, ["user%d" % i for i in range(PEOPLE)]
    teams.page_size = 50
    c.connect_teams(chatChannel="Acme/pages")
    others = ["other%d" % i for i in range(8)]  # nobody gets a second page within a minute
    names = users + others + ["ada"]
    members = dict(zip(names, c.responders(dict.fromkeys(names, ""))))
    c.wf("team create everybody --member " + ",".join(users))
    keys = [c.service("service%d" % i, "ada") for i in range(ALERTS)]

    step("%d people are paged at once, and %d alerts reach one person and one channel" % (PEOPLE, ALERTS))
    request = c.call("AlertService/CallPeople", targets=["all:everybody"], why="All hands")["alert"]["id"]
    for i, key in enumerate(keys):
        c.monitor(key, "Disk %d is full" % i)
    pages = [teams.message(members[user], "All hands", seconds=120) for user in users]
    wait_for("every alert in the channel", lambda: alerts_in("#pages") == ALERTS, 120)
    teams.message(members["ada"], "is full")

    step("their pages are edited, and a new page does not wait for that")
    c.call("AlertService/ResolveAlert", alertId=request)
    wait_for("the first edit", lambda: edited(pages), 60)
    page("other0", "One more thing")
    check(edited(pages) < PEOPLE, "the new page has waited for all the edits")
    wait_for("the other edits", lambda: edited(pages) == PEOPLE, 240)
    check(not teams.limits.exceeded, "the bot has exceeded these limits: %s" % teams.limits.exceeded)

    step("a page that Microsoft throttles is sent again, after Retry-After")
    c.rest()
    teams.fail("send", 429, "Throttled", headers={"Retry-After": "3"}, where=members["other1"])
    known = len(teams.calls)
    page("other1", "After a pause")
    refusal = next(call for call in teams.calls[known:] if call.status == 429)
    retry = next(call for call in teams.calls[known:] if call.status == 201 and call.target == refusal.target)
    check(retry.time - refusal.time > 2.5, "the retry came after %.1f s" % (retry.time - refusal.time))

    step("so is one that meets a passing error, or a token that has been revoked")
    for user, status in zip(others[2:], (412, 502, 504)):
        teams.fail("send", status, where=members[user])
        page(user, "After HTTP %d" % status)
        check(any(call.status == status for call in teams.calls), "the mock has not refused")
    teams.tokens.clear()
    page("other5", "With a new token")

    step("somebody who has blocked the bot does not stop the others' pages")
    teams.channel(members["other6"]).blocked = True
    blocked = c.call("AlertService/CallPeople", targets=["other6"], why="Blocked")["alert"]["id"]
    wait_for("the refusal", lambda: any(call.status == 403 for call in teams.calls), 60)
    page("other7", "Not blocked")
    wait_for("the reason in the notification log",
             lambda: "blocked" in str(c.call("AlertService/ProveAlert", alertId=blocked)["lines"]), 60)
    check(not c.condition().get("failing"), str(c.condition()))

    step("nobody has been paged twice")
    for user in users:
        received = [m for m in teams.messages(members[user]) if "Please respond: All hands" in m.content]
        check(len(received) == 1, "%s has got %s" % (user, received))
