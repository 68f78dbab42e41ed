#!/usr/bin/python3
"""Every relative link in a Markdown file leads to a file and heading, and every page that the sources name exists."""
import re
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
FOLDERS = ("docs", "src", "proto", "deploy", "tests", "chaos")


def prose(page):
    return re.sub(r"^ *```.*?^ *```", "", page.read_text(), flags=re.M | re.S)


def anchors(page):
    headings = re.findall(r"^#+ (.*)", prose(page), re.M)
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in headings}


def broken_links(page):
    for link in re.findall(r"\]\(([^):\s]+)\)", re.sub(r"`[^`\n]*`", "", prose(page))):
        name, _, anchor = link.partition("#")
        target = page.parent / name if name else page
        if not target.exists() or (anchor and target.suffix == ".md" and anchor not in anchors(target)):
            yield link


def missing_pages(source):
    named = re.findall(r"(?<![\w/])docs/[\w/-]+\.md", source.read_text(errors="replace"))
    return [page for page in named if not (ROOT / page).exists()]


def main():
    files = [ROOT / "README.md"] + [path for folder in FOLDERS for path in (ROOT / folder).rglob("*") if path.is_file()]
    faults = [f"{path.relative_to(ROOT)}: {link} does not exist" for path in files
              for link in (broken_links(path) if path.suffix == ".md" else missing_pages(path))]
    print(*faults, f"{len(files)} files checked", sep="\n")
    return 1 if faults else 0


sys.exit(main())
