#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A bucket with Object Lock and many delete markers, as AWS answers for it."""
import base64
import hashlib
import os

from harness.http_mock import HttpMock, Response
from harness.lib import check, step
from harness.local_server import Server
from harness.restoring import SECRET_KEY, restore
from harness.s3_server import SECRET
from harness.waiting import wait_for

URL, TOKEN = "s3://backups/prod", "1+a/b="
objects, deleted = {}, {"prod/1999-%04d" % n for n in range(2500)}


def listing(query):
    after = query.get("continuation-token", query.get("start-after", [""]))[0].removeprefix(TOKEN)
    keys = sorted(key for key in {*objects, *deleted} if key > after)
    xml = "".join(f"<Contents><Key>{key}</Key><Size>{len(objects[key])}</Size></Contents>"
                  for key in keys[:1000] if key in objects)
    if len(keys) > 1000:
        xml += f"<IsTruncated>true</IsTruncated><NextContinuationToken>{TOKEN}{keys[999]}</NextContinuationToken>"
    return Response(200, f"<ListBucketResult>{xml}</ListBucketResult>")


def answer(request):
    key = request.path.removeprefix("/backups/")
    if request.method == "GET":
        return Response(200, objects[key]) if key else listing(request.query)
    if request.method == "DELETE":
        objects.pop(key, None)
        return Response(204)
    if request.headers["Content-MD5"] != base64.b64encode(hashlib.md5(request.body).digest()).decode():
        return Response(400, "<Error><Code>InvalidRequest</Code></Error>")
    objects[key] = request.body
    return Response(200)


with HttpMock(answer) as bucket:
    os.environ.update(AWS_ACCESS_KEY_ID="full", AWS_SECRET_ACCESS_KEY=SECRET, AWS_ENDPOINT_URL=bucket.url)
    server = Server().start()
    backup_key, = server.printed(SECRET_KEY)
    server.cli("settings", "set", "--s3-url", URL, "--s3-endpoint", bucket.url)

    step("the marker has a checksum, and announces the next one in ten minutes")
    for ending in ".0-600.running", ".log.age":
        wait_for(ending, lambda: any(key.endswith(ending) for key in list(objects)), 90)
    server.stop()

    step("a restore passes the empty pages, and learns how long the original may be silent")
    output = restore(Server(), URL, backup_key, "--name", "copy")
    check("up to 625 seconds" in output, output)
print("ok")
