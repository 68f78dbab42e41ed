#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Microsoft's own package botframework-connector accepts the tokens of harness/teams.py, and works with its API."""
import http.client
import json
import urllib.parse

from harness.lib import check, step
from harness.teams import Teams
from harness.teams_identity import CLIENT, CLIENT_SECRET, METADATA_PATH, SCOPE, TENANT
from harness.teams_sdks import sdk_errors

CARD = dict(type="AdaptiveCard", version="1.5", actions=[dict(type="Action.Execute", title="Acknowledge", verb="ack")],
            body=[dict(type="RichTextBlock", inlines=[dict(type="TextRun", text="edited")])])


def post(path, body, headers):
    connection = http.client.HTTPConnection("127.0.0.1", teams.port, timeout=60)
    connection.request("POST", path, body, headers)
    response = connection.getresponse()
    return response, json.load(response)


def request_token(secret):
    form = dict(grant_type="client_credentials", client_id=CLIENT, client_secret=secret, scope=SCOPE)
    return post("/%s/oauth2/v2.0/token" % TENANT, urllib.parse.urlencode(form),
                {"Content-Type": "application/x-www-form-urlencoded"})[1]


def send(where, **activity):
    return post("/teams/v3/conversations/%s/activities" % teams.channel(where).id,
                json.dumps(dict(activity, type="message")),
                {"Content-Type": "application/json", "Authorization": "Bearer " + token})[0]


teams = Teams()
ada, outsider = teams.add_user("Ada"), teams.add_user("Oz", teams=[])
for i in range(60):
    teams.add_user("Staff%d" % i)

step("the bot needs its secret for a token, and an installation for a post")
check(request_token("wrong")["error"] == "invalid_client", "a wrong secret gets a token")
token = request_token(CLIENT_SECRET)["access_token"]
check(send("#pages", text="early").status == 403, "the bot posts in a team without the app")
teams.team.installed = True
teams.add_channel("secret", private=True)
check(send("#secret", text="private").status == 403, "the bot posts in a private channel")

step("the package accepts the good token, refuses each bad one, and sends, edits, starts a thread and lists members")
errors = sdk_errors("connector.mjs", metadataUrl=teams.url + METADATA_PATH, serviceUrl=teams.service_url, client=CLIENT,
                    tenant=TENANT, good=teams.token(), bad=teams.bad_tokens(), accessToken=token, team=teams.team.id,
                    channel=teams.channel("#pages").id, ada=ada, outsider=outsider, card=CARD)
check(not errors, errors)
check(teams.messages(ada) == [teams.message(ada, "edited", button="Acknowledge")], str(teams.messages(ada)))
check(teams.message("#pages", "a reply").thread == teams.message("#pages", "edited").id, "the reply is in no thread")
check(not (errors := sdk_errors("cards.mjs", cards=teams.shown)), errors)
check(not teams.problems, str(teams.problems))

step("a conversation takes at most 60 messages in half a minute, and none over 100 kB")
teams.add_channel("busy")
refused = next(response for response in (send("#busy", text="again") for _ in range(200)) if response.status != 201)
check(refused.status == 429 and int(refused.headers["Retry-After"]) > 0, "the refusal is HTTP %d" % refused.status)
check(7 <= len(teams.messages("#busy")) <= 60, "%d messages were accepted" % len(teams.messages("#busy")))
check(send("#General", text="x" * 60_000).status == 413, "a large message is accepted")
