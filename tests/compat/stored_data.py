#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""This build opens, migrates and goes on using everything that a release has written."""
import contextlib
import os
import re
import json
import shutil

import common
import old_pager
import recording
from deployment import NODES, PATIENCE_S, Deployment, enter_private_network
from harness.lib import check, step, wait_for, watchfire

BUILD = os.path.abspath(os.path.dirname(watchfire.binary("watchfired")))
# These fields describe the moment of the read or the running cluster, not stored contents.
UNCOMPARED = {"read", "indexedSeq", "lastHour"}
# The same for single methods: the time of the backlog's latest attempt, and the node that answers.
UNCOMPARED_IN = {"Webhook/ListWebhooks": {"at"}, "Settings/GetSettings": {"node"}}
# A restore sets these times of open alerts to the present, as the release does.
SET_BY_RESTORE = {"heldAt", "rulesDoneAt"}
# The events of the posts that the fixtures accepted without a quorum, in order.
POST_KINDS = ["declared", "note", "status", "sitrep"]


def in_plain_words(line):
    """Announcements are worded when they are read, without their shorthand."""
    roles = {"IC": "incident commander", "Scribe": "scribe"}
    line = re.sub(r"^(\[DRILL\] )?@all: ", r"\1", line)
    return re.sub(r"(IC|Scribe) (?:->|→) ([^[]*[^[ ])", lambda m: f"{m[2]} is now the {roles[m[1]]}", line)


def with_current_names(line):
    """Events, audit entries and owned resources are worded when they are read, with the names of 0.9.0."""
    for old, new in [(r"^role$|(?<=the )role(?= to |$)|(?<=r )role(?= of )|(?<=admin )role(?= of )", "access level"),
                     (r"(?<=address of )node", "server"), (r"^Node(?= )", "Server"),
                     (" is suppressed by ", " is silenced by ")]:
        line = re.sub(old, new, line)
    return line


def join_work(facts):
    """Schema 10 makes each action item a task: the one that it came from, or else the incident's next. In the
    fixtures, the other tasks of an incident with action items are open."""
    actions = [a for method, _, old in facts["contents"] if method == "Postmortem/ListActions"
               for a in old.get("actions") or []]
    converted = {(a["incidentId"], a.get("taskNumber")) for a in actions}
    others = {old["incident"]["id"]: [task for task in old.get("tasks") or []
                                      if (old["incident"]["id"], task["number"]) not in converted]
              for method, _, old in facts["contents"] if method == "Incident/GetBrief"}
    tasks = {}
    for action in sorted(actions, key=lambda a: (not a.get("taskNumber"), a["number"])):
        own = tasks.setdefault(action["incidentId"], {})
        following = len(others.get(action["incidentId"], [])) + len(own) + 1
        own.setdefault(action["number"], dict(action, taskNumber=action.get("taskNumber") or following))

    def open_tasks(incident):
        joined = [dict(number=a["taskNumber"], title=a["title"], owner=a.get("owner"))
                  for a in tasks[incident].values() if a["state"] == "ACTION_STATE_OPEN"]
        return sorted(others.get(incident, []) + joined, key=lambda task: task["number"])

    def visit(value):
        for item in value.values() if isinstance(value, dict) else value if isinstance(value, list) else []:
            visit(item)
        if not isinstance(value, dict):
            return
        if "taskNumber" in value and "change" in value and not value["change"]:  # events stay as they are
            value["taskNumber"] = tasks[value["incidentId"]][value["number"]]["taskNumber"]
        if "openTasks" in value and value["id"] in tasks:
            value["openTasks"] = len(open_tasks(value["id"])) or None
        if "tasks" in value and (value.get("incident") or {}).get("id") in tasks:
            value["tasks"] = open_tasks(value["incident"]["id"]) or None

    for method, _, old in facts["contents"]:
        if method.startswith(("Incident/", "Postmortem/")):
            visit(old)


def load_facts(release):
    facts = recording.load(release.fixtures / "expected.json.xz")
    join_work(facts)
    return facts


