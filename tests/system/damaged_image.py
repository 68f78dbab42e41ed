#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A lone node's image may be the only copy of its state. verify checks it, and a bad read does not cost it."""
import pathlib
import shutil

from lib import Cluster, check, step, wait_for, watchfire

with Cluster(1, prefix="wf-#%41?-") as c:  # SQLite must not take the path for a URI
    c.start()
    node = c.nodes[0]
    node.client.call(watchfire.ADD_NOTE, c.note("in the image"), 30)
    node.client.call(watchfire.CLUSTER + "TakeSnapshot", b"", 60)
    node.client.call(watchfire.ADD_NOTE, c.note("in the log"), 30)
    node.stop()
    image, = pathlib.Path(node.data).glob("images/*.image")
    whole = image.read_bytes()
    damaged = whole[:-100] + bytes([whole[-100] ^ 1]) + whole[-99:]

    step("a node without a state cannot read its image, and keeps it")
    shutil.rmtree(pathlib.Path(node.data, "state"))
    image.write_bytes(damaged)
    c.start_node(node)
    wait_for("the warning", lambda: "a state image is damaged" in node.process.tail(), 60)
    check(not c.written(node, "without a state"), "it takes a write")
    node.stop()
    check(image.exists(), "the only copy is gone")

    step("no cluster is recovered from that node")
    for args in (["recover", "--force"], ["recover", "--inspect"], ["verify"]):
        code, text = c.run(*args, "--config", node.config)
        check(code == 69 and "backup" in text, "%d: %s" % (code, text))

    step("the disk reads it again, and the node has all")
    image.write_bytes(whole)
    c.start_node(node)
    c.wait()
    wait_for("a write", lambda: c.written(node, "after"), 60)
    check(c.notes(node) == ["in the image", "in the log", "after"], str(c.notes(node)))
    node.stop()

    step("verify finds an image that is damaged, cut short or gone")
    code, text = c.run("verify", "--config", node.config)
    check(code == 0 and "image: whole" in text, text)
    for content in (damaged, whole[:-1], None):
        image.write_bytes(content) if content else image.unlink()
        code, text = c.run("verify", "--config", node.config)
        check(code == 69 and str(image.parent) in text and "watchfire cluster snapshot" in text, "%d: %s" % (code, text))

    step("its advice helps")
    c.start_node(node)
    c.wait()
    node.client.call(watchfire.CLUSTER + "TakeSnapshot", b"", 60)
    node.stop()
    code, text = c.run("verify", "--config", node.config)
    check(code == 0, text)
print("ok")
