#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Measures the tests of the paging core by mutation.

    tests/state/random_mutants.py build --seed 1 --count 40     after building the programs in PROGRAMS
    tests/state/random_mutants.py run [NUMBER...]

`build` draws statements and conditions at random, and links copies of the test programs in which the variable
WF_MUTANTS removes some of them. So all mutants share one build, and the sources stay as they are.

`run` runs each test once with all surviving mutants together. If it fails, they are halved until single mutants
fail it. Two mutants that hide each other therefore count as survivors.
"""
import argparse
import json
import os
import random
import re
import shlex
import subprocess
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
SOURCES = {
    "steps": "escalation/escalation escalation/steps escalation/assignees alerts/responses "
             "escalation/returning policies/step_walk",
    "limits": "outbox/waiting outbox/overrun outbox/held outbox/held_review outbox/answered",
    "failover": "outbox/outbox outbox/reroute outbox/waking escalation/deserted alerts/fate",
    "merges": "degraded/covers degraded/spooled",
}
PROGRAMS = ["test_state", "test_state_paging_faults", "test_state_model", "test_degraded", "test_api_company"]
TEST_FOLDERS = tuple("tests/state/" + name for name in (
    "alert_rules alerts chat/messages contact_methods degraded escalation forecast hotlines integrations notices "
    "outages outbound outbox paging providers responders services").split())
COMPANY_SEEDS = 25  # as in tests/api/company/kinds.c

# compat.replay checks the rules of old schemas, and memory and work counts change no behaviour.
LEFT_OUT = re.compile(r"WF_SCHEMA_|_schema_\d|WF_ASSERT|wf_arena_back|op->work|wf_db_done")
STATEMENT = re.compile(r"^ {4,}(?!return\b|else\b|if\b|for\b|while\b|switch\b)"
                       r"(\*?[\w.>\[\]-]+(?:\(| [|+-]?= |\+\+;))", re.M)
CONDITION = re.compile(r"\b(?:if \(|return )")
LITERAL = re.compile(r'//[^\n]*|"(?:\\.|[^"\\])*"|\'(?:\\.|[^\'\\])\'|^#(?:.*\\\n)*.*', re.M)

SWITCH = r"""
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
int wf_mutant(int n)
{
    static enum { UNREACHED, OFF, ON } state[1000];
    if (state[n] == UNREACHED) {
        char word[16];
        FILE *log = fopen(getenv("WF_REACHED"), "a");
        snprintf(word, sizeof word, " %d ", n);
        fputs(word, log);
        fclose(log);
        state[n] = strstr(getenv("WF_MUTANTS"), word) ? ON : OFF;
    }
    return state[n] == ON;
}
"""
# A condition counts as reached only if removing it changes its value.
REWRITES = {
    "statement": "wf_mutant({n}) ? (void)0 : (void)({code})",
    "true": "(({code}) || wf_mutant({n}))",
    "false": "(({code}) && !wf_mutant({n}))",
}


def outermost(code, start, end):
    """Yields the positions outside all brackets, up to a bracket that was opened before."""
    depth = 0
    for at in range(start, end):
        if depth == 0:
            yield at
        depth += (code[at] in "([{") - (code[at] in ")]}")
        if depth < 0:
            return


def end_of_expression(code, start):
    return next(at for at in outermost(code, start, len(code)) if code[at] in ";)}")


def split(code, start, end, operator):
    cuts = [at for at in outermost(code, start, end) if code.startswith(operator, at)]
    return list(zip([start] + [at + len(operator) for at in cuts], cuts + [end]))


def conditions(code, match):
    start, end = match.end(), end_of_expression(code, match.end())
    if len(split(code, start, end, "?")) > 1:
        return
    alternatives = split(code, start, end, "||")
    for alternative in alternatives:
        parts = split(code, *alternative, "&&")
        if len(parts) > 1:
            yield from (("true", *part) for part in parts)
        elif len(alternatives) > 1:
            yield ("false", *alternative)
        elif match.group().startswith("if"):
            leaves = re.match(r"\)\s*(return|continue|break)\b", code[end:])
            yield ("false" if leaves else "true", start, end)


def sites(path):
    """Lists what can be removed from a file that clang-format has formatted."""
    text = (ROOT / path).read_text()
    code = LITERAL.sub(lambda m: re.sub(r"[^\n]", " ", m.group()), text)
    found = [site for match in CONDITION.finditer(code) for site in conditions(code, match)]
    for match in STATEMENT.finditer(code):
        start, end = match.start(1), end_of_expression(code, match.start(1))
        before = code[:start].rstrip()
        if code[end] == ";" and (before[-1] in ";{})" or before.endswith("else")) and "enum" not in before[-40:]:
            found.append(("statement", start, end))
    return [{"path": path, "kind": kind, "start": start, "end": end, "line": text.count("\n", 0, start) + 1,
             "code": " ".join(text[start:end].split())}
            for kind, start, end in found if not LEFT_OUT.search(code[start:end])]


def compile_file(args, path, mutants):
    text = (ROOT / path).read_text()
    for m in sorted(mutants, key=lambda m: -m["start"]):
        rewritten = REWRITES[m["kind"]].format(n=m["number"], code=text[m["start"]:m["end"]] + "\n")
        text = text[:m["start"]] + rewritten + text[m["end"]:]
    copy = args.out / Path(path).name
    copy.write_text("int wf_mutant(int n);\n" + text)
    commands = json.loads((args.build / "compile_commands.json").read_text())
    words = shlex.split(next(c["command"] for c in commands if c["file"] == str(ROOT / path)))
    subprocess.run([*words[:words.index("-o")], "-w", "-o", copy.with_suffix(".o"), "-c", copy],
                   cwd=args.build, check=True)
    return copy.with_suffix(".o")


def link(args, program, objects):
    """The mutated objects come first, so the linker leaves the originals in their archives."""
    lines = subprocess.check_output(["ninja", "-t", "commands", "-s", f"tests/{program}"], cwd=args.build, text=True)
    own = shlex.join(map(str, [args.out / program, *objects]))
    subprocess.run(lines.replace(f"-o tests/{program} ", f"-o {own} "), shell=True, cwd=args.build, check=True)


def build(args):
    paths = [f"src/state/{name}.c" for names in SOURCES.values() for name in names.split()]
    everything = [site for path in paths for site in sites(path)]
    mutants = random.Random(args.seed).sample(everything, args.count)
    for number, m in enumerate(mutants, 1):
        m["number"] = number
    args.out.mkdir(exist_ok=True)
    (args.out / "switch.c").write_text(SWITCH)
    subprocess.run(["cc", "-O2", "-c", "switch.c"], cwd=args.out, check=True)
    objects = [compile_file(args, path, [m for m in mutants if m["path"] == path])
               for path in sorted({m["path"] for m in mutants})]
    for program in PROGRAMS:
        link(args, program, [*objects, args.out / "switch.o"])
    (args.out / "mutants.json").write_text(json.dumps(mutants))
    print(f"drew {args.count} of {len(everything)} statements and conditions")


def list_tests(args):
    """Returns the commands by name. The unit tests come first, because they are the quickest."""
    listing = json.loads(subprocess.check_output(["ctest", "--show-only=json-v1"], cwd=args.build))
    units, stories, degraded = {}, {}, {}
    for test in listing["tests"]:
        labels = next((p["value"] for p in test.get("properties", []) if p["name"] == "LABELS"), [])
        words = test.get("command", [])
        at = next((i for i, word in enumerate(words) if Path(word).name in PROGRAMS), None)
        if at is None or "unit" not in labels:
            continue
        command = [Path(words[at]).name, *words[at + 1:]]
        if any(label.startswith(TEST_FOLDERS) for label in labels):
            units[test["name"]] = command
        elif "--story" in words and "--stories" not in words:
            stories[test["name"]] = command
        elif command[0] == "test_degraded":
            degraded[test["name"]] = command
    seeds = {f"api.company seed {seed}": ["test_api_company", "--seed", str(seed), "--unshrunk"]
             for seed in range(1, COMPANY_SEEDS + 1)}
    tests = units | stories | seeds | degraded
    return {name: command for name, command in tests.items() if re.search(args.tests, name)}


def play(args, command, numbers):
    """Returns whether the test passes with these mutants, and all mutants that it has reached."""
    cpu_seconds = 150 if command[0] == "test_degraded" else 30  # ends an endless loop
    with tempfile.NamedTemporaryFile("r") as log:
        env = {**os.environ, "WF_MUTANTS": f" {' '.join(map(str, numbers))} ", "WF_REACHED": log.name}
        try:
            limited = ["prlimit", f"--cpu={cpu_seconds}", "--core=0", args.out / command[0], *command[1:]]
            passed = subprocess.run(limited, cwd=args.build / "tests", env=env, timeout=900,
                                    stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL).returncode == 0
        except subprocess.TimeoutExpired:
            passed = False
        return passed, {int(n) for n in log.read().split()}


def hunt(args, name, command, mutants):
    """Notes in each mutant whether this test reaches it, and whether it kills it."""
    def alive(numbers):
        return [n for n in sorted(numbers) if n in mutants and "killer" not in mutants[n]]

    def narrow(numbers):
        """Finds those of the mutants that fail the test alone."""
        for half in numbers[:len(numbers) // 2], numbers[len(numbers) // 2:]:
            half = alive(half)
            if not half or play(args, command, half)[0]:
                continue
            if len(half) > 1:
                narrow(half)
            else:
                mutants[half[0]]["killer"] = name
                print(f"{half[0]:3} is killed by {name}", flush=True)

    passed, reached = play(args, command, alive(mutants))
    if not passed:
        passed, reached = play(args, command, [])
        if not passed:
            raise SystemExit(f"{name} fails without any mutant")
        narrow(alive(reached))
    for number in alive(reached):
        mutants[number].setdefault("tests", []).append(name)


def run(args):
    mutants = {m["number"]: m for m in json.loads((args.out / "mutants.json").read_text())
               if not args.numbers or m["number"] in args.numbers}
    with ThreadPoolExecutor(args.jobs) as pool:
        list(pool.map(lambda test: hunt(args, *test, mutants), list_tests(args).items()))
    survivors = [m for m in mutants.values() if "killer" not in m]
    for m in survivors:
        print(f"{m['number']:3} survives {len(m.get('tests', []))} tests: "
              f"{m['path']}:{m['line']} without `{m['code']}`")
    print(f"killed {len(mutants) - len(survivors)} of {len(mutants)}")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--build", type=Path, default=ROOT / ".build/release", help="the build directory")
    parser.add_argument("--out", type=Path, default=ROOT / ".build/mutants", help="where the mutants are kept")
    commands = parser.add_subparsers(required=True)
    drawing = commands.add_parser("build")
    drawing.add_argument("--seed", type=int, default=1)
    drawing.add_argument("--count", type=int, default=40, choices=range(1, 1000), metavar="N")
    drawing.set_defaults(command=build)
    running = commands.add_parser("run")
    running.add_argument("numbers", type=int, nargs="*", help="only these mutants")
    running.add_argument("--tests", default="", metavar="REGEX", help="only the tests with such a name")
    running.add_argument("--jobs", type=int, default=os.cpu_count())
    running.set_defaults(command=run)
    args = parser.parse_args()
    args.build, args.out = args.build.resolve(), args.out.resolve()
    args.command(args)


if __name__ == "__main__":
    main()
