#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Kills the first start of `watchfired serve` before each file is put in place or removed, and starts it again."""
import itertools
import shutil
import signal

from harness.lib import check, step
from harness.local_server import Server

KEY = r"AGE-SECRET-KEY-\w+"
server = Server()
for calls in "linkat", "?rename,?renameat,renameat2", "unlinkat":
    for n in itertools.count(1):
        shutil.rmtree(server.dir, ignore_errors=True)
        if server.launch(prefix=["strace", "-D", "-o", "/dev/null", "-e", "trace=" + calls,
                                 "-e", "inject=%s:signal=KILL:when=%d" % (calls, n)]):
            server.process.kill()
            break
        check(server.process.child.returncode == -signal.SIGKILL, server.log.read_text())
        config = server.dir / "watchfired.yaml"
        shown = config.read_text() if server.printed(KEY) else None
        check(server.start().printed(KEY) or config.read_text() == shown, "this cluster's backup key was never printed")
        check(server.cli("whoami", "-q") == "admin", "the admin cannot log in")
        server.process.kill()
    check(n > 1, "never killed at " + calls)
    step("%s: recovered from %d kills" % (calls, n - 1))
