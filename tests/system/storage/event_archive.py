#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Archived events stay readable and verifiable across a crash, a snapshot and a restore."""
import json
import pathlib
import re

from harness.lib import Cli, InitCluster, check, clock_ahead, forget_state, lose, pb, restore, step, wait_for

ALERTS = "/watchfire.v1.AlertService/"
COUNT = 150


class AgingCluster(InitCluster):
    days = 0

    def start_node(self, node, prefix=()):
        config = pathlib.Path(node.config)  # under libfaketime, the timed waits of backups end at once
        config.write_text(re.sub("backup:\n.*\n", "", config.read_text()))
        super().start_node(node, clock_ahead(self.days * 86400))

    def start_again(self):
        for node in self.nodes:
            self.start_node(node)
        self.wait()


def show(*args):
    code, out, err = cli(*args)
    print("$ watchfire %s\n%s%s" % (" ".join(args), out, err), end="", flush=True)
    check(code == 0, "exit code %d" % code)
    return out + err


def archived():
    return int(json.loads(cli.ok("retention", "--json"))["archive"].get("events", 0))


def export():
    cli.ok("log", "export", "--force", exported)
    return pathlib.Path(exported).read_bytes()


def check_log(earlier_export):
    c.settle()
    check(all(c.verify(node)[0] for node in c.nodes), "a node's chain is broken")
    check(export().startswith(earlier_export), "the export has changed")
    report = json.loads(cli.ok("report", "pager", "--json"))
    check(report["total"]["alerts"] == COUNT, "the report has changed: %s" % report["total"])


with AgingCluster() as c:
    c.start()
    cli, leader = Cli(c), c.leader()
    exported, backup = c.home + "/export", c.home + "/backup.db"
    cli.ok("service", "create", "shop")
    cli.ok("alert", "trigger", "shop", "Still open")
    for n in range(2, COUNT + 1):
        signal = pb.encode({1: "disk-%d" % n, 2: "Disk full on host%dx" % n})
        leader.client.call(ALERTS + "TriggerAlert", pb.encode({2: "shop", 3: signal}), 30)
        leader.client.call(ALERTS + "ResolveAlert", pb.encode({2: "ALT-%d" % n}), 30)
    seq = wait_for("the search index", lambda: cli.ok("log", "search", "host77x", "-q").split())[-1]
    show("retention", "archive", "8", "--yes")
    before = export()
    check(archived() == 0, "recent events were archived")

    step("ten days later, the events are archived and leave only the search index")
    for node in c.nodes:
        node.stop()
    c.days = 10
    c.start_again()
    wait_for("the archive", lambda: archived() >= 2 * (COUNT - 1), 60)
    check("compressed from" in show("retention"), "the archive's size is not shown")
    check_log(before)
    wait_for("the pruned index", lambda: not cli.ok("log", "search", "host77x", "-q").split())
    check("not searched" in show("log", "search", "host77x"), "search does not mention the archive")
    check("host77x" in cli.ok("log", "show", "--all"), "the event is not listed")
    check("host77x" in show("watch", "--after", str(int(seq) - 1), "-n", "1"), "a watch cannot resume")

    step("redaction reaches archived events")
    cli.ok("log", "redact", seq, "--text", "host77x", "--yes")
    before = export()
    check(b"host77x" not in before and b"host78x" in before, "the export has the wrong text")
    check("Redactions:" in show("log", "verify", exported), "the redaction is not listed")

    step("after a crash, a node rebuilds the archive from its snapshot")
    cli.ok("cluster", "backup", backup)
    cli.ok("cluster", "snapshot", "--node", c.nodes[0].address)
    for node in c.nodes:
        node.process.kill()
    code, text = c.run("verify", "--config", c.nodes[1].config)
    check(code == 0 and "the hash chain is valid" in text, text)
    forget_state(c.nodes[0])
    c.start_again()
    check_log(before)

    step("a backup includes the archive")
    lose(c.nodes)
    for node in c.nodes:
        code, text = restore(node, "", backup, "--yes", days_later=c.days)
        check(code == 0, text)
    c.start_again()
    check(archived() >= 2 * (COUNT - 1), "the archive is gone")
    check_log(before)
print("ok")
