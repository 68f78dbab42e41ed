#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Sessions end within a day after the provider has disabled their user, and for no other reason."""
import json
import os
import pathlib
import subprocess
import time

from harness.browser import Browser
from harness.http_mock import Response
from harness.identity_providers import CLIENT, SECRET, Account, Okta
from harness.lib import Cli, certs, check, read, step, wait_for
from harness.pages import Pager
from harness.timed import TimedInitCluster

HOUR = 3600


def log_in(account):
    browser = Browser(c, c.leader())
    answer = browser.page("/login/oidc", sec_fetch_site="same-origin")
    for _ in range(2):  # once more if the provider refuses offline access
        if answer.headers.get("location", "").startswith(provider.url):
            answer = browser.page("/login/oidc/callback?" + provider.authorize(answer.headers["location"], account))
    check(answer.status == 303 and answer.headers["location"] == "/", answer.text)
    return browser


def works(credential):
    c.settle()
    if isinstance(credential, Browser):
        return credential.at(c.leader()).me()["status"] == 200
    headers = dict(authorization="Bearer " + credential)
    return Browser(c, c.leader()).call("AccessService/WhoAmI", headers)["status"] == 200


def checks():
    return read(c, "SessionService/GetOidc")["checks"]


def next_round(hours, what, done):
    """Moves the clock, and waits for the checks that are then due."""
    for seconds in (hours * HOUR, 7 * HOUR):  # the previous result may have been stored after the first jump
        c.move_clock(seconds)
        provider.ahead, deadline = c.ahead, time.monotonic() + 60
        if wait_for(what, lambda: done() or time.monotonic() > deadline, 120, 0.3) and done():
            return
    check(False, what + " did not happen within a day")


def accepted_round(users):
    before = provider.refreshes
    next_round(7, "the checks", lambda: provider.refreshes >= before + users and "failingUsers" not in checks())
    c.settle()
    check(provider.reuses == 0, "a spent refresh token was used")


def set_provider(secret, *flags):
    subprocess.run([*cli.argv, "oidc", "set", provider.url, "--client", CLIENT, "--suffix", "@example.com", *flags],
                   input=secret, text=True, env=cli.env, check=True, capture_output=True)
    c.settle()


def run():
    ada, bo, cy = (Account(name + "@example.com") for name in ("ada", "bo", "cy"))
    for name in ("ada", "bo", "cy"):
        pager.person(name)
    pager.service(1, ("ada", 1800))
    set_provider(SECRET)

    step("a provider that refuses offline access still logs people in")
    provider.offline = "refused"
    unchecked = log_in(cy)
    provider.offline = "granted"
    laptop, phone, other = log_in(ada), log_in(ada), log_in(bo)
    cli_login = laptop.call("AccessService/CreateToken", name="CLI login")["secret"]
    script = laptop.call("AccessService/CreateToken", name="script")["secret"]
    everything = laptop, phone, other, unchecked, cli_login, script
    check(checks() == dict(checkedUsers=2, uncheckedUsers=1), checks())
    for node in c.nodes:
        stored = b"".join(path.read_bytes() for path in pathlib.Path(node.data).rglob("*") if path.is_file())
        check(not any(token[:40].encode() in stored for token in provider.refresh_tokens), "a token is not encrypted")

    step("rotated tokens survive a new leader and a new encryption key")
    accepted_round(2)
    c.lead(c.others(c.leader())[0])
    accepted_round(2)
    pager.call("EncryptionService/RotateKey")
    wait_for("the rotation", lambda: pager.call("EncryptionService/GetKeyRotation")["phase"].endswith("FINISHED"), 90)
    accepted_round(2)

    step("an outage and a wrong client secret log nobody out, and are shown")
    provider.fault = Response(503, {"error": "invalid_grant"})
    next_round(7, "the failures", lambda: checks().get("failingUsers") == 2)
    provider.fault = None
    set_provider("wrong")
    next_round(1, "the failures", lambda: "invalid_client" in checks()["error"])
    print(shown := cli.ok("oidc", "show"))
    check("check client id and secret" in shown, shown)
    set_provider(SECRET)
    accepted_round(2)
    check(all(map(works, everything)), "somebody was logged out")

    step("the provider disables Ada: her sessions and CLI login end, and she is still paged")
    ada.enabled = False
    next_round(7, "the logout", lambda: not works(laptop))
    check([works(each) for each in everything] == [False, False, True, True, False, True], "the wrong ones have ended")
    pager.fire(1)
    wait_for("the page", lambda: pager.pages("ada"), 60)
    audit = json.loads(cli.ok("audit", "--json"))["entries"]
    check(any("no longer accepts" in entry.get("message", "") for entry in audit), audit)
    ada.enabled = True
    check(works(log_in(ada)) and checks()["checkedUsers"] == 2, checks())

    step("Entra ID's sign-in frequency logs nobody out, and its code for a disabled account ends login by email")
    provider.fault = Response(400, {"error": "invalid_grant", "error_codes": [70043]})
    next_round(7, "the expiry", lambda: "checkedUsers" not in checks())
    check(works(other), "an expired token has ended a session")
    provider.fault = None
    log_in(bo)
    provider.fault = Response(400, {"error": "invalid_grant", "error_codes": [50057]})
    next_round(7, "the logout", lambda: not works(other))
    provider.fault = None
    check(pager.call("AccountService/ListAccounts", user="bo")["accounts"][0]["disabledAtProvider"], "not disabled")

    step("with --no-checks, a login asks for no refresh token")
    set_provider(SECRET, "--no-checks")
    asked = Browser(c, c.leader()).page("/login/oidc", sec_fetch_site="same-origin").headers["location"]
    check("offline_access" not in asked and works(log_in(bo)), asked)


with TimedInitCluster() as c:
    authority = certs.Authority(os.path.join(c.home, "provider"), days=30)
    c.trust_provider(authority.ca)
    c.start()
    cli, pager = Cli(c), Pager(c)
    with Okta(authority.issue("id")) as provider:
        run()
