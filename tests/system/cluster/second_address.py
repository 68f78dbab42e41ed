#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A second address is given with the invitation or later, is shared and tested, and is polled without a quorum."""
import json
import select
import socket
import subprocess

from harness.lib import check, procs, step, wait_for
from harness.local_server import BUILD, Server
from harness.regions import cli_fails, invite, join, status, wait_for_voters


def second_addresses(server):
    return {m["name"]: m.get("secondAddress") for m in status(fra, "--node", server.address)["members"]}


def failing_second_addresses(server):
    done = subprocess.run([BUILD / "watchfire", "doctor", "--now", "--json"], env=server.env,
                          capture_output=True, text=True, timeout=120)
    return [f["description"] for f in json.loads(done.stdout)["findings"] if f["code"] == "SECOND_ADDRESS_FAILING"]


def expect_failures(address, reason):
    """Both other servers test the address, and each server's doctor has both results."""
    fra.cli("cluster", "set-second-address", "syd-1", address)
    for server in fra, syd:
        wait_for("the doctor to report " + address, lambda: 2 == sum(
            address in text and reason in text for text in failing_second_addresses(server)), 60)


with socket.create_server(("127.0.0.1", 0)) as other_network:
    second = "127.0.0.1:%d" % procs.free_ports(1)[0]
    fra = Server().start("--name", "fra-1", "--region", "fra")

    step("the invitation gives a second address, which a later member learns too")
    iad = Server()
    iad.start("--join", invite(fra, "iad-1", iad, "--second-address", second))
    syd = join(fra, "syd-1")
    wait_for_voters(fra, "fra-1", "iad-1", "syd-1")
    check(second_addresses(syd) == {"fra-1": None, "iad-1": second, "syd-1": None}, str(second_addresses(syd)))

    step("an admin sets and removes a member's second address")
    print(fra.cli("cluster", "set-second-address", "syd-1", "syd.example.test:7411"))
    shown = fra.cli("cluster", "status")
    print(shown)
    check("SECOND ADDRESS" in shown and "syd.example.test:7411" in shown, shown)
    fra.cli("cluster", "set-second-address", "syd-1", "none")
    check(second_addresses(fra)["syd-1"] is None, str(second_addresses(fra)))
    log = fra.cli("log", "show")
    check("set the second address of server syd-1 to syd.example.test:7411" in log, log)
    check("removed the second address of server syd-1" in log, log)

    step("a mistake gets its reason")
    cli_fails(fra, "host:port", "cluster", "set-second-address", "syd-1", "https://syd.example.test")
    cli_fails(fra, "over another network", "cluster", "set-second-address", "syd-1", syd.address)
    cli_fails(fra, "of the server iad-1", "cluster", "set-second-address", "syd-1", iad.address)
    cli_fails(fra, "no member is named", "cluster", "set-second-address", "gru-1", second)

    step("the doctor reports a second address that is closed, or that leads to another member")
    fra.cli("cluster", "set-second-address", "iad-1", "none")
    expect_failures("127.0.0.1:%d" % procs.free_ports(1)[0], "connect")
    expect_failures("[::ffff:127.0.0.1]:%d" % iad.port, "server iad-1 answers there")

    step("an address that works is not reported, although the certificate lacks its host")
    fra.cli("cluster", "set-second-address", "syd-1", "[::ffff:127.0.0.1]:%d" % syd.port)
    wait_for("the findings to end", lambda: not failing_second_addresses(fra), 60)

    step("a server that loses the others dials the second address")
    syd.stop()  # only a running member's address is tested, so the connection below is a poll
    fra.cli("cluster", "set-second-address", "syd-1", "127.0.0.1:%d" % other_network.getsockname()[1])
    iad.stop()
    wait_for("a connection", lambda: select.select([other_network], [], [], 0)[0], 60)
