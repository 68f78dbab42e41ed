#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Debian's Prometheus and amtool take the nodes for Alertmanagers; routes, silences and hours by the command line."""
import json
import os
import re
import shlex
import subprocess

from harness.lib import Cli, Cluster, check, procs, step, wait_for
from harness import peers


def write(name, content):
    path = os.path.join(c.home, name)
    with open(path, "w") as f:
        json.dump(content, f)
    return path


def run(argv, line, shows, fails):
    done = subprocess.run([*argv, *shlex.split(line)], env=dict(cli.env, COLUMNS="80"), text=True, timeout=90,
                          stdin=subprocess.DEVNULL, capture_output=True)
    print("$ %s\n%s%s" % (line, done.stdout, done.stderr), end="", flush=True)
    check(bool(done.returncode) == fails, "it ended with %d" % done.returncode)
    check(re.search(shows, " ".join((done.stdout + done.stderr).split())), "it does not show " + shows)
    return done.stdout.strip()


def wf(line, shows="", fails=False):
    return run(cli.argv, line, shows, fails)


def client(secret):
    return {"tls_config": {"ca_file": c.ca}, "authorization": {"credentials": secret}}


def amtool(secret, line, shows="", fails=False):
    return run([os.path.join(peers.USR, "bin", "amtool"), "--alertmanager.url=https://" + c.nodes[0].address,
                "--http.config.file=" + write("amtool.yml", client(secret))], line, shows, fails)


def alerts(service):
    return json.loads(cli.ok("alert", "list", "--service", service, "--json")).get("alerts", [])


def becomes(service, state):
    return wait_for(state, lambda: [a for a in alerts(service)[:1] if a["state"].endswith(state)], 60, 0.2)[0]


