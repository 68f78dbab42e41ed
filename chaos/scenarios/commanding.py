# SPDX-License-Identifier: Apache-2.0
"""Incidents that are commanded without a quorum, judged at the receivers and on every server."""
import contextlib
import http.client
import json
import pathlib
import re
import time
import urllib.parse
import uuid
from collections.abc import Iterator
from typing import Any

import nemesis
from harness import pages
from registry import scenario
from scenarios import incident
from scenarios.incident import CUSTOMERS, RECIPIENTS, SITREP, STAFF, STATUS, Update, marker_of

DECLARE = "IncidentService/DeclareIncident"
OFFER, ACCEPT, CLAIM, UPDATE = ("IncidentService/" + name
                                for name in ("OfferRole", "AcceptRole", "ClaimRole", "UpdateIncident"))
POSTS = DECLARE, SITREP, STATUS, CLAIM, UPDATE
COMMANDER, BOARD = "INCIDENT_ROLE_COMMANDER", "board@example.test"
SITE, PUBLIC_PORT = "status.example.test", 8443
# As with an upload, files that are not listed as changed stay as they are.
MIRROR = '#!/bin/sh\ncd "$1" && cut -f1 "$2" | xargs cp --parents -t "%s"\n'


class Company(incident.Company):
    """While `at` is set, writes go to that server. If `confirming`, they are confirmed after NO_QUORUM."""

    def __init__(self, w: Any) -> None:
        super().__init__(w)
        self.at: Any = None
        self.confirming = True
        self.links: set[str] = set()
        self.alone: set[str] = set()  # the markers that were accepted without a quorum
        self.pager.call("SiteService/UpdateSite", site=dict(name="status", publish="mirror"), updateMask="publish")
        self.pager.call("AccessService/GrantRole", name="ada", kind="ACTOR_KIND_USER", role="ROLE_COMMANDER")

    def request(self, node: Any, path: str, body: Any = None, public: bool = False) -> tuple[int, str]:
        headers = {"Host": SITE} if public else {"Content-Type": "application/json", "watchfire-interactive": "1"}
        try:
            with contextlib.closing(self.pager.connect(node, 15)) as connection:
                connection.port = PUBLIC_PORT if public else connection.port
                connection.request("POST" if body else "GET", path, body and json.dumps(body), headers)
                response = connection.getresponse()
                return response.status, response.read().decode()
        except (OSError, http.client.HTTPException) as error:
            return 503, str(error)

    def read(self, node: Any, method: str, **request: Any) -> Any:
        return json.loads(self.request(node, "/watchfire.v1." + method, dict(request, read=dict(stale=True)))[1])

    def write(self, method: str, **request: Any) -> tuple[bool | None, Any]:
        if not self.at:
            return super().write(method, **request)
        request["requestId"] = uuid.uuid4().hex
        for _ in range(pages.PATIENCE_S):
            status, text = self.request(self.at, "/watchfire.v1." + method, request)
            if status == 200:
                response = json.loads(text)
                self.links.add(urllib.parse.urlsplit(response.get("post", {}).get("url", "/")).path)
                self.alone.update(re.findall(r"marker\d{4}", text) if "withoutQuorum" in request else [])
                return True, response
            if '"NO_QUORUM"' not in text:
                self.w.sleep(1)
            elif self.confirming and method in POSTS and "withoutQuorum" not in request:
                request["withoutQuorum"] = True
            else:
                return False, None
        raise SystemExit(f"{method} was neither accepted nor refused: {text}")

    @contextlib.contextmanager
    def acting_as(self, user: str) -> Iterator[None]:
        self.pager.tls.load_cert_chain(*self.w.cluster.user(user))
        yield
        self.pager.tls.load_cert_chain(*self.w.cluster.admin)

    def page(self, node: Any, path: str = "/") -> str:
        """Returns a page of the server's status page, or "". Without a server, it is the mirror's."""
        if not node:
            file = pathlib.Path(self.w.folder, "mirror" + path, "" if "." in path else "index.html")
            return file.read_text() if file.exists() else ""
        status, text = self.request(node, path, public=True)
        return text if status == 200 else ""

    def wait(self, what: str, condition: Any) -> None:
        self.w.wait_for(what, lambda: condition() or self.w.sleep(0.2), pages.PATIENCE_S)

    def await_isolation(self, node: Any) -> None:
        self.wait(node.name + " to lose its quorum", lambda: '"NO_QUORUM"' in self.request(
            node, "/watchfire.v1.IncidentService/ListIncidents", dict(pageSize=1))[1])
        self.at = node

    def inform_everybody(self) -> tuple[Update, Update]:
        sitrep, status = self.sitrep(), self.status("ISSUE")
        self.wait("the status page", lambda: status.marker in self.page(self.at))
        shown = time.monotonic() - status.posted_at
        self.await_delivery()
        self.wait("the mirror", lambda: any(status.marker in self.page(None, link) for link in self.links))
        mailed = max(self.copies(sitrep, to)[0].at for to in STAFF) - sitrep.posted_at
        self.w.figure(f"from {self.at.name} alone: ten_addresses_s={mailed:.1f} status_page_s={shown:.1f}")
        return sitrep, status

    def last(self, to: str) -> str:
        return str([m.text for m in self.arrived if m.to == to][-1])

    def await_merge(self, since: int) -> dict[str, Any]:
        """Returns the incident's posts by their markers, once every server has the updates from that one on."""
        self.at = None
        incident.await_all_servers(self.w)
        wanted = sorted(u.marker for u in self.updates[since:] if u.accepted)

        def posts(node: Any) -> list[tuple[str, Any]]:
            events = self.read(node, "LogService/ListEvents", incidentId=self.incident).get("events", [])
            found = [e.get("sitrep") or e.get("status") for e in events]
            return [(p.get("body") or p["whatIsBroken"], p) for p in found if p and p.get("number")]
        for node in self.w.nodes:
            self.wait(f"{node.name} to have each of {wanted} once", lambda: sorted(m for m, _ in posts(node)) == wanted)
        merged = dict(posts(self.w.nodes[0]))
        for marker, post in merged.items():
            self.w.expect(("noQuorum" in post) == (marker in self.alone), f"{marker} has the wrong mark")
        return merged

    def resolve(self) -> Update:
        self.change_state("RESOLVED")
        return self.status("RESOLVED")

    def await_all_clear(self, resolved: Update) -> None:
        for to in RECIPIENTS[STATUS]:
            self.wait(f"{to} to end at the resolution", lambda: resolved.marker in self.last(to))
        for to in *STAFF, "company":
            self.wait(f"{to} to end at the resolution", lambda: "Resolved" in self.last(to))
        for node in *self.w.nodes, None:
            name = node.name if node else "the mirror"
            self.wait(f"{name} to show no outage", lambda: "Operational" in self.page(node, "/api/v2/status.json"))
            self.wait(f"{name} to serve {self.links}", lambda: all(self.page(node, link) for link in self.links))


