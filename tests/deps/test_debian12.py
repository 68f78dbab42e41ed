#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The pinned packages of Debian 12 come from a mirror, the archive or a folder. Both servers are mocks on loopback."""
import hashlib
import http.server
import subprocess
import threading
import unittest
import urllib.parse

from sources import ROOT, CopiedSources

HOST = subprocess.check_output(["dpkg", "--print-architecture"], text=True).strip()
RAFT, OTHER_RAFT = (f"pool/main/r/raft/libraft-dev_0.15.0-1_{architecture}.deb" for architecture in (HOST, "other"))
PROTO = "pool/main/g/grpc-proto/grpc-proto_0.0~git1-1_all.deb"
CONTENTS = {RAFT: "usr/include/raft.h", OTHER_RAFT: "usr/include/other.h", PROTO: "usr/share/grpc-proto/health.proto"}


class Mirror(http.server.HTTPServer):
    class Handler(http.server.BaseHTTPRequestHandler):
        def do_GET(self):
            path = urllib.parse.unquote(self.path).removeprefix("/debian/")
            self.server.requests.append(path)
            body = self.server.files.get(path, b"")
            self.send_response(200 if body else 404)
            self.send_header("Content-Length", str(len(body)))
            self.end_headers()
            self.wfile.write(body)

        def log_message(self, *arguments):
            pass

    def __init__(self):
        super().__init__(("127.0.0.1", 0), self.Handler)
        self.url, self.files, self.requests = f"http://127.0.0.1:{self.server_port}/debian/", {}, []
        threading.Thread(target=self.serve_forever, args=[0.01], daemon=True).start()

    def __exit__(self, *error):
        self.shutdown()
        self.server_close()


class Debian12(CopiedSources):
    def setUp(self):
        super().setUp()
        self.debs = {path: self.make_deb(path, file, "genuine").read_bytes() for path, file in CONTENTS.items()}
        self.pin()
        self.mirror, self.archive = self.enterContext(Mirror()), self.enterContext(Mirror())
        self.env.update(WF_DEBIAN_MIRROR=self.mirror.url, WF_DEBIAN_ARCHIVE=self.archive.url)

    def pin(self):
        self.write("deploy/debian12.txt",
                   "".join(f"{hashlib.sha256(deb).hexdigest()} {path}\n" for path, deb in self.debs.items()))

    def changed(self, path):
        return self.make_deb("changed/" + path, CONTENTS[path], "changed").read_bytes()

    def name_folder(self, debs):
        (self.root / "my debs").mkdir()
        for path, deb in debs.items():
            (self.root / "my debs" / path.split("/")[-1]).write_bytes(deb)
        self.env["WF_DEBIAN12_DEBS"] = "my debs"

    def unpacks(self, text="genuine"):
        output = self.expect(0, "deploy/deps.sh", "debian12")
        self.assertEqual(self.unpacked(), ["debian12"])
        self.assertEqual(self.unpacked("debian12/usr/include"), ["raft.h"])
        self.assertEqual((self.root / ".build/debian12" / CONTENTS[PROTO]).read_text(), text)
        return output

    def fails(self):
        output = self.expect(1, "deploy/deps.sh", "debian12")
        self.assertEqual(self.unpacked(), [])
        return output

    def test_the_mirror_has_them(self):
        self.mirror.files = self.debs
        self.unpacks()
        self.unpacks()
        self.assertEqual((self.mirror.requests, self.archive.requests), ([RAFT, PROTO], []))

    def test_the_archive_has_what_the_mirror_lacks(self):
        self.mirror.files, self.archive.files = {PROTO: self.debs[PROTO]}, self.debs
        self.unpacks()
        self.assertEqual((self.mirror.requests, self.archive.requests), ([RAFT, PROTO], [RAFT]))

    def test_apt_knows_no_mirror(self):
        del self.env["WF_DEBIAN_MIRROR"]
        self.archive.files = self.debs
        self.unpacks()

    def test_a_folder_needs_no_network(self):
        self.name_folder(self.debs)
        self.unpacks()
        self.assertEqual(self.mirror.requests + self.archive.requests, [])

    def test_a_wrong_hash_is_refused_from_every_source(self):
        self.mirror.files = self.archive.files = debs = self.debs | {PROTO: self.changed(PROTO)}
        self.name_folder(debs)
        output = self.fails()
        found, pinned = (hashlib.sha256(deb[PROTO]).hexdigest() for deb in (debs, self.debs))
        self.assertEqual(output.count(f"its SHA-256 is {found}, but deploy/debian12.txt pins {pinned}"), 3, output)

    def test_the_archive_replaces_a_file_with_a_wrong_hash(self):
        self.mirror.files, self.archive.files = self.debs | {PROTO: self.changed(PROTO)}, self.debs
        self.assertIn(f"refused {self.mirror.url}{PROTO}", self.unpacks())

    def test_nobody_has_them(self):
        self.name_folder({})
        output = self.fails()
        for text in self.mirror.url + RAFT, self.archive.url + RAFT, "404", "my debs", "WF_DEBIAN12_DEBS=FOLDER":
            self.assertIn(text, output)

    def test_the_folder_does_not_exist(self):
        self.env["WF_DEBIAN12_DEBS"] = "typo"
        self.assertIn("typo is not a folder", self.fails())

    def test_a_package_that_cannot_be_unpacked_leaves_nothing(self):
        self.mirror.files = self.debs
        self.debs[RAFT] = self.debs[RAFT][:100]
        self.pin()
        self.assertIn("dpkg-deb", self.expect(2, "deploy/deps.sh", "debian12"))
        self.assertEqual(self.unpacked(), [])

    def test_new_pins_are_unpacked_again(self):
        self.mirror.files = self.debs
        self.unpacks()
        self.debs[PROTO] = self.changed(PROTO)
        self.pin()
        self.unpacks("changed")

    def test_another_architecture(self):
        self.mirror.files = self.debs
        self.expect(0, "deploy/debian12.sh", ".build", "other")
        self.assertEqual(self.unpacked(), [path.split("/")[-1] for path in (PROTO, OTHER_RAFT)])
        self.assertIn("pins no packages for vax", self.expect(1, "deploy/debian12.sh", ".build", "vax"))

    def test_the_real_pins_cover_the_released_architectures(self):
        pins = (ROOT / "deploy/debian12.txt").read_text()
        for name in r"libraft-dev_0\.15\S+_amd64", r"libraft-dev_0\.15\S+_arm64", r"grpc-proto_\S+_all":
            self.assertRegex(pins, rf"(?m)^[0-9a-f]{{64}} pool/\S+/{name}\.deb$")


unittest.main()
