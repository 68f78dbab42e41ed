# SPDX-License-Identifier: Apache-2.0
"""A healthy installation for one breakage: `watchfired serve`, DNS, providers, a heartbeat monitor and an operator.

It needs network and mount namespaces of its own. The operator is ada, and the responder of the service db is bob.
"""
import contextlib
import http.client
import http.server
import json
import os
import pathlib
import re
import shlex
import socket
import ssl
import struct
import subprocess
import threading
import time
from collections.abc import Callable

from harness.lib import check, procs, wait_for
from harness import sip
from harness.providers import World
from harness.local_server import BUILD, Server
from harness.pebble import NAME, Pebble
from harness.regions import invite, wait_for_voters
from harness.s3_server import S3, SECRET as S3_SECRET

SERVER_NAMES = "fra-1", "iad-1", "syd-1"
OUTSIDE = "outside.watchfire.test"  # the hostname of the mocks
RESTARTED_BY_SYSTEMD = 68, 69, 70, 71, 73


def run(*argv: object) -> None:
    subprocess.run([str(word) for word in argv], check=True)


@contextlib.contextmanager
def firewall(rule: str):
    run("nft", "table inet breakage { chain input { type filter hook input priority 0; %s; }; }" % rule)
    yield
    run("nft", "delete table inet breakage")


class Resolver(sip.NameServer):
    """`zone` has the addresses of each name. Other names do not exist."""

    def __init__(self, home: str) -> None:
        self.zone = {OUTSIDE: ["127.0.0.1"]}
        super().__init__(home, "127.0.0.53", [])

    def serve(self) -> None:
        while True:
            query, peer = self.socket.recvfrom(512)
            end = query.index(0, 12) + 5
            name = re.sub(rb"[\x01-\x1f]", b".", query[13:end - 5]).decode().lower()
            addresses = self.zone.get(name, []) if query[end - 4:end - 2] == b"\0\1" else []
            head = query[:2] + struct.pack(">5H", 0x8180 if name in self.zone else 0x8183, 1, len(addresses), 0, 0)
            records = [struct.pack(">3HIH", 0xc00c, 1, 1, 1, 4) + socket.inet_aton(a) for a in addresses]
            if not self.down:
                self.socket.sendto(head + query[12:end] + b"".join(records), peer)


class HeartbeatHandler(http.server.BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.server.last = time.monotonic()
        self.send_response(self.server.status)
        self.end_headers()

    def log_message(self, *args: object) -> None:
        pass


class Monitor(http.server.ThreadingHTTPServer):
    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), HeartbeatHandler)
        self.status, self.last = 200, 0.0
        threading.Thread(target=self.serve_forever, daemon=True).start()


class Machine(Server):
    """A server with a file system and a public address of its own."""

    def __init__(self, number: int) -> None:
        super().__init__()
        self.name, self.public_ip = SERVER_NAMES[number], f"127.0.1.{number + 1}"
        self.flags, self.prefix, self.disk = [], [], self.home / ".local"
        self.disk.mkdir()
        run("mount", "-t", "tmpfs", "-o", "size=16g,nr_inodes=1m,mode=700", "disk", self.disk)
        procs.before_removal(lambda: run("umount", "--lazy", self.disk))

    def boot(self, *flags: str) -> None:
        check(self.launch(*self.flags, *flags, prefix=self.prefix), self.log.read_text())

    def respawn(self) -> None:
        """Does not wait until the server is ready."""
        self.process = procs.Process([*self.prefix, BUILD / "watchfired", "serve", "--existing", *self.flags],
                                     self.log, self.env)


