# SPDX-License-Identifier: Apache-2.0
"""Types a page's commands on simulated machines that have the package, replacing only hosts and placeholders."""
import os
import pty
import re
import subprocess

from harness.http_mock import HttpMock, Response
from harness.lib import check, wait_for
from harness.local_server import BUILD, Server
from harness.markdown_code import ROOT, blocks, spans
from harness.regions import join, wait_for_voters


class Machine(Server):
    """sudo runs its command unchanged, and systemctl runs `watchfired serve` with /etc/default/watchfired."""

    def __init__(self):
        super().__init__()
        self.defaults = self.home / "default"
        self.defaults.touch()
        sudo = self.home / "bin/sudo"
        sudo.parent.mkdir()
        sudo.write_text('#!/bin/sh\nexec "$@"\n')
        sudo.chmod(0o755)
        self.env = {name: value for name, value in self.env.items() if not re.search("^AWS_|_proxy$", name, re.I)}
        self.env.update(PATH="%s:%s:%s" % (sudo.parent, BUILD, os.environ["PATH"]), WATCHFIRED_DIR=str(self.dir))

    def systemctl(self, words):
        if words in ("start", "enable --now"):
            self.env.update(line.split("=", 1) for line in self.defaults.read_text().splitlines())
            self.start()
        else:
            check(words in ("stop", "disable --now"), "systemctl %s is not simulated" % words)
            self.process.stop()

    def shell(self, line, typed, codes):
        """Returns the output of a command that runs at a terminal."""
        if unit := re.fullmatch("sudo systemctl (.*) watchfired", line):
            return self.systemctl(unit[1])
        if line.startswith("watchfired serve "):
            return self.start(*line.split()[2:])
        if line.startswith("export "):
            return self.env.update(word.split("=", 1) for word in line.split()[1:])
        keyboard, terminal = pty.openpty()
        os.write(keyboard, typed.encode())
        done = subprocess.run(["sh", "-ec", line], env=self.env, cwd=self.home, stdin=terminal, capture_output=True,
                              text=True, timeout=120)
        os.close(keyboard)
        os.close(terminal)
        check(done.returncode in codes, "exit %d: %s%s" % (done.returncode, done.stdout, done.stderr))
        return done.stdout.strip()


class Runbook:
    """The commands in a page's code blocks and sentences. values maps its placeholders to their replacements."""

    def __init__(self, path):
        self.page, self.values = ROOT / "docs" / path, {}
        self.blocks = [(heading, text) for heading, _, text in blocks(self.page)]
        self.commands = {text for _, text in self.blocks}
        self.commands |= {text for text in spans(self.page) if re.match("(sudo|watchfired?) ", text)}
        self.unused = set(self.commands)

    def section(self, heading):
        return [text for title, text in self.blocks if title == heading]

    def run(self, machine, command, typed="y\n", codes=(0,)):
        """command is one of the page's commands, or a part of exactly one."""
        found = [command] if command in self.commands else [text for text in self.commands if command in text]
        check(len(found) == 1, "%s has these commands with %r: %s" % (self.page.name, command, found))
        self.unused.discard(found[0])
        print("$ " + found[0], flush=True)
        values = {"/var/lib/watchfire": str(machine.dir), "/etc/default/watchfired": str(machine.defaults),
                  "DIR": str(machine.dir), **self.values}
        line = re.sub("|".join(map(re.escape, values)), lambda name: values[name[0]], found[0])
        check(".example." not in line, "add a loopback address for the host in: " + line)
        return machine.shell(line, typed, codes)

    def finish(self):
        check(not self.unused, "these commands of %s were not run: %s" % (self.page.name, sorted(self.unused)))


class Bucket(HttpMock):
    """s3://acme-backups/watchfire in memory."""
    URL = "s3://acme-backups/watchfire"

    def __init__(self):
        super().__init__(self.answer)
        self.objects = {}

    def answer(self, request):
        key = request.path.removeprefix("/acme-backups/")
        if "prefix" in request.query:
            after = request.query.get("start-after", [""])[0]
            keys = "".join("<Contents><Key>%s</Key><Size>%d</Size></Contents>" % (name, len(body))
                           for name, body in sorted(self.objects.copy().items()) if name > after)
            return Response(200, "<ListBucketResult><IsTruncated>false</IsTruncated>%s</ListBucketResult>" % keys)
        if request.method == "PUT":
            self.objects[key] = request.body
        elif request.method == "DELETE":
            self.objects.pop(key, None)
        elif key in self.objects:
            return Response(200, self.objects[key])
        else:
            return Response(404, "<Error><Code>NoSuchKey</Code></Error>")
        return Response(200, headers={"ETag": '"1"'})

    def reaches(self, incarnation, index):
        ends = re.findall(r"\.%s\.\d+-(\d+)\.(?:log|state)\.age" % incarnation, " ".join(self.objects.copy()))
        return any(int(end) >= int(index) for end in ends)


class Company:
    """Three voters with a bucket, and a service `shop` that pages the admin's phone."""

    def __init__(self):
        self.bucket, self.phone = Bucket(), HttpMock(lambda request: Response(200, {"id": "1"}))
        self.fra = fra = Machine().start("--name", "fra-1", "--region", "fra")
        self.backup_key, = fra.printed(r"AGE-SECRET-KEY-\w+")
        fra.cli("settings", "set", "--s3-url", Bucket.URL, "--s3-endpoint", self.bucket.url, "--s3-access-key-id", "id")
        fra.shell("echo secret | watchfire settings s3-secret", "", (0,))
        fra.cli("provider", "create", "push", "ntfy", "--url", self.phone.url)
        self.contact = fra.cli("contact", "add", "ntfy", "my-topic", "-q")
        fra.cli("contact", "verify", self.contact, self.shows(r"code is (\d{6})")[1])
        fra.cli("policy", "create", "me", "--step", "admin 1h")
        fra.cli("service", "create", "shop", "--policy", "me")
        self.iad, self.syd = join(fra, "iad-1", Machine()), join(fra, "syd-1", Machine())
        wait_for_voters(fra, "fra-1", "iad-1", "syd-1")

    def messages(self):
        return "\n".join(request.body.decode() for request in self.phone.requests)

    def shows(self, pattern):
        return wait_for("a message with " + pattern, lambda: re.search(pattern, self.messages()), 90, 0.05)


def wait_for_degraded_mode(server):
    wait_for("degraded mode", lambda: server.printed("this node pages without a quorum"), 90)
