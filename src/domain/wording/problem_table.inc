// SPDX-License-Identifier: Apache-2.0
// Every problem that Watchfire can find in itself. domain/wording/problems.h explains the columns:
//
//   PROBLEM(code, check, severity, who is told, runbook, cause, next step, further fields...)
//
// A new row needs ADDED_IN(SCHEMA, UNCHANGED), so that it changes no exit code of `watchfire doctor`. If pages are being
// lost whenever its finding is critical, it has ADDED_IN(SCHEMA, PAGES_LOST) instead.
//
// docs/reference/findings.md is generated from this table, with a section for each HEADING.

HEADING("People, schedules and rules")
PROBLEM(SHIFTS_END, SCHEDULES, CRITICAL, LOW, "reference/schedules",
    "A schedule's shifts are known for less than 30 days",
    "read in the leader's log why the shifts were not extended; usually tzdata is missing",
    RISK(SHIFTS_END, NULL, "*"))
PROBLEM(HOLIDAYS_END, SCHEDULES, WARNING, ADVICE, "guides/holidays",
    "A team's holiday calendar has no dates for next year, from 60 days before that begins",
    "import the next years' dates")
PROBLEM(TIME_OFF, SCHEDULES, CRITICAL, ADVICE, "guides/time-off",
    "A person is on call during their time off in the next four weeks",
    "request cover, or create an override")
PROBLEM(OWN_BACKUP, SCHEDULES, WARNING, ADVICE, "guides/time-off",
    "A person is [their own backup](../guides/time-off.md#conflicts) in the next four weeks",
    "create an override in one of the schedules")
PROBLEM(NO_STEPS, SCHEDULES, CRITICAL, ADVICE, "runbooks/undeliverable",
    "An escalation policy has no steps",
    "add a step to the policy",
    RISK(GAP, NULL, "the policy has no steps, and pages nobody"))
PROBLEM(EMPTY_STEP, SCHEDULES, CRITICAL, ADVICE, "runbooks/undeliverable",
    "A step of an escalation policy pages nobody",
    "put someone on call, or change the step",
    RISK(GAP, "step {step}: {cause:gap}", "step $: *"))
PROBLEM(GAP, SCHEDULES, CRITICAL, LOW, "runbooks/undeliverable",
    "Nobody is on call in a schedule at some time in the next four weeks, or repeatedly later. It does not count "
    "while another schedule of the step has somebody, or outside support hours",
    "extend the rotation, or create an override",
    .needs_to_have_worked = true,
    RISK(GAP, "nobody is on call" WF_RECURRENCE, "*"))
PROBLEM(NO_CONTACT_METHOD, PEOPLE, CRITICAL, LOW, "runbooks/undeliverable",
    "A person has no contact method for urgent pages",
    "add and verify a contact method, or replace the person",
    .needs_to_have_worked = true,
    RISK(UNREACHABLE, "{user:user} has no contact method for urgent pages", "$ has no contact for urgent pages"))
PROBLEM(NOT_A_RESPONDER, PEOPLE, CRITICAL, LOW, "runbooks/offboarding",
    "A person has left, or lacks the responder access level",
    "replace the person, or give them the responder access level",
    .needs_to_have_worked = true,
    RISK(UNREACHABLE, "{user:user} has left, or lacks the responder access level", "$ has left, or is no responder"))
PROBLEM(NO_PROVIDER_FOR_USER, PEOPLE, CRITICAL, LOW, "runbooks/undeliverable",
    "No provider sends to a person's contact methods",
    "enable a provider for one of their contact methods",
    .needs_to_have_worked = true,
    RISK(UNREACHABLE, "no provider sends to the contact methods of {user:user}", "no provider sends to the contacts of $"))
PROBLEM(PROVIDERS_FAIL_FOR_USER, PEOPLE, WARNING, ADVICE, "runbooks/undeliverable",
    "Every provider that sends to a person's contact methods fails",
    "repair the provider or the address, or add a contact method on another channel",
    RISK(UNREACHABLE, "{user:user} cannot be paged: provider {provider:provider} fails"))
PROBLEM(ONLY_EMAIL_LEFT, PEOPLE, CRITICAL, LOW, "runbooks/undeliverable",
    "A person has lost their last way to be woken, and urgent pages reach them only by email or chat",
    "restore their other contact method or its provider",
    .needs_to_have_worked = true,
    RISK(UNREACHABLE, "{user:user} can no longer be woken: <provider {provider:provider} fails, and >only email or chat is left"))
PROBLEM(ONLY_EMAIL, PEOPLE, WARNING, ADVICE, "guides/providers",
    "A person has only ever had email for urgent pages",
    "add a contact method that rings, such as push, SMS or voice",
    RISK(ONLY_EMAIL, "{user:user} gets urgent pages only by email, which wakes nobody"))
PROBLEM(ONE_PROVIDER, PEOPLE, WARNING, ADVICE, "guides/providers",
    "Only one provider can wake a person",
    "add a second provider, or a contact method on another channel",
    RISK(ONE_PROVIDER, "{user:user} depends on one provider, {provider:provider}", "*, $"))
PROBLEM(NO_LOGIN_WITHOUT_QUORUM, PEOPLE, WARNING, ADVICE, "operate/degraded-mode",
    "Somebody on call has no session, token or certificate, and could not log in by email or single sign-on while "
    "the quorum is lost",
    "have them log in now, or set up login by email or single sign-on. In an outage, an admin can let them in with "
    "`watchfire login --user NAME`",
    ADDED_IN(8, UNCHANGED))
PROBLEM(ROLE_WITHOUT_GROUPS, PEOPLE, WARNING, LOW, "operate/login",
    "Roles come from groups, but a user's latest single sign-on had no groups claim, so the user kept their role",
    "if they have left their groups, lower their role or offboard them. Otherwise fix their groups at the provider, "
    "and have them log in again",
    ADDED_IN(8, UNCHANGED))
PROBLEM(MATCHER, SERVICES, WARNING, ADVICE, "reference/routing",
    "A matcher probably does not mean what its author intended",
    "correct the matcher",
    RISK(MATCHER, NULL, "*"))
PROBLEM(OWNERS_UNREACHABLE, OWNERS, CRITICAL, LOW, "operate/monitoring",
    "An urgent alert about the cluster would reach nobody, or a silence or maintenance would cover it",
    "as an admin, run `watchfire contact add CHANNEL ADDRESS` for a channel that has a provider, and verify it")
