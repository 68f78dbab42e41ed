// SPDX-License-Identifier: Apache-2.0
// What the page behind a link shows beside its delivery. It owns nothing. People, services and
// schedules are given by their display names.
#ifndef WF_PAGER_BESIDE_H
#define WF_PAGER_BESIDE_H

#include <stdbool.h>

#include "base/clock.h"
#include "base/limits/alerts.h"
#include "base/limits/probes.h"
#include "watchfire/v1/alert.pb-c.h"
#include "watchfire/v1/change.pb-c.h"
#include "watchfire/v1/incident.pb-c.h"
#include "watchfire/v1/runbook.pb-c.h"
#include "watchfire/v1/vital.pb-c.h"

enum { WF_BESIDE_UNCOVERED = 200 };
struct wf_beside {
    const char *reader;
    const char *responder;            // who has resolved the alert, or else acknowledged it
    const char *people[WF_PAGED_MAX]; // in the order of the alert's people
    const Wf__Incident *incident;     // the alert's, or NULL
    const char *commander;            // of that incident
    const Wf__Runbook *runbook;       // the alert's, or NULL. Its service may require a login
    Wf__ServiceChange **changes;      // around the alert, newest first
    size_t n_changes;
    Wf__VitalReading *health[WF_VITALS_MAX];
    size_t n_health;
    // Alerts that also wait for the reader, and are not answered with the page. Newest first.
    struct wf_uncovered_alert {
        int64_t number;
        bool asks;      // it is a request or the like, whose number is not shown
        char text[100]; // service and summary
    } uncovered[WF_BESIDE_UNCOVERED];
    size_t n_uncovered;
    bool more_uncovered;      // there may be others
    const char *next;         // who is paged if nobody answers: "Sam and 2 more"; NULL: not known
    const char *unreachable;  // who would be paged before or with them, but cannot be; or NULL
    const char *escalates_to; // like next, if the reader escalates now
    bool cannot_escalate;     // the alert is no longer the reader's to escalate
    const char *pager;        // a schedule of the policy in which the reader is on call, or NULL
    wf_unix_ms pager_until;   // 0: for weeks
    const char *time_zone;    // the reader's; NULL: times are in UTC
};

#endif
