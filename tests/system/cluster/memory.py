#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A node that is short of memory sheds the largest crowd, whatever holds the memory.
No crowd takes the descriptors that the node needs for its files."""
import contextlib
import http.client
import resource
import socket
import ssl

from harness.lib import Cluster, check, step, wait_for, watchfire
from hostile import wire

CROWD = 1500  # handshakes that never end, which no budget counts
resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)

with Cluster(n=1) as c:
    node = c.nodes[0]
    with open(node.config, "a") as config:
        config.write("front: {memory_mib: 48}\n")
    c.start()
    tls, out = ssl.create_default_context(cafile=c.ca), ssl.MemoryBIO()
    with contextlib.suppress(ssl.SSLWantReadError):
        tls.wrap_bio(ssl.MemoryBIO(), out, server_hostname="localhost").do_handshake()
    hello, held = out.read(), []

    def greeted():
        held.append(socket.create_connection(node.address.split(":"), 60, ("127.0.0.9", 0)))
        with contextlib.suppress(ConnectionError):
            held[-1].sendall(hello)
            return held[-1].recv(1)

    step("what strangers hold within the budgets does not make memory short")
    head = "POST %s HTTP/1.1\r\nHost: x\r\nContent-Type: application/proto\r\nContent-Length: 1000001\r\n\r\n"
    with contextlib.ExitStack() as bodies:
        for i in range(100):
            s = bodies.enter_context(wire.tls(c, node, source="127.0.3.%d" % (1 + i)))
            with contextlib.suppress(OSError):
                s.sendall((head % watchfire.ADD_NOTE).encode() + bytes(1000000))
        check(node.process.memory_kib() < 48 * 1024, "they hold %d KiB" % node.process.memory_kib())

    step("a crowd is turned away, and another address is served")
    check(not all(greeted() for _ in range(CROWD)), "all were let in: %d KiB" % node.process.memory_kib())
    check("front.memory_mib" in node.process.tail(100), "the log does not say why")
    other = http.client.HTTPSConnection(node.address, context=tls, timeout=60)
    other.request("GET", "/readyz")
    check(other.getresponse().status == 200, "the node is not ready")

    step("memory comes back, and so may the crowd")
    for s in held:
        s.close()
    wait_for("the shortage to end", lambda: "no longer low" in node.process.tail(100), 120)
    check(all(greeted() for _ in range(100)), "the address is still turned away")

for front in ("threads: 4", "connections_per_address: 100"):
    with Cluster(n=1) as c, contextlib.ExitStack() as crowd:
        step("a crowd leaves the node descriptors with " + front)
        node = c.nodes[0]
        with open(node.config, "a") as config:
            config.write("front: {%s}\n" % front)
        c.start_node(node, ["prlimit", "--nofile=1024"])
        c.wait()
        c.status(node, 30)  # connects before the crowd
        for i in range(1100):
            last = crowd.enter_context(socket.create_connection(node.address.split(":"), 60, ("127.0.1.%d" % (1 + i % 250), 0)))
        last.shutdown(socket.SHUT_WR)
        check(last.recv(1) == b"", "a silent client got an answer")
        check("cannot accept" not in node.process.tail(1000), "the crowd took all descriptors")
        node.client.call(watchfire.LOG + "VerifyLog", b"", 30)

with Cluster(n=1) as c, contextlib.ExitStack() as crowd:
    step("with the default configuration four addresses leave room for a fifth")
    node = c.nodes[0]
    c.start_node(node, ["prlimit", "--nofile=1024"])
    c.wait()
    for i in range(600):
        crowd.enter_context(wire.tcp(node, 60, "127.0.1.%d" % (1 + i % 4)))
    wire.tls(c, node, source="127.0.2.1").close()
