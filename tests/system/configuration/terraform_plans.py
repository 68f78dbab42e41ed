#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Plans show the cluster's dry run, and an apply that is refused leaves everybody pageable."""
import copy
import json
import os
import time
from pathlib import Path

from harness.lib import Cli, Cluster, answer_to, check, step, wait_for
from harness.pages import Pager, Phones
from harness.terraform_cli import Workspace, check_says, tools

KEY, URL = "k" * 32, "http://127.0.0.1:%d/" % Phones("127.0.0.1").server_port


def ref(address: str, attribute: str = "name") -> str:
    return "${watchfire_%s.%s}" % (address, attribute)


def rotation(*users: str, days: int = -2) -> dict:
    start = time.strftime("%Y-%m-%dT00:00", time.gmtime(time.time() + days * 86400))
    return dict(layers=[dict(users=[ref("user." + user) for user in users], unit="week", first_handover=start)])


BASE = {
    **{"user." + user: dict(name=user) for user in ("bo", "cy")},
    **{"contact_method." + user: dict(user=ref("user." + user), channel="webhook", address=user)
       for user in ("bo", "cy")},
    **{"provider." + name: dict(name=name, channel="ntfy", url=URL, unprobed=True) for name in ("eu", "us")},
    "provider_secret.eu": dict(name=ref("provider.eu", "id"), secret="hunter1"),
    "schedule.ops": dict(name="ops", time_zone="UTC", **rotation("bo", "cy")),
    "policy.ops": dict(name="ops", steps=[dict(schedules=[ref("schedule.ops")])]),
    "service.shop": dict(name="shop", policy=ref("policy.ops")),
    "integration_key.shop": dict(name="monitor", service=ref("service.shop", "id"), secret=KEY),
}


class Company:
    """Changes map an address to the arguments that differ from BASE, or to None to remove the block."""

    def __init__(self, tool: str, cluster: Cluster) -> None:
        self.cli, self.pager, self.tf = Cli(cluster), Pager(cluster), Workspace(tool, cluster).init()
        self.cluster = cluster
        self.tf.env["WATCHFIRE_DELETE_IN_USE"] = "true"  # terraform_keeps.py tests the refusal
        self.apply({})
        for user in "bo", "cy":
            self.confirm(user, user)
        self.check_pages("bo", "first")

    def confirm(self, user: str, *addresses: str) -> None:
        answer_to(self.cluster, self.cluster.nodes[0], self.cluster.user(user), "AccountService/ConfirmContacts",
                  requestId=addresses[0], contacts=[dict(channel="CHANNEL_WEBHOOK", address=a) for a in addresses])

    def run(self, changes: dict, *args: str, code: int = 0, token: str = "") -> str:
        resources, saved = {}, copy.copy(self.tf.env)
        for address, arguments in (BASE | changes).items():
            kind, label = address.split(".")
            if arguments is not None:
                resources.setdefault("watchfire_" + kind, {})[label] = BASE.get(address, {}) | arguments
        self.tf.write(dict(resource=resources))
        if token:
            del self.tf.env["WATCHFIRE_CERT"], self.tf.env["WATCHFIRE_KEY"]
            self.tf.env["WATCHFIRE_TOKEN"] = token
        output = self.tf.run(*args, code=code)
        self.tf.env = saved
        return output

    def apply(self, changes: dict, *args: str, **options) -> str:
        return self.run(changes, "apply", "-auto-approve", *args, **options)

    def warnings(self, changes: dict, *args: str, **options) -> str:
        lines = map(json.loads, self.run(changes, "plan", "-json", *args, **options).splitlines())
        found = "\n".join(sorted(line["diagnostic"]["summary"] for line in lines if "diagnostic" in line))
        print(found)
        return found

    def token(self, name: str, role: str) -> str:
        return self.cli.ok("token", "create", name, "--role", role, "-q").strip()

    def check_pages(self, user: str, title: str) -> None:
        event = dict(routing_key=KEY, dedup_key=title, payload=dict(summary=title))
        self.pager.post("/v2/enqueue", dict(event, event_action="trigger"))
        wait_for(f"the page for {user}", lambda: any(title in page["title"] for page in self.pager.pages(user)), 60)
        self.pager.post("/v2/enqueue", dict(event, event_action="resolve"))

    def has_secret(self) -> bool:
        return not self.pager.call("ProviderService/GetProvider", name="eu").get("noSecret")


