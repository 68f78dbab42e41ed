# SPDX-License-Identifier: Apache-2.0
"""Three nodes that can run deploy/gammu-modem for a provider named "modem"."""
import pathlib
import shutil

from harness.lib import wait_for
from harness.vendor_cluster import VendorCluster


class ModemCluster(VendorCluster):
    def __init__(self, probe_seconds: int) -> None:
        super().__init__(probe_seconds=probe_seconds)
        self.script = shutil.copy(pathlib.Path(__file__).resolve().parents[2] / "deploy/gammu-modem",
                                  self.world.programs)

    def plug_in(self, config: str, provider: str = "modem") -> None:
        new = pathlib.Path(self.world.programs, "new")
        new.write_text(config)
        new.rename(new.with_name(provider + ".gammurc"))

    def add_responders(self, **numbers: str) -> None:
        """Verifies the numbers through a mock of Twilio, which is then disabled."""
        self.provider("sms", "twilio")
        for user, number in numbers.items():
            self.responder(user, dict(sms=[number] * 2))
        self.rest()
        self.call("ProviderService/UpdateProvider", provider=dict(name="twilio", disabled=True), updateMask="disabled")

    def sent(self, alert: str) -> dict:
        return wait_for("the page of " + alert, lambda: self.ledger(alert, "SENT"), 90, 0.2)[0]
