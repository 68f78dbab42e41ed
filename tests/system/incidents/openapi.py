#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Each node serves a valid OpenAPI document, and a client that oazapfts generates from it runs an incident."""
import json
import os
import pathlib
import subprocess

from harness.lib import Cli, Cluster, check, npm_folder, step

folder = pathlib.Path(npm_folder("openapi"))
TSC = "node_modules/.bin/tsc --strict --skipLibCheck --target es2022 --module node16".split()


def run(*command, **env):
    done = subprocess.run(command, cwd=folder, env=os.environ | env, stdout=subprocess.PIPE, text=True)
    check(done.returncode == 0, f"{command[0]} failed: {done.stdout}")
    return done.stdout


with Cluster() as c:
    c.start()
    step("all nodes serve the same valid document")
    served = {c.get(node, "/openapi.json")[1] for node in c.nodes}
    check(len(served) == 1, "the documents differ")
    text = served.pop()
    (folder / "openapi.json").write_text(text)
    run("node", "-e", "require('@apidevtools/swagger-parser').validate('openapi.json')")
    check(all(path["post"]["description"] for path in json.loads(text)["paths"].values()), "a description is empty")
    check("watchfire.internal" not in text, "the document has internal messages")

    step("the generated client runs an incident")
    run("node_modules/.bin/oazapfts", "openapi.json", "client.ts", "--optimistic", "--mergeReadWriteOnly")
    run(*TSC, "incident.ts")
    responses = json.loads(run(
        "node", "--input-type=module", "-e",
        "import { run } from './incident.js';"
        "console.log(JSON.stringify(await run(process.env.URL, process.env.TOKEN)))",
        URL="https://" + c.nodes[1].address, TOKEN=Cli(c).ok("token", "create", "client", "-q").strip(),
        NODE_EXTRA_CA_CERTS=c.ca))
    incident = responses["GetIncidentResponse"]["incident"]
    expected = {"title": "Checkout is slow", "state": "INCIDENT_STATE_RESOLVED", "lastSitrep": 1}
    check(expected.items() <= incident.items(), f"unexpected incident: {incident}")
    check(responses["ApiError"]["details"][0]["debug"]["reason"] == "REQUIRED", "the error has no reason")

    step("the responses have the documented types")
    (folder / "responses.ts").write_text("".join(
        f"export const {name}: import('./client.js').{name} = {json.dumps(value)};\n"
        for name, value in responses.items()))
    run(*TSC, "--noEmit", "responses.ts")
