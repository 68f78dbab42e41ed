#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Chat channels and their buttons, notices, calendar feeds and tests, on real nodes and from the command line."""
import hmac
import http.client
import json
import re
import shlex
import ssl
import subprocess
import time
import urllib.parse

from harness.lib import check, npm_folder, step, wait_for, watchfire
from harness.providers import SECRET
from harness.pager_cluster import HOSTILE, PUBLIC, Pager

TITLE = "Žluťoučký kůň; a, b \\ " * 3 + "end"
READ = """const ICAL = require("ical.js"), c = new ICAL.Component(ICAL.parse(require("fs").readFileSync(0, "utf8")));
const time = t => t.toJSDate().toISOString().slice(0, 19);
console.log(JSON.stringify({tel: c.getAllProperties("tel").map(p => p.getFirstValue()),
  events: c.getAllSubcomponents("vevent").map(e => new ICAL.Event(e))
           .map(e => [e.uid, time(e.startDate), time(e.endDate), e.summary])}))"""


def ical_js(text):
    return json.loads(subprocess.check_output(["node", "-e", READ], input=text.encode(), cwd=npm_folder("ical")))


def wf(line):
    out = subprocess.check_output([watchfire.binary("watchfire"), "--config", c.made + "/users/root/config.yaml",
                                   "--timeout", "60"] + shlex.split(line), stdin=subprocess.DEVNULL).decode()
    print("$ watchfire %s\n%s" % (line, out), end="", flush=True)
    return out


def outsider(url, body=None, headers=None):
    def once():
        connection = http.client.HTTPSConnection(c.leader().admin, context=ssl.create_default_context(cafile=c.ca), timeout=60)
        connection.request("POST" if body else "GET", url.removeprefix(PUBLIC), body, headers or {})
        answer = connection.getresponse()
        return answer.status != 503 and (answer.status, answer.read().decode())
    return wait_for(url, once, 60)


def press_in_slack(action, secret="signing", age=0):
    body = urllib.parse.urlencode(dict(payload=json.dumps(dict(actions=[action], user=dict(id="U0ADA")))))
    at = str(int(time.time()) - age)
    mac = hmac.new(secret.encode(), ("v0:%s:%s" % (at, body)).encode(), "sha256").hexdigest()
    first, replay = [outsider("/chat/button", body, {"X-Slack-Request-Timestamp": at, "X-Slack-Signature": "v0=" + mac})
                     for _ in range(2)]
    check(first[0] != 200 or "has had its answer" in replay[1], "a press counts twice")
    return first


def attachment(m):
    return m.fields.get("props", m.fields)["attachments"][0]


def buttons_of(m):
    """Slack's are blocks in an attachment of their own."""
    last = m.fields.get("props", m.fields)["attachments"][-1]
    actions = last["blocks"][0]["elements"] if "blocks" in last else last.get("actions", [])
    return [action for action in actions if action["type"] == "button"]


def behaviour_27():
    step("27: one message in each chat, edited in place by its buttons; a page answers in its thread")
    c.provider("slack", "slack")
    c.call("ProviderService/SetProviderSecret", name="slack", secret=SECRET + " signing")
    c.provider("mattermost", "mattermost")
    wf("provider create bot mattermost --url https://localhost/mattermost/bot --chat pages")
    c.call("ProviderService/SetProviderSecret", name="bot", secret=SECRET)
    c.person("ada", later=["slack", "mattermost"], updates=["slack"], slack="U0ADA", mattermost="@ada")
    check([m.provider for m in c.world.messages() if m.to == "@ada"] == ["mattermost"], "the bot writes to people")
    wf("team create web --channel '#web'")
    wf("policy create web --step 'ada 1h' --step 'ada 1h'")
    wf("service create web --policy web --team web")
    alert = wf("alert trigger web -q " + shlex.quote(HOSTILE)).strip()
    cards = [c.take("#web"), c.take("pages")]
    check("<!" not in cards[0].text and "@all" not in cards[1].text and "/a/" not in str(cards), str(cards))
    check(all(attachment(m)["title_link"] == PUBLIC + "/alerts/" + alert for m in cards), "the links")
    wf("alert escalate " + alert)
    check(all(c.take(m.to).fields["thread"] is m for m in cards), "the page is not in the thread")
    ack, resolve = buttons_of(cards[0])[0], buttons_of(cards[1])[1]["integration"]
    check(press_in_slack(ack, secret="")[0] == press_in_slack(ack, age=600)[0] == 403, "a wrong signature counts")
    for context in dict(name="ack", value=ack["value"]), dict(name="ack", value=resolve["context"]["value"][:-4] + "AAAA"):
        check(outsider(resolve["url"], json.dumps(dict(context=context, user_name="ada")))[0] == 403, "a wrong token counts")
    check(outsider("/a/" + ack["value"])[0] == 410, "a button's token is a link")
    colours = {attachment(cards[0])["color"]}
    legacy = dict(name="ack", value=ack["value"])  # as in a message of 0.2.0
    for press, word, buttons in ((lambda: press_in_slack(legacy), "Acknowledged", 1),
                                 (lambda: outsider(resolve["url"], json.dumps(dict(resolve, user_name="ada"))), "Resolved", 0)):
        check(json.loads(press()[1])["text"] == "%s is %s" % (alert, word.lower()), word)
        for card in cards:
            m = c.take(card.to)
            check(m.fields["edits"] is card and word + " by: ada" in attachment(m)["text"] and
                  len(buttons_of(m)) == buttons, str(m))
            colours.add(attachment(m)["color"])
    check(len(colours) == 3, str(colours))

    step("27: an incident's announcements are in its channel")
    wf("provider update bot --chat none")
    wf("provider update slack --incident-chat '#inc-a,#inc-b'")
    incident = c.call("IncidentService/DeclareIncident", title="Down", severity=1)["incident"]["id"]
    lines = [c.take("#inc-a"), c.take("#inc-a")]
    check("Down" in lines[0].text and lines[1].text.startswith("<!channel>: root is now the incident commander"), "the lines")
    check(all(attachment(m)["title_link"] == PUBLIC + "/i/" + incident for m in lines), str(lines))
    wf("provider update slack --incident-chat none")


