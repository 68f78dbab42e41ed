#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A service in shadow mode gets alerts from SNS and by mail, and goes live. Its manager reads the reports."""
import base64
import calendar
import concurrent.futures
import csv
import glob
import http.client
import json
import os
import pathlib
import re
import shlex
import ssl
import subprocess
import time

from harness.lib import InitCluster, check, step, wait_for, watchfire
from harness.providers import SNS, World

FAKETIME = glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")[0]
AMAZON, CERTIFICATE = "https://" + SNS, "/SimpleNotificationService-0a1b.pem"
DAY = 86400
SUNDAY = (int(time.time()) // DAY + 7 + calendar.SUNDAY - time.gmtime().tm_wday) * DAY


class Reported(InitCluster):
    """All nodes have one clock, which begins at noon of a Sunday."""

    def __init__(self):
        super().__init__()
        self.world, self.clock = World(self.home), pathlib.Path(self.home, "clock")
        self.set_clock(SUNDAY + DAY / 2)
        for node in self.nodes:
            config = pathlib.Path(node.config)
            text = re.sub("backup:\n.*\n", "", config.read_text())  # under libfaketime their timed waits end at once
            config.write_text(text.replace("pager:\n", "pager:\n  provider_ca: %s\n" % self.world.ca))

    def set_clock(self, to):
        self.clock.with_suffix(".new").write_text("%+d\n" % (to - time.time()))
        self.clock.with_suffix(".new").rename(self.clock)

    def start_node(self, node, prefix=()):
        super().start_node(node, self.world.environment(node.name) + [
            "LD_PRELOAD=" + FAKETIME, "FAKETIME_TIMESTAMP_FILE=%s" % self.clock, "FAKETIME_NO_CACHE=1",
            "FAKETIME_DONT_FAKE_MONOTONIC=1", "FAKETIME_FORCE_MONOTONIC_FIX=0"])


def wf(line, shows="", code=0, stdin=""):
    done = subprocess.run([watchfire.binary("watchfire"), "--timeout", "60", *shlex.split(line)], text=True, input=stdin,
                          env={"WATCHFIRE_CONFIG": c.made + "/users/root/config.yaml", "WATCHFIRE_SPOOL": c.home + "/spool"},
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=90)
    print("$ watchfire %s\n%s" % (line, done.stdout), end="", flush=True)
    check(done.returncode == code, "it ended with %d" % done.returncode)
    check(re.search(shows, done.stdout, re.S), "it does not show " + shows)
    return done.stdout.strip()


def mail(subject):
    return wait_for(subject, lambda: [m for m in c.world.messages() if re.search(subject, m.fields["Subject"])], 60)[0].text


def signed(version="2", **fields):
    fields = dict(dict(Type="Notification", MessageId="1", TopicArn="arn:topic", Timestamp="2026", Message="m"), **fields)
    signature = subprocess.check_output(
        ["openssl", "dgst", "-sha1" if version == "1" else "-sha256", "-sign", c.home + "/sns.key"],
        input="".join("%s\n%s\n" % field for field in sorted(fields.items())).encode())
    return dict(fields, SignatureVersion=version, SigningCertURL=AMAZON + CERTIFICATE,
                Signature=base64.b64encode(signature).decode())


def alarm(name, state, expression=False, **more):
    metric = dict(MetricName="CPU", Dimensions=[dict(name="InstanceId", value="i-1")])
    return signed(Message=json.dumps(dict(
        AlarmName=name, AlarmArn="arn:" + name, AlarmDescription=None, NewStateValue=state, NewStateReason="97 > 90",
        Trigger=dict(Metrics=[dict(Expression="2*m"), dict(MetricStat=dict(Metric=metric))]) if expression else metric)), **more)


def sns(status, message, to=None, **changed):
    def once():
        link = http.client.HTTPSConnection(c.nodes[0].admin, context=ssl.create_default_context(cafile=c.ca), timeout=60)
        link.request("POST", "/hooks/sns/%s?severity=critical" % (to or key), json.dumps(dict(message, **changed)))
        answer = link.getresponse()
        check(answer.status in (status, 503), "%d: %s" % (answer.status, answer.read()))
        return answer.status == status
    wait_for("the status %d" % status, once, 60)


with Reported() as c:
    c.start()
    provider, secret = c.world.provider("email", "mail")
    wf("provider create mail email --url {url} --account {account} --sender {sender}".format(**provider))
    wf("provider secret mail", stdin=secret)
    contact = wf("contact add email root@example.org -q")
    wf("contact verify %s %s" % (contact, re.search(r"\d{6}", mail("code"))[0]))
    wf("user profile root --zone Europe/Atlantis", "no time zone", 1)
    wf("user profile root --zone Asia/Tokyo")
    wf("policy create p --step 'root 24h'")
    wf("team create ops")
    wf("service create aws --policy p --team ops --shadow", "SHADOW")
    wf("service create ups --policy p")
    wf("service shadow ups -y", "SHADOW")
    key = wf("key create aws -q")

    step("only Amazon is asked, and only for who has a key")
    confirm = "/?Action=ConfirmSubscription&TopicArn=arn:topic&Token=23ab"
    c.world.sns = {confirm: (200, b"<ok/>"), CERTIFICATE: (200, subprocess.check_output(
        "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=sns -keyout sns.key".split(), cwd=c.home,
        stderr=subprocess.DEVNULL))}
    cpu = alarm("cpu", "ALARM", Subject="Łódź")
    sns(400, cpu, to="x" * 32)
    for host in ("http://" + SNS, AMAZON + ".evil.org", AMAZON + "@localhost", AMAZON + ":1", AMAZON + "/x",
                 "https://sns.s3-us-west-2.amazonaws.com", "https://sns.s3-external-1.amazonaws.com"):
        sns(400, cpu, SigningCertURL=host + CERTIFICATE)
    check(not c.world.sns_asked, "something was fetched")

    step("a subscription is confirmed, and signed alarms open and resolve")
    hello = signed(Type="SubscriptionConfirmation", Token="23ab", SubscribeURL=AMAZON + confirm)
    large = dict(Padding="x" * 200000)  # such a message is read on the node's thread pool
    with concurrent.futures.ThreadPoolExecutor() as pool:
        list(pool.map(sns, [200] * 3, [dict(hello, **large), hello, hello]))
    sns(400, signed(Type="SubscriptionConfirmation", Token="1", SubscribeURL="https://localhost" + confirm))
    sns(403, cpu, Subject="forged")
    sns(200, cpu)
    check(c.world.sns_asked == [CERTIFICATE, confirm], "Amazon was asked for %s" % c.world.sns_asked)
    sns(403, cpu, SigningCertURL=AMAZON + "/SimpleNotificationService-ff.pem")
    sns(403, cpu, SigningCertURL=AMAZON + "/SimpleNotificationService-fe.pem", **large)
    wf("alert show 1", r"aws \(SHADOW\), critical: cpu.*InstanceId.*97 > 90.*would be paged")
    sns(200, alarm("cpu", "OK", version="1"), Subject=None)
    wf("alert show 1", "Resolved")

    step("one key does not push out the certificate of another")
    greedy, over = wf("key create aws -q"), alarm("cpu", "OK")
    for i in range(64):  # WF_FETCHES_MAX
        sns(403, over, to=greedy, SigningCertURL=AMAZON + "/SimpleNotificationService-%d.pem" % i)
    sns(200, over)
    check(c.world.sns_asked.count(CERTIFICATE) == 1, "it was fetched again")

    step("while Amazon does not answer, an alarm opens and nothing resolves")
    down = "https://sns.us-east-1.amazonaws.com" + CERTIFICATE
    sns(200, alarm("disk", "ALARM", expression=True), SigningCertURL=down)
    sns(503, alarm("disk", "OK"), SigningCertURL=down)
    wf("alert show 2", "triggered.*not checked.*InstanceId")

    step("mails open and resolve")
    event = "event --mail --dedup-from ': (.*)' --resolve-if ^OK -k " + wf("key create ups -q")
    wf(event, stdin="From: ups@example.org\nSubject: =?iso-8859-1?q?DOWN:_K=FChlung?=\n\nIt is hot.\n" + " " * 400000)
    wf(event, stdin="Subject: OK: Kühlung\n\n")
    wf("alert show 3", "DOWN: Kühlung.*Resolved.*ups@example.org.*It is hot")
    wf("event --mail -k wrong", "rejected", os.EX_NOPERM)
    wf("event --mail -k wrong --resolve-if (", "not a regular expression", os.EX_TEMPFAIL)

    step("shadow mode shows, and has paged nobody")
    for line in "service list", "alert list", "overview", "simulate --service aws":
        wf(line, "SHADOW")
    wf("report shadow", r"3 alerts would have made 3 pages.*ALT-2 aws: disk\n +\S+ 21:0\d +step 1: root")
    check(len(c.world.messages()) == 1, "somebody was paged")

    step("one service goes live")
    wf("service live aws")
    mail(": disk$")
    wf("ack 2")
    wf("alert resolve 2 --no-action")
    table = wf("report pager --weeks 8", r"root +1 +1 +0 .*█.*100%")
    check(max(map(len, table.split("\n"))) <= 80, "the table is too wide")
    check(json.loads(wf("report pager -w 1 --json"))["teams"][0]["afterHours"] == 1, "JSON differs")
    check(list(csv.DictReader(wf("report pager -w 1 --csv").split("\n")))[-1]["no_action"] == "1", "CSV differs")
    wf("retention", "forever")
    wf("retention set 90 -y", "90 days")
    wf("retention off", "forever")
    wf("policy create long" + " --step root" * 13, "13 of at most 16 steps")

    step("on Monday morning the manager gets both reports")
    c.set_clock(SUNDAY + DAY)
    shadow, week = mail("^Daily shadow mode report$"), mail("^On-call report for the week of ")
    check("3 alerts would have caused 3 pages, with no faults" in shadow and '"DOWN: Kühlung" (ups)' in shadow, shadow)
    check("Nobody was interrupted. 3 alerts paged nobody because of shadow mode." in week, week)
    check("as an owner" in week and "watchfire " not in week, week)

    step("other messages of SNS open alerts, and a node that has fetched stops cleanly")
    sns(200, signed(Subject="Failover of db1"))
    sns(200, signed(Type="UnsubscribeConfirmation", Token="1", SubscribeURL=AMAZON + confirm))
    sns(200, alarm("cpu", "INSUFFICIENT_DATA"))
    wf("alert list --open", "warning .* No data: cpu.*subscription to arn:topic has ended.*critical .* Failover of db1")
    check(c.nodes[0].process.stop() == 0, "the node has not ended well")
