#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""publish-s3 succeeds only if the bucket has stored every file."""
import http.server
import os
import pathlib
import shutil
import subprocess
import tempfile
import threading

from harness.lib import check


class Bucket(http.server.BaseHTTPRequestHandler):
    def do_PUT(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.wfile.write(b"HTTP/1.0 %d X\r\n\r\n<Body/>" % int(self.path[1:]))


bucket = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Bucket)
threading.Thread(target=bucket.serve_forever, daemon=True).start()
with tempfile.TemporaryDirectory() as folder:
    script = shutil.copy(pathlib.Path(__file__).resolve().parents[3] / "deploy/publish-s3", folder)
    pathlib.Path(script + ".conf").write_text(
        "BUCKET=http://127.0.0.1:%d\nREGION=eu-1\nKEY_ID=id\nSECRET=secret\n" % bucket.server_port)
    files = pathlib.Path(folder, "list")
    for status, expected in (200, 0), (301, 22), (307, 22), (403, 22):
        files.write_text("list\t/%d\ttext/plain\nlist\t/200\ttext/plain\n" % status)
        code = subprocess.run(["sh", script, folder, files], env={"PATH": os.environ["PATH"]}).returncode
        check(code == expected, "HTTP %d: exit code %d" % (status, code))
