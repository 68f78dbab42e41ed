#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A marker in every text of a private incident reaches no non-member, by any method, route, receiver or file."""
import gzip
import http.client
import json
import pathlib
import re
import shlex
import ssl
import subprocess
import uuid

from google.protobuf import json_format, message_factory

import common
import new_writes
import recording
from harness import certs, procs, rpc
from harness.http_mock import HttpMock
from harness.lib import Cli, Cluster, check, lose, restore, step, watchfire
from harness.slack_cluster import SlackCluster
from harness.waiting import wait_for

MARKER, WRONG = "zqxmarker", "zqxmistak"
INC = "INC-2"
METHODS = {method.name: (path, method) for path, method in new_writes.methods(common.ROOT).items()}
message_class = (getattr(message_factory, "GetMessageClass", None)
                 or message_factory.MessageFactory(recording.descriptors(common.ROOT)).GetPrototype)
OPS = "INCIDENT_ROLE_OPS_LEAD"


def writes(word):
    """(member, method, request). Each text is different, and has the word."""
    def texts(prefix, *fields):
        return {f: f"https://{word}.invalid/{prefix}" if f.endswith("url") else f"{word} {prefix} {f}" for f in fields}

    def facts(prefix):
        return dict(texts(prefix, "title", "call_url"), services=[f"{word} {prefix} service"],
                    component_groups=[f"{word} {prefix} component"])

    group, parts = dict(texts("ops", "group"), role=OPS), ("what_is_broken", "impact", "being_done", "who")
    ticket = texts("vendor", "vendor", "ticket")
    return [
        ("ada", "DeclareRestrictedIncident", dict(facts("first"), visibility="INCIDENT_VISIBILITY_PRIVATE")),
        ("ada", "UpdateIncident", dict(incident=dict(facts("second"), id=INC))),
        ("ada", "ResolveIncident", texts("resolve", "reason")),
        ("ada", "ChangeIncidentState", dict(texts("reopen", "reason"), to="INCIDENT_STATE_INVESTIGATING")),
        ("ada", "ChangeIncidentState", dict(texts("state", "reason"), to="INCIDENT_STATE_MAJOR")),
        ("ada", "CallPeople", dict(texts("call", "why", "url"), targets=["cy"])),
        ("ada", "TriggerAlert", dict(service="web", signal=texts("alert", "summary", "details", "source", "url"))),
        ("ada", "OfferRole", dict(group, to="bob")),
        ("ada", "WithdrawOffer", group),
        ("ada", "OfferRole", dict(group, to="bob")),
        ("bob", "DeclineRole", group | texts("decline", "reason")),
        ("ada", "OfferRole", dict(group, to="bob")),
        ("bob", "AcceptRole", group),
        ("cy", "ClaimRole", group | texts("claim", "reason")),
        ("bob", "RefuseClaim", group),
        ("bob", "ReleaseRole", group),
        ("ada", "OfferRole", dict(group, to="bob")),
        ("ada", "AnswerPrompt", texts("prompt", "answer")),
        ("ada", "PostSitrep", texts("sitrep", *parts)),
        ("ada", "AmendSitrep", dict(sitrep=dict(texts("amended", *parts), number=1))),
        ("cy", "AddNote", texts("note", "text")),
        ("ada", "AddLink", texts("link", "url", "title")),
        ("ada", "AddVendorTicket", dict(ticket=ticket | texts("opened", "state", "url"))),
        ("ada", "UpdateVendorTicket", dict(ticket=ticket | texts("closed", "state", "url"))),
        ("ada", "AddTask", texts("task", "title")),
        ("ada", "UpdateTask", dict(task=dict(number=1, owner="bob"))),
        ("ada", "HoldPlace", dict(matchers=["region=eu"])),  # every user may see the matchers
        ("ada", "ReleasePlace", {}),
        ("ada", "CorrectEvent", texts("correction", "text")),
    ]


