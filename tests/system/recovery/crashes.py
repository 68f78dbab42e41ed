#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""What operators see after crashes, and each way to retry. chaos/bugs.py covers all kinds of work."""
import glob
import pathlib
import re
import shutil
import signal
import subprocess
import sys
import tarfile
import time

from harness.lib import Cli, check, step
from harness.bugs import MARKER, OPERATOR, OWNER, BuggyCluster, wait_for

PROBE = "storefront"
RETRY_SPREAD_S = 120
SHORT = sys.argv[1:] == ["short"]


def findings():
    """Empty while the node is down."""
    return cli("doctor", "--json", "--timeout", "5s")[1]


def wait_for_check(path):
    c.remote.paths.clear()
    wait_for("a check of " + path, lambda: path in c.remote.paths)


def check_unvisited(path):
    c.remote.paths.clear()
    time.sleep(3)  # three of the probe's intervals
    check(path not in c.remote.paths, path + " is still checked")


def restart(how):
    process = node.process
    process.send_signal(how)
    wait_for("the restart", lambda: node.process is not process and c.all_ready())


def advance_clock(seconds):
    new = clock.with_suffix(".new")
    new.write_text("%+d" % (int(clock.read_text()) + seconds))
    new.replace(clock)


def expect_crashes(total):
    wait_for(f"crash {total}", lambda: c.fired() >= total)
    wait_for("the finding", lambda: "WORK_SET_ASIDE" in findings())
    wait_for_check("/healthy")
    check(c.fired() == total, f"{c.fired()} crashes instead of {total}")


def expect_quiet_alert(words, total):
    alert, = wait_for("the alert", lambda: c.alerts("crash/", open=True))
    check(alert["urgency"] == "URGENCY_LOW" and words in alert["signal"]["summary"], str(alert))
    check(len(c.alerts("crash/restarts")) == total and "SERVER_CRASHED" in findings(), str(c.alerts("crash/")))
    wait_for("its log line", lambda: f"alert={alert['id']} key=crash/" in pathlib.Path(node.node.log).read_text())


def test_restarts():
    step("ten kills and ten clean restarts turn nothing off")
    for how in [signal.SIGKILL] * 10 + [signal.SIGTERM] * 10:
        restart(how)
    wait_for_check("/healthy")
    found = wait_for("the findings", findings)
    check("WORK_SET_ASIDE" not in found and not c.crash_alerts(), found)
    expect_quiet_alert("without a clean shutdown", 1)
    cli.ok("cluster", "retry")
    wait_for("the alert to resolve", lambda: not c.alerts("crash/", open=True))


def test_report():
    step("two crashes set a probe aside; the doctor and a page name it")
    c.plant("crash", "json_loadb")
    expect_crashes(2)
    check_unvisited("/marked")
    report = cli("doctor")[1]
    check("probe " + PROBE in " ".join(report.split()), report)
    page = wait_for("the operator's page", lambda: [p for p in c.pager.pages(OPERATOR) if p["urgent"]])[0]
    check(PROBE in page["text"], str(page))

    step("the support bundle has a stack trace that resolves, and no users' text")
    cli.ok("debug", str(c.home / "bundle.tar.gz"))
    with tarfile.open(c.home / "bundle.tar.gz") as bundle:
        files = {member.name.split("/", 1)[1]: bundle.extractfile(member).read().decode() for member in bundle}
    crashes = files["nodes/fra-1/crashes.txt"]
    frames = re.findall(r"watchfired\+(0x\w+)", crashes)
    check(frames and crashes.count("work: probe") == 2, crashes)
    sources = subprocess.check_output(["addr2line", "-fie", c.program, *frames], text=True)
    check("wf_check_judge_json" in sources, sources)
    check(PROBE not in crashes, crashes)
    leaks = [name for name, text in files.items() if MARKER in text]
    check(not leaks, f"{leaks} quote the target's answer")


