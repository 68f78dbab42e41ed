#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Ten typical pages arrive on every medium as page_texts.txt has them, and as the manual shows them.

After a change of wording, run this with --write, and read the file as somebody who has just woken up.
"""
import difflib
import html
import http.client
import json
import pathlib
import re
import sys
import urllib.parse

from harness.lib import RESPONDER, Cli, check, step, wait_for
from harness.pager_cluster import PUBLIC, Pager
from harness.providers import SNS

EXPECTED = pathlib.Path(__file__).with_suffix(".txt")
MANUAL = pathlib.Path(__file__).resolve().parents[3] / "docs/guides/pages.md"
MEDIA = "ntfy", "sms", "voice", "slack", "email", "webhook"
QUERY = "http://prometheus-0.internal:9090/graph?g0.expr=" + urllib.parse.quote_plus(
    'increase(kube_pod_container_status_restarts_total{job="kube-state-metrics"}[10m]) > 5')
SCRAPER = dict(job="kube-state-metrics", instance="10.42.0.17:8080", prometheus="monitoring/main")


def rule(name, summary, description="", severity="critical", status="firing", more={}, **labels):
    return dict(more, status=status, fingerprint=json.dumps([name, labels]),
                labels=dict(labels, alertname=name, severity=severity),
                annotations=dict(more.get("annotations", {}), summary=summary, description=description))


def pod(name, **more):
    extras = dict(generatorURL=QUERY, annotations=dict(runbook_url="https://wiki.example.org/pods"))
    return rule("KubePodCrashLooping", "A pod keeps restarting.",
                f"payments/{name} has restarted 9 times in 10 minutes.",
                more=extras, namespace="payments", pod=name, cluster="prod-eu", **SCRAPER, **more)


def fetch(method, path, body=None):
    connection = http.client.HTTPSConnection(c.nodes[0].admin, context=c.tls, timeout=60)
    connection.request(method, path, body and json.dumps(body), {"Content-Type": "application/json"})
    answer = connection.getresponse()
    text = answer.read().decode()
    check(answer.status < 300 or answer.status == 503, f"{path}: {answer.status} {text}")
    return answer.status < 300 and [text]


def hook(name, body):
    return lambda key, service: wait_for(name, lambda: fetch("POST", f"/hooks/{name}/{key}", body), 60)


def alertmanager(*alerts, name="alertmanager"):
    return hook(name, dict(alerts=alerts))


def group(key, service):
    cli.ok("service", "update", service, "--group-by", "alertname")
    alertmanager(*[pod(f"search-{i}") for i in range(24)])(key, service)


def cloudwatch(key, service):
    certificate = "/SimpleNotificationService-1.pem"
    c.world.sns[certificate] = 500, b""  # an alarm whose signature cannot be checked still pages
    alarm = dict(
        AlarmName="TargetResponseTime-High", AlarmArn="arn:aws:cloudwatch:eu-west-1:123456789012:alarm:latency",
        AlarmDescription="The shop answers slowly.", AWSAccountId="123456789012", Region="EU (Ireland)",
        NewStateValue="ALARM",
        NewStateReason="Threshold Crossed: 1 datapoint [2.31 (04/01/27 03:00:00)] "
                       "was greater than the threshold (1.0).",
        Trigger=dict(MetricName="TargetResponseTime", Namespace="AWS/ApplicationELB",
                     Dimensions=[dict(name="LoadBalancer", value="app/shop-web/50dc6c495c0c9188")]))
    hook("sns", dict(Type="Notification", MessageId="1", TopicArn="arn:aws:sns:eu-west-1:123456789012:alarms",
                     Message=json.dumps(alarm), SigningCertURL=f"https://{SNS}{certificate}"))(key, service)


def device_email(key, service):
    """The signal that a mailbox makes of an email."""
    c.call("AlertService/TriggerAlert", service=service, signal=dict(
        key="mailbox/devices/ups", summary="UPS Alarm Notification", source="Smart-UPS <ups@example.org>",
        details="Device Name: ups-2\r\nLocation: rack-4\r\n\r\nOn battery: 11 minutes left.\r\n",
        labels=[dict(name="mailbox", value="devices"), dict(name="from", value="ups@example.org")]))


PAGES = {
    "Kubernetes": alertmanager(pod("api-7d9f8b6c5-x2k4q")),
    "A long summary that ends with the host": alertmanager(rule(
        "DiskFilling", "The root filesystem will be full within four hours at this rate (instance till-14.shops:9100)",
        "Only 6% of / is free.\n VALUE = 6", "warning", instance="till-14.shops:9100", mountpoint="/", job="node")),
    "Three problems in one request": alertmanager(
        *[pod(f"web-{i}") for i in range(38)], rule("NoPrimary", "The database has no primary.", host="db-0"),
        rule("NoBackends", "The load balancer has no backends.", host="lb-0")),
    "A group": group,
    "Grafana": alertmanager(rule(
        "Queue", "The order queue is growing",
        more=dict(values=dict(B=1843, C=1), panelURL="https://grafana.example.org/d/1"),
        grafana_folder="Shop", queue="orders", env="prod"), name="grafana"),
    "Grafana without data": alertmanager(rule(
        "DatasourceNoData", "The order queue is growing", rulename="Queue", datasource_uid="PBFA97CFB590B2093",
        ref_id="A", grafana_folder="Shop", env="prod"), name="grafana"),
    "Sentry": hook("sentry", dict(action="triggered", data=dict(triggered_rule="New errors", event=dict(
        issue_id="1170", title="TypeError: Cannot read properties of undefined (reading 'total')", level="error",
        culprit="renderCart(src/cart.ts)", web_url="https://sentry.example.org/issues/1170/",
        tags=[["browser", "Chrome 131"], ["environment", "production"], ["release", "shop@2.4.1"],
              ["user", "id:81"]])))),
    "Datadog": hook("datadog", dict(
        cycle="77", transition="Triggered", priority="P1", monitor="12", host="db-3", tags="env:prod,host:db-3,role:db",
        title="[P1] [Triggered on {device:/dev/sda1,env:prod,host:db-3}] Disk space is low",
        body="@webhook-watchfire\n\nsystem.disk.in_use was 0.97, above 0.9.",
        link="https://datadog.example.org/event/1")),
    "CloudWatch": cloudwatch,
    "An email from a device": device_email,
}


def addresses(i):
    return dict(ntfy=f"topic{i}", sms=f"+155512301{i:02}", voice=f"+155512302{i:02}", slack=f"U0USER{i}",
                email=f"user{i}@example.org", webhook=f"hook{i}")


def set_up(i):
    """A person with every medium, and their service. Returns its integration key."""
    c.person(f"user{i}", updates=["ntfy"], **addresses(i))
    c.call("TeamService/CreateTeam", team=dict(name=f"team{i}", chatChannel=f"#team{i}"))
    c.call("PolicyService/CreatePolicy", policy=dict(name=f"policy{i}", steps=[dict(users=[f"user{i}"], wait="3600s")]))
    c.call("ServiceService/CreateService",
           service=dict(name=f"service{i}", displayName="Platform", policy=f"policy{i}", team=f"team{i}"))
    return c.call("ServiceService/CreateRoutingKey", service=f"service{i}")["secret"]


def use_up_short_links():
    """A link has its page's number. From 100 on, all links of this test leave an SMS the same room."""
    for i in range(100 - len(PAGES) * len(MEDIA)):
        if i % 5 == 0:
            c.grant_role(f"other{i // 5}", RESPONDER)
        c.call("ContactService/CreateContact",
               contact=dict(user=f"other{i // 5}", channel="CHANNEL_WEBHOOK", address=f"other{i}"))


