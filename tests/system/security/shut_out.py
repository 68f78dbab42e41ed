#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A node that was shut out neither keeps the others from a recovery or a restore, nor do its backups win."""
import os
import time

from harness.lib import Cli, Cluster, check, covered, life, lose, make_keys, restore, step, wait_for, watchfire
from harness.liar import Liar

REFUSED = 67

with Cluster() as c:
    public, secret = make_keys(os.path.join(c.home, "keys"))
    folder = os.path.join(c.home, "folder")
    os.mkdir(folder)
    fra, iad, syd = c.nodes
    for node in fra, syd:
        with open(node.config, "a") as out:
            out.write("backup: {key: %s, folder: %s}\n" % (public, folder))
    c.start()
    cli = Cli(c)
    c.settle()
    alive = iad.client.call(watchfire.CLUSTER + "GetClusterStatus", b"", 5)
    wait_for("a state of fra-1", lambda: [name for name in os.listdir(folder) if "fra-1" in name and "state" in name], 30)

    step("syd-1 is revoked, and is started alone to be read")
    syd.stop()
    c.leader()
    cli.ok("cluster", "revoke", "--node", syd.name, "-y")
    applied = max(c.status(node).applied for node in (fra, iad))
    wait_for("both to know", lambda: min(c.status(node).applied for node in (fra, iad)) >= applied)
    code, text = c.run("recover", "--config", syd.config, "--force", "--leave-behind")
    check(code == 0, text)
    c.start_node(syd)
    wait_for("its backup", lambda: life(folder) > 1, 60)
    syd.stop()
    second = int(time.time())
    wait_for("a later second", lambda: time.time() > second + 2)
    fra.client.call(watchfire.ADD_NOTE, c.note("acknowledged"), 30)
    applied = c.status(fra).applied
    fra.stop()
    iad.stop()
    check(covered(folder)[0] >= applied, "the note is in no backup")

    step("its key says at its address that the cluster lives")
    Liar(c, syd.name, 3, syd.address, [os.path.join(c.folder, syd.name + end) for end in (".pem", "-key.pem")],
         None).answer(alive)
    code, text = c.run("recover", "--config", fra.config, "--force")
    check(code == 0 and "revoked" in text, "%d %s" % (code, text))

    step("every disk is lost: a person has to choose between the two lives in the folder")
    lose([fra, iad])
    code, text = c.run("restore", "--config", fra.config, "--from", folder, "--inspect")
    check(code == 0 and "at the same time" in text, "%d %s" % (code, text))
    code, text = restore(fra, secret, folder)
    check(code == REFUSED and "at the same time" in text and "*.%d.*" % life(folder) in text, "%d %s" % (code, text))
    check(text.index("*.1.*") < text.index("*.%d.*" % life(folder)), "the newer life is dropped first: " + text)
    ahead = os.path.join(c.home, "ahead")
    os.mkdir(ahead)
    for name in os.listdir(folder):
        os.link(os.path.join(folder, name), os.path.join(ahead, "2099" + name[4:] if ".1." in name else name))
    code, text = c.run("restore", "--config", fra.config, "--from", ahead, "--inspect")
    check(code == 0 and "at the same time" not in text and "in the future" in text, "%d %s" % (code, text))
    for name in [name for name in os.listdir(folder) if ".%d." % life(folder) in name]:
        os.remove(os.path.join(folder, name))
    code, text = restore(fra, secret, folder)
    check(code == 0 and "up to index %d," % covered(folder)[0] in text, "%d %s" % (code, text))

    step("a key that the backup does not know is named, and can be refused")
    lose([fra])
    Liar(c, "eve-1", 9, iad.address, c.authority.issue("eve-1", "spiffe://bench/node/eve-1"), None).answer(alive)
    code, text = restore(fra, secret, folder)
    check(code == REFUSED and "eve-1 at " + iad.address in text, "%d %s" % (code, text))
    with open(fra.config, "a") as out:
        out.write("refuse_nodes: [eve-1]\n")
    code, text = restore(fra, secret, folder)
    check(code == 0, text)
print("ok")
