#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Rotates the encryption key of three nodes while pages go out, the leader dies, and a member is offline."""
import http.client
import os
import pathlib
import re
import ssl
import threading

from harness.lib import Cli, check, procs, step, wait_for
from harness.pager_cluster import PUBLIC, Pager
from harness.sealed_values import fingerprint, tables_with

PLACES = {"providers", "oidc", "probe_credentials", "webhook_secrets", "pages", "settings_secrets", "mailboxes"}
PLACES.add("primary_secrets")
WEBHOOK_SECRET = dict(name="hook", header="X-Token", secret="hunter2", requestId="the-same")


def store_secrets(c):
    url = "https://" + c.nodes[0].address  # never called
    c.provider("ntfy", "push")
    c.provider("email", "mail")
    c.person("ada", ntfy="ada-topic")
    c.call("WebhookService/CreateWebhook", webhook=dict(name="hook", url=url, disabled=True))
    c.call("WebhookService/SetWebhookSecret", **WEBHOOK_SECRET)
    c.call("PrimaryPagerService/CreatePrimaryPager",
           primaryPager=dict(name="pd", type="PRIMARY_PAGER_TYPE_PAGERDUTY", url=url, disabled=True))
    c.call("PrimaryPagerService/SetPrimaryPagerSecret", name="pd", key=True, secret="hunter2")
    c.call("SessionService/SetOidc", oidc=dict(issuer=url, clientId="pager", suffix="@example.org"),
           secret="hunter2")
    c.call("ServiceService/CreateService", service=dict(name="shop"))
    c.call("MailboxService/CreateMailbox", mailbox=dict(
        name="ups", service="shop", url="imaps://" + c.nodes[0].address, account="ups", disabled=True))
    c.call("MailboxService/SetMailboxSecret", name="ups", secret="hunter2")
    c.call("ProbeService/CreateProbe", probe=dict(name="shop", service="shop", url=url, paused=True))
    c.call("ProbeService/SetProbeCredentials", name="shop", headers=["X-Long: " + "x" * 5000])
    c.call("SettingsService/SetS3Secret", secret="hunter2")
    Cli(c).ok("user", "invite", "bob", "--email", "bob@example.org")


def rotation(c):
    return c.call("EncryptionService/GetKeyRotation")


def page_link(c, user):
    """Pages a new user, whom no rate limit holds back, and returns the path of the link."""
    c.person(user, ntfy=user + "-topic")
    c.page(user)
    message = c.take(user + "-topic")
    return re.search(re.escape(PUBLIC) + r"(/a/[\w-]+)", message.text + str(message.fields))[1]


def link_works(c, node, path):
    connection = http.client.HTTPSConnection(node.admin, context=c.tls, timeout=30)
    connection.request("GET", path)
    return connection.getresponse().status == 200


def keys_of(node):
    return pathlib.Path(node.data, "keyring").read_text().split()


def keep_paging(c, links, stop):
    while not stop.is_set():
        links.append(page_link(c, "user%d" % len(links)))
    links.append(None)  # no page was lost


def rotate_under_load(c, cli, links):
    step("one command rotates the key while pages go out, and lists the secrets")
    stop = threading.Event()
    sender = threading.Thread(target=keep_paging, args=(c, links, stop), daemon=True)
    sender.start()
    shown = cli.ok("cluster", "rotate-key")
    print(shown)
    check("encryption key," not in " ".join(cli.ok("cluster", "status").split()), "a warning after a healthy rotation")
    stop.set()
    sender.join()
    check(links.pop() is None, "a page was lost")
    for command in ("provider secret push", "oidc set", "probe credentials shop", "settings s3-secret",
                    "webhook secret hook --header 'X-Token'"):
        check(shown.count(command) == 1, "it does not list " + command)
    check(not rotation(c).get("valuesLeft"), str(rotation(c)))

    step("a retry from before the rotation is still a retry, and another secret under its ID is not")
    for node in c.nodes:
        check(c.post(node, "WebhookService/SetWebhookSecret", WEBHOOK_SECRET)[0] == 200, "the retry was refused")
        other = c.post(node, "WebhookService/SetWebhookSecret", dict(WEBHOOK_SECRET, secret="other"))
        check("was used for another request" in str(other), str(other))


