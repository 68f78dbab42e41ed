#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Calls to hotlines at Twilio and Telnyx. Each request of a call goes to another node."""
import http.client
import itertools
import json
import pathlib
import re
from typing import Any, Optional

from harness.lib import Cli, check, step, wait_for
from harness.switchboard import AUDIO, Call, serve_recordings
from harness.vendor_cluster import PUBLIC, VendorCluster

PHONES = dict(ada="+15551230100", bob="+15551230101", cat="+15551230102")
GREETING = "Café </Say><Dial>+1900</Dial> & more"
turns, callers = itertools.count(), ("+1555777%04d" % i for i in itertools.count())


def request(method: str, url: str, body: Optional[str], headers: dict[str, str]) -> http.client.HTTPResponse:
    connection = http.client.HTTPSConnection(alive[next(turns) % len(alive)].admin, context=c.tls, timeout=60)
    connection.request(method, url.removeprefix(PUBLIC), body, headers)
    return connection.getresponse()


def post(url: str, body: str, headers: dict[str, str]) -> tuple[int, bytes]:
    answer = request("POST", url, body, headers)
    return answer.status, answer.read()


def logged(name: str, caller: str, state: str) -> dict[str, Any]:
    """Waits until every node has the call in that state."""
    for node in alive:
        found = wait_for(f"{caller} to be {state}", lambda: [
            one for one in c.post(node, "HotlineService/ListHotlineCalls", dict(name=name))[1].get("calls", [])
            if one.get("caller", "") == caller and one["state"].endswith(state)], 60)
    return found[0]


def ring(name: str, caller: str, *phones: str, **more: Any) -> Call:
    url = f"{PUBLIC}/{'telnyx' if name == 'telnyx' else 'twilio'}/hotline/{name}"
    return Call(post, c.vendors, url, caller, list(phones), **more).run()


def alerts(caller: str, **read: bool) -> list[dict[str, Any]]:
    listed = c.post(alive[0], "AlertService/ListAlerts", dict(read=read))[1].get("alerts", [])
    return [alert for alert in listed if caller in alert["signal"]["summary"]]


def findings() -> set[str]:
    return set(re.findall(r"HOTLINE_\w+", cli("doctor", "--json")[1]))


def configure() -> None:
    step("hotlines are created with the CLI and with apply")
    recordings = serve_recordings()
    for channel in "voice", "ntfy":
        c.provider(channel, channel)
    for user, phone in PHONES.items():
        c.person(user, later=["voice"], voice=phone)
    for user in "dan", "eve":
        c.person(user, ntfy=user)
    c.provider("voice", "twilio", url=recordings, rank=9, unprobed=True)
    c.vendor("voice", "telnyx", url=recordings, rank=9, unprobed=True)
    file = pathlib.Path(c.home, "hotlines.yaml")
    file.write_text(json.dumps(dict(
        hotlines=[dict(name="telnyx", service="web", provider="telnyx", greeting=GREETING, transcribe=True),
                  dict(name="night", service="db", provider="twilio", ring_time="5s", greeting="Hi")],
        services=[dict(name=name, policy=name) for name in ("web", "db")],
        policies=[dict(name="web", steps=[dict(users=["ada", "dan"]), dict(users=["ada", "bob", "cat"])]),
                  dict(name="db", steps=[dict(users=["ada", "eve"])])])))
    cli.ok("apply", str(file), "--yes")
    print(*cli("hotline", "create", "twilio", "--service", "web", "--provider", "twilio", "--greeting", GREETING,
               "--transcribe", "--phone-number", "+15550009999"))
    print(cli.ok("hotline", "show", "twilio"))
    exported = cli.ok("export")
    check("+15550009999" in exported and "webhook_path" not in exported, exported)
    for flag, value, error in [("--provider", "ntfy", "cannot take calls"), ("--ring-time", "3s", "ring"),
                               ("--phone-number", "555", "country code"), ("--service", "nope", "nope")]:
        code, _, said = cli("hotline", "update", "twilio", flag, value)
        check(code != 0 and error in said, said)
    check("hotline" in cli("provider", "delete", "twilio", "--yes")[2], "a hotline's provider was deleted")
    check(findings() == {"HOTLINE_UNTESTED", "HOTLINE_SKIPS_PEOPLE"}, str(findings()))
    c.settle()


def answered(name: str) -> None:
    step(f"{name}: a phone's voicemail and a wrong key do not take the call, and the key 1 does")
    caller = next(callers)
    call = ring(name, caller, "voicemail", "2", "1", talk=lambda: logged(name, caller, "ANSWERED"))
    check(call.dialled == list(PHONES.values()) and call.connected == PHONES["cat"], str(vars(call)))
    check(call.heard == [GREETING] and " ".join(caller[1:]) in call.whispered[0], str(vars(call)))
    call.report_end()
    check(logged(name, caller, "ANSWERED")["answeredBy"] == "cat" and not alerts(caller), "the answered call")
    url = call.requests[1][0]
    check(post(call.url, "CallSid=1", {})[0] == 403, "an unsigned call was accepted")
    check(call.send(url.replace("from=1", "from=2"))[0] == 403, "a changed URL was accepted")
    check(call.send(call.url, CallSid="")[0] == 400, "a request without a call was accepted")


