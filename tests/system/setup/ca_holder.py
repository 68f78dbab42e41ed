#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A CA key that is on one server: a long outage, and the loss of the key."""
import json
import shutil

from harness.lib import check, clock_ahead, step, wait_for
from harness.local_server import Server
from harness.regions import cli_fails, join, status

LATER = clock_ahead(400 * 86400)


def ca():
    return json.loads(fra.cli("ca", "show", "--json"))


def warnings():
    return [w["code"] for w in status(fra).get("warningDetails", [])]


fra = Server().start("--name", "fra-1", "--region", "fra", "--ca-storage", "server")
iad = join(fra, "iad-1")
wait_for("the reports", lambda: all(m.get("serial") for m in ca()["members"]), 60, 0.3)
check("The CA key is on fra-1" in fra.cli("cluster", "status"), "the holder is not shown")
cli_fails(fra, "no other member holds the CA key", "cluster", "remove", "fra-1")
cli_fails(fra, "ca share", "ca", "add")

step("a member whose certificate has expired comes back through the holder")
iad.stop()
fra.stop()
check(fra.launch(prefix=LATER) and iad.launch(prefix=LATER), iad.log.read_text())
wait_for("the renewal", lambda: fra.printed("certificate renewed.*iad-1"), 60)
iad.stop()
fra.stop()

step("without the key there is a warning, unless the key is offline by choice")
shutil.move(fra.dir / "ca", fra.home / "ca")
fra.start()
iad.start()
wait_for("the warning", lambda: "NO_CA_HOLDER" in warnings(), 60, 0.3)

step("a rotation replaces a lost key")
fra.cli("ca", "add")
fra.cli("ca", "drop", "-y")
check(all(m["issuer"] == 2 for m in ca()["members"]) and "NO_CA_HOLDER" not in warnings(), str(ca()))

step("the key can be taken offline, and shared again")
fra.cli("ca", "keep", "offline")
check(not ca().get("shared"), "the key is still replicated")
fra.cli("ca", "share")
check(ca()["shared"], "the key is not replicated")
iad.stop()
fra.stop()
