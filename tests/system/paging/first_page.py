#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The pager from the command line alone: the README's first page, line by line, and all other nouns after it."""
import http.server
import json
import os
import re
import subprocess
import threading

from harness.lib import InitCluster, check, step, wait_for, watchfire

UNREACHABLE, INVALID = 3, 8
README = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "..", "README.md")
messages = []


class Ntfy(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["content-length"])).decode()
        messages.append("%s %s" % (self.headers["authorization"], body))
        self.send_response(403 if "Refuse this" in body else 200)
        self.send_header("content-length", "10")
        self.end_headers()
        self.wfile.write(b'{"id":"1"}')

    def log_message(self, *args):
        pass


def message(pattern):
    return wait_for("a message with " + pattern,
                    lambda: next(filter(None, (re.search(pattern, m) for m in messages)), None), 60)


def sh(line, *codes, shows=""):
    """Run a line in a shell, and keep the variable that it sets. Returns all that it printed."""
    sets = re.match(r"(\w+)=", line)
    done = subprocess.run(["sh", "-ec", line + ("\necho $" + sets[1] if sets else "")], env=env, text=True,
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=90)
    print("$ %s\n%s" % (line, done.stdout), end="", flush=True)
    check(done.returncode in (codes or (0,)), "it ended with %d" % done.returncode)
    check(re.search(shows, done.stdout), "it does not show " + shows)
    if sets:
        env[sets[1]] = done.stdout.split()[-1]
    return done.stdout


ntfy = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Ntfy)
threading.Thread(target=ntfy.serve_forever, daemon=True).start()

