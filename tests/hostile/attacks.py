# SPDX-License-Identifier: Apache-2.0
"""The attacks: each a function of (cluster, node) that raises Failed when the node does not defend
itself, and returns how many connections it held at once, or that and the node's KiB meanwhile."""
import os
import pathlib
import re
import socket
import ssl
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress

from harness import certs, pb, rpc, watchfire
from wire import (ACK, CONTINUATION, DATA, END_HEADERS, END_STREAM, GOAWAY, HEADERS, INITIAL_WINDOW, PING, PREFACE,
                  RST_STREAM, SETTINGS, WINDOW_UPDATE, H2, client_hello, closed_within, context, frame, literal,
                  request_headers, say_goodbye, tcp, tls)


class Failed(Exception):
    pass


class Attack:
    def __init__(self, run, counted, kib_per_connection, kib, waits):
        self.name, self.run, self.counted, self.waits = run.__name__, run, counted, waits
        self.kib_per_connection, self.kib = kib_per_connection, kib


BASE = pathlib.Path(__file__).resolve().parents[2] / "src/base"
LIMITS = "".join(header.read_text() for header in [BASE / "limits.h", *BASE.glob("limits/*.h")])


def limit(name):
    """As src/base/limits.h has it."""
    value = re.search(r"#define %s\s+\(([0-9* ]+)\)" % name, LIMITS)[1]
    return eval(value)  # pylint: disable=eval-used


ALL = []
PER_ADDRESS = 1000  # connections, as the node is configured
REQUESTS_KIB = limit("WF_REQUEST_BYTES_MAX") // 1024  # of requests that are not complete, of all
RESPONSES_KIB = limit("WF_RESPONSE_BYTES_MAX") // 2048  # that one address does not read: half of all
# What a connection takes by itself, beside what is counted for its answers.
IDLE_KIB = int(re.search(r"sockets of one node: (\d+) KB each when idle", LIMITS)[1])
MEGABYTE = 1000000
# Bodies of that size that one address may have under way: who is alone has half (base/budget.h).
BODIES = limit("WF_REQUEST_BYTES_MAX") // 2 // (MEGABYTE + limit("WF_CALL_COST"))
HTTP = "http_.*(rejected|abusive|refused)"  # a metric


def attack(*counted, kib_per_connection=0, kib=0, waits=False):
    """counted: patterns of metrics that must grow; kib: what the node's limits let it hold. waits: for the node's
    patience to end, and so beside all others that do."""
    def add(run):
        ALL.append(Attack(run, counted, kib_per_connection, kib, waits))
        return run
    return add


def demand(condition, text):
    if not condition:
        raise Failed(text)


def all_closed(sockets, seconds, what):
    closed = closed_within(sockets, seconds)
    for s in sockets:
        s.close()
    demand(closed == len(sockets), "%d of %d %s were closed" % (closed, len(sockets), what))


# --- before any protocol ---------------------------------------------------------------------------

@attack("tls_handshakes_failed")
def garbage(_cluster, node):
    sockets = [tcp(node) for _ in range(200)]
    for i, s in enumerate(sockets):
        try:
            s.sendall(os.urandom(1 + i * 37))
            s.shutdown(socket.SHUT_WR)
        except OSError:
            pass
    all_closed(sockets, 20, "connections with garbage")


@attack("tls_handshakes_failed")
def plain_http(_cluster, node):
    sockets = [tcp(node) for _ in range(20)]
    for s in sockets:
        s.sendall(b"GET /readyz HTTP/1.1\r\nHost: localhost\r\n\r\n")
    all_closed(sockets, 20, "connections with plain HTTP")


@attack("tls_handshakes_failed")
def unknown_alpn(cluster, node):
    for alpn in ("h3", "spdy/1", "raft/2"):
        try:
            tls(cluster, node, alpn).close()
        except ssl.SSLError as error:
            demand("ALERT" in str(error).upper(), "ALPN %s: no alert but %s" % (alpn, error))
            continue
        raise Failed("ALPN %s was accepted" % alpn)


@attack("certificates_refused|tls_handshakes_failed")
def raft_without_a_node_certificate(cluster, node):
    other = certs.Authority(os.path.join(cluster.folder, "other"), "spiffe://" + watchfire.NAME)
    stranger = other.issue("fra-1", "spiffe://%s/node/fra-1" % watchfire.NAME)
    elsewhere = cluster.authority.issue("elsewhere", "spiffe://elsewhere/node/fra-1")
    for pair in (None, cluster.admin, stranger, elsewhere):
        try:
            s = tls(cluster, node, "raft/1", pair)
            s.sendall(os.urandom(64))
        except OSError:
            continue
        all_closed([s], 15, "raft/1 connections without a node's certificate")


