#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Nodes make backups by themselves. When every disk is lost, the record comes back from them, but for its last
seconds."""
import os
import re
import shutil

from harness.lib import Cluster, check, covered, life, lose, make_keys, pb, restore, step, wait_for, watchfire

REFUSED = 67
LATER = "20991231T000000Z.fra-1.%s.%s.age"  # incarnation; indexes and kind


with Cluster() as c:
    public, secret = make_keys(os.path.join(c.home, "keys"))
    folder, bucket = os.path.join(c.home, "folder"), os.path.join(c.home, "bucket")
    os.mkdir(bucket)
    fra, iad, syd = c.nodes
    sections = {fra: "folder: " + folder, syd: "every_minutes: 1",
                iad: "program: 'cat >%s/$WATCHFIRE_BACKUP.part && mv %s/$WATCHFIRE_BACKUP.part %s/$WATCHFIRE_BACKUP'"
                     % (bucket, bucket, bucket)}
    for node, text in sections.items():
        with open(node.config, "a") as out:
            out.write("backup: {key: %s, %s}\n" % (public, text))
    c.start()

    step("each node stores its state, and the log as it grows")
    folders = {fra: folder, iad: bucket, syd: os.path.join(syd.data, "backups")}
    for node in c.nodes:
        wait_for("the state of " + node.name, lambda: os.path.isdir(folders[node]) and covered(folders[node])[1], 30)
    for i in range(40):
        c.nodes[i % 3].client.call(watchfire.ADD_NOTE, c.note("kept %d" % i), 5)
    c.settle()
    applied = c.status(fra).applied
    for node in c.nodes:
        wait_for("the log of " + node.name, lambda: covered(folders[node])[0] >= applied, 40)
    check(re.search(r"^watchfire_backup_state_age_seconds \d", c.get(fra, "/metrics")[1], re.M), "no age in /metrics")
    members = [m for node in c.nodes
               for m in pb.decode(node.client.call(watchfire.CLUSTER + "GetClusterStatus", b"", 5)).messages(9)]
    check(len(members) == 9 and all(15 in m and m.message(15).int(1) < 60 for m in members),
          "ages: %s" % [m.message(15) for m in members])
    check("kept 1" not in "".join(open(os.path.join(bucket, f), errors="replace").read() for f in os.listdir(bucket)),
          "anybody can read them")

    step("then every disk is lost")
    notes = c.notes(fra)
    for i in range(5):
        fra.client.call(watchfire.ADD_NOTE, c.note("of the last seconds %d" % i), 5)
    lose(c.nodes)
    config = open(syd.config).read()  # nodes that were replaced have no section "bootstrap"
    with open(syd.config, "w") as out:
        out.write(re.sub(r"bootstrap:\n( .*\n)+", 'join: {endpoints: ["%s"]}\n' % fra.address, config))

    step("how new the backups are is said without a key, and no other key opens them")
    code, text = c.run("restore", "--config", fra.config, "--inspect")
    check(code == 0 and "made by fra-1" in text, text)
    code, text = restore(fra, make_keys(os.path.join(c.home, "other"))[1])
    check(code == REFUSED and "this key does not decrypt it" in text, "%d %s" % (code, text))
    code, text = restore(fra, "AGE-SECRET-KEY-1NO")
    check(code == REFUSED and "check for typos" in text, "%d %s" % (code, text))

    step("a damaged state is passed over: another region's, and any region's log, lead as far")
    for name in os.listdir(bucket):
        shutil.copy(os.path.join(bucket, name), folder)
    newest = re.search(r"made by (\S+),", c.run("restore", "--config", fra.config, "--inspect")[1])[1]
    state = max(name for name in os.listdir(folder) if newest in name and name.endswith(".state.age"))
    with open(os.path.join(folder, state), "r+b") as out:
        out.seek(-1000, os.SEEK_END)
        out.write(bytes(8))

    step("what somebody else has put there is passed over, too")
    oldest = min(name for name in os.listdir(folder) if name.endswith(".state.age"))
    shutil.copy(os.path.join(folder, oldest), os.path.join(folder, LATER % ("7", "999-999.state")))
    os.mkdir(os.path.join(folder, LATER % ("6", "998-998.state")))
    os.mkfifo(os.path.join(folder, LATER % ("5", "997-997.state")))
    os.symlink(LATER % ("5", "996-996.state"), os.path.join(folder, LATER % ("5", "996-996.state")))
    os.mkfifo(os.path.join(folder, LATER % ("5", "1-999.log")))
    code, text = restore(syd, secret, folder, "--without", "syd-1")
    check(code and "would not be an initial member" in text, "%d %s" % (code, text))
    said = set()
    for node in c.nodes:
        code, text = restore(node, secret, folder)
        check(code == 0 and text.count("Skipped: ") >= 6 and "somebody has renamed it" in text,
              "%d %s" % (code, text))
        said.add(re.search(r"^Restored .*\ndigest .*", text, re.M)[0])
    check(len(said) == 1, "not the same everywhere: %s" % said)
    for node in c.nodes:
        c.start_node(node)
    c.wait()
    restored = c.notes(syd)
    check(restored[:len(notes)] == notes, "lost: %s" % (set(notes) - set(restored)))
    check(c.verify(syd)[0], "the chain does not hold")
    wait_for("the record to tell of it", lambda: "restored" in [a for a, *_ in c.changes(fra)])
    syd.client.call(watchfire.ADD_NOTE, c.note("life goes on"), 10)
    c.settle()

    for name in os.listdir(folder):
        if name.startswith(LATER[:4]):
            path = os.path.join(folder, name)
            os.rmdir(path) if os.path.isdir(path) else os.remove(path)

    step("and once more, without one who does not come back: both lives of the cluster have their backups in a folder")
    applied = c.status(fra).applied
    wait_for("the log of fra-1", lambda: covered(folder)[0] >= applied, 40)
    two = life(folder)
    lose(c.nodes)
    c.nodes.remove(syd)
    for node in c.nodes:
        code, text = restore(node, secret, folder, "--without", "syd-1")
        check(code == 0 and "on each of fra-1, iad-1." in text, "%d %s" % (code, text))
        c.start_node(node)
    c.wait()
    check(c.notes(iad) == restored + ["life goes on"], "%s" % (set(restored) ^ set(c.notes(iad))))

    step("and back to the second life: what is stored from then on comes after all that")
    third = wait_for("a state of the third", lambda: life(folder) > two and life(folder), 30)
    lose(c.nodes)
    second = min(name for name in os.listdir(folder) if re.search(r"\.%d\.\d+-\d+\.state" % two, name))
    for node in c.nodes:
        code, text = restore(node, secret, os.path.join(folder, second), "--without", "syd-1")
        check(code == 0, "%d %s" % (code, text))
        c.start_node(node)
    c.wait()
    fra.client.call(watchfire.ADD_NOTE, c.note("the fourth"), 10)
    wait_for("a state of the fourth", lambda: life(folder) > third, 30)

    step("a node tells of a state in its folder that a restore would take in place of its own")
    open(os.path.join(folder, LATER % (1 << 60, "1-1.state")), "w").close()
    fra.stop()
    c.start_node(fra)
    wait_for("the warning", lambda: "a backup of a later incarnation" in open(fra.log).read(), 30)
print("ok")
