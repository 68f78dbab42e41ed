#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A node makes a damaged state anew from its image. So verify checks both, a bad read costs no image, and a
node that has lost its image makes another."""
import pathlib
import shutil
import sqlite3
import subprocess

from harness.lib import Cli, Cluster, check, step, wait_for

DISK_FAILED, PAGE = 69, 4096


def flipped(data, at=-100):
    return data[:at] + bytes([data[at] ^ 1]) + data[at + 1:]


def says(code, words, *args):
    got, text = c.run(*args, "--config", node.config)
    check(got == code and words in text, "%s: %d: %s" % (args, got, text))


def stop_with_image():
    """Returns the files of the node's state and image."""
    wait_for("a write", lambda: c.written(node, "in the image"), 60)
    Cli(c).ok("cluster", "snapshot", "--node", node.address)
    wait_for("a write", lambda: c.written(node, "in the log"), 60)
    node.stop()
    image, = pathlib.Path(node.data).glob("images/*.image")
    return pathlib.Path(node.data, "state", "state.db"), image


def root_of(table):
    """Where the first page of that table is, in the state and in its image."""
    db = sqlite3.connect(":memory:")
    db.deserialize(whole)
    return (db.execute("SELECT rootpage FROM sqlite_schema WHERE name = ?", [table]).fetchone()[0] - 1) * PAGE


def waits_fenced():
    c.start_node(node)
    wait_for("its word", lambda: "FENCED" in Cli(c)("cluster", "status", "--timeout", "2s")[2], 60)
    node.stop()
    check(image.exists(), "the only copy is gone")


def nothing_is_recovered():
    for args in (["recover", "--force"], ["recover", "--inspect"], ["verify"]):
        says(DISK_FAILED, "backup", *args)


with Cluster(1, prefix="wf-#%41?-") as c:  # SQLite must not take the path for a URI
    c.start()
    node = c.nodes[0]
    state, image = stop_with_image()
    whole = image.read_bytes()

    step("verify finds an image that is damaged, cut short or gone")
    says(0, "image: whole", "verify")
    done = subprocess.run(["strace", "-P", str(image), "-e", "inject=read,pread64:error=EIO:when=1", c.program, "verify", "--config", node.config],
                          capture_output=True, text=True, timeout=120)
    check("INJECTED" in done.stderr and done.returncode == 0, "one failed read counts as damage: " + done.stderr[-400:])
    for content in (flipped(whole), whole[:-1], None):
        image.write_bytes(content) if content else image.unlink()
        says(DISK_FAILED, "watchfire cluster snapshot --node " + node.address, "verify")
    image.write_bytes(whole)

    step("it finds damage in a page that has no events")
    pages = state.read_bytes()
    state.write_bytes(flipped(pages, root_of("users") + PAGE - 20))
    says(DISK_FAILED, "rm -r " + str(state.parent), "verify")

    step("no cluster is recovered from a node that has lost both")
    image.write_bytes(flipped(whole))
    nothing_is_recovered()

    step("a node without a state does not load a damaged image, says so, and keeps it")
    shutil.rmtree(state.parent)
    waits_fenced()
    nothing_is_recovered()

    step("it serves when its state is put back")
    shutil.rmtree(state.parent)
    state.parent.mkdir()
    state.write_bytes(pages)
    c.start_node(node)
    c.wait()
    node.stop()

    step("a page of another time fits its own sum, and is damage all the same")
    shutil.rmtree(state.parent)
    at = root_of("request_callers")
    check(pages[at:at + PAGE] != whole[at:at + PAGE], "that page has not changed")
    image.write_bytes(whole[:at] + pages[at:at + PAGE] + whole[at + PAGE:])
    waits_fenced()

    step("the disk reads the image again, and the node has all")
    image.write_bytes(whole)
    c.start_node(node)
    c.wait()
    wait_for("a write", lambda: c.written(node, "after"), 60)
    check(c.notes(node) == ["in the image", "in the log", "after"], str(c.notes(node)))
    node.stop()

with Cluster() as c:
    c.start()
    node = c.others(c.leader())[0]
    step("a follower makes an image although nothing is written")
    state, image = stop_with_image()

    step("one that got its state from the leader makes an image of it")
    shutil.rmtree(state.parent)
    image.write_bytes(flipped(image.read_bytes()))
    c.start_node(node)
    wait_for("the damaged image to go", lambda: not image.exists(), 120)
    node.stop()
    says(0, "image: whole", "verify")
print("ok")
