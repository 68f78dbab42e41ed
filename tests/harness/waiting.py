# SPDX-License-Identifier: Apache-2.0
"""Tests share the machine, so they wait for conditions, never for a fixed time."""
import sys
import time


def wait_for(what, condition, seconds=20, pause=None):
    """Returns the condition's first true result, or fails the test.

    Without a pause, a long wait checks less often: many conditions start a process or a TLS handshake.
    """
    began = time.monotonic()
    while not (result := condition()):
        waited = time.monotonic() - began
        if waited > seconds:
            sys.exit("FAILED: waited %d s for %s" % (seconds, what))
        time.sleep(min(max(waited / 5, 0.05), 0.5) if pause is None else pause)
    return result
