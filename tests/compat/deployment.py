# SPDX-License-Identifier: Apache-2.0
"""The cluster of the fixtures: three nodes, the CLI and a webhook receiver.

Stored data contains addresses and times. So the cluster runs on fixed ports in a private network namespace, and
libfaketime sets the clock of its binaries.
"""
import hmac
import http.client
import http.server
import json
import os
import pathlib
import ssl
import subprocess
import sys
import threading
import types
import uuid

import common
from harness.lib import check, clock_ahead, procs, wait_for
from harness import switchboard

NODES = {"fra-1": "127.0.0.1:7411", "iad-1": "127.0.0.1:7412", "syd-1": "127.0.0.1:7413"}
PUBLIC_URL = "https://page.example.org"
WEBHOOK_PORT, WEBHOOK_SECRET = 7400, "fixture-webhook-secret"
X509_V_FLAG_NO_CHECK_TIME = 0x200000
PATIENCE_S = 90


def enter_private_network():
    """Starts the script again in a network namespace that has only loopback."""
    if not os.environ.pop("WF_PRIVATE_NETWORK", None):
        os.execvpe("unshare", ["unshare", "--net", *(["--map-root-user"] if os.geteuid() else []),
                               sys.executable, *sys.argv], dict(os.environ, WF_PRIVATE_NETWORK="1"))
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)


def real_time():
    """The time to which libfaketime adds its offset, also when this script itself runs under faketime."""
    return int(subprocess.check_output(["date", "+%s"], env={}))


class Webhook(http.server.BaseHTTPRequestHandler):
    """Keeps the requests that are signed with the secret: pages at /, and events of outgoing webhooks elsewhere.
    Below /slack it takes chat messages."""

    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if self.path.startswith("/slack"):
            return self.answer_as_slack(body)
        signed = dict(part.split("=") for part in self.headers.get("Watchfire-Signature", "t=,v1=").split(","))
        valid = hmac.new(WEBHOOK_SECRET.encode(), signed["t"].encode() + b"." + body, "sha256").hexdigest()
        refused = self.path in self.server.unavailable
        if signed["v1"] == valid and self.path == "/":
            self.server.pages.append(json.loads(body))
        elif signed["v1"] == valid and not refused:
            self.server.events.append((self.path, self.headers.get("Authorization"), body.decode()))
        self.send_response(503 if refused else 204)
        self.end_headers()

    def answer_as_slack(self, body):
        self.server.chat.append(body.decode())
        self.send_response(200)
        self.end_headers()
        self.wfile.write(b'{"ok": true, "channel": "C1", "ts": "1.1"}')

    def log_message(self, *args):
        pass


