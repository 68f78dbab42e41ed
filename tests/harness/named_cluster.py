# SPDX-License-Identifier: Apache-2.0
"""Three `watchfired serve` servers with hostnames, a public hostname, a name server and an operator's webhook.

Importing this module restarts the test in namespaces that have only loopback.
"""
import http.server
import json
import os
import pathlib
import re
import socket
import struct
import subprocess
import sys
import threading

from harness.lib import certs, check, procs, wait_for, watchfire

if sys.argv[1:2] != ["inside"]:
    os.execvp("unshare", ["unshare", "--map-root-user", "--net", "--mount", sys.executable, sys.argv[0], "inside",
                          *sys.argv[1:]])
check(not pathlib.Path("/proc/net/route").read_text().splitlines()[1:], "start this test without `inside`")

HOSTNAME = "page.watchfire.test"


def run(*argv):
    subprocess.run(argv, check=True)


class Server:
    """Its directory is a file system of its own."""

    def __init__(self, home, name, ip, flags):
        self.name, self.ip, self.host = name, ip, name + ".watchfire.test"
        self.disk, self.log = home / name, home / (name + ".log")
        self.disk.mkdir()
        run("mount", "-t", "tmpfs", "-o", "size=1g,nr_inodes=10000", "none", self.disk)
        procs.before_removal(lambda: run("umount", "-l", self.disk))
        self.dir = self.disk / "watchfire"
        self.env = {k: v for k, v in os.environ.items() if k == "PATH" or k.endswith("SAN_OPTIONS")}
        self.flags = ["--dir", self.dir, "--listen", ip + ":7411", "--http-listen", "off", *flags]
        if flags[-1].startswith("public."):
            self.flags += ["--public-listen", ip + ":443"]

    def start(self, *flags, prefix=(), until="Watchfire is ready"):
        self.log.write_text("")
        self.process = procs.Process([*prefix, watchfire.binary("watchfired"), "serve", *self.flags, *flags], self.log,
                                     self.env)
        wait_for(self.name, lambda: not self.process.alive() or until in self.log.read_text(), 120)
        check(self.process.alive(), self.log.read_text())

    def attempt(self, *args):
        return subprocess.run([watchfire.binary("watchfire"), *args], capture_output=True, text=True, timeout=90,
                              env={**self.env, "WATCHFIRE_CONFIG": str(self.dir / "admin/config.yaml")})

    def cli(self, *args):
        done = self.attempt(*args)
        check(done.returncode == 0, "%s: %s" % (args, done.stderr))
        return done.stdout.strip()


