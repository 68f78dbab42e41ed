#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""apply in CI: offline validation, the JSON Schema, a viewer's plan, drift, manual changes and the example workflow."""
import json
import os
import pathlib
import re
import shutil
import subprocess

import jsonschema
import yaml

from harness.lib import Cli, Cluster, check, step

REFUSED, USAGE, NOT_FOUND, DENIED, UNPAGEABLE, DRIFT = 1, 2, 4, 5, 8, 10
DOCS = pathlib.Path(__file__).resolve().parents[3] / "docs"
EXAMPLE = re.findall(r"```yaml\n(.*?)```", (DOCS / "guides/configuration-as-code.md").read_text(), re.S)[0]
# Replacements in the example that every kind of validation must find.
MISTAKES = (("Asia/Tokyo", "Asia/Tokio"), ('"index.*"', '"index(.*"'), ("name: backup", "name: Back Up"),
            ("every: 25h", "cron: '61 * * * *'"), ("2026-01-05T09:00", "next monday"), ('"17:00"', '"27:00"'))
UNKNOWN_NAMES = (("policy: runtime", "policy: runtme"), ("[primary]", "[primry]"), ("manager: ada", "manager: eve"))


def run(script: str, token: str = "", code: int = 0, shows: str = "") -> str:
    """Runs a CI step, which has no cluster unless it has a token. Returns its standard output."""
    env = dict(cli.env, PATH=os.path.dirname(cli.argv[0]) + ":" + os.environ["PATH"], GITHUB_STEP_SUMMARY="summary")
    if token:
        env.update(WATCHFIRE_TOKEN=token, WATCHFIRE_ENDPOINTS=c.nodes[0].address, WATCHFIRE_CA="pager/ca.pem")
    done = subprocess.run(["bash", "-eo", "pipefail", "-c", script], cwd=c.home, env=env, text=True,
                          capture_output=True, stdin=subprocess.DEVNULL, timeout=120)
    said = done.stdout + done.stderr
    check(done.returncode == code and shows in said, f"{script}: wanted {code} {shows!r}: {done.returncode} {said}")
    return done.stdout


def plan(flags: str, token: str, code: int = 0) -> dict:
    return json.loads(run(f"watchfire apply pager --json {flags}", token, code))


def edit(old: str, new: str) -> str:
    """Writes the example with one replacement, and returns its position."""
    file.write_text(EXAMPLE.replace(old, new))
    return "all.yaml:%d: " % (EXAMPLE[:EXAMPLE.index(old)].count("\n") + 1)


def offline() -> None:
    step("offline validation")
    for old, new in MISTAKES + UNKNOWN_NAMES:
        run("watchfire validate pager --strict", code=USAGE, shows=edit(old, new))
    result = json.loads(run("watchfire validate pager --json"))
    check(result["valid"] and 'no user "eve"' in result["warnings"][0], str(result))
    for section, key, advice in (("services", "runbook", 'write "runbook_url"'),
                                 ("services", "ackTimeout", 'write "ack_timeout"'),
                                 ("schedules", "chat", 'write "chat_channel"'),
                                 ("providers", "incident-chat", 'write "incident_channels"'),
                                 ("providers", "secret", "watchfire provider secret"), ("teams", "x", ", only name")):
        file.write_text(f"{section}: [{{name: a, {key}: b}}]")
        run("watchfire validate pager", code=USAGE, shows=advice)


def workflow() -> None:
    step("the example workflow")
    jobs = yaml.safe_load((DOCS / "examples/github-workflow.yml").read_text())["jobs"]
    steps = {s["name"]: s["run"] for job in jobs.values() for s in job["steps"] if "run" in s}
    file.write_text(EXAMPLE)
    run(steps["Validate"], shows="no errors")
    run(steps["Plan"], viewer, shows="You are a viewer")
    check("+ service router" in pathlib.Path(c.home, "summary").read_text(), "the summary has no plan")
    run(steps["Check paging"], viewer, UNPAGEABLE, "will reach nobody")
    run(steps["Apply"], viewer, DENIED)
    run(steps["Detect drift"], viewer, DRIFT)
    run(steps["Apply"], admin, shows="Done")
    run(steps["Detect drift"], viewer)
    cli.ok("service", "update", "shop", "--display", "Shop")
    run(steps["Detect drift"], viewer, DRIFT, "display_name: Shop")
    run("watchfire apply pager -y --exit-code", admin, USAGE, "add --dry-run")
    run(steps["Apply"], admin, shows="1 to change")

    step("a viewer's dry run refuses these mistakes as the cluster does")
    for old, new in MISTAKES + UNKNOWN_NAMES:
        code = REFUSED if (old, new) in MISTAKES else NOT_FOUND
        run(steps["Plan"], viewer, code, edit(old, new))
        run(steps["Detect drift"], admin, code)
    for text, code in (("policies: []", REFUSED), ("routes: [{name: r, service: nope, to_service: shop}]", NOT_FOUND),
                       ("heartbeats: [{name: h, service: shop, every: 1h}]", DRIFT)):
        file.write_text(text)
        for token in viewer, admin:
            run(steps["Detect drift"], token, code)


