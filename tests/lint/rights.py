#!/usr/bin/python3
"""The threat model's table of credentials is made from docs/spec/rights.md. --write corrects it."""
import re
import sys
from pathlib import Path

DOCS = Path(__file__).resolve().parents[2] / "docs"
MODEL = DOCS / "internals/threat-model.md"
BEGIN, END = "<!-- made from docs/spec/rights.md by tests/lint/rights.py -->\n", "<!-- end -->\n"
NAMED_MAX = 20


def rows(heading):
    """Returns the cells of the table below that heading, without its header."""
    section = (DOCS / "spec/rights.md").read_text().split(f"\n## {heading}\n")[1].split("\n## ")[0]
    lines = [line for line in section.splitlines() if line.startswith("|")]
    return [[cell.strip() for cell in line.split("|")[1:-1]] for line in lines[2:]]


def methods_of(credential):
    names = sorted(name for _, listed, _, open_to in rows("Methods") if credential in open_to.split(", ")
                   for name in listed.split(", "))
    return f"[{len(names)} methods](rights.md#methods)" if len(names) > NAMED_MAX else ", ".join(names) or "No method"


def table():
    lines = ["| An attacker with | Can call | Can also | Cannot |", "|---|---|---|---|"]
    for name, credential, _, also, cannot in rows("Credentials"):
        lines.append(f"| {credential} | {methods_of(name)} | {also} | {cannot} |".replace("|  |", "| |"))
    return re.sub(r"\]\((?=[a-z])", "](../spec/", "\n".join(lines)) + "\n"


def main():
    text = MODEL.read_text()
    made = text[:text.index(BEGIN)] + BEGIN + table() + text[text.index(END):]
    if made == text:
        return 0
    if sys.argv[1:] == ["--write"]:
        MODEL.write_text(made)
        return 0
    print("docs/internals/threat-model.md differs from docs/spec/rights.md. Run: tests/lint/rights.py --write")
    return 1


if __name__ == "__main__":
    sys.exit(main())
