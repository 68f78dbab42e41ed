# SPDX-License-Identifier: Apache-2.0
"""The rate limits that the mocks of notification vendors enforce by default, with their sources."""
import math
import threading
import time

# (burst, requests per second). Slack and Telegram allow "short bursts" without a number, so 20 is an assumption.
RATES = dict(
    slack=(20, 1),  # per channel: docs.slack.dev/apis/web-api/rate-limits
    slack_tier_2=(10, 20 / 60),  # these three per method and workspace, from the same page; the bursts are assumptions
    slack_tier_3=(20, 50 / 60),
    slack_tier_4=(50, 100 / 60),
    telegram=(20, 1),  # per chat: core.telegram.org/bots/faq
    telegram_group=(20, 20 / 60),  # the same page
    teams=(4, 4),  # per webhook: Microsoft Learn, on rate limits for connectors
    google_chat=(1, 1),  # per space: Google's guide to Chat webhooks
    discord=(5, 2.5),  # per webhook, as its users report; Discord publishes limits only in response headers
    matrix=(10, 0.2),  # per account: the default of Synapse's rc_message
    ntfy=(60, 0.2))  # per IP address: the defaults of visitor-request-limit-burst and -replenish


class Refusal(Exception):
    """A response with which the vendor refuses a message. The message is not recorded."""

    def __init__(self, status, body, retry_after=0):
        self.response = status, body
        self.headers = b"Retry-After: %d\r\n" % retry_after if retry_after else b""


def require(condition, status, body):
    if not condition:
        raise Refusal(status, body)


class Limits:
    """A test of a paid plan or a tuned server may change `rates`. `exceeded` has the vendor of each refused request."""

    def __init__(self):
        self.rates, self.exceeded, self._full_at, self._lock = dict(RATES), [], {}, threading.Lock()

    def wait(self, vendor, scope):
        """Counts a request. Returns 0 if it is allowed, or else the whole seconds until it would be."""
        if vendor not in self.rates:
            return 0
        burst, rate = self.rates[vendor]
        with self._lock:
            now = time.monotonic()
            backlog = max(self._full_at.get((vendor, scope), now) - now, 0)
            if (seconds := backlog - (burst - 1) / rate) > 0:
                self.exceeded.append(vendor)
                return math.ceil(seconds)
            self._full_at[vendor, scope] = now + backlog + 1 / rate
            return 0
