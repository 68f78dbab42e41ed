#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""`watchfire debug` collects from every member, also without a quorum, and leaves out what was planted."""
import http.server
import json
import subprocess
import tarfile
import threading

from harness.lib import check, procs, step, wait_for
from harness.local_server import BUILD, Server
from harness.regions import cli_fails, invite, status, wait_for_voters

PHONE, ALERT, PERSON = "+15551230199", "planted-alert-text", "plantedperson"
PROVIDER_SECRET, URL_SECRET, PING_SECRET, COMMAND_SECRET = ("planted-%s-secret" % kind for kind in "abcd")
PARTS = "status.json", "versions.txt", "configuration.txt", "metrics.txt", "log.txt"


class Provider(http.server.BaseHTTPRequestHandler):
    """Refuses each request, and quotes it, as real providers do."""

    def do_POST(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        body = json.dumps({"message": "cannot send %s to %s at %s" % (ALERT, PHONE, self.path)}).encode()
        self.send_response(400)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_GET = do_POST

    def log_message(self, *args):
        pass


def bundle(name):
    """Returns {path below the top directory: text}, after searching it for everything in `planted`."""
    path = fra.home / name
    check(fra.cli("debug", path, "-q") == str(path) and path.stat().st_mode & 0o077 == 0, "no private file")
    with tarfile.open(path) as archive:
        files = {m.name.split("/", 1)[1]: archive.extractfile(m).read().decode() for m in archive}
    leaks = [(file, line) for file, text in files.items() for line in text.splitlines()
             if any(secret in line for secret in planted)]
    check(not leaks, "the bundle has %s" % leaks)
    return files


provider = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Provider)
threading.Thread(target=provider.serve_forever, daemon=True).start()
url = "http://127.0.0.1:%d" % provider.server_port
settings = ["--set", "pager.heartbeat_url=%s/%s" % (url, PING_SECRET), "--set", "log.level=debug",
            "--set", "backup.program=false " + COMMAND_SECRET]
fra, iad, syd = Server().start("--name", "fra-1", "--region", "fra", *settings), Server(), Server()
tokens = [invite(fra, "iad-1", iad), invite(fra, "syd-1", syd)]
iad.start("--join", tokens[0])
syd.start("--join", tokens[1])
wait_for_voters(fra, "fra-1", "iad-1", "syd-1")

step("secrets, a phone number and an alert's text pass through the cluster")
fra.cli("provider", "create", "sms", "sms", "--url", "%s/%s" % (url, URL_SECRET), "--account", "AC1", "--sender",
        "+15551230100")
subprocess.run([BUILD / "watchfire", "provider", "secret", "sms"], input=PROVIDER_SECRET.encode(), env=fra.env,
               check=True, capture_output=True)
fra.cli("user", "set", PERSON, "responder")
fra.cli("contact", "add", "sms", PHONE)
fra.cli("policy", "create", "ops", "--step", "admin,%s 5m" % PERSON)
fra.cli("service", "create", "shop", "--policy", "ops")
fra.cli("alert", "trigger", "shop", ALERT)
viewer = json.loads(fra.cli("token", "create", "viewer", "--role", "viewer", "--owner", PERSON, "--json"))["secret"]
planted = [PHONE[2:], ALERT, PERSON, PROVIDER_SECRET, URL_SECRET, PING_SECRET, COMMAND_SECRET, viewer, *tokens,
           fra.cli("key", "create", "shop", "-q"), *fra.printed(r"AGE-SECRET-KEY-\w+"),
           *fra.printed(r"/login/link/(\S+)"),
           *[max(key.read_text().splitlines(), key=len) for key in fra.dir.rglob("*.key")]]
wait_for("the failed page", lambda: any(s.printed("attempt to page") for s in (fra, iad, syd)), 60)

step("only an admin gets logs and settings; the refusal puts the person's name into the log")
refused = fra.http("/watchfire.v1.DebugService/GetDebugInfo", "{}", Authorization="Bearer " + viewer)
check(refused.status == 403, refused.text)
wait_for("the name in the log", lambda: fra.printed("level=warn.*" + PERSON))

step("the bundle describes every member, and has none of them")
files = bundle("all.tar.gz")
check(files["errors.txt"] == "" and "NO_CONTACT_METHOD" in files["doctor.tsv"],
      files["errors.txt"] + files["doctor.tsv"])
for name in "fra-1", "iad-1", "syd-1":
    node = {part: files["nodes/%s/%s" % (name, part)] for part in PARTS}
    check(json.loads(node["status.json"])["node"] == name and "watchfired: " in node["versions.txt"], str(node))
    check("node.name: " + name in node["configuration.txt"] and node["metrics.txt"].endswith("# EOF\n"), str(node))
    check('msg="link to peer up" peer=' in node["log.txt"], node["log.txt"])
check("pager.heartbeat_url: (omitted)" in files["nodes/fra-1/configuration.txt"], "the setting is not listed")
check(any('msg="attempt to page"' in text for text in files.values()), "the failed page is not in any log")

step("a file is not overwritten")
cli_fails(fra, "--force", "debug", fra.home / "all.tar.gz")
cli_fails(fra, "No such file", "debug", fra.home / "missing/all.tar.gz")

step("a lone survivor that has restarted still answers")
for server in iad, syd, fra:
    server.process.kill()
fra.process = procs.Process([BUILD / "watchfired", "serve", *settings], fra.log, fra.env)
check(not status(fra).get("quorum"), "it has a quorum")
files = bundle("alone.tar.gz")
check(all("nodes/fra-1/" + part in files for part in PARTS) and "NO_QUORUM" in files["doctor.tsv"], files["errors.txt"])
check("iad-1" in files["errors.txt"] and "syd-1" in files["errors.txt"], files["errors.txt"])
