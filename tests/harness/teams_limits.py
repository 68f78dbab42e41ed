# SPDX-License-Identifier: Apache-2.0
"""The rate limits of the Teams mock (learn.microsoft.com/microsoftteams/platform/bots/how-to/rate-limit)."""
import collections
import math
import time

# (seconds, most requests in them). The first three count for each conversation.
WINDOWS = dict(send=[(1, 7), (2, 8), (30, 60), (3600, 1800)], create=[(1, 7), (2, 8), (30, 60), (3600, 1800)],
               read=[(1, 14), (2, 16), (30, 120), (3600, 3600)], tenant=[(1, 50)])


class WindowLimits:
    """exceeded has the kind and the conversation of each refused request."""

    def __init__(self):
        self.exceeded, self._times = [], collections.defaultdict(list)

    def wait(self, kind, conversation):
        """Counts a request. Returns 0 if it is allowed, or else the whole seconds until it would be."""
        now, counters = time.monotonic(), [(kind, conversation), ("tenant", None)]
        for counter in counters:
            times = self._times[counter]
            waits = [times[-most] + seconds - now for seconds, most in WINDOWS[counter[0]] if len(times) >= most]
            if max(waits, default=0) > 0:
                self.exceeded.append(counter)
                return math.ceil(max(waits))
        for counter in counters:
            self._times[counter].append(now)
        return 0
