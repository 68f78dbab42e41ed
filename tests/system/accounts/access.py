#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Who may do what, and that refusals and changes are on the record."""
import contextlib
import http.client
import os
import shutil
import signal
import ssl
import threading
import time

from harness.lib import (ADMIN, COMMANDER, RESPONDER, VIEWER, Cli, Cluster, certs, check, pb, refusal, rpc, step,
                         wait_for)
from harness.lib import clock_ahead, watchfire

ACCESS, LOG = watchfire.ACCESS, watchfire.LOG
CERTIFICATE = 1  # a kind of credential


def who_am_i(connection):
    connection.request("POST", ACCESS + "WhoAmI", "{}", {"content-type": "application/json"})
    answer = connection.getresponse()
    return answer.status, answer.read().decode()


def connect_before_the_end(cluster, node):
    """An idle connection with a certificate that ends in some seconds, and that end."""
    for seconds in (3, 10, 30):
        tls = ssl.create_default_context(cafile=cluster.ca)
        tls.load_cert_chain(*cluster.authority.issue(
            "brief", "spiffe://%s/user/root" % watchfire.NAME, days=1, clock=clock_ahead(seconds - 86400)))
        ends, connection = time.time() + seconds, http.client.HTTPSConnection(node.address, context=tls, timeout=30)
        with contextlib.suppress(OSError):
            if who_am_i(connection)[0] == 200 and connection.sock:
                return connection, ends
    check(False, "no connection with a certificate of 30 s")


def audit(cluster, **only):
    """Entries of the audit: (actor, method, code, message, count)."""
    request = pb.encode({2: only.get("refusals", False), 3: 1000})
    answer = pb.decode(cluster.nodes[0].client.call(ACCESS + "ListAuditEntries", request, 5))
    return [(e.message(2).str(1), e.str(3), e.int(5), e.str(6), e.int(8))
            for e in answer.messages(1)]