@attack("tls_handshakes_failed", kib_per_connection=64, waits=True)
def silent_connections(_cluster, node):
    """Connected, and never a word: not even a ClientHello."""
    sockets = [tcp(node) for _ in range(500)]
    all_closed(sockets, 60, "connections without a handshake")
    return len(sockets)


def held_handshakes(cluster, node, said, what):
    """400 connections that are silent for a while, say something and wait: who comes after them is
    served while all of them are still there."""
    sockets = [tcp(node) for _ in range(400)]
    try:
        time.sleep(1.2)
        for s in sockets:
            s.sendall(said)
        for _ in range(5):
            tls(cluster, node).close()
        gone = closed_within(sockets, 0.5)
        demand(gone == 0, "new clients waited until %d %s had ended" % (gone, what))
        return len(sockets), node.process.memory_kib()
    finally:
        for s in sockets:
            s.close()


@attack("tls_handshakes_total", kib_per_connection=64)
def broken_greetings(cluster, node):
    return held_handshakes(cluster, node, b"\x16\x03\x01\x02\x00\x01", "broken greetings")


@attack("tls_handshakes_total", kib_per_connection=64)
def greetings_alone(cluster, node):
    """The node has made its keys and signatures, and nobody answers."""
    return held_handshakes(cluster, node, client_hello(cluster), "unfinished handshakes")


def sized(data, width=2):
    return len(data).to_bytes(width, "big") + data


@attack("tls_handshakes_failed", kib_per_connection=64)
def greetings_full_of_names(cluster, node):
    """Thousands of empty names of CAs (extension 47) or OCSP responders (5), which OpenSSL would decode and keep."""
    hello, held = client_hello(cluster)[9:], []
    at = 34
    for width in (1, 2, 1):  # session id, ciphers, compression
        at += width + int.from_bytes(hello[at:at + width], "big")
    for kind, names in ((47, sized(sized(b"\x30\0") * 3000)),
                        (5, b"\1" + sized(sized(b"\xa1\2\x30\0") * 2000) + sized(b""))):
        extensions = sized(hello[at + 2:] + bytes([0, kind]) + sized(names))
        for _ in range(200):
            held.append(tcp(node))
            held[-1].sendall(b"\x16\3\1" + sized(b"\1" + sized(hello[:at] + extensions, 3)))
            demand(held[-1].recv(1) == b"\x15", "a long extension %d got no alert" % kind)
    full = node.process.memory_kib()
    for s in held:
        s.close()
    return len(held), full


@attack("tls_handshakes_failed", kib_per_connection=64)
def long_greetings(cluster, node):
    """Greetings of 128 KB that are only announced or never end, and whole ones of 60 KB."""
    hello, held = client_hello(cluster)[9:], []
    at = 34
    for width in (1, 2, 1):
        at += width + int.from_bytes(hello[at:at + width], "big")
    endless = b"\1" + sized(bytes(131000), 3)
    whole = b"\1" + sized(hello[:at] + sized(hello[at + 2:] + b"\x7a\x7a" + sized(bytes(60000))), 3)
    for text in (endless[:4], endless[:-1], whole):
        for _ in range(200):
            held.append(tcp(node))
            held[-1].sendall(b"".join(b"\x16\3\1" + sized(text[i:i + 16000]) for i in range(0, len(text), 16000)))
    demand(held[-1].recv(1) != b"\x16", "a greeting of 60 KB was answered")
    full = node.process.memory_kib()
    for s in held:
        s.close()
    return len(held), full


@attack("tls_handshakes_failed")
def greeting_full_of_ciphers(cluster, node):
    hello = client_hello(cluster)[9:]
    at = 35 + hello[34]
    rest = hello[at + 2 + int.from_bytes(hello[at:at + 2], "big"):]
    with tcp(node) as s:
        s.sendall(b"\x16\3\1" + sized(b"\1" + sized(hello[:at] + sized(b"\x13\1" * 6000) + rest, 3)))
        demand(s.recv(1) == b"\x15", "6,000 ciphers got no alert")


def idle(cluster, node, shared, source):
    """An HTTP/2 connection that has said hello. One that has not ends after ten seconds, maybe before all
    the others are there."""
    s = tls(cluster, node, made=shared, source=source)
    s.sendall(PREFACE + frame(SETTINGS, 0, 0))
    return s


@attack("tls_handshakes_total", kib_per_connection=64)
def idle_connections(cluster, node):
    """10,000 TLS connections that do nothing, of twenty addresses."""
    shared, held = context(cluster, "h2"), []
    try:
        with ThreadPoolExecutor(16) as pool:
            held += pool.map(lambda i: idle(cluster, node, shared, "127.0.1.%d" % (1 + i % 20)), range(10000))
        fresh = rpc.Client(node.admin, cluster.ca, *cluster.admin)
        fresh.call(watchfire.ADD_NOTE, cluster.write_request(), 10)
        fresh.close()
        full = node.process.memory_kib()
    finally:
        for s in held:
            s.close()
    end = time.monotonic() + 20
    while node.process.memory_kib() > full - 3 * len(held):  # of some 13 KiB each
        demand(time.monotonic() < end, "of %d KiB %d are still held when all have left" % (
            full, node.process.memory_kib()))
        time.sleep(0.2)
    return len(held), full


