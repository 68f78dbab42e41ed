# SPDX-License-Identifier: Apache-2.0
"""Grows a cluster with `watchfire cluster invite` and `watchfired serve --join`."""
import json
import subprocess

from harness.lib import check, wait_for
from harness.local_server import BUILD, Server


def invite(admin, name, server, *flags):
    return admin.cli("cluster", "invite", "%s@%s=%s" % (name, name[:3], server.address), "-q", *flags)


def join(admin, name, server=None, flags=()):
    server = server or Server()
    server.token = invite(admin, name, server)
    return server.start("--join", server.token, *flags)


def status(admin, *flags):
    return json.loads(admin.cli("cluster", "status", "--json", *flags))


def roles(admin):
    return {m["name"]: m["role"].split("_")[-1] for m in status(admin)["members"]}


def wait_for_voters(admin, *names):
    def done():
        now = status(admin)
        return int(now.get("membershipIndex", 0)) > 0 and \
            {m["name"] for m in now["members"] if m["role"].endswith("VOTER")} == set(names)
    wait_for("the voters %s" % (names,), done, 90, 0.3)


def cli_fails(admin, text, *args):
    done = subprocess.run([BUILD / "watchfire", *args], env=admin.env, capture_output=True, text=True, timeout=60)
    check(done.returncode > 0 and text in done.stderr, "%s: exit %d: %s" % (args, done.returncode, done.stderr))
    return done.stdout
