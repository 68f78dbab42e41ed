#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A drill that outlives its leader, commands from two chats, the loop and a post-mortem, on real nodes."""
import hmac
import http.client
import json
import re
import shlex
import ssl
import subprocess
import time
import urllib.parse
import uuid

from harness.lib import check, step, wait_for, watchfire
from harness.providers import SECRET
from harness.pager_cluster import Pager


def wf(line, given=""):
    out = subprocess.check_output([watchfire.binary("watchfire"), "--config", c.made + "/users/root/config.yaml",
                                   "--timeout", "60"] + shlex.split(line), input=given.encode()).decode()
    print("$ watchfire %s\n%s" % (line, out), end="", flush=True)
    return out


def typed(chat, user, text, secret="proof", age=0, trigger=None):
    """Returns the status and the answer. A request that may not have counted is sent again, as the same one."""
    body = urllib.parse.urlencode(dict(token=secret if chat == "mattermost" else "old", user_id="U0" + user.upper(),
                                       user_name=user, channel_name="inc-a", trigger_id=trigger or uuid.uuid4().hex, text=text))

    def once():
        at = str(int(time.time()) - age)
        mac = hmac.new(secret.encode(), ("v0:%s:%s" % (at, body)).encode(), "sha256").hexdigest()
        connection = http.client.HTTPSConnection(c.leader().admin, context=ssl.create_default_context(cafile=c.ca), timeout=60)
        connection.request("POST", "/chat/command/" + chat, body, {"X-Slack-Request-Timestamp": at, "X-Slack-Signature": "v0=" + mac})
        answer = connection.getresponse()
        said = answer.read().decode()
        return answer.status != 503 and "does not answer" not in said and (answer.status, said)
    status, said = wait_for(text, once, 60)
    said = json.loads(said)["text"] if status == 200 else said
    print("%s in %s: /watchfire %s\n%s" % (user, chat, text, said), flush=True)
    return status, said


def drill(incident):
    return c.call("DrillService/GetDrill", incidentId=incident)["drill"]


with Pager() as c:
    c.start()
    wf("incident resolve INC-1")  # the harness has declared it
    c.provider("slack", "slack", incidentChannels=["#inc-a"])
    c.call("ProviderService/SetProviderSecret", name="slack", secret=SECRET + " proof")
    c.provider("mattermost", "mattermost")
    c.call("ProviderService/SetProviderSecret", name="mattermost", secret=c.world.provider("mattermost", "mattermost")[1] + " proof")
    c.person("ada", slack="U0ADA")
    c.person("bob", mattermost="@bob")

    step("the outage of 2012 pages who takes part, and is played to its end by another leader")
    inc = wf("drill start outage-2012 --speed 3600 --with ada -q").strip()
    page = wait_for("the page", lambda: [m for m in c.unread("U0ADA") if "[DRILL]" in m.text], 60)[0].text
    check(re.search("Please join|requests", page) and "ALT-" not in page, "the page: " + page)
    typed("slack", "ada", "ack " + next(a["id"] for a in c.call("AlertService/ListAlerts")["alerts"] if a.get("drill")))
    c.leader().process.kill()
    wait_for("the last cue", lambda: drill(inc).get("played") == 16, 120, 0.5)
    check(wf("log show %s --all --json" % inc).count('"cue"') == 16, "a cue was played twice, or not at all")

    step("a command needs the chat's proof, has its caller's rights, and counts once")
    wf("vital create apps pushed --display 'Apps down' --bad-above 10")
    wf("vital push apps 3000")
    for chat, user in ("slack", "ada"), ("mattermost", "bob"):
        said = typed(chat, user, "status")[1]
        check("Apps down is BAD: 3000" in said and "[DRILL] Widespread" in said, "status in " + chat)
        check(typed(chat, user, "status", secret="guess")[0] == typed(chat, user, "status", secret="")[0] == 403, "a wrong secret counts")
        check(not re.search("DRILL|Apps", typed(chat, "eve", "status")[1]), "a stranger is told")
    check(typed("slack", "ada", "status", age=600)[0] == typed("nothing", "ada", "status")[0] == 403, "an old signature counts")
    check("root commands" in typed("slack", "ada", "answer no")[1], "who does not command answers the loop")
    check("takes no part" in typed("slack", "ada", "page bob come")[1], "a drill pages others")
    wf("status post %s investigating 'We are investigating.'" % inc)
    report = wf("drill stop " + inc)
    check("NEVER" not in report and "16 of 16 cues" in report, "the report")
    lines = wait_for("the channel", lambda: c.unread("#inc-a"), 60)
    check(all("[DRILL]" in m.text and "<!channel>" not in m.text for m in lines), "no mark: %s" % lines)
    check(not any("[DRILL]" in m.text for m in c.unread("@bob")), "bob takes no part")

    step("a real incident's loop is answered in chat")
    inc = wf("incident declare 'The API is <down>' --responder bob -q").strip()
    for _ in range(2):
        said = typed("mattermost", "bob", "answer a second DBA", trigger="the same")[1]
    check("already received" in said, "a command counts twice")
    check("Does anybody need a break" in wf("ic loop"), "the next question")
    typed("mattermost", "bob", "sitrep broken: the API impact: all doing: a restart who: bob")
    check("What is broken: the API" in typed("slack", "ada", "sitrep")[1], "the sitrep")
    wf("ic later")
    wf("ic pace %s 15m" % inc)

    step("its post-mortem is owed, written, published and exported; an action becomes overdue")
    wf("incident resolve " + inc)
    check("bob" in wf("postmortem list --owed"), "its owner")
    wf("action add %s 'Run the API in three regions' --owner ada --by 14d" % inc)
    wait_for("a date that has not passed yet", lambda: c.post(c.leader(), "PostmortemService/UpdateAction", dict(incidentId=inc, action=dict(
        number=1, dueAt=time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + 3)))))[0] == 200, 60)
    wf("postmortem apology %s We are sorry." % inc)
    wf("postmortem happened %s -" % inc, "A region was lost.\n\nThe API ran only there.\n")
    wf("postmortem remedy %s It will run in three." % inc)
    events = c.call("LogService/ListEvents", incidentId=inc)["events"]
    wf("postmortem pick %s %s" % (inc, ",".join(e["seq"] for e in events if "prompt" in e or "sitrep" in e)))
    check("region" not in wf("postmortem export %s --only public" % inc), "the public version has internal text")
    wf("postmortem public-happened %s A region was lost." % inc)
    wf("postmortem public-remedy %s We will run in three." % inc)
    wf("postmortem publish %s --status-site" % inc)
    wait_for("the action's date", lambda: c.call("PostmortemService/ListActions", overdue=True).get("actions"), 60, 0.5)
    check("Actions OVERDUE: 1" in wf("overview"), "the overview")
    check("a second DBA" in wf("postmortem show " + inc), "the timeline")
    check("| OVERDUE | ada |" in wf("postmortem export " + inc), "Markdown")
    check("The API is &#60;down&#62;</h1>" in wf("postmortem export %s html" % inc), "HTML")
    wf("action done %s 1" % inc)
    check(wf("action list -q") == "" and "is valid" in wf("log verify"), "the end")
