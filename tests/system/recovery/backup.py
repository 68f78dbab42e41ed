#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A backup of a running cluster becomes another cluster with the same record."""
import hashlib
import os
import shutil
import signal
import sqlite3
import subprocess
import time
from concurrent.futures import ThreadPoolExecutor

from harness.lib import Cli, Cluster, check, pb, procs, refusal, rpc, step, wait_for, watchfire

LOG_UNREADABLE, REFUSED = 65, 67
SEARCH_S = 10  # a stale backup waits for a quorum for so long


def newest(node):
    """The newest event."""
    request = pb.encode({4: True, 5: 1})
    return pb.decode(node.client.call(watchfire.LOG + "ListEvents", request, 10)).message(1)


def readiness(c, node):
    try:
        return c.get(node, "/readyz")[1]
    except OSError:  # it does not listen yet
        return ""


def waits_for(c, node, missing):
    """Anybody learns that it waits, and its log says for whom."""
    said = readiness(c, node)
    check(missing.name not in said, "/readyz names another server: " + said)
    with open(node.log) as log:
        last = [line for line in log if "waiting for all initial members" in line][-1:]
    return "waiting for all initial members" in said and any("missing=" + missing.name in line for line in last)


def restore_killed(c, node, path, first, step):
    """At every so manyth of these calls, and again; until there are fewer."""
    for call in ("fsync", "fdatasync", "rename"):
        code, at = -signal.SIGKILL, first
        while code == -signal.SIGKILL:
            os.mkdir(node.data, 0o700)
            code = subprocess.run(
                ["strace", "-f", "-o", "/dev/null", "-e", "inject=%s:signal=KILL:when=%d" % (call, at),
                 c.program, "restore", "--config", node.config, "--from", path],
                capture_output=True, timeout=60).returncode
            if code:
                again, text = c.run("restore", "--config", node.config, "--from", path)
                if again == REFUSED:  # all of it was there, but for the last fsync
                    again, text = c.run("verify", "--config", node.config)
                check(again == 0, "killed at %s %d, then: %s" % (call, at, text))
            shutil.rmtree(node.data)
            at += step
        check(code == 0 and (first > 1 or at > 1 + step), "%s: exit code %d before number %d" % (call, code, at))


