#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Counts a server's instructions for each new alert in Prometheus's batches: see README.md."""
import argparse
import os
import pathlib
import re
import subprocess
import sys

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), ".."))
from harness import procs  # noqa: E402
from prometheus import BATCH, batch, send, start_node  # noqa: E402

BATCHES = 12
# Reading the request, and applying and logging it. Backups and self-checks follow the clock, and would vary.
COUNTED = "wf_take_in", "wf_state_apply", "wf_log_db_append"


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--profile", type=pathlib.Path, help="keep the profile here, for callgrind_annotate")
    options = parser.parse_args()
    folder = procs.directory("watchfire-instructions.")
    node, address, keys = start_node(folder, [
        "valgrind", "--tool=callgrind", "--instr-atstart=no", f"--callgrind-out-file={folder}/profile",
        *(f"--toggle-collect={function}" for function in COUNTED)])

    def control(option):
        subprocess.run(["callgrind_control", option, str(node.pid)], check=True, capture_output=True)

    def send_round(name):
        for service, key in enumerate(keys):
            send(address, key, [batch(service, f"{name}-{number}") for number in range(BATCHES)])

    send_round("warm")
    control("--instr=on")
    send_round("counted")
    control("--dump")
    profile = pathlib.Path(folder, "profile.1").read_text()
    if options.profile:
        options.profile.write_text(profile)
    total = int(re.search(r"(?m)^totals: (\d+)", profile)[1])
    print(f"instructions_per_alert={total // (len(keys) * BATCHES * BATCH)}")


if __name__ == "__main__":
    main()
