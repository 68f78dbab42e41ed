#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Pages leave three real nodes through every provider, also while providers, nodes and their way out fail."""
import collections
import hashlib
import json
import os
import pathlib

from harness.lib import check, pb, step, wait_for
from harness.providers import SECRET
from harness.pager_cluster import ADA, HOSTILE, PUBLIC, Pager


def every_provider(c):
    step("a code and a hostile alert go through every provider")
    for channel in ADA:
        c.provider(channel, channel)
    c.person("ada", updates=["email"], **ADA)
    c.call("PolicyService/CreatePolicy", policy=dict(name="ops", steps=[dict(users=["ada"], wait="3600s")]))
    c.call("ServiceService/CreateService", service=dict(name="runtime", policy="ops", runbookUrl="https://wiki/r"))
    c.world.faults[ADA["voice"]] = ["ringing"]
    alert = c.call("AlertService/TriggerAlert", service="runtime", signal=dict(
        summary=HOSTILE, severity="ALERT_SEVERITY_CRITICAL", details="a\n.\nQUIT"))["alert"]["id"]
    got = {channel: c.take(address) for channel, address in ADA.items()}
    for channel, m in got.items():
        title = dict(email="Alert: " + alert, voice="Critical: ").get(channel, alert + " runtime, critical")
        check(title in m.text and (channel == "voice" or PUBLIC + "/a/" in m.text), str(m))
        check((HOSTILE in m.text) == (channel not in ("sms", "slack", "mattermost")), str(m))
    check(got["email"].fields["Subject"].endswith(HOSTILE), got["email"].fields["Subject"])
    check(got["ntfy"].fields["actions"][0]["url"] == got["ntfy"].fields["actions"][1]["url"] + "/ack",
          str(got["ntfy"]))
    check(PUBLIC + "/twilio/key/" in got["voice"].fields["Twiml"], str(got["voice"]))
    wait_for("the SMS's receipt", lambda: c.ledger(alert, "DELIVERED") and len(c.ledger(alert, "SENT")) == len(ADA))

    step("a tap in Pushover acknowledges, and the phone stops ringing; the news is in the alert's mail thread")
    got["pushover"].status = "acknowledged"
    wait_for("the end of the ringing", lambda: got["voice"].stopped, 60)
    check(c.call("AlertService/GetAlert", alertId=alert)["alert"]["acknowledgedBy"] == "ada", "ada has acknowledged")
    c.call("AlertService/ResolveAlert", alertId=alert)
    thread = c.take(ADA["email"]).fields["References"]
    check(thread and thread == got["email"].fields["References"], "one thread")
    wait_for("the edit of the page in Slack",
             lambda: any((m.fields or {}).get("edits") is got["slack"] for m in c.world.messages()))
    c.nothing_else_was_sent()


def behaviour_25(c):
    step("25: failed: the next provider, then the next contact, and the ledger shows each")
    phone = "+15551230125"
    c.provider("sms", "sms-2", rank=1)
    c.person("bob", sms=phone, pushover="uBobKey", later=["pushover"])
    c.world.faults[phone] = ["undelivered", (400, dict(code=21211, message="%s %s" % (phone, SECRET)))]
    alert = c.page("bob")
    check([c.take(phone).provider for _ in "12"] == ["sms", "sms-2"], "by rank")
    ringing = c.take("uBobKey")
    first, second = c.ledger(alert, "FAILED")
    check("30003" in first["text"] and "21211" in second["text"], str((first, second)))
    c.call("AlertService/ResolveAlert", alertId=alert)
    wait_for("the end of the ringing", lambda: ringing.stopped)
    c.nothing_else_was_sent()


def a_lie(c):
    step("a success that is not the provider's is followed by a labelled repeat")
    c.person("eve", ntfy="eve-topic")
    c.world.faults["eve-topic"] = [(200, "<html>Welcome to the hotel</html>")]
    c.page("eve")
    check(["may be a repeat" in c.take("eve-topic").text for _ in "12"] == [False, True], "the label")
    c.nothing_else_was_sent()


def behaviour_42(c):
    step("42: the leader keeps its quorum and loses the internet: the page leaves from another region")
    c.person("cut", slack="U0CUT")
    leader = c.leader()
    c.world.cut_off = {leader.name}
    alert = c.page("cut")
    m = c.take("U0CUT")
    check(m.node != leader.name and "repeat" not in m.text, str(m))
    # One attempt, which the state ends after ten seconds at the latest, stands before it.
    check([a["node"] for a in c.ledger(alert, "ATTEMPT")] == [leader.name, m.node], str(c.ledger(alert, "ATTEMPT")))
    check(c.metric(leader, 'watchfire_page_attempts_total{outcome="unreachable"}') == 1, "it is counted")
    c.world.cut_off = set()
    c.nothing_else_was_sent()


