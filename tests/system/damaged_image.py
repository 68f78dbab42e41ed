#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A node makes a damaged state anew from its image. So verify checks both, a bad read costs no image, and a
node that has lost its image makes another."""
import pathlib
import shutil
import sqlite3
import urllib.parse

from lib import Cli, Cluster, check, step, wait_for

DISK_FAILED = 69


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
    for content in (flipped(whole), whole[:-1], None):
        image.write_bytes(content) if content else image.unlink()
        says(DISK_FAILED, "watchfire cluster snapshot --node " + node.address, "verify")
    image.write_bytes(whole)

    step("it finds damage in a page that has no events")
    pages = state.read_bytes()
    root, = sqlite3.connect("file:%s?immutable=1" % urllib.parse.quote(str(state)), uri=True).execute(
        "SELECT rootpage * page_size FROM sqlite_schema, pragma_page_size WHERE name = 'users'").fetchone()
    state.write_bytes(flipped(pages, root - 20))
    says(DISK_FAILED, "rm -r " + str(state.parent), "verify")

    step("no cluster is recovered from a node that has lost both")
    image.write_bytes(flipped(whole))
    nothing_is_recovered()

    step("a node without a state cannot read its image, says so, and keeps it")
    shutil.rmtree(state.parent)
    c.start_node(node)
    wait_for("its word", lambda: "FENCED" in Cli(c)("cluster", "status", "--timeout", "2s")[2], 60)
    node.stop()
    check(image.exists(), "the only copy is gone")
    nothing_is_recovered()

    step("the disk reads it again, and the node has all")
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
