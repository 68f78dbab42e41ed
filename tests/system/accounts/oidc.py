#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""People log in at npm's oidc-provider and come back to three real nodes; intruders try the same."""
import concurrent.futures
import contextlib
import http.client
import json
import os
import pathlib
import re
import subprocess
import urllib.parse

from harness.lib import Cli, InitCluster, certs, check, npm_folder, procs, step, wait_for
from harness.browser import COOKIE, Browser

SECRET = "s3cret+with spaces:and%signs"
KNOWN = "__Host-watchfire-known"


class Provider:
    def __init__(self):
        authority = certs.Authority(os.path.join(c.home, "provider"))
        self.ca, self.cert = authority.ca, authority.issue("id")
        self.port = procs.free_ports(1)[0]
        self.address = "localhost:%d" % self.port
        self.folder = npm_folder("oidc")

    def start(self, alg):
        back = ["https://%s/login/oidc/callback" % node.address for node in c.nodes]
        clients = [dict(client_id="watch fire", client_secret=SECRET, redirect_uris=back),
                   dict(client_id="public", token_endpoint_auth_method="none", redirect_uris=back)]
        log = pathlib.Path(c.home, alg + ".log")
        self.process = procs.Process(["node", self.folder + "/provider.mjs", str(self.port), *self.cert, alg, json.dumps(clients)], str(log))
        wait_for("the provider", lambda: "listening" in log.read_text(), 120)

    def set(self, *args, secret=SECRET, issuer=None):
        done = subprocess.run([*cli.argv, "oidc", "set", issuer or "https://" + self.address, *args], input=secret,
                              capture_output=True, text=True, env=cli.env, timeout=60)
        check(done.returncode == 0, done.stderr)
        c.settle()

    def visit(self, browser, who):
        """From the node to the provider, through its two forms. Returns the path that it sends the browser back to."""
        answer = browser.page("/login/oidc?next=/i/1%3Fa%3Db", sec_fetch_site="same-origin")
        check(answer.status == 303, answer.text)
        there, forms = Browser(self, self), [dict(prompt="login", login=who, password="x"), dict(prompt="consent")]
        while True:
            to = urllib.parse.urlsplit(answer.headers["location"])
            if to.netloc == browser.address:
                return to.path + "?" + to.query
            answer = there.page(to.path + "?" + to.query, forms.pop(0) if "/interaction/" in to.path else None)
            check(answer.status in (302, 303), answer.text)


def log_in(who, node=0):
    browser = Browser(c, c.nodes[node])
    return browser, browser.page(provider.visit(browser, who))


def refused(browser, answer, words, status=403):
    check(answer.status == status and words in answer.text and COOKIE not in browser.cookies,
          "%d %s" % (answer.status, answer.text.split("<body>")[-1]))


def people():
    step("a user logs in at each node, with no more than the provider's role")
    provider.set("--client", "watch fire", "--suffix", "@example.com", "--role", "responder", "--display", "Example ID")
    check("Continue with <bdi>Example ID" in Browser(c, c.nodes[1]).page("/login").text, "the button")
    for node in range(3):
        browser, answer = log_in("root@example.com", node)
        check(answer.status == 303 and list(browser.cookies) == [KNOWN, COOKIE], answer.text)
        # Only the first login stops to ask for a contact method.
        check(answer.headers["location"] == ("/i/1?a=b" if node else "/welcome?next=%2Fi%2F1%3Fa%3Db"), answer.headers)
        check(browser.me()["actor"] == dict(name="root", kind="ACTOR_KIND_USER", role="ROLE_RESPONDER"), str(browser.me()))
    check(cli.ok("session", "list").count("oidc") == 3, "the list")
    shown = cli.ok("oidc", "show", "--json") + cli.ok("audit")
    data = b"".join(f.read_bytes() for f in pathlib.Path(c.nodes[0].data).glob("*.db*"))
    check("s3cret" not in shown and b"s3cret" not in data and browser.cookies[COOKIE].encode() not in data, "a secret is kept")

    step("who is no user, of another domain, or not verified stays out")
    for who, words in (("eve@example.com", "eve has no account here"), ("root@evil.example", "does not end with @example.com"),
                       ("root@x@example.com", "is not the name of a user"), ("unverified:root@example.com", "not verified")):
        refused(*log_in(who), words)
    return browser


