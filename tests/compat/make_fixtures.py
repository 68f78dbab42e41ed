#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Runs a cluster of the latest release in releases.txt, and saves its files, its answers and its Raft log."""
import contextlib
import re
import shutil
import signal
import sqlite3
import struct
import subprocess
import time
import urllib.parse

import common
import old_pager
import recording
from deployment import NODES, PATIENCE_S, PUBLIC_URL, WEBHOOK_SECRET, Deployment, enter_private_network
from harness.lib import check, covered, step, wait_for
from harness import providers

# 2024-06-14 10:00 UTC. Nodes take a clock before 2023 for unset, and their cluster time would not follow it.
START = 1718359200
RAFT_COMMAND = 1
RECEIPT_DELAY_S = 3  # a node spools an update's receipt within a second
ARCHIVE_DAYS = 8
HISTORY_S = (ARCHIVE_DAYS + 1) * 86400


def initialize(d):
    """Returns the backup key."""
    said = d.run("watchfire", "init", "--cluster", "acme", "--admin", "root", "--user", "ada", "--user", "bob",
                 "--user", "cat",
                 *[word for node, at in NODES.items() for word in ("--node", f"{node}@{node[:3]}={at}")]).stderr
    for node in NODES:
        d.adapt_config(node, f'  public_url: "{PUBLIC_URL}"\n  last_gasp_seconds: 10\n')
    d.config("fra-1").write_text(d.config("fra-1").read_text().replace("tls: {", "tls: {ca_dir: ../.., "))
    with open(d.folder / "users/root/config.yaml", "a") as config:
        config.write("timeout: 60s\n")
    return re.search(r"AGE-SECRET-KEY-1\w+", said)[0]


def add_history(d):
    """Resolves an alert, lets nine days pass, and archives the alert's events."""
    d.write("Policy/CreatePolicy", policy=dict(name="retired", steps=[dict(users=["root"])]))
    d.write("Service/CreateService", service=dict(name="retired", policy="retired"))
    alert = d.write("Alert/TriggerAlert", service="retired", signal=dict(key="old", summary="nine days old"))["alert"]
    d.write("Alert/ResolveAlert", alertId=alert["id"])
    d.write("Service/CreateRoutingKey", service="retired", name="forgotten")
    d.write("Service/RenameService", name="retired", newName="renamed")
    d.write("Service/DeleteService", name="renamed")
    d.write("Policy/DeletePolicy", name="retired")
    d.stop()
    d.offset += HISTORY_S
    d.start()
    d.write("Report/SetEventArchive", days=ARCHIVE_DAYS)
    wait_for("the archive", lambda: d.call("Report/GetRetention", {})["archive"].get("events"), PATIENCE_S)


def add_resources(d):
    """Returns the integration keys by service."""
    d.cli("apply", shutil.copy(common.HERE / "resources.yaml", d.folder), "-y")
    d.cli("import", "apply", "opsgenie", old_pager.write_dump(d.folder / "opsgenie.jsonl"), "-y")
    d.write("Provider/SetProviderSecret", name="hook", secret=WEBHOOK_SECRET)
    for user in "ada", "bob", "cat", "dan", "eve":
        contact = d.write("Contact/CreateContact", contact=dict(user=user, channel="CHANNEL_WEBHOOK", address=user))
        d.write("Contact/VerifyContact", contactId=contact["contact"]["id"],
                code=re.search(r"\d{6}", d.page(user, "")["title"])[0])
    d.write("Contact/CreateContact", contact=dict(user="bob", channel="CHANNEL_WEBHOOK", address="unverified", rules=[
        dict(urgency="URGENCY_LOW", after="300s")]))
    for name in "tickets", "backlog":
        d.write("Webhook/SetWebhookSecret", name=name, secret=WEBHOOK_SECRET)
    d.write("Webhook/SetWebhookSecret", name="tickets", header="Authorization", secret="Bearer secret")
    d.write("Webhook/SetWebhookSecret", name="tickets", urlSuffix=True, secret="/secret-path")
    d.write("Probe/SetProbeCredentials", name="home", username="monitor", password="fixture-probe-password",
            proxyUsername="watchfire", proxyPassword="fixture-proxy-password")
    d.write("Service/CreateRoutingKey", service="shop", name="scoped", type="opsgenie", scopes=["alerts:read"])
    for request in d.write("Schedule/RequestTimeOff", by="ada", startsAt="2024-07-01T00:00:00Z",
                           endsAt="2024-07-22T00:00:00Z", to="bob", reason="Holiday")["requests"][:1]:
        d.write("Schedule/DeclineShift", by="bob", id=request["id"])
    d.write("Schedule/OfferShift", by="ada", schedule="primary", startsAt="2024-06-20T08:00:00Z",
            endsAt="2024-06-21T08:00:00Z", reason="Conference")
    d.write("Shift/SetHandoffNote", by=d.call("Schedule/GetOnCall", {})["onCall"][0]["users"][0], schedule="primary",
            text="Watch the replica")
    d.write("Change/ReportChange", service="shop", summary="Deploy v42", author="Cat", url="https://ci.example.org/42")
    for old, new in ("API", "Gateway"), ("Gateway", "API"):
        d.write("Site/RenameComponent", name=old, newName=new)
    for old, new in ("secondary", "backup"), ("backup", "secondary"):
        d.write("Schedule/RenameSchedule", name=old, newName=new)
    d.write("Maintenance/AdjustMaintenance", name="reindex", action="MAINTENANCE_ACTION_EXTEND", extendBy="3600s")
    d.write("Vital/PushVital", name="orders", value="120")
    d.write("Report/SetRetention", days=400)
    d.write("Cluster/SetSecondAddress", name="syd-1", secondAddress="127.0.0.2:7413")
    return {service: d.write("Service/CreateRoutingKey", service=service, name="monitoring")["secret"]
            for service in ("web", "db", "queue", "mail", "billing")}


