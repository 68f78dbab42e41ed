#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Certificates that are slow to decode stop no node, also when many strangers send them at once."""
import contextlib
import select
import signal
import socket
import ssl

from harness.lib import Cli, Cluster, check, os, step, wait_for
from hostile import wire


def der(tag, *parts):
    body = b"".join(parts)
    return bytes([tag]) + (bytes([len(body)]) if len(body) < 128 else b"\x82" + len(body).to_bytes(2, "big")) + body


def oid(digits):
    return der(6, bytes.fromhex(digits))


def number(n):
    return der(2, n.to_bytes(n.bit_length() // 8 + 1, "big"))


def certificate(curve, point, issuer=b"", extensions=b""):
    signature, date = der(48, oid("2b6570")), der(23, b"260101000000Z")
    key = der(48, der(48, oid("2a8648ce3d0201"), curve), der(3, b"\0" + point))
    return der(48, der(48, der(0xa0, number(2)), number(1), signature, der(48, issuer), der(48, date, date), der(48), key,
                       extensions), signature, der(3, b"\0"))


def own_curve():
    """Its compressed points need square roots modulo a prime that has many zeros."""
    p = next(p for p in ((k << 640) + 1 for k in range(257, 9999, 2)) if pow(3, p // 2, p) == p - 1)
    point = b"\2" + bytes(82)
    return certificate(der(48, number(1), der(48, oid("2a8648ce3d0101"), number(p)),
                           der(48, der(4, b"\1"), der(4, b"\x09")), der(4, point), number(p)), point)


KEY = oid("2b81040021"), bytes.fromhex("02b70e0cbd6bb4bf7f321390b94a03c1d356c21122343280d6115c1d21")
P224 = certificate(*KEY)


def relative_crls(n, name=der(0xa1)):
    """OpenSSL makes n copies of a name of n parts."""
    points = der(48, der(48, der(0xa0, name)) * n)
    return certificate(*KEY, der(49, der(48, oid("55"), der(12))) * n, der(0xa3, der(48, der(48, oid("551d1f"), der(4, points)))))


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


def called(server):
    """Takes a node's call, and answers its greeting with TLS 1.2."""
    s = server.accept()[0]
    s.settimeout(60)
    s.recv(int.from_bytes(s.recv(5, socket.MSG_WAITALL)[3:], "big"), socket.MSG_WAITALL)
    s.sendall(b"\x16\3\3" + sized(b"\2" + sized(b"\3\3" + bytes(33) + b"\xc0\x2b\0" + sized(b"\xff\1\0\1\0", 2)), 2))
    return s


def alert(s, data):
    """Returns the alert that answers the data; 0 if the connection just ends."""
    with s, contextlib.suppress(ConnectionError):
        s.sendall(data)
        return sum(s.recv(7)[6:])
    return 0


SCREENED = ssl.ALERT_DESCRIPTION_DECODE_ERROR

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
    wait_for("the whole crowd", lambda: len(select.select(crowd, [], [], 0)[0]) == len(crowd), 60)
    check(open(node.log).read().count("level=warn") < len(crowd) / 4, "each failed handshake is a warning")

    step("long chains, curves without a name and relative CRLs are refused early")
    for certificates in ([P224] * 11, [own_curve()], [P224, relative_crls(100)]):
        check(alert(greeted(node, tls), chain(certificates)) == SCREENED, "the chain was taken")
    usual = chain([relative_crls(2, der(0xa0, der(0x86, b"http://example.org/crl")))])
    check(alert(greeted(node, tls), usual) == ssl.ALERT_DESCRIPTION_UNKNOWN_CA, "a CRL with a URL was refused")

    step("so they are from providers and from targets of probes; a flood of handshake messages ends")
    cli = Cli(c)
    for kind in "provider", "probe":
        with socket.create_server(("127.0.0.1", 0)) as server:
            server.settimeout(90)
            url = "https://127.0.0.1:%d/" % server.getsockname()[1]
            if kind == "probe":
                cli.ok("probe", "add", url, "--every", "1s")
            else:
                cli.ok("provider", "create", "push", "ntfy", "--url", url)
                cli.ok("contact", "add", "ntfy", "topic")
            answer = wait_for("a call that waits for us", lambda: alert(called(server), chain([relative_crls(100)])), 90)
            check(answer == SCREENED, "the chain of a %s was taken" % kind)
            flood = b"\x16\3\3" + sized(bytes(4) * 200, 2)  # HelloRequests
            check(alert(called(server), flood + chain([P224])) != ssl.ALERT_DESCRIPTION_UNKNOWN_CA, "the flood was read")
print("ok")
