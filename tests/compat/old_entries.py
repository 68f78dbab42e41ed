#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""This build applies a release's log entries again after the cluster has migrated: when a server joins, when a server
has lost its state, and when a restore starts from a state backup that is older than the migration."""
import contextlib
import json
import shutil

import common
from deployment import NODES, PATIENCE_S, enter_private_network
from harness.lib import check, covered, procs, step, wait_for
from stored_data import SET_BY_RESTORE, UNCOMPARED, compare_contents, load_facts, unpacked

NEW_NODE, NEW_ADDRESS = "ams-1", "127.0.0.1:7414"
LEADS_ALREADY = 6  # an exit code
CHANGE = dict(service="web", summary="Deployed after the migration")
# These answers list the members, or the login link that a new server prints.
CHANGED_BY_JOINING = {"Cluster/GetAutopilot", "Cluster/GetCa", "Session/ListSessions"}


def snapshots(folder):
    """Their names are hashes of their contents."""
    return {path.name for path in folder.glob("**/images/*.image")}


def check_contents(d, facts, node, ignored=UNCOMPARED):
    compare_contents(d, facts, node, ignored | {"inEffect"})  # the settings of the running process
    changes = d.call("Change/ListChanges", dict(service=CHANGE["service"]), node)
    check(CHANGE["summary"] in str(changes), f"{node} lacks what was written after the migration: {changes}")


def collect_log_backups(d, target, index):
    """Like a bucket, target keeps what the servers thin out. It gets no newer state backup."""
    def is_covered():
        for path in d.folder.glob("nodes/*/data/backups/*.log.age"):
            with contextlib.suppress(FileNotFoundError):
                shutil.copy(path, target)
        return covered(target)[0] >= index
    wait_for("the backup of the log", is_covered, PATIENCE_S)


def lose_state(d, facts, old_snapshots):
    step("a server that has lost its state rebuilds it from the release's snapshot and log")
    check(d.processes["fra-1"].stop(PATIENCE_S) == 0, "fra-1 did not stop cleanly")
    check(snapshots(d.data("fra-1")) <= old_snapshots, "fra-1 has a new snapshot, and would apply no old entry")
    shutil.rmtree(d.data("fra-1") / "state")
    d.launch("fra-1")
    d.settle()
    check_contents(d, facts, "fra-1")


def join_by_invitation(d):
    token = json.loads(d.cli("cluster", "invite", f"{NEW_NODE}@ams={NEW_ADDRESS}", "--json"))["token"]
    d.processes[NEW_NODE] = procs.Process(
        d.argv("watchfired", "serve", "--dir", d.data(NEW_NODE).parent, "--join", token, "--listen", NEW_ADDRESS,
               "--http-listen", "127.0.0.1:7415", "--public-listen", "off"), d.home / f"{NEW_NODE}.log")


def join_with_offline_ca(d):
    d.cli("init", "--ca", d.folder, "--add-node", f"{NEW_NODE}@ams={NEW_ADDRESS}")
    config = d.config(NEW_NODE)
    config.write_text(config.read_text().replace("/var/lib/watchfire", "data").replace("user: watchfire\n", ""))
    d.cli("cluster", "add", NEW_NODE, "ams", NEW_ADDRESS)
    d.launch(NEW_NODE)
    d.cli("cluster", "promote", NEW_NODE)


def join(d, facts, old_snapshots):
    step("a server that joins gets the same state from the release's snapshot and log")
    # After a redaction, the others may have replaced their snapshots.
    d.cli("cluster", "transfer", "fra-1", codes=(0, LEADS_ALREADY))
    d.add_node(NEW_NODE, NEW_ADDRESS)
    (join_by_invitation if "ca_dir" in d.config("fra-1").read_text() else join_with_offline_ca)(d)
    d.wait_until_ready(NEW_NODE)
    d.settle()
    wait_for("the encryption key",
             lambda: not d.call("Encryption/GetKeyRotation", {}, NEW_NODE).get("membersWithoutKey"), PATIENCE_S)
    check(snapshots(d.data("fra-1")) <= old_snapshots, "the leader has a new snapshot, and may have sent no old entry")
    check_contents(d, facts, NEW_NODE)


def restore(facts, backups, now):
    step("a restore applies the log from the release's state backup to beyond the migration")
    with unpacked(common.RELEASE, now) as d:
        for node in NODES:
            shutil.rmtree(d.data(node))
            d.data(node).mkdir(0o700)
            d.cli("cluster", "restore", backups, "-y", "--config", d.config(node), stdin=facts["backup_key"] + "\n")
        d.start_and_migrate()
        d.settle()
        check_contents(d, facts, "fra-1", UNCOMPARED | SET_BY_RESTORE)
        d.event(facts["keys"]["mail"], "after the restore")
        d.page("eve", "after the restore")


def main():
    facts = load_facts(common.RELEASE)
    with unpacked(common.RELEASE, facts["stopped_at"] + 10) as d:
        step("the cluster migrates, and takes a write")
        old_snapshots = snapshots(d.folder)
        backups = shutil.copytree(d.data("fra-1") / "backups", d.home / "backups")
        (d.data("fra-1") / "spool").unlink()  # it would add alerts to the contents
        d.start_and_migrate()
        d.write("Change/ReportChange", **CHANGE)
        collect_log_backups(d, backups, d.settle()[0])
        unchanged = dict(contents=[read for read in facts["contents"] if read[0] not in CHANGED_BY_JOINING])
        join(d, unchanged, old_snapshots)
        lose_state(d, unchanged, old_snapshots)
    restore(facts, backups, d.now())


enter_private_network()
main()
