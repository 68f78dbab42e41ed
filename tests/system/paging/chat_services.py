#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Pages and channel posts through Teams, Telegram, Discord, Google Chat and Matrix."""
import pathlib

from harness.lib import Cli, check, step, wait_for
from harness.vendors import RATE_LIMITED, SECRET, buttons
from harness.vendor_cluster import CHATS, PUBLIC, VendorCluster

ROOMS = dict(teams="teams-ops", discord="discord-ops", google_chat="google_chat-ops", telegram="-1005",
             matrix="!ops:example.org")


def pages():
    step("a page outlasts a rate limit and a false HTTP 200, and mentions only its recipient")
    for channel, (_, inbox) in CHATS.items():
        c.world.faults[inbox] = [RATE_LIMITED[channel], (200, "<html>%s</html>" % SECRET)]
    alert = c.trigger("ada", "@everyone disk full")
    got = {channel: [c.take(inbox) for _ in range(3)][-1] for channel, (_, inbox) in CHATS.items()}
    for m in got.values():
        check("disk full" in m.text and PUBLIC + "/a/" in m.text, str(m))
    check(got["discord"].fields["allowed_mentions"] == dict(parse=[], users=["803511"]), str(got))
    check(got["google_chat"].text.startswith("<users/1234> "), str(got))
    check("<at>ada@example.org</at>" in got["teams"].text, str(got))
    check(got["matrix"].fields["m.mentions"] == {} and "parse_mode" not in got["telegram"].fields, str(got))
    wait_for("the outcomes", lambda: len(c.ledger(alert, "SENT")) == len(CHATS))
    logs = str(c.ledger(alert, "FAILED")) + "".join(pathlib.Path(node.log).read_text() for node in c.nodes)
    check("429" in logs and SECRET not in logs, logs)
    c.call("AlertService/ResolveAlert", alertId=alert)


def check_teams_card(m, state, style):
    check(m.text.startswith(state + ": replica lags"), m.text)
    check(m.fields["attachments"][0]["content"]["body"][0]["style"] == style, str(m))


def posts():
    step("each channel gets an alert's card, and a team's channel selects its own webhook")
    for channel, room in ROOMS.items():
        if room.startswith(channel):
            c.vendor(channel, room, chatChannel="#ops")
        else:
            cli.ok("provider", "update", channel, "--chat", room)
    for n in range(10):
        c.vendor("discord", "team-%d" % n)
    cli.ok("team", "create", "db", "--channel", "discord:team-9")
    cli.ok("service", "update", "ada", "--team", "db")
    alert = c.trigger("ada", "replica lags")
    cards = {channel: c.take(room) for channel, room in ROOMS.items()}
    for m in [*cards.values(), c.take("team-9")]:
        check("replica lags" in m.text and "/a/" not in m.text, str(m))
        check("/alerts/" + alert in m.text, "no link in %s" % m)

    step("a card's button works for responders only, and the cards follow the alert")
    keys = buttons(cards["telegram"].fields)
    c.press("2002", keys["Acknowledge"])
    check(not c.acknowledged_by(alert), "an unknown Telegram user has acknowledged")
    check_teams_card(cards["teams"], "Triggered", "attention")
    for label, style in ("Acknowledge", "warning"), ("Resolve", "good"):
        c.press("1001", keys[label])
        for channel in "discord", "telegram", "matrix":
            m = c.take(ROOMS[channel])
            check(label + "d by" in m.text and m.fields["edits"] == cards[channel].fields["number"], str(m))
        check(c.take(ROOMS["google_chat"]).fields["thread"] == dict(threadKey=alert), "the thread")
        check_teams_card(c.take(ROOMS["teams"]), label + "d", style)

    step("an announcement notifies the whole channel, and an incident gets its own")
    cli.ok("provider", "update", "discord", "--incident-chat", "team-3")
    incident = c.call("IncidentService/DeclareIncident", title="Down", severity=1)["incident"]["id"]
    c.call("IncidentService/ChangeIncidentState", incidentId=incident, to="INCIDENT_STATE_CONFIRMED")
    for room, mention in ("team-3", "@everyone"), (ROOMS["google_chat"], "<users/all>"), (ROOMS["matrix"], "@room"):
        declared, role, confirmed = (c.take(room).text for _ in range(3))
        check("Down" in declared and confirmed.startswith(mention), room)
        check("is now the incident commander" in role and role.startswith(mention) == (room == "team-3"), role)
    check(not c.unread("team-0"), "another team's channel got a post")


def stakeholders():
    step("a stakeholder in each chat gets the sitrep")
    rooms = dict(teams="teams-all", discord="discord-all", google_chat="google_chat-all", telegram="-1006",
                 matrix="!all:example.org")
    for channel, room in rooms.items():
        fixed = room.startswith(channel)
        if fixed:
            c.vendor(channel, room)
        cli.ok("stakeholder", "create", channel, "--chat-provider",
               *([room] if fixed else [channel, "--chat-channel", room]))
    c.call("IncidentService/PostSitrep", incidentId="INC-2", whatIsBroken="Payments", impact="Europe",
           beingDone="Rollback", who="Ada")
    for room in rooms.values():
        text = c.take(room).text
        check("Sitrep 1" in text and "Rollback" in text, text)


with VendorCluster() as c:
    c.start()
    cli = Cli(c)
    for name in CHATS:
        c.vendor(name)
    c.responder("ada", CHATS)
    pages()
    posts()
    stakeholders()
