#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""What outsiders reach: the public certificate and listener, Debian's Prometheus and Alertmanager, a page's link."""
import http.client
import http.server
import json
import os
import re
import signal
import ssl
import threading

from harness.lib import Cli, Cluster, certs, check, procs, step, wait_for, watchfire
from harness.peers import start as start_peer

SERVICES = ("events", "genie", "hook")
pages = []


class Job(http.server.BaseHTTPRequestHandler):
    """What Prometheus scrapes, and the receiver of pages."""
    full = 1

    def do_GET(self):
        self.send_response(200)
        self.send_header("Content-Type", "text/plain; version=0.0.4")
        self.end_headers()
        self.wfile.write(b"disk_full %d\n" % Job.full)

    def do_POST(self):
        pages.append(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
        self.do_GET()

    def log_message(self, *args):
        pass


def ask(address, context, path, body=None):
    """(status, text)."""
    connection = http.client.HTTPSConnection(address, context=context, timeout=60)
    try:
        connection.request("GET" if body is None else "POST", path, body, {"Content-Type": "application/json"})
        answer = connection.getresponse()
        return answer.status, answer.read().decode()
    finally:
        connection.close()


def patiently(*request):
    """As a sender does it: again after 503."""
    return wait_for(request[2], lambda: (answer := ask(*request))[0] != 503 and answer, 60)


def call(method, **request):
    if "/List" not in method:
        request["requestId"] = os.urandom(8).hex()
    status, text = patiently(c.nodes[0].address, admin, "/watchfire.v1." + method, json.dumps(request))
    check(status == 200, method + ": " + text)
    return json.loads(text)


def event(key):
    return json.dumps({"routing_key": key, "event_action": "trigger", "dedup_key": "a", "payload": {"summary": "down"}})


def shown(address):
    host, port = address.split(":")
    return ssl.get_server_certificate((host, int(port)))


def write(name, content):
    """JSON is YAML, too."""
    path = os.path.join(c.home, name)
    with open(path, "w") as f:
        f.write(content if isinstance(content, str) else json.dumps(content))
    return path


def start_peers():
    manager, prometheus = ("127.0.0.1:%d" % port for port in ports[3:])
    tls = {"tls_config": {"ca_file": public_ca.ca}}
    urls = ["https://%s/" % node.public for node in c.nodes]
    config = write("alertmanager.yml", {
        "route": {"receiver": "all", "group_by": ["alertname"], "group_wait": "0s", "group_interval": "1s"},
        "receivers": [{
            "name": "all",
            "pagerduty_configs": [{"url": urls[0] + "v2/enqueue", "routing_key": keys["events"], "http_config": tls}],
            "opsgenie_configs": [{"api_url": urls[1], "api_key": keys["genie"], "update_alerts": True,
                                  "http_config": tls}],
            "webhook_configs": [{"url": urls[2] + "hooks/alertmanager",
                                 "http_config": dict(tls, authorization={"credentials": keys["hook"]})}]}]})
    rules = write("rules.yml", {"groups": [{"name": "disks", "rules": [{
        "alert": "DiskFull", "expr": "disk_full > 0", "labels": {"severity": "critical"},
        "annotations": {"runbook_url": "https://runbooks.example.org/disk"}}]}]})
    scraping = write("prometheus.yml", {
        "global": {"scrape_interval": "1s", "evaluation_interval": "1s"}, "rule_files": [rules],
        "alerting": {"alertmanagers": [{"static_configs": [{"targets": [manager]}]}]},
        "scrape_configs": [{"job_name": "job", "static_configs": [{"targets": [job_address]}]}]})
    return [start_peer(c.home, name, *args)
            for name, *args in (
                ("prometheus-alertmanager", "--config.file", config, "--web.listen-address", manager,
                 "--cluster.listen-address=", "--storage.path", os.path.join(c.home, "manager")),
                ("prometheus", "--config.file", scraping, "--web.listen-address", prometheus,
                 "--rules.alert.resend-delay=5s", "--storage.tsdb.path", os.path.join(c.home, "tsdb")))]


def open_alerts():
    for peer in peers:
        check(peer.alive(), peer.tail())
    return {alert["service"]: alert for alert in call("AlertService/ListAlerts", open=True).get("alerts", [])}


with Cluster() as c:
    job = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Job)
    threading.Thread(target=job.serve_forever, daemon=True).start()
    job_address = "127.0.0.1:%d" % job.server_port
    public_ca = certs.Authority(os.path.join(c.home, "public"))
    cert, key = public_ca.issue("page")
    pager_key = write("pager.key", os.urandom(32).hex())
    os.chmod(pager_key, 0o600)
    ports = procs.free_ports(5)
    for node, port in zip(c.nodes, ports):
        node.public, node.by_name = "localhost:%d" % port, node.address.replace("127.0.0.1", "localhost")
        with open(node.config, "a") as f:
            f.write('public: {name: localhost, cert: %s, key: %s, listen: "127.0.0.1:%d"}\n' % (cert, key, port))
            f.write('pager: {key_file: %s, public_url: "https://localhost"}\n' % pager_key)
    c.start()
    first, second, third = c.nodes
    phone, admin = (ssl.create_default_context(cafile=ca) for ca in (public_ca.ca, c.ca))
    admin.load_cert_chain(*c.admin)

    step("the API's port shows the public certificate by its name; the public listener has no API")
    check(ask(first.by_name, phone, "/healthz")[0] == 200 and ask(first.by_name, phone, "/metrics")[0] == 401, "by name")
    check(patiently(first.public, phone, "/readyz")[0] == 200, "readiness")
    login = Cli(c).ok("login", "-q").strip().split("/", 3)
    check(login[2] in [node.by_name for node in c.nodes], "a login link has not the public name")
    for path, body in ("/alerts", None), ("/metrics", None), ("/worker.js", None), ("/" + login[3], "next=/"), (watchfire.CLUSTER + "GetClusterStatus", "{}"):
        check(ask(first.public, phone, path, body)[0] == 404, path + " is public")

    step("SIGHUP takes a new public certificate, and keeps the old one in place of a broken one")
    old = shown(first.public)
    write(cert, "broken")
    first.process.send(signal.SIGHUP)
    wait_for("the complaint", lambda: "certificates not reloaded" in first.process.tail(100))
    check(shown(first.public) == old, "the old certificate is gone")
    public_ca.issue("page")
    first.process.send(signal.SIGHUP)
    wait_for("the new certificate", lambda: old != shown(first.public) == shown(first.by_name))

    step("Prometheus fires into Alertmanager, which speaks three protocols to three nodes")
    call("ProviderService/CreateProvider",
         provider={"name": "hook", "channel": "CHANNEL_WEBHOOK", "url": "http://%s/" % job_address})
    contact = call("ContactService/CreateContact", contact={"channel": "CHANNEL_WEBHOOK", "address": "root"})["contact"]
    code = wait_for("the code", lambda: pages and re.search(r"\d{6}", pages[0]["title"] + pages[0]["text"]))[0]
    call("ContactService/VerifyContact", contactId=contact["id"], code=code)
    call("PolicyService/CreatePolicy", policy={"name": "root", "steps": [{"users": ["root"], "wait": "600s"}]})
    keys = {}
    for name in SERVICES:
        call("ServiceService/CreateService", service={"name": name, "policy": "root" if name == "hook" else ""})
        keys[name] = os.urandom(16).hex()
        call("ServiceService/CreateRoutingKey", service=name, secret=keys[name])
    peers = start_peers()
    alerts = wait_for("three alerts", lambda: len(found := open_alerts()) == 3 and found, 90, 0.3)
    check(all("DiskFull" in alert["signal"]["summary"] for alert in alerts.values()), str(alerts))
    check(alerts["hook"]["signal"]["severity"] == "ALERT_SEVERITY_CRITICAL", str(alerts))

    step("the page's link works at every node")
    link = wait_for("the page", lambda: [p["link"] for p in pages if p["alert"]])[0].removeprefix("https://localhost")
    for address in first.public, second.public, third.by_name:
        status, text = patiently(address, phone, link)
        check(status == 200 and "https://runbooks.example.org/disk" in text, text)
    check(patiently(second.public, phone, link, "do=ack")[0] == 200, "the button")
    check(open_alerts()["hook"]["acknowledgedBy"] == "root", "not acknowledged")

    step("the end of the trouble resolves all three")
    Job.full = 0
    wait_for("no open alert", lambda: not open_alerts(), 60, 0.3)
    for peer in peers:
        peer.kill()
    for node in c.nodes:
        check("watchfire_intake_refused_total 0\n" in c.get(node, "/metrics")[1], node.name + " has refused something")

    step("512 KiB are taken, one byte more is not, nor an unknown key")
    good = event(keys["events"])
    for body, status in (good.ljust(512 * 1024), 202), (good.ljust(512 * 1024 + 1), 413), (event("unknown" * 5), 400):
        answer = patiently(second.public, phone, "/v2/enqueue", body)
        check(answer[0] == status and json.loads(answer[1])["message"], str(answer))
    check(patiently(first.public, phone, "/ping/%s/none" % keys["hook"])[0] == 404, "an unknown heartbeat")

    step("keys and links are in no log, metric or event")
    told = json.dumps(call("LogService/ListEvents", pageSize=1000)) + "".join(
        node.process.tail(10000) + c.get(node, "/metrics")[1] for node in c.nodes)
    check(not any(secret in told for secret in (*keys.values(), "unknown" * 5, link[3:])), "a secret was told")

    step("a node without quorum spools, asks for another try if it does not know the key, and still shows the page")
    check(third.stop() == 0, "the exit code")
    second.process.kill()
    for body in good, event("unknown" * 5):
        answer = ask(first.public, phone, "/v2/enqueue", body)
        check(answer[0] == (202 if body is good else 503), str(answer))
    check("may be old" in ask(first.public, phone, link)[1], "no warning")
    check(first.stop() == 0, "the exit code")
