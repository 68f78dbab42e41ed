#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""`watchfired recover` with two survivors: its refusals, an interruption, and the takeover of a spool."""
import concurrent.futures
import fcntl
import http.client
import http.server
import itertools
import json
import ssl
import struct
import subprocess
import threading
import time

from harness.http_mock import Handler
from harness.lib import check, procs, step, wait_for
from harness.local_server import BUILD
from harness.regions import join, roles, status, wait_for_voters
from harness.restoring import run
from harness.runbook import Company, Machine, wait_for_degraded_mode

REFUSED, LEFT_BEHIND = 67, 79


def recover(server, code, *texts, flags=(), answer=""):
    done = run(server, "watchfired", "recover", *flags, stdin=answer)
    said = done.stdout + done.stderr
    print(said)
    check(done.returncode == code and all(text in said for text in texts),
          "exit %d, expected %s" % (done.returncode, texts))
    return said


def start_without_quorum(server):
    server.log.write_text("")
    server.process = procs.Process([BUILD / "watchfired", "serve"], server.log, server.env)
    wait_for_degraded_mode(server)


def incarnation(server):
    return int(json.loads(run(server, "watchfire", "cluster", "status", "--json").stdout)["incarnation"])


def log_end(server):
    own = json.loads(run(server, "watchfire", "cluster", "status", "--json").stdout)
    return int(own["lastLogTerm"]), int(own["lastLogIndex"])


def close_spool(member, server):
    """Sends the request after which a recovery downloads a spool for the last time."""
    tls = ssl.create_default_context(cafile=member.dir / "ca.pem")
    tls.check_hostname = False
    tls.load_cert_chain(member.dir / "node.pem", member.dir / "node.key")
    connection = http.client.HTTPSConnection("127.0.0.1", server.port, context=tls, timeout=30)
    connection.request("POST", "/cluster/survivor?close", b"")
    return connection.getresponse().status


def accepts(server, *command):
    return run(server, "watchfire", *command, "--config", server.dir / "admin/config.yaml",
               "--endpoint", server.address, "--timeout", "2s").returncode == 0


def send_until_exit(server, command):
    """Returns the texts that this server has accepted."""
    accepted = []
    for n in itertools.count():
        if not server.process.alive() or n == 200:
            return accepted
        text = "Racing %s %d." % (command[0], n)
        if accepts(server, *command, text):
            accepted.append(text)
        time.sleep(0.2)


def recover_beside_busy_survivor(first):
    step("two of three voters are lost, and both survivors keep running")
    lost = [join(first, name, Machine()) for name in ("ams-1", "nrt-1")]
    wait_for_voters(first, status(first)["node"], "ams-1", "nrt-1")
    second = join(first, "bom-1", Machine())
    incident = first.cli("incident", "declare", "Two regions are down", "-q")
    wait_for("the standby", lambda: roles(first)["bom-1"] == "STANDBY" and
             "Two regions" in second.cli("incident", "list", "--stale"), 90, 1)
    for server in first, second:
        server.log.write_text("")
    for server in lost:
        server.process.kill()
    for server in first, second:
        wait_for_degraded_mode(server)
    kept, left = sorted((first, second), key=log_end, reverse=True)

    step("a survivor whose recovery was abandoned refuses alerts only for a while")
    wait_for("the spool to close", lambda: close_spool(kept, left) == 200, 10)
    check(not accepts(left, "alert", "trigger", "shop", "While closed"), "a closed spool accepts an alert")
    wait_for("an alert to be accepted", lambda: accepts(left, "alert", "trigger", "shop", "Open again"), 90, 2)
    company.shows("Open again")

    step("whatever the other survivor accepts during a recovery reaches the cluster")
    with concurrent.futures.ThreadPoolExecutor() as pool:
        alerts = pool.submit(send_until_exit, left, ["alert", "trigger", "shop"])
        notes = pool.submit(send_until_exit, left, ["note", "add", "--without-quorum", incident])
        wait_for("the senders", lambda: "Racing alert 2." in left.cli("alert", "list", "--stale", "--open"), 60, 0.5)
        recover(kept, 0, "It is running", flags=["--yes"])
    check(alerts.result() and notes.result(), "the survivor has accepted nothing")
    check(left.process.child.returncode == LEFT_BEHIND, left.process.tail())
    misleading = [text for text in ("key is stolen", "the quorum is back", "refuses this node's spool",
                                    "the cluster may lack") if left.printed(text)]
    print("misleading lines:", misleading)

    def all_merged():
        shown = kept.cli("alert", "list", "--limit", "1000", "--json")
        shown += kept.cli("log", "show", incident, "--all", "--json")
        missing = [text for text in alerts.result() + notes.result() if text not in shown]
        print("%d accepted, missing: %s" % (len(alerts.result() + notes.result()), missing))
        return not missing

    wait_for("all accepted alerts and notes", all_merged, 30, 3)
    check(not misleading, left.process.tail(30))


company = Company()
fra, iad, syd = company.fra, company.iad, company.syd

