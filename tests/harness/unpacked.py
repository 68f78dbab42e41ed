# SPDX-License-Identifier: Apache-2.0
"""Servers that deploy/deps.sh only unpacks into .build, because installing their packages would start them."""
import os
import shutil
import sys
from pathlib import Path

UNPACKED = Path(__file__).resolve().parents[2] / ".build"


def command(program, package):
    """The start of the command line that runs the unpacked program, or else an installed one."""
    usr = UNPACKED / package / "usr"
    path = shutil.which(program, path=f"{usr}/bin:{usr}/sbin:{os.environ['PATH']}:/usr/sbin")
    if not path:
        sys.exit(f"{program} is missing: run deploy/deps.sh only {package}")
    libraries = ":".join(map(str, usr.glob("lib/*-linux-*")))  # those that this machine lacks
    return ["env", f"LD_LIBRARY_PATH={libraries}", path] if libraries else [path]
