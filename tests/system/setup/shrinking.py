#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A lost server is replaced as `cluster status` advises, and the cluster then shrinks to one server and grows again."""
import re
import shutil
import subprocess

from harness.lib import check, step, wait_for
from harness.local_server import BUILD, Server
from harness.regions import cli_fails, join, roles, status, wait_for_voters

REMOVED = 79


def advice(admin):
    return subprocess.run([BUILD / "watchfire", "cluster", "status"], env=admin.env, capture_output=True, text=True,
                          timeout=60).stderr


fra = Server().start("--name", "fra-1", "--region", "fra")
laptop = Server()  # only its CLI is used
shutil.copytree(fra.dir / "admin", laptop.home / ".config/watchfire")

step("a healthy join logs no error")
iad, syd = join(fra, "iad-1"), join(fra, "syd-1")
wait_for_voters(fra, "fra-1", "iad-1", "syd-1")
check(not iad.printed(".*level=error.*") + syd.printed(".*level=error.*"), iad.log.read_text() + syd.log.read_text())

step("with the first server down, an old copy of admin/ says how to learn the others")
fra.stop()
cli_fails(laptop, "--endpoint HOST:PORT", "alert", "list", "--timeout", "2s")
laptop.cli("cluster", "status", "--endpoint", iad.address)
wait_for("the new endpoints", lambda: laptop.cli("cluster", "status", "--endpoint", iad.address) and
         syd.address in (laptop.home / ".config/watchfire/config.yaml").read_text(), 60, 0.3)
laptop.cli("alert", "list")
fra.start()

step("the advice for a lost server is to invite another, and then to remove the lost one")
syd.process.kill()
invite = wait_for("the advice", lambda: re.search("cluster invite NEW@syd=" + syd.address + ".*", advice(fra), re.S),
                  60, 0.3)
check("cluster remove syd-1" in invite[0] and "DIR" not in advice(fra), advice(fra))
new = join(fra, "syd-2")
wait_for_voters(fra, "fra-1", "iad-1", "syd-2")
check(re.search(r"for good:\s+watchfire cluster remove syd-1\n", advice(fra)), advice(fra))

step("shrinking needs a confirmation, a voter that stays, and its own command")
standby = join(fra, "gru-1")
fra.cli("policy", "create", "kept", "--step", "admin 5m")
cli_fails(fra, "cluster shrink", "cluster", "remove", "syd-2", "-y")
cli_fails(fra, "nobody is paged", "cluster", "shrink", "fra-1")
cli_fails(fra, "no member is named", "cluster", "shrink", "nope-1", "-y")
cli_fails(fra, "is not a voter", "cluster", "shrink", "gru-1", "-y")
cli_fails(fra, "is not connected", "cluster", "shrink", "syd-1", "-y")
check(len(roles(fra)) == 5, str(roles(fra)))

step("a follower stays; the leader, a voter and two standbys go")
if status(fra)["leader"] == "fra-1":
    fra.cli("cluster", "transfer", "iad-1")
check("fra-1 is the only member" in fra.cli("cluster", "shrink", "fra-1", "-y"), "no confirmation")
for server in iad, new, standby:
    wait_for("a removed server to exit", lambda: not server.process.alive(), 60)
    check(server.process.child.returncode == REMOVED, server.log.read_text())
fra.cli("cluster", "shrink", "fra-1")
fra.stop()
fra.start()
check(roles(fra) == {"fra-1": "VOTER"} and "kept" in fra.cli("policy", "list"), str(roles(fra)))

step("it grows again, and shrinks although a voter is down")
iad, syd = join(fra, "iad-3"), join(fra, "syd-3")
wait_for_voters(fra, "fra-1", "iad-3", "syd-3")
syd.process.kill()
fra.cli("cluster", "shrink", "fra-1", "-y")
fra.cli("policy", "create", "alone", "--step", "admin 5m")
check(roles(fra) == {"fra-1": "VOTER"}, str(roles(fra)))
