#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""`watchfire cluster renew`, and automatic renewal by the server that holds the CA."""
import json
import socket
import ssl
import subprocess
import time

from harness.lib import check, clock_ahead, step, wait_for
from harness.local_server import BUILD, Server
from harness.regions import cli_fails, join, status, wait_for_voters

DAY = 86400


def days_left(server):
    tls = ssl.create_default_context(cafile=fra.dir / "ca.pem")
    with tls.wrap_socket(socket.create_connection(("127.0.0.1", server.port), 30), server_hostname="127.0.0.1") as s:
        return round((ssl.cert_time_to_seconds(s.getpeercert()["notAfter"]) - time.time()) / DAY)


def wait_for_days(days, *servers):
    wait_for("certificates for %d days" % days, lambda: all(days_left(s) == days for s in servers), 90, 0.3)


def wait_for_links(n):
    wait_for("%d links" % n, lambda: sum(m.get("connected", 0) for m in status(fra)["members"]) == n, 60, 0.3)


fra = Server().start("--name", "fra-1", "--region", "fra", "--ca-storage", "server")
iad, syd = join(fra, "iad-1"), join(fra, "syd-1")
wait_for_voters(fra, "fra-1", "iad-1", "syd-1")

step("one command gives all running nodes new keys and certificates")
old_key, old_cert = (syd.dir / "node.key").read_text(), (syd.dir / "node.pem").read_text()
check(len(json.loads(fra.cli("cluster", "renew", "--days", "500", "--json"))["renewed"]) == 3, "not all were renewed")
wait_for_days(500, fra, iad, syd)
check((syd.dir / "node.key").read_text() != old_key, "the key is the same")

step("a missing or foreign CA changes nothing")
other = Server().start()
other.stop()
cli_fails(fra, "ca.key", "cluster", "renew", "--dir", iad.dir)
cli_fails(fra, "another CA", "cluster", "renew", "--dir", other.dir)
wait_for_days(500, fra, iad, syd)

step("a node that is down is reported, and the others are renewed")
syd.stop()
print(cli_fails(fra, "syd-1 was not renewed", "cluster", "renew", "--days", "400"))
wait_for_days(400, fra, iad)

step("a node completes an installation that stopped between key and certificate")
(syd.dir / "node.key.next").unlink()  # from the attempt with the foreign CA
(syd.dir / "node.pem").rename(syd.dir / "node.pem.next")
(syd.dir / "node.pem").write_text(old_cert)
syd.start()
wait_for_days(500, syd)

step("the first server renews certificates that expire soon, unless they are revoked")
wait_for_links(3)
(fra.home / "offline").mkdir()
(fra.dir / "ca").rename(fra.home / "offline/ca")
fra.cli("cluster", "renew", "--days", "60", "--dir", fra.home / "offline")
wait_for_days(60, fra, iad, syd)
revoked = (syd.dir / "node.pem").read_text()
fra.cli("cluster", "revoke", "--node", "syd-1", "-y")
fra.stop()
(fra.home / "offline/ca").rename(fra.dir / "ca")
fra.start()
wait_for_days(365, fra, iad)
cli_fails(fra, "syd-1 was not renewed", "cluster", "renew")
check((syd.dir / "node.pem").read_text() == revoked, "a revoked certificate was renewed")
fra.stop()
iad.stop()

step("the certificate follows a new advertised address")
moved = Server().start()
moved.stop()
address = "127.0.0.2:%d" % moved.port
moved.start("--listen", address, "--advertise", address)
config = moved.dir / "admin/config.yaml"
wait_for("the new certificate", lambda: moved.printed("certificate renewed"), 60)
config.write_text(config.read_text().replace(moved.address, address))
renew = [BUILD / "watchfire", "cluster", "renew"]
wait_for("a client at the new address", lambda: subprocess.run(renew, env=moved.env).returncode == 0, 30, 0.3)
check(status(moved)["members"][0]["address"] == address, "the member has not moved")
moved.stop()

step("a first server that was off for over a year starts, and renews the admin's certificate")
check(other.launch(prefix=clock_ahead(400 * DAY)), other.log.read_text())
wait_for("the admin's certificate", lambda: other.printed("certificate renewed.*user.pem"), 60)
verify = ["openssl", "verify", "-attime", "%d" % (time.time() + 700 * DAY), "-CAfile", other.dir / "ca.pem",
          other.dir / "admin/user.pem", other.dir / "node.pem"]
wait_for("the server's certificate", lambda: subprocess.run(verify).returncode == 0, 60, 0.5)
