#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Firewalls and DNS break, and the operator is told once. See ../breakages.py."""
from harness.breakage_site import firewall
from harness.breakages import Harmless, HeartbeatStops, breakage, low, main, urgent
from harness.pebble import NAME
from harness.regions import wait_for_voters


@breakage(urgent(r"iad-1|127\.0\.1\.2", "443|public port"))
def port_443_closed_on_one(site):
    site.start(3, public=True)
    site.settle()
    with firewall(f"ip daddr {site.servers[1].public_ip} tcp dport 443 drop"):
        yield


@breakage(urgent("443|public port"))
def port_443_closed_on_all(site):
    site.start(3, public=True)
    site.settle()
    with firewall("tcp dport 443 drop"):
        yield


@breakage(urgent(NAME, r"127\.0\.1\.99"))
def dns_wrong(site):
    site.start(3, public=True)
    site.settle()
    site.resolver.zone[NAME] = ["127.0.1.99"]
    yield
    site.publish(NAME)


@breakage(urgent(NAME, r"127\.0\.1\.2"))
def removed_server_in_dns(site):
    """The removed server never had the CA key. Otherwise its files would be a second problem, with a second alert."""
    site.start(2, public=True, ca_storage="server")
    wait_for_voters(site.admin, "fra-1")
    site.settle()
    site.wf("cluster remove iad-1 -y")
    site.servers.pop().process.stop()
    yield
    site.publish(NAME)


@breakage(urgent("DNS|resolver"))
def resolver_down(site):
    """The servers, the public URL, the outbound proxy and the heartbeat's monitor all have hostnames."""
    site.start(3, public=True, hostnames=True)
    site.settle()
    site.resolver.down = True
    yield
    site.resolver.down = False


def blocked_egress(site, *names):
    site.start(3)
    site.provider("sms", "carrier")
    site.responder("sms", "+15550100110")
    site.settle()
    site.world.cut_off.update(names)
    yield
    site.world.cut_off.clear()


@breakage(HeartbeatStops())
def egress_blocked_on_all(site):
    yield from blocked_egress(site, "fra-1", "iad-1", "syd-1")


@breakage(low("fra", "iad", "provider hook"))
def egress_blocked_on_two(site):
    site.start(3)
    site.settle()
    site.world.cut_off.update(["fra-1", "iad-1"])
    yield
    site.world.cut_off.clear()


class SeparateAlerts(Harmless):
    def while_broken(self, site):
        site.wait("an alert about the heartbeat", lambda: "heartbeat" in str(site.own_alerts()), 2)
        return "the second fault has its own alert"


@breakage(SeparateAlerts())
def second_fault(site):
    site.start(2)
    site.settle()
    site.world.cut_off.add("iad-1")
    site.wait("an alert about the provider", site.own_alerts, 2)
    site.monitor.status = 404
    yield
    site.monitor.status = 200
    site.world.cut_off.clear()


main()
