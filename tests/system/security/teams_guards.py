#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The Teams bot trusts only Microsoft and its own tenant, acts once on an activity, and keeps its token and private
incidents to itself. Every address here is a mock on loopback."""
import copy
import json

from harness import adaptive_cards
from harness.chat_cluster import answers
from harness.http_mock import HttpMock
from harness.lib import check, step, wait_for
from harness.teams import Teams
from harness.teams_cluster import TeamsCluster
from harness.teams_identity import Key

OTHER_TENANT = "07e40000-0000-4000-8000-00000000ac3e"


def notes():
    c.settle()
    return c.notes(c.leader())


def refused(activity, status, why, **more):
    reply = teams.deliver(activity, **more)
    check(reply.status == status, "%s gets HTTP %d: %s" % (why, reply.status, reply.body))


def alert(summary):
    return next(a for a in c.call("AlertService/ListAlerts")["alerts"] if a["signal"]["summary"].startswith(summary))


def tokens():
    step("a token with a wrong audience, issuer, time or key is refused")
    activity = teams.typed(ada, "note INC-1 forged")
    for why, token in {**teams.bad_tokens(), "no token": "", "no JWT": "a.b.c"}.items():
        refused(activity, 401, why, token=token)
    for token in list(teams.tokens):
        refused(activity, 401, "the bot's own token", token=token)
    check(teams.deliver(dict(activity, channelId="webchat"), token=teams.token(teams.keys[0])).status in (401, 403),
          "a request from the web chat is accepted")
    answers(teams.command(ada, "note INC-1 genuine"), "INC-1")
    check(notes() == ["genuine"], str(notes()))

    step("unknown keys do not make the servers fetch the list each time")
    before, unknown = teams.key_requests, Key()
    for i in range(60):
        unknown.id = "unknown-%d" % i
        refused(activity, 401, "an unknown key", token=teams.token(unknown))
    check(teams.key_requests - before < 30, "%d requests for the keys" % (teams.key_requests - before))


def tenants():
    step("another tenant is refused, although Microsoft has signed its request")
    for parts in ["conversation"], ["channelData"], ["conversation", "channelData"]:
        activity = teams.typed(ada, "note INC-1 from elsewhere")
        if "conversation" in parts:
            activity["conversation"]["tenantId"] = OTHER_TENANT
        if "channelData" in parts:
            activity["channelData"]["tenant"]["id"] = OTHER_TENANT
        refused(activity, 403, "another tenant in %s" % parts)
    del activity["conversation"]["tenantId"], activity["channelData"]["tenant"]
    refused(activity, 403, "no tenant")
    rival = teams.add_team("Rival")
    refused(teams.activity("installationUpdate", ada, rival.id, OTHER_TENANT, action="add",
                           channelData=dict(team=dict(id=rival.id, name=rival.name))), 403, "their installation")
    check(notes() == ["genuine"] and c.condition()["installedTeams"] == ["Acme"], str((notes(), c.condition())))


def guests():
    step("a guest and a member of another organisation are not matched, although users have their addresses")
    outsiders = dict(gus=teams.add_user("gus", guest=True), oz=teams.add_user("oz", tenant=OTHER_TENANT))
    for user in outsiders:
        c.wf("user set %s responder" % user)
        c.wf("user email %s %s@example.org" % (user, user))
    c.responder("eve")  # so the members have been listed since
    c.monitor(key, "disk full")
    card = teams.message("#pages", "disk full", button="Acknowledge")
    for user, member in outsiders.items():
        answers(teams.press(member, card, "Acknowledge"), "Nothing was done")
        answers(teams.command(member, "status"), "Nothing was done")
        check(not c.is_matched(user) and "disk full" not in str(teams.messages(member)), user + " is matched")
    check("acknowledgedBy" not in alert("disk full"), "an outsider has acknowledged")

    step("the button of Ada's page does not act in her name for anybody else")
    page = teams.message(ada, "disk full", button="Acknowledge")
    forwarded = copy.copy(page)
    forwarded.conversation = teams.channel(outsiders["gus"])
    teams.deliver(teams.pressed(outsiders["gus"], forwarded, "Acknowledge"))
    check("acknowledgedBy" not in alert("disk full"), "a guest has acknowledged with her button")
    return page, card


def replays(page, card):
    def everywhere(activity):
        for node in c.nodes:
            check(teams.deliver(activity, node).status == 200, "a repeat is an error, so Teams would try again")

    step("a repeated command acts once, also at the other servers")
    activity = teams.typed(ada, "note INC-1 once")
    everywhere(activity)
    everywhere(activity)
    check(notes() == ["genuine", "once"], str(notes()))
    answers(teams.command(ada, "note INC-1 once"), "INC-1")
    check(notes() == ["genuine", "once", "once"], "the same text, typed again, counts as a repeat")

    step("a repeated press does not acknowledge the alert after it has paged again")
    for message in page, card:
        press = teams.pressed(ada, teams.message(message.conversation.id, "disk full", "Acknowledge"), "Acknowledge")
        answers(teams.deliver(press, c.nodes[0]), "is acknowledged")
        for user in "bob", "ada":
            c.wf("alert reassign %s %s" % (alert("disk full")["id"], user))
        everywhere(press)
        check("acknowledgedBy" not in alert("disk full"), "the repeat has acknowledged: %s" % message)

    step("a repeated form declares one incident")
    form = teams.command(ada, "declare", ada).view
    everywhere(teams.pressed(ada, form, next(iter(form.buttons)), dict(Title="Disks fill up")))
    titles = [incident["title"] for incident in c.call("IncidentService/ListIncidents")["incidents"]]
    check(titles.count("Disks fill up") == 1, str(titles))


def service_urls():
    step("a foreign serviceUrl gets no request, even if the token names it")
    foreign = Teams(c.world.tls)  # with a certificate that the servers trust
    teams.other_ports.add(foreign.port)
    with HttpMock() as plain:
        for url in foreign.url + "/", "%s@127.0.0.1:%d/" % (teams.url, foreign.port), plain.url + "/":
            for activity in (teams.typed(teams.add_user("Newcomer"), "status"), teams.typed(ada, "note INC-1 foreign"),
                             teams.activity("installationUpdate", ada, teams.team.id, action="add")):
                refused(dict(activity, serviceUrl=url), 403, url)
                refused(dict(activity, serviceUrl=url), 401, url + " in the body alone", token=teams.token())

        step("a redirect is not followed")
        teams.fail("send", 307, headers=dict(Location=foreign.url + "/v3/conversations/a:1/activities"), where=ada)
        teams.command(ada, "who", ada)
        wait_for("the redirect", lambda: any(call.status == 307 for call in teams.calls), 60)
        c.monitor(c.service("queue", "cy"), "queue stuck")
        teams.message(cy, "queue stuck", button="Acknowledge")
        check(not plain.requests and "127.0.0.1:%d" % foreign.port not in teams.destinations, "the address was called")
    check("foreign" not in notes(), "the command was run")


def private_incidents():
    step("a private incident's texts never reach Teams, not even its members' own chats")
    c.wf("incident declare 'The payroll key has leaked' --private")
    c.wf("incident add-member INC-3 ada")
    c.call("IncidentService/AddNote", incidentId="INC-3", text="Rotate the payroll key")
    c.call("AlertService/CallPeople", targets=["fay"], why="Look at payroll", incidentId="INC-3")
    teams.message(fay, "Private incident")
    for command in "status", "status INC-3", "who INC-3", "brief INC-3", "sitrep INC-3", "task INC-3", "loop INC-3":
        for where in "#pages", ada:
            print(teams.command(ada, command, where).text, flush=True)
    answers(teams.command(ada, "note INC-3 from chat"), "Nothing was done")

    step("a quiet incident gets no thread until it is announced")
    c.wf("incident declare 'Invoices are late' --no-announce")
    c.wf("incident declare 'Logins fail'")
    teams.message("#pages", "Logins fail")
    c.rest()
    check("Invoices" not in str(teams.messages("#pages")), "the quiet incident is in the channel")
    c.wf("incident announce INC-4")
    teams.message("#pages", "Invoices are late")
    everything = json.dumps([teams.shown, [m.fields for x in teams.conversations.values() for m in x.messages]])
    check("payroll" not in everything, "Teams has the private incident's text")

    step("the answers to commands that were typed in the channel are not in the channel")
    check(not any("Nothing was done" in m.content for m in teams.messages("#pages")), str(teams.messages("#pages")))


def texts():
    step("an alert's text is neither Markdown nor a mention")
    summary = "**now** [click](https://example.org/x) <at>Bob</at> {{DATE(2027-01-01T00:00:00Z)}}"
    c.monitor(c.service("shop", "dee"), summary)
    for where in dee, "#pages":
        message = teams.message(where, "click", button="Acknowledge")
        check("**now** [click](https://example.org/x)" in message.content, message.content)
        check("click" not in str([adaptive_cards.markdown(message.card), message.fields.get("text")]), "Markdown")
        check("entities" not in json.dumps(message.fields), "the message has a mention")
        check("{{DATE(" not in json.dumps(message.card), "Teams would replace a part of the text with a date")


with TeamsCluster() as c:
    c.start()
    teams = c.teams
    c.connect_teams(chatChannel="Acme/pages")
    ada, bob, cy, dee, fay = c.responders({user: user.title() for user in ("ada", "bob", "cy", "dee", "fay")})
    key = c.service("web", "ada")
    tokens()
    tenants()
    replays(*guests())
    service_urls()
    private_incidents()
    texts()
    c.check_types()
    logs = "".join(open(node.log, errors="replace").read() for node in c.nodes)
    check(not any(secret in logs for secret in (teams.client_secret, *teams.tokens)), "a log has a secret")
