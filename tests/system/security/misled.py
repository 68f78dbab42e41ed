#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A machine that was removed and revoked misleads a node that was away. The others take nothing from that node."""
import contextlib
import glob
import os
import select
import shutil
import signal
import socket
import sqlite3
import struct
import tempfile
import threading
import time

from harness.lib import ADMIN, STANDBY, VOTER, Cli, Cluster, check, pb, procs, rpc, step, wait_for, watchfire
from harness.liar import (BEYOND, HARMLESS_S, Liar, change, disk_of, forged, give, join, members_of, posing_as, revoke,
                          says)
from harness import raft


class Captor(threading.Thread):
    """Leads the node in ever higher terms, gives it a forged entry, and has it stand for election."""

    def __init__(self, cluster, link, node, before, via):
        super().__init__(daemon=True)
        self.cluster, self.link, self.node, self.before, self.via = cluster, link, node, before, via
        self.term, self.done = before.term + 100, threading.Event()

    def lead(self):
        index = self.before.commit + 1
        batch = forged(index, self.via)
        self.term += 3
        self.link.send(raft.status(1), struct.pack("<BQQQQIQB", raft.APPEND, self.term, index - 1, self.before.term, 0, 1,
                                                   self.term, 1) + raft.data(batch))

    def run(self):
        with contextlib.suppress(OSError):  # the node has ended, or has learnt the truth while this thread got no CPU
            self.mislead()

    def mislead(self):
        for turn in range(1, 1 << 30):
            self.lead()
            if self.done.wait(0.1):
                return
            if turn % 10 == 0:  # it has the vote of whom it takes for a member, and then leads
                self.link.send(raft.timeout_now(self.term))
                time.sleep(0.1)
                self.link.send(raft.vote_result(self.term + 1))
                time.sleep(0.3)


def takes_spool(node, of, sources=None, disk=None):
    item = pb.encode({1: 2 * 10**10, 2: int(time.time() * 1000), 3: "fra", 4: b""})
    shown = None if sources is None else (sources, disk or stored(of, "identity")[32:48])
    return give(c, node, c.pair(of), pb.encode({1: [item]}), shown) != 503


def clock_ahead_s(node, of):
    """0 if the node does not know."""
    member = next(m for m in members_of(node)[0].messages(9) if m.str(2) == of.name)
    return member.message(13).int(1) if 13 in member else 0


def stored(node, key):
    """A value beside the log. A node that runs has locked the file, so this reads a copy."""
    with tempfile.TemporaryDirectory() as folder:
        for path in glob.glob(node.data + "/log.db*"):
            shutil.copy(path, folder)
        with contextlib.closing(sqlite3.connect(folder + "/log.db")) as log:
            return log.execute("select value from meta where key = ?", (key,)).fetchone()[0]


