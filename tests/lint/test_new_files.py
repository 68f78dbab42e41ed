#!/usr/bin/python3
"""new_files.py picks the right files, and each of its linters can fail."""
import os
import tempfile
import unittest
from pathlib import Path
from unittest import mock

from new_files import added_after, cache_key, commands, findings, generated_types, git


def commit():
    git("add", "-A")
    git("-c", "user.name=test", "-c", "user.email=test@example.org", "-c", "commit.gpgsign=false", "commit", "-qm", "x")
    return git("rev-parse", "HEAD")[0]


class NewFiles(unittest.TestCase):
    def setUp(self):
        os.chdir(self.enterContext(tempfile.TemporaryDirectory()))
        self.addCleanup(os.chdir, "/")

    def test_an_old_file_stays_exempt_when_it_is_moved_and_rewritten(self):
        git("init", "-q")
        Path("old.py").write_text("import os\n")
        release = commit()
        git("mv", "old.py", "moved.py")
        commit()
        Path("moved.py").write_text("something = 'else'\n")
        Path("new.py").write_text("new = 1\n")
        commit()
        Path("untracked.py").touch()
        self.assertEqual(added_after(release), ["new.py", "untracked.py"])

    def test_a_new_header_is_checked_with_its_source_also_after_that_has_passed(self):
        Path("src").mkdir()
        Path("src/old.h").write_text("#define OLD(x) x * 2\n")
        Path("src/new.h").write_text("int f(void);\n")
        Path("src/new.c").write_text('#include "new.h"\n#include "old.h"\n')
        paths = ["src/new.c", "src/new.h"]
        self.assertEqual(findings(paths), [])
        self.assertEqual([files for _, files in commands(paths) if files], [["src/new.c"]])
        Path("src/new.h").write_text("#define NEW(x) x * 2\n")
        self.assertIn("macro-parentheses", "".join(findings(paths)))
        self.assertIn("macro-parentheses", "".join(findings(["src/new.h"])))

    def test_a_changed_message_affects_only_the_files_that_name_it(self):
        Path("team.c").write_text("Wf__Team team;\n")
        before = cache_key([], "team.c")
        for message, same in ("Wf__Command", True), ("Wf__Team", False):
            with mock.patch.dict(generated_types(), {message: generated_types()[message] + "int more;"}):
                self.assertEqual(cache_key([], "team.c") == before, same)

    def test_each_linter_reports_a_mistake(self):
        mistakes = {"a.c": ("int f(void) { int *p = 0; return *p; }\n", "NullDereference"),
                    "script": ("#!/bin/sh\necho $1\n", "SC2086"),
                    "a.mjs": ("missing();\n", "no-undef"),
                    "a.ts": ("export let a: any;\n", "no-explicit-any"),
                    "A.svelte": ("<script lang='ts'>const a: string = '';</script>{@html a}\n", "no-at-html-tags"),
                    "a.css": ("a{color:red}\n", "[warn] a.css"),
                    "a.py": ("import os\n", "F401"),
                    "b.py": ("def f(x):\n    return x\n", "no-untyped-def")}
        for path, (text, _) in mistakes.items():
            Path(path).write_text(text)
        output = "\n".join(findings(list(mistakes)))
        for _, rule in mistakes.values():
            self.assertIn(rule, output)


unittest.main()