def two_dead(c: Company) -> None:
    """The survivor declares and posts, and is restarted before the others return."""
    w, since = c.w, len(c.updates)
    survivor = w.rng.choice(w.nodes)
    w.kill(*w.others(survivor))
    c.await_isolation(survivor)
    _, declared = c.write(DECLARE, title="Two regions are gone", services=["s0"], componentGroups=["Shop"])
    c.incident = declared["incident"]["id"]
    c.confirming = False
    w.expect(not c.sitrep().accepted and not c.status("ISSUE").accepted, "a post needed no confirmation")
    c.confirming = True
    resolved, _ = c.write("IncidentService/ChangeIncidentState", incidentId=c.incident, to="INCIDENT_STATE_RESOLVED")
    w.expect(not resolved, "the incident was resolved without a quorum")
    sitrep, status = c.inform_everybody()
    link = re.findall(r"/u/\S+", c.copies(sitrep, STAFF[0])[0].text)[0]
    w.expect(sitrep.marker in c.request(survivor, link)[1], "a stakeholder's link does not show the sitrep")
    w.kill(survivor)
    w.restart(survivor)
    c.wait("the restarted server's status page", lambda: status.marker in c.page(survivor))
    c.inform_everybody()
    w.restart(*w.nodes)
    merged = c.await_merge(since)
    w.expect(not any(post["noQuorum"].get("superseded") for post in merged.values()), "a post is superseded")
    w.expect(all(sitrep.marker in c.request(node, link)[1] for node in w.nodes), "the merge broke a stakeholder's link")
    c.await_all_clear(c.resolve())


