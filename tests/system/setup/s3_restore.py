#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""All servers are destroyed. The bucket and the backup key restore the cluster at a new address."""
import concurrent.futures
import http.server
import json
import re
import shutil
import subprocess
import threading

from harness.lib import check, covered, step, wait_for
from harness.local_server import BUILD, Server
from harness.regions import join, roles, status
from harness.restoring import FAST
from harness.s3_server import S3, SECRET

URL = "s3://backups/prod"
messages = []


class Ntfy(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        messages.append("%s %s" % (self.headers["authorization"], self.rfile.read(int(self.headers["content-length"]))))
        self.do_GET()

    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b'{"id":"1","healthy":true}')

    def log_message(self, *args):
        pass


def message(pattern):
    return wait_for(pattern, lambda: re.search(pattern, "\n".join(messages)), 60)


def restore(server, code, text, *flags, backup_key=None, source=URL, secret=SECRET):
    env = {**server.env, "AWS_ACCESS_KEY_ID": "reader", "AWS_SECRET_ACCESS_KEY": secret, "TMPDIR": str(server.home)}
    done = subprocess.run([BUILD / "watchfired", "restore", "--from", source, "--s3-endpoint", s3.endpoint, *flags],
                          input=backup_key or key, env=env, text=True, capture_output=True, timeout=120)
    check(done.returncode == code and re.search(text, done.stdout + done.stderr, re.S),
          "%s: exit %d: %s%s" % (flags, done.returncode, done.stdout, done.stderr))
    check(not list(server.home.glob("watchfire-check-*")), "the check left its directory")
    check(code == 0 or not list(server.dir.glob("*")), "the failed restore left files")


def in_effect(server):
    shown = json.loads(server.cli("settings", "show", "--node", server.address, "--json"))
    return {row["key"]: (row.get("value"), row["source"].split("_")[-1]) for row in shown["inEffect"]}


ntfy = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Ntfy)
threading.Thread(target=ntfy.serve_forever, daemon=True).start()
s3 = S3()

step("a cluster with a provider secret backs up to the bucket, and a joined server follows the cluster's target")
# A restored cluster watches the bucket for ten check intervals of these servers.
first = Server().start("--name", "fra-1", "--admin", "ada", "--public-url", "https://one.example", *FAST)
first.cli("settings", "set", "--s3-url", URL, "--s3-endpoint", s3.endpoint, "--s3-access-key-id", "full")
subprocess.run([BUILD / "watchfire", "settings", "s3-secret"], input=SECRET.encode(), env=first.env, check=True)
key, = first.printed(r"AGE-SECRET-KEY-\w+")
second = join(first, "iad-1", flags=FAST)
first.cli("provider", "create", "push", "ntfy", "--url", "http://127.0.0.1:%d" % ntfy.server_port)
subprocess.run([BUILD / "watchfire", "provider", "secret", "push"], input=b"tk_hunter2", env=first.env, check=True)
contact = first.cli("contact", "add", "ntfy", "adas-topic", "-q")
first.cli("contact", "verify", contact, message(r"code is (\d{6})")[1])
first.cli("policy", "create", "me", "--step", "ada 5m")
first.cli("service", "create", "shop", "--policy", "me")
index = int(status(first)["commitIndex"])
with concurrent.futures.ThreadPoolExecutor(4) as pool:  # these fill the first page of a listing
    list(pool.map(lambda n: check(s3.request("PUT", "/prod/0-%04d" % n)[0] == 200, "upload"), range(1001)))
wait_for("the backups", lambda: s3.reaches("prod", index) and second.printed("the state is uploaded"), 90, 1)

step("--check proves the restore while the cluster runs, and a real restore is refused")
new = Server()
restore(new, 0, r"Services +1\n.*Secrets +1 of 1 .*Check passed", "--check")
restore(new, 67, "the cluster is running: fra-1 answers")
restore(new, 67, "SignatureDoesNotMatch", "--check", secret="wrong")
restore(new, 67, "no recovery bundle", "--check", source="s3://backups/other")
restore(new, 67, "check for typos", "--check", backup_key=key[:-1])
restore(new, 0, "Check passed", "--check", source=URL + "/" + s3.names("prod", ".state.age")[-1])
restore(new, 0, "Check passed", "--check", source=first.dir / "data/backups")
(first.home / "manual.db").touch()
restore(new, 67, "manual backup needs --config", "--check", source=first.home / "manual.db")
printed = subprocess.run([BUILD / "watchfired", "recovery-key"], input=key, text=True, capture_output=True,
                         check=True).stdout
