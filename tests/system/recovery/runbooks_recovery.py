#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Runs every command of docs/runbooks/lost-quorum.md and restore.md, and prints how long the recovery pauses paging."""
import concurrent.futures
import json
import re
import time

from harness.lib import check, step, wait_for
from harness.regions import status, wait_for_voters
from harness.restoring import problems
from harness.runbook import Company, Machine, Runbook, wait_for_degraded_mode

MAIN_PATH = "If a majority is permanently lost"
company = Company()
fra = company.fra
# Another person, because a rate limit delays the second page to a phone.
fra.cli("user", "set", "bob", "responder")
bob = fra.cli("contact", "add", "ntfy", "bobs-topic", "--user", "bob", "-q")
fra.cli("contact", "verify", bob, company.shows(r"(?s)code is .*code is (\d{6})")[1])
fra.cli("policy", "create", "bob", "--step", "bob 1h")
fra.cli("service", "create", "mail", "--policy", "bob")
shop_key, mail_key = (fra.cli("key", "create", service, "monitor", "-q") for service in ("shop", "mail"))


def accepts(key, summary):
    event = dict(routing_key=key, event_action="trigger", dedup_key=summary,
                 payload=dict(summary=summary, severity="critical", source="test"))
    try:
        return fra.http("/v2/enqueue", json.dumps(event)).status == 202
    except OSError:
        return False


def measure_pause():
    """A monitor sends an alert when the server begins to pause, and retries."""
    wait_for("the pause", lambda: fra.printed("pausing for"), 90, 0.02)
    began = time.monotonic()
    wait_for("the server to accept an alert", lambda: accepts(mail_key, "During the pause"), 60, 0.05)
    accepted = time.monotonic()
    company.shows("During the pause")
    return "accepted after %.1f s, and paged after %.1f s" % (accepted - began, time.monotonic() - began)


def lose_two_regions(page):
    for server in company.iad, company.syd:
        server.process.kill()
    wait_for_degraded_mode(fra)
    check(accepts(shop_key, "Checkout is down"), "the survivor refuses an alert")
    company.shows("Checkout is down")
    show, alerts, ack = page.section("If the voters can come back")
    check("NO QUORUM" in page.run(fra, show), "the status does not show the symptom")
    page.values["ALT-48211937465"] = re.search(r"(ALT-\d{11}).*Checkout", page.run(fra, alerts))[1]
    page.run(fra, ack)


def recover(page):
    recover_command, *invites, join = page.section(MAIN_PATH)
    new = {"iad-2": Machine(), "syd-2": Machine()}
    page.values.update({name + ".example.org:7411": machine.address for name, machine in new.items()})
    pid = fra.process.pid
    with concurrent.futures.ThreadPoolExecutor() as pool:
        pause = pool.submit(measure_pause)
        said = page.run(fra, recover_command)
        print(said)
        print("An alert from the start of the pause was " + pause.result())
    for text in ("iad-1 at %s: not running" % company.iad.address, "has no newer log", "1 alert, 0 posts",
                 "It is running", "watchfire cluster invite syd-2@syd=" + company.syd.address):
        check(text in said, "the recovery does not say: " + text)
    check(said.count("[y/N]") == 1 and fra.process.alive() and fra.process.pid == pid,
          "it must ask once, and keep the process")
    for invite, machine in zip(invites, new.values(), strict=True):
        page.values["TOKEN"] = re.search(r"--join (\S+)", page.run(fra, invite))[1]
        page.run(machine, join)
    wait_for_voters(fra, "fra-1", *new)
    check(1 + 2 * len(invites) <= 5, "more than five commands lead to three voters")
    return list(new.values())


def alert_of(machine, code):
    findings = json.loads(machine.shell("watchfire doctor --json", "", range(10)))["findings"]
    return next((f.get("alertId") for f in findings if f["code"] == code), None)


def finish_recovery(page):
    check("without iad-1, syd-1" in problems(fra, "RECOVERY_UNCHECKED"), "the doctor does not list the recovery")
    page.values["ALT-42"] = wait_for("the reminder's alert", lambda: alert_of(fra, "RECOVERY_UNCHECKED"), 300, 3)
    for command in page.section("Finish the recovery"):
        late_or_unwell = (0, 8) if "page prove" in command or "doctor" in command else (0,)
        page.run(fra, command, codes=late_or_unwell)
    page.run(fra, "watchfire cluster status")
    check("ACKNOWLEDGED" in fra.cli("alert", "show", page.values["ALT-48211937465"], "--json"),
          "the acknowledgement is lost")


def restore(page):
    ams = Machine()
    ams.env["AWS_ENDPOINT_URL"] = company.bucket.url
    page.values.update({"ams-1.example.org:7411": ams.address, "CONTACT": company.contact})
    export, restore_command, start = page.section("Restore")
    page.run(ams, export)
    ams.env["WATCHFIRED_BACKUP_KEY"] = company.backup_key  # the prompt discards what was typed before it
    page.run(ams, restore_command)
    page.run(ams, start)
    for command in page.section("Verify"):
        page.run(ams, command)
    check("During the pause" in page.run(ams, "alert list"), "the backups end before the recovery")
    page.run(ams, "doctor", codes=(0, 8))
    page.values["ALERT"] = wait_for("the question", lambda: alert_of(ams, "SUPPRESSIONS_RESTORED"), 300, 3)
    page.values["NAME"] = "quiet"
    for command in "accept-problem", "maintenance end", "silence delete":
        page.run(ams, command)
    ams.stop()
    page.run(ams, "watchfired serve")
    ams.stop()
    page.finish()


def main():
    page = Runbook("runbooks/lost-quorum.md")
    page.values["CONTACT"] = company.contact
    first_screen = page.page.read_text().partition("## Finish the recovery")[0]
    check(MAIN_PATH in first_screen and first_screen.count("\n") <= 30, "the main path does not fit one screen")

    step("two regions are lost")
    lose_two_regions(page)
    step("the main path")
    others = recover(page)

    for kind in "maintenance", "silence":
        fra.cli(kind, "create", "quiet", "--service", "mail", "--until", "3h")

    step("backups reach the bucket without the ten minutes' watch")
    now = status(fra)
    wait_for("an upload", lambda: company.bucket.reaches(now["incarnation"], now["appliedIndex"]), 120)
    finish_recovery(page)

    step("a lost server returns, and exits")
    company.syd.launch()
    wait_for("its exit", lambda: not company.syd.process.alive(), 90)
    check(company.syd.process.child.returncode == 79, company.syd.process.tail())

    step("every other server is lost")
    for server in fra, *others:
        server.process.kill()
    restore(Runbook("runbooks/restore.md"))

    step("the server that exited is recovered after all")
    for command in page.section("Recover a server that exited with 79"):
        page.run(company.syd, command)
    company.syd.cli("service", "create", "again")
    page.finish()


main()
