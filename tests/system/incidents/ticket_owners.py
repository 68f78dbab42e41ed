#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""What a ticket reveals, and how it reaches its owner: public repositories, secrets, assignees, due dates, shared
tickets, the tracker's test, a renamed repository and the rate limit."""
import datetime
import subprocess
import time

from harness.http_mock import Response
from harness.lib import Cli, InitCluster, check, step, wait_for
from harness.pages import Pager
from harness.trackers import ACCOUNT, TOKEN, GitHub, JiraCloud, JiraDataCenter

PATIENCE = 60
DAY, LATER = (datetime.date.today() + datetime.timedelta(days=days) for days in (20, 30))


def run(*words, zone="UTC", input=None):
    done = subprocess.run([*cli.argv, *words], input=input, text=True, env={**cli.env, "TZ": zone}, timeout=PATIENCE,
                          capture_output=True)
    check(done.returncode == 0, done.stderr)
    return done.stdout.strip()


def connect(name, vendor):
    mock = vendor()
    mock.name, mock.users = name, {"acct-bo": "bo@example.com", "acct-cy": "", "acct-di": "di@example.com.au"}
    run("tracker", "create", name, vendor.type, mock.url + ("/jira" if vendor is JiraDataCenter else ""),
        vendor.project, "--every", "1s", *(["--account", ACCOUNT] if vendor is JiraCloud else []))
    run("tracker", "secret", name, input=TOKEN + "\n")
    return mock


def action(number):
    return pager.call("PostmortemService/GetPostmortem", incidentId="INC-1")["postmortem"]["actions"][int(number) - 1]


def becomes(number, field, wanted):
    wait_for(f"{wanted} in the {field} of ticket {number}",
             lambda: wanted in action(number)["ticket"].get(field, ""), PATIENCE)


def condition(mock):
    return pager.call("TrackerService/GetTracker", name=mock.name)["tracker"]["condition"]


def settle():
    wait_for("the trackers' work", lambda: not any(condition(mock).get("pending") for mock in mocks), PATIENCE)


def add(mock, title="Retry", *flags, by="14d", zone="UTC"):
    return run("action", "add", "1", title, "--owner", "bo", "--by", by, "--tracker", mock.name, "-q", *flags,
               zone=zone)


def test_says(mock, passes, words):
    code, out, err = cli("tracker", "test", mock.name)
    print(out, err)
    check((code == 0) == passes and words in " ".join((out + err).split()), out + err)


def public_repository():
    step("a public repository gets nothing without the opt-in, and the item and the admins say why")
    first = add(hub)
    settle()
    hub.private = False
    test_says(hub, False, "--allow-public")
    number = add(hub, "Alder sees other invoices")
    becomes(number, "problem", "example/shop is public")
    wait_for("the alert", lambda: "is public" in str([*pager.all("AlertService/ListAlerts", "alerts")]), PATIENCE)
    print(run("action", "show", "1", number))
    run("action", "update", "1", first, "--title", "Alder again")
    run("action", "done", "1", first)
    wait_for("the closed ticket", lambda: hub.state(hub.tickets[0]) == "done", PATIENCE)
    check(not any(b"Alder" in request.body for request in hub.requests), "a title has reached the public repository")
    run("tracker", "update", "hub", "--allow-public")
    becomes(number, "state", "LINKED")
    test_says(hub, True, "It is public")
    hub.private = True
    run("tracker", "update", "hub", "--no-allow-public")


def due_date_of(mock, ticket):
    if mock is not hub:
        return ticket.due
    return next((str(day) for day in (DAY, LATER) if f"Due: {day:%d %b %Y}" in hub.text(ticket.body)), None)


def owner_and_due_date():
    step("a ticket has its owner and the date that was typed, and no secret")
    for mock, zone in zip(mocks, ["Pacific/Kiritimati", "Pacific/Pago_Pago", "America/Los_Angeles"]):
        mock.item = add(mock, "Rotate password=quince-pear-42", by=str(DAY), zone=zone)
    settle()
    for mock in mocks:
        mock.ticket = mock.tickets[-1]
        check(action(mock.item)["dueDate"] == str(DAY), str(action(mock.item)))
        check((mock.ticket.assignee, due_date_of(mock, mock.ticket)) == ("acct-bo", str(DAY)), str(mock.ticket))
        check(not any(b"quince" in request.body for request in mock.requests), "a secret has reached " + mock.name)

    step("both follow a change, and an owner who is not found is assigned once the admin names the account")
    for mock in mocks:
        run("action", "update", "1", mock.item, "--owner", "cy", "--by", f"{LATER}T18:00", zone="America/Los_Angeles")
    for mock in mocks:
        becomes(mock.item, "assigneeProblem", "cy=ACCOUNT")
        check(due_date_of(mock, mock.ticket) == str(LATER), str(mock.ticket))
        run("tracker", "update", mock.name, "--assignee", "cy=acct-cy")
    settle()
    for mock in mocks:
        check(mock.ticket.assignee == "acct-cy" and "assigneeProblem" not in action(mock.item)["ticket"], mock.name)
    print(run("action", "list"))

    step("a similar address is not the owner's")
    for mock in center, hub:
        run("action", "update", "1", mock.item, "--owner", "di")
        becomes(mock.item, "assigneeProblem", "di=ACCOUNT")

    step("a refusal of either stops no ticket")
    cloud.optional, center.optional = {"description"}, {"description"}
    for mock in mocks:
        mock.may_assign, mock.item = False, add(mock)
    for mock in mocks:
        becomes(mock.item, "assigneeProblem", "ignored" if mock is hub else "permission to assign")
        check("problem" not in action(mock.item)["ticket"] and "failure" not in condition(mock), mock.name)
    print(run("action", "show", "1", hub.item))


