# SPDX-License-Identifier: Apache-2.0
"""Datagrams and the keys behind them: rows 32, 34 and 44 of the matrix."""
import concurrent.futures
import ctypes
import signal
import socket
import subprocess
import time

import nemesis
import sandbox
from harness import watchfire
from registry import scenario
from verdicts import await_health, members, metric, recorded

ETH_P_IP, IP_HEAD, UDP_HEAD, TAG, APPLICATION_DATA, NODE = 0x0800, 20, 8, 4, 23, 3


def socket_in(region, *args):
    """Only the thread that makes it enters the region."""
    def make():
        with open("%s/%s" % (sandbox.NETNS, region.netns)) as there:
            if ctypes.CDLL(None).setns(there.fileno(), sandbox.CLONE_NEWNET):
                raise OSError("cannot enter " + region.netns)
        return socket.socket(*args)
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        return pool.submit(make).result()


def rotate(w, node, days=None, cluster=watchfire.NAME):
    """A new key and certificate in the node's files. Returns the serial number of the old one."""
    old = sandbox.run("openssl", "x509", "-noout", "-serial", "-in", node.data + ".pem").strip().split("=")[1]
    w.mark("key", node.name)
    w.cluster.authority.issue(node.name, "spiffe://%s/node/%s" % (cluster, node.name), days,
                              [node.where.address, node.where.admin])
    return old


def capture(w, target, source):
    """The IP packets of a handshake after a new key, and of the time after it."""
    with socket_in(target.where, socket.AF_PACKET, socket.SOCK_DGRAM) as tap:
        tap.bind(("wan0", ETH_P_IP))
        tap.settimeout(30)
        rotate(w, source)
        source.process.send(signal.SIGHUP)
        packets, kinds = [], []
        while set(kinds) <= {APPLICATION_DATA} or kinds[-12:] != [APPLICATION_DATA] * 12:
            packet = tap.recv(2000)
            if packet[9] == socket.IPPROTO_UDP and packet[12:16] == socket.inet_aton(source.where.address):
                packets.append(packet)
                kinds.append(packet[IP_HEAD + UDP_HEAD + TAG])
    return packets


@scenario("replay", rows=[32], nodes=3, topology="flat:20:3")
def replay(w):
    """A node's datagrams are captured, with their handshake. It dies, and they are played again from its address,
    also after the receiver has got a new key, and after its restart: none is taken, and the dead one stays down."""
    await_health(w, w.nodes)
    third = w.leader()
    target, dead = w.others(third)
    packets = capture(w, target, dead)
    w.kill(dead)
    await_health(w, [target, third], {dead: "down"})
    nemesis.firewall(w, target.where, "ip saddr %s meta l4proto udp" % third.where.address)  # only the replay arrives

    def play(when):
        def counts():
            return [metric(w, target, "gossip_%s_total" % name) for name in ("datagrams_taken", "handshakes")]
        w.wait_for("the verdict", lambda: metric(w, target, 'member_verdict{peer="%s"}' % dead.name) == 3, 60)
        w.sleep(0.5)
        before, size = counts(), metric(w, target, "gossip_received_bytes_total")
        with socket_in(dead.where, socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_RAW) as out:
            for packet in packets * 3:
                out.sendto(packet, (target.where.address, 0))
                size += len(packet) - IP_HEAD - UDP_HEAD
                time.sleep(0.02)
        w.wait_for("the replay to arrive", lambda: metric(w, target, "gossip_received_bytes_total") >= size)
        w.expect(counts() == before, "%s: packets and handshakes went from %s to %s" % (when, before, counts()))
        w.figure("%s: %d datagrams played again" % (when, 3 * len(packets)))

    seq = w.status(third).last_seq
    play("at once")
    rotate(w, target)
    target.process.send(signal.SIGHUP)
    play("after a new key")
    w.kill(target)
    w.restart(target)
    w.wait_for("%s to serve" % target.name, lambda: w.serves(target), 60)
    play("after a restart")
    w.expect(members(w, third)[target.name].int(113) == 2, "the second start was not counted")
    back = [text for action, text in recorded(w, third, seq) if action in ("MEMBER_UP", "REGION_BACK") and dead.region in text]
    w.expect(not back, "the dead one came back: %s" % back)


