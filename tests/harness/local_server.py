# SPDX-License-Identifier: Apache-2.0
"""One `watchfired serve` on loopback, with a home directory of its own."""
import gzip
import http.client
import os
import pathlib
import re
import subprocess

from harness.lib import check, procs, wait_for

BUILD = pathlib.Path(os.environ.get("WF_BUILD", pathlib.Path(__file__).resolve().parents[2] / ".build/release"))


class Server:
    def __init__(self):
        self.home = pathlib.Path(procs.directory("wf-serve-"))
        self.dir = self.home / ".local/share/watchfire"
        self.log = self.home / "log"
        self.port, self.http_port = procs.free_ports(2)
        self.address = "127.0.0.1:%d" % self.port
        self.env = {k: v for k, v in os.environ.items() if not k.startswith(("WATCHFIRE", "XDG_"))}
        self.env.update(HOME=str(self.home), WATCHFIRED_LISTEN=self.address, WATCHFIRED_HTTP_LISTEN=str(self.http_port))

    def launch(self, *flags, prefix=()):
        """Returns True when the server is ready, and False if it exits first."""
        self.log.write_text("")
        self.process = procs.Process([*prefix, BUILD / "watchfired", "serve", *flags], self.log, self.env)
        wait_for("the server", lambda: not self.process.alive() or self.printed("Watchfire is ready"), 60)
        return self.process.alive()

    def start(self, *flags):
        check(self.launch(*flags), self.log.read_text())
        return self

    def stop(self):
        check(self.process.stop() == 0, self.log.read_text())

    def refuses(self, code, text, *flags):
        check(not self.launch(*flags) and self.process.child.returncode == code and self.printed(text),
              "%s: exit %s: %s" % (flags, self.process.child.returncode, self.log.read_text()))

    def printed(self, pattern):
        return re.findall(pattern, self.log.read_text())

    def cli(self, *args):
        done = subprocess.run([BUILD / "watchfire", *args], env=self.env, capture_output=True, text=True, timeout=60)
        check(done.returncode == 0, "%s: %s" % (args, done.stderr))
        return done.stdout.strip()

    def http(self, path, body=None, **headers):
        connection = http.client.HTTPConnection("127.0.0.1", self.http_port, timeout=30)
        connection.request("GET" if body is None else "POST", path, body,
                           {"Content-Type": "application/json", **headers})
        response = connection.getresponse()
        response.body = response.read()
        response.text = response.body.decode(errors="replace")
        connection.close()
        return response

    def download(self, path):
        """A file of the manual, or None."""
        response = self.http(path, **{"Accept-Encoding": "gzip"})
        return gzip.decompress(response.body) if response.status == 200 else None
