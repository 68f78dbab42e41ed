#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""On a system that calls itself Ubuntu, the README's commands lead from a clone to an acknowledged page, under Podman.

debootstrap makes the base image. The containers reach Debian's mirror, conda-forge and npm through slirp4netns, as
rootless containers do. .build/container-build keeps the base image and the compiler's cache, so that only the first run
is slow.
"""
import http.cookiejar
import json
import os
import pathlib
import pty
import re
import shutil
import signal
import subprocess
import sys
import urllib.error
import urllib.request

from harness import markdown_code
from harness.deployment import DEPLOY, ROOT, attempt, run
from harness.http_mock import HttpMock, Response
from harness.lib import check, procs, step, wait_for
from harness.podman import configured_podman
from harness.real_tools import directory, isolate, start, wait_until, write

KEPT = ROOT / ".build/container-build"
BUILD_SECONDS = 3000
HOST_FROM_CONTAINER = "10.0.2.2"
CONTAINER_USER = 1000
CONSOLE = "http://127.0.0.1:8411"


def import_base_image():
    """Debian's image, plus this machine's settings for apt, and its CAs in case a proxy inspects TLS."""
    base = KEPT / "debian12"
    if not base.exists():
        shutil.rmtree(KEPT / "new", ignore_errors=True)
        run("debootstrap", "--variant=minbase", "bookworm", KEPT / "new", run(DEPLOY / "deps.sh", "mirror").strip())
        write(KEPT / "new/etc/dpkg/dpkg.cfg.d/disposable", "force-unsafe-io\n")
        (KEPT / "new").rename(base)
    write(base / "etc/apt/apt.conf.d/99here", "".join(re.findall(r"^Acquire::.*\n", run("apt-config", "dump"), re.M)))
    bundles = ["/etc/ssl/certs/ca-certificates.crt", os.getenv("SSL_CERT_FILE"), os.getenv("NODE_EXTRA_CA_CERTS")]
    write(base / "etc/host-ca.pem", "\n".join(pathlib.Path(bundle).read_text() for bundle in bundles if bundle))
    run("tar", "-C", base, "-cf", home / "base.tar", ".")
    settings = ["npm_config_cafile=/etc/host-ca.pem", "MAMBA_SSL_VERIFY=/etc/host-ca.pem",
                "PATH=/usr/local/bin:/usr/sbin:/usr/bin"]
    run("podman", "import", *(f"--change=ENV={setting}" for setting in settings), home / "base.tar",
        "docker.io/library/debian:12")


def import_micromamba_image():
    """The Containerfile takes only the program from that image, so this machine's copy serves."""
    folder = home / "micromamba/bin"
    folder.mkdir(parents=True)
    shutil.copy(shutil.which("micromamba"), folder)
    run("tar", "-C", folder.parent, "-cf", home / "micromamba.tar", ".")
    run("podman", "import", home / "micromamba.tar", "docker.io/mambaorg/micromamba:2")


def make_clone():
    """Includes the changes that are not committed yet."""
    run("git", "clone", "--quiet", ROOT, clone)
    run("rsync", "-rlp", "--checksum", "--delete", "--exclude=/.git", "--filter=:- .gitignore", f"{ROOT}/", clone)
    os.chdir(clone)


def listeners():
    return [line.split()[3] for line in run("ss", "-Hltn", "sport = :8411").splitlines()]


def start_server(name):
    server = start(name, "deploy/run.sh")
    log = pathlib.Path(server.log)
    wait_for("the server", lambda: not server.alive() or "Check setup" in log.read_text(), BUILD_SECONDS, 1)
    check(server.alive(), "deploy/run.sh has exited")
    return server, log.read_text()


def interrupt(server):
    os.killpg(server.pid, signal.SIGINT)
    check(server.child.wait(60) == 0, server.tail())
    check_stopped()


def check_stopped():
    wait_until("the container to be removed", lambda: not run("podman", "ps", "--all", "--quiet"))
    wait_until("the port to close", lambda: not listeners())


def compiled_files(output):
    return re.findall(r"Building C object \S*?\.dir/(\S+)\.o", output)


def finish(name, *argv):
    """Runs a script that compiles, and returns its output."""
    process = start(name, *argv)
    check(process.child.wait(BUILD_SECONDS) == 0, f"{argv} failed")
    return pathlib.Path(process.log).read_text()


