#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""A lost region from the command line: naming a cause and undoing that, waiting longer, and holding a place."""
from harness.lib import check, step, wait_for
from harness.slack_cluster import SlackCluster


def shows(text: str, *passages: str) -> None:
    for passage in passages:
        check(passage in " ".join(text.split()), f"expected {passage!r}")


def trigger(service: str, region: str) -> str:
    summary = f"{service} fails in {region}"
    return c.wf(f"alert trigger {service} '{summary}' --severity critical --label region={region} -q").strip()


def wait_until(alert: str, state: str) -> None:
    wait_for(f"{alert} to be {state}",
             lambda: c.call("AlertService/GetAlert", alertId=alert)["alert"]["state"] == "ALERT_STATE_" + state, 60)


def name_the_cause() -> None:
    step("the list says what would wait, and a naming can be undone")
    shows(c.wf("alert symptoms " + cause), f"[x] {cart} (cart, eu-west-1)", f"[ ] {healthy} (search, us-east-1)")
    shows(c.wf("alert hold --behind " + cause), "That stops the pages of 2 alerts of 2 teams")
    wait_until(cart, "SILENCED")
    shows(c.wf(f"alert release --behind {cause} --undo"), "2 alerts of cart, search no longer wait")
    wait_until(cart, "TRIGGERED")

    step("the commander waits longer for a recovery")
    c.wf("alert hold --behind " + cause)
    wait_until(cart, "SILENCED")
    c.wf("alert resolve " + cause)
    shows(c.wf("alert symptoms " + cart), "The commander can keep them waiting")
    shows(c.wf("alert hold --behind " + cause), "Its symptoms keep waiting until")
    c.wf("alert release --behind " + cause)


def hold_the_place() -> None:
    step("a place is held, and every view names it")
    late = trigger("mail", "eu-west-1")
    shows(c.wf("incident hold 2 --match region=eu-west-1 --dry-run"), "INC-2 would hold eu-west-1. 1 alert of 1 team")
    wait_until(late, "TRIGGERED")
    shows(c.wf("incident hold 2 --match region=eu-west-1"), "INC-2 holds eu-west-1. 1 alert of 1 team waits: mail.",
          f"Skipped: {cart}")
    wait_until(late, "SILENCED")
    shows(c.wf("alert show " + late), "Held place eu-west-1 (HOLD-1)")
    shows(c.wf("alert symptoms " + late), "Alerts from eu-west-1, which INC-2 holds", "team mail, mail: 1 waiting")
    shows(c.wf("brief 2"), "INC-2 holds eu-west-1 (region=eu-west-1). 1 alert waits")
    shows(c.wf("ic offer 2 bo"), "INC-2 holds eu-west-1")

    step("a release ends only the hold that it names")
    shows(c.wf("incident release 2 --match region=us-east-1"), "Nothing was done")
    shows(c.wf("incident release 2 --match region=eu-west-1"), "INC-2 no longer holds eu-west-1. 1 alert pages now")
    wait_until(late, "TRIGGERED")

    step("resolving says what is still broken")
    c.wf("incident hold 2 --match region=us-east-1")
    wait_until(healthy, "SILENCED")
    said = c.wf("incident resolve 2")
    pages_at = c.call("AlertService/GetAlert", alertId=healthy)["alert"]["symptom"]["pagesAt"]
    shows(said, "Still broken", "team search, search: 1 waiting, will page " + pages_at[:16].replace("T", " "))


with SlackCluster() as c:
    c.start()
    c.wf("incident resolve INC-1")  # the harness has declared it
    c.provider("ntfy", "ntfy")
    c.person("bo", ntfy="bo")
    c.wf("policy create p --step 'bo 1h'")
    for name in "db", "cart", "search", "mail":
        c.wf("team create " + name)
        c.wf(f"service create {name} --policy p --team {name}")
    cause, cart, _, healthy = (trigger("db", "eu-west-1"), trigger("cart", "eu-west-1"), trigger("search", "eu-west-1"),
                               trigger("search", "us-east-1"))
    c.wf(f"alert declare {cause} --severity sev1")
    name_the_cause()
    hold_the_place()