step("a former member's address has another use")
old = join(fra, "old-1", Machine())
old.stop()
gru = join(fra, "gru-1", Machine())
config = gru.dir / "watchfired.yaml"
check(fra.address in config.read_text(), "the configuration does not list the server that invited")
config.write_text(config.read_text().replace(fra.address, old.address))  # as if old-1 had invited it
fra.cli("cluster", "remove", "old-1", "-y")
wait_for("the standby", lambda: roles(fra)["gru-1"] == "STANDBY", 90)
web_server = http.server.HTTPServer(("127.0.0.1", old.port), Handler)
threading.Thread(target=web_server.serve_forever, daemon=True).start()

step("a directory without a server")
recover(fra, 78, "--dir DIR", flags=["--dir", fra.home / "nothing"])

step("a cluster with a quorum is not recovered, whether this server runs or not")
recover(fra, REFUSED, "the quorum is not lost", flags=["--yes", "--leave-behind"])
fra.stop()
recover(fra, REFUSED, "the quorum is not lost", flags=["--yes", "--leave-behind"])

step("fra-1 misses a write, and the other voters hang")
iad.cli("service", "create", "late", "--timeout", "60s")
index = status(iad)["appliedIndex"]
wait_for("the standby and the bucket to have it",
         lambda: "late" in gru.cli("service", "list", "--stale") and company.bucket.reaches(r"\d+", index), 120, 1)
for server in iad, syd:
    server.process.freeze()
wait_for_degraded_mode(gru)
recover(gru, REFUSED, "others may still run", flags=["--yes"])
for server in iad, syd:
    server.process.kill()

step("the newer log is found on the other survivor, and in the bucket")
start_without_quorum(fra)
recover(fra, REFUSED, "gru-1 has a newer log", flags=["--yes"])
gru.stop()
recover(fra, REFUSED, "has a newer log", "a recovery does lose writes",
        "watchfired: nothing was changed: the answer was not yes", answer="\n")
recover(fra, REFUSED, "add --yes")

step("a server that was paused by a command that died continues as it was")
with open(fra.dir / "data/pause", "w") as pause:
    fra.log.write_text("")
    fcntl.fcntl(pause, fcntl.F_OFD_SETLK, struct.pack("hhqqi4x", fcntl.F_WRLCK, 0, 0, 0, 0))
    wait_for("the data directory", lambda: run(fra, "watchfired", "recover", "--inspect").returncode == 0, 60)
    recover(fra, 71, "another `watchfired recover`", flags=["--yes"])
wait_for_degraded_mode(fra)
check(fra.process.alive() and incarnation(fra) == 1, "the server has changed")

step("a server that returns while the question waits is noticed")
with subprocess.Popen([BUILD / "watchfired", "recover"], env=fra.env, text=True, stdin=subprocess.PIPE,
                      stdout=subprocess.PIPE, stderr=subprocess.STDOUT) as asking:
    check(any(line.startswith("Lost:") for line in iter(asking.stdout.readline, "")), "it does not ask")
    start_without_quorum(gru)
    said = asking.communicate("y\n", 60)[0]
    check(asking.returncode == REFUSED and "gru-1 has a newer log" in said, said)
gru.stop()

step("fra-1 accepts an alert and a post that the stopped server cannot get from it")
fra.cli("alert", "trigger", "shop", "Only fra has this")
fra.cli("incident", "declare", "Declared in fra", "--without-quorum")
company.shows("Only fra has this")
fra.stop()
recover(fra, 0, "1 alert, 1 post", flags=["--inspect"])
start_without_quorum(fra)

step("the standby is recovered, and takes over that spool")
recover(gru, 0, "no member has this address any more", "1 alert, 1 post", "It is NOT running", "invite fra-2@fra=",
        answer="yes\n")
recover(gru, REFUSED, "1 of 1 voters", "Start this server", flags=["--yes"])
company.bucket.objects["watchfire/%s.iad-1.1.9000-9001.log.age" % time.strftime("%Y%m%dT%H%M%SZ", time.gmtime())] = b"x"
gru.start()
wait_for("the merge", lambda: "Only fra has this" in gru.cli("alert", "list") and
         "Declared in fra" in gru.cli("incident", "list"), 60)
check("late" in gru.cli("service", "list"), "the newer write is lost")

step("a lost voter has uploaded a newer log after all, so uploads wait")
wait_for("the watch",
         lambda: "no other cluster uses the prefix" in run(gru, "watchfire", "doctor", "--json").stdout, 90, 1)
check(not company.bucket.reaches(incarnation(gru), 0), "the recovered server has uploaded")

step("fra-1 exits, and does not page again for what was taken over")
wait_for("its exit", lambda: not fra.process.alive(), 90)
check(fra.process.child.returncode == LEFT_BEHIND, fra.process.tail())
check(not fra.printed("the cluster may lack") and "no longer a member" not in company.messages(), fra.process.tail())
recover(fra, LEFT_BEHIND, "without this node", flags=["--yes", "--leave-behind"])
recover(gru, REFUSED, "the quorum is not lost", flags=["--yes"])

recover_beside_busy_survivor(gru)
