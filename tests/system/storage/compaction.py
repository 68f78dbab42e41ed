#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""After a redaction, the text is in no file of any node: searched byte by byte."""
import json
import pathlib
import threading

from harness.lib import Cli, Cluster, check, step, wait_for
from harness import outside, pages, watchfire

PATIENCE = 120
# The search index stores only the end of a word that begins like the word before it.
ANY = "xhunter2"
NOTE, ALERT, SPOOLED, POST, NAME = SECRETS = ["zq" + kind + ANY for kind in ("note", "alert", "spool", "post", "name")]


def files_with(node, text):
    found = []
    for file in pathlib.Path(node.data).rglob("*"):
        try:
            if file.is_file() and text.encode() in file.read_bytes():
                found.append(str(file.relative_to(node.data)))
        except FileNotFoundError:
            pass
    return found


def pending(cli):
    members = json.loads(cli("cluster", "status", "--json")[1])["members"]
    return [member["name"] for member in members if member.get("compactionPending")]


def search(pager, node, word):
    def complete():
        answer = pager.post(watchfire.LOG + "SearchEvents", dict(query=word), pager.connect(node))
        return not answer.get("incomplete") and answer
    return [hit["event"]["seq"] for hit in wait_for("the index", complete, PATIENCE).get("hits", [])]


def check_clean(nodes):
    for node in nodes:
        check(not files_with(node, ANY), "%s: %s" % (node.name, {text: files_with(node, text) for text in SECRETS}))


def plant_secrets(c, cli, pager):
    cli.ok("site", "create", "status", "https://" + outside.NAME, "--group", "Web", "--publish", "mirror")
    pager.person("ann")
    pager.service(1, ("ann", 600))
    for i in range(40):  # enough to split pages
        pager.call("IncidentService/AddNote", incidentId=c.incident, text="Password: %s %s" % (NOTE, "x " * i * 50))
    pager.post("/v2/enqueue", alert(ALERT))
    wait_for("the page", lambda: ALERT in str(pager.pages()), PATIENCE)
    cli.ok("status", "post", c.incident, "issue", "--title", POST, "Customer %s is affected." % POST)
    cli.ok("user", "set", "bob", "commander", "--display", NAME)
    c.client(c.nodes[0], "bob").call(watchfire.ADD_NOTE, c.note("I was here."), 30)
    cli.ok("user", "remove", "bob", "--yes")


def alert(text):
    return dict(routing_key="%032d" % 1, event_action="trigger", payload=dict(summary="Login with %s failed" % text))


def spool_an_alert(c, pager):
    last = c.leader()
    wait_for("the mirror's directory", lambda: "site/feed.atom" in files_with(last, POST), PATIENCE)
    for node in c.others(last):
        node.process.kill()
    wait_for("the loss of quorum", lambda: not c.ready(last), PATIENCE)
    pager.post("/v2/enqueue", alert(SPOOLED), pager.connect(last, 30))
    wait_for("the spool", lambda: "spool" in files_with(last, SPOOLED), PATIENCE)
    for node in c.others(last):
        c.start_node(node)
    c.wait()
    wait_for("the merge", lambda: search(pager, last, SPOOLED), PATIENCE, 0.3)
    c.lead(c.others(last)[0])


def keep_writing(c, pager, stop, written):
    while not stop.wait(0.05):
        written.append("Note %d" % len(written))
        pager.call("IncidentService/AddNote", incidentId=c.incident, text=written[-1])


def three_nodes(c):
    program = pathlib.Path(c.home, "programs", "mirror")
    program.parent.mkdir(0o755)
    program.write_text("#!/bin/sh\n")
    program.chmod(0o755)
    outside.Outside(c, "programs: %s" % program.parent)
    c.start()
    cli, pager = Cli(c), pages.Pager(c)

    step("secrets reach every kind of file")
    plant_secrets(c, cli, pager)
    spool_an_alert(c, pager)
    for node in c.nodes:
        check(search(pager, node, NOTE), "the note is not indexed")
        for _ in range(2):
            node.client.call(watchfire.CLUSTER + "TakeSnapshot", b"", 60)
        for text in SECRETS:
            found = " ".join(files_with(node, text))
            check(all(name in found for name in ("log.db", "state.db", ".image")), text + " is only in " + found)
        check("search.db" in " ".join(files_with(node, ANY)), "the secrets are not in search.db")

    step("nodes compact while writes go on, and the node that is down is reported")
    leader = c.leader()
    follower, down = c.others(leader)
    down.process.kill()
    stop, written = threading.Event(), []
    writer = threading.Thread(target=keep_writing, args=(c, pager, stop, written), daemon=True)
    writer.start()
    for text in NOTE, ALERT, SPOOLED, POST:
        cli.ok("log", "redact", search(pager, leader, text)[-1], "--text", text, "--yes")
        check(not search(pager, follower, text), text + " is still found")
    cli.ok("user", "erase", "bob", "--yes")
    wait_for("compaction", lambda: pending(cli) == [down.name], PATIENCE, 0.3)
    check_clean([leader, follower])
    status = " ".join(cli("cluster", "status")[1:])
    check("compaction is pending on " + down.name in status, status)

    step("the third node compacts when it returns, although it is killed midway")
    c.start_node(down)
    wait_for("state.db", lambda: not any("state.db" in name for name in files_with(down, ANY)), PATIENCE)
    down.process.kill()
    c.start_node(down)
    c.wait()
    wait_for("compaction", lambda: not pending(cli), PATIENCE, 0.3)
    stop.set()
    writer.join()
    check_clean(c.nodes)

    step("the compacted files survive a crash of all nodes")
    for node in c.nodes:
        node.process.kill()
    for node in c.nodes:
        c.start_node(node)
    c.wait()
    c.settle()
    for node in c.nodes:
        check(set(written) <= set(c.notes(node)), node.name + " has lost notes")
        check("damaged" not in node.process.tail(1000), node.process.tail())
    check(not pending(cli), "a restart has caused another compaction")
    cli.ok("log", "verify")


def one_node(c):
    step("a single idle node compacts, also if it restarts right after the redaction")
    c.start()
    cli, node = Cli(c), c.nodes[0]
    cli.ok("log", "redact", cli.ok("note", "add", c.incident, NOTE, "-q").strip(), "--yes")
    node.process.kill()
    c.start_node(node)
    c.wait()
    wait_for("compaction", lambda: not pending(cli), PATIENCE, 0.3)
    check_clean(c.nodes)
    check(node.stop() == 0, node.process.tail())


if __name__ == "__main__":
    for size, test in (1, one_node), (3, three_nodes):
        with Cluster(size) as cluster:
            test(cluster)
