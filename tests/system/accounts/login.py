#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Browsers log in at three real nodes, intruders do not, and sessions end everywhere."""
import concurrent.futures
import json
import re
import urllib.parse

from harness.lib import VIEWER, Cli, Cluster, check, step, wait_for, watchfire
from harness.browser import COOKIE, Browser


def link(*args):
    return "/" + cli.ok("login", "-q", *args).strip().split("/", 3)[3]


def logged_in(*args):
    browser = Browser(c, c.nodes[0])
    check(browser.page(link(*args), {}).status == 303, "a link does not work")
    return browser


def ended(browser, why):
    for node in c.nodes:
        wait_for("the session's end at %s after %s" % (node.name, why), lambda: browser.at(node).me()["status"] == 401)


def by_link():
    step("a link: GET only shows, one POST of twelve at three nodes gets the cookie")
    path = link("/i/1", "--user", "ada")
    for node in c.nodes:
        scanner = Browser(c, node)
        shown = scanner.page(path)
        check(shown.status == 200 and "Log in as <bdi>Ada <i>" in shown.text and not scanner.cookies, shown.text)
    check("default-src 'none'" in shown.headers["content-security-policy"] and shown.headers["cache-control"] == "no-store", "headers")
    check(b"<i>" not in scanner.open("GET", path).read(), "a name is taken for markup")
    secret = re.search(r"link/([\w-]+)", path)[1]
    scanner.cookies[COOKIE] = secret
    check(scanner.me()["status"] == 401, "a link works as a cookie")
    check(scanner.call("AccessService/WhoAmI", dict(authorization="Bearer " + secret))["status"] == 401, "a link works as a token")
    browsers = [Browser(c, node) for node in c.nodes * 4]
    with concurrent.futures.ThreadPoolExecutor(12) as pool:
        answers = list(pool.map(lambda b: b.page(path, dict(next="/i/1")), browsers))
    check(sorted(a.status for a in answers) == [303] + [403] * 11, str([a.status for a in answers]))
    ada, answer = next(each for each in zip(browsers, answers) if each[1].status == 303)
    check(answer.headers["location"] == "/i/1", answer.headers["location"])
    check(re.fullmatch(COOKIE + r"=[\w-]{43}; Max-Age=\d{5}; Path=/; Secure; HttpOnly; SameSite=Strict",
                       answer.headers["set-cookie"]), answer.headers["set-cookie"])
    for node in c.nodes:
        me = ada.at(node).me()
        check((me["actor"]["name"], me["credential"]) == ("ada", "CREDENTIAL_KIND_SESSION"), str(me))
    again = ada.page(path)
    check("This link was used" in again.text and 'href="/i/1">Open the console' in again.text, again.text)
    cookie = ada.cookies[COOKIE]
    check(scanner.call("AccessService/WhoAmI", dict(authorization="Bearer " + cookie))["status"] == 401, "a cookie works as a token")
    check(scanner.page("/login/link/" + cookie, {}).status == 403, "a cookie works as a link")

    step("over HTTP/2 the cookie may be in any of several headers")
    client = c.client(c.nodes[0])
    rpc_who = client.channel.unary_unary(watchfire.ACCESS + "WhoAmI")
    check(b"ada" in rpc_who(b"", 20, metadata=[("cookie", "a=b"), ("cookie", COOKIE + "=" + cookie),
                                               ("origin", "https://" + c.nodes[0].address)]), "not known")
    short = link("--within", "1s")
    wait_for("a link's end", lambda: scanner.page(short).status == 403)
    check(scanner.page(short, {}).status == 403, "an expired link works")
    return ada


def other_sites(ada):
    step("another site can do nothing with a cookie, a certificate or the forms")
    certified = Browser(c, c.nodes[0], c.admin)
    host = c.nodes[0].address
    foreign = [dict(origin="https://evil.example"), dict(origin="null"), dict(origin="http://" + host),
               dict(origin="https://127.0.0.1:1"), dict(origin="https://%s.evil.example" % host),
               dict(origin=None, sec_fetch_site="same-site"), dict(sec_fetch_site="cross-site")]
    path, token = link(), cli.ok("token", "create", "csrf", "-q").strip()
    for headers in foreign + [dict(origin=None)]:
        for browser in [ada.at(c.nodes[0])] + [certified] * (headers in foreign):
            check(browser.call("IncidentService/DeclareIncident", headers, title="forged")["status"] == 403, str(headers))
            check(browser.open("POST", "/api/v2/silences", "{}", **headers).status == 403, str(headers))
        for where, form in (path, {}), ("/login", dict(token=token)), ("/login", {"with": "certificate"}):
            check(certified.page(where, form, **headers).status == 403 and not certified.cookies, "%s %s" % (where, headers))
    read = "/watchfire.v1.AccessService/WhoAmI?encoding=json&message=%7B%7D"
    check(ada.page(read).status == 200 and ada.page(read, sec_fetch_site="same-site", sec_fetch_dest="script").status == 403, "a read")
    check("forged" not in cli.ok("incident", "list"), "a forged request was carried out")
    check(ada.call("IncidentService/DeclareIncident", title="real")["status"] == 200, "an own request is refused")

    step("next leads to no other host")
    for bad in "//evil.example", "/\\evil.example", "https://evil.example", "/\t/evil.example", "/a\r\nset-cookie: x=y", '/"><b>', "/" + "a" * 600:
        check(Browser(c, c.nodes[0]).page("/login", dict(token=token, next=bad)).headers["location"] == "/", repr(bad))
        check('name="next" value="/"' in ada.page("/login?next=" + urllib.parse.quote(bad)).text, repr(bad))
        check(cli("login", bad)[0] != 0, repr(bad))


