#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The leader's region is lost: one event, a standby in its place once the autopilot is on, and the way back."""
import time

from harness.lib import VOTER, Cli, Cluster, check, procs, step, wait_for, watchfire

WAIT_S = 10  # WF_AUTOPILOT_WAIT_MS


def record():
    return cli("log", "show", "--all")[1]


def told(words):
    wait_for('"%s" on the record' % words, lambda: words in record(), 90, 0.5)


def voters():
    return {name for name, (role, _) in c.members(new).items() if role == VOTER}


with Cluster() as c:
    c.start()
    cli = Cli(c)
    first = {node.name for node in c.nodes}
    new = watchfire.Node("gru-1", "gru", "127.0.0.1:%d" % procs.free_ports(1)[0], c.folder)
    c.write_joining(new)
    cli.ok("cluster", "add", new.name, new.region, new.address)
    c.start_node(new)
    c.nodes.append(new)
    cli.ok("cluster", "promote", new.name, "standby")
    wait_for("the standby to be shown", lambda: "Standbys: gru-1" in cli.ok("autopilot"))

    step("the loss is on record; switched off, the autopilot does nothing")
    cli.ok("autopilot", "off")
    check("is off" in cli.ok("autopilot"), "it is still on")
    lost = c.leader()
    lost.process.kill()
    told("Region %s is lost: %s is down" % (lost.region, lost.name))
    time.sleep(WAIT_S + 2)
    check(voters() == first, "it has acted")

    step("switched on, it swaps the two and says why")
    cli.ok("autopilot", "on")
    told("The autopilot made gru-1 a voter: region %s is lost" % lost.region)
    told("The autopilot made %s a standby: region %s is lost" % (lost.name, lost.region))
    check("gru-1 votes instead of " + lost.name in cli.ok("autopilot"), "it shows no stand-in")
    wait_for("the hint", lambda: "cluster replace " + lost.name in cli("cluster", "status")[2])

    step("the node returns and gets its vote back, though its stand-in leads")
    wait_for("the stand-in to lead", lambda: cli("cluster", "transfer", new.name)[0] == 0 or c.leader() is new)
    c.start_node(lost)
    told("Region %s is back" % lost.region)
    told("The autopilot made gru-1 a standby: %s has its vote back" % lost.name)
    wait_for("the first voters", lambda: voters() == first)
print("ok")
