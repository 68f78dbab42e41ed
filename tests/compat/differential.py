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

for seed in [int(word) for word in sys.argv[1:]] or random.sample(range(1 << 30), 6):
    for workload in WORKLOADS:
        if not recording.replay(f"{workload.__name__}, seed {seed}", workload(seed), common.RELEASE):
            sys.exit(f"Repeat with: WF_RELEASE={common.RELEASE.commit} tests/compat/differential.py {seed}")