def behaviour_39(c, name, back_at_once):
    step("39: the leader is killed before and after the provider's answer, and %s: at most one repeat, labelled" % name)
    before, after = name + "-1", name + "-2"
    for user in before, after:
        c.person(user, webhook=user + "-hook")
    c.rest()
    leader = c.leader()
    c.call("ProviderService/SetProviderSecret", name="webhook", secret=SECRET)  # earlier failures are forgotten
    c.world.faults.update({before + "-hook": ["hang"], after + "-hook": [leader.process.kill]})
    c.page(before)
    first = c.take(before + "-hook")
    check(first.node == leader.name and not first.fields["repeat"], str(first))
    c.page(after)
    c.take(after + "-hook")
    wait_for("the leader's end", lambda: not leader.process.alive())
    if back_at_once:
        c.start_node(leader)
    again = c.take(before + "-hook")
    check("may be a repeat" in again.text and again.fields["key"] == first.fields["key"], str(again))
    if not back_at_once:
        c.start_node(leader)
    c.wait()
    wait_for("all outcomes", lambda: "is asked" not in str(c.call("ContactService/ListContacts", user=after)), 60)
    if c.unread():
        check("may be a repeat" in c.take(after + "-hook").text, "the label")
    c.nothing_else_was_sent()


def without_the_key(c):
    step("a node without the pager's key says so, and leaves to others what needs it")
    c.person("kim", mattermost="@kim.l")
    node = c.others(c.leader())[0]
    check(node.stop() == 0, "it stops in order")
    key = os.path.join(os.path.dirname(node.config), "pager.key")
    os.rename(key, key + ".away")
    c.start_node(node)
    c.wait()
    check("no encryption key" in open(node.log).read() and c.metric(node, "watchfire_pager_key") == 0, "it says so")
    refusal = c.post(node, "ProviderService/SetProviderSecret", dict(name="sms", secret="x"))
    check("pager.key_file" in str(refusal), str(refusal))
    c.call("ProviderService/UpdateProvider", provider=dict(name="mattermost", regions=[node.region]), updateMask="regions")
    # A slow restart counts as down for a moment, and pages skip such a node.
    wait_for("the node to count as up", lambda: all(
        m.get("health") == "MEMBER_HEALTH_UP" for m in c.call("ClusterService/GetClusterStatus")["members"]) and
        "the node is down" not in str(c.call("ProviderService/GetProvider", name="sms")), 60)
    alert = c.page("kim")
    check(c.take("@kim.l").node != node.name, "another node sends")
    check("lacks the encryption key" in str(c.ledger(alert, "FAILED")), str(c.ledger(alert, "FAILED")))
    node.stop()
    os.rename(key + ".away", key)
    c.start_node(node)
    c.wait()
    c.nothing_else_was_sent()


def behaviour_40(c):
    step("40: each message has its attempt on the record, and each that the record calls sent has arrived")
    address = {k["id"]: k["address"] for k in c.call("ContactService/ListContacts")["contacts"]}
    events = c.call("LogService/ListEvents", pageSize=1000)["events"]
    records = [r for event in events for r in event.values() if isinstance(r, dict) and "pageKey" in r]

    def count(action):
        return collections.Counter(
            (r["provider"], address[r["contactId"]] if "contactId" in r else "an edit",
             None if r["provider"] in ("email", "exec") else r["node"],
             r.get("repeat", False)) for r in records if r["action"] == "PAGER_ACTION_" + action)
    arrived = collections.Counter(
        (m.provider, "an edit", m.node, False) if (m.fields or {}).get("edits") else
        (m.provider, m.to, m.node, "may be a repeat" in m.text) for m in c.world.messages())
    check(count("SENT") and count("SENT") <= arrived <= count("ATTEMPT"), str((count("SENT"), arrived, count("ATTEMPT"))))
    c.nothing_else_was_sent()
    told = json.dumps(events) + "".join(open(node.log).read() for node in c.nodes)
    check(not [word for word in [SECRET, *address.values()] if word in told], "a secret or an address is told")


def secrets(c):
    step("no disk has the key, a secret, or a hash to guess it by; a retry is still told from another secret")
    method, same = "ProviderService/SetProviderSecret", dict(requestId="secret-of-sms", name="sms", secret=SECRET)
    node = c.leader()
    check(c.post(node, method, same)[0] == 200 and c.post(node, method, dict(same, secret="x"))[0] != 200, "retries")
    check("2048" in str(c.post(node, method, dict(name="sms", secret="x" * 2049))), "the limit")
    key = pathlib.Path(c.made, "pager.key").read_text().strip()
    guess = hashlib.sha256(b"/watchfire.v1." + method.encode() + pb.encode({1: "secret-of-sms", 2: "sms", 3: SECRET}))
    disk = b"".join(path.read_bytes() for path in pathlib.Path(node.data).rglob("*.db*"))
    check(b"secret-of-sms" in disk, "the command is there")
    check(not [x for x in (SECRET.encode(), key.encode(), bytes.fromhex(key), guess.digest()) if x in disk], "on disk")


if __name__ == "__main__":
    with Pager() as cluster:
        cluster.start()
        every_provider(cluster)
        secrets(cluster)
        behaviour_25(cluster)
        a_lie(cluster)
        behaviour_42(cluster)
        without_the_key(cluster)
        behaviour_39(cluster, "returns", True)
        behaviour_39(cluster, "stays-away", False)
        behaviour_40(cluster)