class Deployment:
    nodes = list(NODES)

    def __init__(self, build, now):
        self.build, self.offset = pathlib.Path(build), now - real_time()
        self.home = pathlib.Path(procs.directory("wf-compat-"))
        self.folder = self.home / "acme"
        self.processes, self.addresses = {}, dict(NODES)
        self.connections = {node: {} for node in self.nodes}  # the idle connection of each user
        self.webhook = http.server.ThreadingHTTPServer(("127.0.0.1", WEBHOOK_PORT), Webhook)
        self.webhook.pages, self.webhook.events, self.webhook.unavailable = [], [], {"/backlog"}
        self.webhook.chat = []
        threading.Thread(target=self.webhook.serve_forever, args=[0.05], daemon=True).start()

    def __enter__(self):
        return self

    def __exit__(self, failure, *rest):
        for name, process in self.processes.items():
            process.kill()
            if failure:
                print(f"--- log of {name}\n{process.tail()}")
        self.webhook.shutdown()
        self.webhook.server_close()

    def now(self):
        return real_time() + self.offset

    def add_node(self, node, address):
        """Includes a node that has joined in requests and in settle()."""
        self.nodes = [*self.nodes, node]
        self.addresses[node], self.connections[node] = address, {}

    def config(self, node):
        return self.folder / "nodes" / node / "watchfired.yaml"

    def data(self, node):
        return self.folder / "nodes" / node / "data"

    def adapt_config(self, node, pager_lines):
        """Makes a file from `watchfire init` fit for a test."""
        text = self.config(node).read_text().replace("/var/lib/watchfire", "data").replace("user: watchfire\n", "")
        self.config(node).write_text(text.replace("pager:\n", "pager:\n" + pager_lines) + (
            'raft: {election_timeout_ms: 1000, heartbeat_ms: 100}\n'
            'front: {threads: 1, memory_mib: 512}\nprobes: {deny: "10.9.0.0/16"}\n'))

    def binary(self, program):
        return self.build / program

    def argv(self, program, *args):
        return [*clock_ahead(self.offset), f"WATCHFIRE_CONFIG={self.folder}/users/root/config.yaml", "no_proxy=*",
                "ASAN_OPTIONS=verify_asan_link_order=0:" + os.environ.get("ASAN_OPTIONS", ""),
                self.binary(program), *args]

    def run(self, program, *args, stdin="", codes=(0,)):
        done = subprocess.run(self.argv(program, *args), input=stdin, capture_output=True, encoding="utf-8",
                              cwd=self.home, timeout=PATIENCE_S)
        check(done.returncode in codes, f"{program} {args} exited with {done.returncode}: {done.stdout}{done.stderr}")
        return done

    def cli(self, *args, **options):
        return self.run("watchfire", *args, **options).stdout

    def launch(self, node, *flags):
        self.connections[node].clear()
        self.processes[node] = procs.Process(self.argv("watchfired", "--config", self.config(node), *flags),
                                             self.home / f"{node}.log")
        return self.processes[node]

    def start(self, *flags):
        for node in self.nodes:
            self.launch(node, *flags)
        for node in self.processes:
            self.wait_until_ready(node)

    def wait_until_ready(self, node):
        process = self.processes[node]
        wait_for(node + " to be ready",
                 lambda: not process.alive() or self.http("/readyz", node=node).status == 200, PATIENCE_S)
        check(process.alive(), f"{node} exited with {process.child.returncode}")

    def unpack(self, release):
        subprocess.run(["tar", "-x", "--no-same-owner", "-f", release.fixtures / "cluster.tar.xz", "-C", self.home],
                       check=True)

    def start_and_migrate(self):
        self.start()
        wait_for("the migration", lambda: all(
            common.stored_schema(self.data(node)) == common.SCHEMA for node in self.nodes), PATIENCE_S)

    def stop(self):
        for node, process in self.processes.items():
            code = process.stop(PATIENCE_S)
            check(code == 0, f"{node} did not stop cleanly, but with {code}")

    def connect(self, node, user):
        tls = ssl.create_default_context(cafile=self.folder / "ca/ca.pem")
        tls.verify_flags = X509_V_FLAG_NO_CHECK_TIME
        if user:
            tls.load_cert_chain(self.folder / "users" / user / "user.pem", self.folder / "users" / user / "user.key")
        return http.client.HTTPSConnection(self.addresses[node], context=tls, timeout=30)

    def http(self, path, body=None, node="fra-1", user=None, keep_alive=False, **headers):
        """The status is 503 if the node does not answer. user names a client certificate."""
        is_json = isinstance(body, dict)
        headers["content-type"] = "application/json" if is_json else "application/x-www-form-urlencoded"
        connection = self.connections[node].pop(user, None) if keep_alive else None
        connection = connection or self.connect(node, user)
        try:
            connection.request("GET" if body is None else "POST", path, json.dumps(body) if is_json else body, headers)
            answer = connection.getresponse()
            text = answer.read().decode()
        except (OSError, http.client.HTTPException) as error:
            connection.close()
            return types.SimpleNamespace(status=503, text=str(error), headers={})
        if keep_alive:
            self.connections[node][user] = connection
        else:
            connection.close()
        return types.SimpleNamespace(status=answer.status, text=text, headers=answer.headers)

    def request(self, path, body=None, **options):
        """Like http(), and repeats the request while the node is unavailable."""
        return wait_for("an answer from " + path, lambda: (
            (answer := self.http(path, body, **options)).status not in (429, 503, 504) and answer), PATIENCE_S)

    def call(self, method, request, node="fra-1", user="root"):
        """method is like "Alert/GetAlert"."""
        answer = self.request("/watchfire.v1." + method.replace("/", "Service/"), request, node=node, user=user,
                              keep_alive=True)
        check(answer.status == 200, f"{method} {request}: {answer.text}")
        return json.loads(answer.text)

    def write(self, method, by="root", **request):
        return self.call(method, dict(request, requestId=uuid.uuid4().hex), user=by)

    def event(self, key, name, action="trigger", **payload):
        answer = self.request("/v2/enqueue", dict(routing_key=key, event_action=action, dedup_key=name,
                                                  payload=dict(dict(summary=name), **payload)))
        check(answer.status == 202, f"{action} of {name}: {answer.text}")
        return answer

    def leave_voicemail(self, caller, message):
        """Calls the hotline as Twilio would."""
        def post(url, body, headers):
            answer = self.request(url.removeprefix(PUBLIC_URL), body, **headers)
            return answer.status, answer.text.encode()
        switchboard.Call(post, None, PUBLIC_URL + "/twilio/hotline/night", caller, [], message).run()

    def primary_pager_event(self, action, key):
        now = self.now() + 2  # an event that is older than its alert would not count
        answer = self.request("/hooks/primary/opsgenie", dict(action=action, source=dict(type="web"), alert=dict(
            alertId="1", alias=key, message=key, username="pat@example.org", createdAt=now * 1000,
            updatedAt=now * 1000)), authorization="Bearer " + WEBHOOK_SECRET)
        check(answer.status == 202, f"{action} by the primary pager: {answer.text}")

    def rotate_key(self):
        """Fails unless every stored secret can be decrypted."""
        self.write("Encryption/RotateKey")
        rotation = wait_for("the key rotation", lambda: (
            "finishedAt" in (seen := self.call("Encryption/GetKeyRotation", {})) and seen), PATIENCE_S)
        check(not rotation.get("valuesLeft"), f"some secrets are unreadable: {rotation}")

    def pages(self, user, words):
        return [page for page in self.webhook.pages if page["to"] == user and words in page["title"]]

    def page(self, user, words):
        return wait_for(f'a page to {user} with "{words}"', lambda: self.pages(user, words), PATIENCE_S)[0]

    def webhook_event(self, path, words):
        """Waits for an event of an outgoing webhook, and returns its Authorization header."""
        return wait_for(f'an event at {path} with "{words}"', lambda: [
            header for at, header, body in self.webhook.events if at == path and words in body], PATIENCE_S)[0]

    def alert(self, key):
        """The newest alert with that deduplication key, or {}."""
        alerts = self.call("Alert/ListAlerts", {})["alerts"]
        return next((alert for alert in alerts if alert["signal"].get("key") == key), {})

    def settle(self):
        """Waits until all nodes have applied the same entries, and returns (index, digest)."""
        def level():
            seen = [self.call("Cluster/GetClusterStatus", {}, node) for node in self.nodes]
            return len({status["appliedIndex"] for status in seen}) == 1 and seen
        seen = wait_for("all nodes to reach one index", level, PATIENCE_S)
        check(len({status["digest"] for status in seen}) == 1, f"the digests differ: {seen}")
        return int(seen[0]["appliedIndex"]), seen[0]["digest"]
