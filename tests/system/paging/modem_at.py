#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Gammu's AT driver against a mock modem: the texts that leave, a slow network, a reply code, and faults."""
import re
import subprocess
import time

from harness.lib import Cli, check, step, wait_for
from harness.modems import AtModem
from harness.modem_cluster import ModemCluster

ADA, BOB = "+15551230100", "+919812345678"
TEXTS = dict(ada="-text $(id) é€ [db_1]", bob="データベースが停止しました")
FAULTS = dict(pin=("SIM PIN", "check", "SIM_LOCKED"), registration=(0, "check", "NO_NETWORK"),
              credit=(False, "send", "UNCONFIRMED"))

with ModemCluster(probe_seconds=600) as c:
    c.start()
    c.add_responders(ada=ADA, bob=BOB)
    modem = AtModem(lambda to, text: c.world.keep("modem", to, text))
    c.plug_in(modem.config)
    Cli(c).ok("provider", "create", "modem", "sms", "--vendor", "gammu", "--modem-node", c.nodes[1].name)

    step("two pages wait for the network, while other modems show their faults")
    modem.network.clear()
    alerts = [c.trigger(user, text) for user, text in TEXTS.items()]
    expiry, runs = time.monotonic() + 11, {}  # of an attempt that is not renewed
    for name, (value, action, expected) in FAULTS.items():
        broken = AtModem(print)
        setattr(broken, name, value)
        c.plug_in(broken.config, name)
        runs[expected] = subprocess.Popen([c.script, action, name], stdout=subprocess.PIPE, text=True,
                                          env=dict(WATCHFIRE_TO=ADA, WATCHFIRE_TEXT="test"))
    for expected, run in runs.items():
        check(expected in run.communicate()[0] and run.returncode != 0, expected)
    time.sleep(max(0, expiry - time.monotonic()))
    modem.network.set()

    step("each leaves once, with its text intact")
    for alert, number, text in zip(alerts, (ADA, BOB), TEXTS.values()):
        sms = c.take(number).text
        print(sms)
        c.sent(alert)
        check(text in sms and len(c.ledger(alert, "ATTEMPT")) == 1, str(c.ledger(alert, "FAILED")))

    step("a reply code acknowledges, is confirmed, and is deleted")
    modem.receive(BOB, re.search(r"Reply (\d+a)", sms)[1])
    check("is acknowledged" in c.take(BOB).text and c.acknowledged_by(alerts[1]) == "bob", "the reply")
    wait_for("an empty inbox", lambda: not modem.inbox, 60)