def behaviour_31():
    step("31: who is on call is announced; ical.js reads the final shifts; a revoked address answers 403")
    wf("schedule create ops --zone Europe/Prague --user ada,bob --every week --notices --chat '#ops' --chat-group S1 "
       "--since %s --display '%s'" % (time.strftime("%Y-%m-%dT%H:%M", time.gmtime(time.time() - 86400)), TITLE))
    notice = r"On call in %s now: ada, until \w{3} \d+ \w{3}, \d\d:\d\d CES?T" % re.escape(TITLE)
    check(re.fullmatch(notice, c.take("#ops").text) and c.take("S1").text == "U0ADA", "notices")
    notice = r"root gave you new shifts in %s\. You are on call from now until \w{3} \d+ \w{3}, \d\d:\d\d CES?T; .*" % re.escape(TITLE)
    check(re.fullmatch(notice + "\nCheck your shifts: <%s/oncall/ops>" % PUBLIC, c.take("U0ADA").text), "her notice")
    name, url = re.search(r"(cal-\d+).*\n(.*)", wf("calendar create ops")).groups()
    before = ical_js(outsider(url)[1])["events"]
    c.call("ScheduleService/CreateOverride", override=dict(schedule="ops", user="ada", startsAt=before[1][1] + "Z",
                                                           endsAt=before[1][2] + "Z"))
    check("put you on call" in c.take("U0ADA").text, "ada is not notified of the override")
    text = outsider(url)[1]
    after = ical_js(text)["events"]
    check(max(map(len, text.encode().split(b"\r\n"))) <= 75, "a line is not folded")
    check([e[0] for e in after] == [e[0] for e in before] and len({e[0] for e in after}) == len(after), "the ids")
    shifts = c.call("ScheduleService/GetShifts", schedule="ops", endsAt=after[-1][2] + "Z")["shifts"]
    check(after != before and [e[1:] for e in after] == [
        [s["startsAt"][:19], s["endsAt"][:19], "On call in %s: %s" % (TITLE, ", ".join(s["users"]))] for s in shifts], str(after))
    check(name in wf("calendar list"), "the list")
    wf("calendar revoke -y " + name)
    check(outsider(url)[0] == 403, "a revoked address")


def tests():
    step("me: a contact card, and a test at a chosen time")
    phone = "+15551230177"
    c.provider("sms", "sms")
    contact = wf("contact add sms -q " + phone).strip()
    wf("contact verify %s %s" % (contact, re.search(r"\d{6}", c.take(phone).text)[0]))
    wf("me test --at 8h")
    check(re.search(r"(?s)gets a test.*\+15550000000.*Emergency Bypass", wf("me")), "me")
    check(ical_js(wf("me card"))["tel"] == ["+15550000000"], "the card")
    wf("me test --at 1s")
    check("the test" in c.take(phone).text, "the test")

    step("a synthetic page that fails opens an alert, and the provider shows it")
    c.world.faults[phone] = [(401, "")]
    wf("schedule create nightly --zone UTC --user root --every day --since 2026-01-01T03:00 --no-notices")
    wf("provider update sms --test-schedule nightly --test-service web")
    check("tests the provider" in c.take(phone).text and "provider sms" in c.take("#web").text, "the alert")
    check("HTTP 401" in wf("provider list") and "HTTP 401" in wf("provider show sms"), "the condition")


with Pager() as c:
    c.start()
    step("the node that has sent to Pushover dies")
    c.provider("pushover", "pushover")
    c.person("bob", pushover="uBob")
    call = c.page("bob")
    ringing = c.take("uBob")
    wait_for("the receipt's id", lambda: c.ledger(call, "SENT"), 60)
    c.nodes.sort(key=lambda node: node.name == ringing.node)
    c.nodes[-1].process.kill()
    ringing.status = "acknowledged"
    behaviour_27()
    behaviour_31()
    step("another node has heard of the tap")
    wait_for("the tap", lambda: c.ledger(call, "ACKNOWLEDGED"), 60)
    # Otherwise the admin's new phone could be paged about the lost region.
    c.start_node(c.nodes[-1])
    c.wait()
    wait_for("the region's return", lambda: "lost" not in wf("alert list"), 60)
    tests()
    check(not c.unread(), "more was sent: %s" % c.unread())
