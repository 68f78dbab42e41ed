#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""An alert is kept although its sender hangs up: during an election, and without a quorum."""
import json
import signal
import socket
import ssl

from harness.lib import Cluster, step, wait_for
from harness.pages import Pager

KEY = "%032d" % 0


def http1(path, body):
    head = "POST %s HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n"
    return (head % (path, len(body)) + body).encode()


def http2(path, body):
    def frame(kind, flags, stream, payload):
        return len(payload).to_bytes(3, "big") + bytes([kind, flags]) + stream.to_bytes(4, "big") + payload

    fields = {":method": "POST", ":scheme": "https", ":authority": "x", ":path": path,
              "content-type": "application/json"}
    block = "".join("\0%c%s%c%s" % (len(name), name, len(value), value) for name, value in fields.items())
    return (b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n" + frame(4, 0, 0, b"") + frame(1, 4, 1, block.encode()) +
            frame(0, 1, 1, body.encode()))


def requests(name):
    """Yields the key of an alert, and the path and body of the request that opens it."""
    yield name + "-event", "/v2/enqueue", dict(
        routing_key=KEY, event_action="trigger", dedup_key=name + "-event", payload=dict(summary=name))
    yield name + "-hook", "/hooks/json/%s?key=id" % KEY, dict(id=name + "-hook", summary=name)
    yield name + "-call", "/watchfire.v1.AlertService/TriggerAlert", dict(
        service="s0", signal=dict(key=name + "-call", summary=name))
    yield name + "-job", "/ping/%s/%s-job/fail" % (KEY, name), {}


def connect(node, protocol):
    tls = ssl.create_default_context(cafile=c.ca)
    tls.load_cert_chain(*c.admin)
    tls.set_alpn_protocols([protocol])
    host, port = node.admin.rsplit(":", 1)
    line = socket.create_connection((host, int(port)), 60)
    line.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
    line = tls.wrap_socket(line, server_hostname=host)
    if protocol == "h2":
        line.recv(1)  # the node's settings
    return line


def missing(node, keys):
    found = pager.post("/watchfire.v1.AlertService/ListAlerts", dict(open=True, read=dict(stale=True)),
                       pager.connect(node, 60))
    return [key for key in keys if not any(key in alert["signal"]["key"] for alert in found.get("alerts", []))]


def hang_up(name, silent):
    keys, sends = [], []
    for protocol, encode in ("http/1.1", http1), ("h2", http2):
        for key, path, body in requests("%s-%s" % (name, encode.__name__)):
            if key.endswith("-job"):
                pager.call("HeartbeatService/CreateHeartbeat", heartbeat=dict(name=key, service="s0", every="3600s"))
            keys.append(key)
            sends.append((protocol, encode(path, json.dumps(body))))
    c.settle()
    leader = c.leader()
    nodes = [leader, *c.others(leader)]
    lines = [(connect(nodes[-1], protocol), data) for protocol, data in sends]
    for node in nodes[:silent]:
        node.process.freeze()
    for line, data in lines:
        line.sendall(data)
        line.close()
    wait_for("all alerts", lambda: not missing(nodes[-1], keys), 90, 0.5)
    wait_for("the page", lambda: pager.pages("ada"), 90)
    for node in nodes[:silent]:
        node.process.send(signal.SIGCONT)
    c.wait()
    wait_for("the former leader to have them", lambda: not missing(leader, keys), 90, 0.5)


with Cluster() as c:
    c.start()
    pager = Pager(c)
    pager.person("ada")
    pager.service(0, ("ada", 3600))
    step("the leader falls silent")
    hang_up("election", 1)
    step("the quorum is lost")
    hang_up("alone", 2)
print("ok")