PROBLEM(OPERATORS_MISS_LOW_URGENCY, PEOPLE, WARNING, ADVICE, "operate/monitoring",
    "No operator would get a low-urgency alert about the cluster",
    "give an operator an email or push contact method, or a notification rule for low urgency")
PROBLEM(CONTACTS_SUSPENDED, PEOPLE, WARNING, OWN_ALERT, "runbooks/suspended-contacts",
    "Contact methods or providers are suspended, because a credential was revoked",
    "review them with `watchfire grant list`",
    .listed_from_alert = true,
    ALERT("access/orphans", SELF_MONITORING,
          "Contact methods or providers are suspended, because the credential that created them was "
          "revoked. Pages still arrive, but cannot be acknowledged"))
PROBLEM(DEACTIVATIONS_HELD, PEOPLE, WARNING, OWN_ALERT, "runbooks/deactivations",
    "Over a fifth of the responders were deactivated within an hour, and keep their duties until an admin confirms",
    "run `watchfire user confirm-deactivation`, or `watchfire user reactivate` if it was a mistake",
    .listed_from_alert = true, ADDED_IN(9, UNCHANGED),
    ALERT("access/deactivations", SELF_MONITORING,
          "Over a fifth of the responders were deactivated within an hour. They cannot log in, but are still "
          "paged. An admin must confirm or reactivate them in People"))
PROBLEM(MANY_DEMOTIONS_HELD, PEOPLE, WARNING, OWN_ALERT, "runbooks/deactivations",
    "Over a fifth of the responders have lost groups within an hour, and are still paged until an admin confirms",
    "restore the groups at the identity provider, or run `watchfire user confirm-demotion --all`",
    .listed_from_alert = true, ADDED_IN(10, UNCHANGED),
    ALERT("access/many-demotions", SELF_MONITORING,
          "Over a fifth of the responders have lost groups or access at the identity provider within an hour. They "
          "are still paged. An admin must restore the groups, or confirm in People"))
PROBLEM(DEMOTIONS_HELD, PEOPLE, WARNING, OWN_ALERT, "runbooks/deactivations",
    "Somebody with on-call duties has lost groups, and is still paged until an admin confirms",
    "restore the groups at the identity provider, or replace the person and run `watchfire user confirm-demotion --all`",
    .listed_from_alert = true, ADDED_IN(10, UNCHANGED),
    ALERT("access/demotions", SELF_MONITORING,
          "Somebody with on-call duties has lost groups at the identity provider, and is still paged. An admin must "
          "restore the groups, or confirm in People"))
PROBLEM(GROUPS_WITHHELD, PEOPLE, WARNING, OWN_ALERT, "runbooks/deactivations",
    "An offboarded user is back, and their groups from before give no role or team",
    "add them to the right groups at the identity provider again, or resolve the alert if they need none",
    .listed_from_alert = true, .is_event = true, ADDED_IN(10, UNCHANGED),
    ALERT("returned/", SELF_MONITORING))
PROBLEM(LAST_ADMIN_KEPT, PEOPLE, WARNING, OWN_ALERT, "runbooks/deactivations",
    "The last admin was to be deactivated, and stays active",
    "make somebody else admin, and offboard that user",
    .listed_from_alert = true, .is_event = true, ADDED_IN(9, UNCHANGED),
    ALERT("last-admin/", SELF_MONITORING,
          "* was to be deactivated, but is the last admin and keeps all access. Make somebody else admin, then "
          "offboard them"))
PROBLEM(DUTIES_WITHOUT_SUCCESSOR, PEOPLE, WARNING, OWN_ALERT, "runbooks/deactivations",
    "A user was offboarded automatically, and no team owner could take some of their duties",
    "reassign what the alert lists, and then resolve it",
    .listed_from_alert = true, .is_event = true, ADDED_IN(9, UNCHANGED),
    ALERT("offboarded/", SELF_MONITORING))

HEADING("Sending pages and updates")
PROBLEM(NO_PROVIDER, PROVIDERS, CRITICAL, LOW, "guides/providers",
    "No provider is enabled. Only advice until an operator has a contact method",
    "run `watchfire provider create NAME CHANNEL`")
PROBLEM(PROVIDER_FAILING, PROVIDERS, CRITICAL, LOW, "runbooks/undeliverable",
    "A provider's last notification or its health check failed. A warning while another provider of its channel "
    "works",
    "check the provider's settings, and send a test")
PROBLEM(PROVIDER_TEST_FAILED, PROVIDERS, WARNING, OWN_ALERT, "runbooks/undeliverable",
    "A provider's scheduled test did not arrive. Only an alert, in the provider's test service",
    "check the provider's settings, and send a test",
    .is_event = true,
    ALERT("provider/", UNSPECIFIED,
          TITLES({NULL, "The test of provider {id:provider}: nobody on call in {other_id:schedule} has "
                        "a contact method on its channel"},
                 {NULL, "The test of provider {id:provider}: {detail}"})))
PROBLEM(NO_COMPLIANCE_PROFILE, PROVIDERS, WARNING, ADVICE, "reference/providers",
    "A Twilio account has no approved compliance profile, so it may reach only verified numbers",
    "submit a primary compliance profile in Twilio's Trust Hub",
    ADDED_IN(8, UNCHANGED))
PROBLEM(SLACK_APP_OUTDATED, PROVIDERS, WARNING, ADVICE, "guides/chat",
    "A Slack app lacks the scopes with which members are matched to users by email address",
    "paste the current manifest (watchfire provider slack-manifest) under App Manifest in Slack, and reinstall the app",
    ADDED_IN(9, UNCHANGED))
PROBLEM(PROVIDER_SECRET_EXPIRING, PROVIDERS, WARNING, LOW, "runbooks/expiring-credentials",
    "A provider's secret expires within 14 days, according to the date that an admin has entered",
    "create a new secret, store it in the provider, and enter its expiry date",
    ADDED_IN(10, UNCHANGED))
PROBLEM(TEAMS_BOT_INCOMPLETE, PROVIDERS, WARNING, ADVICE, "guides/microsoft-teams",
    "A Microsoft Teams bot has no public hostname, has never been called by Microsoft, is in no team, or does not know its channel",
    "finish the steps on the provider's page (watchfire provider setup)",
    ADDED_IN(10, UNCHANGED))
