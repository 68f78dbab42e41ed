# SPDX-License-Identifier: Apache-2.0
"""Extracts the code from the manual's pages."""
import pathlib
import re

ROOT = pathlib.Path(__file__).resolve().parents[2]
BLOCK = re.compile(r"^ *(?P<fence>```|~~~)(?P<language>[^\n]*)\n(?P<fenced>.*?)^ *(?P=fence)"
                   r"|^(?P<indented>(?:(?: {4}|\t)[^\n]*\n?)+)|^#+ (?P<heading>[^\n]*)", re.M | re.S)


def blocks(page):
    """Yields (heading, language, text). A shell block yields each command separately, with the language "sh"."""
    heading = ""
    for block in BLOCK.finditer(page.read_text()):
        if block["heading"]:
            heading = block["heading"]
        elif block["language"] not in (None, "", "sh", "bash"):
            yield heading, block["language"], block["fenced"]
        else:
            for line in re.sub(r"\\\n\s*", "", block["indented"] or block["fenced"]).splitlines():
                command = re.sub(r"(^|\s)# .*", "", line).strip()
                if command:
                    yield heading, "sh", command


def spans(page):
    """The inline code, with line breaks removed."""
    return [" ".join(span.split()) for span in re.findall(r"`([^`]+)`", BLOCK.sub("", page.read_text()))]
