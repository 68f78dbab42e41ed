// SPDX-License-Identifier: Apache-2.0
// Replays a service's past alerts under other settings. The pager's own functions decide on waits,
// flapping, support hours, groups and the rate limit. This file moves the clock, and takes the rest from history:
//
// - An alert that its source resolved ends at the same time. People respond as long after the page as they did.
// - An alert never starts paging earlier than it did, so past silences and dependencies still apply.
// - It has the wait that today's routes give it, or else the one that a route gave it then.
// - Once it starts, it sends the same pages at the same intervals, until it ends.
#ifndef WF_STATE_REPORTS_WHAT_IF_H
#define WF_STATE_REPORTS_WHAT_IF_H

#include <glib.h>

#include "query/reports/tally.h"

#define WF_NEVER INT64_MAX

struct wf_past_alert {
    const Wf__Alert *m;
    int64_t number;
    uint64_t noise_key;
    wf_unix_ms opened, began; // began to page; may be WF_NEVER
    wf_unix_ms answered;      // first acknowledged or resolved by a person, or WF_NEVER
    wf_unix_ms recovered;     // resolved, but not by a person; or WF_NEVER
    wf_unix_ms *pages;        // when its pages of the period were due
    size_t n_pages;
    int64_t route_wait_ms;  // replaces the service's wait; 0: no route gives it one
    wf_unix_ms settings_at; // when its service, or the route of its wait, was last changed
    int64_t trial_wait_ms;  // set by the caller, to try a route for this alert; 0: none
    // The result of the latest replay: when it begins to page, or WF_NEVER.
    wf_unix_ms starts;
    // Internal.
    int64_t waited_ms, escalation_ms;
    wf_unix_ms leads_until, first_sent_at;
    uint8_t group[WF_HASH_SIZE];
};

// Must not be moved.
struct wf_what_if {
    struct wf_tally *t;
    struct wf_arena arena;
    const Wf__Service *service; // as it is now
    GPtrArray *alerts;          // struct wf_past_alert, newest first
    GHashTable *by_number;
    // Internal.
    GHashTable *waiting_routes; // by service: whether one of its routes has a wait
    int64_t route_steps;
};

// Loads the service's alerts of the tally's period, up to the alert `newest`. False if the service is
// deleted, or has too many alerts. Call wf_what_if_clear() in either case.
bool wf_what_if_load(struct wf_what_if *w, struct wf_tally *t, const char *service, int64_t newest);
void wf_what_if_clear(struct wf_what_if *w);

// Sets each alert's `starts`. False if that is too much work.
bool wf_what_if_replay(struct wf_what_if *w, const Wf__Service *settings);

// Returns when the alert's message of that time is sent in the latest replay, or WF_NEVER.
wf_unix_ms wf_what_if_sent_at(const struct wf_past_alert *p, wf_unix_ms at);

#endif
