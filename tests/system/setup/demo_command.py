#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""`watchfired demo`: its link, its isolation, the region's failure, and what it leaves behind."""
import json
import select
import signal
import socket
import subprocess
from pathlib import Path

from harness.demo import Demo
from harness.lib import check, procs, step, wait_for
from harness.local_server import BUILD

CALLS_NOTHING = "the demo connects to nothing outside itself"
NOTICE = "This is a demo."

folder = Path(procs.directory("wf-demo-"))
home, temporary = folder / "home", folder / "tmp"
home.mkdir()
temporary.mkdir()
# Stands for a real server, provider or proxy on this machine. Nothing may ever connect to it.
neighbour = socket.create_server(("127.0.0.1", 0))
NEIGHBOUR = "127.0.0.1:%d" % neighbour.getsockname()[1]
ENVIRONMENT = {"PATH": "/usr/bin", "HOME": str(home), "TMPDIR": str(temporary), "WATCHFIRED_DIR": str(home / "server"),
               "WATCHFIRED_LISTEN": NEIGHBOUR, "WATCHFIRED_SET": "log.level=wrong", "WATCHFIRE_ENDPOINTS": NEIGHBOUR,
               "WATCHFIRE_TOKEN": "wf_wrong", "http_proxy": "http://" + NEIGHBOUR, "all_proxy": "http://" + NEIGHBOUR}


def start(name, *flags):
    return Demo([BUILD / "watchfired", "demo", *flags], folder / name, ENVIRONMENT)


def cli(*args, text=""):
    done = subprocess.run([BUILD / "watchfire", "--config", demo.cli_config, *args], env={"HOME": str(folder)},
                          input=text, capture_output=True, text=True, timeout=60)
    return " ".join((done.stdout + done.stderr).split())


def says(expected, *args):
    output = cli(*args)
    check(expected in output, f"{args}: {output}")


def servers():
    pid = demo.process.pid
    return Path(f"/proc/{pid}/task/{pid}/children").read_text().split()


def is_running(pid):
    try:
        return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[0] != "Z"
    except (FileNotFoundError, ProcessLookupError):
        return False


def outage_page():
    state = demo.state()
    return next((m for m in state["messages"] if m["user"] == state["visitor"] and m["urgent"]
                 and state["region"] in m["title"] + m["text"]), None)


def open_causes():
    alerts = json.loads(cli("alert", "list", "--service", "network", "--json")).get("alerts", [])
    return [alert for alert in alerts
            if "us-east is unreachable" in alert["signal"]["summary"] and "RESOLVED" not in alert["state"]]


def refuses(code, expected, *flags, **variables):
    done = subprocess.run([BUILD / "watchfired", "demo", *flags], env={**ENVIRONMENT, **variables},
                          capture_output=True, text=True, timeout=60)
    check(done.returncode == code and expected in done.stderr, str(done))


step("the link logs in again and again, with a cookie that no real server uses")
demo = start("first.log")
check(demo.http("/demo/state").status == 401 and demo.http("/demo/fail", "POST").status == 401, "no login is needed")
check(demo.http("/demo/login/wf_wrong").status == 403, "a wrong link logs in")
demo.log_in()
demo.log_in()
check(demo.cookie.startswith("demo-watchfire="), demo.cookie)
check(not demo.state()["failed"] and len(servers()) == 3, demo.state())

step("the pages outside the console say that this is a demo")
check(NOTICE in demo.http("/login").text, "the login page")
wait_for("the status page", lambda: NOTICE in demo.http("/", Host=f"status.localhost:{demo.link.port}").text, 60)

step("its export applies without a change")
cli("export", folder / "exported")
says("Nothing to change", "apply", folder / "exported", "--dry-run")

step("the region fails with its server, and the visitor answers the page")
demo.press("fail")
page = wait_for("the visitor's page", outage_page, 90)
check(demo.state()["failed"] and len(servers()) == 2, demo.state())
check(NOTICE in demo.http(page["link"]).text, "the page's link")
[acknowledge] = [action for action in page["actions"] if action["method"] == "POST"]
check(demo.http(acknowledge["url"], "POST").status < 400, "the button of the page")
check("ACKNOWLEDGED" in open_causes()[0]["state"], open_causes())