def differences(old, new, path, ignored):
    """old has a key for each field that the release knows, also if unset. So only added fields are tolerated."""
    if isinstance(old, dict) and isinstance(new, dict):
        for field in old.keys() - ignored:
            yield from differences(old[field], new.get(field), f"{path}.{field}", ignored)
    elif isinstance(old, list) and isinstance(new, list) and len(old) == len(new):
        for position, pair in enumerate(zip(old, new)):
            yield from differences(*pair, f"{path}[{position}]", ignored)
    elif path.endswith(".shortDescription") and old == f"Watchfire {new}":
        return  # worded when it is read: a timeline names the actor beside it, and 0.7.0 said "Watchfire" twice
    elif path.endswith(".title") and str(old).endswith(" role in INC-2") and new == old + ": [SEV2] Checkout is slow":
        return  # worded when it is read: the offer of a role names its incident (docs/spec/responses.md)
    elif path.endswith((".description", ".shortDescription")) and old and new in (
            in_plain_words(old), in_plain_words(old).removeprefix("[DRILL] ")):
        return
    elif path.endswith((".description", ".shortDescription", "].field")) and old and new == with_current_names(old):
        return
    elif path.endswith(".kindLabel") and (old, new) == ("Handoff", "Role offer"):
        return  # worded when it is read, for a role other than command (docs/spec/upgrades.md)
    elif path.endswith(".internalPostmortemsNeedOptIn") and new is True:
        return  # the migration to schema 10 sets it (docs/spec/upgrades.md)
    elif old != new:
        yield f"{path} was {old!r:.300} and is {new!r:.300}"


def link_swaps(overrides):
    """Schema 9 makes a swap one agreement, so its second half names the first half's period too."""
    def period(override):
        return {field: override[field] for field in ("startsAt", "endsAt")}

    for first in [o for o in overrides if o.get("inReturn") and not o.get("offered")]:
        for second in overrides:
            if period(second) == first["inReturn"] and second["user"] == first["insteadOf"]:
                second["inReturn"] = period(first)


def compare_contents(d, facts, node, ignored=UNCOMPARED):
    last = int(d.call("Cluster/GetClusterStatus", {}, node)["lastSeq"])
    wait_for("the search index", lambda: int(d.call("Log/SearchEvents", dict(query="any"), node).get("indexedSeq", 0))
             >= last, PATIENCE_S)
    found = []
    for method, request, old in facts["contents"]:
        new = d.call(method, request, node)
        if method == "Access/ListAuditEntries":  # it has grown since, and lists the newest first
            new["entries"] = new["entries"][-len(old["entries"]):]
        if method == "Schedule/GetShifts":
            link_swaps(old.get("overrides") or [])
        found += differences(old, new, f"{method}({request})", ignored | UNCOMPARED_IN.get(method, set()))
    check(not found, f"the contents at {node} have changed:\n" + "\n".join(found))


@contextlib.contextmanager
def unpacked(release, now):
    with Deployment(BUILD, now) as d:
        d.unpack(release)
        yield d


def check_credentials(d, facts):
    def status(**credential):
        return d.request("/watchfire.v1.AccessService/WhoAmI", {}, origin=origin, **credential).status

    origin = "https://" + NODES["fra-1"]
    check(status(authorization="Bearer " + facts["token"]) == 200, "the token is refused")
    check(status(authorization="Bearer " + facts["revoked_token"]) == 401, "the revoked token works")
    check(status(cookie=facts["cookie"]) == 200, "the browser session is refused")
    check(status(user="ada") == 200, "the user certificate is refused")
    check(d.http("/watchfire.v1.AccessService/WhoAmI", {}, user="bob").status != 200, "the revoked certificate works")
    check("set-cookie" in d.request(facts["login_link"], "", origin=origin).headers, "the login link is refused")
    check("BEGIN:VEVENT" in d.request(facts["calendar"]).text, "the calendar link shows no shifts")
    check(d.request(f"/ping/{facts['keys']['db']}/backup").status == 200, "the heartbeat URL is refused")
    if "invitation" in facts:
        check("set-cookie" in d.request(facts["invitation"], "", origin=origin).headers, "the invitation is refused")


def check_stored_matchers(d):
    """8e970c2b took everything after the operator as the value. Its silences must not begin to hide other alerts."""
    cases = [(dict(stage="'test'"), "SILENCED"), (dict(a="b,c=d"), "SILENCED"), (dict(team="=db"), "SILENCED"),
             (dict(env="staging"), "SILENCED"), (dict(stage="test", a="b", c="d", team="db"), "TRIGGERED")]
    for labels, state in cases:
        alert = d.write("Alert/TriggerAlert", service="db", signal=dict(key=str(labels), summary="matchers", labels=[
            dict(name=name, value=value) for name, value in labels.items()]))["alert"]
        check(alert["state"] == "ALERT_STATE_" + state, f"an alert with {labels} is {alert['state']}")


