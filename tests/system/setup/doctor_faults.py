#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""One healthy cluster is broken in many ways. `watchfire doctor` names each cause, and nothing after the repair.

To add a fault, write a generator that breaks something, yields and repairs it, and give it a @fault line.
Arguments select faults by a part of their name. Runs in namespaces that have only loopback, with its own /etc/hosts.
"""
import contextlib
import http.server
import json
import os
import pathlib
import re
import shutil
import signal
import socket
import ssl
import subprocess
import sys
import threading

from harness.lib import Cli, Cluster, answer_to, certs, check, clock_ahead, make_keys, step, wait_for, watchfire

if sys.argv[1:2] != ["inside"]:
    os.execvp("unshare", ["unshare", "--map-root-user", "--net", "--mount", sys.executable, __file__, "inside",
                          *sys.argv[1:]])
check(not pathlib.Path("/proc/net/route").read_text().splitlines()[1:], "start this test without `inside`")
subprocess.run(["ip", "link", "set", "lo", "up"], check=True)

NAME, PORT = "page.watchfire.test", 8443
URL = "https://%s:%d" % (NAME, PORT)
PUBLIC_IPS, OTHER_IP = ["127.0.1.1", "127.0.1.2", "127.0.1.3"], "127.0.1.9"
FAULTS = []


class Outside(http.server.BaseHTTPRequestHandler):
    """The heartbeat's monitor, and a web server that is not Watchfire."""
    status = 200

    def do_GET(self):
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        self.send_response(Outside.status if self.command == "POST" else 404 if "wrong" in self.path else 200)
        self.send_header("Content-Length", "0")
        self.end_headers()

    do_POST = do_GET

    def log_message(self, *args):
        pass


class Deployment(Cluster):
    def __init__(self):
        super().__init__()
        self.dir = pathlib.Path(self.home)
        self.public_ca = certs.Authority(str(self.dir / "public"), days=90)
        self.public = self.public_ca.issue("public", hosts=[NAME])
        self.messages, programs = self.dir / "messages", self.dir / "programs"
        self.messages.touch()
        programs.mkdir()
        self.phone = programs / "phone"
        self.phone.write_text("#!/bin/sh\nprintenv WATCHFIRE_PAGE_TEXT >>%s\n" % self.messages)
        self.phone.chmod(0o755)
        for name, text in ("nsswitch.conf", "hosts: files\n"), ("host.conf", "multi on\n"), ("hosts", ""):
            (self.dir / name).write_text(text)
            subprocess.run(["mount", "--bind", self.dir / name, "/etc/" + name], check=True)
        self.resolve(PUBLIC_IPS)
        self.serve_outside()
        backup_key = make_keys(str(self.dir / "keys"))[0]
        for node, ip in zip(self.nodes, PUBLIC_IPS):
            node.base = pathlib.Path(node.config).read_text().replace("log: {level: info}\n", "")
            node.public = [shutil.copy(path, "%s.%s" % (path, node.name)) for path in self.public]
            node.settings = {
                "pager": {"key_file": self.key("pager.key", "ab"), "public_url": URL, "programs": str(programs),
                          "provider_probe_seconds": 1, "heartbeat_url": "https://%s:%d/beat" % (OTHER_IP, PORT),
                          "heartbeat_seconds": 1, "provider_ca": self.public_ca.ca},
                "public": {"name": NAME, "cert": str(node.public[0]), "key": str(node.public[1]),
                           "listen": "%s:%d" % (ip, PORT)},
                "backup": {"key": backup_key, "program": "cat >/dev/null"},
                "checks": {"interval_seconds": 2, "public": "on"}, "log": {"level": "info"}}
            self.configure(node)

    def make_authority(self):
        return certs.Authority(self.folder, "spiffe://" + watchfire.NAME, days=90)

    def serve_outside(self):
        server = http.server.ThreadingHTTPServer((OTHER_IP, PORT), Outside)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(*self.public_ca.issue("outside", hosts=[NAME], addresses=[OTHER_IP]))
        server.socket = tls.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
        server.handle_error = lambda *args: None  # a node that stops drops its connection
        threading.Thread(target=server.serve_forever, daemon=True).start()

    def key(self, name, byte):
        (self.dir / name).write_text(byte * 32 + "\n")
        (self.dir / name).chmod(0o600)
        return str(self.dir / name)

    def resolve(self, addresses):
        text = "127.0.0.1 localhost\n" + "".join("%s %s\n" % (ip, NAME) for ip in addresses)
        with open(self.dir / "hosts", "r+") as hosts:  # in one write, so that no lookup finds an empty file
            hosts.write(text.ljust(511) + "\n")

    def configure(self, node, **changes):
        """changes has a dict for each section; None removes a key or a section."""
        sections = {name: {key: value for key, value in {**keys, **changes.get(name, {})}.items() if value is not None}
                    for name, keys in node.settings.items() if changes.get(name, {}) is not None}
        pathlib.Path(node.config).write_text(node.base + "".join("%s: %s\n" % (name, json.dumps(keys))
                                                                 for name, keys in sections.items()))

    def restart(self, node, prefix=(), **changes):
        node.process.kill()  # a slow shutdown looks like a broken path at this test's short interval
        pathlib.Path(node.data, "crash-history").unlink(missing_ok=True)  # or these kills become a finding
        self.configure(node, **changes)
        self.start_node(node, prefix)
        self.wait()


