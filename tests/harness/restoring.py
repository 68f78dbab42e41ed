# SPDX-License-Identifier: Apache-2.0
"""Restores backups with `watchfired restore`, and reads the doctor's findings."""
import json
import subprocess

from harness.lib import check, wait_for
from harness.local_server import BUILD

FAST = "--set", "checks.interval_seconds=2"
SECRET_KEY = r"AGE-SECRET-KEY-\w+"


def run(machine, program, *args, stdin="", **env):
    return subprocess.run([BUILD / program, *args], input=stdin, text=True, capture_output=True, timeout=120,
                          env={**machine.env, "TMPDIR": str(machine.home), **env})


def restore(machine, source, key, *flags, **env):
    """Returns the output of a restore that must succeed."""
    done = run(machine, "watchfired", "restore", "--from", source, *flags, stdin=key, **env)
    check(done.returncode == 0, done.stdout + done.stderr)
    return done.stdout


def is_restorable(machine, source, key):
    return run(machine, "watchfired", "restore", "--check", "--from", source, stdin=key).returncode == 0


def problems(server, code):
    """Returns the problems and fixes of the findings with that code, as one text."""
    findings = json.loads(run(server, "watchfire", "doctor", "--json").stdout).get("findings", [])
    return "\n".join("%(problem)s: %(fix)s" % finding for finding in findings if finding["code"] == code)


def raised(server, code, text):
    wait_for("%s with '%s'" % (code, text), lambda: text in problems(server, code), 90, 0.5)


def cleared(server, code):
    wait_for("the end of " + code, lambda: not problems(server, code), 90, 0.5)