def add_swap(d):
    """Returns the ID of its first half."""
    first, second = [dict(startsAt=f"2024-06-{day}T08:00:00Z", endsAt=f"2024-06-{day}T12:00:00Z") for day in (25, 26)]
    for user, period in ("ada", first), ("cat", second):
        d.write("Schedule/CreateOverride", override=dict(period, schedule="primary", user=user))
    offer = d.write("Schedule/OfferShift", by="ada", schedule="primary", to="cat", inReturn=second, **first)
    return d.write("Schedule/AcceptShift", by="cat", id=offer["override"]["id"])["override"]["id"]


def add_secrets(d, backup_key):
    """Stores the remaining kinds of secrets, and encrypts all of them with a second key."""
    d.write("Provider/SetProviderSecret", name="chat", secret="xoxb-fixture")
    d.write("Provider/SetProviderSecret", name="twilio", secret=providers.SECRET)
    d.write("Mailbox/SetMailboxSecret", name="inbox", secret="fixture-mailbox-password")
    d.write("PrimaryPager/SetPrimaryPagerSecret", name="opsgenie", secret=WEBHOOK_SECRET)
    d.write("PrimaryPager/SetPrimaryPagerSecret", name="opsgenie", key=True, secret="fixture-opsgenie-key")
    d.write("Tracker/SetTrackerSecret", name="jira", secret="fixture-tracker-token")
    d.write("Settings/SetS3Secret", secret="fixture-s3-secret")
    d.cli("settings", "backup-key", "--import", "-y", stdin=backup_key + "\n")
    wait_for("a holder of the CA key", lambda: d.call("Cluster/GetCa", {}).get("holders"), PATIENCE_S)
    d.cli("ca", "share", "-y")
    d.rotate_key()


def add_credentials(d):
    def path(answer):
        return urllib.parse.urlsplit(answer["url"]).path

    valid, revoked = [d.write("Access/CreateToken", name=name, owner="deploy", role="ROLE_VIEWER", expiresIn="864000s")
                      for name in ("ci", "leaked")]
    d.write("Access/RevokeToken", id=revoked["token"]["id"])
    d.write("Access/RevokeCertificate", kind="ACTOR_KIND_USER", name="bob", reason="Lost laptop")
    d.write("Access/GrantRole", name="former", kind="ACTOR_KIND_USER", role="ROLE_RESPONDER")
    d.write("Access/RevokeRole", name="former")
    d.write("Session/SetOidc", secret="fixture-oidc-secret", oidc=dict(
        issuer="https://127.0.0.1:7443", clientId="watchfire", displayName="Acme", suffix="@example.org",
        groupTeams=[dict(group="sre", team="runtime")]))
    used, unused = [path(d.write("Session/CreateLoginLink", owner="ada", linkLife="3600s")) for _ in range(2)]
    cookie = d.request(used, "", origin="https://" + NODES["fra-1"]).headers["set-cookie"].split(";")[0]
    invitation = d.write("Account/InviteUser", name="fay", email="fay@example.org")
    d.write("Account/ProposeContacts", user="fay", contacts=[dict(channel="CHANNEL_SMS", address="+15551230100")])
    d.write("Account/SetLoginEmail", user="cat", email="cat@example.org")
    return dict(token=valid["secret"], revoked_token=revoked["secret"], login_link=unused, cookie=cookie,
                calendar=path(d.write("Calendar/CreateCalendar", by="ada", schedule="primary")),
                invitation=path(invitation))


