#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A revoked node's key gives a spool to a member that has missed the revocation. It does not count. And a node's
key that is no member's, or a member that was misled, keeps nobody from paging."""
import contextlib
import hashlib
import os
import shutil
import signal
import threading
import time

from harness.lib import Cli, Cluster, check, flag, pb, planted, step, wait_for
from harness import raft
from harness.pages import Pager
from harness.liar import BEYOND, HARMLESS_S, Liar, disk_of, give, members_of, posing_as, revoke, says

RESOLVE_ALERT, USER, OWN = 143, 1, b"\x31" + b"\xff" * 8  # the last: good_at as the item's maker sets it


with Cluster() as c:
    c.start()
    fra, iad, syd = c.nodes
    pager, cli = Pager(c), Cli(c)
    pager.person("ada")
    pager.service(0, ("ada", 3600))
    pager.fire(0)
    alert = wait_for("a page", lambda: pager.pages("ada"), 60)[0]["alert"]["id"]
    c.settle()

    step("syd-1 is revoked while iad-1 is away")
    iad.stop()
    c.leader()
    pager.call("AccessService/RevokeCertificate", kind="ACTOR_KIND_NODE", name=syd.name)
    syd.process.kill()

    step("iad-1 starts alone, and takes the thief's word that root has resolved the alert")
    fra.process.freeze()
    c.start_node(iad)
    command = pb.encode({2: True, 3: pb.encode({2: "root", 3: USER}), RESOLVE_ALERT: pb.encode({2: alert})})
    item = pb.encode({1: 20000000000, 2: int(time.time() * 1000), 3: "syd", 4: command}) + OWN
    wait_for("the spool to be taken", lambda: give(c, iad, c.pair(syd), pb.encode({1: [item]}), (b"", disk_of(syd))) == 202, 60)

    step("the merge refuses it, on the record")
    fra.process.send(signal.SIGCONT)
    wait_for("the refusal", lambda: "removed or revoked" in " ".join(cli("log", "show")[1].split()), 90, 0.5)
    state = pager.call("AlertService/GetAlert", alertId=alert)["alert"]["state"]
    check(state == "ALERT_STATE_TRIGGERED", state)


def prepared(c):
    for node in c.nodes:
        with open(node.config, "a") as out:
            out.write("pager: {last_gasp_seconds: 6}\n")
    c.start()
    pager = Pager(c)
    pager.person("ada")
    pager.service(0, ("ada", 3600))
    wait_for("the members to be on record", lambda: "created" in [action for action, *_ in c.changes(c.nodes[0])])
    c.settle()
    return pager


with Cluster() as c:
    pager = prepared(c)
    fra, iad, syd = c.nodes

    step("two members die, and a key that was never added says at the address of one that all is well")
    iad.process.kill()
    syd.process.kill()
    Liar(c, "eve-1", 9, syd.address, c.authority.issue("eve-1", "spiffe://bench/node/eve-1"), None).answer(b"")
    wait_for("the stranger to be named", lambda: "peer=eve-1" in open(fra.log).read(), 60)
    pager.fire(0)
    wait_for("a page", lambda: pager.pages("ada"), 60)


with Cluster() as c:
    pager = prepared(c)
    first = c.nodes[0]

    step("a revoked node that runs on takes no alert from the command line, which asks it first")
    c.lead(c.nodes[1])
    revoke(c.leader(), first)
    wait_for("it to page by itself", lambda: says(first, "degraded mode: this node pages"), 60)
    Cli(c).ok("alert", "trigger", "s0", "db is down")
    check("no_quorum" not in wait_for("a page", lambda: pager.pages("ada"), 60)[0], "the revoked node has paged")


def intake(number, action, key):
    """An item of a source of s0, as a thief makes it."""
    said = pb.encode({1: hashlib.sha256(b"%032d" % 0).digest(), 2: [pb.encode({1: action, 2: pb.encode({1: key, 3: 1})})]})
    command = pb.encode({2: True, 3: pb.encode({2: "thief", 3: 3}), 67: said})
    return pb.encode({1: 20000000000 + number, 2: int(time.time() * 1000), 3: "syd", 4: command}) + OWN


