# SPDX-License-Identifier: Apache-2.0
"""Answers Ansible's systemctl calls, and runs each unit's ExecStart as a child of the test."""
import os
import pathlib
import re
import shlex

from harness.lib import procs

# Hands start and restart to the test, and waits until it has removed the request.
SCRIPT = """#!/bin/sh
cd "$(dirname "$0")" || exit 1
case $1 in
show) echo LoadState=loaded; if [ -e "$2.active" ]; then echo ActiveState=active; else echo ActiveState=inactive; fi ;;
is-enabled) [ -e "$2.enabled" ] && echo enabled ;;
enable) : >"$2.enabled" ;;
start | restart) : >"$2.request"; while [ -e "$2.request" ]; do sleep 0.1; done ;;
daemon-reload) ;;
*) exit 1 ;;
esac
"""


class Systemd:
    def __init__(self, folder):
        """The folder holds the units, and must come first in PATH."""
        self.folder, self.processes, self.started = folder, {}, []
        folder.mkdir()
        (folder / "systemctl").write_text(SCRIPT)
        (folder / "systemctl").chmod(0o755)

    def stop(self, name):
        if name in self.processes:
            self.processes.pop(name).stop(30)
            (self.folder / (name + ".active")).unlink()

    def restart(self, name):
        self.stop(name)
        files = [self.folder / (name + ".service"), *sorted((self.folder / (name + ".service.d")).glob("*.conf"))]
        unit = "\n".join(path.read_text() for path in files)
        keys = dict(re.findall(r"^(\w+)=(.*)", unit, re.M))
        settings = shlex.split(keys["Environment"] + "\n" + pathlib.Path(keys["EnvironmentFile"]).read_text(),
                               comments=True)
        env = {**os.environ, **dict(setting.split("=", 1) for setting in settings)}
        self.processes[name] = procs.Process(shlex.split(keys["ExecStart"]), str(self.folder / (name + ".log")), env)
        (self.folder / (name + ".active")).touch()
        self.started.append(name)

    def serve(self):
        for request in self.folder.glob("*.request"):
            self.restart(request.stem)
            request.unlink()
