# SPDX-License-Identifier: Apache-2.0
"""The faults, what the manual promises during each, and their random plan."""
import contextlib
import random
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from typing import Any

import nemesis
from company.journal import Fault
from company.receivers import HOST
from company.setup import Company

WARM_UP_S = 75  # the first health checks pass
BRIEF_S = 5, 20
REGION_LOST, NO_QUORUM = "lost the region {region}", "Watchfire needs you, says {node}"


def kill(c: Company, node: Any) -> Iterator[None]:
    c.world.kill(node)
    yield
    c.world.restart(node)


def restart(c: Company, node: Any) -> Iterator[None]:
    c.world.stop(node)
    yield
    c.world.restart(node)


def kill_others(c: Company, node: Any) -> Iterator[None]:
    c.world.kill(*c.world.others(node))
    yield
    c.world.restart(*c.world.others(node))


def freeze(c: Company, node: Any) -> Iterator[None]:
    c.world.pause(node)
    yield
    c.world.resume(node)


def isolate(c: Company, node: Any) -> Iterator[None]:
    nemesis.dark(c.world, node)
    yield
    nemesis.light(c.world, node)


def packet_loss(c: Company, node: Any) -> Iterator[None]:
    nemesis.link(c.world, loss=0.1)
    yield
    nemesis.link(c.world, loss=0)


def firewall(nodes: list[Any], rule: str) -> Iterator[None]:
    for node in nodes:
        node.where.run("nft", "add table inet way; add chain inet way out { type filter hook output priority 0; }; "
                       f"add rule inet way out ip daddr {HOST} {rule}")
    yield
    for node in nodes:
        node.where.run("nft", "delete table inet way")


def no_way_out(c: Company, node: Any) -> Iterator[None]:
    """The server still reaches its peers, and still responds to requests."""
    yield from firewall([node], f"meta l4proto {{ tcp, udp }} th sport != {node.admin.split(':')[1]} drop")


def mailbox_down(c: Company, node: Any) -> Iterator[None]:
    yield from firewall(c.world.nodes, f"tcp dport {c.outside.imap.tls_port} reject with tcp reset")


def relay_hangs(c: Company, node: Any) -> Iterator[None]:
    c.outside.relays[0].hanging = True
    yield
    c.outside.relays[0].hanging = False


def webhook_down(c: Company, node: Any) -> Iterator[None]:
    c.outside.web.down.add("/tickets")
    yield
    c.outside.web.down.remove("/tickets")


def primary_down(c: Company, node: Any) -> Iterator[None]:
    c.primaries["pagerduty"].down = True
    yield
    c.primaries["pagerduty"].down = False


@dataclass
class Kind:
    """See journal.Fault for the fields."""
    inject: Callable[[Company, Any], Iterator[None]]
    alert: str = ""
    alert_within: float = 0
    blocks: list[str] = field(default_factory=list)
    other_alerts: list[str] = field(default_factory=list)


SERVER_FAULTS = [
    Kind(kill, REGION_LOST, 60),
    Kind(freeze, REGION_LOST, 60),
    Kind(isolate, REGION_LOST, 60, ["merge", "forwarding"], [NO_QUORUM]),
    Kind(kill_others, NO_QUORUM, 60, ["quorum", "forwarding"]),
    Kind(no_way_out, r"Provider \S+’s health check fails from {region}: .* It passes from other servers", 180),
    Kind(restart),
    Kind(packet_loss)]
OUTSIDE_FAULTS = [
    Kind(relay_hangs, "relay0", 180),
    Kind(mailbox_down, "(?i)mailbox devices", 180, ["imap"]),
    # Only a request reveals these two faults, so their limits include the wait for the next request.
    Kind(webhook_down, "(?i)webhook tickets", 300 + 90, ["/tickets"]),
    Kind(primary_down, "(?i)primary pager pagerduty", 180 + 185, ["forwarding"])]


@dataclass
class Planned:
    kind: Kind
    start: float
    end: float
    target: int | None  # None is the leader


def plan(seed: int, start: float, seconds: float) -> list[Planned]:
    """Deals from a shuffled deck, so that an hour has every kind of fault. Each deal begins with a region that is cut
    off for over a minute. Faults of servers never overlap."""
    rng, now = random.Random(f"company {seed}"), start + WARM_UP_S
    deck = [(kind, True) for kind in SERVER_FAULTS + OUTSIDE_FAULTS if kind.alert]
    deck += [(kind, False) for kind in SERVER_FAULTS * 2]
    planned: list[Planned] = []
    while now + BRIEF_S[1] < start + seconds:
        cards = rng.sample(deck, len(deck))
        for kind, lasting in sorted(cards, key=lambda card: (card[0].inject, card[1]) != (isolate, True)):
            end = now + rng.uniform(*BRIEF_S) + kind.alert_within * lasting + 45 * (kind in OUTSIDE_FAULTS)
            if end > start + seconds:
                continue
            planned.append(Planned(kind, now, end, rng.choice([None, None, None, 0, 1, 2])))
            if kind in OUTSIDE_FAULTS:  # a new leader must not report the fault again
                planned.append(Planned(rng.choice(SERVER_FAULTS[:2]), end - 45, end - 35, None))
            now = end + rng.uniform(25, 45) + 30 * lasting
    return planned


@contextlib.contextmanager
def injected(c: Company, planned: Planned) -> Iterator[None]:
    kind, world = planned.kind, c.world
    node = world.leader() if planned.target is None else world.nodes[planned.target]
    if kind.inject is kill_others:
        node = c.survivor
    elif kind.inject in (kill, restart) and node is c.survivor:
        node = world.rng.choice(world.others(node))
        if planned.target is None:
            world.transfer(node)
    name = kind.inject.__name__ + (f" {node.name}" if kind in SERVER_FAULTS else "")
    alert, *others = (text.format(node=node.name, region=node.region) for text in (kind.alert, *kind.other_alerts))
    fault = Fault(name, c.now(), planned.end, kind.blocks, alert, kind.alert_within, others)
    if kind.inject is kill_others:
        fault.absent = [other.name for other in world.others(node)]
    elif kind.inject in (kill, freeze, isolate):
        fault.absent = [node.name]
    c.journal.faults.append(fault)
    world.say(f"fault: {name}, until {planned.end:.0f} s")
    with contextlib.contextmanager(kind.inject)(c, node):
        yield
    fault.end = c.now()