class Caller:
    def __init__(self, user, *flags, certificate=(), **headers):
        self.name = " ".join([user, *flags, *headers])
        self.token = cli.ok("token", "create", "test", "--owner", user, "-q", *flags).strip() if user else None
        self.headers = headers | ({"authorization": "Bearer " + self.token} if user and not certificate else {})
        self.client = rpc.Client(node.admin, c.ca, *certificate)
        self.client.metadata = list(self.headers.items())
        self.connections = {}
        self.tls = ssl.create_default_context(cafile=c.ca)
        self.tls.load_verify_locations(public_ca.ca)
        if certificate:
            self.tls.load_cert_chain(*certificate)

    def responses(self, name, **fields):
        path, method = METHODS[name]
        fields = {k: v for k, v in about.items() if k in method.input_type.fields_by_name} | fields
        request = json_format.ParseDict(fields, message_class(method.input_type)())
        stream = self.client.stream(path, request.SerializeToString(), 300)
        try:
            yield from map(message_class(method.output_type).FromString, stream)
        finally:
            stream.cancel()

    def call(self, name, **fields):
        return list(self.responses(name, **fields))[0]

    def attempt(self, name, **fields):
        """Returns (error or "", responses). A watch is read up to the incident's last event."""
        received = []
        try:
            for response in self.responses(name, **fields):
                received.append(response)
                if name == "WatchEvents" and response.event.seq >= last_seq:
                    break
        except rpc.Error as error:
            return f"{error.code().name}: {error.details()}", received
        return "", received

    def fetch(self, address, verb, path, body=None):
        reused = self.connections.pop(address, None)
        connection = reused or http.client.HTTPSConnection(address, context=self.tls, timeout=60)
        try:
            connection.request(verb, path, body, self.headers | {"content-type": "application/json"})
            data = connection.getresponse().read()
        except (OSError, http.client.HTTPException):
            if not reused:
                raise
            return self.fetch(address, verb, path, body)  # the server has closed the connection
        self.connections[address] = connection
        return gzip.decompress(data) if data.startswith(b"\x1f\x8b") else data

    def mcp(self, method, **params):
        body = json.dumps(dict(jsonrpc="2.0", id=1, method=method, params=params))
        return self.fetch(node.admin, "POST", "/mcp", body)


def no_marker(where, data):
    data = data if isinstance(data, bytes) else str(data).encode()
    at = data.lower().find(MARKER.encode())
    check(at < 0, f"{where} has the marker: {data[max(at - 200, 0):at + 100]}")


def has_all_texts(caller):
    events = str(caller.call("ListEvents", page_size=1000))
    missing = [text for text in re.findall(f'"([^"]*{MARKER}[^"]*)"', json.dumps(writes(MARKER))) if text not in events]
    check(not missing, f"{caller.name} does not get {missing}")
    check("Private incident #" not in events + str(caller.call("GetBrief")), "a placeholder is left")


def set_up():
    c.wf("incident resolve INC-1")
    c.connect_slack(chatChannel="#pages", createIncidentChannels=True)
    for channel in "email", "sms":
        c.provider(channel, channel)
    in_slack = c.responder("ada")
    c.person("bob", email="bob@example.org")
    c.person("cy", sms="+15551230100")
    for line in ["user set eve commander", "user set vic viewer", "user set boss admin", "policy create web --step bob",
                 "service create web --policy web", "stakeholder create staff --email staff@example.org",
                 f"webhook create all {hook.url} --event 'incident.*' --event 'alert.*'",
                 f"site create status https://{site} --group API"]:
        c.wf(line)
    return in_slack


def run_incident():
    covered = {name for _, name, _ in writes(MARKER)}
    without_text = {"RotateCommand", "SetLoop", "UpdateImpact", "AnnounceIncident", "DiscloseIncident",
                    "AddIncidentMembers", "RemoveIncidentMember"}
    every = {name for name, (path, method) in METHODS.items()
             if "IncidentService" in path and "request_id" in method.input_type.fields_by_name}
    never_private = {"DeclareIncident", "RecordIncident", "MergeIncident"}
    check(every - covered - without_text == never_private, "add the new method to writes()")
    for i, (user, name, request) in enumerate(writes(MARKER)):
        response = members[user].call(name, request_id=f"{MARKER}-{i}", **request)
        check("Private incident #" not in str(response), f"{name} answers with a placeholder")
        if name == "AddNote":
            about["seq"] = response.seq
    post = ada.call("PostStatus", kind="STATUS_KIND_INVESTIGATING", body="We are investigating.").post
    check(not post.component_groups, "the status update has the incident's components")
    for address in "bob@example.org", "+15551230100":
        print(c.take(address).text)
    has_all_texts(ada)


