#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The Teams bot follows what happens in the tenant: a new channel, the app's removal and return, a new secret, tokens
that expire, and an admin who blocks the app."""
import time

from harness.lib import check, step, wait_for
from harness.teams_cluster import TeamsCluster


def trigger(summary):
    """Pages the next person, because nobody gets two pages within a minute. Returns their member ID."""
    user, member = next(people)
    c.monitor(c.service(user, user), summary)
    return member


def notification_log(summary):
    alerts = [a["id"] for a in c.call("AlertService/ListAlerts")["alerts"] if summary in a["signal"]["summary"]]
    return str(alerts and c.call("AlertService/ProveAlert", alertId=min(alerts)))


with TeamsCluster() as c:
    c.start()
    teams, users = c.teams, ["user%d" % i for i in range(7)]
    teams.token_seconds = 5
    c.connect_teams(chatChannel="Acme/alerts")
    people, owner = zip(users, c.responders(dict.fromkeys(users, ""))), teams.add_user("Olga")

    step("a channel that is created after the installation gets its cards at once")
    check(c.condition()["unknownChannels"] == ["Acme/alerts"], str(c.condition()))
    teams.create_channel(owner, "alerts")
    wait_for("the new channel", lambda: "unknownChannels" not in c.condition(), 60)
    teams.message(trigger("disk full"), "disk full")
    teams.message("#alerts", "disk full")

    step("a token is renewed before it expires")
    teams.token_seconds, expired = 3599, max(teams.tokens.values())
    wait_for("the tokens to expire", lambda: time.monotonic() > expired)
    teams.message(trigger("queue stuck"), "queue stuck")
    teams.message("#alerts", "queue stuck")
    check(all(call.status != 401 for call in teams.calls), "an expired token was used")

    step("after the app is removed from the team, its matches end, and the notification log says why a page fails")
    c.wf("user set olga viewer")
    c.wf("user email olga olga@example.org")
    wait_for("the match", lambda: c.is_matched("olga"), 60)
    teams.install(owner, teams.team, installed=False)
    wait_for("the removal", lambda: "installedTeams" not in c.condition(), 60)
    wait_for("the end of the match", lambda: not c.is_matched("olga"), 60)
    member = trigger("cache cold")
    wait_for("the reason", lambda: "must add the Watchfire app" in notification_log("cache cold"), 60)
    check(not teams.messages(member), "the mock has let the page through")

    step("once the app is back, so are its pages and cards")
    teams.install(owner, teams.team)
    wait_for("the channels", lambda: "Acme/alerts" in c.condition().get("channels", []), 60)
    teams.message(trigger("replica lags"), "replica lags")
    teams.message("#alerts", "replica lags")

    step("a secret that Microsoft no longer accepts fails the provider, and a new one repairs it")
    teams.client_secret = "a~new+secret"
    teams.tokens.clear()
    trigger("out of memory")
    wait_for("the failure", lambda: "secret" in c.condition().get("failure", ""), 90)
    c.wf("provider secret teams", teams.client_secret + "\n")
    teams.message(trigger("certificate expires"), "certificate expires", seconds=120)

    step("an admin who blocks the app fails the provider too")
    teams.disabled_by_admin = True
    trigger("logins fail")
    wait_for("the failure", lambda: "admin" in c.condition().get("failure", "") and c.condition().get("failing"), 90)
