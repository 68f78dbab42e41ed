#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Behind a listed proxy, each client has its own rate limit, and cannot choose another."""
import http.client

from harness.lib import check, procs, step
from harness.local_server import Server
from harness.waiting import wait_for

PROXY, HOST = "127.0.0.2", "status.example.test"


def sign_ups(source, forwarded):
    """Returns how many of 14 sign-ups succeed."""
    statuses = []
    for n in range(14):
        connection = http.client.HTTPConnection("127.0.0.1", server.http_port, 30, (source, 0))
        connection.request("POST", "/subscribe", f"address=c{n}%40example.test", {
            "Host": HOST, "X-Forwarded-For": forwarded % n, "Content-Type": "application/x-www-form-urlencoded"})
        statuses.append(connection.getresponse().status)
        connection.close()
    check(set(statuses) <= {200, 429}, str(statuses))
    return statuses.count(200)


server = Server()
server.start("--behind-proxy", "--public-url", "https://page.example.test", "--set", "front.proxies=" + PROXY,
             "--http-listen", "127.0.0.1:%d" % server.http_port)
server.cli("provider", "create", "customers", "email", "--url", "smtp://127.0.0.1:%d" % procs.free_ports(1)[0],
           "--sender", "status@example.test")
server.cli("site", "create", "status", "https://" + HOST, "--mail", "customers")
wait_for("the status page", lambda: server.http("/", Host=HOST).status == 200)

step("different clients do not share a limit")
check(sign_ups(PROXY, "198.51.100.%d") == 14, "clients share the proxy's limit")

step("a forged entry and an unlisted proxy count for nothing")
check(sign_ups(PROXY, "192.0.2.%d, 203.0.113.77") <= 10, "a client chose its address")
check(sign_ups("127.0.0.3", "192.0.2.%d") <= 10, "an unlisted proxy is trusted")
print("ok")
