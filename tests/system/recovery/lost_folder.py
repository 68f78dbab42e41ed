#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The folder of watchfire init is made anew after a node's. Nodes that lack a key or data say so."""
import os
import pathlib
import re
import subprocess

from harness.lib import Cli, InitCluster, check, flag, planted, step, wait_for, watchfire
from harness.pages import Pager


def kept(folder):
    """The cluster's id, the backup key and the pager's key of a node's folder."""
    config = pathlib.Path(folder, "watchfired.yaml").read_text()
    return re.findall(r'id: "(\w{32})"|(age1\w+)', config), pathlib.Path(folder, "pager.key").read_text()


with InitCluster() as c:
    shared = os.path.join(c.home, "backups")
    for node in c.nodes:
        config = pathlib.Path(node.config)
        config.write_text(config.read_text().replace("backup:\n", "backup:\n  folder: %s\n" % shared))
    c.start()
    fra, iad, syd = c.nodes

    step("--like keeps the id and both keys, for each node")
    again, like = os.path.join(c.home, "again"), os.path.dirname(iad.config)
    first = ["--dir", again, "--admin", "root", "--node", "fra-1@fra=" + fra.address, "--like", like]
    done = subprocess.run([watchfire.binary("watchfire"), "init", "--cluster", "other", *first], capture_output=True, text=True)
    check(done.returncode != 0 and "is of cluster" in done.stderr and not os.path.exists(again), done.stderr)
    said = c.init("--cluster", watchfire.NAME, *first)
    check("AGE-SECRET-KEY" not in said, said)
    check(pathlib.Path(again, "ca", "retired.pem").read_text() == pathlib.Path(c.ca).read_text(), "the old CA is lost")
    c.init("--ca", again, "--add-node", "gru-1@gru=127.0.0.1:9")
    for name in "fra-1", "gru-1":
        check(kept(os.path.join(again, "nodes", name)) == kept(like), "%s has another" % name)

    step("the status says if all nodes have another pager's key than the secrets")
    Pager(c).call("ProviderService/SetProviderSecret", name="hook", secret="a secret of some length")
    check("cannot decrypt the secret" not in Cli(c).ok("cluster", "status"), "it warns of the right key")
    for node in c.nodes:
        node.stop()
        pathlib.Path(node.config).with_name("pager.key").write_text("ab" * 32 + "\n")
        c.start_node(node)
    c.wait()
    check("cannot decrypt the secret of hook" in " ".join(Cli(c).ok("cluster", "status").split()), "it does not warn")

    step("a node that is to be recovered says if backups reach further than it")
    syd.stop()
    for number in range(5):
        wait_for("a note", lambda: c.written(fra, str(number)), 60)
    for node in fra, iad:
        node.stop()
    check("A restore loses less" in c.run("recover", "--config", syd.config, "--inspect")[1], "it does not")

    step("it does not wait for a folder that hangs")
    flag(syd, "hung").touch()
    done = subprocess.run([*planted(syd), c.program, "recover", "--config", syd.config, "--inspect"],
                          capture_output=True, text=True, timeout=120)
    check(done.returncode == 0 and "does not answer" in done.stdout, done.stdout + done.stderr)
print("ok")
