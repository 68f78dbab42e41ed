#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The operators hear weeks ahead that a disk fills up, and retention can be set once it is full."""
import json
import os
import shutil
import time

from harness.lib import check, step, wait_for
from harness.local_server import BUILD, Server
from harness.restoring import FAST, cleared, problems, raised, run

DAY = 86400


def disk_alerts() -> list[dict]:
    alerts = json.loads(server.cli("alert", "list", "--json")).get("alerts", [])
    return [alert for alert in alerts if "disk" in alert["signal"]["key"] and alert["state"] != "ALERT_STATE_RESOLVED"]


def restart_after_a_week(days_left: int) -> None:
    """The disk has lost the same space on each day of that week."""
    server.stop()
    free, today = shutil.disk_usage(server.dir).free, int(time.time()) // DAY
    history.write_text("".join(f"day {today - ago} {free + ago * free // days_left}\n" for ago in range(7, 0, -1)))
    check(server.launch(*FAST, prefix=planted), server.log.read_text())


server = Server().start("--name", "fra-1", "--admin", "ada", *FAST)
history, short = server.dir / "data/disk-history", server.home / "short"
planted = ["env", f"LD_PRELOAD={BUILD}/tests/system/libplanted.so", f"WF_SHORT={short}",
           "ASAN_OPTIONS=verify_asan_link_order=0:" + os.environ.get("ASAN_OPTIONS", "")]
wait_for("the history", history.exists, 60)
check(not problems(server, "DISK_FILLING"), "a new server warns")

step("two weeks ahead, the operators get a low-urgency alert with a date and a next step")
restart_after_a_week(14)
raised(server, "DISK_FILLING", "backups will stop around 20")
alert, = wait_for("the alert", disk_alerts, 90, 1)
print(server.cli("alert", "show", alert["id"]))
check(alert["signal"].get("ticket") and "enlarge the disk" in alert["signal"]["details"], str(alert))

step("it resolves when the space lasts for a year")
restart_after_a_week(365)
cleared(server, "DISK_FILLING")
wait_for("the alert's end", lambda: not disk_alerts(), 90, 1)

step("on a full disk, other writes are refused, but retention is not")
short.touch()
raised(server, "DISK_FILLING", "has only 0 bytes of free disk space")
wait_for("a refusal",
         lambda: "DISK_LOW" in run(server, "watchfire", "incident", "declare", "x", "--timeout", "2s").stderr, 60)
server.cli("retention", "set", "90", "-y")
server.cli("retention", "archive", "30", "-y")
wait_for("one alert", lambda: [alert["signal"]["key"] for alert in disk_alerts()] == ["disks"], 90, 1)
print("ok")
