#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A lifecycle rule has archived some backups. Only a file that the restore needs stops it."""
from harness.http_mock import HttpMock, Response
from harness.lib import check, step
from harness.local_server import Server
from harness.restoring import SECRET_KEY, run
from harness.waiting import wait_for

server = Server().start()
key, = server.printed(SECRET_KEY)
folder = server.dir / "data/backups"


def names(pattern):
    return {path.name for path in folder.glob(pattern)}


def restore_without(archived):
    def respond(request):
        name = request.path.rpartition("/prod/")[2]
        if "prefix" in request.query:
            keys = "".join(f"<Contents><Key>prod/{name}</Key><Size>1</Size></Contents>"
                           for name in sorted(names("*.age") | archived))
            return Response(200, f"<ListBucketResult><IsTruncated>false</IsTruncated>{keys}</ListBucketResult>")
        if name in archived:
            return Response(403, "<Error><Code>InvalidObjectState</Code></Error>")
        return Response(200, (folder / name).read_bytes())
    with HttpMock(respond) as bucket:
        done = run(server, "watchfired", "restore", "--check", "--from", "s3://backups/prod", "--s3-endpoint",
                   bucket.url, stdin=key, AWS_ACCESS_KEY_ID="id", AWS_SECRET_ACCESS_KEY="secret")
    return done.returncode, done.stdout + done.stderr


old_bundles = wait_for("a bundle", lambda: names("*recovery*.age"), 90)
wait_for("a state", lambda: names("*.state.age"), 90)
server.cli("cluster", "rotate-key", "-y")
wait_for("a new bundle", lambda: names("*recovery*.age") - old_bundles, 90)
server.stop()

step("an old bundle and the backup of a former server are skipped")
for files in old_bundles, {"20200101T000000Z.former.1.1-1.state.age"}:
    code, text = restore_without(files)
    check(code == 0, text)

step("the current key, the states, the newest log and a recent file of another server are needed")
witness = max(names("*.state.age")).partition(".")[0] + ".other.1.1-1.state.age"
for files in names("*recovery*.age") - old_bundles, names("*.state.age"), {max(names("*.log.age"))}, {witness}:
    code, text = restore_without(files)
    check(code != 0 and "Try again" in text, text)
