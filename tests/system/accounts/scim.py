#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Okta and Entra ID each take people from joining to leaving and back. Phones and browsers show what that does."""
import datetime
import json
import os
import re
import subprocess
import time

from harness import identity_providers as oidc
from harness.browser import Browser
from harness.lib import Cli, certs, check, step, wait_for
from harness.pages import Pager
from harness.scim_clients import Entra, EntraCompliant, OktaCatalogApp, OktaCustomApp
from harness.timed import TimedInitCluster

CLIENTS = dict(wizard=OktaCustomApp, catalog=OktaCatalogApp, entra=Entra, flagged=EntraCompliant)


def users():
    return {user["name"]: user for user in pager.all("UserService/ListUsers", "users")}


def role_of(name):
    return users()[name]["role"].removeprefix("ROLE_").lower()


def team(name):
    return pager.call("TeamService/GetTeam", name=name)["team"].get("syncedMembers", [])


def log_in(account):
    browser = Browser(c, c.nodes[0])
    c.settle()
    location = browser.page("/login/oidc", sec_fetch_site="same-origin").headers["location"]
    browser.landed = browser.page("/login/oidc/callback?" + provider.authorize(location, account)).text
    return browser


def who(browser):
    c.settle()
    return browser.me().get("actor", {}).get("name")


def add_phone(name):
    seen = len(pager.arrived)
    made = pager.call("ContactService/CreateContact", contact=dict(user=name, channel="CHANNEL_WEBHOOK", address=name))
    code = wait_for("the code", lambda: [page for page in pager.arrived[seen:] if page["to"] == name], 60)[0]
    pager.call("ContactService/VerifyContact", contactId=made["contact"]["id"],
               code=re.search(r"\d{6}", code["title"])[0])


def first_paged(service):
    key = f"alert {len(pager.arrived)}"
    pass_time(120)  # a phone gets one page a minute
    pager.fire(service, key)
    page = wait_for("a page", lambda: [page for page in pager.pages() if key + " is" in page["title"]], 60)[0]
    pager.call("AlertService/ResolveAlert", alertId=page["alert"]["id"])
    return page["to"]


def pass_time(seconds):
    c.move_clock(seconds)
    provider.ahead = c.ahead


def offboarded_in(user):
    due = datetime.datetime.fromisoformat(users()[user]["deactivation"]["offboardAt"])
    return due.timestamp() - time.time() - c.ahead


def set_up():
    mapping = []
    for name in CLIENTS:
        pager.person(name + "-lead")
        pager.person(name + "-backup")
        pager.call("TeamService/CreateTeam", team=dict(name=name, manager=name + "-lead"))
        # Entra ID's logins have Object IDs, so its admins map those.
        group = oidc.Entra.object_id(name) if name == "entra" else name
        mapping += ["--group", group + "=responder", "--group-team", f"{group}={name}"]
    for i in range(12):  # so that one leaver is not a fifth of the responders
        pager.call("AccessService/GrantRole", name=f"colleague{i}", role="ROLE_RESPONDER")
    subprocess.run([*cli.argv, "oidc", "set", provider.url, "--client", oidc.CLIENT, "--suffix", "@example.com",
                    *mapping], input=oidc.SECRET, text=True, env=cli.env, check=True, capture_output=True)


