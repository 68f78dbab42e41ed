// SPDX-License-Identifier: Apache-2.0
// The few facts that reports need about many alerts. They are read without unpacking the alert, because a large
// company's year has a million. From schema 9, they outlive the alert in the table `deleted_alerts`, so that
// retention does not make the past look quieter than the present.
#ifndef WF_STATE_REPORTS_ALERT_FACTS_H
#define WF_STATE_REPORTS_ALERT_FACTS_H

#include "proto/wire.h"
#include "state/core/machine.h"
#include "query/reports/tally.h"

struct wf_alert_facts {
    bool is_known; // otherwise nothing is left of the alert
    bool is_test;
    struct wf_tally_row *service; // NULL for a request
    uint64_t noise_key;           // wf_noise_key(); 0 for a request or a deleted alert
    uint64_t incident;            // only for a request
    wf_unix_ms opened_at;
};

// doc is the packed alert.
struct wf_alert_facts wf_alert_facts_of(struct wf_tally *t, struct wf_bytes doc);
struct wf_alert_facts wf_alert_facts_read(struct wf_tally *t, int64_t number);

// What decides with which others an alert is ranked for noise.
struct wf_alert_subject {
    GQuark service; // as the alert names it; 0 for a request or a deleted alert
    bool is_open;
    uint64_t summary_key; // wf_noise_key_of() its summary, without a service
};
// Reads the n alerts from that number on. This is faster than reading each alone.
void wf_alert_subjects_read(struct wf_db *db, int64_t first, size_t n,
                            struct wf_alert_subject *out);

// Returns the time in a field of a packed message, or 0.
wf_unix_ms wf_packed_time(struct wf_wire_field timestamp);

#endif
