#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""DNS, all HTTP providers and two of three nodes are down. A SIP phone rings, and its key acknowledges."""
import pathlib

from harness.lib import check, step, wait_for
from harness import sip
from harness.sip_cluster import SipCluster, enter_namespaces


def page_without_quorum() -> tuple[str, str]:
    user = next(c.unpaged)
    request = dict(service=user, requestId=user, signal=dict(summary="disk full", severity="ALERT_SEVERITY_CRITICAL"))
    return user, wait_for("the spool", lambda: c.post(survivor, "AlertService/TriggerAlert", request)[1].get("alert"),
                          60)["id"]


def acknowledged_in_spool(user: str, alert: str) -> None:
    def found() -> bool:
        answer = c.post(survivor, "AlertService/GetAlert", dict(alertId=alert, read=dict(stale=True)))[1]
        return answer.get("alert", {}).get("acknowledgedBy") == user
    phone.pick_up()
    phone.press("4")
    wait_for("the acknowledgement", found, 60, 0.3)
    phone.hang_up()


enter_namespaces()
with SipCluster(probe_seconds=2) as c:
    dns = sip.NameServer(c.home, "127.0.0.1", ["127.0.0.1"])
    sip.start_trunk(c.home)
    phone = sip.Phone(c.home, "phone", 5070)
    c.start_with_people(3)
    c.trunk("pbx", "sip:pbx.test", "--rank", "1")
    caches = [pathlib.Path(node.data, "dns-cache") for node in c.nodes]
    wait_for("the health checks", lambda: all(f.exists() and "pbx.test" in f.read_text() for f in caches), 60)
    dns.down = True
    c.world.proxy.shutdown()
    c.world.proxy.server_close()

    step("the quorum is lost while the phone rings")
    first = c.page_next()
    phone.expect("INCOMING")
    name = c.logged(first[1], "SENT", "calling")["node"]
    survivor = next(node for node in c.nodes if node.name == name)
    for node in c.others(survivor):
        node.process.kill()
    acknowledged_in_spool(*first)

    step("the last node restarts, and calls for a new alert, although the trunk's first address is dead")
    survivor.process.kill()
    pathlib.Path(survivor.data, "dns-cache").write_text("pbx.test 127.0.0.9,127.0.0.1\n")
    c.start_node(survivor)
    sip.connect(survivor.process, ("127.0.0.1", int(survivor.admin.split(":")[1]))).close()
    second = page_without_quorum()
    phone.expect("INCOMING")
    acknowledged_in_spool(*second)

    step("the quorum returns while the phone rings, and the cluster has all acknowledgements")
    third = page_without_quorum()
    phone.expect("INCOMING")
    for node in c.others(survivor):
        c.start_node(node)
    c.wait()
    wait_for("the merge", lambda: c.metric(survivor, "watchfire_spool_items") == 0, 60)
    c.acknowledge(phone, *third)
    for user, alert in first, second, third:
        check(c.acknowledged_by(alert) == user, alert)
    for _, alert in second, third:  # the node was killed as the first call ended
        c.logged(alert, "DELIVERED", "a key was pressed")