PROBLEM(BUTTONS_FAILING, PROVIDERS, WARNING, LOW, "reference/providers",
    "A provider sends pages, but a server cannot fetch its Telegram button presses, or cannot keep its [Socket Mode"
    " connection](../guides/chat.md#socket-mode) to Slack",
    "check the bot's, app's or modem's settings")
PROBLEM(FIRST_RESPONDER_UNREACHABLE, SERVICES, CRITICAL, URGENT, "runbooks/undeliverable",
    "A service's alert would no longer reach its first responder, or no longer wake them",
    "correct the contact method, provider, schedule or policy")
PROBLEM(PAGE_FAILED, SERVICES, CRITICAL, URGENT, "runbooks/undeliverable",
    "The last page to a service's first responder failed, although the provider passes its health check. One "
    "failure has low urgency if it was a test, or if somebody else was reached",
    "correct the contact method or the provider, and have the responder run `watchfire contact test CONTACT`",
    .waits_longer = true)
PROBLEM(ALERT_UNDELIVERABLE, SERVICES, CRITICAL, OWN_ALERT, "runbooks/undeliverable",
    "An open urgent alert reaches nobody",
    "acknowledge or reassign the alert, and find the cause with `watchfire page prove ALERT`",
    .listed_from_alert = true, .about = "service",
    ALERT("deserted/", SELF_MONITORING,
          TITLES({NULL, "{other_id} of {id:service} is urgent and reaches nobody. Its page failed at provider {detail}"},
                 {NULL, "{other_id} of {id:service} is urgent and reaches nobody: {user:user} has no contact method "
                        "for urgent pages"},
                 {NULL, "{other_id} of {id:service} is urgent and reaches nobody. Check its escalation "
                        "policy and who is on call"})))
PROBLEM(UPDATE_UNDELIVERED, PROVIDERS, WARNING, OWN_ALERT, "runbooks/failed-updates",
    "An update for a stakeholder, an outgoing webhook, an issue tracker or a primary pager could not be delivered",
    "correct the address, or repair the receiver",
    .listed_from_alert = true, .about = "",
    ALERT("outbound/", SELF_MONITORING,
          TITLES({"primary_pager/$", "A request to primary pager {1:primary_pager}" UNDELIVERED},
                 {"tracker/$", "A request to issue tracker {1:tracker}" UNDELIVERED},
                 {"webhook/$", "An update for webhook {1:webhook}" UNDELIVERED},
                 {"stakeholder/$", "An update for stakeholder {1:stakeholder}" UNDELIVERED})))
PROBLEM(STATUS_PAGE_FAILING, PUBLIC_URL, WARNING, OWN_ALERT, "runbooks/status-page",
    "The status page's mirror is out of date, or email to its subscribers fails",
    "check the mirror's settings, or the email provider",
    .listed_from_alert = true,
    ALERT("site/", SELF_MONITORING,
          TITLES({"mail", "Email to status page subscribers fails (provider {other_id:provider})"})))
PROBLEM(STATUS_PAGE_NOT_SERVED, PUBLIC_URL, WARNING, LOW, "operate/public-hostname",
    "The status page has no listener, or its hostname has no certificate",
    "give the cluster a public hostname, and point the status page's hostname at the servers",
    .needs_to_have_worked = true)
PROBLEM(PRIMARY_NO_SECRET, SERVICES, WARNING, ADVICE, "guides/backup-pager",
    "A [primary pager](../guides/backup-pager.md) has no webhook secret",
    "set its webhook secret")
PROBLEM(PRIMARY_NO_WEBHOOK, SERVICES, WARNING, ADVICE, "guides/backup-pager",
    "No authenticated webhook has arrived from a primary pager since its secret was set",
    "point its webhook at Watchfire, and send a test event")
PROBLEM(PRIMARY_NO_KEY, SERVICES, WARNING, ADVICE, "guides/backup-pager",
    "A primary pager has no integration key for one of its services",
    "set the service's integration key")
PROBLEM(PRIMARY_FAILING, SERVICES, WARNING, LOW, "runbooks/failed-updates",
    "The last request to a primary pager failed",
    "check the vendor's status page, the URL and the integration keys")
PROBLEM(PRIMARY_SUSPENDED, SERVICES, WARNING, LOW, "runbooks/stolen-credentials",
    "The credential that configured a primary pager was revoked",
    "check its settings, replace its secrets, and take it over")

HEADING("Receiving alerts")
PROBLEM(NO_SERVICE, SERVICES, CRITICAL, ADVICE, "guides/escalation",
    "There is no service",
    "run `watchfire policy create POLICY --step USER`, then `watchfire service create NAME --policy POLICY`")
PROBLEM(NO_POLICY, SERVICES, CRITICAL, ADVICE, "runbooks/undeliverable",
    "A service has no escalation policy. A warning in the Prototype and Development stages",
    "give the service an escalation policy")
PROBLEM(ALERT_WITHOUT_STEPS, SERVICES, WARNING, OWN_ALERT, "runbooks/undeliverable",
    "An urgent alert of a live service has paged nobody, because there are no escalation steps",
    "give the service an escalation policy with a step",
    .listed_from_alert = true, .is_event = true, .about = "service", ADDED_IN(9, UNCHANGED),
    ALERT("no-steps/", SELF_MONITORING,
          TITLES({NULL, "{other_id} of {id:service} is urgent and paged nobody. Add a step to the escalation "
                        "policy {detail:policy}"},
                 {NULL, "{other_id} of {id:service} is urgent and paged nobody. Give the service an "
                        "escalation policy"})))
PROBLEM(NO_RUNBOOK, SERVICES, WARNING, ADVICE, "guides/runbooks",
    "A service in the Production stage has neither a [runbook](../guides/runbooks.md) nor a runbook URL",
    "run `watchfire runbook create NAME --service SERVICE --file FILE.md`")
PROBLEM(SHADOW_MODE, SERVICES, WARNING, ADVICE, "guides/shadow-mode",
    "A service is in shadow mode",
    "make the service live")
PROBLEM(ROUTED_TO_SHADOW, SERVICES, CRITICAL, ADVICE, "guides/migration",
    "A live service routes alerts to a service in shadow mode, where they page nobody",
    "make that service live too, or change the route")
PROBLEM(IN_MAINTENANCE, SERVICES, WARNING, ADVICE, "guides/alert-rules",
    "A service is in maintenance within the next 24 hours",
    "if that is not intended, end the maintenance")
