#!/usr/bin/python3
# SPDX-License-Identifier: Apache-2.0
"""An apply survives the leader's death, and creates everything once. Without a quorum, the state loses nothing."""
from harness.lib import Cluster, check, step
from harness.pages import Pager
from harness.terraform_cli import Workspace, check_says, tools

KEYS = 60
CONFIG = '''
resource "watchfire_service" "all" {
  count = 3
  name  = "s${count.index}"
}
resource "watchfire_integration_key" "all" {
  count   = %d
  service = watchfire_service.all[count.index %% 3].name
}
output "keys" {
  value     = watchfire_integration_key.all[*].secret
  sensitive = true
}
''' % KEYS


def test_tool(tool: str, cluster: Cluster) -> None:
    step(tool + ": the leader dies while keys are created")
    pager, tf, leader = Pager(cluster), Workspace(tool, cluster).init(), cluster.leader()
    tf.env["WATCHFIRE_ENDPOINTS"] = ",".join(node.address for node in [leader, *cluster.others(leader)])
    tf.write(CONFIG)
    process, output = tf.start("apply", "-auto-approve"), ""
    for line in process.stdout:
        output += line
        if "integration_key" in line and "Creation complete" in line and leader.process.alive():
            leader.process.kill()
    check(process.wait() == 0 and not leader.process.alive(), "the apply failed:\n" + output[-4000:])
    stored = list(pager.all("ServiceService/ListRoutingKeys", "keys"))
    check(len(stored) == len(set(tf.output("keys"))) == KEYS, f"the cluster has {len(stored)} keys")
    connection = pager.connect(cluster.others(leader)[0], 30)
    for key in tf.output("keys"):  # raises an error if the key is refused
        pager.post("/v2/enqueue", dict(routing_key=key, event_action="resolve", dedup_key="none"), connection)
    tf.check_empty_plan()

    step("without a quorum, a refresh fails and forgets nothing")
    before = tf.resources()
    cluster.others(leader)[0].process.kill()
    tf.write('provider "watchfire" {\n timeout = "1s"\n}\n', "provider")
    check_says(tf.run("apply", "-auto-approve", code=1), "watchfire cluster status")
    check(tf.resources() == before, "the state has changed")
    cluster.others(leader)[1].process.kill()


for name in tools():
    with Cluster() as c:
        c.start()
        test_tool(name, c)