with Cluster() as c:
    c.start()
    step("one is away while a third is replaced, removed and revoked")
    leader = c.leader()
    away, sold = c.others(leader)
    status, ids = members_of(leader)
    c.settle()
    c.lead(sold)  # so the node that goes away has believed it, and rightly
    wait_for("a note", lambda: c.written(away, "early"))
    c.lead(leader)
    c.settle()
    before = c.status(away)
    c.nodes = [leader, away, sold]  # a new node joins by the first
    away.stop()
    new = join(c, "gru-1")
    for role in (STANDBY, VOTER):
        change(leader, "AssignMember", {2: new.name, 3: role})
    change(leader, "RemoveMember", {2: sold.name})
    revoke(leader, sold)
    harmless = time.monotonic() + HARMLESS_S
    sold.process.kill()
    c.nodes.remove(sold)
    c.nodes.append(new)
    healthy = (leader, new)
    wait_for("a note", lambda: c.written(new, "acknowledged"))
    thief = posing_as(c, sold, ids)

    step("a spool is taken by what its sender shows: the keys that it has believed, and its disk")
    wait_for("a spool with a clean list to be taken", lambda: takes_spool(leader, away, b""))
    check(not takes_spool(leader, away), "one that shows nothing is taken")
    check(not takes_spool(leader, new, b"", b"a different disk"), "that of another machine with a member's name is taken")
    for sources in raft.keys(sold.name), raft.keys("eve-1"), raft.keys(leader.name, 64, 1 << 50), b"no list":
        check(not takes_spool(leader, away, sources), "one is taken with %r" % sources[:20])
    check(takes_spool(leader, away, raft.keys(new.name, 64)), "a full list does not fit")

    step("back, it hears that machine contradict the only member that it knows: after the wait it heeds that member")
    shutil.copytree(away.data, away.data + ".old")
    logged = os.path.getsize(away.log)
    c.start_node(away)
    lie = raft.members(BEYOND, [(ids[node.name], node.name, node.address) for node in (leader, away, sold)], BEYOND)
    wait_for("the member's link", lambda: 'link to peer up" peer=' + leader.name in open(away.log).read()[logged:], 60, 0.01)
    with contextlib.suppress(OSError):  # until its link is closed
        link, end = thief.link(away, status, ids), time.monotonic() + 10
        while time.monotonic() < end:
            link.send(raft.status(BEYOND, BEYOND), lie, raft.append(before.term + 100))
            time.sleep(0.02)
    check(c.status(away, 10).term < before.term + 100, "it has taken the machine's term")
    wait_for("it to follow", lambda: c.written(away, "acknowledged"), 120)

    step("with its old disk it hears only that machine, and believes it")
    away.stop()
    shutil.rmtree(away.data)
    os.rename(away.data + ".old", away.data)
    time.sleep(max(0, harmless - time.monotonic()))
    for node in healthy:
        node.process.freeze()
    c.start_node(away)
    link = thief.link(away, status, ids)
    captor = Captor(c, link, away, before, ids[leader.name])
    captor.start()
    wait_for("it to be misled", lambda: c.status(away, 10).term > before.term + 100)
    for node in healthy:
        node.process.send(signal.SIGCONT)

    step("the others go on, and say whom they do not heed")
    notes = ["early", "acknowledged"]

    def warned():
        check(all(node.process.alive() for node in healthy), "a healthy node has ended")
        text = "meanwhile-%d" % len(notes)
        wait_for("a note", lambda: c.written(healthy[len(notes) % 2], text), 60)
        notes.append(text)
        return says(away, "a member reports that this node accepted data")
    wait_for("a warning", warned, 120, 0.5)
    wait_for("the refusal of its spool", lambda: not takes_spool(leader, away, b""))

    step("the machine is stopped; the node hears it from two members, and ends for good")
    captor.done.set()
    captor.join()
    link.close()
    wait_for("it to end", lambda: not away.process.alive(), 120)
    code, said = c.run("--config", away.config)
    check(code == 79 and "accepted data from a" in said, "it starts again: %d %s" % (code, said))
    _, shown, advice = Cli(c)("cluster", "status", "--node", leader.address)
    check(away.name + " is quarantined" in shown and "start what is down" not in shown, shown)
    check("cluster replace %s NEW" % away.name in advice, advice)
    for node in healthy:
        check(c.notes(node) == notes, "%s has %s" % (node.name, c.notes(node)))
        check(b"mallory" not in node.client.call(watchfire.USERS + "ListUsers", b"", 20), "%s knows mallory" % node.name)


