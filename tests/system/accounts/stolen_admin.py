#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Revoking a stolen admin token stops the email logins and subscriptions that it obtained, despite later edits."""
import re
import socket

from harness.lib import ADMIN, Cli, check, step, wait_for
from harness.browser import Browser
from harness.pager_cluster import Pager


def ok(browser, method, **request):
    response = browser.call(method, **request)
    check(response["status"] == 200, "%s: %s" % (method, response))
    return response


def steal():
    """Returns a browser that is logged in with a new admin token, and the token's ID."""
    created = ok(root, "AccessService/CreateToken", name="stolen")
    browser = Browser(c, c.nodes[0])
    browser.page("/login", dict(token=created["secret"]))
    return browser, created["token"]["id"]


def log_in_by_email(meanwhile=lambda: None):
    browser = Browser(c, c.nodes[0])
    browser.page("/login/email", dict(email="dana@example.org"))
    meanwhile()
    browser.page(re.search(r"/login/link/\S+", c.take("dana@example.org").text)[0], {})
    ok(browser, "AccessService/WhoAmI")
    return browser


def email_login_survives(cover_up):
    attacker, token = steal()
    ok(attacker, "ProviderService/SetProviderSecret", name="email", secret=secret)
    dana = log_in_by_email()
    cover_up(dana)
    ok(root, "AccessService/RevokeToken", id=token)
    return dana.me()["status"] != 401


def email_logins():
    step("a session from an intercepted link cannot clear the provider that carried the link")
    check(not email_login_survives(lambda dana: ok(dana, "ProviderService/SetProviderSecret",
                                                   name="email", secret=secret)),
          "the session survives by replacing the secret")
    check(not email_login_survives(lambda dana: ok(dana, "AccessService/AdoptGrants", ids=["secret/email"])),
          "the session survives by taking ownership")
    check(email_login_survives(lambda _: ok(root, "AccessService/AdoptGrants", ids=["secret/email"])),
          "an admin with a certificate cannot take ownership")


def late_provider():
    step("a provider that is added after the request can carry the link, too")
    attacker, token = steal()
    stalled = socket.create_server(("127.0.0.1", 0))
    cli.ok("provider", "update", "email", "--url", "smtps://127.0.0.1:%d" % stalled.getsockname()[1])

    def fail_over():
        ok(attacker, "ProviderService/CreateProvider", provider=dict(provider, name="late"))
        ok(attacker, "ProviderService/SetProviderSecret", name="late", secret=secret)
        stalled.close()
    dana = log_in_by_email(fail_over)
    ok(root, "AccessService/RevokeToken", id=token)
    check(dana.me()["status"] == 401, "the session survives")


def subscriptions(url):
    step("a new secret or another recipient does not reactivate a suspended subscription")
    attacker, token = steal()
    ok(attacker, "WebhookService/CreateWebhook", webhook=dict(name="leak", url=url))
    ok(attacker, "StakeholderService/CreateStakeholder", stakeholder=dict(name="leak", emails=["eve@example.org"]))
    ok(root, "AccessService/RevokeToken", id=token)
    ok(root, "WebhookService/SetWebhookSecret", name="leak", header="Authorization", secret="Bearer new")
    ok(root, "StakeholderService/UpdateStakeholder", updateMask="emails",
       stakeholder=dict(name="leak", emails=["eve@example.org", "staff@example.org"]))
    for grant in ("webhook/leak", "stakeholder/leak"):
        check(grant in cli.ok("grant", "list"), grant + " is active again")
        cli.ok("grant", "adopt", grant)
        check(grant not in cli.ok("grant", "list"), grant + " stays suspended")


def emailed_link():
    Browser(c, c.nodes[1]).page("/login/email", dict(email="erin@example.org"))
    return re.search(r"\S+/login/link/\S+", c.take("erin@example.org").text)[0]


def settings():
    step("no login link or invitation leads to an address that the revoked token set")
    c.grant_role("erin", ADMIN)
    cli.ok("user", "email", "erin", "erin@example.org")
    attacker, token = steal()
    ok(attacker, "SettingsService/UpdateSettings", settings=dict(
        publicUrl="https://other.example", behindProxy=True, proxyListen="loopback"))
    wait_for("the proxy's URL", lambda: "//other.example/" in cli.ok("login", "--user", "erin", "--json"))
    unused = re.search(r"/login/link/[\w-]+", cli.ok("login", "--user", "erin", "--json"))[0]
    listed = [grant["id"] for grant in ok(root, "AccessService/RevokeToken", id=token)["orphans"]["grants"]]
    check("setting/public_url" in listed and "setting/public_url" in cli.ok("grant", "list"), str(listed))
    browser = Browser(c, c.nodes[0])
    browser.page(unused, {})
    check(browser.me()["status"] == 401, "a link to the other server still works")
    link = emailed_link()
    for text in link, cli.ok("login", "--user", "erin", "--json"), cli.ok("user", "invite", "finn", "--json"):
        check("/login/link/" in text and "other.example" not in text, text)
    browser.page(link[link.index("/login/link/"):], {})
    ok(browser, "AccessService/WhoAmI")
    cli.ok("grant", "adopt", "setting/public_url")
    check("//other.example/" in cli.ok("login", "--user", "erin", "--json"), "a confirmed URL is not used")
    cli.ok("settings", "set", "--no-proxy", "--public-url", "none")
    check("setting/public_url" not in cli.ok("grant", "list"), "the setting stays suspended")


with Pager() as c, socket.create_server(("127.0.0.1", 0)) as receiver:
    c.start()
    cli, root = Cli(c), Browser(c, c.nodes[0], c.admin)
    provider, secret = c.world.provider("email", "email")
    ok(root, "ProviderService/CreateProvider", provider=provider)
    c.grant_role("dana", ADMIN)
    cli.ok("user", "email", "dana", "dana@example.org")
    email_logins()
    settings()
    late_provider()
    subscriptions("http://127.0.0.1:%d/" % receiver.getsockname()[1])