def add_provisioned_user(d: Deployment) -> str:
    """Returns the SCIM token."""
    token = d.write("Scim/CreateScimToken")["secret"]
    answer = d.request("/scim/v2/Users", dict(userName="hal@example.org", active=True),
                       origin="https://" + NODES["fra-1"], authorization="Bearer " + token)
    check(answer.status == 201, answer.text)
    return token


def add_incident(d, title):
    """An incident with all its parts. Returns a function that writes to it."""
    incident = d.write("Incident/DeclareIncident", title=title, severity="SEVERITY_SEV2", services=["shop"],
                       componentGroups=["Shop"], firstResponder="root")["incident"]["id"]

    def write(method, **request):
        return d.write(method, incidentId=incident, **request)

    write("Incident/SetLoop", off=True)
    write("Incident/ChangeIncidentState", to="INCIDENT_STATE_CONFIRMED")
    write("Incident/OfferRole", role="INCIDENT_ROLE_SCRIBE", to="ada")
    write("Incident/AcceptRole", by="ada", role="INCIDENT_ROLE_SCRIBE")
    write("Incident/AddNote", text="Zürich sees <errors> & 超时")
    [note] = d.call("Log/ListEvents", dict(incidentId=incident, newestFirst=True, pageSize=1))["events"]
    write("Incident/CorrectEvent", seq=note["seq"], text="Geneva sees errors")
    write("Incident/AddLink", url="https://graphs.example.org/1", title="Error rate")
    write("Incident/AddTask", title="Roll back", owner="cat")
    write("Incident/AddVendorTicket", ticket=dict(vendor="Cloud", ticket="4711", state="open"))
    write("Incident/UpdateImpact", impact=dict(supportTickets=12), updateMask="supportTickets")
    write("Incident/PostSitrep", whatIsBroken="Checkout", impact="Some orders", beingDone="Rollback", who="cat",
          nextDueIn="7200s")
    write("Incident/AmendSitrep", sitrep=dict(number=1, impact="All orders"), updateMask="impact")
    write("Status/PostStatus", kind="STATUS_KIND_ISSUE", body="Orders are failing.", componentGroups=["Shop"],
          states=dict(partialOutage=["Shop"], operational=["API"]))
    write("Customer/RecordOutreach", customer="globex", outreach="OUTREACH_CALLED", note="Spoke to Pat")
    for number in "1", "2":
        write("Support/ReportSupportTicket", ticket=dict(id=f"{incident}-{number}", subject="Cannot pay"))
    write("Support/MarkSupportTickets", mark="TICKET_MARK_ANSWERED", ids=[incident + "-1"])
    return write


def add_incidents(d):
    """Returns a stakeholder's link to the first incident."""
    write = add_incident(d, "Checkout fails")
    write("Incident/ChangeIncidentState", to="INCIDENT_STATE_RESOLVED", reason="Rolled back")
    write("Status/PostStatus", kind="STATUS_KIND_RESOLVED", body="Orders work again.", componentGroups=["Shop"])
    write("Postmortem/AddAction", action=dict(title="Add a canary", owner="cat", dueAt="2024-07-01T00:00:00Z"))
    write("Postmortem/ConvertTasks", taskNumbers=[1], dueAt="2024-07-02T00:00:00Z")
    texts = dict(apology="We are sorry.", whatHappened="A release broke checkout.", remedy="A canary.",
                 separateVersions=True, publicTitle="Orders", publicWhatHappened="A fault.", publicRemedy="Tests.")
    draft = d.write("Postmortem/UpdatePostmortem", updateMask=",".join(texts),
                    postmortem=dict(texts, incidentId="INC-1"))
    write("Postmortem/PublishPostmortem", revision=draft["postmortem"]["revision"], onStatusSite=True)
    write("Status/EditStatusPost", number=2, body="All orders work again.", componentGroups=["Shop"],
          outage=dict(startedAt="2024-06-14T09:30:00Z"))
    add_incident(d, "Checkout is slow")("Status/WithdrawStatusPost", number=1)
    d.write("Drill/StartDrill", scenario=dict(name="short", title="Practice", cues=[dict(at="600s", fact="DNS fails")]))
    d.write("Drill/StopDrill", incidentId="INC-3")
    d.write("Site/CreateSubscriber", subscriber=dict(address="https://customer.example.org/hook", groups=["API"]))
    return wait_for("a stakeholder's link", lambda: re.search(r"/u/[\w.-]+", "".join(d.webhook.chat)), PATIENCE_S)[0]


