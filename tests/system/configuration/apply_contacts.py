#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""apply validates the section contacts together with the other sections, before it changes anything."""
import json
import pathlib

from harness.lib import Cli, Cluster, check, step

USERS = [{"name": "yan", "role": "admin"}, {"name": "zoe", "role": "viewer"}]
EMAIL = {"name": "yan", "login_email": "yan@example.org"}
SMS = [{"channel": "sms", "address": "+15551230100"}]


def apply(client, contacts, *flags):
    file.write_text(json.dumps({"users": USERS, "contacts": contacts}, indent=1))
    return client("apply", str(file), *flags)


def check_refused(client, contacts):
    before = cli.ok("export")
    for flags in ["--dry-run"], ["-y"], ["-y", "--batches"]:
        code, out, err = apply(client, contacts, *flags)
        check(code != 0 and "pager.yaml:" in err and "Nothing was changed" in err and "Done" not in out, out + err)
    check(cli.ok("export") == before, "a part was applied")


with Cluster() as c:
    c.start()
    cli, ci, file = Cli(c), Cli(c), pathlib.Path(c.home, "pager.yaml")
    ci.argv[-4:] = ["--token", cli.ok("token", "create", "ci", "--role", "admin", "-q").strip()]
    c.settle()

    step("a token cannot set the login email of the admin that it creates")
    check_refused(ci, [EMAIL])

    step("a bad number, an unknown user, a viewer's phone and a shared address change nothing")
    check_refused(cli, [{"name": "yan", "methods": [{"channel": "sms", "address": "none"}]}])
    check_refused(cli, [dict(EMAIL, name="typo")])
    check_refused(cli, [{"name": "zoe", "methods": SMS}])
    check_refused(cli, [EMAIL, dict(EMAIL, name="zoe")])

    step("a new user's valid entry is applied, and the token can apply it again")
    for client, flag in (cli, "--dry-run"), (cli, "-y"), (ci, "-y"):
        code, _, err = apply(client, [dict(EMAIL, methods=SMS)], flag)
        check(code == 0 and ("1 person has contact methods to confirm" in err) == (flag == "-y"), err)

    step("the section is checked even if nothing else differs")
    check_refused(ci, [dict(EMAIL, login_email="other@example.org")])
print("ok")
