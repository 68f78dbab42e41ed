#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Real nodes page without a quorum, with a stuck consensus thread, with a full disk, and after a poison entry."""
import itertools
import json
import os
import pathlib
import re
import signal

from harness.lib import ADMIN, Cli, InitCluster, check, flag, forget_state, planted, step, wait_for
from harness.pages import Pager

PUBLIC = "https://page.example.org"


class Planted(InitCluster):
    poison = "hemlock"

    def start_node(self, node, prefix=()):
        super().start_node(node, planted(node, self.poison))


def ask(node, path, body=None):
    """(status, durability, text); the status is 0 without an answer."""
    connection = pager.connect(node, 20)
    try:
        connection.request("GET" if body is None else "POST", path, body)
        answer = connection.getresponse()
        return answer.status, answer.getheader("watchfire-durability"), answer.read().decode()
    except OSError:
        return 0, None, ""
    finally:
        connection.close()


def send(node, service, what, details=""):
    return ask(node, "/v2/enqueue", json.dumps(dict(
        routing_key="%032d" % service, event_action="trigger", dedup_key=what,
        payload=dict(summary=what, custom_details=details))))


def fire(node, service, what):
    """Returns how durable it is."""
    return wait_for(what + " to be taken", lambda: (answer := send(node, service, what))[0] == 202 and answer[1], 60)


def page_to(user):
    return wait_for("a page to " + user, lambda: pager.pages(user), 60)[0]


def owners_heard(words):
    return [page for page in pager.arrived if page["kind"] == "cluster" and words in page["title"]]


def healed():
    c.wait()
    wait_for("the spools to be merged", lambda: all(len(re.findall(
        r"^watchfire_(?:spool_items|last_gasp) 0", ask(node, "/metrics")[2], re.M)) == 2 for node in c.nodes), 60)
    c.settle()


def supervised(condition):
    """As a service manager does it."""
    for node in c.nodes:
        if not node.process.alive():
            check(node.process.child.returncode == -signal.SIGABRT, "%s has ended in another way" % node.name)
            c.start_node(node)
    return condition