def check_schema4(d, facts):
    step("the stakeholder's link, the runbook, the hotline and the primary pager's webhook work")
    check("Checkout fails" in d.request(facts["stakeholder_link"]).text, "the stakeholder's link shows no incident")
    check("balancer" in d.request(facts["page_link"]).text, "the page's link shows no runbook")
    d.leave_voicemail("+15551230143", "It is still down")
    wait_for("the voicemail", lambda: "It is still down" in str(d.call("Alert/ListAlerts", {})), PATIENCE_S)
    d.primary_pager_event("Close", "at the primary pager")
    check(d.alert("at the primary pager")["state"] == "ALERT_STATE_RESOLVED", "the primary pager resolves nothing")

    step("a key rotation decrypts every stored secret")
    d.rotate_key()


def check_schema5(d, facts):
    step("the crash record, the skipped work, the accepted problem and the swap are still known")
    check("signal: 6" in d.call("Debug/GetDebugInfo", {}, "iad-1").get("crashes", ""), "the crash record is gone")
    check(d.call("Cluster/GetSkipStatus", {}).get("committed"), "the skip order is gone")
    d.write("Doctor/AcceptProblem", alertId=facts["accepted_problem"])  # refused if its acceptance were lost
    check(d.write("Cluster/UnskipWork").get("count") == 1, "nothing was being skipped")
    check("alsoCancelled" in d.write("Schedule/DeleteOverride", id=facts["swap"]), "half of the swap remains")


def check_posts(d, posts, title):
    """The provisional ID and the stakeholder's link lead to the incident, which has each post once."""
    incident = d.call("Incident/GetIncident", dict(incidentId=posts["incident"]))["incident"]
    check(incident["title"] == title and incident["provisionalIds"] == [posts["incident"]], str(incident))
    events = d.call("Log/ListEvents", dict(incidentId=incident["id"]))["events"]
    kinds = [kind for event in events if "noQuorum" in event for kind in POST_KINDS if kind in event]
    check(kinds == POST_KINDS, f"{title} has the posts {kinds}")
    check("Calling the carrier" in d.request(posts["link"]).text, f"the link to {title} shows no sitrep")


def check_schema6(d, facts):
    def brief(incident, user):
        return str(d.call("Incident/GetBrief", dict(incidentId=incident), user=user))

    step("the private incident keeps its members and its texts, and can be opened")
    check("payroll" in brief("INC-4", "ada"), "a member cannot read it")
    check("payroll" not in brief("INC-4", "cat"), "a former member can read it")
    check("A lost badge" in brief("INC-6", "cat"), "the opened incident is private again")
    check(not re.search("payroll|A hunch", "".join(d.webhook.chat)), "a stakeholder has learned of an incident")
    d.write("Incident/DiscloseIncident", incidentId="INC-4")
    d.write("Incident/AnnounceIncident", incidentId="INC-5")
    check("Follow up INC-4" in brief("INC-4", "cat"), "opening it does not show its task")
    for title in "payroll", "A hunch":
        wait_for("the announcement of " + title, lambda: title in "".join(d.webhook.chat), PATIENCE_S)
    d.cli("log", "verify")

    step("merged posts keep their provisional ID and their link")
    check_posts(d, facts["merged_posts"], "The first outage")

    step("a ping resolves the heartbeat's routed alert")
    [routed] = d.call("Alert/ListAlerts", dict(service="reports", open=True))["alerts"]
    d.request(f"/ping/{facts['keys']['db']}/export")
    wait_for("the resolve", lambda: "resolvedAt" in d.call("Alert/GetAlert", dict(alertId=routed["id"]))["alert"],
             PATIENCE_S)

    step("the import's records still show which side has changed a resource")
    for dump, expected in ((d.folder / "opsgenie.jsonl", "Nothing to change"),
                           (old_pager.write_dump(d.home / "changed.jsonl", minutes=25), "0 to create, 1 to change")):
        done = d.run("watchfire", "import", "apply", "opsgenie", dump, "--dry-run")
        check(expected in done.stdout + done.stderr, done.stdout + done.stderr)


def check_schema8(d, facts):
    step("the second address is kept, and the moved alert is still found by its first service's key")
    check("127.0.0.2:7413" in str(d.call("Cluster/GetClusterStatus", {})), "the second address is gone")
    d.event(facts["keys"]["queue"], "moved", "resolve")
    wait_for("the resolve", lambda: "resolvedAt" in d.alert("moved"), PATIENCE_S)


