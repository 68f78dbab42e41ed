#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Terraform undoes no work of responders, deletes nothing that is in use unasked, and has the common defaults."""
import json
import os
import time
from pathlib import Path

from harness.lib import Cli, Cluster, check, step, wait_for
from harness.pages import Pager
from harness.terraform_cli import Workspace, check_says, tools

IN_USE = "This deletes something that is in use"


def in_hours(hours: int) -> str:
    return time.strftime("%Y-%m-%dT%H:%M:00Z", time.gmtime(time.time() + hours * 3600))


def wf(line: str) -> str:
    return cli.ok(*line.split())


def ask(line: str) -> dict:
    return json.loads(wf(line + " --json"))


def write(**resources: dict) -> None:
    """Each kind has one resource, whose default name is "it"."""
    tf.write(dict(resource={"watchfire_" + kind: dict(it=dict(name="it") | arguments)
                            for kind, arguments in resources.items()}))


def windows() -> list:
    return [m["status"] for m in ask("maintenance list").get("maintenances", [])
            if "ENDED" not in m["status"]["state"]]


def maintenance() -> None:
    step("a window that was extended, ended or cancelled is no drift, and neither is a live service")
    service = dict(shadow=True, maintenance_starts_at=in_hours(-1), maintenance_ends_at=in_hours(2))
    booking = dict(services=["${watchfire_service.it.name}"], starts_at=in_hours(24), ends_at=in_hours(25))
    write(service=service, maintenance=booking)
    tf.apply()
    [own] = set(wf("maintenance list -q").split()) - {"it"}
    wf(f"maintenance extend {own} --by 1h")
    tf.check_empty_plan()
    for line in f"maintenance end {own}", "maintenance cancel it -y", "service live it -y":
        wf(line)
    write(service=service | dict(display_name="It"), maintenance=booking)
    check_says(tf.apply(), "Service it stays live", "Maintenance it was cancelled")
    check(not windows() and not ask("service show it")["service"].get("shadow"), f"undone: {windows()}")

    step("new times are applied whole")
    later = dict(maintenance_starts_at=in_hours(3), maintenance_ends_at=in_hours(4))
    write(service=later, maintenance=booking | dict(ends_at=in_hours(26)))
    tf.apply()
    check([w["startsAt"] for w in windows()] == [booking["starts_at"], later["maintenance_starts_at"]], str(windows()))

    step("an omitted window stays, and an empty end removes it")
    write(service={})
    tf.apply()
    check(len(windows()) == 1, str(windows()))
    write(service=dict(maintenance_ends_at=""))
    check_says(tf.apply(), "This ends the service's maintenance")
    check(not windows(), str(windows()))


def in_use() -> None:
    step("used keys, subscribers and credentials are deleted only on request")
    base = dict(service={}, integration_key=dict(service="${watchfire_service.it.id}", secret="k" * 32),
                site=dict(url="https://status.example.test", webhooks=True, groups=["Web"]),
                probe=dict(url="https://127.0.0.1:1/", paused=True))
    write(**base)
    tf.apply()
    pager.post("/v2/enqueue", dict(routing_key="k" * 32, event_action="trigger", dedup_key="x",
                                   payload=dict(summary="x")))
    wf("alert resolve ALT-1")
    wait_for("the key's use", lambda: ask("key list")["keys"][0].get("lastUsedAt"), 60)
    wf("subscriber add https://127.0.0.1:1/")
    pager.call("ProbeService/SetProbeCredentials", name="it", username="u", password="hunter2")
    before = wf("export"), wf("key list -q"), wf("subscriber list -q")
    for kind, loss in ("service", "(it) of service it"), ("site", "1 subscriber"), ("probe", "with its credentials"):
        check_says(tf.run("apply", "-auto-approve", f"-replace=watchfire_{kind}.it", code=1), IN_USE, loss)
    write(**base | dict(site=base["site"] | dict(name="other")))
    check_says(tf.run("plan", code=1), IN_USE)
    write(**base)
    tf.run("state", "rm", "watchfire_integration_key.it")
    check_says(tf.run("plan", "-destroy", "-target=watchfire_service.it", code=1), "(it) of service it")
    check((wf("export"), wf("key list -q"), wf("subscriber list -q")) == before, "something was deleted")
    tf.write('provider "watchfire" {\n delete_in_use = true\n}\n', "provider")
    tf.apply("-destroy")


def defaults() -> None:
    step("new resources get the defaults, and stored values stay")
    policy = dict(steps=[dict(users=["root"])])
    probe = dict(url="http://127.0.0.1:1/${watchfire_policy.it.id}", paused=True)
    write(policy=policy, probe=probe)
    tf.apply()
    stored = ask("probe show it")["probe"] | ask("policy show it")["policy"]
    check([stored["redirects"], stored["downAfter"], stored["repeats"]] == [5, "30s", 2], str(stored))
    write(policy=policy | dict(repeats=0), probe=probe | dict(url="tcp://127.0.0.1:1", down_after=""))
    tf.apply()
    stored = ask("probe show it")["probe"] | ask("policy show it")["policy"]
    check(not any(stored.get(field) for field in ("redirects", "downAfter", "repeats")), str(stored))
    write(policy=policy, probe=probe | dict(url="tcp://127.0.0.1:1"))
    tf.check_empty_plan()

    step("an empty value selects nothing")
    write(silence=dict(service="", matchers=["a=b"], ends_at=in_hours(1)), stakeholder=dict(services=[]))
    tf.write('data "watchfire_service" "x" {\n name = ""\n}\ndata "watchfire_on_call" "x" {\n schedule = ""\n}\n',
             "data")
    said = tf.run("validate", code=1)
    check_says(said, *(f"Invalid value for {name} " for name in ("service", "services", "name", "schedule")))


for tool in tools():
    step(tool)
    with Cluster(1) as c:
        key_file = Path(c.home, "pager.key")
        key_file.touch(0o600)
        key_file.write_text(os.urandom(32).hex())
        with open(c.nodes[0].config, "a") as config:
            config.write('pager: {key_file: "%s"}\n' % key_file)
        c.start()
        cli, pager, tf = Cli(c), Pager(c), Workspace(tool, c).init()
        for test in maintenance, in_use, defaults:
            test()
        c.nodes[0].stop()