def status_text(w, node):
    cert, key = w.cluster.admin
    return sandbox.run(watchfire.binary("watchfire"), "cluster", "status", "-e", node.admin, "--ca", w.cluster.ca,
                       "--cert", cert, "--key", key)


@scenario("udp-blocked", rows=[34], downs=0)
def udp_blocked(w):
    """A region loses UDP, then all do: udp-impaired, and nobody is down. Then a region has UDP and no TCP."""
    await_health(w, w.nodes)
    odd = w.follower()

    def block(regions, rule):
        for region in w.regions:
            nemesis.firewall(w, region, *([rule] if region in regions else [
                "ip saddr %s %s" % (other.address, rule) for other in regions]))

    block([odd.where], "meta l4proto udp")
    await_health(w, w.nodes, {odd: "udp-impaired"})
    w.sleep(w.seconds / 3)
    text = status_text(w, w.leader())
    print(text)
    w.expect(all(word in text for word in ("udp-impaired", "for UDP", "SEEN FROM", "  link", "%", "same")), "the status lacks something")
    block(w.regions, "meta l4proto udp")
    await_health(w, w.nodes, dict.fromkeys(w.nodes, "udp-impaired"))
    w.sleep(w.seconds / 3)
    block([], "")
    await_health(w, w.nodes)
    block([odd.where], "meta l4proto tcp")
    w.sleep(w.seconds / 3)
    await_health(w, w.nodes)


def patient(w):
    for node in w.nodes:
        with open(node.config, "a") as config:
            config.write("raft: {election_timeout_ms: 8000}\n")


@scenario("early-vote", rows=[26], prepare=patient)
def early_vote(w):
    """With an election time-out of 8 s the leader's region goes dark: the verdict starts the pre-vote."""
    await_health(w, w.nodes)
    leader, since = w.leader(), time.monotonic_ns()
    nemesis.dark(w, leader)
    w.figure("another leader after %.2f s" % w.wait_for("a new leader", lambda: w.new_leader_after(since), 60))
    w.expect(any(metric(w, node, "gossip_leader_down_total") for node in w.others(leader)), "no verdict has hastened it")


@scenario("keys", rows=[44], settle_s=90)
def keys(w):
    """All keys are replaced and the old ones revoked while a node is down. It comes back with its revoked
    certificate, an expired one, and one of another cluster: it stays out until it has a good one. Then a running
    node is revoked, and is out at once."""
    await_health(w, w.nodes)
    late = w.follower()
    rest = w.others(late)

    def revoke(fields):
        w.call(w.leader(), watchfire.ACCESS + "RevokeCertificate", fields)

    def await_out(node):
        for other in w.others(node):
            w.wait_for("%s to end the association" % other.name,
                       lambda n=other: metric(w, n, "gossip_associations") == len(w.nodes) - 2)
        await_health(w, w.others(node), {node: "down"})

    w.kill(late)
    for node in rest:
        before, old = metric(w, node, "gossip_handshakes_total"), rotate(w, node)
        node.process.send(signal.SIGHUP)
        w.wait_for("new associations", lambda n=node, b=before: metric(w, n, "gossip_handshakes_total") >= b + len(rest) - 1)
        revoke({2: old})
    revoke({3: NODE, 4: late.name})
    w.restart(late)
    w.wait_for("its handshake to be refused", lambda: metric(w, rest[0], "gossip_handshakes_refused_total"))
    w.sleep(3)
    await_out(late)
    w.kill(late)
    for wrong in (dict(days=-1), dict(cluster="other")):
        rotate(w, late, **wrong)
        done = subprocess.run([*late.where.prefix(), w.cluster.program, "--config", late.config],
                              capture_output=True, text=True, timeout=30)
        w.expect(done.returncode and "certificate" in done.stderr, "it started with %s: %s" % (wrong, done.stderr))
    rotate(w, late)
    w.restart(late)
    await_health(w, w.nodes)
    odd = [text for _, text in recorded(w, rest[0]) if late.region not in text]
    w.expect(not odd, "new keys have led to verdicts: %s" % odd)

    stolen = w.follower()
    revoke({2: rotate(w, stolen)})
    since = time.monotonic()
    await_out(stolen)
    w.figure("a running node is down %.2f s after its revocation" % (time.monotonic() - since))
    stolen.process.send(signal.SIGHUP)
    await_health(w, w.nodes)
