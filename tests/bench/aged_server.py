# SPDX-License-Identifier: Apache-2.0
"""One server with a company and its history, in a folder that later runs reuse."""
import contextlib
import ctypes
import json
import pickle
import re
import secrets
import shutil
import ssl
import subprocess
import sys
import time

import company
from harness import certs, pages, procs, watchfire
from harness.lib import clock_ahead, wait_for
from harness.scim_clients import Entra

PEOPLE, SERVICES_PER_TEAM, ALERTS_A_DAY, INCIDENTS_A_YEAR = 120, 3, 300, 200  # of a usual company
CHAT_USER, CHAT_TOKEN = "user-7", "command-token"
USAGE_ERROR = 2


class Unsupported(Exception):
    """The programs under test lack a screen, a command or a route."""


class OldAuthority(certs.Authority):
    def __init__(self, folder, clock):
        self.clock = clock
        super().__init__(folder, "spiffe://" + watchfire.NAME, days=3650)

    def _openssl(self, *args, clock=()):
        super()._openssl(*args, clock=self.clock)


class OldCluster(watchfire.Cluster):
    """Its certificates date from the time of `clock`, which is a prefix for commands."""

    def __init__(self, folder, clock):
        self.clock, self.receiver_port = clock, procs.free_ports(1)[0]
        super().__init__(folder, 1)
        key = folder / "pager.key"
        key.touch(0o600)
        key.write_text(secrets.token_hex(32))
        with open(self.nodes[0].config, "a") as config:
            config.write(f"pager: {{key_file: {key}}}\n")

    def make_authority(self):
        return OldAuthority(self.folder, self.clock)


class Receiver(pages.Receiver):
    """Also stands for Mattermost: its health check, and its incoming webhook."""

    def respond(self, body):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(body)

    def do_GET(self):
        self.respond(b'{"id": "bot"}')

    def do_POST(self):
        if self.path != "/hooks/people":
            return super().do_POST()
        self.server.arrived.append(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
        self.respond(b"ok")


class Pager(pages.Pager):
    """Listens on the same port in each run, because the providers are kept."""

    def __init__(self, cluster):
        self.cluster, self.url = cluster, f"http://127.0.0.1:{cluster.receiver_port}"
        pages.Phones.__init__(self, "127.0.0.1")
        self.RequestHandlerClass = Receiver
        self.tls = ssl.create_default_context(cafile=cluster.ca)
        self.tls.load_cert_chain(*cluster.admin)

    def server_bind(self):
        self.server_address = ("127.0.0.1", self.cluster.receiver_port)
        super().server_bind()


class Server:
    def __init__(self, build, folder, scale, days):
        self.build, self.folder, self.scale, self.clock = build, folder, scale, []
        self.people = PEOPLE * scale
        kept = folder / "cluster.pickle"
        if not kept.exists():
            shutil.rmtree(folder, ignore_errors=True)
            folder.mkdir(parents=True)
        self.cluster = pickle.loads(kept.read_bytes()) if kept.exists() else OldCluster(
            folder, clock_ahead(-days * 86400))
        founding = pickle.dumps(self.cluster)
        self.node, self.pager = self.cluster.nodes[0], Pager(self.cluster)
        self.cluster.program = build / "watchfired"
        if not kept.exists():
            self.found()
        kept.unlink(missing_ok=True)  # an interrupted history cannot be continued
        self.size = subprocess.check_output(
            [watchfire.binary("bench_history", "tests"), self.node.data + "/state", "root", str(ALERTS_A_DAY * scale),
             str(INCIDENTS_A_YEAR * scale)], text=True).strip()
        kept.write_bytes(founding)
        self.start()

    def start(self):
        self.cluster.start_node(self.node, self.clock)
        self.cluster.wait(300)
        self.cpu_clock = ctypes.c_int()
        ctypes.CDLL(None).clock_getcpuclockid(self.node.process.pid, ctypes.byref(self.cpu_clock))

    def stop(self):
        if self.node.stop(120) != 0:
            sys.exit("the server has failed:\n" + self.node.process.tail())

    def close(self):
        self.stop()
        self.pager.shutdown()
        self.pager.server_close()

    def cpu_ms(self):
        return time.clock_gettime(self.cpu_clock.value) * 1000

    def cli(self, *words):
        done = company.run_cli(self.cluster, [*self.clock, self.build / "watchfire", "--timeout", "120"], *words)
        if done.returncode == USAGE_ERROR:
            raise Unsupported(done.stderr)
        if done.returncode not in (0, 8):  # 8: a check has findings
            sys.exit(f"watchfire {' '.join(map(str, words))}: {done.stderr}")
        return done.stdout

    def apply(self, **resources):
        file = self.folder / "change.yaml"
        file.write_text(json.dumps(resources))
        return self.cli("apply", file, "-y")

    def scim(self):
        return Entra(self.cluster, json.loads(self.cli("scim", "token", "--yes", "--json"))["secret"])

    def found(self):
        """Creates the company with the server's clock at the start of the history."""
        self.clock = self.cluster.clock
        self.start()
        self.cli("settings", "set", "--public-url", "https://" + self.node.address)
        self.pager.call("ProviderService/CreateProvider",
                        provider=dict(name="hook", channel="CHANNEL_WEBHOOK", url=self.pager.url))
        resources = company.configuration(self.people, self.pager.url + "/", SERVICES_PER_TEAM)
        for monitor in resources["probes"] + resources["heartbeats"]:
            monitor["paused"] = True
        # With these times, 19 of 20 alerts page one person once.
        for policy in resources["policies"]:
            policy["steps"] = [dict(step, wait="12m") for step in policy["steps"]]
        for service in resources["services"]:
            service["ack_timeout"] = "2h"
        company.apply(self.pager, resources, [*self.clock, self.build / "watchfire"])
        self.connect_chat()
        with contextlib.suppress(Unsupported):
            self.provision(resources["teams"])
        self.stop()
        self.clock = []

    def connect_chat(self):
        self.cli("provider", "create", "bot", "mattermost", "--url", self.pager.url)
        self.cli("provider", "create", "people", "mattermost")
        self.pager.call("ProviderService/SetProviderSecret", name="bot", secret="bot-token " + CHAT_TOKEN)
        self.pager.call("ProviderService/SetProviderSecret", name="people", secret=self.pager.url + "/hooks/people")
        self.pager.arrived.clear()
        contact = self.pager.call("ContactService/CreateContact", contact=dict(
            user=CHAT_USER, channel="CHANNEL_MATTERMOST", address="@" + CHAT_USER))["contact"]
        wait_for("the code", lambda: self.pager.arrived, 60)
        self.pager.call("ContactService/VerifyContact", contactId=contact["id"],
                        code=re.search(r"\b\d{6}\b", self.pager.arrived[0]["text"])[0])

    def provision(self, teams):
        """Links everybody to a SCIM user, and gives each team a group."""
        scim = self.scim()
        for team in teams:
            for user in team["members"]:
                self.pager.call("AccountService/SetLoginEmail", user=user, email=user + "@example.com")
            scim.add(scim.push_group(team["name"]),
                     *[scim.assign(user + "@example.com", user.replace("user-", "Engineer "))
                       for user in team["members"]])
