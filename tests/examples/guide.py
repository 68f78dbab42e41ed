#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Builds the programs in the library's guide outside the checkout, against an installation, and runs them."""
import json
import os
import pathlib
import re
import subprocess
import sys

from harness.lib import Cli, Cluster, check, procs, step, watchfire
from harness.pages import PATIENCE_S, Pager
from harness.waiting import wait_for

HERE = pathlib.Path(__file__).resolve().parent
GUIDE = (HERE.parents[1] / "docs/guides/client-library.md").read_text()
COMPILERS = {"c": ["cc", "-std=c11"], "c++": ["c++", "-std=c++20", "-Wno-missing-field-initializers"]}
WARNINGS = ["-Wall", "-Wextra", "-Wpedantic", "-Wno-unused-parameter", "-Werror"]
work = pathlib.Path(procs.directory("wf-guide-"))
prefix = work / "usr"
env = dict(PATH=os.environ["PATH"], HOME=str(work))


def run(*argv):
    done = subprocess.run(argv, cwd=work, env=env, capture_output=True, text=True, timeout=300)
    check(done.returncode == 0, f"{argv} exited with {done.returncode}: {done.stdout}{done.stderr}")
    return done.stdout.split()


class Program(procs.Process):
    def __init__(self, name, *arguments):
        self.output = work / f"{name}.{arguments[0]}.log"
        super().__init__(["env", "-i", *map("=".join, env.items()), work / name, *arguments], self.output)

    def prints(self, pattern, times=1):
        wait_for(f"{pattern} in {self.output}",
                 lambda: len(re.findall(pattern, self.output.read_text())) >= times or not self.alive(), PATIENCE_S)
        found = re.findall(pattern, self.output.read_text())
        check(len(found) >= times, self.output.read_text())
        return found


def build():
    step("install, and compile as C and C++")
    for component in "programs", "library":
        run("cmake", "--install", pathlib.Path(watchfire.binary("watchfire")).resolve().parent, "--prefix", prefix,
            "--component", component)
    libraries = next(prefix.rglob("libwatchfire.so")).parent
    env.update(PKG_CONFIG_PATH=f"{libraries}/pkgconfig", LD_LIBRARY_PATH=str(libraries))
    flags = WARNINGS + run("pkg-config", "--cflags", "--libs", "watchfire")
    flags += [f"-fsanitize={names}" for names in sys.argv[1:] if names]
    functions = ""
    for code in re.findall(r"^```\w+\n(.*?)^```", GUIDE, re.M | re.S):
        if named := re.match(r"(?://|#) (\w+\.\w+)\n", code):
            (work / named[1]).write_text(code)
        else:
            functions += code
    (work / "tasks.c").write_text((HERE / "guide_tasks.c").read_text() + functions)
    run("cc", "tasks.c", *flags, "-o", "tasks")
    for language, compiler in COMPILERS.items():
        for name in "first", "bot":
            run(*compiler, name + ".c", *flags, "-o", f"{name}-{language}")

    step("the installed .proto files compile")
    protos = prefix / "share/watchfire/proto"
    run("protoc", "-I", protos, "--python_out=.", *protos.glob("watchfire/v1/*.proto"))


def compare_descriptions():
    step("each method has its functions, with the description of the API reference")
    header = (prefix / "include/watchfire/calls.h").read_text()
    comments = {name: comment.replace("///", " ").split()
                for comment, name in re.findall(r"((?:^///.*\n)+)static inline .*?(\w+)\(", header, re.M)}
    paths = json.loads(c.get(c.nodes[0], "/openapi.json", PATIENCE_S)[1])["paths"]
    check(len(paths) > 300, f"only {len(paths)} methods")
    for path, methods in paths.items():
        name = "wf" + re.sub("[A-Z]", r"_\g<0>", path.split("/")[-1]).lower()
        described = methods["post"]["description"].split()
        check(comments[name] == comments[name + "_async"] == described[:len(comments[name])],
              f"{name}: {comments[name]} instead of {described}")