def schema() -> None:
    step("the schema and offline validation accept the example and an export")
    document = json.loads(run("watchfire schema"))
    jsonschema.Draft7Validator.check_schema(document)
    validator = jsonschema.Draft7Validator(document)
    for text in EXAMPLE, cli.ok("export"), "services: [{name: a, support_hours: mon-fri 09:00-17:00, time_zone: UTC}]":
        validator.validate(yaml.safe_load(text))
        file.write_text(text)
        run("watchfire validate pager --strict")
    for text in ("tems: []", "teams: [{}]", "teams: [{name: a, revision: 1}]", "users: [{name: a, role: boss}]",
                 "policies: [{name: a, steps: [{users: ada}]}]"):
        check(not validator.is_valid(yaml.safe_load(text)), "the schema accepts " + text)


def json_plan() -> None:
    step("the JSON plan")
    file.write_text(EXAMPLE.replace("name: backup", "name: dump").replace("wait: 5m", "wait: 7m"))
    seen, checked = [plan("--prune --dry-run --exit-code", token, DRIFT) for token in (viewer, admin)]
    check(seen["changes"] == checked["changes"] and "shiftReport" in checked, str(checked))
    check((seen["validatedBy"], checked["validatedBy"]) == ("client", "cluster"), str(seen))
    check(seen["summary"] == dict(create=1, update=1, delete=1, notInFiles=0), str(seen))
    changes = {(x["action"], x["kind"], x["name"]): x for x in seen["changes"]}
    policy = changes["update", "policy", "runtime"]
    check(policy["fields"] == ["steps"] and policy["file"] == "pager/all.yaml", str(policy))
    check([policy[when]["steps"][0]["wait"] for when in ("before", "after")] == ["300s", "420s"], str(policy))
    check(changes["delete", "heartbeat", "backup"]["after"] is None, str(changes))
    check(changes["create", "heartbeat", "dump"]["before"] is None, str(changes))
    file.write_text("services: [{name: new}]")
    scoped = cli.ok("token", "create", "s", "--role", "viewer", "--scope", "ServiceService,ConfigService", "-q")
    check(plan("--dry-run", scoped.strip())["validatedBy"] == "client", "a scoped viewer gets no plan")
    file.write_text("settings: {heartbeat_url: 'https://127.0.0.1:1/hush'}")
    text = str(plan("--dry-run", viewer))
    check("hush" not in text and "(hidden)" in text, text)


def manual_changes() -> None:
    step("manual changes")
    file.write_text(EXAMPLE)
    run("""watchfire provider disable push; watchfire heartbeat pause backup
           watchfire service maintenance shop --until 2h; watchfire silence create deploy --service shop --until 1h
           watchfire schedule replace primary --from 1h --until 9h -u sam --every day --start 2026-01-05T09:00
        """, admin)
    warnings = plan("--prune --dry-run", viewer)["warnings"]
    check([w["code"] for w in warnings] == ["MANUAL_CHANGE"] * 4, str(warnings))
    run("watchfire apply pager --dry-run -q", viewer, shows="Warning: this resumes heartbeat backup")
    kept = plan("--prune --dry-run --keep-manual --exit-code", viewer)
    check(len(kept["kept"]) == 5 and kept["changes"] == kept["warnings"] == [], str(kept))

    step("they survive other changes to the same resources, and a rename")
    text = EXAMPLE.replace("- name: shop", "- name: store\n    former_names: [shop]").replace("25h", "26h")
    text = text.replace("to_service: shop", "to_service: store").replace("unit: week", "unit: day")
    file.write_text(text)
    plan("--prune --keep-manual --dry-run", viewer)
    check("shop" in [x.get("renamedFrom") for x in plan("--prune --keep-manual -y", admin)["changes"]], "no rename")
    check(len(plan("--prune --keep-manual --dry-run --exit-code", viewer)["kept"]) == 5, "a manual change was lost")

    step("an explicit value wins, and so do the files without the flag")
    file.write_text(text.replace("26h", "26h, paused: false"))
    check([x["fields"] for x in plan("--keep-manual -y", admin)["changes"]] == [["paused"]], "still paused")
    run("watchfire apply pager --prune -y", admin, shows="this re-enables provider push")
    [kept] = plan("--prune --keep-manual --dry-run --exit-code", viewer)["kept"]
    check("the maintenance of service store stays" in kept, kept)


with Cluster(1) as c:
    c.start()
    EXAMPLE = EXAMPLE.replace("https://ntfy.sh", "https://127.0.0.1:1")
    cli, file = Cli(c), pathlib.Path(c.home, "pager/all.yaml")
    file.parent.mkdir()
    shutil.copy(c.ca, file.parent / "ca.pem")
    viewer, admin = [cli.ok("token", "create", role, "--role", role, "-q").strip() for role in ("viewer", "admin")]
    for part in offline, workflow, schema, json_plan, manual_changes:
        part()
print("ok")
