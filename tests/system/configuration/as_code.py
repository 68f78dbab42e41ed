#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""watchfire apply and export, beginning with the example of docs/guides/configuration-as-code.md."""
import json
import os
import pathlib
import pty
import subprocess

from harness.lib import Cli, Cluster, check, step

USAGE, NOT_FOUND, CONFLICT = 2, 4, 6
EXAMPLE = (pathlib.Path(__file__).resolve().parents[3] / "docs/guides/configuration-as-code.md").read_text().split("```yaml\n")[1].split("```")[0]


def apply(text, *flags, code=0, shows=""):
    (files / "all.yaml").write_text(text)
    ended, out, err = cli("apply", str(files), *flags)
    print((out + err)[-600:])
    check(ended == code and shows in out + err, "it ended with %d, or does not show: %s" % (ended, shows))


def asked(answer, meanwhile=lambda: None):
    keys, terminal = pty.openpty()
    with subprocess.Popen([*cli.argv, "apply", files], env=cli.env, stdin=terminal, stdout=subprocess.DEVNULL,
                          stderr=subprocess.PIPE) as p:
        question = b""
        while b"[y/N]" not in question and (part := p.stderr.read1()):
            question += part
        meanwhile()
        os.write(keys, answer)
        print((question + p.stderr.read()).decode())
    check(b"changes are valid" in question and b"[y/N]" in question, "it does not ask")
    return p.returncode


def on_call(cli):
    return [o["users"] for o in json.loads(cli.ok("oncall", "--json"))["onCall"]]


with Cluster() as c, Cluster(1) as other:
    c.start()
    cli, files = Cli(c), pathlib.Path(c.home, "files")
    (files / ".github").mkdir(parents=True)
    (files / ".github/ci.yml").write_text("on: push")
    empty = cli.ok("export")

    step("a dry run, faults and a no change nothing")
    apply(EXAMPLE + "  - nme: x\n", code=USAGE, shows="all.yaml:%d: there is no field" % (EXAMPLE.count("\n") + 1))
    apply(EXAMPLE.replace("of: [runtime]", "of: [runtim]"), "-y", code=NOT_FOUND, shows="all.yaml:15: policy runtime")
    apply(EXAMPLE.replace("Europe/Prague\n", "Prag\n", 1), "--dry-run", code=1, shows="all.yaml:8: schedule primary")
    apply(EXAMPLE, "--dry-run", shows="+ team runtime")
    apply(EXAMPLE, code=USAGE, shows="repeat it with -y")
    check(asked(b"n\n") == USAGE and cli.ok("export") == empty, "something has changed")
    check(asked(b"y\n") == 0, "a yes is not taken")
    apply(EXAMPLE, shows="Nothing to change")

    step("a change since the diff refuses it")
    (files / "all.yaml").write_text(EXAMPLE.replace("25h", "26h"))
    check(asked(b"y\n", lambda: cli.ok("team", "update", "runtime", "--display", "R")) == CONFLICT, "it was taken")
    before = on_call(cli)
    apply(EXAMPLE.replace("[ada, sam]", "[sam, ada]"), "-y", shows="-     display_name: R")
    check(on_call(cli) == before, "somebody else is on call")

    step("deleting is asked for")
    apply("heartbeats: []", "-y", shows="has 1 more")
    apply("teams: []", "-y", "--prune", code=1, shows="STILL_USED")
    apply("heartbeats: []", "-y", "--prune", shows="0 to create, 0 to change, 1 to delete")

    step("a file brings evidence and stage together, and leaves them alone if it has none")
    life = pathlib.Path(__file__).resolve().parents[3].joinpath("docs/guides/service-lifecycle.md").read_text().split("```yaml\n")[1].split("```")[0]
    apply(life.split("    checks")[0], "-y", shows="+ checklist sunset")
    apply(life.split("    checks")[0].replace("deactivated", "sunset"), "-y", code=1, shows="no evidence for data")
    check("OPEN  data" in cli.ok("service", "checklist", "old-router"), "the point is not open")
    apply(life.replace("deactivated", "sunset"), "-y", shows="+     stage: sunset")
    apply("services: [{name: old-router, board_group: kernel}]", shows="Nothing to change")
    check(cli.ok("service", "board").splitlines()[-1].split()[:3] == ["sunset", "old-router", "kernel"], "the board lacks it")

    step("what is larger than an entry of the log is done whole, or not at all")
    large = "services:\n" + "".join("- {name: s%d, runbook_url: 'https://x/%s'}\n" % (i, "x" * 1500) for i in range(200))
    before = cli.ok("export")
    apply(large + "- {name: z, team: none}", "-y", "-q", code=NOT_FOUND, shows="all.yaml:202:")
    check(cli.ok("export") == before, "a part was done")
    apply(large, "-y", "-q")

    step("layers and default rules need no file")
    turns = "--every", "day", "--since", "2026-01-05T09:00"
    cli.ok("schedule", "add-layer", "primary", "--name", "nights", "-u", "sam,sam,ada", *turns, "--joins",
           "--hours", "mon-fri 22:00-06:00", "--hours", "sat")
    cli.ok("schedule", "add-layer", "primary", "-u", "ada", *turns, "--below", "1")
    cli.ok("schedule", "update", "primary", "--layer", "nights", "--turn", "2")
    print(cli.ok("schedule", "show", "primary"))
    check('no layer "4"' in cli("schedule", "remove-layer", "primary", "4")[2], "a layer too many")
    cli.ok("schedule", "remove-layer", "primary", "1")
    layers = lambda: [(l["users"], l.get("length"), l.get("joins"), len(l.get("hours", ())))
                      for l in json.loads(cli.ok("schedule", "show", "primary", "--json"))["schedule"]["layers"]]
    check(layers() == [(["sam", "ada"], None, None, 0), (["sam", "sam", "ada"], 2, True, 2)], str(layers()))
    cli.ok("schedule", "update", "primary", "--layer", "2", "--no-joins", "--hours", "always", "--now")  # an export has no kept shifts
    check(layers()[1][1:] == (2, None, 0), str(layers()))
    print(cli.ok("user", "profile", "ada", "--rule", "sms high", "--rule", "voice high 90s"))
    check("channel: voice urgency: high after: 90s" in " ".join(cli.ok("export").split()), "the rule is in no file")

    step("an export comes back from another cluster byte for byte")
    other.start()
    folder = os.path.join(c.home, "export")
    print(cli.ok("export", folder))
    check(cli("export", folder)[0] != 0, "files were replaced without --force")
    again = "apply", folder, "-y", "--prune", "--request-id", "deploy-1"
    Cli(other).ok(*again)
    Cli(other).ok("service", "create", "later")
    check("which was applied" in Cli(other)(*again)[2], "the same id has pruned twice")
    Cli(other).ok("service", "delete", "later", "-y")
    text = cli.ok("export")
    check("moved: 1" in text and "s199" in text and Cli(other).ok("export") == text, "the exports differ")
    check(on_call(Cli(other)) == on_call(cli), "somebody else is on call there")
