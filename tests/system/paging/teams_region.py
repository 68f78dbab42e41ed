#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A lost region takes nothing away from the Teams bot: any server sends and receives, also without a quorum, and a
direct message has a link for when Microsoft calls a dead address."""
import re

from harness.chat_cluster import answers
from harness.lib import check, step, wait_for
from harness.pager_cluster import PUBLIC
from harness.teams_cluster import TeamsCluster


def paged(user, summary, node=None):
    c.monitor(keys[user], summary, node)
    return teams.message(members[user], summary, button="Acknowledge", seconds=120)


def acknowledge_by_link(page, node):
    links = [url for url in page.links.values() if url.startswith(PUBLIC + "/a/")]
    check(links, "the page has no personal link: %s" % page.card)
    status, text = c.request(links[0].removeprefix(PUBLIC), "do=ack",
                             {"Content-Type": "application/x-www-form-urlencoded"}, node)
    check(status == 200 and "You acknowledged" in text, text)


def acknowledged_by(page):
    alert = re.search(r"ALT-\d+", page.content)[0]
    return c.post(last, "AlertService/GetAlert", dict(alertId=alert))[1].get("alert", {}).get("acknowledgedBy")


with TeamsCluster() as c:
    c.start()
    teams, users = c.teams, ["ada", "bob", "cy", "dee", "eve", "fay", "gil"]
    c.connect_teams(chatChannel="Acme/pages")
    members = dict(zip(users, c.responders({user: user.title() for user in users})))
    keys = {user: c.service(user, user) for user in users}
    ada, bob, cy, dee, eve, fay, gil = members.values()

    step("every server receives a command, and sends the answer")
    for node in c.nodes:
        reply = teams.command(ada, "status", via=node)
        answers(reply, "INC-1")
        check(reply.message.node == node.name, "%s has answered for %s" % (reply.message.node, node.name))

    step("if the leader cannot reach Microsoft, another server sends the page")
    first = c.leader()
    second, last = c.others(first)
    teams.cut_off.add(first.name)
    check(paged("ada", "disk full").node != first.name, "the proxy has let the leader through")
    teams.cut_off.clear()

    step("the leader's region is lost, so a press may get nowhere. The page's link works, and the messages are edited")
    page, card = paged("bob", "queue stuck"), teams.message("#pages", "queue stuck", button="Acknowledge")
    check("/a/" not in str(card.card), "the channel's card has a personal link")
    c.rest()
    first.process.kill()
    c.leader()
    acknowledge_by_link(page, second)
    for message in page, card:
        wait_for("the edit of %s" % message, lambda: re.search("Acknowledged by:? Bob", message.content), 120)

    step("the other servers page, and take a press")
    answers(teams.press(cy, paged("cy", "cache cold"), "Acknowledge", via=last), "is acknowledged")

    step("without a quorum, the last server takes the acknowledgement of an earlier page")
    earlier = paged("dee", "certificate expires")
    teams.message("#pages", "certificate expires")
    second.process.kill()
    wait_for("degraded mode", lambda: c.metric(last, "watchfire_last_gasp") == 1, 90)
    answers(teams.press(dee, earlier, "Acknowledge"), "is acknowledged")

    step("it pages with a button and with a link, and answers commands")
    pressed, linked = paged("eve", "out of memory", last), paged("fay", "replica lags", last)
    check("no quorum" in pressed.content, pressed.content)
    answers(teams.press(eve, pressed, "Acknowledge"), "is acknowledged")
    acknowledge_by_link(linked, last)
    answers(teams.command(ada, "status"), "out of memory")

    step("a repeated command pages once")
    activity = teams.typed(ada, "page %s the region is gone" % teams.mention(gil))
    replies = [teams.deliver(activity) for _ in range(2)]
    answers(replies[0], "Gil is paged")
    answers(replies[1], "already received")
    teams.message(gil, "the region is gone", button="Accept")

    step("the cluster returns, and learns of all that")
    for node in first, second:
        c.start_node(node)
    c.wait()
    wait_for("the merge", lambda: list(map(acknowledged_by, (earlier, pressed, linked))) == ["dee", "eve", "fay"], 90)
    wait_for("the edit of the earlier page", lambda: "Acknowledged by Dee" in earlier.content, 120)
    check(teams.deliver(activity, first).status == 200, "the repeat at another server is an error")
    c.rest()
    requests = [a for a in c.call("AlertService/ListAlerts")["alerts"] if "the region is gone" in str(a)]
    check(len(requests) == 1, "the command has paged %d times" % len(requests))
    c.check_types()
