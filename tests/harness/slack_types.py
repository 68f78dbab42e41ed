# SPDX-License-Identifier: Apache-2.0
"""Checks messages and views against Slack's own TypeScript types, npm's @slack/types."""
import fcntl
import json
import pathlib
import subprocess
import tempfile

from . import block_kit
from .lib import npm_folder

# The package's AnyBlock accepts any object with a type, so blocks are checked against KnownBlock.
HEAD = """import type { HomeView, KnownBlock, MessageAttachment, ModalView } from '@slack/types';
type Known<T> = Omit<T, 'blocks'> & { blocks?: KnownBlock[] };
"""


def _typed(value):
    if value.get("type") in block_kit.VIEWS:
        yield "Known<%s>" % ("ModalView" if value["type"] == "modal" else "HomeView"), value
    else:
        yield "KnownBlock[]", value.get("blocks", [])
        yield "Known<MessageAttachment>[]", value.get("attachments", [])


def type_errors(values):
    """Returns what the compiler says about these messages and views, with the source of each line; or ""."""
    lines = HEAD.splitlines() + ["export const v%d: %s;" % (i, line) for i, line in enumerate(sorted(
        {"%s = %s" % (name, json.dumps(part)) for value in values for name, part in _typed(value) if part}))]
    with open(__file__) as lock:  # tests share the folder
        fcntl.flock(lock, fcntl.LOCK_EX)
        folder = npm_folder("slack_types")
    with tempfile.NamedTemporaryFile("w", suffix=".ts", dir=folder) as source:
        pathlib.Path(source.name).write_text("\n".join(lines))
        done = subprocess.run(["node", "node_modules/typescript/bin/tsc", "--noEmit", "--strict", "--skipLibCheck",
                               "--ignoreConfig", "--module", "nodenext", source.name], cwd=folder, capture_output=True,
                              text=True)
    blamed = [line for i, line in enumerate(lines, 1) if ".ts(%d," % i in done.stdout]
    return "\n".join([done.stdout + done.stderr] + blamed) if done.returncode else ""
