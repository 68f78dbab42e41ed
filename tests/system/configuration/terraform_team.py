#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""OpenTofu and Terraform create the team of the guide, whose key pages. They repair drift, and destroy everything."""
import json
import re
import socket
import ssl
import subprocess
import time
from pathlib import Path

from harness.lib import Cli, Cluster, answer_to, check, step, wait_for, watchfire
from harness.pages import Pager
from harness.terraform_cli import PROVIDER, Workspace, check_says, tools

GUIDE, SMS_CONTACT = re.findall(
    r"```hcl\n(.*?)```", Path(watchfire.ROOT, "docs/guides/terraform.md").read_text(), re.S)[:2]
MORE = SMS_CONTACT + '''
resource "watchfire_contact_method" "hook" {
  user    = watchfire_user.all["zoe"].name
  channel = "webhook"
  address = "zoe"
  rules   = [{ urgency = "high" }, { urgency = "low", after = "120s" }]
}
data "watchfire_on_call" "first" {
  schedule = watchfire_schedule.payments.id
}
data "watchfire_user" "root" {
  name = "root"
}
data "watchfire_service" "checkout" {
  name = watchfire_service.checkout.id
}
data "watchfire_users" "all" {
  depends_on = [watchfire_user.all]
}
data "watchfire_services" "all" {
  depends_on = [watchfire_service.checkout]
}
output "facts" {
  value = [data.watchfire_on_call.first.users, data.watchfire_user.root.role, data.watchfire_service.checkout.policy,
  data.watchfire_users.all.users[*].name, data.watchfire_services.all.services[*].name]
}
'''


def test_paging(tf: Workspace, cluster: Cluster, pager: Pager) -> None:
    step("the key is sensitive, and its alert pages the person on call")
    output = tf.apply()
    key = tf.output("integration_key")
    check(len(key) == 32 and key not in output, "the key is missing, or was printed")
    check_says(output, "A contact method is not confirmed yet")
    on_call = pager.call("ScheduleService/GetOnCall")["onCall"][0]["users"]
    check(tf.output("facts") == [on_call, "admin", "payments", ["ada", "root", "zoe"], ["checkout"]],
          f"the data sources returned {tf.output('facts')}")
    check(pager.call("TeamService/GetTeam", name="payments")["team"]["members"] == ["zoe", "ada"], "the order is lost")
    confirmed = answer_to(cluster, cluster.nodes[0], cluster.user("zoe"), "AccountService/ConfirmContacts",
                          requestId="confirm", contacts=[dict(channel="CHANNEL_WEBHOOK", address="zoe")])
    check("contacts" in json.loads(confirmed), confirmed)
    pager.person("ada")
    event = dict(routing_key=key, dedup_key="cards", payload=dict(summary="Cards are declined"))
    pager.post("/v2/enqueue", dict(event, event_action="trigger"))
    page = wait_for("the page", lambda: pager.pages(on_call[0]), 60)[0]
    check("Cards are declined" in page["title"], f"the page is {page}")
    step("a destroy with an open alert stops before it deletes the key")
    tf.env["WATCHFIRE_DELETE_IN_USE"] = "true"  # terraform_keeps.py tests the refusal
    check_says(tf.run("destroy", "-auto-approve", code=1), "has open alerts")
    check("watchfire_integration_key.prometheus" in tf.resources(), "the key is gone")
    pager.post("/v2/enqueue", dict(event, event_action="resolve"))
    check_says(tf.run("plan", "-destroy"), "can no longer be paged", "will stop working")
    step("the second plan is empty, also with other spellings")
    tf.write(GUIDE.replace('"5m"', '"300.0s", users = []').replace('"week"', '"WEEK"'))
    tf.check_empty_plan()