def test_consequences(c: Company) -> None:
    step("harmless changes, and references to new resources, have no warnings")
    harmless = {"user.bo": dict(display_name="Bo"), "provider.us": dict(disabled=True),
                "policy.new": dict(BASE["policy.ops"], name="new"),
                "service.shop": dict(name="store", policy=ref("policy.new")),
                "service.late": dict(name="late", policy=ref("policy.new", "id")),
                "heartbeat.late": dict(name="cron", service=ref("service.late"), every="1h")}
    check(not c.warnings(harmless, "-replace=watchfire_provider.us"), "a harmless plan has warnings")

    step("new resources that cannot be paged have warnings")
    check_says(c.warnings({"service.lost": dict(name="lost"), "user.dan": dict(name="dan"),
                           "schedule.ops": rotation("bo", "cy", "dan")}), "lost will reach nobody", "cannot be paged")

    step("a viewer sees the same gap as an admin")
    gap = {"schedule.ops": rotation("bo", "cy", days=8)}  # the running shift is kept, and ends in five days
    seen = c.warnings(gap)
    check_says(seen, "Nobody", "ops", "shop")
    check(c.warnings(gap, "-refresh=false", token=c.token("review", "viewer")) == seen, "the viewer's plan differs")

    step("changes that are harmful only together, or only apart")
    both = {"provider.eu": dict(disabled=True), "provider.us": dict(disabled=True)}
    check_says(c.warnings(both, "-parallelism=1").lower(), "ntfy")
    check_says(c.warnings({"user.bo": dict(role="viewer"), "schedule.ops": rotation("cy") | dict(
        depends_on=["watchfire_user.bo"])}), "Resolved later in this plan: Nobody")
    check_says(c.warnings({"integration_key.shop": None}), "monitor")


def test_refusals(c: Company) -> None:
    step("a refusal comes before any deletion")
    before = c.cli.ok("export")
    for changes in ({"provider.us": dict(name="Bad Name")}, {"provider.us": dict(name="eu")},
                    {"provider.us": None, "provider.new": dict(BASE["provider.us"], name="new", test_service="typo")},
                    {"contact_method.bo": dict(channel="sms", address="nonsense")}):
        check_says(c.apply(changes, code=1), "The apply would fail")
    check(c.cli.ok("export") == before, "a refused plan has changed the cluster")

    step("a key outlives the refused deletion of its service")
    c.pager.call("HeartbeatService/CreateHeartbeat", heartbeat=dict(name="manual", service="shop", every="3600s"))
    check_says(c.apply({"service.shop": None, "integration_key.shop": None}, code=1), "may fail", "keeps working")
    c.check_pages("bo", "kept key")
    [key] = c.pager.all("ServiceService/ListRoutingKeys", "keys")
    c.pager.call("ServiceService/DeleteRoutingKey", id=key["id"])
    c.apply({"integration_key.spare": dict(name="spare", service="shop")})

    step("a key's deletion is never postponed")
    check("when the apply ends" not in c.apply({}), "the key outlives its destruction")
    check([key["name"] for key in c.pager.all("ServiceService/ListRoutingKeys", "keys")] == ["monitor"], "a key stays")

    step("postponed deletions happen, or an error names what stays")
    lost, old = ({"contact_method." + name: dict(BASE["contact_method.cy"], address=name + "-phone")}
                 for name in ("lost", "old"))
    c.apply(lost | old)
    c.confirm("cy", "lost-phone", "old-phone")
    check_says(c.apply(old), "when the apply ends")
    check("lost-phone" not in c.cli.ok("contact", "list", "--user", "cy"), "the contact method stays")
    c.run({"team.race": dict(name="race")}, "plan", "-out=saved")
    c.cli.ok("team", "create", "race")
    check_says(c.tf.run("apply", "saved", code=1), "was not deleted")
    check("old-phone" in c.cli.ok("contact", "list", "--user", "cy"), "the warning is wrong")


