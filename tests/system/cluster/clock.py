#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A clock that is twelve hours ahead moves nothing, even the leader's; where a majority is ahead, the
cluster's time goes back by itself once the clocks are right; one that is behind keeps no node out."""
import os
import time

from harness.lib import COMMANDER, Cli, Cluster, check, pb, refusal, rpc, step, wait_for, watchfire

FAKETIME = "/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1"
AHEAD_S, COMMAND = 12 * 3600, 1


class Clocked(Cluster):
    """Each node has a clock of its own."""

    def start_node(self, node, prefix=(), ahead=0):
        self.set_clock(node, ahead)
        super().start_node(node, ["env", "LD_PRELOAD=" + FAKETIME, "FAKETIME_TIMESTAMP_FILE=" + node.data + ".clock",
                                  "FAKETIME_NO_CACHE=1", "FAKETIME_DONT_FAKE_MONOTONIC=1",
                                  "FAKETIME_FORCE_MONOTONIC_FIX=0"])  # or timed waits end at once

    def set_clock(self, node, ahead):
        with open(node.data + ".new", "w") as file:
            file.write("%+d\n" % ahead)
        os.rename(node.data + ".new", node.data + ".clock")

    def write(self):
        """Write a note, whoever leads; returns how many seconds its time is ahead."""
        wait_for("a write", self.try_to_write)
        node = self.nodes[2]
        self.settle()
        events = pb.decode(node.client.call(watchfire.LOG + "ListEvents", pb.encode(
            {2: self.status(node).last_seq - 1, 5: 1}), 5)).messages(1)
        return events[0].message(3).int(1) - time.time()

    def try_to_write(self):
        try:
            return self.nodes[2].client.call(watchfire.ADD_NOTE, self.note("what time is it?"), 5) or True
        except rpc.Error:
            return False

    def commander(self):
        request = pb.encode({1: self.incident})
        return pb.decode(self.nodes[2].client.call(
            watchfire.INCIDENTS + "GetIncident", request, 5)).message(1).str(11)

    def times_wrong(self, node):
        with open(node.log) as file:
            return file.read().count("this machine's clock is wrong")

    def told_of(self, node):
        """The others say that its clock alone is wrong."""
        status = pb.decode(self.nodes[2].client.call(watchfire.CLUSTER + "GetClusterStatus", b"", 5))
        wrong = [m.str(2) for m in status.messages(9) if abs(m.message(13).signed(1)) > 5]
        return wrong == [node.name] and any(b"clock is wrong" in text for text in status.get(19, []))


