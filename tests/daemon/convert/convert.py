#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Follows docs/operate/converting.md with data of release ed3c0644 (make_fixture.py), and compares all contents."""
import fcntl
import json
import os
import re
import shutil
import subprocess
from pathlib import Path

from deployment import FIXTURE, NODES, WRITTEN_AT, Deployment, lib

check, step = lib.check, lib.step
METHODS = {"AccessService/ListUsers": "UserService/ListUsers",
           "AccessService/ListAudit": "AccessService/ListAuditEntries",
           "IncidentService/ListStatusPosts": "StatusService/ListStatusPosts"}
FIELDS = {"epoch": ["commandEpoch"], "since": ["takenAt"], "nextSitrepDue": ["nextSitrepDueAt"],
          "nextDue": ["nextDueAt"], "at": ["postedAt", "updatedAt"], "by": ["postedBy", "addedBy", "openedBy"]}
VALUES = {
    ("access", "object"): {"user": "ACCESS_OBJECT_USER", "token": "ACCESS_OBJECT_TOKEN"},
    ("access", "action"): {"created": "ACCESS_ACTION_CREATED", "role": "ACCESS_ACTION_ROLE_CHANGED",
                           "revoked": "ACCESS_ACTION_REVOKED", "removed": "ACCESS_ACTION_REVOKED"},
    ("cluster", "action"): {"created": "CLUSTER_ACTION_CREATED", "added": "CLUSTER_ACTION_MEMBER_ADDED",
                            "removed": "CLUSTER_ACTION_MEMBER_REMOVED", "assigned": "CLUSTER_ACTION_MEMBER_DEMOTED",
                            "promoted": "CLUSTER_ACTION_MEMBER_PROMOTED"}}


def compare(old, new, path):
    """Every value of the old answer must be in the new one, under its current name."""
    if isinstance(old, dict):
        for key in old.keys() - {"read", "hash"}:
            place = new.get("impact", new) if key in ("supportTickets", "customersAffected") else new
            names = [name for name in (key, *FIELDS.get(key, ())) if name in place]
            check(names, f"{path} lacks {key}: {new}")
            compare(old[key], place[names[0]], (*path, key))
    elif isinstance(old, list):
        if path[-1] == "scopes":
            old = old + ["StatusService", "UserService"]
        # The conversion and the restore add events and audit entries.
        new = {"events": new[:len(old)], "entries": new[-len(old):]}.get(path[-1], new)
        check(len(old) == len(new), f"{path}: {old} became {new}")
        for i, pair in enumerate(zip(old, new)):
            compare(*pair, (*path, i))
    else:
        check(VALUES.get(path[-2:], {}).get(old, old) == new, f"{path}: {old!r} became {new!r}")


def contents(folder):
    return {path: (path.stat().st_mtime_ns, path.is_file() and path.read_bytes()) for path in Path(folder).rglob("*")}


def unpack(d):
    """Gives the nodes free ports, and moves their data to old/."""
    subprocess.run(["tar", "-xf", FIXTURE, "--no-same-owner"], check=True)
    addresses = {d.address(node): f"127.0.0.1:{port}" for node, port in zip(NODES, lib.procs.free_ports(3))}
    for path in Path("acme").rglob("*.yaml"):
        path.write_text(re.sub(r"127\.0\.0\.1:\d+", lambda m: addresses[m[0]], path.read_text()))
    for node in NODES:
        os.renames(f"acme/nodes/{node}/data", f"old/{node}")


def convert(d, source, to, *flags, code=0):
    output = d.run("watchfired", "convert", "--from", source, "--to", to, *flags, code=code)
    check(not list(Path().glob("*.tmp-*")), "the scratch directory was left behind")
    return output


def check_conversion(d):
    step("the original export verifies; a stopped node, a killed node and a backup all have its head")
    head = json.loads(d.cli("log", "verify", "export.wflog", "--json"))["head"]
    for source, to in (("old/fra", "stopped.db"), ("old/iad", "killed.db"), ("backup.db", "backed-up.db")):
        check(head in convert(d, source, to), source + " has another head")
    step("starting on old data names the converter, which still works afterwards")
    shutil.copytree("old/iad", "acme/nodes/iad/data")
    output = d.run("watchfired", "--config", d.config("iad"), code=67)
    check("watchfired convert" in output, output)
    check(head in convert(d, "acme/nodes/iad/data", "tried.db"), "the failed start lost events")
    shutil.rmtree("acme/nodes/iad/data")
    return head