@attack("connections_over_address_limit", kib_per_connection=64)
def one_address_takes_all(cluster, node):
    """One address holds what it can get; the rest is closed at once, and others are served."""
    shared, held, source = context(cluster, "h2"), [], "127.0.2.1"
    try:
        for _ in range(PER_ADDRESS):
            held.append(idle(cluster, node, shared, source))
        for _ in range(50):
            try:
                tls(cluster, node, made=shared, source=source).close()
            except OSError:
                continue
            raise Failed("an address has more than %d connections" % PER_ADDRESS)
        fresh = rpc.Client(node.admin, cluster.ca, *cluster.admin)
        fresh.call(watchfire.ADD_NOTE, cluster.write_request(), 10)
        fresh.close()
        held.pop().close()  # who goes makes room
        end = time.monotonic() + 10
        while len(held) < PER_ADDRESS:
            try:
                held.append(idle(cluster, node, shared, source))
            except OSError:
                demand(time.monotonic() < end, "a connection that has ended is still counted")
        return len(held)
    finally:
        for s in held:
            s.close()


# --- HTTP/1.1 --------------------------------------------------------------------------------------

def drip(sockets, piece, seconds):
    """A little on each every second, until the peer has closed them all or time is up."""
    end = time.monotonic() + seconds
    left = list(sockets)
    while left and time.monotonic() < end:
        time.sleep(1)
        for s in list(left):
            try:
                s.settimeout(1)
                s.sendall(piece)
            except OSError:
                left.remove(s)
    return len(left)


@attack(HTTP, waits=True)
def slow_headers(cluster, node):
    sockets = [tls(cluster, node, "http/1.1") for _ in range(100)]
    for s in sockets:
        s.sendall(b"POST /watchfire.v1.IncidentService/AddNote HTTP/1.1\r\nHost: localhost\r\n")
    demand(drip(sockets, b"a", 40) == 0, "headers may take for ever")
    for s in sockets:
        s.close()


@attack(HTTP + "|rpc_calls.*deadline", waits=True)
def slow_body(cluster, node):
    one = [tls(cluster, node, "http/1.1") for _ in range(50)]
    for s in one:
        s.sendall(b"POST /watchfire.v1.IncidentService/AddNote HTTP/1.1\r\nHost: localhost\r\n"
                  b"Content-Type: application/json\r\nContent-Length: 100000\r\n\r\n{")
    demand(drip(one, b" ", 60) == 0, "an HTTP/1.1 body may take for ever")
    for s in one:
        s.close()


@attack(HTTP)
def huge_headers_h1(cluster, node):
    s = tls(cluster, node, "http/1.1")
    answer = b""
    try:
        s.sendall(b"GET /readyz HTTP/1.1\r\nHost: localhost\r\n")
        for _ in range(4096):
            s.sendall(b"X-Large: " + b"a" * 1015 + b"\r\n")
    except OSError:
        pass
    try:
        s.settimeout(10)
        answer = s.recv(4096)
    except OSError:
        pass
    s.close()
    demand(answer == b"" or b" 431 " in answer.split(b"\r\n")[0], "answered %r" % answer[:80])


@attack("limit_hits")
def huge_json(cluster, node):
    """A body that is announced as a terabyte, and one that just goes on."""
    for head in (b"Content-Length: 1000000000000\r\n\r\n", b"Transfer-Encoding: chunked\r\n\r\n"):
        s = tls(cluster, node, "http/1.1")
        s.sendall(b"POST /watchfire.v1.IncidentService/AddNote HTTP/1.1\r\nHost: localhost\r\n"
                  b"Content-Type: application/json\r\n" + head)
        chunk = b"10000\r\n" + b" " * 65536 + b"\r\n"
        sent, answer = 0, None
        while answer is None and sent < 64 << 20:
            try:
                s.settimeout(10)
                s.sendall(chunk)
                sent += len(chunk)
                s.settimeout(0)
                answer = s.recv(4096)
            except (BlockingIOError, ssl.SSLWantReadError):
                pass
            except OSError:
                answer = b""
        s.close()
        demand(answer is not None, "%d bytes of a body were read without an answer" % sent)
        demand(answer[:10] in (b"", b"HTTP/1.1 4"), "answered %r" % answer[:80])


