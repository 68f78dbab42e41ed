# SPDX-License-Identifier: Apache-2.0
"""The rate limits of the Slack mock (docs.slack.dev/apis/web-api/rate-limits, and each method's page)."""
import time

from .vendor_limits import Limits

TIERS = {"chat.update": 3, "chat.postEphemeral": 4, "conversations.archive": 2, "conversations.create": 2,
         "conversations.invite": 3, "conversations.join": 3, "conversations.setTopic": 2, "pins.add": 2,
         "usergroups.users.update": 2, "users.info": 4, "users.list": 2, "views.open": 4, "views.publish": 4,
         "views.update": 4}
EARLY_SECONDS = 0.5  # by which the clocks of the mock and the cluster may differ


class RateLimited(Exception):
    def __init__(self, seconds):
        super().__init__("ratelimited")
        self.seconds = seconds


class MethodLimits(Limits):
    """Each method has its own limit for the whole workspace. Posts have one for each channel instead."""

    def __init__(self, problems):
        super().__init__()
        self._problems, self._edits_allowed_at = problems, 0

    def admit(self, method):
        if method == "chat.update" and (early := self._edits_allowed_at - time.monotonic()) > EARLY_SECONDS:
            self._problems.append("chat.update came %.1f s before its Retry-After" % early)
        if method in TIERS and (seconds := self.wait("slack_tier_%d" % TIERS[method], method)):
            self.refuse(method, seconds)

    def admit_post(self, channel):
        if seconds := self.wait("slack", channel):
            self.refuse("chat.postMessage", seconds)

    def refuse(self, method, seconds):
        if method == "chat.update":
            self._edits_allowed_at = time.monotonic() + seconds
        raise RateLimited(seconds)
