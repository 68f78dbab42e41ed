#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Pages leave while one name server is silent, and while all are. Runs in namespaces that have only loopback."""
import http.server
import json
import os
import pathlib
import socket
import struct
import subprocess
import sys
import threading

from harness.lib import Cli, InitCluster, check, step, wait_for
from harness.providers import SNS
from harness.pager_cluster import Pager

HOST = SNS  # the name in the mocks' certificate; here it resolves to loopback
CONTACTS = dict(email="ada@example.org", webhook="hook", ntfy="topic")
answering, heartbeats = {"127.0.0.3"}, []


def name_server(address):
    """Answers 127.0.0.1 for every name while its address is in `answering`."""
    def serve():
        while True:
            query, peer = server.recvfrom(512)
            end = query.index(0, 12) + 5
            found = query[end - 4:end - 2] == b"\0\1"
            record = struct.pack(">3HIH4B", 0xc00c, 1, 1, 1, 4, 127, 0, 0, 1)
            if address in answering:
                head = query[:2] + struct.pack(">5H", 0x8180, 1, found, 0, 0)
                server.sendto(head + query[12:end] + record * found, peer)
    server = socket.socket(type=socket.SOCK_DGRAM)
    server.bind((address, 53))
    threading.Thread(target=serve, daemon=True).start()


class Receiver(http.server.BaseHTTPRequestHandler):
    def log_message(self, *args):
        pass

    def do_GET(self):
        heartbeats.append(self.path)
        self.wfile.write(b"HTTP/1.0 200 OK\r\n\r\n")

    def do_POST(self):
        page = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        c.world.keep(self.headers["Host"], page["to"], page["text"])
        self.wfile.write(b"HTTP/1.0 200 OK\r\n\r\n")


class NamedPager(Pager):
    """ntfy goes through a proxy with a host name. The other providers are dialled directly."""

    def start_node(self, node, prefix=()):
        proxy = "https_proxy=http://%s:x@proxy.test:%d" % (node.name, self.world.proxy.server_port)
        InitCluster.start_node(self, node, ["env", "-u", "RES_OPTIONS", "no_proxy=test," + HOST, proxy])


def caches():
    return [pathlib.Path(node.data, "dns-cache") for node in c.nodes]


if sys.argv[1:] != ["inside"]:
    os.execvp("unshare", ["unshare", "--map-root-user", "--net", "--mount", sys.executable, __file__, "inside"])
check(not pathlib.Path("/proc/net/route").read_text().splitlines()[1:], "run this test without arguments")
subprocess.run(["ip", "link", "set", "lo", "up"], check=True)

with NamedPager("  provider_probe_seconds: 2\n  last_gasp_seconds: 6\n  heartbeat_url: https://%s/\n"
                "  public_addresses: ['member.test:444']\n" % HOST) as c:
    for name, text in (("resolv.conf", "nameserver 127.0.0.2\nnameserver 127.0.0.3\n"),
                       ("nsswitch.conf", "hosts: files dns\n"), ("hosts", "127.0.0.1 localhost\n")):
        pathlib.Path(c.home, name).write_text(text)
        subprocess.run(["mount", "--bind", os.path.join(c.home, name), "/etc/" + name], check=True)
    name_server("127.0.0.2")
    name_server("127.0.0.3")
    receiver = http.server.ThreadingHTTPServer(("127.0.0.1", 443), Receiver)
    receiver.socket = c.world.tls.wrap_socket(receiver.socket, server_side=True, do_handshake_on_connect=False)
    receiver.handle_error = lambda *args: None  # nodes refuse the certificate for wrong.test
    threading.Thread(target=receiver.serve_forever, daemon=True).start()
    c.start()
    cli = Cli(c)

    step("the first name server is silent: messages, probes and the CLI use the second")
    c.provider("email", "email", url="smtp://%s:%d" % (HOST, c.world.mail.port))
    c.provider("webhook", "webhook", url="https://%s/" % HOST)
    c.provider("ntfy", "ntfy")
    c.call("ServiceService/CreateService", service=dict(name="web"))
    for name, target in ("record", "dns://shop.test"), ("port", "tcp://shop.test:443"):
        cli.ok("probe", "add", target, "--name", name, "--service", "web", "--every", "5s", "--timeout", "4s",
               "--down-after", "0")
    c.person("ada", **CONTACTS)
    c.person("bob", webhook="bob")
    for name in "record", "port":
        wait_for("the probe " + name, lambda: "_UP" in cli.ok("probe", "show", name, "--json"), 60, 0.5)
    named = Cli(c)
    named.argv[2] = "node.test:" + c.nodes[0].address.split(":")[1]
    code, _, error = named("cluster", "status")
    check(code == 0 or "certificate" in error, error)
    c.provider("webhook", "a-wrong-name", url="https://wrong.test/")
    names = {HOST, "proxy.test", "wrong.test", "member.test"}
    wait_for("every node to save the addresses", lambda: all(
        f.exists() and names <= set(f.read_text().split()) for f in caches()), 60)

    step("DNS is down and every node restarts: pages and the heartbeat use the saved addresses")
    answering.clear()
    for node in c.nodes:
        node.process.kill()
    heartbeats.clear()
    for node, cache in zip(c.nodes, caches()):
        cache.write_bytes(b"\n\xff\0 x\n" + b"y" * 2000 + b"\n" + cache.read_bytes().replace(b" ", b" 1.2.3,"))
        c.start_node(node)
    c.wait()
    c.page("ada")
    for address in CONTACTS.values():
        text = c.take(address).text
        check("Please respond: come" in text, f"{address} got no page, but: {text}")
    wait_for("a heartbeat", lambda: heartbeats, 90)

    step("so does a node without a quorum")
    for node in c.nodes[1:]:
        node.process.kill()
    member = socket.create_server(("127.0.0.1", 444))
    member.settimeout(60)
    call = dict(targets=["bob"], why="come", requestId="without-quorum")
    wait_for("the spool", lambda: c.post(c.nodes[0], "AlertService/CallPeople", call)[0] == 200, 60)
    check("no quorum" in c.take("bob").text, "the page has no mark")
    check(member.accept()[0].recv(1) == b"\x16", "the node does not dial other members to share its spool")
    check(all(m.provider != "wrong.test" for m in c.world.messages()), "a certificate for another name was accepted")
