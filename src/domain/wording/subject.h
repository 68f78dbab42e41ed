// SPDX-License-Identifier: Apache-2.0
// An alert's subject: the label values that say where its problem is. docs/spec/page-text.md has the
// rules. Label values are outsiders' text, and are escaped for no format. Pure functions, any thread.
#ifndef WF_WORDING_SUBJECT_H
#define WF_WORDING_SUBJECT_H

#include <stdbool.h>

#include "base/arena.h"
#include "watchfire/v1/alert.pb-c.h"

enum {
    WF_SUBJECT_VALUES = 3,
    WF_SUBJECT_ROOM = 60,      // characters
    WF_SUBJECT_CANDIDATES = 8, // more than are shown, because a summary may show some of them
    WF_SUBJECT_VALUE_SIZE = 128,
};

struct wf_subject {
    struct wf_subject_value {
        char text[WF_SUBJECT_VALUE_SIZE]; // "db-3"; a number follows its label's name: "shard 7"
        size_t value_at;                  // where the value begins in text
        unsigned order;                   // in which the chosen values are written
        bool differs;                     // from the most similar other alert
        bool is_cluster;             // of a Kubernetes alert: shown even after three other values
    } values[WF_SUBJECT_CANDIDATES]; // the most telling first
    size_t n;
    unsigned
        alerts; // 0: the values are one alert's. Otherwise each stands for one of so many alerts
};

// similar are other alerts with the same problem, which may include m itself.
void wf_subject_of_alert(struct wf_subject *out, const Wf__Alert *m, Wf__Alert *const *similar,
                         size_t n_similar);
// The subject of so many alerts with one problem, from n > 0 examples: "web-0, web-1 and 36 more".
void wf_subject_of_alerts(struct wf_subject *out, Wf__Alert *const *examples, size_t n,
                          unsigned alerts);

// Returns the values that the text `shown` lacks, in at most `room` characters. The first one is
// returned whole even if it is longer. Returns "" if there is none, or if the arena is full.
const char *wf_subject_text(struct wf_arena *a, const struct wf_subject *s, const char *shown,
                            size_t room);

// Returns the values of the alert's environment and place that the text `shown` lacks: "prod eu-west-1". Returns "" if
// there is none, or if the arena is full.
const char *wf_subject_place(struct wf_arena *a, const Wf__Alert *m, const char *shown);

#endif
