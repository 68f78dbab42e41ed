#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A cluster of a release is upgraded node by node, and loses no page, webhook or update.

The release's CLI is in use throughout. After the migration, an unsupported CLI only sends and answers alerts.
"""
import contextlib
import itertools
import json
import os
import pathlib
import threading
import time
import uuid
from concurrent.futures import ThreadPoolExecutor
from unittest import mock

import common
import new_writes
from harness.http_mock import HttpMock
from harness.lib import Cli, InitCluster, check, step, wait_for, watchfire
from harness.pages import PATIENCE_S, Pager
from harness.providers import World

OLD, NEW = str(common.RELEASE.build / "watchfired"), watchfire.binary("watchfired")
OLD_SCHEMA, NEW_SCHEMA = common.RELEASE.schema, common.SCHEMA
SUPPORTED = OLD_SCHEMA >= NEW_SCHEMA - 1
CLI_TELLS_SCHEMA = OLD_SCHEMA >= 5  # servers cannot recognise an older CLI (docs/spec/upgrades.md)
HAS_OUTBOUND = OLD_SCHEMA >= 3  # webhooks and stakeholders
OUTBOUND_MAY_WAIT = OLD_SCHEMA < 5  # for the migration
STAFF = "staff@example.org"
ALERTS_PER_PHASE = 6
EXIT_TOO_OLD = 67
RESOURCES = """
silences: [{name: silence-N, service: sN, matchers: [env=staging, 'job=~"a|b"'], ends_at: "END"}]
routes: [{name: route-N, service: sN, matchers: [app=shop], to_service: s0}]
heartbeats: [{name: job-N, service: sN, every: 25h, grace: 1h}]
probes: [{name: probe-N, service: sN, url: "https://localhost/", paused: true}]
""".replace("END", time.strftime("%FT%TZ", time.gmtime(time.time() + 86400)))
numbers = itertools.count()


def new_service():
    """Each alert gets its own service and responder, so that no page is bundled with another."""
    number = next(numbers)
    pager.person(f"user{number}")
    pager.service(number, (f"user{number}", 3600))
    return number


def send_alerts(services):
    """Spreads them over the nodes and over time. Half have more labels than schema 2 keeps."""
    for number in services:
        labels = {f"label{i}": "v" for i in range(number % 2 * 40)}
        for summary in "disk is full", "disk is still full":
            alert = dict(status="firing", fingerprint=f"{number:016x}", labels=dict(labels, alertname="Disk"),
                         annotations=dict(summary=summary))
            pager.post(f"/hooks/alertmanager/{number:032}", dict(version="4", status="firing", alerts=[alert]),
                       pager.connect(c.nodes[number % 3]))
            time.sleep(0.15)
        if HAS_OUTBOUND and number % 2:
            post_update(f"update-{number}-of-the-outage")


def subscribe():
    provider, secret = world.provider("email", "email")
    pager.call("ProviderService/CreateProvider", provider=provider)
    pager.call("ProviderService/SetProviderSecret", name="email", secret=secret)
    pager.call("StakeholderService/CreateStakeholder", stakeholder=dict(name="staff", emails=[STAFF]))
    pager.call("WebhookService/CreateWebhook", webhook=dict(
        name="tickets", url=hook.url, events=["alert.triggered", "alert.acknowledged"]))


def post_update(text):
    pager.call("IncidentService/PostSitrep", incidentId=outage, whatIsBroken=text, impact="Everybody",
               beingDone="A rollback", who="root")
    updates.add(text)


def undelivered():
    """Returns the webhooks and updates that their receivers still lack."""
    if not HAS_OUTBOUND:
        return []
    arrived = {(body["type"], body["alert"]["id"]) for body in (request.json() for request in list(hook.requests))}
    emails = " ".join(message.text for message in world.messages() if message.to == STAFF)
    return sorted(webhooks - arrived) + [text for text in sorted(updates) if text not in emails]


def use_cli(cli):
    text = f"note {next(numbers)}"
    cli.ok("note", "add", c.incident, text)
    notes.append(text)
    cli.ok("schedule", "update", "primary", "--since", f"2026-01-05T{len(notes) % 24:02}:00")
    check(json.loads(cli.ok("oncall", "--json"))["onCall"][0]["users"] == ["root"], "root is not on call")
    cli.ok("alert", "list")


def keep_using(cli, done):
    use_cli(cli)
    while not done.wait(0.3):
        use_cli(cli)


def check_refused_cli():
    for command in ("note", "add", c.incident, "lost"), ("schedule", "delete", "primary", "-y"), ("export",):
        code, _, error = old_cli(*command)
        check(code != 0 and "upgrade the client" in error, f"{command}: {error}")


def check_alerts_by_old_cli():
    number = new_service()
    old_cli.ok("alert", "trigger", f"s{number}", "Sent by the old CLI")
    alert = wait_for("its page", lambda: pager.pages(f"user{number}"), PATIENCE_S)[0]["alert"]["id"]
    for command in ("alert", "list"), ("alert", "show", alert), ("ack", alert), ("alert", "resolve", alert):
        old_cli.ok(*command)
    old_cli.ok("page", f"user{number}", "Called by the old CLI")
    old_cli.ok("incident", "declare", "Declared by the old CLI")
    old_cli.ok("cluster", "status")


def apply_and_export(cli, exporter, number):
    """The old CLI refuses to export a resource with an unknown field, so ordinary use must not set any."""
    path = pathlib.Path(c.home, "resources.yaml")
    path.write_text(RESOURCES.replace("N", str(number)))
    cli.ok("apply", str(path), "-y")
    wait_for("a job to start", lambda: c.get(fra, f"/ping/{number:032}/job-{number}/start", PATIENCE_S)[0] == 200)
    check(f"name: job-{number}" in exporter.ok("export"), "the export lacks the heartbeat")


@contextlib.contextmanager
def phase(title, schema=OLD_SCHEMA):
    """Runs its block under load. Afterwards every alert must have paged, and all nodes must have one digest."""
    step(title)
    # Each CLI is fully usable only with a cluster of its own release, or of the one before or after it.
    clis = [old_cli, new_cli] if SUPPORTED else [old_cli if schema == OLD_SCHEMA else new_cli]
    services, done = [new_service() for _ in range(ALERTS_PER_PHASE)], threading.Event()
    with ThreadPoolExecutor() as pool:
        jobs = [pool.submit(send_alerts, services), pool.submit(keep_using, clis[0], done)]
        try:
            yield
        finally:
            done.set()
    for job in jobs:
        job.result()
    for number in services:
        page = wait_for(f"the page of service s{number}", lambda: pager.pages(f"user{number}"), PATIENCE_S)[0]
        wait_for("the old CLI to acknowledge", lambda: old_cli("ack", page["alert"]["id"])[0] == 0, PATIENCE_S)
        webhooks.update((event, page["alert"]["id"]) for event in ("alert.triggered", "alert.acknowledged"))
    new_cli.ok("cluster", "status")
    use_cli(clis[-1])
    for cli, number in zip(clis, services[1:]):
        apply_and_export(cli, clis[0], number)
    if schema == OLD_SCHEMA and OUTBOUND_MAY_WAIT:
        print(f"{len(undelivered())} webhooks and updates are waiting")
    else:
        try:
            wait_for("every webhook and update", lambda: not undelivered(), PATIENCE_S)
        finally:
            check(not undelivered(), f"these have not arrived: {undelivered()}")
    c.settle()
    for node in c.nodes:
        # The cluster repairs a node that diverges, so equal digests alone prove too little.
        check("state differs from" not in pathlib.Path(node.log).read_text(), node.name + " has diverged")
        check(common.stored_schema(node.data) == schema, f"{node.name} does not have schema version {schema}")


def restart(node, program):
    check(node.stop(PATIENCE_S) == 0, node.name + " did not stop cleanly")
    node.program = program
    c.start_node(node)


def install(node, program):
    restart(node, program)
    c.wait()
    check(os.path.samefile(f"/proc/{node.process.pid}/exe", program), f"{node.name} does not run {program}")


def write(node, path, request):
    """Returns the HTTP status and the body."""
    def answer():
        with contextlib.closing(pager.connect(node, PATIENCE_S)) as connection:
            connection.request("POST", path, json.dumps(dict(request, requestId=uuid.uuid4().hex)),
                               {"Content-Type": "application/json"})
            response = connection.getresponse()
            return response.status < 500 and response.status != 429 and (response.status, response.read().decode())
    return wait_for(f"an answer from {node.name} to {path}", answer, PATIENCE_S)


def refuse_new_writes(node):
    """Returns the writes that wait for the migration. The API rejects the others earlier, as incomplete."""
    writes, pending = new_writes.since(common.RELEASE), []
    for path, request in writes:
        status, body = write(node, path, request)
        check(status != 200, f"{path} accepts {request} before the migration")
        if "UPGRADE_PENDING" in body:
            check("finish the upgrade first" in body, body)
            pending.append((path, request))
    print(f"{len(pending)} of {len(writes)} new writes wait for the migration")
    check(pending or not writes, f"none of {writes} is complete enough to get UPGRADE_PENDING: see new_writes.py")
    return pending


with mock.patch.dict(os.environ, WF_BUILD=str(common.RELEASE.build)):
    c = InitCluster()
    old_cli = Cli(c)
with c, HttpMock() as hook:
    world = World(c.home)
    for member in c.nodes:
        config = pathlib.Path(member.config)
        config.write_text(config.read_text().replace("pager:\n", f"pager:\n  provider_ca: {world.ca}\n"))
    c.start()
    fra, iad, syd = c.nodes
    pager, new_cli, notes = Pager(c), Cli(c), []
    webhooks, updates = set(), set()
    if HAS_OUTBOUND:
        subscribe()
        outage = old_cli.ok("incident", "declare", "Checkout fails", "-q").strip()
        old_cli.ok("incident", "confirm", outage)
    old_cli.ok("schedule", "create", "primary", "-u", "root", "--every", "week", "--since", "2026-01-05T00:00",
               "--zone", "UTC")

    with phase("upgrade one node; the release leads"):
        c.lead(syd)
        install(fra, NEW)
    with phase("the upgraded node leads two nodes of the release"):
        c.lead(fra)
    with phase("upgrade a second node; new fields and methods are still refused"):
        install(iad, NEW)
        waiting = refuse_new_writes(fra) + refuse_new_writes(iad) if NEW_SCHEMA > OLD_SCHEMA else []
    with phase("roll both back, after they have written snapshots"):
        for upgraded in fra, iad:
            old_cli.ok("cluster", "snapshot", "--node", upgraded.address)
            install(upgraded, OLD)
    with phase("upgrade the other two; the last node of the release leads"):
        install(syd, NEW)
        install(iad, NEW)
        c.lead(fra)
    with phase("an upgraded node leads; what it cannot send waits for the migration"):
        c.lead(syd)
    with phase("upgrade the last node; the cluster migrates", NEW_SCHEMA):
        install(fra, NEW)
        wait_for("the migration", lambda: common.stored_schema(fra.data) == NEW_SCHEMA, PATIENCE_S)
    if NEW_SCHEMA > OLD_SCHEMA:
        with phase("the release refuses the migrated data", NEW_SCHEMA):
            restart(syd, OLD)
            check(syd.process.child.wait(PATIENCE_S) == EXIT_TOO_OLD, "the release exited with another code")
            syd.program = NEW
            c.start_node(syd)
            c.wait()

    if not SUPPORTED:
        step("the release's CLI sends and answers alerts, and is otherwise told to upgrade")
        if CLI_TELLS_SCHEMA:
            check_refused_cli()
        check_alerts_by_old_cli()

    step("no write waits for the migration any more")
    for method, fields in waiting:
        check("UPGRADE_PENDING" not in write(fra, method, fields)[1], f"{method} still refuses {fields}")
    c.settle()

    step("every node has each acknowledged write once, and the event log is valid")
    for member in c.nodes:
        check(c.notes(member) == notes, member.name + " has other notes")
    (old_cli if SUPPORTED else new_cli).ok("log", "verify")
    new_cli.ok("probe", "list")
    print(f"{len(pager.pages())} pages, {len(webhooks)} webhooks, {len(updates)} updates, {len(notes)} CLI rounds")
