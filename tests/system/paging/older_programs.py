#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""What programs for earlier releases rely on: verification codes, waivers, kept fields and stakeholders' privacy."""
import http.client
import json
import pathlib
import re
import uuid

from harness.lib import Cli, check, step
from harness.pager_cluster import Pager

V1, V2, V3 = ({"User-Agent": "watchfire/0.%d.0" % minor} for minor in (1, 2, 3))


def call_as(headers, method, **request):
    connection = http.client.HTTPSConnection(c.leader().admin, context=c.tls, timeout=60)
    connection.request("POST", "/watchfire.v1." + method, json.dumps(request),
                       {"Content-Type": "application/json", **headers})
    response = connection.getresponse()
    answer = json.load(response)
    check(response.status == 200, "%s: %s" % (method, answer))
    return answer


def apply_as(headers, **resource):
    name = uuid.uuid4().hex
    call_as(headers, "ConfigService/StageChanges", name=name,
            changes=[{"config": dict(resource, action="CONFIG_ACTION_UPDATED")}])
    call_as(headers, "ConfigService/ApplyChanges", name=name, staged=1)


def verification_codes():
    step("a verification code is the text's last word, its only digits, and a field")
    script, variables = pathlib.Path(c.world.programs, "ring"), pathlib.Path(c.world.programs, "ring.variables")
    script.write_text(script.read_text().replace(
        "\n", '\necho "$WATCHFIRE_PAGE_CONTACT_ID $WATCHFIRE_PAGE_CODE" >"$0.variables"\n', 1))
    for channel in "exec", "webhook":
        c.provider(channel, channel)
        contact = cli.ok("contact", "add", channel, "to-" + channel, "-q").strip()
        message = c.take("to-" + channel)
        code = message.text.split()[-1]
        check(code == re.sub(r"\D", "", message.text), message.text)
        if channel == "exec":
            fields = tuple(variables.read_text().split())
        else:
            fields = message.fields["contact_id"], message.fields["code"]
        check(fields == (contact, code), str(fields))
        cli.ok("contact", "verify", contact, code)

    step("a repeated code says so, and is still the last word")
    c.world.faults["twice"] = [(500, {})]
    cli.ok("contact", "add", "webhook", "twice")
    first, second = c.take("twice").text, c.take("twice").text
    check(second == "(may be a repeat) " + first, second)


def waivers():
    step("evidence for every item lets a service advance, with a warning")
    cli.ok("service", "create", "shop", "--stage", "development")
    for point in cli.ok("service", "checklist", "shop", "-q").split():
        cli.ok("service", "check", "shop", point, "--evidence", "See the wiki")
    code, _, err = cli("service", "advance", "shop")
    check(code == 0 and err.count("warning:") == 2 and "It has no runbook" in err, err)
    check(cli.ok("service", "checklist", "shop").count("waived") == 2, "the checklist hides the waivers")


def schedule(user, **more):
    layer = dict(users=[user], unit="TURN_UNIT_DAY", firstHandover="2026-01-05T12:00", **more)
    return dict(name="ops", timeZone="UTC", layers=[dict(layer, hours=[dict(
        weekdays=["WEEKDAY_MONDAY"], starts="12:00", ends="17:00")])])


def check_layer(user, zone, end):
    layer = c.call("ScheduleService/GetSchedule", name="ops")["schedule"]["layers"][0]
    check((layer["users"], layer.get("timeZone")) == ([user], zone), str(layer))
    shifts = c.call("ScheduleService/GetShifts", schedule="ops")["shifts"]
    check(any(end in shift["endsAt"] for shift in shifts if shift.get("users") == [user]), str(shifts))


