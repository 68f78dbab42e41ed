#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Whatever is slow or fails, a command or a press in Microsoft Teams gets an answer, and no channel sees it."""
import signal
import time

from harness import adaptive_cards
from harness.chat_cluster import answers
from harness.lib import check, step, wait_for
from harness.teams_cluster import TeamsCluster
from harness.teams_identity import Key


def posts_of_bot(where):
    return [m.content for m in teams.messages(where) if m.card]


def first_command():
    step("somebody who has the app only for themselves is looked up at their first command")
    c.wf("user set cy responder")
    c.wf("user email cy cy@example.org")
    cy = teams.add_user("Cy", teams=[])
    teams.install(cy)
    answers(teams.command(cy, "note INC-1 hello", cy), "added to the timeline")
    check(c.is_matched("cy"), "Cy is not matched")

    step("a message that does not mention the bot is no command, and other invokes are not implemented")
    overheard = dict(teams.typed(ada, ""), text="note INC-1 overheard", entities=[])
    check(teams.deliver(overheard).status == 200, "the message is refused")
    invoke = teams.activity("invoke", ada, ada, name="task/fetch", value={})
    check(teams.deliver(invoke).status == 501, "task/fetch")
    c.settle()
    check(c.notes(c.leader()) == ["hello"], str(c.notes(c.leader())))


def forms():
    step("a form's times are in the person's zone, and a refused form keeps what was typed")
    start = time.strftime("%Y-%m-%dT%H:%M", time.gmtime(time.time() - 86400))
    c.wf("schedule create ops -u ada --every week --start '%s' --timezone UTC" % start)
    c.call("UserService/UpdateUser", user=dict(name="ada", timeZone="Asia/Kolkata"))
    form, begins = teams.command(ada, "cover").view, (int(time.time()) // 3600 + 2) * 3600
    check(any("Asia/Kolkata" in i["label"] for i in adaptive_cards.inputs(form.card)), str(form.card))
    refused = teams.submit(ada, form, {"From": begins, "Until": begins + 3600, "Whom to ask": "nobody-here"})
    answers(refused, "Nothing was done|did not work")
    check(not refused.replaced, "the refused form is gone")
    accepted = teams.submit(ada, form, {"From": begins, "Until": begins + 3600, "Whom to ask": "bob"})
    answers(accepted, time.strftime("%H:%M", time.gmtime(begins + 19800)))
    check(accepted.replaced is form and not adaptive_cards.inputs(form.card), "the accepted form is still there")
    teams.message(bob, time.strftime("%H:%M", time.gmtime(begins)), button="Accept")

    step("a form that Teams refuses says so")
    c.rest()
    teams.fail("send", 400, "BadArgument")
    answers(teams.command(ada, "declare"), "did not open the form. Instead, give a title")


def mistakes():
    step("a form that is submitted empty, or with a mistyped name, says what is wrong and stays open")
    c.monitor(c.service("shop", "ada"), "cart is empty")
    card = teams.message("#pages", "cart is empty", button="Acknowledge")
    form = teams.choose(ada, card, "More actions", "Reassign…").view
    answers(teams.submit(ada, form, {}), "choose a person, a team or a schedule")
    answers(teams.submit(ada, form, {"To a person": "Bbo"}), 'there is no person "Bbo"')
    check(adaptive_cards.inputs(form.card), "the refused form is gone")
    answers(teams.press(ada, card, "Resolve"), "is resolved")

    step("a mention of somebody without a user, and a choice between namesakes, show the names")
    answers(teams.command(ada, "page %s help" % teams.mention(teams.add_user("Sam"))), 'there is no person "Sam"')
    c.wf("team create bob --member ada")
    choice = teams.command(ada, "page bob help")
    answers(choice, "user:bob for the person Bob")
    teams.message(ada, "Which", button="user:bob")


def undeliverable_replies():
    step("a reply that is throttled is sent again")
    teams.fail("send", 429, "Throttled", headers={"Retry-After": "1"})
    answers(teams.command(bob, "status"), "INC-1")

    step("somebody who has blocked the bot is told so in the thread, without the reply")
    teams.channel(bob).blocked = True
    for command, notice in ("status", "cannot send you the result"), ("declare", "The form did not open"):
        thread = teams.command(bob, command).activity["conversation"]["id"]
        teams.message(thread, notice)
        check(len(posts_of_bot(thread)) == 1 and "INC-" not in posts_of_bot(thread)[0], str(posts_of_bot(thread)))
    teams.channel(bob).blocked = False


def keys():
    step("a new key is fetched when a token names it")
    teams.keys.append(Key())
    for node in c.nodes:
        answers(teams.command(ada, "status", via=node), "INC-1")

    step("a server that cannot reach Microsoft keeps its keys")
    c.monitor(c.service("web", "ada"), "disk full")
    page, node = teams.message(ada, "disk full", button="Acknowledge"), c.nodes[0]
    c.rest()
    teams.cut_off.add(node.name)
    answers(teams.press(ada, page, "Acknowledge", via=node), "is acknowledged")
    teams.cut_off.clear()


def slow_requests():
    step("a press is answered in time while its sender is looked up, and the result follows")
    c.monitor(c.service("db", "bob"), "queue stuck")
    card, node = teams.message("#pages", "queue stuck", button="Acknowledge"), c.nodes[1]
    c.rest()
    newcomer = teams.add_user("Newcomer")
    teams.cut_off.add(node.name)
    reply = teams.press(newcomer, card, "Acknowledge", via=node)
    teams.cut_off.clear()
    answers(reply, "still working")
    answers(reply, "Nothing was done")

    step("a press is answered in time while the other servers stand still, and counts")
    page, leader = teams.message(bob, "queue stuck", button="Acknowledge"), c.leader()
    for other in c.others(leader):
        other.process.freeze()
    try:
        reply = teams.press(bob, page, "Acknowledge", via=leader)
    finally:
        for other in c.others(leader):
            other.process.send(signal.SIGCONT)
    answers(reply, "acknowledged")
    wait_for("the edit", lambda: "Acknowledged by Bob" in page.content, 120)


with TeamsCluster() as c:
    c.start()
    teams = c.teams
    c.connect_teams(chatChannel="Acme/pages")
    ada, bob = c.responders(dict(ada="Ada", bob="Bob"))
    first_command()
    forms()
    undeliverable_replies()
    keys()
    slow_requests()
    mistakes()
    c.check_types()
