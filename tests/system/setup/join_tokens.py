#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Join tokens that are refused, and a join that is killed at every step."""
import http.client
import itertools
import shutil
import signal
import ssl
import time

from harness.lib import check, step, wait_for
from harness.local_server import Server
from harness.regions import cli_fails, invite, roles


def refused(server, code, text, token, *flags):
    before = roles(first)
    server.refuses(code, text, "--join", token, *flags)
    check(not list(server.dir.iterdir()) and roles(first) == before, "a refused token has changed something")


def renewal_status(node):
    tls = ssl.create_default_context(cafile=first.dir / "ca.pem")
    tls.load_cert_chain(node.dir / "node.pem", node.dir / "node.key")
    connection = http.client.HTTPSConnection("127.0.0.1", first.port, context=tls, timeout=30)
    connection.request("POST", "/cluster/renewal/prepare", b"", {"Content-Type": "application/proto"})
    status = connection.getresponse().status
    connection.close()
    return status


step("a token of an earlier cluster at the same address")
first, new = Server().start(), Server()
foreign = invite(first, "iad-1", new)
first.stop()
shutil.rmtree(first.dir)
first.start("--name", "fra-1", "--ca-storage", "server", "--public-url", "https://page.example")
refused(new, 67, "another cluster", foreign)

step("expired, replaced and damaged tokens")
old = invite(first, "iad-1", new, "--ttl", "1s")
time.sleep(1.5)
refused(new, 67, "expired at", old)
token = invite(first, "iad-1", new)
refused(new, 67, "replaced", old)
refused(new, 78, "incomplete or damaged", token[:-8])
refused(new, 78, "not a join token", "hello")
refused(new, 78, "is for iad-1@iad", token, "--name", "syd-1")

step("invitations that could not work")
cli_fails(first, "choose a new name", "cluster", "invite", "fra-1@fra=" + new.address)
cli_fails(first, "address of fra-1", "cluster", "invite", "syd-1@syd=" + first.address)
cli_fails(first, "NAME@REGION", "cluster", "invite", "syd-1")
cli_fails(first, "ttl", "cluster", "invite", "syd-1@syd=" + new.address, "--ttl", "2d")
for host in "0.0.0.0", "0", "[::]", "[::ffff:0.0.0.0]", "*.x.test":
    cli_fails(first, "single host", "cluster", "invite", "syd-1@syd=%s:%d" % (host, new.port))

step("a CA key that all users can read or write is not used")
for mode in 0o604, 0o602:
    (first.dir / "ca/ca.key").chmod(mode)
    cli_fails(first, "chmod o-rw", "cluster", "invite", "syd-1@syd=" + new.address)
(first.dir / "ca/ca.key").chmod(0o600)

step("a join that is killed after each write can be repeated, but only from its own directory")
killed_after_use = 0
for n in itertools.count(1):
    if new.launch("--join", token, prefix=["strace", "-D", "-o", "/dev/null", "-e", "trace=fsync",
                                           "-e", "inject=fsync:signal=KILL:when=%d" % n]):
        break
    check(new.process.child.returncode == -signal.SIGKILL, new.log.read_text())
    if (new.dir / "node.pem").exists() and not (new.dir / "watchfired.yaml").exists():
        killed_after_use += 1
        Server().refuses(67, "already used", "--join", token)
check(killed_after_use > 0, "no kill came between the use of the token and the configuration")
check(roles(first) == {"fra-1": "VOTER", "iad-1": "STANDBY"}, str(roles(first)))
check("page.example" not in (new.dir / "watchfired.yaml").read_text(), "the cluster's public URL became a local value")
check("last_gasp" not in (new.dir / "watchfired.yaml").read_text(), "a default delay became explicit")
new.process.kill()

step("a node's directory takes no other token")
new.refuses(75, "another cluster", "--join", foreign)

step("a wiped disk cannot rejoin with the old token")
shutil.rmtree(new.dir / "data")
new.refuses(66, "log.db is missing", "--join", token)
old_disk = Server()
shutil.copytree(new.dir, old_disk.dir)
shutil.rmtree(new.dir)
refused(new, 67, "already used.*lost its disk", token)

step("a removed node cannot start a renewal")
check(renewal_status(old_disk) == 200, "a member was refused")
first.cli("cluster", "remove", "iad-1", "-y")
wait_for("the refusal", lambda: renewal_status(old_disk) == 403, 30)
first.stop()
