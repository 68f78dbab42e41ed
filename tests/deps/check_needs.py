#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""check_needs.py BUILD: tests/needs.ini gives each test the programs and Python modules that its files use.

A forgotten package shows only on a machine that lacks it, so this reads the sources instead of running them.
"""
import functools
import re
import sys
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from harness import pool
from harness.needs import TABLE, Needs, matches


@functools.cache
def named_packages(needs, path):
    """The packages whose programs the file names, each with one such program."""
    text = "\n".join(needs.source(path).strings)
    return {package.name: program for package in needs.packages for program in package.programs
            if program in text and re.search(rf"(?<![\w.$])(?<!\w-){re.escape(program)}(?![\w.:=(-])", text)
            and not matches(path, package.only_named_by)}


def unknown_uses(needs, path):
    source = needs.source(path)
    modules = {*sys.stdlib_module_names, *(name for package in needs.packages for name in package.modules)}
    own = {name.split(".")[0] for name in source.imports if needs.find_module(name, path)}
    for module in {name.split(".")[0] for name in source.imports} - modules - own:
        yield f"{path} imports {module}: add it to the modules of its package"
    programs = {*needs.always.get("programs", ()), *(name for package in needs.packages for name in package.programs)}
    for program in set(source.commands) - programs:
        yield f"{path} runs {program}: add it to the programs of its package"


def stale_rows(needs, reached):
    rows = {f"[{package.name}]": package.used_by + package.only_named_by for package in needs.packages}
    rows["[LOADS]"] = [*needs.loads, *(glob for globs in needs.loads.values() for glob in globs)]
    for section, globs in rows.items():
        for glob in globs:
            if not any(matches(path, [glob]) for path in reached):
                yield f"no test uses {glob}: correct or remove it in {section}"


def problems(needs, tests):
    reached = set()
    for test in tests:
        files, given = needs.files(test), needs.of_tests([test])
        reached.update(files)
        for path in files:
            for package, program in named_packages(needs, path).items():
                if package not in given and not needs.never_runs(test, package):
                    yield f"{path} names {program}: add the file to used_by or only_named_by in [{package}]"
    for path in reached:
        yield from unknown_uses(needs, path)
    for path in set(needs.scripts) - reached:
        used = {*needs.imported_by(path), *named_packages(needs, path)}
        if used and not matches(path, needs.not_tests):
            yield f"{path} needs {min(used)}, but no test seems to use it: add it to [LOADS] or [NOT TESTS]"
    yield from stale_rows(needs, reached)


def main():
    found = sorted(set(problems(Needs(pool.ROOT), list(pool.list_tests(sys.argv[1])))))
    for problem in found:
        print(f"{TABLE}: {problem}")
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main())
