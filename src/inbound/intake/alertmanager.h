// SPDX-License-Identifier: Apache-2.0
// Silences, alerts and the status in the JSON of Alertmanager's API v2, for amtool. A silence's id is
// its name, its service the matcher "watchfire_service", and an alert's receiver its service. Pure
// functions, any thread. Arenas must not fail.
#ifndef WF_INTAKE_ALERTMANAGER_H
#define WF_INTAKE_ALERTMANAGER_H

#include "inbound/intake/intake.h"
#include "watchfire/v1/silence.pb-c.h"

// Reads a silence that is posted. Its name is "" if it is new. Errors are INVALID_ARGUMENT.
int wf_am_read_silence(struct wf_arena *a, struct wf_bytes body, Wf__Silence *out,
                       struct wf_err *err);

// What a list's query asks for.
struct wf_am_filter {
    const char *matchers[WF_MATCHERS_MAX];
    size_t n;
    const char *receiver; // a pattern, or NULL
    bool active, silenced, inhibited;
    int64_t steps; // left for matching; negative: the list is incomplete
};
int wf_am_read_filter(struct wf_arena *a, const char *query, struct wf_am_filter *out,
                      struct wf_err *err);
bool wf_am_wants_alert(struct wf_am_filter *f, const Wf__Alert *alert);
bool wf_am_wants_silence(struct wf_am_filter *f, const Wf__Silence *s);

void wf_am_put_alert(struct wf_buf *out, const Wf__Alert *alert);
void wf_am_put_alert_v1(struct wf_buf *out, const Wf__Alert *alert);
// Sorts the alerts, and writes a group for each service and alertname, with commas between them.
void wf_am_put_groups(struct wf_buf *out, const Wf__Alert **alerts, size_t n);
// Appends the members "skippedServices" and "skippedServicesTotal" to an object, unless skipped is NULL.
void wf_am_put_skipped(struct wf_buf *out, const Wf__SkippedServices *skipped);
// counts: it holds alerts back now.
void wf_am_put_silence(struct wf_buf *out, const Wf__Silence *s, bool counts, wf_unix_ms now);
void wf_am_put_status(struct wf_buf *out, const char *node, bool ready, wf_unix_ms started);

#endif
