#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Senders that still use an old hostname, or trust only a dropped CA, are reported until they stop."""
import base64
import hmac
import json
import socket
import ssl
import subprocess

from harness.lib import check, step, wait_for
from harness.local_server import BUILD, Server
from harness.pebble import NAME, Pebble

NEW, TOKEN = "new.watchfire.test", "a" * 32


def run(*args: str, stdin: str = "") -> subprocess.CompletedProcess:
    return subprocess.run([BUILD / "watchfire", *args], env=server.env, input=stdin, capture_output=True, text=True,
                          timeout=60)


def finding(code: str) -> dict:
    return next((f for f in json.loads(run("doctor", "--json").stdout).get("findings", []) if f["code"] == code), {})


def send(secret: str) -> int:
    return pebble.ask("/hooks/json/" + secret, json.dumps(dict(summary="down", key="down"))).status


def handshake_fails(trust: ssl.SSLContext) -> bool:
    with socket.create_connection(("127.0.0.1", server.port), 20) as raw:
        try:
            trust.wrap_socket(raw, server_hostname="127.0.0.1").close()
        except ssl.SSLCertVerificationError:
            return True
    return False


def use_domain(name: str) -> None:
    pebble.resolve(name, ["127.0.0.1"])
    server.cli("settings", "set", "--domain", name, "--acme-directory", pebble.directory)
    wait_for("the certificate", lambda: pebble.ask("/healthz", name=name).status == 200, 90, 0.2)


server = Server()
pebble = Pebble(str(server.home), lifetime=86400)
server.start("--public-listen", f"127.0.0.1:{pebble.port}", "--acme-ca", pebble.ca, "--set", "checks.public=off",
             "--set", "public.acme_retry_seconds=2", "--set", "checks.interval_seconds=1")
server.cli("service", "create", "web")
key = server.cli("key", "create", "web", "-q")
use_domain(NAME)
use_domain(NEW)

step("unauthenticated clients are no finding")
for _ in range(5):
    check(send("0" * 32) // 100 == 4 and handshake_fails(pebble.trust), "a stranger was accepted")
    check(not finding("OLD_HOSTNAME_IN_USE") and not finding("OLD_CA_IN_USE"), "a stranger is reported")

step("a sender at the old hostname works, and is reported")
found = wait_for("the finding", lambda: send(key) // 100 == 2 and finding("OLD_HOSTNAME_IN_USE"), 60, 0.5)
check(NAME in found["problem"] and NEW in found["fix"] and found["severity"].endswith("WARNING"), str(found))

step("a hotline's calls work with a signature for the old hostname")
server.cli("provider", "create", "tw", "voice", "--url", f"http://127.0.0.1:{server.http_port}", "--account", "AC0",
           "--sender", "+15550100100")
check(run("provider", "secret", "tw", stdin=TOKEN).returncode == 0, "the secret was refused")
server.cli("hotline", "create", "support", "--service", "web", "--provider", "tw")
for host, status in (NAME, 200), ("other.watchfire.test", 403):
    signature = hmac.digest(TOKEN.encode(), f"https://{host}/twilio/hotline/supportCallSidCA1".encode(), "sha1")
    headers = {"Host": host, "X-Twilio-Signature": base64.b64encode(signature).decode()}
    check(pebble.ask("/twilio/hotline/support", "CallSid=CA1", **headers).status == status, host)

step("a sender trusts only the dropped CA")
old_ca = ssl.create_default_context(cadata=server.cli("ca", "show", "-q"))
check(not handshake_fails(old_ca), "the CA does not work")
server.cli("ca", "add", "-y")
wait_for("the drop", lambda: run("ca", "drop", "-y").returncode == 0, 90, 1)
found = wait_for("the finding", lambda: handshake_fails(old_ca) and finding("OLD_CA_IN_USE"), 60, 0.5)
check(found["severity"].endswith("WARNING"), str(found))

step("both findings end when the senders stop")
wait_for("their end", lambda: not finding("OLD_HOSTNAME_IN_USE") and not finding("OLD_CA_IN_USE"), 120, 1)

step("a script that removes the domain is warned, unless there is none")
for warned in True, False:
    removal = run("settings", "set", "--domain", "none", "--log-level", "debug" if warned else "warn")
    check(removal.returncode == 0 and (NEW + " stops working" in removal.stderr) == warned, removal.stderr)
server.stop()
