// SPDX-License-Identifier: Apache-2.0
// The alerts that Watchfire raises about itself, and their runbooks. A runbook is a path such as
// "docs/runbooks/node-down.md": in the source tree, and below every node's URL. Pure, any thread.
#ifndef WF_WORDING_SELF_ALERTS_H
#define WF_WORDING_SELF_ALERTS_H

#include "wording/rules.h"

#define WF_RUNBOOKS "docs/runbooks/"

// One kind of self-monitoring alert. All but the titles is stored, and so must not change.
struct wf_self_alert {
    const char *prefix; // of its key; the rest is the ID
    const char *runbook;
    Wf__AlertKind kind;
    const char *summary;            // replaces the caller's, if set; * stands for the ID
    const struct wf_phrase *titles; // rules for the ID and the facts; NULL: the summary is shown
};

// Returns the kind of alert that has this key, or NULL.
const struct wf_self_alert *wf_self_alert_find(const char *key);
// Returns the runbook for an alert's key, such as "node/fra-1"; or "".
const char *wf_self_alert_runbook(const char *key);
// Returns the summary for that key, or fallback where the caller words it.
const char *wf_self_alert_summary(struct wf_arena *a, const char *key, const char *fallback);
// Returns the runbook for the text of a page that a node sends in degraded mode.
const char *wf_distress_runbook(const char *text);

#endif
