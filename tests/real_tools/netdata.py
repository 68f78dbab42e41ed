#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A Netdata agent with the console's snippet. An agent has no acknowledgements or downtimes."""
import os
import pathlib

from harness.lib import step
from harness.real_tools import Watchfire, add_user, isolate, logs, start, wait_until, write

PLUGINS = pathlib.Path("/usr/lib/netdata/plugins.d")
ERRORS = pathlib.Path("/var/log/netdata/error.log")
BUILT_IN = "proc", "diskspace", "cgroups", "tc", "idlejitter", "statsd", "timex", "netdata monitoring"
CONFIG = """[global]
run as user = netdata
process scheduling policy = keep
[db]
mode = ram
[web]
mode = none
[ml]
enabled = no
[health]
enable stock health configuration = no
run at least every seconds = 1
[plugins]
enable running new plugins = no
tank = yes
""" + "".join(f"{name} = no\n" for name in BUILT_IN)
PLUGIN = r"""#!/bin/sh
printf 'CHART tank.level "" Level percent\nDIMENSION level\n'
while read -r level </run/level; do
  printf 'BEGIN tank.level\nSET level = %s\nEND\n' "$level"
  sleep 1
done
"""
ALARM = """alarm: tank_full
on: tank.level
calc: $level_raw
every: 1s
units: %
warn: $this > 80
crit: $this > 90
info: level of the tank & its "pipes"
to: sysadmin
"""


def keep_offline():
    """By default, these scripts send statistics, and ask for cloud and Kubernetes metadata."""
    for name in "system-info.sh", "anonymous-statistics.sh", "get-kubernetes-labels.sh":
        write(PLUGINS / name, "#!/bin/sh\n", 0o755)
    write("/etc/netdata/.opt-out-from-anonymous-statistics", "")
    write("/var/lib/netdata/cloud.d/cloud.conf", "[global]\nenabled = no\n")
    os.environ["DISABLE_TELEMETRY"] = "1"


def set_level(level):
    write("/run/level.new", f"{level}\n")
    os.replace("/run/level.new", "/run/level")


with isolate():
    keep_offline()
    watchfire = Watchfire()
    stock = pathlib.Path("/usr/lib/netdata/conf.d/health_alarm_notify.conf").read_text()
    write("/etc/netdata/health_alarm_notify.conf", stock + 'SEND_EMAIL="NO"\n' + watchfire.snippet("netdata"))
    write("/etc/netdata/netdata.conf", CONFIG)
    write("/etc/netdata/health.d/tank.conf", ALARM)
    write(PLUGINS / "tank.plugin", PLUGIN, 0o755)
    add_user("netdata", "/var/lib/netdata", "/var/cache/netdata", ERRORS.parent, "/run/netdata")
    set_level(85)
    logs.append(ERRORS)
    # Netdata's control socket has a fixed name in /tmp.
    start("netdata", "unshare", "--mount", "sh", "-c", "mount -t tmpfs tmpfs /tmp && exec netdata -D")

    step("a warning opens an alert, which worsens and recovers")
    watchfire.expect("tank_full on monitor", "triggered warning")
    set_level(95)
    watchfire.expect("tank_full on monitor is 95%", "triggered critical")
    set_level(10)
    watchfire.expect("tank_full", "resolved critical")

    step("an alarm that returns while Watchfire restarts pages")
    with watchfire.stopped():
        set_level(99)
        wait_until("a refused connection", lambda: "curl: (7)" in ERRORS.read_text())
    watchfire.phone.expect("tank_full on monitor is 99")
    set_level(10)
    watchfire.expect("tank_full", "resolved critical", "resolved critical")
