#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""What a thief has kept quiet with a certificate pages again when that one certificate is revoked."""
from harness.lib import Cli, Cluster, check, step, wait_for
from harness.pages import Pager

with Cluster() as c:
    c.start()
    pager, root, thief = Pager(c), Cli(c), Cli(c)
    pager.person("sam")
    pager.service(0, ("sam", 3600))
    cert, key = c.user("sam")
    thief.argv[-3:] = cert, "--key", key

    def alert(name):
        return pager.call("AlertService/GetAlert", alertId=name)["alert"]

    step("he snoozes, declares, and opens a decoy")
    true = [root.ok("alert", "trigger", "s0", "Down", "-q").strip() for _ in range(2)]
    thief.ok("alert", "snooze", true[0])
    thief.ok("alert", "declare", true[1])
    decoy = thief.ok("alert", "trigger", "s0", "Only a test", "-q").strip()
    check(all(alert(a)["state"].endswith("ACKNOWLEDGED") for a in true), "they are not quiet")

    step("his certificate is revoked by its file")
    root.ok("cluster", "revoke", cert, "-y")
    wait_for("them to page", lambda: all(alert(a)["state"].endswith("TRIGGERED") for a in true))
    wait_for("the doubt", lambda: alert(decoy).get("doubted"))
print("ok")
