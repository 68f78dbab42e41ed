#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Keys are revoked and nodes removed, and nobody lies. No node is taken for misled (decision 0130)."""
import contextlib
import os
import signal
import subprocess
import time

from harness.lib import (STANDBY, VOTER, Cli, Cluster, check, clock_ahead, flag, forget_state, lose, pb, planted,
                         restore, rpc, step, wait_for, watchfire)
from harness.liar import HARMLESS_S, change, join, revoke, says


def renew(node):
    """Gives it a new certificate while it runs, and returns the request that revokes the old one."""
    old = subprocess.check_output(["openssl", "x509", "-noout", "-serial", "-in", c.pair(node)[0]], text=True)
    c.authority.issue(node.name, "spiffe://bench/node/" + node.name)
    node.process.send(signal.SIGHUP)
    wait_for("the new certificate", lambda: says(node, "certificates reloaded"))
    return pb.encode({2: old.strip().split("=")[1]})


def all_are_innocent():
    check(not any(says(node, "quarantined") for node in c.nodes), "one was found misled")


with Cluster() as c:
    step("a follower whose clock is ahead gets the revocation of the leader's old certificate last, and is innocent")
    ahead, start = c.nodes[2], c.start_node
    c.start_node = lambda node: start(node, clock_ahead(3600) if node is ahead else ())
    c.start()
    leader = c.nodes[0]
    c.lead(leader)
    time.sleep(21)  # election time-outs: it will store the time of the leader's next word
    revocation = renew(leader)
    ahead.process.freeze()
    leader.client.call(watchfire.ACCESS + "RevokeCertificate", revocation, 20)
    time.sleep(0.2)
    ahead.process.send(signal.SIGCONT)
    wait_for("a note through it", lambda: c.written(ahead, "innocent"), 60)
    c.settle()
    all_are_innocent()

with Cluster() as c:
    step("the revocation of the leader's key waits for a follower that starts, which is innocent")
    c.start()
    c.settle()
    leader = c.leader()
    paused, late = c.others(leader)
    late.stop()
    paused.process.freeze()
    with contextlib.suppress(rpc.Error):
        revoke(leader, leader, 2)
    c.start_node(late)
    time.sleep(1.2)  # it waits an election time-out for a second member
    paused.process.send(signal.SIGCONT)
    wait_for("a note", lambda: c.written(late, "innocent"), 60)
    all_are_innocent()

with Cluster() as c:
    step("a follower that has stored its own revocation does not lead a node that was away")
    c.start()
    c.settle()
    leader = c.leader()
    away, revoked = c.others(leader)
    away.stop()
    revoke(leader, revoked)
    wait_for("it to say so", lambda: revoked.name + " was shut out" in Cli(c).ok("cluster", "status", "--node", revoked.address))
    leader.stop()
    logged = os.path.getsize(revoked.log)
    c.start_node(away)
    time.sleep(6)  # some election time-outs
    check("state=leader" not in open(revoked.log).read()[logged:], "it was elected")
    c.start_node(leader)
    wait_for("a note", lambda: c.written(away, "innocent"), 60)

    step("with a new certificate it is a member like any other, also when it is down")
    c.authority.issue(revoked.name, "spiffe://bench/node/" + revoked.name)
    revoked.stop()
    c.start_node(revoked)
    wait_for("a note through it", lambda: c.written(revoked, "renewed"), 60)
    leader = c.leader()
    if leader is revoked:
        c.lead(away)
        leader = away
    revoked.process.kill()
    wait_for("the advice", lambda: "start what is down" in Cli(c)("cluster", "status", "--node", leader.address)[1])

with Cluster() as c:
    step("a node that is replaced while it stands still reads old heartbeats, and still ends")
    c.start()
    c.settle()
    leader = c.leader()
    paused, other = c.others(leader)
    c.nodes = [leader, other]
    paused.process.freeze()
    thaw = time.monotonic() + 6
    new = join(c, "gru-1")
    for role in (STANDBY, VOTER):
        change(leader, "AssignMember", {2: new.name, 3: role})
    change(leader, "RemoveMember", {2: paused.name})
    wait_for("a note", lambda: c.written(new, "replaced"), 60)
    time.sleep(max(0, thaw - time.monotonic()))
    paused.process.send(signal.SIGCONT)
    c.nodes += [paused, new]
    wait_for("it to end", lambda: not paused.process.alive(), 60)
    check(says(paused, "was removed from the cluster"), "it has ended for another reason")

