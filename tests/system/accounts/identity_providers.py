#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A team follows the guide to single sign-on with mocks of Google, Entra ID and Okta, and makes the usual mistakes."""
import json
import os
import pathlib
import subprocess

from harness.browser import Browser
from harness.identity_providers import CLIENT, SECRET, Account, Entra, Google, Okta
from harness.lib import Cli, InitCluster, certs, check, step


def configure(provider, *flags):
    """Returns the command's warnings."""
    done = subprocess.run([*cli.argv, "oidc", "set", provider.url, "--client", CLIENT, "--suffix", "@example.com",
                           *flags], input=SECRET, capture_output=True, text=True, env=cli.env, timeout=60)
    check(done.returncode == 0, done.stderr)
    c.settle()
    return done.stderr


def log_in(provider, account):
    """Returns the session's user and role, or the page of a refusal."""
    browser = Browser(c, c.nodes[0])
    location = browser.page("/login/oidc", sec_fetch_site="same-origin").headers["location"]
    answer = browser.page("/login/oidc/callback?" + provider.authorize(location, account))
    if answer.status != 303:
        return answer.text.split("<body")[-1]
    actor = browser.me()["actor"]
    return "%s %s" % (actor["name"], actor["role"])


def expect(provider, account, words):
    result = log_in(provider, account)
    check(words in result, "%s: expected %r, but got %s" % (account.email, words, result))


def role_of(name):
    return next(user["role"] for user in json.loads(cli.ok("user", "list", "--json"))["users"] if user["name"] == name)


def doctor():
    done = subprocess.run([*cli.argv, "doctor", "--json"], capture_output=True, text=True, env=cli.env, timeout=60)
    return done.stdout


def addresses(google):
    step("a verified address finds its user; an unverified one, or a second account with it, does not")
    dana, sean = Account("Dana@example.com"), Account("sean.o'brien@example.com")
    cli.ok("user", "email", "root", "dana@example.com")
    configure(google, "--hosted-domain", "example.com", "--trust-unverified-email")
    expect(google, Account("dana@example.com", verified=False), "dana has no account here")
    configure(google, "--hosted-domain", "example.com")
    expect(google, Account("dana@example.com", verified=False), "not verified")
    expect(google, dana, "root ROLE_ADMIN")
    for other in ("dana@example.com", "root@example.com"):
        expect(google, Account(other), "linked to another account")
    expect(google, sean, "invite you with this address")
    cli.ok("user", "invite", "sean", "--email", sean.email, "--role", "responder", "--print")
    expect(google, sean, "sean ROLE_RESPONDER")


def without_groups(google):
    step("Google sends no groups, so a mapping changes nothing")
    check("no login changes an access level" in configure(google, *MAPPING), "no warning")
    expect(google, BO, "bo ROLE_RESPONDER")
    check("sent no groups claim" in cli.ok("oidc", "show"), cli.ok("oidc", "show"))


def object_ids(entra):
    step("Entra ID sends IDs, and the mapping waits until it has them")
    configure(entra, *MAPPING)
    expect(entra, BO, "bo ROLE_RESPONDER")
    entra.sends_groups = True
    expect(entra, BO, "bo ROLE_RESPONDER")
    print(cli.ok("oidc", "show"))
    check(Entra.object_id("sre") in cli.ok("oidc", "show"), "the ID is not shown")
    warnings = configure(entra, "--group", Entra.object_id("sre") + "=commander")
    check("no login changes an access level" not in warnings, warnings)
    expect(entra, BO, "bo ROLE_COMMANDER")

    step("200 groups fit, and more demote nobody")
    many = ("sre", *("group %d" % i for i in range(200)))
    expect(entra, Account(BO.email, many[:200], subject=BO.subject), "bo ROLE_COMMANDER")
    expect(entra, Account(BO.email, many, subject=BO.subject), "you have too many")
    check(role_of("bo") == "ROLE_COMMANDER" and "too many groups" in cli.ok("oidc", "show"), "overage")


def scope(okta):
    step("Okta needs the scope, and then the mapping is enforced")
    okta.sends_groups = True
    configure(okta, *MAPPING)
    expect(okta, BO, "bo ROLE_COMMANDER")
    configure(okta, *MAPPING, "--scope", "email,profile,groups")
    expect(okta, BO, "bo ROLE_RESPONDER")
    expect(okta, Account(BO.email, (), subject=BO.subject), "sent no groups")
    check(role_of("bo") == "ROLE_RESPONDER", "a missing claim has demoted him")
    check("no groups for bo, who kept their role" in doctor(), doctor())
    expect(okta, Account(BO.email, ("Everyone",), subject=BO.subject), "none of your groups")
    check(role_of("bo") == "ROLE_VIEWER", "he has left the group, and kept its role")
    check("no groups for" not in doctor(), doctor())


BO = Account("bo@example.com", ("sre",))
MAPPING = "--group", "sre=responder", "--group", "leads=admin"

with InitCluster() as c:
    authority = certs.Authority(os.path.join(c.home, "provider"))
    certificate = authority.issue("id")
    for node in c.nodes:
        config = pathlib.Path(node.config)
        config.write_text(config.read_text().replace("pager:\n", "pager:\n  provider_ca: %s\n" % authority.ca))
    c.start()
    cli = Cli(c)
    cli.ok("user", "invite", "bo", "--role", "responder", "--print")
    for kind, tests in ((Google, (addresses, without_groups)), (Entra, (object_ids,)), (Okta, (scope,))):
        with kind(certificate) as mock:
            for test in tests:
                test(mock)
