#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Slack's members are matched to users by email address, and the rest of the company follows an incident."""
import json
import re
import time

from harness.lib import check, step, wait_for
from harness.slack_cluster import SlackCluster

EMAIL_SCOPES = ["users:read", "users:read.email"]


def user(name, role="responder", **fields):
    c.wf("user set %s %s" % (name, role))
    c.wf("user email %s %s@example.org" % (name, name))
    return slack.add_user("U0" + name.upper(), email=name.title() + "@Example.org", **fields)


def contacts(name):
    return c.call("ContactService/ListContacts", user=name)


def matched(name):
    return contacts(name).get("matchedSlackMember")


def says(member, command, pattern, where="#pages"):
    """Goes to the leader, because a follower may not have applied the last change when it decides to ask Slack."""
    text = slack.command(member, command, where, via=c.leader().name).text
    print("%s in %s: /watchfire %s\n%s\n" % (member, where, command, text), flush=True)
    check(re.search(pattern, text, re.S), "%s: %s" % (command, text))
    return text


def findings():
    return json.dumps(c.post(c.leader(), "DoctorService/Diagnose", {}))


with SlackCluster() as c:
    c.start()
    slack = c.slack
    for i in range(60):  # more than one page
        slack.add_user("U0STAFF%d" % i)
    ada, cto = user("ada"), user("cto", "viewer")
    guest, other, unconfirmed = (user("gus", is_restricted=True), user("oz", team_id="T0OTHER", is_stranger=True),
                                 user("una", is_email_confirmed=False))
    support = slack.add_user("U0SUPPORT")
    slack.add_channel("support")

    step("an app without the new scopes works as before, and says what a reinstall would add")
    slack.withheld_scopes = set(EMAIL_SCOPES)
    c.connect_slack(chatChannel="#pages")
    bo = c.responder("bo")
    says(bo, "status", "No alert is open")
    wait_for("the doctor's advice", lambda: "SLACK_APP_OUTDATED" in findings())
    says(ada, "status", "Nothing was done.*add U0ADA.*reinstall")

    step("after the reinstall, full members are matched; nobody's notification rules change")
    slack.withheld_scopes = set()
    c.wf("user email bo bo@example.org")
    wait_for("the match", lambda: matched("ada") == ada and matched("cto") == cto, 90)
    check("SLACK_APP_OUTDATED" not in findings(), "the advice stays")
    check(not any(map(matched, ("gus", "oz", "una", "bo"))) and "contacts" not in contacts("ada"), "a wrong match")
    for member in guest, other, unconfirmed:
        says(member, "status", "Nothing was done")
    c.wf("policy create web --step 'ada 1h' --step 'bo 1h'")
    c.wf("service create web --policy web")
    c.wf("alert trigger web 'disk full'")
    card = slack.message("#pages", "disk full", button="Acknowledge")
    for member in guest, other, cto:
        check("Nothing was done" in slack.press(member, card, "Acknowledge").text, member + " has acknowledged")
    check("is acknowledged" in slack.press(ada, card, "Acknowledge").text, "ada's press")
    check(not slack.channel(ada).messages, "ada was paged in Slack")

    step("somebody who has just joined Slack is matched by their first command")
    c.wf("user set eve responder")
    c.wf("user email eve eve@example.org")
    slack.fail("users.list", "internal_error", 100)
    says(slack.add_user("U0EVE", email="eve@example.org"), "who", "schedule")
    check(matched("eve") == "U0EVE" and matched("ada") == ada, "a failed list has changed a match")
    slack.fail("users.list", "", 0)

    step("the matched account becomes a contact method without an ID or a code")
    check("U0EVE" in c.wf("contact add slack --user eve") and contacts("eve")["contacts"][0]["verified"],
          "eve's contact")

    step("matched people get cover requests and the loose ends in Slack, with or without another contact method")
    c.provider("ntfy", "ntfy")
    fay, gil, hal = user("fay"), user("gil"), user("hal")
    c.person("fay", updates=["ntfy"], ntfy="fay-topic")
    c.person("gil", updates=["ntfy"], ntfy="gil-topic")
    wait_for("the matches", lambda: all(map(matched, ("fay", "gil", "hal"))), 90)
    c.wf("schedule create primary -u fay,gil,hal --every week --timezone UTC --chat-channel '#pages' "
         "--start " +
         time.strftime("%Y-%m-%dT%H:%M", time.gmtime(time.time() - 86400)))
    check("gave you new shifts in primary" in c.take("gil-topic").text, "gil is not told of the schedule")
    slack.message(hal, "gave you new shifts in primary")
    form = slack.press(fay, slack.home(fay).item("On call now"), "Ask for cover").view
    starts = int(time.time()) + 30 * 60 + 20  # the loose ends are then due in 20 seconds
    slack.submit(fay, form, dict(From=starts, Until=starts + 3600))
    request = slack.message(gil, "fay asks someone to cover", button="Accept")
    slack.message(hal, "fay asks someone to cover", button="Decline")
    check("You cover for fay" in slack.press(gil, request, "Accept").text, "gil's press")
    check("fay asks someone to cover" in c.take("gil-topic").text, "gil's contact method gets no request")
    slack.message(fay, "gil accepted your cover request")
    request = slack.message("#pages", "fay asks someone to cover").content
    check(re.search(r"primary, \w{3} \d+ \w{3}, \d\d:\d\d to \w{3} \d+ \w{3}, \d\d:\d\d \(UTC\)", request), request)
    ending = slack.message(fay, "Your shift in primary ends", button="Leave a note")
    form = slack.press(fay, ending, "Leave a note").view
    check("saved for gil" in slack.submit(fay, form, dict(Note="Mind the disk.")).text, "fay's note")

    step("a stakeholder's channel gets the customer updates, and anybody there can ask for them")
    c.wf("stakeholder create support --chat-provider slack --chat-channel '#support' --min-severity sev2 "
         "--customer-updates")
    says(bo, "declare sev1 Card payments are declined", "INC-2")
    says(bo, "declare sev3 Slow builds", "INC-3")
    says(bo, "sitrep INC-2 broken: the gateway impact: 62% of payments doing: failing over who: bo", "Sitrep 1")
    says(bo, "update INC-2 investigating: Some card payments fail. We are looking into it.", "INC-2")
    update = slack.message("#support", "Tell customers.*\n+Some card payments fail").content
    check("declined" not in update, "the internal title is in the customer update: " + update)
    for member in support, guest:
        check("Slow builds" not in says(member, "status", "INC-2.*declined", "#support"), "an incident leaks")
    says(support, "sitrep", "62% of payments", "#support")
    says(support, "customers", "UTC:\nSome card payments fail", "#support")
    check(says(support, "status INC-3", "no updates", "#support").replace("-3", "-9") ==
          says(support, "status INC-9", "no updates", "#support"), "an incident's existence leaks")
    says(support, "resolve INC-2", "Nothing was done", "#support")
    says(support, "status", "Nothing was done")

    step("a viewer reads, and changes nothing")
    says(cto, "status", "INC-3.*INC-2")
    says(cto, "customers INC-2", "Some card payments fail")
    says(cto, "sitrep INC-2", "62% of payments")
    says(cto, "note INC-2 hello", "Nothing was done.*has the access level viewer, but this needs responder")
    for command, label in ("brief INC-2", "Add note"), ("handoff primary", "Leave a note"):
        for member in cto, bo:
            answer = slack.command(member, command, "#pages", via=c.leader().name)
            shown = json.dumps(answer.response)
            check("Nothing was done" not in shown and (label in shown) == (member == bo),
                  "%s for %s: %s" % (command, member, shown))

    step("a matched assignee gets their task in Slack")
    check("could not be notified" not in says(bo, "task INC-2 @hal Call the bank", "is added"), "hal was not told")
    slack.message(hal, "Call the bank")

    step("a full member reports a problem, once an admin has named the service")
    says(support, "report the shop is down", "no service takes reports")
    c.wf("policy create help --step 'bo 1h'")
    c.wf("service create help --policy help")
    c.wf("provider update slack --report-service help")
    says(guest, "report the shop is down", "Nothing was done")
    question = slack.command(support, "report the shop is down", via=c.leader().name)
    check("Nothing was sent yet" in question.text, question.text)
    first = slack.press(support, question.message, "Page on-call", via=c.leader().name).text
    check("is being paged" in first, first)
    check(first == says(support, "report now: the shop is down", "ALT"), "the repeated report is another alert")
    slack.message(bo, "Member U0SUPPORT reports: the shop is down")
    says(cto, "report now: the app is slow", "is being paged")

    step("a match ends with the user's address at once, and with the Slack account at the next listing")
    slack.people[cto]["deleted"] = True
    c.wf("user email ada ada.new@example.org")
    says(ada, "ack", "Nothing was done.*email address")
    wait_for("the end of the match", lambda: not matched("cto"), 90)

    step("without a quorum, a report still pages, and the channel's questions are answered")
    survivor = c.nodes[0]
    for node in c.nodes[1:]:
        node.stop()
    wait_for("an answer without a quorum",
             lambda: "INC-2" in slack.command(support, "status", "#support", via=survivor.name).text, 90)
    question = slack.command(support, "report nothing loads", via=survivor.name)
    check("Nothing was sent yet" in question.text, question.text)
    check("is being paged" in slack.press(support, question.message, "Page on-call", via=survivor.name).text,
          "the report")
    slack.message(bo, "nothing loads")
    for node in c.nodes[1:]:
        c.start_node(node)
    wait_for("the merged report", lambda: "nothing loads" in json.dumps(c.call("AlertService/ListAlerts")), 90)
    c.check_types()
