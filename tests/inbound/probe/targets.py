# SPDX-License-Identifier: Apache-2.0
"""Honest and lying servers for test_check.c, which gives them a network and certificates. They end when it does."""
import contextlib
import ctypes
import gzip
import itertools
import os
import select
import socket
import ssl
import struct
import threading
import time
import zlib
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

import grpc

OK = b"HTTP/1.1 200 OK\r\n"
CHUNKED = b"Transfer-Encoding: chunked\r\n\r\n"
CHUNK = b"10\r\n" + b"x" * 16 + b"\r\n"
ENDLESS = {
    b"/endless-body": (OK + b"\r\n", b"secret"),
    b"/endless-headers": (OK, b"A: secret\r\n"),
    b"/endless-header": (OK + b"A: ", b"secret"),
    b"/endless-continue": (b"", b"HTTP/1.1 100 Continue\r\n\r\n"),
    b"/endless-redirect": (b"HTTP/1.1 302 Found\r\nLocation: /\r\nContent-Length: 99999999999\r\n\r\n", b"secret"),
    b"/endless-chunk-line": (OK + CHUNKED + b"1;", b"secret"),
}
RECORDS = {
    b"four": {1: socket.inet_aton("127.0.0.1")},
    b"both": {1: socket.inet_aton("127.0.0.1"), 28: bytes(15) + b"\1", 15: b"\0\1\4mail\xc0\x0c",
              6: b"\0\0" + struct.pack("!5I", 2026, 1, 1, 1, 1)},
    b"long": {16: b"\4over\4 tcp"},
}
flips = itertools.cycle(["127.0.0.1", "169.254.169.254", "127.0.0.2"])


def aside(f, *args):
    threading.Thread(target=f, args=args, daemon=True).start()


