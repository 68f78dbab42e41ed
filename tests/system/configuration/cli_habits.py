#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""What users of gh and kubectl expect: contexts, a raw API command, uniform verbs and flags, and completed names."""
import concurrent.futures
import json
import os
import pathlib
import shlex
import subprocess
import sys

from harness.lib import Cli, Cluster, check, step, watchfire

USAGE, NOT_FOUND, DENIED = 2, 4, 5
BINARY = watchfire.binary("watchfire")


def run(line: str, code: int = 0, shows: str = "", stdin: str = "", **variables: str) -> str:
    done = subprocess.run([BINARY, *shlex.split(line)], env=env | variables, cwd=home, input=stdin, text=True,
                          capture_output=True, timeout=120)
    said = done.stdout + done.stderr
    check(done.returncode == code and shows in said, f"{line}: wanted {code} {shows!r}: {done.returncode} {said}")
    return done.stdout


def prints(line: str, words: str, **variables: str) -> None:
    got = run(line, **variables).split()
    check(got == words.split(), f"{line} printed {got}, not {words!r}")


def contexts() -> None:
    step("contexts")
    Cli(prod).ok("service", "create", "checkout")
    Cli(staging).ok("service", "create", "sandbox")
    (home / "prod.yaml").write_text(json.dumps(dict(endpoints=[prod.nodes[0].address], ca=prod.ca,
                                                    cert=prod.admin[0], key=prod.admin[1])))
    token = Cli(staging).ok("token", "create", "t", "--role", "viewer", "-q").strip()
    (home / "a: #token").write_text(token)
    run("context add prod prod.yaml", shows="context use prod")
    run(f"context add stage -e {staging.nodes[0].address} --ca {staging.ca} --token '@a: #token'")
    check((home / "watchfire/config-stage.yaml").stat().st_mode & 0o077 == 0, "others can read the credentials")
    run("service list", USAGE, "no server is configured")
    run("context use stage")
    run("context rename stage staging")
    run("context add stage", shows="login URL --context stage")
    prints("context current", "staging")
    run("context current", shows="WATCHFIRE_ENDPOINTS is set", WATCHFIRE_ENDPOINTS=prod.nodes[0].address)
    run(f"login https://{prod.nodes[0].address} --no-browser", USAGE, "would replace the login")
    prints("service list -q", "sandbox")
    run("context use prod", shows="WATCHFIRE_TOKEN is set", WATCHFIRE_TOKEN=token)
    prints("service list -q", "checkout")
    prints("service list -q", "sandbox", WATCHFIRE_CONTEXT="staging")
    prints("service list -q --context staging", "sandbox", WATCHFIRE_CONFIG="prod.yaml",
           WATCHFIRE_ENDPOINTS=prod.nodes[0].address)
    check(token not in run("context list --json", shows=staging.nodes[0].address), "the list shows a token")
    for line, error in (("service list --context prd", 'no context "prd"'), ("context use prd", "no context"),
                        ("whoami --context prod --config prod.yaml", "not both"), ("context add prod", "exists"),
                        ("context add ../x", "not a context name"), ("context add x -e nowhere", "HOST:PORT"),
                        ("context rm prod", "is the current context"), ("whoami --context default", "no server"),
                        ("event --routing-key k --summary s --spool spool", "no server is configured")):
        run(line, USAGE, error)
    run("context delete stage")
    run("context list", shows='"stage" does not exist', WATCHFIRE_CONTEXT="stage")
    prints("contexts ls -q", "default prod staging")
    with concurrent.futures.ThreadPoolExecutor(6) as pool:
        list(pool.map(run, [f"context add c{i} prod.yaml" for i in range(6)]))
    check(len(run("context list -q").split()) == 9, "a concurrent change was lost")
    for line in "context add only", "context delete only", "context list":
        run(line, XDG_CONFIG_HOME=str(home / "empty"))


