#!/usr/bin/python3
"""Fails if text for users has a retired word. Usage: words.py [ROOT]

It reads the manual's prose, the console's text, and the sentences of the CLI, chat, links and notifications.
Code in the manual, and names in the API, are not text. docs/reference/glossary.md has the current names.
"""
import pathlib
import re
import sys
from collections.abc import Iterator

# Each retired word, and what to write instead.
RETIRED = {
    r"suppress(?:e[sd]|ing|ions?)?": '"silence", or "wait" and "hold" for a cause',
    r"inhibit(?:s|ed|ing|ions?)?|(?:held|holds?) back": '"wait" or "hold"',
    r"vitals?": '"health metric"',
    r"(?<!Kubernetes )nodes?(?!\.js)": '"server"',
    r"(?:take|takes|taking|took) over on-call|end (?:the|your) takeover": '"override"',
    r"(?:viewer|responder|admin|ingest)(?:'s)? role|role (?:viewer|responder|admin)": '"access level"',
    r"(?:status page|site)(?:'s)? groups?": '"component"',
}
# A word that is part of a flag, a path, a field or a command is a name.
PATTERNS = [(re.compile(rf"(?<![-\w./{{:$=])(?<!watchfire )(?:{word})(?![-\w/=}}:]|\.\w)", re.I), instead)
            for word, instead in RETIRED.items()]

MANUAL = ["README.md", "docs/*.md", "docs/start/*.md", "docs/guides/*.md", "docs/operate/*.md", "docs/runbooks/*.md",
          "docs/reference/*.md", "docs/spec/*.md"]
SENTENCES = ["src/cli", "src/domain/wording", "src/html", "src/inbound/replies", "src/query/chat", "src/query/wording",
             "src/query/reports/email", "src/delivery/notify/email", "src/state/chat"]
# Past releases keep their words. Contributors also read names in the code.
EXEMPT = {"docs/CHANGELOG.md", "docs/CONTRIBUTING.md"}
# Where a retired word is read, not shown: in a search, a label's name, or a stored title.
ALLOWED = {
    "src/web/shell/otherNames.ts": {"nodes", "vitals"},
    # Replies to chat commands are replicated, so they must not change within a schema.
    "src/state/chat/commands/chat_overview.c": {"held back"},
    "src/state/chat/commands/chat_shifts.c": {"end the takeover"},
    "src/state/chat/commands/chat_verbs.c": {"suppress", "end your takeover"},
    "src/state/chat/forms/chat_forms.c": {"take over on-call"},
    "src/query/chat/chat_home.c": {"take over on-call"},  # opens that form
    "src/domain/wording/sensitive_names.c": {"node"},
    "src/domain/wording/subject.c": {"node"},
    "src/domain/wording/problem_table.inc": {"node", "nodes"},
    "src/cli/cluster/enrollment.c": {"node"},  # a key in JSON
    "docs/reference/errors.md": {"node"},  # the former title of a runbook
    "docs/spec/rights.md": {"vital"},  # the name of a service of the API
}

MARKDOWN_CODE = re.compile(
    r"^ *```.*?^ *```|^(?: {4}|\t)(?! *[-*] |\d+\. )[^\n]*|`[^`]*`|\]\([^)]*\)|<!--.*?-->", re.M | re.S
)
C_TOKEN = re.compile(r"//[^\n]*|/\*.*?\*/|'(?:\\.|[^'\\])+'|#include[^\n]*|\"((?:\\.|[^\"\\\n])*)\"", re.S)
SCRIPT_TOKEN = re.compile(
    r"//[^\n]*|/\*.*?\*/|'((?:\\.|[^'\\\n])*)'|\"((?:\\.|[^\"\\\n])*)\"|`((?:\\.|[^`\\])*)`", re.S
)
EXPRESSION = re.compile(r"\$?\{[^{}]*\}")
NOT_MARKUP = re.compile(r"<(script|style)\b.*?</\1>|<!--.*?-->|<code\b.*?</code\s*>", re.S)
TAG = re.compile(r"<[^<>]*>")
# The first text of a row in src/domain/wording matches stored text, which the second replaces.
STORED = re.compile(r"\{\s*(?:\"(?:\\.|[^\"\\\n])*\"\s*)+,(?=\s*[\"{N])")


