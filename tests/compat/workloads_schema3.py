# SPDX-License-Identifier: Apache-2.0
"""The paging workload, mixed with the commands that schema 3 added."""
import workloads
from workloads import FAILURES, PEOPLE, SERVICES, TEXTS, encoded, key_hash

DAY_MS = 86400000
SECRET = "hunter2-secret"


class Features(workloads.Paging):
    def set_up(self):
        super().set_up()
        self.create("webhook", name="all", url="https://example.org/all", events=["incident.*", "alert.resolved"])
        self.create("webhook", name="some", url="https://example.org/some", services=["web"], matchers=["env=prod"])
        self.create("stakeholder", name="leads", emails=["cto@example.org"], min_severity="SEVERITY_SEV2")
        self.create("site", name="status", url="https://status.example.org", groups=["Shop"])
        self.create("probe", name="home", url="https://example.org", service="web")
        self.create("vital", name="orders", source="VITAL_SOURCE_PUSHED", bad_below="70", service="db", on_bad=3)
        self.send("ada", set_oidc=dict(sealed=self.secret(2), oidc=dict(
            issuer="https://id.example.org", client_id="watchfire", suffix="@example.org", create_users=True,
            default_role="ROLE_VIEWER")))
        [[self.oidc_revision]] = self.state.select("last_seq", "meta")
        self.send("ada", set_event_archive=dict(days=8))
        self.send("ada", declare_incident=dict(title="Checkout fails", severity="SEVERITY_SEV1", services=["web"]))
        self.send("ada", post_status=dict(request=dict(
            incident_id="INC-1", kind="STATUS_KIND_ISSUE", body="Orders are failing.", component_groups=["Shop"])))

    def secret(self, hashes=1):
        return encoded(self.random.randbytes(32 * hashes))

    def open_alert(self):
        return self.row("id", "open_alerts", [1])[0]

    def triage(self):
        alert, ids = self.open_alert(), sorted({f"ALT-{self.open_alert()}" for _ in range(3)})
        action = self.pick(dict(action=1), dict(action=2), dict(action=3), dict(action=4, duration="600s"),
                           dict(action=5, targets=["bob"]), dict(action=6, into=f"ALT-{alert}"))
        self.send(self.pick(*PEOPLE), **self.pick(
            dict(add_alert_note=dict(alert_id=f"ALT-{alert}", text=self.pick(*TEXTS, SECRET))),
            dict(unacknowledge_alert=dict(alert_id=f"ALT-{alert}")),
            dict(bulk_update_alerts=dict(action, alert_ids=ids))))

    def integration(self):
        service = self.pick(*SERVICES)
        signal = dict(key=self.pick("k0", "k1"), summary=self.pick(*TEXTS), severity=2, runbook_text="Restart it",
                      labels=[dict(name="tags", value="a", more_values=["b"])])
        self.send(**self.pick(
            dict(alert_edit=dict(key_hash=key_hash(service), alias=self.pick("k0", "k1"), note="from the API",
                                 edit=self.random.randint(1, 13), signal=signal, owner="bob",
                                 until_ms=self.now + 600000)),
            workloads.web_event(self.pick("TRIGGER", "UPDATE"), **signal),
            workloads.web_event("PING_STARTED", key="web-job"),
            dict(rejections=dict(rejections=[dict(hash_prefix=encoded(workloads.key_digest(service)[:8]), request=dict(
                at=self.timestamp(0), status=400, message="not JSON", route="/v2/enqueue", node="fra-1"))]))))

    def deliveries(self):
        for number, attempts in self.state.select("id, attempts", "outbound WHERE next_at > 0")[:4]:
            self.send(outbound_result=dict(id=number, attempts=attempts, detail=self.pick(*FAILURES), **self.pick(
                dict(ok=True), dict(ok=True), {}, dict(permanent=True), dict(retry_after_seconds=90))))

    def settings(self):
        [revision] = self.row("revision", "things WHERE name = 'home'", [0])
        [key] = self.row("id", "routing_keys", [1])
        self.send("ada", **self.pick(
            dict(test_webhook=dict(name="all")), dict(test_stakeholder=dict(name="leads")),
            dict(set_webhook_secret=dict(name="all", sealed=self.secret(2), header=self.pick("", "Authorization"))),
            dict(set_probe_credentials=dict(name="home", revision=revision, parts=[self.secret(2)],
                                            description="password")),
            dict(update_routing_key=dict(key=dict(id=f"key-{key}", scopes=["alerts:write"]), update_mask="scopes")),
            dict(push_vital=dict(name="orders", value=self.pick("10", "100"))),
            dict(invite_member=dict(token_hash=self.secret(), request=dict(
                name="gru-1", region="gru", address="gru-1:7411")))))
        kind, name, fields = self.pick(
            ("webhook", "some", dict(disabled=self.pick(True, False))),
            ("stakeholder", "leads", dict(services=self.some(SERVICES, 2))),
            ("service", "batch", dict(wait_before_paging=self.pick("30s", "60s"))),
            ("provider", "sms0", dict(max_concurrency=self.pick(0, 1))))
        self.update(kind, name, **fields)

    def incident(self):
        self.send("ada", **self.pick(
            dict(add_note=dict(incident_id="INC-1", text=self.pick(SECRET, "cat has a fix"))),
            dict(post_sitrep=dict(incident_id="INC-1", what_is_broken="Checkout", impact="Some orders",
                                  being_done="Rollback", who="cat", next_due_in="7200s")),
            dict(edit_status_post=dict(request=dict(incident_id="INC-1", number=1, component_groups=["Shop"],
                                                    body=f"{self.state.index} orders have failed."))),
            dict(withdraw_status_post=dict(incident_id="INC-1", number=self.pick(1, 2, 2)))))

    def account(self):
        user, contacts = self.pick(*PEOPLE), [dict(channel="CHANNEL_NTFY", address="proposed")]
        email, link = user + "@example.org", self.secret()
        for fields in self.pick(
                [dict(who="ada", set_login_email=dict(user=user, email=email)),
                 dict(email_login=dict(email=email, secret_hash=link, encrypted_url=self.secret(3)))],
                [dict(who="ada", invite_user=dict(secret_hash=link, request=dict(name=user))),
                 dict(open_session=dict(link_hash=link, secret_hash=self.secret(), browser="Firefox"))],
                [dict(oidc_session=dict(user=self.pick(user, "sso"), revision=self.oidc_revision, secret_hash=link,
                                        browser="Firefox"))],
                [dict(who="ada", propose_contacts=dict(user=user, contacts=contacts)),
                 dict(who=user, confirm_contacts=dict(contacts=self.pick([], contacts)))][:self.pick(1, 2)]):
            self.send(**fields)

    def time_off(self):
        user, cover = self.random.sample(PEOPLE, 2)
        self.send(user, request_time_off=dict(ends_at=self.timestamp(4 * 86400), to=cover))
        [[request]] = self.state.select("id", "(SELECT max(id) AS id FROM overrides)")
        self.send(cover, decline_shift=dict(id=f"ovr-{request}"))

    def redact(self):
        [note] = self.row("seq", "alert_notes", [1])
        if self.pick(True, True, False):
            self.send("ada", redact_text=self.pick(dict(seq=note), dict(alert_id=f"ALT-{self.open_alert()}")))
        else:
            user = self.pick(*PEOPLE[1:])
            self.send("ada", revoke_role=dict(name=user, successor="ada", shifts_successor="ada"))
            self.send("ada", erase_user=dict(name=user))
            self.run_timers()
            self.add_user(user)
        self.run_timers()
        self.send(compacted=dict(index=self.state.index))

    def run_timers(self):
        """Sweeps advance by one step per tick."""
        for _ in range(12):
            if self.state.due <= self.now + 1000:
                self.now = max(self.now, self.state.due)
                self.send(tick={})

    def archive(self):
        self.now += 9 * DAY_MS
        self.run_timers()

    def step(self):
        weights = {super().step: 45, self.triage: 12, self.integration: 12, self.deliveries: 6, self.settings: 7,
                   self.incident: 5, self.account: 6, self.time_off: 2, self.redact: 1.5, self.archive: 0.7}
        self.random.choices(list(weights), list(weights.values()))[0]()


def features(seed):
    return workloads.paging(seed, Features)
