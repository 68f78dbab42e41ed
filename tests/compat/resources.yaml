# Every section of `watchfire apply`. make_fixtures.py copies this file into the fixtures.
users:
  - {name: ada, display_name: Ada Lovelace, role: commander, time_zone: Europe/London, no_reports: true}
  - {name: bob, display_name: Bob Müller, default_rules: [{channel: voice, urgency: high, after: 2m}]}
  - {name: cat, shift_reminders: [1h]}
  - {name: dan, no_low_urgency_fallback: true}
  - {name: eve, auditor: true}
  - {name: fay}
  - {name: deploy, kind: service, role: viewer}
teams:
  - {name: runtime, display_name: Runtime, manager: ada, members: &all [ada, bob, cat], chat_channel: "#runtime"}
  - {name: payments, members: [dan], restricted: true}
schedules:
  - name: primary
    time_zone: Europe/Prague
    owner_team: runtime
    layers:
      - {users: *all, unit: week, first_handover: "2024-01-04T09:00"}
      - name: nights
        users: [bob, "", cat]
        unit: day
        length: 2
        time_zone: Asia/Tokyo
        first_handover: "2024-01-04T22:00"
        hours: [{starts: "22:00", ends: "06:00", weekdays: [monday, friday]}]
        starts_at: "2024-02-01T12:00:00Z"
        ends_at: "2024-07-05T02:00:00Z"
  - {name: secondary, time_zone: Europe/Prague, follows: primary, turns_ahead: 1}
policies:
  - {name: two-steps, steps: [{users: [ada], wait: 30m}, {users: [bob], wait: 1h}]}
  - {name: cat, steps: [{users: [cat], wait: 1h}]}
  - {name: dan, steps: [{users: [dan], wait: 1h}]}
  - {name: eve, steps: [{users: [eve], wait: 3600s}]}
  - name: runtime
    repeats: 2
    owner_team: runtime
    steps: [{schedules: [primary], wait: 5m}, {teams: [runtime], round_robin: true}, {managers_of: [runtime]}]
checklists:
  - {name: sunset, points: [{name: data, text: Its data is archived}]}
services:
  - {name: web, team: runtime, policy: two-steps, runbook_url: "https://wiki.example.org/web"}
  - {name: db, policy: cat, urgent_from: error, ack_timeout: 8h, inhibit_equal: [env]}
  - {name: queue, policy: dan}
  - {name: mail, policy: eve}
  - {name: phone, policy: runtime, shadow: true, owner_team: payments, runbooks_need_login: true}
  - {name: billing, policy: cat}
  - {name: warehouse, policy: cat}
  - {name: reports, policy: cat, never_urgent: true, fixed_responders: [runtime]}
  - name: shop
    team: runtime
    team_holidays: true
    policy: runtime
    shadow: true
    depends_on: [db]
    group_by: [env]
    time_zone: America/Lima
    support_hours: [{starts: "09:00", ends: "17:00"}]
    holidays: ["12-25"]
    wait_before_paging: 1m
  - {name: old-router, stage: deactivated, board_group: kernel, checks: [{point: data, owner: ada, evidence: archived}]}
routes:
  - {name: shop, service: db, matchers: [app=shop], to_service: shop}
  - {name: by-label, service: db, matchers: ['owner=~".+"'], to_label: owner, position: 5}
  - {name: by-detail, service: db, detail_matchers: [region=eu], policy: eve, position: 6}
  - {name: reports, service: db, matchers: [tags=report], to_service: reports, position: 7, wait_before_paging: 6h,
     use_target_routes: true}
silences:
  - {name: staging, service: db, matchers: [env=staging], ends_at: "2024-06-20T00:00:00Z", comment: Load test}
  - name: reindexing
    matchers: ['job=~"index.*"']
    time_zone: Asia/Tokyo
    hours: [{starts: "02:00", ends: "03:00", weekdays: [sunday]}]
  - {name: patches, matchers: [job=patch], monthly: second tuesday, time_zone: UTC}
heartbeats:
  - {name: backup, service: db, every: 25h, grace: 10m, labels: [env=prod], owner_team: runtime}
  - {name: yearly, service: db, cron: 30 2 1 1 *, time_zone: Europe/Prague, grace: 1h}
  - {name: export, service: db, every: 25h, use_routes: true, summary: The export is late, severity: error, tags: [report]}
probes:
  - {name: home, url: "https://www.example.org/", service: web, every: 1m, expect: Welcome, paused: true,
     authenticated: true, labels: [env=prod], owner_team: runtime, down_after: 30s, proxy: "http://127.0.0.1:3128"}
  - {name: api, url: "https://api.example.org/", service: web, json_conditions: [status == ok], paused: true}
vitals:
  - {name: orders, source: pushed, warn_below: 100, bad_below: 70, unit: /min, fresh_for: 1h, labels: [env=prod]}
