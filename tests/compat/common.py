# SPDX-License-Identifier: Apache-2.0
"""Where the releases and their fixtures are. Importing this module also makes tests/system/lib.py importable."""
import contextlib
import functools
import pathlib
import re
import sqlite3
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]
RELEASES = [folder for line in (HERE / "releases.txt").read_text().splitlines()
            if (folder := HERE / line.split()[0]).exists()]
sys.path.append(str(ROOT / "tests" / "system"))


@functools.cache
def release_build():
    """The build folder of the latest release."""
    return pathlib.Path(subprocess.check_output([HERE / "release.sh"], text=True).strip())


def release_sources():
    cache = (release_build() / "CMakeCache.txt").read_text()
    return pathlib.Path(re.search(r"^CMAKE_HOME_DIRECTORY:INTERNAL=(.*)", cache, re.M)[1])


def schema_version(sources):
    """The newest schema version that a source tree knows."""
    headers = [sources / "src/base/version.h", sources / "src/state/schema.h"]
    text = "".join(path.read_text() for path in headers if path.exists())
    return int(re.search(r"WF_SCHEMA_VERSION = (?:WF_SCHEMA_)?(\d+)", text)[1])


def query_state(data_dir, sql):
    with contextlib.closing(sqlite3.connect(f"file:{data_dir}/state/state.db?mode=ro", uri=True)) as state:
        return state.execute(sql).fetchall()


def stored_schema(data_dir):
    return query_state(data_dir, "PRAGMA user_version")[0][0]
