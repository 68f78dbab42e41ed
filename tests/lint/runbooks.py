#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Every alert that Watchfire raises about itself has a runbook that exists and is in the index."""
import pathlib
import re
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
TABLE = (ROOT / "src/domain/wording/problem_table.inc").read_text()
PREFIXES = set(re.findall(r'ALERT\("([a-z/-]+)"', TABLE))
INDEX = (ROOT / "docs/runbooks/README.md").read_text()
SOURCES = {path: path.read_text() for path in (ROOT / "src/state").rglob("*.[ch]")}
DEFINE = r'#define (\w+)\s+("[^"]*")'
SHARED = dict(re.findall(DEFINE, "".join(text for path, text in SOURCES.items() if path.suffix == ".h")))


def keys_of(argument, source):
    """The literals with which a key can begin. A variable or helper is looked up in the same file."""
    macros = {**SHARED, **dict(re.findall(DEFINE, source))}
    if argument == "key":
        argument = " ".join(re.findall(r"\*key =([^;]*);", source))
    for helper in re.findall(r"(\w+)\(", argument):
        argument += " ".join(re.findall(r"^static const char \*%s\(.*?^}" % helper, source, re.S | re.M))
    expanded = re.sub(r"\b[A-Z_]+\b", lambda name: macros.get(name[0], ""), argument)
    literals = [text for text in re.findall(r'"([^"]*)"', expanded) if re.match("[a-z]", text)]
    return [text for text in literals if "/" in text] or literals


problems, used = [], {"provider/"}  # that alert goes to the provider's test service
for path, source in SOURCES.items():
    calls = "" if path.stem == "owners" else source
    for argument in re.findall(r"owners_(?:alert|raise|wake)\(\s*op,\s*([^,]*),", calls):
        for key in keys_of(argument, source) or [argument]:
            found = [prefix for prefix in PREFIXES if key.startswith(prefix)]
            used.update(found)
            if not found:
                problems.append("%s: add the alert %s to src/domain/wording/problem_table.inc"
                                % (path.relative_to(ROOT), key))
problems += ["no code raises the alert " + prefix for prefix in PREFIXES if prefix not in used]
problems += ["docs/runbooks/README.md lacks the alert " + prefix for prefix in PREFIXES if "`" + prefix not in INDEX]
problems += ["docs/%s.md does not exist" % name for name in re.findall(r'^PROBLEM\([^"]*"([^"]+)"', TABLE, re.M)
             if not (ROOT / "docs" / (name + ".md")).exists()]
sys.exit("\n".join(problems) or None)