with Cluster() as c:
    c.start()
    cli = Cli(c)
    wf("policy create p --step root")
    for name in "inbox", "db":
        wf("service create %s --policy p" % name)
    wf("route create databases --service inbox --match 'host=~db[0-9]{1,2}' --to db")
    key = cli.ok("key", "create", "inbox", "-q").strip()
    rules = write("rules.yml", {"groups": [{"name": "g", "rules": [
        {"alert": "DiskFull", "expr": "vector(1)", "labels": {"host": "db1"}}]}]})
    config = write("prometheus.yml", {
        "global": {"evaluation_interval": "1s"}, "rule_files": [rules],
        "alerting": {"alertmanagers": [dict(client(key), scheme="https",
                                            static_configs=[{"targets": [n.address for n in c.nodes]}])]}})
    prometheus = peers.start(c.home, "prometheus", "--config.file", config, "--rules.alert.resend-delay=1s",
                             "--web.listen-address=127.0.0.1:%d" % procs.free_ports(1)[0],
                             "--storage.tsdb.path", os.path.join(c.home, "tsdb"))

    step("simulate says why")
    wf("service create web --policy p --depends-on db --group-by alertname --support-hours 'mon-fri 09:00-17:00' "
       "--zone Asia/Tokyo")
    wf("service update db --depends-on web", "db > web > db", fails=True)
    wf("silence create backup --service db --match job=backup --hours 02:00-04:00 --zone Mars/X", "no time zone", True)
    wf("silence create backup --service db --match job=backup --hours 'sat-mon 02:00-04:00' --zone Asia/Kolkata")
    wf("simulate --service inbox -l host=db7 -l job=backup --at 2030-01-05T21:00Z",
       "goes to db by the route databases.*silence backup until 2030-01-05T22:30:00Z.*root")
    wf("simulate --service web --at 2030-01-05T21:00Z", "support hours begin at 2030-01-07T00:00:00Z")
    wf("service show web", "Asia/Tokyo")
    wf("silence list", "sat-sun,mon 02:00-04:00")
    wf("route list", r"db\[0-9\]\{1,2\}")
    wf("heartbeat create cron --service web --every 1d")
    wf("heartbeat list", "waiting never")
    wf("heartbeat show cron", "Due at")

    step("Prometheus sends to all nodes, and amtool silences its alert")
    alert = becomes("db", "TRIGGERED")
    check(alert["leased"] and alert["signal"]["key"] == "93694580d3c0f8fd", "not Alertmanager's fingerprint: %s" % alert)
    token, viewer = (cli.ok("token", "create", role, "--role", role, "-q").strip() for role in ("responder", "viewer"))
    c.changes(c.nodes[0])  # a read, after which the node knows the tokens
    amtool(viewer, "cluster show", "ready")
    for secret in viewer, key:
        amtool(secret, "silence add -a x -c no host=db1", fails=True)
    amtool(token, "silence add -a x -c no 'host=~db\\pL'", "cannot be read", True)
    silence = amtool(token, "silence add -a x -c upgrade DiskFull 'host=~db.*' watchfire_service=db")
    wf("alert show " + becomes("db", "SILENCED")["id"], "Silenced by the silence " + silence)
    amtool(viewer, "alert query --silenced host=db1", "DiskFull.*suppressed")
    check("DiskFull" not in amtool(viewer, "alert query"), "it is active")
    amtool(token, "silence update --duration 3h --comment longer " + silence)
    check("backup" not in amtool(viewer, "silence query DiskFull", silence + ".*root longer"), "the filter")
    amtool(token, "silence expire " + silence)
    becomes("db", "TRIGGERED")
    amtool(viewer, "silence query --expired", silence)

    step("repeats stay out of the log, an end resolves, and so does a Prometheus that is gone")
    prometheus.kill()
    for _ in range(3):
        amtool(key, "alert add Other")
        c.changes(c.nodes[0])  # a follower that has not applied the alert yet takes it for a new one
    check([a["count"] for a in alerts("inbox")] == ["1"], "a repeat was logged")
    amtool(key, "alert add Other --annotation summary=Changed")
    wf("alert show " + alerts("inbox")[0]["id"], "Changed.*First sent as")
    amtool(key, "alert add Other --end 2020-01-01T00:00:00Z")
    becomes("inbox", "RESOLVED")
    amtool("x" * 32, "alert add Other", "integration key is not known", True)
    wf("page prove " + becomes("db", "RESOLVED")["id"], "has expired", True)  # root has no contact

    step("matchers as people type them, and alerts beyond the limits")
    wf("service create shop --policy p")
    wf("alert trigger shop Slow -l stage=test -l tag=a -l tag=b")
    wf("silence create typo --service shop --match stage!=prod,live --until 1h", "a comma starts another", True)
    wf("""silence create test --service shop --match "stage!='prod'" --until 1h""", "matches 1 of 1 .* shop: Slow")
    wf("route create tags --service shop --match tag==b,stage=test --to db", "matches 1 of 1 ")
    wf("route create glob --service shop --match 'host=db*' --to db", "matches 0 of 1 .*compares literally")
    wf("oncall check", "route glob.*compares literally", True)
    wf("route create teams --service shop --to-label team")
    wf("simulate --service shop -l team=db -l team=inbox", "separate alert in inbox.*goes to db")
    rules = write("routes.yaml", {"routes": [dict(name="r", service="shop", to_service="db", matchers=["a=='b'"])]})
    wf("apply -y " + rules, r'a=\\?"b')
    check("~ route" not in wf("apply -y " + rules), "the same file is a change")
    many = " ".join("-l l%d=%s" % (i, "x" * 80) for i in range(1100))
    cli.ok("alert", "trigger", "shop", "Large", "--runbook", "wiki/large", *many.split(), "-l", "stage=prod")
    shown = " ".join(cli.ok("alert", "show", becomes("shop", "TRIGGERED")["id"]).split())
    check(re.search("Runbook wiki/large.*Cut to fit .* labels dropped", shown), shown[-500:])