@attack(HTTP)
def smuggling(cluster, node):
    """Requests that two parsers would cut differently: one refusal, and the connection ends."""
    for head in (b"Content-Length: 5\r\nTransfer-Encoding: chunked\r\n", b"Content-Length: 5\r\n"
                 b"Content-Length: 6\r\n", b"Transfer-Encoding: xchunked\r\n", b"Content-Length: +5\r\n",
                 b"X: a\r\n b\r\n", b"X: a\rTransfer-Encoding: chunked\r\n", b"X : a\r\n"):
        s = tls(cluster, node, "http/1.1")
        s.sendall(b"POST /healthz HTTP/1.1\r\nHost: localhost\r\n" + head + b"\r\n0\r\n\r\n"
                  b"GET /smuggled HTTP/1.1\r\nHost: localhost\r\n\r\n")
        answer = b""
        s.settimeout(10)
        try:
            while True:
                more = s.recv(65536)
                if not more:
                    break
                answer += more
        except OSError:
            pass
        s.close()
        demand(answer.startswith(b"HTTP/1.1 400") and answer.count(b"HTTP/1.1 ") == 1,
               "%r was answered %r" % (head, answer[:120]))


# --- HTTP/2 ----------------------------------------------------------------------------------------

def ended(h2, seconds=20):
    """The peer has said GOAWAY or closed."""
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        got = h2.await_frame((GOAWAY,), 1)
        if got or closed_within([h2.socket], 0.3):
            return True
    return False


