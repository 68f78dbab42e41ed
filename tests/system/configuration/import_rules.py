#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Routing rules, contact methods and Grafana OnCall's schedules survive dump, import and apply."""
import http.server
import json
import os
import pathlib
import re
import subprocess
import threading

from harness.lib import Cli, Cluster, check, step
from harness.pages import Pager
from harness import old_pager_rules
from harness.old_pagers import DAY, HOUR, NOW, WEEK, iso

SCRIPT = pathlib.Path(__file__).resolve().parents[3] / "docs/examples/dump-pager.sh"
MONDAY = (NOW // WEEK + 1) * WEEK + 4 * DAY
api = {}


class Api(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        answer = api.get(self.path.split("?")[0])
        if isinstance(answer, list):
            answer = answer[int(re.search(r"&page=(\d+)", self.path)[1]) - 1]
        refused = self.path.startswith("/api/v1/") and self.headers["authorization"] != "sesame"
        self.send_response(403 if refused else 200 if answer else 404)
        self.end_headers()
        self.wfile.write(json.dumps(answer).encode())

    def log_message(self, *args):
        pass


def migrate(vendor, *expected):
    """Each expected text is in the report, the files, or the output of apply."""
    step(vendor)
    api.update(getattr(old_pager_rules, vendor.replace("-", "_"))())
    folder, dump = pathlib.Path(c.home, vendor), pathlib.Path(c.home, "dump.jsonl")
    dump.write_bytes(subprocess.run(["bash", SCRIPT, vendor], check=True, capture_output=True, env={
        "PATH": os.environ["PATH"], "API_KEY": "sesame", "API_URL": f"http://127.0.0.1:{server.server_port}"}).stdout)
    print(cli.ok("import", vendor, str(dump), str(folder)))
    code, _, said = cli("apply", str(folder), "-y")
    check(code == 0, said)
    check("Nothing to change" in cli.ok("apply", str(folder), "-y"), "a second apply changes something")
    check((folder / "contacts.yaml").stat().st_mode & 0o077 == 0, "others can read the phone numbers")
    text = " ".join(" ".join([said, *(f.read_text() for f in folder.iterdir())]).replace('"', "").split())
    for part in expected:
        check(part in text, f"no {part} in {text}")


def pages(user, service, hour=0, severity="CRITICAL", env="", **signal):
    """An alert at that hour of a Monday, in UTC, pages this user first."""
    signal.update(severity="ALERT_SEVERITY_" + severity, labels=[{"name": "env", "value": env}])
    answer = pager.post("/watchfire.v1.AlertService/SimulateAlert",
                        {"service": service, "at": iso(MONDAY + hour * HOUR), "signal": signal})
    check(answer.get("people", [{}])[0].get("user") == user, f"{service} {signal} at {hour}: {answer}")


server = http.server.HTTPServer(("127.0.0.1", 0), Api)
threading.Thread(target=server.serve_forever, daemon=True).start()

with Cluster(1) as c:
    c.start()
    cli, pager = Cli(c), Pager(c)

    migrate("pagerduty", "wait_before_paging: 5m", "+15551230100 rules: - urgency: high own_rules",
            "+447700900123 rules: - urgency: high after: 5m", "1 person has contact methods to confirm")
    pages("ann", "shop", 14, "INFO")
    pages(None, "shop", 13, "INFO")
    pages("bob", "shop", summary="DB7 is down")
    pages("ann", "shop", summary="DB7: it's down")
    pages("ann", "shop", summary="DB7 is down", source="host")
    pages("bob", "global", summary="MySQL")
    pages(None, "global", summary="other")
    pages("bob", "legacy", 5, summary="test")
    pages("ann", "legacy", 5, summary="a [test]")
    pages("ann", "legacy", 6)
    pager.post("/v2/enqueue", {"routing_key": old_pager_rules.GLOBAL_KEY, "event_action": "trigger",
                               "payload": {"summary": "lagging", "custom_details": {"a": 1, "team": "Data"}}})
    check("lagging" in cli.ok("alert", "list", "--service", "db"), "the global key does not route by custom_details")

    migrate("opsgenie",
            "methods: - channel: voice address: +4915123456789 rules: - urgency: high after: 3m own_rules: true - name",
            "rule Actions is left out", "wait_before_paging: 4m")
    pages("dee", "ops", 13, "ERROR")
    pages("dee", "ops", 13, "INFO", "prod-eu")
    pages("eli", "ops", 12, "WARNING")
    pages(None, "ops", 13, "WARNING")
    pages("eli", "odd")  # its rule was left out, so nothing is suppressed

    migrate("grafana-oncall", "2 of 2 schedules", "[fay] wait: 15m - schedules: [weeks] repeats: 5", "address: U0FAY",
            "channel: voice urgency: high after: 5m", "name: ivy role: viewer", "notify_whole_channel is left out",
            "wait_before_paging: 1m", "3 people have contact methods to confirm")
    check(pathlib.Path(c.home, "grafana-oncall/overrides.yaml").read_text().count("schedule:") == 1,
          "only the swap is an override")
    pages("fay", "prom", env="staging")
    pages("gus", "prom", 0, "WARNING", "staging")
    pages(None, "prom", env="dev")
    for name, shifts in old_pager_rules.grafana_final_shifts().items():
        for t in [start - before for start, _, _ in shifts[4::5] for before in (0, 1)]:
            ours = pager.call("ScheduleService/GetOnCall", schedule=name, at=iso(t))["onCall"][0].get("users", [])
            check(set(ours) == {u for a, b, u in shifts if a <= t < b}, f"{name} at {iso(t)}: {ours}")
