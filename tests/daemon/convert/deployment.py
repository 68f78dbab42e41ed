# SPDX-License-Identifier: Apache-2.0
"""Three nodes in a folder of `watchfire init`, run by the binaries of either release.

The binaries' clocks are set to a fixed day in the past, so the fixture's certificates, tokens and offers never expire.
"""
import contextlib
import http.client
import json
import os
import pathlib
import re
import ssl
import subprocess
import sys
import time

HERE = pathlib.Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parents[1]))
from harness import lib  # noqa: E402

FIXTURE = HERE / "ed3c0644.tar.xz"
WRITTEN_AT = 1704103200  # 2024-01-01 10:00 UTC
NODES = ("fra", "iad", "syd")
NO_CHECK_TIME = 0x200000  # X509_V_FLAG_NO_CHECK_TIME


class Deployment:
    def __init__(self, build, now):
        """Works in the current directory."""
        self.build, self.processes = build, {}
        self.set_clock(now)

    def set_clock(self, now):
        self.prefix = [*lib.clock_ahead(now - int(time.time())), "NO_FAKE_STAT=1",
                       "ASAN_OPTIONS=verify_asan_link_order=0:" + os.environ.get("ASAN_OPTIONS", "")]

    def run(self, program, *args, code=0):
        done = subprocess.run([*self.prefix, f"{self.build}/{program}", *args], capture_output=True, text=True,
                              timeout=120, stdin=subprocess.DEVNULL)
        output = done.stdout + done.stderr
        lib.check(done.returncode == code, f"{program} {args} exited with {done.returncode}: {output}")
        return output

    def cli(self, *args):
        return self.run("watchfire", "--config", "acme/users/root/config.yaml", *args)

    @staticmethod
    def config(node):
        return f"acme/nodes/{node}/watchfired.yaml"

    def address(self, node):
        return re.search(r'advertise: "(.*)"', pathlib.Path(self.config(node)).read_text())[1]

    def start(self, *flags):
        for node in NODES:
            self.processes[node] = lib.procs.Process(
                [*self.prefix, f"{self.build}/watchfired", "--config", self.config(node), *flags], node + ".log")
        for node in NODES:
            lib.wait_for(node + " to serve reads", lambda: self.serves(node), 120)

    def serves(self, node):
        lib.check(self.processes[node].alive(), self.processes[node].tail())
        with contextlib.suppress(OSError):
            return self.request("IncidentService/ListIncidents", {}, node)[0] == 200

    def request(self, method, body, node="fra", token=None):
        """Calls the JSON API as root, or with the token. Returns the HTTP status and the answer."""
        tls = ssl.create_default_context(cafile="acme/ca/ca.pem")
        tls.verify_flags |= NO_CHECK_TIME
        headers = {"Content-Type": "application/json"}
        if token:
            headers["Authorization"] = "Bearer " + token
        else:
            tls.load_cert_chain("acme/users/root/user.pem", "acme/users/root/user.key")
        with contextlib.closing(http.client.HTTPSConnection(self.address(node), context=tls, timeout=60)) as link:
            link.request("POST", "/watchfire.v1." + method, json.dumps(body), headers)
            answer = link.getresponse()
            return answer.status, json.load(answer)

    def call(self, method, node="fra", token=None, **body):
        def attempt():
            result = self.request(method, body, node, token)
            return result[0] != 503 and result  # 503: an election is under way
        status, answer = lib.wait_for("a leader", attempt, 120)
        lib.check(status == 200, f"{method} {body}: {answer}")
        return answer