def add_restricted_incidents(d):
    """INC-4 is private, INC-5 is quiet, and INC-6 was private."""
    for visibility, title in [("PRIVATE", "The payroll key has leaked"), ("QUIET", "A hunch"),
                              ("PRIVATE", "A lost badge")]:
        incident = d.write("Incident/DeclareRestrictedIncident", title=title, severity="SEVERITY_SEV2",
                           visibility="INCIDENT_VISIBILITY_" + visibility)["incident"]["id"]
        d.write("Incident/SetLoop", incidentId=incident, off=True)
        d.write("Incident/AddNote", incidentId=incident, text=f"First findings of {incident}")
        d.write("Incident/AddTask", incidentId=incident, title=f"Follow up {incident}")
    d.write("Incident/AddIncidentMembers", incidentId="INC-4", teams=["runtime"])
    d.write("Incident/RemoveIncidentMember", incidentId="INC-4", user="cat")
    d.write("Incident/DiscloseIncident", incidentId="INC-6")


def lose_quorum(d):
    for node in "syd-1", "iad-1":
        check(d.processes[node].stop() == 0, node + " did not stop cleanly")
    wait_for("fra-1 to lose its quorum", lambda: "no leader" in d.http("/readyz").text, PATIENCE_S)


def post_without_quorum(d, title):
    """Declares an incident with each kind of post. Returns its provisional ID, and a stakeholder's link to it."""
    incident = d.write("Incident/DeclareIncident", title=title, severity="SEVERITY_SEV2", componentGroups=["API"],
                       withoutQuorum=True)["incident"]["id"]
    post = dict(incidentId=incident, withoutQuorum=True)
    d.write("Incident/AddNote", text="The link to iad is down", **post)
    d.write("Incident/ClaimRole", by="ada", role="INCIDENT_ROLE_SCRIBE", **post)
    d.write("Status/PostStatus", kind="STATUS_KIND_ISSUE", body="Requests are failing.", componentGroups=["API"],
            **post)
    d.write("Incident/PostSitrep", whatIsBroken="The network", impact="Everybody", beingDone="Calling the carrier",
            who="root", nextDueIn="7200s", **post)
    sent = wait_for("the stakeholder's sitrep", lambda: [
        message for message in d.webhook.chat if title in message and "Calling the carrier" in message], PATIENCE_S)
    return dict(incident=incident, link=re.search(r"/u/[\w.-]+", sent[0])[0])


def add_merged_posts(d):
    """Their incident becomes INC-7."""
    lose_quorum(d)
    posts = post_without_quorum(d, "The first outage")
    for node in "iad-1", "syd-1":
        d.launch(node)
    wait_for("the merge", lambda: "Calling the carrier" in d.http(
        "/watchfire.v1.IncidentService/ListSitreps", dict(incidentId="INC-7"), node="iad-1", user="root").text,
        PATIENCE_S)
    d.write("Incident/SetLoop", incidentId=posts["incident"], off=True)
    return posts


