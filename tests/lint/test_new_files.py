#!/usr/bin/python3
"""new_files.py picks the right files, and each of its linters can fail."""
import os
import tempfile
import unittest
from pathlib import Path

from new_files import added_after, findings, git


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