def last_word(by_proxy):
    c.start()
    step("a member stores its own revocation while one is away, so it knows the whole record")
    leader = c.leader()
    away, sold = c.others(leader)
    status, ids = members_of(leader)
    c.settle()
    before = c.status(away)
    away.stop()
    revoke(leader, sold)
    sold.stop()
    with contextlib.closing(sqlite3.connect("file:%s/log.db?mode=ro" % sold.data, uri=True)) as log:
        rows = log.execute("select term, type, data from log where idx > ? order by idx", (before.commit,)).fetchall()
    last, term = before.commit + len(rows), before.term + 100
    rows.append((term, 1, forged(last + 1, ids[leader.name])))

    step("it gives that node the revocation and a forged entry behind it, " +
         ("through a certificate that it names as a member" if by_proxy else "and more keys than its list can hold"))
    leader.stop()
    time.sleep(HARMLESS_S)
    c.start_node(away)
    link = posing_as(c, sold, ids).link(away, status, ids)
    entries = struct.pack("<BQQQQI", raft.APPEND, term, before.commit, before.term, last, len(rows)) + b"".join(
        struct.pack("<QB", *row[:2]) + raft.data(row[2]) for row in rows)
    eve = Liar(c, "eve-1", 77, "127.0.0.1:%d" % procs.free_ports(1)[0],
               c.authority.issue("eve-1", "spiffe://bench/node/eve-1"), bytes(range(16)))
    members = [(ids[node.name], node.name, node.address) for node in c.nodes]
    roll = raft.members(BEYOND, members + [(77, eve.name, eve.address)])
    if by_proxy:  # a member that is not shut out is the first to name members
        with contextlib.closing(posing_as(c, leader, ids).link(away, status, ids)) as first, socket.create_server(("127.0.0.1", 0)) as gru:
            told = raft.members(BEYOND - 1, members + [(78, "gru-1", "127.0.0.1:%d" % gru.getsockname()[1])])
            wait_for("it to dial the new one", lambda: first.send(raft.status(BEYOND - 1), told) or select.select([gru], [], [], 0)[0])

    def taken():
        with contextlib.suppress(OSError):  # the node applies the revocation, and closes the link
            if not by_proxy:
                link.send(raft.status(1, sources=raft.keys("k", 64)), entries)
            else:
                link.send(raft.status(BEYOND), roll)
                with contextlib.closing(eve.link(away, status, ids)) as hers:
                    hers.send(raft.status(1), entries)
                    time.sleep(0.3)
        return c.status(away, 10).commit >= last
    wait_for("it to take them", taken, 60, 0.05)
    link.close()

    step("the node has the best log, and is killed and started; the other does not elect it")
    away.process.kill()
    c.start_node(away)
    c.start_node(leader)
    wait_for("the verdict", lambda: says(leader, "a member is quarantined"))
    wait_for("the metric", lambda: 'watchfire_peer_misled{peer="%s"} 1' % away.name in c.get(leader, "/metrics")[1])
    shown = Cli(c).ok("cluster", "status", "--node", leader.address)
    check(any(away.name + words in shown for words in (" is quarantined", " may have accepted data from a removed or revoked peer")), shown)
    end = time.monotonic() + 4  # some election time-outs
    while time.monotonic() < end:
        check(c.status(leader, 10).term < term, "it has taken the machine's term")
        time.sleep(0.2)


for way in (False, True):
    with Cluster() as c:
        last_word(way)

