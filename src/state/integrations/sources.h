// SPDX-License-Identifier: Apache-2.0
// Silent sources (docs/spec/silent-sources.md). A heartbeat stands for a Prometheus or Alertmanager if Alertmanager pings
// it, or if it has a place label. While that heartbeat is missing, the state of the source's alerts is unknown.
//
// Nothing is written to the alerts. Readers compare them with two tables, which exist from schema 10:
//
// - `source_gaps` has a row for each time that such a heartbeat was missing.
// - `source_services` has the services that Prometheus has alerted for, by integration key and place.
#ifndef WF_STATE_INTEGRATIONS_SOURCES_H
#define WF_STATE_INTEGRATIONS_SOURCES_H

#include "domain/pager/match/place.h"
#include "state/core/alert_row.h"

// --- gaps ---

struct wf_source_gap {
    const char *heartbeat;
    wf_unix_ms pinged_at;   // the last ping before it
    wf_unix_ms missing_at;  // the heartbeat's deadline
    wf_unix_ms returned_at; // the next ping; INT64_MAX while there is none
    struct wf_place place;  // of the heartbeat's labels
    int64_t key;            // the number of the integration key that pinged last
};

struct wf_source_gaps {
    struct wf_source_gap *all;
    size_t n;
};

// A time after every stored one, at which only the open gaps have not ended.
#define WF_SOURCES_NOW (INT64_MAX - 1)

// Returns the gaps that had not ended at that time, the open ones first. There are none before schema 10.
struct wf_source_gaps wf_source_gaps_since(struct wf_db *db, struct wf_arena *a, wf_unix_ms since);
// Returns the heartbeat's newest gap, or NULL.
const struct wf_source_gap *wf_source_last_gap(struct wf_db *db, struct wf_arena *a,
                                               const char *heartbeat);
// True if the heartbeat has place labels, and this place has them all.
bool wf_source_is_in(const struct wf_source_gap *gap, const struct wf_place *place);
// Returns "Prometheus eu-west-1".
const char *wf_source_title(struct wf_db *db, struct wf_arena *a, const char *heartbeat);
bool wf_heartbeat_stands_for_source(struct wf_db *db, struct wf_arena *a, const Wf__Heartbeat *h);

struct wf_watched_service {
    const char *service; // its current name
    struct wf_place place;
};
// Lists the services that the source had alerted for in the 30 days before that time, once for each key and place. Some
// may have been deleted.
size_t wf_source_services(struct wf_db *db, struct wf_arena *a, const struct wf_source_gap *gap,
                          wf_unix_ms at, struct wf_watched_service ***out);

// --- alerts ---

enum { WF_SOURCE_KEYS_MAX = 4 };

// The fields of an alert that decide what a gap means for it.
struct wf_sourced_alert {
    int64_t number;
    const struct wf_place *place;
    int64_t keys[WF_SOURCE_KEYS_MAX]; // the numbers of its first integration keys, and then zeros
    uint64_t count;
    wf_unix_ms triggered_at, repeated_at, resolved_at; // resolved_at is 0 while it is open
    bool from_prometheus, leased, expired, resolved_by_key;
};

// When an alert's state is unknown because of one gap. Times that never come are INT64_MAX.
struct wf_doubt {
    wf_unix_ms from, until; // the source is silent
    wf_unix_ms missed_at;   // the source has returned, and should have repeated the alert by then
};
struct wf_doubt wf_source_doubt(struct wf_db *db, const struct wf_source_gap *gap,
                                const struct wf_sourced_alert *m);

// Sets Alert.unknown_because.
void wf_alert_fill_unknown(struct wf_db *db, struct wf_arena *a, Wf__Alert *m);
// Returns the title of the alert's source if that was silent when the alert was resolved, even if it has returned; or NULL.
const char *wf_alert_ended_in_gap(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m);
// True if the alert is resolved, has not expired, and its state is not unknown.
bool wf_alert_has_recovered(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m);

// --- hooks, which do nothing before schema 10 ---

// Prometheus has opened the alert, or is the first to repeat it.
void wf_source_alerted(struct wf_op *op, const Wf__Actor *key, const struct wf_alert *a);
void wf_source_pinged(struct wf_op *op, const Wf__Actor *key, const Wf__Heartbeat *h);
// The heartbeat is missing. pinged_at is its last ping, or when it began to wait for the first.
void wf_source_missing(struct wf_op *op, const Wf__Heartbeat *h, wf_unix_ms pinged_at);
// h is NULL if the heartbeat was deleted.
void wf_source_changed(struct wf_op *op, const char *name, const Wf__Heartbeat *h);

#endif