check(re.search(r"recovery_key: \S+", printed)[0] in (second.dir / "watchfired.yaml").read_text(), printed)

step("--check fails if a log is damaged")
wait_for("the local log", lambda: covered(first.dir / "data/backups")[0] >= index, 60)
damaged = shutil.copytree(first.dir / "data/backups", new.home / "damaged", ignore=shutil.ignore_patterns("backup-*"))
for log in damaged.glob("*.log.age"):
    log.write_bytes(log.read_bytes()[:-1])
restore(new, 67, "check failed: a log file is missing or damaged", "--check", source=damaged)

step("both keys are rotated, and the first backups after `ca drop` pass the check")
first.cli("cluster", "rotate-key")
first.cli("ca", "add")
ca = first.cli("ca", "drop", "-y", "-q")
first.cli("service", "create", "late", "--policy", "me")
index = int(status(first)["commitIndex"])
restore(new, 0, "Check passed", "--check")
wait_for("the backups", lambda: s3.reaches("prod", index), 90, 0.3)
restore(new, 0, r"Services +2\n.*CA +restored.*Check passed", "--check")
laptop = Server()
shutil.copytree(first.dir / "admin", laptop.home / ".config/watchfire")

step("all servers are destroyed, and one command restores the cluster at a new address")
for server in first, second:
    server.process.kill()
    shutil.rmtree(server.dir)
restore(new, 78, "not an admin", "--admin", "nobody")
(new.home / "key.txt").write_text("# the backup key\n%s\n" % key)
restore(new, 0, r"Services +2\n.*CA +restored.*for user ada.*iad-1 at", "--name", "ams-1", "--region", "ams",
        "--key-file", new.home / "key.txt", backup_key="unused")
restore(Server(), 67, "is not empty", "--dir", new.dir)
new.start()

step("it has the rotated CA, and follows the cluster's settings")
check(new.cli("ca", "show", "-q") == ca == (new.dir / "ca.pem").read_text().strip(), "another CA")
check("late" in laptop.cli("service", "list", "--endpoint", new.address), "the admin's earlier certificate is refused")
config = (new.dir / "watchfired.yaml").read_text()
check(not re.search("s3_|public_url", config), config)
check(in_effect(new)["backup.s3_secret_access_key"] == ("(hidden)", "CLUSTER"), str(in_effect(new)))
new.cli("settings", "set", "--public-url", "https://two.example")
wait_for("the new URL", lambda: in_effect(new)["pager.public_url"] == ("https://two.example", "CLUSTER"), 60, 0.3)

step("it pages through the provider, invites another server, and backs up again")
new.cli("alert", "trigger", "shop", "After the disaster")
message("Bearer tk_hunter2 .*After the disaster")
join(new, "sin-1")
check(set(roles(new)) == {"ams-1", "sin-1"}, str(roles(new)))
wait_for("the upload", lambda: new.printed("the state is uploaded"), 60)
restore(Server(), 0, r"made by (ams|sin)-1.*Secrets +1 of 1 .*Check passed", "--check")

step("the restored cluster can rotate both keys again")
new.cli("cluster", "rotate-key")
new.cli("ca", "add")
check(new.cli("ca", "drop", "-y", "-q") != ca, "the CA is unchanged")

step("a cluster that keeps its CA key on one server is restored with a new CA")
holder, heir = Server().start("--ca-storage", "server"), Server()
wait_for("a backup", lambda: holder.printed("the state is backed up"), 60)
holder.stop()
restore(heir, 0, "CA +new", source=holder.dir / "data/backups", backup_key=holder.printed(r"AGE-SECRET-KEY-\w+")[0])
check((holder.dir / "ca.pem").read_text() in (heir.dir / "ca/retired.pem").read_text(), "the old CA is not kept")
heir.start().cli("whoami")
print("ok")
