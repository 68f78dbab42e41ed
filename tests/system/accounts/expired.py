#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A lone node whose clock is behind takes no answer from an expired certificate. An alert outlasts its certificate."""
import time

from harness.lib import Cluster, answer_to, clock_ahead, step, wait_for, watchfire
from harness.pages import Pager

LIFE_S = 8


def short_lived():
    return c.authority.issue("ada", "spiffe://%s/user/ada" % watchfire.NAME, 1, clock=clock_ahead(LIFE_S - 86400))


with Cluster() as c:
    c.start()
    pager = Pager(c)
    pager.person("ada")
    pager.service(0, ("ada", 3600))
    pager.fire(0)
    c.settle()
    for node in c.nodes:
        node.stop()
    cert = short_lived()
    time.sleep(LIFE_S)

    step("its spool refuses the answer")
    node = c.nodes[0]
    c.start_node(node, clock_ahead(-120))
    wait_for("its refusal", lambda: "has expired" in answer_to(
        c, node, cert, "AlertService/AcknowledgeAlert", alertId="ALT-1"), 60)

    step("an alert that it has taken outlasts its certificate, and a restart")
    node.stop()
    c.start_node(node)
    wait_for("its answer", lambda: "ALT-" in answer_to(
        c, node, short_lived(),
        "AlertService/TriggerAlert", service="s0", signal=dict(key="new", summary="Burning")), 60, pause=1)
    node.stop()
    time.sleep(LIFE_S)
    for node in c.nodes:
        c.start_node(node)
    c.wait()
    wait_for("the alert", lambda: "Burning" in [a["signal"]["summary"] for a in pager.all("AlertService/ListAlerts", "alerts")], 60)
print("ok")