with Cluster() as c:
    c.start()
    node = c.nodes[1]
    step("nobody in particular")
    nobody = c.client(node)
    code, text, reason = refusal(nobody.call, watchfire.ADD_NOTE, c.note("x"), 5)
    check((code, reason) == (rpc.Code.UNAUTHENTICATED, "NO_CREDENTIALS"), "%s %s" % (code, text))

    step("a certificate without a role")
    stranger = c.client(node, "stranger")
    code, text, reason = refusal(stranger.call, watchfire.ADD_NOTE, c.note("x"), 5)
    check((code, reason) == (rpc.Code.PERMISSION_DENIED, "NO_ROLE"), "%s %s" % (code, text))
    who = pb.decode(stranger.call(ACCESS + "WhoAmI", b"", 5))
    check(who.message(1).str(1) == "stranger" and who.int(3) == CERTIFICATE, "WhoAmI")

    step("a viewer reads, and does not write")
    c.grant_role("vera", VIEWER)
    c.settle()
    vera = c.client(node, "vera")
    vera.call(watchfire.INCIDENTS + "GetIncident", pb.encode({1: c.incident}), 5)
    code, text, reason = refusal(vera.call, watchfire.ADD_NOTE, c.note("by a viewer"), 5)
    check((code, reason) == (rpc.Code.PERMISSION_DENIED, "ROLE_TOO_LOW"), "%s %s" % (code, text))
    check("VIEWER" in text and "RESPONDER" in text, text)
    found = wait_for("the refusal in the audit", lambda: [
        e for e in audit(c, refusals=True) if e[0] == "vera" and e[1].endswith("/AddNote")])
    check(found[0][2] == rpc.Code.PERMISSION_DENIED.value[0], "audited with code %d" % found[0][2])
    check("by a viewer" not in c.notes(node), "it was written all the same")

    step("an admin's token for somebody is refused to others")
    code, text, reason = refusal(vera.call, ACCESS + "CreateToken", pb.encode({2: "t", 3: "root"}), 5)
    check(code == rpc.Code.PERMISSION_DENIED, text)

    step("a token ends when it is revoked")
    answer = pb.decode(node.client.call(ACCESS + "CreateToken", pb.encode(
        {2: "short", 4: COMMANDER}), 5))
    secret, token_id = answer.str(2), answer.message(1).str(1)
    check(len(secret) == 46 and secret.startswith("wf_"), "the secret's form")
    bearer = c.client(node, token=secret)
    bearer.call(watchfire.ADD_NOTE, c.note("by token"), 5)
    node.client.call(ACCESS + "RevokeToken", pb.encode({2: token_id}), 5)
    code, text, reason = refusal(bearer.call, watchfire.ADD_NOTE, c.note("by token"), 5)
    check(code == rpc.Code.UNAUTHENTICATED, "%s %s" % (code, text))
    check(secret not in open(node.log).read(), "the secret is in the log")

    step("a scoped token keeps to its services")
    answer = pb.decode(node.client.call(ACCESS + "CreateToken", pb.encode(
        {2: "scoped", 4: VIEWER, 5: ["LogService"]}), 5))
    scoped = c.client(node, token=answer.str(2))
    scoped.call(LOG + "ListEvents", b"", 5)
    code, text, reason = refusal(scoped.call, watchfire.INCIDENTS + "ListIncidents", b"", 5)
    check(reason == "OUT_OF_SCOPE", text)
    wait_for("its use on the record", lambda: [
        t for t in pb.decode(node.client.call(ACCESS + "ListTokens", b"", 5)).messages(1)
        if t.str(2) == "scoped" and 10 in t])

    step("expired certificates and those of another CA are turned away")
    for cert in (c.authority.issue("late", "spiffe://%s/user/root" % watchfire.NAME, days=-1),
                 certs.Authority(os.path.join(c.home, "other"), "spiffe://" + watchfire.NAME).issue(
                     "root", "spiffe://%s/user/root" % watchfire.NAME)):
        client = rpc.Client(node.address, c.ca, *cert)
        code, text, reason = refusal(client.call, ACCESS + "WhoAmI", b"", wait=False)
        check(code == rpc.Code.UNAVAILABLE, text)
    wait_for("them in the audit", lambda: [e for e in audit(c, refusals=True) if e[1] == "tls"])

    step("a certificate ends for a connection that is open, too")
    held, ends = connect_before_the_end(c, node)
    time.sleep(max(ends + 3 - time.time(), 0))  # the node looks each second
    node.client.call(ACCESS + "WhoAmI", b"", 10)
    status, text = who_am_i(held)
    check(status == 401 and "has expired" in text, "%d %s" % (status, text))

    step("SIGHUP takes a new certificate, and keeps the old one when the new is bad")
    name = "spiffe://%s/node/%s" % (watchfire.NAME, node.name)
    base = open(node.config).read().split("cert: ")[1].split(",")[0]
    key = base.replace(".pem", "-key.pem")
    good = (open(base).read(), open(key).read())
    with open(base, "w") as out:
        out.write("no certificate\n")
    node.process.send(signal.SIGHUP)
    wait_for("the refusal", lambda: "not reloaded" in open(node.log).read())
    c.client(node, token=c.token).call(watchfire.ADD_NOTE, c.note("old certificate"), 5)
    new = c.authority.issue("renewed", name, days=2)
    shutil.copy(new[0], base)
    shutil.copy(new[1], key)
    node.process.send(signal.SIGHUP)
    wait_for("the reload", lambda: "certificates reloaded" in open(node.log).read())
    c.client(node, token=c.token).call(watchfire.ADD_NOTE, c.note("new certificate"), 5)
    status = pb.decode(node.client.call(watchfire.CLUSTER + "GetClusterStatus", b"", 5))
    left = status.message(16).int(1) - time.time()
    check(left > 86400, "the new certificate is not in use: %d s left" % left)

    step("pages")
    check(c.get(node, "/healthz") == (200, "ok\n"), "/healthz")
    status, metrics = c.get(node, "/metrics")
    check(status == 200 and metrics.endswith("# EOF\n"), "/metrics: %d" % status)
    for family in ("watchfire_raft_term", "watchfire_commit_seconds_bucket", "watchfire_queue_depth",
                   "watchfire_certificate_expires_in_seconds", "watchfire_apply_seconds_sum"):
        check(family in metrics, "%s is not among the metrics" % family)
    token, c.token = c.token, None
    check(c.get(node, "/metrics")[0] == 401, "/metrics for nobody")
    c.token = token
    check(c.get(node, "/favicon.ico")[0] == 404, "/favicon.ico")

    step("a watch tells every event once")
    stream = node.client.stream(LOG + "WatchEvents", pb.encode({1: c.incident, 3: True}), 20)
    check(1 not in pb.decode(next(stream)), "it does not begin with where the record ends")
    for i in range(50):
        node.client.call(watchfire.ADD_NOTE, c.note("w%d" % i), 5)
    seen = []
    for message in stream:
        event = pb.decode(message).message(1)
        seen.append(event.message(26).str(1))
        if len(seen) == 50:
            break
    check(seen == ["w%d" % i for i in range(50)], "seen: %s" % seen)
    stream.cancel()

    step("an export is whole")
    records = []
    for message in node.client.stream(LOG + "ExportLog", b"", 20):
        records += pb.decode(message).messages(1)
    import hashlib
    head = b"\0" * 32
    for record in records:
        head = hashlib.sha256(head + record.bytes(1)).digest()
        check(head == record.bytes(2), "the chain of the export does not hold")
    check(len(records) == c.settle(), "%d records" % len(records))

    step("who was revoked while a node was away writes nothing through it")
    leader = c.leader()
    away = next(n for n in c.nodes if n is not leader)
    made = pb.decode(leader.client.call(ACCESS + "CreateToken", pb.encode({2: "stolen", 4: ADMIN}), 5))
    c.settle()
    away.process.kill()
    leader.client.call(ACCESS + "RevokeToken", pb.encode({2: made.message(1).str(1)}), 5)
    for i in range(100):
        leader.client.call(watchfire.ADD_NOTE, c.note("meanwhile"), 5)
    c.start_node(away)
    thief = c.client(away, token=made.str(2))
    mallory = pb.encode({2: "mallory", 4: ADMIN})
    wait_for("the node to know of it", lambda: refusal(
        thief.call, ACCESS + "GrantRole", mallory, 5)[2] == "TOKEN_REVOKED")
    c.settle()
    users = pb.decode(leader.client.call(watchfire.USERS + "ListUsers", b"", 5)).messages(1)
    check("mallory" not in [u.str(1) for u in users], "mallory is in")

    step("a revoked certificate ends on every node, with what was opened with it")
    def follow(client, path=LOG + "WatchEvents"):
        """A watch that is open; what ends it comes into the list."""
        stream, ended = client.stream(path, b"", 60), []
        next(stream)
        def read():
            try:
                for _ in stream:
                    pass
                ended.append((None, "ended well"))
            except rpc.Error as error:
                ended.append((error.code(), error.details()))
        threading.Thread(target=read, daemon=True).start()
        return ended

    other = c.nodes[2]
    vera = c.client(other, "vera")
    secret = pb.decode(vera.call(ACCESS + "CreateToken", pb.encode({2: "phone"}), 5))
    by_certificate, by_token = follow(vera), follow(c.client(other, token=secret.str(2)))
    health = follow(vera, "/grpc.health.v1.Health/Watch")
    roots = follow(c.client(other, "root"))
    node.client.call(ACCESS + "RevokeCertificate", pb.encode({3: 1, 4: "vera", 5: "stolen"}), 5)
    wait_for("the watch's end", lambda: by_certificate)
    check(by_certificate[0][0] == rpc.Code.UNAUTHENTICATED and "revoked" in by_certificate[0][1],
          "%s" % by_certificate)
    def turned_away(client):
        try:
            client.call(ACCESS + "WhoAmI", b"", wait=False)
        except rpc.Error:
            return True
    check(turned_away(vera), "vera's certificate still works")
    wait_for("the end of all that was open on the connection", lambda: health)
    for each in c.nodes:
        wait_for("%s to refuse it" % each.name, lambda: turned_away(rpc.Client(
            each.address, c.ca, os.path.join(c.authority.folder, "user-vera.pem"),
            os.path.join(c.authority.folder, "user-vera-key.pem"))))
    wait_for("the end of what was made with it", lambda: by_token)
    node.client.call(ACCESS + "AdoptGrants", pb.encode({2: secret.messages(1)[0].str(1)}), 5)
    c.settle()
    by_token = follow(c.client(other, token=secret.str(2)))
    wait_for("a new certificate to be good", lambda: not turned_away(c.client(other, "vera")))

    step("a removed user's watch ends, others go on")
    node.client.call(ACCESS + "RevokeRole", pb.encode({2: "vera"}), 5)
    wait_for("the watch's end", lambda: by_token)
    check(by_token[0][0] == rpc.Code.UNAUTHENTICATED, "%s" % by_token)
    check(not roots, "root's watch ended: %s" % roots)

    step("a node that stood still while a certificate was revoked does nothing for it")
    leader = c.leader()
    still = next(n for n in c.nodes if n is not leader)
    c.grant_role("will", RESPONDER)
    c.settle()
    will = c.client(still, "will")
    will.call(watchfire.ADD_NOTE, c.note("before"), 5)
    still.process.freeze()
    late = [will.start(watchfire.ADD_NOTE, c.note("after %d" % i), 10) for i in range(20)]
    late += [will.start(watchfire.INCIDENTS + "GetIncident", pb.encode({1: c.incident}), 10)]
    time.sleep(0.2)  # until they lie in the node's socket
    leader.client.call(ACCESS + "RevokeCertificate", pb.encode({3: 1, 4: "will"}), 5)
    still.process.send(signal.SIGCONT)
    check(all(call.exception() for call in late), "a revoked certificate was good for a call")
    c.settle()
    check(not [text for text in c.notes(still) if text.startswith("after")], "it was written")

    step("calls that wait for their turn do not outlive their certificate")
    c.grant_role("mallory", ADMIN)
    c.settle()
    asleep = c.others(c.leader())[0]
    thief = c.client(asleep, "mallory")
    thief.call(ACCESS + "WhoAmI", b"", 20)
    asleep.process.freeze()
    c.leader().client.call(ACCESS + "RevokeCertificate", pb.encode({3: 1, 4: "mallory"}), 20)
    calls = [thief.start("/watchfire.v1.ScheduleService/DeleteSchedule", pb.encode({2: "none"}), 60) for _ in range(20)]
    calls.append(thief.start(ACCESS + "GrantRole", pb.encode({2: "evil", 3: 1, 4: ADMIN}), 60))
    time.sleep(0.5)  # for them to reach its socket
    asleep.process.send(signal.SIGCONT)
    check(all(call.exception() for call in calls), "a revoked certificate has made an admin")
    c.settle()

    step("a node whose certificate was revoked is cut off until it has a new one")
    leader = c.leader()
    cut = next(n for n in c.nodes if n is not leader)
    def linked():
        answer = pb.decode(leader.client.call(watchfire.CLUSTER + "GetClusterStatus", b"", 5))
        return next(m.int(7) for m in answer.messages(9) if m.str(2) == cut.name)
    leader.client.call(ACCESS + "RevokeCertificate", pb.encode({3: 3, 4: cut.name}), 5)
    wait_for("the link's end", lambda: not linked())
    leader.client.call(watchfire.ADD_NOTE, c.note("without it"), 5)
    cli = Cli(c)
    cli.argv[2] = cut.address
    wait_for("the status of those who work, whoever is asked first", lambda: "%s is cut off from the others" % cut.name
             in cli.ok("cluster", "status"))
    shown = cli.ok("cluster", "status")
    check("Leader %s" % leader.name in shown and "NO QUORUM" not in shown, shown)
    check("NO LEADER" in cli.ok("cluster", "status", "--node", cut.address), "another node than the one asked")
    base = open(cut.config).read().split("cert: ")[1].split(",")[0]
    def renewed():
        new = c.authority.issue("renewed", "spiffe://%s/node/%s" % (watchfire.NAME, cut.name))
        shutil.copy(new[0], base)
        shutil.copy(new[1], base.replace(".pem", "-key.pem"))
        cut.process.send(signal.SIGHUP)
        time.sleep(1)
        return linked()
    wait_for("the new certificate to be good", renewed)
    c.settle()
print("ok")