def kept_fields():
    step("a layer keeps its time zone and its shifts, unless the client knows the field")
    for user in "ada", "bo":
        c.person(user)
    c.call("ScheduleService/CreateSchedule", schedule=schedule("ada", timeZone="Asia/Tokyo"))
    for headers, user in (V1, "bo"), (V2, "ada"), ({"Watchfire-Schema": "3"}, "bo"):
        call_as(headers, "ScheduleService/UpdateSchedule", schedule=schedule(user), updateMask="layers")
        check_layer(user, "Asia/Tokyo", "T08:00")
    apply_as(V2, schedule=schedule("ada"))
    check_layer("ada", "Asia/Tokyo", "T08:00")
    for headers in V3, {}, {"Watchfire-Schema": "-1x"}:
        call_as(headers, "ScheduleService/UpdateSchedule", schedule=schedule("bo"), updateMask="layers")
        check_layer("bo", None, "T17:00")
        c.call("ScheduleService/UpdateSchedule", schedule=schedule("ada", timeZone="Asia/Tokyo"), updateMask="layers")

    step("a change set clears only the fields that its client knows")
    press = dict(name="press", emails=["press@example.org"], disabled=True)
    c.call("StakeholderService/CreateStakeholder", stakeholder=dict(
        press, noLinks=True, timeZone="Asia/Tokyo", noInternalPostmortems=True))
    newer = {"noLinks", "timeZone", "noInternalPostmortems"}
    for headers, kept in (V2, newer), (V3, {"noInternalPostmortems"}), ({}, set()):
        apply_as(headers, stakeholder=dict(press, manager="ada"))
        stored = c.call("StakeholderService/GetStakeholder", name="press")["stakeholder"]
        check(newer & set(stored) == kept, str(stored))

    step("single sign-on keeps its teams, but not for another issuer")
    cli.ok("team", "create", "sre")
    oidc = dict(issuer="https://127.0.0.1/a", clientId="pager", suffix="@example.org")
    c.call("SessionService/SetOidc", oidc=dict(oidc, groupTeams=[dict(group="sre", team="sre")]))
    for issuer, kept in (oidc["issuer"], True), ("https://127.0.0.1/b", False):
        stored = call_as(V2, "SessionService/SetOidc", oidc=dict(oidc, issuer=issuer, displayName="Login"))["oidc"]
        check(("groupTeams" in stored) == kept, str(stored))


def stakeholders():
    step("a stakeholder from 0.2.0 gets no link, also after its file is applied")
    c.provider("email", "email")
    partner = dict(name="partner", emails=["partner@example.org"])
    call_as(V2, "StakeholderService/CreateStakeholder", stakeholder=partner)
    file = pathlib.Path(c.home, "pager.yaml")
    file.write_text(json.dumps({"stakeholders": [dict(partner, display_name="Partner"),
                                                 dict(name="staff", emails=["staff@example.org"])]}))
    cli.ok("apply", "-y", str(file))
    for command in ("declare", "Checkout fails"), ("confirm", "1"), ("resolve", "1"):
        cli.ok("incident", *command)
        check("/u/" in c.take("staff@example.org").text, "the new stakeholder has no link")
        check("/u/" not in c.take("partner@example.org").text, "the old stakeholder has a link")

    step("publishing names who gets the internal text")
    for part in "happened", "remedy":
        cli.ok("postmortem", part, "1", "gooseberry")
    for flags in ["--dry-run"], []:
        out = cli.ok("postmortem", "publish", "1", *flags)
        check(re.search(r"internal text .* sent to:\n  staff@.*\n.*turned off for:\n  partner@", out), out)
    check("gooseberry" in c.take("staff@example.org").text, "the post-mortem was not sent")

    step("after the opt-in, the partner's next email is the next publication")
    cli.ok("stakeholder", "update", "partner", "--links", "--internal-postmortems")
    cli.ok("postmortem", "remedy", "1", "quince")
    cli.ok("postmortem", "publish", "1", "--notify", "always")
    for address in "partner@example.org", "staff@example.org":
        check("quince" in c.take(address).text, address + " got an extra email")


with Pager() as c:
    c.start()
    cli = Cli(c)
    verification_codes()
    waivers()
    kept_fields()
    stakeholders()
print("ok")
