# SPDX-License-Identifier: Apache-2.0
"""Three nodes and the Slack workspace of harness/slack.py. The other providers are those of harness/providers.py."""
import json
import pathlib
import re

from harness.chat_cluster import ChatCluster
from harness.lib import RESPONDER, check, wait_for
from harness.slack import APP_TOKEN, BOT_TOKEN, SIGNING_SECRET, Slack
from harness.slack_types import type_errors
from harness.pager_cluster import PUBLIC


class SlackCluster(ChatCluster):
    """With Socket Mode, the cluster has no public hostname. Otherwise Slack sends signed requests to the leader."""

    def __init__(self, socket_mode=True, probe_seconds=600):
        super().__init__(probe_seconds)
        self.chat = self.slack = Slack(self.world.tls, self.world.proxy.server_port)
        self.slack.post_signed = None if socket_mode else self.request
        for node in self.nodes if socket_mode else []:
            config = pathlib.Path(node.config)
            config.write_text(config.read_text().replace('  public_url: "%s"\n' % PUBLIC, ""))

    def check_types(self):
        """Checks everything that Slack was sent so far against its own types."""
        errors = type_errors(self.slack.shown)
        check(not errors, errors)

    def connect_slack(self, **fields):
        """Installs the app from Watchfire's manifest, and creates the provider "slack" with these fields."""
        kind = next(kind for kind in self.call("ProviderService/ListProviderKinds")["kinds"] if kind["id"] == "slack")
        self.slack.manifest = json.loads(kind.get("appManifest", "null"))
        self.call("ProviderService/CreateProvider",
                  provider=dict(fields, name="slack", channel="CHANNEL_SLACK", url=self.slack.url))
        self.wf("provider secret slack",
                "%s %s\n" % (BOT_TOKEN, SIGNING_SECRET if self.slack.post_signed else APP_TOKEN))
        if not self.slack.post_signed:
            self.wait_for_connections(self.nodes)

    def wait_for_connections(self, nodes):
        names = sorted(node.name for node in nodes)
        wait_for("one connection from each of %s" % names, lambda: self.slack.connected() == names, 90)

    def responder(self, user, display_name="", role=RESPONDER):
        """Creates a user whom Slack pages at once, and returns the member ID."""
        member = self.slack.add_user("U0" + user.upper())
        self.call("AccessService/GrantRole", name=user, role=role, displayName=display_name)
        contact = self.call("ContactService/CreateContact", contact=dict(
            user=user, channel="CHANNEL_SLACK", address=member, rules=[dict(urgency="URGENCY_HIGH")]))["contact"]
        code = re.search(r"\b\d{6}\b", self.slack.message(member, r"\b\d{6}\b").content)[0]
        self.call("ContactService/VerifyContact", contactId=contact["id"], code=code)
        return member
