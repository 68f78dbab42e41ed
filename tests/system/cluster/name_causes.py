#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A cluster without a public hostname: the alerts and the advice for faults of names and certificates."""
import shutil

from harness.lib import check, step, wait_for
from harness.named_cluster import NamedCluster


def resolver_is_down():
    c.dns_answers = False
    yield
    check({f["cause"] for f in c.findings("DNS_FAILING")} == {"path/dns"}, str(c.findings("DNS_FAILING")))
    fra.env["RES_OPTIONS"] = "timeout:1 attempts:1"
    advice = c.attempt("doctor").stderr
    check("/etc/hosts" in advice and "--add-node" not in advice, advice)
    c.dns_answers = True


def public_url_is_mistyped():
    c.cli("settings", "set", "--public-url", "https://pgae.watchfire.test")
    yield
    c.cli("settings", "set", "--public-url", "none")


c = NamedCluster(interval=5, public=False)
fra, iad, syd = c.servers
c.expect_one_alert_each(
    (resolver_is_down, "path/dns", "DNS"),
    (public_url_is_mistyped, "problem/.*", "pgae.watchfire.test", "URGENCY_LOW"))

step("a snapshot from before a CA rotation needs a replacement, not a renewal")
syd.process.stop(60)
shutil.copytree(syd.dir, syd.disk / "snapshot")
syd.start()
c.attempt("ca", "add")  # it may stop waiting before the rotation is ready
wait_for("the new CA", lambda: "CA_ROTATION_READY" in c.cli("ca", "show", "--json"), 120, 1)
c.cli("ca", "drop", "-y")
syd.process.kill()
shutil.rmtree(syd.dir)
(syd.disk / "snapshot").rename(syd.dir)
syd.start(until="listening")
wait_for("the finding", lambda: c.findings("CERTIFICATE_INVALID"), 60, 1)
advice = " ".join(c.attempt("doctor").stdout.split())
check("cluster invite" in advice and "CA rotation" in advice and "cluster renew" not in advice, advice)
