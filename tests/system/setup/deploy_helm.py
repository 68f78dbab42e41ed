#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A kube-apiserver on loopback accepts the chart, and real nodes start from the objects that it stored."""
import base64
import json
import pathlib
import re
import secrets

from harness import unpacked
from harness.lib import check, procs, step, wait_for
from harness.deployment import (DEPLOY, Container, attempt, check_port_443, check_restarts, check_wiped_volumes,
                                conda_tool, run, wait_for_three_voters)

HELM = conda_tool("helm", "kubernetes-helm=4.2")
APISERVER = conda_tool("kube-apiserver", "kubernetes-server=1.34")
ETCD = unpacked.command("etcd", "etcd-server")
CHART = DEPLOY / "helm" / "watchfire"
home = pathlib.Path(procs.directory("wf-helm-"))
cert, key, token = home / "server.pem", home / "server.key", secrets.token_hex()
port, etcd_port, etcd_peer_port = procs.free_ports(3)
server = "https://127.0.0.1:%d" % port
env = {"HOME": str(home), "PATH": "/usr/bin:/bin", "KUBECONFIG": str(home / "kubeconfig")}


def api(path, body=None, method="POST"):
    data = ["--json", json.dumps(body), "-X", method] if body else []
    return attempt("curl", "-s", "--cacert", cert, "--oauth2-bearer", token, *data, server + path, env=env).stdout


def get(path, group="api/v1"):
    return json.loads(api("/%s/namespaces/pager/%s" % (group, path)))


def start_kubernetes():
    etcd = "http://127.0.0.1:%d" % etcd_port
    run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=test", "-addext",
        "subjectAltName=IP:127.0.0.1", "-out", cert, "-keyout", key)
    (home / "tokens.csv").write_text(token + ",test,1,system:masters\n")
    (home / "kubeconfig").write_text(json.dumps({
        "apiVersion": "v1", "kind": "Config", "current-context": "test",
        "clusters": [{"name": "test", "cluster": {"server": server, "certificate-authority": str(cert)}}],
        "users": [{"name": "test", "user": {"token": token}}],
        "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test", "namespace": "pager"}}]}))
    store = procs.Process([*ETCD, "--data-dir", str(home / "etcd"), "--listen-client-urls", etcd,
                           "--advertise-client-urls", etcd, "--listen-peer-urls",
                           "http://127.0.0.1:%d" % etcd_peer_port], str(home / "etcd.log"), env)
    flags = {"etcd-servers": etcd, "bind-address": "127.0.0.1", "advertise-address": "127.0.0.1", "secure-port": port,
             "endpoint-reconciler-type": "none", "tls-cert-file": cert, "tls-private-key-file": key,
             "token-auth-file": home / "tokens.csv", "authorization-mode": "RBAC", "service-account-issuer": server,
             "service-account-key-file": key, "service-account-signing-key-file": key,
             "disable-admission-plugins": "ServiceAccount"}
    apiserver = procs.Process([APISERVER, *["--%s=%s" % flag for flag in flags.items()]], str(home / "api.log"), env)
    wait_for("kube-apiserver", lambda: not apiserver.alive() or api("/readyz") == "ok", 240, 1)
    check(apiserver.alive(), apiserver.tail())
    api("/api/v1/namespaces",
        {"metadata": {"name": "pager", "labels": {"pod-security.kubernetes.io/enforce": "restricted"}}})
    return apiserver, store


def install(release, runner=run, **values):
    return runner(HELM, "upgrade", "--install", release, CHART, "-f", "-", input=json.dumps(values), env=env)


def schedule(pod):
    """Does the work of the StatefulSet controller and the kubelet, except for starting the container."""
    stateful_set = get("statefulsets/" + pod.name.rsplit("-", 1)[0], "apis/apps/v1")["spec"]
    check(stateful_set["podManagementPolicy"] == "Parallel", "pods would wait for a quorum one by one")
    spec = stateful_set["template"]["spec"]
    spec["volumes"].append({"name": "data", "persistentVolumeClaim": {"claimName": "data-" + pod.name}})
    metadata = {"name": pod.name, "labels": {"controller-revision-hash": "first"}}
    admitted = json.loads(api("/api/v1/namespaces/pager/pods", {"metadata": metadata, "spec": spec}))
    check(admitted["kind"] == "Pod", str(admitted))
    pod.spec, = admitted["spec"]["containers"]
    pod.dns = "%s.%s.pager.svc.cluster.local:7411" % (pod.name, stateful_set["serviceName"])
    pod.argv = pod.spec["command"] + pod.spec["args"]
    pod.volumes = {mount["name"]: pod.mount(mount["mountPath"]) for mount in pod.spec["volumeMounts"]}
    for variable in pod.spec["env"]:
        value, source = variable.get("value"), variable.get("valueFrom", {})
        if secret := source.get("secretKeyRef"):
            value = base64.b64decode(get("secrets/" + secret["name"])["data"][secret["key"]]).decode()
        elif source:
            value = admitted
            for part in re.findall(r"[\w-]+", source["fieldRef"]["fieldPath"]):
                value = value[part]
        pod.env[variable["name"]] = value


def report_ready(release, ready):
    stateful_set = get("statefulsets/" + release, "apis/apps/v1")
    stateful_set["status"] = {"replicas": 3, "readyReplicas": ready}
    stored = api("/apis/apps/v1/namespaces/pager/statefulsets/%s/status" % release, stateful_set, "PUT")
    check(json.loads(stored)["kind"] == "StatefulSet", stored)


