#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Pasting a heartbeat's URL into a chat, or opening it in a browser, does not resolve its alert."""
from harness.lib import check
from harness.local_server import Server

server = Server().start()
server.cli("service", "create", "jobs")
server.cli("heartbeat", "create", "backup", "--service", "jobs", "--every", "1h")
key = server.cli("key", "create", "jobs", "-q")


def is_in(state, after):
    check("HEARTBEAT_STATE_" + state in server.cli("heartbeat", "show", "backup", "--json"), f"{after}: not {state}")


def leaves(state, path, agent):
    check(server.http(path, **{"User-Agent": agent}).status in (200, 202), path)
    is_in(state, agent)


for path in f"/ping/{key}/backup", f"/v2/heartbeats/backup/ping?apiKey={key}":
    leaves("FAILED", f"/ping/{key}/backup/fail", "curl/8.5.0")
    leaves("FAILED", path, "Slackbot-LinkExpanding 1.0 (+https://api.slack.com/robots)")
    leaves("FAILED", path, "Mozilla/5.0 (Windows NT 6.1; WOW64) SkypeUriPreview Preview/0.5")
    leaves("WELL", path, "backup-bot/1.0")

    leaves("FAILED", f"/ping/{key}/backup/fail", "curl/8.5.0")
    page = server.http(path, **{"Sec-Fetch-Mode": "navigate", "Sec-Fetch-Site": "cross-site"})
    check(page.status == 200 and 'method="post"' in page.text and key not in page.text, page.text[-500:])
    is_in("FAILED", "a browser has opened the link")
    server.http(path, "", **{"Sec-Fetch-Mode": "navigate", "Sec-Fetch-Site": "same-origin",
                             "Content-Type": "application/x-www-form-urlencoded",
                             "Origin": f"http://127.0.0.1:{server.http_port}"})
    is_in("WELL", "the button was pressed")
    leaves("FAILED", f"/ping/{key}/backup/fail", "curl/8.5.0")
    server.http(path, **{"Sec-Fetch-Mode": "cors"})
    is_in("WELL", "a script has used fetch()")
print("ok")
