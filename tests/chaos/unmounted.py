#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""No fault reaches the machine's own disk through the folder of a disk that is not mounted."""
import os
import sys
import tempfile
import unittest
from unittest import mock

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "chaos", "storage"))
import disk  # noqa: E402


class Unmounted(unittest.TestCase):
    def test_faults_are_refused(self):
        harm = AssertionError("the machine's disk would have been hit")
        with tempfile.TemporaryDirectory() as folder, mock.patch("fcntl.ioctl", side_effect=harm), \
                mock.patch("os.posix_fallocate", side_effect=harm):
            gone = disk.Disk.__new__(disk.Disk)
            gone.path = folder
            for fault in (gone.power_cut, gone.freeze, gone.fill):
                self.assertRaisesRegex(OSError, "is not mounted", fault)


unittest.main()
