#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""An urgent alert whose people have left wakes the owners, and pages once its team is mended."""
from harness.lib import Cluster, step, wait_for
from harness.pages import Pager


def owners_alert():
    return [a for a in pager.all("AlertService/ListAlerts", "alerts") if a["signal"].get("key") == "deserted/web"]


with Cluster() as c:
    c.start()
    pager = Pager(c)
    for name in ("blake", "dana", "owner"):
        pager.person(name)
    pager.call("AccessService/GrantRole", name="owner", kind="ACTOR_KIND_USER", role="ROLE_ADMIN")
    pager.call("TeamService/CreateTeam", team=dict(name="ops", members=["blake"]))
    pager.call("PolicyService/CreatePolicy", policy=dict(name="ops", steps=[dict(teams=["ops"], wait="1s")]))
    pager.call("ServiceService/CreateService", service=dict(name="web", policy="ops"))
    pager.call("ServiceService/CreateRoutingKey", service="web", secret="%032d" % 0)
    pager.call("AccessService/RevokeRole", name="blake")

    step("the owners are woken")
    pager.fire(0)
    wait_for("their page", lambda: [page for page in pager.pages("owner") if "reaches nobody" in str(page)], 120)

    step("the new member is paged, also by another leader")
    c.leader().stop()
    pager.call("TeamService/UpdateTeam", team=dict(name="ops", members=["dana"]))
    wait_for("her page", lambda: pager.pages("dana"), 120)
    wait_for("the end of the owners' alert", lambda: "resolvedAt" in owners_alert()[0], 120)
print("ok")
