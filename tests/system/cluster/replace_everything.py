#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A browser session and `serve --join` replace all three servers, and rotate both keys. Every alert is paged.

Runs in namespaces that have only loopback, with its own /etc/hosts. Each server has its own IP address and port 443.
"""
import collections
import contextlib
import hmac
import http.client
import http.server
import itertools
import json
import os
import pathlib
import re
import shutil
import socket
import ssl
import subprocess
import sys
import threading
import urllib.parse
import uuid

from harness.lib import check, procs, step, wait_for
from harness.pebble import Pebble
from harness.sealed_values import fingerprint, tables_with
from harness.local_server import Server

if sys.argv[1:2] != ["inside"]:
    os.execvp("unshare", ["unshare", "--map-root-user", "--net", "--mount", sys.executable, __file__, "inside"])
check(not pathlib.Path("/proc/net/route").read_text().splitlines()[1:], "start this test without `inside`")
subprocess.run(["ip", "link", "set", "lo", "up"], check=True)

NAME = "page.watchfire.internal"  # doctor tests this name by default, unlike one in .test
ORIGIN = "https://" + NAME
SIGNING_KEY = "the provider's secret"
SEALED = {"providers", "cluster_cas", "settings_secrets", "marks"}
home = pathlib.Path(procs.directory("wf-replace-"))
machines, pages = {}, []


class Phone(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        at, signature = re.fullmatch(r"t=(\d+),v1=(\w+)", self.headers["Watchfire-Signature"]).groups()
        expected = hmac.new(SIGNING_KEY.encode(), at.encode() + b"." + body, "sha256").hexdigest()
        pages.append({**json.loads(body), "signed": signature == expected})
        self.send_response(204)
        self.end_headers()

    def log_message(self, *args):
        pass


class Machine(Server):
    def __init__(self, name):
        super().__init__()
        self.name, self.ip = name, "127.0.1.%d" % (len(machines) + 1)
        self.address, self.in_dns, self.gone = self.ip + ":7411", False, False
        del self.env["WATCHFIRED_LISTEN"], self.env["WATCHFIRED_HTTP_LISTEN"]
        machines[name] = self

    def serve(self, *flags):
        return self.start("--dir", self.dir, "--public-listen", self.ip + ":443", "--acme-ca", home / "acme.pem",
                          *flags)

    def wait_for_public_port(self):
        wait_for("the public port of " + self.name,
                 lambda: pebble.ask("/readyz", name=NAME, address=(self.ip, 443)).status == 200, 90, 0.3)

    def list_in_dns(self, listed):
        self.in_dns = listed
        addresses = [machine.ip for machine in in_dns()]
        hosts = "127.0.0.1 localhost\n" + "".join("%s %s\n" % (ip, NAME) for ip in addresses)
        with open(home / "hosts", "r+") as file:  # mounted, and read at any time
            file.write(hosts.ljust(1000))
        pebble.resolve(NAME, addresses)

    def destroy(self):
        self.gone = True
        self.process.kill()
        shutil.rmtree(self.dir)


def in_dns():
    return [machine for machine in list(machines.values()) if machine.in_dns]


def running():
    return [machine for machine in in_dns() if not machine.gone]


def request(address, tls, hostname, path, body=None, **headers):
    with contextlib.closing(http.client.HTTPConnection(hostname)) as connection:
        connection.sock = tls.wrap_socket(socket.create_connection(address, 60), server_hostname=hostname)
        connection.request("GET" if body is None else "POST", path, body,
                           {"Content-Type": "application/json", **headers})
        response = connection.getresponse()
        response.text = response.read().decode()
        return response


def browse(path, body=None, machine=None, **headers):
    return request(((machine or running()[-1]).ip, 443), public_tls, NAME, path, body, Origin=ORIGIN, **headers)


def call(method, machine=None, **fields):
    """As the console calls the API. It repeats a call that finds no leader, or another change in progress."""
    if not re.search("/(Get|List|Prove|Diagnose|RunChecks|Transfer)", method):
        fields["requestId"] = uuid.uuid4().hex

    def answered():
        path, body = "/watchfire.v1." + method, json.dumps(fields)
        try:
            response = browse(path, body, machine, Cookie=cookie)
        except OSError:
            if not (machine and machine.gone):
                raise
            response = browse(path, body, Cookie=cookie)  # a removed server may exit before it responds
        may_repeat = response.status == 503 or re.search("(CHANGE|TRANSFER)_PENDING", response.text)
        check(response.status == 200 or may_repeat, "%s: %d %s" % (method, response.status, response.text))
        return response.status == 200 and response
    return json.loads(wait_for(method, answered, 60, 0.5).text)


class Sender(threading.Thread):
    """Uses each server in turn, by the public hostname and by its address. It moves on only if the server is gone."""

    def __init__(self, key):
        super().__init__(daemon=True)
        self.key, self.accepted, self.errors, self.ways = key, [], [], collections.Counter()
        self.stopping = threading.Event()
        self.fetch_bundle()
        self.start()

    def fetch_bundle(self):
        self.cluster_tls = ssl.create_default_context(cadata=call("ClusterService/GetCa")["bundle"])

    def send(self, machine, public, name):
        event = json.dumps({"routing_key": self.key, "event_action": "trigger", "dedup_key": name,
                            "payload": {"summary": name, "source": "test", "severity": "critical"}})
        way = ((machine.ip, 443), public_tls, NAME) if public else ((machine.ip, 7411), self.cluster_tls, machine.ip)
        try:
            response = request(*way, "/v2/enqueue", event)
        except (OSError, http.client.HTTPException) as error:
            if isinstance(error, ssl.SSLCertVerificationError) or not machine.gone:
                self.errors.append("%s, public %s: %r" % (machine.name, public, error))
            return False
        if response.status == 202:
            self.ways[machine.name, public] += 1
        elif not machine.gone:
            self.errors.append("%s, public %s: %d %s" % (machine.name, public, response.status, response.text))
        return response.status == 202

    def run(self):
        for n in itertools.count():
            servers, name = in_dns(), "alert-%d" % n
            first = n // 2 % len(servers)
            if any(self.send(machine, n % 2 == 0, name) for machine in servers[first:] + servers[:first]):
                self.accepted.append(name)
            else:
                self.errors.append("no server accepted " + name)
            if self.stopping.wait(0.3):
                return

    def reaches_all(self):
        """Waits until each running server has accepted another alert in both ways."""
        before = self.ways.copy()
        wait_for("the sender", lambda: self.errors or all(
            self.ways[m.name, public] > before[m.name, public] for m in running() for public in (True, False)), 90)
        check(not self.errors, "\n".join(self.errors))


def status():
    return call("ClusterService/GetClusterStatus")


def wait_for_voters(*names):
    def done():
        now = status()
        return int(now.get("membershipIndex", 0)) > 0 and \
            {m["name"] for m in now["members"] if m["role"].endswith("VOTER")} == set(names)
    wait_for("the voters %s" % (names,), done, 120, 0.5)


def join(name):
    machine = Machine(name)
    invitation = call("ClusterService/InviteMember", name=name, region=name[:3], address=machine.address)
    machine.serve("--join", invitation["token"])
    machine.wait_for_public_port()
    check(NAME not in (machine.dir / "watchfired.yaml").read_text(), name + " has its own copy of the hostname")
    machine.list_in_dns(True)
    return machine


def make_leader(machine):
    if wait_for("a leader", lambda: status().get("leader"), 60, 0.5) != machine.name:
        call("ClusterService/TransferLeadership", to=machine.name)
    wait_for(machine.name + " to lead", lambda: status().get("leader") == machine.name, 60, 0.5)


def retire(old, asked):
    old.list_in_dns(False)
    old.gone = True
    call("ClusterService/RemoveMember", asked, name=old.name)
    wait_for(old.name + " to exit", lambda: not old.process.alive(), 60)
    check(old.process.child.returncode == 79, old.process.tail())
    old.destroy()


def wait_for_ca(rotation):
    wait_for("the CA rotation %s" % rotation, lambda: call("ClusterService/GetCa").get("rotation") == rotation, 90, 0.5)


def listed(method, field, **fields):
    token = ""
    while token is not None:
        response = call(method, pageToken=token, **fields)
        yield from response.get(field, [])
        token = response.get("nextPageToken") or None


def was_paged(alert):
    return any(line["record"]["action"] == "PAGER_ACTION_SENT"
               for line in listed("AlertService/ProveAlert", "lines", alertId=alert["id"]))


for file_name, content in ("nsswitch.conf", "hosts: files\n"), ("host.conf", "multi on\n"), ("hosts", ""):
    (home / file_name).write_text(content)
    subprocess.run(["mount", "--bind", home / file_name, "/etc/" + file_name], check=True)
phone = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Phone)
threading.Thread(target=phone.serve_forever, daemon=True).start()
pebble = Pebble(str(home), lifetime=90 * 86400, port=443)
public_tls = ssl.create_default_context(cadata=pebble.root())
(home / "acme.pem").write_text(pathlib.Path(pebble.ca).read_text() + pebble.root())

step("one server starts with --domain, and its admin logs in at the public port")
fra = Machine("fra-1")
fra.list_in_dns(True)
fra.serve("--name", "fra-1", "--region", "fra", "--listen", fra.address, "--admin", "ada", "--domain", NAME,
          "--acme-directory", pebble.directory)
fra.wait_for_public_port()
cookie = browse(fra.printed(ORIGIN + r"(/login/link/\S+)")[0], "next=/").headers["Set-Cookie"].split(";")[0]
shutil.rmtree(fra.dir / "admin")
first_key = (fra.dir / "pager.key").read_text().strip()

step("the session adds two regions, a provider, and a person on call")
iad, syd = join("iad-1"), join("syd-1")
wait_for_voters("fra-1", "iad-1", "syd-1")
call("ProviderService/CreateProvider",
     provider={"name": "phone", "channel": "CHANNEL_WEBHOOK", "url": "http://127.0.0.1:%d/" % phone.server_port})
call("ProviderService/SetProviderSecret", name="phone", secret=SIGNING_KEY)
call("SettingsService/UpdateSettings", settings={"s3Endpoint": "http://127.0.0.1:9", "s3AccessKeyId": "unused"})
call("SettingsService/SetS3Secret", secret="the bucket's secret")
contact = call("ContactService/CreateContact", contact={
    "user": "ada", "channel": "CHANNEL_WEBHOOK", "address": "ada",
    "rules": [{"urgency": "URGENCY_HIGH", "after": "0s"}]})
call("ContactService/VerifyContact", contactId=contact["contact"]["id"],
     code=re.search(r"\d{6}", wait_for("the code", lambda: pages, 60)[0]["text"])[0])
call("PolicyService/CreatePolicy", policy={"name": "ops", "steps": [{"users": ["ada"], "wait": "3600s"}]})
call("ServiceService/CreateService", service={"name": "shop", "policy": "ops"})
sender = Sender(call("ServiceService/CreateRoutingKey", service="shop", name="monitoring")["secret"])
sender.reaches_all()
first_page = wait_for("a page", lambda: [page for page in pages if "alert-0" in page["text"]], 60)[0]
early_link = urllib.parse.urlsplit(first_page["link"])
check(early_link.netloc == NAME, early_link.geturl())
check(tables_with(fra.dir / "data", first_key) == SEALED, str(tables_with(fra.dir / "data", first_key)))

step("the first server is destroyed, and then replaced")
make_leader(fra)
fra.destroy()
sender.reaches_all()
fra2 = join("fra-2")
fra.list_in_dns(False)
wait_for_voters("fra-2", "iad-1", "syd-1")
call("ClusterService/RemoveMember", name="fra-1")
sender.reaches_all()

step("the second server is replaced while it leads")
make_leader(iad)
iad2 = join("iad-2")
call("ClusterService/AssignMember", name="iad-2", role="MEMBER_ROLE_VOTER")
check(status()["leader"] == "iad-1", str(status()))
refused = browse("/watchfire.v1.ClusterService/RemoveMember", '{"name": "iad-1"}', iad2, Cookie=cookie)
check(refused.status == 400 and "IS_LEADER" in refused.text, "a follower does not relay the refusal: " + refused.text)
token = call("AccessService/CreateToken", name="cli", expiresIn="3600s")["secret"]
refused = browse("/watchfire.v1.ClusterService/RemoveMember", '{"name": "iad-1"}', iad2,
                 Authorization="Bearer " + token)
check("IS_LEADER" in refused.text, "a follower does not forward a token's call: " + refused.text)
make_leader(iad2)
retire(iad, syd)
sender.reaches_all()

step("the third server is replaced while it follows")
syd2 = join("syd-2")
call("ClusterService/AssignMember", name="syd-2", role="MEMBER_ROLE_VOTER")
retire(syd, syd)
wait_for_voters("fra-2", "iad-2", "syd-2")
sender.reaches_all()

step("the encryption key is rotated")
call("EncryptionService/RotateKey")
wait_for("the rotation", lambda: call("EncryptionService/GetKeyRotation")["phase"].endswith("FINISHED"), 90, 0.5)
rotation = call("EncryptionService/GetKeyRotation")
check(not rotation.get("valuesLeft") and not any(s.get("unreadable") for s in rotation["secrets"]), str(rotation))
sender.reaches_all()

step("the CA is rotated; the sender gets the new bundle between the two steps")
old_bundle = call("ClusterService/GetCa")["bundle"]
call("ClusterService/AddCa")
wait_for_ca("CA_ROTATION_READY")
sender.reaches_all()
sender.fetch_bundle()
sender.reaches_all()
call("ClusterService/DropCa")
wait_for_ca(None)
check(old_bundle not in call("ClusterService/GetCa")["bundle"], "the old CA is still trusted")
sender.fetch_bundle()
sender.reaches_all()

step("a fourth server joins")
gru = join("gru-1")
sender.reaches_all()

step("each server opens the first page's link, and stores nothing under the first key")
for server in running():
    check("alert-0" in browse(early_link.path, machine=server).text, "the link fails at " + server.name)
    keyring = (server.dir / "keyring").read_text().split()
    new_key, = [key for key in keyring if fingerprint(key) == rotation["fingerprint"]]
    check(tables_with(server.dir / "data", new_key) == SEALED, str(tables_with(server.dir / "data", new_key)))
    check(not tables_with(server.dir / "data", first_key), str(tables_with(server.dir / "data", first_key)))

step("doctor has tested the public hostname, and has no critical finding")
call("DoctorService/RunChecks")
wait_for("the checks", lambda: not call("DoctorService/GetServerChecks").get("running"), 90, 0.5)
for checks in call("DoctorService/GetServerChecks")["servers"]:
    check(checks["publicHostname"] == {"passed": 3} and len(checks["urlTests"]) == 4 and
          all(test["outcome"] == "PATH_OUTCOME_OK" for test in checks["tests"] + checks["urlTests"]), str(checks))
findings = list(listed("DoctorService/Diagnose", "findings"))
print("".join("  %(code)s: %(description)s\n" % finding for finding in findings), end="")
check(not any(finding["severity"].endswith("CRITICAL") for finding in findings), "a critical finding")

step("every alert was accepted and paged")
sender.stopping.set()
sender.join()
check(not sender.errors, "\n".join(sender.errors))
alerts = [alert for alert in listed("AlertService/ListAlerts", "alerts") if alert["service"] == "shop"]
check(sorted(alert["signal"]["summary"] for alert in alerts) == sorted(sender.accepted), "an alert is lost or doubled")
for alert in alerts:  # a contact method gets one message per minute, for all alerts that wait
    wait_for("the page for " + alert["signal"]["summary"], lambda: was_paged(alert), 150, 2)
check(all(page["signed"] for page in pages), "a page lacks the provider's signature")
received = {page["key"]: page["alerts"] for page in pages if (page["alert"] or {}).get("service") == "shop"}
check(sum(received.values()) >= len(alerts), "%d alerts, but the phone got %s" % (len(alerts), pages))
print("  %d alerts in %d messages" % (len(alerts), len(received)))
for server in running():
    server.stop()
print("ok")
