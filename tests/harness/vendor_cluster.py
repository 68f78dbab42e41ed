# SPDX-License-Identifier: Apache-2.0
"""Three nodes whose providers are the mocks of harness/vendors.py. For the tests in paging/."""
import http.client
import json
import pathlib
import re
import shutil

from harness.lib import RESPONDER, wait_for
from harness.vendors import Vendors
from harness.pager_cluster import PUBLIC, Pager

# A contact method's address, and where the mock records its messages.
CHATS = dict(teams=("teams:ada@example.org", "teams"), discord=("discord:803511", "discord"),
             google_chat=("google_chat:1234", "google_chat"), telegram=("1001", "1001"),
             matrix=("!ada:example.org", "!ada:example.org"))


class VendorCluster(Pager):
    def __init__(self, public=True, probe_seconds=600):
        super().__init__("  provider_probe_seconds: %d\n  last_gasp_seconds: 6\n" % probe_seconds)
        self.vendors = Vendors(self.world)
        shutil.copy(pathlib.Path(__file__).resolve().parents[2] / "deploy/notify-apprise", self.world.programs)
        for node in [] if public else self.nodes:
            config = pathlib.Path(node.config)
            config.write_text(config.read_text().replace('  public_url: "%s"\n' % PUBLIC, ""))

    def vendor(self, channel, name=None, **more):
        provider, secret = self.vendors.provider(channel, name or channel)
        self.call("ProviderService/CreateProvider", provider=dict(provider, **more))
        self.call("ProviderService/SetProviderSecret", name=provider["name"], secret=secret)

    def responder(self, user, contacts):
        """Creates a user with contact methods like those in CHATS, and a service of the same name that pages them."""
        self.grant_role(user, RESPONDER)
        for channel, (address, inbox) in contacts.items():
            contact = self.call("ContactService/CreateContact", contact=dict(
                user=user, channel="CHANNEL_" + channel.upper(), address=address, noUpdates=True,
                rules=[dict(urgency="URGENCY_HIGH")]))["contact"]
            code = re.search(r" (\d{6})", self.take(inbox).text.replace(", ", ""))[1]
            self.call("ContactService/VerifyContact", contactId=contact["id"], code=code)
        self.call("PolicyService/CreatePolicy", policy=dict(name=user, steps=[dict(users=[user], wait="3600s")]))
        self.call("ServiceService/CreateService", service=dict(name=user, policy=user))

    def trigger(self, service, summary):
        signal = dict(summary=summary, severity="ALERT_SEVERITY_CRITICAL")
        return self.call("AlertService/TriggerAlert", service=service, signal=signal)["alert"]["id"]

    def acknowledged_by(self, alert):
        return self.call("AlertService/GetAlert", alertId=alert)["alert"].get("acknowledgedBy")

    def press(self, user, data):
        """Presses a button in Telegram, and returns the bot's answer."""
        query = self.vendors.press(user, data)
        return wait_for("the bot's answer", lambda: self.vendors.toasts.get(query), 60)

    def webhook(self, url, body, headers=None):
        """Posts to the first node, by default with Telnyx's signature: (status, text)."""
        def once():
            connection = http.client.HTTPSConnection(self.nodes[0].admin, context=self.tls, timeout=60)
            connection.request("POST", url.removeprefix(PUBLIC), body, headers or self.vendors.telnyx_headers(body))
            answer = connection.getresponse()
            return answer.status != 503 and (answer.status, answer.read().decode())
        return wait_for(url, once, 60)


def telnyx_event(kind, payload):
    return json.dumps(dict(data=dict(record_type="event", event_type=kind, payload=payload)))
