#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A node that is short of memory sheds the largest crowd, whatever holds the memory."""
import contextlib
import http.client
import resource
import socket
import ssl

from lib import Cluster, check, step, wait_for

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

    step("a crowd is turned away, and another address is served")
    check(not all(greeted() for _ in range(CROWD)), "all were let in: %d KiB" % node.process.memory_kib())
    check("front.memory_mib" in node.process.tail(100), "the log does not say why")
    other = http.client.HTTPSConnection(node.address, context=tls, timeout=60)
    other.request("GET", "/readyz")
    check(other.getresponse().status == 200, "the node is not ready")

    step("memory comes back, and so may the crowd")
    for s in held:
        s.close()
    wait_for("the shortage to end", lambda: "short no more" in node.process.tail(100), 120)
    check(all(greeted() for _ in range(100)), "the address is still turned away")
