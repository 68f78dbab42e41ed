# SPDX-License-Identifier: Apache-2.0
"""What the system tests share: a cluster, steps that are told, and checks that say what they saw."""
import contextlib
import glob
import http.client
import json
import os
import pathlib
import pty
import re
import select
import shutil
import signal
import sqlite3
import ssl
import subprocess
import sys
import types

from harness import certs, pb, procs, rpc, watchfire  # noqa: F401
from harness.waiting import wait_for

VIEWER, RESPONDER, COMMANDER, ADMIN = 1, 2, 3, 4
SPARE, STANDBY, VOTER = 1, 2, 3
CHANGES = ("", "created", "added", "promoted", "demoted", "removed", "moved", "restored", "recovered", "backed up",
           "migrated", "clock set back")  # ClusterAction


def step(text):
    print("- " + text, flush=True)


def check(condition, text):
    if not condition:
        sys.exit(f"FAILED: {text}")


def npm_folder(name):
    """Copies the folder of that name in tests/system into the build's, installs its packages there, and returns the copy."""
    source = pathlib.Path(__file__).resolve().parents[1] / "system" / name
    copy = pathlib.Path(watchfire.binary("watchfire")).parent / name
    shutil.copytree(source, copy, dirs_exist_ok=True)
    lock, installed = (source / "package-lock.json").read_text(), copy / "installed"
    if not installed.exists() or installed.read_text() != lock:
        subprocess.run("npm ci --ignore-scripts --no-audit --no-fund --loglevel=error".split(), cwd=copy, check=True)
        installed.write_text(lock)
    return str(copy)


def make_keys(folder):
    """(public, secret) for backups, as `watchfire init` gives them."""
    done = subprocess.run([watchfire.binary("watchfire"), "init", "--cluster", "keys", "--dir", folder, "--node",
                           "a@b=localhost:1", "--admin", "x"], capture_output=True, text=True, timeout=60)
    public = re.search(r'backup_key: "(age1\w+)"', open(os.path.join(folder, "cluster.yaml")).read())
    return public[1], re.search(r"AGE-SECRET-KEY-1\w+", done.stderr)[0]


def backups(folder, old=()):
    """(incarnation, highest index, kind) of each backup in the folder, by the names; without old ones."""
    names = [re.fullmatch(r"\w+Z\.[\w-]+\.(\d+)\.\d+-(\d+)\.(state|log)\.age", name)
             for name in os.listdir(folder) if name not in old]
    return [(int(m[1]), int(m[2]), m[3]) for m in names if m]


def covered(folder):
    """The highest index that the folder's backups reach, and whether a state is among them."""
    found = backups(folder)
    return max([index for _, index, _ in found] + [0]), "state" in [kind for *_, kind in found]


def life(folder):
    """The latest incarnation that has a state there."""
    return max([incarnation for incarnation, _, kind in backups(folder) if kind == "state"] + [0])


def clock_ahead(seconds):
    """What to put before a command, so that its clock is ahead."""
    return ["env", "LD_PRELOAD=" + glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")[0], "FAKETIME=%+d" % seconds,
            "FAKETIME_DONT_FAKE_MONOTONIC=1", "FAKETIME_FORCE_MONOTONIC_FIX=0"]


def restore(node, secret, *args, days_later=0):
    """watchfire cluster restore, with the key on its standard input: (exit code, output)."""
    done = subprocess.run([*(clock_ahead(days_later * 86400) if days_later else []),
                           watchfire.binary("watchfire"), "cluster", "restore", "--config", node.config, *args],
                          input=secret + "\n", capture_output=True, text=True, timeout=60)
    return done.returncode, done.stdout + done.stderr


def forget_state(node):
    """The stopped node loses its state, and cannot make it anew before it has a leader."""
    shutil.rmtree(node.data + "/state")
    with contextlib.closing(sqlite3.connect(node.data + "/log.db", isolation_level=None)) as log:
        log.execute("DELETE FROM meta WHERE key = 'committed'")


def lose(nodes):
    """All of them at once, with their disks."""
    for node in nodes:
        node.process.kill()
    for node in nodes:
        shutil.rmtree(node.data)
        os.mkdir(node.data, 0o700)


def flag(node, name):
    """While this file exists, a node that runs under planted() has that fault."""
    return pathlib.Path(node.config + "." + name)


