#!/usr/bin/python3
"""Fails if SQL in src names a kind of mark by its number. Usage: marks.py [ROOT]"""
import pathlib
import re
import sys

TOKEN = re.compile(r'''//[^\n]*|'(?:\\.|[^'\\])'|"(?:\\.|[^"\\])*"|\w+|[;{},]''')
MACRO = re.compile(r"^#define (\w+)(?:\([^)]*\))?((?:.*\\\n)*.*)", re.M)
NUMBERED = re.compile(r"(?:(\w+)\.)?\bkind\s*(?:[=<>!]+|(?:NOT )?(?:IN|BETWEEN)|IS(?: NOT)?|WHEN)"
                      r"\s*(?:\([?\d, ]*?)?(?<![?\d])\d")
INSERTED = re.compile(r"INTO marks\s*(?:\([^)]*\))?\s*(?:VALUES\s*\(|SELECT)\s*\d")


def statements(code, macros):
    """Returns the string literals of each C statement or table row, joined, with the macros expanded."""
    found = [""]
    for token in TOKEN.findall(code):
        if token in ";{}":
            found.append("")
        elif token.startswith('"'):
            found[-1] += token[1:-1]
        elif token in macros:
            found[-1] += "".join(statements(macros[token], {k: v for k, v in macros.items() if k != token}))
        else:
            found[-1] += " ? "
    return found


def has_number(sql):
    if not re.search(r'(?:FROM|JOIN|INTO|UPDATE(?: OR \w+)?|\?|^) ?marks', sql):
        return False
    aliases = {"", "marks", *re.findall(r"\bmarks (\w+)", sql)}
    return bool(INSERTED.search(sql)) or any(alias in aliases for alias in NUMBERED.findall(sql))


def faults(code):
    macros = dict(MACRO.findall(code))
    pieces = [MACRO.sub("", code), *macros.values()]
    return [sql for piece in pieces for sql in statements(piece, macros) if has_number(sql)]


def check_self():
    for code in ('"SELECT n FROM marks"\n" WHERE kind = 35"', '{"marks", "kind NOT IN (78, 80)"}',
                 '"SELECT 1 FROM due JOIN marks m ON m.kind IN (?1, 2)"',
                 '"REPLACE INTO marks SELECT 7, id FROM grants"',
                 '#define OF " WHERE kind = 38"\nrun("DELETE FROM marks" OF);'):
        assert faults(code), code
    for code in ('"SELECT 1 FROM waiting w JOIN marks m WHERE w.kind = 1 AND m.kind IN (?1, ?12)"',
                 '{"due", "kind = 9"}, {"marks", "kind = " WF_MARK_SQL(HELD)}'):
        assert not faults(code), code


def main():
    check_self()
    root = pathlib.Path(sys.argv[1]) if sys.argv[1:] else pathlib.Path(__file__).resolve().parents[2]
    sources = {path: path.read_text() for path in sorted(root.glob("src/**/*.[ch]"))}
    found = [f"{path.relative_to(root)}: bind WF_MARK_NAME, or use WF_MARK_SQL(), in: {sql.strip(' ?')}"
             for path, code in sources.items() if "marks" in code for sql in faults(code)]
    return "\n".join(found) or 0


if __name__ == "__main__":
    sys.exit(main())