with Cluster() as c:
    step("a spare has joined through a machine that is no member, and has dated that key ahead or forgotten it")
    c.start()
    c.settle()
    leader = c.leader()
    judge, other = c.others(leader)
    spare, second = join(c, "gru-1"), join(c, "gru-2")
    for node in (spare, second):
        wait_for("it to join", lambda: says(node, 'link to peer up" peer=' + judge.name))
        node.stop()
    status, ids = members_of(leader)
    lists = raft.keys("eve-1"), raft.keys(leader.name, 64, 1 << 50)
    with contextlib.closing(posing_as(c, spare, ids).link(leader, status, ids)) as link:
        wait_for("the verdict", lambda: link.send(raft.status(1, sources=lists[0])) or says(leader, "by=eve-1"))

    step("a node without a leader takes no spool from it")
    leader.process.kill()
    other.process.kill()
    wait_for("no leader", lambda: not c.status(judge, 10).leader)
    with contextlib.closing(posing_as(c, spare, ids).link(judge, status, ids)) as link:
        check(takes_spool(judge, spare, b""), "nor one with a clean list")
        for sources in lists:
            check(not takes_spool(judge, spare, sources), "it has taken the spool with that list")

        step("nor does it follow it, or take its word that it is a voter")
        term = c.status(judge, 10).term + 100
        roll = raft.members(BEYOND, [(ids[node.name], node.name, node.address) for node in c.nodes + [spare]])
        wait_for("its answer", lambda: link.send(raft.status(BEYOND, sources=lists[0]), roll, raft.append(term)) or
                 says(judge, "does not know as a voter") or c.status(judge, 10).term >= term)
        check(c.status(judge, 10).term < term, "it has taken the spare's term")

        step("nor does it end when two such spares say that it was removed, or misled")
        with contextlib.closing(posing_as(c, second, ids).link(judge, status, ids)) as also:
            for each in (link, also) * 10:
                each.send(raft.removed(BEYOND), raft.status(1, sources=lists[0], misled=True))
                time.sleep(0.02)
        check(not says(judge, "reports that this node"), "it has believed one")

        step("when it is elected, and does not know yet what is committed, it does not take that list over")
        with contextlib.closing(posing_as(c, other, ids).link(judge, status, ids)) as voter:  # votes, and acknowledges nothing
            def pestered():
                now = c.status(judge, 10)
                voter.send(raft.status(1), raft.vote_result(now.term + 1, pre=True), raft.vote_result(now.term + 1))
                link.send(raft.status(1, sources=lists[0]), raft.forward(1, raft.grant_role("root", "mallory", ADMIN)))
                return now.leader
            wait_for("it to lead", pestered, 60)
            time.sleep(0.2)
    judge.stop()
    check(b"eve-1" not in stored(judge, "sources"), "it has")

with Cluster() as c:
    step("a revoked machine shows disks under invented numbers to a node that was away, which forgets them")
    c.start()
    c.settle()
    leader = c.leader()
    away, sold = c.others(leader)
    status, ids = members_of(leader)
    term = c.status(away).term + 100
    away.stop()
    revoke(leader, sold)
    harmless = time.monotonic() + HARMLESS_S
    sold.stop()
    leader.stop()
    c.start_node(away)
    members = [(ids[node.name], node.name, node.address) for node in c.nodes]
    twins = [Liar(c, sold.name, number, sold.address, c.pair(sold), b"invented disk %d" % number) for number in (77, 78)]

    def tell(link, index, names):
        link.send(raft.status(index), raft.members(index, members + [(77 + i, name, "127.0.0.1:%d" % (9 + i)) for i, name in enumerate(names)]))

    def shown(link, twin):
        tell(link, BEYOND, [sold.name] * 2)
        twin.disk_of(away, status, ids)
        return twin.disk in stored(away, "peers")
    with contextlib.closing(posing_as(c, sold, ids).link(away, status, ids)) as link:
        for twin in twins:
            wait_for("the disk to be stored", lambda: shown(link, twin))
        wait_for("a number with another name to be forgotten", lambda: tell(link, BEYOND + 1, ["gru-1", sold.name]) or
                 twins[0].disk not in stored(away, "peers"))
    away.process.kill()
    c.start_node(away)
    wait_for("a number that is gone to be forgotten", lambda: twins[1].disk not in stored(away, "peers"))
    check(disk_of(leader) in stored(away, "peers"), "it has forgotten a member")

    step("the machine cannot end that node by leaving the other voter out of the members")
    with contextlib.closing(posing_as(c, sold, ids).link(away, status, ids)) as link:
        two = raft.members(BEYOND, [member for member in members if member[1] != leader.name])
        for _ in range(20):  # longer than it waits for a second member
            link.send(raft.status(BEYOND), two)
            time.sleep(0.1)
        wait_for("its doubt", lambda: link.send(raft.removed(BEYOND + 1)) or says(away, "it exits if others confirm that"))
    away.process.kill()
    c.start_node(away)

    step("the machine leads that node with nothing but heartbeats, and is found")
    time.sleep(max(0, harmless - time.monotonic()))
    with contextlib.closing(posing_as(c, sold, ids).link(away, status, ids)) as link:
        wait_for("it to follow", lambda: link.send(raft.status(1), raft.append(term)) or c.status(away, 10).term >= term)
        c.start_node(leader)
        with contextlib.suppress(OSError):  # until the node hears of the revocation
            wait_for("the verdict", lambda: link.send(raft.status(1), raft.append(c.status(away, 10).term)) or
                     says(leader, "a member is quarantined"))
    wait_for("the verdict", lambda: says(leader, "a member is quarantined"))

