#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""SCIM's token, discovery, errors, paging and concurrent requests. With --users N, it times requests at that size."""
import concurrent.futures
import json
import sys
import time

from harness.browser import Browser
from harness.lib import Cli, InitCluster, check, step
from harness.scim_clients import CORE, Client, Entra

USERS = int(sys.argv[2]) if sys.argv[1:2] == ["--users"] else 25


def new_token():
    return json.loads(cli.ok("scim", "token", "--yes", "--json"))["secret"]


def api_token(*flags):
    return json.loads(cli.ok("token", "create", "test", "--json", *flags))["secret"]


def call_with(token, method):
    return Browser(c, c.nodes[0]).call(method, dict(authorization="Bearer " + token))


def tokens():
    step("only the SCIM token opens SCIM, and it opens nothing else")
    admin = api_token()
    Client(c, admin).send("GET", "/Users", expect=401)
    first = new_token()
    Client(c, first).search("/Users")
    for wrong in (None, admin, first[:-1]):
        for path in ("/Users", "/ServiceProviderConfig", "/Nothing"):
            Client(c, wrong).send("GET", path, expect=401)
        Client(c, wrong).send("POST", "/Users", dict(userName="x"), expect=401)
    check(Browser(c, c.nodes[0], c.admin).page("/scim/v2/Users").status == 401, "an admin's certificate is accepted")
    for method in ("AccessService/WhoAmI", "UserService/ListUsers", "ScimService/CreateScimToken"):
        check(call_with(first, method)["status"] == 401, method)
    browser = Browser(c, c.nodes[0])
    check(browser.page("/metrics", authorization="Bearer " + first).status == 401, "it opens the metrics")
    check(browser.page("/login", dict(token=first)).status != 303, "it logs in")

    step("an API token cannot create it; replacing and disabling end it on all servers")
    for token in (admin, api_token("--scope", "ScimService")):
        check(call_with(token, "ScimService/CreateScimToken")["status"] == 403, "a token has created the SCIM token")
    second = new_token()
    for _ in c.nodes:
        Client(c, first).send("POST", "/Users", dict(userName="x"), expect=401)
    cli.ok("scim", "disable", "--yes")
    c.settle()
    Client(c, second).send("GET", "/Users", expect=401)
    check("SCIM is off" in cli.ok("scim", "show"), "it is on")


def discovery():
    step("discovery")
    config = scim.send("GET", "/ServiceProviderConfig")
    check(config["meta"]["location"] == "https://pager.example.com/scim/v2/ServiceProviderConfig", config)
    check(config["patch"]["supported"] and config["filter"]["maxResults"] >= 100, config)
    for kind in scim.search("/ResourceTypes")["Resources"]:
        check(scim.send("GET", "/ResourceTypes/" + kind["id"])["endpoint"] == kind["endpoint"], kind)
        attributes = scim.send("GET", "/Schemas/" + kind["schema"])["attributes"]
        check(attributes in [schema["attributes"] for schema in scim.search("/Schemas")["Resources"]], kind)
        check(scim.search(kind["endpoint"] + "/", aadOptscim062020="")["totalResults"] == 0, kind)


def errors():
    step("errors name their type, and change nothing")
    user = scim.assign("ada@example.com", "Ada King")
    path, before = "/Users/" + user, scim.send("GET", "/Users/" + user)
    off = dict(op="replace", path="active", value=False)
    for method, target, body, status, kind in (
            ("POST", "/Users", dict(userName="ADA@example.com"), 409, "uniqueness"),
            ("POST", "/Users", dict(userName="a2", emails=[dict(value="ada@example.com")]), 409, "uniqueness"),
            ("POST", "/Users", dict(schemas=[CORE + "User"]), 400, "invalidValue"),
            ("POST", "/Users", dict(userName="two\nlines"), 400, "invalidValue"),
            ("POST", "/Users", "{", 400, "invalidSyntax"),
            ("POST", "/Users", dict(userName="x" * 100_000), 413, None),
            ("PUT", path, dict(userName="ada@example.com", active="no"), 400, "invalidValue"),
            ("PATCH", path, dict(Operations=[off, dict(op="add", path="a[", value=1)]), 400, "invalidPath"),
            ("PATCH", path, dict(Operations=[dict(op="remove")]), 400, "noTarget"),
            ("GET", "/Users/00919288221112222", None, 404, None), ("GET", "/Groups/" + user, None, 404, None),
            ("DELETE", "/Groups/" + user, None, 404, None), ("DELETE", "/Users", None, 405, None),
            ("GET", "/Roles", None, 404, None), ("POST", "/Bulk", "{}", 501, None)):
        error = scim.send(method, target, body, status)
        check(error.get("scimType") == kind and error["detail"], error)
    check(scim.send("GET", "/Users", expect=400, filter="userName is 1")["scimType"] == "invalidFilter", "the filter")
    check(scim.search("/Users")["Resources"] == [before], "a refused request has changed something")

    step("patches that arrive together all count")
    with concurrent.futures.ThreadPoolExecutor(6) as pool:
        list(pool.map(lambda i: scim.patch(path, dict(op="add", path=f"extra{i}", value=i)), range(6)))
    check({f"extra{i}" for i in range(6)} <= scim.send("GET", path).keys(), "a patch was lost")