class Site:
    def __init__(self, interval: int) -> None:
        self.interval, self.home = interval, pathlib.Path(procs.directory("wf-breakage-"))
        self.resolver, self.world, self.monitor = Resolver(str(self.home)), World(str(self.home)), Monitor()
        self.servers, self.pebble, self.broken_at = [], None, None
        self.traffic: Callable[[], object] = lambda: None  # runs every few seconds
        self.next_tick = 0.0
        self.trusted = self.home / "trusted.pem"
        self.trust(pathlib.Path(self.world.ca).read_text())
        # Parsing the system's CAs for each of the frequent checks would take most of the test's CPU time.
        run("mount", "--bind", self.world.ca, "/etc/ssl/certs/ca-certificates.crt")

    def trust(self, pem: str) -> None:
        with self.trusted.open("a") as file:
            file.write(pem)

    def start(self, servers: int = 1, public: bool = False, hostnames: bool = False,
              ca_storage: str = "cluster") -> None:
        """public: with a hostname and a certificate from ACME. hostnames: the servers advertise names."""
        if public:
            self.pebble = Pebble(str(self.home), lifetime=90 * 86400, port=443)
            self.trust(self.pebble.root())
        for _ in range(servers):
            self.add_server(hostnames, ca_storage)
        if servers == 3:
            wait_for_voters(self.admin, *SERVER_NAMES)
        self.wf(f"settings set --heartbeat-url http://{OUTSIDE}:{self.monitor.server_port}/")
        if public:
            self.publish(NAME)
            self.wf(f"settings set --domain {NAME} --acme-directory {self.pebble.directory}")
            self.wait("the public certificate",
                      lambda: all(self.pebble.serial_at((server.public_ip, 443)) for server in self.servers))
        self.provider("webhook", "hook")
        self.contact("ada", "webhook", "ada", "--rule high --rule low")
        self.wf("policy create websites --step 'ada 1h'")
        self.wf("service create web --policy websites")

    def add_server(self, hostname: bool, ca_storage: str) -> None:
        server = Machine(len(self.servers))
        server.env.update(no_proxy="127.0.0.1",
                          https_proxy=f"http://{server.name}:x@{OUTSIDE}:{self.world.proxy.server_port}")
        settings = {"checks.interval_seconds": self.interval, "pager.provider_probe_seconds": self.interval,
                    "pager.heartbeat_seconds": self.interval, "pager.provider_ca": self.trusted,
                    "pager.programs": self.world.programs}
        if self.pebble:
            settings.update({"checks.public": "on", "public.acme_retry_seconds": 2 * self.interval})
            server.flags += ["--public-listen", server.public_ip + ":443", "--acme-ca", self.pebble.ca]
        if hostname:
            self.resolver.zone[server.name + ".watchfire.test"] = [server.public_ip]
            server.env["WATCHFIRED_LISTEN"] = f"0.0.0.0:{server.port}"
            server.address = f"{server.name}.watchfire.test:{server.port}"
        server.flags += [f"--set={key}={value}" for key, value in settings.items()]
        self.servers.append(server)
        if len(self.servers) == 1:
            self.admin = server  # whose CLI the test uses
            server.boot("--name", server.name, "--region", "fra", "--admin", "ada", "--advertise", server.address,
                        "--ca-storage", ca_storage)
            self.backup_key = server.printed(r"AGE-SECRET-KEY-\w+")[0]
        else:
            server.boot("--join", invite(self.admin, server.name, server))

    def publish(self, name: str) -> None:
        self.resolver.zone[name] = [server.public_ip for server in self.servers]
        self.pebble.resolve(name, self.resolver.zone[name])

    def attempt(self, line: str, stdin: str = "") -> subprocess.CompletedProcess:
        return subprocess.run([BUILD / "watchfire", *shlex.split(line)], env=dict(self.admin.env, https_proxy=""),
                              input=stdin, capture_output=True, text=True, timeout=120)

    def wf(self, line: str, stdin: str = "") -> str:
        done = self.attempt(line + " --timeout 60s", stdin)
        check(done.returncode == 0, f"watchfire {line}: {done.stderr}")
        return done.stdout.strip()

    def provider(self, channel: str, name: str) -> None:
        fields, secret = self.world.provider(channel, name)
        flags = " ".join(f"--{key} {fields[key]}" for key in ("url", "account", "sender") if key in fields)
        self.wf(f"provider create {name} {channel} {flags}")
        self.wf(f"provider secret {name}", secret)

    def contact(self, user: str, channel: str, address: str, flags: str = "", read_code=None) -> str:
        contact = self.wf(f"contact add {channel} {address} --user {user} --no-updates -q {flags}")
        text = read_code() if read_code else self.wait("the code", lambda: self.received(address))[0].text
        self.wf("contact verify %s %s" % (contact, re.search(r"\d{6}", text.replace(", ", ""))[0]))
        return contact

    def responder(self, channel: str = "webhook", address: str = "bob", read_code=None) -> str:
        """Creates bob and the service db, and returns his only contact method."""
        self.wf("user set bob responder")
        contact = self.contact("bob", channel, address, read_code=read_code)
        self.wf("policy create databases --step 'bob 1h'")
        self.wf("service create db --policy databases")
        self.key = self.wf("key create db nagios -q")
        return contact

    def event(self, summary: str = "Replication lags") -> str:
        return json.dumps(dict(routing_key=self.key, event_action="trigger", dedup_key=summary,
                               payload=dict(summary=summary, source="nagios", severity="critical")))

    def sender(self) -> Callable[..., int]:
        """Returns post(path, body, headers), which trusts the cluster's present CA. Status 0 means no response."""
        tls = ssl.create_default_context(cafile=self.admin.dir / "admin/ca.pem")

        def post(path: str, body: str, headers=()) -> int:
            connection = http.client.HTTPSConnection(self.admin.address, context=tls, timeout=30)
            with contextlib.suppress(OSError), contextlib.closing(connection):
                connection.request("POST", path, body, {"Content-Type": "application/json", **dict(headers)})
                return connection.getresponse().status
            return 0
        return post

    def back_up(self, s3: S3) -> None:
        self.wf("settings set --s3-url s3://backups/prod --s3-access-key-id full "
                f"--s3-endpoint http://{OUTSIDE}:{s3.ports[0]}")
        self.wf("settings s3-secret", S3_SECRET)
        self.wait("a backup that restores", lambda: self.restorable(s3))

    def restorable(self, s3: S3) -> bool:
        return subprocess.run(
            [BUILD / "watchfired", "restore", "--check", "--from", "s3://backups/prod", "--s3-endpoint", s3.endpoint],
            env=dict(os.environ, HOME=str(self.home), AWS_ACCESS_KEY_ID="reader", AWS_SECRET_ACCESS_KEY=S3_SECRET),
            input=self.backup_key + "\n", capture_output=True, text=True, timeout=120).returncode == 0

    def received(self, address: str) -> list:
        return [message for message in self.world.messages() if message.to == address and not message.status]

    def messages(self) -> list[dict]:
        """What the operator's webhook has accepted, apart from the verification code."""
        return [message.fields for message in self.received("ada")[1:]]

    def own_alerts(self) -> list[dict]:
        """The self-monitoring alerts, including resolved alerts."""
        alerts = json.loads(self.wf("alert list --limit 1000 --stale --json")).get("alerts", [])
        return [alert for alert in alerts if alert.get("service") != "db"]

    def heartbeat_is_silent(self) -> bool:
        return time.monotonic() - self.monitor.last > 2 * self.interval + 15

    def tick(self) -> None:
        if time.monotonic() < self.next_tick:
            return
        for server in self.servers:
            if server.process.child.poll() in RESTARTED_BY_SYSTEMD:
                server.respawn()
        self.traffic()
        self.next_tick = time.monotonic() + 3

    def wait(self, what: str, condition: Callable[[], object], pause: float = 1, intervals: int = 4):
        return wait_for(what, lambda: self.tick() or condition(), 140 + intervals * self.interval, pause)

    def run_for(self, seconds: float) -> None:
        end = time.monotonic() + seconds
        while time.monotonic() < end:
            self.tick()
            time.sleep(0.5)

    def settle(self) -> None:
        """Ends the set-up. Watchfire alerts only about what has worked, so everything works for a few intervals."""
        def healthy() -> bool:
            report = json.loads(self.attempt("doctor --json").stdout or "{}")
            return report and not any(re.search("CRITICAL|FAILING|UNREACHABLE", found["severity"] + found["code"])
                                      for found in report.get("findings", []))
        self.wait("passed health checks", lambda: set(
            re.findall(r"SOUNDING_STATE_(\w+)", self.wf("provider probes --json"))) == {"GOOD"})
        self.wait("a healthy cluster", lambda: healthy() and not self.heartbeat_is_silent(), 2)
        self.run_for(3 * self.interval + 5)
        check(not self.messages() and not self.own_alerts(), "the set-up has opened an alert")
        self.broken_at = time.monotonic()
