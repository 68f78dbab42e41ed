#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Action items in mocks of Jira Cloud, Jira Data Center and GitHub Issues: from a resolved incident to a closed ticket
and back, with the leader killed while the tickets are created."""
import subprocess
import threading

from harness.http_mock import HttpMock, Response
from harness.lib import Cli, InitCluster, check, step, wait_for
from harness.pages import Pager
from harness.trackers import ACCOUNT, TOKEN, GitHub, Jira, JiraCloud, JiraDataCenter

PATIENCE = 120
INCIDENT = "*Checkout* fails for @everyone [~ada] `` {code} ![x](y) <b> #1 \\ &amp; ü"
TASK = "Tell @octocat and [~ada] about *retries*"


def set_token(name, token=TOKEN):
    subprocess.run([*cli.argv, "tracker", "secret", name, "-q"], input=token + "\n", text=True, env=cli.env, timeout=60,
                   check=True)


def action(number):
    return pager.call("PostmortemService/GetPostmortem", incidentId="INC-1")["postmortem"]["actions"][number - 1]


def ticket_becomes(number, field, wanted, seconds=PATIENCE):
    wait_for(f"{wanted} in the {field} of ticket {number}",
             lambda: wanted in action(number).get("ticket", {}).get(field, ""), seconds)


def action_becomes(number, state):
    wait_for(f"action {number} to be {state}", lambda: action(number)["state"] == "ACTION_STATE_" + state, PATIENCE)


def alerts():
    return [alert["signal"]["summary"] for alert in pager.all("AlertService/ListAlerts", "alerts")
            if alert["state"] != "ALERT_STATE_RESOLVED" and alert["signal"]["key"].startswith("outbound/")]


class Team:
    """A team with one member and a tracker, which all have the same name."""

    def __init__(self, name, vendor):
        self.name, self.mock = name, vendor()
        pager.call("AccessService/GrantRole", name=name, kind="ACTOR_KIND_USER", role="ROLE_RESPONDER")
        pager.call("TeamService/CreateTeam", team=dict(name=name, members=[name]))
        cli.ok("tracker", "create", name, vendor.type, self.mock.url + ("/jira/" if vendor is JiraDataCenter else ""),
               vendor.project, "--team", name, "--every", "1s", "--label", "postmortem",
               *(["--account", ACCOUNT] if vendor is JiraCloud else []))
        set_token(name)

    def add(self, title, *flags):
        return int(cli.ok("action", "add", "1", title, "--team", self.name, "--by", "14d", "-q", *flags))

    def ticket_gets(self, state):
        wait_for(f"{self.name}'s ticket to be {state}", lambda: self.mock.state(self.ticket) == state, PATIENCE)


def create_across_a_failover():
    step("the open tasks become action items, and the leader is killed while their tickets are created")
    killed = threading.Event()
    for number, team in enumerate(teams, 1):
        team.number = number
        cli.ok("task", "add", "1", TASK)
        cli.ok("task", "assign", "1", str(number), team.name)
        for _ in range(25):
            team.mock.add("Older")
        if isinstance(team.mock, Jira):
            team.mock.freeze_index()
        for _ in range(70):
            team.mock.add("Not indexed yet")
        team.mock.after_create = lambda: killed.wait(PATIENCE) and None
    leader = c.leader()
    print(cli.ok("incident", "resolve", "1", "--keep-tasks"))
    for team in teams:
        team.ticket = wait_for("a ticket", team.mock.ours, PATIENCE)[0]
        team.mock.add("A clone", team.ticket.body)
        for i in range(60):
            team.mock.add("Newer", pull_request=i % 2 == 0)
    leader.process.kill()
    killed.set()
    for team in teams:
        ticket_becomes(team.number, "state", "LINKED")
        check(action(team.number)["ticket"]["key"] == team.mock.key(team.ticket), str(action(team.number)))
        check(team.mock.ours() == [team.ticket], "a second ticket in " + team.name)
        check(team.ticket.title.replace("\u2060", "") == TASK, team.ticket.title)
        check(INCIDENT in team.mock.text(team.ticket.body), str(team.ticket.body))
        team.mock.index = None
    check(teams[0].ticket.labels == ["postmortem"], "no label")
    tasks = pager.call("IncidentService/GetBrief", incidentId="INC-1")["tasks"]
    check([task["ticket"] for task in tasks] == [team.mock.key(team.ticket) for team in teams], str(tasks))
    c.start_node(leader)


def follow_both_ways():
    step("closing, reopening and declining a ticket does the same to its action item")
    for change, state in ("close", "DONE"), (None, "OPEN"), ("decline", "DROPPED"), (None, "OPEN"):
        for team in teams:
            getattr(team.mock, change)(team.ticket) if change else team.mock.set(team.ticket, "open")
        for team in teams:
            action_becomes(team.number, state)

    step("and back, although the search still has the old state")
    for verb, state in ("done", "done"), ("reopen", "open"), ("drop", "dropped"), ("reopen", "open"):
        teams[1].mock.freeze_index()
        for team in teams:
            cli.ok("action", verb, "1", str(team.number))
        for team in teams:
            team.ticket_gets(state)
        seen = len(teams[1].mock.requests)
        wait_for("more polls", lambda: len(teams[1].mock.requests) > seen + 6, PATIENCE)
        check(all(action(team.number)["state"] == "ACTION_STATE_" + state.upper() for team in teams),
              verb + " was undone")
    teams[1].mock.index = None
    for team in teams:
        cli.ok("action", "update", "1", str(team.number), "--title", "Retry payments")
        wait_for("the new title", lambda: team.ticket.title == "Retry payments", PATIENCE)


def move_link_and_delete():
    step("a ticket is followed to another project")
    for team in teams:
        team.mock.move(team.ticket, "example/api" if isinstance(team.mock, GitHub) else "API")
    for team in teams:
        ticket_becomes(team.number, "key", team.mock.key(team.ticket))
        cli.ok("action", "done", "1", str(team.number))
        team.ticket_gets("done")

    step("an existing ticket is linked, keeps its title, and is missed when it is deleted")
    for team in teams:
        team.existing = team.mock.add("Their own")
        team.linked = team.add("Ours", "--ticket", team.mock.key(team.existing))
        cli.ok("action", "update", "1", str(team.linked), "--title", "Ours, renamed")
    for team in teams:
        ticket_becomes(team.linked, "state", "LINKED")
        team.existing.deleted = True
    for team in teams:
        ticket_becomes(team.linked, "state", "MISSING")
        check(action(team.linked)["state"] == "ACTION_STATE_OPEN" and team.existing.title == "Their own", team.name)
        check(len(team.mock.ours()) == 1, "a linked action item got a ticket")


def fail():
    step("a wrong token loses no ticket, and reaches the admin")
    for team in teams:
        team.mock.token = "a-newer-token"
    cli.ok("action", "reopen", "1", "1")
    wait_for("three alerts", lambda: sum("rejected the API token" in text for text in alerts()) == 3, PATIENCE)
    check(all(action(team.number)["ticket"]["state"].endswith("LINKED") for team in teams), "a ticket was given up")
    code, out, _ = cli("tracker", "test", "hub")
    check(code != 0 and "Bad credentials" in out, out)
    for team in teams:
        set_token(team.name, "a-newer-token")
    teams[0].ticket_gets("open")
    wait_for("the alerts to end", lambda: not alerts(), PATIENCE)

    step("a required field is named, and the ticket follows its repair")
    cloud = teams[0]
    cloud.mock.required = {"customfield_10042": "Cost centre"}
    check("Cost centre (customfield_10042)" in cli("tracker", "test", cloud.name)[1], "the test has missed it")
    number = cloud.add("Needs a cost centre")
    ticket_becomes(number, "problem", "customfield_10042: Cost centre is required")
    check("Cost centre is required" in " ".join((out := cli.ok("action", "list")).split()), out)
    wait_for("its alert", lambda: any("Cost centre is required" in text for text in alerts()), PATIENCE)
    print(cli.ok("tracker", "list"), cli.ok("action", "show", "1", str(number)), alerts())
    cli.ok("tracker", "update", cloud.name, "--extra-fields", '{"customfield_10042": "4711"}')
    ticket_becomes(number, "state", "LINKED")
    wait_for("the alert to end", lambda: not alerts(), PATIENCE)

    step("a workflow without Won't Do leaves the ticket open")
    cloud.mock.resolutions = {"10000": "Done"}
    cli.ok("action", "drop", "1", str(number))
    ticket_becomes(number, "problem", "change it in Jira")
    check(cloud.mock.state(cloud.mock.ours()[-1]) == "open", "it was closed as done")

    step("a gateway's timeout and a rate limit open no second ticket")
    hub = teams[2]
    limits = [Response(403, {"message": "You have exceeded a secondary rate limit"}, {"Retry-After": "2"})]
    hub.mock.fail = lambda request: request.method == "POST" and limits and limits.pop()
    hub.mock.after_create = lambda: Response(504, "<html>Gateway Timeout</html>")
    ticket_becomes(hub.add("Through a gateway"), "state", "LINKED")
    check(len(hub.mock.ours()) == 2 and not limits, str(hub.mock.ours()))


def page_while_trackers_hang():
    step("trackers that hang delay no page")
    hanging, release = set(), threading.Event()
    for team in teams:
        team.mock.fail = lambda request, name=team.name: hanging.add(name) or (release.wait(PATIENCE) and None)
    pager.person("sam")
    pager.service(1, ("sam", 3600))
    wait_for("requests that hang", lambda: len(hanging) == len(teams), PATIENCE)
    pager.fire(1)
    wait_for("the page", lambda: pager.pages("sam"), PATIENCE)
    release.set()


with InitCluster() as c, HttpMock() as receiver:
    c.start()
    pager, cli = Pager(c), Cli(c)
    teams = [Team("cloud", JiraCloud), Team("center", JiraDataCenter), Team("hub", GitHub)]
    cli.ok("webhook", "create", "linear", receiver.url, "--event", "action.*", "--event", "postmortem.*")
    for one in teams:
        print(cli.ok("tracker", "test", one.name))
    check(not any(one.mock.tickets for one in teams), "a test has opened a ticket")
    pager.call("IncidentService/UpdateIncident", incident=dict(id="INC-1", title=INCIDENT))
    create_across_a_failover()

    # Its first request is lost, so the second has to wait for two minutes. The other steps run meanwhile.
    late, losses = Team("late", JiraCloud), [Response(503)]
    late.mock.fail = lambda request: request.path.endswith("/issue") and losses and losses.pop()
    late_number = late.add("Lost on the way")

    follow_both_ways()
    move_link_and_delete()
    fail()
    page_while_trackers_hang()

    step("a request that was lost is repeated once")
    ticket_becomes(late_number, "state", "LINKED", 2 * PATIENCE)
    check(len(late.mock.ours()) == 1 and not losses, str(late.mock.ours()))

    step("webhooks hear of it all; the trackers survive export and apply, and can be deleted")
    cli.ok("postmortem", "waive", "1", "Covered elsewhere")
    wait_for("the last event", lambda: receiver.requests[-1].json()["type"] == "postmortem.waived", PATIENCE)
    events = [request.json() for request in receiver.requests]
    check({"action.created", "action.updated", "action.done", "action.dropped", "action.reopened",
           "action.ticket_changed", "postmortem.waived"} == {event["type"] for event in events}, str(events))
    check(events[0]["action"]["title"] == TASK and events[0]["incident"]["id"] == "INC-1", str(events[0]))
    cli.ok("export", c.home + "/export")
    check("Nothing to change" in cli.ok("apply", c.home + "/export"), "export and apply disagree")
    cli.ok("tracker", "delete", "hub", "-y")
    numbers = [cli.ok("task", "add", "1", title, "-q").strip() for title in ("Left out", "Kept later")]
    check("Kept later" in (out := cli.ok("action", "from-tasks", "1", "--task", numbers[1], "--no-ticket")), out)
    check("Left out" not in out and cli("action", "from-tasks", "1", "--task", "four")[0] != 0, out)
    check(action(3)["ticket"]["state"].endswith("DISCONNECTED") and action(3)["ticket"]["url"], str(action(3)))
    print(cli.ok("action", "list", "--all"), cli.ok("tracker", "show", "cloud"), cli.ok("postmortem", "show", "1"))
    for one in *teams, late:
        check(not one.mock.violations, str(one.mock.violations))