with InitCluster() as c:
    c.start()
    env = {"PATH": os.path.dirname(watchfire.binary("watchfire")) + ":" + os.environ["PATH"],
           "WATCHFIRE_CONFIG": os.path.join(c.made, "users", "root", "config.yaml"),
           "WATCHFIRE_SPOOL": os.path.join(c.folder, "spool")}

    step("the README's first page")
    with open(README) as f:
        section = f.read().split("## Your first page in five minutes")[1].split("\n## ")[0]
    for line in re.findall(r"^    (.*)", section, re.M):
        line = line.replace("https://ntfy.sh", "http://127.0.0.1:%d" % ntfy.server_port)
        if " CODE" in line:
            line = line.replace("CODE", message(r"code is (\d{6})")[1])
        if "watchfire ack" in line:
            message(env["topic"] + ".*My first page.*Acknowledge: in the Watchfire console")
        sh(line, 0, INVALID if "page prove" in line else 0)  # a busy machine may be late
    sh("watchfire alert show 1", shows="Resolved .* by root")
    sh("watchfire simulate --service website --at 03:00", shows="root +step 1")

    step("a colleague is called by hand, through a provider with a secret")
    c.init("--ca", c.made, "--add-user", "ada")
    ada = "watchfire --config %s/users/ada/config.yaml " % c.made
    sh("watchfire user set ada responder")
    sh("echo tk_hunter2 | watchfire provider secret push")
    sh("contact=$(" + ada + "contact add ntfy adas-topic --rule high --rule 'high 90m' -q)")
    sh(ada + "contact verify $contact " + message(r"Bearer tk_hunter2 .*adas-topic.*code is (\d{6})")[1])
    sh("watchfire contact list ada", shows="high, high 90m")
    sh("watchfire page ada the primary is gone --incident " + c.incident, shows="ada +(no response|not notified yet)")
    message("adas-topic.*the primary is gone")
    wait_for("the outcome", lambda: re.search("ada +no response", sh("watchfire alert show 2")), 60)
    check("resolve" not in sh(ada + "ack 2", shows="You accepted the request"), "who comes is told to end the call for all")
    sh("watchfire alert show 2", shows="ada +coming")

    step("the curl line of a new key opens an alert, which maintenance keeps silent")
    sh("watchfire policy update me --step 'root 1h' --step 'ada,root 90m everybody'", shows="2  ada,root 90m everybody")
    sh("watchfire service maintenance website --until 1h")
    made = sh("watchfire key create website nagios")
    sh(made[made.index("curl '"):], shows="success")
    sh("watchfire alert list --open", shows="ALT-3 +website +silenced")
    sh("watchfire service resume website")
    wait_for("the first step", lambda: "step 1" in sh("watchfire alert show 3"), 60)
    sh("watchfire overview", shows="Open alerts\n.*\n +ALT-3 +website +triggered")
    sh("watchfire alert escalate 3", shows="ada .* step 2")
    sh("watchfire alert snooze 3 2h", shows="root +snoozed")
    sh("watchfire heartbeat create backup --service website --every 1d --grace 90s")
    sh("watchfire heartbeat pause backup && watchfire heartbeat list", shows="1d +90s +paused")

    step("an alert that reaches nobody fails its proof")
    sh("watchfire service create orphan && watchfire alert trigger orphan Nobody listens", shows="has no policy")
    sh("watchfire simulate --service orphan", shows="Nobody would be paged")
    sh("watchfire page prove 4", INVALID, shows="FAULT")

    step("who acknowledges second learns who was first")
    sh(ada + "ack 4")
    sh("watchfire ack 4", shows="ada acknowledged ALT-4")

    step("events wait while no node answers, and arrive in order without the first node")
    env["WATCHFIRE_ROUTING_KEY"] = made.split("\n")[1]
    event = "watchfire event --config /dev/null --ca %s " % c.ca
    c.nodes[0].process.kill()
    for action in ("PROBLEM", "RECOVERY"):
        sh(event + "-e %s --timeout 1 -a %s -s WARNING --dedup db/disk --summary 'DISK 9%%' --details /var" % (
            c.nodes[0].address, action), UNREACHABLE)
    sh(event + "--flush --timeout 60 -e " + ",".join(node.address for node in c.nodes))
    alert = json.loads(sh("watchfire alert show 5 --json"))["alert"]
    check((alert["state"], alert["signal"]["severity"], alert["signal"]["details"]) ==
          ("ALERT_STATE_RESOLVED", "ALERT_SEVERITY_WARNING", "/var"), "the alert is not as it was sent")
    check("hunter2" not in sh("watchfire log show --all", shows="acknowledged ALT-1"), "the record shows a secret")

    step("an alert shows its service's runbook, and whose pages were all refused")
    sh("watchfire user set bob responder")
    sh("contact=$(watchfire contact add ntfy bobs-topic --user bob -q)")
    sh("watchfire contact verify $contact " + message(r"bobs-topic.*code is (\d{6})")[1])
    sh("watchfire policy create bob --step bob && watchfire service create db --policy bob --runbook https://wiki/db")
    sh("alert=$(watchfire alert trigger db Refuse this %s -q)" % ("x" * 100))
    sh("watchfire alert show $alert", shows="Runbook +https://wiki/db")
    wait_for("the refusal", lambda: "no provider is left" in sh("watchfire page prove $alert", 0, INVALID), 60)
    sh("watchfire alert show $alert", shows="bob +CANNOT BE PAGED")

    step("the proof says whose page has not left yet")
    check("not notified yet" not in sh("watchfire page prove $alert", INVALID), "a page that is over is said to wait")
    sh("watchfire contact update $contact --rule 'high 1h'")
    sh("watchfire page prove $(watchfire alert trigger db Later -q)", 0, INVALID, shows="bob is not notified yet: their notification rules wait")

    step("an update shows where its summary is cut")
    sh("watchfire ack $alert")
    check(message(r"bobs-topic.*root acknowledged .*Refuse this x+(...)")[1] == "...", "the cut does not show")

    step("hints say what to do, once")
    for noun, rest in ("alert", "show 999"), ("contact", "test con-999"), ("key", "delete key-999 -y"):
        check(sh("watchfire %s %s" % (noun, rest), 4).count(noun + " list") == 1, "the hint is not there once")
    sh("watchfire policy create ops --step ops", 4, shows="schedule:NAME")
    sh("watchfire contact add ntfy another-topic", shows="if no code arrives.*contact list")

    step("changes warn of who is hard to reach")
    for name in "cyd", "dan":
        sh("watchfire user set %s responder" % name)
    sh("watchfire schedule create ic --commanders -z UTC -u dan --every week --since 2020-01-06T09:00",
       shows="dan has no contact")
    for name in "cyd", "dan":
        sh("contact=$(watchfire contact add ntfy %s-topic --user %s -q)" % (name, name))
        sh("watchfire contact verify $contact " + message(name + r"-topic.*code is (\d{6})")[1])
    sh("watchfire policy create cyd --step cyd --step oncall:ic", shows="oncall:ic")
    sh("watchfire oncall check", INVALID, shows="schedule ic .* dan depends on one provider, push")
    sh("watchfire oncall override ic ada -i dan --from 1d --until 2d")
    sh("watchfire schedule shifts ic", shows="(?s)Layer 1.*Overrides")

    step("an alert changes hands, calls the commander, and becomes an incident")
    sh("watchfire alert reassign $alert cyd", shows="cyd +(no response|not notified yet)")
    sh("watchfire alert merge 4 $alert", shows="ALT-4 is merged into")
    sh("watchfire alert ic $alert", shows="dan +(no response|not notified yet)")
    message("dan-topic.*root needs an incident commander")
    sh("inc=$(watchfire alert declare $alert Nothing works --call https://meet/1 -q)")
    sh("watchfire incident alert $inc website", shows="Nothing works")
    sh("watchfire alert attach 3 $inc")
    sh("watchfire page oncall:ic come --incident $inc", shows="https://meet/1")
    sh("watchfire ic rotate $inc", shows="root, dan\ndan is asked")
    sh("watchfire role offer $inc ops/db ada")
    wait_for("the call", lambda: "Ops (db) role" in sh("watchfire brief $inc", shows="dan +(no response|not notified)"), 60)
    sh(ada + re.search("To take it: watchfire (.*)", sh("watchfire alert list"))[1], shows="Ops|ops")
    sh("watchfire ic unrotate $inc", shows="root stays")
