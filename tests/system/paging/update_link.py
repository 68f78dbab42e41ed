#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A stakeholder's link on three nodes: through a key rotation, a redaction, being turned off and a lost quorum."""
import http.client
import pathlib
import re
import ssl

from harness.lib import Cli, check, step, wait_for
from harness.pager_cluster import PUBLIC, Pager


def visit(node, path):
    """Opens a link without any credential."""
    connection = http.client.HTTPSConnection(node.admin, context=ssl.create_default_context(cafile=c.ca), timeout=60)
    connection.request("GET", path)
    response = connection.getresponse()
    return response.status, response.read().decode()


def everywhere(path, status, words):
    for node in c.nodes:
        wait_for("%s at %s" % (words, node.name), lambda: (got := visit(node, path))[0] == status and words in got[1])


def links():
    """Returns the paths in the next email and chat message. None stands for a message without such a link."""
    found = [re.search(re.escape(PUBLIC) + r"(/u/[\w-]+)", c.take(to).text) for to in ("staff@example.org", "#company")]
    return [match and match[1] for match in found]


def post_sitrep(text):
    c.call("IncidentService/PostSitrep", incidentId=incident, whatIsBroken=text, impact="Europe", beingDone="Rollback",
           who="Ada")
    return links()


with Pager() as c:
    c.start()
    cli = Cli(c)
    c.provider("email", "email")
    c.provider("slack", "slack")
    cli.ok("stakeholder", "create", "company", "--email", "staff@example.org", "--chat-provider", "slack",
           "--chat-channel", "#company", "--timezone", "Asia/Tokyo")
    incident = cli.ok("incident", "declare", "Checkout fails", "--severity", "sev1", "-q").strip()
    first = links()

    step("the links in email and chat work at every node, also after a key rotation")
    post_sitrep("Card 4111-secret is declined")
    cli.ok("cluster", "rotate-key")
    for link in first:
        everywhere(link, 200, "4111-secret")
    check(" JST" in visit(c.nodes[0], first[0])[1], "the page ignores the time zone")

    step("redacted text is gone from the page")
    events = c.call("LogService/ListEvents", incidentId=incident)["events"]
    c.call("RedactionService/RedactText", seq=next(e["seq"] for e in events if "sitrep" in e), reason="a card number")
    for node in c.nodes:
        wait_for("the redaction", lambda: "4111-secret" not in visit(node, first[0])[1])
    everywhere(first[0], 200, "Sitrep 1")

    step("turning links off ends them, and updates lead to the console")
    cli.ok("stakeholder", "update", "company", "--no-links")
    for link in first:
        everywhere(link, 410, "turned off")
    check(post_sitrep("Second") == [None, None], "a link was sent")
    exported = cli.ok("export")
    check("no_links: true" in exported and "Asia/Tokyo" in exported, exported)

    step("apply turns them on again, for later updates only")
    setup = pathlib.Path(c.home, "setup.yaml")
    setup.write_text(exported.replace("no_links: true", "no_links: false"))
    cli.ok("apply", str(setup), "-y")
    link = post_sitrep("Third")[0]
    everywhere(link, 200, "Third")
    everywhere(first[0], 410, "turned off")

    step("the last node serves the page without a quorum")
    for node in c.nodes[1:]:
        node.process.kill()
    wait_for("the warning", lambda: "may be out of date" in visit(c.nodes[0], link)[1])
    status, text = visit(c.nodes[0], link)
    check(status == 200 and "Third" in text, text)
print("ok")
