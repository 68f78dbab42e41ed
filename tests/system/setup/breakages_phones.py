#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A SIP trunk or a modem breaks, and the operator is told once. See ../breakages.py."""
import pathlib
import shutil

from harness import lib
from harness.breakage_site import firewall
from harness.breakages import UNDELIVERABLE_FIRST_S, breakage, main, urgent
from harness import sip
from harness.modems import DummyModem

PHONE = "+15550100110"


def start_with(site, channel, provider, flags, secret=""):
    """A mock of Twilio sends the verification code, and is then replaced by the provider."""
    site.start()
    site.provider(channel, "twilio")
    site.responder(channel, PHONE)
    site.wf(f"provider create {provider} {channel} {flags}")
    if secret:
        site.wf(f"provider secret {provider}", secret)
    site.wf("provider delete twilio -y")
    site.settle()


def start_with_trunk(site):
    sip.start_trunk(str(site.home))
    start_with(site, "voice", "pbx", "--vendor sip --url sip:127.0.0.1 --sender 2001 --account pager", sip.PASSWORD)


@breakage(urgent("pbx", "connect|respon|answer|reach"))
def sip_down(site):
    start_with_trunk(site)
    with firewall("meta l4proto { tcp, udp } th dport 5060 drop"):
        yield


@breakage(urgent("pbx", "login|password"), repaired=False, min_interval=UNDELIVERABLE_FIRST_S)
def sip_password(site):
    start_with_trunk(site)
    site.wf("provider secret pbx", "an outdated password")
    site.wf("alert trigger db 'Replication lags'")
    yield


@breakage(urgent("pbx", "404"), repaired=False, min_interval=UNDELIVERABLE_FIRST_S)
def sip_404(site):
    """The trunk passes its health check, and routes calls to an extension that does not exist."""
    start_with_trunk(site)
    sip.Phone(str(site.home), "renumbered", 5070)
    site.wf("alert trigger db 'Replication lags'")
    yield


@breakage(urgent("stick", "modem|device"))
def modem_unplugged(site):
    shutil.copy(pathlib.Path(lib.__file__).resolve().parents[2] / "deploy/gammu-modem", site.world.programs)
    config, modem = pathlib.Path(site.world.programs, "stick.gammurc"), DummyModem(site.home / "modem")
    config.write_text(modem.config)
    start_with(site, "sms", "stick", "--vendor gammu --modem-node fra-1")
    config.write_text(f"[gammu]\nconnection = at\ndevice = {site.home}/unplugged\n")
    yield
    config.write_text(modem.config)


main()
