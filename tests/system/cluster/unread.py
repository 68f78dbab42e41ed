#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Whatever a few addresses leave unread or unfinished, another one gets its answers."""
import contextlib
import resource

from harness.lib import Cluster, check, procs, step, watchfire
from hostile import wire
from hostile.wire import frame

CONTINUATION, END_HEADERS, END_STREAM = 9, 4, 1
NO_WINDOW = frame(wire.SETTINGS, 0, 0, b"\0\4\0\0\0\0")
BEGUN, FIELD = frame(wire.HEADERS, 0, 1, b"\x83"), wire.literal("x", "a" * 60000)
NOTES = ["%d" % i * 4000 for i in range(5)]
resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)


def checks(n, method="Check"):
    return b"".join(frame(wire.HEADERS, END_HEADERS, i, wire.request_headers("/grpc.health.v1.Health/" + method))
                    + frame(wire.DATA, END_STREAM, i, bytes(5)) for i in range(1, 2 * n, 2))


def crowd(sources, sent):
    with contextlib.ExitStack() as held:
        for i, data in enumerate(sent):
            with contextlib.suppress(OSError):
                s = held.enter_context(wire.tls(c, node, made=tls, source=sources[i % len(sources)]))
                s.sendall(wire.PREFACE + NO_WINDOW + data)
                s.recv(1)
            if i % 20 == 19:
                check(c.notes(node) == NOTES, "other notes")


with Cluster(1) as c:
    node, tls = c.nodes[0], wire.context(c, "h2")
    with open(node.config, "a") as config:
        config.write("front: {memory_mib: 160}\n")  # two listeners share it, so a small crowd fills a budget
        config.write('public: {name: localhost, cert: %s, key: %s, listen: "127.0.0.1:%d"}\n' % (*c.pair(node), *procs.free_ports(1)))
    c.start()
    for text in NOTES:
        node.client.call(watchfire.ADD_NOTE, c.note(text), 30)

    step("a frame that claims 16 MiB takes nothing, even from its own address")
    crowd(["127.0.0.1"], [BEGUN + b"\xff\xff\xff" + frame(CONTINUATION, 0, 1, b"")[3:]] * 20)

    step("headers that never end")
    crowd(["127.0.4.1"], [BEGUN + frame(CONTINUATION, 0, 1, FIELD[:16000]) + frame(CONTINUATION, 0, 1, FIELD[:16000])[:9]] * 600)

    step("a few small answers on each of many connections")
    crowd(["127.0.5.%d" % i for i in range(1, 6)], [checks(60)] * 60 + [checks(3)] * 1400)

with Cluster(1) as c:
    c.start()
    node, held = c.nodes[0], []

    def watches(source, n):
        """Begins n on one connection. True if the last gets a message."""
        h2 = wire.H2(c, node, source=source)
        held.append(h2)
        h2.send(checks(n, "Watch"))
        return next(kind == wire.DATA for kind, flags, stream, _ in iter(lambda: h2.receive(60), None)
                    if stream == 2 * n - 1 and (kind == wire.DATA or flags & END_STREAM))

    step("twenty addresses watch the health as often as they may")
    for i in range(1, 21):
        check(not all(watches("127.0.6.%d" % i, 100) for _ in range(100)), "an address has no limit")
    check(watches("127.0.7.1", 1), "nothing is left")
print("ok")
