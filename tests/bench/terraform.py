#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Applies, plans and destroys many resources with the Terraform provider: see README.md."""
import argparse
import json
import re
import sys
import time
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from harness.lib import Cluster  # noqa: E402
from harness.terraform_cli import PACKAGES, Workspace  # noqa: E402

APPLY_TARGET_S, PLAN_TARGET_S, TEAM_RESOURCES = 30, 10, 10


def team(name: str) -> list[tuple[str, str, dict]]:
    """The type, label and arguments of one team's resources."""
    def ref(kind: str, suffix: str = "") -> str:
        return "${watchfire_%s.%s%s.name}" % (kind, name, suffix)

    users = [ref("user", "a"), ref("user", "b")]
    layer = dict(users=users, unit="week", first_handover="2026-01-05T09:00")
    resources = [("team", name, dict(members=users)),
                 ("schedule", name, dict(time_zone="Europe/Prague", layers=[layer])),
                 ("policy", name, dict(steps=[dict(schedules=[ref("schedule")]), dict(teams=[ref("team")])])),
                 ("heartbeat", name, dict(service=ref("service", "a"), every="25h"))]
    for suffix in "ab":
        resources += [("user", name + suffix, dict(time_zone="Europe/Prague")),
                      ("service", name + suffix, dict(policy=ref("policy"), owner_team=ref("team"))),
                      ("integration_key", name + suffix, dict(service=ref("service", suffix)))]
    return resources


def configuration(teams: int, builtin: bool) -> dict:
    """With builtin, the same arguments and references go into terraform_data, which needs no provider."""
    blocks = {}
    for kind, label, arguments in (resource for i in range(teams) for resource in team(f"t{i}")):
        blocks.setdefault("watchfire_" + kind, {})[label] = dict(arguments, name=label)
    if builtin:
        renamed = json.loads(re.sub(r"\{(watchfire_\w+)\.(\w+)\.name", r"{terraform_data.\1_\2.input.name",
                                    json.dumps(blocks)))
        blocks = dict(terraform_data={f"{kind}_{label}": dict(input=arguments)
                                      for kind in renamed for label, arguments in renamed[kind].items()})
    return dict(resource=blocks)


def measure(title: str, tf: Workspace, config: dict) -> dict[str, float]:
    tf.write(config)
    seconds = {}
    for command, flag in ("apply", "-auto-approve"), ("plan", "-detailed-exitcode"), ("destroy", "-auto-approve"):
        began = time.monotonic()
        tf.run(command, flag)
        seconds[command] = time.monotonic() - began
    print(f"{title:<15}", ", ".join(f"{command} {s:.1f} s" for command, s in seconds.items()), flush=True)
    return seconds


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--resources", type=int, default=1000)
    parser.add_argument("--tool", choices=PACKAGES, default="tofu")
    args = parser.parse_args()
    teams, cluster = max(1, args.resources // TEAM_RESOURCES), Cluster()
    cluster.start()
    ours = measure("watchfire", Workspace(args.tool, cluster).init(), configuration(teams, False))
    measure("terraform_data", Workspace(args.tool, None), configuration(teams, True))
    print(f"resources={teams * TEAM_RESOURCES} apply_s={ours['apply']:.1f} plan_s={ours['plan']:.1f}")
    sys.exit(ours["apply"] > APPLY_TARGET_S or ours["plan"] > PLAN_TARGET_S)


main()
