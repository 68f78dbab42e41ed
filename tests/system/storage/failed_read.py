#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A read that fails once is no damage: it costs no state, no spooled alert and no backup."""
import json
import os
import pathlib
import subprocess

from harness.lib import Cli, Cluster, check, covered, lose, make_keys, step, wait_for, watchfire
from harness.pages import Pager


def failing(path, call, when=1, error="EIO"):
    """What to put before a command, so that one such call on that file fails."""
    return ["strace", "-D", "-o", str(trace), "-P", str(path), "-e", "inject=%s:error=%s:when=%d" % (call, error, when)]


def run(prefix, *args, **more):
    done = subprocess.run([*prefix, c.program, *args, "--config", node.config], capture_output=True, text=True, timeout=120, **more)
    has_failed()
    return done.returncode, done.stdout + done.stderr


def has_failed():
    wait_for("the call to fail", lambda: trace.exists() and "INJECTED" in trace.read_text(), 60)
    trace.unlink()


def is_spooled(summary="in the spool"):
    connection = pager.connect(node, 60)
    connection.request("POST", "/v2/enqueue", json.dumps(dict(
        routing_key="%032d" % 1, event_action="trigger", dedup_key=summary, payload=dict(summary=summary))))
    return connection.getresponse().status == 202


with Cluster() as c:
    c.start()
    node, pager, trace = c.others(c.leader())[0], Pager(c), pathlib.Path(c.folder, "trace")
    data = pathlib.Path(node.data)
    pager.person("ada")
    pager.service(1, ("ada", 3600))
    c.settle()
    for other in c.others(node):
        other.process.kill()
    wait_for("no leader", lambda: c.status(node).state == "candidate", 60)
    wait_for("an alert in the spool", is_spooled, 60)
    node.stop()

    step("recover tells of the spool")
    check("its spool has" in c.run("recover", "--inspect", "--config", node.config)[1], "it does not")

    step("the state is whole")
    for name in "state.db", "state.db-sums":
        code, text = run(failing(data / "state" / name, "pread64", 5), "verify")
        check(code == 0, text)

    step("a log that cannot be looked at is not missing")
    code, text = run(failing(data / "log.db", "/access"), "verify")
    check("Input/output error" in text, text)

    step("a spool that could not be opened at the start takes alerts")
    c.start_node(node, failing(data / "spool", "openat", 3))  # to make it, to read it, to write it
    has_failed()
    wait_for("its port", lambda: Cli(c)("cluster", "status", "--timeout", "2s")[1], 60)
    for summary in "to be damaged", "the last":
        wait_for("another alert", lambda: is_spooled(summary), 60)
    node.stop()
    records = (data / "spool").read_bytes()
    (data / "spool").write_bytes(records.replace(b"to be damaged", b"TO BE DAMAGED"))

    step("the spool is merged, and the log tells of its damage")
    c.start_node(node, failing(data / "spool", "read"))
    for other in c.others(node):
        c.start_node(other)
    c.wait()
    has_failed()
    wait_for("the alert", lambda: "in the spool" in Cli(c)("alert", "list")[1], 60)
    check("the spool has damaged records" in pathlib.Path(node.log).read_text(), "it does not")
    lose(c.nodes)

with Cluster(1) as c:
    step("a restore takes all")
    node, shelf = c.nodes[0], pathlib.Path(c.folder, "backups")
    public, secret = make_keys(os.path.join(c.folder, "keys"))
    shelf.mkdir()
    with open(node.config, "a") as config:
        config.write("backup: {key: %s, folder: %s}\n" % (public, shelf))
    c.start()
    wait_for("a state", lambda: covered(shelf)[1], 60)
    node.client.call(watchfire.ADD_NOTE, c.note("in a log"), 30)
    index = c.status(node).applied
    wait_for("its backup", lambda: covered(shelf)[0] >= index, 60)
    lose([node])
    newest = max(shelf.glob("*.log.age"))
    for error, when in ("EIO", 1), ("ESTALE", 1), ("EACCES", 1), ("EIO", 2):  # the second time it is a witness
        code, text = run(failing(newest, "openat", when, error), "restore", input=secret + "\n")
        check(code != 0 and "Try again" in text and newest.name in text, text)
    code, text = run(failing(newest, "read"), "restore", input=secret + "\n")
    check(code == 0 and "Skipped" not in text, text)
print("ok")
