#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Documents are parsed in a confined process. Pages arrive while that process is overloaded, stuck or missing."""
import base64
import gzip
import http.client
import itertools
import json
import os
import pathlib
import re
import shlex
import shutil
import signal
import ssl
import subprocess

from harness.lib import Cli, check, pb, step, wait_for, watchfire
from harness.pager_cluster import Pager

CLI = watchfire.binary("watchfire")
SLOW_MARKDOWN = ["a\n-|-\n" * 10000, "- " * 16000 + "a" + "\n" * 32000, "|a" * 5000 + "\n" + "|-" * 5000 + "\nx" * 9000]
SLOW_CALENDARS = [("CATEGORIES" + ";X-A=b" * 90 + ":a" + ("\n\n  " + ",a" * 98) * 5 + "\n") * 257, "URL:\n" * 100000]
numbers = itertools.count()


def install(script):
    """Replaces the nodes' watchfire binary, as a package manager does."""
    (folder / "new").write_text("#!/bin/sh\n" + script + "\n")
    (folder / "new").chmod(0o755)
    (folder / "new").rename(folder / "watchfire")


def install_working():
    install(f'echo "$PPID $$ $2" >>{folder}/starts; exec {shlex.quote(CLI)} "$@"')
    for each in c.nodes:
        wait_for("formatting", lambda: "<em>" in render(f"*{next(numbers)}*", each), 60)


def starts(kind):
    """Returns the IDs of the first node's parser processes so far."""
    return re.findall(rf"(?m)^{node.process.pid} (\d+) {kind}", (folder / "starts").read_text())


def cpu_seconds(process):
    user, system = (process / "stat").read_text().rpartition(")")[2].split()[11:13]
    return (int(user) + int(system)) / os.sysconf("SC_CLK_TCK")


def render(text, at=None):
    status, got = c.post(at or node, "IncidentService/RenderMarkdown", dict(texts=[text], read=dict(stale=True)))
    check(status == 200, str(got))
    return got["html"][0]


def calendar(lines):
    return f"BEGIN:VCALENDAR\nBEGIN:VEVENT\n{lines}END:VEVENT\nEND:VCALENDAR\n"


def refusal(content):
    (folder / "file").write_text(content)
    code, _, err = cli("holidays", "create", "h", str(folder / "file"), "--dry-run", "--timeout", "50s")
    check(code == 1, f"exit code {code}: {err}")
    print(" ", err.strip())
    return err


def findings():
    return [f["description"] for f in c.post(node, "DoctorService/Diagnose", {})[1].get("findings", [])
            if f["code"].startswith("PARSER_") and f["subject"] == "node " + node.name]


def visit(path):
    connection = http.client.HTTPSConnection(node.admin, context=ssl.create_default_context(cafile=c.ca), timeout=60)
    connection.request("GET", path)
    return connection.getresponse().read().decode()


def page(runbook):
    """Pages a new person for a new service, and returns the path of the runbook behind the page's link."""
    name = f"s{next(numbers)}"
    c.person(name, email=name + "@example.org")
    cli.ok("policy", "create", name, "--step", name + " 1h")
    cli.ok("service", "create", name, "--policy", name)
    c.call("RunbookService/CreateRunbook", runbook=dict(name=name, service=name, body=runbook))
    c.call("AlertService/TriggerAlert", service=name, signal=dict(summary="down", severity="ALERT_SEVERITY_CRITICAL"))
    return re.search(r"/a/[\w.-]+", c.take(name + "@example.org").text)[0]


def sitrep_email(text):
    c.call("IncidentService/PostSitrep", incidentId=incident, whatIsBroken=text, impact="a", beingDone="b", who="c")
    return c.take("staff@example.org").fields.get_body(["html"]).get_content()


def test_libraries():
    step("only the CLI has the parsers' libraries")
    daemon, client = (subprocess.check_output(["nm", program], text=True) for program in (c.program, CLI))
    for prefix in " cmark_", " icalparser_", " g_mime_", " gumbo_", " wf_import\n":
        check(prefix in client and prefix not in daemon, "wrong place for" + prefix)
    check(not re.search("libical|cmark", subprocess.check_output(["ldd", c.program], text=True)), "it loads a parser")


def test_markdown():
    step("the first view and the first email are formatted, and a text is rendered once")
    check("<strong>first</strong>" in sitrep_email("**first**"), "the email is not formatted")
    check("<strong>restart</strong>" in visit(page("**restart**")), "the runbook is not formatted")
    for text in SLOW_MARKDOWN:
        check(render(text).startswith("<pre>"), "a slow text is not shown as typed")
    wait_for("the queue to empty", lambda: render("# last") == "<h3>last</h3>", 60)
    before = starts("markdown")
    for text in SLOW_MARKDOWN + ["**restart**", "# last"]:
        render(text)
    check(starts("markdown") == before and not findings(), "a text was rendered again, or the doctor complains")

    step("a redaction empties the cache")
    events = c.call("LogService/ListEvents", incidentId=incident)["events"]
    c.call("RedactionService/RedactText", seq=next(e["seq"] for e in events if "sitrep" in e), reason="a secret")
    wait_for("another rendering", lambda: render("# last") and starts("markdown") != before, 120, 0.5)


