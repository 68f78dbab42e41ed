#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Probes through an HTTP proxy keep the rules for blocked addresses and credentials."""
import base64
import json
import select
import socket
import subprocess

from harness.http_mock import Handler, HttpMock, Response
from harness.lib import check, procs, step
from harness.local_server import Server
from harness.restoring import run
from harness.waiting import wait_for

LOGIN, BLOCKED = "Basic " + base64.b64encode(b"ada:pass word").decode(), "127.0.0.9"
tunnels = []


class Tunnel(Handler):
    """Every tunnel leads to the target."""

    def do_CONNECT(self):
        tunnels.append(str(self.headers))
        if self.headers["Proxy-Authorization"] != LOGIN:
            return self.send(Response(407))
        with socket.create_connection(target.server_address) as far:
            self.wfile.write(b"HTTP/1.1 200 OK\r\n\r\n")
            other = {far: self.connection, self.connection: far}
            while data := (source := select.select(list(other), [], [])[0][0]).recv(65536):
                other[source].sendall(data)


def answer(request):
    if "status" in request.query:
        return Response(int(request.query["status"][0]), headers={k: v for k, (v,) in request.query.items()})
    return Response(302, headers={"Location": request.query["to"][0]}) if "to" in request.query else Response(200)


def result(name):
    shown = json.loads(server.cli("probe", "show", name, "--json"))
    vote = shown.get("pendingFailure") or (shown["probe"]["condition"].get("votes") or [None])[0]
    return vote and (vote.get("error") or "ok")


def fields(*command):
    return set(json.loads(server.cli("probe", *command, "--json"))["probe"])


def probe(name, expected, url, *flags, via=None, login=True):
    server.cli("probe", "add", url, "--name", name, "--proxy", proxy.url if via is None else via, "--within", "30s",
               "--trust=" + certificate.read_text(), *flags, *["--authenticated"] * login)
    if login:
        server.cli("probe", "credentials", name, "--header-file", server.home / "headers", "--proxy-username", "ada",
                   "--proxy-password-file", server.home / "password")
    wait_for(f"{name} to be {expected}", lambda: result(name) == expected, 60)


server = Server()
server.env["no_proxy"] = "*"
server.start("--set", "probes.deny=" + BLOCKED)
certificate, key = server.home / "cert.pem", server.home / "key.pem"
subprocess.run(["openssl", "req", "-x509", "-newkey", "ed25519", "-nodes", "-subj", "/CN=localhost", "-keyout", key,
                "-out", certificate], check=True, capture_output=True)
(server.home / "headers").write_text("X-Token: s3cret\n")
(server.home / "password").write_text("pass word\n")
closed = procs.free_ports(1)[0]
PLAIN = f"http://localhost:{closed}"

with HttpMock(answer, (certificate, key)) as target, HttpMock(answer) as proxy:
    proxy.RequestHandlerClass = Tunnel

    step("the proxy and the target each get only their own credentials")
    probe("tunnel", "ok", target.url)
    check(tunnels and target.requests[0].headers["X-Token"] == "s3cret", "the check bypassed the proxy")
    probe("direct", "ok", target.url, via="none")
    probe("moved", "ok", f"{PLAIN}/?to=/next?to={target.url}/other", "--redirects", "2")
    check(proxy.requests[0].headers["Proxy-Authorization"] == LOGIN, "a plain request has no password")
    check({r.headers["X-Token"] for r in target.requests if r.path == "/other"} == {None}, "a secret left its origin")
    check("s3cret" not in str(tunnels) and not any(LOGIN in str(r.headers) for r in target.requests), "a secret leaked")

    step("blocked addresses stay blocked")
    probe("blocked", "forbidden", f"http://{BLOCKED}:{closed}")
    probe("dotted", "forbidden", f"http://{BLOCKED}.:{closed}")
    probe("detour", "forbidden", f"{PLAIN}/?to=https://{BLOCKED}:{closed}", "--redirects", "2", login=False)
    probe("blocked-proxy", "forbidden", PLAIN, via=f"http://{BLOCKED}:{closed}")
    check(BLOCKED not in str(tunnels + [r.headers["Host"] for r in proxy.requests]), "the proxy was asked")

    step("failures name their cause, also before the verdict")
    probe("no-password", "proxy 407", target.url, login=False)
    probe("no-proxy", "proxy", target.url, via=PLAIN)
    probe("redirect", 'status 302; set "redirects" to follow it', PLAIN + "/?to=/", "--down-after", "1h",
          "--redirects", "0")
    print(server.cli("probe", "show", "redirect"))

    step("the proxy's own response is never the target's, even if the probe accepts its status")
    for i, (expected, url) in enumerate([
            ("proxy 407", PLAIN + "/?status=407"), ("proxy 407", PLAIN + "/?status=407&Content-Length=9"),
            ("proxy 403", PLAIN + "/?status=403&X-Squid-Error=ERR_ACCESS_DENIED"),
            ("proxy 502", PLAIN + "/?status=502&Proxy-Status=egress%3Berror=dns_error"),
            ("ok", PLAIN + "/?status=403&Proxy-Status=egress"), ("ok", target.url + "/?status=407")]):
        probe(f"status{i}", expected, url, "--status", "4,5")

    step("every optional setting can be removed")
    settings = {
        "none": {"every": "1m", "within": "9s", "down-after": "30s", "header": "A: b", "status": "3", "redirects": "1",
                 "condition": "a == 1", "max-latency-ms": "900", "trust": certificate.read_text(), "warn-days": "9",
                 "fail-days": "2", "label": "a=b", "method": "PUT"},
        "default": {"down-from": "all", **{"on-" + v: "note" for v in ("down", "partial", "unknown", "flapping")}},
        "": {"address": "127.0.0.1", "send": "a", "expect": "none", "pattern": "a", "display": "A"},
        "any": {"family": "ipv4"}, "0s": {"down-after": "30s"}}
    bare = fields("add", target.url, "--name", "bare", "--redirects", "0", "--down-after", "0")
    for word, flags in settings.items():
        added = fields("update", "bare", *(f"--{flag}={value}" for flag, value in flags.items())) - bare
        check(len(added) == len(flags), f"only {added} were set")
        check(fields("update", "bare", *(f"--{flag}={word}" for flag in flags)) == bare, f"{word!r} left a setting")

    step("another proxy does not get the credentials, and a password in the URL is refused")
    server.cli("probe", "update", "tunnel", "--proxy", PLAIN, "--delete-credentials")
    check("proxy password" not in server.cli("probe", "show", "tunnel"), "the credentials remain")
    for url, text in ("http://a:b@localhost:1", "credentials"), ("socks5://localhost:1", "must be like"):
        check(text in run(server, "watchfire", "probe", "update", "tunnel", "--proxy", url).stderr, url)

    step("a file has both settings")
    file = server.home / "probes.yaml"
    file.write_text(f"probes:\n  - {{name: filed, url: '{PLAIN}', proxy: '{proxy.url}', down_after: 30s}}\n")
    server.cli("apply", file, "-y")
    wait_for("the file's probe", lambda: result("filed") == "ok", 60)
    check(json.loads(server.cli("probe", "show", "filed", "--json"))["probe"]["downAfter"] == "30s", "no down_after")
print("ok")
