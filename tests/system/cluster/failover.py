#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Writes go on when the leader is killed, nothing acknowledged is lost, a minority answers stale reads
only, a node that is asked to stop hands leadership over first, and strangers keep no node out."""
import collections
import contextlib
import socket
import threading
import time

from harness.lib import Cli, Cluster, check, pb, refusal, rpc, step, wait_for, watchfire


def write(cluster, nodes, text):
    """To whichever node takes it, with one request id: as a client does it."""
    end = time.monotonic() + 20
    while time.monotonic() < end:
        for node in nodes:
            try:
                node.client.call(watchfire.ADD_NOTE, cluster.note(text, "id-" + text), 3)
                return
            except rpc.Error:
                time.sleep(0.02)
    raise SystemExit("FAILED: nobody took " + text)


def get_incident(cluster, node, stale):
    request = pb.encode({1: cluster.incident, 15: pb.encode({1: stale})})
    return pb.decode(node.client.call(watchfire.INCIDENTS + "GetIncident", request, 1))


@contextlib.contextmanager
def strangers(node):
    """Forty a second connect to the node, are silent for a while, and begin a greeting that never ends."""
    over, waiting, held = threading.Event(), collections.deque(), []
    host, port = node.address.rsplit(":", 1)

    def come():
        while not over.wait(1 / 40):
            waiting.append((time.monotonic() + 1.2, socket.create_connection((host, int(port)))))
            while waiting[0][0] < time.monotonic():
                held.append(waiting.popleft()[1])
                with contextlib.suppress(OSError):
                    held[-1].sendall(b"\x16\x03\x01\x02\x00\x01")

    thread = threading.Thread(target=come, daemon=True)
    thread.start()
    try:
        wait_for("a hundred strangers", lambda: len(held) > 100)
        yield
    finally:
        over.set()
        thread.join()
        for s in held + [s for _, s in waiting]:
            s.close()


with Cluster() as c:
    c.start()
    step("a note through every node")
    for node in c.nodes:
        write(c, [node], "by-" + node.name)
    leader = c.leader()
    members = pb.decode(leader.client.call(watchfire.CLUSTER + "GetClusterStatus", b"", 30)).messages(9)
    events = pb.decode(leader.client.call(watchfire.LOG + "ListEvents", pb.encode({1: c.incident}), 30)).messages(1)
    via = {e.message(26).str(1): e.int(8) for e in events if 26 in e}
    check(via == {"by-" + m.str(2): m.int(1) for m in members}, "the record names other nodes: %r" % via)
    step("kill -9 the leader, %s" % leader.name)
    leader.process.kill()
    rest = c.others(leader)
    for i in range(10):
        write(c, rest, "after-%d" % i)

    step("a leader that is left alone counts the age of its state from its last majority, not from its election")
    alone = c.leader()
    other = rest[0] if rest[0] is not alone else rest[1]
    before = time.monotonic()
    for i in range(10, 20):
        write(c, [alone], "after-%d" % i)
    other.process.kill()
    wait_for("the leader to step down", lambda: not c.ready(alone))
    age = get_incident(c, alone, True).message(15).message(4)
    age, since = age.int(1) + age.int(2) / 1e9, time.monotonic() - before
    check(age <= since, "it says %.3f s, and has written within %.3f s" % (age, since))
    c.start_node(other)

    step("restart the first: it catches up")
    c.start_node(leader)
    c.wait()
    c.settle()
    expected = ["by-" + node.name for node in c.nodes] + ["after-%d" % i for i in range(20)]
    for node in c.nodes:
        check(sorted(c.notes(node)) == sorted(expected), "%s does not have every note once" % node.name)
        check(c.verify(node)[0], "the chain of %s does not hold" % node.name)

    step("another one, killed and started again, takes the next call")
    node = c.others(c.leader())[0]
    node.process.kill()
    c.start_node(node)
    c.wait()
    node.client.call(watchfire.ADD_NOTE, c.note("by who is back"), 5)

    step("a graceful stop hands leadership over")
    leader = c.leader()
    check(leader.stop() == 0, "the exit code is not 0")
    log = open(leader.log).read()
    check("leadership transfer " not in log, "it did not")
    new = c.leader()
    check(new is not leader, "nobody leads")
    write(c, c.others(leader), "handed-over")

    step("the last node answers stale reads, with their age, and no others")
    last = c.others(leader)[0] if c.others(leader)[0] is not new else c.others(leader)[1]
    new.process.kill()
    wait_for("the lonely node to notice", lambda: not c.ready(last))
    info = get_incident(c, last, True).message(15)
    check(info.int(3) == 1 and 4 in info and info.int(2) > 0, "stale read without age")
    code, text, reason = refusal(get_incident, c, last, False)
    check(code in (rpc.Code.UNAVAILABLE, rpc.Code.DEADLINE_EXCEEDED), "a linearizable read: %s" % text)
    stale = pb.encode({15: watchfire.STALE})
    for method, request in (("ExportLog", b""), ("WatchEvents", b"")):
        code, text, reason = refusal(lambda: next(last.client.stream(watchfire.LOG + method, request, 1)))
        check(code in (rpc.Code.UNAVAILABLE, rpc.Code.DEADLINE_EXCEEDED), "%s: %s" % (method, text))
    refusal(lambda: next(last.client.stream(watchfire.CLUSTER + "TakeBackup", b"", 0.2)))  # it keeps no other away
    for path in (watchfire.LOG + "ExportLog", watchfire.CLUSTER + "TakeBackup"):
        info = pb.decode(next(last.client.stream(path, stale, 10))).message(15)
        check(info.int(3) == 1 and 4 in info, "%s does not say that it is stale" % path)
    code, text, reason = refusal(last.client.call, watchfire.ADD_NOTE, c.note("lonely"), 1)
    check(code in (rpc.Code.UNAVAILABLE, rpc.Code.DEADLINE_EXCEEDED), "a write: %s" % text)
    code, shown, err = Cli(c)("cluster", "status")
    away = ", ".join(node.name for node in c.nodes if node is not last)
    check("NO QUORUM" in shown and "Next: start %s\n      if they are gone" % away in err, shown + err)
    check("page in degraded mode" in err, err)

    step("the others return, while strangers crowd before the last")
    with strangers(last):
        c.start_node(leader)
        c.start_node(new)
        c.wait()
        write(c, c.nodes, "together")
    c.settle()
print("ok")