@attack(HTTP)
def rapid_reset(cluster, node):
    h2, block, stream, alive = H2(cluster, node), request_headers(watchfire.ADD_NOTE), 1, True
    while alive and stream < 200000:
        burst = []
        for _ in range(100):
            burst += [frame(HEADERS, END_HEADERS, stream, block),
                      frame(RST_STREAM, 0, stream, (8).to_bytes(4, "big"))]
            stream += 2
        alive = h2.send(*burst)
    demand(not alive or ended(h2), "%d streams were opened and reset" % (stream // 2))
    h2.close()


@attack(HTTP)
def control_flood(cluster, node):
    for flood in (frame(PING, 0, 0, bytes(8)), frame(SETTINGS, 0, 0)):
        h2, sent, alive = H2(cluster, node), 0, True
        while alive and sent < 2000000:
            alive = h2.send(flood * 1000)
            sent += 1000
        demand(not alive or ended(h2), "%d control frames were taken" % sent)
        h2.close()


@attack(HTTP)
def continuation_flood(cluster, node):
    """A header list that never ends."""
    h2 = H2(cluster, node)
    alive = h2.send(frame(HEADERS, 0, 1, request_headers(watchfire.ADD_NOTE)))
    for i in range(5000):
        if not alive:
            break
        alive = h2.send(frame(CONTINUATION, 0, 1, literal("x-%d" % i, "a" * 4000)))
    demand(not alive or ended(h2), "20 MB of header fields were taken")
    h2.close()


@attack(HTTP)
def huge_headers_h2(cluster, node):
    """One list past the limit: this stream is refused, the connection goes on."""
    h2 = H2(cluster, node)
    block = request_headers(watchfire.ADD_NOTE, [("x-%d" % i, "a" * 1000) for i in range(20)])
    parts = [block[i:i + 16000] for i in range(0, len(block), 16000)]
    frames = [frame(HEADERS, END_STREAM, 1, parts[0])]
    frames += [frame(CONTINUATION, 0, 1, part) for part in parts[1:-1]]
    frames += [frame(CONTINUATION, END_HEADERS, 1, parts[-1])]
    demand(h2.send(*frames), "the connection was closed")
    demand(h2.await_frame((HEADERS, RST_STREAM, GOAWAY)), "no answer to a header list of 20 KB")
    h2.close()


@attack(HTTP)
def half_closed_streams(cluster, node):
    """Streams that are opened and left alone, on many connections: past the limit they are refused."""
    held, block = [], request_headers(watchfire.ADD_NOTE)
    for _ in range(20):
        h2 = H2(cluster, node)
        h2.send(*[frame(HEADERS, END_HEADERS, 1 + 2 * i, block) for i in range(200)])
        got = h2.await_frame((RST_STREAM, GOAWAY))
        demand(got, "200 streams at once were all taken")
        held.append(h2)
    for h2 in held:
        try:
            h2.socket.shutdown(socket.SHUT_WR)
        except OSError:
            pass
    all_closed([h2.socket for h2 in held], 90, "half-closed connections")


@attack("limit_hits", "rpc_calls")
def oversize_message(cluster, node):
    try:
        node.client.call(watchfire.ADD_NOTE, cluster.note("x" * (4 << 20)), 20)
        raise Failed("a message of 4 MiB was taken")
    except rpc.Error as error:
        demand(error.code() in (rpc.Code.RESOURCE_EXHAUSTED, rpc.Code.INVALID_ARGUMENT),
               "refused as %s" % error.code())
    h2 = H2(cluster, node, pair=cluster.admin)  # announces 4 GiB
    h2.send(frame(HEADERS, END_HEADERS, 1, request_headers(watchfire.ADD_NOTE)),
            frame(DATA, 0, 1, b"\0\xff\xff\xff\xff" + bytes(100)))
    demand(h2.await_frame((HEADERS, RST_STREAM, GOAWAY)), "no answer to an announced 4 GiB")
    h2.close()


@attack("rpc_calls.*deadline", waits=True)
def slow_streams(cluster, node):
    """HTTP/2 bodies that never end: each call gets its deadline."""
    h2 = H2(cluster, node, pair=cluster.admin)
    block = request_headers(watchfire.ADD_NOTE, [("grpc-timeout", "5S")])
    h2.send(*[frame(HEADERS, END_HEADERS, 1 + 2 * i, block) for i in range(100)])
    for second in range(20):
        if not h2.send(*[frame(DATA, 0, 1 + 2 * i, b"\0") for i in range(100 if second < 3 else 0)]):
            break
        if h2.await_frame((HEADERS, RST_STREAM, GOAWAY), 1):
            h2.close()
            return
    raise Failed("bodies may take for ever")


@attack("watches|rpc_calls")
def slow_reader(cluster, node):
    """Watches with no window, while events pour in: they end, or wait in bounded memory."""
    window = INITIAL_WINDOW.to_bytes(2, "big") + (0).to_bytes(4, "big")
    held = []
    for _ in range(20):
        h2 = H2(cluster, node, window, cluster.admin)
        body = frame(DATA, END_STREAM, 1, pb.grpc_frame(b""))
        h2.send(frame(HEADERS, END_HEADERS, 1, request_headers(watchfire.LOG + "WatchEvents")), body)
        held.append(h2)
    pending = []
    for i in range(3000):
        pending.append(node.client.start(watchfire.ADD_NOTE, cluster.note("y" * 4000), 30))
        if i % 64 == 63:
            for call in pending:
                call.result()
            pending = []
    for h2 in held:
        h2.close()


@attack("rpc_calls", kib=REQUESTS_KIB)
def large_bodies(cluster, node):
    """Bodies of almost 1 MiB, of a note that is far too long, as many at once as one address may have
    under way and one less: others are served from the same. With more of them nobody would be."""
    request = cluster.note("z" * MEGABYTE)
    clients = [rpc.Client(node.admin, cluster.ca, *cluster.admin) for _ in range(8)]
    for _ in range(12):
        calls = [clients[i % 8].start(watchfire.ADD_NOTE, request, 60) for i in range(BODIES - 1)]
        for call in calls:
            demand(call.exception() is not None, "a note of 1 MB was taken")
    for client in clients:
        client.close()


NO_WINDOW = INITIAL_WINDOW.to_bytes(2, "big") + (0).to_bytes(4, "big")  # a setting: send me nothing


@attack("rpc_calls.*exhausted", kib=RESPONSES_KIB)
def unread_answers(cluster, node):
    """Anonymous questions about the interface: a few bytes each, answers a thousand times larger, and
    nobody reads them."""
    question = pb.grpc_frame(pb.encode({4: "watchfire.v1.IncidentService"}))
    path, held = "/grpc.reflection.v1.ServerReflection/ServerReflectionInfo", []
    before, unanswered = abusive(cluster, node), 0
    for _ in range(30):
        h2 = H2(cluster, node, NO_WINDOW)
        for stream in range(1, 200, 2):
            h2.send(frame(HEADERS, END_HEADERS, stream, request_headers(path)),
                    frame(DATA, 0, stream, question * 4))
        unanswered += not h2.await_frame((HEADERS, RST_STREAM, GOAWAY))
        held.append(h2)
    full = node.process.memory_kib()
    for h2 in held:
        h2.close()
    end = time.monotonic() + 20
    while node.process.memory_kib() > full // 2:
        demand(time.monotonic() < end, "of %d KiB %d are still held when all have left" % (
            full, node.process.memory_kib()))
        time.sleep(0.2)
    # A connection beyond its address's share is ended, maybe before its first answer has left.
    demand(unanswered <= abusive(cluster, node) - before, "%d were neither answered nor ended" % unanswered)
    return 0, full


def hold_exports(cluster, node, notes):
    """Exports whose reader stops shortly before the end of the first message, so that little counts as unread."""
    asked = pb.encode({1: cluster.status(node, 10).last_seq})
    for _ in range(notes):
        node.client.call(watchfire.ADD_NOTE, cluster.note("x" * 2000), 10)
    path, held = watchfire.LOG + "ExportLog", []
    for _ in range(32):
        window = len(next(node.client.stream(path, asked, 10))) - limit("WF_RESPONSE_QUEUE_LOW") - 1000
        h2 = H2(cluster, node, INITIAL_WINDOW.to_bytes(2, "big") + window.to_bytes(4, "big"), cluster.admin)
        h2.send(frame(WINDOW_UPDATE, 0, 0, (1 << 30).to_bytes(4, "big")))
        held.append(h2)
        for stream in range(1, 50, 2):
            h2.send(frame(HEADERS, END_HEADERS, stream, request_headers(path)),
                    frame(DATA, END_STREAM, stream, pb.grpc_frame(asked)))
            left = window
            while left > 0:
                got = h2.await_frame((DATA, HEADERS))
                demand(got, "an export was not answered")
                if got[1] & END_STREAM:  # refused: the log grows meanwhile, and so does what is unread
                    break
                left -= len(got[3]) if got[0] == DATA else 0
    full = node.process.memory_kib()
    for h2 in held:
        h2.close()
    return 0, full


@attack(kib=RESPONSES_KIB)
def nearly_read_exports(cluster, node):
    return hold_exports(cluster, node, 200)


@attack(kib=RESPONSES_KIB)
def nearly_read_last_messages(cluster, node):
    return hold_exports(cluster, node, 90)


@attack("connections_abusive", kib=RESPONSES_KIB, kib_per_connection=IDLE_KIB)
def unfinished_header_fields(cluster, node):
    """One field of 130 KB without its last byte, which nghttp2 collects before we see any of it."""
    shared, held = context(cluster, "h2"), []
    block = request_headers("/x") + literal("a" * 65000, "b" * 65000)[:-1]
    asked = b"".join(frame(CONTINUATION if at else HEADERS, 0, 1, block[at:at + 16384])
                     for at in range(0, len(block), 16384))
    for _ in range(PER_ADDRESS - 50):
        held.append(idle(cluster, node, shared, "127.0.9.1"))
        try:
            held[-1].sendall(asked)
        except OSError:
            pass
    full = node.process.memory_kib()
    for s in held:
        s.close()
    return len(held), full


def post(path, content_type, body):
    return (b"POST %s HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/%s\r\nConnect-Protocol-Version: 1\r\n"
            b"Content-Length: %d\r\n\r\n%s" % (path.encode(), content_type.encode(), len(body), body))


def weigh(cluster, node, held):
    """Closes the connections, and returns their number and the node's KiB before that."""
    cluster.get(node, "/healthz", 20)  # what was sent before has had its turn
    full = node.process.memory_kib()
    for s in held:
        s.close()
    return len(held), full


@attack(kib_per_connection=IDLE_KIB)
def bytes_after_goodbye(cluster, node):
    """A watch and the end of TLS in one packet, and then a megabyte that nobody will read."""
    shared, held = context(cluster, "http/1.1", cluster.admin), []
    for _ in range(150):
        s = tls(cluster, node, made=shared, source="127.0.10.1")
        held.append(s)
        s.setsockopt(socket.IPPROTO_TCP, socket.TCP_CORK, 1)
        s.sendall(post(watchfire.LOG + "WatchEvents", "connect+proto", pb.grpc_frame(pb.encode({3: True}))))
        s.settimeout(0)
        say_goodbye(s)
        s.settimeout(10)
        with suppress(OSError):
            socket.socket.sendall(s, bytes(MEGABYTE))
    return weigh(cluster, node, held)


def clog(s, streams):
    """Asks for some 100 KB on each stream, with wide windows."""
    wide = (1 << 30).to_bytes(4, "big")
    block = request_headers("/grpc.reflection.v1.ServerReflection/ServerReflectionInfo")
    questions = pb.grpc_frame(pb.encode({4: "watchfire.v1.IncidentService"})) * 7
    s.sendall(PREFACE + frame(SETTINGS, 0, 0, INITIAL_WINDOW.to_bytes(2, "big") + wide) + frame(WINDOW_UPDATE, 0, 0, wide) +
              b"".join(frame(HEADERS, END_HEADERS, i, block) + frame(DATA, END_STREAM, i, questions)
                       for i in range(1, 2 * streams, 2)))


@attack(kib=RESPONSES_KIB, kib_per_connection=IDLE_KIB)
def unsent_resets(cluster, node):
    """Malformed requests with long headers, whose resets wait behind answers that nobody reads."""
    shared, held = context(cluster, "h2"), []
    first, again = b"\x40" + literal("a", "b" * 2100)[1:], b"\xbe"  # HPACK remembers the field
    for _ in range(80):
        held.append(tls(cluster, node, made=shared, source="127.0.12.1", buffer=2048, segment=536))
        clog(held[-1], 3)
    for s in held:
        with suppress(OSError):
            s.sendall(b"".join(frame(HEADERS, END_HEADERS, i, (first if i == 7 else again) + again * 6)
                               for i in range(7, 250, 2)))
        cluster.status(node, 20)
    return weigh(cluster, node, held)


@attack()
def answers_in_the_kernel(cluster, node):
    """No limit of the node counts what its sockets hold."""
    s = tls(cluster, node, "h2", source="127.0.13.1", buffer=4096)
    clog(s, 20)
    ends, unsent = (":%04X" % s.getpeername()[1], "010D007F:%04X" % s.getsockname()[1]), 0
    end = time.monotonic() + 20
    while unsent < 16384:
        demand(time.monotonic() < end, "nothing was answered")
        cluster.get(node, "/healthz", 20)
        with open("/proc/net/tcp") as table:
            unsent = max((int(row[4].split(":")[0], 16) for row in map(str.split, table)
                          if row[1].endswith(ends[0]) and row[2] == ends[1]), default=0)
    s.close()
    demand(unsent <= limit("WF_TLS_QUEUE_HIGH"), "the kernel holds %d bytes for one connection" % unsent)


@attack(kib_per_connection=IDLE_KIB)
def pipelined_pages(cluster, node):
    """Requests that were read at once and wait for their turns. Each is answered."""
    shared = context(cluster, "http/1.1", cluster.admin)
    held = [tls(cluster, node, made=shared, source="127.0.14.1") for _ in range(50)]
    for s in held:
        s.sendall(b"HEAD /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n" * 64)
    for s in held:
        said = b""
        while said.count(b" 200 OK") < 64:
            more = s.recv(65536)
            demand(more, "a connection ended before all was answered")
            said += more
    return weigh(cluster, node, held)


def abusive(cluster, node):
    """How many connections the node has ended for what they did."""
    return float(re.search(r"^watchfire_http_connections_abusive\S* (\S+)", cluster.get(node, "/metrics", 10)[1], re.M)[1])


@attack("connections_abusive", kib=RESPONSES_KIB, kib_per_connection=IDLE_KIB)
def unread_pages(cluster, node):
    """Small answers, thousands on each connection, and nobody reads them."""
    shared, held = context(cluster, "http/1.1"), []
    asked = b"GET /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n" * 1000
    before, end = abusive(cluster, node), time.monotonic() + 180
    for _ in range(PER_ADDRESS - 50):
        s = tls(cluster, node, made=shared, source="127.0.4.1", buffer=4096)
        s.settimeout(0)
        s.send(asked)  # who is silent is ended for that
        held.append(s)
    while abusive(cluster, node) == before:  # the node reads little of each at a time
        demand(time.monotonic() < end, "nobody's connection has ended")
        for s in held:
            try:
                s.send(asked)
            except OSError:  # it is full, or closed
                pass
    full = node.process.memory_kib()
    for s in held:
        s.close()
    return len(held), full


def hold_refusals(cluster, node, asked, connections):
    """Small refusals that nobody reads, as many as a connection may have streams, on all connections."""
    shared, held = context(cluster, "h2"), []
    for _ in range(connections):
        s = tls(cluster, node, made=shared, source="127.0.6.1")
        s.settimeout(5)
        try:
            s.sendall(PREFACE + frame(SETTINGS, 0, 0, NO_WINDOW) + asked)
        except OSError:
            pass
        held.append(s)
    time.sleep(0.5)
    full = node.process.memory_kib()
    for s in held:
        s.close()
    return len(held), full


@attack("http_requests", kib=RESPONSES_KIB, kib_per_connection=IDLE_KIB)
def unread_refusals(cluster, node):
    return hold_refusals(cluster, node, b"".join(frame(HEADERS, END_HEADERS | END_STREAM, 1 + 2 * i, request_headers(
        "/nothing", content_type="application/json")) for i in range(100)), PER_ADDRESS - 50)


@attack("connections_abusive", kib=2 * RESPONSES_KIB, kib_per_connection=IDLE_KIB)
def refusals_all_at_once(cluster, node):
    """All streams are open before the first one is answered, so none is refused for what is unread."""
    head, streams = request_headers(watchfire.ADD_NOTE, content_type="application/json"), range(1, 200, 2)
    return hold_refusals(cluster, node, b"".join(
        [frame(HEADERS, END_HEADERS, i, head) for i in streams] + [frame(DATA, END_STREAM, i) for i in streams]), 300)


@attack("rpc_calls.*deadline", "limit_hits", kib=REQUESTS_KIB, waits=True)
def unfinished_messages(cluster, node):
    """Messages that never end, to a method without a deadline: others are read meanwhile, and they
    are ended, too."""
    path, held = watchfire.LOG + "WatchEvents", []
    for i in range(100):
        h2 = H2(cluster, node, source="127.0.3.1")
        h2.send(frame(SETTINGS, ACK, 0), frame(HEADERS, END_HEADERS, 1, request_headers(path)),
                frame(DATA, 0, 1, b"\0" + (1 << 20).to_bytes(4, "big")),
                *[frame(DATA, 0, 1, bytes(16000)) for _ in range(15 if i > 0 else 0)])
        held.append(h2)
    for h2 in held[1:]:  # the window is open again
        h2.send(*[frame(DATA, 0, 1, bytes(16000)) for _ in range(15)])
    fresh = rpc.Client(node.admin, cluster.ca, *cluster.admin)
    for _ in range(20):
        fresh.call(watchfire.ADD_NOTE, cluster.note("n" * 8000), 10)
    fresh.close()
    full = node.process.memory_kib()
    demand(held[0].await_frame((HEADERS, RST_STREAM, GOAWAY), 60), "a message may take for ever")
    for h2 in held:
        h2.close()
    return 0, full


def all_but_the_last_byte(s, size):
    """Of a body. The node's answer, as answer_to() has it."""
    try:
        s.sendall(b"POST %s HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/proto\r\n"
                  b"Connect-Protocol-Version: 1\r\nContent-Length: %d\r\n\r\n" %
                  (watchfire.ADD_NOTE.encode(), size))
        s.sendall(bytes(size - 1))
    except OSError:
        return b""
    return answer_to(s)


def answer_to(s):
    """What the node has said to a request; None while it says nothing."""
    try:
        s.settimeout(0.02)
        return s.recv(4096)
    except (TimeoutError, ssl.SSLWantReadError):
        return None
    except OSError:
        return b""


@attack("limit_hits", "rpc_calls", kib=REQUESTS_KIB)
def held_bodies(cluster, node):
    """256 MB of bodies that lack one byte, of one address: what is over its share is refused. Whoever
    else comes from there would be, too, since bytes are counted by address (decision 0023); so the
    others, who are served, come from another one."""
    taken, refused = [], 0
    shared = context(cluster, "http/1.1", cluster.admin)

    def look(s, answer):
        nonlocal refused
        if answer is None:
            return True
        demand(answer == b"" or b" 429 " in answer.split(b"\r\n")[0], "answered %r" % answer[:80])
        refused += 1
        s.close()
        return False

    for _ in range(256):
        s = tls(cluster, node, made=shared, source="127.0.5.1")
        if look(s, all_but_the_last_byte(s, MEGABYTE)):
            taken.append(s)
    end = time.monotonic() + 20
    while len(taken) > BODIES and time.monotonic() < end:
        taken = [s for s in taken if look(s, answer_to(s))]  # refused later than we had waited
    held = node.process.memory_kib()
    for s in taken:
        s.close()
    demand(refused > 0 and BODIES - 2 <= len(taken) <= BODIES,
           "%d bodies were held at once, not some %d" % (len(taken), BODIES))
    return 0, held


@attack("rpc_calls")
def retry_storm(cluster, node):
    """Thousands of retries of few requests: each is done once, and all retries get its answer."""
    answers = {}
    for _ in range(10):
        calls = [("storm-%d" % (i % 20), node.client.start(
            watchfire.ADD_NOTE, cluster.note("storm", "storm-%d" % (i % 20)), 60)) for i in range(500)]
        for request_id, call in calls:
            try:
                answers.setdefault(request_id, set()).add(pb.decode(call.result()).int(1))
            except rpc.Error as error:
                demand(error.code() == rpc.Code.RESOURCE_EXHAUSTED, "refused as %s" % error.code())
    demand(len(answers) == 20 and all(len(seqs) == 1 for seqs in answers.values()),
           "retries of one request were answered with different events")
    try:
        node.client.call(watchfire.ADD_NOTE, cluster.note("another", "storm-0"), 10)
        raise Failed("a request id was used for two requests")
    except rpc.Error as error:
        demand(error.code() != rpc.Code.UNAVAILABLE, "refused as %s" % error.code())


@attack("calls_refused|rpc_calls.*unauth", "certificates_refused|tls_handshakes_failed")
def wrong_credentials(cluster, node):
    """A token of nobody, and a certificate of another CA."""
    stranger = certs.Authority(os.path.join(cluster.folder, "stranger"), "spiffe://" + watchfire.NAME)
    for pair, token in ((None, "wf_" + "A" * 43), (None, None)):
        client = rpc.Client(node.admin, cluster.ca, *(pair or (None, None)), token)
        for _ in range(200):
            try:
                client.call(watchfire.ADD_NOTE, cluster.write_request(), 10)
                raise Failed("a caller without credentials was let in")
            except rpc.Error as error:
                demand(error.code() == rpc.Code.UNAUTHENTICATED, "refused as %s" % error.code())
        client.close()
    try:
        s = tls(cluster, node, "h2", stranger.issue("root", "spiffe://%s/user/root" % watchfire.NAME))
        s.settimeout(10)
        demand(s.recv(1) == b"", "a certificate of another CA was believed")
    except OSError:
        pass
