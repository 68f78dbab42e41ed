#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The demo of a release, unchanged from the git history, passes with this build's server and CLI."""
import os
import pathlib
import subprocess

import common
from deployment import enter_private_network
from harness.lib import check, procs, watchfire

enter_private_network()
home = pathlib.Path(procs.directory("wf-demo-"))
archive = subprocess.run(["git", "-C", common.ROOT, "archive", common.RELEASE.commit, "deploy"], stdout=subprocess.PIPE)
check(archive.returncode == 0, f"commit {common.RELEASE.commit} is not in this clone: run 'git fetch --unshallow'")
subprocess.run(["tar", "-x", "--no-same-owner", "-C", home], input=archive.stdout, check=True)

# The demo detaches its nodes. The PID namespace ends them even if this test is killed.
demo = subprocess.run(
    ["setpriv", "--pdeathsig", "KILL", "unshare", "--pid", "--kill-child", "--mount-proc", home / "deploy/demo.sh",
     "--check"], stdin=subprocess.DEVNULL, env=dict(
        os.environ, WF_BUILD=os.path.dirname(watchfire.binary("watchfired")), WF_DEMO_DIR=home / "demo", no_proxy="*"))
if demo.returncode:
    subprocess.run(["tail", "-n", "20", home / "demo/phones", *sorted(home.glob("demo/*.log"))])
check(demo.returncode == 0, f"the demo of {common.RELEASE.commit} exited with {demo.returncode}")
