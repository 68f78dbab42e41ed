# SPDX-License-Identifier: Apache-2.0
"""Sends requests as a well-behaved client does: it retries at the next server until one accepts."""
import contextlib
import http.client
import json
import random
import ssl
import time
import uuid
from typing import Any

HOSTNAME = "page.example.test"
PUBLIC_URL = "https://" + HOSTNAME
TIMEOUT_S = 5
PATIENCE_S = 240  # longer than any loss of a server or the quorum


class Client:
    """Each thread needs its own client."""

    def __init__(self, cluster: Any, seed: str) -> None:
        self.nodes, self.rng = cluster.nodes, random.Random(seed)
        self.tls = ssl.create_default_context(cafile=cluster.ca)
        self.tls.load_cert_chain(*cluster.admin)
        self.spooled = False  # the latest request was accepted without a quorum
        self.timed_out = False  # since the last await_all_servers()

    def post_once(self, node: Any, path: str, body: str | bytes, headers: dict[str, str]) -> tuple[int, bytes]:
        try:
            with contextlib.closing(http.client.HTTPSConnection(node.admin, context=self.tls, timeout=TIMEOUT_S)) as c:
                c.request("POST", path, body, {"Content-Type": "application/json", **headers})
                response = c.getresponse()
                self.spooled = response.headers["watchfire-durability"] == "node"
                return response.status, response.read()
        except (OSError, http.client.HTTPException) as error:
            self.timed_out |= isinstance(error, TimeoutError) and "handshake" not in str(error)
            return 503, str(error).encode()

    def post(self, path: str, body: str | bytes, headers: dict[str, str], retry_404: bool = False,
             only: Any = None) -> bytes:
        end, order = time.monotonic() + PATIENCE_S, [only] if only else self.rng.sample(self.nodes, len(self.nodes))
        while True:
            for node in order:
                status, text = self.post_once(node, path, body, headers)
                if status < 300:
                    return text
                if time.monotonic() > end or not (status >= 500 or status == 429 or (status == 404 and retry_404)):
                    raise OSError(f"{path} at {node.name}: {status} {text.decode()}")
            time.sleep(2)

    def call(self, method: str, **request: Any) -> Any:
        """Not every server knows a spooled alert, so a response to an alert is also retried after a 404."""
        if "/List" not in method:
            request["requestId"] = uuid.uuid4().hex
        return json.loads(self.post("/watchfire.v1." + method, json.dumps(request), {}, "alertId" in request))

    def create(self, kind: str, **fields: Any) -> Any:
        return self.call(f"{kind}Service/Create{kind}", **{kind[0].lower() + kind[1:]: fields})

    def await_all_servers(self) -> None:
        """Returns when every server has applied all earlier writes."""
        for node in self.nodes:
            self.post("/watchfire.v1.TeamService/ListTeams", "{}", {}, only=node)
        self.timed_out = False
