#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A commander works at a terminal and in chat while two of three servers are frozen."""
import contextlib
import datetime
import http.client
import json
import os
import pathlib
import re
import shlex
import signal
import ssl
import subprocess
import urllib.parse
import uuid

from harness.lib import check, step, wait_for, watchfire
from harness.providers import SECRET
from harness.pager_cluster import PUBLIC
from harness.slack_cluster import SlackCluster


def says(text, pattern):
    print(text, flush=True)
    found = re.search(pattern, text, re.S)
    check(found, "expected %r" % pattern)
    return found


def command(line):
    return [watchfire.binary("watchfire"), "--config", "%s/users/root/config.yaml" % c.made, *shlex.split(line)]


def terminal(line, code, pattern):
    """The CLI's timeout is longer than the test's, so a command that waits for the quorum fails."""
    ours, theirs = os.openpty()
    done = subprocess.run(command(line + " --timeout 600s"), stdin=theirs, stdout=theirs, stderr=theirs, timeout=60,
                          env=dict(os.environ, XDG_STATE_HOME=str(c.home), NO_COLOR="1"))
    os.close(theirs)
    screen = b""
    with contextlib.suppress(OSError):
        while chunk := os.read(ours, 4096):
            screen += chunk
    os.close(ours)
    found = says("$ watchfire %s\n%s" % (line, screen.decode()), pattern)
    check(done.returncode == code, "the exit code is %d" % done.returncode)
    return found


def to_survivor(path, body, headers):
    connection = http.client.HTTPSConnection(last.admin, context=ssl.create_default_context(cafile=c.ca), timeout=60)
    connection.request("POST", path, body, headers)
    answer = connection.getresponse()
    return answer.status, answer.read().decode()


def mattermost(user, text):
    return to_survivor("/chat/command/bot", urllib.parse.urlencode(dict(
        token="proof", user_name=user, channel_id="room1", trigger_id=uuid.uuid4().hex, text=text)), {})[1]


def responses(brief):
    return {person["user"]: person["answer"] for person in brief["called"] if "answer" in person}


