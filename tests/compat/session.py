# SPDX-License-Identifier: Apache-2.0
"""One server that runs user_script.py, and records each command's exit and reason codes, JSON output and messages."""
import contextlib
import json
import re
import shlex
import string

import common
from deployment import NODES, PATIENCE_S, PUBLIC_URL, Deployment
from harness.lib import check, wait_for

START = 1718359260  # 2024-06-14 10:01 UTC, so a run ends within the same hour
NODE = "fra-1"
STAND_DOWN_TIMER = 3590  # WF_DUE_STAND_DOWN, which sends a resolution's notices in the next tick
SCRIPT_PROVIDER = """#!/bin/sh
{ printf 'to=%s\\0title=%s\\0' "$1" "$2"; env -0; } >"$0.$$" && mv "$0.$$" "$0.$$.message"
"""


class Server(Deployment):
    nodes = [NODE]
    cli_build = None

    def binary(self, program):
        return (self.cli_build if program == "watchfire" else self.build) / program

    def create(self):
        self.cli("init", "--cluster", "acme", "--admin", "root", "--node", f"{NODE}@fra={NODES[NODE]}")
        (self.home / "programs").mkdir(0o755)
        (self.home / "programs/record").write_text(SCRIPT_PROVIDER)
        (self.home / "programs/record").chmod(0o755)
        self.adapt_config(NODE, f'  public_url: "{PUBLIC_URL}"\n  programs: {self.home}/programs\n')
        self.start("--bootstrap")

    def is_quiet(self):
        return not common.query_state(self.data(NODE), "SELECT 1 FROM outbox UNION SELECT 1 FROM waiting"
                                      f" UNION SELECT 1 FROM due WHERE kind = {STAND_DOWN_TIMER}")

    def take_messages(self):
        """Yields (the key that all attempts share, the message)."""
        while self.webhook.pages:
            page = self.webhook.pages.pop(0)
            yield page["key"], page
        for path in sorted(self.home.glob("programs/*.message"), key=lambda path: path.stat().st_mtime_ns):
            page = dict(item.split("=", 1) for item in path.read_text().split("\0")
                        if item.startswith(("to=", "title=", "WATCHFIRE_")))
            path.unlink()
            yield page["WATCHFIRE_PAGE_KEY"], page


class Session:
    """outcomes maps each command, as the script has it, to dict(exit, reasons, json, messages)."""

    def __init__(self, server):
        self.server, self.home = server, server.home
        self.variables, self.outcomes, self.received = {}, {}, {}

    def run(self, lines, stdin="", **variables):
        """Runs one command per line, and returns the last output."""
        self.variables.update(variables)
        return [self.run_one(line.strip(), stdin) for line in lines.strip().splitlines()][-1]

    def run_one(self, line, stdin):
        command = line.removeprefix("! ")
        check(command not in self.outcomes, f"the script has `{command}` twice, so its outcomes would have one name")
        words = [string.Template(word).substitute(self.variables) for word in shlex.split(command)]
        done = self.server.run("watchfire", *words, "--json", "--yes", "--timeout", "60s", stdin=stdin,
                               codes=(0,) if line == command else range(256))
        outcome = self.outcomes[command] = dict(
            exit=done.returncode, reasons=sorted(set(re.findall(r"\(([A-Z_]+)\)$", done.stderr, re.M))), messages={})
        with contextlib.suppress(json.JSONDecodeError):
            outcome["json"] = json.loads(done.stdout)
        wait_for(f"the messages of `{command}`", self.server.is_quiet, PATIENCE_S, 0.01)
        for key, message in self.server.take_messages():
            if self.received.setdefault(key, message) is message:
                outcome["messages"].setdefault(message["to"], []).append(message)
        return outcome.get("json")

    def run_for_event(self, command):
        """Also records what the command sends to an outgoing webhook, which is queued some time later."""
        self.run(command)
        path, _, body = wait_for(f"the event of `{command}`", lambda: self.server.webhook.events, PATIENCE_S).pop(0)
        self.outcomes[command]["messages"][path.strip("/")] = [json.loads(body)]

    def last_title(self, receiver):
        return [message["title"] for message in self.received.values() if message["to"] == receiver][-1]