providers:
  - {name: hook, channel: webhook, url: "http://127.0.0.1:7400/", unprobed: true}
  - {name: smtp, channel: email, url: "smtp://127.0.0.1:7425", sender: pager@example.org, disabled: true}
  - {name: bulk, channel: email, url: "smtp://127.0.0.1:7425", sender: status@example.org, rank: 1, disabled: true}
  - {name: sms, channel: sms, url: &closed "https://127.0.0.1:7443", account: AC1, sender: "+15550000000", disabled: true}
  - {name: voice, channel: voice, url: *closed, account: AC1, sender: "+15550000000", regions: [iad], disabled: true}
  - {name: ntfy, channel: ntfy, url: *closed, rank: 2, disabled: true}
  - {name: pushover, channel: pushover, url: *closed, disabled: true}
  - {name: slack, channel: slack, url: *closed, chat_channel: "#alerts", disabled: true,
     create_incident_channels: true, incident_channel_prefix: outage-}
  - {name: chat, channel: slack, url: "http://127.0.0.1:7400/slack", unprobed: true}
  - {name: twilio, channel: voice, url: *closed, account: AC1, sender: "+15550000000", unprobed: true}
  - {name: pbx, channel: voice, vendor: sip, url: "sip:127.0.0.1:7460", account: pager, sender: "+15550000000",
     sip_domain: example.org, sip_register: true, sip_extension: "100", disabled: true}
  - {name: modem, channel: sms, vendor: gammu, nodes: [fra-1], disabled: true}
  - {name: bark, channel: bark, url: *closed, summary_only: true, disabled: true}
  - {name: mattermost, channel: mattermost, url: *closed, disabled: true}
  - {name: telegram, channel: telegram, url: *closed, max_concurrency: 2, disabled: true}
  - {name: script, channel: exec, program: ring, disabled: true}
sites:
  - {name: status, display_name: Acme Status, url: "https://status.example.org", groups: [Shop, API], webhooks: true,
     hide_uptime: true, support_url: "https://help.example.org", mail_provider: bulk, mail_fallback_provider: smtp}
maintenances:
  - name: upgrade
    display_name: Database upgrade
    body: The shop is read-only.
    groups: [Shop]
    starts_at: "2024-06-18T02:00:00Z"
    ends_at: "2024-06-18T04:00:00Z"
  - {name: patches, display_name: Patches, body: The API is slow., groups: [API], monthly: last day, time_zone: UTC,
     hours: [{starts: "02:00", ends: "03:00"}]}
  - {name: reindex, services: [warehouse], include_open_alerts: true, starts_at: "2024-06-14T09:00:00Z",
     ends_at: "2024-06-19T04:00:00Z"}
overrides:
  - {schedule: primary, user: dan, starts_at: "2024-06-16T08:00:00Z", ends_at: "2024-06-17T08:00:00Z", reason: Dentist}
stakeholders:
  - {name: leadership, emails: [cto@example.org], min_severity: sev1, services: [shop], manager: ada, no_links: true}
  - {name: support, chat_provider: chat, chat_channel: "#support", time_zone: Asia/Tokyo, no_internal_postmortems: true}
webhooks:
  - name: tickets
    url: "http://127.0.0.1:7400/tickets"
    events: [alert.resolved]
    services: [web]
    headers: ["X-Team: runtime"]
    body_template: '{"title": "{{alert.summary}}"}'
  - {name: backlog, url: "http://127.0.0.1:7400/backlog", events: [alert.triggered], services: [web]}
customers:
  - {name: globex, display_name: Globex, manager: eve, components: [Shop], contact_name: Pat, notes: Call first,
     contact_email: pat@example.org, contact_phone: "+15551230199"}
holiday_calendars:
  - name: germany
    teams: [runtime]
    holidays: [{date: 2025-04-18, name: Good Friday}, {date: 12-25, last_date: 12-26, name: Christmas}]
hotlines:
  - {name: night, service: phone, provider: twilio, phone_number: "+15550009999", greeting: This is Acme.,
     ring_time: 10s, transcribe: true, labels: [env=prod]}
mailboxes:
  - {name: inbox, service: mail, url: "imaps://127.0.0.1:7493", account: alerts, senders: ["@example.org"],
     dedup_from: "UPS [0-9]+", resolve_if: online, severity: warning, disabled: true}
primary_pagers:
  - {name: opsgenie, type: opsgenie, services: [billing], wait: 12h, url: *closed}
trackers:
  - {name: jira, type: jira_cloud, url: *closed, project: OPS, account: bot@example.org, teams: [payments], disabled: true}
runbooks:
  - {name: restart, display_name: Restarting, service: web, body: "Drain the **balancer** first.\n"}
settings: {acme_email: ops@example.org, s3_region: eu-central-1, s3_access_key_id: AKFIXTURE,
           incident_call_url: "https://meet.example.org/incidents"}
keys:
  - {service: shop, name: imported, sha256: "5f54227b74fbba7743c47cd286b4873f2e17331518d56facfc03e34cde4a0950"}
