#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Pasting a heartbeat's URL into a chat does not resolve its alert."""
from harness.lib import check
from harness.local_server import Server

server = Server().start()
server.cli("service", "create", "jobs")
server.cli("heartbeat", "create", "backup", "--service", "jobs", "--every", "1h")
key = server.cli("key", "create", "jobs", "-q")


def leaves(state, path, agent):
    check(server.http(path, **{"User-Agent": agent}).status in (200, 202), path)
    check("HEARTBEAT_STATE_" + state in server.cli("heartbeat", "show", "backup", "--json"), f"{agent}: not {state}")


for path in f"/ping/{key}/backup", f"/v2/heartbeats/backup/ping?apiKey={key}":
    leaves("FAILED", f"/ping/{key}/backup/fail", "curl/8.5.0")
    leaves("FAILED", path, "Slackbot-LinkExpanding 1.0 (+https://api.slack.com/robots)")
    leaves("FAILED", path, "Mozilla/5.0 (Windows NT 6.1; WOW64) SkypeUriPreview Preview/0.5")
    leaves("WELL", path, "backup-bot/1.0")
print("ok")