def add_alerts(d, keys):
    """Returns the link in the first page of the alert that is left escalating."""
    for name in "resolved", "acknowledged", "snoozed":
        d.event(keys["db"], name, source="db1", severity="critical", custom_details=dict(free="3%"))
    d.page("cat", "resolved")
    d.event(keys["db"], "acknowledged", summary="updated text")
    d.event(keys["db"], "resolved", "resolve")
    d.write("Alert/AcknowledgeAlert", by="ada", alertId=d.alert("acknowledged")["id"])
    d.write("Alert/AttachAlert", alertId=d.alert("acknowledged")["id"], incidentId="INC-2")
    d.write("Alert/SnoozeAlert", by="ada", alertId=d.alert("snoozed")["id"], duration="14400s")
    d.event(keys["queue"], "moved")
    d.page("dan", "moved")
    d.write("Alert/MoveAlert", alertId=d.alert("moved")["id"], service="db")
    d.write("Alert/AcknowledgeAlert", by="cat", alertId=d.alert("moved")["id"])
    request = d.write("Alert/CallPeople", by="ada", targets=["user:cat"], why="Please look at the disk")["alert"]
    d.write("Alert/AcknowledgeAlert", by="cat", alertId=request["id"])
    d.write("Alert/ResolveAlert", by="cat", alertId=request["id"])
    many = {f"label{i}": "v" for i in range(40)}
    for name, labels in dict(silenced=dict(env="staging", **many), routed=dict(app="shop")).items():
        d.write("Alert/TriggerAlert", service="db", signal=dict(key=name, summary=name, labels=[
            dict(name=label, value=value) for label, value in labels.items()]))
    test = d.write("Alert/TriggerAlert", service="shop", signal=dict(summary="A test", test=True, values="B=93.4"))
    d.write("Alert/ResolveAlert", alertId=test["alert"]["id"])
    d.write("Alert/ResolveAlert", alertId=d.alert("routed")["id"], noAction=True)
    d.write("Alert/AddAlertNote", by="ada", alertId=d.alert("acknowledged")["id"], text="Freed 10 GB")
    for suffix in "/start", "/fail", "":
        check(d.request(f"/ping/{keys['db']}/backup{suffix}").status == 200, "a ping failed")
    check(d.request(f"/ping/{keys['db']}/export/fail").status == 200, "a ping failed")  # waits in another service
    d.leave_voicemail("+15551230142", "The shop is down")
    d.event(keys["billing"], "at the primary pager")
    d.primary_pager_event("Acknowledge", "at the primary pager")
    d.event(keys["web"], "escalating")
    return d.page("ada", "escalating")["link"].removeprefix(PUBLIC_URL)


def wait_for_redactions(d):
    wait_for("the redactions", lambda: all(
        "finishedAt" in job for job in d.call("Redaction/ListRedactions", {})["jobs"]), PATIENCE_S)


def add_redactions(d):
    """Redacts a note and erases a user. Every node then compacts its files."""
    note = d.write("Alert/AddAlertNote", alertId=d.alert("snoozed")["id"], text="The password is hunter2")["note"]
    d.write("Redaction/RedactText", seq=note["seq"], reason="Leaked password")
    wait_for_redactions(d)
    d.write("Account/InviteUser", name="gus", displayName="Gus Erased", role="ROLE_VIEWER", email="gus@example.org")
    d.write("Access/RevokeRole", name="gus")
    d.write("Redaction/EraseUser", name="gus")
    wait_for_redactions(d)


def add_skipped_work(d):
    """Leaves a crash record, a committed skip order, and an accepted problem, whose alert's ID it returns."""
    order = dict(index=d.settle()[0] + 20, work=[dict(key=4711, description="a request")])
    d.stop()
    for node in NODES:
        for phase in "PREPARE", "COMMIT":  # a node restarts after each
            process = d.launch(node)
            d.call("Cluster/SkipWork", dict(step="SKIP_STEP_" + phase, order=order), node)
            process.stop(PATIENCE_S)
    process = d.launch("iad-1")
    d.call("Cluster/GetSkipStatus", {}, "iad-1")
    process.child.send_signal(signal.SIGABRT)
    process.child.wait(PATIENCE_S)
    d.start()
    while d.settle()[0] < order["index"]:
        d.write("Vital/PushVital", name="orders", value="120")
    wait_for("the crash's alert", lambda: d.alert("crash/restarts"), PATIENCE_S)
    d.cli("cluster", "retry")  # otherwise the next restart resolves that alert, and so changes the contents
    wait_for("the end of the crash's alert", lambda: "resolvedAt" in d.alert("crash/restarts"), PATIENCE_S)
    alert = d.alert(f"skipped/{4711:016x}")["id"]
    d.write("Doctor/AcceptProblem", alertId=alert, duration="864000s")
    d.call("Incident/AddNote", dict(requestId="queued", incidentId="INC-2", text="Written during the outage",
                                    writtenAt="2024-06-14T10:00:00Z"))
    return alert


def with_unset_fields(value, descriptor):
    """JSON omits unset fields. Adding them as null lets the test tell a changed field from a new one."""
    if isinstance(value, list):
        return [with_unset_fields(item, descriptor) for item in value]
    if isinstance(value, dict):
        return {field.json_name: with_unset_fields(value.get(field.json_name), field.message_type)
                for field in descriptor.fields}
    return value


