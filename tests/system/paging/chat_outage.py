#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A lost region in Slack and Mattermost: the commander's buttons and commands, and what others read."""
import json
import urllib.parse
import uuid

from harness.lib import check, step, wait_for
from harness.pager_cluster import PUBLIC
from harness.providers import SECRET
from harness.slack_cluster import SlackCluster

UNDO = "Undo: page them again"
HOLD = "eu-west-1 is down: hold its alerts"


def shows(text: str, *passages: str) -> None:
    print(text, end="\n\n", flush=True)
    for passage in passages:
        check(passage in " ".join(text.split()), f"expected {passage!r}")


def trigger(service: str, summary: str, region: str = "eu-west-1") -> str:
    return c.wf(f"alert trigger {service} '{summary}' --severity critical --label region={region} -q").strip()


def state_of(alert: str) -> str:
    return c.call("AlertService/GetAlert", alertId=alert)["alert"]["state"].removeprefix("ALERT_STATE_")


def wait_until(alert: str, state: str) -> None:
    wait_for(f"{alert} to be {state}", lambda: state_of(alert) == state, 60)


def name_the_cause() -> None:
    step("the brief's button holds what it has counted, and no alert that came later")
    brief = slack.command(di, "brief INC-2")
    shows(brief.text, "INC-2")
    late = trigger("mail", "Mail bounces")
    reply = slack.press(di, brief.message, f"{cause} is the cause: hold 2 alerts of 2 teams")
    shows(reply.text, "The alerts of cart and search wait", "That stops the pages of 2 alerts of 2 teams")
    wait_until(cart, "SILENCED")
    check(state_of(late) == "TRIGGERED", "the button has held more than it said")

    step("Undo pages them again")
    shows(slack.press(di, reply.message, UNDO).text, f"{cause} is no longer named as the cause")
    wait_until(cart, "TRIGGERED")
    shows(slack.command(di, "undo " + cause).text, "Nothing was done")

    step("after the cause's recovery, the commander keeps waiting, and the team is told")
    shows(slack.command(di, f"hold {cart} behind {cause}").text, "1 alert of 1 team")
    post = slack.message("#cart", "is not paging", button="Not db: page us")
    c.wf("alert resolve " + cause)
    notice = slack.message(di, "will page at", button="Keep waiting for 30 minutes")
    shows(notice.content, "1 alert in cart", PUBLIC + "/a/")
    shows(slack.press(cy, notice, "Keep waiting for 30 minutes").text, "only the commander of INC-2")
    shows(slack.press(di, notice, "Keep waiting for 30 minutes").text, "1 alert of 1 team will not page before")
    shows(slack.message(cy, "will not page you before", button="Page us now").content, "Di gives them more time")
    wait_for("the post's edit", lambda: "The commander keeps them waiting" in post.content, 90)
    shows(post.content, "db has recovered")


def hold_the_place() -> None:
    step("typed holds warn, and only the commander may hold")
    shows(slack.command(di, "hold eu-west-1").text, "hold region=eu-west-1")
    shows(slack.command(cy, "hold region=eu-west-1").text, "only the commander of INC-2")
    reply = slack.command(di, "hold INC-2 region=eu-wset-1")
    shows(reply.text, "Warning: no recent alert matches region=eu-wset-1")
    shows(slack.press(di, reply.message, UNDO).text, "INC-2 no longer holds eu-wset-1")
    shows(slack.command(di, "hold region=eu-west-1").text, "this may hold every alert")
    shows(slack.command(di, "release").text, "INC-2 no longer holds eu-west-1")

    step("once another region is known, the brief offers the place")
    c.wf("alert resolve " + trigger("mail", "Mail is slow", "us-east-1"))
    shows(slack.press(di, slack.command(di, "brief INC-2").message, HOLD).text, "INC-2 holds eu-west-1.")
    brief = slack.command(di, "brief INC-2").text
    shows(brief, "Holds eu-west-1")
    check(HOLD not in brief, "the brief offers a place that is held")

    step("a team's post and notice can page it")
    queue = trigger("queue", "The queue is behind")
    post = slack.message("#queue", "is not paging", button="Not that outage: page us")
    shows(post.content, "1 alert in queue is not paging: eu-west-1 is down, and Di commands that outage in INC-2.")
    check(PUBLIC + "/i/INC-2" in str(post.fields), "the post does not lead to the incident")
    shows(slack.message(di, "INC-2 holds eu-west-1", button="End the hold of eu-west-1").content, PUBLIC + "/a/")
    shows(slack.press(cy, post, "Not that outage: page us").text, "Released 1 alert in queue")
    wait_until(queue, "TRIGGERED")

    step("the offer of command names the place")
    shows(slack.command(di, "offer ic @cy").text)
    shows(slack.message(cy, "take command", button="Accept role").content, "which holds the alerts of eu-west-1")