def check_refusals():
    c.wf("incident declare 'Quiet matter' --no-announce")
    check("Quiet matter" not in c.wf("incident alert 3 web"), "an alert publishes the quiet title")
    repeated = dict(service="web", signal=dict(key="repeated"))
    admin.call("AcknowledgeAlert", alert_id=ada.call("TriggerAlert", incident_id="", **repeated).alert.id)
    ada.call("TriggerAlert", **repeated)
    check("boss" not in ada.call("GetBrief").members, "an acknowledgement makes a member")
    for name, request in [("MergeIncident", dict(into="INC-3", reason=MARKER)),
                          ("MergeIncident", dict(incident_id="INC-3", into=INC)), ("GetPostmortem", {}),
                          ("AddAction", dict(action=dict(title=MARKER))), ("WaivePostmortem", dict(reason=MARKER)),
                          ("RecordOutreach", dict(customer="acme", note=MARKER)),
                          ("ReportSupportTicket", dict(ticket=dict(id="1", subject=MARKER)))]:
        error, _ = (admin if "incident_id" in request else ada).attempt(name, **request)
        check(f"{INC} is private" in error, f"{name}: {error}")
    for line in "brief", "status", "note", "sitrep":
        reply = c.slack.command(ada_in_slack, f"{line} {INC}").text
        check("is private, and chat" in reply, f"{line}: {reply}")


def check_removal():
    watch = members["cy"].responses("WatchEvents", from_now=True)
    next(watch)
    notes = (response.event.note.text for response in watch if response.event.HasField("note"))
    ada.call("AddNote", text=MARKER)
    check(next(notes) == MARKER, "a member's stream lacks the text")
    ada.call("RemoveIncidentMember", user="cy")
    seq = ada.call("AddNote", text=MARKER + " again").seq
    check(next(notes) == "Private incident", "a former member's stream has the text")
    watch.close()
    return seq


def call_every_method(caller):
    for name, (_, method) in METHODS.items():
        fields = method.input_type.fields_by_name
        if name == "TakeBackup" and caller is admin:  # admins and backups are trusted
            continue
        if name == "TransferLeadership" and caller is admin:  # without a server's name, this would start an election
            variants = [dict(to="none")]
        else:
            variants = [{}, *([dict(incident_id="")] if "incident_id" in fields else [])]
        if "alert_id" in fields and "read" in fields:
            variants += [dict(alert_id=alert) for alert in alerts]
        for variant in variants:
            if "page_size" in fields:
                variant["page_size"] = 1000
            if "read" in fields and name.endswith(("Incident", "Incidents", "Overview", "Brief", "Sitreps", "Events")):
                ada.attempt(name, **variant)  # fills the caches
            error, responses = caller.attempt(name, **variant)
            no_marker(f"{name} for {caller.name}", error.encode() + b"".join(r.SerializeToString() for r in responses))


def compare_guesses(caller, is_member):
    def outcome(word, name, request):
        error, responses = caller.attempt(name, **request)
        sizes = [(f.name, len(value)) for r in responses for f, value in r.ListFields() if f.label == f.LABEL_REPEATED]
        return error.replace(word, ""), sizes

    for name, (_, method) in METHODS.items():
        for field in {"query", "search"} & set(method.input_type.fields_by_name):
            right, wrong = (outcome(word, name, {field: word}) for word in (MARKER, WRONG))
            check(right == wrong, f"{name} tells {caller.name} of a match: {right}, {wrong}")
    for i, (_, name, _) in enumerate([] if is_member else writes(MARKER)[1:], 1):
        retry = dict(request_id=f"{MARKER}-{i}") if caller is assistant else {}
        right, wrong = (outcome(word, name, writes(word)[i][2] | retry) for word in (MARKER, WRONG))
        check(right == wrong and right[0], f"{name} by {caller.name}: {right}, {wrong}")


def fetch_every_route(caller):
    for listener, verb, path in routes:
        address = node.admin if listener == "api" else site
        for part in ["2", INC] if "*" in path and verb == "GET" else ["2"]:
            no_marker(f"{verb} {path} for {caller.name}", caller.fetch(address, verb, path.replace("*", part)))


