#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Probe credentials, conditions and regions, cron heartbeats and alerting health metrics, on three nodes."""
import base64
import datetime
import gzip
import http.server
import json
import os
import pathlib
import re
import shlex
import socketserver
import ssl
import subprocess
import threading
import time
import zoneinfo

from harness.lib import Cli, Cluster, check, step, wait_for

TOKEN = "token-" + "7f3a" * 700  # longer than one encrypted part
BASIC = "Basic " + base64.b64encode("ada:pä:ss".encode()).decode()
requests, health = [], {"status": "ok", "db": {"lag": 1}}


class Target(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        path, _, location = self.path.partition("?")
        credentials = self.headers["x-key"], self.headers["authorization"], bool(self.connection.getpeercert())
        requests.append((path, self.headers["watchfire-region"], credentials))
        time.sleep(0.1 if path == "/slow" else 0)
        body = gzip.compress(json.dumps(health).encode())
        self.send_response(302 if location else 200)
        self.send_header(*(("Location", location) if location else ("Content-Encoding", "gzip")))
        self.send_header("Content-Length", len(body))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *args):
        pass


class NameServer(socketserver.BaseRequestHandler):
    def handle(self):
        query, sock = self.request
        header = bytes.fromhex("8180 0001 0001 0000 0000")
        record = bytes.fromhex("c00c 0001 0001 0000003c 0004 c0000207")
        sock.sendto(query[:2] + header + query[12:] + record, self.client_address)


class Receiver(Target):
    pages = []

    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b'{"id":"1"}')

    def do_POST(self):
        self.pages.append(self.rfile.read(int(self.headers["content-length"])).decode())
        self.do_GET()


def serve(server):
    threading.Thread(target=server.serve_forever, daemon=True).start()
    return server.server_address[1]


def serve_tls():
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(cert, key)
    context.load_verify_locations(cert)
    context.verify_mode = ssl.CERT_OPTIONAL
    server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Target)
    server.socket = context.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
    server.handle_error = lambda *_: None  # probes abort connections on purpose
    return serve(server)


def wf(line, shows="", stdin="", fails=False):
    done = subprocess.run(cli.argv + shlex.split(line), env=cli.env, input=stdin, capture_output=True, text=True,
                          timeout=60)
    output = done.stdout + done.stderr
    print(f"$ {line}\n{output}", end="", flush=True)
    check(bool(done.returncode) == fails and re.search(shows, " ".join(output.split())), "expected " + shows)
    return done.stdout.strip()


def get(line):
    return json.loads(cli.ok(*line.split(), "--json"))


def becomes(name, summary):
    wait_for(f"{name}: {summary}",
             lambda: re.match(summary, get("probe show " + name)["probe"]["condition"]["summary"]), 90, 0.3)


def sent_to(path):
    return wait_for(path, lambda: {credentials for p, _, credentials in requests if p == path}, 60)


def paged(pattern):
    return wait_for(pattern, lambda: re.search(pattern, "\n".join(Receiver.pages)), 90)


def credentials_stay_with_their_target():
    for name, origin in ("host", f"https://localhost:{port}"), ("port", f"https://127.0.0.1:{serve_tls()}"):
        wf(f"probe add {url}/first?/same-{name}?{origin}/other-{name}?/last-{name} --name {name} --redirects 3"
           " --any-certificate --authenticated --every 1s", "no checks until it has credentials")
        wf(f"probe credentials {name} --header-file {headers} --username ada --client-cert {cert} --client-key {key}",
           stdin="pä:ss\n")
        becomes(name, "up")
        check(sent_to("/first") == sent_to("/same-" + name) == {(TOKEN, BASIC, True)}, "credentials are missing")
        check(sent_to("/other-" + name) == sent_to("/last-" + name) == {(None, None, False)}, "credentials leaked")
    shown = wf("probe show host", "secret header, basic authentication, client certificate") + cli.ok("export")
    stored = b"".join(file.read_bytes() for file in pathlib.Path(c.nodes[0].data).glob("*.db*"))
    check(b"same-host" in stored, "the node's files were not read")
    for secret in TOKEN[:40], BASIC, key.read_text().splitlines()[3]:
        check(secret not in shown and secret.encode() not in stored, "a credential is readable")
    config.write_text(cli.ok("export"))
    wf(f"apply {config}")  # would prompt, and so fail, if anything differed
    config.write_text(config.read_text().replace("/same-host", "/moved"))
    wf(f"apply --dry-run {config}", "could disclose its credentials", fails=True)
    wf(f"apply --dry-run --delete-in-use {config}", "deletes the credentials")
    wf(f"probe update host --url {url}/moved", "use --delete-credentials", fails=True)
    wf(f"probe update host --url {url}/moved --service web --on-unknown note --delete-credentials",
       "secret of probe host will be deleted")
    wf("probe show host", "no checks until it has credentials")


def mistakes_are_explained():
    wf("probe credentials port", "--clear", fails=True)
    wf("probe credentials port --header-file -", "Authorization: Bearer", stdin="token", fails=True)
    wf(f"probe credentials port --client-cert {cert}", "client key must be", fails=True)
    wf(f"probe credentials port --client-cert {c.ca} --client-key {key}", "does not belong", fails=True)
    wf("probe update port --region mars", "no node is in the region", fails=True)
    wf("probe update port --condition 'lag < x'", "expected a number", fails=True)


