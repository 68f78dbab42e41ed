#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Wrong clocks and long outages, in a cluster that replicates its CA key."""
import subprocess
import time

from harness.lib import check, clock_ahead, procs, step, wait_for
from harness.local_server import BUILD, Server
from harness.regions import join, wait_for_voters

DAY = 86400


def is_valid(server, days_later=0):
    return subprocess.run(["openssl", "verify", "-attime", "%d" % (time.time() + days_later * DAY), "-CAfile",
                           server.dir / "ca.pem", server.dir / "node.pem"], capture_output=True).returncode == 0


def spawn(server, days_later):
    server.log.write_text("")
    command = [*clock_ahead(days_later * DAY), BUILD / "watchfired", "serve"]
    server.process = procs.Process(command, server.log, server.env)


step("a certificate from a first start with a clock that was ahead is repaired")
fra = Server()
check(fra.launch("--name", "fra-1", "--region", "fra", prefix=clock_ahead(30 * DAY)), fra.log.read_text())
fra.stop()
check(not is_valid(fra), "the certificate is not dated in the future")
fra.start()
wait_for("the repair", lambda: is_valid(fra) and fra.printed("renewed.*user.pem"), 60, 0.3)
fra.stop()

fra = Server().start("--name", "fra-1", "--region", "fra")
iad, syd = join(fra, "iad-1"), join(fra, "syd-1")
wait_for_voters(fra, "fra-1", "iad-1", "syd-1")
wait_for("the CA key", (syd.dir / "admin").exists, 60)

step("one clock that is 400 days ahead spoils no certificate")
iad.stop()
before = (iad.dir / "node.pem").read_text()
spawn(iad, 400)
wait_for("the start", lambda: iad.printed("listening"), 60)
iad.process.kill()
check(iad.printed("interim") and (iad.dir / "node.pem").read_text() == before, "the certificate was replaced")
iad.start()

step("after a key rotation and 13 months all servers return, except one that was revoked while it was off")
wait_for_voters(fra, "fra-1", "iad-1", "syd-1")
fra.cli("cluster", "rotate-key")
wait_for("the new key", lambda: all(s.printed("encryption key switched") for s in (fra, iad, syd)), 60)
syd.stop()
fra.cli("cluster", "revoke", "--node", "syd-1", "-y")
fra.stop()
iad.stop()
spawn(iad, 400)  # alone, and without ca/: only its keyring opens the CA key
wait_for("an interim certificate", lambda: iad.printed("using an interim"), 15)
for server in fra, syd:
    spawn(server, 400)
wait_for("the renewals", lambda: is_valid(fra, 700) and is_valid(iad, 700), 60, 0.3)
wait_for("the refusal", lambda: syd.printed("(?i)revoked") or fra.printed("syd-1 was revoked"), 15)
check(syd.printed("interim") and not is_valid(syd, 400) and not syd.printed("Watchfire is ready"), syd.log.read_text())
for server in fra, iad, syd:
    server.process.kill()
