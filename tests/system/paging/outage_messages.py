#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""What people read during an outage: pages on every medium, a team's post and its button, notices and the brief."""
from harness.lib import check, step, wait_for
from harness.slack_cluster import SlackCluster

MEDIA = dict(ntfy="topic", sms="+15551230101", voice="+15551230102", email="bo@example.org", webhook="hook")


def trigger(service, summary):
    return c.call("AlertService/TriggerAlert", service=service,
                  signal=dict(key=summary, summary=summary, severity="ALERT_SEVERITY_CRITICAL"))["alert"]["id"]


def shows(text, *passages):
    print(text, end="\n\n", flush=True)
    for passage in passages:
        check(passage in " ".join(text.split()), "expected %r" % passage)


def edited(message, passage):
    wait_for("an edit with %r" % passage, lambda: passage in message.content, 90)
    print(message.content, end="\n\n", flush=True)


def add_service(name, user):
    slack.add_channel(name)
    c.call("TeamService/CreateTeam", team=dict(name=name + "-team", chatChannel="#" + name))
    c.call("PolicyService/CreatePolicy", policy=dict(name=name, steps=[dict(users=[user], wait="3600s")]))
    c.call("ServiceService/CreateService", service=dict(name=name, policy=name, team=name + "-team"))


def name_the_cause():
    step("without dependencies, the third page counts the other services")
    trigger("cart", "Carts are lost")
    trigger("search", "Search is slow")
    cause = trigger("postgres", "postgres is down")
    shows(slack.message(di, "postgres is down").content, "2 other services began alerting in the last 15 minutes.")

    step("the acknowledged card names the cause, with the rights of whoever presses")
    card = slack.message("#postgres", button="Acknowledge")
    slack.command(di, "ack " + cause).text
    label = "This is the cause: hold 2 alerts of 2 teams"
    wait_for("the button", lambda: label in card.buttons, 60)
    shows(slack.press(cy, card, label).text, "acknowledge it or one of the other alerts first")
    shows(slack.press(di, card, label).text, "wait while somebody works on " + cause)

    step("the teams are told, and their people are stood down")
    post = slack.message("#cart", "is not paging", button="Not postgres: page us")
    shows(post.content, "1 alert in cart is not paging: postgres is down (%s), and Di is working on it." % cause)
    edited(slack.message("#cart", "Carts are lost"), "Waiting for: postgres is down (%s), acknowledged by Di" % cause)
    shows(slack.message(cy, "You can stand down", button="Not postgres: page us").content, "cart and search")
    shows(slack.message(di, "Waiting for you").content, "2 alerts in cart and search")
    return cause, post


def declare(cause, post):
    step("the post and the brief follow the incident")
    slack.command(di, "declare %s sev1 postgres is down" % cause).text
    edited(post, "Di is working on it in INC-2.")
    shows(slack.command(cy, "brief INC-2").text, "Broken", "3 services of 3 teams (2 alerts wait)",
          "cart-team: cart (1 alert waits)", "If nobody acts")
    edited(wait_for("the pin", lambda: slack.channel("#inc-2-postgres-is-down").pins, 60)[0],
           "search-team: search (1 alert waits)")


def page_us(cause, post):
    step("the button pages only its team, and the page says why it is late")
    shows(slack.press(cy, post, "Not postgres: page us").text, "Released 1 alert in cart")
    shows(slack.message(cy, "Held for").content, "Carts are lost", "behind %s (postgres), until somebody asked" % cause,
          "Also open: INC-2, SEV1, postgres is down. Di commands.")
    edited(post, "Nothing in cart waits for postgres (%s) any more: 1 alert went back to the team." % cause)
    check(not post.buttons, "the last edit has kept the button")
    shows(c.wf("alert release --behind %s --team cart-team" % cause), "Nothing was done: no such alert waits")
    check(sum("postgres is down (" in m.fields["text"] for m in slack.channel("#search").messages) == 1,
          "a team has several posts")


def every_medium():
    line = "Also open: INC-2, SEV1, postgres is down. Di commands."
    for medium, address in MEDIA.items():
        shows(c.take(address).text, dict(sms="See INC-2", voice="Incident 2 is open").get(medium, line))


def silent_notice(cause):
    step("somebody whom a symptom has not paged gets a message without a sound")
    c.person("flo", updates=["ntfy", "sms"], sms="+15551230109", ntfy="flo")
    add_service("shop", "flo")
    c.wf("service update shop --depends-on postgres")
    trigger("shop", "Orders fail")
    notice = c.take("flo")
    shows(notice.text, "1 alert in shop is not paging you: postgres is down (%s), and Di is working on it in INC-2."
          % cause, "Page your team: https://page.example.org/a/")
    check(notice.fields["priority"] == 2 and not c.unread("+15551230109"), "the notice could wake its recipient")


def without_quorum():
    step("a server without a quorum names the incident too")
    c.rest()
    for node in c.others(c.others(c.leader())[0]):
        node.process.kill()
    c.wf("alert trigger postgres 'A replica is gone'")
    shows(slack.message(di, "A replica is gone").content, "no quorum", "Also open: INC-2, SEV1")


with SlackCluster(socket_mode=False) as c:
    c.start()
    slack = c.slack
    c.wf("incident resolve INC-1")  # the harness has declared it
    c.connect_slack(createIncidentChannels=True)
    di, cy = c.responder("di", "Di"), c.responder("cy", "Cy")
    for name in MEDIA:
        c.provider(name, name)
    c.person("bo", **MEDIA)
    for name, user in dict(postgres="di", cart="cy", search="cy", mail="bo").items():
        add_service(name, user)
    alert, team_post = name_the_cause()
    declare(alert, team_post)
    page_us(alert, team_post)
    step("an unrelated page names the incident on every medium")
    trigger("mail", "Mail bounces")
    every_medium()
    silent_notice(alert)
    without_quorum()
    c.check_types()
