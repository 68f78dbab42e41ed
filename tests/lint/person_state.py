#!/usr/bin/python3
"""Fails if the state machine writes a PagedPerson's state outside person_state.c. Usage: person_state.py [ROOT]"""
import pathlib
import re
import sys

FIELDS = ("paged_at|rules_from|rules_done_at|needed|unreachable|relieved|earlier|pending|failing|rate_limited"
          "|answer|answered_at")
COMMENT = re.compile(r"//[^\n]*")
FIRST_NAME = re.compile(r"\bWf__PagedPerson[ *]+(?:const )?(\w+)")
DECLARATION = re.compile(r"^\s*Wf__PagedPerson [^;{]*;", re.M)
FURTHER_NAME = re.compile(r", \*+(\w+)")
INDEX = r"\[[^;\n]*?\]"
WRITE = r"\s*(?:[-+|&^]?=(?!=)|\+\+|--)"


def writes_in(function: str) -> list[str]:
    names = FIRST_NAME.findall(function) + FURTHER_NAME.findall("".join(DECLARATION.findall(function)))
    people = [rf"\b(?:people|called){INDEX}", r"\bwf_alert_person\([^;]*?\)",
              *(rf"(?<![\w.>]){name}(?:{INDEX})?" for name in names)]
    field = rf"(?:{'|'.join(people)})(?:->|\.)(?:{FIELDS})\b"
    return re.findall(rf"{field}{WRITE}|(?<!&)&(?:\w+->)*{field}", function)


def writes(code: str) -> list[str]:
    return [write for function in COMMENT.sub("", code).split("\n}\n") for write in writes_in(function)]


def check_self() -> None:
    for code in ("void f(Wf__PagedPerson *p) { p->failing = true; }", "m->people[n - 1]->needed |= x;",
                 "Wf__PagedPerson **held; held[i]->rate_limited = 1;", "Wf__PagedPerson c = *p; c.earlier = 0;",
                 "Wf__PagedPerson *p = f(a), *q; q->pending = 0;", "wf_alert_person(m, u)->answer = 0;",
                 "set(&m->people[i]->paged_at);"):
        assert writes(code), code
    for code in ("Wf__PagedPerson *p; p->why = x; if (p->answer == y && p->failing) g();",
                 "void f(Wf__PagedPerson *p) {\n}\nvoid g(struct step *p) { p->unreachable = 0; }"):
        assert not writes(code), code


def main() -> str | int:
    check_self()
    root = pathlib.Path(sys.argv[1]) if sys.argv[1:] else pathlib.Path(__file__).resolve().parents[2]
    found = [f"{path.relative_to(root)}: use a transition of state/escalation/person_state.h for: {write}"
             for group in ("state", "query") for path in sorted(root.glob(f"src/{group}/**/*.[ch]"))
             if path.name != "person_state.c"
             for write in writes(path.read_text())]
    return "\n".join(found) or 0


if __name__ == "__main__":
    sys.exit(main())