def one_cut_off(c: Company) -> None:
    """The others hand over and resolve. The isolated server posts last, so everybody must be corrected."""
    w, since = c.w, len(c.updates)
    c.declare("One region is cut off")
    c.status("ISSUE")
    c.await_delivery()
    alone = w.follower()
    incident.await_all_servers(w)
    nemesis.dark(w, alone)
    c.at = w.others(alone)[0]
    c.write("IncidentService/OfferRole", incidentId=c.incident, role="INCIDENT_ROLE_COMMANDER", to="ada")
    c.pager.tls.load_cert_chain(*w.cluster.user("ada"))
    c.write("IncidentService/AcceptRole", incidentId=c.incident, role="INCIDENT_ROLE_COMMANDER")
    c.pager.tls.load_cert_chain(*w.cluster.admin)
    numbered, resolved = c.sitrep(), c.resolve()
    c.await_delivery()
    c.await_isolation(alone)
    late = c.inform_everybody()
    nemesis.light(w, alone)
    merged = c.await_merge(since)
    w.expect(all(merged[u.marker]["noQuorum"].get("superseded") for u in late), "a late post is not superseded")
    w.expect(merged[numbered.marker]["number"] == 1, "a sitrep has lost its number")
    c.wait("the commander to be told", lambda: any(
        page["to"] == "ada" and "superseded" in page["title"] for page in c.pager.arrived))
    c.await_all_clear(resolved)


def all_isolated(c: Company) -> None:
    """Each server declares an incident for the same alert, and posts."""
    w, since = c.w, len(c.updates)
    alert = c.pager.call("AlertService/TriggerAlert", service="s0", signal=dict(summary="Checkout fails"))["alert"]
    incident.await_all_servers(w)
    for node in w.nodes:
        nemesis.dark(w, node)
    ids = []
    for node in w.rng.sample(w.nodes, len(w.nodes)):
        c.await_isolation(node)
        c.incident = c.write(DECLARE, alertId=alert["id"], componentGroups=["Shop"])[1]["incident"]["id"]
        ids.append(c.incident)
        sitrep, status = c.inform_everybody()
    for node in w.nodes:
        nemesis.light(w, node)
    c.await_merge(since)
    briefs = [c.read(node, "IncidentService/GetBrief", incidentId=one) for one in ids for node in w.nodes]
    states = {(b["incident"]["id"], b["sitrep"]["whatIsBroken"], b["status"]["body"]) for b in briefs}
    w.expect([state[1:] for state in states] == [(sitrep.marker, status.marker)], f"the briefs have {states}")
    c.await_all_clear(c.resolve())


def both_sides_take_command(c: Company) -> None:
    """The majority hands command to ada. On the isolated server, bob takes it, raises the severity and posts."""
    w, since = c.w, len(c.updates)
    c.pager.person("bob")
    c.pager.call("AccessService/GrantRole", name="bob", kind="ACTOR_KIND_USER", role="ROLE_COMMANDER")
    c.pager.call("StakeholderService/CreateStakeholder", stakeholder=dict(
        name="board", emails=[BOARD], minSeverity="SEVERITY_SEV1"))
    _, declared = c.write(DECLARE, title="Command splits", severity="SEVERITY_SEV3", services=["s0"])
    c.incident = declared["incident"]["id"]
    alone = w.follower()
    incident.await_all_servers(w)
    nemesis.dark(w, alone)
    c.at = w.others(alone)[0]
    c.write(OFFER, incidentId=c.incident, role=COMMANDER, to="ada")
    with c.acting_as("ada"):
        c.write(ACCEPT, incidentId=c.incident, role=COMMANDER)
        c.write(UPDATE, incident=dict(id=c.incident, severity="SEVERITY_SEV2"), updateMask="severity")
    c.await_isolation(alone)
    with c.acting_as("bob"):
        c.confirming = False
        w.expect(not c.write(CLAIM, incidentId=c.incident, role=COMMANDER, reason="No answer")[0], "no confirmation")
        c.confirming = True
        taken = c.write(CLAIM, incidentId=c.incident, role=COMMANDER, reason="No answer")[1]["role"]
        w.expect(taken["holder"] == "bob" and taken["acting"], f"the claim gave {taken}")
        c.write(UPDATE, incident=dict(id=c.incident, severity="SEVERITY_SEV1"), updateMask="severity")
        lowered, _ = c.write(UPDATE, incident=dict(id=c.incident, severity="SEVERITY_SEV4"), updateMask="severity")
        w.expect(not lowered, "the severity was lowered without a quorum")
        sitrep = c.sitrep()
    c.await_delivery()
    c.wait("the board to hear of SEV1", lambda: any(m.to == BOARD and "SEV1" in m.text for m in c.arrived))
    nemesis.light(w, alone)
    w.expect(c.await_merge(since)[sitrep.marker]["noQuorum"].get("superseded"), "bob's sitrep is not superseded")
    for node in w.nodes:
        merged = c.read(node, "IncidentService/GetIncident", incidentId=c.incident)["incident"]
        w.expect((merged["commander"], merged["severity"]) == ("ada", "SEVERITY_SEV1"), f"{node.name} has {merged}")
        events = c.read(node, "LogService/ListEvents", incidentId=c.incident)["events"]
        holders = [(e["role"]["to"], int(e["role"]["role"]["epoch"])) for e in events
                   if e.get("role", {}).get("action") in ("ROLE_ACTION_TAKEN", "ROLE_ACTION_ACCEPTED")]
        w.expect(holders[1:] == [("ada", 2)], f"{node.name} has the commanders {holders}")
    for user in "ada", "bob":
        c.wait(f"{user} to be paged", lambda: any(
            page["to"] == user and "Superseded: bob took IC" in page["title"] for page in c.pager.arrived))
    for to in BOARD, *STAFF:
        c.wait(f"{to} to end at SEV1", lambda: "SEV1" in c.last(to))
    c.change_state("RESOLVED")


