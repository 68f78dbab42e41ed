# SPDX-License-Identifier: Apache-2.0
"""Let's Encrypt's test server on loopback."""
import contextlib
import http.client
import json
import os
import pathlib
import socket
import ssl
import types

from harness.lib import certs, check, procs, wait_for

NAME = "page.watchfire.test"
NO_CHECK_TIME = 0x200000  # OpenSSL's flag: these certificates last only seconds


class Pebble:
    """An ACME server that rejects some nonces and validates at .port, and its name server."""

    def __init__(self, folder, lifetime=30, port=None):
        api, self.admin, dns, self.dns_admin, spare = procs.free_ports(5)
        self.port = port or spare
        authority = certs.Authority(os.path.join(folder, "pebble"))
        cert, key = self.pair = authority.issue("pebble")
        self.ca, self.directory = authority.ca, "https://127.0.0.1:%d/dir" % api
        self.log, config = pathlib.Path(folder, "pebble.log"), pathlib.Path(folder, "pebble.json")
        config.write_text(json.dumps({"pebble": {
            "listenAddress": "127.0.0.1:%d" % api, "managementListenAddress": "127.0.0.1:%d" % self.admin,
            "certificate": cert, "privateKey": key, "httpPort": self.port, "tlsPort": self.port,
            "certificateValidityPeriod": lifetime}}))
        procs.Process(["pebble-challtestsrv", "-dns01", "127.0.0.1:%d" % dns, "-http01", "", "-https01", "",
                       "-management", "127.0.0.1:%d" % self.dns_admin, "-tlsalpn01", "", "-defaultIPv6", ""], self.log)
        self.process = procs.Process(
            ["pebble", "-strict", "-config", config, "-dnsserver", "127.0.0.1:%d" % dns], self.log,
            dict(os.environ, PEBBLE_VA_NOSLEEP="1", PEBBLE_WFE_NONCEREJECT="25", PEBBLE_AUTHZREUSE="0"))
        self.trust = ssl.create_default_context(cadata=wait_for("pebble", self.root, 60))
        self.trust.verify_flags = NO_CHECK_TIME

    def root(self):
        tls = ssl.create_default_context(cafile=self.ca)
        with contextlib.suppress(OSError):
            socket.create_connection(("127.0.0.1", self.dns_admin)).close()
            connection = http.client.HTTPSConnection("127.0.0.1", self.admin, context=tls)
            connection.request("GET", "/roots/0")
            return connection.getresponse().read().decode()

    def resolve_to(self, nodes):
        self.resolve(NAME, [n.public[0] for n in nodes])

    def resolve(self, name, addresses):
        """Pebble tries only the first address."""
        for path in "/clear-a", "/add-a":
            connection = http.client.HTTPConnection("127.0.0.1", self.dns_admin)
            connection.request("POST", path, json.dumps({"host": name, "addresses": addresses}))
            check(connection.getresponse().status == 200, path)

    def serial_at(self, address):
        """The serial of the certificate with which HTTPS works there, or None."""
        with contextlib.suppress(OSError), socket.create_connection(address, 20) as raw:
            with self.trust.wrap_socket(raw, server_hostname=NAME) as tls:
                tls.sendall(b"GET /readyz HTTP/1.1\r\nHost: %s\r\n\r\n" % NAME.encode())
                return tls.getpeercert()["serialNumber"] if tls.recv(9) == b"HTTP/1.1 " else None

    def shared_serial(self, nodes):
        serials = {self.serial_at(address) for n in nodes for address in (n.public, tuple(n.address.split(":")))}
        return serials.pop() if len(serials) == 1 else None

    def flags(self):
        return ["--acme-directory", self.directory, "--acme-ca", self.ca]

    def connect(self, name=NAME, address=None):
        """An HTTPS connection to the validated port, with a verified certificate."""
        connection = http.client.HTTPConnection(name)
        connection.sock = self.trust.wrap_socket(socket.create_connection(address or ("127.0.0.1", self.port), 20),
                                                 server_hostname=name)
        return connection

    def ask(self, path, body=None, name=NAME, address=None, **headers):
        """Has status, text and headers. The status is 0 if there is no verified answer."""
        with contextlib.suppress(OSError), contextlib.closing(self.connect(name, address)) as connection:
            connection.request("GET" if body is None else "POST", path, body,
                               {"Content-Type": "application/json", **headers})
            answer = connection.getresponse()
            return types.SimpleNamespace(status=answer.status, text=answer.read().decode(), headers=answer.headers)
        return types.SimpleNamespace(status=0, text="", headers={})
