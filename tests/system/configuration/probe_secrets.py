#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Files with a probe's secret header apply and are then unchanged, and no tool deletes a secret or a scope unasked."""
import json
import os
import pathlib

from harness.http_mock import HttpMock, Response
from harness.lib import Cli, Cluster, check, procs, step, wait_for
from harness.terraform_cli import Workspace, check_says

REFUSED = 1


def sends(path, value):
    wait_for(f"a check of {path} with {value}", lambda: any(
        r.path == path and r.headers["Authorization"] == value for r in target.requests), 60)


def apply(path, value, *flags, code=0, more=""):
    file.write_text(f'probes: [{{name: api, url: "{target.url}{path}", every: 1s, '
                    f'headers: ["Authorization: {value}"]{more}}}]\n')
    status, *texts = cli("apply", str(file), "--yes", *flags)
    output = "".join(texts)
    print(output, flush=True)
    check(status == code and "quince" not in output, f"apply exited with {status}, or has the value")
    return output


def files_apply():
    apply("/a", "quince-1")
    sends("/a", "quince-1")
    apply("/a", "quince-1", "--dry-run", "--exit-code")
    apply("/a", "(hidden)", "--dry-run", "--exit-code")
    apply("/a", "quince-2", "--dry-run", "--exit-code", code=10)
    apply("/a", "quince-2", "--dry-run", "--yaml")
    plan, _ = json.JSONDecoder().raw_decode(apply("/a", "quince-2", "--json"))
    check(plan["changes"][0]["fields"] == ["headers"], "the plan has no change")
    sends("/a", "quince-2")
    apply("/b", "quince-2")
    sends("/b", "quince-2")
    check_says(apply("/c", "(hidden)", code=REFUSED), "give the header's value again")
    check_says("".join(cli("probe", "update", "api", "--header", "User-Agent: x")[1:]), "would delete a secret")
    check("Authorization: (hidden)" in cli.ok("export"), "the export has no placeholder")
    stored = b"".join(path.read_bytes() for path in pathlib.Path(c.nodes[0].data).rglob("*") if path.is_file())
    check(b"/b" in stored and b"quince" not in stored, "the server's files have the value")


def credentials_stay():
    cli.ok("api", "SetProbeCredentials", "-f", "name=api", "-f", "proxyUsername=ada")
    more = ", authenticated: true"
    apply("/b", "quince-3", more=more)
    sends("/b", "quince-3")
    check_says(apply("/c", "quince-3", code=REFUSED, more=more), "--delete-in-use")
    apply("/c", "quince-3", "--delete-in-use", more=more)
    check_says("".join(cli("probe", "show", "api")[1:]), "no checks until it has credentials")


def a_new_probe_without_the_value_runs_no_checks():
    cli.ok("probe", "delete", "api", "--yes")
    check_says(apply("/d", "(hidden)"), "runs no checks")
    wait_for("the verdict", lambda: "credentials" in json.loads(
        cli.ok("probe", "show", "api", "--json"))["probe"]["condition"]["summary"], 90)
    check(all(r.path != "/d" for r in target.requests), "the placeholder was sent")


def terraform():
    tf = Workspace("tofu", c).init()

    def write(path, value, scopes=None):
        tf.write(dict(resource=dict(
            watchfire_probe=dict(a=dict(name="tf", url=target.url + path, every="1s",
                                        headers=["Authorization: " + value])),
            watchfire_integration_key=dict(a=dict(service="web", name="ci", scopes=scopes)))))

    def scopes():
        return set(json.loads(cli.ok("key", "list", "--json"))["keys"][0]["scopes"])

    cli.ok("service", "create", "web")
    for path, value in ("/e", "pear-1"), ("/e", "pear-2"), ("/f", "pear-2"):
        write(path, value)
        tf.apply()
        sends(path, value)
        tf.check_empty_plan()
    cli.ok("probe", "update", "tf", "--header", "Authorization: drift")
    tf.run("plan", "-detailed-exitcode", code=2)

    step("Terraform keeps a scope that the cluster has added, until the configuration has listed it")
    for listed in ["changes:write"], ["changes:write", "oncall:read"], ["changes:write", "alerts:send"]:
        write("/f", "pear-2", listed)
        tf.apply()
        tf.check_empty_plan()
        check(scopes() == {*listed, "alerts:send"}, f"the key has {scopes()}")
    write("/f", "pear-2", ["changes:write"])
    tf.apply()
    check(scopes() == {"changes:write"}, f"the key has {scopes()}")

    step("Terraform deletes no credentials that it cannot set again")
    cli.ok("api", "SetProbeCredentials", "-f", "name=tf", "-f", "proxyUsername=ada")
    write("/g", "pear-2", ["changes:write"])
    check_says(tf.run("apply", "-auto-approve", code=1), "disclose its credentials", "watchfire_probe_credentials")
    for path in "/h", "/i":
        tf.write(dict(resource=dict(
            watchfire_probe=dict(b=dict(name="login", url=target.url + path, every="1s")),
            watchfire_probe_credentials=dict(b=dict(name="${watchfire_probe.b.id}", headers=["Authorization: fig"])))))
        tf.apply("-target", "watchfire_probe_credentials.b")
        sends(path, "fig")


with Cluster(1) as c, HttpMock(lambda _: Response(200)) as target:
    encryption_key = pathlib.Path(c.home, "pager.key")
    encryption_key.touch(0o600)
    encryption_key.write_text(os.urandom(32).hex())
    with open(c.nodes[0].config, "a") as config:
        config.write(f"pager: {{key_file: {encryption_key}}}\n")
    c.start()
    cli, file = Cli(c), pathlib.Path(procs.directory("wf-probe-secrets-")) / "probes.yaml"
    for part in files_apply, credentials_stay, a_new_probe_without_the_value_runs_no_checks, terraform:
        step(part.__name__.replace("_", " "))
        part()
