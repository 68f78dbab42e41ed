#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Adds the generated logs to the fixtures that make_fixtures.py wrote, with the latest release's state machine."""
import common
import recording
import workloads
import workloads_schema3
import workloads_schema4
import workloads_schema5
import workloads_schema6
import workloads_schema7
import workloads_schema8
import workloads_schema9
from baseline import baseline
from harness.lib import check


def generated_logs():
    return {
        "any-commands": workloads.any_commands(1), "edge-cases": workloads.edge_cases(1),
        **{f"paging-{seed}": workloads.paging(seed) for seed in (1, 3)},
        **{f"features-{seed}": workloads_schema3.features(seed) for seed in (1, 3)},
        **{f"schema4-{seed}": workloads_schema4.schema4(seed) for seed in (1, 3)},
        **{f"schema5-{seed}": workloads_schema5.schema5(seed) for seed in range(1, 4)},
        "schema5-rare-cases": workloads_schema5.rare_cases(1),
        **{f"schema6-{seed}": workloads_schema6.schema6(seed) for seed in (1, 3)},
        "schema6-rare-cases": workloads_schema6.rare_cases(1),
        **{f"schema7-{seed}": workloads_schema7.schema7(seed) for seed in (1, 3)},
        **{f"schema8-{seed}": workloads_schema8.schema8(seed) for seed in (1, 3)},
        **{f"schema8-{topic}": workloads_schema8.paging_rules(topic, 1) for topic in workloads_schema8.SITUATIONS},
        **{f"schema9-{seed}": workloads_schema9.schema9(seed) for seed in (1, 3)},
        **{f"schema9-{topic}": workloads_schema9.paging_rules(topic, 1) for topic in workloads_schema9.SITUATIONS},
        **{f"migration-from-{old.schema}": workloads_schema5.migration(old) for old in common.RELEASES[:-1]}}


def new_commands(release):
    command = recording.message_types(release.sources)[0].DESCRIPTOR
    since = baseline.read_released_numbers()
    return {field.name for field in command.fields if since[command.full_name, field.number] == release.schema}


def accepted_commands(logs):
    command_type, result_type, _ = recording.message_types(common.RELEASE.sources)
    accepted = set()
    for entries in logs.values():
        with recording.Recorder() as machine:
            for entry in entries:
                machine.apply(entry["apply"])
                accepted |= {field.name for command, result in zip(entry["apply"].split()[3::2], machine.results)
                             if result_type.FromString(result).code == 0
                             for field, _ in command_type.FromString(bytes.fromhex(command)).ListFields()}
    return accepted


def main():
    path = common.RELEASE.fixtures / "logs.json.xz"
    logs = dict(cluster=recording.load(path)["cluster"], **generated_logs())
    missing = new_commands(common.RELEASE) - accepted_commands(logs)
    check(not missing, f"no log has a successful {', '.join(sorted(missing))}: add them to a workload")
    recording.save(path, logs)


if __name__ == "__main__":
    main()