with Cluster() as c:
    c.start()
    for i in range(300):
        c.nodes[i % 3].client.call(watchfire.ADD_NOTE, c.note("kept-%d" % i + "x" * 1000), 5)
    c.settle()
    step("a stale backup at a node that has no leader yet waits for one, and is on the record")
    late, there = c.nodes[0], Cli(c)
    there.argv[2] = late.address
    for node in c.nodes:
        node.stop()
    c.start_node(late)
    wait_for("its port", lambda: readiness(c, late))
    began = time.monotonic()
    with ThreadPoolExecutor() as pool:
        taken = pool.submit(there.ok, "cluster", "backup", "--stale", os.path.join(c.home, "early.db"))
        time.sleep(1)
        for node in c.others(late):
            c.start_node(node)
        taken.result()
    gave_up = time.monotonic() - began >= SEARCH_S
    c.wait()
    leader = c.leader()
    check(gave_up or ("backed up", late.name, "root") in c.changes(leader), "it has left no trace")

    step("one that has tried several times is on the record once")
    there.argv[2], traces = leader.address, len(c.changes(leader))
    for node in c.others(leader):
        node.process.freeze()
    with ThreadPoolExecutor() as pool:
        taken = pool.submit(there.ok, "cluster", "backup", "--stale", os.path.join(c.home, "once.db"))
        time.sleep(7)
        for node in c.others(leader):
            node.process.send(signal.SIGCONT)
        taken.result()
    c.wait()
    c.settle()
    leader = c.leader()
    check(len(c.changes(leader)) <= traces + 1, "the record has %s" % c.changes(leader)[traces:])

    step("a backup is an SQLite file, whole and as told")
    path, traces = os.path.join(c.home, "backup.db"), len(c.changes(leader))
    total = index = 0
    sha = b""
    with open(path, "wb") as out:
        for message in leader.client.stream(watchfire.CLUSTER + "TakeBackup", b"", 30):
            m = pb.decode(message)
            out.write(m.bytes(1))
            total, sha, index = m.int(2), m.bytes(3), m.int(4)
    data = open(path, "rb").read()
    wait_for("its trace", lambda: c.changes(leader)[traces:] == [("backed up", leader.name, "root")])
    check(len(data) == total and hashlib.sha256(data).digest() == sha and index > 0, "it is not")
    check(sqlite3.connect(path).execute("PRAGMA integrity_check").fetchone() == ("ok",), "integrity")
    check(not [f for n in c.nodes for f in os.listdir(os.path.join(n.data, "images"))
               if f.startswith("backup")], "it left a file behind")

    step("a stale one is on the record, too, while there is a quorum")
    follower, there = c.others(leader)[0], Cli(c)
    there.argv[2] = follower.address
    c.wait()
    there.ok("cluster", "backup", "--stale", path + ".stale")
    wait_for("its trace", lambda: c.changes(leader)[traces + 1:] == [("backed up", follower.name, "root")])

    step("a snapshot on request")
    answer = leader.client.call(watchfire.CLUSTER + "TakeSnapshot", b"", 30)
    check(pb.decode(answer).int(1) > 0, "no index")

    step("a restore that is killed, at whatever step, can be repeated")
    for node in c.nodes:  # beside a cluster that lives nothing is restored
        node.stop()
        os.rename(node.data, node.data + ".away")
    with ThreadPoolExecutor() as pool:
        list(pool.map(lambda i: restore_killed(c, c.nodes[i], path, i + 1, len(c.nodes)), range(len(c.nodes))))
    for node in c.nodes:
        os.rename(node.data + ".away", node.data)
        c.start_node(node)
    c.wait()
    leader = c.leader()

    step("restored into three empty directories it is the same record")
    c.settle()
    notes = c.notes(leader)
    before, = sqlite3.connect(path).execute("SELECT max(seq) FROM events").fetchone()  # the stops since may have added verdicts
    leader.client.call(watchfire.ADD_NOTE, c.note("lost by the restore"), 5)
    lost = newest(leader)
    first = c.nodes[0]
    first.stop()
    code, text = c.run("restore", "--config", first.config, "--from", path)
    check(code == REFUSED, "a full directory was restored into: %s" % text)
    for node in c.nodes:
        node.stop()
        os.rename(node.data, node.data + ".old")
        os.mkdir(node.data, 0o700)
        if node is first:
            for left_out in ([], ["--without", ",".join(other.name for other in c.others(first))]):
                code, text = c.run("restore", "--config", first.config, "--from", path, *left_out)
                check(code == REFUSED and "the cluster is running" in text, "beside a living cluster: %s" % text)
    for node in c.nodes:
        code, text = c.run("restore", "--config", node.config, "--from", path)
        check(code == 0, text)
    first, second, late = c.nodes
    for node in (first, second):
        c.start_node(node)
    wait_for("two of three to wait for the third", lambda: waits_for(c, first, late) and waits_for(c, second, late))
    c.start_node(late)
    c.wait()
    for node in c.nodes:
        check(c.notes(node) == notes, "%s differs" % node.name)
        check(c.verify(node)[0], "the chain of %s does not hold" % node.name)
    check(c.settle() >= before, "events are missing")
    wait_for("the record to tell of it", lambda: "restored" in [a for a, *_ in c.changes(leader)])
    c.nodes[0].client.call(watchfire.ADD_NOTE, c.note("life goes on"), 10)
    c.settle()

    step("a founder that has lost its disk since is not restored a second time")
    node = c.nodes[0]
    node.stop()
    os.rename(node.data, node.data + ".away")
    os.mkdir(node.data, 0o700)
    code, text = c.run("restore", "--config", node.config, "--from", path)
    check(code == REFUSED and "may not take its place" in text, "%d %s" % (code, text))
    check(not os.path.exists(os.path.join(node.data, "log.db")), "it has taken the place")

    step("nor does it take part when nobody was up to say so, and the others have what was written since")
    first, second, late = c.nodes
    second.stop()
    late.stop()
    code, text = c.run("restore", "--config", first.config, "--from", path)
    check(code == 0, text)
    c.start_node(first)
    c.start_node(late)
    wait_for("it to be refused", lambda: "came back with another disk" in open(late.log).read())
    c.start_node(second)
    wait_for("the two to serve", lambda: c.ready(second) and c.ready(late))
    check("life goes on" in c.notes(second), "what was written since is gone")
    check("waiting for all initial members" in readiness(c, first), "the other one takes part")
    wait_for("its log to say for whom it waits", lambda: waits_for(c, first, second))
    first.stop()
    shutil.rmtree(node.data)
    os.rename(node.data + ".away", node.data)
    c.start_node(node)
    c.wait()

    step("who had seen more of the old record is told, also when the new one is as long")
    for seq in range(newest(c.nodes[0]).int(1), lost.int(1)):  # the old one has a varying number of verdicts
        wait_for("a note", lambda: c.written(c.nodes[0], "filler-%d" % seq))
    check(newest(c.nodes[0]).int(1) >= lost.int(1), "it is shorter")
    for node in c.nodes:
        place = pb.encode({2: lost.int(1), 4: lost.bytes(60)})
        code, text, reason = refusal(lambda: next(node.client.stream(watchfire.LOG + "WatchEvents", place, 10)))
        check(reason == "OTHER_RECORD", "%s: %s" % (node.name, text))

    step("a member that came later restores as well, and who is lost is left out")
    old, new = c.nodes[1], watchfire.Node("gru-1", "gru", "127.0.0.1:%d" % procs.free_ports(1)[0], c.folder)
    c.write_joining(new)
    cli = Cli(c)
    cli.ok("cluster", "add", new.name, new.region, new.address)
    c.start_node(new)
    cli.ok("cluster", "replace", old.name, new.name, "-y")
    c.nodes = [c.nodes[0], new, c.nodes[2]]
    c.settle()
    wait_for("the record of it", lambda: ("removed", old.name, "root") in c.changes(c.nodes[0]))
    notes = c.notes(new)
    os.remove(path)
    cli.ok("cluster", "backup", path)
    for node in c.nodes:  # all of them: who is left leads for a moment longer, and nothing is restored beside it
        node.stop()
    lost = c.nodes.pop()
    for node in c.nodes:
        shutil.rmtree(node.data)
        os.mkdir(node.data, 0o700)
        for wrong, why in (((), None), (("--without", "nobody"), "not all of these are voters in the backup"),
                           (("--without", node.name), "would not be an initial member")):
            code, text = c.run("restore", "--config", node.config, "--from", path, *wrong)
            check(code != 0 and why in text if why else "fra-1, gru-1, syd-1" in text, "%d %s" % (code, text))
            shutil.rmtree(node.data)
            os.mkdir(node.data, 0o700)
        code, text = c.run("restore", "--config", node.config, "--from", path, "--without", lost.name)
        check(code == 0 and "on each of fra-1, gru-1." in text and "No longer a member: syd-1" in text, text)
    for node in c.nodes:
        c.start_node(node)
    c.wait()
    check(c.notes(new) == notes, "notes are missing")

    step("if that one comes back, the status says that clients may reach another cluster")
    c.start_node(lost)
    wait_for("the warning", lambda: b"syd-1 belongs to another cluster" in new.client.call(
        watchfire.CLUSTER + "GetClusterStatus", b"", 20), 60)
    lost.stop()

    step("a stopped node can be checked")
    new.stop()
    code, text = c.run("verify", "--config", new.config)
    check(code == 0 and "the hash chain is valid" in text, text)
    state = os.path.join(new.data, "state")
    os.rename(state, state + ".away")
    for _ in ("missing", "empty"):
        code, text = c.run("verify", "--config", new.config)
        check(code == LOG_UNREADABLE and "the events were not checked" in text, "%d %s" % (code, text))
        open(os.path.join(state, "state.db"), "w").close()
    shutil.rmtree(state)
    os.rename(state + ".away", state)
print("ok")