def by_token_and_certificate():
    step("a session has no more rights or life than its token, and ends with it")
    made = json.loads(cli.ok("token", "create", "wall", "--role", "viewer", "--expires", "1h", "--json"))
    wall = Browser(c, c.nodes[1])
    check(wall.page("/login", dict(token="wf_wrong")).status == 403 and not wall.cookies, "a wrong token")
    check(wall.page("/login", dict(token=" %s\n" % made["secret"])).status == 303, "a pasted token")
    me = wall.me()
    check((me["actor"]["role"], me["expiresAt"]) == ("ROLE_VIEWER", made["token"]["expiresAt"]), str(me))
    check([s["id"] for s in wall.call("SessionService/ListSessions")["sessions"]] == [me["tokenId"]], "it sees others")
    for method, request in (("RevokeSessions", dict(all=True)), ("CreateLoginLink", dict(role="ROLE_ADMIN")),
                            ("CreateLoginLink", dict(owner="ada")), ("ListSessions", dict(owner="ada")),
                            ("ListSessions", dict(allOwners=True)), ("GetOidc", {}), ("SetOidc", {})):
        check(wall.call("SessionService/" + method, **request)["status"] == 403, method)
    cli.ok("token", "revoke", "-y", made["token"]["id"])
    ended(wall, "its token's")
    check("Your session was ended" in wall.page("/login").text, "the page does not say why")
    check(not wall.cookies, "the page keeps a cookie that has ended")

    step("the page says that a session has expired")
    brief = logged_in("--expires", "5s")
    ended(brief, "its lifetime")
    check(re.search("Your session (expired|ended)", brief.page("/login").text), "the page does not say why")

    step("a session ends with its certificate")
    c.grant_role("bob", VIEWER)
    cert = c.user("bob")
    bob = Browser(c, c.nodes[2], cert)
    wait_for("the button", lambda: "<bdi>bob</bdi>, by certificate" in bob.page("/login").text)
    answer = bob.page("/login", {"with": "certificate"})
    check(int(re.search(r"Max-Age=(\d+)", answer.headers["set-cookie"])[1]) <= 86400, "it outlives the certificate")
    thief = Browser(c, c.nodes[2])
    thief.cookies = bob.cookies
    check(thief.me()["actor"]["name"] == "bob", "the cookie alone")
    cli.ok("cluster", "revoke", "-y", cert[0])
    ended(thief, "its certificate's")


def ending(ada):
    step("revoking ends a session and its watches on every node, and so does logging out")
    watches = [ada.at(node).watch() for node in c.nodes]
    listed = cli.ok("session", "list", "ada")
    check("Firefox on Linux" in listed and ada.me()["tokenId"] + " " not in cli.ok("token", "list"), listed)
    cli.ok("session", "revoke", "-y", ada.me()["tokenId"])
    check([end() for end in watches] == ["unauthenticated"] * 3, "the watches")
    ended(ada, "revoking")
    ada = logged_in("--user", "ada")
    cookies, end = dict(ada.cookies), ada.at(c.nodes[1]).watch()
    check(ada.at(c.nodes[2]).call("SessionService/LogOut")["status"] == 200 and not ada.cookies, "logging out")
    check(end() == "unauthenticated", "the watch")
    ada.cookies = cookies
    ended(ada, "logging out")
    check(re.search(r"(?s)ada.*logged out.*logged in with a link", cli.ok("audit").lower()), "the audit")


def without_quorum():
    step("without a quorum a session reads stale, and the page says so")
    ada = logged_in("--user", "ada")
    for node in c.nodes[1:]:
        node.process.kill()
    wait_for("the notice", lambda: "No quorum" in ada.page("/login").text)
    answer = ada.call("IncidentService/ListIncidents", read=dict(stale=True))
    check(answer["incidents"][0]["title"] == "real" and answer["read"]["stale"], str(answer))
    check("Open the console" in Browser(c, c.nodes[0], c.admin).page("/login").text, "a certificate needs no session")


if __name__ == "__main__":
    with Cluster() as c:
        c.start()
        cli = Cli(c)
        cli.ok("user", "set", "ada", "responder", "--display", "Ada <i>")
        first = by_link()
        other_sites(first)
        by_token_and_certificate()
        ending(first)
        without_quorum()
