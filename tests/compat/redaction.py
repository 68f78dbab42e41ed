#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The CLI redacts text and erases users in data that a release has written, on all three nodes."""
import json
import os
import shlex

import common
import recording
from deployment import NODES, PATIENCE_S, Deployment, enter_private_network
from harness.lib import check, step, wait_for, watchfire

BUILD = os.path.abspath(os.path.dirname(watchfire.binary("watchfired")))


def is_stored(d, text):
    """True if any table holds the text on any node."""
    wanted = text.encode()
    for node in NODES:
        with common.open_state(d.data(node)) as state:
            if any(wanted in (value if isinstance(value, bytes) else str(value).encode())
                   for table, in state.execute("SELECT name FROM sqlite_schema WHERE type = 'table'")
                   for row in state.execute(f"SELECT * FROM {table}") for value in row):
                return True
    return False


def cli(d, line, **options):
    done = d.run("watchfire", *shlex.split(line), **options)
    print(f"$ watchfire {line}\n{done.stdout}{done.stderr}", end="", flush=True)
    return done.stdout + done.stderr


def removes(d, line, *texts, **options):
    check(all(is_stored(d, text) for text in texts), f"the fixture lacks one of {texts}")
    cli(d, line + " -y", **options)
    wait_for(f"{texts} to go", lambda: not any(is_stored(d, text) for text in texts), PATIENCE_S)


def test(d, facts):
    events = d.call("Log/ListEvents", dict(pageSize=1000))["events"]

    def seq(text):
        return next(event["seq"] for event in events if text in json.dumps(event, ensure_ascii=False))

    step("nothing happens without confirmation, or with an empty or wrong text")
    check("Zürich" in cli(d, f"log redact {seq('Zürich')}", codes=(2,)), "the text is not shown")
    cli(d, f"log redact {seq('Zürich')} --text '' -y", codes=(2,))
    cli(d, f"log redact {seq('Zürich')} --text Bern -y", codes=(2,))
    cli(d, "log redact INC-1 -y", codes=(2,))

    step("text of every kind")
    removes(d, f"log redact {seq('Checkout fails')} --reason 'wrong title'", "Checkout fails")
    for text in "超时", "Roll back", "graphs.example.org", "Rollback", "are failing", "broke checkout", "Conference":
        removes(d, f"log redact {seq(text)} --text -", text, stdin=text + "\n")
    if common.RELEASE.schema >= 4:
        for text in "Spoke to Pat", "Deploy v42", "shop is down":
            removes(d, f"log redact {seq(text)} --text -", text, stdin=text + "\n")
    if common.RELEASE.schema >= 6:  # of a private incident, an opened incident, and a post without a quorum
        for text in "findings of INC-4", "findings of INC-6", "Calling the carrier":
            removes(d, f"log redact {seq(text)} --text -", text, stdin=text + "\n")

    step("an open alert still resolves by its key, which is then redacted too")
    alert = d.alert("escalating")["id"]
    check("until it is resolved" in cli(d, f"log redact {alert} --text escalating -y"), "the key is not reported")
    d.event(facts["keys"]["web"], "escalating", "resolve")
    wait_for("the key to go", lambda: not is_stored(d, "escalating"), PATIENCE_S)

    step("erasure, also of a user whom the release removed")
    d.write("Access/RevokeRole", name="ada")
    removes(d, "user erase ada", "Lovelace")
    removes(d, "user erase former --also geneva", "Geneva")
    check("wrong title" in cli(d, "log redactions"), "the redaction is not listed")
    d.settle()
    cli(d, "log verify")
    check(d.http("/watchfire.v1.AccessService/WhoAmI", {}, user="bob").status != 200, "a revoked certificate works")


enter_private_network()
expected = recording.load(common.RELEASE.fixtures / "expected.json.xz")
with Deployment(BUILD, expected["stopped_at"] + 10) as cluster:
    cluster.unpack(common.RELEASE)
    cluster.start_and_migrate()
    test(cluster, expected)
