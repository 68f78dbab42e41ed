# SPDX-License-Identifier: Apache-2.0
"""What the clusters with a mock of Slack and of Microsoft Teams share."""
import http.client
import json
import re
import shlex
import ssl
import subprocess

from harness.lib import InitCluster, check, watchfire
from harness.pager_cluster import Pager
from harness.proxied_mock import wait


def shows(text, pattern):
    print(text, flush=True)
    check(re.search(pattern, text, re.S), "expected %r" % pattern)


def answers(reply, pattern):
    """Waits until the person who has typed or pressed is shown a text that matches, and returns it."""
    text = wait(lambda: "%r among %s" % (pattern, reply.texts),
                lambda: [text for text in reply.texts if re.search(pattern, text, re.S)])[0]
    print(text, flush=True)
    return text


class ChatCluster(Pager):
    """A subclass sets `chat` to its mock. The other providers are those of harness/providers.py."""

    def __init__(self, probe_seconds=600):
        super().__init__("  provider_probe_seconds: %d\n  last_gasp_seconds: 6\n" % probe_seconds)

    def __exit__(self, kind, *rest):
        super().__exit__(kind, *rest)
        name = type(self.chat).__name__
        if self.chat.problems:
            print("%s would refuse: %s" % (name, self.chat.problems))
        check(kind or not self.chat.problems, "the app breaks the rules of " + name)

    def start_node(self, node, prefix=()):
        InitCluster.start_node(self, node, [*self.chat.environment(node.name), *prefix])

    def request(self, path, body, headers, node=None, method="POST"):
        """Sends a request without a client certificate, by default to the leader. Returns (status, text)."""
        connection = http.client.HTTPSConnection((node or self.leader()).admin,
                                                 context=ssl.create_default_context(cafile=self.ca), timeout=60)
        connection.request(method, path, body, headers)
        answer = connection.getresponse()
        return answer.status, answer.read().decode()

    def monitor(self, key, summary, node=None):
        """Sends a critical alert with that integration key, as a monitoring system does."""
        event = dict(routing_key=key, event_action="trigger", dedup_key=summary,
                     payload=dict(summary=summary, source="prometheus", severity="critical"))
        status, text = self.request("/v2/enqueue", json.dumps(event), {"Content-Type": "application/json"}, node)
        check(status == 202, text)

    def wf(self, line, given="", user="root"):
        out = subprocess.check_output([watchfire.binary("watchfire"), "--config",
                                       "%s/users/%s/config.yaml" % (self.made, user),
                                       "--timeout", "60"] + shlex.split(line), input=given.encode()).decode()
        print("$ watchfire %s\n%s" % (line, out), end="", flush=True)
        return out

    def service(self, name, user):
        """Creates a service that pages that user, and returns its integration key."""
        self.call("PolicyService/CreatePolicy", policy=dict(name=name, steps=[dict(users=[user], wait="3600s")]))
        self.call("ServiceService/CreateService", service=dict(name=name, policy=name))
        self.call("ServiceService/CreateRoutingKey", service=name, secret=name.ljust(32, "x"))
        return name.ljust(32, "x")
