#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Calls through a NAT, to a trunk without symmetric RTP. Servers, router and trunk each have a network namespace."""
import concurrent.futures
import ctypes
import subprocess

from harness.lib import check, step, wait_for
from harness.sip_trunks import Trunk
from harness.sip_cluster import SipCluster, enter_namespaces

# The router changes the ports of signalling, and keeps those of audio.
NETWORK = """
mount -t tmpfs tmpfs /run
ip netns add router
ip netns add trunk
ip link add lan type veth peer name lan netns router
ip -n router link add wan type veth peer name wan netns trunk
ip address add 10.7.0.2/24 dev lan
ip -n router address add 10.7.0.1/24 dev lan
ip -n router address add 192.0.2.1/24 dev wan
ip -n trunk address add 192.0.2.2/24 dev wan
ip link set lan up
ip -n router link set lan up
ip -n router link set wan up
ip -n trunk link set wan up
ip route add 192.0.2.0/24 via 10.7.0.1
nsenter --net=/run/netns/router sh -ec 'echo 1 >/proc/sys/net/ipv4/ip_forward; nft -f -' <<END
table ip router {
    chain outgoing {
        type nat hook postrouting priority 100
        udp sport 16384-32767 snat to 192.0.2.1
        ip protocol udp snat to 192.0.2.1:2000-3000
    }
    chain unsolicited { type filter hook input priority 0; policy drop; }
    chain firewall { type filter hook forward priority 0; }
}
END
"""


def open_trunk():
    """Moves the calling thread, and so the mock's sockets, into the trunk's namespace."""
    with open("/run/netns/trunk") as namespace:
        check(ctypes.CDLL(None).setns(namespace.fileno(), 0) == 0, "setns failed")
    return Trunk("192.0.2.2")


def page():
    trunk.calls.clear()
    return *c.page_next(), wait_for("the call", lambda: trunk.calls, 60)[0]


def answer_listen_and_hang_up(call):
    call.answer()
    trunk.audio.settimeout(60)
    frames = 0
    while frames < 150:
        call.press(4)
        frames += f"m=audio {trunk.audio.recvfrom(2000)[1][1]} " in call.invite.text
    call.request("BYE")
    wait_for("the response to BYE", lambda: "BYE" in call.responses)


enter_namespaces()
subprocess.run(["sh", "-ec", NETWORK], check=True)
with SipCluster() as c:
    trunk = concurrent.futures.ThreadPoolExecutor().submit(open_trunk).result()
    c.start_with_people(3)
    c.delete("twilio")
    c.trunk("pbx", trunk.url)

    for trunk.digests in ["MD5"], []:
        step("a key acknowledges, " + ("with a login" if trunk.digests else "where the trunk trusts our address"))
        user, alert, call = page()
        check(call.invite.peer[0] == "192.0.2.1" and "10.7.0.2" in call.invite["Via"], "there is no NAT")
        wait_for("a keep-alive", lambda: trunk.keepalives, 35)
        call.answer()
        wait_for("the acknowledgement", lambda: call.press(4) or c.acknowledged_by(alert) == user, 30, 0.3)
        wait_for("the end of the call", lambda: call.ended, 60)

    step("a firewall drops incoming audio: the log and the test say so, and the next contact method is paged")
    subprocess.run(["nsenter", "--net=/run/netns/router", "nft",
                    "add rule ip router firewall iifname wan udp dport 16384-32767 drop"], check=True)
    user, alert, call = page()
    answer_listen_and_hang_up(call)
    c.logged(alert, "FAILED", "no audio arrived")
    check(alert in c.take(user).text, "the next contact method")
    check("symmetric RTP" in c.call("ProviderService/GetProvider", name="pbx")["condition"]["failure"], "the advice")
    call, command = c.start_test_call("pbx", trunk)
    answer_listen_and_hang_up(call)
    check(command.result()[0] == 1 and "no audio arrived" in command.result()[1], str(command.result()))
