#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Route hours and policies, the wait before paging and holidays hold in degraded mode, and after the merge."""
import pathlib
from datetime import datetime, timedelta, timezone

from harness.lib import Cli, InitCluster, check, step, wait_for
from harness.pages import Pager

NOW, HOUR = datetime.now(timezone.utc), timedelta(hours=1)
HOURS = f"{NOW - HOUR:%H:%M}-{NOW + HOUR:%H:%M}"


def alerts():
    return {a["service"]: a for a in pager.all("AlertService/ListAlerts", "alerts") if a.get("service")}


with InitCluster() as c:
    for node in c.nodes:
        config = pathlib.Path(node.config)
        config.write_text(config.read_text().replace("pager:\n", "pager:\n  last_gasp_seconds: 6\n"))
    c.start()
    pager, cli = Pager(c), Cli(c)
    for number, user in enumerate(("default", "holiday", "long-wait", "short-wait", "inside", "outside")):
        pager.person(user)
        pager.service(number, (user, 3600))
    cli.ok("route", "create", "a", "-s", "s0", "--policy", "s5", "--hours", HOURS, "-z", "UTC", "--outside-hours")
    cli.ok("route", "create", "b", "-s", "s0", "--policy", "s4", "--hours", HOURS, "-z", "UTC")
    cli.ok("service", "update", "s1", "--support-hours", HOURS, "-z", "UTC", "--holiday", f"{NOW - HOUR:%m-%d}")
    cli.ok("service", "update", "s2", "--wait-before-paging", "1h")
    cli.ok("service", "update", "s3", "--wait-before-paging", "10s")
    print(cli.ok("route", "list"))
    cli.ok("export", c.home + "/export")
    check("Nothing to change" in cli.ok("apply", c.home + "/export"), "export and apply disagree")
    c.settle()

    step("one node pages alone")
    for node in c.nodes[1:]:
        node.process.kill()
    for number in range(4):
        pager.fire(number, connection=pager.connect(c.nodes[0], 60))
    for user in "inside", "short-wait":
        check(wait_for("a page to " + user, lambda: pager.pages(user), 90)[0]["no_quorum"], "it had a quorum")

    step("the quorum returns, and agrees")
    for node in c.nodes[1:]:
        c.start_node(node)
    merged = wait_for("the merge", lambda: len(found := alerts()) == 4 and found, 90)
    check(merged["s0"]["policy"] == "s4" and merged["s1"]["urgency"] == "URGENCY_LOW", str(merged))
    check(merged["s2"]["hold"]["kind"] == "HOLD_KIND_WAIT", str(merged))
    check({page["to"] for page in pager.pages()} == {"inside", "short-wait"}, str(pager.pages()))
