# SPDX-License-Identifier: Apache-2.0
# The made-up company of `watchfired demo`: its configuration, and the outage that the visitor can cause.
# history.yaml has its past, and describes the format of stories.
name: Tidewater
visitor: alex

stories:
  # The status page shows 90 days.
  - ago: 91d
    at: "11:00"
    workdays: true
    steps:
      - create_site:
          name: status
          display_name: Tidewater status
          url: "http://status.localhost:$console_port"
          groups: [Storefront, Search, Checkout, Payments API, Order emails, EU West, US East, AP South]
          headings:
            - {name: Shop, groups: [Storefront, Search, Checkout]}
            - {name: Orders, groups: [Payments API, Order emails]}
            - {name: Regions, groups: [EU West, US East, AP South]}

  - ago: 57d
    at: "09:30"
    workdays: true
    notification_rules:
      default_rules:
        - {channel: ntfy, urgency: high}
        - {channel: sms, urgency: high, after: 3m}
        - {channel: ntfy, urgency: low}
    steps:
      - create_provider:
          - {name: push, display_name: Push notifications, channel: ntfy, url: "$push_url"}
          - name: sms
            display_name: SMS
            channel: sms
            url: "$sms_url"
            account: AC00000000000000000000000000000000
            sender: "+12025550100"
            one_way: true
            no_receipts: true
          - {name: leadership-chat, display_name: Leadership's chat, channel: google_chat}
      - add_provider_secret:
          - {name: sms, secret: made-up}
          - {name: leadership-chat, secret: "$chat_url"}
      - add_person:
          - {name: alex, display_name: Alex Morgan, role: admin, time_zone: Europe/London}
          - {name: priya, display_name: Priya Nair, role: admin, time_zone: Europe/London}
          - {name: jonas, display_name: Jonas Weber, role: responder, time_zone: Europe/Berlin}
          - {name: mei, display_name: Mei Lin, role: responder, time_zone: Europe/Dublin}
          - {name: maria, display_name: Maria Silva, role: responder, time_zone: Europe/Lisbon}
          - {name: tom, display_name: Tom Okafor, role: responder, time_zone: Europe/London}
          - {name: sofia, display_name: Sofia Rossi, role: responder, time_zone: Europe/Rome}
          - {name: aisha, display_name: Aisha Khan, role: responder, time_zone: Europe/London}
          - {name: daniel, display_name: Daniel Kim, role: commander, time_zone: America/New_York}
          - {name: lucas, display_name: Lucas Martin, role: responder, time_zone: Europe/Paris}
          - {name: hannah, display_name: Hannah Berg, role: commander, time_zone: Europe/Stockholm}
          - {name: omar, display_name: Omar Haddad, role: commander, time_zone: Europe/London}
      - after: 10m
        create_team:
          - {name: platform, display_name: Platform, manager: priya, members: [alex, jonas, priya, mei]}
          - {name: payments, display_name: Payments, manager: maria, members: [maria, tom, sofia]}
          - {name: storefront, display_name: Storefront, manager: daniel, members: [aisha, daniel, lucas]}

      # Every rotation has had twelve handoffs since its first. The last was two days ago, so its first user is on call.
      - after: 10m
        create_schedule:
          - name: platform
            display_name: Platform
            owner_team: platform
            time_zone: Europe/London
            layers: [{users: [alex, jonas, priya, mei], unit: week, first_handover: "$date(-86d)T10:00"}]
          - {name: platform-secondary, display_name: Platform secondary, owner_team: platform, follows: platform,
             time_zone: Europe/London}
          - name: payments
            display_name: Payments
            owner_team: payments
            time_zone: Europe/London
            layers: [{users: [maria, tom, sofia], unit: week, first_handover: "$date(-86d)T10:00"}]
          - {name: payments-secondary, display_name: Payments secondary, owner_team: payments, follows: payments,
             time_zone: Europe/London}
          - name: storefront
            display_name: Storefront
            owner_team: storefront
            time_zone: Europe/London
            layers: [{users: [aisha, daniel, lucas], unit: week, first_handover: "$date(-86d)T10:00"}]
          - name: commanders
            display_name: Incident commanders
            manager: omar
            commanders: true
            time_zone: Europe/London
            layers: [{users: [omar, hannah, alex, daniel], unit: week, first_handover: "$date(-86d)T10:00"}]
      - after: 10m
        create_policy:
          - name: platform
            display_name: Platform
            owner_team: platform
            repeats: 1
            steps:
              - {schedules: [platform], wait: 10m}
              - {schedules: [platform-secondary], wait: 10m}
              - {users: [omar], wait: 15m}
          - name: payments
            display_name: Payments
            owner_team: payments
            repeats: 1
            steps:
              - {schedules: [payments], wait: 10m}
              - {schedules: [payments-secondary], wait: 10m}
              - {users: [omar], wait: 15m}
          - name: storefront
            display_name: Storefront
            owner_team: storefront
            repeats: 1
            steps:
              - {schedules: [storefront], wait: 10m}
              - {teams: [storefront], wait: 10m}
              - {users: [omar], wait: 15m}
          # The alert about a lost server must not use up the rate limit of whoever is paged about the outage.
          - name: operators
            display_name: Watchfire operators
            owner_team: platform
            steps:
              - {users: [jonas], wait: 15m}
              - {users: [omar], wait: 15m}
      - update_settings:
          settings: {self_monitoring_policy: operators, heartbeat_url: "http://watchdog.example/{node}"}

      - after: 10m
        create_service:
          - {name: network, display_name: Network, owner_team: platform, policy: platform, stage: production,
             board_group: Infrastructure, urgent_from: error, ack_timeout: 8h}
          - {name: kubernetes, display_name: Kubernetes, owner_team: platform, policy: platform, stage: production,
             board_group: Infrastructure, urgent_from: error, ack_timeout: 8h, depends_on: [network]}
          - {name: orders-db, display_name: Orders database, owner_team: platform, policy: platform, stage: production,
             board_group: Infrastructure, urgent_from: error, ack_timeout: 8h, depends_on: [network]}
          - {name: edge, display_name: Edge, owner_team: platform, policy: platform, stage: production,
             board_group: Infrastructure, urgent_from: error, ack_timeout: 8h, depends_on: [network]}
          - {name: payments, display_name: Payments API, owner_team: payments, policy: payments, stage: production,
             board_group: Orders, urgent_from: error, ack_timeout: 8h, depends_on: [kubernetes, orders-db]}
          - {name: checkout, display_name: Checkout, owner_team: payments, policy: payments, stage: production,
             board_group: Orders, urgent_from: error, ack_timeout: 8h, depends_on: [payments, orders-db]}
          # It has no dependencies, so in the outage it pages unless the commander holds the region.
          - {name: order-emails, display_name: Order emails, owner_team: payments, policy: payments, stage: production,
             board_group: Orders, urgent_from: error, ack_timeout: 8h}
          - {name: search, display_name: Search, owner_team: storefront, policy: storefront, stage: production,
             board_group: Shop, urgent_from: error, ack_timeout: 8h, depends_on: [kubernetes]}
          - {name: storefront, display_name: Storefront, owner_team: storefront, policy: storefront, stage: production,
             board_group: Shop, urgent_from: error, ack_timeout: 8h, depends_on: [edge, kubernetes]}
          - {name: mobile-api, display_name: Mobile API, owner_team: storefront, policy: storefront, stage: development,
             board_group: Shop, never_urgent: true, ack_timeout: 8h, depends_on: [kubernetes]}
      - add_integration:
          [network, kubernetes, orders-db, edge, payments, checkout, order-emails, search, storefront, mobile-api]

      - after: 20m
        create_runbook:
          - name: region-unreachable
            display_name: A region is unreachable
            service: network
            body: |-
              1. **Acknowledge** this alert. The alerts of services that depend on the network then keep waiting.
              2. **Declare an incident.** You are its commander.
              3. **Hold the region**, so that its other alerts wake nobody.
              4. **Tell customers** on the status page.
              5. Move traffic to the other regions: `edgectl drain REGION`.
              6. When the region is back and its alerts have cleared, **resolve the incident**.
          - name: kubernetes-nodes
            display_name: Nodes or pods are unhealthy
            service: kubernetes
            body: |-
              1. Find what is not ready: `kubectl get nodes,pods -A | grep -v Running`.
              2. If it is one node, run `kubectl drain NODE --ignore-daemonsets`. The autoscaler replaces it.
              3. If several nodes of one region are affected, check the network first.
          - name: orders-db-health
            display_name: The orders database is slow or full
            service: orders-db
            body: |-
              1. Look for long transactions in `pg_stat_activity`, and cancel reporting queries first.
              2. Above 90% disk usage, grow the volume. That needs no restart.
              3. Fail over only if the primary has not answered for two minutes: `patronictl failover`.
          - name: edge-errors
            display_name: The edge returns errors
            service: edge
            body: |-
              1. Compare the regions on the edge dashboard.
              2. If only one region fails, drain it: `edgectl drain REGION`.
              3. Roll back the last configuration change: `edgectl rollback`.
          - name: card-payments
            display_name: Card payments fail
            service: payments
            body: |-
              1. Check the acquirer's status page.
              2. If more than 5% of payments fail, switch to the second acquirer: `payctl route secondary`.
              3. Page the incident commander if that does not help within five minutes.
          - name: checkout-errors
            display_name: Checkout is slow or fails
            service: checkout
            body: |-
              1. If there was a deploy in the last hour, roll it back: `deploy rollback checkout`.
              2. Check the Payments API and the orders database.
              3. Turn off the address suggestions, which call a third party: `flags off address-lookup`.
          - name: email-queue
            display_name: Order emails are delayed
            service: order-emails
            body: |-
              1. Check whether the email vendor is throttling us.
              2. Pause marketing emails, which share the quota: `mailctl pause marketing`.
              3. Do not purge the queue. Customers need their receipts.
          - name: search-slow
            display_name: Search is slow or stale
            service: search
            body: |-
              1. Check whether an index job is running. If so, throttle it: `searchctl throttle 20`.
              2. If one shard is hot, add a replica: `searchctl scale +1`.
          - name: storefront-errors
            display_name: The storefront returns errors
            service: storefront
            body: |-
              1. If there was a deploy in the last hour, roll it back: `deploy rollback storefront`.
              2. Look for a crawler among the top clients, and block it at the edge.

      - after: 20m
        create_probe:
          - {name: storefront-eu-west, display_name: Storefront eu-west, service: storefront, owner_team: storefront,
             url: "http://shop.eu-west.example/", every: 3s, labels: [region=eu-west]}
          - {name: storefront-us-east, display_name: Storefront us-east, service: storefront, owner_team: storefront,
             url: "http://shop.us-east.example/", every: 3s, labels: [region=us-east]}
          - {name: storefront-ap-south, display_name: Storefront ap-south, service: storefront, owner_team: storefront,
             url: "http://shop.ap-south.example/", every: 3s, labels: [region=ap-south]}
          - {name: checkout-eu-west, display_name: Checkout eu-west, service: checkout, owner_team: payments,
             url: "http://checkout.eu-west.example/", every: 3s, labels: [region=eu-west]}
          - {name: checkout-us-east, display_name: Checkout us-east, service: checkout, owner_team: payments,
             url: "http://checkout.us-east.example/", every: 3s, labels: [region=us-east]}
          - {name: checkout-ap-south, display_name: Checkout ap-south, service: checkout, owner_team: payments,
             url: "http://checkout.ap-south.example/", every: 3s, labels: [region=ap-south]}
          - {name: payments-api, display_name: Payments API, service: payments, owner_team: payments,
             url: "http://api.example/health", every: 10s, json_conditions: ["status == ok"]}
          - {name: search, display_name: Search, service: search, owner_team: storefront,
             url: "http://search.example/", every: 10s}
          - {name: images, display_name: Product images, service: edge, owner_team: platform,
             url: "http://images.example/", every: 30s}
          - {name: canary, display_name: Canary, owner_team: platform, canary: true,
             url: "http://canary.example/", every: 30s}
      - after: 30s
        probe_up:
          [storefront-eu-west, storefront-us-east, storefront-ap-south, checkout-eu-west, checkout-us-east,
           checkout-ap-south, payments-api, search, images, canary]
      - create_vital:
          - {name: storefront, display_name: Storefront availability, source: availability, warn_below: "99", bad_below: "90",
             probes: [storefront-eu-west, storefront-us-east, storefront-ap-south]}
          - {name: checkout, display_name: Checkout latency, source: latency, warn_above: "300", bad_above: "1000",
             probes: [checkout-eu-west, checkout-us-east, checkout-ap-south]}

      - create_stakeholder:
          {name: leadership, display_name: Leadership, manager: omar, chat_provider: leadership-chat, min_severity: sev2}

      # The setup checklist's test page.
      - after: 10m
        trigger_alert: {service: network, signal: {summary: Test page, source: Setup checklist, test: true}}
      - after: 20s
        answer_page: {answer: acknowledge, credential: personal_link}

  # Daily jobs. Their last runs were a few hours ago, so they are not missed while the demo runs.
  - ago: 55d3h
    steps:
      - create_heartbeat:
          - {name: orders-backup, display_name: Orders database backup, service: orders-db, owner_team: platform,
             every: 24h, grace: 6h, severity: warning}
          - {name: settlement-export, display_name: Settlement export, service: payments, owner_team: payments,
             every: 24h, grace: 6h, severity: warning}
  - {ago: 55d2h, every: 1d, steps: [{ping: orders-backup}]}
  - {ago: 55d1h, every: 1d, steps: [{ping: settlement-export}]}

  # The workers in `jobs`. They ping too often for a longer past.
  - ago: 10m
    steps:
      - create_heartbeat:
          - {name: order-worker-eu-west, display_name: Order worker eu-west, service: checkout, owner_team: payments,
             every: 1m, grace: 30s, labels: [region=eu-west]}
          - {name: order-worker-us-east, display_name: Order worker us-east, service: checkout, owner_team: payments,
             every: 1m, grace: 30s, labels: [region=us-east]}
  - {ago: 9m30s, every: 30s, steps: [{ping: [order-worker-eu-west, order-worker-us-east]}]}

  - ago: 3d
    steps:
      - log_in: [priya, jonas, mei, maria, tom, sofia, aisha, daniel, lucas, hannah, omar]

# The heartbeats that the demo keeps pinging.
jobs:
  - {heartbeat: order-worker-eu-west, service: checkout, region: eu-west}
  - {heartbeat: order-worker-us-east, service: checkout, region: us-east}

# What the monitoring sends at the start. It does not page the visitor, whose page about the outage would then have to
# wait for the rate limit.
first_alert:
  region: ap-south
  fire: {service: search, signal: {key: SlowQueries/ap-south, severity: error, source: search.ap-south,
         summary: Search takes 2.4 s at the 99th percentile in ap-south}}

# What the monitoring sends when the region fails. Each alert gets the label region=us-east.
outage:
  - at: 0s
    fire: {service: network, signal: {key: RegionUnreachable/us-east, severity: critical, source: transit.us-east,
           summary: Network in us-east is unreachable}}
  - at: 3s
    fire: {service: edge, signal: {key: OriginUnreachable/us-east, severity: critical, source: edge.us-east,
           summary: Edge cannot reach its origins in us-east}}
  - at: 4s
    fire: {service: kubernetes, signal: {key: NodesNotReady/us-east, severity: critical, source: k8s.us-east,
           summary: 24 of 24 nodes are not ready in us-east}}
  - at: 5s
    fire: {service: orders-db, signal: {key: ReplicaDown/us-east, severity: error, source: pg-3.us-east,
           summary: Replica in us-east has stopped streaming}}
  - at: 7s
    fire: {service: storefront, signal: {key: HighErrorRate/us-east, severity: critical, source: shop.us-east,
           summary: 98% of page views fail in us-east}}
  - at: 8s
    fire: {service: payments, signal: {key: NoPayments/us-east, severity: critical, source: api.us-east,
           summary: No successful payments in us-east}}
  - at: 10s
    fire: {service: checkout, signal: {key: OrdersDropped/us-east, severity: critical, source: checkout.us-east,
           summary: Orders per minute have dropped to zero in us-east}}
  - at: 12s
    fire: {service: search, signal: {key: ShardsUnassigned/us-east, severity: error, source: search.us-east,
           summary: 12 search shards are unassigned in us-east}}
  - at: 25s
    fire: {service: order-emails, signal: {key: SenderDown/us-east, severity: error, source: mail.us-east,
           summary: Order emails are not being sent from us-east}}
