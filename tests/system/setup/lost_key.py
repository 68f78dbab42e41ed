#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A server that joins gets the whole keyring, and a cluster that has lost its key recovers by a rotation."""
import json
import subprocess

from harness.lib import check, step, wait_for
from harness.local_server import BUILD, Server
from harness.regions import join


def set_secret(server):
    return subprocess.run([BUILD / "watchfire", "--timeout", "3", "provider", "secret", "push"], input="hunter2",
                          env=server.env, capture_output=True, text=True, timeout=60)


def unreadable(shown):
    return [secret["name"] for secret in json.loads(shown)["secrets"] if secret.get("unreadable")]


first = Server().start()
first.cli("provider", "create", "push", "ntfy", "--url", "http://127.0.0.1:%d" % first.http_port)
check(set_secret(first).returncode == 0, "the secret was refused")
check(not unreadable(first.cli("cluster", "rotate-key", "--json")), "the secret was not re-encrypted")

step("a server that has lost the current key says so, and stores no secret with an old key")
first.stop()
for path in first.dir / "keyring", first.dir / "data/keyring":
    path.unlink()
first.start()
wait_for("the warning", lambda: "lacks the current encryption key" in " ".join(first.cli("cluster", "status").split()),
         60, 0.5)
check(set_secret(first).returncode != 0, "the secret was stored")

step("a rotation names the secret that was lost")
check(unreadable(first.cli("cluster", "rotate-key", "--json")) == ["push"], "the lost secret is not listed")
check(set_secret(first).returncode == 0, "the secret was refused")
check(not unreadable(first.cli("cluster", "key-status", "--json")), "the new secret is listed")

step("a CA rotation replaces the CA key, which was lost too")
first.cli("ca", "add")
first.cli("ca", "drop", "-y")

step("a server that joins gets all keys")
second = join(first, "iad-1")
check((second.dir / "pager.key").read_text() == (first.dir / "keyring").read_text(), "the keys differ")
second.stop()
first.stop()
print("ok")