def diagnose(node=None):
    answer = json.loads(answer_to(c, node or a, c.admin, "DoctorService/Diagnose", read={"stale": True}) or "{}")
    check("code" not in answer, str(answer))
    return {"findings": [], "groups": [], "notChecked": [], **answer} if answer else diagnose(node)


def wait_until(what, condition, node=None):
    last = {}

    def holds():
        last.update(diagnose(node))
        return condition(last)
    try:
        wait_for(what, holds, 120, 0.3)
    except SystemExit:
        print(json.dumps(last["findings"] + last["notChecked"], indent=1))
        raise
    return last


def path_alerts(**filters):
    answer = json.loads(answer_to(c, a, c.admin, "AlertService/ListAlerts", read={"stale": True}, **filters))
    keys = [alert["signal"]["key"] for alert in answer.get("alerts", [])]
    return sorted(key for key in keys if key.startswith("path/"))


def wait_until_healthy():
    wait_until("no finding", lambda report: not report["findings"] and not report["notChecked"])
    wait_for("no alert about a path", lambda: not path_alerts(open=True), 60, 0.3)


def run_rounds(n):
    for _ in range(n):
        cli("doctor", "--now")


def applied():
    return json.loads(answer_to(c, a, c.admin, "ClusterService/GetClusterStatus"))["appliedIndex"]


def log_stands_still():
    """Other work may add an entry now and then, but a round that writes would never pass."""
    before = applied()
    run_rounds(3)
    return applied() == before


def fault(code, subject, critical=False, pages=None):
    """pages is the key of the one alert that the owners get."""
    return lambda function: FAULTS.append((function, code, subject, critical, pages))


def reloaded(nodes, paths, replacements):
    saved = [[pathlib.Path(path).read_bytes() for path in paths(node)] for node in nodes]
    for contents in [[pathlib.Path(path).read_bytes() for path in replacements]] * len(nodes), saved:
        for node, files in zip(nodes, contents):
            for path, content in zip(paths(node), files):
                pathlib.Path(path).write_bytes(content)
            node.process.send(signal.SIGHUP)
        if contents is not saved:
            yield


def with_public_certificate(nodes, pair):
    yield from reloaded(nodes, lambda node: node.public, pair)


def with_node_certificate(**how):
    uri = "spiffe://%s/node/%s" % (watchfire.NAME, b.name)
    yield from reloaded([b], c.pair, c.authority.issue("replacement", uri, **how))


