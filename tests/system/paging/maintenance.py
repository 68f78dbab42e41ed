#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Maintenance in the CLI and in YAML, and the link that extends it."""
import http.client
import pathlib
import re
import shlex
import time
import urllib.parse

from harness.lib import Cli, check, step, wait_for
from harness.pager_cluster import PUBLIC, Pager


def wf(line, *shows, code=0):
    result, out, err = cli(*shlex.split(line))
    print("$ watchfire %s\n%s%s" % (line, out, err), end="", flush=True)
    check(result == code, "it ended with %d" % result)
    for text in shows:
        check(re.search(text, out + err), "it does not show " + text)
    return out + err


def visit(url, form=None):
    def once():
        connection = http.client.HTTPSConnection(c.nodes[0].admin, context=c.tls, timeout=60)
        connection.request("POST" if form else "GET", url.removeprefix(PUBLIC), form and urllib.parse.urlencode(form),
                           {"Content-Type": "application/x-www-form-urlencoded"})
        answer = connection.getresponse()
        return answer.status != 503 and (answer.status, answer.read().decode())
    return wait_for(url, once, 60)


def one_command():
    step("one command silences and announces, and every command tells the truth about it")
    wf("maintenance create work --service web --until 2h --title Upgrade --text 'It is slow.' --group API",
       "work is in progress", "silences new alerts of web. Customers are told", "send to db still page")
    wf("service list", r"web pages nobody: it is in maintenance \(work\)")
    wf("service show web", "New alerts page nobody", "send to db still page", "Running: the maintenance work")
    wf("key test " + key, "the test pages nobody: web is in maintenance")
    wf("alert resolve 1")
    wf("doctor", "web is in maintenance", code=cli("doctor")[0])
    wf("maintenance extend work --by 1h", r"\(in [23] h")
    wf("maintenance list", "work +in.progress .* Upgrade +web")
    wf("maintenance end work --text Done.", "work is over", "no longer silences web")
    wf("maintenance end work", "already over", code=1)
    wf("maintenance extend work --by 1h", "is over, and cannot be extended", code=1)
    started = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() - 600))
    wf(f"maintenance correct work --from {started}", "work is over")
    check("pages nobody" not in wf("service list"), "web is still in maintenance")
    wf("maintenance create long --service web --until 30d --dry-run", "will wake nobody")


def short_ways():
    step("a service has several windows, and resuming ends only the running one")
    wf("service maintenance web --until 2h", "The maintenance of web ends")
    wf("service maintenance web --from 96h --until 98h", "web also has the maintenance web-")
    wf("service maintenance web --until 1h", "It replaces the maintenance web-")
    wf("maintenance create notice --title Notice --text Soon. --until 1h", "Alerts still page", "overlaps.* of web")
    wf("maintenance cancel notice", "notice is cancelled", "overlaps.* of web")
    wf("silence create hush --service web --until 1h")
    wf("service resume web", "still pages nobody: it is covered by the silence hush",
       "web still has the maintenance")
    wf("silence delete hush -y")
    wf("service resume web", "web pages again")

    step("one window of a series is cancelled")
    wf("maintenance create patches --service db --hours 'sat 02:00-04:00' -z Europe/Prague --from 2h",
       "scheduled, next")
    wf("maintenance cancel patches", "The window from .* is cancelled", "scheduled, next")


def files():
    step("an export has no drift, and pruning leaves the windows that belong to services")
    folder = pathlib.Path(c.home, "export")
    wf(f"export {folder}")
    exported = (folder / "maintenances.yaml").read_text()
    check("patches" in exported and "web-" not in exported and "exceptions" not in exported, exported)
    wf(f"apply {folder} --prune --dry-run --exit-code")

    step("a file's maintenance has no drift either")
    file = pathlib.Path(c.home, "work.yaml")
    ends = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + 7200))
    file.write_text("maintenances:\n"
                    f"  - {{name: move, services: [db], ends_at: '{ends}', include_open_alerts: true}}\n")
    wf(f"apply {file} -y")
    wf(f"apply {file} --dry-run --exit-code")
    for action in "extend move --by 1h", "end move":
        wf("maintenance " + action)
        wf(f"apply {file} --dry-run --exit-code")
    wf("maintenance delete move -y", "move is deleted")

    step("a window in a service's fields has no drift either")
    wf("service create cache --policy p")
    service = "services:\n  - {name: cache, policy: p%s}\n"
    file.write_text(service % f", maintenance_ends_at: '{ends}'")
    wf(f"apply {file} -y")
    name = re.search(r"cache-\d+", wf("maintenance list"))[0]
    for action in f"extend {name} --by 1h", f"end {name}":
        wf("maintenance " + action)
        wf(f"apply {file} --dry-run --exit-code")
    later = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + 9000))
    file.write_text(service % f", maintenance_ends_at: '{later}'")
    wf(f"apply {file} --dry-run --exit-code", code=10)

    step("files with only announcements leave what silences services")
    notice = f"maintenances:\n  - {{name: news, display_name: News, body: Slow., ends_at: '{ends}'%s}}\n"
    file.write_text(notice % "")
    wf(f"apply {file} -y")
    wf("maintenance update news --service cache --include-open")
    wf(f"apply {file} --prune --dry-run --exit-code", "patches stays", "news keeps silencing")

    step("only an explicit value takes the services out")
    file.write_text(notice % "" + service % "")
    wf(f"apply {file} --dry-run --exit-code", "news keeps silencing")
    file.write_text(notice % ", services: []")
    wf(f"apply {file} --prune -y", r"- +services: \[cache\]", "patches stays")
    wf("maintenance delete news -y")


def link():
    step("its owner is told before the end, and extends it with one tap")
    wf("maintenance create deploy --service web --until 40s --title 'Deploy <v2>' --owner ada")
    wf("service update web --owner ada")
    c.call("AlertService/TriggerAlert", service="web", signal=dict(summary="Payments fail"))
    notice = c.take("ada@example.org").text
    print(notice)
    check("1 alert is still firing" in notice, notice)
    url = re.search(re.escape(PUBLIC) + r"/a/[\w-]+", notice)[0]
    status, page = visit(url)
    check(status == 200 and "Extend by 1 hour" in page and "Deploy &lt;v2&gt;" in page, page)
    check(visit(url, dict(do="9999"))[0] == 400, "a link extends it for days")
    for _ in range(2):
        status, page = visit(url, dict(do="60"))
        check(status == 200 and "Extended until" in page and "Extend by" not in page, page)
    wf("maintenance show deploy", r"Ends.*\(in (59|60|61) min")
    c.nothing_else_was_sent()


with Pager() as c:
    c.start()
    cli = Cli(c)
    for channel in "email", "ntfy":
        c.provider(channel, channel)
    c.person("ada", email="ada@example.org")
    c.person("bo", ntfy="bo-topic")
    wf("policy create p --step 'bo 1h'")
    wf("service create web --policy p")
    wf("service create db --policy p")
    wf("route create to-db --service web --match component=db --to db")
    wf("site create status https://status.example.org --group API")
    wf("key create web")
    key = c.call("ServiceService/ListRoutingKeys", service="web")["keys"][0]["id"]
    one_command()
    short_ways()
    files()
    link()
