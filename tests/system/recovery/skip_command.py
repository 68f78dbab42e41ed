#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A command parks three nodes. After `cluster skip`, they, a joining node and a restored backup agree."""
import os
import pathlib
import re
import shutil

from harness.lib import Cli, check, covered, lose, make_keys, procs, restore, step, watchfire
from harness.crashing_cluster import POISON, CrashingCluster


def send_step(node, name, order):
    return c.call(node, "ClusterService/SkipWork", step="SKIP_STEP_" + name, order=order)


def order_at(node):
    status = c.skip_status(node)
    return dict(index=status["crashedIndex"], work=[status["crashedWork"]])


def is_refused(text):
    code, answer = c.call(c.leader(), "IncidentService/AddNote", incidentId=c.incident, text=text, requestId="another")
    return code == 400 and "an admin has blocked it" in answer["message"]


def files(kind):
    """(first index, last index, path) of the backups."""
    return sorted((*map(int, re.search(r"(\d+)-(\d+)\.\w+\.age", path.name).groups()), path)
                  for path in shelf.glob("*.%s.age" % kind))


def reach_from_before(index):
    """How far the logs continue the newest state before that index."""
    reach = max([first for first, _, _ in files("state") if first < index] + [0])
    for first, last, _ in files("log"):
        reach = max(reach, last) if first <= reach else reach
    return reach


with CrashingCluster() as c:
    fra, iad, syd = c.nodes
    public, secret = make_keys(c.home + "/keys")
    shelf = pathlib.Path(c.home, "backups")
    shelf.mkdir()
    for node in c.nodes:
        with open(node.config, "a") as config:
            config.write("backup: {key: %s, folder: %s}\n" % (public, shelf))
    c.start()
    cli = Cli(c)
    scoped = cli.ok("token", "create", "scoped", "--role", "admin", "--scope", "ClusterService", "-q").strip()

    step("a healthy cluster has nothing to skip, and does not park")
    c.skip(1, "nothing to skip", "-y")
    check("working leader" in send_step(fra, "PREPARE", dict(index=10 ** 6, work=[dict(key=1)]))[1]["message"],
          "it parks")
    check("needs a step" in send_step(fra, "PREPARE", dict(index=10 ** 6))[1]["message"], "an empty order is accepted")

    step("nothing is skipped while a voter is down")
    c.settle()
    c.kill(syd)
    c.until("a write", lambda: c.written(c.leader(), "before"))
    c.poison()
    c.until("a parked node", lambda: any("crashedIndex" in c.skip_status(node) for node in (fra, iad)))
    c.skip(3, "cannot tell what syd-1 has applied", "-y", "--timeout", "2s")
    c.revive(syd)
    parked = c.await_parked()[0]

    step("only an admin without scopes may skip, and must confirm")
    for token in scoped, c.token:
        for method in "GetSkipStatus", "SkipWork":
            check(c.call(parked, "ClusterService/" + method, token)[0] == 403, method + " is allowed")
    check("has not prepared" in send_step(parked, "COMMIT", order_at(parked))[1]["message"], "it commits")
    c.skip(2, "To be skipped: one AddNote request")
    check(not any("prepared" in c.skip_status(node) for node in c.nodes), "a refused run has changed a node")

    step("the skip is recorded once, and covers retries and repeats")
    c.skip(0, "applied the rest of entry", "-y")
    c.await_agreement()
    check([code for code, _ in c.poison()] == [400] * 3 and is_refused(POISON), "the command is accepted")
    check(c.written(fra, "after") and c.notes(syd) == ["before", "after"], str(c.notes(syd)))
    check(len(c.skips()) == 1 and c.skips()[0].startswith("root skipped one AddNote request"), str(c.skips()))

    for commits in 0, 1:
        step("a run that is interrupted after %d commits is finished by another, also after kill -9" % commits)
        c.poison("%s %d" % (POISON, commits))
        order = order_at(c.await_parked()[0])
        for node in c.nodes if commits else [fra]:
            c.until("the prepare", lambda: send_step(node, "PREPARE", order)[0] == 200)
        for node in c.nodes[:commits]:
            c.until("the commit", lambda: send_step(node, "COMMIT", order)[0] == 200)
        c.kill(*c.nodes)
        for node in c.nodes[1:] if commits else [fra]:
            os.remove(node.data + "/crashes")  # it is not synced
        c.revive(*c.nodes)
        c.until("all nodes to answer", lambda: all("node" in c.skip_status(node) for node in c.nodes))
        c.skip(0, "applied the rest of entry", "-y")
        c.await_agreement()
    check(len(c.skips()) == 3, str(c.skips()))

    step("a node rebuilds its state, and a new node joins")
    c.kill(iad)
    shutil.rmtree(iad.data + "/state")
    c.revive(iad)
    c.await_agreement()
    gru = watchfire.Node("gru-1", "gru", "127.0.0.1:%d" % procs.free_ports(1)[0], c.folder)
    c.write_joining(gru)
    cli.ok("cluster", "add", gru.name, gru.region, gru.address)
    c.start_node(gru)
    c.nodes.append(gru)
    cli.ok("cluster", "promote", gru.name, "standby")
    c.await_agreement()
    check(not os.path.exists(gru.data + "/skips"), "the new node needed an order")

    step("a standby must take part")
    c.until("the backup", lambda: reach_from_before(10 ** 9) >= c.status(fra).applied)
    c.poison(POISON + " with a standby")
    order = order_at(c.await_parked()[0])
    c.kill(gru)
    c.skip(3, "cannot tell what gru-1 has applied", "-y", "--timeout", "2s")
    c.revive(gru)
    c.skip(0, "applied the rest of entry", "-y")
    c.await_agreement()

    step("a backup restores all skips")
    check(c.written(fra, "last"), "no write")
    c.settle()
    applied, record = c.status(fra).applied, [head for _, head in c.record(fra)]
    c.until("the backup", lambda: covered(shelf)[0] >= applied)
    c.kill(*c.nodes)
    c.nodes.remove(gru)
    lose(c.nodes)
    if reach_from_before(int(order["index"])) >= applied:  # a crash loses the entries of its last seconds
        step("the restore replays the last skip from a backed-up log")
        for first, _, path in files("state"):
            if first >= int(order["index"]):
                path.unlink()
    for node in c.nodes:
        code, text = restore(node, secret, str(shelf))
        check(code == 0, text)
    c.revive(*c.nodes)
    c.await_agreement()
    check([head for _, head in c.record(syd)][:len(record)] == record and is_refused(POISON), "the restore differs")

    step("nothing is skipped once a member has applied the entry, and a prepared order is dropped")
    c.restart(immune=[fra, iad])
    c.await_agreement()
    c.lead(fra)
    check(c.written(fra, POISON + " for one node"), "no write")
    c.await_parked(1)
    check(send_step(syd, "PREPARE", order_at(syd))[0] == 200, "no prepare")
    c.skip(1, "fra-1 has already applied entry", "-y")
    c.until("the abort", lambda: "node" in (status := c.skip_status(syd)) and "prepared" not in status)
