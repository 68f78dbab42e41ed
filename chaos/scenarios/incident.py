# SPDX-License-Identifier: Apache-2.0
"""A whole incident under each kind of outage, judged by what its audience receives: row 49 of the matrix."""
import contextlib
import dataclasses
import http.client
import json
import pathlib
import re
import time
import uuid
from collections.abc import Callable, Iterator
from typing import Any

import net
from harness import audience, pages
from registry import scenario

OUTSIDE = net.MGMT % 254
STAFF = [f"staff{i}@example.test" for i in range(10)]
CUSTOMERS = [f"customer{i}@example.test" for i in range(3)]
SITREP, STATUS = "IncidentService/PostSitrep", "StatusService/PostStatus"
RECIPIENTS = {SITREP: [*STAFF, "company", "/webhook"], STATUS: [*CUSTOMERS, "/subscriber"]}


@dataclasses.dataclass
class Update:
    method: str
    marker: str
    posted_at: float
    accepted: bool | None = None  # None: the outcome is unknown


class Company:
    """Ten stakeholders' addresses, a chat channel, an outgoing webhook and the status page's subscribers."""

    def __init__(self, w: Any) -> None:
        self.w, self.pager = w, pages.Pager(w.cluster, OUTSIDE)
        self.arrived: list[Any] = []
        self.updates: list[Update] = []
        self.incident = ""
        self.relays = [audience.Relay(OUTSIDE, self.arrived) for _ in range(2)]
        url = audience.Hooks(OUTSIDE, self.arrived).url
        call = self.pager.call
        self.pager.person("ada")
        self.pager.service(0, ("ada", 86400))
        for rank, relay in enumerate(self.relays):
            call("ProviderService/CreateProvider", provider=relay.provider(f"relay{rank}", rank))
        call("ProviderService/CreateProvider", provider=dict(name="chat", channel="CHANNEL_MATTERMOST"))
        call("ProviderService/SetProviderSecret", name="chat", secret=url + "/hooks/secret")
        call("StakeholderService/CreateStakeholder", stakeholder=dict(
            name="company", emails=STAFF, chatProvider="chat", chatChannel="company", services=["s0"]))
        call("WebhookService/CreateWebhook", webhook=dict(
            name="tickets", url=url + "/webhook", events=["incident.sitrep"], services=["s0"]))
        call("SiteService/CreateSite", site=dict(
            name="status", url="https://status.example.test", groups=["Shop"], mailProvider="relay0"))
        for address in *CUSTOMERS, url + "/subscriber":
            call("SiteService/CreateSubscriber", subscriber=dict(address=address))

    def write(self, method: str, **request: Any) -> tuple[bool | None, Any]:
        """Retries as the console does. Returns whether the write was accepted (None: unknown), and the response."""
        body = json.dumps(dict(request, requestId=uuid.uuid4().hex))
        headers = {"Content-Type": "application/json", "watchfire-interactive": "1"}
        end, first = time.monotonic() + pages.PATIENCE_S, True
        while time.monotonic() < end:
            with contextlib.suppress(OSError, http.client.HTTPException), \
                    contextlib.closing(self.pager.connect(self.w.rng.choice(self.w.alive()))) as connection:
                connection.request("POST", "/watchfire.v1." + method, body, headers)
                response = connection.getresponse()
                text = response.read().decode()
                if response.status == 200:
                    return True, json.loads(text)
                if '"NO_QUORUM"' in text:
                    return False if first else None, None
                if response.status < 500:
                    raise SystemExit(f"{method}: {text}")
            first = False
            time.sleep(0.2)
        raise SystemExit(f"{method} was neither accepted nor refused")

    def declare(self, title: str) -> None:
        _, response = self.write("IncidentService/DeclareIncident", title=title, severity="SEVERITY_SEV1",
                                 services=["s0"], componentGroups=["Shop"])
        self.incident = response["incident"]["id"]
        self.change_state("CONFIRMED")

    def change_state(self, state: str) -> None:
        accepted, _ = self.write("IncidentService/ChangeIncidentState", incidentId=self.incident,
                                 to="INCIDENT_STATE_" + state)
        self.w.expect(accepted, f"{self.incident} did not become {state}")

    def post(self, method: str, field: str, **request: Any) -> Update:
        update = Update(method, "marker%04d" % len(self.updates), time.monotonic())
        self.updates.append(update)
        update.accepted, _ = self.write(method, incidentId=self.incident, **request, **{field: update.marker})
        return update

    def sitrep(self) -> Update:
        return self.post(SITREP, "whatIsBroken", impact="Europe", beingDone="A rollback", who="Ada")

    def status(self, kind: str) -> Update:
        return self.post(STATUS, "body", kind="STATUS_KIND_" + kind, overrideFindings=True)

    def learn_outcomes(self) -> None:
        stored = json.dumps([self.pager.call(method, incidentId=self.incident)
                             for method in ("IncidentService/ListSitreps", "StatusService/ListStatusPosts")])
        for update in self.updates:
            if update.accepted is None:
                update.accepted = update.marker in stored

    def copies(self, update: Update, to: str) -> list[Any]:
        return [m for m in list(self.arrived) if m.to == to and marker_of(m) == update.marker]

    def await_delivery(self) -> None:
        for update in self.updates:
            for to in RECIPIENTS[update.method] if update.accepted else []:
                self.w.wait_for(f"{update.marker} to reach {to}", lambda: self.copies(update, to), pages.PATIENCE_S)


