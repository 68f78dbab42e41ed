#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Settings that are set once reach three servers, yield to local values, and hold without a quorum."""
import http.server
import json
import signal
import subprocess
import threading

from harness.lib import check, step, wait_for
from harness.local_server import BUILD, Server
from harness.regions import cli_fails, join, wait_for_voters

requests = []


class Receiver(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        requests.append(self.path + " " + self.rfile.read(int(self.headers.get("Content-Length", 0))).decode())
        self.send_response(200)
        self.send_header("Content-Length", "0")
        self.end_headers()

    do_POST = do_GET

    def log_message(self, *args):
        pass


def run(*args, stdin=""):
    done = subprocess.run([BUILD / "watchfire", *args], env=first.env, input=stdin, capture_output=True, text=True,
                          timeout=60)
    check(done.returncode == 0, "%s: %s" % (args, done.stderr))
    return " ".join((done.stdout + done.stderr).split())


def shown(server):
    return json.loads(first.cli("settings", "show", "--stale", "--node", server.address, "--json"))


def follows(server, key, value, source):
    def has_it():
        return any((row["key"], row.get("value"), row["source"].split("_")[-1]) == (key, value, source)
                   for row in shown(server)["inEffect"])
    wait_for("%s=%s (%s) at %s" % (key, value, source, server.address), has_it, 60, 0.3)


def at(server, *args, stdin=""):
    return run(*args, "--config", first.dir / "admin/config.yaml", "--endpoint", server.address, stdin=stdin)


def edit(server, change):
    path = server.dir / "watchfired.yaml"
    path.write_text(change(path.read_text()))
    server.process.send(signal.SIGHUP)


receiver = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Receiver)
threading.Thread(target=receiver.serve_forever, daemon=True).start()
base = "http://127.0.0.1:%d" % receiver.server_port

step("the first server's flags seed the cluster, and joiners follow without local values")
first = Server().start("--name", "fra-1", "--behind-proxy", "--public-url", "https://one.example")
seeded = shown(first)["settings"]
check(seeded["behindProxy"] and seeded["publicConsole"] and seeded["publicUrl"] == "https://one.example", str(seeded))
third = Server()
del third.env["WATCHFIRED_HTTP_LISTEN"]
second, third = join(first, "iad-1"), join(first, "syd-1", third)
servers = first, second, third
wait_for_voters(first, "fra-1", "iad-1", "syd-1")
follows(second, "http.proxy_url", "https://one.example", "CLUSTER")
check("one.example" not in (second.dir / "watchfired.yaml").read_text(), "the joiner's file has the URL")

step("a proxied request reaches a joiner that has no --http-listen")
listen = next(row["value"] for row in shown(third)["inEffect"] if row["key"] == "http.listen")
third.http_port = int(listen.rsplit(":", 1)[1])
proxied = {"Host": "one.example", "X-Forwarded-Proto": "https", "X-Forwarded-For": "192.0.2.1"}
link = first.cli("login", "-q").removeprefix("https://one.example")
login = third.http(link, "next=/", Origin="https://one.example", **proxied)
check("Secure" in login.headers.get("Set-Cookie", ""), "%d %s" % (login.status, login.text))
who = third.http("/watchfire.v1.AccessService/WhoAmI", "{}", Cookie=login.headers["Set-Cookie"].split(";")[0],
                 Origin="https://one.example", **proxied)
check(who.status == 200 and "admin" in who.text, who.text)
check(third.http("/login", Host="other.example").status == 421, "another hostname is served")

step("one change reaches all servers, and the first server's flag wins")
said = at(first, "settings", "set", "--public-url", "https://two.example/", "--heartbeat-url", base + "/key/{node}")
check("fra-1 overrides" in said and "pager.public_url" in said and "/key/" not in said, said)
follows(first, "pager.public_url", "https://one.example", "LOCAL")
for server in second, third:
    follows(server, "pager.public_url", "https://two.example", "CLUSTER")
wait_for("three heartbeats", lambda: {"/key/fra-1 ", "/key/iad-1 ", "/key/syd-1 "} <= set(requests), 60)
check("https://two.example/calendar/" in at(second, "calendar", "create"), "a link has the old URL")
cli_fails(first, "debug, info, warn or error", "settings", "set", "--log-level", "loud")

step("the log level follows the cluster, and a node's file after SIGHUP")
check("overrides" not in at(second, "settings", "set", "--log-level", "error"), "a false warning")
follows(third, "log.level", "error", "CLUSTER")
edit(third, lambda text: text + "pager_typo: 1\n")
wait_for("the error", lambda: third.printed("cannot reload"))
edit(third, lambda text: text.replace("pager_typo: 1\n", "log: {level: debug}\n"))
follows(third, "log.level", "debug", "LOCAL")
wait_for("a line at level info", lambda: third.printed("certificates reloaded"))
check(len(third.printed("certificates reloaded")) == 1, "the first reload was logged at level error")

step("import moves a node's values into the cluster")
check("log.level" in run("settings", "import", "--node", third.address), "nothing was imported")
follows(second, "log.level", "debug", "CLUSTER")
edit(third, lambda text: text.replace("log: {level: debug}\n", ""))
run("settings", "set", "--log-level", "none")
follows(third, "log.level", "info", "DEFAULT")

step("secrets reach the nodes, but no viewer, event or export")
run("settings", "set", "--s3-endpoint", base, "--s3-access-key-id", "id")
run("settings", "s3-secret", stdin="s3-password\n")
follows(third, "backup.s3_secret_access_key", "(hidden)", "CLUSTER")
run("user", "set", "vic", "viewer")
token = first.cli("token", "create", "reader", "--owner", "vic", "--role", "viewer", "-q")
seen = first.http("/watchfire.v1.SettingsService/GetSettings", "{}", Authorization="Bearer " + token).text
check("hasHeartbeatUrl" in seen and "/key/" in shown(second)["settings"]["heartbeatUrl"], seen)
events = first.http("/watchfire.v1.LogService/ListEvents", "{}", Authorization="Bearer " + token).text
check("changed the cluster settings" in events, events)
for text in seen, events, run("export"):
    check("/key/" not in text and "s3-password" not in text, text)

step("export and apply")
files = first.home / "files"
run("policy", "create", "ops", "--step", "admin")
run("export", files)
check("Nothing to change" in run("apply", files, "--prune", "-y"), "the export differs")
(files / "settings.yaml").write_text(
    "settings:\n  public_url: https://three.example\n  heartbeat_url: %s/new\n  self_monitoring_policy: ops\n"
    "  s3_endpoint: ''\n" % base)
said = at(first, "apply", files, "--prune", "-y")
check("(hidden)" in said and "/new" not in said and "fra-1 overrides" in said, said)
check("Nothing to change" in run("apply", files, "--prune", "-y"), "a second apply changes something")
check("ops" in run("service", "show", "watchfire"), "the owners' service lacks the policy")
follows(third, "pager.public_url", "https://three.example", "CLUSTER")
check(not shown(third)["settings"].get("hasS3Secret"), "the secret has outlived its endpoint")
wait_for("the new heartbeat", lambda: "/new " in requests, 60)

step("the settings hold after a restart without a quorum")
for server in servers:
    server.stop()
third.log.write_text("")
third.process = type(third.process)([BUILD / "watchfired", "serve"], third.log, third.env)
wait_for("the restart", lambda: third.printed("listening"), 60)
log = third.log.read_text()
check(0 <= log.find("settings changed") < log.find("listening"), log)
follows(third, "pager.public_url", "https://three.example", "CLUSTER")
third.stop()
