# SPDX-License-Identifier: Apache-2.0
"""What gossip has come to: in a node's status, in its metrics, and on the record."""
import re

from harness import watchfire

HEALTH = ("unknown", "up", "suspect", "down", "udp-impaired", "asymmetric")
LOSSES = ("MEMBER_DOWN", "REGION_LOST")
with open(watchfire.ROOT + "/proto/watchfire/v1/log.proto") as _proto:
    ACTIONS = {int(number): name for name, number in re.findall(
        r"CLUSTER_ACTION_(MEMBER_(?:DOWN|UP|IMPAIRED)|REGION_\w+) = (\d+)", _proto.read())}


def members(w, node):
    return {m.str(2): m for m in w.call(node, watchfire.CLUSTER + "GetClusterStatus", {}).messages(9)}


def await_health(w, observers, odd=None):
    """Until these nodes call everybody up, but for those in odd: {node: health}."""
    want = {node.name: (odd or {}).get(node, "up") for node in w.nodes}
    for node in observers:
        w.wait_for("%s to see %s" % (node.name, want), lambda n=node: want == {
            name: HEALTH[m.int(110)] for name, m in members(w, n).items()}, 120)


def metric(w, node, name):
    found = re.search(r"^watchfire_%s (\S+)$" % re.escape(name), w.cluster.get(node, "/metrics")[1], re.M)
    return found and float(found[1])


def recorded(w, node, after=0):
    """The events with verdicts that the node has applied: (action, text)."""
    found = []
    while events := w.call(node, watchfire.LOG + "ListEvents", {2: after, 5: 1000, 15: watchfire.STALE}).messages(1):
        found += [(ACTIONS[e.message(41).int(1)], e.str(7)) for e in events if e.message(41).int(1) in ACTIONS]
        after = events[-1].int(1)
    return found