with Cluster() as c:
    step("a revoked machine tells a node that was away its clock, and nothing else: that counts no more with the revocation")
    c.start()
    c.settle()
    leader = c.leader()
    away, sold = c.others(leader)
    status, ids = members_of(leader)
    away.stop()
    revoke(leader, sold)
    harmless = time.monotonic() + HARMLESS_S
    sold.stop()
    leader.process.freeze()
    shutil.copytree(away.data, away.data + ".old")
    c.start_node(away)
    with contextlib.closing(posing_as(c, sold, ids).link(away, status, ids)) as link:
        wait_for("the clock to be heard", lambda: link.send(raft.status(1, ahead_s=86400)) or clock_ahead_s(away, sold) > 80000)
    leader.process.send(signal.SIGCONT)
    wait_for("a note", lambda: c.written(away, "back"), 60)
    wait_for("the clock to be forgotten", lambda: clock_ahead_s(away, sold) == 0)

    step("it gives that node nearly the highest term, and nothing else: the other voter does not take it")
    away.stop()
    shutil.rmtree(away.data)
    os.rename(away.data + ".old", away.data)
    time.sleep(max(0, harmless - time.monotonic()))
    leader.process.freeze()
    c.start_node(away)
    term = int(time.time() * 1000)
    with contextlib.closing(posing_as(c, sold, ids).link(away, status, ids)) as link:
        wait_for("the term", lambda: link.send(raft.status(1), raft.vote(term, ids[sold.name])) or c.status(away, 10).term >= term)
    leader.process.send(signal.SIGCONT)
    wait_for("the verdict", lambda: says(leader, "a member is quarantined") or c.status(leader, 10).term >= term)
    check(c.status(leader, 10).term < term, "it has taken the machine's term")

with Cluster() as c:
    step("a revoked key shows a false disk to a node that has never met that member: the node forgets it")
    c.start()
    c.settle()
    leader = c.leader()
    other, member = c.others(leader)
    c.nodes = [leader, other, member]  # a new node joins by the first
    member.stop()
    new = join(c, "gru-1")
    change(leader, "AssignMember", {2: new.name, 3: STANDBY})
    wait_for("it to be ready", lambda: c.ready(new), 60)
    status, ids = members_of(leader)
    new.stop()
    revoke(leader, member)
    for node in leader, other:
        node.process.freeze()
    c.start_node(new)
    thief = Liar(c, member.name, ids[member.name], member.address, c.pair(member), b"an invented disk")
    wait_for("the disk to be stored", lambda: thief.disk_of(new, status, ids) and thief.disk in stored(new, "peers"))
    for node in leader, other:
        node.process.send(signal.SIGCONT)
    time.sleep(1)  # a certificate's time has whole seconds
    c.authority.issue(member.name, "spiffe://bench/node/" + member.name)
    c.start_node(member)
    wait_for("the link to the member", lambda: c.ready(new) and c.members(new)[member.name][1], 60)

with Cluster() as c:
    step("two keys that are shut out are all that a node hears: their heartbeats are stored")
    c.start()
    c.settle()
    leader = c.leader()
    away, other = c.others(leader)
    status, ids = members_of(leader)
    term = c.status(away).term
    for node in c.nodes:
        node.process.kill()
    before = stored(away, "sources")
    time.sleep(HARMLESS_S)
    c.start_node(away)
    links = [posing_as(c, node, ids).link(away, status, ids) for node in (other, leader)]
    for _ in range(30):
        for link in links:
            link.send(raft.status(1))
        links[1].send(raft.append(term + 100))
        time.sleep(0.1)
    wait_for("its list to change", lambda: [link.send(raft.status(1)) for link in links] and
             not links[1].send(raft.append(term + 100)) and stored(away, "sources") != before)
print("ok")
