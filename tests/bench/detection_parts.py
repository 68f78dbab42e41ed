# SPDX-License-Identifier: Apache-2.0
"""The parts of detection.py. Beside each node runs an agent of Serf, and each fault hits both."""
import base64
import collections
import os
import random
import re
import signal
import time
import types

import nemesis
import verdicts
import world
from harness import procs, watchfire

SERF = os.path.join(watchfire.ROOT, ".build", "serf", "usr", "bin", "serf")
SERF_PORT, SERF_RPC_PORT, REGIONS = 7946, 7373, 5
OURS, SERFS = SIDES = (0, 1)
LINES = (re.compile(r"msg=verdict member=(?P<of>\S+) is=(?P<is>\S+)"),
         re.compile(r"serf: EventMember(?P<is>Join|Failed): (?P<of>\S+)"))
WORDS = {"Join": "up", "Failed": "down"}
PATIENCE_S = 150
Verdict = collections.namedtuple("Verdict", "side by of health at")


class Bench(world.World):
    """Verdicts come from the logs of both systems. Their time is when the file was last written."""

    def __init__(self, options, folder, n):
        super().__init__(types.SimpleNamespace(nodes=n, storage="plain"), types.SimpleNamespace(
            seconds=options.seconds, seed=random.randrange(1 << 31), topology="flat:80:%d" % REGIONS, trace=False), folder)
        self.kills, self.key = options.kills, base64.b64encode(os.urandom(32)).decode()
        self.results = collections.defaultdict(lambda: ([], []))
        self.heard, self.now = [], {}
        self.cluster.start()
        for node in self.nodes:
            self.start_serf(node)
        self.logs = [(side, node, open(path)) for node in self.nodes for side, path in enumerate((node.log, node.serf.log))]
        self.all_up()
        self.sleep(5)
        self.look()
        self.heard.clear()

    def start_serf(self, node):
        number = self.nodes.index(node) // REGIONS
        seed = self.others(node)[0]
        node.serf = procs.Process([
            *node.where.prefix(), SERF, "agent", "-node", node.name, "-profile", "lan", "-encrypt", self.key,
            "-bind", "%s:%d" % (node.where.address, SERF_PORT + number), "-rpc-addr", "127.0.0.1:%d" % (SERF_RPC_PORT + number),
            "-retry-join", "%s:%d" % (seed.where.address, SERF_PORT), "-retry-interval", "1s"], node.data + ".serf.log")

    def look(self):
        names = {node.name: node for node in self.nodes}
        for side, node, log in self.logs:
            for found in LINES[side].finditer(log.read()):
                v = Verdict(side, node, names[found["of"]], WORDS.get(found["is"], found["is"]), os.fstat(log.fileno()).st_mtime)
                self.heard.append(v)
                self.now[v[:3]] = v.health

    def all_say(self, health, observers, subjects):
        self.look()
        return all(self.now.get((side, by, of)) == health for side in SIDES for by in observers for of in subjects if by is not of)

    def all_up(self):
        self.wait_for("everybody to be up", lambda: self.all_say("up", self.nodes, self.nodes), PATIENCE_S)

    def send(self, node, number):
        node.process.send(number)
        node.serf.send(number)

    def times(self, side, health, subjects, since):
        """Milliseconds to each such verdict of the others."""
        return [1000 * (v.at - since) for v in self.heard
                if v.side == side and v.health == health and v.of in subjects and v.by not in subjects]

    def count_false(self, what, gone=()):
        """Counts each observer's verdict down since the last count, but for those by and of nodes that were gone."""
        self.look()
        for side in SIDES:
            self.results["false down: " + what][side].append(sum(
                v.side == side and v.health == "down" and v.of not in gone and v.by not in gone for v in self.heard))
        self.heard.clear()

    def lose(self, gone, fault):
        """Does the fault, and waits for all verdicts. Returns when it was, the ms to our first event, and our events."""
        witness = self.others(*gone)[0]
        self.sleep(self.rng.uniform(2, 3))  # at any phase of the timers
        seq, since = self.status(witness, 20).last_seq, time.time()
        fault()

        def events():
            self.look()
            return [action for action, _ in verdicts.recorded(self, witness, seq) if action in verdicts.LOSSES]
        self.wait_for("the event", events, PATIENCE_S)
        took = 1000 * (time.time() - since)
        self.wait_for("all verdicts", lambda: self.all_say("down", self.others(*gone), gone), PATIENCE_S)
        return since, took, events()