def cron_uses_its_time_zone():
    for zone in "Asia/Kathmandu", "America/New_York":
        if zone != "Asia/Kathmandu":
            wf("heartbeat update backup --zone " + zone)
        due = datetime.datetime.fromisoformat(get("heartbeat show backup")["heartbeat"]["condition"]["dueAt"])
        check(f"{due.astimezone(zoneinfo.ZoneInfo(zone)):%m-%d %H:%M}" == "07-01 04:40", f"due at {due}")
    c.get(c.nodes[0], f"/ping/{get('key create web jobs')['secret']}/backup/start")
    wf("heartbeat list", r"STARTED.* 30 4 1 jul \*.* never .*(ago|now)")
    wf("heartbeat update backup --cron none --every 1d")


def conditions_and_regions_apply():
    wf(f"probe add {url}/slow --name slow --any-certificate --max-latency-ms 50 --down-after 0")
    becomes("slow", r"down.*\(slow\)")
    becomes("zone", "up")
    low, high = map(int, pathlib.Path("/proc/sys/net/ipv4/ping_group_range").read_text().split())
    if low <= os.getgid() <= high:
        wf("probe add icmp://127.0.0.1 --name ping")
        becomes("ping", "up")
    becomes("api", "up")
    health["db"]["lag"] = 7
    becomes("api", r"down from 1 of 1 .*expected db.lag < 5")
    check({r for path, r, _ in requests if path == "/api"} == {region}, "another region ran a check")
    wait_for("hourly statistics", lambda: get("probe show api --hours 2").get("hours"), 60, 0.5)
    wf("probe show api --hours 2", rf":00 {region} \d+ \d+ [\d.]+ %")


def cleared_credentials_are_not_sent():
    wait_for("an alert about the credentials", lambda: "host is not checked" in str(get("alert list")), 120, 0.5)
    check(all(path != "/moved" for path, _, _ in requests), "a probe without its credentials ran a check")
    wf("probe credentials host --clear")
    check(sent_to("/moved") == {(None, None, False)}, "the new target received credentials")


def a_health_metric_pages_even_without_a_quorum():
    paged("uptime is 0 %, below 99")
    alert = re.search(r"(ALT-\d+).*uptime", cli.ok("alert", "list"))[1]
    health["db"]["lag"] = 1
    wait_for("the alert to resolve", lambda: get("alert show " + alert)["alert"]["state"].endswith("RESOLVED"), 60, 0.3)
    c.settle()
    for node in c.nodes[:2]:
        node.process.kill()
    health["status"] = "down"
    paged("uptime is 0 %.*no quorum")


socketserver.TCPServer.request_queue_size = 128
with Cluster() as c:
    encryption_key = pathlib.Path(c.home, "pager.key")
    encryption_key.touch(0o600)
    encryption_key.write_text(os.urandom(32).hex())
    for node in c.nodes:
        with open(node.config, "a") as file:
            file.write(f"pager: {{last_gasp_seconds: 6, key_file: {encryption_key}}}\n")
    c.start()
    cli, region = Cli(c), c.nodes[2].region
    cert, key, headers, config = (pathlib.Path(c.home, "probe" + end) for end in (".crt", ".key", ".txt", ".yaml"))
    subprocess.run([*"openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=probe".split(), "-out", cert, "-keyout", key],
                   check=True, capture_output=True)
    headers.write_text(f"\ufeffX-Key: {TOKEN}\r\n  \r\n", encoding="utf-8")
    port, dns = serve_tls(), serve(socketserver.UDPServer(("127.0.0.1", 0), NameServer))
    ntfy = serve(http.server.HTTPServer(("127.0.0.1", 0), Receiver))
    url = f"https://127.0.0.1:{port}"
    config.write_text(f"""
providers: [{{name: push, channel: ntfy, url: "http://127.0.0.1:{ntfy}"}}]
policies: [{{name: p, steps: [{{users: [root]}}]}}]
services: [{{name: web, policy: p}}]
probes:
  - {{name: api, url: "{url}/api", insecure: true, every: 1s, down_after: none, regions: [{region}],
     json_conditions: [status == ok, db.lag < 5]}}
  - {{name: zone, url: "dns://shop.test/A", address: "127.0.0.1:{dns}", expect: 192.0.2.7}}
heartbeats: [{{name: backup, service: web, cron: "30 4 1 jul *", time_zone: Asia/Kathmandu, grace: 10m}}]
vitals: [{{name: uptime, source: availability, probes: [api], bad_below: 99, service: web, alert_after: 1s}}]
""")
    wf(f"apply -y {config}")
    wf("contact verify %s %s" % (wf("contact add ntfy topic --rule high -q"), paged(r"code is (\d{6})")[1]))
    for test in (credentials_stay_with_their_target, mistakes_are_explained, cron_uses_its_time_zone,
                 conditions_and_regions_apply, cleared_credentials_are_not_sent,
                 a_health_metric_pages_even_without_a_quorum):
        step(test.__name__.replace("_", " "))
        test()
