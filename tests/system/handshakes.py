#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Certificates that are slow to decode stop no node, also when many strangers send them at once."""
import select
import signal
import ssl

from lib import Cluster, check, os, step
from hostile import wire


def der(tag, *parts):
    body = b"".join(parts)
    return bytes([tag]) + (bytes([len(body)]) if len(body) < 128 else b"\x82" + len(body).to_bytes(2, "big")) + body


def oid(digits):
    return der(6, bytes.fromhex(digits))


def number(n):
    return der(2, n.to_bytes(n.bit_length() // 8 + 1, "big"))


def certificate(curve, point):
    signature, date = der(48, oid("2b6570")), der(23, b"260101000000Z")
    key = der(48, der(48, oid("2a8648ce3d0201"), curve), der(3, b"\0" + point))
    return der(48, der(48, number(1), signature, der(48), der(48, date, date), der(48), key), signature, der(3, b"\0"))


def own_curve():
    """Its compressed points need square roots modulo a prime that has many zeros."""
    p = next(p for p in ((k << 640) + 1 for k in range(257, 9999, 2)) if pow(3, p // 2, p) == p - 1)
    point = b"\2" + bytes(82)
    return certificate(der(48, number(1), der(48, oid("2a8648ce3d0101"), number(p)),
                           der(48, der(4, b"\1"), der(4, b"\x09")), der(4, point), number(p)), point)


P224 = certificate(oid("2b81040021"), bytes.fromhex("02b70e0cbd6bb4bf7f321390b94a03c1d356c21122343280d6115c1d21"))


def sized(data, width=3):
    return len(data).to_bytes(width, "big") + data


def chain(certificates):
    """TLS 1.2 sends it in the clear."""
    return b"\x16\3\3" + sized(b"\x0b" + sized(sized(b"".join(map(sized, certificates)))), 2)


def greeted(node, tls):
    s, heard, said = wire.tcp(node, 60, "127.0.0.9"), b"", ssl.MemoryBIO()
    try:
        tls.wrap_bio(ssl.MemoryBIO(), said).do_handshake()
    except ssl.SSLWantReadError:
        s.sendall(said.read())
    while not heard.endswith(b"\x0e\0\0\0"):  # ServerHelloDone
        piece = s.recv(65536)
        check(piece, "a greeting was refused")
        heard += piece
    return s


with Cluster(n=1) as c:
    c.start()
    node, tls = c.nodes[0], wire.context(c)
    tls.maximum_version = ssl.TLSVersion.TLSv1_2

    step("another address is served while the chains of a crowd wait")
    crowd, other = [greeted(node, tls) for _ in range(100)], wire.tls(c, node, "http/1.1")
    os.kill(node.process.pid, signal.SIGSTOP)
    for s in crowd:
        s.sendall(chain([P224] * 10))
    os.kill(node.process.pid, signal.SIGCONT)
    select.select(crowd, [], [], 60)
    other.sendall(b"GET /readyz HTTP/1.1\r\nHost: x\r\n\r\n")
    other.settimeout(60)
    check(b" 200 " in other.recv(4096), "the node is not ready")
    check(len(select.select(crowd, [], [], 0)[0]) < len(crowd), "the whole crowd came first")

    step("long chains, and curves without a name, are not decoded")
    for certificates in ([P224] * 11, [own_curve()]):
        with greeted(node, tls) as s:
            s.sendall(chain(certificates))
            alert = s.recv(7)
            check(alert[-1:] == bytes([ssl.ALERT_DESCRIPTION_DECODE_ERROR]), "the answer is %r" % alert)
print("ok")