def new_token(name):
    return json.loads(cli.ok("token", "create", name, "--owner", "bot", "--role", "responder", "--json"))


def set_up():
    for number, user in enumerate(["ada", "bob"]):
        pager.person(user)
        pager.service(number, (user, 3600))
    cli.ok("service", "create", "shop", "--policy", "s0")
    for command in re.findall(r"watchfire ((?:user|token) [^)\n]*)", GUIDE):
        printed = cli.ok(*command.split())
    nodes = [c.leader(), *c.others(c.leader())]
    env.update(WATCHFIRE_TOKEN=printed.strip(), WATCHFIRE_CA=c.ca, NODE_EXTRA_CA_CERTS=c.ca,
               WATCHFIRE_ENDPOINTS=",".join(node.address for node in nodes))


def survive_the_leader(language):
    step(f"{language}: the bot declares one incident for each critical alert, while its server and leader dies")

    def incidents():
        return cli.ok("incident", "list", "-q").split()

    before, bot = incidents(), Program("bot-" + language, "shop", "ada")
    watched = bot.prints(r"watching at (\S+)")[-1]
    leader = next(node for node in c.nodes if node.name == watched)
    c.lead(leader)
    cli.ok("alert", "trigger", "shop", "Only a warning", "--severity", "warning")
    run("./first-" + language)
    leader.process.kill()
    run("./first-" + language)
    bot.prints("declared", 2)
    run("/usr/bin/python3", "first.py")
    run("node", "first.mjs")
    declared = bot.prints(r"declared (\S+)", 4)
    check(sorted(before + declared) == sorted(incidents()) and len(declared) == 4, f"{declared} of {incidents()}")
    bot.kill()
    c.start_node(leader)
    c.wait(PATIENCE_S)


def common_tasks():
    step("an alert that ends in half a character pages")
    run("./tasks", "cut", "s1")
    page = wait_for("the page", lambda: pager.pages("bob"), PATIENCE_S)[0]
    check("Zürich is down" in page["title"], str(page))

    step("a list of several pages is complete")
    while "nextPageToken" not in pager.call("AlertService/ListAlerts", open=True):
        for _ in range(20):
            pager.fire(1, os.urandom(4).hex())
    expected = {alert["id"] for alert in pager.all("AlertService/ListAlerts", "alerts") if "service" in alert}
    listed = run("./tasks", "list")
    check(expected <= set(listed) and len(listed) == len(set(listed)), str(listed))

    step("a note that is retried through a lost quorum is stored once")
    for node in c.nodes[1:]:
        node.process.kill()
    note = Program("tasks", "note", c.incident)
    check(len(set(note.prints(r"retrying (\w{32})", 2))) == 1, "the request ID has changed")
    for node in c.nodes[1:]:
        c.start_node(node)
    check(note.child.wait(PATIENCE_S) == 0, note.tail())
    c.wait(PATIENCE_S)
    check(c.notes(c.leader()).count("patient") == 1, "the note is not stored once")

    step("a watch outlasts its first token, and ends with its second")
    old, new = new_token("old"), new_token("new")
    env["WATCHFIRE_TOKEN"] = old["secret"]
    watch = Program("tasks", "watch", new["secret"])
    watch.prints("watching")
    cli.ok("token", "revoke", old["token"]["id"], "-y")
    cli.ok("note", "add", c.incident, "rotated")
    watch.prints("watching", 2)
    check(watch.prints(r"note: (patient|rotated)", 2) == ["patient", "rotated"], watch.tail())
    cli.ok("token", "revoke", new["token"]["id"], "-y")
    watch.prints("closed: UNAUTHENTICATED")


build()
with Cluster() as c:
    c.start()
    pager, cli = Pager(c), Cli(c)
    compare_descriptions()
    set_up()
    for compiled_as in COMPILERS:
        survive_the_leader(compiled_as)
    common_tasks()
