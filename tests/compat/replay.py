#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The logs that each release recorded replay to the same digests, timers and rows."""
import sys

import common
import recording

passed = [recording.replay(f"{release.commit}/{name}", entries, release if "--with-release" in sys.argv else None)
          for release in common.RELEASES for name, entries in recording.load(release.fixtures / "logs.json.xz").items()]
sys.exit(0 if passed and all(passed) else 1)
