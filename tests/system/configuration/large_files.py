#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A file with more than 1,000 changes of a kind is validated whole, and applied in batches."""
import json
import pathlib
import subprocess
import time

from harness.lib import Cli, Cluster, check, step, wait_for

N = 2500
TOMORROW = time.strftime("%Y-%m-%dT%H:%M:00Z", time.gmtime(time.time() + 86400))


def write(**sections):
    file.write_text(json.dumps(sections, indent=1))
    return str(file)


def count(prefix):
    return cli.ok("export").count("- name: " + prefix)


with Cluster() as c:
    c.start()
    cli, file = Cli(c), pathlib.Path(c.home, "all.yaml")
    cli.argv[2] = c.others(c.leader())[0].address
    services = [{"name": "svc%d" % i, "team": "ops"} for i in range(N)]
    teams = [{"name": "ops"}]

    step("a mistake at the end of the file changes nothing, nor does a dry run")
    code, _, err = cli("apply", "-y", write(teams=teams, services=services + [{"name": "last", "team": "typo"}]))
    check(code != 0 and "all.yaml:" in err and 'no team "typo"' in err and "Nothing was changed" in err, err)
    check("valid" in cli.ok("apply", "--dry-run", write(teams=teams, services=services)), "the dry run failed")
    check(count("svc") == count("ops") == 0, "something was created")

    step("apply announces batches, and a second run finishes an interrupted one")
    with subprocess.Popen([*cli.argv, "apply", "-y", file], env=cli.env, text=True, stdout=subprocess.DEVNULL,
                          stderr=subprocess.PIPE) as running:
        check("If apply is interrupted" in running.stderr.readline(), "batches were not announced")
        wait_for("the first batch", lambda: cli("service", "show", "svc0")[0] == 0, 60, 0.01)
        running.kill()
    c.settle()
    print("%d of %d services exist" % (count("svc"), N))
    cli.ok("apply", "-y", str(file))
    check(count("svc") == N, "services are missing")
    check("Nothing to change" in cli.ok("apply", "-y", str(file)), "the cluster differs from the file")

    step("1,000 changes of a section are atomic, and more go in batches unless --atomic is given")
    for n, flags, batches in ((251, [], False), (1000, [], False), (1001, [], True), (1002, ["--atomic"], False)):
        code, _, err = cli("apply", "-y", *flags, write(services=[dict(s, display_name=str(n)) for s in services[:n]]))
        check(code == 0 and ("in batches" in err) == batches, err)
        check(("Pages may be delayed" in err) == (n >= 1000 and not batches), err)

    step("a team is deleted after its services have moved or gone")
    code, _, err = cli(
        "apply", "-y", "--prune", write(teams=[{"name": "sre"}], services=[{"name": "svc0", "team": "sre"}]))
    check(code == 0 and "in batches" in err and count("svc") == 1 and count("ops") == 0, err)

    step("the last of 32 layers puts its user on call")
    users = [{"name": "u%d" % i} for i in range(32)]
    layers = [{"users": [u["name"]], "unit": "week", "first_handover": "2026-01-05T09:00"} for u in users]
    for layer in layers[:-1]:
        layer["hours"] = [{"starts": "09:00", "ends": "17:00",
                           "weekdays": ["monday", "tuesday", "wednesday", "thursday", "friday"]}]
    schedule = {"name": "deep", "time_zone": "UTC", "layers": layers}
    cli.ok("apply", "-y", "--batches", write(users=users, schedules=[schedule]))
    check(json.loads(cli.ok("oncall", "now", "deep", "--json"))["onCall"][0]["users"] == ["u31"], "u31 is not on call")
    code, _, err = cli("apply", "-y", write(schedules=[dict(schedule, layers=layers + layers[:1])]))
    check(code != 0 and "33 layers, at most 32" in err, err)

    step("validation sees the schedules that exist, and leaves no file behind")
    cli.ok("apply", "-y", "--batches", write(overrides=[{"schedule": "deep", "user": "u0", "ends_at": TOMORROW}]))
    check(not list(pathlib.Path(c.home).rglob("plan-*")), "a scratch file is left")
print("ok")
