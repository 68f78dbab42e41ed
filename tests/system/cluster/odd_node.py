#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A node whose state differs stores its log until that is noticed: a restore stops there, and asks if the others'
logs go on. Founders that were restored as different incarnations say so."""
import glob
import os
import re
import shutil
import signal
import sqlite3

from harness.lib import Cluster, check, covered, life, lose, make_keys, pb, restore, rpc, step, wait_for, watchfire

ADD_TASK = watchfire.INCIDENTS + "AddTask"


def accepted(c, node):
    try:
        node.client.call(watchfire.ADD_NOTE, c.note("later"), 3)
        return True
    except rpc.Error:
        return False


def restored(node, *args):
    """What it said of it; the node has no data afterwards."""
    code, text = restore(node, secret, *args)
    check(code == 0, text)
    shutil.rmtree(node.data)
    os.mkdir(node.data, 0o700)
    return text, int(re.search(r"up to index (\d+)", text)[1])


with Cluster() as c:
    public, secret = make_keys(os.path.join(c.home, "keys"))
    folders = {node: os.path.join(c.home, "folder-" + node.name) for node in c.nodes}
    for node in c.nodes:
        with open(node.config, "a") as out:
            out.write("backup: {key: %s, folder: %s}\n" % (public, folders[node]))
    c.start()
    c.nodes[0].client.call(watchfire.ADD_NOTE, c.note("good"), 5)
    c.settle()
    odd = c.leader()
    early, late = c.others(odd)
    task = pb.encode({2: c.incident, 3: "look"})
    odd.client.call(ADD_TASK, task, 5)
    c.settle()
    first = c.status(odd).applied

    step("one node's state is changed behind its back, and its backups tell of that before the others can")
    state = sqlite3.connect(os.path.join(odd.data, "state", "state.db"), timeout=10)
    state.execute("UPDATE tasks SET number = 7")
    state.commit()
    state.close()
    early.process.freeze()
    odd.client.call(ADD_TASK, task, 5)
    late.process.freeze()
    wait_for("the log of " + odd.name, lambda: covered(folders[odd])[0] > first, 30)
    odd.process.kill()
    for node in early, late:
        node.process.send(signal.SIGCONT)
    wait_for("the others to go on", lambda: accepted(c, late))
    notes = c.notes(late)  # first, because a follower answers a write before it has applied it
    last = c.status(late).applied
    wait_for("the log of " + late.name, lambda: covered(folders[late])[0] >= last, 30)
    lose(c.nodes)

    step("alone, its log leads to the last good entry")
    text, index = restored(odd, folders[odd])
    check(index == first and "gave a different state there than here" in text, text)
    check("continues after a missing or damaged part" in text, text)

    step("beside the others' logs, a restore asks whose story counts; without its files nothing is lost")
    together = os.path.join(c.home, "together")
    os.mkdir(together)
    for node in c.nodes:
        for name in os.listdir(folders[node]):
            if node is not odd or name.endswith(".log.age"):
                shutil.copy(os.path.join(folders[node], name), together)
    code, text = restore(late, secret, together)
    check(code != 0 and "the backups of %s in %s conflict with" % (odd.name, together) in " ".join(text.split()), text)
    for path in glob.glob(together + "/*.%s.*.age" % odd.name) + glob.glob(folders[odd] + "/*"):
        os.remove(path)
    text, index = restored(odd, together)
    check(index >= last, text)
    for node in c.nodes:
        code, text = restore(node, secret, together)
        check(code == 0, text)
        c.start_node(node)
    c.wait()
    check(c.notes(odd) == notes, "%s" % c.notes(odd))

    step("founders of different incarnations say that they were restored from other files")
    wait_for("a state of the second life", lambda: life(folders[odd]) > 1, 30)
    lose(c.nodes)
    name = max(name for name in os.listdir(together) if name.endswith(".state.age"))
    shutil.copy(os.path.join(together, name), folders[odd])
    for node in c.nodes:
        code, text = restore(node, secret, os.path.join(folders[odd] if node is odd else together, name))
        check(code == 0, text)
        open(node.log, "w").close()
        c.start_node(node)
    for node in c.nodes:
        wait_for("its word", lambda: "was restored from other files" in open(node.log).read())
        check("quorum was recovered" not in open(node.log).read(), "it speaks of a recovery")
print("ok")
