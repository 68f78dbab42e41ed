# SPDX-License-Identifier: Apache-2.0
"""Targets of probes that lie: row 48 of the matrix."""
import contextlib
import os
import socket
import socketserver
import threading

import nemesis
import net
import sandbox
from harness import pages
from registry import scenario

HOST = net.MGMT % 254
GROWTH_KIB = 32 * 1024  # an endless body brings 4 MiB each time


class Liar(socketserver.BaseRequestHandler):
    def handle(self):
        with contextlib.suppress(OSError):
            asked = self.request.recv(4096)
            first = b"302 Found\r\nLocation: /loop" if b"/loop" in asked else b"200 OK"
            self.request.sendall(b"HTTP/1.1 %s\r\nConnection: close\r\n\r\nthe database is gone" % first)
            while b"/endless" in asked:
                self.request.sendall(bytes(65536))


def resolve_to(w, address):
    with open(os.path.join(w.folder, "hosts"), "w") as hosts:
        hosts.write("127.0.0.1 localhost\n%s flip.test\n" % address)


def own_names(w):
    resolve_to(w, HOST)
    sandbox.run("mount", "--bind", os.path.join(w.folder, "hosts"), "/etc/hosts")  # in the run's own mounts


@scenario("lying-targets", rows=[48], nodes=3, topology="flat:80:3", prepare=own_names, downs=0)
def lying_targets(w):
    """200 with an error in the body, a redirect loop, an endless body, a handshake that hangs, a name that flips
    to a metadata service: each gets its class from every region, also from one without UDP, in bounded memory."""
    server, mute = socketserver.ThreadingTCPServer((HOST, 0), Liar), socket.create_server((HOST, 0), backlog=4096)
    server.daemon_threads = True
    threading.Thread(target=server.serve_forever, daemon=True).start()
    url, pager = "http://%s:%d/" % server.server_address, pages.Pager(w.cluster, HOST)
    pager.person("ana")
    pager.service(0, ("ana", 86400))
    nemesis.firewall(w, w.leader().where, "meta l4proto udp")
    before = {node: node.process.memory_kib() for node in w.nodes}

    def add(name, **probe):
        pager.call("ProbeService/CreateProbe", probe=dict(probe, name=name, service="s0", every="5s", timeout="2s"))

    def await_verdict(name, verdict, error=""):
        def reached():
            w.sleep(0.5)
            found = pager.call("ProbeService/GetProbe", name=name)["probe"].get("condition", {})
            return found.get("verdict") == "PROBE_VERDICT_" + verdict and \
                [vote.get("error", "") for vote in found["votes"]] == [error] * len(w.regions) and found["summary"]
        w.figure("%s: %s" % (name, w.wait_for("%s to be %s" % (name, verdict), reached, 90)))

    add("honest", url=url, canary=True)
    add("forbidden", url=url.replace(HOST, "flip.test"))
    await_verdict("forbidden", "UP")
    resolve_to(w, "169.254.169.254")
    lies = {"mismatch": dict(url=url, expect="all is well"), "redirects": dict(url=url + "loop", redirects=5),
            "too-large": dict(url=url + "endless"), "tls-timeout": dict(url="https://%s:%d/" % mute.getsockname())}
    for error, probe in lies.items():
        add(error, **probe)
    for error in ("forbidden", *lies):
        await_verdict(error, "DOWN", error)
    w.wait_for("a page", pager.pages)
    w.sleep(w.seconds)
    grown = max(node.process.memory_kib() - before[node] for node in w.nodes)
    w.figure("a node has grown by %d KiB at most" % grown)
    w.expect(grown < GROWTH_KIB, "a node has grown by %d KiB" % grown)