PROBLEM(SERVICE_SILENCED, SERVICES, WARNING, ADVICE, "guides/alert-rules",
    "A silence covers every critical alert of a service within the next 24 hours. Critical if it fits any "
    "service",
    "if that is not intended, delete the silence")
PROBLEM(MONITORS_SILENCED, SERVICES, WARNING, ADVICE, "guides/alert-rules",
    "A silence that has not ended would cover the alerts of heartbeats, probes, health metrics or provider "
    "tests",
    "if that is not intended, narrow the silence")
PROBLEM(SUPPRESSIONS_RESTORED, SERVICES, WARNING, LOW, "runbooks/restore",
    "A restore or quorum recovery in the last 7 days has brought back silences or maintenance, which somebody may "
    "have ended in the lost time. Urgent if one of them has silenced alerts ever since",
    "end those that no longer apply, with `watchfire maintenance end NAME` or `watchfire silence delete NAME`. To "
    "keep the others, accept this problem for 7 days",
    ADDED_IN(10, UNCHANGED))
PROBLEM(SERVICE_FULL, SERVICES, CRITICAL, OWN_ALERT, "runbooks/alert-flood",
    "A service has so many open alerts that it rejects new ones",
    "resolve alerts of the service",
    .listed_from_alert = true, .about = "service",
    ALERT("full/", SELF_MONITORING,
          "Service * is full: it has too many open alerts, so new alerts are rejected and page nobody. "
          "Resolve some alerts",
          TITLES({NULL, "Service {id:service} is full: it has too many open alerts, so new alerts are "
                        "rejected and page nobody. Resolve some alerts"})))
PROBLEM(KEY_QUOTA_EXCEEDED, SERVICES, CRITICAL, OWN_ALERT, "runbooks/alert-flood",
    "An integration key has exceeded its daily quota",
    "stop the flood, and create a new key",
    .listed_from_alert = true,
    ALERT("spent/", SELF_MONITORING,
          TITLES({NULL, "The integration {id:integration} of service {other_id:service} has exceeded "
                        "its daily quota, so its alerts page nobody. Create a new key"})))
PROBLEM(DEPLOY_KEY_SENDS_ALERTS, SERVICES, WARNING, ADVICE, "guides/deploys",
    "A key for deploys can also trigger, read and resolve its service's alerts, because Watchfire has added the scope "
    "`alerts:send` to it",
    "give its senders of alerts and pings another key, and remove the scope. To keep the scope, set the key's scopes "
    "again",
    ADDED_IN(10, UNCHANGED))
PROBLEM(DELETED_KEY_IN_USE, SERVICES, CRITICAL, URGENT, "runbooks/deleted-key",
    "A sender still uses the integration key of a deleted service. It is urgent once, if an alert is refused",
    "give the sender another key, or turn it off",
    ALERT("deleted/", SELF_MONITORING,
          TITLES({NULL, "A sender still uses the integration key {text} of the deleted service "
                        "{other_id}. Its alerts are rejected and page nobody"})))
PROBLEM(ALERT_SUSPECT, SERVICES, WARNING, OWN_ALERT, "runbooks/stolen-credentials",
    "An alert from a revoked credential may hide a real alert",
    "review the open alerts, and then resolve this one",
    .listed_from_alert = true, .is_event = true,
    ALERT("access/doubted", SELF_MONITORING))
PROBLEM(SPOOL_REFUSED, SERVICES, WARNING, OWN_ALERT, "runbooks/refused-spool",
    "Alerts, responses or posts that were accepted without a quorum were refused later",
    "find them in the event log, and then resolve this alert",
    .listed_from_alert = true, .is_event = true,
    ALERT("spool/", SELF_MONITORING,
          TITLES(
              {"refused/*", "Spooled alerts are refused ({other_id}), and page nobody: see the event "
                            "log<. The first: {text}>"},
              {"post/*", "A post that {user:user} sent without a quorum was rejected ({other_id}): "
                         "\"{text}\". Tell its recipients what applies now. {detail}"},
              {"post/*", "A post that {user:user} sent without a quorum was rejected ({other_id}). "
                         "People may have read it: see the event log"},
              {NULL, "Spooled answers are refused ({other_id}), and stop nothing: see the event log"})))
PROBLEM(MAILBOX_NO_SECRET, SERVICES, CRITICAL, URGENT, "guides/mailboxes",
    "An enabled mailbox has no password or OAuth2 secret",
    "set its secret",
    .needs_to_have_worked = true)
PROBLEM(MAILBOX_UNREADABLE, SERVICES, CRITICAL, URGENT, "guides/mailboxes",
    "The last poll of a mailbox failed",
    "check its server and its secret",
    .needs_to_have_worked = true)
PROBLEM(HOTLINE_UNUSABLE, PROVIDERS, CRITICAL, URGENT, "guides/hotlines",
    "Calls to a [hotline](../guides/hotlines.md) fail: there is no public URL, or its provider is disabled or cannot verify"
    " requests",
    "correct its provider, or set a public URL",
    .needs_to_have_worked = true)
PROBLEM(HOTLINE_UNTESTED, PROVIDERS, WARNING, ADVICE, "guides/hotlines",
    "A hotline has had no call in the last 30 days",
    "call its number")
PROBLEM(HOTLINE_RINGS_NOBODY, PEOPLE, CRITICAL, LOW, "guides/hotlines",
    "Nobody in a hotline's escalation policy can be rung now",
    "add a voice contact method for the people in its service's escalation policy",
    .needs_to_have_worked = true)
PROBLEM(HOTLINE_SKIPS_PEOPLE, PEOPLE, WARNING, ADVICE, "guides/hotlines",
    "Some people in a hotline's escalation policy have no voice contact method",
    "ask those people to add one")
PROBLEM(NO_CANARY, REGIONS, WARNING, ADVICE, "guides/probes",
    "There are probes, but no [canary](../guides/probes.md#canaries-and-impaired-regions)",
    "add two reliable outside targets with `watchfire probe add URL --canary`. They take effect with two or more regions",
    ADDED_IN(8, UNCHANGED))
PROBLEM(PROBE_REGION_IMPAIRED, REGIONS, WARNING, OWN_ALERT, "runbooks/network",
    "A region cannot reach its canaries or most targets, so its probe results are ignored",
    "check that region's outgoing network",
    .listed_from_alert = true,
    ALERT("vantage/", SELF_MONITORING,
          "Region * is vantage-impaired: it cannot reach its canaries or most targets, so its probe "
          "results are ignored"))