with SlackCluster(socket_mode=False) as c:
    for i, node in enumerate(c.nodes):  # default timers, and a public URL that names another server
        config = pathlib.Path(node.config)
        config.write_text(config.read_text().replace("  last_gasp_seconds: 6\n", "")
                          .replace(PUBLIC, "https://" + c.nodes[i - 1].admin))
    c.start()
    slack = c.slack
    c.wf("incident resolve INC-1")  # the harness has declared it
    c.connect_slack(chatChannel="#pages")
    ada = c.responder("ada", "Ada Lovelace")
    c.provider("mattermost", "mattermost")
    c.provider("ntfy", "ntfy")
    c.person("bob", mattermost="@bob")
    c.person("cy", ntfy="cy")
    c.wf("provider create bot mattermost --url https://localhost/mattermost/bot")
    c.call("ProviderService/SetProviderSecret", name="bot", secret=SECRET + " proof")
    c.call("IncidentService/DeclareIncident", requestId="first", title="Checkout fails", firstResponder="ada")
    c.wf("sitrep post 2 -b Payments -i All -d Rollback -w Ada -y")
    c.wf("task add 2 'Call the bank'")
    c.wf("schedule create web --timezone UTC --every week --start 2020-01-06T09:00 --user ada")
    form = slack.command(ada, "note").view
    # Otherwise the survivor sends it, and spools a receipt.
    slack.message("#pages", "Ada.* is now the incident commander")
    c.rest()
    last = c.leader()
    slack.post_signed = to_survivor

    step("a write that the leader has logged has an unknown outcome")
    for node in c.others(last):
        node.process.freeze()
    declare, here = "incident declare 'Mail is down'", " --endpoint " + last.admin
    terminal(declare + here, 3, "outcome is unknown")
    terminal(declare + here, 3, "earlier attempt is still unknown")

    step("a terminal gets stale reads and definite refusals, and a script waits as before")
    written = datetime.datetime.now(datetime.timezone.utc).isoformat()
    terminal("brief 2", 0, "Rollback.*stale")
    terminal("oncall" + here, 0, "stale.*ada")
    terminal("note list 2" + here, 0, "stale")
    draft = terminal("status post 2 investigating 'Never sent.'", 3, r"will not be sent later.*saved in (\S+)")[1]
    check(pathlib.Path(draft).read_text() == "Never sent.\n", "the draft")
    draft = terminal("sitrep post 2 -b Never -i all -d fix -w ada -y", 3, r"saved in (\S+)")[1]
    check(pathlib.Path(draft).read_text() == "broken: Never\nimpact: all\ndoing: fix\nwho: ada\n", "a draft for --file")
    for line in "brief 2", "note add 2 'Never sent.'":
        script = subprocess.run(command(line + here + " --timeout 3s"), capture_output=True, text=True)
        check(script.returncode == 3 and not script.stdout and re.search("in time|deadline", script.stderr) and
              "NO_QUORUM" not in script.stderr, script.stderr)

    step("chat reads, pages and acknowledges, and refuses the rest")
    says(slack.command(ada, "note Never sent.").text, "Nothing was done.*no quorum.*note Never sent")
    says(str(slack.submit(ada, form, dict(text="Never sent.")).errors), "Nothing was done.*no quorum")
    says(mattermost("bob", "declare Never sent."), "Nothing was done.*no quorum")
    says(mattermost("eve", "brief"), "Nothing was done: .*contact")
    says(mattermost("bob", "page nobody Come"), "Nothing was done: .*nobody")
    for text, shown in ("who", "web: Ada"), ("sitrep", "Rollback"), ("task", "Call the bank"), ("status", "INC-2"):
        says(mattermost("bob", text), "(?=.*stale).*" + shown)
    check(c.metric(last, "watchfire_spool_items") == 0, "a read or a refusal is spooled")
    says(slack.command(ada, "page INC-2 bob,cy Join us").text, "bob is paged.*no quorum")
    says(c.take("@bob").text, "Join us")
    says(mattermost("bob", "ack"), "You accepted the request.*no quorum")
    says(json.dumps(slack.command(ada, "brief").response), "stale.*Rollback.*bob: accepted.*cy: no response yet")
    terminal("brief 2" + here, 0, "Added bob and cy.*Accepted")

    step("the link leads to the survivor")
    link = urllib.parse.urlsplit(c.take("cy").fields["actions"][1]["url"])
    check(link.netloc == last.admin and to_survivor(link.path + "/ack", "", {})[0] == 200, str(link))
    accepted = dict(bob="ANSWER_ACKNOWLEDGE", cy="ANSWER_ACKNOWLEDGE")
    stale = c.post(last, "IncidentService/GetBrief", dict(incidentId="INC-2", read=dict(stale=True)))[1]
    check(responses(stale) == accepted, str(stale))

    step("afterwards, the repeat declares one incident, and nothing that was refused has happened")
    terminal("sitrep post 2 -b 'Never sent.' -i All -d Rollback -w Ada", 3, "will not be sent later")
    thawed = datetime.datetime.now(datetime.timezone.utc)
    for node in c.others(last):
        node.process.send(signal.SIGCONT)
    wait_for("the merge", lambda: c.metric(last, "watchfire_spool_items") == 0, 60)
    c.settle()
    terminal(declare, 0, "INC-3")
    check(len(c.call("IncidentService/ListIncidents")["incidents"]) == 3, "the repeat has declared another incident")
    log = str(c.call("LogService/ListEvents", pageSize=1000))
    check("Never sent" not in log and "is refused" not in log, log)
    check(c.call("LogService/GetRequestOutcome", id="first")["incidentId"] == "INC-2", "the outcome of a declaration")
    check(not c.call("LogService/GetRequestOutcome", id="unused").get("applied"), "the outcome of an unused ID")
    brief = c.call("IncidentService/GetBrief", incidentId="INC-2")
    check(responses(brief) == accepted, str(brief))
    check([datetime.datetime.fromisoformat(line["at"]) < thawed for line in brief["alertTimeline"]] == [True] * 3,
          "the request and its responses have the time of the merge")

    step("a queued note has its own place in the brief and in the post-mortem")
    seqs = [c.call("IncidentService/AddNote", incidentId="INC-2", **note)["seq"]
            for note in (dict(text="Later", writtenAt="2999-01-01T00:00:00Z"), dict(text="Queued", writtenAt=written))]
    says(c.wf("brief 2"), "Queued.*Added bob.*Later")
    says(c.wf("note list 2"), "Queued.*Later")
    c.wf("incident resolve 2")
    c.call("PostmortemService/UpdatePostmortem", postmortem=dict(incidentId="INC-2", timelineSeqs=seqs))
    says(c.wf("postmortem export 2"), "Queued.*Later")