def test_drift(tf: Workspace, cli: Cli, pager: Pager) -> None:
    step("drift is repaired")
    before, key = cli.ok("export"), tf.resources()["watchfire_integration_key.prometheus"]
    pager.call("TeamService/UpdateTeam", team=dict(name="payments", members=["ada", "zoe"], displayName="Changed"))
    pager.call("ServiceService/UpdateService", service=dict(name="checkout"), updateMask="policy")
    pager.call("PolicyService/DeletePolicy", name="payments")
    tf.write(MORE.split("  rules")[0] + "}\n", "more")
    check_says(tf.apply(), "1 added, 3 changed, 0 destroyed")
    check(cli.ok("export") == before, "the drift remains:\n" + cli.ok("export"))
    [contact] = pager.call("ContactService/ListContacts", user="zoe")["contacts"]
    check(contact.get("rules") and not contact.get("ownRules"), f"without rules, the defaults must apply: {contact}")

    step("a renamed service keeps its key, also after a rename by hand")
    pager.call("ServiceService/RenameService", name="checkout", newName="till")
    tf.write(GUIDE.replace('= "checkout"', '= "shop"'))
    check_says(tf.apply(), "0 added", "0 destroyed")
    check(tf.resources()["watchfire_integration_key.prometheus"] == dict(key, service="shop"), "the key has changed")
    tf.check_empty_plan()


def test_renamed_schedule(tf: Workspace, pager: Pager) -> None:
    step("a renamed schedule keeps its overrides, also those that Terraform manages")
    ends = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + 3600))
    guide = GUIDE.replace('= "checkout"', '= "shop"')
    override = f'''resource "watchfire_override" "extra" {{
      schedule = watchfire_schedule.payments.name
      user     = "root"
      ends_at  = "{ends}"
    }}
    '''
    tf.write(guide + override)
    tf.apply()
    [before] = pager.call("ScheduleService/GetShifts", schedule="payments")["overrides"]
    tf.write(guide.replace('name      = "payments"', 'name      = "cards"') + override)
    check_says(tf.apply(), "0 added", "0 destroyed")
    after = pager.call("ScheduleService/GetShifts", schedule="cards")["overrides"]
    check(after == [dict(before, schedule="cards")], f"the overrides are {after}")
    tf.check_empty_plan()
    tf.write(guide)
    check_says(tf.apply(), "0 added", "1 destroyed")


def test_new_service(tf: Workspace, pager: Pager) -> None:
    step("a service that was deleted or replaced gets a working key in the same apply")
    pager.call("ServiceService/DeleteService", name="shop")
    tf.write(GUIDE)
    for flags in [], ["-replace=watchfire_service.checkout"]:
        check_says(tf.apply(*flags), "2 added")
        pager.post("/v2/enqueue", dict(routing_key=tf.output("integration_key"), event_action="resolve", dedup_key="x"))

    step("a maintenance that a responder has started is no drift")
    ends = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + 3600))
    pager.call("ServiceService/UpdateService", service=dict(name="checkout", maintenanceEndsAt=ends))
    tf.check_empty_plan()

    step("extending or ending a maintenance is no drift")
    tf.write(f'resource "watchfire_maintenance" "work" {{\n name = "work"\n ends_at = "{ends}"\n'
             ' services = [watchfire_service.checkout.id]\n}\n', "work")
    tf.apply()
    for action in dict(action="MAINTENANCE_ACTION_EXTEND", extendBy="60s"), dict(action="MAINTENANCE_ACTION_END"):
        pager.call("MaintenanceService/AdjustMaintenance", name="work", **action)
        tf.check_empty_plan()
    tf.write("", "work")
    tf.apply()


def test_errors(tf: Workspace) -> None:
    step("errors name the attribute and show its line")
    working = (tf.folder / "main.tf").read_text()
    tf.write(working.replace('= "prometheus"\n', '= "prometheus"\n secret = "short"\n'))
    check_says(tf.run("plan", code=1), "Invalid value for secret")
    tf.write(working)
    tf.write('resource "watchfire_policy" "bad" {\n name = "bad"\n repeats = 1.5\n'
             ' steps = [{ users = [null] }, { wait = "soon" }]\n}\n'
             'resource "watchfire_user" "bad" {\n name = ""\n role = "boss"\n}\n', "bad")
    check_says(tf.run("validate", code=1), "Invalid value for steps[1].wait", "steps[0].users[0]", "3: repeats = 1.5",
               "one of viewer, responder", "must not be empty")
    tf.write('resource "watchfire_service" "bad" {\n name = "bad"\n depends_on_services = ["nothing"]\n}\n'
             'resource "watchfire_user" "bad" {\n name = "root"\n}\n', "bad")
    check_says(tf.run("apply", "-auto-approve", code=1), "3: depends_on_services =", 'no service "nothing"',
               "User root already exists")
    check(not any(address.endswith(".bad") for address in tf.resources()), "a refused resource is in the state")
    tf.write("", "bad")