def check_schema9(d: Deployment, facts: dict) -> None:
    step("the SCIM token still works, and finds the user that it created")
    answer = d.request("/scim/v2/Users", origin="https://" + NODES["fra-1"],
                       authorization="Bearer " + facts["scim_token"])
    check(answer.status == 200 and "hal@example.org" in answer.text, answer.text)


def check_spooled_schema7(d, facts):
    step("the role that was taken without a quorum is kept, and the provisional session still works")
    for posts in facts["merged_posts"], facts["spooled_posts"]:
        roles = d.call("Incident/GetIncident", dict(incidentId=posts["incident"]))["incident"]["roles"]
        check([role["holder"] for role in roles if role["role"] == "INCIDENT_ROLE_SCRIBE"] == ["ada"], str(roles))
    wait_for("the session", lambda: any(session.get("provisional") for session in d.call(
        "Session/ListSessions", dict(allOwners=True))["sessions"]), PATIENCE_S)
    answer = d.request("/watchfire.v1.AccessService/WhoAmI", {}, origin="https://" + NODES["fra-1"],
                       cookie=facts["provisional_cookie"])
    check(answer.status == 200, answer.text)


def check_evidence(d):
    evidence = json.loads(d.run("watchfire", "report", "evidence", "--from", "2000-01-01", "--json").stdout)
    roles = {(row["user"], row["role"]) for row in evidence["roles"] if not row["until"]}
    users = d.call("User/ListUsers", dict(pageSize=1000))["users"]
    expected = {(user["name"], user["role"].removeprefix("ROLE_").lower()) for user in users}
    expected |= {(user["name"], "auditor permission") for user in users if user.get("auditor")}
    check(roles == expected, f"roles: {roles}")
    check(any(row["before"] and row["after"] for row in evidence["changes"]), "no change has its values")
    check(all(evidence[table] for table in ("teams", "tokens", "incidents", "incident-roles")), "a table is empty")


def test_contents(release, facts):
    with unpacked(release, facts["stopped_at"] + 10) as d:
        step("the configuration and the data directories verify")
        for node in NODES:
            d.run("watchfired", "--check-config", d.config(node))
            d.run("watchfired", "verify", "--config", d.config(node))

        step("all contents survive the migration, also on a node that has only its snapshot and log")
        (d.data("fra-1") / "spool").unlink()  # it would add alerts: see test_spools()
        shutil.rmtree(d.data("syd-1") / "state")
        d.start_and_migrate()
        d.settle()
        for node in NODES:
            compare_contents(d, facts, node)

        step("the log export verifies, and today's export has the same events")
        d.cli("log", "verify", d.folder / "log-export")
        d.cli("log", "verify")
        d.cli("log", "export", "today")
        check((d.home / "today").read_bytes().startswith((d.folder / "log-export").read_bytes()), "the exports differ")

        step("the evidence for an audit covers the release's history")
        check_evidence(d)

        step("the YAML files still describe the cluster")
        for path in "resources.yaml", "export":
            done = d.run("watchfire", "apply", d.folder / path, "--dry-run")
            check("Nothing to change" in done.stdout + done.stderr, f"{path}: {done.stdout}{done.stderr}")

        step("credentials and stored matchers keep their meaning")
        check_credentials(d, facts)
        if release.commit == "8e970c2b":
            check_stored_matchers(d)
        if release.schema >= 4:
            check_schema4(d, facts)
        if release.schema >= 5:
            check_schema5(d, facts)
        if release.schema >= 6:
            check_schema6(d, facts)
        if release.schema >= 8:
            check_schema8(d, facts)
        if release.schema >= 9:
            check_schema9(d, facts)

        step("the migrated data directories open again")
        d.stop()
        for node in NODES:
            d.run("watchfired", "verify", "--config", d.config(node))
        d.offset += 1800
        d.webhook.unavailable.clear()
        d.start()

        step("half an hour later the alert escalates; its old link acknowledges, and its old key resolves")
        d.page("bob", "escalating")
        check(not d.pages("ada", "escalating"), "the first step was paged again")
        acknowledge_by_link(d, facts["page_link"], "escalating", "ada")
        d.event(facts["keys"]["web"], "escalating", "resolve")
        wait_for("the resolve", lambda: d.alert("escalating")["state"] == "ALERT_STATE_RESOLVED", PATIENCE_S)
        if release.schema >= 3:
            step("outgoing webhooks send their backlog and new events, with their secrets")
            d.webhook_event("/backlog", "escalating")
            check(d.webhook_event("/tickets/secret-path", "escalating") == "Bearer secret", "the header differs")
        d.settle()