with Cluster() as c:
    step("the leader's certificate is renewed, and the old one revoked, while a follower's disk hangs")
    slow, start = c.nodes[2], c.start_node
    c.start_node = lambda node: start(node, planted(node))
    c.start()
    leader = c.nodes[0]
    c.lead(leader)
    revocation = renew(leader)
    flag(slow, "hung").touch()
    wait_for("a note", lambda: c.written(leader, "before"), 60)
    leader.client.call(watchfire.ACCESS + "RevokeCertificate", revocation, 20)
    time.sleep(2 * HARMLESS_S)
    wait_for("a note", lambda: c.written(leader, "meanwhile"), 60)
    flag(slow, "hung").unlink()
    wait_for("a note through it", lambda: all_are_innocent() or c.written(slow, "innocent"), 60)
    all_are_innocent()

with Cluster() as c:
    step("the leader's own key is revoked while a follower's disk hangs: it leads no more")
    slow, start = c.nodes[2], c.start_node
    c.start_node = lambda node: start(node, planted(node))
    c.start()
    leader, other = c.nodes[:2]
    c.lead(leader)
    flag(slow, "hung").touch()
    wait_for("a note", lambda: c.written(leader, "before"), 60)
    revoke(other, leader)
    end = time.monotonic() + 2 * HARMLESS_S
    while time.monotonic() < end:
        c.written(leader, "never")
        time.sleep(1)
    flag(slow, "hung").unlink()
    wait_for("a note through it", lambda: all_are_innocent() or c.written(slow, "innocent"), 60)
    all_are_innocent()

with Cluster() as c:
    step("a node that loses its leader dials anew with its new certificate: the old one may be revoked by now")
    c.start()
    leader = c.leader()
    renewed, other = c.others(leader)
    renew(renewed)
    other.process.freeze()
    leader.process.kill()
    wait_for("the new link", lambda: says(renewed, "it began with this node's old certificate"), 60)
    other.process.send(signal.SIGCONT)
    wait_for("a note", lambda: c.written(other, "innocent"), 60)

with Cluster() as c:
    step("a voter has a revocation only in its log, and meets the revoked node alone: it is not elected by that")
    c.start()
    c.settle()
    leader = c.leader()
    revoked, voter = c.others(leader)
    revoked.stop()
    revoke(leader, revoked)
    for serial in range(1, 101):  # none of them makes it forget that
        leader.client.call(watchfire.ACCESS + "RevokeCertificate", pb.encode({2: str(serial)}), 20)
    time.sleep(HARMLESS_S)
    for node in (voter, leader):
        node.process.kill()
    forget_state(voter)
    for node in (voter, revoked):
        c.start_node(node)
    wait_for("a vote", lambda: says(voter, "a vote does not count") or says(voter, "link closed: the peer's certificate"), 60)
    c.start_node(leader)
    wait_for("a note", lambda: all_are_innocent() or c.written(voter, "innocent"), 60)

with Cluster() as c:
    step("the founders of a restored cluster have names that the backup has as left behind")
    c.start()
    c.settle()
    last, backup = c.nodes[0], c.home + "/backup.db"
    for node in c.nodes:
        node.process.kill()
    check(c.run("recover", "--config", last.config, "--force")[0] == 0, "the recovery has failed")
    c.start_node(last)
    wait_for("the record of it", lambda: c.ready(last) and "recovered" in [action for action, *_ in c.changes(last)], 60)
    Cli(c).ok("cluster", "backup", backup)
    lose(c.nodes)
    time.sleep(HARMLESS_S)
    for node in c.nodes:
        code, text = restore(node, "", backup, "--bootstrap", "-y")
        check(code == 0, text)
        c.start_node(node)
    for node in c.nodes:
        wait_for("a note", lambda: all_are_innocent() or c.written(node, "through-" + node.name), 60)
print("ok")
