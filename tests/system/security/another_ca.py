#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The CA is changed while the cluster serves: both are believed, certificates change, the old one goes."""
import glob
import os
import shutil
import signal

from harness.lib import ADMIN, Cli, InitCluster, check, procs, step, wait_for, watchfire


def reload(c):
    """All nodes read their files anew, one after the other."""
    for node in c.nodes:
        seen = open(node.log).read().count("certificates reloaded")
        node.process.send(signal.SIGHUP)
        wait_for("%s to reload" % node.name,
                 lambda: open(node.log).read().count("certificates reloaded") > seen)
        check("not reloaded" not in open(node.log).read(), "%s has refused the files" % node.name)


def serves(c, *callers):
    """Each caller writes through each node."""
    for cli in callers:
        for node in c.nodes:
            cli.ok("note", "add", c.incident, "still here", "--endpoint", node.address)


def copy_ca(c, *folders):
    for folder in folders:
        shutil.copy(c.ca, os.path.join(folder, "ca.pem"))


def warns(c, cli):
    return ["more than one CA" in cli.ok("cluster", "status", "--node", node.address) for node in c.nodes]


def linked(c):
    return all(up for node in c.nodes for _, up in c.members(node).values())


with InitCluster() as c:
    c.start()
    c.init("--ca", c.made, "--add-user", "blake")
    c.grant_role("blake", ADMIN)
    home = os.path.join(c.made, "users", "root")
    old_home = os.path.join(c.folder, "before")
    shutil.copytree(home, old_home)
    root, before = Cli(c), Cli(c)
    for cli, folder in ((root, home), (before, old_home)):
        cli.argv = [cli.argv[0], "--config", os.path.join(folder, "config.yaml")]
        cli.env = {k: v for k, v in cli.env.items() if k != "WATCHFIRE_CONFIG"}
    serves(c, root)

    step("both CAs are believed everywhere before the new one certifies anybody")
    said = c.init("--ca", c.made, "--new-ca")
    check("copy %s/ca/ca.pem over the ca.pem of every server" % c.made in said, said)
    check(open(c.ca).read().count("BEGIN CERTIFICATE") == 2, "ca.pem")
    copy_ca(c, home, old_home, *(os.path.dirname(node.config) for node in c.nodes))
    reload(c)
    serves(c, root)
    check(all(warns(c, root)), "a node does not say that it trusts two CAs")
    code, _, err = root("init", "--ca", c.made, "--drop-old-ca")
    check(code != 0 and "--renew " + c.nodes[0].name in err, "%d %s" % (code, err))
    check(open(c.ca).read().count("BEGIN CERTIFICATE") == 2, "a refusal has changed ca.pem")

    step("nodes and users get new certificates, one after the other")
    for node in c.nodes:
        c.init("--ca", c.made, "--renew", node.name)
        reload(c)
        serves(c, root)
    c.init("--ca", c.made, "--add-user", "root", "--force")
    serves(c, root, before)

    step("a new node finds its place meanwhile")
    new = c.node_at("gru-1", procs.free_ports(1)[0])
    c.init("--ca", c.made, "--add-node", "gru-1@gru=" + new.address)
    root.ok("cluster", "add", new.name, new.region, new.address)
    new.joining = True
    c.start_node(new)
    root.ok("cluster", "promote", new.name)
    c.nodes.append(new)

    step("the old CA goes, and what it certified is refused")
    code, _, err = root("init", "--ca", c.made, "--new-ca")
    check(code != 0 and "the CA was changed before" in err, "%d %s" % (code, err))
    old_ca = open(os.path.join(c.made, "ca.old", "ca.pem")).read()
    for _ in range(2):  # it may be repeated
        said = c.init("--ca", c.made, "--drop-old-ca")
        check("users/blake" in said and "users/root" not in said, said)
    copies = glob.glob(os.path.join(c.made, "**", "ca.pem"), recursive=True)
    check(len(copies) == 1 + len(c.nodes) + 2, str(copies))
    for copy in copies:  # a restore sets machines up from these
        check(old_ca not in open(copy).read(), "%s still has the old CA" % copy)
    check(not os.path.exists(os.path.join(c.made, "ca.old")), "the old key is still there")
    check(open(os.path.join(c.made, "ca", "retired.pem")).read() == old_ca, "retired.pem")
    reload(c)
    serves(c, root)
    code, _, err = before("whoami", "--timeout", "5s")
    check(code != 0 and "CERTIFICATE" in err, "%d %s" % (code, err))
    for node in c.nodes:
        node.stop()
        c.start_node(node)
        c.wait()
    wait_for("the links", lambda: linked(c))
    serves(c, root)
    check(not any(warns(c, root)), "a node still warns of two CAs")

    step("the status names a member that was revoked")
    root.ok("cluster", "revoke", "--node", new.name, "-y")
    wait_for("the warning", lambda: "gru-1 was shut out: its certificates" in
             root("cluster", "status", "--node", c.nodes[0].address)[1])
print("ok")
