#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A follower's disk hangs, and it goes on answering heartbeats. The owners hear of it. When another voter dies, the
leader commits nothing, and alerts page all the same."""
import json
import pathlib

from harness.lib import Cli, PlantedCluster, check, flag, step, wait_for
from harness.pages import Pager

with PlantedCluster() as c:
    for node in c.nodes:
        with pathlib.Path(node.config).open("a") as out:
            out.write("pager: {last_gasp_seconds: 6}\n")
    c.start()
    leader, hung, other = c.nodes
    pager, cli = Pager(c), Cli(c)
    for user in "ada", "owner":
        pager.person(user)
    pager.service(0, ("ada", 3600))
    pager.call("AccessService/GrantRole", name="owner", kind="ACTOR_KIND_USER", role="ROLE_ADMIN")
    c.lead(leader)
    c.settle()

    step("one disk hangs: the status and a page say so")
    flag(hung, "hung").touch()
    c.written(leader, "this does not reach its disk")
    wait_for("the owner's page",
             lambda: any(hung.name + " is stalled" in page["title"] for page in pager.pages("owner")), 120)
    said = "".join(cli("cluster", "status", "--node", leader.address)[1:])
    check(hung.name + " is stalled" in said, said)

    step("another voter dies: an alert at the leader is spooled, and pages")
    other.process.kill()
    line = pager.connect(leader, 60)
    line.request("POST", "/v2/enqueue", json.dumps(dict(
        routing_key="%032d" % 0, event_action="trigger", dedup_key="db", payload=dict(summary="db is down"))))
    answer = line.getresponse()
    check((answer.status, answer.getheader("watchfire-durability")) == (202, "node"), str(answer.status))
    wait_for("ada's page", lambda: pager.pages("ada"), 90)
    check(not c.ready(leader), "the leader says that it is ready")

    step("no disk answers: the command line does not call an alert taken")
    flag(leader, "hung").touch()
    code, _, said = cli("alert", "trigger", "s0", "db is down", "--dedup", "db", "--timeout", "20s")
    check(code == 3, "%d %s" % (code, said))
    flag(leader, "hung").unlink()

    step("the disk answers again: the alert is on the record once, and the owners' alert ends")
    flag(hung, "hung").unlink()
    c.start_node(other)

    def open_keys():
        return [alert["signal"]["key"] for alert in pager.all("AlertService/ListAlerts", "alerts")
                if alert["state"] != "ALERT_STATE_RESOLVED" and alert["signal"]["key"].startswith(("db", "still/"))]
    wait_for("the merge", lambda: open_keys() == ["db"], 90)
