#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""One command puts a new node in the place of a dead one, also at its address, wherever it was interrupted."""
import os
import re
import shutil

from harness.lib import VOTER, Cli, InitCluster, check, procs, step, wait_for, watchfire

CONFLICT, REMOVED = 6, 79


def voters(c, node):
    return sorted(name for name, (role, _) in c.members(node).items() if role == VOTER)


with InitCluster() as c:
    c.start()
    cli = Cli(c)
    c.nodes[0].client.call(watchfire.ADD_NOTE, c.note("kept"), 5)
    fra, iad, syd = c.nodes

    step("a dead machine is replaced at its own address; Ctrl-C at each step, and the same command goes on")
    syd.process.kill()
    shutil.rmtree(syd.data)
    replace = ("cluster", "replace", "syd-1", "syd-2", "--dir", c.made, "-y")
    new = c.node_at("syd-2", int(syd.address.rsplit(":")[-1]))
    new.joining = True
    with open(os.path.join(c.made, "cluster.yaml"), "r+") as known:  # as if iad-1 had moved since
        text = known.read().replace(iad.address, "127.0.0.9:" + iad.address.rsplit(":")[-1])
        known.seek(0)
        known.write(text)
    for after in ("is a member now", "is a standby", "Waiting for it"):
        _, shown = cli.interrupted(*replace, after=after)
        check(after in shown or after != "Waiting for it", shown)
        check("watchfire cluster replace syd-1 syd-2 --dir " + c.made in shown, shown)
    check("copy %s/nodes/syd-2 to its machine (%s)" % (c.made, syd.address) in shown, shown)
    check("If syd-1 runs there, stop it" in shown and "chown -R watchfire: /etc/watchfire" in shown, shown)
    check(not [line for line in open(os.path.join(c.made, "cluster.yaml")) if "syd-1" in line], "it is still there")
    joins = re.search(r"join:\n  endpoints: (.*)", open(new.config).read())[1]
    check(sorted(re.findall(r'"(.*?)"', joins)) == sorted([fra.address, iad.address]), joins)
    c.start_node(new)
    cli.interrupted(*replace, after="has caught up and votes")

    step("who still looks for the old one at its address is told so once, however often")
    wait_for("refusals", lambda: re.search(r"^watchfire_tls_certificates_refused(_total)? ([5-9]|\d\d+)$",
                                           c.get(new, "/metrics")[1], re.M))
    said = [line for line in open(new.log) if "method=tls" in line or "connection refused" in line]
    check(len(said) == 1, "".join(said))
    for node in fra, iad:
        said = wait_for("its word", lambda: [line for line in open(node.log) if 'msg="cannot reach peer"' in line])
        check(len(said) == 1 and "peer=syd-1" in said[0] and "/node/syd-2" in said[0], "".join(said))
    audited = wait_for("the audit", lambda: [line for line in cli.ok("audit").splitlines()
                                               if " tls " in line])
    check(len(audited) == 1, "\n".join(audited))

    cli.ok(*replace)
    check(voters(c, fra) == ["fra-1", "iad-1", "syd-2"], str(c.members(fra)))
    c.nodes = [fra, iad, new]
    c.wait()
    c.settle()
    check(c.notes(new) == ["kept"], "it has another record")

    step("what is done is done, and nothing else is touched")
    for words in replace, ("cluster", "replace", "nobody", "iad-1", "-y"):
        code, out, err = cli(*words)
        check(code == 0 and not out and "Nothing was changed" in err, "%d %s%s" % (code, out, err))
    code, _, err = cli("cluster", "replace", "nobody", "syd-3", "-y")
    check(code != 0 and "no member is named nobody" in err, "%d %s" % (code, err))
    code, _, err = cli("cluster", "replace", "iad-1", "syd-1", "--dir", c.made, "-y")
    check(code == CONFLICT and "NAME_USED" in err, "%d %s" % (code, err))
    check(not os.path.exists(os.path.join(c.made, "nodes", "syd-1", "data")), "a folder was made")

    step("a standby's place has no vote")
    port = procs.free_ports(1)[0]
    cli.ok("cluster", "add", "fra-7", "fra", "127.0.0.1:%d" % port)
    cli.ok("cluster", "promote", "fra-7", "standby")
    replace = ("cluster", "replace", "fra-7", "fra-8", "--dir", c.made, "-y")
    cli.interrupted(*replace, after="Waiting for it")
    standby = c.node_at("fra-8", port)
    standby.joining = True
    c.start_node(standby)
    check(cli.ok(*replace) == "fra-8 has replaced fra-7\n", "the last word")
    cli.ok(*replace)
    check(voters(c, fra) == ["fra-1", "iad-1", "syd-2"], str(c.members(fra)))
    cli.ok("cluster", "remove", "fra-8", "-y")
    standby.process.kill()

    step("two that run are not replaced at once")
    cli.interrupted("cluster", "replace", "fra-1", "fra-5", "-y", after="Waiting for it")
    code, _, err = cli("cluster", "replace", "iad-1", "iad-5", "-y", "--timeout", "5s")
    check(code != 0 and "fra-5 is waiting to replace fra-1" in " ".join(err.split()), "%d %s" % (code, err))
    cli.ok("cluster", "remove", "fra-5", "-y")

    step("one that lives and leads hands over first; its folder may be made elsewhere")
    old = c.leader()
    name, port = old.region + "-9", procs.free_ports(1)[0]
    place = "127.0.0.1:%d" % port
    replace = ("cluster", "replace", old.name, name, "--address", place, "-y")
    _, shown = cli.interrupted(*replace, after="Waiting for it")
    line = "--remove-node %s --add-node %s@%s=%s" % (old.name, name, old.region, place)
    check("watchfire init --ca DIR " + line in shown and "mv * $(mktemp -d .old.XXXX)" in shown, shown)
    c.init("--ca", c.made, *line.split())
    new = c.node_at(name, port)
    new.joining = True
    c.start_node(new)
    cli.ok(*replace)
    wait_for("the old one to end", lambda: not old.process.alive())
    check(old.process.child.returncode == REMOVED, "exit code %d" % old.process.child.returncode)
    c.nodes = [new] + [node for node in c.nodes if node is not old]
    c.wait()
    c.settle()

    step("a revoked machine that still answers first does not decide whether it can be replaced")
    sold = c.nodes[0]
    cli = Cli(c)
    cli.ok("cluster", "revoke", "--node", sold.name, "-y")
    wait_for("it to be cut off", lambda: "NO LEADER" in cli("cluster", "status", "--node", sold.address)[1], 60)
    new = c.node_at(sold.region + "-20", procs.free_ports(1)[0])
    new.joining = True
    replace = ("cluster", "replace", sold.name, new.name, "--dir", c.made, "--address", new.address, "-y")
    _, shown = cli.interrupted(*replace, after="Waiting for it")
    check("Waiting for it" in shown, shown)
    code, _, err = cli(*replace[:-2], "127.0.0.9:7411", "-y")
    check(code != 0 and "is a member at " + new.address in " ".join(err.split()), "%d %s" % (code, err))
    c.start_node(new)
    cli.ok(*replace)
    sold.process.kill()
    c.nodes[0] = new
    c.wait()
    c.settle()

    step("after a recovery from lost quorum it knows where the lost ones were")
    alone, lost = c.nodes[1], [c.nodes[0], c.nodes[2]]
    for node in c.nodes:
        node.process.kill()
    code, text = c.run("recover", "--config", alone.config, "--force")
    check(code == 0, text)
    c.start_node(alone)
    c.nodes = [alone]
    c.wait()
    cli = Cli(c)
    code, _, err = cli("cluster", "replace", alone.name, "fra-11", "--dir", c.made, "-y")
    check(code != 0 and "no majority without" in err and "stop it" not in err, "%d %s" % (code, err))
    check(list(c.members(alone)) == [alone.name], str(c.members(alone)))
    gone = lost[0]
    shutil.rmtree(gone.data)
    replace = ("cluster", "replace", gone.name, gone.region + "-10", "--dir", c.made, "-y")
    cli.interrupted(*replace, after="Waiting for it")
    new = c.node_at(gone.region + "-10", int(gone.address.rsplit(":")[-1]))
    new.joining = True
    c.start_node(new)
    cli.ok(*replace)
    check(len(voters(c, alone)) == 2, str(c.members(alone)))
print("ok")
