# SPDX-License-Identifier: Apache-2.0
"""The pager while leaders, regions and the provider fail: row 46 of the matrix."""
import collections
import concurrent.futures
import datetime

import nemesis
import net
from harness import pages
from registry import scenario

RECEIVER = net.MGMT % 254
STEPS, WAIT_S = 3, 2
ROUND_S = 10  # about as long as one alert takes
BUSY_S = 5    # what is due waits for no more seconds in which the cluster writes other things


# --- faults: each begins before its alert, and returns what ends it ---

def killed_while_sending(w, pager):
    def status(page):
        pager.status = lambda page: 204
        w.kill(next(node for node in w.nodes if node.where.admin == page["peer"]))
        return 204
    pager.status = status
    return lambda: w.restart(*w.nodes)


def no_way_out(w, pager):
    """The provider wants to be reached from the leader's region."""
    leader = w.leader()
    pager.call("ProviderService/UpdateProvider", provider=dict(name="hook", regions=[leader.region]), updateMask="regions")
    w.mark("no way out", leader.name)
    leader.where.run("nft", "add table inet way; add chain inet way out { type filter hook output priority 0; }; "
                     "add rule inet way out tcp dport %d drop" % pager.server_port)
    return lambda: leader.where.run("nft", "delete table inet way")


def dark_between_steps(w, pager):
    leader = w.leader()

    def status(page):
        pager.status = lambda page: 204
        nemesis.dark(w, leader)
        return 204
    pager.status = status
    return lambda: nemesis.light(w, leader)


def provider_fails_and_lies(w, pager):
    answers = iter(w.rng.sample([503, 500, 500], 3))
    w.mark("provider", "is busy once, and denies two pages that it has")
    pager.status = lambda page: next(answers, 204)
    return lambda: None


FAULTS = (dark_between_steps, provider_fails_and_lies, no_way_out, killed_while_sending)


# --- the ledger against the policy and the receiver ---

def seconds(text):
    return datetime.datetime.fromisoformat(text).timestamp()


def ledger(events):
    return [dict(e["pager"], action=e["pager"]["action"].removeprefix("PAGER_ACTION_"), text=e["text"], at=seconds(e["at"]))
            for e in events if e.get("pager", {}).get("contactId") or e.get("pager", {}).get("service")]


def open_pages(lines):
    return ({r["pageKey"] for r in lines if r["action"] == "ATTEMPT"} -
            {r["pageKey"] for r in lines if r["action"] in ("SENT", "CANCELLED")})


def check_times(w, lines, events, alerts):
    busy = {int(seconds(e["at"])) for e in events}
    for r in lines:
        waited = sum(seconds(r["meantAt"]) < second < r["at"] for second in busy) if "meantAt" in r else 0
        w.expect(waited <= BUSY_S, "late by %d s in which there was a leader: %s" % (waited, r["text"]))
    for service in ("s%d" % i for i in range(alerts)):
        began, *steps = sorted((r for r in lines if r.get("service") == service and "pageKey" not in r),
                               key=lambda r: r.get("step", 0))
        meant = [round(seconds(r["meantAt"]) - began["at"], 3) for r in steps]
        w.expect(meant == [k * WAIT_S for k in range(STEPS)], "the steps of %s were meant for %s" % (service, meant))
    w.figure("the latest step was %.2f s late" % max(r["at"] - seconds(r["meantAt"]) for r in lines if r["action"] == "ESCALATED"))


def check_messages(w, lines, arrived):
    def attempts(action, words=""):
        return {(r["pageKey"], r["attempt"]): r for r in lines if r["action"] == action and words in r["text"]}
    intents, doubted = attempts("ATTEMPT"), attempts("FAILED", "may have it")
    denied = attempts("FAILED").keys() - doubted.keys()
    count, before = collections.Counter((p["key"], p["attempt"]) for p in arrived), {}
    for page in sorted(arrived, key=lambda p: p["attempt"]):
        this, what = (page["key"], page["attempt"]), (page["to"], page["kind"])
        node = next(node.name for node in w.nodes if node.where.admin == page["peer"])
        w.expect(intents.get(this, {}).get("node") == node and count[this] == 1, "%s has no intent of its own" % (this,))
        w.expect(this not in denied, "%s is on the record as not sent, and has arrived" % (this,))
        if what in before:
            w.expect(before[what] in doubted, "%s repeats an attempt that had its outcome" % (this,))
            w.expect("may be a repeat" in page["title"], "%s is a repeat, and does not say so" % (this,))
        before[what] = this
    missing = attempts("SENT").keys() - count.keys()
    w.expect(not missing, "on the record as sent, and not arrived: %s" % missing)
    w.figure("%d attempts, %d messages, %d of them repeats" % (len(intents), len(arrived), len(arrived) - len(before)))


def no_early_degraded_mode(w):
    """The dark region returns after about 4 s, which is also when its node would begin to repeat the cluster's pages.
    That belongs to the scenario no-quorum. Any value of this setting turns the early start off."""
    for node in w.nodes:
        with open(node.config, "a") as config:
            config.write("pager: {last_gasp_seconds: 30}\n")


@scenario("paging", rows=[46], nodes=3, topology="flat:20:3", seconds=len(FAULTS) * ROUND_S,
          prepare=no_early_degraded_mode)
def paging(w):
    """Alerts go through their steps while the leader loses the internet, is killed between "sent" and "recorded",
    its region goes dark, and the provider fails and lies."""
    pager = pages.Pager(w.cluster, RECEIVER)
    crews = [["on-call-%d-%d" % (i, k) for k in range(STEPS)] for i in range(-(-w.seconds // ROUND_S))]
    with concurrent.futures.ThreadPoolExecutor(12) as pool:
        list(pool.map(pager.person, sum(crews, [])))

    for i, crew in enumerate(crews):
        pager.service(i, *zip(crew, [WAIT_S] * (STEPS - 1) + [86400]))
        heal = FAULTS[i % len(FAULTS)](w, pager)
        pager.fire(i)
        w.wait_for("%s to be paged" % ", ".join(crew), lambda: all(map(pager.pages, crew)), pages.PATIENCE_S)
        heal()

    def settled():
        w.sleep(1)
        events = list(pager.all("LogService/ListEvents", "events"))
        return not open_pages(ledger(events)) and events
    w.wait_for("every page to be sent or cancelled", settled, pages.PATIENCE_S)
    events = settled()
    check_times(w, ledger(events), events, len(crews))
    check_messages(w, ledger(events), list(pager.arrived))
