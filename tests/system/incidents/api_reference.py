#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""The API reference has every method, its examples are valid requests, and its required fields are required."""
import html
import http.client
import json
import os
import pathlib
import re
import ssl
import subprocess
from typing import Any

from harness.lib import Cluster, check, step, watchfire

PROTOS = pathlib.Path(__file__).resolve().parents[3] / "proto/watchfire/v1"
# Methods that contact nobody in this cluster, whatever their example says.
HARMLESS = re.compile(r"\.(Incident|Alert|Postmortem|Status|Support|Change|Team)Service/|/(Get|List)")


def fetch(path: str, request: Any = None, token: str = "") -> tuple[int, str]:
    headers = {"content-type": "application/json"} | ({"authorization": "Bearer " + token} if token else {})
    body = None if request is None else json.dumps(request).replace("-42", "-1")
    connection.request("POST" if body else "GET", path, body, headers)
    response = connection.getresponse()
    return response.status, response.read().decode()


def crawl() -> dict[str, str]:
    found, waiting = {}, {"/docs/api"}
    while waiting:
        path = waiting.pop()
        status, found[path] = fetch(path)
        check(status == 200, path)
        waiting |= set(re.findall(r'href="(/docs/[^"#]+)', found[path])) - found.keys()
    return found


def example(service: str, method: str) -> str:
    match = re.search(f'<h2 id="{method}">.*?<pre[^>]*><code>(.*?)</code>', site["/docs/api/" + service], re.S)
    check(match and f"{service}/{method}" in match[1], f"{method} has no example")
    return html.unescape(match[1])


def run(command: str) -> bytes:
    env = {"PATH": os.environ["PATH"], "URL": "https://" + c.nodes[0].address, "TOKEN": c.token, "CURL_CA_BUNDLE": c.ca}
    return subprocess.check_output(command + " --silent", shell=True, env=env)


with Cluster(1) as c:
    c.start()
    connection = http.client.HTTPSConnection(c.nodes[0].address, context=ssl.create_default_context(cafile=c.ca))

    step("every method has a curl example, without a login, and all links work")
    site = crawl()
    sources = "".join(path.read_text() for path in PROTOS.glob("*.proto"))
    for service, body in re.findall(r"^service (\w+) \{(.*?)^\}", sources, re.S | re.M):
        for method in re.findall(r"^  rpc (\w+)", body, re.M):
            example(service, method)
    check(fetch("/docs/api/Nothing")[0] == 404, "an unknown page exists")
    check(b"INC-2" in run(example("IncidentService", "DeclareIncident")), "the example declares nothing")
    check(run(example("LogService", "ExportLog")).endswith(b"\2\0\0\0\2{}"), "the stream's example fails")

    step("the index opens with the common tasks, and has the groups and words of the CLI's help")
    index = site["/docs/api"]
    headings = re.findall(r"<h2[^>]*>(.*?)</h2>", index)
    help_text = subprocess.check_output([watchfire.binary("watchfire"), "help"], text=True)
    positions = [help_text.index("\n" + group) for group in headings[2:-1]]
    check(headings[0] == "Common tasks" and len(positions) > 5 and positions == sorted(positions), str(headings))
    for page, method in re.findall(r'href="(/docs/api/\w+)#(\w+)"', index):
        check(f'id="{method}"' in site[page], f"{page} has no {method}")
    listed = re.findall(r'<tr><td><a href="[^"]*#(\w+)"', index)
    check(sorted(listed) == sorted(re.findall(r"^  rpc (\w+)", sources, re.M)), "not every method is listed once")
    check("Take ownership of a resource" in index and "Vouch" not in index, "a method has its comment")
    check(re.search("The longest wait for a cause.*1 second to 1 day", site["/docs/api/Service"]),
          "a field's help or limit")

    step("required and output-only fields are marked")
    document = json.loads(fetch("/openapi.json")[1])
    schemas = document["components"]["schemas"]
    for name, required in dict(DeclareIncidentRequest=["title"], AddNoteRequest=["incidentId", "text"], Team=["name"],
                               CreateTeamRequest=["team"], ListAlertsRequest=None).items():
        check(schemas[name].get("required") == required, name)
    team = schemas["Team"]["properties"]
    check(team["updatedAt"]["readOnly"] and "readOnly" not in team["revision"] | team["members"], str(team))

    step("every example parses, and fails without a required field")
    for method, request in (("PolicyService/CreatePolicy", {"policy": {"name": "p", "steps": [{"users": ["root"]}]}}),
                            ("ServiceService/CreateService", {"service": {"name": "example", "policy": "p"}}),
                            ("AlertService/TriggerAlert", {"service": "example", "signal": {"summary": "Down"}})):
        check(fetch("/watchfire.v1." + method, request, c.token)[0] == 200, method)
    problems = []
    for path, item in document["paths"].items():
        content = item["post"]["requestBody"]["content"]["application/json"]
        status, text = fetch(path, content["example"])  # a node parses a request before it asks for a credential
        if status != 401:
            problems.append(f"{path}: {text}")
        for field in schemas[content["schema"]["$ref"].split("/")[-1]].get("required", []):
            rest = {key: value for key, value in content["example"].items() if key != field}
            if HARMLESS.search(path) and fetch(path, rest, c.token)[0] == 200:
                problems.append(f"{path}: {field} is optional, so its comment must name the default")
    check(not problems, "\n".join(problems))

    step("enums have short spellings, and an error lists them")
    declare = "/watchfire.v1.IncidentService/DeclareIncident"
    check("SEVERITY_SEV2" in fetch(declare, {"title": "Short", "severity": "sev2"}, c.token)[1], "sev2 is refused")
    for wrong in "sev9", "", 99:
        status, text = fetch(declare, {"title": "Wrong", "severity": wrong}, c.token)
        check(status == 400 and "use one of SEV1, SEV2, SEV3" in text, text)
