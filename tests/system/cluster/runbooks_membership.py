#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Runs every command of docs/operate/membership.md."""
import shutil

from harness.lib import check, procs, step, wait_for
from harness.regions import join, roles, status, wait_for_voters
from harness.runbook import Machine, Runbook

page = Runbook("operate/membership.md")
fra = Machine().start("--name", "fra-1", "--region", "fra")
iad, syd = join(fra, "iad-1", Machine()), join(fra, "syd-1", Machine())
wait_for_voters(fra, "fra-1", "iad-1", "syd-1")
page.values.update({"iad-1.example.org:7411": iad.address, "syd-1.example.org:7411": syd.address})
invite, *start_with_token = page.section("Add a server")


def add(machine, invite_command):
    page.values["TOKEN"] = page.run(fra, invite_command)
    for command in start_with_token:
        page.run(machine, command)


def member(name):
    return next(m for m in status(fra)["members"] if m["name"] == name)


step("update addresses")
from_laptop, from_server = page.section("Update addresses")
check("fra-1" in page.run(fra, from_server), "no status")
laptop = Machine()
shutil.copytree(fra.dir / "admin", laptop.home / ".config/watchfire")
check("fra-1" in page.run(laptop, from_laptop), "no status")

step("replace a server on the same machine")
syd.process.kill()
shutil.rmtree(syd.dir)
wait_for("the verdict", lambda: "syd is lost" in fra.cli("log", "show"), 90, 0.5)
page.run(fra, "watchfire cluster status")
add(syd, "invite syd-2")
wait_for("syd-2 to vote", lambda: roles(fra)["syd-2"] == "VOTER", 120, 0.5)
page.run(fra, "remove syd-1")
wait_for_voters(fra, "fra-1", "iad-1", "syd-2")

step("replace a server that still runs")
successor = Machine()
page.values.update({"syd-1.example.org:7411": successor.address, "syd-2": "syd-3", "syd-1": "syd-2"})
add(successor, "invite syd-2")
page.run(fra, "promote syd-2")
leader = status(fra)["leader"]
page.run(fra, "cluster transfer")
wait_for("another leader", lambda: status(fra).get("leader") not in (None, leader), 30)
page.run(fra, "remove syd-1")
wait_for_voters(fra, "fra-1", "iad-1", "syd-3")

step("move a server")
iad.stop()
moved = "127.0.0.1:%d" % procs.free_ports(1)[0]
iad.env.update(WATCHFIRED_LISTEN=moved, WATCHFIRED_ADVERTISE=moved)
page.values["iad-1.example.net:7411"] = moved
page.run(fra, "set-address")
iad.start()
wait_for("iad-1 at its new address", lambda: (m := member("iad-1")).get("connected") and m["address"] == moved, 60)

step("add a server, and remove another")
gru = Machine()
page.values["gru-1.example.org:7411"] = gru.address
add(gru, invite)
wait_for("a standby", lambda: roles(fra)["gru-1"] == "STANDBY", 60)
for command in page.section("Remove a server"):
    page.run(fra, command)
page.run(iad, "disable --now")
wait_for_voters(fra, "fra-1", "gru-1", "syd-3")

step("shrink")
page.run(fra, "shrink", typed="y\n")
check(roles(fra) == {"fra-1": "VOTER"}, roles(fra))
page.finish()
