#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Links and provisional sessions at the wrong server, and an admin's link without a quorum.

All servers have one public URL. A partition is played by running its sides in turn, and one browser visits them all.
"""
import json
import re
import urllib.parse

from harness.browser import COOKIE, Browser
from harness.lib import Cli, check, procs, step, wait_for
from harness.pager_cluster import PUBLIC, Pager

SECOND = "127.0.0.1:%d" % procs.free_ports(1)[0]
ENDED = re.compile("session (ended|expired|was ended)")


def run_only(*nodes):
    for node in c.nodes:
        if node not in nodes and node.process.alive():
            node.process.kill()
    for node in nodes:
        if not node.process.alive():
            c.start_node(node)


def login_page(node):
    try:
        return Browser(c, node).page("/login").text
    except OSError:  # the server is starting
        return ""


def isolate(node):
    run_only(node)
    wait_for("degraded mode", lambda: "only on this server" in login_page(node), 60)


def ordinary_link(user):
    return urllib.parse.urlsplit(cli.ok("login", "--user", user, "-q").strip()).path


def admin_link(user, *flags):
    url = cli.ok("login", "--user", user, "-q", *flags).strip()
    check(url.startswith(PUBLIC + "/login/link/p."), url)
    return url.removeprefix(PUBLIC)


def offers(answer):
    """Returns the buttons that lead to other servers, as {name: URL}."""
    return {name: url for url, name in re.findall(r'href="([^"]*)">Open on ([^<]*)<', answer.text)}


def leads_to(path, *nodes):
    second = {syd.name + " (second address)": "https://" + SECOND + path} if syd in nodes else {}
    return {node.name: "https://" + node.address + path for node in nodes} | second


def page_link(address):
    return re.search(r"/a/[\w-]+", c.take(address).text)[0]


def locked_out():
    findings = json.loads(cli("doctor", "--now", "--json")[1]).get("findings", [])
    return " ".join(f["description"] for f in findings if f["code"] == "NO_LOGIN_WITHOUT_QUORUM")


with Pager() as c:
    c.start()
    cli = Cli(c)
    fra, iad, syd = c.nodes
    c.provider("email", "email")
    c.provider("sms", "sms")
    cli.ok("cluster", "set-second-address", syd.name, SECOND)
    c.person("bo", sms="+15551230100")
    for name in "dana", "eve":
        cli.ok("user", "set", name, "commander")
    cli.ok("user", "email", "dana", "dana@example.org")
    cli.ok("schedule", "create", "ops", "--timezone", "UTC", "--user", "bo,dana,eve", "--every", "week", "--start",
           "2024-01-01T09:00")

    step("the doctor names those on call who have neither a login address nor a session")
    check("bo, eve are on call" in locked_out(), locked_out())
    eve = Browser(c, fra)
    eve.page(ordinary_link("eve"), {})
    c.settle()
    check("bo is on call" in locked_out(), locked_out())
    c.rest()

    step("on the last server, an admin lets a user in, and the login page says so")
    isolate(fra)
    check("watchfire login --user" in login_page(fra) and "invitation" not in login_page(fra), login_page(fra))
    bo, link = Browser(c, fra), admin_link("bo", "--timeout", "3s")
    check(bo.page(link, {}).status == 303 and bo.me()["provisional"], "the admin's link does not work")
    check(Browser(c, fra).page(link, {}).status == 403, "it works twice")
    code, _, said = cli("login", "--user", "nobody", "--without-quorum")
    check(code == 3 and "no account" in said, said)
    unused = admin_link("bo", "--without-quorum", "/i/1")
    Browser(c, fra).page("/login/email", dict(email="dana@example.org"))
    emailed = re.search(r"/login/link/\S+", c.take("dana@example.org").text)[0]
    cli.ok("page", "call", "bo", "Sent by fra")
    from_fra = page_link("+15551230100")

    step("the majority leads fra's links to fra, and only if they are genuine")
    run_only(iad, syd)
    wait_for("a quorum", lambda: "Log in" in login_page(iad) and "quorum" not in login_page(iad), 60)
    for path in unused, emailed, from_fra:
        for form in None, dict(do="ack", next=path.partition("?next=")[2]):
            answer = Browser(c, iad).page(path, form, host="evil.example", origin="https://evil.example")
            check(offers(answer) == leads_to(path, fra) and "evil" not in answer.text, answer.text)
            check(answer.headers["connection"] == "close", "a reload would reach the same server")
    forged = emailed[:20] + ("A" if emailed[20] != "A" else "B") + emailed[21:]
    check(not offers(Browser(c, iad).page(forged)), "a forged link is led on")
    check("example" not in str(offers(Browser(c, iad).page(emailed + "?next=//evil.example"))), "an open redirect")

    step("it does not say that fra's session has ended")
    cookies = dict(bo.cookies)
    answer = bo.at(iad).page("/login?why=ended&next=/alerts")
    check(bo.me()["status"] == 401 and bo.cookies == cookies, "the cookies have changed")
    check(not ENDED.search(answer.text) and offers(answer) == leads_to("/alerts", fra), answer.text)

    step("a logout there still logs the browser out, unless another site asks for it")
    leaver = Browser(c, iad)
    leaver.cookies = dict(cookies)
    leaver.call("SessionService/LogOut", dict(origin="https://evil.example"))
    check(leaver.cookies == cookies, "another site has logged the browser out")
    check(leaver.call("SessionService/LogOut")["status"] == 401 and not leaver.cookies, str(leaver.cookies))

    step("a login at the majority keeps the session on fra")
    ordinary = [ordinary_link(user) for user in ("bo", "eve", "bo")]
    check(bo.page(ordinary[0], {}).status == 303 and not bo.me().get("provisional"), "no ordinary login")
    borrowed = Browser(c, iad)
    borrowed.cookies = cookies
    check(borrowed.page(ordinary[1], {}).status == 303 and list(borrowed.cookies) == [COOKIE], "eve has bo's session")
    cli.ok("page", "call", "bo", "Sent by the majority")
    from_majority = page_link("+15551230100")
    isolate(fra)
    wait_for("fra to check the session", lambda: bo.at(fra).me()["status"] != 503, 60)
    check(bo.me().get("provisional"), "the session on fra is lost: %s" % bo.me())

    step("the server that is cut off leads the majority's links to the others, and only if they are genuine")
    for path in ordinary[2], from_majority:
        answer = Browser(c, fra).page(path)
        check(offers(answer) == leads_to(path, iad, syd), answer.text)
        for at in -1, -12:
            answer = Browser(c, fra).page(path[:at] + ("A" if path[at] != "A" else "B") + path[at:][1:])
            check(not any(text in answer.text for text in (iad.name, iad.address, syd.name, SECOND)), answer.text)
    answer = borrowed.at(fra).page("/login?why=ended")
    check(not ENDED.search(answer.text) and "does not know your session" in answer.text, answer.text)

    step("one browser has provisional sessions on two servers, until it logs out")
    both = Browser(c, fra)
    check(both.page(unused, {}).status == 303, "the link does not work on its own server")
    isolate(iad)
    check(both.at(iad).page(admin_link("bo", "--without-quorum"), {}).status == 303, "no second login")
    run_only(fra, iad, syd)
    c.wait()
    for node in fra, iad:
        wait_for("the merge", lambda: c.metric(node, "watchfire_spool_items") == 0, 60)
    c.settle()
    check([both.at(node).me()["status"] for node in c.nodes] == [200, 200, 401], "a session is lost")
    check(both.at(fra).call("SessionService/LogOut")["status"] == 200 and not both.cookies, str(both.cookies))
    audit = cli.ok("audit")
    for text in "created a login link for bo on server " + fra.name, "logged in with an admin's link":
        check(text in audit, audit)

    step("with the setting off, an admin lets nobody in, and the page offers no login")
    cli.ok("settings", "set", "--no-provisional-logins", "-y")
    check("bo, dana" in locked_out() or "dana is" in locked_out(), locked_out())
    c.settle()
    run_only(fra)
    wait_for("the notice", lambda: "A new login needs one" in login_page(fra) and "<form" not in login_page(fra), 60)
    code, _, said = cli("login", "--user", "bo", "--without-quorum")
    check(code == 3 and "turned off" in said, said)
