#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Messages in Slack stay true and quiet, and keep within Slack's limits. Its refusals are reported as what they are."""
import time

from harness.lib import check, step, wait_for
from harness.slack_cluster import SlackCluster

RED, GREY, GREEN = "#d0312d", "#8a919c", "#2e8540"


def trigger(key, summary, severity="CRITICAL", **more):
    signal = dict(more, key=key, summary=summary, severity="ALERT_SEVERITY_" + severity)
    return c.call("AlertService/TriggerAlert", service="web", signal=signal)["alert"]["id"]


def colours(message):
    return {part["color"] for part in message.fields["attachments"] if "color" in part}


def finding(code):
    status, report = c.post(c.leader(), "DoctorService/Diagnose", {})
    check(status == 200, str(report))
    return next((f for f in report.get("findings", []) if f["code"] == code), None)


def provider_fails():
    return c.call("ProviderService/GetProvider", name="slack")["condition"].get("failing")


def edits():
    return [arguments for method, arguments in slack.calls if method == "chat.update"]


def show(message):
    print("%s: %s\n  buttons: %s" % (message.channel.name, message.content, list(message.buttons)), flush=True)
    return message


def test_alerts():
    step("a card has its links first, and follows the alert's text")
    alert = trigger("hosts", "2 __hosts__ are down", details="Pings fail", runbookUrl="https://wiki.example.org/hosts")
    card, page = show(slack.message("#pages", "are down")), show(slack.message(ada, "are down", "Acknowledge"))
    lines = card.fields["attachments"][0]["text"].split("\n")
    check("wiki.example.org/hosts" in lines[0] and "not acknowledged · Paged: Ada" in lines[-1], str(lines))
    trigger("hosts", "14 __hosts__ are down")
    check(slack.message("#pages", "14 .*are down") is card and "__hosts__" not in card.fields["text"], card.content)

    step("a direct message changes when it is answered, and its remaining button works")
    slack.press(bob, card, "Acknowledge")
    check(show(slack.message(ada, "Acknowledged by Bob")) is page and "Acknowledge" not in page.buttons, page.content)
    check("/a/" in str(page.fields["attachments"]), "the personal link is gone")
    check(alert + " is resolved" in slack.press(ada, page, "Resolve").text, "the button")
    check(show(slack.message(ada, "Resolved by Ada")) is page and not page.buttons, page.content)
    check(colours(page) == {GREEN}, str(page.fields))
    slack.message("#pages", "Resolved by: Ada")

    step("low urgency is grey, and says so")
    trigger("disk", "Disk is 80% full", "WARNING")
    card = show(slack.message("#pages", "80% full"))
    check(colours(card) == {GREY} and "low urgency" in card.content and "Paged" not in card.content, card.content)


def test_limits():
    step("a limited edit delays no card, and follows after its Retry-After")
    first = trigger("first", "The first alert")
    card = slack.message("#pages", "The first alert")
    check(colours(card) == {RED}, str(card.fields))
    before = len(edits())
    slack.fail("chat.update", "ratelimited", retry_after=12)
    c.wf("alert resolve " + first)
    wait_for("the limited edit", lambda: len(edits()) > before, 60)
    second = trigger("second", "The second alert")
    deleted = slack.message("#pages", "The second alert")
    check("Resolved" not in card.content and not provider_fails(), "the card has waited, or the provider is blamed")
    slack.message("#pages", "(?s)The first alert.*Resolved")

    step("a deleted card is not the provider's failure")
    slack.channel("#pages").messages.remove(deleted)
    c.wf("alert ack " + second)
    wait_for("the refusal", lambda: "message_not_found" in c.wf("log show"), 60)
    check(not provider_fails() and not finding("CHAT_CHANNEL_FAILING"), "somebody is blamed")

    step("a channel where only admins may post is reported until a post arrives")
    slack.channel("#pages").only_admins_post = True
    trigger("third", "The third alert")
    found = wait_for("the finding", lambda: finding("CHAT_CHANNEL_FAILING"), 60)
    check("#pages" in str(found) and "restricted_action" in str(found) and not provider_fails(), str(found))
    slack.channel("#pages").only_admins_post = False
    trigger("fourth", "The fourth alert")
    wait_for("the end of the finding", lambda: not finding("CHAT_CHANNEL_FAILING"), 60)


def test_groups():
    step("a refused group is reported with its schedules, and then gets the people of both")
    slack.groups["S0ONCALL"], slack.only_admins_edit_groups = ["U0FORMER"], True
    since = time.strftime("%Y-%m-%dT%H:%M", time.gmtime(time.time() - 86400))
    for name, user in ("primary", "ada"), ("secondary", "bob"):
        c.wf("schedule create %s --timezone UTC --user %s --every week --start %s --chat-group S0ONCALL" %
             (name, user, since))
    found = wait_for("the finding", lambda: finding("CHAT_GROUP_FAILING"), 60)
    print(found)
    check(all(word in str(found) for word in ("S0ONCALL", "primary, secondary", "permission_denied", "everyone")),
          str(found))
    check(not provider_fails(), "the provider is blamed")
    slack.only_admins_edit_groups = False


def test_incident():
    step("the team's channel gets one post, and only the incident's channel is mentioned for a role")
    slack.command(ada, "declare sev2 Checkout fails")
    incident = c.call("IncidentService/ListIncidents")["incidents"][0]["id"]
    own = slack.channel("#%s-checkout-fails" % incident.lower())
    c.wf("incident update %s --service web" % incident)
    post = show(slack.message("#web", "%s .SEV2. affects web: Checkout fails · <#%s>" % (incident, own.id)))
    slack.message(own.id, "<!channel>: Ada is now the incident commander in " + incident)
    check("<!channel>" not in show(slack.message("#pages", "is now the incident commander")).content, "the mention")

    step("the posts of an archived channel go to the general channel")
    own.archived = True
    slack.command(ada, "task %s Roll back" % incident)
    show(slack.message("#pages", "refuses posts .*is_archived"))
    slack.message("#pages", "added task 1: Roll back")

    step("the commander alone is asked, with buttons")
    c.wf("ic pace %s 1m" % incident)
    question = show(wait_for("the question", lambda: [m for m in slack.channel(ada).messages if "Yes" in m.buttons],
                             120)[0])
    check("Answered in " + incident in slack.press(ada, question, "No").text, "the answer")
    check(show(slack.message(ada, "Closed: Does anybody need support")) is question and not question.buttons, "no edit")
    check(not any("need support" in m.content for m in slack.channel("#pages").messages), "the channel is asked")

    slack.command(ada, "resolve " + incident)
    check(slack.message("#web", incident + " .SEV2. is resolved") is post, "the team gets a second post")


with SlackCluster(socket_mode=False) as c:
    c.start()
    slack = c.slack
    slack.add_channel("web")
    c.connect_slack(chatChannel="#pages", createIncidentChannels=True)
    ada, bob = c.responder("ada", "Ada"), c.responder("bob", "Bob")
    c.wf("team create web --channel '#web'")
    c.wf("policy create web --step 'ada 1h'")
    c.wf("service create web --policy web --team web --urgent-from error")
    test_groups()
    test_alerts()
    test_limits()
    test_incident()
    step("a retry has repaired the group")
    wait_for("the group", lambda: slack.groups["S0ONCALL"] == [ada, bob] and not finding("CHAT_GROUP_FAILING"), 120)
    check(not slack.limits.exceeded, "the app has exceeded %s" % slack.limits.exceeded)
    c.check_types()
