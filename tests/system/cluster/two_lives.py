#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A cluster that was restored twice from one file has two lives, and the later one comes back. A key that opens only
what is older restores nothing. What a backup has open holds up no next start."""
import os
import subprocess

from harness.lib import Cli, Cluster, backups, check, lose, make_keys, restore, step, wait_for, watchfire

REFUSED = 67


def wait_for_backups(c, old):
    """Until what the node has applied is in its backups, and a state, beside those names."""
    applied = c.status(c.nodes[0]).applied
    wait_for("its backups", lambda: max([index for _, index, _ in backups(folder, old)] + [0]) >= applied
             and "state" in [kind for *_, kind in backups(folder, old)], 40)


def live_again(c, name, notes):
    """Restored from the one file; what is written then is in backups."""
    lose(c.nodes)
    code, text = restore(c.nodes[0], secret, saved, "-y")
    check(code == 0, text)
    old = os.listdir(folder)
    c.start_node(c.nodes[0])
    c.wait()
    for i in range(notes):
        c.nodes[0].client.call(watchfire.ADD_NOTE, c.note("%s %d" % (name, i)), 10)
    wait_for_backups(c, old)


def flip_last_byte(paths):
    for path in paths:
        with open(path, "r+b") as f:
            f.seek(-1, os.SEEK_END)
            last = f.read(1)[0]
            f.seek(-1, os.SEEK_END)
            f.write(bytes([last ^ 1]))


def start_again(c):
    c.nodes[0].stop()
    old = os.listdir(folder)
    c.start_node(c.nodes[0])
    c.wait()
    wait_for_backups(c, old)


with Cluster(1) as c:
    public, secret = make_keys(os.path.join(c.home, "keys"))
    later_public, later_secret = make_keys(os.path.join(c.home, "later"))
    folder, saved, node = os.path.join(c.home, "folder"), os.path.join(c.home, "watchfire.db"), c.nodes[0]
    os.mkdir(folder)
    with open(node.config, "a") as out:
        out.write("backup: {key: %s, folder: %s}\n" % (public, folder))
    c.start()
    wait_for("a state", lambda: backups(folder), 30)
    cli = Cli(c)
    done = subprocess.run([*cli.argv, "cluster", "backup", saved], env=cli.env, capture_output=True, text=True)
    check(done.returncode == 0, done.stderr)

    step("a thread that a dead disk holds on to has neither the port nor the data directory")
    tasks = "/proc/%d/task/" % node.process.pid
    thread = tasks + [t for t in os.listdir(tasks) if open(tasks + t + "/comm").read() == "wf-backup-log\n"][0] + "/fd/"
    held = [os.readlink(thread + fd) for fd in os.listdir(thread)]
    check(not [path for path in held if path.startswith(("socket:", node.data + "/"))], "%s" % held)

    step("restored twice from one file: the longer life is not taken for the later one")
    live_again(c, "second", 40)
    start_again(c)
    lose(c.nodes)
    before_third = set(os.listdir(folder))
    live_again(c, "third", 3)
    lose(c.nodes)
    # One write that fails on this machine's disk is no reason to take an older backup.
    for call, path in (("pwrite64", "state/state.db-wal"), ("write", "images/restore.new")):
        done = subprocess.run(["strace", "-f", "-o", "/dev/null", "-P", os.path.join(node.data, path), "-e",
                               "inject=%s:error=EIO:when=1" % call, c.program, "restore", "--config", node.config],
                              input=secret + "\n", capture_output=True, text=True, timeout=60)
        check(done.returncode != 0 and "Skipped" not in done.stdout and "this machine" in done.stderr,
              "%d %s%s" % (done.returncode, done.stdout, done.stderr))
    # Nor is the longer life taken when the later one's states are damaged.
    third = sorted(set(os.listdir(folder)) - before_third)
    states = [os.path.join(folder, name) for name in third if name.endswith(".state.age")]
    flip_last_byte(states)
    code, text = restore(node, secret, folder)
    check(code == REFUSED and "no state of it can be read" in text, "%d %s" % (code, text))
    # The same without its logs: the labels of the damaged states must still be readable.
    logs = [name for name in third if not name.endswith(".state.age")]
    for name in logs:
        os.rename(os.path.join(folder, name), os.path.join(c.home, name))
    code, text = restore(node, secret, folder)
    check(code == REFUSED and "no state of it can be read" in text, "%d %s" % (code, text))
    for name in logs:
        os.rename(os.path.join(c.home, name), os.path.join(folder, name))
    flip_last_byte(states)
    code, text = restore(node, secret, folder)
    check(code == 0, text)
    c.start_node(node)
    c.wait()
    check(c.notes(node) == ["third 0", "third 1", "third 2"], "%s" % c.notes(node))

    step("a key that was changed since restores nothing")
    with open(node.config) as f:
        config = f.read()
    with open(node.config, "w") as out:
        out.write(config.replace(public, later_public))
    start_again(c)
    lose(c.nodes)
    code, text = restore(node, secret, folder)
    check(code == REFUSED and "the backup key was changed" in text, "%d %s" % (code, text))
    code, text = restore(node, later_secret, folder)
    check(code == 0, "%d %s" % (code, text))

    step("a node that stops stores all that waited while its program failed")
    fails = os.path.join(c.home, "fails")
    with open(node.config, "w") as out:
        out.write(config.replace("folder: " + folder, "program: 'test ! -e %s && cat >%s/$WATCHFIRE_BACKUP'" %
                                 (fails, folder)))
    old = os.listdir(folder)
    c.start_node(node)
    c.wait()
    wait_for_backups(c, old)
    open(fails, "w").close()
    node.client.call(watchfire.ADD_NOTE, c.note("fails"), 10)
    wait_for("the failure", lambda: "a backup failed" in open(node.log).read(), 30)
    node.client.call(watchfire.ADD_NOTE, c.note("waits"), 10)
    applied = c.status(node).applied
    os.remove(fails)
    node.stop()
    check(max(index for _, index, _ in backups(folder, old)) >= applied, "what waited is not in the backups")
print("ok")
