# SPDX-License-Identifier: Apache-2.0
"""A cluster whose nodes have the bug of chaos/planted_bug.c, and restart as under a service manager."""
import collections
import contextlib
import http.client
import http.server
import json
import os
import pathlib
import subprocess
import threading
import time

from . import pages, procs, watchfire

MARKER = "plantedbug"
OPERATOR, OWNER = "olga", "owen"  # the owner is on call for s0, the service that the bugs concern
TELEGRAM_UPDATE = dict(update_id=1, message=dict(chat=dict(id=1, type="private"), text="/start"))


class Failed(Exception):
    pass


def wait_for(what, condition, seconds=pages.PATIENCE_S):
    end = time.monotonic() + seconds
    while not (result := condition()):
        if time.monotonic() > end:
            raise Failed(f"waited {seconds} s for {what}")
        time.sleep(0.2)
    return result


class Answer(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.server.paths.append(self.path)
        if self.path == "/slow":
            self.server.release.wait()
        marked = "/marked" in self.path or self.path.endswith("/getUpdates")
        body = json.dumps(dict(ok=True, result=[TELEGRAM_UPDATE], note=MARKER if marked else ""))
        with contextlib.suppress(OSError):
            self.wfile.write(b"HTTP/1.0 200 OK\r\n\r\n" + body.encode())

    do_POST = do_GET


class Remote(http.server.ThreadingHTTPServer):
    """A probe's target, a webhook's receiver and Telegram. /marked and Telegram's updates contain the marker."""

    def __init__(self):
        super().__init__(("127.0.0.1", 0), Answer)
        self.url, self.paths = "http://127.0.0.1:%d" % self.server_port, []
        self.release = threading.Event()  # /slow waits for it
        threading.Thread(target=self.serve_forever, daemon=True).start()


class Pager(pages.Pager):
    """Reuses a connection per thread: handshakes would be half of the setup's CPU time."""

    def __init__(self, cluster):
        self.connections = collections.defaultdict(lambda: self.connect(cluster.nodes[0]))
        super().__init__(cluster)

    def post(self, path, body, connection=None):
        return super().post(path, body, connection or self.connections[threading.get_ident()])


class Supervisor:
    """Runs one node. Changes to `program` and `environment` apply from its next start."""

    def __init__(self, cluster, node, restart_s):
        self.node, self.program, self.restart_s = node, cluster.program, restart_s
        self.bug_log = pathlib.Path(node.config + ".fired")
        self.bug_log.touch()
        self.environment = dict(
            os.environ, WF_BUG=str(cluster.bug), WF_BUG_LOG=str(self.bug_log),
            LD_PRELOAD=os.path.join(os.path.dirname(cluster.program), "chaos", "libplanted_bug.so"))
        self.process, self.exits, self.stopping = None, [], threading.Event()
        self.thread = threading.Thread(target=self.run, daemon=True)
        self.thread.start()

    def run(self):
        while not self.stopping.is_set():
            with open(self.node.log, "ab") as log:
                self.process = subprocess.Popen(
                    ["setpriv", "--pdeathsig", "KILL", "--", "prlimit", "--core=0", self.program, "--config",
                     self.node.config, *([] if self.exits else ["--bootstrap"])],
                    env=self.environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log, start_new_session=True)
            self.exits.append(self.process.wait())
            for name in "faketime_shm_%d", "sem.faketime_sem_%d":  # libfaketime cleans up only after a normal exit
                pathlib.Path("/dev/shm", name % self.process.pid).unlink(missing_ok=True)
            self.stopping.wait(self.restart_s)

    def stop(self):
        self.stopping.set()
        while self.thread.is_alive():
            if self.process:
                self.process.kill()
            self.thread.join(0.1)

    def fired(self):
        """The number of the node's processes in which the bug has fired."""
        return len(set(self.bug_log.read_text().split()))


class BuggyCluster(watchfire.Cluster):
    """A context manager. The operator and the owner can be paged, and `pager` receives the pages."""

    def __init__(self, n, restart_s=1):
        self.home = pathlib.Path(procs.directory("wf-bugs-"))
        super().__init__(str(self.home), n, level="info")
        self.bug, self.remote = self.home / "bug", Remote()
        key = self.home / "pager.key"
        key.touch(0o600)
        key.write_text(os.urandom(32).hex())
        for node in self.nodes:
            with open(node.config, "a") as config:
                config.write("pager: {key_file: %s}\n" % key)
        self.supervisors = [Supervisor(self, node, restart_s) for node in self.nodes]
        procs.before_removal(self.stop)
        wait_for("the nodes to start", self.all_ready)
        self.pager = Pager(self)
        self.pager.person(OPERATOR)
        self.pager.call("AccessService/GrantRole", name=OPERATOR, kind="ACTOR_KIND_USER", role="ROLE_ADMIN")
        self.add_service(0, OWNER)

    def __enter__(self):
        return self

    def __exit__(self, failure, *_):
        self.stop()
        for node in self.nodes if failure else []:
            lines = pathlib.Path(node.log).read_text(errors="replace").splitlines()
            print("--- warnings of " + node.name, *[line for line in lines if "level=info" not in line][-15:], sep="\n")

    def stop(self):
        for supervisor in self.supervisors:
            supervisor.stop()

    def all_ready(self):
        return all(self.ready(node) for node in self.nodes)

    def add_service(self, number, person):
        self.pager.person(person)
        self.pager.service(number, (person, 7200))

    def plant(self, fault, function):
        self.bug.write_text(f"{fault} {function}")

    def fired(self):
        return sum(supervisor.fired() for supervisor in self.supervisors)

    def exits(self):
        return sum(len(supervisor.exits) for supervisor in self.supervisors)

    def post(self, node, path, body, token=None, seconds=3):
        """One attempt: (status, text). The status is 0 without an answer."""
        headers = {"Content-Type": "application/json", **({"Authorization": "Bearer " + token} if token else {})}
        try:
            with contextlib.closing(self.pager.connect(node, seconds)) as connection:
                connection.request("POST", path, json.dumps(body).encode(), headers)
                answer = connection.getresponse()
                return answer.status, answer.read().decode()
        except (OSError, http.client.HTTPException) as error:
            return 0, str(error)

    def send_alert(self, service, key, summary, **payload):
        """Tries each node once, as a monitoring system does. True if a node has accepted the alert."""
        event = dict(routing_key="%032d" % service, event_action="trigger", dedup_key=key,
                     payload=dict(payload, summary=summary))
        return any(self.post(node, "/v2/enqueue", event)[0] == 202 for node in self.nodes)

    def alerts(self, prefix, **filters):
        alerts = self.pager.call("AlertService/ListAlerts", pageSize=1000, **filters).get("alerts", [])
        return [alert for alert in alerts if alert["signal"].get("key", "").startswith(prefix)]

    def crash_alerts(self, **filters):
        """Those about work that is set aside."""
        return [alert for alert in self.alerts("crash/", **filters) if alert["signal"]["key"] != "crash/restarts"]
