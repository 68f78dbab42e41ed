# SPDX-License-Identifier: Apache-2.0
"""SeaweedFS on loopback, with one bucket. It verifies signatures. Its client here does not use libcurl."""
import hashlib
import hmac
import http.client
import json
import os
import pathlib
import re
import time
import urllib.parse

from harness.deployment import conda_tool
from harness.lib import check, procs, wait_for

SECRET = "s3+secret/of=the:test"
ACTIONS = {"full": ["Admin", "Read", "List", "Write"], "writer": ["Write"], "reader": ["Read", "List"]}

# Watchfire must never find the real credentials, endpoint or proxy of whoever runs the test.
for variable in list(os.environ):
    if variable.startswith("AWS_") or variable.lower().endswith("_proxy"):
        del os.environ[variable]


def seaweedfs():
    return conda_tool("weed", "seaweedfs=4.18")


class S3:
    def __init__(self):
        self.weed = seaweedfs()
        self.home = pathlib.Path(procs.directory("wf-s3-"))
        self.ports = procs.free_ports(8)
        self.endpoint = "http://127.0.0.1:%d" % self.ports[0]
        os.environ["AWS_ENDPOINT_URL"] = self.endpoint
        (self.home / "s3.json").write_text(json.dumps({"identities": [
            {"name": name, "credentials": [{"accessKey": name, "secretKey": SECRET}], "actions": actions}
            for name, actions in ACTIONS.items()]}))
        self.start()

    def start(self):
        names = [part + ".port" + grpc for part in ("s3", "master", "volume", "filer") for grpc in ("", ".grpc")]
        self.process = procs.Process(
            [self.weed, "server", "-dir=%s" % self.home, "-ip=127.0.0.1", "-ip.bind=127.0.0.1",
             "-master.telemetry=false", "-master.peers=none", "-master.volumeSizeLimitMB=64",
             "-volume.max=32", "-volume.minFreeSpace=100MiB",
             "-s3", "-s3.config=%s/s3.json" % self.home, "-s3.iam=false", "-s3.port.iceberg=0",
             "-s3.localSocket=%s/s3.sock" % self.home, "-filer.localSocket=%s/filer.sock" % self.home,
             *("-%s=%d" % pair for pair in zip(names, self.ports))],
            self.home / "log", {"HOME": str(self.home), "PATH": "/usr/bin:/bin"})
        wait_for("SeaweedFS", self.is_ready, 120, 0.3)

    def is_ready(self):
        check(self.process.alive(), self.process.tail())
        try:
            return self.request("PUT", "")[0] in (200, 409) and self.request("PUT", "/ready", b"x")[0] == 200
        except OSError:
            return False

    def request(self, method, key, body=b"", extra_headers={}, **query):
        now, digest = time.strftime("%Y%m%dT%H%M%SZ", time.gmtime()), hashlib.sha256(body).hexdigest()
        query = urllib.parse.urlencode(sorted(query.items()), quote_via=urllib.parse.quote)
        headers = {"host": self.endpoint.split("//")[1], "x-amz-content-sha256": digest, "x-amz-date": now}
        headers = dict(sorted({**headers, **extra_headers}.items()))
        canonical = "\n".join([method, "/backups" + key, query, *("%s:%s" % pair for pair in headers.items()), "",
                               ";".join(headers), digest])
        scope = now[:8] + "/us-east-1/s3/aws4_request"
        signature = ("AWS4" + SECRET).encode()
        to_sign = "\n".join(["AWS4-HMAC-SHA256", now, scope, hashlib.sha256(canonical.encode()).hexdigest()])
        for part in *scope.split("/"), to_sign:
            signature = hmac.digest(signature, part.encode(), "sha256")
        headers["authorization"] = "AWS4-HMAC-SHA256 Credential=full/%s, SignedHeaders=%s, Signature=%s" % (
            scope, ";".join(headers), signature.hex())
        connection = http.client.HTTPConnection(headers["host"], timeout=60)
        connection.request(method, "/backups" + key + ("?" + query if query else ""), body, headers)
        response = connection.getresponse()
        result = response.status, response.read()
        connection.close()
        return result

    def names(self, prefix, ending=""):
        """Returns the sorted names below the prefix."""
        status, xml = self.request("GET", "", prefix=prefix + "/", **{"max-keys": "5000"})
        check(status == 200, xml.decode())
        keys = re.findall("<Key>(.*?)</Key>", xml.decode())
        return sorted(key[len(prefix) + 1:] for key in keys if key.endswith(ending))

    def reaches(self, prefix, index):
        """True if a backup below the prefix ends at that index or later."""
        ends = re.findall(r"-(\d+)\.(?:log|state)\.age", " ".join(self.names(prefix)))
        return any(int(end) >= index for end in ends)