class Journey:
    def __init__(self, number, name):
        self.number, self.team, self.scim = number, name, CLIENTS[name](c, token)
        self.user, self.full_name = f"noor.{name}", f"Noor {name.title()}"
        self.account = oidc.Account(self.user + "@example.com")

    def assign(self):
        return self.scim.assign(self.account.email, self.full_name, "00u-" + self.user)

    def join(self):
        scim, user = self.scim, self.user
        self.id, self.group = self.assign(), scim.push_group(self.team)
        check((role_of(user), users()[user]["displayName"]) == ("viewer", self.full_name), users()[user])
        cli.ok("user", "email", self.team + "-backup", f"b.{self.team}@example.com")
        backup = scim.assign(f"B.{self.team}@example.com", "Bo Backup")
        check("b." + self.team not in users(), "an existing account was not linked")
        scim.add(self.group, self.id, backup)
        check(role_of(user) == "responder" and team(self.team) == sorted([self.team + "-backup", user]), users())
        scim.remove(self.group, backup)
        check(role_of(self.team + "-backup") == "viewer" and team(self.team) == [user], team(self.team))
        scim.add(self.group, backup)
        scim.rename_group(self.group, self.team + " (renamed)")
        check(role_of(user) == "responder" and len(team(self.team)) == 2, "renaming a group has taken its rights")

        self.browser = log_in(self.account)
        check(self.browser.me()["actor"]["role"] == "ROLE_RESPONDER", self.browser.me())
        self.api_token = self.browser.call("AccessService/CreateToken", name="script")["secret"]
        add_phone(user)
        service = f"s{self.number}"
        pager.call("PolicyService/CreatePolicy", policy=dict(name=service, ownerTeam=self.team, steps=[
            dict(users=[name], wait="1800s") for name in (user, self.team + "-backup")]))
        pager.call("ServiceService/CreateService", service=dict(name=service, policy=service, team=self.team))
        pager.call("ServiceService/CreateRoutingKey", service=service, secret="%032d" % self.number)
        self.expect(access=True, paged=user)

    def expect(self, access, paged):
        by_token = Browser(c, c.nodes[1])
        c.settle()
        found = (who(self.browser), by_token.call("AccessService/WhoAmI", dict(
            authorization="Bearer " + self.api_token)).get("actor", {}).get("name"))
        check(found == (self.user if access else None,) * 2, f"{self.team}: {found}")
        check((first := first_paged(self.number)) == paged, f"{first} was paged first, and not {paged}")

    def leave_by_mistake(self):
        self.scim.set_active(self.id, False)
        self.expect(access=False, paged=self.team + "-backup")
        refused = log_in(self.account)
        check(who(refused) is None and "is deactivated" in refused.landed, refused.landed)
        self.scim.set_active(self.id, True)
        self.expect(access=True, paged=self.user)

    def leave(self):
        self.scim.set_active(self.id, False)
        pass_time(3700)  # to the cluster, this is an outage, in which nobody could reactivate her
        wait_for("a later offboarding", lambda: offboarded_in(self.user) > 3000, 90, 0.5)
        pager.call("AccountService/ConfirmDeactivations", users=[self.user])
        self.expect(access=False, paged=self.team + "-lead")
        check(team(self.team) == [self.team + "-backup"], team(self.team))
        check(self.scim.send("GET", "/Users/" + self.id)["active"] is False, "the provider has lost the user")

    def come_back(self):
        check(self.assign() == self.id and role_of(self.user) == "viewer", "a group from before has given a role")
        self.scim.add(self.group, self.id)
        check(role_of(self.user) == "responder", users())
        check(self.user in team(self.team) and who(self.browser) is None, "an old session works again")
        check(who(log_in(self.account)) == self.user, "she cannot log in")
        self.scim.change_email(self.id, f"n.{self.team}@example.com")
        account = pager.call("AccountService/ListAccounts", user=self.user)["accounts"][0]
        check(account["email"] == f"n.{self.team}@example.com", account)


def namesakes(okta, entra):
    step("a new colleague with a leaver's address gets another user, from both providers")
    okta.scim.set_active(okta.id, False)
    entra.scim.send("DELETE", "/Users/" + entra.id, expect=204)
    entra.scim.send("GET", "/Users/" + entra.id, expect=404)
    wait_for("the offboarding", lambda: pass_time(60) or not {okta.user, entra.user} & users().keys(), 300, 1)
    okta.scim.assign("n.wizard@example.com", "Nils Wizard")
    entra.scim.assign(entra.account.email, entra.full_name)
    check({"n.wizard", "noor.entra2"} <= users().keys() and not {okta.user, entra.user} & users().keys(), users())
    check(who(log_in(oidc.Account(entra.account.email))) == "noor.entra2", "the new colleague cannot log in")


