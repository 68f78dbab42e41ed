#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Usage: differential.py [SEED]...

The release and this build apply the same random commands at the release's schema version. Seeds are fresh by default.
"""
import random
import sys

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

WORKLOADS = [workloads.paging, workloads.any_commands]
if common.RELEASE.schema >= 3:
    WORKLOADS.append(workloads_schema3.features)
if common.RELEASE.schema >= 4:
    WORKLOADS.append(workloads_schema4.schema4)
if common.RELEASE.schema >= 5:
    WORKLOADS.append(workloads_schema5.schema5)
if common.RELEASE.schema >= 6:
    WORKLOADS.append(workloads_schema6.schema6)
if common.RELEASE.schema >= 7:
    WORKLOADS.append(workloads_schema7.schema7)
if common.RELEASE.schema >= 8:
    WORKLOADS.append(workloads_schema8.schema8)
if common.RELEASE.schema >= 9:
    WORKLOADS.append(workloads_schema9.schema9)


def agrees(workload, seed):
    """Releases abort at a command that is refused twice. This build must agree up to there, and then go on."""
    name = f"{workload.__name__}, seed {seed}"
    try:
        entries = workload(seed)
    except recording.ReleaseAborted as abort:
        print(f"{name}: {abort}", flush=True)
        recording.check_survival(abort.entries, abort.request)
        entries = abort.entries
    return recording.replay(name, entries, common.RELEASE)


for seed in [int(word) for word in sys.argv[1:]] or random.sample(range(1 << 30), 6):
    for workload in WORKLOADS:
        if not agrees(workload, seed):
            sys.exit(f"Repeat with: WF_RELEASE={common.RELEASE.commit} tests/compat/differential.py {seed}")
