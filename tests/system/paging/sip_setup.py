#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""Settings, apply, test calls and health checks of SIP providers, and nodes that cannot call."""
import pathlib
import shutil

from harness.lib import check, step, wait_for
from harness import sip
from harness.sip_cluster import SipCluster, enter_namespaces


def health_is(provider: str, *expected: str) -> None:
    """Each text is part of some node's result."""
    def found() -> bool:
        results = str(c.call("ProviderService/GetProvider", name=provider)["soundings"])
        return all(text in results for text in expected)
    wait_for(f"{provider}: {expected}", found, 60, 0.3)


enter_namespaces()
with SipCluster(probe_seconds=2) as c:
    sip.NameServer(c.home, "127.0.0.1", ["127.0.0.1"])
    sip.start_trunk(c.home)
    phone = sip.Phone(c.home, "phone", 5070, certificate=c.trusted_certificate())
    sip.Phone(c.home, "untrusted", 5080, certificate=c.admin)
    c.start_with_people(1)
    c.delete("twilio")
    c.trunk("pbx", "sip:pbx.test", "--sip-register", "--sip-domain", "registered.test", "--dial-format", "#31#{digits}")

    step("bad settings are refused")
    for flag, value in [("url", "https://pbx.test"), ("url", "sip:ada:secret@pbx.test"), ("url", "sip:pbx.test:70000"),
                        ("url", "sips:pbx.test;transport=udp"), ("sender", "a>;b"), ("account", 'a"b'),
                        ("sip-domain", "a b"), ("dial-format", "900"), ("dial-format", "{number}@pbx.test")]:
        code, _, error = c.cli("provider", "update", "pbx", "--" + flag, value)
        check(code != 0 and " must " in error, f"{flag} {value}: {error}")
    check("needs the channel voice" in c.cli("provider", "create", "text", "sms", "--vendor", "sip")[2], "SMS")
    check("applies only" in c.cli("provider", "update", "ntfy", "--sip-register")[2], "another channel")

    step("export and apply")
    exported = pathlib.Path(c.home, "exported.yaml")
    exported.write_text(c.cli.ok("export"))
    c.delete("pbx")
    c.cli.ok("apply", str(exported), "--yes")
    check("vendor: sip" in exported.read_text() and c.cli.ok("export") == exported.read_text(), exported.read_text())
    health_is("pbx", "has no secret")
    c.call("ProviderService/SetProviderSecret", name="pbx", secret=sip.PASSWORD)

    step("health checks ring no phone")
    for url, password, expected in [("sip:pbx.test", sip.PASSWORD, "_GOOD"), ("sip:pbx.test", "wrong", "login refused"),
                                    ("sip:pbx.test:5999;transport=tcp", "-", "does not respond"),
                                    ("sips:127.0.0.1:5071", "-", "_GOOD"), ("sips:wrong.test:5071", "-", "certificate"),
                                    ("sips:127.0.0.1:5081", "-", "certificate")]:
        c.trunk("checked", url, password=password)
        health_is("checked", expected)
        c.delete("checked")
    health_is("pbx", "_GOOD")
    check("INVITE sip:" not in phone.signalling(), "a health check has called")

    step("a test call, and the limit of concurrent calls")
    c.cli.ok("provider", "update", "pbx", "--max-concurrency", "1")
    c.settle()
    first, second = [c.post(c.nodes[0], "ProviderService/TestProvider", dict(name="pbx", address="+15551230199"))[1]
                     for _ in range(2)]
    check(first.get("accepted") and "max_concurrency" in second["detail"], str((first, second)))
    phone.expect("INCOMING")
    phone.hang_up()

    step("nodes run without watchfire-sip and without espeak-ng, and leave calls to the third node")
    c.nodes[0].program = shutil.copy(c.program, c.home)
    for node, prefix in zip(c.nodes, ([], ["env", "PATH=" + c.home])):
        node.process.stop()
        c.start_node(node, prefix)
        c.wait()
    health_is("pbx", "watchfire-sip is missing", "espeak-ng is missing", "_GOOD")
    user, alert = c.page_next()
    phone.expect("INCOMING")
    c.acknowledge(phone, user, alert)