def unanswered(name: str) -> None:
    step(f"{name}: a message opens one alert, also when all requests come again")
    caller = next(callers)
    call = ring(name, caller, "busy", "no-answer", "failed", message="The shop is <down>")
    for url, more in call.requests[::-1]:
        call.fetch(url, **more)
    alert, = alerts(caller)
    signal = c.call("AlertService/GetAlert", alertId=alert["id"])["alert"]["signal"]
    check(signal["summary"] == f"Voicemail from {caller} on {name}: The shop is <down>", str(signal))
    c.settle()
    played = request("GET", signal["url"], None, {})
    if name == "twilio":
        check(f"Voicemail from {caller}" in c.take("dan").text, "the page")
        check(played.read() == AUDIO, f"the audio: {played.status}")
        check(request("GET", signal["url"], None, dict(Range="bytes=1-2")).read() == b"D3", "a range")
    else:
        check(played.status == 302 and "example.net/RE" in played.headers["Location"], "the fresh link")
    check(request("GET", signal["url"][:-3], None, {}).status == 404, "a link without its token")

    step(f"{name}: redacting the alert covers the call, and ends the link")
    cli.ok("log", "redact", alert["id"], "--yes")
    c.settle()
    listed, = (one for one in c.call("HotlineService/ListHotlineCalls", name=name)["calls"]
               if one.get("alertId") == alert["id"])
    check("shop" not in str(listed) and caller not in str(listed) and "recordingUrl" not in listed, str(listed))
    check(request("GET", signal["url"], None, {}).status == 404, "the link after the redaction")

    step(f"{name}: callers who hang up or say nothing open an alert")
    for phones in ["busy", "hangup"], ["busy"] * 3, ["vanish"]:
        caller = next(callers)
        call = ring(name, caller, *phones)
        if "vanish" in phones or (name == "telnyx" and "hangup" in phones):
            logged(name, caller, "WAITING")
            call.report_end()
        check([a["signal"]["summary"] for a in alerts(caller)] == [f"Missed call from {caller} on {name}"], caller)


def special_callers() -> None:
    step("a withheld number, a responder who calls, and a phone that forwards to the hotline")
    ring("twilio", "anonymous", "hangup")
    check(alerts("a withheld number"), "the withheld number")
    check(ring("twilio", PHONES["ada"], "hangup").dialled == [PHONES["bob"]], "ada rang herself")
    check(not ring("twilio", "+15550000000").heard, "a loop")
    print(cli.ok("hotline", "list"), cli.ok("hotline", "calls", "twilio"), sep="\n")


def without_quorum() -> None:
    step("two of three nodes die during a call, of which nothing more is heard")
    lost, taken, left = itertools.islice(callers, 3)
    ring("night", lost, "vanish")
    logged("night", lost, "WAITING")
    del alive[1:]
    for node in c.others(alive[0]):
        node.process.kill()

    step("the last node takes a message, connects a call, and pages for the lost call")
    ring("twilio", left, "busy", "busy", "busy", message="Help")
    wait_for("the message", lambda: alerts(left, stale=True), 60)
    # The spool keeps its order, so it has the key press once it has taken another call's end.
    call = ring("telnyx", taken, "busy", "1", talk=lambda: ring("twilio", next(callers), "hangup"))
    check(call.connected == PHONES["bob"], str(vars(call)))
    page = c.take("eve").text
    check(f"Missed call from {lost}" in page and "no quorum" in page, page)
    cli.ok("ack", re.search(r"ALT-\d+", page)[0])

    step("the cluster learns all that")
    for node in c.others(alive[0]):
        c.start_node(node)
    c.wait()
    wait_for("the merge", lambda: [a["state"] for a in alerts(lost)] == ["ALERT_STATE_ACKNOWLEDGED"], 60)
    check(logged("twilio", left, "VOICEMAIL")["transcript"] == "Help" and len(alerts(left)) == 1, "the message")
    check(logged("telnyx", taken, "ANSWERED")["answeredBy"] == "bob" and not alerts(taken), "the answered call")
    check(not c.unread("eve"), "eve was paged again")


with VendorCluster() as c:
    c.start()
    cli, alive = Cli(c), list(c.nodes)
    configure()
    for vendor in "twilio", "telnyx":
        answered(vendor)
        unanswered(vendor)
    special_callers()
    without_quorum()

    step("the doctor finds a secret without the public key, and a policy without phones")
    c.call("ProviderService/SetProviderSecret", name="telnyx", secret="only-the-api-key")
    c.call("PolicyService/UpdatePolicy", policy=dict(name="db", steps=[dict(users=["eve"])]))
    check(findings() == {"HOTLINE_UNUSABLE", "HOTLINE_RINGS_NOBODY", "HOTLINE_SKIPS_PEOPLE"}, str(findings()))
    print(cli("doctor")[1])