HEADING("Real traffic")
PROBLEM(DELETED_KEY_REFUSED, SERVICES, CRITICAL, URGENT, "runbooks/deleted-key",
    "A sender still uses an integration key that was deleted. It is urgent once, if an alert is refused",
    "give the sender a new key, or turn it off")
PROBLEM(EXPIRED_TOKEN_IN_USE, SERVICES, CRITICAL, URGENT, "runbooks/refused-traffic",
    "A sender still uses an API token that has expired. It is urgent once, if an alert or incident is refused",
    "give the sender a new token, and revoke the expired token")
PROBLEM(TOKEN_EXPIRING, SERVICES, WARNING, OWN_ALERT, "runbooks/expiring-credentials",
    "An API token that is in use expires within 14 days. Its owner gets a notice, or else the operators an alert",
    "create a new token, and give it to whatever uses the old one",
    .is_event = true, ADDED_IN(8, UNCHANGED),
    ALERT("token/", SELF_MONITORING))
PROBLEM(CLIENT_CERTIFICATE_EXPIRING, CERTIFICATES, WARNING, OWN_ALERT, "runbooks/expiring-credentials",
    "A client certificate that is in use expires within 14 days. Its owner gets a notice, or else the operators an alert",
    "issue a new certificate, and install it wherever the old one is used",
    .is_event = true, ADDED_IN(8, UNCHANGED),
    ALERT("usercert/", SELF_MONITORING))
PROBLEM(HEARTBEAT_REFUSED, SERVICES, WARNING, LOW, "runbooks/refused-traffic",
    "A job still pings a heartbeat that was deleted, or moved to another service",
    "remove the ping from the job, create the heartbeat again, or use a key of its service")
PROBLEM(OLD_HOSTNAME_IN_USE, PUBLIC_URL, WARNING, LOW, "runbooks/refused-traffic",
    "Senders still use an earlier public hostname. It becomes urgent shortly before that certificate expires",
    "change the senders' URLs")
PROBLEM(OLD_CA_IN_USE, CERTIFICATES, WARNING, LOW, "runbooks/refused-traffic",
    "TLS handshakes fail over a certificate, within a week after a CA was dropped",
    "give senders the output of `watchfire ca show -q`, and issue their certificates again")
PROBLEM(HOTLINE_REFUSED, PROVIDERS, WARNING, LOW, "runbooks/refused-traffic",
    "Calls to a hotline that used to work have a wrong signature",
    "check its provider's secret and the number's webhook URL, then call the number")
PROBLEM(HOTLINE_WRONG_URL, PROVIDERS, CRITICAL, URGENT, "runbooks/refused-traffic",
    "Twilio signs a hotline's calls for another URL than the public URL",
    "make the number's webhook URL start with the public URL, then call the number")
PROBLEM(PRIMARY_WEBHOOK_REFUSED, SERVICES, WARNING, LOW, "runbooks/refused-traffic",
    "A primary pager's webhooks used to work, and now have a wrong signature or secret",
    "store the webhook's current secret, and send a test event")
PROBLEM(PRIMARY_SILENT, SERVICES, WARNING, LOW, "runbooks/refused-traffic",
    "Watchfire took over an alert for lack of a webhook, and no webhook has arrived since",
    "check that the vendor receives the alerts, and that its webhook is enabled")
PROBLEM(MAILBOX_SENDER_REFUSED, SERVICES, WARNING, LOW, "runbooks/refused-traffic",
    "A mailbox that has had alerts now gets emails only from senders that it does not allow",
    "read its newest emails, and allow their sender if it is yours")
PROBLEM(CHAT_CHANNEL_FAILING, PROVIDERS, WARNING, LOW, "runbooks/refused-traffic",
    "One chat channel refuses posts, although its provider works",
    "check the channel's name, unarchive it, add the bot and let it post, or choose another channel")
PROBLEM(CHAT_GROUP_FAILING, PROVIDERS, WARNING, LOW, "runbooks/refused-traffic",
    "A Slack user group cannot be updated, so it may not have the people who are on call",
    "check the group's ID, that everyone in Slack may edit user groups, and that the people on call have member IDs",
    ADDED_IN(9, UNCHANGED))
PROBLEM(PROBE_NOT_RUNNING, SERVICES, WARNING, LOW, "runbooks/probe-not-running",
    "No region checks a probe's target",
    "correct the probe, or pause it")
PROBLEM(PROBE_WITHOUT_SERVICE, SERVICES, WARNING, LOW, "guides/probes",
    "A probe's target is down, and the probe has no service to alert. Canaries and the probes of health metrics do "
    "not count",
    "give the probe a service, or set its action for `down` to `note`",
    ADDED_IN(9, UNCHANGED))

HEADING("Addresses and certificates")
PROBLEM(ADDRESS_UNREACHABLE, INTAKE, CRITICAL, OWN_ALERT, "runbooks/broken-path",
    "A server does not accept new connections at its advertised address",
    "check that the server listens there, and that firewalls admit it",
    ALERT("path/", SELF_MONITORING))
PROBLEM(PUBLIC_PORT_UNREACHABLE, PUBLIC_URL, CRITICAL, OWN_ALERT, "runbooks/broken-path",
    "A server does not accept connections at its public port",
    "check that the server listens there, and that firewalls admit it",
    ALERT("path/", SELF_MONITORING))
PROBLEM(PUBLIC_URL_UNREACHABLE, PUBLIC_URL, CRITICAL, OWN_ALERT, "runbooks/broken-path",
    "An address of the public URL's hostname does not accept connections",
    "repair that address, or remove it from DNS",
    ALERT("path/", SELF_MONITORING))
PROBLEM(DNS_FAILING, PUBLIC_URL, CRITICAL, OWN_ALERT, "runbooks/broken-path",
    "A hostname of the cluster does not resolve",
    "check the hostname's DNS records, and the servers' name servers",
    ALERT("path/", SELF_MONITORING))
PROBLEM(TEST_ALERT_REJECTED, INTAKE, CRITICAL, OWN_ALERT, "runbooks/broken-path",
    "A server or proxy responds to a test alert with HTTP 429 or 5xx",
    "check /readyz and the log of that server, or the proxy's backends",
    ALERT("path/", SELF_MONITORING))
