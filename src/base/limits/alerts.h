// SPDX-License-Identifier: Apache-2.0
// Limits of alerts, matchers and escalation. Include base/limits.h.
#ifndef WF_BASE_LIMITS_ALERTS_H
#define WF_BASE_LIMITS_ALERTS_H

// --- alerts and pages (pager/, state/) ----------------------------------------------------------
#define WF_SUMMARY_MAX   1024 // an alert's summary, as PagerDuty has it
#define WF_ALERT_KEY_MAX 512  // Opsgenie's alias, the longest of the protocols that we speak
// Label values of one alert, their packed size together with the names, and the size of one value.
// With these, a packed signal stays within WF_SIGNAL_BYTES, which fits in a command.
#define WF_LABELS_MAX      1024
#define WF_LABELS_BYTES    (40 * 1024)
#define WF_LABEL_BYTES     4096
#define WF_SIGNAL_BYTES    (56 * 1024)
#define WF_LABELS_V2_MAX   32  // labels at schema 2
#define WF_LABEL_VALUE_MAX 255 // an alert's source, and a label's value at schema 2
#define WF_RECIPIENTS_MAX  64 // responders or teams of one alert that are routed; Opsgenie allows 50
// Text updates of one alert that are all logged. A summary with a measurement changes on every repeat.
#define WF_TEXT_UPDATES_LOGGED 16
// Alerts that one search reads, and their bytes: under 0.2 s of an API thread.
#define WF_ALERT_SCAN_MAX   50000
#define WF_ALERT_SCAN_BYTES (64LL * 1024 * 1024)
#define WF_ALERT_NOTES_MAX  1000 // of one alert; retention deletes them in one step
// Open alerts that MatchAlerts checks, and returns: a few milliseconds of an API thread.
#define WF_MATCH_CHECKED_MAX 2000
#define WF_MATCH_SHOWN_MAX   10
#define WF_INTAKE_MAX        100 // alerts in one command: a few milliseconds of the consensus thread
// Open alerts of one service, and open calls of one person. Each has a limit of its own, so that no
// storm keeps the alerts of others out.
#define WF_ALERTS_OPEN_MAX 10000
// Bytes that one routing key may send in a day: millions of alerts. See WF_DAY_BYTES.
#define WF_KEY_DAY_BYTES (1024LL * 1024 * 1024)
#define WF_KEYS_MAX      100 // integration keys of a service: one for each system that watches it
#define WF_KEYS_V2_MAX   20
// Matchers of a silence or a route, and their bytes together: all labels of a usual alert.
#define WF_MATCHERS_MAX   16
#define WF_MATCHERS_BYTES 2048
// Instructions of a regular expression, about one for each character, and its nested groups. Both
// are on the stack.
#define WF_PATTERN_MAX   1024
#define WF_PATTERN_DEPTH 16
// Steps of matching for one alert, about one for each byte that is looked at. Routes have fewer,
// since they cannot wait for the next tick.
#define WF_SILENCE_STEPS (512 * 1024)
#define WF_ROUTE_STEPS   (32 * 1024)
#define WF_ROUTES_MAX    256 // of one service; one route by a label's value serves many services
#define WF_ROUTES_V2_MAX 64
// Services that one depends on directly, and in all. Each new alert looks at them.
#define WF_DEPENDS_MAX     16
#define WF_DEPENDS_ALL_MAX 100
#define WF_SILENCE_DAYS    366         // a silence that is forgotten still ends
#define WF_LEASE_MAX_S     (7 * 86400) // as the longest acknowledgement
// A heartbeat that was due while the cluster stood still gets at most so much more time, so often.
#define WF_SPARED_MS  (3600 * 1000)
#define WF_SPARED_MAX 3
// Pages of a list that one answer of Alertmanager's API reads. That API has no pages.
#define WF_WHOLE_LIST_PAGES 5
// Steps of a policy, targets of a step, and repeats. More cannot be understood at night.
#define WF_STEPS_MAX   16
#define WF_TARGETS_MAX 10
#define WF_REPEATS_MAX 9
// People of one alert: the largest team, and room for the other steps. Their names fit in an event.
#define WF_ALERT_PEOPLE_MAX 1500
// The same at schema 2, and people in a list that contains no team, such as the admins to page.
#define WF_PAGED_MAX 100
// People of all alerts that one entry works on. Further alerts wait for the next ticks, since no entry
// may block the consensus thread for long.
#define WF_ENTRY_PEOPLE 512
// Beyond that, an answer leaves its contacts to the ticks if the alert has more people than a team on call.
#define WF_WIDE_PEOPLE 16
// Alerts merged into one, and alerts and calls that an incident shows. One entry or query has them all.
#define WF_LINKED_MAX 100
// Schedules of the commander rotation: one for each continent that has an office.
#define WF_COMMANDER_SCHEDULES_MAX 4
// Schedules and policies in one page of risks. Each may read the contacts of WF_PAGED_MAX people.
#define WF_RISKS_STEP 10

#endif