def read(d, method, request):
    response = d.call(method, request)
    check("nextPageToken" not in response, method + " returns more than one page")
    name = f"watchfire.v1.{method.split('/')[1]}Response"
    return with_unset_fields(response, recording.descriptors(common.RELEASE.sources).FindMessageTypeByName(name))


def read_contents(d):
    """All stored contents, as [method, request, response]. Reports that are computed from them are left out."""
    reads = [(f"{kind}/List{kind}s", {}) for kind in (
        "Checklist Drill Heartbeat Incident Maintenance Postmortem Probe Provider Route Schedule Service Silence Site "
        "Team User Vital Account Redaction Stakeholder Webhook Customer HolidayCalendar Hotline PrimaryPager "
        "Runbook Tracker").split()]
    reads += [(method, {}) for method in (
        "Policy/ListPolicies Site/ListSubscribers Access/ListRevokedCertificates Session/GetOidc "
        "Access/GetCommandRole Cluster/GetAutopilot Report/GetRetention Postmortem/ListActions Mailbox/ListMailboxes "
        "Settings/GetSettings Cluster/GetCa Encryption/GetKeyRotation PrimaryPager/ListTakeovers "
        "Migration/ListImportRecords Scim/GetScim").split()]
    reads += [("Hotline/ListHotlineCalls", dict(name="night")), ("Change/ListChanges", dict(service="shop")),
              ("Runbook/GetRunbook", dict(name="restart")), ("Runbook/ListRunbookVersions", dict(name="restart")),
              ("HolidayCalendar/GetHolidayCalendar", dict(name="germany")),
              ("Availability/ListTimeOff", dict(user="ada")),
              ("Shift/GetHandoff", dict(schedule="primary", at="2024-06-14T11:00:00Z"))]
    reads += [("Access/ListTokens", dict(owner="deploy")), ("Calendar/ListCalendars", dict(owner="ada")),
              ("Session/ListSessions", dict(allOwners=True)), ("Access/ListAuditEntries", dict(pageSize=1000)),
              ("Access/ListGrants", dict(of="root", pageSize=1000)), ("Access/ListGrants", dict(of="ada")),
              ("Postmortem/ListPostmortemHistory", dict(incidentId="INC-1")),
              ("Postmortem/GetPostmortem", dict(incidentId="INC-1")), ("Log/SearchEvents", dict(query="Geneva")),
              ("Schedule/GetShifts", dict(schedule="primary", startsAt="2024-06-15T00:00:00Z",
                                          endsAt="2024-07-15T00:00:00Z"))]
    reads += [("Contact/ListContacts", dict(user=user["name"])) for user in d.call("User/ListUsers", {})["users"]]
    reads += [(method, dict(service=service["name"])) for service in d.call("Service/ListServices", {})["services"]
              for method in ("Service/ListRoutingKeys", "Alert/ListAlerts")]
    reads += [(method, dict(alertId=alert["id"])) for alert in d.call("Alert/ListAlerts", {})["alerts"]
              for method in ("Alert/GetAlert", "Alert/ListAlertNotes")]
    reads += [("Schedule/ListCoverRequests", dict(user="ada")), ("User/ListUsers", dict(removed=True)),
              ("Log/GetRequestOutcome", dict(id="queued"))]
    for incident in [f"INC-{number}" for number in range(1, 8)]:
        reads += [(method, dict(incidentId=incident))
                  for method in ("Incident/GetIncident", "Incident/GetBrief", "Status/ListStatusPosts",
                                 "Customer/ListAffectedCustomers", "Support/ListSupportTickets")]
        reads.append(("Incident/ListSitreps", dict(incidentId=incident, allVersions=True)))
    last = int(d.call("Cluster/GetClusterStatus", {})["lastSeq"])
    reads.append(("Log/ListEvents", dict(beforeSeq=last + 1, pageSize=1000)))
    return [[method, request, read(d, method, request)] for method, request in reads]


def unsent(d):
    """The notifications and the stakeholder's updates that are waiting or in flight."""
    rows = [(table, row) for table in ("outbox", "waiting")
            for row in common.query_state(d.data("fra-1"), "SELECT * FROM " + table)]
    condition = d.call("Stakeholder/GetStakeholder", dict(name="support"))["stakeholder"]["condition"]
    return [*rows, condition] if "pending" in condition else rows


