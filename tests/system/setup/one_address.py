#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""One port serves console, alerts and status page, and follows the settings without a restart."""
import contextlib
import http.client
import json
import re
import signal
import socket
import ssl
import subprocess
import urllib.parse

from harness.lib import certs, check, step, wait_for
from harness.local_server import BUILD, Server
from harness.pebble import NAME, Pebble

STATUS, RENAMED, THIRD = "status.watchfire.test", "new.watchfire.test", "third.watchfire.test"
WHO_AM_I, SUMMARY = "/watchfire.v1.AccessService/WhoAmI", "/api/v2/summary.json"
PER_ADDRESS = 40
server = Server()
del server.env["WATCHFIRED_HTTP_LISTEN"]
# By default ASan holds back 256 MiB of freed memory. That exceeds memory_mib below, and the node closes connections.
server.env["ASAN_OPTIONS"] = server.env.get("ASAN_OPTIONS", "") + ":quarantine_size_mb=16"
pebble = Pebble(str(server.home), lifetime=86400)
config = server.dir / "watchfired.yaml"
server.start().stop()
original = re.sub(r"^http:\n.*\n", "", config.read_text(), flags=re.M) + "front: %s\n" % json.dumps(
    {"threads": 1, "memory_mib": 256, "connections_per_address": PER_ADDRESS})


def configure(name=NAME, console="off", **http_keys):
    public = {"name": name, "listen": "127.0.0.1:%d" % pebble.port, "acme_directory": pebble.directory,
              "acme_ca": pebble.ca, "acme_retry_seconds": 3600, "console": console}
    config.write_text(original + "http: %s\n" % json.dumps(http_keys) + (
        "public: %s\n" % json.dumps(public) if name else ""))
    if server.process.alive():
        reloads = len(server.printed("certificates reloaded"))
        server.process.send(signal.SIGHUP)
        wait_for("the reload", lambda: len(server.printed("certificates reloaded")) > reloads)


def findings():
    done = subprocess.run([BUILD / "watchfire", "doctor", "--json"], env=server.env, capture_output=True, timeout=60)
    return {finding["code"]: finding for finding in json.loads(done.stdout)["findings"]}


def serves(path, status=200, **options):
    wait_for("%s to answer %d (%s)" % (path, status, options),
             lambda: pebble.ask(path, **options).status == status, 60, 0.2)
    return pebble.ask(path, **options)


def listens(port):
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", port)) == 0


def is_console(answer):
    return answer.status == 200 and "/assets/" in answer.text


step("doctor is critical without a certificate, and a reload skips the backoff")
pebble.resolve(NAME, ["127.0.0.9"])
configure()
server.start()
wait_for("a failed order", lambda: server.printed("order failed"), 60)
check(findings()["NO_PUBLIC_CERTIFICATE"]["severity"].endswith("CRITICAL"), str(findings()))
configure()
wait_for("a second failed order", lambda: len(server.printed("order failed")) > 1, 60)
pebble.resolve(NAME, ["127.0.0.1"])
configure()
serves("/healthz")
check("NO_PUBLIC_CERTIFICATE" not in findings(), str(findings()))

step("without public.console, the port says where the console is")
check("https://%s:%d/login/cli?port=1" % (NAME, server.port) in serves("/login/cli?port=1").text, "no link")
check("https://%s:%d" % (NAME, server.port) in serves("/").text, "no link")
check(pebble.ask(WHO_AM_I, "{}").status == 404, "the API is public")

step("with it, the port serves login and the API, but nothing for nodes")
configure(console="on")
serves(WHO_AM_I, 401, body="{}")
link = server.cli("login", "-q")
check(link.startswith("https://%s/login/link/" % NAME), link)
login = pebble.ask(urllib.parse.urlsplit(link).path, "next=/", Origin="https://" + NAME)
session = {"Cookie": login.headers["Set-Cookie"].split(";")[0], "Origin": "https://" + NAME}
check(pebble.ask(WHO_AM_I, "{}", **session).status == 200 and is_console(pebble.ask("/alerts")), "no console")
for path in "/spool", "/cluster/renewal/prepare", "/cluster/renewal/install", "/cluster/join":
    check(pebble.ask(path, "{}").status in (404, 405), path + " is public")  # 405: the console has GET /cluster/*
    check(pebble.ask(path, "{}", address=("127.0.0.1", server.port)).status not in (0, 404, 405), path + " is gone")

