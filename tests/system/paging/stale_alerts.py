#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""`heartbeat close-stale` resolves only what a Prometheus has not repeated since it returned."""
import json

from harness.lib import Cli, Cluster, check, clock_ahead, step, wait_for
from harness.pages import Pager

KEY = f"{1:032}"


def fire(name: str) -> None:
    pager.post(f"/hooks/alertmanager/{KEY}", dict(alerts=[dict(
        status="firing", labels=dict(alertname=name, region="eu-west-1"))]))


def ping() -> None:
    connection = pager.connect(node)
    connection.request("POST", f"/ping/{KEY}/prometheus")
    check(connection.getresponse().status == 200, "the ping was refused")
    connection.close()


def restart(hours_ahead: float) -> None:
    node.stop()
    c.start_node(node, clock_ahead(int(hours_ahead * 3600)))
    c.wait()


def open_alerts() -> list[str]:
    found = json.loads(cli.ok("alert", "list", "--open", "--service", "s1", "--json"))
    return sorted(alert["signal"]["summary"] for alert in found.get("alerts", []))


with Cluster(1) as c:
    c.start()
    node, pager, cli = c.nodes[0], Pager(c), Cli(c)
    pager.person("ada")
    pager.service(1, ("ada", 86400))
    fire("Over")
    fire("Firing")

    step("nothing is closed while the source is silent")
    cli.ok("heartbeat", "create", "prometheus", "--service", "s1", "--every", "1s", "--grace", "1s",
           "--label", "region=eu-west-1")
    wait_for("the silence", lambda: "has been silent" in cli.ok("heartbeat", "show", "prometheus"), 60)
    code, _, said = cli("heartbeat", "close-stale", "prometheus", "-y")
    check(code != 0 and "still silent" in said, said)

    step("it returns, and repeats one alert")
    cli.ok("heartbeat", "update", "prometheus", "--every", "1d")
    ping()
    fire("Firing")
    restart(4.5)
    code, _, said = cli("heartbeat", "close-stale", "prometheus")
    print(said)
    check(code != 0 and "Over" in said and "Firing" not in said and "Add -y" in said, "it did not ask about one alert")
    check(open_alerts() == ["Firing", "Over"], "an alert was closed unasked")
    check(cli.ok("heartbeat", "close-stale", "prometheus", "-y") == "Resolved 1 alert\n", "wrong count")
    check(open_alerts() == ["Firing"], "the wrong alert was closed")
