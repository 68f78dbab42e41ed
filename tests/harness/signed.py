# SPDX-License-Identifier: Apache-2.0
"""What a node's key signs of a recovery, as src/net/tls/signed.h has it, and certificates that have ended."""
import os
import struct
import subprocess
import time

from harness import raft


def hello(status, node, number, disk, incarnation):
    """The HELLO of a node that says it has recovered quorum."""
    return (struct.pack("<BI", raft.HELLO, 1) + bytes.fromhex(status.str(1)) +
            struct.pack("<QQQ", incarnation, number, 0) + disk + bytes.fromhex(status.str(21)) +
            raft.data(node.name.encode()) + raft.data(node.address.encode()))


def letter(words, certificate):
    """The message that shows these words, signed with that (certificate, key)."""
    der = subprocess.check_output(["openssl", "x509", "-in", certificate[0], "-outform", "DER"])
    body = raft.data(words) + raft.data(der)
    with open(certificate[0] + ".words", "wb") as out:
        out.write(b"watchfire: words of a node".ljust(32, b"\0") + body)
    signature = subprocess.check_output(["openssl", "dgst", "-sha256", "-sign", certificate[1], out.name])
    return struct.pack("<B", raft.SIGNED_HELLO) + raft.data(body + signature)


def brief(authority, name, uri, seconds):
    """A certificate that is good for so long, and its key."""
    base = os.path.join(authority.folder, "brief-" + name)
    _, key = authority.issue("brief-" + name, uri)
    end = time.strftime("%Y%m%d%H%M%SZ", time.gmtime(time.time() + seconds))
    with open(base + ".index", "w"), open(base + ".cnf", "w") as config:
        config.write("[ca]\ndefault_ca=x\n[x]\nnew_certs_dir=%s\ndatabase=%s.index\nrand_serial=yes\ndefault_md=sha256\n"
                     "policy=p\n[p]\ncommonName=supplied\n" % (authority.folder, base))
    subprocess.run(["openssl", "ca", "-batch", "-notext", "-config", base + ".cnf", "-cert", authority.ca, "-keyfile",
                    authority.ca_key, "-enddate", end, "-extfile", base + ".ext", "-in", base + ".csr", "-out", base + ".pem"], check=True, capture_output=True)
    return base + ".pem", key