def call_every_tool(caller):
    given = dict(incidentId=INC, alertId=alerts[0], service="web", query="private", text="note")
    for tool in json.loads(caller.mcp("tools/list"))["result"]["tools"]:
        arguments = {k: v for k, v in given.items() if k in tool["inputSchema"].get("properties", {})}
        result = caller.mcp("tools/call", name=tool["name"], arguments=arguments)
        check(tool["name"] != "get_incident_brief" or b"Private incident" in result, result)
        no_marker(tool["name"], result)


def command(caller, line):
    done = subprocess.run([watchfire.binary("watchfire"), "--config", "/dev/null", "-e", node.admin, "--ca",
                           c.ca, "--token", caller.token, *shlex.split(line)], stdin=subprocess.DEVNULL,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=120)
    return done.stdout.decode(errors="replace")


def sent_to_everyone():
    return dict(chat=[m.content for m in c.slack.channel("#pages").messages],
                stakeholders=[m.text for m in c.unread("staff@example.org")],
                webhooks=[r.body for r in hook.requests if b'"incident.' in r.body])


def check_receivers_and_files():
    c.rest()
    sent = sent_to_everyone()
    sent["chat"] = [text for text in sent["chat"] if "web" not in text]  # an attached alert stays visible
    check(not re.search("INC-[23]", str(sent)), f"it is not quiet: {sent}")
    received = str([c.world.messages(), c.slack.calls, hook.requests])
    no_marker("a receiver", received)
    check("Private incident #" not in received, "a message has a hash")
    links = set(re.findall(r"/a/[\w.-]+", received))
    check(links, "no page has a link")
    for link in links:
        no_marker(link, nobody.fetch(node.admin, "GET", link))
    for server in c.nodes:
        no_marker(server.log, pathlib.Path(server.log).read_bytes())
        no_marker("metrics", c.get(server, "/metrics", 60)[1])
    bundle = pathlib.Path(c.home, "bundle.tar.gz")
    cli.ok("debug", str(bundle))
    no_marker("the support bundle", gzip.decompress(bundle.read_bytes()))
    no_marker("the configuration", cli.ok("export"))
    for table, in common.query_state(node.data, "SELECT name FROM sqlite_schema WHERE type = 'table'"):
        columns = "result" if table == "requests" else "*"  # this test also puts the marker into request IDs
        if table != "private_texts":
            no_marker("the table " + table, common.query_state(node.data, f"SELECT {columns} FROM {table}"))
    check(viewer.call("VerifyLog").valid, "the log does not verify")


def check_redaction():
    secret = uuid.uuid4().hex
    private = [ada.call("AddNote", text=f"{MARKER} {word}").seq for word in (secret, "whole note")]
    guess = admin.call("AddNote", incident_id="INC-1", text=secret).seq
    field = admin.call("GetRedactableText", seq=guess).fields[0]
    redact = dict(seq=guess, everywhere=True, selections=[dict(path=field.path, checksum=field.checksum)])

    def places(token=""):
        page = admin.call("PreviewRedaction", redact=redact, page_token=token)
        return [match.place for match in page.matches] + (places(page.next_page_token) if page.next_page_token else [])

    check(INC not in places(), "the preview confirms an admin's guess")
    print(command(admin, "incident add-member 2 boss"))
    c.slack.message(ada_in_slack, "boss used admin rights to join the private incident INC-2")
    check(INC in places(), "a member's preview lacks the private text")
    for request in redact, dict(seq=private[1]):
        admin.call("RedactText", **request)
        wait_for("the redaction", lambda: admin.call("ListRedactions").jobs[0].HasField("finished_at"), 120)
    notes = [e.note.text for e in ada.call("ListEvents", page_size=1000).events if e.seq in private]
    check(notes == [MARKER + " [redacted]", "[redacted]"], notes)


def check_without_quorum():
    c.settle()
    for other in c.others(node):
        other.stop()
    stale = dict(read=dict(stale=True))
    wait_for("the end of the quorum", lambda: "need a quorum" in ada.attempt(
        "AddNote", text=MARKER, without_quorum=True)[0], 120)
    check(MARKER in ada.call("GetBrief", **stale).incident.title, "a member cannot read")
    c.world.by_id.clear()
    no_marker("a page", ada.call("CallPeople", targets=["cy"], why=MARKER + " spooled"))
    no_marker("a page", c.take("+15551230100"))
    for name in "GetBrief", "ListAlerts", "GetOverview":
        no_marker(name, viewer.call(name, **stale))
    for other in c.others(node):
        c.start_node(other)
    c.wait()
    wait_for("the merge", lambda: MARKER + " spooled" in str(members["cy"].attempt("GetBrief")), 120)
    no_marker("the log", b"".join(r.SerializeToString() for r in viewer.responses("ExportLog")))


