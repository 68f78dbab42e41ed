// SPDX-License-Identifier: Apache-2.0
// The labels of a signal: their limits, labels with several values, and the label that names the
// alert's recipients. Pure functions, any thread. Arenas must not fail.
#ifndef WF_PAGER_LABELS_H
#define WF_PAGER_LABELS_H

#include <stdbool.h>

#include "base/arena.h"
#include "watchfire/v1/alert.pb-c.h"

// Copies the labels of s to out, and merges labels with the same name. If they do not fit, the
// longest values are cut first, and then the last labels are dropped.
void wf_labels_fit(struct wf_arena *a, const Wf__Signal *s, Wf__Signal *out);

// Returns the first label with that name, or NULL.
Wf__Label *wf_label_find(const Wf__Signal *s, const char *name);
// Returns value i, from 0 to n_more_values inclusive.
const char *wf_label_value(const Wf__Label *l, size_t i);
bool wf_label_has(const Wf__Label *l, const char *value);
// True if both signals have the same labels in the same order.
bool wf_labels_equal(const Wf__Signal *a, const Wf__Signal *b);

// True if the label lists several responders or teams.
bool wf_label_lists_recipients(const Wf__Label *l);
// Returns the first such label, or NULL.
const Wf__Label *wf_recipients_label(const Wf__Signal *s);
// Returns the index of its first recipient: 1 if value 0 is the whole list as JSON text, else 0.
size_t wf_recipients_start(const Wf__Label *l);
// The same for the label "tags", whose list may be empty.
size_t wf_tags_start(const Wf__Label *l);
// Returns the index of the first value to show, which skips the JSON copy of a list.
size_t wf_label_first_shown(const Wf__Label *l);

#endif