def with_setting(**changes):
    for settings in changes, {}:
        c.configure(b, **settings)
        b.process.send(signal.SIGHUP)
        if settings:
            yield


def restarted(prefix=(), **changes):
    c.restart(b, prefix, **changes)
    yield
    c.restart(b)


def with_dns(addresses):
    c.resolve(addresses)
    yield
    # A server that records the fault after the others have recovered takes it for a fault of its own.
    wait_for("rounds that do not grow the log", log_stands_still, 60)
    c.resolve(PUBLIC_IPS)


def commands(break_it, repair):
    cli.ok(*break_it.split())
    yield
    cli.ok(*repair.split())


@fault("PUBLIC_CERTIFICATE_INVALID", "node iad-1", critical=True, pages="path/public-certificate")
def public_certificate_has_expired_everywhere():
    expired = c.public_ca.issue("old", hosts=[NAME], days=1, clock=clock_ahead(-3 * 86400))
    yield from with_public_certificate(c.nodes, expired)


@fault("PUBLIC_CERTIFICATE_INVALID", "node iad-1", critical=True, pages="path/public-certificate")
def public_certificate_is_from_an_unknown_ca():
    yield from with_public_certificate([b], certs.Authority(str(c.dir / "other"), days=90).issue("p", hosts=[NAME]))


@fault("PUBLIC_CERTIFICATE_EXPIRING", "node iad-1")
def public_certificate_expires_next_week():
    yield from with_public_certificate([b], c.public_ca.issue("short", hosts=[NAME], days=7))


@fault("CERTIFICATE_EXPIRING", "node iad-1")
def node_certificate_expires_next_week():
    yield from with_node_certificate(days=7)


@fault("CERTIFICATE_INVALID", "node iad-1", critical=True, pages="path/address/iad-1")
def node_certificate_is_not_valid_yet():
    with contextlib.contextmanager(with_node_certificate)(clock=clock_ahead(120)):
        yield
        wait_for("rounds that do not grow the log", log_stands_still, 60)


@fault("DNS_FAILING", "url " + URL, critical=True, pages="path/dns")
def hostname_does_not_resolve():
    yield from with_dns([])


@fault("PUBLIC_URL_UNREACHABLE", "url " + URL, critical=True, pages="path/url")
def hostname_has_a_dead_address():
    yield from with_dns([*PUBLIC_IPS, "127.0.1.8"])


@fault("WRONG_SERVER", "url " + URL, critical=True, pages="path/url")
def hostname_leads_to_another_web_server():
    Outside.status = 202
    yield from with_dns([OTHER_IP])


@fault("TEST_ALERT_REJECTED", "url " + URL, critical=True, pages="path/url")
def proxy_has_no_backend():
    Outside.status = 503
    yield from with_dns([OTHER_IP])


@fault("PUBLIC_PORT_UNREACHABLE", "node iad-1", critical=True, pages="path/public/iad-1")
def firewall_closes_a_public_port():
    subprocess.run(["nft", "table ip f { chain c { type filter hook input priority 0; ip daddr %s tcp dport %d "
                    "reject with tcp reset; }; }" % (PUBLIC_IPS[1], PORT)], check=True)
    yield
    check(len(diagnose()["groups"]) == 1, "one cause gives several groups")
    before = path_alerts()
    c.restart(z)
    c.lead(z)
    run_rounds(4)
    check(path_alerts() == before and path_alerts(open=True) == ["path/public/iad-1"], str(path_alerts()))
    subprocess.run(["nft", "delete table ip f"], check=True)


@fault("SETTINGS_DIFFER", "node iad-1")
def public_url_differs():
    yield from with_setting(pager={"public_url": "https://old.watchfire.test"})


@fault("SETTINGS_DIFFER", "node iad-1")
def log_level_differs():
    yield from with_setting(log={"level": "warn"})