def test_retries():
    step("a change to the probe retries it, and one more crash sets it aside again")
    cli("probe", "update", PROBE, "--display-name", "Shop")  # the crash may precede the answer
    expect_crashes(3)

    step("so does an hour, but neither 50 minutes nor a restart")
    advance_clock(3000)
    restart(signal.SIGTERM)
    wait_for_check("/healthy")
    check_unvisited("/marked")
    advance_clock(600 + RETRY_SPREAD_S)
    expect_crashes(4)
    check(len(c.crash_alerts()) == 1, f"failed retries have opened more alerts: {c.crash_alerts()}")

    step("a new binary has two tries")
    node.program = shutil.copy(c.program, c.home)
    with open(node.program, "ab") as binary:
        binary.write(b"another build")
    restart(signal.SIGTERM)
    expect_crashes(6)

    step("only an admin can retry by command, and the alert resolves a minute later")
    c.bug.unlink()
    token = c.pager.call("AccessService/CreateToken", name="responder", owner=OWNER)["secret"]
    code, _, error = cli("cluster", "retry", "--token", token)
    check(code != 0 and "admin" in error and "WORK_SET_ASIDE" in findings(), f"exit code {code}: {error}")
    wait_for("the alert", lambda: c.crash_alerts(open=True))
    check(PROBE in cli.ok("cluster", "retry"), "the command does not name the probe")
    wait_for_check("/marked")
    check("WORK_SET_ASIDE" not in wait_for("the findings", findings), "the finding stays")
    advance_clock(60)
    wait_for("the alert to resolve", lambda: not c.crash_alerts(open=True))


def test_unexplained():
    step("aborts by a watchdog turn nothing off, and give one low-urgency alert that lasts an hour")
    for _ in range(4):
        restart(signal.SIGABRT)
    wait_for_check("/healthy")
    expect_quiet_alert("has crashed", 2)
    advance_clock(3600)
    wait_for("the alert to resolve", lambda: not c.alerts("crash/", open=True))


def test_without_quorum():
    step("a node without a quorum sets an alert request aside, pages for it, and accepts the command")
    restart(signal.SIGTERM)  # twice: the node first learns of the new integration key, and then stores it for certain
    restart(signal.SIGTERM)
    for supervisor in c.supervisors[1:]:
        supervisor.stop()
    c.plant("crash", "json_loadb")
    wait_for("the node to accept the alert", lambda: c.send_alert(0, "disk", "disk full", source=MARKER + "\n"))
    page = wait_for("the page", lambda: c.pager.pages(OWNER))[0]
    check("set aside" in page["text"] and c.fired() == 2, f"after {c.fired()} crashes: {page}")
    wait_for("the finding", lambda: "WORK_SET_ASIDE" in findings())
    _, output, error = cli("cluster", "retry")
    check("fra-1 runs an alert request" in output and "iad-1" in error, output + error)


with BuggyCluster(1, restart_s=0.1) as c:
    cli, node, clock = Cli(c), c.supervisors[0], pathlib.Path(c.home, "clock")
    clock.write_text("+0")
    node.environment["LD_PRELOAD"] += ":" + glob.glob("/usr/lib/*/faketime/libfaketimeMT.so.1")[0]
    node.environment.update(FAKETIME_TIMESTAMP_FILE=str(clock), FAKETIME_CACHE_DURATION="1",
                            FAKETIME_DONT_FAKE_MONOTONIC="1", FAKETIME_FORCE_MONOTONIC_FIX="0", NO_FAKE_STAT="1")
    for name, path in ("healthy", "/healthy"), (PROBE, "/marked"):
        cli.ok("probe", "add", c.remote.url + path, "--name", name, "--every", "1s", "--condition", "ok == true")
    for test in [test_report] if SHORT else [test_restarts, test_report, test_retries, test_unexplained]:
        test()
if not SHORT:
    with BuggyCluster(3, restart_s=0.1) as c:
        cli, node = Cli(c), c.supervisors[0]
        test_without_quorum()
print("ok")
