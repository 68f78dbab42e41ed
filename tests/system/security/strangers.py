#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A node that is no member, with a certificate of the cluster, changes nothing and reads no incident."""
from harness.lib import ADMIN, Cluster, check, pb, refusal, rpc, step, watchfire
from harness import raft  # noqa: E402


def users(cluster):
    answer = pb.decode(cluster.nodes[0].client.call(watchfire.USERS + "ListUsers", b"", 5))
    return [user.str(1) for user in answer.messages(1)]


with Cluster() as c:
    c.start()
    status = pb.decode(c.nodes[0].client.call(watchfire.CLUSTER + "GetClusterStatus", b"", 5))
    ids = {m.str(2): m.int(1) for m in status.messages(9)}
    certificate = c.authority.issue("eve-1", "spiffe://%s/node/eve-1" % watchfire.NAME)
    step("it is told the status, as any node that wants to join, and nothing of the incidents")
    eve = rpc.Client(c.nodes[0].address, c.ca, *certificate)
    eve.call(watchfire.CLUSTER + "GetClusterStatus", b"", 5)
    eve.call(watchfire.ACCESS + "WhoAmI", b"", 5)
    for method, request in (("IncidentService/GetIncident", pb.encode({1: c.incident})),
                            ("IncidentService/ListIncidents", b""), ("LogService/ListEvents", b""),
                            ("UserService/ListUsers", b"")):
        code, text, reason = refusal(eve.call, "/watchfire.v1." + method, request, 5)
        check((code, reason) == (rpc.Code.PERMISSION_DENIED, "NODE"), "%s: %s %s" % (method, code, text))
    for method in ("WatchEvents", "ExportLog"):
        code, text, reason = refusal(next, eve.stream(watchfire.LOG + method, b"", 5))
        check((code, reason) == (rpc.Code.PERMISSION_DENIED, "NODE"), "%s: %s %s" % (method, code, text))

    leader, before = c.leader(), c.status(c.nodes[0]).term
    links = []
    for node in c.nodes:
        link = raft.Link(node.address, c.ca, certificate)
        link.hello(status, "eve-1", 1234567, ids[node.name], "127.0.0.1:1")
        links.append(link)

    step("its commands are not carried out")
    for link in links:
        link.send(raft.forward(1, raft.grant_role("root", "mallory", ADMIN)))
    c.nodes[0].client.call(watchfire.ADD_NOTE, c.note("after it"), 5)
    c.settle()
    check("mallory" not in users(c), "a stranger has made an admin")

    step("its terms are nobody's")
    for link in links:
        link.send(raft.append(before + 1000), raft.vote(before + 2000, 1234567),
                  raft.read_index(1))
    for i in range(20):
        c.nodes[0].client.call(watchfire.ADD_NOTE, c.note("with its terms %d" % i), 5)
    check(c.status(c.nodes[0]).term == before, "the term has moved")

    step("nobody ends because it says so")
    for link in links:
        link.send(raft.removed(1 << 40))
    c.nodes[0].client.call(watchfire.ADD_NOTE, c.note("still there"), 5)
    c.settle()
    for node in c.nodes:
        check(node.process.alive(), "%s has ended" % node.name)
    check(c.leader() is leader, "another one leads")
print("ok")
