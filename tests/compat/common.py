# SPDX-License-Identifier: Apache-2.0
"""Where the releases and their fixtures are. Importing this module also makes tests/harness importable."""
import contextlib
import dataclasses
import functools
import os
import pathlib
import re
import sqlite3
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[1]
sys.path.append(str(ROOT / "tests"))


@dataclasses.dataclass(frozen=True)
class Release:
    commit: str
    schema: int

    @property
    def fixtures(self):
        return HERE / self.commit

    @functools.cached_property
    def build(self):
        """The folder with the release's binaries. The first use may build them."""
        return pathlib.Path(subprocess.check_output([HERE / "release.sh", self.commit], text=True).strip())

    @functools.cached_property
    def sources(self):
        if self.build.parent.parent.name.startswith(self.commit):  # release.sh's cache, which may have been copied
            return self.build.parent.parent
        cache = (self.build / "CMakeCache.txt").read_text()
        return pathlib.Path(re.search(r"^CMAKE_HOME_DIRECTORY:INTERNAL=(.*)", cache, re.M)[1])


RELEASES = [Release(commit, int(schema))
            for commit, schema in map(str.split, (HERE / "releases.txt").read_text().splitlines())]
# The release under test: the commit in WF_RELEASE, or the latest.
RELEASE = {release.commit: release for release in RELEASES}.get(os.environ.get("WF_RELEASE", RELEASES[-1].commit))
if not RELEASE:
    sys.exit(f"WF_RELEASE={os.environ['WF_RELEASE']} is not a commit in tests/compat/releases.txt")
# The newest schema version of this build.
SCHEMA = int(re.search(r"WF_SCHEMA_VERSION = WF_SCHEMA_(\d+)", (ROOT / "src/base/version.h").read_text())[1])


def open_state(data_dir):
    return contextlib.closing(sqlite3.connect(f"file:{data_dir}/state/state.db?mode=ro", uri=True))


def query_state(data_dir, sql):
    with open_state(data_dir) as state:
        return state.execute(sql).fetchall()


def stored_schema(data_dir):
    return query_state(data_dir, "PRAGMA user_version")[0][0]
