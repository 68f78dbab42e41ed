// SPDX-License-Identifier: Apache-2.0
// The kinds of resources that users configure. Every other list of kinds is built from this table,
// also the console's (web/kinds.js). docs/CONTRIBUTING.md explains how to add a kind.
//
//   Kind, Kinds, kind, KIND  its name in messages, list methods, ConfigChanged and enums
//   role        the least role that creates, updates and deletes it
//   generic     the methods that need no row in state/core/method_table.h: ALL, WRITES or NONE
//   noun, path  what users call it, and where the console shows it
//   capacity    how many a cluster holds
//   belongs_to  the fields that attach it to a service or team, whose owners can then remove it
//               (state/core/resources/ownership.h). Empty for kinds that only admins change
//   secrets     SECRETS(the table that stores them), or NO_SECRETS
//   revocation  what happens when its creator's credential is revoked: GRANT(the CLI's noun, the
//               effect that `grant list` shows), or NO_GRANT
//   redaction   PROSE: its prose is redacted (state/redaction/text_fields.c). KEEPS_NAME: except
//               for its display name, by which Opsgenie's clients find it
#ifndef WF_PROTO_KINDS_H
#define WF_PROTO_KINDS_H

#include "base/limits/resources.h"
#include "base/limits/runbooks.h"

// Renaming a resource visits the kinds in this order, so append new rows.
// clang-format off
#define WF_KINDS(X, ...) \
    X(Team, Teams, team, TEAM, RESPONDER, ALL, "team", "/teams", WF_TEAMS_MAX, "", NO_SECRETS, NO_GRANT, PROSE, __VA_ARGS__) \
    X(HolidayCalendar, HolidayCalendars, holiday_calendar, HOLIDAY_CALENDAR, RESPONDER, ALL, "holiday calendar", "/holidays", WF_THINGS_MAX, "teams", NO_SECRETS, NO_GRANT, PROSE, __VA_ARGS__) \
    X(Policy, Policies, policy, POLICY, RESPONDER, ALL, "escalation policy", "/policies", WF_POLICIES_MAX, "", NO_SECRETS, NO_GRANT, PROSE, __VA_ARGS__) \
    X(Service, Services, service, SERVICE, RESPONDER, WRITES, "service", "/services", WF_SERVICES_MAX, "", NO_SECRETS, NO_GRANT, PROSE, __VA_ARGS__) \
    X(Checklist, Checklists, checklist, CHECKLIST, ADMIN, ALL, "checklist", "/checklists", WF_THINGS_MAX, "", NO_SECRETS, NO_GRANT, PROSE, __VA_ARGS__) \
    X(Heartbeat, Heartbeats, heartbeat, HEARTBEAT, RESPONDER, ALL, "heartbeat", "/heartbeats", WF_HEARTBEATS_MAX, "service", NO_SECRETS, GRANT("heartbeat", "GOES ON"), KEEPS_NAME, __VA_ARGS__) \
    X(Mailbox, Mailboxes, mailbox, MAILBOX, ADMIN, ALL, "mailbox", "/mailboxes", WF_THINGS_MAX, "", SECRETS(mailboxes), GRANT("mailbox", "GOES ON"), PROSE, __VA_ARGS__) \
    X(Silence, Silences, silence, SILENCE, RESPONDER, NONE, "silence", "/silences", WF_THINGS_MAX, "service", NO_SECRETS, GRANT("silence", "GOES ON"), PROSE, __VA_ARGS__) \
    X(Route, Routes, route, ROUTE, RESPONDER, ALL, "route", "/routes", WF_ALL_ROUTES_MAX, "service to_service", NO_SECRETS, NO_GRANT, PROSE, __VA_ARGS__) \
    X(Runbook, Runbooks, runbook, RUNBOOK, RESPONDER, WRITES, "runbook", "/runbooks", WF_RUNBOOKS_MAX, "service", NO_SECRETS, NO_GRANT, PROSE, __VA_ARGS__) \
    X(Vital, Vitals, vital, VITAL, RESPONDER, ALL, "health metric", "/health-metrics", WF_THINGS_MAX, "service probes", NO_SECRETS, GRANT("vital", "GOES ON"), PROSE, __VA_ARGS__) \
    X(Site, Sites, site, SITE, ADMIN, ALL, "status page", "/status-page", WF_THINGS_MAX, "", NO_SECRETS, NO_GRANT, PROSE, __VA_ARGS__) \
    X(Stakeholder, Stakeholders, stakeholder, STAKEHOLDER, RESPONDER, ALL, "stakeholder", "/stakeholders", WF_THINGS_MAX, "services", NO_SECRETS, GRANT("stakeholder", "receives nothing"), PROSE, __VA_ARGS__) \
    X(Webhook, Webhooks, webhook, WEBHOOK, ADMIN, ALL, "webhook", "/webhooks", WF_THINGS_MAX, "", SECRETS(webhook_secrets), GRANT("webhook", "sends nothing"), PROSE, __VA_ARGS__) \
    X(PrimaryPager, PrimaryPagers, primary_pager, PRIMARY_PAGER, ADMIN, ALL, "primary pager", "/backup-pager", WF_THINGS_MAX, "", SECRETS(primary_secrets), GRANT("primary-pager", "sends nothing"), PROSE, __VA_ARGS__) \
    X(Customer, Customers, customer, CUSTOMER, RESPONDER, ALL, "key customer", "/customers", WF_THINGS_MAX, "", NO_SECRETS, NO_GRANT, PROSE, __VA_ARGS__) \
    X(Hotline, Hotlines, hotline, HOTLINE, RESPONDER, ALL, "hotline", "/hotlines", WF_THINGS_MAX, "service", NO_SECRETS, NO_GRANT, PROSE, __VA_ARGS__) \
    X(Maintenance, Maintenances, maintenance, MAINTENANCE, RESPONDER, ALL, "maintenance", "/maintenance", WF_THINGS_MAX, "", NO_SECRETS, GRANT("maintenance", "GOES ON"), PROSE, __VA_ARGS__) \
    X(Provider, Providers, provider, PROVIDER, ADMIN, WRITES, "provider", "/providers", WF_THINGS_MAX, "", SECRETS(providers), GRANT("provider", "sends, takes no answers"), PROSE, __VA_ARGS__) \
    X(Probe, Probes, probe, PROBE, RESPONDER, WRITES, "probe", "/probes", WF_PROBES_MAX, "service", SECRETS(probe_credentials), GRANT("probe", "GOES ON"), PROSE, __VA_ARGS__) \
    X(Schedule, Schedules, schedule, SCHEDULE, RESPONDER, NONE, "schedule", "/oncall", WF_SCHEDULES_MAX, "", NO_SECRETS, NO_GRANT, KEEPS_NAME, __VA_ARGS__) \
    X(Tracker, Trackers, tracker, TRACKER, ADMIN, ALL, "issue tracker", "/trackers", WF_THINGS_MAX, "", SECRETS(tracker_secrets), GRANT("tracker", "sends nothing"), PROSE, __VA_ARGS__)
// clang-format on

#endif
