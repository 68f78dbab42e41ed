// SPDX-License-Identifier: Apache-2.0
// Reads what an outage's summary needs of stored alerts, without unpacking them. There may be tens of thousands.
#ifndef WF_QUERY_OUTAGES_ALERT_SAMPLES_H
#define WF_QUERY_OUTAGES_ALERT_SAMPLES_H

#include <glib.h>

#include "state/integrations/sources.h"

// The environment and place that many alerts share.
struct wf_sampled_place {
    struct wf_place place;
    Wf__Signal signal; // has only those labels
};

struct wf_alert_sample {
    struct wf_sourced_alert source;
    const struct wf_sampled_place *where;
    const char *service;   // its current name, at one address for all its alerts
    uint64_t key;          // a hash of its deduplication key; 0: it has none
    const char *heartbeat; // the heartbeat that its key names, or NULL
    int64_t cause;         // for which it waits, or 0
    bool pages; // it is urgent and ordinary, and neither in shadow mode nor silenced by people
    bool shadow;
};

// Each alert is read once. The samples are in the arena, and outlive the sampler.
struct wf_sampler {
    struct wf_db *db;
    struct wf_arena *arena;
    GHashTable *alerts, *places, *services;
    size_t bytes;
    bool exhausted; // it has refused to read an alert, because it has read too much
};

struct wf_sampler wf_sampler_of(struct wf_db *db, struct wf_arena *a);
void wf_sampler_clear(struct wf_sampler *s);
#define WF_SCOPED_SAMPLER(name, db, arena)                                                         \
    [[gnu::cleanup(wf_sampler_clear)]] struct wf_sampler name = wf_sampler_of(db, arena)

// Returns NULL if there is no such alert, or the sampler is exhausted.
const struct wf_alert_sample *wf_sample(struct wf_sampler *s, int64_t number);
// Reads many alerts faster than wf_sample() would, which then has them.
void wf_sample_ahead(struct wf_sampler *s, const int64_t *ascending, size_t n);
// True if the alert is resolved, but has expired or its source is silent. `open` are the gaps that have not ended.
bool wf_sample_end_is_in_doubt(struct wf_db *db, const struct wf_source_gaps *open,
                               const struct wf_alert_sample *m);
// Returns the service's current name, as the samples have it.
const char *wf_sampler_service(struct wf_sampler *s, const char *name);
// Lists the newest open alerts up to the number `last` in the arena, the newest first.
size_t wf_open_alert_numbers(struct wf_sampler *s, int64_t last, size_t max, int64_t **out);

// The values that a hold's matchers require of the environment and place. Other parts are 0.
struct wf_held_place {
    struct wf_place place;
    bool exact; // the hold has no other matchers
};
struct wf_held_place wf_held_place_of(const Wf__PlaceHold *hold);
bool wf_held_place_has(const struct wf_held_place *held, const struct wf_place *place);

#endif
