#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A healthy cluster sends no message through a rolling reboot, and rotations of its CA and its encryption key."""
import time

from harness.lib import check, step, wait_for
from harness.named_cluster import NamedCluster

REBOOT_SECONDS = 50


def check_quiet():
    check(not c.messages, str([message["text"] for message in c.messages]))
    check(len(c.alerts()) == alerts_of_setup, str(c.alerts()))


c = NamedCluster(interval=10)
# The public hostname leads to servers that have not joined yet, so a slow setup opens a low-urgency alert.
alerts_of_setup = len(c.alerts())
c.messages.clear()
c.lead(c.servers[0])
for server in c.servers:
    step(server.name + " reboots")
    check(server.process.stop(60) == 0, server.process.tail())
    time.sleep(REBOOT_SECONDS)
    server.start()
    check_quiet()

step("the encryption key is rotated")
c.cli("cluster", "rotate-key")
step("the CA is rotated")
c.attempt("ca", "add")  # it may stop waiting before the rotation is ready
wait_for("the new CA", lambda: "CA_ROTATION_READY" in c.cli("ca", "show", "--json"), 120, 1)
c.wait_for_rounds(4)
c.cli("ca", "drop", "-y")
c.wait_for_rounds(4)
c.wait_until_healthy()
check_quiet()