with Cluster(5) as c:
    pager = prepared(c)
    pager.person("eve")
    pager.service(1, ("eve", 3600))
    c.settle()
    knows = c.leader()
    away, sold, *rest = c.others(knows)
    status, ids = members_of(knows)

    step("a node has missed a revocation, and takes the thief's word that an alert is acknowledged")
    away.stop()
    revoke(knows, sold)
    for node in (sold, *rest):
        node.process.kill()
    knows.process.freeze()
    c.start_node(away)
    decoy = pb.encode({1: [intake(1, 1, "db"), intake(2, 2, "db")]})
    wait_for("the spool to be taken", lambda: give(c, away, c.pair(sold), decoy, (b"", disk_of(sold))) == 202, 60)

    step("a member tells it of the revocation, although the thief calls that member revoked, and dies")
    lie = raft.members(1, [], BEYOND, raft.revoked([(knows.name, int(time.time() * 1000) + 3600000)]))
    with contextlib.closing(posing_as(c, sold, ids).link(away, status, ids)) as link:
        def lie_until(what, done):
            wait_for(what, lambda: link.send(raft.status(0, BEYOND), lie) or done(), 60)
        lie_until("it to believe him", lambda: give(c, away, c.pair(knows), b"") == 0)
        knows.process.send(signal.SIGCONT)
        lie_until("it to hear", lambda: says(away, "has missed a removal or a revocation"))
    knows.process.kill()

    step("it pages for the true alert, also after a restart")
    away.stop()
    c.start_node(away)
    pager.fire(0, "db", pager.connect(away, 20))
    check("db is down" in wait_for("a page", lambda: pager.pages("ada"), 60)[0]["title"], "the page has the thief's text")

    step("and while the thief leads it with heartbeats")
    term = c.status(away).term + 100
    with contextlib.closing(posing_as(c, sold, ids).link(away, status, ids)) as link:
        def lead_until(what, done):
            wait_for(what, lambda: link.send(raft.status(), raft.append(term)) or done(), 90)
        lead_until("it to follow", lambda: c.status(away, 10).leader)
        firing = threading.Thread(target=pager.fire, args=(1, "db", pager.connect(away, 60)))
        firing.start()
        lead_until("a page", lambda: pager.pages("eve"))
        firing.join()


def all_is_well(found):
    pager = prepared(c)
    fra, iad, syd = c.nodes
    status, ids = members_of(fra)
    iad.process.kill()
    c.leader()
    pager.call("AccessService/RevokeCertificate", kind="ACTOR_KIND_NODE", name=iad.name)
    wait_for("all to have applied it", lambda: c.status(fra).applied >= c.status(syd).commit)
    syd.process.kill()
    misled = posing_as(c, syd, ids)
    if found:
        step("nor is a member believed that follows a revoked one")
        with contextlib.closing(misled.link(fra, status, ids)) as link:
            wait_for("the verdict", lambda: link.send(raft.status(1, sources=raft.keys(iad.name))) or
                     "a member is quarantined" in open(fra.log).read())
    else:
        step("nor one that does not show whom it has believed")
        fra.stop()
        c.start_node(fra)
    misled.answer(b"")
    pager.fire(0)
    wait_for("a page", lambda: pager.pages("ada"), 60)


for verdict in (True, False):
    with Cluster() as c:
        all_is_well(verdict)


with Cluster() as c:
    pager = prepared(c)
    leader = c.leader()
    away, sold = c.others(leader)
    status, ids = members_of(leader)

    step("a voter has applied a revocation, and is then started on a snapshot of its disk from before")
    away.stop()
    shutil.copytree(away.data, away.data + ".old")
    c.start_node(away)
    c.wait()
    sold.stop()
    revoke(leader, sold)
    time.sleep(HARMLESS_S)
    term = c.status(away).term + 100
    leader.process.freeze()
    away.process.kill()
    shutil.rmtree(away.data)
    os.rename(away.data + ".old", away.data)
    c.start_node(away)

    step("the revoked machine leads it, and keeps it from telling the other voter; that refuses its spool")
    refusal = 'peer=%s why="it accepted data from a' % away.name
    roll = raft.members(BEYOND, [(ids[node.name], node.name, node.address) for node in (away, sold)])
    with contextlib.closing(posing_as(c, sold, ids).link(away, status, ids)) as link:
        for _ in range(30):  # longer than it waits for a second member
            link.send(raft.status(BEYOND), roll)
            time.sleep(0.1)
        wait_for("it to follow", lambda: link.send(raft.status(BEYOND), raft.append(term)) or c.status(away, 10).term >= term)
        leader.process.send(signal.SIGCONT)
        wait_for("no leader", lambda: link.send(raft.status(BEYOND)) or not c.status(away, 10).leader)
        pager.fire(0, "forged", pager.connect(away, 20))
        wait_for("the refusal", lambda: link.send(raft.status(BEYOND)) or says(leader, refusal), 60)

    step("so it does when both are parked")
    logged = os.path.getsize(leader.log)
    for node in (away, leader):
        node.process.kill()
    for node in (away, leader):
        flag(node, "full").touch()
        c.start_node(node, planted(node))
    wait_for("the refusal", lambda: says(leader, refusal, logged), 60)
    with open(leader.data + "/spool", "rb") as spool:
        check(b"forged is down" not in spool.read(), "it has taken the alert")