@fault("OUTSIDE_HEARTBEAT_FAILING", "node iad-1")
def heartbeat_url_is_wrong():
    with contextlib.contextmanager(restarted)(pager={"heartbeat_url": "https://%s:%d/wrong" % (OTHER_IP, PORT)}):
        yield
        text = json.dumps(diagnose())
        check("pager.heartbeat_url differs" in text and "/wrong" not in text and "/beat" not in text, text)


@fault("NO_OUTSIDE_HEARTBEAT", "node iad-1")
def one_server_has_no_heartbeat():
    yield from restarted(pager={"heartbeat_url": None})


@fault("WRONG_ENCRYPTION_KEY", "node iad-1", critical=True)
def encryption_key_differs():
    yield from restarted(pager={"key_file": c.key("other.key", "cd")})


@fault("BACKUPS_UNSAFE", "node iad-1")
def backups_stay_on_the_disk():
    yield from restarted(backup={"program": None})


@fault("CLOCK_SKEW", "node iad-1")
def clock_is_ten_minutes_fast():
    yield from restarted(clock_ahead(600))


@fault("UDP_BLOCKED", "node iad-1")
def udp_port_is_taken():
    b.process.stop()
    with socket.socket(type=socket.SOCK_DGRAM) as taken:
        taken.bind(("127.0.0.1", int(b.address.split(":")[1])))
        c.restart(b)
        yield
    c.restart(b)


@fault("NODE_UNREACHABLE", "node iad-1")
def server_is_down():
    b.process.kill()
    yield
    run_rounds(5)
    report = diagnose()
    check(len(report["groups"]) == 1 and len(report["groups"][0]["effects"]) == 2, str(report["groups"]))
    check({skipped["subject"] for skipped in report["notChecked"]} == {"node iad-1"}, str(report["notChecked"]))
    print(cli("doctor")[1])
    c.restart(b)


@fault("NO_QUORUM", "", critical=True)
def two_servers_are_down():
    for node in b, z:
        node.process.kill()
    yield
    check("Checked by" in cli("doctor", "--now", "--stale")[1], "--now needs a quorum")
    for node in b, z:
        c.start_node(node)
    c.wait()


@fault("PROVIDER_FAILING", "provider first", critical=True)
def providers_fail():
    c.phone.rename(c.dir / "gone")
    yield
    (c.dir / "gone").rename(c.phone)


@fault("ONE_PROVIDER", "policy ops")
def second_provider_is_disabled():
    yield from commands("provider disable second", "provider enable second")


@fault("OWNERS_UNREACHABLE", "", critical=True)
def no_owner_can_be_paged():
    yield from commands("contact disable " + contact, "contact enable " + contact)


@fault("NO_CONTACT_METHOD", "policy new", critical=True)
def responder_has_no_contact_method():
    c.grant_role("eve", 2)
    yield from commands("policy create new --step eve", "policy delete new -y")


@fault("GAP", "schedule later", critical=True)
def nobody_is_on_call():
    yield from commands("schedule create later --zone UTC --user root --every week --since 2099-01-01T09:00",
                        "schedule delete later -y")


@fault("SERVICE_SILENCED", "silence all", critical=True)
def a_pattern_silences_every_service():
    yield from commands("silence create all --until 2h --match severity=~.+", "silence delete all -y")


@fault("SERVICE_SILENCED", "silence web")
def a_matcher_silences_one_service():
    yield from commands("silence create web --until 2h --match service=web", "silence delete web -y")


def with_self_monitoring_policy(break_it, repair):
    cli.ok("service", "create", "watchfire", "--policy", "ops")
    yield from commands(break_it, repair)
    cli.ok("service", "delete", "watchfire", "-y")


@fault("OWNERS_UNREACHABLE", "", critical=True)
def self_monitoring_is_silenced():
    yield from with_self_monitoring_policy("silence create own --until 2h --match source=Watchfire",
                                           "silence delete own -y")


@fault("OWNERS_UNREACHABLE", "", critical=True)
def self_monitoring_is_in_maintenance():
    yield from with_self_monitoring_policy("service maintenance watchfire --until 1h", "service resume watchfire")


