#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""An upgrade from 0.8.0 keeps the senders of deploy keys and the checks of probes working, and hides secret headers."""
import json
import pathlib

import common
import session
from deployment import NODES, PATIENCE_S, enter_private_network
from harness.http_mock import HttpMock, Response
from harness.lib import check, step, wait_for, watchfire

SECRET, KEY = "quince-pear-42", "k" * 32
FILE = """services: [{{name: web}}]
probes: [{{name: api, service: web, url: "{url}", every: 1s, headers: ["Authorization: Bearer {secret}"]}}]
"""


def wait_for_check(target):
    seen = len(target.requests)
    wait_for("a check", lambda: len(target.requests) > seen, PATIENCE_S)


def as_viewer(server, token, method, **request):
    return server.request("/watchfire.v1." + method, request, authorization="Bearer " + token).text


def export_log(server, token, codes):
    config = server.home / "viewer.yaml"
    config.write_text(f'endpoints: ["{NODES[session.NODE]}"]\nca: {server.folder}/ca/ca.pem\ntoken: {token}\n')
    return server.run("watchfire", "log", "export", "--force", "log", "--config", config, codes=codes).stderr


def viewers_read_no_header(server):
    server.cli("user", "add", "vi", "--role", "viewer")
    token = server.cli("token", "create", "reader", "--owner", "vi", "--role", "viewer", "-q").strip()
    events = as_viewer(server, token, "LogService/ListEvents", pageSize=1000)
    check("Authorization: (hidden)" in events, "the probe's event is missing")
    hits = wait_for("the search index", lambda: "(hidden)" in (
        found := as_viewer(server, token, "LogService/SearchEvents", query="api")) and found, PATIENCE_S)
    check("hits" not in as_viewer(server, token, "LogService/SearchEvents", query="quince"), "a search finds the value")
    probe = as_viewer(server, token, "ProbeService/GetProbe", name="api",
                      knownHeaders=["Authorization: Bearer " + SECRET])
    for text in events, hits, probe, server.cli("export"), server.cli("audit", "--json"):
        check(SECRET not in text, "the header is readable: " + text)
    check("only an admin can export" in export_log(server, token, (5,)), "a viewer exports the old event")
    seq = next(event["seq"] for event in json.loads(events)["events"] if "probe" in event.get("config", {}))
    server.cli("log", "redact", seq, "--text", SECRET, "--reason", "A secret", "--yes")
    export_log(server, token, (0,))


def main():
    with session.Server(common.RELEASE.build, session.START) as server, HttpMock(lambda _: Response(200)) as target:
        step("the release stores a deploy key, and a probe with a header")
        old = server.cli_build = server.build
        server.create()
        file = server.home / "probes.yaml"
        file.write_text(FILE.format(url=target.url, secret=SECRET))
        server.cli("apply", file, "--yes")
        key = server.write("Service/CreateRoutingKey", service="web", name="ci", secret=KEY,
                           scopes=["changes:write"])["key"]["id"]
        wait_for_check(target)

        step("after the migration, both work and the file is unchanged")
        server.stop()
        server.build = server.cli_build = pathlib.Path(watchfire.binary("watchfired")).resolve().parent
        server.start_and_migrate()
        server.event(KEY, "disk")
        wait_for("the encryption", lambda: common.query_state(
            server.data(session.NODE), "SELECT 1 FROM probe_headers WHERE plain = ''"), PATIENCE_S)
        server.cli("apply", file, "--dry-run", "--exit-code")
        findings = server.run("watchfire", "doctor", codes=range(256)).stdout
        check(f"the deploy key {key} (ci)" in " ".join(findings.split()), "the doctor says: " + findings)
        viewers_read_no_header(server)

        step("the release's CLI still applies the file, and takes no scope away")
        server.cli_build = old
        server.cli("apply", file, "--yes")
        server.cli("key", "update", key, "--scope", "changes:write,oncall:read", "--yes")
        server.event(KEY, "memory")

        step("every check has had the header, also after a key rotation and a restart")
        server.rotate_key()
        server.stop()
        server.start()
        wait_for_check(target)
        sent = {request.headers["Authorization"] for request in target.requests}
        check(sent == {"Bearer " + SECRET}, f"the checks sent {sent}")


if __name__ == "__main__":
    enter_private_network()
    main()
