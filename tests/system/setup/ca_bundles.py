#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Pages and probes trust SSL_CERT_FILE and SSL_CERT_DIR. artifacts.py covers the distributions' own bundles."""
import os
import subprocess
from pathlib import Path

from harness.lib import Cli, InitCluster, check, procs, step, wait_for
from harness.https_receiver import Receiver

folder = Path(procs.directory("wf-bundles-"))
known, later = Receiver(folder / "known"), Receiver(folder / "later")
known_ca, later_ca = Path(known.ca).read_text(), Path(later.ca).read_text()
bundle, hashed = folder / "bundle.pem", folder / "hashed"
hashed.mkdir()
bundle.write_text("# A comment\n-----BEGIN CERTIFICATE-----\ndamaged\n-----END CERTIFICATE-----\n" + known_ca)
os.environ.update(SSL_CERT_FILE=str(bundle), SSL_CERT_DIR=f"{folder}/missing:{hashed}")


def probe(name, receiver, *flags, trusted):
    failures = receiver.failed_handshakes
    cli("probe", "add", f"{receiver.url}/{name}", "--name", name, "--service", "website", "--every", "1s",
        "--within", "1s", "--down-after", "0", *flags)
    wait_for(f"probe {name}", lambda: f"/{name}" in receiver.fetched
             or not trusted and receiver.failed_handshakes > failures + 1, 60)
    check((f"/{name}" in receiver.fetched) == trusted, f"probe {name} trusted the wrong CA")
    cli("probe", "delete", name, "-y")


with InitCluster() as cluster:
    for node in cluster.nodes:
        with open(node.config, "a") as config:
            config.write("probes:\n  allow: 127.0.0.0/8\n")
    cluster.start()
    cli = Cli(cluster).ok
    step("pages and probes trust the bundle, also after a damaged entry")
    check("My first page" in known.first_page(cli)["title"], "the wrong page arrived")
    probe("bundle", known, trusted=True)
    step("another CA of the same name is not trusted, and --trust excludes the bundle")
    probe("unknown", later, trusted=False)
    probe("pinned", known, "--trust=" + later_ca, trusted=False)
    step("changes to the bundle need no restart")
    bundle.write_text(known_ca + later_ca)
    probe("added", later, trusted=True)
    bundle.write_text(later_ca)
    probe("removed", known, trusted=False)
    step("SSL_CERT_DIR")
    (hashed / "known.pem").write_text(known_ca)
    subprocess.run(["openssl", "rehash", hashed], check=True)
    probe("hashed", known, trusted=True)
