#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Watchfire behind mocks of PagerDuty and Opsgenie: it pages when they fail, and otherwise wakes nobody."""
import contextlib
import functools
import http.client
import itertools
import json
import pathlib
import ssl
import subprocess

from harness.lib import Cli, InitCluster, check, step, wait_for
from harness.pages import Pager
from harness import old_pagers
from harness.primary_pagers import SECRET, Incident, Mock, Opsgenie, PagerDuty

PATIENCE = 90
numbers = itertools.count()


def deliver(name: str, body: bytes, headers: dict) -> int:
    tls = ssl.create_default_context(cafile=c.ca)
    with contextlib.suppress(OSError), contextlib.closing(
            http.client.HTTPSConnection(c.nodes[0].address, context=tls, timeout=30)) as connection:
        connection.request("POST", "/hooks/primary/" + name, body, {"Content-Type": "application/json", **headers})
        return connection.getresponse().status
    return 503


def set_secret(secret: str, *args: str) -> int:
    return subprocess.run([*cli.argv, "primary-pager", "secret", *args, "-q"], input=secret + "\n", text=True,
                          env=cli.env, timeout=60).returncode


class Case:
    """A service with its own responder and primary pager, which all have the same name."""

    def __init__(self, vendor: type[Mock], *flags: str, wait: str = "1h"):
        self.number = next(numbers)
        self.name = name = "s%d" % self.number
        self.mock = vendor("%032x" % (self.number + 99), functools.partial(deliver, name))
        self.mock.service = name.upper()
        pager.person(name)
        pager.service(self.number, (name, 3600))
        cli.ok("primary-pager", "create", name, vendor.__name__.lower(), "--service", name, "--wait", wait,
               "--url", self.mock.url, *flags)
        check(set_secret("the-previous-webhook-secret " + SECRET, name) == 0, "the secret was refused")
        check(set_secret(self.mock.api_key, name, "--service", name) == 0, "the key was refused")

    def fire(self, key: str = "down") -> None:
        pager.post("/v2/enqueue", dict(routing_key="%032d" % self.number, event_action="trigger", dedup_key=key,
                                       payload=dict(summary='Disk "ü" [full] ' * (64 if self.number % 4 == 0 else 1))),
                   pager.connect(c.nodes[0], 60))

    def incident(self) -> Incident:
        return wait_for("the forwarded alert", lambda: list(self.mock.incidents.values()), PATIENCE)[0]

    def alert(self) -> dict:
        return next(a for a in pager.all("AlertService/ListAlerts", "alerts") if a.get("service") == self.name)

    def reaches(self, state: str) -> None:
        self.mock.webhooks.join()
        wait_for(state, lambda: self.alert()["state"] == "ALERT_STATE_" + state, PATIENCE)

    def paged(self) -> dict:
        return wait_for("a page to " + self.name, lambda: pager.pages(self.name), PATIENCE)[0]

    def reasons(self) -> list[str]:
        report = pager.call("PrimaryPagerService/ListTakeovers", primaryPager=self.name)
        return [row["reason"].removeprefix("TAKEOVER_REASON_") for row in report.get("takeovers", [])]

    def sent(self, *actions: str) -> None:
        self.mock.webhooks.join()
        wait_for("an empty queue", lambda: "pending" not in pager.call(
            "PrimaryPagerService/GetPrimaryPager", name=self.name)["primaryPager"]["condition"]["deliveries"], PATIENCE)
        check(tuple(action for action, _ in self.mock.requests) == actions, str(self.mock.requests))
        check(set(self.mock.statuses) <= {202}, str(self.mock.statuses))


def back_up(vendor: type[Mock]) -> None:
    step(vendor.__name__ + " acknowledges in time; only authentic webhooks count")
    good = Case(vendor, "--forward")
    good.fire()
    body = good.mock.webhook(good.incident(), "acknowledged", True)
    good.mock.webhooks.join()
    good.incident().title = "A better title"
    for name, headers in (good.name, {}), (good.name, good.mock.sign(body, "wrong")), ("x", good.mock.sign(body)):
        check(deliver(name, body, headers) == 401, str(headers))
    check(deliver(good.name, b"[", good.mock.sign(b"[")) == 400, "broken JSON")
    good.mock.change(good.incident(), "acknowledged", person=False)
    good.reaches("SILENCED")
    good.mock.change(good.incident(), "acknowledged")
    good.reaches("ACKNOWLEDGED")
    cli.ok("primary-pager", "update", good.name, "--wait", "1s")

    step("it accepts the event and goes silent, so Watchfire pages")
    silent = Case(vendor, "--forward")
    silent.mock.silent = True
    silent.fire()
    silent.sent("trigger")
    cli.ok("primary-pager", "update", silent.name, "--wait", "3s")
    silent.paged()
    check(silent.reasons() == ["NO_WEBHOOK"], str(silent.reasons()))
    check(not pager.pages(good.name) and not good.reasons(), "the acknowledged alert has paged")

    step("responses travel both ways, without loops")
    silent.mock.silent = False
    for verb, status in ("Acknowledge", "acknowledged"), ("Resolve", "resolved"):
        pager.call("AlertService/%sAlert" % verb, alertId=silent.alert()["id"])
        wait_for(status, lambda: silent.incident().status == status, PATIENCE)
    silent.sent("trigger", "acknowledge", "resolve")
    good.mock.change(good.incident(), "resolved")
    good.reaches("RESOLVED")
    good.sent("trigger")
    print(cli("page", "prove", silent.alert()["id"])[1])

    step("forwarding fails")
    down = Case(vendor, "--forward")
    down.mock.down = True
    down.fire()
    down.paged()
    check(down.reasons() == ["FORWARDING_FAILED"], str(down.reasons()))

    step("both pagers get the alert, and the acknowledgement arrives first")
    both = Case(vendor)
    incident = both.mock.open("db/1 ü?", 'Disk "ü" [full] ')
    both.mock.change(incident, "acknowledged")
    both.mock.webhooks.join()
    both.fire(incident.key)
    both.reaches("ACKNOWLEDGED")
    both.mock.change(incident, "unacknowledged")
    both.reaches("SILENCED")
    pager.call("AlertService/ResolveAlert", alertId=both.alert()["id"])
    both.sent("resolve")
    check(incident.status == "resolved" and not pager.pages(both.name), str(incident))