def in_mattermost() -> None:
    step("Mattermost has the brief's buttons")
    c.provider("mattermost", "mattermost")
    c.person("mia", mattermost="@mia")
    c.wf("provider create bot mattermost --url https://localhost/mattermost/bot")
    c.call("ProviderService/SetProviderSecret", name="bot", secret=SECRET + " proof")
    brief = json.loads(c.request("/chat/command/bot", urllib.parse.urlencode(dict(
        token="proof", user_name="mia", channel_id="room1", trigger_id="1", text="brief INC-2")), {})[1])
    actions = brief["attachments"][0]["actions"]
    button = next(b for b in actions if b["name"] == "End the hold of eu-west-1")["integration"]
    answer = c.request(button["url"].removeprefix(PUBLIC), json.dumps(dict(
        user_name="mia", channel_id="room1", trigger_id=uuid.uuid4().hex, context=button["context"])), {})
    shows(json.loads(answer[1])["ephemeral_text"], "INC-2 no longer holds eu-west-1")


def planned_work() -> None:
    step("the planner is asked whether the work is the cause")
    c.wf("service update report --depends-on vault")
    c.wf("maintenance create upgrade --service vault --from now --until 1h --title Upgrade")
    c.call("MaintenanceService/UpdateMaintenance", maintenance=dict(name="upgrade", manager="di"), updateMask="manager")
    trigger("vault", "Vault is sealed", "ap-south-1")
    symptom = trigger("report", "Reports fail", "ap-south-1")
    question = slack.message(di, "Is your work the cause", button="It is my work")
    shows(question.content, "report")
    shows(slack.press(di, question, "Not my work: page them").text, "their teams are paged")
    wait_until(symptom, "TRIGGERED")


def without_quorum() -> None:
    step("a server without a quorum ends a hold, and begins none")
    shows(slack.command(di, "hold INC-2 region=sa-east-1").text, "INC-2 holds sa-east-1")
    wait_until(trigger("mail", "Mail is lost", "sa-east-1"), "SILENCED")
    c.rest()
    survivor = c.leader()
    for node in c.others(survivor):
        node.process.kill()
    c.leader = lambda *_: survivor  # where Slack sends its requests
    wait_for("degraded mode", lambda: "no quorum" in slack.command(di, "status").text.lower(), 90)
    shows(slack.command(di, "hold INC-2 region=us-east-1").text, "Nothing was done")
    shows(slack.command(di, "release INC-2 region=sa-east-1").text, "INC-2 no longer holds sa-east-1",
          "There is no quorum")
    shows(slack.message(cy, "(?s)no quorum.*Mail is lost").content)


with SlackCluster(socket_mode=False) as c:
    c.start()
    slack = c.slack
    c.wf("incident resolve INC-1")  # the harness has declared it
    c.connect_slack()
    di, cy = c.responder("di", "Di"), c.responder("cy", "Cy")
    for user in "di", "cy":
        c.wf(f"policy create {user} --step '{user} 1h'")
    for name in "db", "cart", "search", "mail", "queue", "vault", "report":
        slack.add_channel(name)
        c.call("TeamService/CreateTeam", team=dict(name=name, chatChannel="#" + name))
        c.wf(f"service create {name} --team {name} --policy {'di' if name in ('db', 'vault') else 'cy'}")
    cause, cart = trigger("db", "The database is down"), trigger("cart", "Carts are lost")
    trigger("search", "Search fails")
    shows(slack.command(di, f"declare {cause} sev1 eu-west-1 is down").text, "INC-2")
    name_the_cause()
    hold_the_place()
    in_mattermost()
    planned_work()
    without_quorum()
    c.check_types()