def slack_text(fields):
    parts = [fields["text"]]
    for attachment in fields.get("attachments", []):
        parts.append(attachment.get("text", ""))
        parts += [" ".join(f"[{button['text']['text']}]" for button in block["elements"])
                  for block in attachment.get("blocks", [])]
    return "\n".join(filter(None, parts))


def link_page(link):
    """The words above the table of facts, and the buttons."""
    page = wait_for("the link's page", lambda: fetch("GET", link.removeprefix(PUBLIC)), 60)[0]
    heading = re.search(r"<h1.*?(?=<dl)", page, re.S)[0]
    lines = html.unescape(re.sub(r"<[^>]*>", "", re.sub(r"</(h1|p|li)>", "\n", heading))).split("\n")
    buttons = re.findall(r"<(?:button|a class=\"button)[^>]*>(?:<svg.*?</svg>)?([^<]+)", page)
    return "\n".join([*filter(None, lines), " ".join(f"[{label}]" for label in buttons)])


def received(i):
    got = {medium: c.take(address) for medium, address in addresses(i).items()}
    check(len(got["sms"].text) <= 160, "the SMS has two segments: " + got["sms"].text)
    return {"Push": got["ntfy"].text + "\n" + " ".join(f"[{a['label']}]" for a in got["ntfy"].fields["actions"]),
            "SMS": got["sms"].text,
            "Call": got["voice"].text,
            "Slack, direct message": slack_text(got["slack"].fields),
            "Slack, channel": slack_text(c.take(f"#team{i}").fields),
            "Email": got["email"].text,
            "Webhook": got["webhook"].text,
            "The link's page": link_page(got["webhook"].fields["link"])}


