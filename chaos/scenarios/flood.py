# SPDX-License-Identifier: Apache-2.0
"""10,000 alerts reach three servers that have a tenth of a core each, while two regions fail and return."""
import collections
import concurrent.futures
import http.client
import json
import os
import pathlib
import re
import time
from typing import Any

import nemesis
import net
from harness import pages
from registry import scenario

HOST = net.MGMT % 254
CPU_PERCENT = 10
SERVICES, BATCH, SENDERS = 40, 50, 8
WAVES = range(0, 60), range(60, 120), range(120, 200)  # batches for three servers, two and one
RECOVERED = [*range(0, 10), *range(120, 140)]  # batches that their source resolves
# Each of these services has one alert, which its first person acknowledges. Some of the steps end during the merge.
STEPS_S = {SERVICES + i: 30 + 4 * i for i in range(16)}
IN_FLIGHT_S = 5  # a page that was being sent may arrive after the answer
PATIENCE_S = 600


def summaries(batch: int) -> list[str]:
    return [f"errors on host {batch}-{i}" for i in range(BATCH)]


class Flood:
    def __init__(self, w: Any) -> None:
        self.w, self.pager = w, pages.Pager(w.cluster, HOST)
        self.answered: dict[int, float] = {}  # by service
        for i in range(4):
            self.pager.person(f"flooded{i}")
        for service in range(SERVICES):
            self.pager.service(service, (f"flooded{service % 4}", 86400))
        for service, step_s in STEPS_S.items():
            self.pager.person(f"first{service}")
            self.pager.person(f"second{service}")
            self.pager.service(service, (f"first{service}", step_s), (f"second{service}", 86400))

    def request(self, node: Any, method: str, path: str, body: str | None = None, key: int = 0) -> str | None:
        """Returns the text of a successful response."""
        connection = self.pager.connect(node, 30)
        try:
            connection.request(method, path, body, {"Authorization": f"Bearer {key:032}"} if body else {})
            response = connection.getresponse()
            return response.read().decode() if response.status < 300 else None
        except (OSError, http.client.HTTPException):
            return None
        finally:
            connection.close()

    def insist(self, nodes: list[Any], path: str, body: str, key: int = 0) -> None:
        """Tries one server after the other, as Alertmanager does."""
        self.w.wait_for(path + " to be accepted", lambda: any(
            self.request(node, "POST", path, body, key) is not None for node in nodes), PATIENCE_S)

    def send(self, batches: range | list[int], status: str, nodes: list[Any]) -> None:
        def send_batch(batch: int) -> None:
            alerts = [dict(status=status, labels=dict(alertname="Errors", instance=text, severity="critical"),
                           annotations=dict(summary=text, description="The error rate is over 5%. " * 5))
                      for text in summaries(batch)]
            first = batch % len(nodes)
            self.insist(nodes[first:] + nodes[:first], "/hooks/alertmanager", json.dumps(dict(alerts=alerts)),
                        batch % SERVICES)
        began = time.monotonic()
        with concurrent.futures.ThreadPoolExecutor(SENDERS) as senders:
            list(senders.map(send_batch, batches))
        self.w.figure(f"{len(batches) * BATCH} alerts, {status}, were accepted in {time.monotonic() - began:.0f} s")

    def acknowledge(self, node: Any, service: int) -> float:
        """Returns how long that took."""
        page = self.w.wait_for(f"the page of s{service}", lambda: self.pager.pages(f"first{service}"), PATIENCE_S)[0]
        began = time.monotonic()
        self.insist([node], page["link"][page["link"].index("/a/"):] + "/ack", "")
        self.answered[service] = time.monotonic()
        return self.answered[service] - began

    def is_merged(self) -> bool:
        self.w.sleep(2)
        texts = [self.request(node, "GET", "/metrics") or "" for node in self.w.nodes]
        return all(len(re.findall(r"^watchfire_(?:spool_items|last_gasp) 0$", text, re.M)) == 2 for text in texts)

    def check_alerts(self) -> None:
        states = collections.defaultdict(list)
        for alert in self.pager.all("AlertService/ListAlerts", "alerts"):
            states[alert["signal"]["summary"]].append(alert["state"].removeprefix("ALERT_STATE_"))
        recovered = [text for batch in RECOVERED for text in summaries(batch)]
        firing = {text for wave in WAVES for batch in wave for text in summaries(batch)} - set(recovered)
        wrong: dict[str, list[Any]] = dict(
            lost=[text for text in [*firing, *recovered] if not states[text]],
            not_open_once=[text for text in firing if states[text] not in ([], ["TRIGGERED"])],
            reopened=[text for text in recovered if set(states[text]) - {"RESOLVED"}],
            unacknowledged=[service for service in STEPS_S if states[f"s{service} is down"] != ["ACKNOWLEDGED"]])
        self.w.figure(" ".join(f"{name}={len(found)}" for name, found in wrong.items()))
        for name, found in wrong.items():
            self.w.expect(not found, f"{name}: {found[:5]}")

    def check_pages(self) -> None:
        late = [page["to"] for service, at in self.answered.items() for user in ("first", "second")
                for page in self.pager.pages(f"{user}{service}") if page["urgent"] and page["at"] > at + IN_FLIGHT_S]
        self.w.figure(f"pages={len(self.pager.pages())} after_an_answer={len(late)}")
        self.w.expect(not late, f"paged after the acknowledgement: {late}")
        self.w.expect(all(self.pager.pages(f"flooded{i}") for i in range(4)), "somebody got no page for the flood")


def give_links(w: Any) -> None:
    key = pathlib.Path(w.folder, "pager.key")
    key.touch(0o600)
    key.write_text(os.urandom(32).hex())
    for node in w.nodes:
        with open(node.config, "a") as config:
            config.write(f'pager: {{public_url: "https://page.example.org", key_file: {key}}}\n')


@scenario("flood", rows=[51], nodes=3, topology="flat:20:3", seconds=600, prepare=give_links)  # type: ignore[misc]
def flood(w: Any) -> None:
    """10,000 alerts reach servers with a tenth of a core, while the leader's region dies and then a second one. No
    server aborts, no alert is lost or reopened, and nobody is paged after an acknowledgement."""
    run, first = Flood(w), w.leader()
    second, last = w.others(first)
    for node in w.nodes:
        nemesis.limit_cpu(w, node, CPU_PERCENT)
    run.send(WAVES[0], "firing", w.nodes)
    w.kill(first)
    run.send(WAVES[1], "firing", [second, last])
    w.kill(second)
    for service in STEPS_S:
        run.pager.fire(service, f"s{service}", run.pager.connect(last, 60))
    steps_end = time.monotonic() + max(STEPS_S.values())
    run.send(WAVES[2], "firing", [last])
    run.send(RECOVERED[:10], "resolved", [last])
    w.figure(f"the slowest acknowledgement took {max(run.acknowledge(last, service) for service in STEPS_S):.1f} s")

    began = time.monotonic()
    for node in first, second:
        w.restart(node)
        nemesis.limit_cpu(w, node, CPU_PERCENT)
    w.leader(PATIENCE_S)
    run.send(RECOVERED[10:], "resolved", [first, second])  # these overtake their alerts
    w.wait_for("the merge", run.is_merged, PATIENCE_S)
    w.figure(f"the spool was merged {time.monotonic() - began:.0f} s after the restart")
    w.sleep(max(steps_end - time.monotonic(), 40))
    w.heal()
    run.check_alerts()
    run.check_pages()
