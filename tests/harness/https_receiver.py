# SPDX-License-Identifier: Apache-2.0
"""A webhook receiver behind HTTPS, with a CA of its own, and the steps from an empty cluster to a first page."""
import re

from harness import certs
from harness.http_mock import HttpMock, Response
from harness.waiting import wait_for


class Receiver(HttpMock):
    def __init__(self, folder):
        authority = certs.Authority(str(folder))
        self.ca, self.messages, self.fetched = authority.ca, [], set()
        super().__init__(self.receive, authority.issue("receiver"))

    def receive(self, request):
        if request.method == "POST":
            self.messages.append(request.json())
        self.fetched.add(request.path)
        return Response()

    def message(self, kind):
        return wait_for(f"a message of kind {kind}", lambda: [m for m in self.messages if m["kind"] == kind], 60)[0]

    def first_page(self, cli):
        """Pages the caller through a schedule and this receiver. cli(*args) returns the command's output."""
        self.messages.clear()
        cli("provider", "create", "hook", "webhook", "--url", self.url, "--unprobed")
        contact = cli("contact", "add", "webhook", "phone", "-q").strip()
        cli("contact", "verify", contact, re.search(r"\d{6,}", self.message("code")["text"])[0])
        user = cli("whoami", "-q").strip()
        cli("schedule", "create", "daily", "--user", user, "--zone", "Europe/Prague", "--every", "day",
            "--since", "2024-01-01T00:00")
        cli("policy", "create", "first", "--step", "schedule:daily 5m")
        cli("service", "create", "website", "--policy", "first")
        cli("alert", "trigger", "website", "My first page")
        return self.message("alert")