def test_secrets(c: Company) -> None:
    step("renamed blocks lose nothing, and a missing secret is drift")
    old = "provider_secret.eu", "integration_key.shop", "contact_method.bo"
    for changes in {**dict.fromkeys(old), **{address + "2": BASE[address] for address in old}}, {}:
        c.apply(changes)
        check(c.has_secret(), "the secret is lost")
    c.check_pages("bo", "renamed")
    c.apply({"provider_secret.eu": None})
    check(not c.has_secret(), "the secret stays without its block")

    step("a suspended resource is drift")
    hook = {"webhook.jira": dict(name="jira", url=URL, events=["incident.*"])}
    c.apply(hook, token=c.token("old-ci", "admin"))
    [old_token] = (t for t in c.pager.all("AccessService/ListTokens", "tokens") if t["name"] == "old-ci")
    c.pager.call("AccessService/RevokeToken", id=old_token["id"])
    check_says(c.apply(hook, token=c.token("new-ci", "admin")), "resumes a suspended resource", "1 added, 1 changed")
    check(not c.pager.call("AccessService/ListGrants").get("grants"), "something stays suspended")
    c.pager.call("ProviderService/SetProviderSecret", name="eu")
    check_says(c.apply(hook), "1 added, 0 changed")
    check(c.has_secret(), "the secret was not set again")


def test_personal(c: Company) -> None:
    step("people's own settings stay, also in a state without private data, unless they were configured")
    c.apply({"user.cy": dict(time_zone="Europe/Prague")})
    state = c.tf.state()
    for resource in state["resources"]:
        resource["instances"][0].pop("private", None)
        resource["instances"][0]["attributes"].pop("suspended", None)
    (c.tf.folder / "terraform.tfstate").write_text(json.dumps(state))
    c.pager.call("UserService/UpdateUser", user=dict(name="bo", timeZone="Asia/Tokyo", defaultRules=[
        dict(channel="CHANNEL_WEBHOOK", urgency="URGENCY_HIGH")]))
    for title in "Bo", "Bo B.":
        c.apply({"user.bo": dict(display_name=title)})
    bo, cy = (c.pager.call("UserService/GetUser", name=user)["user"] for user in ("bo", "cy"))
    check(bo["timeZone"] == "Asia/Tokyo" and bo["defaultRules"] and not cy.get("timeZone"), f"{bo} {cy}")


def test_leaver(c: Company) -> None:
    step("a person whose removal is refused can still be paged")
    leaves = {"user.bo": None, "contact_method.bo": None, "schedule.ops": rotation("cy")}
    check_says(c.apply(leaves, code=1), "User bo is still needed", "create_before_destroy")
    c.check_pages("bo", "refused removal")

    step("create_before_destroy removes them in one apply, and a plan announces their return")
    c.apply({"user.bo": dict(lifecycle=dict(create_before_destroy=True))})
    c.apply(leaves)
    c.check_pages("cy", "removed")
    check_says(c.warnings(leaves | {"user.bo": {}}), "bo", "removed")


for name in tools():
    step(name)
    with Cluster(1) as servers:
        key_file = Path(servers.home, "pager.key")
        key_file.touch(0o600)
        key_file.write_text(os.urandom(32).hex())
        with open(servers.nodes[0].config, "a") as config:
            config.write('pager: {key_file: "%s"}\n' % key_file)
        servers.start()
        company = Company(name, servers)
        for test in test_consequences, test_refusals, test_secrets, test_personal, test_leaver:
            test(company)
        servers.nodes[0].stop()