def test_viewer(tf: Workspace, cluster: Cluster) -> None:
    step("the provider block overrides the environment, and hidden addresses are no drift")
    cluster.grant_role("vera", 1)
    tf.write('provider "watchfire" {\n cert_file = "%s"\n key_file = "%s"\n}\n' % cluster.user("vera"), "viewer")
    check_says(tf.run("plan", code=1), "A viewer cannot read")
    tf.write("", "viewer")
    Cli(cluster).ok("user", "remove", "vera", "-y")


def test_context(tf: Workspace, cluster: Cluster) -> None:
    step("the provider follows the CLI's current context")
    saved, tf.env = tf.env, {name: value for name, value in tf.env.items() if not name.startswith("WATCHFIRE_")}
    for words in (["add", "prod", "--endpoint", cluster.nodes[0].address, "--ca", cluster.ca,
                   "--cert", cluster.admin[0], "--key", cluster.admin[1]], ["use", "prod"]):
        subprocess.run([watchfire.binary("watchfire"), "context", *words], env=tf.env, check=True)
    tf.check_empty_plan()
    tf.env = saved


def test_destroy(tf: Workspace, pager: Pager) -> None:
    step("destroy refuses a user who is still needed, and then leaves nothing")
    pager.call("PolicyService/CreatePolicy", policy=dict(name="other", steps=[dict(users=["ada"])]))
    check_says(tf.run("destroy", "-auto-approve", code=1), "User ada is still needed")
    pager.call("PolicyService/DeletePolicy", name="other")
    tf.apply("-destroy")
    left = [*pager.all("ServiceService/ListRoutingKeys", "keys"), *pager.all("ContactService/ListContacts", "contacts")]
    check(not left and not tf.resources(), f"destroy has left {left}")


def test_plugin_port(cluster: Cluster) -> None:
    step("the plugin's port needs the certificate of the process that started it")
    env = dict(TF_PLUGIN_MAGIC_COOKIE="set", PLUGIN_CLIENT_CERT=Path(cluster.ca).read_text())
    plugin = subprocess.Popen([watchfire.binary(PROVIDER)], env=env, stdout=subprocess.PIPE, text=True)
    port = int(plugin.stdout.readline().split("|")[3].split(":")[1])
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE
    tls.set_alpn_protocols(["h2"])
    try:
        with tls.wrap_socket(socket.create_connection(("127.0.0.1", port), 30)) as connection:
            check(False, f"a client without a certificate received {connection.recv(100)}")
    except ssl.SSLError as error:
        check("CERTIFICATE_REQUIRED" in str(error), str(error))
    finally:
        plugin.kill()


def test_reason(tf: Workspace, cli: Cli) -> None:
    step("the audit log has the reason from the environment, or from the provider block")
    tf.env["WATCHFIRE_REASON"] = "4f2a9c1 Add a team (Ada)"
    team = 'resource "watchfire_team" "audited" {\n name = "audited"\n}\n'
    tf.write(team, "audited")
    tf.apply("-target", "watchfire_team.audited")
    tf.write('provider "watchfire" {\n reason = "5b3c0d2 Remove it"\n}\n', "audited")
    tf.apply("-target", "watchfire_team.audited")
    entries = json.loads(cli.ok("audit", "--target", "audited", "--json"))["entries"]
    check([entry["reason"] for entry in entries] == ["5b3c0d2 Remove it", "4f2a9c1 Add a team (Ada)"], str(entries))
    tf.write("", "audited")


def test_tool(tool: str, cluster: Cluster) -> None:
    cli, pager, tf = Cli(cluster), Pager(cluster), Workspace(tool, cluster)
    empty = cli.ok("export")
    tf.write(GUIDE)
    tf.write(MORE, "more")
    tf.run("init")
    test_paging(tf, cluster, pager)
    test_drift(tf, cli, pager)
    test_renamed_schedule(tf, pager)
    test_new_service(tf, pager)
    test_reason(tf, cli)
    test_errors(tf)
    test_viewer(tf, cluster)
    test_context(tf, cluster)
    test_destroy(tf, pager)
    check(cli.ok("export") == empty, "destroy has left:\n" + cli.ok("export"))


for name in tools():
    step(name)
    with Cluster(1) as c:
        c.start()
        test_tool(name, c)
        c.nodes[0].stop()
test_plugin_port(c)
