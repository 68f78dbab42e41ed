#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Backups to MinIO, in a bucket with Object Lock and the manual's lifecycle rule."""
import base64
import hashlib
import json
import os
import re

from harness.deployment import conda_tool
from harness.lib import check, procs, step
from harness.local_server import Server
from harness.real_tools import Watchfire, from_manual, isolate, logs, start, wait_for_port, wait_until
from harness.regions import status
from harness.restoring import FAST, SECRET_KEY, raised, restore
from harness.s3_server import S3, SECRET

PROGRAM = conda_tool("minio", "minio-server=2025.01.20")
PREFIX, URL = "watchfire", "s3://backups/watchfire"


def to_xml(value):
    if isinstance(value, dict):
        return "".join(f"<{name}>{to_xml(member)}</{name}>" for name, member in value.items())
    return value if isinstance(value, str) else json.dumps(value)


class Minio(S3):
    endpoint = "http://127.0.0.1:9000"

    def __init__(self):
        self.process = start("minio", PROGRAM, "server", "--address", "127.0.0.1:9000", procs.directory("wf-minio-"),
                             MINIO_UPDATE="off", MINIO_CALLHOME_ENABLE="off", MINIO_BROWSER="off",
                             MINIO_ROOT_USER="full", MINIO_ROOT_PASSWORD=SECRET)
        wait_for_port(self.process, 9000)
        locked = {"x-amz-bucket-object-lock-enabled": "true"}
        wait_until("the bucket", lambda: self.request("PUT", "", extra_headers=locked)[0] == 200)

    def put(self, key, body=b"", **query):
        checksum = base64.b64encode(hashlib.md5(body).digest()).decode()
        code, answer = self.request("PUT", key, body, {"content-md5": checksum}, **query)
        check(code == 200, answer.decode())

    def configure(self, resource, **document):
        self.put("", to_xml(document).encode(), **{resource: ""})

    def markers(self):
        """All versions and delete markers of the files that show that a server runs."""
        listing = self.request("GET", "", versions="", prefix=PREFIX + "/")[1].decode()
        return re.findall(r"<Key>([^<]*\.running)</Key>", listing)


def back_up_alert(summary):
    production.cli("alert", "trigger", "web", summary)
    index = int(status(production)["commitIndex"])
    wait_until("the backup of " + summary, lambda: minio.reaches(PREFIX, index))


with isolate():
    minio = Minio()
    step("MinIO accepts the manual's lifecycle rule")
    minio.configure("object-lock", ObjectLockConfiguration={
        "ObjectLockEnabled": "Enabled", "Rule": {"DefaultRetention": {"Mode": "COMPLIANCE", "Days": 1}}})
    rule, = json.loads(from_manual("reference/backups.md", "NoncurrentVersionExpiration"))["Rules"]
    minio.configure("lifecycle", LifecycleConfiguration={"Rule": rule})

    step("backups arrive under Object Lock, with a single marker in the first minutes")
    production = Watchfire("--name", "fra-1")
    key, = production.printed(SECRET_KEY)
    production.cli("settings", "set", "--s3-url", URL, "--s3-endpoint", minio.endpoint, "--s3-access-key-id", "full")
    production.set_secret(SECRET, "settings", "s3-secret")
    wait_until("a marker", minio.markers)
    for summary in "Disk full", "Queue stuck":  # the rate limit puts a minute between these pages
        back_up_alert(summary)
        production.phone.expect(summary)
    check(len(minio.markers()) == 1, f"too many versions: {minio.markers()}")

    step("a restore finds the backups behind delete markers and a full page of other objects")
    for i in range(1100):
        minio.put(f"/{PREFIX}/0-{i}")
    for i in range(50):
        check(minio.request("DELETE", f"/{PREFIX}/0-{i}")[0] == 204, "the deletion failed")
    os.environ.update(AWS_ACCESS_KEY_ID="full", AWS_SECRET_ACCESS_KEY=SECRET, AWS_ENDPOINT_URL=minio.endpoint)
    restore(Server(), URL, key, "--check", "--s3-endpoint", minio.endpoint)

    step("a restored copy has the alerts, and keeps out of the running cluster's prefix")
    copy = Server()
    logs.append(copy.log)
    production.flags += FAST  # also shortens the time between markers
    with production.stopped():
        restore(copy, URL, key, "--name", "copy", "--s3-endpoint", minio.endpoint)
    raised(copy.start(*FAST), "BACKUPS_UNSAFE", "(last: fra-1 at")
    check("Queue stuck" in copy.cli("alert", "list"), "the copy lacks the last alert")
    backups = minio.request("GET", "", prefix=PREFIX + "/2")[1].decode()  # their names start with the year
    check(".fra-1." in backups and ".copy." not in backups, backups)
