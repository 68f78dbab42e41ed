# SPDX-License-Identifier: Apache-2.0
"""Runs the scripts of tests/system/teams_sdks, which use Microsoft's own npm packages."""
import fcntl
import json
import os
import subprocess

from .lib import npm_folder


def sdk_errors(script, **given):
    """Returns what the script has printed if it fails, or "". It gets no proxy settings, and reaches only loopback."""
    with open(__file__) as lock:  # tests share the folder
        fcntl.flock(lock, fcntl.LOCK_EX)
        done = subprocess.run(["node", "--import", "./loopback.mjs", script], cwd=npm_folder("teams_sdks"),
                              env=dict(PATH=os.environ["PATH"]), input=json.dumps(given), capture_output=True,
                              text=True, timeout=300)
    return done.stdout + done.stderr + "%s has failed" % script if done.returncode else ""