def check_messages(c: Company) -> None:
    w, repeats = c.w, 0
    for update in c.updates:
        if not update.accepted:
            w.expect(not any(update.marker in m.text for m in c.arrived), f"{update.marker} was refused, and sent")
            continue
        for to in RECIPIENTS[update.method]:
            copies = c.copies(update, to)
            repeats += len(copies) - 1
            w.expect(all(re.search('may be a repeat|"repeat":true', m.text) for m in copies[1:]),
                     f"{to} received {update.marker} again without a label")
    for m in c.arrived:
        if m.to in (*CUSTOMERS, "/subscriber"):
            w.expect("quorum" not in m.text.lower(), f"{m.to} has read about a quorum")
        elif marker_of(m) in c.alone:
            w.expect("quorum" in m.text, f"{m.to} received {marker_of(m)} without its label")
    w.figure(f"{len(c.updates)} updates, {len(c.alone)} without a quorum; {len(c.arrived)} messages, {repeats} repeats")


def prepare(w: Any) -> None:
    key, programs, mirror = (pathlib.Path(w.folder, name) for name in ("pager.key", "programs", "mirror"))
    key.touch(0o600)
    key.write_text(w.rng.randbytes(32).hex())
    mirror.mkdir()
    programs.mkdir()
    (programs / "mirror").touch(0o755)
    (programs / "mirror").write_text(MIRROR % mirror)
    for node in w.nodes:
        cert, cert_key = w.cluster.authority.issue("public-" + node.name, addresses=[node.admin.split(":")[0]],
                                                   hosts=[SITE])
        with open(node.config, "a") as config:
            config.write(f"public: {{name: {SITE}, cert: {cert}, key: {cert_key}, listen: '0.0.0.0:{PUBLIC_PORT}'}}\n")
            config.write(f"pager: {{key_file: {key}, programs: {programs}, public_url: 'https://wf.example.test'}}\n")


def commanding(w: Any) -> None:
    """An incident is run with two of three servers dead, with one cut off while the others hand over and resolve, and
    with all three isolated. Every post is merged once, and all recipients, status pages and the mirror end resolved."""
    c = Company(w)
    for outage in two_dead, one_cut_off, all_isolated:
        incident.await_all_servers(w)
        outage(c)
    check_messages(c)


def split_command(w: Any) -> None:
    """Command moves on both sides of a partition. The log keeps one commander, both people are paged, and every
    stakeholder ends at the higher severity."""
    c = Company(w)
    both_sides_take_command(c)
    check_messages(c)


scenario("split-command", rows=[49], nodes=3, topology="flat:20:3", prepare=prepare)(split_command)
scenario("commanding", rows=[49], nodes=3, topology="flat:20:3", prepare=prepare)(commanding)