PROBLEM(WRONG_SERVER, INTAKE, CRITICAL, OWN_ALERT, "runbooks/broken-path",
    "The response to a test alert is not from the expected member of this cluster",
    "correct the DNS record, port forwarding or proxy rule that leads there",
    ALERT("path/", SELF_MONITORING))
PROBLEM(CERTIFICATE_INVALID, CERTIFICATES, CRITICAL, OWN_ALERT, "runbooks/broken-path",
    "A sender cannot verify a server's certificate at its advertised address",
    "run `watchfire cluster renew`",
    ALERT("path/", SELF_MONITORING))
PROBLEM(PUBLIC_CERTIFICATE_INVALID, CERTIFICATES, CRITICAL, OWN_ALERT, "runbooks/broken-path",
    "The public certificate is missing, expired, untrusted or for another name",
    "install a valid certificate for the public hostname",
    ALERT("path/", SELF_MONITORING))
PROBLEM(PORT_UNAVAILABLE, PUBLIC_URL, WARNING, ADVICE, "runbooks/broken-path",
    "A server cannot open its public port, or its port for the proxy. If that breaks the public hostname, the alert "
    "names this cause",
    "if `ss -ltnp` on that server shows another program at the port, stop it; the server tries again by itself")
PROBLEM(PUBLIC_URL_UNUSABLE, PUBLIC_URL, WARNING, ADVICE, "operate/public-hostname",
    "Pages carry no link that a phone can open",
    "run `watchfire settings set` with --domain or --public-url")
PROBLEM(HOSTNAME_REMOVED, PUBLIC_URL, CRITICAL, URGENT, "operate/public-hostname",
    "A public hostname or proxy that worked was removed from the settings in the last 30 days",
    "set it again with `watchfire settings set`, or accept this problem for 30 days if no sender needs it")
PROBLEM(CERTIFICATE_EXPIRING, CERTIFICATES, CRITICAL, OWN_ALERT, "runbooks/certificate-expiry",
    "The server's certificate or its CA expires within 14 days",
    "run `watchfire cluster renew`",
    ALERT("certificate/", SELF_MONITORING))
PROBLEM(PUBLIC_CERTIFICATE_EXPIRING, CERTIFICATES, CRITICAL, OWN_ALERT, "runbooks/certificate-expiry",
    "The public certificate expires within 14 days",
    "renew it",
    ALERT("certificate/", SELF_MONITORING))
PROBLEM(NO_PUBLIC_CERTIFICATE, CERTIFICATES, CRITICAL, LOW, "operate/public-hostname",
    "The public hostname has no valid certificate from ACME",
    "make port 443 of each address of the hostname reach a running server, and reload one server to order again")
PROBLEM(ACME_FAILING, CERTIFICATES, WARNING, OWN_ALERT, "runbooks/certificate-expiry",
    "The public certificate could not be ordered",
    "check the DNS records and ports, as docs/operate/public-hostname.md describes",
    .listed_from_status = true, .is_event = true,
    ALERT("acme/", SELF_MONITORING))
PROBLEM(RENEWAL_FAILING, CERTIFICATES, WARNING, LOW, "runbooks/certificate-expiry",
    "A member cannot renew a certificate, or cannot update the CAs that it trusts",
    "correct this, and the server tries again")
PROBLEM(CA_NOT_SHARED, CERTIFICATES, WARNING, ADVICE, "operate/certificates",
    "The CA key is on one server, and nobody chose that",
    "run `watchfire ca share`, or `watchfire ca keep server` to leave the key there")
PROBLEM(NO_CA_HOLDER, CERTIFICATES, WARNING, ADVICE, "operate/offline-ca",
    "No member holds the CA key, and nobody chose to keep it offline",
    "if the key is lost, run `watchfire ca add`; if you keep it offline, run `watchfire ca keep offline`")
PROBLEM(CA_ROTATION_UNFINISHED, CERTIFICATES, WARNING, ADVICE, "operate/certificates",
    "A CA rotation waits for a member, or for `watchfire ca drop`",
    "give your senders the output of `watchfire ca show -q`, then run `watchfire ca drop`")
PROBLEM(OLD_CA, CERTIFICATES, WARNING, ADVICE, "operate/certificates",
    "The server trusts more than one CA",
    "finish the CA change",
    .listed_from_status = true)

HEADING("The quorum")
PROBLEM(NO_QUORUM, QUORUM, CRITICAL, OWN_ALERT, "runbooks/lost-quorum",
    "The server cannot reach a majority of the voters",
    "keep the remaining servers running, and start or reconnect the others")
PROBLEM(NO_LEADER, QUORUM, CRITICAL, OWN_ALERT, "runbooks/lost-quorum",
    "The server knows no leader",
    "keep the remaining servers running, and start or reconnect the others")
PROBLEM(STALLED, QUORUM, CRITICAL, OWN_ALERT, "runbooks/damaged-disk",
    "The server sees no commits",
    "read /readyz and the log of each server",
    .listed_from_status = true)
PROBLEM(SPLIT_BRAIN, QUORUM, CRITICAL, URGENT, "runbooks/split-brain",
    "Two clusters are running",
    "compare the two clusters before you stop one",
    .listed_from_status = true)
PROBLEM(NODE_UNREACHABLE, QUORUM, WARNING, OWN_ALERT, "runbooks/node-down",
    "The server cannot reach another member",
    "start the server, repair the network, or replace the server",
    ALERT("node/", SELF_MONITORING))
PROBLEM(NODE_FLAPPING, QUORUM, WARNING, LOW, "runbooks/network",
    "A member has disappeared three times without a shutdown, with less than 30 minutes between two absences",
    "find the times in the event log, and compare them with the logs of that server and its machine")
PROBLEM(REGION_LOST, QUORUM, WARNING, OWN_ALERT, "runbooks/node-down",
    "All servers of a region are down. Only an alert: `doctor` lists each server as `NODE_UNREACHABLE`",
    "start the servers, repair the network, or replace the servers",
    ALERT("region/", REGION_LOST,
          TITLES({NULL, "{!detail}{text}"},
                 {NULL, "{?number=1}Watchfire has lost the region {id}: {detail} is down"},
                 {NULL, "Watchfire has lost the region {id}: {detail} are down"})))
PROBLEM(NODE_STALLED, QUORUM, CRITICAL, OWN_ALERT, "runbooks/node-down",
    "A member is connected, but applies nothing",
    "run `watchfire cluster status`, and read that server's /readyz and log",
    .listed_from_status = true,
    ALERT("still/", SELF_MONITORING))
