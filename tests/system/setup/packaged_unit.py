#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The packaged unit's commands and the package's script, in a mount namespace with its own /etc and /var/lib.

systemd does not run here; tests/fresh/package.sh covers that."""
import json
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys

from harness.lib import check, procs, step, wait_for
from harness.deployment import BUILD, DEPLOY, SKIPPED, attempt, run

if sys.argv[1:] != ["--inside"]:
    if os.geteuid() != 0 or attempt("unshare", "--mount", "true").returncode != 0:
        print("skipped: a mount namespace needs root")
        sys.exit(SKIPPED)
    sys.exit(subprocess.run(["unshare", "--mount", "--propagation=private", sys.executable, __file__,
                             "--inside"]).returncode)

UNIT = (DEPLOY / "systemd/watchfired.service").read_text()
STATE, FLAGS, ETC = map(pathlib.Path, ("/var/lib/watchfire", "/etc/default/watchfired", "/etc/watchfire"))
home = pathlib.Path(procs.directory("wf-unit-"))
address = "127.0.0.1:%d" % procs.free_ports(1)[0]
shell = {"PATH": "%s:/usr/sbin:/usr/bin:/sbin:/bin" % BUILD, "HOME": str(home),
         **{name: value for name, value in os.environ.items() if name.endswith("SAN_OPTIONS")}}
(home / "etc").mkdir()
for name in "passwd", "group", "hosts":
    shutil.copy("/etc/" + name, home / "etc")
with open(home / "etc/passwd", "a") as users, open(home / "etc/group", "a") as groups:
    users.write("watchfire:x:0:0::/var/lib/watchfire:/bin/false\n")
    groups.write("watchfire:x:0:\n")
run("mount", "--no-mtab", "--bind", home / "etc", "/etc")
for path in "/var/lib", "/run":  # without /run/systemd, the script calls no systemctl
    run("mount", "--no-mtab", "-t", "tmpfs", "tmpfs", path)


def configure_package(*previous_version):
    script = (DEPLOY / "package/postinst").read_text().replace("/usr/share/watchfire", str(DEPLOY / "systemd"))
    run("sh", "-c", script, "postinst", "configure", *previous_version, env=shell)
    with open(FLAGS, "a") as flags:
        flags.write("WATCHFIRED_LISTEN=%s\nWATCHFIRED_HTTP_LISTEN=off\n" % address)


def unit(key):
    return shlex.split(re.search("^%s=(.*)" % key, UNIT, re.M)[1])


def environment():
    settings = unit("Environment") + shlex.split(FLAGS.read_text(), comments=True)
    return {**shell, **dict(setting.split("=", 1) for setting in settings)}


def start():
    (home / "log").write_text("")
    return procs.Process(unit("ExecStart"), str(home / "log"), environment())


def refuses(code, text):
    done = attempt(*unit("ExecStart"), env=environment())
    check(done.returncode == code and text in done.stderr, "exit %d: %s" % (done.returncode, done.stderr))
    check(not {"watchfired.yaml", "data", "ca"} & set(os.listdir(STATE)), "it began to create a cluster")


def cluster(*flags):
    return json.loads(run("watchfire", "cluster", "status", "--json", *flags, env=shell))


def wipe():
    shutil.rmtree(STATE)
    STATE.mkdir(0o700)


step("after an installation, the first start creates a cluster, and logs no secret")
check(unit("EnvironmentFile") == ["-%s" % FLAGS], "the unit reads another file")
configure_package()
check(FLAGS.stat().st_mode & 0o077 == 0, "others can read the flags")
server = start()
wait_for("the server", lambda: "Watchfire is ready" in server.tail(1000), 60)
log, key = server.tail(1000), STATE / "backup-key.txt"
check(key.read_text().startswith("AGE-SECRET-KEY-") and key.stat().st_mode & 0o077 == 0, "no private key file")
check(not re.search("AGE-SECRET|/login/link", log) and str(key) in log and "sudo watchfire login" in log, log)

step("root's CLI needs no flags, a reload checks the configuration, and a restart keeps the cluster")
check("/login/link/" in run("watchfire", "login", "-q", env=shell), "no login link")
first = cluster()["clusterId"]
run(*unit("ExecReload"), env=environment())
check(attempt(*unit("ExecReload"), env={**environment(), "WATCHFIRED_SET": "front.threads=99"}).returncode == 78,
      "a wrong setting passes the check")
check(server.stop(30) == 0, server.tail())
server = start()
check(cluster()["clusterId"] == first, "a restart created another cluster")
check(server.stop(30) == 0, server.tail())

step("a node from `watchfire init` runs from its file")
wipe()
run("watchfire", "init", "--cluster", "acme", "--node", "one@here=" + address, "--admin", "ada", "--dir", home / "acme",
    env=shell)
shutil.copytree(home / "acme/nodes/one", ETC)
as_ada = "--config", home / "acme/users/ada/config.yaml"
refuses(66, "--bootstrap")
server = procs.Process(["watchfired", "--config", str(ETC / "watchfired.yaml"), "--bootstrap"], str(home / "log"),
                       shell)
first = cluster(*as_ada)["clusterId"]
check(server.stop(30) == 0, server.tail())
server = start()
check(cluster(*as_ada)["clusterId"] == first and not (STATE / "watchfired.yaml").exists(), "another cluster runs")
check("node one of cluster acme" in run(*unit("ExecReload"), env=environment()), "the reload checks another file")
check(server.stop(30) == 0, server.tail())

step("without that file, neither its data nor its certificate gives way to a new cluster")
shutil.move(ETC, home / "moved")
refuses(67, "not empty")
wipe()
shutil.copytree(home / "moved", ETC, ignore=shutil.ignore_patterns("watchfired.yaml"))
refuses(78, "watchfired.yaml")
shutil.rmtree(ETC)

step("an upgrade from a version whose unit never created a cluster keeps it so")
FLAGS.unlink()
configure_package("0.2.0")
refuses(66, "WATCHFIRED_EXISTING")
