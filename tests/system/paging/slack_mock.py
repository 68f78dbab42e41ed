#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Slack's own clients, @slack/socket-mode and @slack/web-api, work with the mock of harness/slack.py."""
import json
import os
import subprocess

from harness.lib import check, npm_folder, step, wait_for
from harness.slack import APP_TOKEN, BOT, BOT_TOKEN, Slack

slack = Slack()
ada = slack.add_user("U0ADA")
with subprocess.Popen(["node", "app.mjs", slack.url + "/api/", BOT_TOKEN, APP_TOKEN], cwd=npm_folder("slack_client"),
                      env=dict(PATH=os.environ["PATH"]), stdin=subprocess.PIPE, stdout=subprocess.PIPE,
                      text=True) as app:
    step("the Web API: a channel, an invitation, an edited and pinned message, and errors")
    errors = json.loads(app.stdout.readline())
    check(errors == ["errors", ["name_taken", "channel_not_found", "not_allowed_token_type", "invalid_auth"]],
          str(errors))
    channel, message = slack.channel("#inc-1"), slack.message("#inc-1", "edited")
    check(channel.members == {BOT, ada} and channel.pins == channel.messages == [message], str(channel))

    step("Socket Mode: a command, a button, a shortcut and a form")
    check(json.loads(app.stdout.readline()) == ["connected", BOT], "the client has not accepted the greeting")
    check(slack.command(ada, "who").text == "/watchfire who by U0ADA", "the command's answer")
    check(slack.press(ada, message, "Acknowledge").text == "ack=7 on " + message.ts, "the button's answer")
    form = slack.shortcut(ada, "note", slack.say(ada, "#inc-1", "it is DNS")).view
    check(slack.submit(ada, form, {}).errors == dict(title="Not it is DNS"), "the form's initial value")
    check(slack.submit(ada, form, dict(Title="BGP")).errors == dict(title="Not BGP"), "the form's entry")

    step("the client renews its connection after a warning")
    old = slack.connections[0]
    slack.disconnect(old, "warning")
    new = wait_for("a new connection", lambda: [c for c in slack.connections if c is not old], 60)[0]
    check(slack.command(ada, "who", via=new).text == "/watchfire who by U0ADA", "the answer on the new connection")
    check(not slack.problems, str(slack.problems))