def test_files():
    step("a file that exceeds a limit is refused by one node")
    for lines in SLOW_CALENDARS:
        check("too complex" in refusal(calendar(lines)), "another refusal")
    check((folder / "starts").read_text().count("holidays") == len(SLOW_CALENDARS), "the CLI tried again")
    dump = base64.b64encode(gzip.compress(b"[" + b"{}," * 2700000)).decode()
    status, got = c.post(node, "ConfigService/PreviewImport", dict(pager="opsgenie", dump=dump))
    check(status == 400 and "too complex" in got["message"], str(got))


def test_confinement():
    step("the process has a filter, limits, and none of the node's descriptors or environment")
    before = starts("holidays")
    connection = http.client.HTTPSConnection(node.admin, context=c.tls, timeout=60)
    connection.request("POST", "/watchfire.v1.HolidayCalendarService/ParseHolidays",
                       pb.encode({1: calendar(SLOW_CALENDARS[1])}), {"Content-Type": "application/proto"})
    process = pathlib.Path("/proc", wait_for("the process", lambda: starts("holidays")[len(before):])[0])
    wait_for("its limits", lambda: re.search(r"Max open files +0 +0", (process / "limits").read_text()))
    wait_for("its filter", lambda: "Seccomp:\t2" in (process / "status").read_text())
    # The greeting follows the filter. A process that stops before it counts as one that failed to start.
    startup = cpu_seconds(process)
    wait_for("it to parse", lambda: cpu_seconds(process) > startup + 0.1)
    os.kill(int(process.name), signal.SIGSTOP)
    if os.geteuid() == 0:  # others may not look into it
        check(sorted(os.listdir(process / "fd")) == ["0", "1", "2"], "it has inherited descriptors")
        check(b"proxy" not in (process / "environ").read_bytes().lower(), "it has inherited the environment")
    check("<em>" in render("*meanwhile*"), "a stuck file delays Markdown")
    response = connection.getresponse().read()
    check(b"timed out" in response, f"the response does not report a timeout: {response}")
    check(not process.exists(), "the stuck process stays")


def test_emails():
    step("an email keeps its subject whatever follows it, in any character set")
    html = "Content-Type: text/html\n\n"
    for start, part in (("To: ", "a:"), ("To: ", ":"), ("From: ", "("), (html, "<div>"), (html, "<p><b><a>x"),
                        ("", "Content-Type: message/rfc822\n\n"),
                        ("", "Content-Type: multipart/mixed; boundary=a\n\n--a\n")):
        raw = "Subject: =?euc-kr?b?sKE=?=\n" + start + part * (250000 // len(part)) + "\n\nx\n"
        got = json.loads(subprocess.check_output([CLI, "mailbox", "parse"], input=raw.encode()))
        check(got["subject"] == "가", f"{part!r}: {got['subject']}")


def test_broken(script, why):
    step("pages, emails and runbooks arrive when the binary " + why)
    if script:
        install(script)
    else:
        (folder / "watchfire").unlink()
    text = f"**{next(numbers)}**"
    check(f"<pre>{text}</pre>" in sitrep_email(text), "the email lacks the text")
    check(f"<pre>{text}</pre>" in visit(page(text)), "the link lacks the runbook")
    check(why in refusal("12-25 Christmas"), "the refusal does not say why")
    print(" ", wait_for("the doctor", lambda: [f for f in findings() if why in f], 60, 0.3)[0])
    install_working()
    check("<strong>" in render(text) and not findings(), "the node has not recovered")


def test_lone_node():
    step("a lone node formats a runbook, after its own binary was replaced")
    link = page("**alone**")
    c.settle()
    os.rename(shutil.copy(c.program, folder / "new"), folder / "watchfired")
    for other in c.others(node):
        other.process.kill()
    check("<strong>alone</strong>" in visit(link), "the runbook is not formatted")


os.environ["PATH"] = os.pathsep.join(p for p in os.get_exec_path() if not shutil.which("watchfire", path=p))
with Pager() as c:
    folder = pathlib.Path(c.home, "bin")
    folder.mkdir()
    c.program = shutil.copy(c.program, folder)
    c.start()
    node, cli = c.nodes[0], Cli(c)
    install_working()
    c.provider("email", "email")
    cli.ok("stakeholder", "create", "company", "--email", "staff@example.org")
    incident = cli.ok("incident", "declare", "Checkout fails", "--severity", "sev1", "-q").strip()
    c.take("staff@example.org")
    test_libraries()
    test_markdown()
    test_files()
    test_confinement()
    test_emails()
    test_broken("exec cat", "does not respond")
    test_broken("exit 2", "is too old")
    test_broken(None, "is missing")
    test_lone_node()
