#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""SMS and replies through Gammu's dummy device, which only one of three nodes has; also without a quorum."""
import pathlib

from harness.lib import Cli, check, step, wait_for
from harness.modems import DummyModem
from harness.modem_cluster import ModemCluster

ADA, BOB, CAT, DAN = ("+1555123010%d" % i for i in range(4))


def refused(expected: str, arguments: str) -> None:
    code, out, err = cli("provider", *arguments.split())
    print(out + err, end="")
    check(code != 0 and expected in out + err, arguments)


def health(expected: str) -> None:
    def rows() -> list[dict]:
        return c.call("ProviderService/GetProvider", name="modem")["soundings"]
    wait_for(expected, lambda: expected in str(rows()), 60, 0.2)
    check([row["node"] for row in rows()] == [host.name], "other nodes run health checks")


def drain() -> None:
    wait_for("an empty inbox", modem.is_empty, 60)


with ModemCluster(probe_seconds=2) as c:
    c.start()
    cli, (host, other) = Cli(c), c.others(c.leader())
    modem = DummyModem(pathlib.Path(c.home, "dummy"))
    c.add_responders(ada=ADA, bob=BOB, cat=CAT, dan=DAN)

    step("invalid settings are refused, and apply creates the provider")
    refused("--modem-node is missing", "create modem sms --vendor gammu")
    refused("ber-1 is not a voter", "create modem sms --vendor gammu --modem-node ber-1")
    refused("only sends SMS", "create modem voice --vendor gammu --modem-node fra-1")
    refused("only to SMS modems", "update twilio --modem-node fra-1")
    c.plug_in("[gammu]\nconnection = at\ndevice = %s/unplugged\n" % c.home)
    setup = pathlib.Path(c.home, "setup.yaml")
    setup.write_text('providers: [{name: modem, channel: sms, vendor: gammu, nodes: [%s], sender: "+15550000002"}]'
                     % host.name)
    cli.ok("apply", str(setup), "-y")
    check("gammu" in cli.ok("export"), "the export lacks the vendor")

    step("only the modem's node checks and tests it")
    health("the modem was not found")
    c.plug_in(modem.config)
    health("GOOD")
    test = "ProviderService/TestProvider", dict(name="modem", address=ADA)
    check(c.post(host, *test)[1].get("accepted"), "the test failed")
    check("connect to " + host.name in c.post(other, *test)[1]["detail"], "a node without a modem has tried")

    step("that node sends the page, and only its recipient can acknowledge")
    alert = c.trigger("ada", "disk full")
    c.sent(alert)
    check([line["node"] for line in c.ledger(alert, "ATTEMPT")] == [host.name], "another node has tried")
    for sender in "Carrier", "+15551230199", BOB:
        modem.receive(sender, "ack")
    drain()
    check(not c.acknowledged_by(alert), "somebody else has acknowledged")
    modem.receive(ADA.removeprefix("+1"), "Ack")
    wait_for("the acknowledgement", lambda: c.acknowledged_by(alert) == "ada", 60, 0.2)

    step("while the node is down, another provider sends")
    alerts = [c.trigger(user, "replica lags") for user in ("bob", "cat")]
    for alert in alerts:
        c.sent(alert)
    host.process.kill()
    cli.ok("provider", "update", "twilio", "--priority", "1")
    cli.ok("provider", "enable", "twilio")
    check(c.sent(c.page("user:dan"))["provider"] == "twilio", "no failover")
    cli.ok("provider", "disable", "twilio")

    step("of the replies that waited for a restart, only one that names its alert counts")
    modem.receive(BOB, "ack")
    modem.receive(CAT, "ack " + alerts[1])
    c.start_node(host)
    drain()
    check([c.acknowledged_by(alert) for alert in alerts] == [None, "cat"], "the delayed replies")

    step("a reply that is listed again counts once")
    modem.receive(BOB, "ack", seconds_later=-1)
    drain()
    check(not c.acknowledged_by(alerts[0]), "the old reply has acknowledged")

    step("without a quorum the node pages and takes a reply, and the cluster learns of both")
    cli.ok("provider", "update", "modem", "--priority", "9")
    cli.ok("provider", "enable", "twilio")
    c.responder("eve", dict(sms=["+15551230109"] * 2))
    c.rest()
    c.world.proxy.shutdown()
    c.world.proxy.server_close()
    for node in c.others(host):
        node.process.kill()
    cli.ok("--timeout", "50", "alert", "trigger", "eve", "uplink lost")

    def eves(**read: bool) -> dict:
        listed = c.post(host, "AlertService/ListAlerts", dict(read=read))[1].get("alerts", [])
        return next((alert for alert in listed if alert.get("service") == "eve"), {})

    def acknowledges() -> bool:
        """A reply that counts as delayed is refused, so Eve repeats hers."""
        if modem.is_empty():
            modem.receive("+15551230109", "ack")
        return eves(stale=True).get("acknowledgedBy") == "eve"

    def is_notified() -> bool:
        request = dict(alertId=eves(stale=True).get("id", ""), read=dict(stale=True))
        alert = c.post(host, "AlertService/GetAlert", request)[1].get("alert", {})
        return any("notNotified" not in person for person in alert.get("people", []))

    wait_for("the page", is_notified, 90, 0.2)
    wait_for("the acknowledgement", acknowledges, 90, 0.2)
    for node in c.others(host):
        c.start_node(node)
    c.wait()
    wait_for("the merge", lambda: eves().get("acknowledgedBy") == "eve", 60, 0.2)
    line = c.sent(eves()["id"])
    check((line["provider"], line["noQuorum"]) == ("modem", host.region), str(line))
