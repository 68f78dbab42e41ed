#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Writes the fixtures of the last release in releases.txt, with that release's binaries."""
import contextlib
import re
import shutil
import sqlite3
import struct
import subprocess
import urllib.parse

import common
import recording
import workloads
from deployment import NODES, PATIENCE_S, PUBLIC_URL, WEBHOOK_SECRET, Deployment, enter_private_network
from lib import check, covered, step, wait_for

# 2016-06-14 10:00 UTC. All certificates, the CA's too, have expired, so a test that needs the real date fails at once.
START = 1465898400
RAFT_COMMAND = 1
ODD_MATCHERS = ["stage='test'", "a=b,c=d", "team==db"] if common.RELEASES[-1].name == "8e970c2b" else []


def initialize(d):
    """Returns the backup key."""
    said = d.run("watchfire", "init", "--cluster", "acme", "--admin", "root", "--user", "ada", "--user", "bob",
                 *[word for node, at in NODES.items() for word in ("--node", f"{node}@{node[:3]}={at}")]).stderr
    for node in NODES:
        text = d.config(node).read_text().replace("/var/lib/watchfire", "data").replace("user: watchfire\n", "")
        text = text.replace("pager:\n", f'pager:\n  public_url: "{PUBLIC_URL}"\n  last_gasp_seconds: 10\n')
        d.config(node).write_text(text + 'raft: {election_timeout_ms: 1000, heartbeat_ms: 100}\n'
                                  'front: {threads: 1, memory_mib: 512}\nprobes: {deny: "10.9.0.0/16"}\n')
    with open(d.folder / "users/root/config.yaml", "a") as config:
        config.write("timeout: 60s\n")
    return re.search(r"AGE-SECRET-KEY-1\w+", said)[0]


def add_resources(d):
    """Returns the integration keys by service."""
    d.cli("apply", shutil.copy(common.HERE / "resources.yaml", d.folder), "-y")
    d.write("Provider/SetProviderSecret", name="hook", secret=WEBHOOK_SECRET)
    for user in "ada", "bob", "cat", "dan", "eve":
        contact = d.write("Contact/CreateContact", contact=dict(user=user, channel="CHANNEL_WEBHOOK", address=user))
        d.write("Contact/VerifyContact", contactId=contact["contact"]["id"],
                code=re.search(r"\d{6}", d.page(user, "")["title"])[0])
    d.write("Contact/CreateContact", contact=dict(user="bob", channel="CHANNEL_WEBHOOK", address="unverified", rules=[
        dict(urgency="URGENCY_LOW", after="300s")]))
    for number, matcher in enumerate(ODD_MATCHERS):
        d.write("Silence/CreateSilence", silence=dict(name=f"odd-{number}", service="db", matchers=[matcher],
                                                      endsAt="2016-06-20T00:00:00Z"))
    d.write("Schedule/OfferShift", by="ada", schedule="primary", startsAt="2016-06-20T08:00:00Z",
            endsAt="2016-06-21T08:00:00Z", reason="Conference")
    d.write("Vital/PushVital", name="orders", value="120")
    d.write("Report/SetRetention", days=400)
    return {service: d.write("Service/CreateRoutingKey", service=service, name="monitoring")["secret"]
            for service in ("web", "db", "queue", "mail")}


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
        issuer="https://127.0.0.1:7443", clientId="watchfire", displayName="Acme", suffix="@example.org"))
    used, unused = [path(d.write("Session/CreateLoginLink", owner="ada", linkLife="3600s")) for _ in range(2)]
    cookie = d.request(used, "", origin="https://" + NODES["fra-1"]).headers["set-cookie"].split(";")[0]
    return dict(token=valid["secret"], revoked_token=revoked["secret"], login_link=unused, cookie=cookie,
                calendar=path(d.write("Calendar/CreateCalendar", by="ada", schedule="primary")))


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
    write("Status/PostStatus", kind="STATUS_KIND_ISSUE", body="Orders are failing.", componentGroups=["Shop"])
    return write


def add_incidents(d):
    write = add_incident(d, "Checkout fails")
    write("Incident/ChangeIncidentState", to="INCIDENT_STATE_RESOLVED", reason="Rolled back")
    write("Status/PostStatus", kind="STATUS_KIND_RESOLVED", body="Orders work again.", componentGroups=["Shop"])
    write("Postmortem/AddAction", action=dict(title="Add a canary", owner="cat", dueAt="2016-07-01T00:00:00Z"))
    draft = d.write("Postmortem/UpdatePostmortem", updateMask="apology,whatHappened,remedy", postmortem=dict(
        incidentId="INC-1", apology="We are sorry.", whatHappened="A release broke checkout.", remedy="A canary."))
    write("Postmortem/PublishPostmortem", revision=draft["postmortem"]["revision"], onStatusSite=True)
    add_incident(d, "Checkout is slow")
    d.write("Drill/StartDrill", scenario=dict(name="short", title="Practice", cues=[dict(at="600s", fact="DNS fails")]))
    d.write("Drill/StopDrill", incidentId="INC-3")
    d.write("Site/CreateSubscriber", subscriber=dict(address="https://customer.example.org/hook", groups=["API"]))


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
    many = {f"label{i}": "v" for i in range(40)}
    for name, labels in dict(silenced=dict(env="staging", **many), routed=dict(app="shop")).items():
        d.write("Alert/TriggerAlert", service="db", signal=dict(key=name, summary=name, labels=[
            dict(name=label, value=value) for label, value in labels.items()]))
    d.write("Alert/ResolveAlert", alertId=d.alert("routed")["id"], noAction=True)
    for suffix in "/start", "/fail", "":
        check(d.request(f"/ping/{keys['db']}/backup{suffix}").status == 200, "a ping failed")
    d.event(keys["web"], "escalating")
    return d.page("ada", "escalating")["link"].removeprefix(PUBLIC_URL)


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
    return with_unset_fields(response, recording.descriptors(common.release_sources()).FindMessageTypeByName(name))


