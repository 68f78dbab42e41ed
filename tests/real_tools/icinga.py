#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Icinga 2 with the console's snippet."""
import pathlib

from harness.passive_checks import HOSTS, SERVICES, Scenario
from harness.real_tools import Watchfire, add_user, isolate, start, write

# Without the other files of conf.d, whose checks would use the network.
CONFIG = """include <itl>
include "conf.d/watchfire.conf"
object CheckerComponent "checker" {}
object NotificationComponent "notification" {}
object ExternalCommandListener "command" {}
object CompatLogger "history" {}
"""
PASSIVE = 'check_command = "dummy"; enable_active_checks = false; max_check_attempts = 1'
HISTORY = pathlib.Path("/var/log/icinga2/compat/icinga.log")


class Icinga(Scenario):
    pipe, config = "/run/icinga2/cmd/icinga2.cmd", "/etc/icinga2/watchfire.yaml"

    def in_downtime(self, name):
        return f"{name};STARTED;" in HISTORY.read_text()

    def is_flapping(self, service):
        return f"FLAPPING ALERT: db1;{service};STARTED;" in HISTORY.read_text()


with isolate():
    watchfire = Watchfire()
    watchfire.install_cli(Icinga.config, "/etc/icinga2/watchfire.key")
    write("/etc/icinga2/conf.d/watchfire.conf", watchfire.snippet("icinga"))
    write("/etc/icinga2/icinga2.conf", "\n".join([
        CONFIG, *(f'object Host "{name}" {{ {PASSIVE} }}' for name in HOSTS),
        *(f'object Service "{name}" {{ host_name = "db1"; {PASSIVE} }}' for name in SERVICES)]))
    add_user("nagios", "/var/lib/nagios", "/var/lib/icinga2", "/var/cache/icinga2", "/var/log/icinga2", "/etc/icinga2",
             "/run/icinga2", "/run/icinga2/cmd")
    start("icinga", "icinga2", "daemon")
    Icinga(watchfire).play()