check(os.path.exists(FAKETIME), "there is no %s: apt-get install libfaketime" % FAKETIME)
with Clocked() as c:
    c.start()
    c.grant_role("chris", COMMANDER)
    first, second, right = c.nodes
    if c.leader() is not first:
        c.leader().client.call(watchfire.CLUSTER + "TransferLeadership", pb.encode({1: first.name}), 10)
    c.client(right, "chris").call(watchfire.INCIDENTS + "ClaimRole", pb.encode(
        {2: c.incident, 4: COMMAND, 6: "no answer for ten minutes", 7: watchfire.duration(600)}), 10)

    secret = pb.decode(right.client.call(watchfire.ACCESS + "CreateToken", pb.encode(
        {2: "for an hour", 4: COMMANDER, 6: watchfire.duration(3600)}), 10)).str(2)

    step("the leader's clock jumps ahead: another node leads, and time goes on as it was")
    c.set_clock(first, AHEAD_S)
    wait_for("another leader", lambda: c.leader() is not first)
    check(abs(c.write()) < 600, "the cluster's time has moved")
    check(c.commander() == "root", "a claim holds ten minutes early")
    c.client(first, token=secret).call(watchfire.ACCESS + "WhoAmI", b"", 5)
    wait_for("the status to tell", lambda: c.told_of(first))
    wait_for("the command line to tell", lambda: "CLOCK" in Cli(c)("cluster", "status")[1])
    wait_for("the metrics to tell", lambda: "watchfire_clock_ahead_seconds 43" in c.get(first, "/metrics")[1])

    step("leadership is not given to it, since it would hand it back")
    leader = c.leader()
    _, text, _ = refusal(leader.client.call, watchfire.CLUSTER + "TransferLeadership", pb.encode({1: first.name}), 10)
    check("clock" in text, text)

    step("two clocks of three are ahead: so is the cluster's time, until they are right again")
    c.set_clock(second, AHEAD_S)
    wait_for("time to move", lambda: c.write() > AHEAD_S - 600)
    wait_for("the status to tell", lambda: "the cluster's time is" in Cli(c)("cluster", "status")[1])
    wait_for("a warning before the question", lambda: "time is ahead" in Cli(c)("cluster", "revoke", "--user", "root")[2])
    c.set_clock(first, 0)
    c.set_clock(second, 0)
    wait_for("time to go back without a write", lambda: "clock set back" in [action for action, *_ in c.changes(right)])
    check(c.write() < 600, "the cluster's time is still ahead")

    step("a revocation reaches as far as the time had been, until an admin says that it is right now")
    cli = Cli(c)
    code, _, text = cli("cluster", "revoke", "--user", "chris", "-y")
    check(code == 0 and "--time-is-right" in text, text)
    code, _, text = cli("cluster", "revoke", "--user", "chris", "-y", "--time-is-right")
    check(code == 0 and "Warning" not in text and "NOT" in text, text)

    step("a node that starts with its clock an hour behind takes certificates made a moment ago")
    second.stop()
    c.start_node(second, ahead=-3600)
    c.wait()
    wait_for("a write", c.try_to_write)
    c.settle()

    for wrong in (-3600, 4000 * 86400):  # every certificate is dated ahead, or has expired
        step("two clocks are off by %d s, and one machine comes back mended: the third lets it in" % wrong)
        c.set_clock(second, 0)
        said = c.times_wrong(right)
        c.set_clock(first, wrong)
        c.set_clock(second, wrong)
        wait_for("the third to take their time", lambda: c.times_wrong(right) > said)
        first.stop()
        second.stop()
        c.start_node(first)
        wait_for("a write", c.try_to_write)
        c.start_node(second)
        c.wait()
        c.settle()

with Clocked() as c:
    step("after clocks were ahead, a node's revocation that would take the quorum for that long is refused")
    c.start()
    cli = Cli(c)
    lost, stolen, right = c.nodes
    for ahead in AHEAD_S, 0:
        c.set_clock(lost, ahead)
        c.set_clock(stolen, ahead)
        wait_for("time to move", lambda: abs(c.write() - ahead) < 600)

    def status(*node):
        return "".join(cli("cluster", "status", *node)[1:])

    lost.stop()
    wait_for("a write", c.try_to_write)
    wait_for("the loss to be seen", lambda: all(
        "no link to " + lost.name in status("--node", node.address) for node in (stolen, right)))
    code, _, text = cli("cluster", "revoke", "--node", stolen.name, "-y")
    check(code != 0 and "QUORUM_NEEDS_IT" in text and "--time-is-right" in text, text)
    wait_for("a write", c.try_to_write)

    step("one that leaves the quorum is made, and the flag does not shorten it")
    code, _, text = cli("cluster", "revoke", "--node", lost.name)
    check(code != 0 and "undone" in text, "no warning before the question: " + text)
    cli.ok("cluster", "revoke", "--node", lost.name, "-y")
    text = cli("cluster", "revoke", "--node", lost.name, "-y", "--time-is-right")[2]
    check("replace the server" in " ".join(text.split()) and "--renew" not in text, text)
    wait_for("the advice", lambda: "a new certificate does not help " + lost.name in status())

    step("with the flag the quorum goes; the revoked node says why")
    cli("cluster", "revoke", "--node", stolen.name, "-y", "--time-is-right", "--timeout", "3s")
    wait_for("it to know", lambda: stolen.name + " was shut out" in status("--node", stolen.address))
    wait_for("the quorum to go", lambda: "NO QUORUM" in status())
    check("--renew " + stolen.name in status() and "fix the network" not in status(), status())
print("ok")
