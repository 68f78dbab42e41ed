#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""People log in on the last server, and their provisional sessions call every method of the API."""
import http.server
import json
import pathlib
import re
import threading

from harness.browser import COOKIE, Browser
from harness.lib import Cli, check, step, wait_for
from harness.pager_cluster import Pager

PROTO = pathlib.Path(__file__).parents[3] / "proto/watchfire/v1"
# Every method that changes anything must be refused, unless it is listed here.
WRITES = {
    "AlertService": "AcknowledgeAlert SnoozeAlert EscalateAlert ResolveAlert TriggerAlert CallPeople CallCommander "
                    "AttachAlert",
    "IncidentService": "DeclareIncident AddNote PostSitrep ChangeIncidentState UpdateIncident OfferRole AcceptRole "
                       "DeclineRole WithdrawOffer ClaimRole RefuseClaim",
    "StatusService": "PostStatus",
    "SessionService": "LogOut",
}
ALLOWED = {service + "/" + name for service, names in WRITES.items() for name in names.split()}
# These only read, but their definitions do not say so.
READS = {"LogService/WatchEvents", "LogService/VerifyLog", "LogService/ExportLog"}


class Monitor(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()

    def log_message(self, *args):
        pass


def methods():
    """Yields each method, whether its answer is a stream, and whether it only reads."""
    for file in sorted(PROTO.glob("*.proto")):
        for service, body in re.findall(r"^service (\w+) \{(.*?)^\}", file.read_text(), re.S | re.M):
            for name, answer, rest in re.findall(r"rpc (\w+)\([^)]*\)\s*returns \(([^)]*)\)\s*(;|\{[^}]*\})", body):
                method = service + "/" + name
                yield method, answer.startswith("stream "), "NO_SIDE_EFFECTS" in rest or method in READS


def answer_to(browser, method, streams):
    if not streams:
        return json.dumps(browser.call(method, {"connect-timeout-ms": "10000"}))
    answer = browser.open("POST", "/watchfire.v1." + method, b"\0\0\0\0\2{}", content_type="application/connect+json")
    return str(answer.read(int.from_bytes(answer.read(5)[1:], "big")))


def call_everything(browser, quorum):
    allowed, refused = set(), set()
    for method, streams, reads in methods():
        if method == "SessionService/LogOut" or (not quorum and (reads or streams or method in ALLOWED)):
            continue  # without a quorum these would wait for it
        denied = "you logged in without a quorum" in answer_to(browser, method, streams)
        (refused if denied else allowed).add(method)
        check(denied or reads or method in ALLOWED, method + " is allowed")
    check(len(refused) > 100 and not refused & ALLOWED, "refused: %s" % sorted(refused))
    if quorum:
        check({"AlertService/ListAlerts", "IncidentService/GetBrief", "LogService/WatchEvents"} <= allowed, "no reads")
        check({"AccessService/ListAuditEntries", "DebugService/GetDebugInfo"} <= refused, "admins' reads")
        check("heartbeatUrl" not in browser.call("SettingsService/GetSettings")["settings"], "it reads a secret")
    silence = browser.open("POST", "/api/v2/silences", "{}", content_type="application/json")
    check(silence.status == 403, "a silence: %d" % silence.status)


def by_token(token):
    browser = Browser(c, last)
    answer = browser.page("/login", dict(token=token))
    check(answer.status == 303 and browser.me()["provisional"], answer.text)
    check(int(re.search(r"Max-Age=(\d+)", answer.headers["set-cookie"])[1]) <= 12 * 3600, "it lasts too long")
    return browser


def is_logged_in(browser):
    try:
        return browser.me()["status"] == 200
    except OSError:  # the server is starting
        return False


def ask_for_link(address):
    return Browser(c, last).page("/login/email", dict(email=address))


def emailed_link():
    return re.search(r"/login/link/\S+", c.take("dana@example.org").text)[0]


def lose_quorum(notice):
    c.rest()
    for node in c.others(last):
        node.process.kill()
    wait_for("the notice", lambda: notice in Browser(c, last).page("/login").text, 60)


def regain_quorum():
    for node in c.others(last):
        c.start_node(node)
    c.wait()
    wait_for("the merge", lambda: c.metric(last, "watchfire_spool_items") == 0, 60)
    c.settle()


with Pager() as c:
    c.start()
    cli, last = Cli(c), c.nodes[0]
    c.provider("email", "email")
    monitor = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Monitor)
    threading.Thread(target=monitor.serve_forever, daemon=True).start()
    cli.ok("settings", "set", "--heartbeat-url", "http://%s:%d/secret" % monitor.server_address, "-y")
    cli.ok("user", "set", "dana", "commander")
    cli.ok("user", "email", "dana", "dana@example.org")
    cli.ok("incident", "declare", "Checkout fails")
    admin_token = cli.ok("token", "create", "phone", "-q").strip()
    revoked = json.loads(cli.ok("token", "create", "old", "--json"))
    cli.ok("token", "revoke", "-y", revoked["token"]["id"])
    ordinary_link = "/" + cli.ok("login", "-q").strip().split("/", 3)[3]
    lose_quorum("only on this server")

    step("a token logs in; unknown and revoked tokens, and links from before the outage, do not")
    admin = by_token(admin_token)
    bad_tokens = [("/login", dict(token=token)) for token in ("wf_wrong", revoked["secret"])]
    for path, form in *bad_tokens, (ordinary_link, {}):
        stranger = Browser(c, last)
        check(stranger.page(path, form).status in (400, 403) and not stranger.cookies, "%s %s" % (path, form))
    bearer = dict(authorization="Bearer " + admin.cookies[COOKIE])
    check(Browser(c, last).call("AccessService/WhoAmI", bearer)["status"] == 401, "the cookie works as a token")

    step("an emailed link works once, and unknown addresses get the same answer")
    known, unknown = ask_for_link("dana@example.org"), ask_for_link("nobody@example.org")
    check((known.status, known.text.replace("dana@", "nobody@")) == (200, unknown.text), "the responses differ")
    link, dana = emailed_link(), Browser(c, last)
    check("Log in as" in dana.page(link).text and dana.page(link, {}).status == 303, "the link does not work")
    check(Browser(c, last).page(link, {}).status == 403, "the link works twice")
    ask_for_link("dana@example.org")
    unused_link = emailed_link()

    step("the session takes command and posts, and changes nothing else")
    claim = dict(incidentId="INC-1", role="INCIDENT_ROLE_COMMANDER", reason="No answer")
    check(dana.call("IncidentService/ClaimRole", {"watchfire-interactive": "1"}, **claim)["status"] == 503, "no flag")
    check(dana.call("IncidentService/ClaimRole", withoutQuorum=True, **claim)["role"]["acting"], "no takeover")
    check(re.search(r"(?s)ACTING.*dana", cli.ok("ic", "who", "1", "--stale")), "the CLI does not say so")
    call_everything(admin, quorum=False)

    step("a restart keeps sessions and logouts, and revives no link")
    leaver = by_token(admin_token)
    cookies = dict(leaver.cookies)
    check(leaver.call("SessionService/LogOut")["status"] == 200, "no logout")
    leaver.cookies = cookies
    last.process.kill()
    c.start_node(last)
    wait_for("the session", lambda: is_logged_in(dana), 60)
    check(leaver.me()["status"] == 401 and Browser(c, last).page(link, {}).status == 403, "they work again")
    by_token(admin_token)

    step("with the quorum, the logins are audited, and the sessions keep their limits")
    regain_quorum()
    audit = cli.ok("audit")
    for method in "a token", "an emailed link":
        check("logged in with %s on server %s without a quorum" % (method, last.name) in audit, audit)
    check(dana.call("IncidentService/GetIncident", incidentId="INC-1")["incident"]["commander"] == "dana", "not dana")
    call_everything(admin, quorum=True)
    check(leaver.me()["status"] == 401, "the logout was lost")
    for node in c.others(last):
        check(dana.at(node).me()["status"] == 401, "the session works on " + node.name)
        check(Browser(c, node).page(unused_link, {}).status == 403, "the link works on " + node.name)
    late = Browser(c, last)
    check(late.page(unused_link, {}).status == 303 and late.me()["provisional"], "the link opens a full session")
    check(late.at(c.nodes[1]).me()["status"] == 401 and Browser(c, last).page(link, {}).status == 403, "no limits")
    cli.ok("session", "revoke", "-y", dana.at(last).me()["tokenId"])
    wait_for("the revocation", lambda: dana.me()["status"] == 401)
    check(not c.unread("dana@example.org"), "a link was sent twice")

    step("a setting turns these logins off")
    cli.ok("settings", "set", "--no-provisional-logins", "-y")
    lose_quorum("A new login needs one")
    stranger = Browser(c, last)
    wait_for("the refusal", lambda: "wait for the quorum" in stranger.page("/login", dict(token=admin_token)).text, 60)
    check(not stranger.cookies and ask_for_link("dana@example.org").status == 503, "somebody can log in")