def marker_of(message: Any) -> str:
    """A message may quote earlier updates, so the highest marker is its own."""
    return str(max(re.findall(r"marker\d{4}", message.text), default=""))


@contextlib.contextmanager
def healthy(c: Company) -> Iterator[None]:
    yield


@contextlib.contextmanager
def leader_killed(c: Company) -> Iterator[None]:
    c.w.kill(c.w.leader())
    yield
    c.w.restart(*c.w.nodes)


@contextlib.contextmanager
def leader_frozen(c: Company) -> Iterator[None]:
    leader = c.w.leader()
    c.w.pause(leader)
    yield
    c.w.resume(leader)


@contextlib.contextmanager
def leader_without_a_way_out(c: Company) -> Iterator[None]:
    leader = c.w.leader()
    c.w.mark("no way out", leader.name)
    leader.where.run("nft", "add table inet way; add chain inet way out { type filter hook output priority 0; }; "
                     f"add rule inet way out ip daddr {OUTSIDE} tcp sport != {leader.admin.split(':')[1]} drop")
    yield
    leader.where.run("nft", "delete table inet way")


@contextlib.contextmanager
def first_email_provider_hanging(c: Company) -> Iterator[None]:
    c.w.mark("provider", "the first SMTP relay hangs")
    c.relays[0].hanging = True
    yield
    c.relays[0].hanging = False


@contextlib.contextmanager
def two_servers_gone(c: Company) -> Iterator[None]:
    """The incident can go on only after they return."""
    c.w.kill(*c.w.rng.sample(c.w.nodes, 2))
    c.sitrep()  # before the loss is confirmed, so its outcome may be unknown
    for update in c.sitrep(), c.status("UPDATE"):
        c.w.expect(update.accepted is False, f"{update.marker} was not refused without a quorum")
    c.w.restart(*c.w.nodes)
    await_all_servers(c.w)
    c.learn_outcomes()
    yield


def await_all_servers(w: Any) -> None:
    w.wait_for("all servers to serve reads", lambda: all(map(w.serves, w.nodes)), pages.PATIENCE_S)


def run_incident(c: Company, outage: Callable[[Company], contextlib.AbstractContextManager[None]]) -> None:
    name = outage.__name__.replace("_", " ")
    c.declare("Checkout fails: " + name)
    c.status("ISSUE")
    c.sitrep()  # these messages are under way when the outage begins
    with outage(c):
        updates = [c.sitrep(), c.status("UPDATE"), c.sitrep(), c.status("UPDATE")]
        c.change_state("RESOLVED")
        updates.append(c.status("RESOLVED"))
        c.w.expect(all(update.accepted for update in updates), f"{name}: an update was refused despite a quorum")
        c.await_delivery()
    seconds = max(c.copies(updates[0], to)[0].at for to in STAFF) - updates[0].posted_at
    c.w.figure(f"until a sitrep reached ten addresses: {outage.__name__}_s={seconds:.1f}")
    await_all_servers(c.w)


def check_recipient(c: Company, method: str, to: str) -> int:
    """Returns the number of repeats."""
    accepted = [u for u in c.updates if u.method == method and u.accepted]
    markers = [u.marker for u in accepted]
    received = [marker_of(m) for m in c.arrived if m.to == to and marker_of(m) in markers]
    c.w.expect(received == sorted(received), f"{to} received updates out of order: {received}")
    for update in accepted:
        first, *repeats = c.copies(update, to)
        labelled = all("may be a repeat" in m.text.lower() or (m.key and m.key == first.key) for m in repeats)
        c.w.expect(labelled, f"{to} received {update.marker} again without a label")
    return len(received) - len(markers)


def prepare(w: Any) -> None:
    key = pathlib.Path(w.folder, "pager.key")
    key.touch(0o600)
    key.write_text(w.rng.randbytes(32).hex())
    for node in w.nodes:
        with open(node.config, "a") as config:
            config.write("pager: {key_file: %s}\n" % key)


def incident(w: Any) -> None:
    """An incident runs from declaration to resolution under each outage. Every accepted sitrep and status update must
    reach all its recipients, in order and while the outage lasts, and no refused update may reach anybody."""
    c = Company(w)
    for outage in (healthy, first_email_provider_hanging, leader_without_a_way_out, leader_killed, leader_frozen,
                   two_servers_gone):
        run_incident(c, outage)
    repeats = sum(check_recipient(c, method, to) for method, recipients in RECIPIENTS.items() for to in recipients)
    refused = [update.marker for update in c.updates if not update.accepted]
    for marker in refused:
        w.expect(not any(marker in m.text for m in c.arrived), f"{marker} was refused, and was sent anyway")
    w.figure(f"{len(c.updates)} updates, {len(refused)} refused; {len(c.arrived)} messages, {repeats} labelled repeats")


scenario("incident", rows=[49], nodes=3, topology="flat:20:3", prepare=prepare)(incident)
