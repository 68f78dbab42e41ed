#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Usage: add_release.py COMMIT NEXT_VERSION

Records the release at COMMIT for the compatibility tests, and opens the next version and schema version in the
sources, deploy/ and the docs. The product in this checkout must still be that of COMMIT. If a recording step fails,
fix the cause and run this again. See "Adding a release" in README.md.
"""
import os
import re
import subprocess
import sys
from dataclasses import dataclass
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
BUILD = ROOT / ".build/release"
PRODUCT = ["CMakeLists.txt", "deploy", "proto", "src", ":!src/proto/released_numbers.inc"]
RELEASES = "tests/compat/releases.txt"
VERSIONS = "docs/reference/compatibility.md"
RELEASED_PAGES = "tests/lint/released_pages.txt"


@dataclass(frozen=True)
class Release:
    commit: str
    version: str
    schema: int
    previous_version: str


def read_release(root: Path, commit: str) -> Release:
    """The release whose sources are in root."""
    version, = re.findall(r"project\(watchfire VERSION (\S+)", (root / "CMakeLists.txt").read_text())
    header = (root / "src/base/version.h").read_text()
    schema, = re.findall(r"WF_SCHEMA_VERSION = WF_SCHEMA_(\d+)", header)
    return Release(commit[:8], version, int(schema), re.findall(r"// release (\S+)", header)[-1])


def list_release(root: Path, release: Release) -> None:
    listed = (root / RELEASES).read_text()
    commit, schema = listed.split()[-2:]
    if (commit, int(schema)) == (release.commit, release.schema):  # by an earlier attempt
        return
    if int(schema) >= release.schema or commit == release.commit:
        sys.exit(f"{RELEASES} already ends with {commit} at schema {schema}: each release is added once, "
                 "and needs its own schema version")
    (root / RELEASES).write_text(f"{listed}{release.commit} {release.schema}\n")


def version_pattern(version: str) -> str:
    """Does not match within a longer number, such as an IP address."""
    return rf"(?<![\d.]){re.escape(version)}(?!\.?\d)"


def replacements(release: Release, version: str) -> list[tuple[str, str, str]]:
    """(file, pattern, replacement). Each pattern must occur."""
    old, schema, next_schema = version_pattern(release.version), release.schema, release.schema + 1
    return [
        ("CMakeLists.txt", rf"(project\(watchfire VERSION ){old}", rf"\g<1>{version}"),
        ("src/base/version.h", rf"( +)(WF_SCHEMA_{schema} = {schema},)\n +WF_SCHEMA_VERSION = WF_SCHEMA_{schema}",
         rf"\1\2 // release {release.version}\n\1WF_SCHEMA_{next_schema} = {next_schema},\n"
         rf"\1WF_SCHEMA_VERSION = WF_SCHEMA_{next_schema}"),
        ("src/state/core/db/schema.c", r"(?s)(steps\[WF_SCHEMA_VERSION\] = {\n.*?\n)};",
         rf"\1    {{\n        // Schema {next_schema}\n        NULL,\n    }},\n}};"),
        ("docs/CHANGELOG.md", rf"(?m)^## {old}( \(unreleased\))?$",
         f"## {version} (unreleased)\n\nThis release migrates the cluster to schema {next_schema}. "
         f"See [Upgrading](operate/upgrading.md).\n\n## {release.version}"),
        ("docs/CONTRIBUTING.md", rf"(share schema version |WF_SCHEMA_){schema}\b", rf"\g<1>{next_schema}"),
        ("docs/CONTRIBUTING.md", rf"(world_schema = ){schema - 1}\b", rf"\g<1>{schema}"),
        ("docs/operate/upgrading.md", rf"(schema version |Watchfire-Schema: ){schema}\b", rf"\g<1>{next_schema}"),
        (VERSIONS, rf"(\(commit \w+, schema ){schema}", rf"\g<1>{next_schema}"),
        *[(page, r"(?<!\| )" + version_pattern(before), after)  # in sentences, but not in the table
          for page in ("docs/operate/upgrading.md", VERSIONS)
          for before, after in ((release.version, version), (release.previous_version, release.version))],
        # The table gains a row, and the upgrade paths of the two newest releases each move up by one.
        (VERSIONS, rf"(?m)^\| {old} (\|[^|]*\|) {schema} (\| \d+ \|) \|\n(.*\|)(.*\|\n)(.*\|)(.*\|\n)",
         rf"| {version} \1 {next_schema} \2 |\n| {release.version} | {release.commit} | {schema} \2\4\3\6\5\6"),
        ("tests/compat/allowed_differences.toml", r"(?s)\A((?:#[^\n]*\n)+).*", r"\1")]


def next_files(root: Path, release: Release, version: str) -> dict[Path, str]:
    """The new text of each file that changes when the next version is opened."""
    texts: dict[Path, str] = {}
    for name, pattern, replacement in replacements(release, version):
        path = root / name
        texts[path], count = re.subn(pattern, replacement, texts.get(path) or path.read_text())
        if not count:
            sys.exit(f"{name} has nothing that matches {pattern}: update replacements() in add_release.py")
    for path in (root / "deploy").rglob("*"):
        if path.is_file() and release.version.encode() in path.read_bytes():
            texts[path] = re.sub(version_pattern(release.version), version, path.read_text())
    heading, *pages = (root / RELEASED_PAGES).read_text().splitlines()
    pages += [str(page.relative_to(root / "docs")) for page in root.glob("docs/**/*.md")]
    texts[root / RELEASED_PAGES] = "\n".join([heading, *sorted(set(pages)), ""])
    return texts


def record() -> None:
    env = dict(os.environ, WF_RELEASE_BUILD=str(BUILD))
    env.pop("WF_RELEASE", None)
    for command in (["cmake", "--preset", "release"], ["cmake", "--build", str(BUILD)],
                    ["tests/baseline/baseline.py", str(ROOT), str(BUILD)],
                    ["tests/compat/make_fixtures.py"], ["tests/compat/make_logs.py"]):
        print("$", *command, flush=True)
        if subprocess.run(command, cwd=ROOT, env=env, check=False).returncode:
            sys.exit(f"{command[0]} failed: fix the cause, and run add_release.py again")


def main(name: str, version: str) -> None:
    found = subprocess.run(["git", "-C", ROOT, "rev-parse", "--quiet", "--verify", name + "^{commit}"],
                           stdout=subprocess.PIPE, text=True, check=False)
    if found.returncode:
        sys.exit(f"{name} is not a commit or tag of this clone")
    release = read_release(ROOT, found.stdout)
    if subprocess.run(["git", "-C", ROOT, "diff", "--quiet", name, "--", *PRODUCT], check=False).returncode:
        sys.exit(f"the product has changed since {name} (see `git diff {name}`): run this on a branch from {name}")
    if [*map(int, version.split("."))] <= [*map(int, release.version.split("."))]:
        sys.exit(f"the next version must be higher than {release.version}")
    texts = next_files(ROOT, release, version)  # first, because this may fail, and recording takes minutes
    list_release(ROOT, release)
    record()
    for path, text in texts.items():
        path.write_text(text)
    print(f"{release.version} is recorded, and {version} is open at schema {release.schema + 1}. "
          "Run tests/run.sh compat baseline, and commit everything.")


if __name__ == "__main__":
    if len(sys.argv) != 3 or not re.fullmatch(r"\d+\.\d+\.\d+", sys.argv[2]):
        sys.exit(__doc__)
    main(sys.argv[1], sys.argv[2])
