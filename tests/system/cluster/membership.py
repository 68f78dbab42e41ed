#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A fourth node joins as a spare, becomes standby and voter; another one is removed and ends."""
import os
import shutil
import signal
import threading

from harness.lib import ADMIN, SPARE, STANDBY, VOTER, Cli, Cluster, check, pb, procs, refusal, rpc, step, wait_for
from harness.lib import watchfire
from harness.liar import join

CLUSTER = watchfire.CLUSTER
REMOVED = 79


def accepted(client, method, request):
    """False when the change is refused for now: no answer yet, another under way, no such member."""
    try:
        client.call(CLUSTER + method, request, 40)
        return True
    except rpc.Error as error:
        check(error.code() in (rpc.Code.FAILED_PRECONDITION, rpc.Code.NOT_FOUND), error.details())
        return False


def removed_anyhow(node, name):
    """Ask for it; the node may die before it answers."""
    try:
        node.client.call(CLUSTER + "RemoveMember", pb.encode({2: name}), 20)
    except (rpc.Error, OSError):
        pass


def accepted_note(cluster, node):
    try:
        node.client.call(watchfire.ADD_NOTE, cluster.note("again"), 3)
        return True
    except rpc.Error:
        return False


with Cluster() as c:
    c.start()
    for i in range(50):
        c.nodes[0].client.call(watchfire.ADD_NOTE, c.note("n%d" % i), 5)
    port = procs.free_ports(1)[0]
    new = watchfire.Node("gru-1", "gru", "127.0.0.1:%d" % port, c.folder)
    c.write_joining(new)

    step("a node that nobody has added does not get in")
    leader = c.leader()
    c.start_node(new)
    wait_for("it to be told so", lambda: "is not a member yet" in open(new.log).read())
    new.process.send(signal.SIGHUP)
    said = os.path.getsize(new.log)
    wait_for("it to ask again after SIGHUP", lambda: os.path.getsize(new.log) > said)
    new.process.kill()

    step("a follower names the leader")
    add = pb.encode({2: new.name, 3: new.region, 4: new.address})
    code, text, reason = refusal(c.others(leader)[0].client.call, CLUSTER + "AddMember", add, 10)
    check(code == rpc.Code.FAILED_PRECONDITION and reason == "NOT_LEADER", "%s %s" % (code, text))

    step("added as a spare, it joins")
    leader.client.call(CLUSTER + "AddMember", add, 10)
    check(c.members(leader)[new.name][0] == SPARE, "it is no spare")
    c.start_node(new)
    wait_for("the link to it", lambda: c.members(leader)[new.name][1])

    step("standby, then voter")
    for role in (STANDBY, VOTER):
        wait_for("it to answer the leader", lambda: accepted(
            leader.client, "AssignMember", pb.encode({1: "as-%d" % role, 2: new.name, 3: role})))
        check(c.members(leader)[new.name][0] == role, "it has not become %d" % role)

    step("the first request comes again, and undoes nothing")
    leader.client.call(CLUSTER + "AssignMember", pb.encode({1: "as-%d" % STANDBY, 2: new.name, 3: STANDBY}), 40)
    check(c.members(leader)[new.name][0] == VOTER, "it is a standby again")
    c.nodes.append(new)
    c.wait()
    c.settle()
    check(len(c.notes(new)) == 50, "it has %d notes" % len(c.notes(new)))
    new.client.call(watchfire.ADD_NOTE, c.note("through the new one"), 5)

    step("a removed node ends by itself and does not start again")
    gone = next(n for n in c.nodes if n not in (leader, new))
    leader.client.call(CLUSTER + "RemoveMember", pb.encode({2: gone.name}), 20)
    wait_for("%s to end" % gone.name, lambda: not gone.process.alive())
    check(gone.process.child.returncode == REMOVED, "exit code %d" % gone.process.child.returncode)
    c.nodes.remove(gone)
    c.nodes[0].client.call(watchfire.ADD_NOTE, c.note("without it"), 5)
    c.settle()
    check(gone.name not in c.members(leader), "it is still there")

    step("of two who ask at the same moment the record names the one whose change was made")
    c.grant_role("alice", ADMIN)
    c.grant_role("bob", ADMIN)
    alice, bob = c.client(leader, "alice"), c.client(leader, "bob")
    for i in range(4):
        spare = "spare-%d" % i
        alice.call(CLUSTER + "AddMember", pb.encode({2: spare, 3: "tmp", 4: "127.0.0.1:1"}), 10)
        removal = alice.start(CLUSTER + "RemoveMember", pb.encode({2: spare}), 10)
        if not accepted(bob, "AssignMember", pb.encode({2: spare, 3: STANDBY})):
            removal.result()
            wait_for("alice's event", lambda: ("removed", spare, "alice") in c.changes(leader))

    step("a removal is on record although its leader dies with it")
    leader.client.call(CLUSTER + "AddMember", pb.encode({2: "tmp-1", 3: "tmp", 4: "127.0.0.1:1"}), 10)
    witness = c.others(leader)[0]
    dying = threading.Thread(target=removed_anyhow, args=(leader, "tmp-1"))
    dying.start()
    wait_for("the removal to reach another node", lambda: "tmp-1" not in c.members(witness), pause=0)
    leader.process.kill()
    dying.join()
    c.nodes.remove(leader)
    after = c.leader()
    if "tmp-1" in c.members(after):  # it was never committed
        wait_for("the removal", lambda: accepted(
            after.client, "RemoveMember", pb.encode({2: "tmp-1"})))
    wait_for("its event", lambda: ("removed", "tmp-1", "root") in c.changes(after))
    code, text, reason = refusal(after.client.call, CLUSTER + "AddMember", pb.encode(
        {2: "tmp-1", 3: "tmp", 4: "127.0.0.1:1"}), 10)
    check(reason == "NAME_USED", "%s %s" % (code, text))
    c.start_node(leader)
    c.nodes.append(leader)
    c.wait()
    c.settle()
    leader = c.leader()

    step("leadership goes where it is sent")
    if leader is not new:
        leader.client.call(CLUSTER + "TransferLeadership", pb.encode({1: new.name}), 10)
    wait_for("it to lead", lambda: c.leader() is new)
    new.client.call(watchfire.ADD_NOTE, c.note("led by the new one"), 5)

    step("the record tells of it")
    changes = c.changes(new)
    check([a for a, node, who in changes if node == new.name and who == "root"] ==
          ["added", "promoted", "promoted"] and ("removed", gone.name, "root") in changes, str(changes))

    step("the command line's request id counts for a promotion")
    cli = Cli(c)
    spare = join(c, "nrt-1")
    cli.ok("cluster", "promote", spare.name, "--request-id", "once")
    cli.ok("cluster", "demote", spare.name, "--yes")
    cli.ok("cluster", "promote", spare.name, "--request-id", "once")
    check(c.members(c.leader())[spare.name][0] == STANDBY, "it was promoted twice")
    cli.ok("cluster", "remove", spare.name, "--yes")

    step("on an empty disk a voter does not come back under its name, even to who never heard it")
    for node in c.nodes:
        node.process.kill()
    shutil.rmtree(new.data)
    os.mkdir(new.data, 0o700)
    for node in c.nodes:
        if node is not new:
            c.start_node(node)
    wait_for("the others to lead", lambda: any(n is not new and accepted_note(c, n) for n in c.nodes))
    open(new.log, "w").close()
    c.start_node(new)
    wait_for("it to end", lambda: not new.process.alive(), 60)
    check("may not take its place" in open(new.log).read(), open(new.log).read())
    check(not os.path.exists(os.path.join(new.data, "log.db")), "it has taken the place")
print("ok")
