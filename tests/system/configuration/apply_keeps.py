#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""`apply` destroys nothing that the files do not mention, and an empty value never selects everything."""
import json
import os
import time
from pathlib import Path

from harness.lib import Cli, Cluster, check, step, wait_for
from harness.pages import Pager

USAGE, REFUSED_LOSS = 2, 8


def wf(line: str) -> str:
    return cli.ok(*line.split())


def ask(line: str) -> dict:
    return json.loads(wf(line + " --json"))


def apply(text: str, flags: str = "", *shows: str, code: int = 0) -> None:
    file.write_text(text)
    got, out, err = cli("apply", str(file), "-y", *flags.split())
    said = " ".join((out + err).split())
    print(out + err)
    check(got == code and all(phrase in said for phrase in shows), f"exit code {got}, expected {code} and {shows}")


def in_hours(hours: int) -> str:
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + hours * 3600))


def windows() -> list:
    return [(m["name"], m["status"]["endsAt"]) for m in ask("maintenance list").get("maintenances", [])]


def settings() -> None:
    step("omitted settings stay, and an explicit value removes them")
    wf("settings set --public-url https://page.example.test --log-level warn")
    apply("settings: {no_provisional_logins: true}", "--prune", "1 to change")
    apply("settings: {}", "--prune", "Nothing to change")
    check(ask("settings")["settings"]["publicUrl"] == "https://page.example.test", "the URL is lost")
    apply('settings: {public_url: "", no_provisional_logins: false}')
    stored = ask("settings")["settings"]
    check(not stored.get("publicUrl") and not stored.get("noProvisionalLogins") and stored["logLevel"], str(stored))


def maintenance() -> None:
    step("booked maintenance stays, also through pruning and a rename")
    apply("services: [{name: db}]")
    wf("maintenance create once --service db --from 2d --until 3d")
    cli.ok(*"maintenance create weekly --service db --timezone UTC --hours".split(), "sun 02:00-03:00")
    wf("service maintenance db --until 2h")
    before = windows()
    apply("services: [{name: db}]\nmaintenances: []", "--prune", "Nothing to change", "once stays", "weekly stays")
    apply("services: [{name: pg, former_names: [db]}]\nmaintenances: []", "--prune", "renamed from db")
    apply("services: [{name: db}]\nmaintenances: []", "--prune", "renamed from pg")
    check(windows() == before, f"{before} has become {windows()}")
    apply("services: [{name: db, maintenance_ends_at: none}]")
    check([name for name, _ in windows()] == ["once", "weekly"], f"`none` has left {windows()}")

    step("an unchanged window in the files leaves a later booking alone")
    text = f"services: [{{name: db, maintenance_ends_at: '{in_hours(2)}'}}]"
    apply(text)
    wf("service maintenance db --from 5h --until 6h")
    apply(text, "", "Nothing to change")


def shadow_mode() -> None:
    step("a live service stays live, also through a rename")
    apply("services: [{name: new, shadow: true}]")
    check(ask("service show new")["service"]["shadow"], "a new service is live")
    wf("service live new -y")
    apply("services: [{name: new, shadow: true}]", "", "Nothing to change", "service new stays live")
    apply("services: [{name: newer, former_names: [new], shadow: true}]", "", "stays live")
    check(not ask("service show newer")["service"].get("shadow"), "the service is in shadow mode")


def in_use() -> None:
    step("pruning refuses to delete used keys, subscribers and credentials")
    files = ("services: [{name: db}, {name: newer}, {name: %s}]\n"
             "sites: [{name: %s, url: 'https://status.example.test', webhooks: true, groups: [Web]}]\n"
             "probes: [{name: %s, url: 'https://127.0.0.1:1/', paused: true}]\n")
    apply(files % ("a", "a", "a"))
    wf("key create a unused")
    apply(files % ("b", "b", "b"), "--prune", "3 to delete")
    pager.post("/v2/enqueue", dict(routing_key=wf("key create b prom -q").strip(), event_action="trigger",
                                   dedup_key="x", payload=dict(summary="x")))
    wf("alert resolve ALT-1")
    wait_for("the key's use", lambda: ask("key list")["keys"][0].get("lastUsedAt"), 60)
    wf("subscriber add https://127.0.0.1:1/")
    pager.call("ProbeService/SetProbeCredentials", name="b", username="u", password="hunter2")
    apply(files % ("b", "b", "b"), "--prune", "Nothing to change")
    before = wf("export")
    for names, loss in (("cbb", "(prom) of service b"), ("bcb", "1 subscriber of status page b"),
                        ("bbc", "credentials of probe b")):
        for flags in "--prune", "--prune --dry-run":
            apply(files % tuple(names), flags, loss, "--delete-in-use", code=REFUSED_LOSS)
    check(wf("export") == before, "a refused apply has changed something")
    apply(files % ("c", "c", "c"), "--prune --delete-in-use", "Done")


def empty_values() -> None:
    step("an empty value selects nothing")
    for text, field in (('silences: [{name: s, service: "", matchers: [a=b]}]', "service"),
                        ("silences: [{name: s, service: db, matchers: []}]", "matchers"),
                        ("routes: [{name: r, service: db, matchers: []}]", "matchers"),
                        ("stakeholders: [{name: s, services: []}]", "services"),
                        ("webhooks: [{name: w, services: []}]", "services"),
                        ("mailboxes: [{name: m, senders: []}]", "senders"),
                        ("trackers: [{name: t, teams: []}]", "teams")):
        apply(text, "", f"all.yaml:1: {field} is empty", code=USAGE)
    for command in ("apply", "", "--prune", "-y"), ("export", ""), ("export", "", "--format", "terraform"):
        code, out, _ = cli(*command)
        check(code != 0 and not out, f"{command} ended with {code}: {out}")


with Cluster(1) as c:
    key_file = Path(c.home, "pager.key")
    key_file.touch(0o600)
    key_file.write_text(os.urandom(32).hex())
    with open(c.nodes[0].config, "a") as config:
        config.write('pager: {key_file: "%s"}\n' % key_file)
    c.start()
    cli, pager, file = Cli(c), Pager(c), Path(c.home, "all.yaml")
    for test in maintenance, shadow_mode, in_use, empty_values, settings:
        test()
print("ok")
