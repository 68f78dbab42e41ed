// SPDX-License-Identifier: Apache-2.0
// What the page behind a link shows beside its delivery. It owns nothing.
#ifndef WF_PAGER_BESIDE_H
#define WF_PAGER_BESIDE_H

#include <stdbool.h>

#include "pager/time/zone.h"
#include "watchfire/v1/alert.pb-c.h"
#include "watchfire/v1/vital.pb-c.h"
#include "base/limits.h"

enum { WF_BESIDE_ALERTS = 8, WF_BESIDE_UNCOVERED = 200 };
struct wf_beside {
    const char *console; // its base URL; NULL: on the same host as the page
    Wf__VitalReading *health[WF_VITALS_MAX];
    size_t n_health;
    const Wf__Alert *others[WF_BESIDE_ALERTS]; // open, and answered with the page
    size_t n_others;
    bool more;
    // Alerts that also wait for the reader, and are not answered with the page. Newest first.
    struct wf_uncovered_alert {
        int64_t number;
        char text[100]; // service and summary
    } uncovered[WF_BESIDE_UNCOVERED];
    size_t n_uncovered;
    bool more_uncovered;    // there may be others
    const char *next;       // who is paged if nobody answers: "sam and 2 more"; NULL: not known
    const char *pager;      // a schedule of the policy in which the reader is on call, or NULL
    wf_unix_ms pager_until; // 0: for weeks
    const char *time_zone;  // the reader's; NULL: times are in UTC
    struct wf_zone zone;    // its clock, which the front reads
};

#endif
