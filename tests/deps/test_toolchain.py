#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""An old CMake or Node.js gets an error that says how to install a newer version. The old versions are mocks."""
import json
import shutil
import unittest

from sources import ROOT, CopiedSources


class Toolchain(CopiedSources):
    def copy(self, *scripts: str) -> None:
        for script in scripts:
            self.write(script, (ROOT / script).read_text(), 0o755)

    def test_old_cmake(self) -> None:
        script = self.write("old.cmake", f'set(CMAKE_VERSION 3.25.1)\ninclude("{ROOT}/CMakeLists.txt")\n')
        said = self.expect(1, shutil.which("cmake"), "-P", script)
        self.assertIn("3.25.1", said)
        self.assertIn("deploy/toolchain.sh", said)

    def test_the_presets_let_an_old_cmake_reach_that_error(self) -> None:
        presets = json.loads((ROOT / "CMakePresets.json").read_text())
        self.assertNotIn("cmakeMinimumRequired", presets)
        self.assertLessEqual(presets["version"], 6)  # the newest that Debian 12's CMake reads

    def test_old_node(self) -> None:
        self.copy("deploy/need_node.sh", "src/web/build.sh", "tests/tools/run.sh")
        self.write("bin/node", "#!/bin/sh\necho v18.20.4\n", 0o755)
        for command in ("src/web/build.sh", "--bundle"), ("tests/tools/run.sh", "eslint"):
            self.assertRegex(self.expect(1, *command), r"v18\.20\.4.*deploy/toolchain\.sh")

    def test_newer_node(self) -> None:
        self.copy("deploy/need_node.sh")
        for version in "v26.0.0", "v100.1.0":
            self.write("bin/node", f"#!/bin/sh\necho {version}\n", 0o755)
            self.assertEqual(self.expect(0, "deploy/need_node.sh"), "")


if __name__ == "__main__":
    unittest.main()