def intruders():
    step("a code is good once, and only in the browser that has asked for it")
    victim, thief = Browser(c, c.nodes[0]), Browser(c, c.nodes[0])
    back, thiefs = provider.visit(victim, "root@example.com"), provider.visit(thief, "root@example.com")
    refused(victim, victim.page(thiefs), "has not begun in this browser")
    nobody = Browser(c, c.nodes[0])
    refused(nobody, nobody.page(back), "has not begun in this browser")
    refused(nobody, nobody.page("/login/oidc", sec_fetch_site="cross-site"), "a login begins on this page")
    begun = dict(thief.cookies)
    for path, words in ((re.sub(r"code=[^&]*", re.search(r"code=[^&]*", back)[0], thiefs), "code was used"),  # PKCE
                        (thiefs.replace("iss=https", "iss=http"), "of another provider"),
                        (re.sub(r"code=[^&]*", "error=access_denied", thiefs), "with access_denied"),
                        (re.sub(r"code=[^&]*", "error=Call+this+number", thiefs), "with an error")):
        thief.cookies = dict(begun)
        refused(thief, thief.page(path), words)
    thief.cookies = dict(begun)
    check(thief.page(thiefs).status == 303, "its own code")
    thief.cookies = dict(begun)
    refused(thief, thief.page(thiefs), "code was used")

    step("a provider that hangs is given up, and an address may make up only so many codes")

    def made_up(code):
        browser = Browser(c, c.nodes[2])
        browser.cookies = dict(begun)
        return browser.page(re.sub(r"code=[^&]*", "code=" + code, thiefs)).text
    with concurrent.futures.ThreadPoolExecutor(100) as pool:
        texts = []

        def both():
            texts.extend(pool.map(made_up, ["hang"] * 100))
            return all(words in "".join(texts) for words in ("in time", "come from your address"))
        wait_for("the wait's end and the rate's limit", both, 120, 0)


def crowd(known):
    step("strangers with many addresses do not keep out a browser that has logged in before")
    stranger = Browser(c, c.nodes[1])
    back = provider.visit(stranger, "root@example.com")
    cookie = "%s=%s" % next(iter(stranger.cookies.items()))
    stranger.cookies[KNOWN] = "1" + known[KNOWN]
    forged, codes = dict(stranger.cookies), iter(range(10**6))

    def made_up():
        return re.sub(r"code=[^&]*", "code=hang%d" % next(codes), back)

    def full():
        stranger.cookies = dict(forged)
        return "too many logins are under way" in stranger.page(made_up()).text

    def gets_in():
        browser = Browser(c, c.nodes[1])
        browser.cookies = dict(known)
        check(browser.me()["status"] == 401, "the cookie is a session")
        path = provider.visit(browser, "root@example.com")
        with contextlib.ExitStack() as all_:
            connections = []
            for i in range(72):  # all handshakes first: on a busy machine they outlast a place
                one = http.client.HTTPSConnection(browser.address, context=browser.tls, timeout=60, source_address=("127.0.1.%d" % (1 + i % 24), 0))
                all_.callback(one.close)
                one.connect()
                connections.append(one)
            for one in connections:
                one.request("GET", made_up(), headers=dict(cookie=cookie))
            return full() and browser.page(path).status == 303 and full()
    wait_for("a login while all places of strangers are taken", gets_in, 120, 0)

    step("nor does a thief who has kept such a cookie")

    def used_up():
        with contextlib.closing(http.client.HTTPSConnection(stranger.address, context=stranger.tls, timeout=60,
                                                            source_address=("127.0.2.1", 0))) as one:
            one.request("GET", re.sub(r"code=[^&]*", "code=no%d" % next(codes), back),
                        headers=dict(cookie="%s; %s=%s" % (cookie, KNOWN, known[KNOWN])))
            return b"too many logins come" in one.getresponse().read()

    for _ in range(3):
        browser = Browser(c, c.nodes[1])
        browser.cookies = dict(known)
        path = provider.visit(browser, "root@example.com")
        wait_for("the thief's limit", used_up, 120, 0)
        check("too many logins come" not in browser.page(path).text, "he has used up the user's logins")