def blank(match: re.Match[str]) -> str:
    return re.sub(r"[^\n]", " ", match.group())


def without(pattern: re.Pattern[str], text: str) -> str:
    while (shorter := pattern.sub(blank, text)) != text:
        text = shorter
    return text


def literals(token: re.Pattern[str], code: str) -> Iterator[tuple[int, str]]:
    """Yields the offset and text of each string that is a sentence or a label."""
    for match in token.finditer(code):
        text = match.group(match.lastindex) if match.lastindex else ""
        if " " in text.strip() or text.istitle():
            yield match.start(), text


def console_texts(code: str, is_svelte: bool) -> Iterator[tuple[int, str]]:
    markup = without(NOT_MARKUP, code) if is_svelte else ""
    scripts = [(m.start(), m.group()) for m in re.finditer(r"<script\b.*?</script>", code, re.S)]
    parts = [*scripts, *((m.start(), m.group()) for m in re.finditer(r"\{[^{}]*\}|=\"[^\"]*\"", markup))]
    for start, part in parts if is_svelte else [(0, code)]:
        for offset, text in literals(SCRIPT_TOKEN, part):
            if len((words := without(EXPRESSION, text)).split()) > 1 or words.strip().istitle():
                yield start + offset, words
    yield 0, without(TAG, without(EXPRESSION, markup))


def texts(path: str, content: str) -> Iterator[tuple[int, str]]:
    if path.endswith(".md"):
        yield 0, MARKDOWN_CODE.sub(blank, content)
    elif path.endswith((".ts", ".svelte")):
        yield from console_texts(content, path.endswith(".svelte"))
    else:
        shown = STORED.sub(blank, content) if path.startswith("src/domain/wording/") else content
        for offset, text in literals(C_TOKEN, shown):
            yield offset, re.sub(r"`[^`]*`", blank, text)


def faults(path: str, content: str) -> Iterator[str]:
    for offset, text in texts(path, content):
        for pattern, instead in PATTERNS:
            for match in pattern.finditer(text):
                if match.group().isupper() or match.group().lower() in ALLOWED.get(path, ()):
                    continue  # capitals stand for an argument
                line = content.count("\n", 0, offset + match.start()) + 1
                yield f'{path}:{line}: "{match.group()}" is retired: write {instead}'


def check_self() -> None:
    for path, content in (("a.md", "It is suppressed."), ("a.c", 'f("3 nodes are up");'),
                          ("a.svelte", "<p>{count} vitals</p>"), ("a.svelte", "<b title={x ? 'Suppressed' : ''}></b>"),
                          ("a.ts", "const a = `${n} nodes are up`;"), ("a.md", "You need the admin role.")):
        assert list(faults(path, content)), content
    for path, content in (("a.md", "Use `--node`, or [this](node.md) in Node.js."), ("a.c", 'f("node"); // a node'),
                          ("a.svelte", "<script>let node;</script><p>{node.name}</p>"),
                          ("a.c", 'f("run watchfire vital list");')):
        assert not list(faults(path, content)), content


def main(root: pathlib.Path) -> int:
    check_self()
    globs = [*MANUAL, "src/web/**/*.svelte", "src/web/**/*.ts",
             *(f"{folder}/**/*.{suffix}" for folder in SENTENCES for suffix in ("c", "inc"))]
    paths = sorted({str(path.relative_to(root)) for glob in globs for path in root.glob(glob)} - EXEMPT)
    found = [fault for path in paths for fault in faults(path, (root / path).read_text())]
    print("\n".join(found))
    return 1 if found else 0


if __name__ == "__main__":
    sys.exit(main(pathlib.Path(sys.argv[1]) if len(sys.argv) > 1 else pathlib.Path(__file__).resolve().parents[2]))
