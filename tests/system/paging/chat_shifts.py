#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""chat_shifts.py [slack|teams]: swaps, time off, names and reports, typed and by form, in each chat that has forms."""
import datetime
import sys
import zoneinfo

from harness.chat_cluster import answers
from harness.lib import check, step
from harness.slack_cluster import SlackCluster
from harness.teams_cluster import TeamsCluster

ZONE = zoneinfo.ZoneInfo("Asia/Tokyo")
TODAY = datetime.datetime.now(ZONE).replace(hour=0, minute=0, second=0, microsecond=0)


def day(ahead, hour=0):
    return TODAY + datetime.timedelta(days=ahead, hours=hour)


def typed(ahead):
    return "{0.day} {0:%b}".format(day(ahead))


def shown(ahead, hour=0):
    return r"{0:%a} {0.day} {0:%b}[ \d]*, {0:%H:%M} JST".format(day(ahead, hour))


def says(member, command, pattern):
    reply = chat.command(member, command)
    answers(reply, pattern)
    return reply


def set_up():
    """Ada's week began yesterday at 09:00. Bob's begins in 6 days, Cy's in 13, and Ada's next in 20."""
    c.connect_slack(chatChannel="#pages") if service == "slack" else c.connect_teams(chatChannel="Acme/pages")
    members = [c.responder(name.split()[0].lower(), name) for name in ("Ada Lovelace", "Bob Kahn", "Cy Young")]
    c.wf("schedule create night --display-name 'Night shift' -u ada,bob,cy --every week --timezone Asia/Tokyo "
         "--start {:%Y-%m-%dT%H:%M}".format(day(-1, 9)))
    c.wf("policy create web --step 'schedule:night 1h'")
    c.wf("service create web --policy web --display-name 'Online Shop'")
    return members


def names():
    step("things are found by their display names, and an ambiguous name asks")
    says(bob, "who online shop", "Step 1: Ada Lovelace")
    says(bob, "who Cy Young", "Cy Young is on call in Night shift from " + shown(13, 9))
    c.wf("team create shop --display-name 'Online Shop' --member cy")
    question = says(bob, "page Online Shop the cart is empty", 'Which "Online Shop" do you mean')
    answers(chat.press(bob, question.message, "service:web"), r"the cart is empty\sAda Lovelace is paged")
    chat.message(ada, "the cart is empty")

    step("a report pages only after its confirmation")
    c.wf("provider update %s --report-service web" % service)
    question = says(bob, "report reliability", "Nothing was sent yet.*on call for Online Shop")
    check("reliability" not in str(c.call("AlertService/ListAlerts")), "the question has opened an alert")
    answers(chat.press(bob, question.message, "Page on-call"), "is being paged")
    chat.message(ada, "Bob Kahn reports: reliability")

    step("the help says how to address the bot, where that is needed")
    check(("mention @Watchfire" in answers(chat.command(bob, "help"), "cover, swap, away")) == (service == "teams"),
          "the help is for another chat")


def swaps():
    step("Bob asks for a swap by day, in his own time zone, and withdraws it")
    asked = says(bob, "swap Night shift %s with %s for %s" % (typed(8), chat.mention(ada), typed(20)),
                 "asked Ada Lovelace to take Night shift from %s until %s.*their shift from %s"
                 % (shown(6, 9), shown(13, 9), shown(20, 9)))
    answers(chat.press(bob, asked.message, "Cancel the request"), "is cancelled")

    step("he chooses Cy's shift in the form, and she accepts")
    form = chat.command(bob, "swap").view
    theirs = "cy %d %d" % (day(13, 9).timestamp(), day(20, 9).timestamp())
    answers(chat.submit(bob, form, {"The shift that you take in return": theirs, "Reason": "Wedding"}),
            "asked Cy Young to take Night shift from " + shown(6, 9))
    answers(chat.press(cy, chat.message(cy, "Wedding", button="Accept"), "Accept"), "In return, they take your shift")
    says(bob, "who Bob Kahn", "from " + shown(13, 9))


def time_off():
    step("Ada types her time off, whose last day is included, and deletes it")
    added = says(ada, "away %s to %s because Peru" % (typed(21), typed(23)),
                 "saved, from %s until %s.*• Night shift from" % (shown(21), shown(24)))
    chat.message(bob, "Peru", button="Accept")
    answers(chat.press(ada, added.message, "Delete the time off"), "is deleted, with its open cover requests")

    step("days that are not understood open the form")
    form = chat.command(ada, "away over Easter").view
    answers(chat.submit(ada, form, {"Away from": int(day(22).timestamp()), "Back on": int(day(25).timestamp()),
                                    "Whom to ask for cover": cy}), "asked Cy Young to cover")

    step("cover takes times too")
    says(ada, "cover %s 6pm to 8am" % typed(2), "cover Night shift from %s until %s" % (shown(2, 18), shown(3, 8)))


for service in sys.argv[1:] or ("slack", "teams"):
    with dict(slack=SlackCluster, teams=TeamsCluster)[service]() as c:
        c.start()
        chat = c.chat
        ada, bob, cy = set_up()
        names()
        swaps()
        time_off()
        c.check_types()
        for node in c.nodes:
            node.stop()
