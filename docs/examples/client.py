#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""A client of Watchfire with nothing but Python's standard library: a change that is done once however often
it is sent, and a watch that goes on at another node. docs/reference/api-clients.md explains it.

usage: client.py CA CERT KEY HOST:PORT [HOST:PORT...]"""
import http.client
import json
import random
import ssl
import struct
import sys
import time
import uuid

# Nothing was done, or a repetition with the same request id is done once.
REPEATED = ("unavailable", "deadline_exceeded")
LOST = (OSError, http.client.HTTPException)  # the connection, a timeout


class Refused(Exception):
    def __init__(self, error):
        detail = error.get("details", [{}])[0].get("debug", {})
        super().__init__("%s (%s)" % (error.get("message"), detail.get("reason") or error["code"]))
        self.passes = error["code"] in REPEATED or detail.get("reason") == "UNKNOWN_OUTCOME"


class Client:
    def __init__(self, ca, cert, key, endpoints):
        self.context = ssl.create_default_context(cafile=ca)
        self.context.load_cert_chain(cert, key)
        self.endpoints = list(endpoints)

    def send(self, method, kind, body, seconds):
        host, port = self.endpoints[0].rsplit(":", 1)
        node = http.client.HTTPSConnection(host, int(port), timeout=seconds, context=self.context)
        node.request("POST", "/watchfire.v1." + method, body, {"content-type": kind})
        return node.getresponse()

    def elsewhere(self, tries):
        """The next node; after each round of all of them a pause, which doubles up to two seconds."""
        self.endpoints.append(self.endpoints.pop(0))
        if tries % len(self.endpoints) == 0:
            time.sleep(random.uniform(0, min(2, 0.05 * 2 ** (tries // len(self.endpoints)))))

    def call(self, method, request, seconds=30):
        end, tries = time.monotonic() + seconds, 0
        while True:
            try:
                answer = self.send(method, "application/json", json.dumps(request), 5)
                body = json.loads(answer.read())
                if answer.status == 200:
                    return body
                raise Refused(body)
            except (Refused, *LOST) as error:
                tries += 1
                if time.monotonic() > end or not getattr(error, "passes", True):
                    raise
                self.elsewhere(tries)

    def watch(self, incident, after="0"):
        """Every event after that one, each once."""
        place, tries = {"afterSeq": after}, 0
        while True:
            try:
                request = json.dumps({"incidentId": incident, **place}).encode()
                # A stream's messages stand behind a byte of flags and their length. A sign of life comes
                # every five seconds: after 15 without one the node is lost.
                answer = self.send("LogService/WatchEvents", "application/connect+json",
                                   struct.pack(">BI", 0, len(request)) + request, 15)
                while head := answer.read(5):
                    flags, size = struct.unpack(">BI", head)
                    message = json.loads(answer.read(size))
                    if flags & 2 and "error" in message:  # the last one
                        raise Refused(message["error"])
                    if "event" in message:
                        event, tries = message["event"], 0
                        place = {"afterSeq": event["seq"], "afterHash": event["hash"]}
                        yield event
            except (Refused, *LOST) as error:
                if not getattr(error, "passes", True):
                    raise
            tries += 1
            self.elsewhere(tries)


def main():
    if len(sys.argv) < 5:
        sys.exit(__doc__)
    client = Client(*sys.argv[1:4], sys.argv[4:])
    declared = client.call("IncidentService/DeclareIncident", {
        "requestId": uuid.uuid4().hex, "title": "An example in Python", "severity": "SEVERITY_SEV4"})
    incident = declared["incident"]["id"]
    print("declared %s, commander %s" % (incident, declared["incident"]["commander"]))
    noted = client.call("IncidentService/AddNote", {
        "requestId": uuid.uuid4().hex, "incidentId": incident, "text": "Nothing is broken."})
    print("noted as event %s" % noted["seq"])
    for event in client.watch(incident):
        print("event %s: %s" % (event["seq"], event.get("announcement") or event.get("text") or
                                event["note"]["text"]), flush=True)
        if event["seq"] == noted["seq"]:
            break


if __name__ == "__main__":
    main()
