#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The replicated CA is rotated while senders verify certificates, and after the first server is gone."""
import http.client
import json
import shutil
import ssl
import subprocess
import threading

from harness.lib import check, step, wait_for
from harness.local_server import BUILD, Server
from harness.regions import cli_fails, invite, join, wait_for_voters


def post(server, bundle, path, body=None):
    """Returns the HTTP status or the error, for a sender that trusts only the bundle."""
    connection = http.client.HTTPSConnection("127.0.0.1", server.port, timeout=30,
                                             context=ssl.create_default_context(cadata=bundle))
    try:
        connection.request("POST" if body else "GET", path, body, {"Content-Type": "application/json"})
        return connection.getresponse().status
    except OSError as error:
        return str(error)
    finally:
        connection.close()


def send():
    while not done.wait(0.2):
        answers.append(post(iad, trusted, "/v2/enqueue", event))


def ca(server):
    return json.loads(server.cli("ca", "show", "--json"))


fra = Server().start("--name", "fra-1", "--region", "fra")
iad = join(fra, "iad-1")
step("a joined server gets CLI access, and invites")
wait_for("admin/", (iad.dir / "admin").exists, 60)
syd = join(iad, "syd-1")
wait_for_voters(iad, "fra-1", "iad-1", "syd-1")
iad.cli("policy", "create", "me", "--step", "admin 5m")
iad.cli("service", "create", "shop", "--policy", "me")
event = json.dumps({"routing_key": iad.cli("key", "create", "shop", "-q"), "event_action": "trigger", "dedup_key": "k",
                    "payload": {"summary": "Shop is down", "source": "test", "severity": "critical"}})
laptop = Server()
shutil.copytree(iad.dir / "admin", laptop.home / ".config/watchfire")
old = trusted = iad.cli("ca", "show", "-q")
answers, done = [], threading.Event()
sender = threading.Thread(target=send, daemon=True)
sender.start()

step("after `ca add`, the old CA and the new CA each verify every server")
cli_fails(iad, "no old CA", "ca", "drop", "-y")
both = iad.cli("ca", "add", "-q")
new = ca(iad)["cas"][0]["certificate"]
for bundle in old, both, new:
    check([post(s, bundle, "/healthz") for s in (fra, iad, syd)] == [200] * 3, "a server was refused")
cli_fails(iad, "in progress", "ca", "add")
check("CA_ROTATION_UNFINISHED" in cli_fails(iad, "", "doctor", "--json"), "doctor does not know the rotation")
cli_fails(laptop, "lose your access", "ca", "drop", "-y")
late = Server()
token = invite(iad, "gru-1", late)

step("after `ca drop`, nothing of the old CA works, and no alert was refused")
trusted = both
check(iad.cli("ca", "drop", "-y", "-q") == new.strip(), "the old CA is still in the bundle")
wait_for("the end of the cross certificate", lambda: all(post(s, old, "/healthz") != 200 for s in (fra, iad, syd)), 60)
done.set()
sender.join()
check(set(answers) == {202}, str(answers))
cli_fails(laptop, "", "whoami", "--timeout", "3s")
late.refuses(67, "cancelled", "--join", token)
check(old in (syd.dir / "ca/retired.pem").read_text(), "the old CA is not kept for backups")
check(new == (fra.dir / "ca/ca.pem").read_text(), "tls.ca_dir has not followed")

step("a rotation waits for a member that is down, and resumes")
fra.stop()
cli_fails(iad, "not all members", "ca", "add")
cli_fails(iad, "waits for fra-1", "ca", "drop", "-y")
cli_fails(iad, "replace it", "ca", "drop", "-y")
advice = subprocess.run([BUILD / "watchfire", "ca", "show"], env=iad.env, capture_output=True, text=True).stderr
check("cluster status" in advice and "cluster remove" not in advice, "three voters refuse a removal: " + advice)
fra.start()
wait_for("the rotation", lambda: ca(iad)["rotation"] == "CA_ROTATION_READY", 60, 0.5)
for server in fra, iad, syd:
    server.stop()
