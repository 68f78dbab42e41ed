#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Usage: differential.py [SEED]...

The release and this build apply the same random commands at the release's schema version. Seeds are fresh by default.
"""
import random
import sys

import recording
import workloads

for seed in [int(word) for word in sys.argv[1:]] or random.sample(range(1 << 30), 6):
    for workload in workloads.paging, workloads.any_commands:
        if not recording.replay(f"{workload.__name__}, seed {seed}", workload(seed), with_release=True):
            sys.exit(f"Repeat with: tests/compat/differential.py {seed}")
