#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""From an empty directory to three regions. The first server dies, and a page still has a working link."""
import http.server
import json
import re
import shutil
import subprocess
import threading
import urllib.request

from harness.lib import check, step, wait_for
from harness.local_server import BUILD, Server
from harness.regions import join, roles, status, wait_for_voters

pages = []


class Phone(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        pages.append({**json.loads(body), "signed": "Watchfire-Signature" in self.headers})
        self.send_response(204)
        self.end_headers()

    def log_message(self, *args):
        pass


phone = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Phone)
threading.Thread(target=phone.serve_forever, daemon=True).start()
browser = urllib.request.build_opener(urllib.request.ProxyHandler({}))

step("one command starts the first server")
fra = Server().start("--name", "fra-1", "--region", "fra")
laptop = Server()  # only its CLI is used
shutil.copytree(fra.dir / "admin", laptop.home / ".config/watchfire")
fra.cli("provider", "create", "phone", "webhook", "--url", "http://127.0.0.1:%d/" % phone.server_port)
subprocess.run([BUILD / "watchfire", "provider", "secret", "phone"], input=b"a signing key", env=fra.env, check=True)
contact = fra.cli("contact", "add", "webhook", "admin", "--rule", "high", "-q")
fra.cli("contact", "verify", contact, re.search(r"\d{6}", wait_for("the code", lambda: pages, 60)[0]["text"])[0])
fra.cli("policy", "create", "me", "--step", "admin 5m")
fra.cli("service", "create", "shop", "--policy", "me")

step("the second region is a standby, and the third makes three voters")
iad = join(fra, "iad-1")
check(iad.printed("caught up"), "no progress was shown")
check(roles(fra) == {"fra-1": "VOTER", "iad-1": "STANDBY"}, str(roles(fra)))
syd = join(fra, "syd-1")
wait_for("the new endpoint", lambda: syd.address in (fra.dir / "admin/config.yaml").read_text())
wait_for_voters(fra, "fra-1", "iad-1", "syd-1")
laptop.cli("alert", "list")
ca_key = (fra.dir / "ca/ca.key").read_bytes().splitlines()[2]

step("the same command line restarts a node, which has the CA key only encrypted")
iad.stop()
check(not any(ca_key in f.read_bytes() for f in iad.dir.rglob("*") if f.is_file()), "the CA key was copied")
iad.start("--join", iad.token)

step("the first server dies, and the CLI finds the others")
fra.process.kill()
wait_for("a new leader", lambda: status(laptop).get("leader") in ("iad-1", "syd-1"), 60, 0.3)
alert = laptop.cli("alert", "trigger", "shop", "Checkout is down", "--severity", "critical", "-q")
page = wait_for("the page", lambda: [p for p in pages if "Checkout is down" in p["text"]], 90)[0]
check(page["signed"] and "no_quorum" not in page, str(page))

step("the link in the page acknowledges the alert")
check("Checkout is down" in browser.open(page["link"], timeout=30).read().decode(), page["link"])
browser.open(page["link"] + "/ack", b"", timeout=30).read()
check("ALERT_STATE_ACKNOWLEDGED" in laptop.cli("alert", "show", alert, "--json"), "the alert is not acknowledged")

step("another server invites a replacement at the same address")
shutil.rmtree(fra.dir)
wait_for("the verdict", lambda: "fra is lost" in laptop.cli("log", "show"), 60, 0.3)
join(laptop, "fra-2", fra)
wait_for_voters(laptop, "fra-2", "iad-1", "syd-1")
laptop.cli("cluster", "remove", "fra-1", "-y")
for server in fra, iad, syd:
    server.stop()
