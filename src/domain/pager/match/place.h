// SPDX-License-Identifier: Apache-2.0
// The labels that say where an alert comes from: its environment and its place (docs/spec/outages.md). Names and values
// are compared in any letter case. Pure functions, any thread.
//
// The state machine stores these hashes from schema 10, so the table and the hash function must not change.
#ifndef WF_PAGER_MATCH_PLACE_H
#define WF_PAGER_MATCH_PLACE_H

#include <stdbool.h>
#include <stdint.h>

#include "base/arena.h"
#include "watchfire/v1/alert.pb-c.h"

// `env`, `environment` and `stage` are one part. Each place label is a part of its own, the widest first.
enum wf_place_part {
    WF_PLACE_ENVIRONMENT,
    WF_PLACE_REGION,
    WF_PLACE_DATACENTER,
    WF_PLACE_DC,
    WF_PLACE_CLUSTER,
    WF_PLACE_ZONE,
    WF_PLACE_AVAILABILITY_ZONE,
    WF_PLACE_PARTS,
};

struct wf_place {
    int64_t part[WF_PLACE_PARTS]; // wf_place_value(), or 0 if the alert has no such label
};

// Returns the part that a label's name stands for, or WF_PLACE_PARTS.
enum wf_place_part wf_place_part_of(const char *label);
// Returns a positive hash of a label's value; 0 for "". The spellings of production have one hash.
int64_t wf_place_value(enum wf_place_part part, const char *value);

// Returns the signal's label for that part, or NULL.
const Wf__Label *wf_place_label(const Wf__Signal *s, enum wf_place_part part);
struct wf_place wf_place_of(const Wf__Signal *s);
// Returns a positive hash of all parts.
int64_t wf_place_key(const struct wf_place *p);

// Returns the first part that keeps a cause from holding an alert by itself, or WF_PLACE_PARTS. Zones never do.
enum wf_place_part wf_place_difference(const struct wf_place *cause, const struct wf_place *alert,
                                       bool environment_only);

// Returns the values of the signal's environment and place, such as "prod eu-west-1"; or "".
const char *wf_place_text(struct wf_arena *a, const Wf__Signal *s);

#endif
