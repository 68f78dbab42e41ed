#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The last server gets a flood and almost no CPU time. It does not take itself for hung."""
import concurrent.futures
import http.client
import json
import os
import pathlib
import subprocess
import sys
import time
from typing import Any

from harness.lib import check, step, wait_for
from harness.pager_cluster import Pager

SENDERS, BATCH = 30, 100
STARVED_S = 35  # the guard aborts a loop that hangs for 25 seconds


def send(node: Any, sender: int) -> int:
    alerts = [dict(status="firing", labels=dict(alertname=f"{sender}-{i}")) for i in range(BATCH)]
    connection = http.client.HTTPSConnection(node.admin, context=c.tls, timeout=300)
    connection.request("POST", "/hooks/alertmanager", json.dumps(dict(alerts=alerts)),
                       {"Authorization": f"Bearer {sender:032}"})
    return connection.getresponse().status


def starve(pid: int) -> subprocess.Popen[bytes]:
    """The thread of degraded mode shares a core with a busy program, and gets under 2% of it."""
    thread = next(int(task.name) for task in pathlib.Path(f"/proc/{pid}/task").iterdir()
                  if (task / "comm").read_text() == "wf-lifeboat\n")
    hog = subprocess.Popen([sys.executable, "-c",
                            f"import time\nend = time.time() + {STARVED_S}\nwhile time.time() < end: pass"])
    for task in thread, hog.pid:
        os.sched_setaffinity(task, {min(os.sched_getaffinity(0))})
    os.sched_setscheduler(thread, os.SCHED_IDLE, os.sched_param(0))
    return hog


with Pager("  last_gasp_seconds: 6\n") as c:
    c.start()
    last = c.nodes[0]
    c.provider("ntfy", "ntfy")
    c.person("ada", ntfy="ada")
    c.call("PolicyService/CreatePolicy", policy=dict(name="ops", steps=[dict(users=["ada"], wait="3600s")]))
    for number in range(SENDERS):
        c.call("ServiceService/CreateService", service=dict(name=f"s{number}", policy="ops"))
        c.call("ServiceService/CreateRoutingKey", service=f"s{number}", secret=f"{number:032}")
    c.rest()
    for other in c.others(last):
        other.process.kill()
    wait_for("degraded mode", lambda: c.metric(last, "watchfire_last_gasp"), 60)

    step("the server outlives a flood without CPU time")
    with concurrent.futures.ThreadPoolExecutor(SENDERS) as pool, starve(last.process.pid) as busy:
        statuses = pool.map(lambda sender: send(last, sender), range(SENDERS))
        while busy.poll() is None:
            check(last.process.alive(), "the server has aborted")
            time.sleep(0.2)

    step("it accepts all alerts, and pages")
    check(set(statuses) <= {200, 503}, "alerts were refused")  # 503 if the disk's thread was late
    wait_for("all alerts", lambda: c.metric(last, "watchfire_spool_items") >= SENDERS * BATCH, 120)
    c.take("ada")
