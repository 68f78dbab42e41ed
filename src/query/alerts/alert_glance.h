// SPDX-License-Identifier: Apache-2.0
// Reads which problem a packed alert reports, without unpacking it. Page texts and folded lists both count alerts by
// problem, and may have to read tens of thousands. Pure, any thread.
#ifndef WF_STATE_PAGING_TRIAGE_ALERT_GLANCE_H
#define WF_STATE_PAGING_TRIAGE_ALERT_GLANCE_H

#include "proto/wire.h"
#include "watchfire/v1/alert.pb-c.h"

// One rule can report different problems: "logrotate has failed", "postgresql has failed". A rule with more wordings
// than this counts as one problem.
enum { WF_RULE_WORDINGS_MAX = 6 };

struct wf_alert_glance {
    uint64_t scope;               // a hash of the service and the severity
    uint64_t rule;                // a hash of those, and of the alertname or else the summary
    bool named;                   // the rule has an alertname
    struct wf_wire_field summary; // points into the packed alert
    unsigned rank;                // lower is worse
    Wf__AlertState state;
};

struct wf_alert_glance wf_alert_glance_at(const uint8_t *doc, size_t length);
// Leaves the service out of the hashes. A group is in two services while it is being moved.
struct wf_alert_glance wf_alert_glance_in_group(const uint8_t *doc, size_t length);

// Returns a hash of the alert's environment and place (domain/pager/match/place.h), or 0 if it has neither. Alerts with
// different hashes are never counted as one problem.
uint64_t wf_packed_alert_place(const uint8_t *doc, size_t length);

// Adds a field's bytes to a hash.
uint64_t wf_hash_field(uint64_t hash, const struct wf_wire_field *f);
// Hashes a summary without the words that have a digit: they are measurements, or the names of hosts and pods.
uint64_t wf_hash_wording(const struct wf_wire_field *summary);

#endif