class NamedCluster:
    def __init__(self, interval, public=True):
        run("ip", "link", "set", "lo", "up")
        self.home = pathlib.Path(procs.directory("wf-named-"))
        self.messages, self.dns_answers = [], True
        settings = ["checks.interval_seconds=%d" % interval, "checks.public=on"]
        if public:
            ca = certs.Authority(str(self.home / "public"), days=90)
            cert, key = ca.issue("public", hosts=[HOSTNAME])
            settings += ["checks.ca=" + ca.ca, "public.name=" + HOSTNAME, "public.cert=" + cert, "public.key=" + key]
        flags = [word for setting in settings for word in ("--set", setting)]
        self.servers = [Server(self.home, name, "127.0.1.%d" % i, flags)
                        for i, name in enumerate(["fra-1", "iad-1", "syd-1"], 1)]
        self.serve_dns()
        first = self.servers[0]
        self.cli, self.attempt = first.cli, first.attempt
        first.start("--name", first.name, "--region", "fra", "--advertise", first.host + ":7411")
        for s in self.servers[1:]:
            s.start("--join", self.cli("cluster", "invite", "%s@%s=%s:7411" % (s.name, s.name[:3], s.host), "-q"))
        self.add_operator()
        self.wait_until_healthy()

    def serve_dns(self):
        records = {HOSTNAME: [s.ip for s in self.servers], **{s.host: [s.ip] for s in self.servers}}
        server = socket.socket(type=socket.SOCK_DGRAM)
        server.bind(("127.0.0.53", 53))

        def serve():
            while True:
                query, peer = server.recvfrom(512)
                end = query.index(0, 12)
                known = records.get(re.sub(rb"[\0-\x1f]", b".", query[13:end]).decode())
                ips = known if known and query[end + 2] == 1 else []
                head = query[:2] + struct.pack(">5H", 0x8180 if known else 0x8183, 1, len(ips), 0, 0)
                if self.dns_answers:
                    server.sendto(head + query[12:end + 5] + b"".join(
                        struct.pack(">3HIH", 0xc00c, 1, 1, 1, 4) + socket.inet_aton(ip) for ip in ips), peer)
        threading.Thread(target=serve, daemon=True).start()
        for name, text in ("nsswitch.conf", "hosts: dns\n"), ("resolv.conf", "nameserver 127.0.0.53\n"):
            (self.home / name).write_text(text)
            run("mount", "--bind", self.home / name, "/etc/" + name)

    def add_operator(self):
        messages = self.messages

        class Receiver(http.server.BaseHTTPRequestHandler):
            def do_POST(self):
                messages.append(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
                self.do_GET()

            def do_GET(self):
                self.wfile.write(b"HTTP/1.0 200 OK\r\n\r\n")

            def log_message(self, *args):
                pass
        server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Receiver)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        self.cli("provider", "create", "hook", "webhook", "--url", "http://127.0.0.1:%d" % server.server_port)
        contact = self.cli("contact", "add", "webhook", "admin", "--rule", "high", "--rule", "low", "-q")
        wait_for("the code", lambda: messages, 60)
        self.cli("contact", "verify", contact, re.search(r"\d{6}", messages.pop(0)["text"])[0])

    def call(self, method, **request):
        """Calls the first server without DNS."""
        first, admin = self.servers[0], self.servers[0].dir / "admin"
        return json.loads(subprocess.check_output([
            "curl", "-sS", "--fail-with-body", "-m", "30", "--retry", "5", "--noproxy", "*",
            "--cacert", admin / "ca.pem", "--cert", admin / "user.pem", "--key", admin / "user.key",
            "--resolve", "%s:7411:%s" % (first.host, first.ip),
            "--json", json.dumps({"read": {"stale": True}, **request}),
            "https://%s:7411/watchfire.v1.%s" % (first.host, method)]))

    def alerts(self, **filters):
        return self.call("AlertService/ListAlerts", **filters).get("alerts", [])

    def findings(self, code):
        return [f for f in self.call("DoctorService/Diagnose").get("findings", []) if f["code"] == code]

    def lead(self, server):
        def leads():
            self.attempt("cluster", "transfer", server.name)
            return json.loads(self.cli("cluster", "status", "--json")).get("leader") == server.name
        wait_for(server.name + " to lead", leads, 60, 0.5)

    def wait_for_rounds(self, n):
        """Waits until the first server has tested its paths n more times."""
        seen = set()

        def enough():
            servers = self.call("DoctorService/GetServerChecks")["servers"]
            seen.update(s.get("checkedAt") for s in servers if s["name"] == self.servers[0].name)
            return len(seen) > n
        wait_for("%d rounds" % n, enough, 180, 1)

    def wait_until_healthy(self):
        def paths_work():
            servers = self.call("DoctorService/GetServerChecks")["servers"]
            return all(len({t["from"] for t in s.get("tests", [])}) == 2 for s in servers) and all(
                t.get("workedBefore") and t["outcome"] == "PATH_OUTCOME_OK"
                for s in servers for t in s["tests"] + s.get("urlTests", []))
        wait_for("three voters", lambda: self.cli("cluster", "status", "--json").count("ROLE_VOTER") >= 3, 120, 1)
        wait_for("all paths to work", paths_work, 120, 1)
        wait_for("all alerts to resolve", lambda: not self.alerts(open=True), 120, 1)

    def expect_one_alert(self, fault, key, words, urgency="URGENCY_HIGH"):
        """fault is a generator that breaks something, yields, and repairs it."""
        print("- " + fault.__name__.replace("_", " "), flush=True)
        before = {alert["id"] for alert in self.alerts()}
        self.messages.clear()

        def check_alerts():
            new = [(a["signal"]["key"], a["urgency"], a["signal"]["summary"])
                   for a in self.alerts() if a["id"] not in before]
            check(len(new) == 1 and re.fullmatch(key, new[0][0]) and new[0][1] == urgency, str(new))
        for _ in fault:
            text = wait_for("a message", lambda: self.messages, 180, 0.2)[0]["text"]
            print("  " + text, flush=True)
            self.wait_for_rounds(4)
            check_alerts()
            check(words in text and len(self.messages) == 1, str(self.messages))
        self.wait_until_healthy()
        check_alerts()

    def expect_one_alert_each(self, *cases):
        """The test's arguments select cases by a part of their name."""
        for fault, *expected in cases:
            if not sys.argv[2:] or any(part in fault.__name__ for part in sys.argv[2:]):
                self.expect_one_alert(fault(), *expected)