def timed(what, request):
    began = time.monotonic()
    result = request()
    print(f"{what}: {(time.monotonic() - began) * 1000:.0f} ms")
    return result


def many():
    step(f"{USERS} users in pages and groups")
    cli.ok("team", "create", "sre")
    cli.ok("oidc", "set", "https://localhost:1", "--client", "x", "--no-secret", "--suffix", "@example.com",
           "--group", "sre=responder", "--group-team", "sre=sre")
    ids = [user["id"] for user in scim.search("/Users")["Resources"]]
    ids += [scim.assign(f"u{i}@example.com", f"User {i}") for i in range(1, USERS - 1)]
    ids.append(timed("search and create", lambda: scim.assign("last@example.com", "Last One")))
    for count in (7, 100):
        pages = [scim.search("/Users", startIndex=start, count=count) for start in range(1, USERS + 1, count)]
        check([user["id"] for page in pages for user in page["Resources"]] == ids, "the pages differ")
        check({page["totalResults"] for page in pages} == {USERS}, "the totals differ")
    check(scim.search("/Users", count=0)["totalResults"] == USERS, "count=0")
    check(timed("a page behind the end", lambda: scim.search("/Users", startIndex=USERS + 1))["Resources"] == [], "end")
    found = timed("a filter without an index", lambda: scim.search(
        "/Users", filter='userName sw "U" and meta.lastModified gt "2020-01-01T00:00:00Z"', startIndex=3, count=2))
    check(([user["id"] for user in found["Resources"]], found["totalResults"]) == (ids[3:5], USERS - 2), found)

    group, members = scim.push_group("sre"), ids[:USERS * 5 // 12]
    timed(f"add {len(members)} members", lambda: scim.add(group, *members))
    timed("add one", lambda: scim.add(group, ids[-1]))
    timed("remove one", lambda: scim.remove(group, ids[-1]))
    check(timed("read the group", lambda: scim.members(group)) == sorted(members), "the members differ")
    check(len(json.loads(cli.ok("team", "show", "sre", "--json"))["team"]["syncedMembers"]) == len(members), "team")
    timed("deactivate", lambda: scim.set_active(ids[0], False))
    timed("delete the group", lambda: scim.send("DELETE", "/Groups/" + group, expect=204))


def without_quorum():
    step("without a quorum, the answer is the only one after which Okta tries again")
    user = scim.assign("leaver@example.com", "Lee Ver")
    c.settle()
    for node in c.nodes[1:]:
        node.process.kill()
    change = json.dumps({"Operations": [{"op": "replace", "value": {"active": False}}]})
    for method, body in ("PATCH", change), ("GET", None), ("PATCH", change):
        answer = Browser(c, c.nodes[0]).open(method, "/scim/v2/Users/" + user, body,
                                             authorization="Bearer " + scim.token)
        check(answer.status == 429 and answer.headers["retry-after"].isdigit(), (method, answer.status, answer.read()))


with InitCluster() as c:
    c.start()
    cli = Cli(c)
    cli.ok("settings", "set", "--public-url", "https://pager.example.com")
    tokens()
    scim = Entra(c, new_token())
    discovery()
    errors()
    many()
    without_quorum()