PROBLEM(NODE_SPLIT_OFF, QUORUM, CRITICAL, OWN_ALERT, "runbooks/split-brain",
    "A member does not list the answering server as a member",
    "compare `watchfire cluster status` on the servers before you stop any",
    .listed_from_status = true,
    ALERT("apart/", SELF_MONITORING,
          "Possible split brain: node * may be running as a separate cluster. Compare the nodes before "
          "you stop any"))
PROBLEM(NODE_REVOKED, QUORUM, CRITICAL, LOW, "runbooks/stolen-node-key",
    "A member's certificate is revoked or refused",
    "run `watchfire cluster status`, and replace the server",
    .listed_from_status = true)
PROBLEM(NODE_NAME_REVOKED, QUORUM, CRITICAL, LOW, "runbooks/stolen-node-key",
    "A member's certificate is revoked, and a new certificate for that name would be refused too",
    "run `watchfire cluster status`, and replace the server under another name",
    .listed_from_status = true)
PROBLEM(NODE_QUARANTINED, QUORUM, CRITICAL, URGENT, "runbooks/quarantined-node",
    "A member accepted data from a removed or revoked peer",
    "run `watchfire cluster status`, keep the server's disk, and replace the server",
    .listed_from_status = true)
PROBLEM(NODE_IGNORED, QUORUM, CRITICAL, URGENT, "runbooks/quarantined-node",
    "A member may have accepted data from a removed or revoked peer, and is ignored",
    "run `watchfire cluster status` on the other servers",
    .listed_from_status = true)
PROBLEM(NODE_REPORTS_QUARANTINE, QUORUM, CRITICAL, LOW, "runbooks/quarantined-node",
    "A member reports the answering server as quarantined",
    "run `watchfire cluster status` on the other servers",
    .listed_from_status = true)
PROBLEM(NODE_ONE_WAY, QUORUM, WARNING, LOW, "runbooks/network",
    "A member connects to the answering server, but cannot be reached at its address",
    "let the other servers connect to it",
    .listed_from_status = true)
PROBLEM(NODE_ROLLED_BACK, QUORUM, WARNING, LOW, "runbooks/damaged-disk",
    "Within the last 24 hours, the leader found that a member's disk had lost acknowledged entries",
    "find out who restored its disk, and replace the server",
    .listed_from_status = true)
PROBLEM(UDP_BLOCKED, QUORUM, WARNING, OWN_ALERT, "runbooks/network",
    "A server is reachable by TCP, but not by UDP",
    "open its port for UDP in both directions",
    ALERT("network/", SELF_MONITORING))
PROBLEM(NETWORK_ASYMMETRIC, QUORUM, WARNING, OWN_ALERT, "runbooks/network",
    "A server is cut off from some servers, or in one direction",
    "`watchfire cluster status` shows the regions",
    ALERT("network/", SELF_MONITORING))
PROBLEM(WRONG_ADDRESS, QUORUM, WARNING, LOW, "operate/membership",
    "The server's advertised address is not its address in the membership",
    "run `watchfire cluster set-address NAME HOST:PORT`",
    .listed_from_status = true)
PROBLEM(RECOVERY_UNCHECKED, QUORUM, WARNING, LOW, "runbooks/lost-quorum",
    "The quorum was recovered in the last 7 days, so revocations and deletions that the surviving server missed are undone",
    "check the lists that the runbook names, revoke lost machines that are outside your control, and then accept this problem for 7 days",
    ADDED_IN(7, UNCHANGED))
PROBLEM(LAST_VOTER, QUORUM, WARNING, ADVICE, "runbooks/node-down",
    "Losing one more voter would lose the quorum",
    "bring the missing voters back before you restart any server",
    .listed_from_status = true)
PROBLEM(VOTER_PLACEMENT, REGIONS, WARNING, ADVICE, "operate/membership",
    "The voters are in too few regions, or their number is even",
    "add a server with `watchfire cluster invite NAME@REGION=HOST:PORT`",
    .listed_from_status = true)
PROBLEM(NO_SECOND_ADDRESS, REGIONS, WARNING, ADVICE, "start/adding-regions",
    "A server has a private address, and no [second address](../start/adding-regions.md#second-addresses)",
    "give each server its public address with `watchfire cluster set-second-address NAME HOST:PORT`",
    ADDED_IN(8, UNCHANGED))
PROBLEM(SECOND_ADDRESS_FAILING, REGIONS, WARNING, LOW, "runbooks/network",
    "A server does not reach a running member at its [second address](../start/adding-regions.md#second-addresses)",
    "let the other servers connect to that TCP port, or correct the address with `watchfire cluster set-second-address "
    "NAME HOST:PORT`",
    ADDED_IN(8, UNCHANGED))
PROBLEM(MEMBERSHIP_CHANGE, QUORUM, WARNING, ADVICE, "operate/membership",
    "A membership change is in progress",
    "wait, and follow it with `watchfire cluster status`",
    .listed_from_status = true)

HEADING("Servers")
PROBLEM(DISK_LOW, QUORUM, WARNING, OWN_ALERT, "runbooks/disk-full",
    "A member is low on disk space",
    "free space in its data directory",
    ALERT("disk/", SELF_MONITORING,
          "Node * is low on disk space: free some in its data directory", TITLES({NULL, "{text}"})))
PROBLEM(DISK_FILLING, QUORUM, WARNING, LOW, "runbooks/disk-full",
    "A server's disk is nearly full, or will be too full for backups within four weeks at its present growth",
    "enlarge the disk, or delete other files on it. `watchfire retention` slows the growth",
    ADDED_IN(10, UNCHANGED))
PROBLEM(DISKS_FULL, QUORUM, CRITICAL, OWN_ALERT, "runbooks/disk-full",
    "So many members are low on disk space that writes are refused",
    "free space in their data directories",
    .listed_from_status = true,
    ALERT("disks", SELF_MONITORING,
          "Watchfire refuses writes, because too few voters have free disk space", TITLES({NULL, "{text}"})))
PROBLEM(CLOCK_SKEW, QUORUM, WARNING, OWN_ALERT, "runbooks/clock-skew",
    "A member's clock is wrong",
    "check NTP on that machine",
    ALERT("clock/", SELF_MONITORING))