def says(phrase, *command):
    code, out, err = cli(*command)
    print(out + err)
    check(code == 0 and phrase in " ".join((out + err).split()), f"it ended with {code}, or lacks {phrase}")


def corrections(scim):
    step("an admin links a duplicate to the real account")
    pager.call("AccessService/GrantRole", name="sam", role="ROLE_RESPONDER")
    sam = scim.assign("s.adler@example.com", "Sam Adler")
    cli.ok("user", "remove", "s.adler", "--yes")
    check("s.adler@example.com" in cli.ok("scim", "show"), "nothing says that he has no user")
    print(cli.ok("scim", "link", "s.adler@example.com", "sam", "--yes"))
    scim.send("PUT", "/Users/" + sam, dict(scim.send("GET", "/Users/" + sam), timezone="asia/singapore"))
    check(users()["sam"]["timeZone"] == "Asia/Singapore", users()["sam"])
    scim.send("PUT", "/Users/" + sam, dict(scim.send("GET", "/Users/" + sam), timezone="Pacific Standard Time"))

    step("he loses his group while he is on call, and is paged until an admin confirms")
    scim.add(journeys[0].group, sam)
    add_phone("sam")
    pager.service(8, ("sam", 1800))
    scim.remove(journeys[0].group, sam)
    check(first_paged(8) == "sam" and "on-call" in cli.ok("user", "status", "sam"), cli.ok("user", "status", "sam"))
    print(shown := cli.ok("user", "confirm-demotion", "--all", "--dry-run"))
    check("sam becomes a viewer" in shown and role_of("sam") == "responder", shown)
    says("will reach nobody", "user", "confirm-demotion", "--all", "--dry-run")
    cli.ok("schedule", "create", "solo", "-u", "sam", "--timezone", "UTC", "--every", "week",
           "--start", "2026-01-05T09:00")
    says("nobody (was sam)", "user", "confirm-demotion", "sam", "--dry-run")
    cli.ok("schedule", "delete", "solo", "--yes")
    says("will reach nobody", "user", "confirm-demotion", "--all", "--yes")
    check(role_of("sam") == "viewer", users()["sam"])


def mistake(scim):
    step("the provider deactivates everybody: pages go on, and the last admin stays")
    cli.ok("user", "email", "root", "root@example.com")
    names = [f"colleague{i}" for i in range(12)]
    ids = [scim.assign(name + "@example.com", "Any Body") for name in (*names, "root")]
    add_phone("colleague0")
    pager.service(9, ("colleague0", 1800))
    for user in ids:
        scim.set_active(user, False)
    pass_time(3700)
    check(first_paged(9) == "colleague0", "the pager is disabled")
    states = {name: user.get("deactivation", {}).get("state") for name, user in users().items()}
    check({states[name] for name in names} == {"DEPARTURE_STATE_HELD"} and not states["root"], states)
    for user in ids:
        scim.set_active(user, True)
    check(not any("deactivation" in user for user in users().values()), users())


with TimedInitCluster() as c:
    authority = certs.Authority(os.path.join(c.home, "provider"))
    c.trust_provider(authority.ca)
    c.start()
    cli, pager = Cli(c), Pager(c)
    with oidc.Okta(authority.issue("id")) as provider:
        set_up()
        token = json.loads(cli.ok("scim", "token", "--yes", "--json"))["secret"]
        journeys = [Journey(number, name) for number, name in enumerate(CLIENTS)]
        for journey in journeys:
            for part in (journey.join, journey.leave_by_mistake, journey.leave, journey.come_back):
                step(f"{type(journey.scim).__name__}: {part.__name__.replace('_', ' ')}")
                part()
        namesakes(journeys[0], journeys[2])
        corrections(journeys[0].scim)
        mistake(journeys[1].scim)
    shown = cli.ok("scim", "show")
    print(shown)
    check(re.search(r"catalog \(renamed\) +2 +responder +catalog", shown) and "wizard-lead" in shown, shown)