def stable(text):
    text = re.sub(r"/a/[\w-]+", "/a/TOKEN", text.replace("\r\n", "\n"))
    text = re.sub(r"\w{3} \d+ \w{3}( \d{4})?, \d\d:\d\d UTC", "TIME", text)
    return "".join(f"    {line}".rstrip() + "\n" for line in text.strip().split("\n"))


def typical_pages(keys):
    step("ten typical pages")
    out = ""
    for i, (name, send) in enumerate(PAGES.items()):
        send(keys[i], f"service{i}")
        out += f"# {name}\n\n" + "".join(f"{medium}\n{stable(text)}\n" for medium, text in received(i).items())
        check_open_alerts(i, keys[i])
        for alert in c.call("AlertService/ListAlerts", service=f"service{i}", pageSize=100)["alerts"]:
            if "resolvedAt" not in alert:  # or the next pages would count its service
                c.call("AlertService/ResolveAlert", alertId=alert["id"])
    if "--write" in sys.argv:
        EXPECTED.write_text(out)
    difference = "".join(difflib.unified_diff(EXPECTED.read_text().splitlines(True), out.splitlines(True)))
    check(not difference, "the pages differ from page_texts.txt:\n" + difference)
    samples = re.findall(r"<!-- sample -->\n\n((?:    .*\n|\n(?=    ))+)", MANUAL.read_text())
    check(len(samples) >= len(MEDIA), "the manual lacks a medium")
    for sample in samples:
        check(sample in out, "no page looks like this sample of the manual:\n" + sample)


def check_open_alerts(i, key):
    if i == 0:
        step("lists show where")
        check("payments api-7d9f8b6c5-x2k4q prod-eu" in cli.ok("alert", "list", "--service", "service0"), "alert list")
    elif i == 2:
        step("a notice says which alert it is about, and how many are left")
        alertmanager(pod("web-7", status="resolved"))(key, "service2")
        text = c.take("topic2").text
        check(text.startswith("Resolved: A pod keeps restarting") and "web-7" in text
              and "37 more are open" in text, text)
    elif i == 4:
        alert = c.call("AlertService/ListAlerts", service="service4")["alerts"][0]["id"]
        check("B=1843" in cli.ok("alert", "show", alert), "alert show lacks Grafana's values")


def summary_only():
    step("a provider with --summary-only gets neither label values nor details")
    i = len(PAGES)
    key = set_up(i)
    for medium in MEDIA:
        cli.ok("provider", "update", medium, "--summary-only")
    alertmanager(pod("ledger-0"))(key, f"service{i}")
    for medium, text in received(i).items():
        if medium not in ("Email", "The link's page"):
            check("A pod keeps restarting" in text and not re.search("ledger|payments|prod-eu", text),
                  f"{medium}: {text}")


with Pager() as c:
    c.start()
    cli = Cli(c)
    cli.ok("incident", "resolve", "INC-1")  # the harness has declared it, and every page would name it
    for medium in MEDIA:
        c.provider(medium, medium)
    keys = [set_up(i) for i in range(len(PAGES))]
    use_up_short_links()
    typical_pages(keys)
    summary_only()