def wait_until_sent(d):
    try:
        wait_for("all notifications to be sent", lambda: not unsent(d), 400)
    except SystemExit:
        print("Not sent:", unsent(d))
        raise


def fill_spools(d, keys, token):
    """Stops two nodes, spools alerts, posts and a login at fra-1, and kills it. Returns what it issued meanwhile."""
    lose_quorum(d)
    check(d.event(keys["queue"], "spooled").headers["watchfire-durability"] == "node", "the alert was not spooled")
    link = d.page("dan", "spooled")["link"].removeprefix(PUBLIC_URL)
    for action in "trigger", "resolve":
        d.event(keys["db"], "spooled and resolved", action)
    posts = post_without_quorum(d, "The second outage")
    login = d.request("/login", "token=" + token, origin="https://" + NODES["fra-1"])
    time.sleep(RECEIPT_DELAY_S)
    d.processes["fra-1"].kill()
    d.cli("event", "-k", keys["mail"], "--dedup", "from cron", "--summary", "from cron", "--timeout", "1s",
          "--spool", d.folder / "event-spool", codes=(0, 3))
    return dict(spooled_link=link, spooled_posts=posts,
                provisional_cookie=login.headers["set-cookie"].split(";")[0])


def record_raft_log(path, index, digest):
    """The log of a real node up to that index, where the cluster had that digest.

    See src/cluster/replication/log/batch.h.
    """
    with recording.Recorder() as recorder, contextlib.closing(sqlite3.connect(path)) as log:
        for term, kind, data in log.execute("SELECT term, type, data FROM log WHERE idx <= ? ORDER BY idx", [index]):
            time_ms, count = struct.unpack_from("<qI", data, 9) if kind == RAFT_COMMAND else (0, 0)
            commands, rest = [], data[21:]
            for _ in range(count):
                via, size = struct.unpack_from("<QI", rest)
                commands.append((via, rest[12:12 + size]))
                rest = rest[12 + size:]
            recorder.record(time_ms, commands, term)
        check(recorder.digest == digest, f"the release replays its log to {recorder.digest}, not to {digest}")
        return recorder.finish()


def main(d, out):
    step("create a cluster with every kind of resource")
    facts = dict(backup_key=initialize(d))
    d.start("--bootstrap")
    add_history(d)
    keys = add_resources(d)
    facts["swap"] = add_swap(d)
    d.cli("cluster", "snapshot", "--node", NODES["syd-1"])
    facts.update(add_credentials(d), keys=keys)
    facts["scim_token"] = add_provisioned_user(d)
    add_secrets(d, facts["backup_key"])
    facts["stakeholder_link"] = add_incidents(d)
    add_restricted_incidents(d)
    facts["merged_posts"] = add_merged_posts(d)
    facts["page_link"] = add_alerts(d, keys)
    wait_until_sent(d)

    step("copy the Raft log, which a redaction truncates, and redact")
    log_end = d.settle()
    for path in d.data("iad-1").glob("log.db*"):
        shutil.copy(path, d.home)
    add_redactions(d)
    facts["accepted_problem"] = add_skipped_work(d)
    wait_until_sent(d)

    step("export and back up")
    facts["contents"] = read_contents(d)
    d.cli("export", d.folder / "export")
    d.cli("log", "export", d.folder / "log-export")
    d.cli("cluster", "backup", d.folder / "backup.db")
    index, _ = d.settle()
    wait_for("the automatic backup", lambda: covered(d.data("fra-1") / "backups")[0] >= index, PATIENCE_S)

    step("lose the quorum, and spool")
    facts.update(fill_spools(d, keys, facts["token"]), stopped_at=d.now())
    for node in "iad-1", "syd-1":
        shutil.rmtree(d.data(node) / "backups")  # encrypted files do not compress
    out.mkdir(exist_ok=True)
    subprocess.run(["tar", "-c", "-I", "xz -9e", "--sort=name", "-f", out / "cluster.tar.xz", "-C", d.home, "acme"],
                   check=True)
    recording.save(out / "expected.json.xz", facts)
    recording.save(out / "logs.json.xz", dict(cluster=record_raft_log(d.home / "log.db", *log_end)))


enter_private_network()
with Deployment(common.RELEASE.build, START - HISTORY_S) as deployment:
    main(deployment, common.RELEASE.fixtures)