def shared_ticket():
    step("a shared ticket stays open until its last action item is closed")
    for mock in cloud, hub:
        ticket = mock.tickets[-1]
        board = {cloud: "/jira/software/projects/OPS/boards/3?selectedIssue=" + mock.key(ticket),
                 hub: f"/orgs/example/projects/1?pane=issue&issue=example%7Cshop%7C{ticket.number}"}[mock]
        duplicate = add(mock, "The same", "--ticket", mock.url + board)
        becomes(duplicate, "state", "LINKED")
        run("action", "drop", "1", duplicate)
        settle()
        check(mock.state(ticket) == "open" and action(mock.item)["state"] == "ACTION_STATE_OPEN", mock.name)
        run("action", "done", "1", mock.item)
        wait_for("the closed ticket", lambda: mock.state(ticket) == "done", PATIENCE)
        becomes(duplicate, "status", "Done" if mock is cloud else "Closed")
        check(action(duplicate)["state"] == "ACTION_STATE_DROPPED", str(action(duplicate)))


def the_test_is_right():
    step("the test passes only if a ticket would open")
    hub.may_write = False
    test_says(hub, False, "Resource not accessible")
    hub.may_write = True
    for fields, wrong in (('{"milestone": 2}', "milestone 2"), ('{"assignees": ["nobody"]}', "assignee nobody"),
                          ('{"milestone": 1, "assignees": ["acct-bo", "nobody"]}', "assignee nobody")):
        run("tracker", "update", "hub", "--extra-fields", fields)
        test_says(hub, False, "has no " + wrong)
    run("tracker", "update", "hub", "--extra-fields", '{"milestone": 1, "assignees": ["acct-bo"]}')
    run("tracker", "disable", "hub")
    test_says(hub, True, "once the tracker is enabled")
    run("tracker", "enable", "hub")
    run("tracker", "update", "cloud", "--label", "postmortem")
    test_says(cloud, False, "labels")
    cloud.optional, cloud.offered = {"description", "labels", "components"}, {"components": ["Shop"]}
    run("tracker", "update", "cloud", "--extra-fields", '{"components": [{"name": "Shopp"}]}')
    test_says(cloud, False, "Components (components)")
    run("tracker", "update", "cloud", "--extra-fields", '{"components": [{"name": "Shop"}]}')
    center.type_name, center.required = "Aufgabe", {"duedate": "Fällig"}
    run("tracker", "update", "center", "--issue-type", "Aufgabe")
    for mock in mocks:
        test_says(mock, True, "can open tickets")
        mock.item = add(mock)
    for mock in mocks:
        becomes(mock.item, "state", "LINKED")
    settle()


def renamed_repository():
    step("a renamed repository is followed, also by new tickets and links")
    hub.rename("example/store")
    hub.close(hub.tickets[-1])
    wait_for("the closed item", lambda: action(hub.item)["state"] == "ACTION_STATE_DONE", PATIENCE)
    wait_for("the new name", lambda: condition(hub).get("renamedTo") == "example/store", PATIENCE)
    test_says(hub, True, "which is now example/store")
    becomes(add(hub), "key", "example/store#")
    for name in "store", "shop":
        becomes(add(hub, "Theirs", "--ticket", f"{hub.url}/example/{name}/issues/{hub.add('Theirs').number}"), "state",
                "LINKED")
    settle()


def rate_limit():
    step("a quota that is used up gets no request until its reset")
    times, reset = [], int(time.time()) + 8
    headers = {"x-ratelimit-remaining": "0", "x-ratelimit-reset": str(reset)}
    hub.fail = lambda request: times.append(time.time()) or (len(times) == 1 and Response(200, [], headers))
    wait_for("a second request", lambda: times[1:], PATIENCE)
    check(times[1] >= reset, f"it came {reset - times[1]:.0f} seconds early")


with InitCluster() as c:
    c.start()
    pager, cli = Pager(c), Cli(c)
    for user in "bo", "cy", "di":
        pager.call("AccessService/GrantRole", name=user, kind="ACTOR_KIND_USER", role="ROLE_RESPONDER")
        run("user", "email", user, user + "@example.com")
    mocks = cloud, center, hub = connect("cloud", JiraCloud), connect("center", JiraDataCenter), connect("hub", GitHub)
    pager.call("IncidentService/UpdateIncident", incident=dict(id="INC-1", title="No postgres://app:quince-42@db-1/a"))
    run("incident", "resolve", "1")
    public_repository()
    owner_and_due_date()
    shared_ticket()
    the_test_is_right()
    renamed_repository()
    rate_limit()
    for one in mocks:
        check(not one.violations, str(one.violations))