def set_up_in_any_order() -> None:
    step("PagerDuty is told to retry until the setup is complete")
    mock = PagerDuty("", functools.partial(deliver, "new"))
    body = mock.webhook(Incident("", "Another team's"), "triggered", False)
    statuses = [deliver("new", body, mock.sign(body))]
    cli.ok("primary-pager", "create", "new", "pagerduty", "--url", mock.url)
    for secret in "pasted-from-the-wrong-window", SECRET:
        statuses.append(deliver("new", body, mock.sign(body)))
        set_secret(secret, "new")
    statuses += [deliver("new", body, mock.sign(body, secret)) for secret in (SECRET, "wrong")]
    check(statuses == [503, 503, 503, 202, 401], str(statuses))
    cli.ok("primary-pager", "delete", "new", "-y")


def keep_urgency(vendor: type[Mock], path: str, low: str, high: str) -> None:
    step(vendor.__name__ + " gets a low severity, and a new incident when the alert becomes urgent")
    case = Case(vendor, "--forward")
    cli.ok("primary-pager", "update", case.name, "--url", case.mock.url + path)
    cli.ok("service", "update", case.name, "--urgent-from", "critical")
    pager.call("AlertService/TriggerAlert", service=case.name,
               signal=dict(summary="Slow", severity="ALERT_SEVERITY_ERROR"))
    check(case.incident().severity == low, str(case.incident()))
    case.sent("trigger")
    cli.ok("service", "update", case.name, "--urgent-from", "error")
    wait_for("an urgent incident", lambda: case.incident().severity == high, PATIENCE)
    case.mock.change(case.incident(), "acknowledged")
    case.reaches("ACKNOWLEDGED")
    check(not pager.pages(case.name), "Watchfire has paged")


def import_account() -> None:
    step("the import sets up all services")
    dump, folder = pathlib.Path(c.home, "dump.jsonl"), c.home + "/imported"
    dump.write_text("".join(json.dumps(dict(path=path, answer=answer)) + "\n"
                            for path, pages in old_pagers.pagerduty()[1].items()
                            for answer in (pages if isinstance(pages, list) else [pages])))
    key = old_pagers.KEYS["pagerduty"]
    cli.ok("import", "pagerduty", str(dump), folder, "--backup")
    check(not any(key in file.read_text() for file in pathlib.Path(folder).iterdir()), "a file has the key")
    cli.ok("apply", folder, "-y")
    mock = PagerDuty(key, functools.partial(deliver, "pagerduty"))
    mock.silent = True
    cli.ok("primary-pager", "update", "pagerduty", "--url", mock.url, "--forward")
    findings = cli("doctor", "--json")[1]
    for code in "PRIMARY_NO_KEY", "PRIMARY_NO_SECRET", "PRIMARY_NO_WEBHOOK", "PRIMARY_FAILING":
        check(code in findings, code + " is not in " + findings)
    print(cli.ok("primary-pager", "import-keys", "pagerduty", str(dump)))
    pager.post("/v2/enqueue", dict(routing_key=key, event_action="trigger", payload=dict(summary="Imported")))
    wait_for("the imported service's alert", lambda: mock.incidents, PATIENCE)


with InitCluster() as c:
    for node in c.nodes:
        config = pathlib.Path(node.config)
        config.write_text(config.read_text().replace("pager:\n", "pager:\n  last_gasp_seconds: 6\n"))
    c.start()
    pager, cli = Pager(c), Cli(c)
    set_up_in_any_order()
    back_up(PagerDuty)
    back_up(Opsgenie)
    keep_urgency(PagerDuty, "/", "warning", "error")
    keep_urgency(Opsgenie, "/jsm/ops/integration/", "P4", "P2")
    check(set_secret("short", "s0") != 0, "a weak secret was accepted")
    cli.ok("export", c.home + "/export")
    check("Nothing to change" in cli.ok("apply", c.home + "/export"), "export and apply disagree")

    step("without a quorum it pages, and reports that later")
    alone, waiting = Case(PagerDuty, "--forward"), Case(PagerDuty, wait="8s")
    waiting.fire()
    c.settle()
    for node in c.nodes[1:]:
        node.process.kill()
    alone.fire()
    check(alone.paged()["no_quorum"], "it had a quorum")
    waiting.paged()
    for node in c.nodes[1:]:
        c.start_node(node)
    check(wait_for("the report", alone.reasons, PATIENCE) == ["NO_QUORUM"], str(alone.reasons()))
    wait_for("the report of the waiting alert", waiting.reasons, PATIENCE)
    alone.mock.change(alone.incident(), "resolved")
    alone.reaches("RESOLVED")
    import_account()
    print(cli.ok("primary-pager", "list"), cli.ok("primary-pager", "report"), cli.ok("primary-pager", "show", "s2"))
