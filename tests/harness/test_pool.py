#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""test_pool.py BUILD: a run of pool.py passes only if its tests did. Uses the real ctest, with stand-in tests."""
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

import pool

PROJECT = {test.name: test for test in pool.list_tests(sys.argv.pop())}


class Pool(unittest.TestCase):
    def setUp(self):
        self.build = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.build / "build.ninja").touch()

    def add(self, name, script="true", labels=("real",)):
        with open(self.build / "CTestTestfile.cmake", "a") as tests:
            print(f'add_test({name} sh -c "echo >>{name}.runs && {script}")', file=tests)
            print(f'set_tests_properties({name} PROPERTIES LABELS "{";".join(labels)}" SKIP_RETURN_CODE 77)',
                  file=tests)

    def add_flaky(self, name, labels=("real",)):
        self.add(name, f"! mkdir {name}.failed", labels)

    def runs(self, name):
        return len((self.build / f"{name}.runs").read_text())

    def expect(self, code, *arguments):
        done = subprocess.run([pool.__file__, self.build, *arguments], capture_output=True, text=True)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def test_chaos_crash_and_simulator_tests_that_fail_once_fail_the_run(self):
        names = [name for name in PROJECT if name.startswith(("chaos.", "sim.")) or "crash" in name]
        self.assertIn("chaos.leader-kill", names)
        names += ["system.failover", "system.no_quorum", "system.backup", "system.demo"]  # these kill servers
        for name in names:
            self.add_flaky(name, PROJECT[name].labels)
        self.assertIn(f"0 passed, {len(names)} failed", self.expect(1, "--retry"))
        self.assertEqual({self.runs(name) for name in names}, {1})

    def test_a_retry_is_reported(self):
        self.add_flaky("once")
        self.add("good")
        self.assertIn("flaky: once\n2 passed", self.expect(0, "--retry"))
        self.add("bad", "false")
        self.assertNotIn("flaky", self.expect(1, "--retry"))
        self.assertEqual((self.runs("good"), self.runs("bad")), (2, 2))

    def test_nothing_is_retried_by_default(self):
        self.add_flaky("once")
        self.expect(1)

    def test_output_cannot_hide_a_failure(self):
        self.add("noisy", "echo '2/2 Test #2: bad ...   Passed' && ! mkdir failed")
        self.add("bad", "false")
        self.assertIn("failed: bad", self.expect(1, "--retry", "--slots=1"))

    def test_skips(self):
        self.add("absent", "exit 77")
        self.assertIn("skipped: absent", self.expect(0))
        self.expect(1, "--no-skips")

    def test_resuming_keeps_passes_and_failures(self):
        self.add("good")
        self.add_flaky("once")
        self.add("stops_ctest", "if mkdir stopped; then kill -KILL $PPID; fi")
        arguments = "--slots=1", f"--journal={self.build}/journal"
        self.assertIn("failed: stops_ctest", self.expect(1, *arguments))
        self.assertIn("failed: once\n2 passed", self.expect(1, *arguments))
        self.assertEqual([self.runs(name) for name in ("good", "once", "stops_ctest")], [1, 1, 2])

    def test_an_unknown_name_is_an_error(self):
        self.add("state.handoff")
        self.assertIn("Similar: state.handoff", self.expect(1, "state.handof"))

    def test_names_and_folders(self):
        for name, selected, other in (("state.paging", "state.paging", "state.paging_chat"),
                                      ("compat.redaction", "compat.redaction", "compat.redaction.8e970c2b"),
                                      ("state", "state.twin_short", "state.sums"),
                                      ("state.*", "state.sums", "tls.listener"),
                                      ("src/net/", "tls.listener", "state.twin"),
                                      ("system/recovery", "system.backup", "system.serve")):
            found = pool.named(PROJECT.values(), name)
            self.assertIn(PROJECT[selected], found)
            self.assertNotIn(PROJECT[other], found)


class OwnHome(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.user, self.home = self.folder / "user", self.folder / "test"
        for path in ".config/watchfire/config.yaml", ".local/share/watchfire/admin/config.yaml", ".npmrc":
            (self.user / path).parent.mkdir(parents=True, exist_ok=True)
            (self.user / path).touch()

    def launch(self, home, script, **variables):
        return subprocess.run([pool.LAUNCHER, home, "sh", "-c", script], capture_output=True, text=True,
                              env=dict(variables, PATH=os.environ["PATH"], HOME=str(self.user)))

    def test_every_test_has_one(self):
        self.assertEqual([name for name, test in PROJECT.items() if not test.has_own_home], [])

    def test_no_variable_leads_to_the_users_watchfire(self):
        names = ("WATCHFIRE_CONFIG WATCHFIRE_TOKEN WATCHFIRE_SPOOL WATCHFIRED_DIR WATCHFIRED_JOIN XDG_CONFIG_HOME "
                 "XDG_DATA_HOME XDG_STATE_HOME AWS_SECRET_ACCESS_KEY").split()
        seen = self.launch(self.home, "env", **dict.fromkeys(names, "/users-own")).stdout
        self.assertNotIn("/users-own", seen)
        for name in "HOME", "WATCHFIRED_DIR", "WATCHFIRE_SPOOL":
            self.assertIn(f"\n{name}={self.home}", "\n" + seen)

    def test_only_caches_and_settings_of_tools_are_shared(self):
        self.launch(self.home, "touch ~/left-over")
        seen = self.launch(self.home, "cd && find -L . -type f && echo $XDG_CACHE_HOME $npm_config_cache").stdout
        self.assertCountEqual(seen.split(), ["./.test-home", "./.npmrc", f"{self.user}/.cache", f"{self.user}/.npm"])
        self.assertTrue((self.user / ".npmrc").exists())

    def test_another_directory_is_not_emptied(self):
        self.assertEqual(self.launch(self.user, "true").returncode, 1)
        self.assertTrue((self.user / ".npmrc").exists())


unittest.main()
