#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Calls that end when nobody expects it, on three nodes that must all live through it."""
import argparse
import os
import random
import sys
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from harness import pb, procs, watchfire  # noqa: E402
import storm  # noqa: E402
from wire import DATA, END_HEADERS, END_STREAM, HEADERS, RST_STREAM, H2, frame, request_headers, say_goodbye, tls  # noqa: E402

RESTART_S = 7
CANCEL = (8).to_bytes(4, "big")


def must_live(cluster, what):
    for node in cluster.nodes:
        if not node.process.alive():
            sys.exit("%s ended %s; its log:\n%s" % (what, node.name, node.process.tail(30)))


def cancelled_with_an_unknown_token(cluster, node, pair):
    """The call is over when the follower has looked the token up: it is nobody's, and not the
    certificate's."""
    before = cluster.settle()
    for path, request in ((watchfire.ADD_NOTE, cluster.note("cancelled")),
                          (watchfire.LOG + "WatchEvents", b""), (watchfire.LOG + "ExportLog", b""),
                          (watchfire.CLUSTER + "TakeBackup", b"")):
        h2 = H2(cluster, node, pair=pair)
        head = request_headers(path, [("authorization", "Bearer wf_" + "A" * 43)])
        h2.send(frame(HEADERS, END_HEADERS, 1, head), frame(DATA, END_STREAM, 1, pb.grpc_frame(request)),
                frame(RST_STREAM, 0, 1, CANCEL))
        time.sleep(0.3)
        h2.close()
        must_live(cluster, path + " with an unknown token, cancelled,")
    if cluster.settle() != before:
        sys.exit("a call with an unknown token was carried out for the certificate")


def said_goodbye_with_a_deadline(cluster, node, pair):
    """TLS is closed, TCP is not, and then the deadline of an unfinished call passes."""
    head = [("connect-timeout-ms", "100"), ("content-type", "application/json")]
    one = tls(cluster, node, "http/1.1", pair)
    one.sendall(("POST %s HTTP/1.1\r\nHost: localhost\r\nContent-Length: 10\r\n%s\r\n{" % (
        watchfire.ADD_NOTE, "".join("%s: %s\r\n" % field for field in head))).encode())
    two = H2(cluster, node, pair=pair)
    two.send(frame(HEADERS, END_HEADERS, 1, request_headers(watchfire.ADD_NOTE, head[:1], head[1][1])))
    time.sleep(0.02)
    for s in (one, two.socket):
        say_goodbye(s)
    time.sleep(0.3)
    for s in (one, two.socket):
        s.close()
    must_live(cluster, "an unfinished call whose client said goodbye")


def viewer_said_goodbye(cluster, node):
    """The same with an unfinished gRPC read."""
    head = [("grpc-timeout", "100m"), ("authorization", "Bearer " + cluster.create_token(1))]
    h2 = H2(cluster, node)
    h2.send(frame(HEADERS, END_HEADERS, 1, request_headers(watchfire.LOG + "ListEvents", head)))
    time.sleep(0.02)
    say_goodbye(h2.socket)
    time.sleep(0.3)
    h2.socket.close()
    must_live(cluster, "a viewer's unfinished read whose client said goodbye")


def callers(cluster):
    """Nobody, a viewer, who may write, an admin; and a token of nobody's beside a certificate that may
    write, as whom nothing may happen."""
    cluster.grant_role("mute", watchfire.COMMANDER)
    return [storm.Caller("nobody"), storm.Caller("nobody with a token", None, "wf_" + "B" * 43),
            storm.Caller("viewer", None, cluster.create_token(1)),
            storm.Caller("commander", None, cluster.token), storm.Caller("admin", cluster.admin),
            storm.Caller("mute", cluster.user("mute"), "wf_" + "C" * 43)]


def rage(cluster, seed, seconds):
    """Random calls to all nodes, one of which is stopped and started now and then; all of them end as
    asked, with nothing to complain of."""
    since, who, dice, gone = cluster.settle(), callers(cluster), random.Random(seed), []
    workers = [storm.Worker(cluster, who, seed, i) for i in range(8)]
    for worker in workers:
        worker.start()
    end = time.monotonic() + seconds
    while time.monotonic() < end and not gone:
        pause = time.monotonic() + RESTART_S
        while time.monotonic() < min(pause, end) and all(node.process.alive() for node in cluster.nodes):
            time.sleep(0.1)
        gone = [node for node in cluster.nodes if not node.process.alive()]
        if not gone and time.monotonic() < end:
            node = dice.choice(cluster.nodes)
            if node.stop(60) != 0:
                gone = [node]
            else:
                cluster.start_node(node)
    if not gone:
        cluster.wait()
        cluster.settle()
        for event, _ in cluster.record(cluster.nodes[0]):
            if event.int(1) > since and event.message(4).str(1) == "mute":
                sys.exit("an unknown token was taken for its client's certificate")
        for node in cluster.nodes:  # while calls go on
            if node.stop(60) != 0:
                gone.append(node)
    for worker in workers:
        worker.done.set()
    for worker in workers:
        worker.join(10)
    print("%d connections, seed %d" % (sum(worker.ran for worker in workers), seed))
    if gone:
        for worker in workers:
            print("\n".join("  " + ", ".join(said) for said in worker.last))
        sys.exit("%s ended; its log:\n%s" % (gone[0].name, gone[0].process.tail(60)))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=int, default=20, help="of random calls (default 20)")
    parser.add_argument("--seed", type=int, default=int.from_bytes(os.urandom(4), "big"))
    options = parser.parse_args()
    print("seed %d" % options.seed, flush=True)
    cluster = watchfire.Cluster(procs.directory("watchfire-calls."))
    cluster.start()
    follower = next(node for node in cluster.nodes if node is not cluster.leader())
    said_goodbye_with_a_deadline(cluster, follower, None)
    viewer_said_goodbye(cluster, follower)
    cancelled_with_an_unknown_token(cluster, follower, cluster.admin)
    rage(cluster, options.seed, options.seconds)


if __name__ == "__main__":
    main()
