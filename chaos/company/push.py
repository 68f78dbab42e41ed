# SPDX-License-Identifier: Apache-2.0
"""Adds Bark and a web push service to the harness's mock providers."""
import base64
import json
from typing import Any

from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.kdf.hkdf import HKDF

from harness import providers

URL = "https://localhost"
KEY, AUTH = ec.generate_private_key(ec.SECP256R1()), bytes(range(16))
PUBLIC_KEY = KEY.public_key().public_bytes(serialization.Encoding.X962, serialization.PublicFormat.UncompressedPoint)
SUBSCRIPTION = dict(endpoint=URL + "/browser", p256dh=base64.b64encode(PUBLIC_KEY).decode(),
                    auth=base64.b64encode(AUTH).decode())


def decrypt(body: bytes) -> bytes:
    """Reads one record of RFC 8291."""
    salt, sender, ciphertext = body[:16], body[21:86], body[86:]
    shared = KEY.exchange(ec.ECDH(), ec.EllipticCurvePublicKey.from_encoded_point(ec.SECP256R1(), sender))
    secret = HKDF(hashes.SHA256(), 32, AUTH, b"WebPush: info\0" + PUBLIC_KEY + sender).derive(shared)
    key, nonce = (HKDF(hashes.SHA256(), size, salt, b"Content-Encoding: %s\0" % name).derive(secret)
                  for size, name in ((16, b"aes128gcm"), (12, b"nonce")))
    return AESGCM(key).decrypt(nonce, ciphertext, None).rstrip(b"\0")[:-1]


class Handler(providers._Handler):
    def do_POST(self) -> None:
        if self.path == "/browser":
            fields = json.loads(decrypt(self.rfile.read(int(self.headers["Content-Length"]))))
            self.world.keep("web_push", "browser", "\n".join(map(str, fields.values())))
            self.wfile.write(b"HTTP/1.1 201 Created\r\nContent-Length: 0\r\n\r\n")
        else:
            super().do_POST()

    def bark(self, fields: Any) -> dict[str, int]:
        if self.rest == "push":
            self.keep(fields["device_key"], fields["title"] + "\n" + fields["body"])
        return dict(code=200)