def changes(root):
    step("new keys of the provider are fetched; a wrong secret or issuer is named")
    provider.process.kill()
    provider.start("ES256")
    wait_for("a login with the new key", lambda: log_in("root@example.com")[1].status == 303, 60, 0.5)
    same = "--client", "watch fire", "--suffix", "@example.com", "--role", "responder"
    provider.set(*same, secret="wrong")
    refused(*log_in("root@example.com"), "check client id and secret", 502)
    check(root.me()["status"] == 200, "a new secret has ended a session")
    provider.set(*same, issuer="https://%s/" % provider.address)
    nobody = Browser(c, c.nodes[0])
    refused(nobody, nobody.page("/login/oidc"), "calls itself https://" + provider.address, 502)
    check(root.me()["status"] == 401, "a session outlives its provider")

    step("a public client, and another claim")
    provider.set("--client", "public", "--no-secret", "--claim", "sub")
    refused(*log_in("Root"), "is not the name of a user")
    browser, _ = log_in("root")
    check(browser.me()["actor"]["role"] == "ROLE_ADMIN", "the user's own role")
    cli.ok("oidc", "remove", "-y")
    wait_for("the session's end", lambda: browser.me()["status"] == 401)
    check("There is no" in cli.ok("oidc", "show"), "it is still shown")
    check("Continue with <bdi>" not in browser.page("/login").text, "the button stays")


def provisioning():
    step("users are created at their first login, with the highest role of their groups")
    provider.set("--client", "watch fire", "--suffix", "@example.com", "--create-users",
                 "--group", "leads=commander", "--group", "sre=responder", "--group", "cn=x,dc=y=admin")
    check("cn=x,dc=y" in cli.ok("oidc", "show"), "a group's name was split")
    for user, role in (("dana.sre", "ROLE_RESPONDER"), ("kim.sre.leads", "ROLE_COMMANDER")):
        browser, answer = log_in(user + "@example.com")
        check(answer.status == 303 and browser.me()["actor"]["role"] == role, answer.text)
    refused(*log_in("pat.sales@example.com"), "none of your groups")
    cli.ok("user", "remove", "dana.sre", "-y")
    refused(*log_in("dana.sre@example.com"), "was removed")


def without_quorum():
    step("without a quorum, known users get provisional sessions with no more than their groups' role")
    survivor = c.nodes[0]
    c.settle()
    for node in c.others(survivor):
        node.process.kill()
    wait_for("the offer", lambda: "only on this server" in Browser(c, survivor).page("/login").text)
    browser, answer = log_in("kim.sre.leads@example.com")
    me = browser.me()
    check(answer.status == 303 and me["provisional"] and me["actor"]["role"] == "ROLE_COMMANDER", str(me))
    refused(*log_in("new.sre@example.com"), "creating one needs a quorum")
    for node in c.others(survivor):
        c.start_node(node)
    c.wait()
    wait_for("the audit entry", lambda: "OpenID Connect on server %s without a quorum" % survivor.name in cli.ok("audit"))
    check(browser.me()["provisional"] and browser.at(c.nodes[1]).me()["status"] == 401, "it works on another server")


with InitCluster() as c:
    provider = Provider()
    for each in c.nodes:
        config = pathlib.Path(each.config)
        config.write_text(config.read_text().replace("pager:\n", "pager:\n  provider_ca: %s\n" % provider.ca))
    c.start()
    provider.start("RS256")
    cli = Cli(c)
    first = people()
    intruders()
    crowd({KNOWN: first.cookies[KNOWN]})
    changes(first)
    provisioning()
    without_quorum()