PROBLEM(STATE_DIFFERED, QUORUM, WARNING, OWN_ALERT, "runbooks/damaged-disk",
    "A member's state differed from that of the others",
    "find the cause in its log, and then resolve the alert",
    .listed_from_alert = true, .about = "node", .is_event = true,
    ALERT("digest/", SELF_MONITORING,
          "The state of node * differs from that of the other nodes: check its log"))
PROBLEM(COMPACTION_PENDING, QUORUM, WARNING, ADVICE, "operate/redaction",
    "Redacted text may still be on a member's disk",
    "start the server if it is down; otherwise wait, or check its log",
    .listed_from_status = true)
PROBLEM(WRONG_ENCRYPTION_KEY, PROVIDERS, CRITICAL, LOW, "operate/encryption-key",
    "A server lacks the cluster's current encryption key, or does not decrypt a provider's secret",
    "give all servers the same pager.key, or run `watchfire provider secret NAME`",
    .listed_from_status = true)
PROBLEM(BACKUPS_UNSAFE, BACKUPS, WARNING, LOW, "runbooks/backup-failure",
    "Backups fail, or would not restore. Only advice if they are not set up, or are on the server's own disk",
    "the server's log has the error",
    .one_alert = true,
    ALERT("backup/", SELF_MONITORING, "Backups of node * are failing: check its log"))
PROBLEM(BUCKET_REMOVED, BACKUPS, WARNING, LOW, "operate/backups",
    "A backup bucket that worked was removed from the settings in the last 30 days",
    "set it again with `watchfire settings set --s3-url URL`, or accept this problem for 30 days")
PROBLEM(BACKUP_KEYS_DIFFER, BACKUPS, WARNING, LOW, "runbooks/backup-failure",
    "The servers encrypt their backups to different keys",
    "run `watchfire settings backup-key`, which sets one key on all servers")
PROBLEM(BACKUP_KEY_SUSPENDED, BACKUPS, WARNING, LOW, "runbooks/backup-failure",
    "A revoked credential has set the backup key",
    "replace it with `watchfire settings backup-key`. If you have the key and trust it, run `watchfire grant adopt setting/backup_key`")
PROBLEM(REMOVED_SERVER_HAS_KEYS, CERTIFICATES, WARNING, LOW, "runbooks/old-keys",
    "A server that had the CA key was removed, and the CA or the encryption key was not rotated since",
    "run `watchfire cluster rotate-key`, then `watchfire ca add` and `watchfire ca drop`")
PROBLEM(ROTATION_UNDONE, CERTIFICATES, WARNING, LOW, "runbooks/old-keys",
    "A restore has undone a rotation of the CA or the encryption key",
    "run `watchfire cluster rotate-key`, then `watchfire ca add` and `watchfire ca drop`")
PROBLEM(CONNECTIONS_EXHAUSTED, INTAKE, WARNING, LOW, "runbooks/broken-path",
    "A server refuses connections, because it is out of file descriptors or one address has too many connections",
    "find the client that leaks connections with `ss -tn` on that server, or raise LimitNOFILE= of its service")
PROBLEM(WORK_SET_ASIDE, CRASHES, CRITICAL, OWN_ALERT, "runbooks/crashes",
    "A server has [set work aside](crashes.md) that crashed it twice",
    "report the bug with `watchfire debug`, remove the cause, and run `watchfire cluster retry`",
    ALERT("crash/", SELF_MONITORING))
PROBLEM(SERVER_CRASHED, CRASHES, WARNING, OWN_ALERT, "runbooks/crashes",
    "A server has [crashed](crashes.md) in the last hour, or keeps being killed",
    "find the cause with `journalctl -u watchfired`, and report a crash with `watchfire debug`",
    ALERT("crash/", SELF_MONITORING))
PROBLEM(SAFE_MODE, CRASHES, CRITICAL, OWN_ALERT, "runbooks/crashes",
    "A server that still runs 0.4.0 keeps dying, and runs only what paging needs. Later versions have no safe mode",
    "report the bug with `watchfire debug`, remove the cause, and run `watchfire cluster retry`",
    ALERT("crash/", SELF_MONITORING))
PROBLEM(WORK_SKIPPED, SETTINGS, WARNING, OWN_ALERT, "runbooks/parked-node",
    "The servers skip a command or timer that crashed them",
    "upgrade to a fixed version, and run `watchfire cluster unskip`",
    .listed_from_alert = true,
    ALERT("skipped/", SELF_MONITORING))
PROBLEM(PARSER_FAILING, SETTINGS, WARNING, URGENT, "reference/parser",
    "A server's [parser process](parser.md#troubleshooting) does not work",
    "install the same version of watchfire beside watchfired")
PROBLEM(PARSER_UNCONFINED, SETTINGS, WARNING, ADVICE, "reference/parser",
    "A server's parser process runs without a seccomp filter",
    "run the server without an emulator, on a kernel with seccomp")
PROBLEM(SETTINGS_DIFFER, SETTINGS, WARNING, ADVICE, "operate/settings",
    "A setting differs between servers. The subject is a server with the rarest value",
    "remove the servers' own values, and run `watchfire settings set`")
PROBLEM(VERSIONS_DIFFER, SETTINGS, WARNING, ADVICE, "operate/upgrading",
    "The servers run different versions",
    "upgrade the older servers, one at a time")
PROBLEM(TIME_ZONES_OUTDATED, SETTINGS, WARNING, ADVICE, "reference/schedules",
    "A server's time zone rules are missing, or older than another server's. If a zone other than UTC is in use, "
    "also when they are from before last year",
    "install the current tzdata package, or use a newer container image",
    ADDED_IN(7, UNCHANGED))
PROBLEM(RELOAD_REFUSED, SETTINGS, WARNING, LOW, "operate/settings",
    "A server's last reload refused its configuration file or its certificates",
    "find the error in that server's log, correct the file, and reload again before you restart the server")
PROBLEM(NO_OUTSIDE_HEARTBEAT, HEARTBEAT, WARNING, ADVICE, "operate/monitoring",
    "A server sends no external heartbeat",
    "run `watchfire settings set --heartbeat-url URL` with an outside monitor's ping URL")
PROBLEM(OUTSIDE_HEARTBEAT_FAILING, HEARTBEAT, WARNING, LOW, "operate/monitoring",
    "A server's last external heartbeat failed",
    "check the monitor, and set its URL with `watchfire settings set --heartbeat-url URL`")