class Browser:
    def __init__(self):
        self.opener = urllib.request.build_opener(urllib.request.HTTPCookieProcessor(http.cookiejar.CookieJar()))

    def open(self, url, body=None, **headers):
        request = urllib.request.Request(url, body, {"Origin": CONSOLE, "Accept": "text/html", **headers})
        try:
            with self.opener.open(request, timeout=60) as response:
                return response.status, response.read().decode()
        except urllib.error.HTTPError as error:
            return error.code, error.read().decode()

    def log_in(self, output):
        link = re.search(r"http://\S+/login/link/\S+", output)[0]
        check(link.startswith(CONSOLE + "/"), f"the link {link} is not for {CONSOLE}")
        check("Log in as" in self.open(link)[1], "the link has no button")
        check("/assets/" in self.open(link, b"")[1], "the link did not lead to the console")

    def alerts(self):
        """Of the README's service. After three minutes, self-monitoring also reports check_cli()'s provider."""
        status, body = self.open(CONSOLE + "/watchfire.v1.AlertService/ListAlerts", b'{"service": "website"}',
                                 **{"Content-Type": "application/json"})
        check(status == 200, body)
        return [(alert["signal"]["summary"], alert["state"]) for alert in json.loads(body)["alerts"]]


class Terminal:
    """A shell on a pseudo-terminal."""

    def __init__(self, command):
        self.keyboard, screen = pty.openpty()
        self.process = subprocess.Popen(["setsid", "--ctty", "sh", "-c", command],
                                        stdin=screen, stdout=screen, stderr=screen)
        os.close(screen)
        os.set_blocking(self.keyboard, False)
        self.screen = b""

    def expect(self, text, seconds=120):
        def shown():
            try:
                self.screen += os.read(self.keyboard, 65536)
            except OSError:  # nothing yet, or nothing more
                pass
            return text.encode() in self.screen
        try:
            wait_for(repr(text), shown, seconds, 0.05)
        except SystemExit:
            print(self.screen.decode(errors="replace")[-3000:])
            raise
        return self.screen.decode(errors="replace")

    def press(self, keys):
        os.write(self.keyboard, keys)


def follow_the_readme(phone, browser):
    def received(pattern):
        return wait_until(pattern, lambda: re.search(pattern, "\n".join(r.body.decode() for r in phone.requests)))

    [export] = [span for span in markdown_code.spans(clone / "README.md") if span.startswith("export PATH=")]
    os.environ["PATH"] = run("sh", "-c", export + '; printf %s "$PATH"')
    for heading, _, line in markdown_code.blocks(clone / "README.md"):
        if not heading.startswith("Your first page"):
            continue
        line = line.replace("https://ntfy.sh", f"http://{HOST_FROM_CONTAINER}:{phone.server_port}")
        check("https://" not in line, f"add a mock for: {line}")
        if " CODE" in line:
            line = line.replace("CODE", received(r"code is (\d{6})")[1])
        if "watchfire ack" in line:
            received("My first page")
        variable = re.match(r"(\w+)=", line)
        done = attempt("sh", "-ec", line + (f"\necho ${variable[1]}" if variable else ""))
        print(f"$ {line}\n{done.stdout}{done.stderr}", end="")
        late = "page prove" in line and done.returncode == 8  # possible on a busy machine
        check(done.returncode == 0 or late, f"exit code {done.returncode}")
        if variable:
            os.environ[variable[1]] = done.stdout.split()[-1]
        if "watchfire ack" in line:
            check(browser.alerts() == [("My first page", "ALERT_STATE_ACKNOWLEDGED")], browser.alerts())
    check(browser.alerts() == [("My first page", "ALERT_STATE_RESOLVED")], browser.alerts())


def check_cli():
    run("watchfire", "provider", "create", "signed", "webhook", "--url", "http://127.0.0.1:9/")
    run("watchfire", "provider", "secret", "signed", input="a secret on standard input")
    missing = attempt("watchfire", "service", "show", "nothing")
    check(missing.returncode not in (0, 1) and not missing.stdout and "nothing" in missing.stderr, missing)

    write(clone / ".build/team.yaml", run("watchfire", "export"))
    refused = attempt("watchfire", "apply", ".build/team.yaml")
    check(refused.returncode != 0 and "/tmp/team.yaml" in refused.stderr, refused)
    run("sh", "-c", refused.stderr.splitlines()[-1])
    run("watchfire", "apply", "/tmp/team.yaml")

    terminal = Terminal("exec bash --norc")
    terminal.press(b'name=$(watchfire whoami -q)\necho "pasted after $name"\n')
    terminal.expect("pasted after admin")
    terminal.press(b"""sh -c 'watchfire provider disable push; echo "script: $?"'\n""")
    check("[y/N]" not in terminal.expect("script: 0"), "a script was asked")
    run("watchfire", "provider", "enable", "push")
    terminal.press(b'watchfire provider disable push; echo "typed: $?"; exit\n')
    terminal.expect("[y/N]")
    terminal.press(b"y\r")
    terminal.expect("typed: 0")