def api() -> None:
    step("watchfire api")
    run("user create ada responder")
    run("api", shows="TeamService/ListTeams\n")
    create = "api CreateTeam -f team.name=web -f team.members=ada -f team.members[]=root -f team.restricted=true " \
             "-f 'team.displayName=1, \"a\"=b' --request-id once"
    team = json.loads(run(create))["team"]
    check((team["members"], team["restricted"], team["displayName"]) == (["ada", "root"], True, '1, "a"=b'), str(team))
    check(json.loads(run(create))["team"] == team, "the retry was applied again")
    run("api /watchfire.v1.TeamService/CreateTeam --input -", stdin='{"team": {"name": "db"}}')
    run("""api teamservice.createteam -d '{"team": {"name": "x"}}' -f team.name=ops --yaml""", shows="name: ops")
    run("api ListTeams -f page_size=1", shows="nextPageToken")
    joined = json.loads(run("api ListTeams -f page_size=1 --paginate"))
    check([t["name"] for t in joined["teams"]] == ["db", "ops", "web"] and "nextPageToken" not in joined, str(joined))
    check(len([json.loads(line) for line in run("api ExportLog").splitlines()]) > 0, "the stream is empty")
    run("api DeclareIncident -f title=Down -f severity=sev2", shows="SEVERITY_SEV2")
    run("api GetTeam -f name=nope", NOT_FOUND)
    run("api CreateTeam -f team.name=x --context staging", DENIED)
    for line, error in (("Teams", "no method"), ("GetTeam -f nme=x", "its fields: name"), ("GetTeam -f x", "NAME="),
                        ("GetTeam -d {", "invalid JSON"), ("GetTeam -d []", "object"), ("GetTeam -f []=x", "no field"),
                        ("GetTeam -f name.x=1", "whole value"), ("ListTeams -f page_size=many", "page")):
        run("api " + line, USAGE, error)


def aliases(incident: str) -> None:
    step("the same verbs and flags on every noun")
    run("service edit --service checkout --runbook-url https://example.test/r")
    run("services describe checkout", shows="https://example.test/r")
    run("service view checkout --service other", USAGE, "given twice")
    run("schedule add primary --time-zone UTC --user ada --every week --start 2026-01-05T09:00")
    check(json.loads(run("token add ci --user ada --json"))["token"]["owner"] == "ada", "the wrong owner")
    run("contact list --user ada")
    run("contact list --user nobody", NOT_FOUND, "nobody")
    run("user new bo viewer")
    run("user delete bo", USAGE, "repeat it with -y")
    run("user delete bo -y")
    prints("users ls -q", "ada root")
    run("cluster delete x", USAGE, "has no command")
    note = run(f"note create --incident {incident} Rolled back -q")
    prints(f"note list {incident} -q", note)
    run(f"impact show {incident}", shows="No impact")
    for noun, write, shown in (("note", "add {} Second", "Rolled back"), ("vendor", "update {} aws 77 open", "aws"),
                               ("impact", "update {} --customers 120", "120"), ("role", "offer {} comms ada", "ada"),
                               ("link", "add {} https://example.test/d", "example.test/d")):
        run(f"{noun} {write.format(incident)}")
        for verb in "list", "show":
            run(f"{noun} {verb} {incident}", shows=shown)
    run(f"incident confirm {incident}")
    newer = run("incident declare Over -q").strip()
    run(f"incident resolve {newer}")
    prints("incident list --state confirmed -n 1 -q", incident)
    prints("incident list --state resolved,confirmed -q", f"{newer} {incident}")
    run("incident list --state bad", USAGE, "investigating")


def completion(incident: str) -> None:
    step("names in bash, zsh and fish")
    lines = {"service show ": "checkout", "--context staging services get ": "sandbox", "oncall take p": "primary",
             "alert list --service=c": "--service=checkout", "team update web --member root,a": "root,ada",
             "service update checkout --owner team:w": "team:web", f"ic offer {incident} a": "ada",
             "context use st": "staging"}
    subprocess.run([sys.executable, pathlib.Path(__file__).resolve().parents[2] / "cli/completion.py", BINARY,
                    *[x for line, word in lines.items() for x in ("watchfire " + line, word)]], env=env, check=True)
    for line, words in {"service create ": "", "team rm ": "db ops web", "user remove a": "ada",
                        "contact list --user r": "root", "key create ": "checkout", "schedule show ": "primary",
                        "policy create p --step schedule:": "schedule:primary",
                        "brief ": run("incident list --open -q")}.items():
        prints(f"__complete 'watchfire {line}'", words)
    staging.nodes[0].process.kill()
    prints("__complete 'watchfire --context staging service show '", "")


with Cluster(1) as prod, Cluster(1) as staging:
    prod.start()
    staging.start()
    home = pathlib.Path(prod.home)
    env = {k: v for k, v in os.environ.items() if not k.startswith("WATCHFIRE")}
    env.update(HOME=str(home), XDG_CONFIG_HOME=str(home), WATCHFIRED_DIR=str(home / "none"))
    contexts()
    api()
    declared = run("incident declare Slow -q").strip()
    aliases(declared)
    completion(declared)
print("ok")
