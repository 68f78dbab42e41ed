#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Under an unknown hostname, the plain HTTP port serves a valid integration key or token, and nothing else."""
import http.client
import json
import ssl
import urllib.parse

from harness.lib import check, step
from harness.local_server import Server

HOST = "watchfire-http.monitoring.svc"
LIST_ALERTS = "/watchfire.v1.AlertService/ListAlerts"
GROUP = json.dumps({"alerts": [{"labels": {"alertname": "IngressDown"}, "fingerprint": "1f"}]})
MCP = json.dumps({"jsonrpc": "2.0", "id": 1, "method": "tools/list"})
# Each is a path and a body, or None for a GET.
WITH_TOKEN = ("/metrics", None), ("/api/v2/alerts", None), (LIST_ALERTS, "{}"), ("/mcp", MCP)
ANONYMOUS = (("/", None), ("/alerts", None), ("/login", None), ("/login", "token=x"), ("/login/email", "email=a"),
             ("/docs", None), ("/openapi.json", None), ("/worker.js", None), ("/a/link", None), ("/calendar/x", None),
             ("/grpc.health.v1.Health/Check", "{}"))


def expect(status, path, body=None, **headers):
    response = server.http(path, body, **{"Host": HOST, **headers})
    check(response.status == status, "%s %s: %d %s" % (path, headers, response.status, response.text))
    return response


def event(integration_key):
    return json.dumps({"routing_key": integration_key, "event_action": "trigger", "payload": {"summary": "Down"}})


def log_in():
    """Returns a session's cookie, under both of the names that it can have."""
    url = urllib.parse.urlsplit(server.cli("login", "-q"))
    own = {"Host": url.netloc, "Origin": "%s://%s" % url[:2]}
    cookie = expect(303, url.path, "", **own).headers["Set-Cookie"].split(";")[0].removeprefix("__Host-")
    cookie = "%s; __Host-%s" % (cookie, cookie)
    expect(200, LIST_ALERTS, "{}", Cookie=cookie, **own)
    return cookie


def login_links(host, tls):
    """Returns an invitation and a login link that an admin has requested under that hostname."""
    links = []
    for method, request in (("AccountService/InviteUser", dict(name="bo")),
                            ("SessionService/CreateLoginLink", {})):
        connection = (http.client.HTTPSConnection("127.0.0.1", server.port, context=ssl._create_unverified_context())
                      if tls else http.client.HTTPConnection("127.0.0.1", server.http_port))
        connection.request("POST", "/watchfire.v1." + method, json.dumps(request),
                           {"Host": host, "Authorization": "Bearer " + admin, "Content-Type": "application/json"})
        answer = json.load(connection.getresponse())
        check("url" in answer, str(answer))
        links.append(urllib.parse.urlsplit(answer["url"]))
    return links


def check_links():
    step("a login link is built only from a hostname of the server")
    server.cli("user", "set", "bo", "responder")
    for tls in False, True:
        for url in login_links(HOST, tls):
            check(url.hostname in ("127.0.0.1", "localhost"), url.geturl())
            expect(200, url.path, Host=url.netloc)
    check({url.netloc for url in login_links("localhost:9000", False)} == {"localhost:9000"}, "a tunnel is ignored")


def check_guard(scheme):
    step("a key or token is served")
    expect(200, "/hooks/alertmanager", GROUP, Authorization="Bearer " + key)
    expect(200, "/hooks/alertmanager/" + key, GROUP)
    expect(202, "/v2/enqueue", event(key))
    paging = json.loads(expect(200, "/v2/alerts", Authorization="GenieKey " + token).text)["paging"]
    check(paging["first"].startswith(scheme) and HOST not in paging["first"], "the links are %s" % paging)
    for path, body in WITH_TOKEN:
        expect(200, path, body, Authorization="Bearer " + token)
    check("IngressDown" in server.cli("alert", "list"), "the alert is missing")

    step("a wrong key is refused, and so is the path test's")
    expect(400, "/hooks/alertmanager", GROUP, Authorization="Bearer made-up")
    expect(400, "/v2/enqueue", event("made-up"))
    expect(421, "/v2/enqueue", event("watchfire-path-test"))

    step("a cookie authenticates nothing, also beside a wrong token")
    browser = {"Cookie": log_in(), "Origin": scheme + HOST, "Sec-Fetch-Site": "same-origin"}
    for path, body in WITH_TOKEN:
        expect(421, path, body, **browser)
        for authorization in "Bearer made-up", "Basic YTpi", "":
            expect(401, path, body, Authorization=authorization, **browser)
    check(server.http("/v2/alerts", Host=HOST, **browser).status in (401, 422), "a cookie lists alerts")

    step("no token opens the console or an anonymous route")
    for path, body in ANONYMOUS:
        for secret in "made-up", token:
            expect(421, path, body, Authorization="Bearer " + secret, Accept="text/html")


server = Server().start()
server.cli("policy", "create", "me", "--step", "admin 5m")
server.cli("service", "create", "shop", "--policy", "me")
key = server.cli("key", "create", "shop", "-q")
token = server.cli("token", "create", "prometheus", "--role", "viewer", "-q")
admin = server.cli("token", "create", "script", "--role", "admin", "-q")
check_guard("http://")
check_links()
server.stop()
server.start("--behind-proxy", "--public-url", "https://page.example")
check_guard("https://")
server.stop()
