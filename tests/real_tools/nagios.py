#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Nagios 4 with Debian's configuration and the console's snippet."""
import pathlib

from harness.passive_checks import HOSTS, SERVICES, Scenario
from harness.real_tools import Watchfire, add_user, isolate, start, write

CONFIG, LOG = pathlib.Path("/etc/nagios4/nagios.cfg"), pathlib.Path("/var/log/nagios4/nagios.log")
OBJECT = """define {kind} {{
  use generic-{kind}
  {names}
  contacts watchfire
  contact_groups null
  notification_options {options},f,s
  notification_interval 0
  check_command return-ok
  active_checks_enabled 0
  flap_detection_enabled 0
  max_check_attempts 1
}}
"""


class Nagios(Scenario):
    pipe, config = "/var/lib/nagios4/rw/nagios.cmd", "/etc/nagios4/watchfire.yaml"

    def in_downtime(self, name):
        return f"{name};STARTED;" in LOG.read_text()

    def is_flapping(self, service):
        return f"FLAPPING ALERT: db1;{service};STARTED;" in LOG.read_text()


with isolate():
    watchfire = Watchfire()
    watchfire.install_cli(Nagios.config, "/etc/nagios4/watchfire.key")
    write("/etc/nagios4/conf.d/watchfire.cfg", watchfire.snippet("nagios"))
    write("/etc/nagios4/objects/localhost.cfg", "".join([
        "define command {\n command_name return-ok\n command_line /bin/true\n}\n",
        *(OBJECT.format(kind="host", names=f"host_name {name}", options="d,u,r") for name in HOSTS),
        *(OBJECT.format(kind="service", names=f"host_name db1\nservice_description {name}", options="w,u,c,r")
          for name in SERVICES)]))
    write(CONFIG, CONFIG.read_text().replace("check_for_updates=1", "check_for_updates=0"))
    add_user("nagios", "/var/lib/nagios", "/var/lib/nagios4", "/var/lib/nagios4/rw", LOG.parent, "/run/nagios4")
    start("nagios", "/usr/sbin/nagios4", CONFIG)
    Nagios(watchfire).play()
