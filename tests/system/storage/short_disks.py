#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The owners are woken when too few voters have room on their disks, and the alert ends with its cause."""
from harness.lib import PlantedCluster, flag, step, wait_for
from harness.pages import Pager


def open_keys():
    return {alert["signal"]["key"] for alert in pager.all("AlertService/ListAlerts", "alerts")
            if alert["state"] != "ALERT_STATE_RESOLVED" and alert["signal"]["key"].startswith("disk")}


with PlantedCluster() as c:
    c.start()
    pager = Pager(c)
    pager.person("ada")
    pager.call("AccessService/GrantRole", name="ada", kind="ACTOR_KIND_USER", role="ROLE_ADMIN")
    fra, iad, syd = c.nodes

    step("two of three are short of disk")
    for node in fra, iad:
        flag(node, "short").touch()
    wait_for("ada's page", lambda: any("refuses writes" in page["title"] for page in pager.pages("ada")), 90)
    wait_for("one alert", lambda: open_keys() == {"disks"})

    step("one has room again")
    flag(iad, "short").unlink()
    wait_for("the other disk's own alert", lambda: open_keys() == {"disk/fra-1"}, 40)