with Planted() as c:
    for node in c.nodes:
        config = pathlib.Path(node.config)
        config.write_text(config.read_text().replace(
            "pager:\n", 'pager:\n  public_url: "%s"\n  last_gasp_seconds: 6\n  public_addresses: %s\n' % (
                PUBLIC, json.dumps([other.address.replace(".1:", ".2:") for other in c.others(node)]))))
    c.start()
    fra, iad, syd = c.nodes
    pager, cli = Pager(c), Cli(c)
    for number, user in enumerate(("ada", "bob", "cat", "dan", "eve", "fay", "owner", "gus", "hal", "ivy")):
        pager.person(user)
        pager.service(number, (user, 3600))
    c.grant_role("owner", ADMIN)
    check(fire(fra, 5, "as usual") == "quorum", "the durability with a quorum")
    check(ask(fra, "/spool", "\x18\x01")[0] == 403, "an admin may hand a spool over")
    page_to("fay")
    c.settle()

    step("two of three regions die: an alert is spooled, outlives kill -9, and pages with a mark")
    iad.process.kill()
    syd.process.kill()
    wait_for("fra-1 to notice", lambda: "no leader" in ask(fra, "/readyz")[2], 60)  # or its log has the alert, too
    check(fire(fra, 0, "db is down") == "node", "the durability without a quorum")
    fra.process.kill()
    c.start_node(fra)
    page = page_to("ada")
    print(page["title"])
    check(page["title"].startswith("[no quorum, region fra] ALT-") and page["no_quorum"] == "fra", str(page))
    print(wait_for("the owners' page", lambda: owners_heard("it has no quorum"))[0]["title"])

    step("its link shows and acknowledges it; the command line pages, acknowledges and reads")
    link = page["link"].removeprefix(PUBLIC)
    check("db is down" in ask(fra, link)[2], "the page behind the link")
    answer = ask(fra, link, "do=ack")
    check(answer[:2] == (200, "node") and "is acknowledged. There is no quorum" in answer[2], str(answer))
    shown = cli.ok("page", "bob", "come and look")
    shown += cli.ok("alert", "ack", page_to("bob")["alert"]["id"])
    shown += cli.ok("alert", "trigger", "s5", "as usual", "--dedup", "as usual")
    check(shown.count("There is no quorum") == 2, shown)
    shown += cli.ok("alert", "list", "--stale")
    print(shown)
    check("db is down" in shown, "a stale read lacks what is spooled")
    one = Cli(c)
    one.argv[2] = fra.address
    hint = one("alert", "list", "--stale", "-n", "1")[2]
    check("--endpoint " + fra.address in hint, "the next page may be another node's: " + hint)
    second = json.loads(one.ok("alert", "list", "--stale", "--json", "--page", hint.split()[-1]))
    check(any(len(a["id"]) > 14 for a in second.get("alerts", [])), "the second page lacks what is spooled")
    check("may be missing" in one.ok("alert", "list", "--stale", "--service", "s5"), "a list hides what it lacks")

    step("after the heal the record has it all, and links and numbers still work")
    c.start_node(iad)
    c.start_node(syd)
    healed()
    proof = pager.call("AlertService/ProveAlert", alertId=page["alert"]["id"])
    done = [line["record"]["action"] for line in proof["lines"] if line["record"].get("noQuorum") == "fra"]
    check(done == ["PAGER_ACTION_" + word for word in "TRIGGERED ESCALATED ATTEMPT SENT ACKNOWLEDGED".split()], str(done))
    check(proof["alert"]["acknowledgedBy"] == "ada" and len(proof["alert"]["id"]) < 8, str(proof["alert"]))
    check(proof["lines"][0]["at"] == proof["lines"][0]["record"]["spooledAt"], "the proof has the time of the merge")
    check("without a quorum" in cli("page", "prove", "ALT-99999999999")[2], "a provisional number is called unknown")
    print(cli("page", "prove", page["alert"]["id"])[1])
    wait_for("the link at another node", lambda: "You resolved" in ask(syd, link, "do=resolve")[2])

    step("a node whose consensus thread is stuck hands over by a public address, and stays silent")
    stuck = c.others(c.leader())[0]
    flag(stuck, "stuck").touch()
    fire(c.leader(), 5, "an entry")
    wait_for("the node to look for others", lambda: "been stalled for" in (said := ask(stuck, "/readyz")[2])
             and int(re.search(r"\d+", said)[0]) >= 5)
    check(fire(stuck, 2, "web is down") == "node", "the durability")
    check("no_quorum" not in page_to("cat") and "\nwatchfire_last_gasp 0" in ask(stuck, "/metrics")[2],
          "the stuck node has paged")
    flag(stuck, "stuck").unlink()
    healed()

    step("on short disks one sender's noise is spooled, and other alerts and their answers pass it by")
    for node in c.nodes:
        flag(node, "short").touch()
    noise = itertools.count()
    wait_for("degraded mode", lambda: send(fra, 8, str(next(noise)), "x" * 8000)
             and "\nwatchfire_last_gasp 1" in ask(fra, "/metrics")[2], 120)
    check(fire(fra, 7, "dns is down") == "quorum", "another sender's alert is spooled")
    answer = ask(fra, page_to("gus")["link"].removeprefix(PUBLIC), "do=ack")
    check(answer[0] == 200 and answer[1] != "node" and "You acknowledged" in answer[2], str(answer))
    for node in c.nodes:
        flag(node, "short").unlink()
    healed()

    step("nodes that start on full disks page, and go on by themselves when there is room")
    check(syd.stop() == 0, "the exit code")  # SQLite removes its files beside the state
    for node in c.others(syd):
        node.process.kill()
    for node in c.nodes:
        flag(node, "full").touch()
        c.start_node(node)
    fire(syd, 3, "mail is down")
    check(page_to("dan")["no_quorum"], "no mark")
    wait_for("the owners' page", lambda: owners_heard("the disk is full"))
    check(iad.stop() == 0, "the exit code of a parked node")
    c.start_node(iad)
    for node in c.nodes:
        flag(node, "full").unlink()
    healed()

    step("an entry crashes every node: they stop applying it, say so, and page the owners")
    send(c.leader(), 5, "hemlock")
    print(wait_for("the owners' page", lambda: supervised(owners_heard("has crashed it twice")), 90)[0]["title"])
    parked = next(node for node in c.nodes if "degraded mode: entry" in ask(node, "/readyz")[2])
    wait_for("its log to say so", lambda: parked.process.tail(10000).count("is in degraded mode") > 1)

    step("its source sends it again, and crashes last-gasp paging, too: the page comes without its text")
    wait_for("a page", lambda: send(parked, 4, "hemlock") and supervised(pager.pages("eve")), 90, 0.3)
    check("the text is left out" in page_to("eve")["title"], page_to("eve")["title"])

    step("mended nodes apply the entry")
    c.poison = "no such word"
    for node in c.nodes:
        node.process.kill()
        os.remove(os.path.join(node.data, "crashes"))
        c.start_node(node)
    healed()
    summaries = [alert["signal"]["summary"] for alert in pager.all("AlertService/ListAlerts", "alerts")]
    check(summaries.count("hemlock") == 2 and summaries.count("mail is down") == 1, str(summaries))
    check(len(pager.pages("ada")) == len(pager.pages("bob")) == 1, "the merge has paged again")
    for user in "cat", "dan", "eve":
        check(all(page["repeat"] for page in pager.pages(user)[1:]), "a repeat to %s has no label" % user)

    step("also after a revocation, members that have restarted take a parked node's spool")
    pager.call("AccessService/RevokeCertificate", serial="1234abcd")
    c.settle()
    check([node.stop() for node in c.nodes] == [0, 0, 0], "the exit codes")
    flag(syd, "full").touch()
    for node in c.nodes:
        c.start_node(node)
    c.leader()
    fire(syd, 9, "dns is down")
    wait_for("the cluster's page", lambda: any("no_quorum" not in page for page in pager.pages("ivy")), 60)
    flag(syd, "full").unlink()
    healed()
    check([node.stop() for node in c.nodes] == [0, 0, 0], "the exit codes")

    step("a node that has no state, no quorum and no note of what is committed says that it pages nobody")
    check("has no state" not in fra.process.tail(10000), "it has said so with a state")
    forget_state(fra)
    c.start_node(fra)
    wait_for("its log to say so", lambda: "has no state: it cannot accept alerts" in fra.process.tail(10))
