#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A new resource gets the same defaults from the console, the CLI and files. Zeros and stored values stay."""
import json
import re
from pathlib import Path

from harness.lib import Cli, Cluster, check, step

CONSOLE = Path(__file__).resolve().parents[3] / "src/web"
# Beside the defaults of field_table.inc, a form may only propose a value that the other interfaces require, or that
# depends on who opens the form. A heartbeat's grace belongs to the proposed interval.
PROPOSALS = {"healthMetrics": {"source"}, "heartbeats": {"every", "grace"}, "holidays": {"teams"},
             "primaryPagers": {"type"}, "silences": {"endsAt"}, "editor": {"timeZone", "layers"},
             "policies": {"steps"}}
DEFAULTS = dict(policy=dict(repeats=2), schedule=dict(notices=True), probe=dict(redirects=5, downAfter="30s"))
URL = "http://127.0.0.1:1/"
FILE = """
policies: [{name: NAME, steps: [{users: [root]}]%s}]
schedules: [{name: NAME, time_zone: UTC, layers: [{users: [root], unit: week, first_handover: "2026-01-05T09:00"}]%s}]
probes: [{name: NAME, url: "URL", paused: true%s}]
""".replace("URL", URL)
OMITTED, ZEROS = FILE % ("", "", ""), FILE % (", repeats: 0", ", notices: false", ", redirects: 0, down_after: none")


def top_level_keys(text: str) -> set[str]:
    """Those of the object literal with which text begins."""
    depth, outer = 0, ""
    for letter in text:
        depth += (letter in "{[(") - (letter in "}])")
        if depth == 0:
            break
        outer += letter if depth == 1 else ""
    return set(re.findall(r"(\w+):", outer))


def values(kind: str, name: str) -> dict:
    stored = json.loads(cli.ok(kind, "show", name, "--json"))[kind]
    return {field: stored[field] for field in DEFAULTS[kind] if stored.get(field)}


def expect(name: str, defaults: bool) -> None:
    for kind, fields in DEFAULTS.items():
        check(values(kind, name) == (fields if defaults else {}), f"{kind} {name} has {values(kind, name)}")


def create(name: str, *flags: str) -> None:
    for command, more in zip((f"policy create {name} --step root",
                              f"schedule create {name} -z UTC -u root --every week --start 2026-01-05T09:00",
                              f"probe add {URL} --name {name}"), flags or [""] * 3):
        cli.ok(*command.split(), *more.split())


def apply(text: str, name: str) -> str:
    file.write_text(text.replace("NAME", name))
    return cli.ok("apply", str(file), "-y")


step("the console's forms have no defaults of their own")
forms = {path.stem: top_level_keys(path.read_text().split("initial: () => (")[1])
         for folder in ("resources", "screens") for path in (CONSOLE / folder).rglob("*.ts")
         if "initial: () => (" in path.read_text()}
check(forms == PROPOSALS, f"declare a default as .initial in src/proto/field_table.inc: the forms propose {forms}")

with Cluster(1) as c:
    c.start()
    cli, file = Cli(c), Path(c.home, "all.yaml")

    step("new resources get the defaults, and explicit zeros work")
    create("cli")
    expect("cli", True)
    create("cli-zero", "--repeats 0", "--no-notices", "--redirects 0 --down-after 0")
    expect("cli-zero", False)
    apply(OMITTED, "file")
    expect("file", True)
    apply(ZEROS, "zero")
    expect("zero", False)

    step("a file that omits the fields changes no stored value, and neither does an update")
    for name in "file", "zero":
        check("Nothing to change" in apply(OMITTED, name), f"{name} has changed")
    cli.ok("policy", "update", "zero", "--display", "Zero")
    expect("zero", False)
    apply(ZEROS, "file")
    expect("file", False)
    cli.ok("probe", "update", "cli-zero", "--redirects", "default", "--down-after", "default")
    check(values("probe", "cli-zero") == DEFAULTS["probe"], "`default` is not the default")

    step("only an HTTP probe that expects no redirect follows redirects")
    cli.ok("probe", "add", "tcp://127.0.0.1:1", "--name", "tcp")
    cli.ok("probe", "add", URL, "--name", "moved", "--status", "301")
    apply("probes: [{name: NAME, url: 'tcp://127.0.0.1:1'}]", "cli")
    for name in "tcp", "moved", "cli":
        check(values("probe", name) == dict(downAfter="30s"), f"{name} has {values('probe', name)}")

    step("an export has the zeros, so that it reproduces the resources")
    before = cli.ok("export")
    for kind in DEFAULTS:
        cli.ok(kind, "delete", "zero", "-y")
    apply(before, "")
    check(cli.ok("export") == before and "repeats: 0" in before, before)
    hcl = cli.ok("export", "--format", "terraform")
    for line in "repeats = 0", "notices = false", "redirects = 0", 'down_after = ""':
        check(line in re.sub(" +", " ", hcl), f"{line} is missing from {hcl}")
print("ok")