step("console traffic from the sender's own address leaves room for its alerts")
server.cli("policy", "create", "ops", "--step", "admin")
server.cli("service", "create", "web", "--policy", "ops")
alert = json.dumps({"routing_key": json.loads(server.cli("key", "create", "web", "test", "--json"))["secret"],
                    "event_action": "trigger", "payload": {"summary": "down", "source": "test", "severity": "info"}})
with contextlib.ExitStack() as held:
    statuses = []
    for _ in range(PER_ADDRESS + 10):
        connection = held.enter_context(contextlib.closing(pebble.connect()))
        connection.request("GET", "/alerts")
        answer = connection.getresponse()
        answer.read()
        statuses.append(answer.status)
    check(0 < statuses.count(200) <= PER_ADDRESS // 2 and statuses[-1] == 429, str(statuses))
    check(pebble.ask("/v2/enqueue", alert).status == 202, "console connections starve alerts")
serves("/alerts")
with contextlib.ExitStack() as held:
    unfinished = ("POST %s HTTP/1.1\r\nHost: %s\r\nContent-Type: application/json\r\n"
                  "Content-Length: 1000001\r\n\r\n" % (WHO_AM_I, NAME)).encode() + b" " * 1000000
    callers = [held.enter_context(pebble.connect().sock) for _ in range(PER_ADDRESS // 2 - 2)]
    for caller in callers:
        with contextlib.suppress(OSError):
            caller.sendall(unfinished)
    wait_for("a full request budget", lambda: re.search(r'limit="request_bytes"} [1-9]', pebble.ask(
        "/metrics", address=("127.0.0.1", server.port), **session).text))
    large = alert + " " * 500000
    check(pebble.ask("/v2/enqueue", large).status == 202, "unfinished calls starve alerts")

step("a status hostname that fails does not affect the main certificate")
pebble.resolve(STATUS, ["127.0.0.9"])
server.cli("site", "create", "status", "https://" + STATUS, "--group", "API")
wait_for("a failed order", lambda: server.printed("order failed.*" + STATUS), 60)
wait_for("the stored failure", lambda: "was not issued" in findings()["STATUS_PAGE_NOT_SERVED"]["problem"])
check("NO_PUBLIC_CERTIFICATE" not in findings() and pebble.ask("/healthz").status == 200, str(findings()))

step("the status hostname gets a certificate, and serves no console")
pebble.resolve(STATUS, ["127.0.0.1"])
configure(console="on")
serves(SUMMARY, name=STATUS)
check(pebble.ask("/alerts", name=STATUS).status == 404 and pebble.ask(SUMMARY).status == 404, "the names are mixed")
check("STATUS_PAGE_NOT_SERVED" not in findings(), str(findings()))

step("a status page under the console's hostname keeps / for everyone without a session")
server.cli("site", "update", "status", "--url", "https://" + NAME)
serves(SUMMARY)
home = pebble.ask("/", Accept="text/html")
check(home.status == 200 and not is_console(home) and home.headers["Vary"] == "cookie", home.text)
check(is_console(pebble.ask("/", Accept="text/html", **session)), "no dashboard")
check(pebble.ask("/incidents/9").status == 404 and "form" in pebble.ask("/login").text, "wrong routes")

step("the old hostname is served before and after the new one has its certificate, also after a restart")
pebble.resolve(RENAMED, ["127.0.0.9"])
server.cli("site", "update", "status", "--url", "https://" + STATUS)
configure(RENAMED, "on")
wait_for("a failed order", lambda: server.printed("order failed.*" + RENAMED), 60)
check(pebble.ask("/healthz").status == 200, "the old certificate is gone")
server.stop()
server.start()
wait_for("an order at the start", lambda: server.printed("order failed.*" + RENAMED), 60)
check(pebble.ask("/healthz").status == 200, "a restart lost the old certificate")
pebble.resolve(RENAMED, ["127.0.0.1"])
configure(RENAMED, "on")
serves("/healthz", name=RENAMED)
check(pebble.ask("/healthz").status == 200, "the new certificate ended the old hostname")

step("after another change and a restart, all three hostnames work on both ports")
pebble.resolve(THIRD, ["127.0.0.1"])
configure(THIRD, "on")
serves("/healthz", name=THIRD)
server.stop()
server.start()
for hostname in NAME, RENAMED, THIRD:
    for port in pebble.port, server.port:
        serves("/healthz", name=hostname, address=("127.0.0.1", port))

step("removing the hostname closes the port; a busy port is retried")
configure(None)
wait_for("the port to close", lambda: not listens(pebble.port))
check("no public listener" in findings()["STATUS_PAGE_NOT_SERVED"]["problem"], str(findings()))
with socket.create_server(("127.0.0.1", pebble.port)):
    configure(RENAMED)
    wait_for("the error", lambda: server.printed("cannot open a listener"))
serves("/healthz", name=RENAMED)

step("proxy mode starts and ends")
configure(None, listen="127.0.0.1:%d" % server.http_port, proxy_url="https://proxy.test")
wait_for("the plain port", lambda: listens(server.http_port))
check(server.http("/login", Host="proxy.test").status == 200, "the proxy's hostname is refused")
configure(None, listen="127.0.0.1:%d" % server.http_port)
check(server.http("/login", Host="proxy.test").status == 421, "the proxy's hostname is still served")
server.stop()

step("`watchfire login` leaves a CLI that needs only the public port")
authority = certs.Authority(str(server.home / "public"))
cert, key = authority.issue("site")
config.write_text(original + "public: %s\n" % json.dumps(
    {"name": "localhost", "listen": "127.0.0.1:%d" % pebble.port, "cert": cert, "key": key, "console": "on"}))
server.start()
origin = "https://localhost:%d" % pebble.port
env = dict(server.env, WATCHFIRE_CONFIG=str(server.home / "laptop.yaml"), SSL_CERT_FILE=authority.ca)
(server.home / "laptop.yaml").touch()
cli = subprocess.Popen([BUILD / "watchfire", "login", origin, "--no-browser"], env=env, text=True,
                       stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
challenge = next(found[1] for line in cli.stdout if (found := re.search(r"challenge=([\w-]+)", line)))
browser = http.client.HTTPSConnection("localhost", pebble.port, context=ssl.create_default_context(cafile=authority.ca))
browser.request("POST", "/watchfire.v1.AccessService/CreateToken", json.dumps({"name": "CLI", "challenge": challenge}),
                {"Content-Type": "application/json", "Cookie": session["Cookie"], "Origin": origin})
with socket.socket() as closed:  # stands for a firewalled API port
    closed.bind(("127.0.0.1", 0))
    output = cli.communicate(urllib.parse.urlencode({
        "code": json.load(browser.getresponse())["secret"], "state": challenge,
        "ca": (server.dir / "ca.pem").read_text(), "endpoints": "%s:%d" % closed.getsockname()}) + "\n", 60)[0]
    check(cli.returncode == 0, output)
    del env["SSL_CERT_FILE"]
    check("web" in subprocess.check_output([BUILD / "watchfire", "service", "list"], env=env, text=True), "no service")
browser.close()
server.stop()

step("an order that failed at the address of a missing server is retried when that server joins")
first, second = Server(), Server()
flags = ["--domain", NAME, *pebble.flags(), "--set", "public.acme_retry_seconds=3600", "--public-listen"]
pebble.resolve(NAME, ["127.0.0.9"])
first.start(*flags, "127.0.0.1:%d" % pebble.port)
wait_for("a failed order", lambda: first.printed("order failed"), 60)
second.start(*flags, "127.0.0.9:%d" % pebble.port,
             "--join", first.cli("cluster", "invite", "iad-1@iad=" + second.address, "-q"))
serves("/healthz")
second.stop()
first.stop()