def planted(node, poison="no such word"):
    """What stands before a node's command line, so that it has the faults of planted.c."""
    library = os.path.join(os.path.dirname(watchfire.binary("watchfired")), "tests", "system", "libplanted.so")
    return ["prlimit", "--core=0", "env", "LD_PRELOAD=" + library, "WF_POISON=" + poison,
            "ASAN_OPTIONS=verify_asan_link_order=0:" + os.environ.get("ASAN_OPTIONS", ""),
            *["WF_%s=%s" % (name.upper(), flag(node, name)) for name in ("stuck", "full", "short", "hung", "failing", "wrong", "inodes", "quota",
                                                                    "tight")]]


def answer_to(cluster, node, cert, method, **request):
    """The body of the answer to a call with that certificate; "" if none comes. The command line would not show one that has expired."""
    tls = ssl.create_default_context(cafile=cluster.ca)
    tls.load_cert_chain(*cert)
    with contextlib.suppress(OSError), contextlib.closing(
            http.client.HTTPSConnection(node.admin, context=tls, timeout=5)) as connection:
        connection.request("POST", "/watchfire.v1." + method, json.dumps(request), {"Content-Type": "application/json"})
        return connection.getresponse().read().decode()
    return ""


def read(cluster, method, **request):
    """The answer to a read as root, from the first node that has one. It costs a tenth of what the command line does."""
    def attempt():
        for node in cluster.nodes:
            answer = json.loads(answer_to(cluster, node, cluster.admin, method, **request) or '{"code": "unavailable"}')
            if "code" not in answer:
                return [answer]
            check(answer["code"] in ("unavailable", "deadline_exceeded"), f"{method}: {answer}")
    return wait_for("an answer to " + method, attempt, 60)[0]


def refusal(call, *args, **kw):
    """The error of a call that must be refused: (code, message, reason of its ErrorDetail)."""
    try:
        call(*args, **kw)
    except rpc.Error as error:
        reason = ""
        for key, value in error.trailing_metadata() or []:
            if key == "grpc-status-details-bin":
                detail = pb.decode(value).messages(3)
                reason = detail[0].message(2).str(1) if detail else ""
        return error.code(), error.details(), reason
    sys.exit("FAILED: %r was not refused" % (args,))


class Cluster(watchfire.Cluster):
    """Three nodes whose logs are shown when a test fails."""

    def __init__(self, n=3, prefix="wf-system-"):
        self.home = procs.directory(prefix)
        super().__init__(self.home, n, level="info")

    def __enter__(self):
        return self

    def __exit__(self, kind, *rest):
        if kind is None or (kind is SystemExit and not rest[0].args[0]):
            return
        for node in self.nodes:
            if os.path.exists(node.log):
                with open(node.log, errors="replace") as log:
                    print("--- log of %s\n%s" % (node.name, "".join(log.readlines()[-40:])))

    def client(self, node, user=None, token=None):
        cert = self.user(user) if user else ()
        return rpc.Client(node.address, self.ca, *cert, token=token)

    def pair(self, node):
        """The files of its certificate and key."""
        return tuple(os.path.join(self.folder, node.name + end) for end in (".pem", "-key.pem"))

    def others(self, node):
        return [other for other in self.nodes if other is not node]

    def run(self, *args, seconds=30):
        """watchfired with these arguments to its end: (exit code, output)."""
        done = subprocess.run([self.program, *args], capture_output=True, text=True, timeout=seconds)
        return done.returncode, done.stdout + done.stderr

    def written(self, node, text):
        """True if the node has acknowledged that note. It is added once, however often this is called."""
        try:
            node.client.call(watchfire.ADD_NOTE, self.note(text, "id-" + text), 5)
            return True
        except rpc.Error:
            return False

    def lead(self, node):
        def leads():
            with contextlib.suppress(rpc.Error):
                self.leader().client.call(watchfire.CLUSTER + "TransferLeadership", pb.encode({1: node.name}), 20)
            return self.leader() is node
        wait_for(node.name + " to lead", leads, 120)

    def members(self, node):
        """name -> (role, connected) as the node has it."""
        answer = pb.decode(node.client.call(watchfire.CLUSTER + "GetClusterStatus", b"", 5))
        return {m.str(2): (m.int(5), bool(m.int(7))) for m in answer.messages(9)}

    def changes(self, node):
        """What the record says of the cluster itself: (action, node, who), oldest first."""
        events, after = [], 0
        while True:
            answer = pb.decode(node.client.call(watchfire.LOG + "ListEvents", pb.encode(
                {2: after, 5: 1000}), 10))
            for event in answer.messages(1):
                after = event.int(1)
                if 41 in event and event.message(41).int(1) < 100:  # verdicts come when they like
                    change = event.message(41)
                    events.append((CHANGES[change.int(1)], change.str(2), event.message(4).str(1)))
            if not answer.str(2):
                return events

    def notes(self, node):
        """Texts of all notes of the incident, as the node has them."""
        texts, after = [], 0
        while True:
            answer = pb.decode(node.client.call(watchfire.LOG + "ListEvents", pb.encode(
                {1: self.incident, 2: after, 5: 1000}), 10))
            for event in answer.messages(1):
                after = event.int(1)
                if 26 in event:
                    texts.append(event.message(26).str(1))
            if not answer.str(2):
                return texts


