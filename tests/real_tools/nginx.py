#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""nginx in front of Watchfire: with the manual's server block, and with only Debian's proxy_params."""
import http.client
import json
import pathlib
import re
import ssl
import struct
import types

from harness import certs
from harness.browser import Browser
from harness.lib import check, step
from harness.real_tools import Watchfire, from_manual, isolate, logs, start, wait_for_port, wait_until, write

CONSOLE, STATUS = "page.example.org", "status.example.org"


def start_nginx(block):
    write("/etc/nginx/conf.d/watchfire.conf", block)
    nginx = start("nginx", "nginx", "-g", "daemon off;")
    wait_for_port(nginx, 443)
    return nginx


def status_of(host, path, body=None, headers={}, client="127.0.0.2"):
    connection = http.client.HTTPSConnection(host, context=ssl.create_default_context(cafile=authority.ca),
                                             source_address=(client, 0), timeout=120)
    connection.request("POST" if body else "GET", path, body, headers)
    return connection.getresponse().status


def send_group(summary, padding=0):
    alerts = [{"status": "firing", "fingerprint": summary, "labels": {"alertname": summary, "severity": "critical"}}]
    body = json.dumps({"alerts": alerts}).ljust(padding)
    status = status_of(CONSOLE, "/hooks/alertmanager", body, {"Authorization": "Bearer " + watchfire.key})
    check(status == 200, f"a group of {len(body)} bytes got {status}")


def check_live_updates(summary):
    """Reads the console's stream. If nginx buffers it, the read times out."""
    stream = browser.open("POST", "/watchfire.v1.LogService/WatchEvents", b"\0\0\0\0\2{}",
                          content_type="application/connect+json")
    check(stream.status == 200, f"the stream got {stream.status}")

    def next_message():
        return stream.read(struct.unpack(">xI", stream.read(5))[0]).decode()
    next_message()
    send_group(summary)
    wait_until("the alert in the stream", lambda: summary in next_message())
    stream.close()


def subscribe(name, client, **headers):
    return status_of(STATUS, "/subscribe", f"address={name}%40example.org",
                     {"Content-Type": "application/x-www-form-urlencoded", **headers}, client)


with isolate():
    watchfire = Watchfire(*from_manual("reference/serve.md", "front.proxies=").split()[2:])
    authority = certs.Authority("/run/ca")
    for file, ending in zip(authority.issue("nginx", hosts=(CONSOLE, STATUS)), ("pem", "key")):
        write("/etc/nginx/watchfire." + ending, pathlib.Path(file).read_text(), 0o600)
    logs.append("/var/log/nginx/error.log")
    block = from_manual("reference/serve.md", "proxy_pass")
    nginx = start_nginx(block)

    step("the login link works, and an alert reaches the console's stream and pages")
    browser = Browser(authority, types.SimpleNamespace(address=CONSOLE))
    check(browser.page(watchfire.printed(r"/login/link/[\w-]+")[0], {}).status == 303, "the login failed")
    check(browser.page("/alerts").status == 200 and browser.me()["status"] == 200, "the console does not open")
    check_live_updates("DiskFull")
    watchfire.phone.expect("DiskFull")

    step("the largest request that Watchfire accepts passes")
    send_group("LargeGroup", padding=4 * 1024 * 1024)
    watchfire.expect("LargeGroup", "triggered critical")

    step("each customer has a sign-up limit of their own, whatever X-Forwarded-For they send")
    watchfire.cli("provider", "create", "mail", "email", "--url", "smtp://127.0.0.1:25", "--sender", "wf@example.org")
    watchfire.cli("site", "create", "status", "https://" + STATUS, "--group", "API", "--mail", "mail")
    wait_until("the status page", lambda: status_of(STATUS, "/api/v2/summary.json") == 200)
    statuses = [subscribe(f"customer{i}", f"127.0.1.{i}") for i in range(1, 15)]
    check(set(statuses) == {200}, f"14 customers got {statuses}")
    statuses = [subscribe(f"alias{i}", "127.0.2.1", **{"X-Forwarded-For": f"127.0.3.{i}"}) for i in range(1, 15)]
    check(statuses[0] == 200 and statuses[-1] == 429, f"one customer got {statuses}")

    step("live updates and client addresses also pass with Debian's proxy_params, which use HTTP/1.0")
    nginx.stop()
    stock = re.sub(r"proxy_(http_version|set_header).*", "", block)
    start_nginx(stock.replace("proxy_pass", "include proxy_params; proxy_pass"))
    check_live_updates("StockSettings")
    check((subscribe("late", "127.0.2.1"), subscribe("late", "127.0.2.2")) == (429, 200), "the limits are shared")
