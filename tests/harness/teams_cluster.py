# SPDX-License-Identifier: Apache-2.0
"""Three nodes and the Microsoft Teams tenant of harness/teams.py."""
import base64
import io
import itertools
import json
import zipfile

from harness.chat_cluster import ChatCluster
from harness.lib import RESPONDER, check, wait_for
from harness.teams import Teams
from harness.teams_identity import CLIENT, CLIENT_SECRET, TENANT
from harness.teams_sdks import sdk_errors

ENDPOINT = "/chat/teams/teams"


class TeamsCluster(ChatCluster):
    """An activity goes to the node that is passed as `via`. By default, the running nodes take turns."""

    def __init__(self, probe_seconds=600):
        super().__init__(probe_seconds)
        self.chat = self.teams = Teams(self.world.tls, self.world.proxy.server_port)
        self.teams.post_activity, self._turns = self._post_activity, itertools.cycle(self.nodes)

    def __exit__(self, kind, *rest):
        super().__exit__(kind, *rest)
        outside = [host for host in self.teams.destinations if not host.startswith(("127.0.0.1:", "localhost:"))]
        check(kind or not outside, "the proxy was asked for %s" % outside)

    def _post_activity(self, body, headers, via):
        return self.request(ENDPOINT, body, headers, via or next(node for node in self._turns if node.process.alive()))

    def connect_teams(self, **fields):
        """Creates the provider "teams" with these fields. A team owner then adds the app to the first team."""
        self.call("ProviderService/CreateProvider", provider=dict(
            fields, name="teams", channel="CHANNEL_TEAMS_BOT", url=self.teams.url, tenantId=TENANT, clientId=CLIENT))
        self.wf("provider secret teams", CLIENT_SECRET + "\n")
        self.settle()
        self.teams.install(self.teams.add_user("Owner"), self.teams.team)
        wait_for("the list of the team's channels", lambda: "Acme/pages" in self.condition().get("channels", []), 60)

    def condition(self):
        return self.call("ProviderService/GetProvider", name="teams").get("condition", {})

    def manifest(self):
        package = base64.b64decode(self.call("ProviderService/GetProviderSetup", name="teams")["appPackage"])
        return json.loads(zipfile.ZipFile(io.BytesIO(package)).read("manifest.json"))

    def check_types(self):
        """Checks the manifest, and every card that Teams was sent so far, with Microsoft's own packages."""
        errors = sdk_errors("cards.mjs", cards=self.teams.shown, manifest=self.manifest())
        check(not errors, errors)

    def responder(self, user, display_name="", role=RESPONDER):
        """Creates a user whom Teams pages at once, and returns the member ID."""
        return self.responders({user: display_name}, role)[0]

    def responders(self, display_names, role=RESPONDER):
        members = [self.teams.add_user(name or user, user + "@example.org") for user, name in display_names.items()]
        for user, name in display_names.items():
            self.call("AccessService/GrantRole", name=user, role=role, displayName=name)
            self.call("AccountService/SetLoginEmail", user=user, email=user + "@example.org")
        for user in display_names:
            wait_for("the match of " + user, lambda: self.is_matched(user), 90)
            self.call("ContactService/CreateContact",
                      contact=dict(user=user, channel="CHANNEL_TEAMS_BOT", rules=[dict(urgency="URGENCY_HIGH")]))
        return members

    def is_matched(self, user):
        return "CHANNEL_TEAMS_BOT" in self.call("ContactService/ListContacts", user=user).get("matchedChannels", [])
