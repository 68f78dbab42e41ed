#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A test gets the packages of all its files, and check_needs.py finds what the table has forgotten."""
import unittest

from check_needs import Needs, pool, problems
from sources import CopiedSources

TABLE = """[ALWAYS]
programs = cp
[python3-grpcio]
modules = grpc
[strace]
programs = strace
"""


class Table(CopiedSources):
    def examine(self, files, rows=""):
        """The packages of a test that runs tests/a/a.py or test_a.c, and the problems of the table."""
        for path, text in {"needs.ini": TABLE + rows, "a/a.py": "", **files}.items():
            self.write("tests/" + path, text)
        needs, test = Needs(self.root), pool.Test(1, "a.a", [f"{self.root}/tests/a/a.py"], {"tests/a"}, False)
        return needs.of_tests([test]), "\n".join(problems(needs, [test]))

    def test_imports_and_scripts_are_followed(self):
        files = {"a/a.py": "from harness import b", "harness/b.py": "def f():\n    from . import c",
                 "harness/c.py": "SCRIPT = ROOT / 'tests/d/d.sh'", "d/d.sh": 'node "$here/e.mjs"',
                 "d/e.mjs": "run('../f.py');", "f.py": "import grpc.aio"}
        self.assertEqual(self.examine(files), ({"python3-grpcio"}, ""))

    def test_comments_are_not_followed(self):
        files = {"a/a.py": '"""b.py"""\n# strace\nrun("c.sh")', "a/c.sh": "# strace b.py", "a/b.py": "import unknown"}
        self.assertEqual(self.examine(files), (set(), ""))

    def test_a_forgotten_program(self):
        files = {"a/a.py": "import harness.b", "harness/b.py": "run('strace -f true')"}
        self.assertIn("tests/harness/b.py names strace", self.examine(files)[1])
        self.assertEqual(self.examine(files, "used_by = tests/harness/*"), ({"strace"}, ""))
        self.assertEqual(self.examine(files, "only_named_by = tests/harness/b.py"), (set(), ""))

    def test_an_exception_covers_programs_but_not_imports(self):
        files = {"a/a.py": "import grpc\ndef unused():\n    run('strace')"}
        self.assertEqual(self.examine(files, "used_by = tests/a/a.py\n[NEVER RUN]\na.* = *"), ({"python3-grpcio"}, ""))

    def test_a_program_that_a_unit_test_runs(self):
        self.assertIn("test_a.c names strace", self.examine({"a/test_a.c": 'system("/usr/bin/strace true");'})[1])

    def test_what_the_table_does_not_know(self):
        _, found = self.examine({"a/a.py": "import numpy\nsubprocess.run(['gdb'])\nsubprocess.run(['cp'])"})
        self.assertRegex(found, "^tests/a/a.py imports numpy.*\ntests/a/a.py runs gdb.*$")
        self.assertIn("b.mjs runs gdb", self.examine({"a/a.py": "run('b.mjs')", "a/b.mjs": "spawn('gdb', []);"})[1])

    def test_a_script_that_is_loaded_dynamically(self):
        files = {"a/plugins/b.py": "import grpc"}
        self.assertIn("b.py needs python3-grpcio, but no test seems to use it", self.examine(files)[1])
        self.assertEqual(self.examine(files, "[LOADS]\ntests/a/a.py = tests/a/plugins/*"), ({"python3-grpcio"}, ""))

    def test_a_file_that_has_moved(self):
        self.assertIn("no test uses tests/old.py", self.examine({}, "used_by = tests/old.py")[1])


unittest.main()
