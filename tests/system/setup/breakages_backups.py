#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The bucket breaks, and the operator is told once, unless Watchfire can repair it. See ../breakages.py."""
from harness.lib import check
from harness.breakage_site import firewall
from harness.breakages import Harmless, breakage, low, main
from harness.s3_server import S3, seaweedfs


def start_with_bucket(site, servers):
    s3 = S3()
    site.start(servers)
    site.back_up(s3)
    site.settle()
    return s3


@breakage(low("backup", "S3|bucket", "connect"))
def s3_down(site):
    s3 = start_with_bucket(site, 3)
    with firewall(f"tcp dport {s3.ports[0]} reject with tcp reset"):
        yield


@breakage(Harmless())
def bucket_emptied(site):
    s3 = start_with_bucket(site, 1)
    for name in s3.names("prod"):
        check(s3.request("DELETE", "/prod/" + name)[0] == 204, "cannot delete " + name)
    site.wait("the bucket to restore again", lambda: site.restorable(s3), 3)
    yield


main(seaweedfs)
