#!/usr/bin/python3
"""Every relative link in a Markdown file leads to a file and heading, and every page that the sources name exists.

The pages that releases cite exist or redirect, and the manual's index lists every page (spec.py checks docs/spec)."""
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


def links(page):
    return re.findall(r"\]\(([^):\s]+)\)", re.sub(r"`[^`\n]*`", "", prose(page)))


def broken(page, its_links):
    for link in its_links:
        name, _, anchor = link.partition("#")
        target = page.parent / name if name else page
        if not target.exists() or (anchor and target.suffix == ".md" and anchor not in anchors(target)):
            yield link


def redirect_faults(docs, rows):
    index, old = docs / "README.md", [row[0] for row in rows]
    for address, target, *kept in rows:
        exists = not any(broken(index, [address]))
        if old.count(address) > 1:
            yield f"{address} has several rows"
        if target in old or any(broken(index, [target])):
            yield f"{address} leads to {target}, which has moved or does not exist"
        if kept and not (exists and (docs / address).read_text().startswith("# Moved\n")):
            yield f"stored text cites docs/{address}: keep a page there with the title Moved"
        if exists and not kept:
            yield f"{address} still exists: delete it or its row"


def manual_faults():
    docs, index = ROOT / "docs", ROOT / "docs/README.md"
    released = (ROOT / "tests/lint/released_pages.txt").read_text().splitlines()[1:]
    rows = [line.split() for line in (docs / "redirects.txt").read_text().splitlines() if line and line[0] != "#"]
    moved = {row[0] for row in rows}
    for fault in redirect_faults(docs, rows):
        yield f"docs/redirects.txt: {fault}"
    for link in broken(index, sorted(set(released) - moved)):
        yield f"docs/{link} is gone, but a release cites it: add it to docs/redirects.txt"
    listed = {docs / link for link in links(index)} | {index, docs / "operations.md", docs / "backups.md"}
    for page in sorted(set(docs.rglob("*.md")) - listed):
        if page.parent.name not in ("decisions", "spec") and str(page.relative_to(docs)) not in moved:
            yield f"docs/README.md does not list {page.relative_to(docs)}"
    shown = {(page.parent / link).resolve() for page in [ROOT / "README.md", *docs.rglob("*.md")]
             for link in links(page) if "pictures/" in link}
    for picture in sorted(set(docs.glob("pictures/*")) - shown):
        yield f"no page shows {picture.relative_to(ROOT)}"


def missing_pages(source):
    named = re.findall(r"(?<![\w/])docs/[\w/-]+\.md", source.read_text(errors="replace"))
    return [page for page in named if not (ROOT / page).exists()]


def main():
    files = [ROOT / "README.md"] + [path for folder in FOLDERS for path in (ROOT / folder).rglob("*") if path.is_file()]
    faults = [f"{path.relative_to(ROOT)}: {link} does not exist" for path in files
              for link in (broken(path, links(path)) if path.suffix == ".md" else missing_pages(path))]
    faults += manual_faults()
    print(*faults, f"{len(files)} files checked", sep="\n")
    return 1 if faults else 0


sys.exit(main())
