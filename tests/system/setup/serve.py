#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""`watchfired serve`: first start, restart, refusals, and the plain HTTP listener."""
import json
import re
import shutil
import urllib.parse

from harness.lib import check, step, wait_for
from harness.local_server import Server
from harness.regions import cli_fails

LIST_ALERTS = "/watchfire.v1.AlertService/ListAlerts"


def expect(status, path, body=None, **headers):
    response = server.http(path, body, **headers)
    check(response.status == status, "%s %s: %d %s" % (path, headers, response.status, response.text))
    return response


def log_in(link, origin):
    url = urllib.parse.urlsplit(link)
    check(link.startswith(origin + "/"), link)
    expect(403, url.path, "", Host=url.netloc, Origin="https://other.example")
    cookie = expect(303, url.path, "", Host=url.netloc, Origin=origin).headers["Set-Cookie"]
    session = {"Host": url.netloc, "Cookie": cookie.split(";")[0]}
    expect(200, LIST_ALERTS, "{}", Origin=origin, **session)
    expect(403, LIST_ALERTS, "{}", **session)
    expect(403, LIST_ALERTS, "{}", Origin=("https://" if url.scheme == "http" else "http://") + url.netloc, **session)
    return cookie


step("the first start prints a backup key and a login link, and the CLI needs no flags")
server = Server().start("--name", "fra-1", "--region", "fra")
key, = server.printed(r"AGE-SECRET-KEY-\w+")
check(server.cli("whoami", "-q") == "admin", "the CLI is not the admin")
cookie = log_in(server.printed(r"\S+/login/link/\S+")[0], "http://127.0.0.1:%d" % server.http_port)
check("Secure" not in cookie and "HttpOnly" in cookie, cookie)
log_in(server.cli("login", "-q"), "http://127.0.0.1:%d" % server.http_port)

step("integrations and the status page work without configuration")
server.cli("policy", "create", "me", "--step", "admin 5m")
server.cli("service", "create", "shop", "--policy", "me")
event = json.dumps({"routing_key": server.cli("key", "create", "shop", "-q"), "event_action": "trigger",
                    "payload": {"summary": "Shop is down", "source": "test", "severity": "critical"}})
expect(202, "/v2/enqueue", event + " " * 200000)
check("Create it in the console" in expect(404, "/", Host="status.localhost").text, "no hint")
server.cli("site", "create", "status", "https://status.example", "--display", "Shop status")
wait_for("the status page", lambda: "Shop status" in server.http("/", Host="status.localhost").text)

step("plain HTTP checks credentials, Host and Origin")
expect(401, LIST_ALERTS, "{}")
for host in "localhost", "LOCALHOST:9000", "[::1]:9000":
    expect(200, "/healthz", Host=host)
for host in "other.example", "localhost.example", "127.0.0.1.example", "status.example":
    expect(421, "/healthz", Host=host)
for origin in "http://other.example", "http://127.0.0.1:1", "null":
    expect(403, "/v2/enqueue", event, Origin=origin)

step("a refused first start leaves the directory empty")
other = Server()
other.refuses(67, "second cluster", "--peers", server.address)
other.refuses(73, "--listen", "--listen", server.address)
other.refuses(66, "is empty", "--existing")
other.refuses(66, "is empty", "--join", "")
other.env["WATCHFIRED_JOIN"] = ""
other.refuses(66, "WATCHFIRED_JOIN")
del other.env["WATCHFIRED_JOIN"]
other.refuses(64, "different ports", "--http-listen", other.address)
other.refuses(73, "--http-listen", "--listen", "", "--advertise", other.address, "--http-listen", other.address)
for host in "0.0.0.0", "[::]":
    other.refuses(64, "cannot connect to --advertise", "--advertise", "%s:%d" % (host, other.port))
token = server.cli("cluster", "invite", "iad-1@iad=" + other.address, "-q")
other.refuses(73, "--http-listen", "--join", token, "--http-listen", server.address)
other.refuses(78, "not a loopback address", "--http-listen", "0.0.0.0:%d" % other.http_port)
other.refuses(78, "known key", "--set", "log.colour=red")
other.refuses(78, "out of range", "--set", "front.threads=99")
other.refuses(78, "is required", "--set", "public.cert=public.pem")
for name in "https://page.example", "page.example:443", "127.0.0.2", "*.example":
    other.refuses(78, "DNS name", "--domain", name, "--public-listen", "off",
                  "--acme-directory", "https://" + server.address)
other.refuses(64, "--public-url", "--behind-proxy")
other.refuses(64, "HOST:PORT", "--listen", "localhost")
check(not list(other.dir.iterdir()), "files were left")
other.refuses(71, "watchfire", "--dir", server.dir)

step("an unknown directory is not touched")
(other.dir / "node.key").write_text("mine")
other.refuses(67, "not empty")
check([f.read_text() for f in other.dir.iterdir()] == ["mine"], "the directory has changed")

step("a new volume counts as empty, and a stopped peer is no obstacle")
server.stop()
(other.dir / "node.key").unlink()
(other.dir / "lost+found").mkdir()
other.dir.chmod(0o2775)
other.start("--peers", server.address + "," + other.address, "--http-listen", "off").stop()
check(not any(key.encode() in f.read_bytes() for f in server.dir.rglob("*") if f.is_file()), "the backup key is stored")

step("a restart keeps the data, prints no secrets, and takes new flags")
server.refuses(75, "belongs to node fra-1", "--name", "iad-1")
server.start("--existing", "--behind-proxy", "--public-url", "https://page.example/", "--set", "log.format=json",
             "--set", "front.threads=2", "--http-listen", "127.0.0.1:%d" % server.http_port)
check("Shop is down" in server.cli("alert", "list"), "the alert is gone")
check(not server.printed("AGE-SECRET|/login/link") and server.printed('"listening"'), server.log.read_text())

step("behind a proxy, the origin is the public URL")
cookie = log_in(server.cli("login", "-q"), "https://page.example")
check(cookie.startswith("__Host-") and "Secure" in cookie, cookie)
expect(202, "/v2/enqueue", event, Host="page.example:443")
expect(421, "/login", Host="page.example.other")
expect(200, "/healthz", Host="pod.example")
wait_for("the status page", lambda: "Shop status" in server.http("/", Host="status.example").text)
expect(404, "/login", Host="status.example")
server.stop()

step("capitals and the default port are not part of the origin")
(server.dir / "pager.key").chmod(0o644)
server.start("--behind-proxy", "--public-url", "https://Page.Example:443")
log_in(server.cli("login", "-q"), "https://page.example")

step("a single server tests itself, and leaves a reserved hostname alone")
report = cli_fails(server, "", "doctor", "--now", "--config", server.dir / "admin/config.yaml")
check(re.search(r"^ok +Test alerts", report, re.M) and "is a reserved name" in report, report)

step("doctor, at a named endpoint, reports an encryption key that was refused for its mode")
report = cli_fails(server, "", "doctor", "--config", server.dir / "admin/config.yaml", "--endpoint", server.address)
check("no encryption key" in " ".join(report.split()) and "0600" in report, report)
server.stop()

step("a node that has lost its data does not start again as a new cluster")
shutil.rmtree(server.dir / "data")
server.refuses(66, "log.db is missing")
