#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""What a majority has forgotten is served by nobody, and a node that goes on alone stays the only one."""
import re
import shutil
import signal
import subprocess

from harness.lib import STANDBY, Cli, Cluster, check, pb, procs, rpc, step, wait_for, watchfire

REFUSED, REMOVED = 67, 79  # exit codes; the second one of a node that the cluster goes on without


def notes(c, node):
    """None: it does not answer, or serves nothing."""
    try:
        return c.notes(node)
    except rpc.Error:
        return None


def ends(node):
    wait_for("%s to end" % node.name, lambda: not node.process.alive())
    check(node.process.child.returncode == REMOVED, "exit code %d" % node.process.child.returncode)


with Cluster() as c:
    c.start()
    c.nodes[0].client.call(watchfire.ADD_NOTE, c.note("kept"), 5)
    c.settle()
    leader = c.leader()
    back, late = c.others(leader)

    step("a machine is set back to a snapshot: what only it and %s had is lost" % leader.name)
    back.stop()
    shutil.copytree(back.data, back.data + ".snapshot")
    c.start_node(back)
    c.wait()
    late.process.kill()
    for i in range(20):
        leader.client.call(watchfire.ADD_NOTE, c.note("lost-%d" % i), 5)
    leader.process.kill()
    back.process.kill()
    shutil.rmtree(back.data)
    shutil.move(back.data + ".snapshot", back.data)
    c.start_node(back)
    c.start_node(late)
    wait_for("the two to serve", lambda: notes(c, back) == notes(c, late) == ["kept"])
    step("%s comes back with a state that is ahead, and has it replaced before anything is written" % leader.name)
    c.start_node(leader)
    wait_for("it to serve what the others do", lambda: notes(c, leader) == ["kept"])
    check("a majority has lost it" in open(leader.log).read(), "it does not say why")
    c.wait()
    c.settle()

    step("lost quorum: one node goes on alone when told to, at another address")
    alone, lost = c.nodes[0], c.nodes[1:]
    alone.process.kill()
    code, text = c.run("recover", "--config", alone.config, "--force")
    check(code == REFUSED and lost[0].name in text and lost[0].address in text, "a living cluster was split: " + text)
    step("who refuses its certificate, or stands still, is not taken for dead")
    cert, key = c.authority.issue("revoked", "spiffe://%s/node/%s" % (watchfire.NAME, alone.name))
    serial = subprocess.check_output(["openssl", "x509", "-noout", "-serial", "-in", cert], text=True)
    lost[0].client.call(watchfire.ACCESS + "RevokeCertificate", pb.encode({2: serial.strip().split("=")[1]}), 10)
    c.nodes = lost
    c.settle()
    c.nodes = [alone, *lost]
    with open(alone.config) as good, open(alone.config + ".revoked", "w") as out:
        out.write(re.sub("cert: [^,]*, key: [^}]*}", "cert: %s, key: %s}" % (cert, key), good.read()))
    code, text = c.run("recover", "--config", alone.config + ".revoked", "--force")
    check(code == REFUSED and "Renew the certificate" in text, "%d: %s" % (code, text))
    for node in lost:
        node.process.freeze()
    code, text = c.run("recover", "--config", alone.config, "--force")
    check(code == REFUSED and "may still run" in text and "--leave-behind" in text, "%d: %s" % (code, text))
    for node in lost:
        node.process.send(signal.SIGCONT)
        node.process.kill()
    settings, founders = open(alone.config).read().split("bootstrap:", 1)
    moved = "127.0.0.1:%d" % procs.free_ports(1)[0]
    with open(alone.config, "w") as out:
        out.write(settings.replace(alone.address, moved) + "bootstrap:" + founders)
    alone.address = alone.listen = alone.admin = moved
    code, text = c.run("recover", "--config", alone.config, "--inspect")
    check(code == 0 and "index" in text, text)
    code, text = c.run("recover", "--config", alone.config, "--force")
    check(code == 0, text)
    c.start_node(alone)
    c.nodes = [alone]
    c.wait()
    check(c.notes(alone) == ["kept"], "notes are missing")
    alone.client.call(watchfire.ADD_NOTE, c.note("alone"), 10)
    wait_for("the record to tell of it", lambda: "recovered" in [a for a, *_ in c.changes(alone)])
    status = pb.decode(alone.client.call(watchfire.CLUSTER + "GetClusterStatus", b"", 5))
    check(status.int(20) > 1, "incarnation %d" % status.int(20))
    check("Incarnation %d" % status.int(20) in Cli(c)("cluster", "status")[1], "the status does not show it")

    step("a lost one comes back, cannot find it, and is found: it is no second cluster, and ends")
    early, late = lost
    Cli(c).ok("cluster", "revoke", "--node", early.name, "--reason", "lost", "--yes")  # that keeps nothing from it
    c.start_node(early)
    ends(early)

    step("the other one comes back while only a new member is up, and believes it: it has the proof")
    joined = watchfire.Node("gru-1", "gru", "127.0.0.1:%d" % procs.free_ports(1)[0], c.folder)
    c.write_joining(joined)
    alone.client.call(watchfire.CLUSTER + "AddMember", pb.encode({2: joined.name, 3: "gru", 4: joined.address}), 10)
    c.start_node(joined)
    alone.client.call(watchfire.CLUSTER + "AssignMember", pb.encode({2: joined.name, 3: STANDBY}), 20)
    c.nodes.append(joined)
    c.settle()
    alone.process.kill()
    c.start_node(late)
    ends(late)
    check("quorum was recovered without this node (%s" % alone.name in open(late.log).read(), "it does not say why")
    joined.process.kill()

    step("they remember it while nobody else is up, and are not recovered either")
    for node in lost:
        c.start_node(node)
    for node in lost:
        ends(node)
        code, text = c.run("recover", "--config", node.config, "--force")
        check(code == REMOVED and "without this node" in text, "%d: %s" % (code, text))

    step("unless a person takes one back, whose data is as it was")
    code, text = c.run("recover", "--config", late.config, "--force", "--leave-behind")
    check(code == 0 and "had shut down" in text, "%d: %s" % (code, text))
    c.nodes = [late]
    c.start_node(late)
    c.wait()
    check(c.notes(late) == ["kept"], "notes are missing")
print("ok")
