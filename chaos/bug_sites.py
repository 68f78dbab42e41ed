# SPDX-License-Identifier: Apache-2.0
"""The kinds of work in which bugs.py plants a bug, and how users cause that work."""
from typing import Any

from harness.bugs import MARKER, OPERATOR, OWNER, Failed, wait_for


class Work:
    function: str  # the library function that has the bug
    named: str     # what the operators' page must contain

    def __init__(self, cluster: Any) -> None:
        self.cluster, self.call, self.url = cluster, cluster.pager.call, cluster.remote.url

    def start(self) -> None:
        """Creates the work. The bug is already planted."""

    def repeat(self) -> None:
        """What users do every second, until the trial ends."""

    def check(self) -> None:
        """Raises Failed unless the cluster copes without the work."""

    def wait_for_owners_page(self, words: str = "") -> None:
        wait_for(f"the owner's page with {words!r}",
                 lambda: any(words in page["text"] for page in self.cluster.pager.pages(OWNER)))

    def wait_for_request(self, path: str) -> None:
        self.cluster.remote.paths.clear()
        wait_for("a request for " + path, lambda: path in self.cluster.remote.paths)


class Probe(Work):
    """Reading a target's answer, on every node."""
    function, named = "json_loadb", "storefront"

    def start(self) -> None:
        for name, path in ("healthy", "/healthy"), (self.named, "/marked"):
            self.call("ProbeService/CreateProbe", probe=dict(
                name=name, url=self.url + path, every="1s", jsonConditions=["ok == true"]))

    def check(self) -> None:
        self.wait_for_request("/healthy")


class Provider(Work):
    """Sending through the first provider of the channel that everybody uses."""
    function, named = "curl_easy_setopt", "first-choice"
    health_checks = False

    def start(self) -> None:
        self.cluster.add_service(100, "bea")
        self.call("ProviderService/UpdateProvider", provider=dict(name="hook", rank=1), updateMask="rank")
        self.call("ProviderService/CreateProvider", provider=dict(
            name=self.named, channel="CHANNEL_WEBHOOK", url=f"{self.url}/{MARKER}", unprobed=not self.health_checks))
        self.cluster.pager.fire(0)

    def make_other_provider_busy(self, person: str) -> None:
        """Until the first provider is set aside."""
        pager = self.cluster.pager
        pager.status = lambda page: 503 if page["to"] == person and not pager.pages(OPERATOR) else 204

    def check(self) -> None:
        self.wait_for_owners_page()
        # A provider that has failed comes last for five minutes, so no node may have crashed twice yet.
        self.make_other_provider_busy("bea")
        self.cluster.pager.fire(100)
        wait_for("a page after the provider is set aside", lambda: self.cluster.pager.pages("bea"), 180)


class BothProviders(Provider):
    """The bug is also in the health check, and one page keeps returning because the other provider is busy."""
    health_checks = True

    def start(self) -> None:
        self.make_other_provider_busy(OWNER)
        super().start()


class Webhook(Work):
    """Sending an event, on each new leader."""
    function, named = "curl_easy_setopt", "tickets"

    def start(self) -> None:
        for name, path in ("healthy", "healthy"), (self.named, MARKER):
            self.call("WebhookService/CreateWebhook", webhook=dict(
                name=name, url=f"{self.url}/{path}", events=["alert.triggered"]))
        self.cluster.pager.fire(0)

    def check(self) -> None:
        self.cluster.remote.paths.clear()
        self.cluster.pager.fire(0, "afterwards")
        wait_for("the other webhook", lambda: "/healthy" in self.cluster.remote.paths)


class Mailbox(Work):
    """Logging in, on a temporary thread."""
    function, named = "curl_easy_setopt", "ups-emails"

    def start(self) -> None:
        self.call("MailboxService/CreateMailbox", mailbox=dict(
            name=self.named, service="s0", url=self.url.replace("http", "imaps"), account=MARKER, every="1s"))
        self.call("MailboxService/SetMailboxSecret", name=self.named, secret="password")


class StatusPage(Work):
    """Rendering a component, on every node and also during its startup."""
    function, named = "json_array_append_new", "status page"

    def start(self) -> None:
        self.call("SiteService/CreateSite", site=dict(name="status", url="https://status.test", groups=[MARKER]))


class Job(Work):
    """Reading the button presses that an API worker has fetched from Telegram."""
    function, named = "json_loadb", "telegram"

    def start(self) -> None:
        self.call("ProviderService/CreateProvider", provider=dict(name="bot", channel="CHANNEL_TELEGRAM", url=self.url))
        self.call("ProviderService/SetProviderSecret", name="bot", secret="123:token")


class Call(Work):
    """A query. The caller's script retries at every node."""
    function, named = "sqlite3_bind_text", "GetService"
    method, field = "ServiceService/GetService", "name"

    def start(self) -> None:
        self.token = self.call("AccessService/CreateToken", name="script", owner=OWNER)["secret"]

    def ask(self, method: str, request: dict[str, str], token: str | None) -> list[tuple[int, str]]:
        return [self.cluster.post(node, "/watchfire.v1." + method, request, token) for node in self.cluster.nodes]

    def repeat(self) -> None:
        self.ask(self.method, {self.field: MARKER}, self.token)

    def check(self) -> None:
        refused = self.ask(self.method, {self.field: MARKER}, self.token)
        if not all("SET_ASIDE" in text for _, text in refused):
            raise Failed(f"the call is not refused with SET_ASIDE: {refused}")
        others = self.ask(self.method, {self.field: "s0"}, None) + self.ask("TeamService/ListTeams", {}, self.token)
        if any(status != 200 for status, _ in others):
            raise Failed(f"another caller or method is refused: {others}")


class PooledCall(Call):
    """A list, whose query runs in the pool."""
    named, method, field = "ListAlerts", "AlertService/ListAlerts", "service"


class CallBody(Call):
    """Parsing a call's JSON."""
    function = "json_loadb"


class AlertRequest(Work):
    """Parsing an alert. The monitoring system retries at every node."""
    function, named = "json_loadb", "alert request"

    def repeat(self) -> None:
        # Only strings with an escape sequence reach the library.
        self.cluster.send_alert(0, "disk", "disk full", source=MARKER + "\n")

    def check(self) -> None:
        self.wait_for_owners_page("set aside")


class PageText(Work):
    """Encoding one alert's page, for the only provider."""
    function, named = "json_dumpb", "service s0"

    def start(self) -> None:
        self.cluster.send_alert(0, "disk", MARKER)

    def check(self) -> None:
        self.wait_for_owners_page("text is omitted")