def check_restore():
    with Cluster(1) as single:
        single.start()
        root, backup = Cli(single), f"{single.home}/backup.db"
        root.ok("incident", "declare", MARKER, "--private")
        root.ok("cluster", "backup", backup)
        lose(single.nodes)
        code, output = restore(single.nodes[0], "", backup, "-y")
        check(code == 0, output)
        single.start_node(single.nodes[0])
        single.wait()
        brief = root.ok("brief", INC)
        check(MARKER in brief and "PRIVATE" in brief, brief)


def check_opening():
    c.wf("incident announce 3")
    check("cannot be undone" in command(ada, "incident disclose 2"), "it does not ask")
    print(command(ada, "brief 2"), command(viewer, "brief 2"), command(ada, "incident list"))
    print(command(ada, "incident disclose 2 -y"))
    has_all_texts(viewer)
    for title in "Quiet matter", MARKER + " second title":
        wait_for(title, lambda: all(title in str(sent) for sent in sent_to_everyone().values()), 120)
    wait_for("the search", lambda: viewer.call("SearchEvents", query=MARKER + " correction").hits, 60)
    check(viewer.call("VerifyLog").valid, "the log does not verify")


table = subprocess.check_output([watchfire.binary("interfaces", "tests/baseline")], text=True)
routes = re.findall(r"^route (\w+) (\w+) (\S+)", table, re.M)
about = dict(incident_id=INC)  # goes into every request that has the field

with SlackCluster() as c, HttpMock() as hook:
    public_ca = certs.Authority(f"{c.folder}/public")
    cert, key = public_ca.issue("site", hosts=["127.0.0.1", "localhost"])
    sites = {server: f"127.0.0.1:{port}" for server, port in zip(c.nodes, procs.free_ports(3))}
    for server, address in sites.items():
        config = pathlib.Path(server.config)
        public_url = "https://" + sites[c.nodes[0]].replace("127.0.0.1", "localhost")
        config.write_text(config.read_text().replace("pager:\n", f'pager:\n  public_url: "{public_url}"\n')
                          + f'public: {{name: localhost, cert: {cert}, key: {key}, listen: "{address}"}}\n')
    c.start()
    cli, node = Cli(c), c.others(c.leader())[0]
    site = sites[node]
    ada_in_slack = set_up()
    members = {user: Caller(user) for user in ("ada", "bob", "cy")}
    ada, admin, viewer, nobody = members["ada"], Caller("boss"), Caller("vic"), Caller("")
    assistant, older = Caller("ada", "--scope", "mcp:write"), Caller("bob", **{"watchfire-schema": "7"})
    c.init("--ca", c.made, "--add-user", "eve")
    others = [Caller("eve", certificate=c.user("eve")),
              Caller("ada", "--scope", "mcp:read", "--scope", "IncidentService")]
    c.settle()

    step("members write every kind of text, and read it")
    run_incident()
    step("what would copy the text is refused")
    check_refusals()
    step("a removal applies to an open stream")
    last_seq = check_removal()
    alerts = [alert.id for alert in ada.call("ListAlerts", incident_id="").alerts]
    wait_for("the index", lambda: not viewer.call("SearchEvents", query="private").incomplete, 60)
    wait_for("the status page", lambda: b"We are investigating" in nobody.fetch(site, "GET", "/"), 60)
    for caller in viewer, *others, members["cy"], assistant, older, admin, nobody:
        step(f"{len(METHODS)} methods and {len(routes)} routes, as {caller.name or 'nobody'}")
        compare_guesses(caller, is_member=caller is older)
        call_every_method(caller)
        fetch_every_route(caller)
    step("MCP, also with a member's ordinary token")
    call_every_tool(assistant)
    call_every_tool(ada)
    step("receivers, logs, metrics, exports and tables")
    check_receivers_and_files()
    step("an admin joins, and redacts")
    check_redaction()
    step("without a quorum")
    check_without_quorum()
    step("announcing and opening")
    check_opening()

step("a restore keeps the texts and the members")
check_restore()