def traffic(w):
    """Whole IP packets. Each is counted where it arrives, for its sender and its receiver."""
    ours, serfs = ("%d-%d" % (port, port + 9) for port in (world.PORT, SERF_PORT))
    rules = ["udp dport " + ours, "tcp dport " + ours, "tcp sport " + ours,
             "udp dport " + serfs, "tcp dport " + serfs, "tcp sport " + serfs]
    n, began, rates = len(w.nodes), {}, [0] * len(rules)
    for region in w.regions:
        region.run("nft", "add table inet count; add chain inet count in { type filter hook input priority 0; }; " +
                   "; ".join("add rule inet count in iifname != mgmt0 %s counter" % rule for rule in rules))
        began[region] = time.monotonic()
    w.sleep(w.seconds / 5)
    for region in w.regions:
        for i, size in enumerate(re.findall(r"bytes (\d+)", region.run("nft", "list table inet count"))):
            rates[i] += 2 * int(size) / n / (time.monotonic() - began[region])
    w.results["bytes %d" % n] = [rates[0]], [sum(rates[3:])]
    w.results["raft %d" % n] = [sum(rates[1:3])], []
    w.count_false("%d idle nodes" % n)


def kill(w):
    for i in range(w.kills):
        node = w.nodes[i % len(w.nodes)]
        node.killed = True
        since, took, _ = w.lose([node], lambda n=node: w.send(n, signal.SIGKILL))
        w.results["event"][OURS].append(took)
        for side in SIDES:
            w.results["first"][side].append(min(w.times(side, "down", [node], since)))
            w.results["last"][side].append(max(w.times(side, "down", [node], since)))
        w.now = {key: health for key, health in w.now.items() if key[1] is not node}
        w.restart(node)
        w.start_serf(node)
        w.all_up()
        w.count_false("beside a killed node", [node])


def loss(w, percent):
    nemesis.link(w, loss=percent / 100)
    w.sleep(w.seconds)
    w.count_false("%d %% loss" % percent)


def one_way(w):
    traffic(w)
    a, b, c, d, e = w.nodes
    for what, froms, tos, gone in (("a link cut one way", [a], [b], []), ("a half-deaf node", [a, b], [c], []),
                                   ("a deaf node", w.others(d), [d], []), ("beside a mute node", [e], w.others(e), [e])):
        nemesis.cut(w, froms, tos)
        w.sleep(w.seconds / 4)
        nemesis.mend(w, froms, tos)
        w.all_up()
        for side in SIDES:
            w.results["mute"][side].append(len(w.times(side, "down", gone, 0)))
        w.count_false(what, gone)


def pause(w):
    for i in range(w.seconds // 4):
        node = w.rng.choice(w.nodes)
        w.send(node, signal.SIGSTOP)
        time.sleep((1, 0.5, 1, 0.8)[i % 4])
        w.send(node, signal.SIGCONT)
        w.sleep(w.rng.uniform(2, 4))
    w.count_false("pauses of up to 1 s")
    for node in w.nodes[:max(1, w.seconds // 60)]:
        w.lose([node], lambda n=node: w.send(n, signal.SIGSTOP))
        since = time.time()
        w.send(node, signal.SIGCONT)
        w.all_up()
        for side in SIDES:
            w.results["withdrawn"][side].append(max(w.times(side, "up", [node], since)))
        w.count_false("beside a long pause", [node])


def lost_region(w):
    """Every second time it is the leader's. Serf has no record: its events are those of one agent."""
    for i in range(max(2, w.seconds // 30)):
        leader = w.leader()
        node = w.rng.choice([n for n in w.nodes if (n.where is leader.where) == (i % 2 == 0)])
        gone = [n for n in w.nodes if n.where is node.where]
        since, took, events = w.lose(gone, lambda n=node: nemesis.dark(w, n))
        serfs = [1000 * (v.at - since) for v in w.heard
                 if v[:2] == (SERFS, w.others(*gone)[0]) and v.of in gone and v.health == "down"]
        for side, (ms, n) in enumerate(((took, len(events)), (max(serfs), len(serfs)))):
            w.results["region"][side].append(ms)
            w.results["region events"][side].append(n)
        nemesis.light(w, node)
        w.all_up()
        w.sleep(10)
        w.count_false("beside a lost region", gone)


PARTS = {"kill": (5, kill), "loss-10": (5, lambda w: loss(w, 10)), "loss-25": (5, lambda w: loss(w, 25)),
         "one-way": (5, one_way), "pause": (5, pause), "region": (10, lost_region), "bytes-25": (25, traffic)}


def run(options, folder):
    n, part = PARTS[options.part]
    w = Bench(options, folder, n)
    part(w)
    if not all(node.serf.alive() for node in w.nodes):
        raise world.Broken("an agent of Serf has ended")
    return w.results
