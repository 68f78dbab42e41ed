#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Writes ed3c0644.tar.xz with the binaries of that commit:

    mkdir /tmp/old && git archive ed3c0644 | tar -x -C /tmp/old
    cmake -S /tmp/old -B /tmp/old/build -DBUILD_TESTING=OFF && cmake --build /tmp/old/build
    tests/daemon/convert/make_fixture.py /tmp/old/build

The archive holds acme/ (configuration, throwaway keys, data directories), a backup, a log export, and the old API's
answers. Node fra was stopped, iad was killed, and syd has lost the end of its state as in a power cut.
"""
import json
import os
import pathlib
import shutil
import sys
import tarfile

from deployment import FIXTURE, NODES, WRITTEN_AT, Deployment, lib


def create_access(d):
    """Returns the tokens' secrets by name."""
    for name, role in (("ada", "RESPONDER"), ("ada", "COMMANDER"), ("bob", "RESPONDER"), ("gone", "VIEWER")):
        d.call("AccessService/SetUser", user={"name": name, "kind": "ACTOR_KIND_USER", "role": "ROLE_" + role,
                                              "displayName": name.title() + " Müller"})
    d.call("AccessService/SetUser", user={"name": "bot", "kind": "ACTOR_KIND_SERVICE", "role": "ROLE_VIEWER"})
    secrets = {}

    def create(name, **fields):
        answer = d.call("AccessService/CreateToken", name=name, **fields)
        secrets[name] = answer["secret"]
        return answer["token"]["id"]

    for owner in ("ada", "bob", "bot", "gone"):
        create(owner, owner=owner)
    create("child", token=secrets["bob"], expiresInS=86400)
    create("scoped", scopes=["IncidentService", "AccessService"])
    create("expired", expiresInS=60)
    d.call("AccessService/RevokeToken", id=create("revoked"))
    d.call("AccessService/RemoveUser", name="gone")
    return secrets


def create_incidents(d, secrets):
    def do(method, incident="INC-1", by=None, **fields):
        return d.call("IncidentService/" + method, token=secrets.get(by), incidentId=incident, **fields)

    for title in ("Checkout fails", "Search is slow", "Störung im Lager"):
        d.call("IncidentService/DeclareIncident", title=title, severity="SEVERITY_SEV2", services=["shop"],
               componentGroups=["Web"])
    do("OfferRole", role="INCIDENT_ROLE_LIAISON", to="bob", expiresInS=10)
    do("ChangeState", to="INCIDENT_STATE_MAJOR", reason="all regions")
    do("SetImpact", supportTickets=12, customersAffected=3400)
    do("AddTask", title="Roll back", owner="ada", by="bob")
    do("AddTask", title="Call the bank")
    do("UpdateTask", number=2, close=True)
    do("UpdateIncident", title="Checkout fails everywhere", severity="SEVERITY_SEV1")
    do("OfferRole", role="INCIDENT_ROLE_OPS_LEAD", group="db", to="bob")
    do("AcceptRole", role="INCIDENT_ROLE_OPS_LEAD", group="db", by="bob")
    do("OfferRole", role="INCIDENT_ROLE_SCRIBE", to="ada", expiresInS=86400)
    do("PostSitrep", whatIsBroken="payments", impact="no orders", beingDone="rollback", who="ada")
    do("AmendSitrep", number=1, whatIsBroken="payments", impact="few orders", beingDone="rollback", who="ada")
    do("PostStatus", kind="STATUS_KIND_ISSUE", body="It will be fixed in 10 minutes.", overrideFindings=True)
    do("CorrectEvent", seq=do("AddNote", text="The zeppelin pool is full")["seq"], text="It is the other pool")
    do("AddLink", url="https://example.org/graph", title="Graph")
    do("SetVendorTicket", vendor="Bank", ticket="B-7", state="open", url="https://example.org/B-7")
    do("SetImpact", "INC-2", customersAffected=5)
    do("ChangeState", "INC-2", to="INCIDENT_STATE_RESOLVED")
    do("ClaimRole", "INC-3", by="ada", role="INCIDENT_ROLE_COMMANDER", reason="root is away", waitS=3600)
    d.request("IncidentService/ChangeState", {"incidentId": "INC-3", "to": 4}, token=secrets["bob"])  # refused
    lib.wait_for("the offer to expire", lambda: "ROLE_ACTION_EXPIRED" in str(d.call("LogService/ListEvents")), 60)


def change_members(d):
    address = "127.0.0.1:%d" % lib.procs.free_ports(1)[0]
    initial = pathlib.Path("acme/cluster.yaml").read_text()
    d.run("watchfire", "init", "--ca", "acme", "--add-node", "gru@gru=" + address)
    d.cli("cluster", "add", "gru", "gru", address)
    process = lib.procs.Process([*d.prefix, d.build + "/watchfired", "--config", d.config("gru")], "gru.log")
    lib.wait_for("gru to connect", lambda: d.call("ClusterService/GetStatus")["members"][-1].get("connected"), 60)
    for role in ("STANDBY", "VOTER", "STANDBY"):
        leader = d.call("ClusterService/GetStatus")["leader"]
        d.call("ClusterService/AssignMember", leader, name="gru", role="MEMBER_ROLE_" + role)
    d.cli("cluster", "remove", "gru", "--yes")
    process.stop()
    shutil.rmtree("acme/nodes/gru")
    pathlib.Path("acme/cluster.yaml").write_text(initial)


def read_everything(d):
    reads = [(method, {}) for method in ("IncidentService/ListIncidents", "AccessService/ListUsers",
                                         "AccessService/ListTokens", "AccessService/ListAudit",
                                         "LogService/ListEvents")]
    for incident in ("INC-1", "INC-2", "INC-3"):
        reads += [("IncidentService/GetBrief", {"incidentId": incident}),
                  ("IncidentService/ListSitreps", {"incidentId": incident, "allVersions": True}),
                  ("IncidentService/ListStatusPosts", {"incidentId": incident})]
    return [(method, request, d.call(method, **request)) for method, request in reads]


def main():
    d = Deployment(os.path.abspath(sys.argv[1]), WRITTEN_AT)
    os.chdir(lib.procs.directory("wf-convert-"))
    d.run("watchfire", "init", "--cluster", "acme", "--dir", "acme", "--admin", "root", *[
        word for node, port in zip(NODES, lib.procs.free_ports(3))
        for word in ("--node", f"{node}@{node}=127.0.0.1:{port}")])
    d.start("--bootstrap")
    change_members(d)
    secrets = create_access(d)
    d.call("ClusterService/TakeSnapshot", d.call("ClusterService/GetStatus")["leader"])
    create_incidents(d, secrets)
    d.serves("syd")
    wal = "acme/nodes/syd/data/state/state.db-wal"
    synced = os.path.getsize(wal)
    d.call("IncidentService/AddNote", incidentId="INC-1", text="The last write")
    pathlib.Path("answers.json").write_text(json.dumps({"secrets": secrets, "reads": read_everything(d)}, indent=1))
    d.cli("log", "export", "export.wflog")
    d.cli("cluster", "backup", "backup.db")
    lib.check(all(d.serves(node) for node in NODES), "a node has not applied everything")
    d.processes["iad"].kill()
    d.processes["syd"].kill()
    d.processes["fra"].stop()
    os.truncate(wal, synced)
    with tarfile.open("fixture", "w:xz") as archive:
        for name in ("acme", "answers.json", "export.wflog", "backup.db"):
            archive.add(name)
    shutil.copyfile("fixture", FIXTURE)


if __name__ == "__main__":
    main()
