# SPDX-License-Identifier: Apache-2.0
"""A cluster whose nodes crash on a word in an event, and are restarted as by a service manager."""
import contextlib
import http.client
import json
import ssl
from concurrent.futures import ThreadPoolExecutor

from harness.lib import Cli, Cluster, check, planted, wait_for

POISON, FIXED = "hemlock", "no such word"


class CrashingCluster(Cluster):
    def __init__(self, n=3):
        super().__init__(n)
        self.immune, self.down = set(), set()

    def start_node(self, node, prefix=()):
        super().start_node(node, planted(node, FIXED if node in self.immune else POISON))

    def until(self, what, condition, seconds=60):
        """Waits, and meanwhile restarts the nodes that crash."""
        def supervised():
            self.revive(*[node for node in self.nodes if node not in self.down and not node.process.alive()])
            return condition()
        return wait_for(what, supervised, seconds, 0.3)

    def kill(self, *nodes):
        for node in nodes:
            self.down.add(node)
            node.process.kill()

    def revive(self, *nodes):
        for node in nodes:
            self.start_node(node)
            self.down.discard(node)

    def restart(self, immune=()):
        self.kill(*self.nodes)
        self.immune = set(immune)
        self.revive(*self.nodes)

    def post(self, node, path, body, token=None):
        """(HTTP status, JSON); the status is 0 without an answer."""
        tls = ssl.create_default_context(cafile=self.ca)
        tls.load_cert_chain(*self.admin)
        headers = {"Content-Type": "application/json", **({"Authorization": "Bearer " + token} if token else {})}
        with contextlib.suppress(OSError, http.client.HTTPException), contextlib.closing(
                http.client.HTTPSConnection(node.admin, context=tls, timeout=10)) as connection:
            connection.request("POST", path, json.dumps(body), headers)
            answer = connection.getresponse()
            return answer.status, json.loads(answer.read())
        return 0, {}

    def call(self, node, method, token=None, **request):
        return self.post(node, "/watchfire.v1." + method, request, token)

    def skip_status(self, node):
        return self.call(node, "ClusterService/GetSkipStatus")[1]

    def poison(self, text=POISON):
        """Adds a note at all nodes at once, as retries with one request ID."""
        with ThreadPoolExecutor() as pool:
            return list(pool.map(lambda node: self.call(
                node, "IncidentService/AddNote", incidentId=self.incident, text=text, requestId=text.encode().hex()),
                self.nodes))

    def await_parked(self, count=2, seconds=60):
        """Returns the nodes that have crashed twice, once no node is ready."""
        def parked():
            found = [node for node in self.nodes if "crashedIndex" in self.skip_status(node)]
            return len(found) >= count and not any(map(self.ready, set(self.nodes) - self.immune)) and found
        return self.until("%d parked nodes" % count, parked, seconds)

    def await_agreement(self):
        self.until("all nodes to be ready", lambda: all(map(self.ready, self.nodes)))
        self.settle()  # compares the digests
        check(not any("is fenced" in node.process.tail(100000) for node in self.nodes), "a node has diverged")

    def skip(self, expected, words, *flags):
        with ThreadPoolExecutor() as pool:
            run = pool.submit(Cli(self), "cluster", "skip", *flags)
            self.until("cluster skip", run.done, 90)
        code, out, err = run.result()
        print(err + out, end="")
        check(code == expected and words in err + out, "cluster skip exited with %d" % code)

    def skips(self):
        """The texts of the events."""
        return [event.str(7) for event, _ in self.record(self.nodes[0])
                if 41 in event and event.message(41).int(1) == 1820]
