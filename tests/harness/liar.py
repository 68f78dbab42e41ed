# SPDX-License-Identifier: Apache-2.0
"""Who has the certificate of a node and is no member: answers GetClusterStatus with a lie, and speaks raft/1."""
import contextlib
import http.client
import socket
import sqlite3
import ssl
import struct
import threading
import time

from harness.lib import ADMIN, check, pb, procs, rpc, wait_for, watchfire
from harness import raft
from hostile import wire

REMOVED = raft.REMOVED
BEYOND = 1 << 60  # no log ever gets there
HARMLESS_S = 12  # a key that was shut out can mislead a node that was away for 11 s (decision 0130)


def change(node, method, request):
    """Again and again until it is accepted: members must have answered the leader, one change at a time."""
    def accepted():
        try:
            node.client.call(watchfire.CLUSTER + method, pb.encode(request), 40)
            return True
        except rpc.Error as error:
            check(error.code() in (rpc.Code.FAILED_PRECONDITION, rpc.Code.UNAVAILABLE), error.details())
            return False
    wait_for("%s of %s" % (method, next(iter(request.values()))), accepted)


def join(cluster, name, liar=None, lie=b""):
    """liar: whom the new node asks who the members are, and is told this, too."""
    port = procs.free_ports(1)[0]
    new = watchfire.Node(name, name[:3], "127.0.0.1:%d" % port, cluster.folder)
    new.joining = True
    cluster.write_config(new, 'join: {endpoints: ["%s"]}\n' % (liar or cluster.nodes[0]).address)
    leader = cluster.leader()
    change(leader, "AddMember", {2: new.name, 3: new.region, 4: new.address})
    if liar:
        liar.answer(liar.status(leader) + lie)
    cluster.start_node(new)
    return new


def give(cluster, node, certificate, body, shown=None):
    """Hands a spool over, and shows that list and disk. Returns the status; 0: the connection was refused."""
    tls = ssl.create_default_context(cafile=cluster.ca)
    tls.load_cert_chain(*certificate)
    connection = http.client.HTTPSConnection(node.admin, context=tls, timeout=20)
    try:
        connection.request("POST", "/spool", body, {"watchfire-shown": raft.shown(*shown)} if shown else {})
        return connection.getresponse().status
    except OSError:
        return 0
    finally:
        connection.close()


def disk_of(node):
    """The random id of its data directory."""
    with contextlib.closing(sqlite3.connect("file:%s/log.db?mode=ro" % node.data, uri=True)) as log:
        return log.execute("select value from meta where key = 'identity'").fetchone()[0][32:48]


def forged(index, via):
    """An entry in which root makes mallory an admin."""
    return struct.pack("<BQQIQ", 1, index, int(time.time() * 1000), 1, via) + raft.data(
        raft.grant_role("root", "mallory", ADMIN))


def members_of(node):
    """Its cluster status, and the members' ids by name."""
    status = pb.decode(node.client.call(watchfire.CLUSTER + "GetClusterStatus", b"", 5))
    return status, {m.str(2): m.int(1) for m in status.messages(9)}


def revoke(by, node, seconds=20):
    by.client.call(watchfire.ACCESS + "RevokeCertificate", pb.encode({3: 3, 4: node.name}), seconds)


def posing_as(cluster, node, ids):
    """Somebody with the key and the disk id of a node that does not run."""
    return Liar(cluster, node.name, ids[node.name], node.address, cluster.pair(node), disk_of(node))


def says(node, words, since=0):
    """True if its log has the words behind that many bytes."""
    with open(node.log, "rb") as log:
        return words.encode() in log.read()[since:]


class Liar:
    def __init__(self, cluster, name, number, address, pair, disk):
        self.cluster, self.name, self.number, self.address = cluster, name, number, address
        self.pair, self.disk = pair, disk

    def status(self, node):
        return node.client.call(watchfire.CLUSTER + "GetClusterStatus", b"", 5)

    def link(self, node, status, ids, incarnation=None):
        """Once the node listens."""
        end = time.monotonic() + 10
        while True:
            try:
                link = raft.Link(node.address, self.cluster.ca, self.pair, 2)
                break
            except OSError:
                check(time.monotonic() < end, "%s does not listen" % node.name)
                time.sleep(0.005)
        link.hello(status, self.name, self.number, ids[node.name], self.address, self.disk, incarnation)
        return link

    def disk_of(self, node, status, ids):
        """The random id of its data directory: whoever says HELLO is told it."""
        link = self.link(node, status, ids)
        hello = link.receive()
        link.close()
        return hello[45:61]

    def is_stranger(self, node, status, ids):
        """True if the node answers that we are no member. It tells a member nothing on its own link."""
        link = self.link(node, status, ids)
        try:
            check(link.receive()[0] == raft.HELLO, "%s says no HELLO" % node.name)
            link.send(raft.status())
            return link.receive()[:1] == bytes([REMOVED])
        except OSError:
            return False
        finally:
            link.close()

    def answer(self, truth):
        """From now on GetClusterStatus at our address says that we are a member, too."""
        lie = truth + pb.encode({6: 2 * BEYOND, 22: BEYOND, 9: pb.encode(
            {1: self.number, 2: self.name, 3: "r", 4: self.address, 5: 3})})
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(*self.pair)
        context.set_alpn_protocols(["h2"])
        host, port = self.address.rsplit(":", 1)
        server = socket.create_server((host, int(port)))
        threading.Thread(target=self.serve, args=(server, context, lie), daemon=True).start()

    def serve(self, server, context, lie):
        while True:
            raw, _ = server.accept()
            try:
                raw.settimeout(5)
                with context.wrap_socket(raw, server_side=True) as line:
                    self.reply(line, lie)
            except OSError:
                pass

    def reply(self, line, lie):
        line.sendall(wire.frame(wire.SETTINGS, 0, 0))
        heard, at = b"", len(wire.PREFACE)
        while True:
            piece = line.recv(65536)
            if not piece:
                return
            heard += piece
            while len(heard) >= at + 9:
                length = int.from_bytes(heard[at:at + 3], "big")
                kind, flags = heard[at + 3], heard[at + 4]
                stream = int.from_bytes(heard[at + 5:at + 9], "big")
                if len(heard) < at + 9 + length:
                    break
                at += 9 + length
                if kind == wire.SETTINGS and not flags & wire.ACK:
                    line.sendall(wire.frame(wire.SETTINGS, wire.ACK, 0))
                if kind in (wire.HEADERS, wire.DATA) and flags & wire.END_STREAM:
                    line.sendall(wire.frame(wire.HEADERS, wire.END_HEADERS, stream, wire.literal(":status", "200") +
                                            wire.literal("content-type", "application/proto")) +
                                 wire.frame(wire.DATA, wire.END_STREAM, stream, lie))
