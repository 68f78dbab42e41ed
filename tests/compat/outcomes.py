#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""user_script.py has the same outcomes on the latest release and on this build, except allowed_differences.toml."""
import fnmatch
import functools
import json
import pathlib
import re
import tomllib

import common
import new_writes
import session
import user_script
from deployment import enter_private_network
from harness.lib import check, step, watchfire

# These differ between two runs of one build, so only their JSON type is compared.
VARYING_FIELDS = re.compile(r"\.(read|seq|\w+Seqs?|revision|secret|gained|lost)$|^json\.events$")
VARYING_TEXT = [
    (r"(\d{4}-\d\d-\d\dT\d\d):(?!00:00Z)\d\d:[\d.]+Z", r"\1:MM:SSZ"),
    (r"\b(con|key|tok|ovr|evt)-[\d-]+", r"\1-ID"),
    (r"/(a|login/link)/[\w-]{16,}", r"/\1/SECRET"),
    (r"\b[0-9a-f]{24,}\b|^[\w+/]{43}=$", "HASH"),
    (r"\b\d{6}\b", "CODE")]


def play(server_build, cli_build, upgrade=False):
    """With upgrade, the release runs the first part of the script."""
    old = common.RELEASE.build
    with session.Server(old if upgrade else server_build, session.START) as server:
        server.cli_build = old if upgrade else cli_build
        server.create()
        run = session.Session(server)
        user_script.configure(run)
        if upgrade:
            server.stop()
            server.build, server.cli_build = server_build, cli_build
            server.start_and_migrate()
        user_script.operate(run)
        return run.outcomes


@functools.cache
def response_types():
    """The release's response type for each command that calls one method."""
    types = {method.name: method.output_type for method in new_writes.methods(common.RELEASE.sources).values()}
    interfaces = (common.ROOT / "tests/baseline" / common.RELEASE.commit / "interfaces.tsv").read_text()
    return {name: types[method] for name, method in re.findall(r"^command (.*)\tmethod=(\w+)", interfaces, re.M)}


def stable(value):
    for pattern, replacement in VARYING_TEXT if isinstance(value, str) else []:
        value = re.sub(pattern, replacement, value)
    return value


def differences(old, new, path, message_type=None):
    """Yields (path, old, new). An added key counts only if the release knows that field, and has left it unset."""
    if VARYING_FIELDS.search(path) and type(old) is type(new):
        return
    if isinstance(old, dict) and isinstance(new, dict):
        known = {field.json_name: field.message_type for field in message_type.fields} if message_type else {}
        for key in sorted(old.keys() | known.keys()):
            yield from differences(old.get(key), new.get(key), f"{path}.{key}", known.get(key))
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for pair in zip(old, new):
            yield from differences(*pair, path, message_type)
    elif stable(old) != stable(new):
        yield path, stable(old), stable(new)


def compare(command, old, new):
    if old["exit"] != new["exit"]:
        yield f"exit {old['exit']} to {new['exit']}", old["reasons"], new["reasons"]
    elif old["reasons"] != new["reasons"]:
        yield "reasons", old["reasons"], new["reasons"]
    elif "json" in old:
        words, types = command.split(), response_types()
        response_type = types.get(" ".join(words[:2]), types.get(words[0]))
        yield from differences(old["json"], new.get("json"), "json", response_type)
    for receiver in sorted(old["messages"].keys() | new["messages"].keys()):
        yield from differences(old["messages"].get(receiver), new["messages"].get(receiver), "messages." + receiver)


class Allowances:
    """The items of allowed_differences.toml."""

    def __init__(self):
        entries = tomllib.loads((common.HERE / "allowed_differences.toml").read_text()).get("allowed", [])
        for entry in entries:
            check(entry.get("reason"), f"allowed_differences.toml gives no reason for {entry}")
        self.phrases = [pair for entry in entries for pair in entry.get("reworded", {}).items()]
        self.paths = [(command, path) for entry in entries
                      for command, paths in entry.get("commands", {}).items() for path in paths]
        self.unused = {*self.phrases, *self.paths}

    def cover(self, command, path, before, after):
        if path.startswith("messages.") and isinstance(before, str):
            for old, new in self.phrases:
                if old in before:
                    before = before.replace(old, new)
                    self.unused.discard((old, new))
            if before == after:
                return True
        matching = {item for item in self.paths if fnmatch.fnmatchcase(command, item[0]) and path == item[1]}
        self.unused -= matching
        return bool(matching)


def main():
    old, new = common.RELEASE.build, pathlib.Path(watchfire.binary("watchfired")).resolve().parent
    allowed, failures = Allowances(), {}
    step("the release")
    expected = play(old, old)
    for title, *setup in [("old CLI", old), ("new CLI", new),
                          ("old CLI, migrated data", old, True), ("new CLI, migrated data", new, True)]:
        step("this build: " + title)
        for command, outcome in play(new, *setup).items():
            for path, before, after in compare(command, expected[command], outcome):
                if not allowed.cover(command, path, before, after):
                    failures.setdefault((command, path), f"`{command}` ({title}): {path}\n"
                                        f"  was {json.dumps(before):.400}\n  is  {json.dumps(after):.400}")
    stale = [f"{item} no longer occurs: remove it from allowed_differences.toml" for item in sorted(allowed.unused)]
    check(not failures and not stale, "\n".join(["the outcomes are not as expected", *failures.values(), *stale]))
    messages = sum(len(sent) for outcome in expected.values() for sent in outcome["messages"].values())
    print(f"{len(expected)} commands and {messages} messages agree, apart from the allowed differences")


if __name__ == "__main__":
    enter_private_network()
    main()