def form_cluster(pods, members):
    first, *others = pods
    others[0].refuses_to_start()  # it has no token yet
    first.start()
    first.wait_ready()
    for pod in others:
        (pod.volumes["join"] / pod.name).write_text(first.cli("cluster", "invite", members[pod.name], "-q").strip())
    for pod in others:
        pod.start()
    for pod in others:
        pod.wait_ready()
    wait_for_three_voters(first.cli)


step("the API server accepts both layouts and an upgrade, under the restricted Pod Security level")
kubernetes = start_kubernetes()
run(HELM, "lint", "--strict", CHART, env=env)
zones = [Container(home, "zones-%d" % i) for i in range(3)]
regions = [Container(home, region + "-0") for region in ("fra", "iad", "syd")]
notes = install("zones")
install("zones", publicUrl="https://page.test", ingress={"enabled": True}, image={"tag": "next"},
        config={"log": {"format": "json"}, "backup": {"keep": 1000000}, "refuse_nodes": ["old-1", "old-2"]})
annotations = get("ingresses/zones", "apis/networking.k8s.io/v1")["metadata"]["annotations"]
check(annotations["nginx.ingress.kubernetes.io/proxy-body-size"] == "4m", "the ingress refuses large alert groups")
install("fra", replicas=1, service={"type": "LoadBalancer"}, firstNode={
    "name": "fra-1", "region": "fra", "advertise": regions[0].address, "peers": [pod.address for pod in regions[1:]]})
for release in "iad", "syd":
    install(release, replicas=1, createCluster=False)
install("acme", replicas=1, domain="page.test", nodeSelector={"pool": "ops"}, podAnnotations={"a": "b"})
public = Container(home, "acme-0")
schedule(public)
public.replacements[public.dns] = public.address
https, = [port["targetPort"] for port in get("services/acme")["spec"]["ports"] if port["port"] == 443]
install("tcp", replicas=1, service={"type": "LoadBalancer", "udp": False, "loadBalancerClass": "example.test/nlb"})
for release, protocols in ("fra", ["TCP", "UDP"]), ("tcp", ["TCP"]):
    balancer = get("services/" + release)["spec"]
    check([port["protocol"] for port in balancer["ports"]] == protocols, str(balancer))
check(balancer["loadBalancerClass"] == "example.test/nlb", str(balancer))
for pod in zones + regions:
    schedule(pod)
for pod in zones:
    pod.replacements.update({peer.dns: peer.address for peer in zones})

step("only the Services that carry peers' traffic publish unready pods")
publishes = {service["metadata"]["name"]: service["spec"].get("publishNotReadyAddresses", False)
             for service in get("services")["items"]}
check([publishes[name] for name in ("zones", "zones-http", "zones-peers", "fra")] == [False, False, True, True],
      str(publishes))

step("an upgrade is refused while a pod is down")
install("degraded", domain="page.test")
report_ready("degraded", 2)
done = install("degraded", attempt, domain="page.test")
check(done.returncode != 0 and "only 2 of 3 pods are ready" in done.stderr, done.stderr)
install("degraded", domain="page.test", upgradeWhileDegraded=True)
report_ready("degraded", 3)
install("degraded", domain="page.test")

step("wrong values are refused")
for values, words in (({"replicas": 1, "firstNode": {"advertise": "fra.test:7411"}}, "firstNode.peers"),
                      ({"ingress": {"enabled": True}}, "needs publicUrl"), ({"ports": {"tls": 99999}}, "65535")):
    done = install("wrong", attempt, **values)
    check(done.returncode != 0 and words in done.stderr, done.stderr)
for process in kubernetes:
    process.kill()

step("with a domain, port 443 serves the console and the status page")
check_port_443(public, next(port["containerPort"] for port in public.spec["ports"] if port["name"] == https))

step("one release per region")
form_cluster(regions, {pod.name: "%s@%s=%s" % (pod.name, pod.name[:3], pod.address) for pod in regions})
check_wiped_volumes(regions)
regions[2].process.kill()

step("three zones, invited as the chart's notes say")
form_cluster(zones, dict(re.findall(r"--from-literal=([\w-]+)=.* invite (\S+)", notes)))
check('\n{"' in zones[1].process.tail(), "config.log.format was ignored")
zones[0].cli("policy", "create", "ops", "--step", "admin")
zones[0].cli("service", "create", "web", "--policy", "ops")
integration_key = json.loads(zones[0].cli("key", "create", "web", "test", "--json"))["secret"]
wait_for("the recorded revision", (zones[2].volumes["data"] / "revision").exists)
check_restarts(zones)
check_wiped_volumes(zones)

step("without a quorum the last pod stays ready and alive, and accepts an alert from the ingress")
last = zones[2]
readiness = last.spec["readinessProbe"]["httpGet"]["path"]
wait_for("the loss of the quorum", lambda: last.probe("/readyz") == 503, 60, 0.3)
for probe in "startupProbe", "livenessProbe", "readinessProbe":
    check(last.probe(last.spec[probe]["httpGet"]["path"]) == 200, probe + " fails")
alert = json.dumps({"routing_key": integration_key, "event_action": "trigger",
                    "payload": {"summary": "down", "source": "test", "severity": "critical"}})
wait_for("an accepted alert", lambda: last.http_status(
    "http://%s/v2/enqueue" % last.http, "-H", "Host: page.test", "--json", alert) == 202, 60, 0.5)

step("a new revision that finds no leader is not ready, which stops a rolling update; the old revision is")
for revision, expected in ("second", 503), ("first", 200):
    last.process.kill()
    last.env["WATCHFIRED_REVISION"] = revision
    (last.root / "log").write_text("")
    last.start()
    wait_for("degraded mode", lambda: "degraded mode: this node pages" in last.process.tail(1000), 90, 0.3)
    check(last.probe(readiness) == expected, "revision %s: not %d" % (revision, expected))
