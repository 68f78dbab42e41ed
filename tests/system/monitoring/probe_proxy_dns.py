#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Probes through a proxy while the server's DNS is silent or slow. Runs in namespaces that have only loopback."""
import json
import os
import pathlib
import socketserver
import struct
import subprocess
import sys
import threading

from harness.http_mock import HttpMock, Response
from harness.lib import check, step
from harness.local_server import Server
from harness.waiting import wait_for

late_answer = threading.Event()


class NameServer(socketserver.BaseRequestHandler):
    """Answers only for late.test, with the blocked address 127.0.0.9, and only while late_answer is set."""

    def handle(self):
        query, channel = self.request
        if b"\4late\4test" not in query:
            return
        late_answer.wait()
        end = query.index(0, 12) + 5
        found = query[end - 4:end - 2] == b"\0\1"
        head = query[:2] + struct.pack(">5H", 0x8180, 1, found, 0, 0)
        record = struct.pack(">3HIH4B", 0xc00c, 1, 1, 1, 4, 127, 0, 0, 9)
        channel.sendto(head + query[12:end] + record * found, self.client_address)


def answer(request):
    return Response(302, headers={"Location": "http://other.test/"}) if request.path == "/moved" else Response(200)


def expect(name, text):
    wait_for(f"{name} to be {text}", lambda: text in json.loads(
        server.cli("probe", "show", name, "--json"))["probe"]["condition"]["summary"], 60)


def add(name, url, *flags):
    server.cli("probe", "add", url, "--name", name, "--proxy", proxy.url, "--within", "1s", "--down-after", "0", *flags)


if sys.argv[1:] != ["inside"]:
    os.execvp("unshare", ["unshare", "--map-root-user", "--net", "--mount", sys.executable, __file__, "inside"])
check(not pathlib.Path("/proc/net/route").read_text().splitlines()[1:], "run this test without arguments")
subprocess.run(["ip", "link", "set", "lo", "up"], check=True)

server = Server()
for file, content in ("resolv.conf", "nameserver 127.0.0.1\n"), ("nsswitch.conf", "hosts: files dns\n"):
    (server.home / file).write_text(content)
    subprocess.run(["mount", "--bind", server.home / file, "/etc/" + file], check=True)
server.start("--set", "probes.deny=127.0.0.9")
dns = socketserver.ThreadingUDPServer(("127.0.0.1", 53), NameServer)
dns.daemon_threads = True
threading.Thread(target=dns.serve_forever, daemon=True).start()

with HttpMock(answer) as proxy:
    step("silent DNS costs neither the timeout nor latency, also after a redirect")
    add("shop", "http://shop.test/moved", "--redirects", "1", "--max-latency-ms", "900", "--every", "1h")
    add("late", "http://late.test/", "--every", "1s")
    expect("shop", "up")
    expect("late", "up")

    step("a blocked address that arrives late applies to later checks, also while DNS is silent again")
    late_answer.set()
    expect("late", "forbidden")
    late_answer.clear()
    add("again", "http://late.test/again")
    expect("again", "forbidden")

    step("the server stops while lookups are running")
    server.stop()
print("ok")
