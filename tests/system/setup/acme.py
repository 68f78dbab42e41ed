#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Three regions share one certificate from pebble, through a dead region and failed renewals."""
import http.server
import json
import os
import pathlib
import signal
import ssl
import subprocess
import threading
import time

from harness.lib import Cli, Cluster, check, procs, step, wait_for, watchfire
from harness.pebble import NAME, Pebble
from harness.sealed_values import tables_with


class RateLimitedCa(http.server.HTTPServer):
    """Tells every client to come back in an hour."""

    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            self.server.requests += 1
            self.wfile.write(b"HTTP/1.1 429 Too Many Requests\r\nRetry-After: 3600\r\nContent-Length: 0\r\n\r\n")

    def __init__(self, pair):
        super().__init__(("127.0.0.1", 0), self.Handler)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(*pair)
        self.socket = tls.wrap_socket(self.socket, server_side=True)
        self.directory, self.requests = "https://127.0.0.1:%d/dir" % self.server_port, 0
        threading.Thread(target=self.serve_forever, daemon=True).start()


def configure(cluster, pebble):
    key = pathlib.Path(cluster.home, "pager.key")
    key.touch(0o600)
    key.write_text(os.urandom(32).hex())
    for i, node in enumerate(cluster.nodes):
        node.public = ("127.0.0.%d" % (i + 2), pebble.port)
        with open(node.config, "a") as f:
            f.write('pager: {key_file: %s, public_url: "https://%s"}\n' % (key, NAME))
            f.write("public: %s\n" % json.dumps({
                "name": NAME, "listen": "%s:%d" % node.public, "acme_directory": pebble.directory,
                "acme_ca": pebble.ca, "acme_email": "ops@watchfire.test", "acme_retry_seconds": 1}))


def logged(node, text):
    return text in pathlib.Path(node.log).read_text()


def three_regions(cluster, pebble):
    configure(cluster, pebble)
    pebble.resolve_to(cluster.nodes)
    cluster.start()
    cli = Cli(cluster)

    def alerted():
        return "was not renewed" in cli("alert", "list", "--open", "--json")[1]

    def status():
        return " ".join(cli("cluster", "status")[1].split())

    step("one order gives all regions the same certificate, on both ports")
    first = wait_for("a certificate", lambda: pebble.shared_serial(cluster.nodes), 90, 0.3)
    check(pebble.log.read_text().count("Issued certificate") == 1, pebble.log.read_text())

    step("the ordering region dies and stays in DNS: renewals fail, and the owners are alerted")
    dead = next(node for node in cluster.nodes if logged(node, "ordering the public certificate"))
    alive = cluster.others(dead)
    dead.process.kill()
    pebble.resolve_to([dead, *alive])
    alive[0].process.send(signal.SIGHUP)
    wait_for("a reload", lambda: logged(alive[0], "certificates reloaded"))
    check(pebble.shared_serial(alive) == first, "the certificate was lost in a reload")
    wait_for("the alert", alerted, 180, 1)
    check("was not renewed (validation failed" in status(), status())
    old = pebble.shared_serial(alive)
    check(old, "a failed renewal removed the certificate")

    step("the remaining regions renew with the same account, which resolves the alert")
    pebble.resolve_to([*alive, dead])
    wait_for("a renewal", lambda: pebble.shared_serial(alive) not in (None, old), 120, 0.3)
    pebble.process.freeze()
    wait_for("the alert to resolve", lambda: not alerted())
    check("was not renewed" not in status() and "public URL" not in status(), status())
    check(pebble.log.read_text().count("accounts in memory") == 1, pebble.log.read_text())

    step("the dead region returns, and needs no CA")
    cluster.start_node(dead)
    renewed = wait_for("all regions to agree", lambda: pebble.shared_serial(cluster.nodes), 60, 0.3)

    step("a rotation of the encryption key re-encrypts the certificate's key, which the restart below needs")
    original = pathlib.Path(cluster.home, "pager.key").read_text()
    check(tables_with(dead.data, original) == {"marks"}, "the search does not find the certificate's key")
    cli.ok("cluster", "rotate-key")
    check(pebble.shared_serial(cluster.nodes) == renewed, "the rotation changed the certificate")
    wait_for("the re-encryption", lambda: not tables_with(dead.data, original), 60, 0.3)

    step("no private key is stored in the clear")
    check(all(node.process.stop(60) == 0 for node in cluster.nodes), "a node did not stop cleanly")
    stored = b"".join(path.read_bytes() for path in pathlib.Path(dead.data).rglob("*") if path.is_file())
    check(b"BEGIN CERTIFICATE" in stored and b"PRIVATE KEY" not in stored, "wrong contents in " + dead.data)

    step("a node that starts without a quorum has the certificate")
    cluster.start_node(dead)
    wait_for("the certificate", lambda: pebble.shared_serial([dead]) == renewed, 60, 0.3)
    dead.process.kill()


def serve_with_domain(folder):
    pebble, (port, console) = Pebble(folder), procs.free_ports(2)
    serve = [watchfire.binary("watchfired"), "serve", "--dir", folder + "/node", "--listen", "127.0.0.1:%d" % port,
             "--http-listen", "127.0.0.1:%d" % console]
    env = dict(os.environ, WATCHFIRE_CONFIG=folder + "/node/admin/config.yaml")

    def status():
        return subprocess.run([watchfire.binary("watchfire"), "cluster", "status"], env=env, capture_output=True,
                              text=True, timeout=60).stdout

    def serve_with(ca):
        return procs.Process([*serve, "--domain", NAME, "--acme-directory", ca.directory, "--acme-ca", pebble.ca,
                              "--public-listen", "127.0.0.1:%d" % pebble.port, "--set", "public.acme_retry_seconds=1"],
                             folder + "/node.log")

    step("without a public hostname, cluster status warns about links")
    server = procs.Process(serve, folder + "/node.log")
    wait_for("the warning", lambda: "a phone cannot open" in status(), 60, 0.3)
    check(server.stop() == 0, server.tail())

    step("a CA that hangs blocks neither the API nor a shutdown")
    pebble.process.freeze()
    server = serve_with(pebble)
    wait_for("an order", lambda: logged(server, "ordering the public certificate") and status(), 60, 0.3)
    check(not pebble.serial_at(("127.0.0.1", pebble.port)) and server.stop() == 0, server.tail())
    pebble.process.send(signal.SIGCONT)

    step("Retry-After is respected, also after a restart")
    limited = RateLimitedCa(pebble.pair)
    for _ in range(2):
        server = serve_with(limited)
        wait_for("the warning", lambda: "429:" in status(), 60, 0.3)
        time.sleep(2)  # the usual backoff passes
        check(server.stop() == 0 and limited.requests == 1, server.tail())

    step("--domain obtains a certificate and ends the warnings")
    server = serve_with(pebble)
    wait_for("a certificate", lambda: pebble.serial_at(("127.0.0.1", pebble.port)), 60, 0.3)
    shown = wait_for("the status", status)
    check("phone" not in shown and "429:" not in shown, shown)
    check(server.stop() == 0, server.tail())


with Cluster() as regions:
    three_regions(regions, Pebble(regions.home))
serve_with_domain(procs.directory("wf-acme-"))
