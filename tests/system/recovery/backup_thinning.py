#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Nodes compress and thin their backups, explicit settings still hold, and what is left restores."""
import os
import time
from pathlib import Path

from harness.lib import Cluster, check, covered, lose, make_keys, restore, step, wait_for, watchfire


def states(node):
    return sorted(Path(c.home, node.name + ".backups").glob("*.state.age"))


def restart(node, old_names=()):
    """Returns the full backup that the node takes at startup."""
    node.stop()
    for name in old_names:
        states(node)[0].with_name(name).touch()
    with open(Path(node.data, "backups.list"), "a") as out:
        out.writelines(name + "\n" for name in old_names)
    before = Path(node.log).read_text().count("the state is backed up")
    c.start_node(node)
    wait_for("a backup", lambda: Path(node.log).read_text().count("the state is backed up") > before, 60)
    c.wait()
    return states(node)[-1]


def hourly(node, hours):
    times = (time.strftime("%Y%m%dT%H%M%SZ", time.gmtime(1577836800 + 3600 * hour)) for hour in range(hours))
    return [f"{at}.{node.name}.1.0-0.state.age" for at in times]


with Cluster() as c:
    public, secret = make_keys(os.path.join(c.home, "keys"))
    default, counted, weekly = c.nodes
    for node, settings in ((default, ""), (counted, ", keep: 48, compression: none"), (weekly, ", keep_days: 7")):
        with open(node.config, "a") as out:
            out.write(f"backup: {{key: {public}, folder: {c.home}/{node.name}.backups{settings}}}\n")
    c.start()
    wait_for("the first backups", lambda: all(states(node) for node in c.nodes), 60)
    for i in range(20):
        default.client.call(watchfire.ADD_NOTE, c.note(f"before {i}"), 10)

    step("ten days of hourly backups are thinned as configured, even after years of downtime")
    newest = {node: restart(node, hourly(node, 240)) for node in c.nodes}
    for node, days in ((default, 3), (weekly, 8)):
        names = [path.name for path in states(node)]
        check(len({name[:8] for name in names}) == days and len(names) <= days + 4, f"{node.name} keeps {names}")
    check(len(states(counted)) == 48, f"keep: 48 leaves {len(states(counted))}")

    step("backups are compressed unless compression is off")
    small, large = newest[default].stat().st_size, newest[counted].stat().st_size
    check(small * 10 < large, f"{small} and {large} bytes")

    step("if the newest backup is truncated, its predecessor and the log restore everything")
    restart(default)
    default.client.call(watchfire.ADD_NOTE, c.note("after"), 10)
    notes, applied, last = c.notes(default), c.status(default).applied, states(default)[-1]
    wait_for("the log backup", lambda: covered(last.parent)[0] >= applied, 60)
    lose(c.nodes)
    os.truncate(last, last.stat().st_size - 100)
    for node in c.nodes:
        code, text = restore(node, secret, last.parent)
        check(code == 0 and f"{last}: it is damaged or truncated" in text, f"{code} {text}")
    for node in c.nodes:
        c.start_node(node)
    c.wait()
    check(c.notes(counted) == notes and c.verify(counted)[0], "the restored events differ")
print("ok")