step("the region recovers, and can fail again")
demo.press("recover")
wait_for("the alert to be resolved", lambda: not open_causes(), 60)
check(len(servers()) == 3, "the region's server is not back")
demo.press("fail")
wait_for("a new alert", open_causes, 60)
demo.press("recover")

step("what an admin adds reaches nothing, and says why")
BY_NAME = NEIGHBOUR.replace("127.0.0.1", "localhost")
for name, url in ("by-address", "http://" + NEIGHBOUR), ("by-name", "https://" + BY_NAME):
    cli("provider", "create", name, "ntfy", "--url", url)
    says(CALLS_NOTHING, "provider", "test", name, "--to", "topic")
cli("provider", "create", "mail", "email", "--url", "smtp://" + NEIGHBOUR, "--sender", "pager@example.com", "--no-tls")
says(CALLS_NOTHING, "provider", "test", "mail", "--to", "ada@example.com")
cli("provider", "create", "script", "exec", "--program", "true")
says("the demo runs no programs", "provider", "test", "script", "--to", "ada")
cli("provider", "create", "pbx", "voice", "--vendor", "sip", "--url", f"sip:{NEIGHBOUR};transport=tcp",
    "--account", "wf", "--sender", "+15550100100")
cli("provider", "secret", "pbx", text="password")
says(CALLS_NOTHING, "provider", "test", "pbx", "--to", "+15550100101")
cli("settings", "set", "--s3-url", "s3://bucket/demo", "--s3-endpoint", "http://" + NEIGHBOUR,
    "--s3-access-key-id", "id")
cli("settings", "s3-secret", text="secret")
cli("mailbox", "create", "inbox", "imaps://" + NEIGHBOUR, "--service", "network", "--account", "pager")
cli("mailbox", "secret", "inbox", text="password")
cli("webhook", "create", "hook", "http://" + NEIGHBOUR)
says(CALLS_NOTHING, "webhook", "test", "hook")
PROBES = {"direct": ["http://" + NEIGHBOUR], "port": ["tcp://" + NEIGHBOUR],
          "proxied": ["http://shop.example", "--proxy", "http://" + NEIGHBOUR]}
for name, arguments in PROBES.items():
    cli("probe", "add", *arguments, "--name", name, "--every", "10s", "--down-after", "10s")
for name in PROBES:
    wait_for("the result of probe " + name, lambda: CALLS_NOTHING in cli("probe", "show", name), 90, 1)
wait_for("the bucket's failure", lambda: CALLS_NOTHING in cli("cluster", "status"), 90, 1)
wait_for("the mailbox's failure", lambda: CALLS_NOTHING in cli("mailbox", "show", "inbox"), 90, 1)
says("no other can join", "cluster", "invite", "real-1@real=" + NEIGHBOUR)
says("no other can join", "cluster", "set-address", "us-east-1", NEIGHBOUR)
says("has a fixed address", "settings", "set", "--public-url", "http://" + NEIGHBOUR)

step("Ctrl-C leaves nothing behind")
children = servers()
demo.process.send(signal.SIGINT)
check(demo.process.child.wait(60) == 0, demo.log.read_text())
check(not any(map(is_running, children)), "a server has survived")
check(not [*temporary.iterdir(), *home.iterdir()], "files are left")

step("a wrong flag, a busy port or a missing folder is explained")
refuses(64, "--listen must be PORT", "--listen", "http")
refuses(64, "--dir", "--dir", str(home))
refuses(73, NEIGHBOUR, "--listen", NEIGHBOUR)
refuses(70, "TMPDIR", TMPDIR=str(folder / "missing"))
check(not list(temporary.iterdir()), "files are left")

step("a published port reaches the demo, and no server survives a killed demo")
[port] = procs.free_ports(1)
demo = start("second.log", "--listen", f"0.0.0.0:{port}")
check(demo.http(demo.link.path, host="127.0.0.2", Host=f"127.0.0.1:{port}").status == 303, "the link")
children = servers()
demo.process.kill()
wait_for("the servers to end", lambda: not any(map(is_running, children)))

check(not select.select([neighbour], [], [], 0)[0], "the demo has connected to its neighbour")
