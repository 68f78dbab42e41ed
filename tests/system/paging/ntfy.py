#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A page goes through a real ntfy server that wants a password. The test is the phone: it subscribes, and presses the button."""
import base64
import json
import os
import pathlib
import shutil
import ssl
import subprocess
import sys
import urllib.request

from harness.lib import Cli, InitCluster, check, procs, step, wait_for, watchfire

SKIPPED, PUBLIC, TOPIC = 77, "https://page.example.org", "roots-phone"
NTFY = shutil.which("ntfy", path=os.path.join(watchfire.ROOT, ".build", "ntfy", "bin") + ":" + os.environ["PATH"])
if not NTFY:
    print("skipped: ntfy is not installed; deploy/deps.sh test takes it from conda-forge if there is micromamba")
    sys.exit(SKIPPED)


def fetch(url, method="GET", context=None, **headers):
    opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=context))
    with opener.open(urllib.request.Request(url, method=method, headers=headers), timeout=60) as answer:
        return answer.read().decode()


def shown(words):
    """The message on the phone that has these words, or None."""
    lines = fetch("%s/%s/json?poll=1" % (server, TOPIC), Authorization="Basic " + base64.b64encode(b"wf:hunter2").decode())
    return next((m for m in map(json.loads, lines.splitlines()) if words in m["title"] + m["message"]), None)


def is_up():
    try:
        return json.loads(fetch(server + "/v1/health"))["healthy"]
    except OSError:
        return False


with InitCluster() as c:
    address = "127.0.0.1:%d" % procs.free_ports(1)[0]
    server, settings = "http://" + address, pathlib.Path(c.folder, "ntfy.yml")
    settings.write_text(json.dumps({"listen-http": address, "auth-file": c.folder + "/ntfy.db", "auth-default-access": "deny-all",
                                    "visitor-request-limit-exempt-hosts": "127.0.0.1"}))
    procs.Process([NTFY, "serve", "--config", str(settings)], c.folder + "/ntfy.log")
    wait_for("ntfy", is_up, 60)
    subprocess.run([NTFY, "user", "--config", settings, "add", "--role", "admin", "wf"], check=True,
                   env={"NTFY_PASSWORD": "hunter2"})
    for node in c.nodes:
        config = pathlib.Path(node.config)
        config.write_text(config.read_text().replace("pager:\n", 'pager:\n  public_url: "%s"\n' % PUBLIC))
    c.start()
    cli = Cli(c)

    step("the phone gets its code")
    cli.ok("provider", "create", "push", "ntfy", "--url", server, "--account", "wf")
    subprocess.run([*cli.argv, "provider", "secret", "push"], input=b"hunter2\n", env=cli.env, check=True)
    contact = cli.ok("contact", "add", "ntfy", TOPIC, "-q").strip()
    text = wait_for("the code", lambda: shown("code is"), 60, 0.2)["message"]
    cli.ok("contact", "verify", contact, text.split("code is ")[1][:6])

    step("a page is urgent, and its button acknowledges")
    cli.ok("policy", "create", "me", "--step", "root 1h")
    cli.ok("service", "create", "website", "--policy", "me")
    alert = cli.ok("alert", "trigger", "website", "Łódź is down", "-q").strip()
    page = wait_for("the page", lambda: shown("Łódź is down"), 60, 0.2)
    button, link = page["actions"]
    check((page["priority"], button["action"], button["label"]) == (5, "http", "Acknowledge"), "the page is %s" % page)
    check(link["action"] == "view" and link["url"].startswith(PUBLIC + "/a/"), "the second button is %s" % link)
    check(not (button["clear"] or link["clear"] or "click" in page), "the alarm would outlast its notification")
    fetch(button["url"].replace(PUBLIC, "https://" + c.nodes[1].address), button["method"], ssl.create_default_context(cafile=c.ca))
    check(json.loads(cli.ok("alert", "show", alert, "--json"))["alert"]["state"] == "ALERT_STATE_ACKNOWLEDGED", "it is not acknowledged")
print("ok")