@fault("NO_RUNBOOK", "service db")
def production_service_has_no_runbook():
    yield from commands("service create db --policy ops --stage production", "service delete db -y")


@fault("NO_POLICY", "service db", critical=True)
def service_has_no_policy():
    yield from commands("service create db", "service delete db -y")


def check_old_time_zone_rules():
    step("old time zone rules are shown, and do not fail the command")
    index, old = pathlib.Path("/usr/share/zoneinfo/tzdata.zi"), c.dir / "tzdata.zi"
    old.write_text(re.sub(r"version \S+", "version 2019a", index.read_text(), count=1))
    subprocess.run(["mount", "--bind", old, index], check=True)
    cli.ok("schedule", "create", "local", "--timezone", "Europe/Prague", "--user", "root", "--every", "week",
           "--start", "2026-01-05T09:00")
    wait_until("old rules", lambda report: [f["code"] for f in report["findings"]] == ["TIME_ZONES_OUTDATED"] * 3)
    check("tzdata 2019a" in cli.ok("doctor", "--strict"), "the old rules are not shown")


with Deployment() as c:
    a, b, z = c.nodes
    for node in c.nodes:
        c.start_node(node)
    c.wait()
    cli = Cli(c)
    for name in "first", "second":
        cli.ok("provider", "create", name, "exec", "--program", "phone")
    contact = cli.ok("contact", "add", "exec", "root", "-q").strip()
    cli.ok("contact", "verify", contact,
           wait_for("the code", lambda: re.search(r"code is (\d{6})", c.messages.read_text()), 60)[1])
    cli.ok("policy", "create", "ops", "--step", "root")
    cli.ok("service", "create", "web", "--policy", "ops")

    def servers():
        return json.loads(answer_to(c, a, c.admin, "DoctorService/GetServerChecks"))["servers"]

    def wait_until_all_paths_are_on_record():
        wait_for("all paths to be on record", lambda: all(
            [test.get("workedBefore") for test in server.get("tests", []) + server.get("urlTests", [])] == [True] * 7
            for server in servers()), 120, 0.3)

    step("a healthy cluster has no finding, and its checks page nobody and write nothing")
    wait_until_healthy()
    wait_until_all_paths_are_on_record()
    for server in servers():
        check([server[column] for column in ("publicHostname", "certificate", "testAlert")] ==
              [{"passed": 2}, {"passed": 4}, {"passed": 4}], str(server))
    sent = c.messages.read_text()
    wait_for("rounds that do not grow the log", log_stands_still, 60)
    check(c.messages.read_text() == sent and not path_alerts(), "a check has paged")
    out = cli.ok("doctor", "--strict")
    check(out.count("ok  ") == 13 and "not checked" not in out, out)

    for function, code, subject, critical, pages in FAULTS:
        if sys.argv[2:] and not any(part in function.__name__ for part in sys.argv[2:]):
            continue
        step(function.__name__.replace("_", " "))
        expected = (code, subject, "DOCTOR_SEVERITY_" + ("CRITICAL" if critical else "WARNING"))
        if pages:
            wait_until_all_paths_are_on_record()
        before, sent = path_alerts(), len(c.messages.read_text())
        with contextlib.contextmanager(function)():
            for node in [a, z] if z.process.alive() else [a]:
                wait_until("%s at %s" % (expected, node.name), lambda report: expected in [
                    (found["code"], found.get("subject", ""), found["severity"]) for found in report["findings"]], node)
            if pages:
                wait_for("the alert " + pages, lambda: path_alerts(open=True) == [pages], 60, 0.3)
            if pages and not before:  # later pages wait for the contact method's rate limit
                wait_for("the page", lambda: "Alerts may not reach Watchfire" in c.messages.read_text()[sent:], 60)
        wait_until_healthy()
        check(path_alerts() == sorted(before + [pages] * bool(pages)), str(path_alerts()))

    check_old_time_zone_rules()  # last, because this machine's own rules may be old too
