#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Deleting half of a swap, and which commands ask a question of a person but not of a script."""
import contextlib
import json
import os
import pathlib
import pty
import select
import shlex
import shutil
import time

from harness.lib import Cli, Cluster, check, step
from harness.pages import PATIENCE_S, Pager

NOT_FOUND, DENIED = 4, 5


def swaps():
    step("deleting either half cancels a swap, and the other half can then be deleted once")
    login = {}
    for user in "bob", "eve":
        cli.ok("user", "set", user, "responder")
        cert, key = c.user(user)
        login[user] = ["--cert", cert, "--key", key]
    cli.ok(*"schedule create ops --timezone UTC --user root,bob --every day --start 2024-01-01T09:00".split())

    def overrides():
        return [o["id"] for o in json.loads(cli.ok("schedule", "shifts", "ops", "--json")).get("overrides", [])]

    for order in list, reversed:
        cli.ok("oncall", "accept", cli.ok("oncall", "swap", "ops", "bob", "-q").strip(), *login["bob"])
        first, second = order(overrides())
        cli.ok("oncall", "restore", first, "-y")
        check(not overrides(), "half of the swap remains")
        check(cli("oncall", "accept", second)[0] == NOT_FOUND, "the cancelled half can be accepted")
        codes = [cli("oncall", "restore", second, "-y", *who)[0] for who in (login["eve"], [], [])]
        check(codes == [DENIED, 0, NOT_FOUND], f"the deletions ended with {codes}")


def type_into_shell(line):
    """Types the line into an interactive shell, declines any question, and returns what the terminal showed."""
    pid, terminal = pty.fork()
    if pid == 0:
        os.execve("/bin/sh", ["sh", "-i"], dict(cli.env, PATH=os.defpath))
    os.write(terminal, f"{line}; echo status=$?; exit\n".encode())
    shown = b""
    with contextlib.suppress(OSError):  # the shell has exited
        while select.select([terminal], [], [], PATIENCE_S)[0]:
            shown += os.read(terminal, 4096)
            if shown.endswith(b"[y/N] "):
                os.write(terminal, b"n\n")
    os.close(terminal)
    os.waitpid(pid, 0)
    return " ".join(shown.decode().split())


def questions():
    step("an added question is asked of a person, while a script at the same terminal is warned and goes on")
    pager.person("ada")
    pager.service(1, ("ada", 3600))
    days, script, sudo = (pathlib.Path(c.home, name) for name in ("days.csv", "script.sh", "sudo"))
    days.write_text(f"{time.gmtime().tm_year + 1}-05-07,Company day\n")
    shutil.copy("/bin/sh", sudo)
    # With use_pty, sudo runs a second sudo, which gives the command its own process group.
    plain, monitor = ([sudo, flags, '"$@"; exit $?', "sudo"] for flags in ("-c", "-mc"))

    def run_both(words, wrapper=()):
        line = shlex.join([*map(str, wrapper), *cli.argv, *words.split()])
        script.write_text(line + "\nexit $?\n")
        return type_into_shell(line), type_into_shell(f"sh {script}")

    for words, warning, *wrapper in [
            ("provider disable hook", "no longer be paged"), (f"holidays create firm {days}", "Company day"),
            ("user create eve admin", "already exists"),
            ("user create eve commander", "already exists", *plain),
            ("user create eve viewer", "already exists", *plain, *monitor)]:
        typed, scripted = run_both(words, wrapper)
        check("[y/N]" in typed and "status=2" in typed, typed)
        check(warning in scripted and "[y/N]" not in scripted and "status=0" in scripted, scripted)

    step("resolving an incident offers a script no alerts to resolve")
    pager.call("AlertService/TriggerAlert", service="s1", incidentId=c.incident, signal=dict(summary="Disk is full"))
    script.write_text(shlex.join([*cli.argv, "incident", "resolve", c.incident, "Fixed"]) + "\nexit $?\n")
    shown = type_into_shell(f"sh {script}")
    check("alert resolve --incident" in shown and "[y/N]" not in shown, shown)

    step("a command that has always asked still asks a script")
    for shown in run_both("service delete s1"):
        check("[y/N]" in shown and "status=2" in shown, shown)


with Cluster(1) as c:
    c.start()
    pager, cli = Pager(c), Cli(c)
    swaps()
    questions()
