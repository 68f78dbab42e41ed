#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A release's example programs, built with that release's headers and messages, run on this build's libwatchfire."""
import pathlib
import subprocess

import common
from harness.lib import Cluster, check, watchfire

old, sources = common.RELEASE.build, common.RELEASE.sources
library = pathlib.Path(watchfire.binary("watchfire")).resolve().parent / "src/client"

with Cluster(1) as c:
    home = pathlib.Path(c.home, "programs")
    (home / "watchfire").mkdir(parents=True)
    (home / "watchfire/calls.h").write_bytes(subprocess.check_output(
        ["awk", "-f", sources / "src/client/calls.awk", *sources.glob("proto/watchfire/v1/*.proto")]))
    c.start()
    env = dict(LD_LIBRARY_PATH=library, HOME=home, WATCHFIRE_ENDPOINTS=c.nodes[0].address, WATCHFIRE_CA=c.ca,
               WATCHFIRE_CERT=c.admin[0], WATCHFIRE_KEY=c.admin[1])
    for compiler, example, arguments, expected in [("cc", "incident.c", [], "Nothing is broken."),
                                                   ("c++", "follow.cc", ["3"], "\n3")]:
        subprocess.run([compiler, sources / "docs/examples" / example, "-o", home / "program", f"-I{home}",
                        f"-I{sources}/src/client", f"-I{old}/proto/gen", old / "proto/libwatchfire-messages.a",
                        f"-L{library}", "-lwatchfire", "-lprotobuf-c"], check=True)
        printed = subprocess.check_output([home / "program", *arguments], env=env, text=True, timeout=60)
        check(expected in printed, f"{example} printed: {printed}")
