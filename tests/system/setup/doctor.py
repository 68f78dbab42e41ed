#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""watchfire doctor on three real nodes: findings disappear with their fixes, and it answers without a quorum."""
import datetime
import json
import pathlib
import re

from harness.lib import Cli, InitCluster, check, step, wait_for

with InitCluster() as cluster:
    programs = pathlib.Path(cluster.home, "programs")
    programs.mkdir()
    phone, messages = programs / "phone", programs / "messages"
    phone.write_text("#!/bin/sh\nprintenv WATCHFIRE_PAGE_TEXT >>%s\n" % messages)
    phone.chmod(0o755)
    messages.touch()
    for node in cluster.nodes:
        # The heartbeat fails, because the node's certificate is not from a public CA.
        settings = 'pager:\n  programs: %s\n  provider_probe_seconds: 1\n  heartbeat_url: "https://%s/"\n'
        config = pathlib.Path(node.config)
        config.write_text(config.read_text().replace("pager:\n", settings % (programs, node.address)))
    cluster.start()
    cluster.wait()
    cli = Cli(cluster)

    def findings(severity):
        found = json.loads(cli("doctor", "--json")[1])["findings"]
        check(all(finding["problem"] and finding["fix"] for finding in found), str(found))
        return {(finding["check"].removeprefix("DOCTOR_CHECK_"), finding.get("subject", ""))
                for finding in found if finding["severity"].endswith(severity)}

    def expect_critical(*expected):
        wait_for("exactly %s" % (expected,), lambda: findings("CRITICAL") == set(expected), 60, 0.3)

    step("an empty cluster pages nobody")
    code, out, _ = cli("doctor")
    print(out)
    check(code == 8 and "Fix: run `watchfire provider create" in out, "exit code %d" % code)
    expect_critical(("PROVIDERS", ""), ("SERVICES", ""), ("OWNERS", ""))
    wait_for("a failed heartbeat", lambda: "heartbeat failed" in cli("doctor")[1], 60, 0.3)

    step("each fix removes its finding")
    cli.ok("provider", "create", "phone", "exec", "--program", "phone")
    cli.ok("service", "create", "web")
    policies = ["p%d" % i for i in range(210)]  # more than one page
    setup = messages.with_name("policies.yaml")
    setup.write_text(json.dumps({"policies": [{"name": name, "steps": [{"users": ["root"]}]} for name in policies]}))
    cli.ok("apply", "-y", str(setup))
    expect_critical(("SERVICES", "service web"), ("OWNERS", ""), *[("PEOPLE", "policy " + name) for name in policies])
    check("- and 205 more" in cli("doctor")[1], "the policies of all pages are not one group")
    cli.ok("service", "update", "web", "--policy", "p0")
    contact = cli.ok("contact", "add", "exec", "root", "-q").strip()
    cli.ok("contact", "verify", contact,
           wait_for("the code", lambda: re.search(r"code is (\d{6})", messages.read_text()), 60)[1])
    expect_critical()
    check("would reach someone" in cli.ok("doctor") and cli("doctor", "--strict")[0] == 8, "wrong verdict")

    step("a gap is critical only within 24 hours")
    next_week = datetime.date.today() + datetime.timedelta(days=7)
    cli.ok("schedule", "create", "ops", "--zone", "UTC", "--user", "root", "--every", "week",
           "--since", "%sT09:00" % next_week)
    expect_critical(("SCHEDULES", "schedule ops"))
    cli.ok("oncall", "override", "ops", "root", "--until", "48h")
    expect_critical()
    check(("SCHEDULES", "schedule ops") in findings("WARNING"), "the later gap is missing")

    step("a broken provider")
    phone.unlink()
    expect_critical(("PROVIDERS", "provider phone"))

    step("the last node answers without a quorum")
    for node in cluster.nodes[:2]:
        node.process.kill()
    wait_for("the lost quorum", lambda: ("QUORUM", "") in findings("CRITICAL"), 60, 0.3)
    code, out, _ = cli("doctor")
    print(out)
    check(code == 8 and "may be out of date" in out and out.count("cannot be paged: provider phone") == 1,
          "exit code %d" % code)