def rotate_through_failures(c, cli, links):
    step("with a member offline, the leader dies midway: the rotation resumes when the quorum returns")
    leader = c.leader()
    offline, third = c.others(leader)
    check(offline.stop() == 0, "it stops in order")
    cli.ok("cluster", "rotate-key", "--no-wait")
    leader.process.kill()
    c.start_node(leader)
    wait_for("a quorum", lambda: c.ready(leader) and c.ready(third), 90, 0.3)

    def finished():
        answer = c.post(third, "EncryptionService/GetKeyRotation", {})[1]
        return answer.get("phase") == "KEY_ROTATION_PHASE_FINISHED" and answer
    done = wait_for("the end of the rotation", finished, 120, 0.3)
    check(done["rotation"] == "2" and done["membersWithoutKey"] == [offline.name], str(done))

    step("the member returns with only its original key, and fetches the others")
    for folder in offline.data, os.path.dirname(offline.config):
        os.remove(os.path.join(folder, "keyring"))
    c.start_node(offline)
    c.wait()
    wait_for("its receipt", lambda: not rotation(c).get("membersWithoutKey"), 60, 0.3)
    check(c.metric(offline, "watchfire_pager_key") == int(done["fingerprint"], 16), "it uses another key")
    links.append(page_link(c, "last"))
    c.settle()
    for node in c.nodes:
        check(all(link_works(c, node, link) for link in links), "an earlier link fails at " + node.name)
    return done["fingerprint"]


def only_members_get_keys(c, cli):
    step("a user and a removed member get no keys")
    node, removed = c.leader(), c.others(c.leader())[0]

    def keys_for(pair):
        context = ssl.create_default_context(cafile=c.ca)
        context.load_cert_chain(*pair)
        connection = http.client.HTTPSConnection(node.admin, context=context, timeout=30)
        try:
            connection.request("POST", "/cluster/keys")
            return re.findall(rb"[0-9a-f]{64}", connection.getresponse().read())
        except OSError:
            return []
    pair = [os.path.join(os.path.dirname(removed.config), "node." + end) for end in ("pem", "key")]
    check(len(keys_for(pair)) == 3 and not keys_for(c.admin), "only members get the keys")
    new = c.node_at("gru-1", procs.free_ports(1)[0])
    c.init("--ca", c.made, "--add-node", "gru-1@gru=" + new.address)  # with the original pager.key
    cli.ok("cluster", "add", new.name, new.region, new.address)
    new.joining = True
    c.start_node(new)
    cli.ok("cluster", "promote", new.name)
    check("rotate-key" in cli("cluster", "remove", removed.name, "-y")[2], "`cluster remove` suggests no rotation")
    c.nodes = [*c.others(removed), new]
    cli.ok("cluster", "rotate-key")
    check(len(keys_of(new)) == 4, "the new member lacks a key")
    check(not keys_for(pair), "a removed member gets the keys")
    return removed


with Pager() as cluster:
    cluster.start()
    original = pathlib.Path(cluster.made, "pager.key").read_text().strip()
    store_secrets(cluster)
    earlier = [page_link(cluster, "first")]
    push_key = cluster.call("ContactService/GetContactCard")["webPushKey"]
    cluster.settle()
    check(tables_with(cluster.nodes[0].data, original) == PLACES, str(tables_with(cluster.nodes[0].data, original)))
    rotate_under_load(cluster, Cli(cluster), earlier)
    rotate_through_failures(cluster, Cli(cluster), earlier)
    check(cluster.call("ContactService/GetContactCard")["webPushKey"] == push_key, "the key of web push has changed")
    gone = only_members_get_keys(cluster, Cli(cluster))

    step("no key of the removed member opens a stored value, and no other file has the new key")
    current = Cli(cluster).ok("cluster", "key-status", "-q").strip()
    survivor = cluster.leader()
    new_key = next(key for key in keys_of(survivor) if fingerprint(key) == current)
    check(tables_with(survivor.data, new_key) == PLACES, str(tables_with(survivor.data, new_key)))
    check(original in keys_of(gone) and new_key not in keys_of(gone), "the removed member's keys")
    for old_key in keys_of(gone):
        check(not tables_with(survivor.data, old_key), "not re-encrypted: %s" % tables_with(survivor.data, old_key))
    for path in pathlib.Path(survivor.data).rglob("*"):
        content = path.read_bytes() if path.is_file() and path.name != "keyring" else b""
        check(new_key.encode() not in content and bytes.fromhex(new_key) not in content, "%s has the key" % path)
print("ok")
