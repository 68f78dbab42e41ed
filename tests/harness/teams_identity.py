# SPDX-License-Identifier: Apache-2.0
"""The part of the Teams mock (teams.py) that issues tokens: Entra's token endpoint for the bot, and the Bot Framework's
keys, with which it signs the requests to the bot.

It follows "Authentication with the Bot Connector API" on Microsoft Learn."""
import base64
import json
import secrets
import time

from aiohttp import web
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import padding, rsa

TENANT, CLIENT = "7e4a4700-0000-4000-8000-00000000ac3e", "c11e4700-0000-4000-8000-000000000b07"
CLIENT_SECRET = "mock~client+secret&0123456789_=.abcdefgh"  # with characters that a form must encode
ISSUER, SCOPE = "https://api.botframework.com", "https://api.botframework.com/.default"
METADATA_PATH, KEYS_PATH = "/v1/.well-known/openidconfiguration", "/v1/.well-known/keys"


def base64url(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


class Key:
    def __init__(self, endorsements=("skype", "msteams"), key_id=None):
        self.id, self.endorsements = key_id or secrets.token_urlsafe(20), list(endorsements)
        self._private = rsa.generate_private_key(65537, 2048)

    def as_json(self):
        modulus = self._private.public_key().public_numbers().n.to_bytes(256, "big")
        return dict(kty="RSA", use="sig", kid=self.id, x5t=self.id, n=base64url(modulus), e="AQAB",
                    endorsements=self.endorsements)

    def sign(self, claims, algorithm="RS256"):
        """The algorithm "none" leaves the signature out."""
        header = dict(alg=algorithm, kid=self.id, x5t=self.id, typ="JWT")
        text = ".".join(base64url(json.dumps(part).encode()) for part in (header, claims))
        signature = self._private.sign(text.encode(), padding.PKCS1v15(), hashes.SHA256())
        return "%s.%s" % (text, "" if algorithm == "none" else base64url(signature))


class Identity:
    """keys are the published keys; the last one signs. Microsoft publishes hundreds, in over a megabyte, so the mock
    pads its list. tokens has the expiry time of each token that the bot was given."""

    def __init__(self):
        self.keys, self.tokens = [Key(["webchat", "directline"]), Key()], {}
        self.client_secret, self.token_seconds, self.key_requests = CLIENT_SECRET, 3599, 0

    def token(self, key=None, algorithm="RS256", **claims):
        """Returns the token of a request to the bot. A claim that is None is left out."""
        now = int(time.time())
        claims = {**dict(serviceurl=self.service_url, nbf=now, exp=now + 3600, iss=ISSUER, aud=CLIENT), **claims}
        return (key or self.keys[-1]).sign({k: v for k, v in claims.items() if v is not None}, algorithm)

    def bad_tokens(self):
        """Returns tokens that a bot must refuse, by what is wrong with them."""
        now = int(time.time())
        return {
            "another audience": self.token(aud="07e40000-0000-4000-8000-000000000b07"),
            "no audience": self.token(aud=None),
            "another issuer": self.token(iss=self.url),
            "another service URL": self.token(serviceurl=self.url + "/amer/"),
            "no service URL": self.token(serviceurl=None),
            "expired ten minutes ago": self.token(nbf=now - 4200, exp=now - 600),
            "valid in ten minutes": self.token(nbf=now + 600),
            "a key that is not published": self.token(Key()),
            "another key under a published ID": self.token(Key(key_id=self.keys[-1].id)),
            "a key that is not endorsed for Teams": self.token(self.keys[0]),
            "no signature": self.token(algorithm="none")}

    def _identity_routes(self):
        return [web.post("/{tenant}/oauth2/v2.0/token", self._on_token), web.get(METADATA_PATH, self._on_metadata),
                web.get(KEYS_PATH, self._on_keys)]

    async def _on_metadata(self, request):
        return web.json_response(dict(
            issuer=ISSUER, authorization_endpoint=self.url + "/invalid", jwks_uri=self.url + KEYS_PATH,
            id_token_signing_alg_values_supported=["RS256"], token_endpoint_auth_methods_supported=["private_key_jwt"]))

    async def _on_keys(self, request):
        self.key_requests += 1
        others = [dict(self.keys[0].as_json(), kid="other-%d" % i, x5c=["A" * 3000]) for i in range(300)]
        return web.json_response(dict(keys=others + [key.as_json() for key in self.keys]))

    async def _on_token(self, request):
        form = await request.post() if request.content_type == "application/x-www-form-urlencoded" else {}
        for wrong, status, error, code, text in (
                (request.match_info["tenant"].lower() != TENANT, 400, "invalid_request", 90002, "Tenant not found."),
                (form.get("grant_type") != "client_credentials", 400, "unsupported_grant_type", 70003,
                 "The grant type is not supported."),
                (form.get("client_id", "").lower() != CLIENT, 400, "unauthorized_client", 700016,
                 "The application was not found in the directory."),
                (form.get("client_secret") != self.client_secret, 401, "invalid_client", 7000215,
                 "Invalid client secret provided."),
                (form.get("scope") != SCOPE, 400, "invalid_scope", 70011, "The scope is not valid.")):
            if wrong:
                return web.json_response(dict(error=error, error_codes=[code], error_description=(
                    "AADSTS%d: %s\r\nTrace ID: %s" % (code, text, secrets.token_hex(16)))), status=status)
        token = "eyJ" + secrets.token_urlsafe(1200)  # as long as Entra's
        self.tokens[token] = time.monotonic() + self.token_seconds
        return web.json_response(dict(token_type="Bearer", expires_in=self.token_seconds,
                                      ext_expires_in=self.token_seconds, access_token=token))

    def _is_authorized(self, request):
        scheme, _, token = request.headers.get("Authorization", "").partition(" ")
        return scheme == "Bearer" and self.tokens.get(token, 0) > time.monotonic()