def read_contents(d):
    """All stored contents, as [method, request, response]. Reports that are computed from them are left out."""
    reads = [(f"{kind}/List{kind}s", {}) for kind in (
        "Checklist Drill Heartbeat Incident Maintenance Postmortem Probe Provider Route Schedule Service Silence Site "
        "Team User Vital").split()]
    reads += [(method, {}) for method in (
        "Policy/ListPolicies Site/ListSubscribers Access/ListRevokedCertificates Session/GetOidc "
        "Access/GetCommandRole Cluster/GetAutopilot Report/GetRetention Postmortem/ListActions").split()]
    reads += [("Access/ListTokens", dict(owner="deploy")), ("Calendar/ListCalendars", dict(owner="ada")),
              ("Session/ListSessions", dict(allOwners=True)), ("Access/ListAuditEntries", dict(pageSize=1000)),
              ("Access/ListGrants", dict(of="root", pageSize=1000)), ("Access/ListGrants", dict(of="ada")),
              ("Postmortem/GetPostmortem", dict(incidentId="INC-1")), ("Log/SearchEvents", dict(query="Geneva")),
              ("Schedule/GetShifts", dict(schedule="primary", startsAt="2016-06-15T00:00:00Z",
                                          endsAt="2016-07-15T00:00:00Z"))]
    reads += [("Contact/ListContacts", dict(user=user["name"])) for user in d.call("User/ListUsers", {})["users"]]
    reads += [(method, dict(service=service["name"])) for service in d.call("Service/ListServices", {})["services"]
              for method in ("Service/ListRoutingKeys", "Alert/ListAlerts")]
    reads += [("Alert/GetAlert", dict(alertId=alert["id"])) for alert in d.call("Alert/ListAlerts", {})["alerts"]]
    for incident in "INC-1", "INC-2", "INC-3":
        reads += [(method, dict(incidentId=incident))
                  for method in ("Incident/GetIncident", "Incident/GetBrief", "Status/ListStatusPosts")]
        reads.append(("Incident/ListSitreps", dict(incidentId=incident, allVersions=True)))
    last = int(d.call("Cluster/GetClusterStatus", {})["lastSeq"])
    reads.append(("Log/ListEvents", dict(beforeSeq=last + 1, pageSize=1000)))
    return [[method, request, read(d, method, request)] for method, request in reads]


def is_quiet(d):
    """True if no notification is waiting or in flight."""
    return not common.query_state(d.data("fra-1"), "SELECT 1 FROM outbox UNION SELECT 1 FROM waiting")


def fill_spools(d, keys):
    """Stops two nodes, spools alerts at fra-1 and kills it. Returns the link of a page sent without a quorum."""
    for node in "syd-1", "iad-1":
        check(d.processes[node].stop() == 0, node + " did not stop cleanly")
    wait_for("fra-1 to lose its quorum", lambda: "no leader" in d.http("/readyz").text, PATIENCE_S)
    check(d.event(keys["queue"], "spooled").headers["watchfire-durability"] == "node", "the alert was not spooled")
    link = d.page("dan", "spooled")["link"].removeprefix(PUBLIC_URL)
    for action in "trigger", "resolve":
        d.event(keys["db"], "spooled and resolved", action)
    d.processes["fra-1"].kill()
    d.cli("event", "-k", keys["mail"], "--dedup", "from cron", "--summary", "from cron", "--timeout", "1s",
          "--spool", d.folder / "event-spool", codes=(0, 3))
    return link


def record_raft_log(path, index, digest):
    """The log of a real node up to that index, where the cluster had that digest. See src/replication/log/batch.h."""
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
    keys = add_resources(d)
    d.cli("cluster", "snapshot", "--node", NODES["syd-1"])
    facts.update(add_credentials(d), keys=keys)
    add_incidents(d)
    facts["page_link"] = add_alerts(d, keys)
    wait_for("all notifications to be sent", lambda: is_quiet(d), 400)

    step("export and back up")
    facts["contents"] = read_contents(d)
    d.cli("export", d.folder / "export")
    d.cli("log", "export", d.folder / "log-export")
    d.cli("cluster", "backup", d.folder / "backup.db")
    index, digest = d.settle()
    wait_for("the automatic backup", lambda: covered(d.data("fra-1") / "backups")[0] >= index, PATIENCE_S)

    step("lose the quorum, and spool")
    facts.update(spooled_link=fill_spools(d, keys), stopped_at=d.now())
    for node in "iad-1", "syd-1":
        shutil.rmtree(d.data(node) / "backups")  # encrypted files do not compress
    out.mkdir(exist_ok=True)
    subprocess.run(["tar", "-c", "-I", "xz -9e", "--sort=name", "-f", out / "cluster.tar.xz", "-C", d.home, "acme"],
                   check=True)
    recording.save(out / "expected.json.xz", facts)

    step("record the logs")
    recording.save(out / "logs.json.xz", {
        "cluster": record_raft_log(d.data("iad-1") / "log.db", index, digest),
        "any-commands": workloads.any_commands(1), "edge-cases": workloads.edge_cases(1),
        **{f"paging-{seed}": workloads.paging(seed) for seed in range(1, 7)}})


enter_private_network()
with Deployment(common.release_build(), START) as deployment:
    main(deployment, common.RELEASES[-1])