def check_refusals(d):
    def refused(source, code, text, to="refused.db"):
        output = convert(d, source, to, code=code)
        check(text in output and not os.path.exists("refused.db"), output)

    step("unapplied writes are dropped only with --force")
    refused("old/syd", 67, "has not applied 1 of")
    check("dropped 1 of" in convert(d, "old/syd", "forced.db", "--force"), "no warning")
    step("wrong arguments, a running node and damaged data are refused")
    refused("old/fra", 67, "already exists", to="killed.db")
    refused("old/fra", 67, "outside the old data directory", to="old/fra/state/new.db")
    refused("killed.db", 67, "needs no conversion")
    refused("acme", 66, "state.db is missing")
    shutil.copytree("old/iad", "incomplete", ignore=shutil.ignore_patterns("*-wal"))
    refused("incomplete", 67, "with all its -wal files")
    refused("old/syd/state/state.db", 66, "whole data directory")
    refused("typo", 66, "no such file")
    with open("old/fra/lock") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        refused("old/fra", 71, "Stop the node")
    Path("damaged.db").write_bytes(Path("backup.db").read_bytes().replace(b"zeppelin", b"Zeppelin"))
    refused("damaged.db", 69, "unreadable")


def add_keys(d):
    step("the old init directory gets the keys for backups and paging")
    with open("acme/cluster.yaml", "a") as cluster:
        cluster.write("backup_key: none\n")
    Path("acme/pager.key").touch(0o600)
    Path("acme/pager.key").write_text(os.urandom(32).hex() + "\n")
    public = re.search(r"age1\w+", d.run("watchfire", "init", "--ca", "acme", "--new-backup-key"))[0]
    d.run("watchfire", "init", "--ca", "acme", "--renew", "syd")
    for node in ("iad", "syd"):  # fra shows that the old configuration is enough
        shutil.copy("acme/pager.key", f"acme/nodes/{node}")
        with open(d.config(node), "a") as config:
            config.write(f"backup: {{key: {public}}}\npager: {{key_file: pager.key}}\n")


def check_tokens(d, secrets):
    def accepted():
        return {name for name, secret in secrets.items()
                if d.request("AccessService/WhoAmI", {}, token=secret)[0] == 200}

    step("tokens keep their rights and gain none")
    check(accepted() == {"ada", "bob", "bot", "child", "scoped"}, f"accepted: {accepted()}")
    d.call("StatusService/PostStatus", token=secrets["scoped"], incidentId="INC-1", kind="STATUS_KIND_UPDATE",
           body="Orders work again.")
    d.call("UserService/ListUsers", token=secrets["scoped"])
    check(d.request("LogService/ListEvents", {}, token=secrets["scoped"])[0] == 403, "the scopes are lost")
    check(d.request("IncidentService/DeclareIncident", {"title": "x"}, token=secrets["bob"])[0] == 403,
          "a responder can declare incidents")
    grants = {grant["id"]: grant for grant in d.call("AccessService/ListGrants", of="root")["grants"]}
    check(grants["tok-5"]["madeWith"] == "tok-2" and grants["role/ada"]["madeBy"] == "root", str(grants))
    d.call("AccessService/RevokeToken", id="tok-2")
    check(accepted() == {"ada", "bot", "scoped"}, "revoking a token does not revoke its child")


def check_incidents(d, secrets):
    step("work on the incidents continues")
    note = d.call("LogService/SearchEvents", query="zeppelin")["hits"][0]["event"]
    check(int(note["correctedBy"]) == int(note["seq"]) + 1, f"the correction is not linked: {note}")
    d.call("IncidentService/AcceptRole", token=secrets["ada"], incidentId="INC-1", role="INCIDENT_ROLE_SCRIBE")
    d.cli("incident", "resolve", "INC-1", "--yes")
    check("converted" in d.cli("postmortem", "show", "INC-2", "--json"), "INC-2 has no waived postmortem")
    check(d.call("IncidentService/DeclareIncident", title="New")["incident"]["id"] == "INC-4", "numbers restart")
    step("after a restart two hours later, the pending claim takes effect")
    for process in d.processes.values():
        process.kill()
    d.set_clock(WRITTEN_AT + 7200)
    d.start()
    lib.wait_for("ada to command INC-3", lambda: d.call(
        "IncidentService/GetIncident", incidentId="INC-3")["incident"]["commander"] == "ada", 120)


def main():
    d = Deployment(os.path.dirname(os.path.abspath(lib.watchfire.binary("watchfired"))), WRITTEN_AT + 600)
    os.chdir(lib.procs.directory("wf-convert-"))
    unpack(d)
    # The first "assigned" promoted a spare to standby. The second demoted a voter.
    answers = json.loads(Path("answers.json").read_text().replace('"assigned"', '"promoted"', 1))
    before = contents("old")
    head = check_conversion(d)
    check_refusals(d)
    check(contents("old") == before, "the old directories have changed")
    add_keys(d)
    step("three nodes start from the killed node's data, and each answers as the old release did")
    for node in NODES:
        d.run("watchfired", "restore", "--config", d.config(node), "--bootstrap", "--from", "killed.db")
    d.start()
    for node in NODES:
        for method, request, old in answers["reads"]:
            compare(old, d.call(METHODS.get(method, method), node, **request), (method,))
        check(d.call("LogService/VerifyLog", node).get("valid"), node + " has a broken hash chain")
    check(head in str(d.call("LogService/ListEvents")), "no event names the original head")
    check_tokens(d, answers["secrets"])
    check_incidents(d, answers["secrets"])


if __name__ == "__main__":
    main()
