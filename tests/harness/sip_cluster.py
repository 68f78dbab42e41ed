# SPDX-License-Identifier: Apache-2.0
"""Three nodes without a public hostname, for the tests of SIP in paging/."""
import concurrent.futures
import itertools
import os
import pathlib
import subprocess
import sys
from collections.abc import Sequence

from harness.lib import Cli, InitCluster, check, wait_for
from harness import sip, sip_trunks, watchfire
from harness.vendor_cluster import VendorCluster

CALLER = "+15550001111"


def enter_namespaces() -> None:
    """Runs the test again with only loopback, and with mounts and processes of its own."""
    if os.getpid() != 1:
        os.execvp("unshare", ["unshare", "--map-root-user", "--net", "--pid", "--kill-child", "--mount-proc",
                              sys.executable, *sys.argv])
    check(not pathlib.Path("/proc/net/route").read_text().splitlines()[1:], "the test has no network namespace")
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)


class SipCluster(VendorCluster):
    def __init__(self, probe_seconds: int = 600) -> None:
        super().__init__(public=False, probe_seconds=probe_seconds)
        self.cli = Cli(self)

    def start_node(self, node: watchfire.Node, prefix: Sequence[str] = ()) -> None:
        InitCluster.start_node(self, node, [*self.world.environment(node.name), *prefix])

    def start_with_people(self, count: int) -> None:
        """A phone gets one page a minute, so each page needs another person. Their next contact method is ntfy."""
        self.start()
        self.provider("voice", "twilio")  # for the verification codes
        self.provider("ntfy", "ntfy")
        self.unpaged = (f"user{i}" for i in itertools.count())
        for i in range(count):
            user = f"user{i}"
            self.person(user, voice=f"+155512301{i:02}", ntfy=user, later=["ntfy"])
            self.call("PolicyService/CreatePolicy", policy=dict(name=user, steps=[dict(users=[user], wait="3600s")]))
            self.call("ServiceService/CreateService", service=dict(name=user, policy=user))
        self.rest()

    def trunk(self, name: str, url: str, *flags: str, password: str = sip.PASSWORD) -> None:
        self.cli.ok("provider", "create", name, "voice", "--vendor", "sip", "--url", url, "--sender", CALLER,
                    "--account", "pager", *flags)
        self.call("ProviderService/SetProviderSecret", name=name, secret=password)

    def start_test_call(self, provider: str, trunk: sip_trunks.Trunk) -> tuple[
            sip_trunks.Call, concurrent.futures.Future[tuple[int, str, str]]]:
        """Runs `provider test` in the background. Returns the ringing call, and the command's result."""
        before = len(trunk.calls)
        command = concurrent.futures.ThreadPoolExecutor().submit(
            self.cli, "provider", "test", provider, "--to", "+15551230199")
        wait_for("the test call", lambda: trunk.calls[before:] or command.done(), 60)
        check(len(trunk.calls) > before, f"no phone rang: {command.done() and command.result()}")
        return trunk.calls[before], command

    def trusted_certificate(self) -> list[str]:
        """The files of the mocks' certificate for loopback, and of its key."""
        return [os.path.join(self.home, "outside", name) for name in ("provider.pem", "provider-key.pem")]

    def delete(self, provider: str) -> None:
        self.call("ProviderService/DeleteProvider", name=provider)

    def page_next(self, summary: str = "disk full") -> tuple[str, str]:
        """Returns the person and the alert."""
        user = next(self.unpaged)
        return user, self.trigger(user, summary)

    def logged(self, alert: str, action: str, text: str) -> dict[str, str]:
        """Waits for that line of the notification log."""
        return wait_for(f"{action}: {text}",
                        lambda: [line for line in self.ledger(alert, action) if text in line["text"]], 90, 0.3)[0]

    def acknowledge(self, phone: sip.Phone, user: str, alert: str) -> None:
        """Answers the ringing phone, and presses 4."""
        phone.pick_up()
        phone.press("4")
        wait_for("the acknowledgement", lambda: self.acknowledged_by(alert) == user, 60, 0.2)
        phone.hang_up()
