# SPDX-License-Identifier: Apache-2.0
"""A raft/1 link from outside, spoken by hand: frames, HELLO, and the messages that a test wants to send
with some node's certificate. The formats are those of src/cluster/replication/transport/frame.h and wire.h."""
import base64
import hashlib
import os
import socket
import ssl
import struct
import time

from . import pb

HELLO, SIGNED_HELLO, VOTE, VOTE_RESULT, APPEND, TIMEOUT_NOW, READ_INDEX, FORWARD = 1, 2, 10, 11, 12, 15, 22, 30
STATUS, MEMBERS, REMOVED, OFFER = 40, 41, 42, 50


def data(value):
    return struct.pack("<I", len(value)) + value


def vote(term, candidate, disrupt=True, pre=False):
    return struct.pack("<BQQQQBB", VOTE, term, candidate, 1 << 40, term - 1, disrupt, pre)


def vote_result(term, pre=False):
    """The vote is granted."""
    return struct.pack("<BQBB", VOTE_RESULT, term, 1, 1 if pre else 2)


def append(term, prev=0, commit=0):
    """No entries: a heartbeat."""
    return struct.pack("<BQQQQI", APPEND, term, prev, 0, commit, 0)


def entry(term, prev, prev_term, command):
    """One entry of commands behind prev, called committed."""
    return (struct.pack("<BQQQQI", APPEND, term, prev, prev_term, prev + 1, 1) +
            struct.pack("<QB", term, 1) + data(command))


def timeout_now(term):
    """To stand for election at once."""
    return struct.pack("<BQQQ", TIMEOUT_NOW, term, 0, 0)


def read_index(seq):
    return struct.pack("<BQ", READ_INDEX, seq)


def removed(index):
    return struct.pack("<BQ", REMOVED, index)


def revoked(entries):
    """A list of revoked certificates: (name of a node, milliseconds) each, all of it issued until then."""
    return b"".join(struct.pack("<BB", 0, len(name)) + name.encode() + struct.pack("<BQ", 1, until)
                    for name, until in entries)


def members(index, servers, revoked_at=0, revoked=b""):
    """That these are the members, (id, name, address) each, as of that index, and these certificates revoked."""
    return struct.pack("<BQ", MEMBERS, index) + data(struct.pack("<BQ", 1, len(servers)) + b"".join(
        struct.pack("<Q", number) + ("%s|r|%s" % (name, address)).encode() + b"\0\1"
        for number, name, address in servers)) + struct.pack("<Q", revoked_at) + data(revoked)


def keys(name, count=1, forgotten=0):
    """A list of sources with so many keys of that name, all dated far ahead."""
    return struct.pack("<Q", forgotten) + b"".join(
        bytes([len(name)]) + name.encode() + b"\1a" + struct.pack("<QQ", i + 1, 1 << 50) for i in range(count))


def version(sources):
    digest = hashlib.sha256(sources).digest()
    return bytes([digest[0] | 1]) + digest[1:8] if sources else bytes(8)


def shown(sources, disk):
    """The header of a hand-over that shows that list and disk."""
    return base64.urlsafe_b64encode(disk + sources).decode()


def status(members=0, revoked=0, sources=b"", misled=False, ahead_s=None):
    """The indexes of the membership and of the revoked certificates that the node vouches for. ahead_s: the sender's
    clock; that works only on the receiver's machine, whose monotonic clock it repeats."""
    now = int(time.monotonic() * 1000)
    clock = bytes(4 * 8) if ahead_s is None else struct.pack("<QQQQ", int((time.time() + ahead_s) * 1000), now, now - 200, 0)
    return (struct.pack("<B", STATUS) + bytes(4 * 8 + 32 + 8 + 32 + 1 + 4) +
            struct.pack("<QQB", members, revoked, members > 0) + bytes(1 + 4 * 4) + data(b"") + clock +
            struct.pack("<Q", 1 << 62) + bytes(3 * 8 + 32 + 8) +
            version(sources) + bytes(8) + struct.pack("<B", misled) + data(sources))


def forward(seq, command):
    return struct.pack("<BQQB", FORWARD, 77, seq, 0) + data(command)


def grant_role(actor, name, role):
    """A command that gives somebody a role, as if this actor had asked for it."""
    return pb.encode({1: "forged-" + name, 3: pb.encode({2: actor, 3: 1}), 4: bytes(32),
                      42: pb.encode({2: name, 4: role})})


class Link:
    """A link to a node with this certificate; hello() says who we claim to be."""

    def __init__(self, address, ca, certificate, timeout=5):
        host, port = address.rsplit(":", 1)
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        context.load_verify_locations(ca)
        context.load_cert_chain(*certificate)
        context.check_hostname = False
        context.set_alpn_protocols(["raft/1"])
        self.socket = context.wrap_socket(socket.create_connection((host, int(port)), timeout))
        self.received = b""

    def send(self, *messages):
        self.socket.sendall(b"".join(
            struct.pack("<HBBI", 0x6657, 1, 0, len(m)) + m for m in messages))

    def hello(self, status, name, node_id, to_id, address, disk=None, incarnation=None):
        """status is GetClusterStatus of a member, which says how the cluster began."""
        self.send(struct.pack("<BI", HELLO, 1) + bytes.fromhex(status.str(1)) +
                  struct.pack("<QQQ", incarnation or status.int(20), node_id, to_id) + (disk or os.urandom(16)) +
                  bytes.fromhex(status.str(21)) +
                  data(name.encode()) + data(address.encode()))

    def receive(self):
        """The next message; b"" when the link was closed."""
        while len(self.received) < 8 or len(self.received) < 8 + self.length():
            piece = self.socket.recv(65536)
            if not piece:
                return b""
            self.received += piece
        message, self.received = (self.received[8:8 + self.length()],
                                  self.received[8 + self.length():])
        return message

    def length(self):
        return struct.unpack("<I", self.received[4:8])[0]

    def close(self):
        self.socket.close()