def flood(s, first, then):
    s.sendall(first)
    while True:
        s.sendall(then * (100000 // len(then)))


def web(s):
    f = s.makefile("rb")
    head = list(itertools.takewhile(bytes.strip, f))
    if not head:
        return
    sent = f.read(sum(int(h.split()[1]) for h in head if h.startswith(b"Content-Length")))
    path = head[0].split()[1]
    first, body = OK, b"".join(head) + b"secret from " + s.getpeername()[0].encode() + sent
    if path in ENDLESS:
        flood(s, *ENDLESS[path])
    elif path in (b"/drip", b"/cut"):
        s.sendall(OK + CHUNKED)
        while path == b"/drip":
            s.sendall(CHUNK)
            time.sleep(0.02)
        return
    elif path.startswith((b"/to/", b"/loop")):
        first = b"HTTP/1.1 302 Found\r\nLocation: %s\r\n" % path.removeprefix(b"/to/")
    elif path.startswith(b"/status/"):
        first = b"HTTP/1.1 %s secret\r\n" % path[8:]
    elif path.startswith(b"/cookie/"):
        first = b"HTTP/1.1 302 Found\r\nSet-Cookie: seen=1; Path=/\r\nLocation: %s\r\n" % path[8:]
    elif path.startswith(b"/encoded/"):
        first += b"Content-Encoding: %s\r\n" % path[9:]
        body = {b"gzip": gzip.compress, b"deflate": zlib.compress}.get(path[9:], bytes)(body * 10)
    elif path == b"/expands":
        first, body = OK + b"Content-Encoding: gzip\r\n", gzip.compress(b"x" * (17 << 20))
    elif path == b"/cyrillic":
        first, body = OK + b"Content-Type: text/plain; charset=windows-1251\r\n", "работает".encode("cp1251")
    elif path == b"/until-close":  # over TLS it ends without close_notify
        s.sendall(OK + b"\r\n" + b"x" * (5 << 20) + b"the end")
        return
    elif path == b"/long":
        body = b"\0\xff" + b"x" * 100000 + b"well 7" + b"x" * 100000 + b"the end"
    s.sendall(first + b"Content-Length: %d\r\n\r\n" % len(body) + (b"" if head[0].startswith(b"HEAD") else body))


def renegotiate(s):
    """GET /N renegotiates after N bytes of the body. Python's ssl module cannot do that, so this calls OpenSSL."""
    lib, pointer = ctypes.CDLL("libssl.so.3"), ctypes.c_void_p
    lib.TLSv1_2_server_method.restype = lib.SSL_CTX_new.restype = lib.SSL_new.restype = pointer
    tls = pointer(lib.SSL_new(pointer(lib.SSL_CTX_new(pointer(lib.TLSv1_2_server_method())))))
    lib.SSL_use_certificate_chain_file(tls, b"good.pem")
    lib.SSL_use_PrivateKey_file(tls, b"good.key", 1)
    lib.SSL_set_fd(tls, s.fileno())
    lib.SSL_accept(tls)
    request = ctypes.create_string_buffer(4096)
    lib.SSL_read(tls, request, 4095)
    n, end = int(request.value.split()[1][1:]), b"renegotiated"
    start = OK + b"Content-Length: %d\r\n\r\n" % (n + len(end)) + b"x" * n
    lib.SSL_write(tls, start, len(start))
    lib.SSL_renegotiate(tls)
    lib.SSL_do_handshake(tls)
    s.setblocking(False)
    while lib.SSL_renegotiate_pending(tls):
        select.select([s], [], [], 1)
        if lib.SSL_get_error(tls, lib.SSL_read(tls, request, 1)) != ssl.SSL_ERROR_WANT_READ:
            return
    lib.SSL_write(tls, end, len(end))


def banner(s):
    s.sendall(b"220 secret\r\n")
    s.recv(4096)


def dns(query, tcp):
    name, kind = query[13:13 + query[12]], query[-3]
    records = {1: socket.inet_aton(next(flips))} if name == b"flip" and kind == 1 else RECORDS.get(name, {})
    cut = name == b"long" and not tcp
    data = None if cut else records.get(kind)
    head = struct.pack("!BB5H", query[0] ^ (name == b"forged"), query[1], 0x8180 | cut << 9 | (0 if records else 3),
                       1, bool(data), 0, 0)
    return head + query[12:] + (struct.pack("!3HIH", 0xc00c, kind, 1, 3600, len(data)) + data if data else b"")


def dns_by_tcp(s):
    answer = dns(s.recv(512)[2:], True)
    for byte in struct.pack("!H", len(answer)) + answer:
        s.send(bytes([byte]))


def dns_by_udp(s):
    """silent.test is answered only when another name is asked for, so that no thread of libcurl outlives the test."""
    waiting = []
    while True:
        waiting.append(s.recvfrom(512))
        if b"silent" not in waiting[-1][0]:
            for query, peer in waiting:
                s.sendto(dns(query, False), peer)
            waiting.clear()


def serve(port, talk, host="127.0.0.1", cert=None):
    listener = socket.create_server((host, port), family=socket.AF_INET6 if ":" in host else socket.AF_INET)
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    if cert:
        tls.load_cert_chain(cert + ".pem", cert + ".key")

    def one(s):
        with contextlib.suppress(OSError), tls.wrap_socket(s, server_side=True) if cert else s as s:
            talk(s)

    def accept():
        while True:
            aside(one, listener.accept()[0])
    aside(accept)


def health(request, context):
    service = request[2:]
    while service == b"endless":
        yield bytes(100000)
    if service != b"none":
        yield {b"ill": b"\x08\2", b"garbled": b"\x08\1\x12\x7f"}.get(service, b"\x08\1")
    if service in (b"none", b"fails-later"):
        context.abort(grpc.StatusCode.NOT_FOUND, "secret")


for address in "127.0.0.1", "::1", "169.254.169.254":
    serve(80, web, address)
serve(443, web, cert="good")
serve(444, web, cert="strange")
serve(445, renegotiate)
serve(25, banner)
serve(11, socket.socket.close)
serve(12, lambda s: flood(s, b"", b"\x16\3\3\x10\0" + bytes(4096)))  # TLS: HelloRequests
serve(13, lambda s: flood(s, b"\0\0\0\4" + bytes(5), b"\0\x10\0\xee" + bytes(5 + 4096)))  # HTTP/2: unknown frames
serve(53, dns_by_tcp)
udp = socket.socket(type=socket.SOCK_DGRAM)
udp.bind(("127.0.0.1", 53))
aside(dns_by_udp, udp)
mute = socket.create_server(("127.0.0.1", 9), backlog=1000)
hole = socket.create_server(("127.0.0.1", 10), backlog=0), socket.create_connection(("127.0.0.1", 10))
server = grpc.server(ThreadPoolExecutor(4), [grpc.method_handlers_generic_handler(
    "grpc.health.v1.Health", {"Check": grpc.unary_stream_rpc_method_handler(health)})])
server.add_insecure_port("127.0.0.1:5000")
server.add_secure_port("127.0.0.1:5001", grpc.ssl_server_credentials(
    [(Path("good.key").read_bytes(), Path("good.pem").read_bytes())]))
server.start()
print(flush=True)
reader = select.poll()
reader.register(1, select.POLLERR)
reader.poll()
os._exit(0)