def acknowledge_by_link(d, link, key, user):
    check(key in d.request(link, node="iad-1").text, f"the link does not show {key}")
    answer = d.request(link, "do=ack", node="iad-1")
    check(answer.status == 200, answer.text)
    wait_for("the acknowledgement", lambda: d.alert(key).get("acknowledgedBy") == user, PATIENCE_S)


def test_spools(release, facts):
    with unpacked(release, facts["stopped_at"] + 10) as d:
        step("the node's spool is merged, and the link that was sent without a quorum works")
        d.start_and_migrate()
        wait_for("the spool", lambda: d.alert("spooled and resolved").get("resolvedAt"), PATIENCE_S)
        proof = d.call("Alert/ProveAlert", dict(alertId=d.alert("spooled")["id"]))
        spooled = {line["record"]["action"] for line in proof["lines"] if line["record"].get("noQuorum") == "fra"}
        check({"PAGER_ACTION_TRIGGERED", "PAGER_ACTION_ATTEMPT"} <= spooled, f"the notification log is {proof}")
        d.settle()
        acknowledge_by_link(d, facts["spooled_link"], "spooled", "dan")
        if release.schema >= 6:
            step("the spooled posts are merged, and the stakeholder gets none of them again")
            wait_for("the posts", lambda: "Calling the carrier" in d.http(
                "/watchfire.v1.IncidentService/ListSitreps", dict(incidentId="INC-8"), user="root").text, PATIENCE_S)
            check_posts(d, facts["spooled_posts"], "The second outage")
            d.write("Incident/ChangeIncidentState", incidentId="INC-8", to="INCIDENT_STATE_RESOLVED")
            sent = wait_for("the resolution", lambda: [
                message for message in d.webhook.chat if "The second outage" in message], PATIENCE_S)
            check("resolved" in sent[0].lower(), f"an update was sent again: {sent[0]}")
        if release.schema >= 7:
            check_spooled_schema7(d, facts)

        step("the CLI sends the event in its spool")
        d.cli("event", "--flush", "--spool", d.folder / "event-spool")
        d.page("eve", "from cron")


def test_restore(release, facts, backup):
    with unpacked(release, facts["stopped_at"] + 10) as d:
        step(f"a cluster that is restored from {backup} has all contents, and pages")
        source = shutil.move(d.folder / backup, d.home)
        for node in NODES:
            shutil.rmtree(d.data(node))
            d.data(node).mkdir(0o700)
            d.cli("cluster", "restore", source, "-y", "--config", d.config(node), stdin=facts["backup_key"] + "\n")
        d.start_and_migrate()
        compare_contents(d, facts, "fra-1", UNCOMPARED | SET_BY_RESTORE)
        d.event(facts["keys"]["mail"], "after the restore")
        d.page("eve", "after the restore")


def test_yaml(release, facts):
    with unpacked(release, facts["stopped_at"] + 10) as d:
        step("the configuration starts a new cluster, and the YAML creates the same resources there")
        for node in NODES:
            shutil.rmtree(d.data(node))
        d.start("--bootstrap")
        d.cli("apply", d.folder / "resources.yaml", "-y")
        if release.schema >= 4:  # the export also remembers this
            d.write("Site/RenameComponent", name="API", newName="Gateway")
            d.write("Site/RenameComponent", name="Gateway", newName="API")
        if release.schema >= 6:
            d.cli("import", "apply", "opsgenie", d.folder / "opsgenie.jsonl", "-y")
        if release.schema >= 9:  # what make_fixtures.py changed through the API and SCIM
            for old, new in ("secondary", "backup"), ("backup", "secondary"):
                d.write("Schedule/RenameSchedule", name=old, newName=new)
            d.write("Maintenance/AdjustMaintenance", name="reindex", action="MAINTENANCE_ACTION_EXTEND",
                    extendBy="3600s")
            d.write("Access/GrantRole", name="hal", kind="ACTOR_KIND_USER", role="ROLE_VIEWER")
        (d.folder / "export/silences.yaml").unlink()  # it also has the silences that were created by the API
        done = d.run("watchfire", "apply", d.folder / "export", "--dry-run", "--prune")
        check("Nothing to change" in done.stdout + done.stderr, done.stdout + done.stderr)


if __name__ == "__main__":
    enter_private_network()
    expected = load_facts(common.RELEASE)
    test_contents(common.RELEASE, expected)
    test_spools(common.RELEASE, expected)
    test_restore(common.RELEASE, expected, "backup.db")
    test_restore(common.RELEASE, expected, "nodes/fra-1/data/backups")
    test_yaml(common.RELEASE, expected)