class PlantedCluster(Cluster):
    """Its nodes have the faults of planted.c."""

    def start_node(self, node, prefix=()):
        super().start_node(node, planted(node))


class InitCluster(Cluster):
    """Made by watchfire init in the folder .made, as an operator would."""

    def make_authority(self):
        self.made = os.path.join(self.folder, "acme")
        os.mkdir(self.folder)
        self.first = [self.node_at(watchfire.REGIONS[i] + "-1", port) for i, port in enumerate(procs.free_ports(3))]
        self.init("--dir", self.made, "--cluster", watchfire.NAME, "--admin", "root", *[
            word for node in self.first
            for word in ("--node", "%s@%s=%s" % (node.name, node.region, node.address))])
        return types.SimpleNamespace(ca=os.path.join(self.made, "ca", "ca.pem"))

    def init(self, *args):
        """watchfire init with these arguments; returns what it said."""
        done = subprocess.run([watchfire.binary("watchfire"), "init", *args], capture_output=True, text=True)
        check(done.returncode == 0, done.stderr)
        return done.stderr

    def node_at(self, name, port):
        node = watchfire.Node(name, name.split("-")[0], "127.0.0.1:%d" % port, os.path.join(self.made, "nodes"))
        node.data = os.path.join(self.made, "nodes", name, "data")
        node.config = os.path.join(self.made, "nodes", name, "watchfired.yaml")
        node.log = os.path.join(self.folder, name + ".log")
        return node

    def start_node(self, node, prefix=()):
        """As whoever runs the test, with the data beside the configuration."""
        with open(node.config) as f:
            text = f.read().replace("data_dir: /var/lib/watchfire", "data_dir: data").replace("user: watchfire\n", "")
        with open(node.config, "w") as f:
            f.write(text)
        super().start_node(node, prefix)

    def founders(self, n):
        return self.first

    def write_configs(self):
        pass  # init did

    def user(self, name):
        return [os.path.join(self.made, "users", name, "user." + end) for end in ("pem", "key")]


class Cli:
    """The command line as root."""

    def __init__(self, cluster):
        cert, key = cluster.admin
        endpoints = ",".join(node.address for node in cluster.nodes)
        self.argv = [watchfire.binary("watchfire"), "--endpoint", endpoints, "--ca", cluster.ca,
                     "--cert", cert, "--key", key]
        self.env = dict(os.environ, WATCHFIRE_CONFIG="/dev/null", NO_COLOR="1")

    def __call__(self, *args):
        """(exit code, standard output, standard error)."""
        done = subprocess.run([*self.argv, *args], capture_output=True, text=True, timeout=60,
                              env=self.env, stdin=subprocess.DEVNULL)
        return done.returncode, done.stdout, done.stderr

    def ok(self, *args):
        code, out, err = self(*args)
        check(code == 0, "watchfire %s ended with %d: %s" % (" ".join(args), code, err))
        return out

    def interrupted(self, *args, after):
        """Ctrl-C at a terminal as soon as it shows that text: (exit code, what was shown)."""
        pid, terminal = pty.fork()
        if pid == 0:
            os.execve(self.argv[0], [*self.argv, *args], self.env)
        shown = ""
        while select.select([terminal], [], [], 30)[0]:
            try:
                shown += os.read(terminal, 4096).decode()
            except OSError:  # the terminal's other end is closed
                break
            if after in shown:
                os.write(terminal, b"\x03")
                after = "\0"
        else:
            os.kill(pid, signal.SIGKILL)
        return os.waitstatus_to_exitcode(os.waitpid(pid, 0)[1]), shown