def check_server(phone):
    step("deploy/run.sh builds, and prints a login link that works on the host")
    server, output = start_server("first")
    check("src/daemon/main.c" in compiled_files(output), "the first start compiled nothing")
    check(listeners() == ["127.0.0.1:8411"], listeners())
    check(run("podman", "port", "watchfire-server").count("->") == 1, "more than the console is published")
    browser = Browser()
    browser.log_in(output)
    check(browser.open(CONSOLE, Host="other.example.org")[0] == 421, "the console accepts any Host")

    step("the README's first page")
    follow_the_readme(phone, browser)
    step("the CLI passes on input, errors and the terminal")
    check_cli()

    step("a second deploy/run.sh leaves the server alone, and tests run beside it")
    second = attempt("deploy/run.sh")
    check(second.returncode == 1 and "already running" in second.stderr, second)
    output = finish("tests", "tests/run.sh", "base.buf")
    check("1 passed" in output, output)

    step("Ctrl-C stops the server")
    interrupt(server)
    stopped = attempt("watchfire", "whoami")
    check(stopped.returncode == 1 and "not running" in stopped.stderr, stopped)

    step("a restart at a terminal builds nothing, prints a link, and has the data")
    terminal = Terminal("exec deploy/run.sh")
    output = terminal.expect("Check setup", BUILD_SECONDS)
    check(not compiled_files(output) and "Preparing" not in output and "Linking" not in output, output)
    check(browser.alerts() == [("My first page", "ALERT_STATE_RESOLVED")], "the session or the alert is lost")
    Browser().log_in(output)
    terminal.press(b"\x03")
    check(terminal.process.wait(60) == 0, terminal.expect(""))
    check_stopped()

    step("a restart picks up an edit")
    source = clone / "src/daemon/serve/welcome.c"
    source.write_text(source.read_text().replace("Watchfire is ready", "Watchfire is edited"))
    server, output = start_server("edited")
    check("Watchfire is edited" in output, output)
    check(set(compiled_files(output)) <= {"src/daemon/serve/welcome.c", "src/base/version.c"}, output)
    interrupt(server)


def check_release():
    step("deploy/release.sh builds a tarball that runs on the host")
    architecture = run("dpkg", "--print-architecture").strip()
    finish("release", "deploy/release.sh", architecture)
    run("sha256sum", "--check", "SHA256SUMS", cwd=clone / ".build/dist")
    tarball, = clone.glob(f".build/dist/watchfire-*-linux-{architecture}.tar.gz")
    run("tar", "-C", home, "-xf", tarball)
    version = run(home / tarball.name.removesuffix(".tar.gz") / "bin/watchfired", "--version")
    check(tarball.name.split("-")[1] in version, version)


if not shutil.which("micromamba"):
    print("skipped: the image takes its toolchain from conda-forge, and micromamba is not installed")
    sys.exit(77)
with isolate(online=True):
    home = pathlib.Path(procs.directory("wf-container-"))
    clone = home / "my clone"
    os.environ.pop("WF_BUILD", None)
    os.environ["WF_CONTAINER_ENGINE"] = "podman"
    for program in "iptables", "ip6tables":  # for the bridge of `podman build`
        write(f"/usr/sbin/{program}", f'#!/bin/sh\nexec {program}-nft "$@"\n', 0o755)
    ccache = directory(KEPT / "ccache", CONTAINER_USER)
    with configured_podman(home, containers=f'netns = "slirp4netns"\nvolumes = ["{ccache}:/cache/ccache"]',
                           engine='network_cmd_options = ["allow_host_loopback=true"]'):
        import_base_image()
        import_micromamba_image()
        make_clone()
        write("/etc/os-release", "ID=ubuntu\nID_LIKE=debian\nVERSION_CODENAME=noble\n")
        with HttpMock(lambda request: Response(200, {"id": "1"})) as ntfy:
            check_server(ntfy)
        check_release()
