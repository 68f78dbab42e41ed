#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A server that connects to the others but cannot be reached, after a mistyped invitation or behind a firewall."""
import json
import subprocess

from harness.lib import check, procs, step, wait_for
from harness.local_server import BUILD, Server
from harness.regions import join, roles, status


def one_way():
    return {w["node"]: w["description"] for w in status(fra).get("warningDetails", []) if w["code"] == "NODE_ONE_WAY"}


def run(*args):
    return subprocess.run([BUILD / "watchfire", *args], env=fra.env, capture_output=True, text=True, timeout=60)


fra = Server().start("--name", "fra-1", "--region", "fra")
iad = join(fra, "iad-1")

step("the status and the doctor name a mistyped address")
syd = Server()
typo, unforwarded = ("127.0.0.1:%d" % port for port in procs.free_ports(2))
token = fra.cli("cluster", "invite", "syd-1@syd=" + typo, "-q")
syd.process = procs.Process([BUILD / "watchfired", "serve", "--join", token], syd.log, syd.env)
check(typo in wait_for("the warning", one_way, 60, 0.3)["syd-1"], str(one_way()))
check("NODE_ONE_WAY" in [f["code"] for f in json.loads(run("doctor", "--json").stdout)["findings"]], "doctor omits it")

step("the server suspects no stolen key when the membership changes meanwhile")
gru = join(fra, "gru-1")
wait_for("three voters", lambda: list(roles(fra).values()).count("VOTER") == 3, 60, 0.3)
wait_for("the spare to hear of it", lambda: syd.printed("link to peer up.*gru-1"), 60)
check(not syd.printed("may have its key"), syd.log.read_text())

step("a new invitation with the right address works")
syd.stop()
fra.cli("cluster", "remove", "syd-1", "-y")
syd = join(fra, "syd-2")
check(not one_way(), str(one_way()))

step("a standby whose port no longer lets anybody in is asymmetric, and not gone for good")
syd.stop()
syd.process = procs.Process([BUILD / "watchfired", "serve", "--listen", unforwarded], syd.log, syd.env)
check(syd.address in wait_for("the warning", one_way, 60, 0.3)["syd-2"], str(one_way()))
wait_for("the verdict", lambda: "syd-2 is asymmetric" in fra.cli("log", "show"), 60, 0.3)
check("gone for good" not in run("cluster", "status").stderr, run("cluster", "status").stderr)
