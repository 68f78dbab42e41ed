#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""add_release.py can open the next two versions in a copy of today's files."""
import pathlib
import re
import shutil
import tempfile
import unittest

import add_release
from add_release import RELEASED_PAGES, RELEASES, ROOT, Release


class AddRelease(unittest.TestCase):
    def setUp(self):
        self.root = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.release = add_release.read_release(ROOT, "0123abcd" * 5)
        shutil.copytree(ROOT / "deploy", self.root / "deploy")
        for name in {RELEASES, RELEASED_PAGES, *(row[0] for row in add_release.replacements(self.release, "98.0.0"))}:
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            shutil.copy(ROOT / name, self.root / name)

    def text(self, name):
        return (self.root / name).read_text()

    def add(self, release, version):
        add_release.list_release(self.root, release)
        for path, text in add_release.next_files(self.root, release, version).items():
            path.write_text(text)

    def test_two_releases(self):
        old, schema = self.release.version, self.release.schema
        steps = self.text("src/state/core/db/schema.c").count("\n    {\n")
        (self.root / "docs" / "new-page.md").touch()
        (self.root / "deploy/addresses").write_text(f"1{old}.1 watchfire:{old}\n")
        with (self.root / "tests/compat/allowed_differences.toml").open("a") as allowed:
            allowed.write('\n[[allowed]]\nreason = "Reworded."\n')

        self.add(self.release, "98.0.0")
        self.add(add_release.read_release(self.root, "4567cdef"), "99.0.0")

        self.assertEqual(add_release.read_release(self.root, ""), Release("", "99.0.0", schema + 2, "98.0.0"))
        self.assertEqual(self.text(RELEASES).splitlines()[-2:], [f"0123abcd {schema}", f"4567cdef {schema + 1}"])
        self.assertIn(f"WF_SCHEMA_{schema} = {schema}, // release {old}\n", self.text("src/base/version.h"))
        self.assertEqual(self.text("src/state/core/db/schema.c").count("\n    {\n"), steps + 2)
        self.assertEqual(re.findall(r"^## (.*)", self.text("docs/CHANGELOG.md"), re.M)[:3],
                         ["99.0.0 (unreleased)", "98.0.0", old])
        self.assertIn(f"share schema version {schema + 2}.", self.text("docs/CONTRIBUTING.md"))
        self.assertRegex(self.text("docs/reference/compatibility.md"),
                         rf"\| 99.0.0 \| see .* \| {schema + 2} \| \d+ \| \|\n"
                         rf"\| 98.0.0 \| 4567cdef \| {schema + 1} \| \d+ \| .*upgrade.* \|\n"
                         rf"\| {old} \| 0123abcd \| {schema} \|")
        self.assertIn("to 99.0.0 one server at a time", self.text("docs/operate/upgrading.md"))
        self.assertNotIn(old, self.text("docs/operate/upgrading.md"))
        self.assertIn('appVersion: "99.0.0"', self.text("deploy/helm/watchfire/Chart.yaml"))
        self.assertEqual(self.text("deploy/addresses"), f"1{old}.1 watchfire:99.0.0\n")
        self.assertIn("new-page.md", self.text(RELEASED_PAGES).splitlines())
        self.assertNotIn("Reworded.", self.text("tests/compat/allowed_differences.toml"))

    def test_a_second_attempt_lists_the_release_once(self):
        for _ in range(2):
            add_release.list_release(self.root, self.release)
        self.assertEqual(self.text(RELEASES).count("0123abcd"), 1)

    def test_a_release_needs_its_own_schema_version(self):
        with self.assertRaisesRegex(SystemExit, "its own schema version"):
            add_release.list_release(self.root, Release("0123abcd", "98.0.0", self.release.schema - 1, ""))

    def test_a_file_that_has_changed_its_form_is_named(self):
        (self.root / "docs/CHANGELOG.md").write_text("# Changelog\n")
        with self.assertRaisesRegex(SystemExit, "docs/CHANGELOG.md has nothing that matches"):
            add_release.next_files(self.root, self.release, "98.0.0")


unittest.main()
