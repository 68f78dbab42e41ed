// SPDX-License-Identifier: Apache-2.0
// Silences: a kind of thing (state/core/resources/things.h), and which of them holds an alert back.
#ifndef WF_STATE_SILENCE_H
#define WF_STATE_SILENCE_H

#include "state/alert_rules/holds.h"

// From schema 3 on, rewrites the matchers that are not among the stored ones, or refuses them.
void wf_take_matchers(struct wf_op *op, const char ***matchers, size_t *n,
                      const char *const *stored, size_t n_stored);
// Checks the field "matchers" of a silence or a route.
bool wf_need_matchers(struct wf_op *op, const char **matchers, size_t n);

// False if the silence leaves that service's alerts alone, whatever it matches: the service's team restricts it, or,
// from schema 10, the alerts are Watchfire's own and the silence does not name them.
bool wf_silence_applies(struct wf_db *db, struct wf_arena *a, const Wf__Silence *s,
                        const Wf__Service *service);

// Returns the hold of the first silence that matches and is newer than that event, or NULL.
Wf__Hold *wf_silence_hold(struct wf_case *c, uint64_t after_seq);

// Sets Alert.silence in an alert that was read from db. Subtracts the steps of matching from *steps, and
// does nothing once they are used up.
void wf_silence_fill(struct wf_db *db, struct wf_arena *arena, Wf__Alert *m, int64_t *steps);

// True if a silence suppresses the alert, but none would suppress this repeat of it. The repeat's
// labels then replace the alert's, so that deduplication does not hide it. The repeat must not be
// worse than the alert, and is then raised to the alert's severity, which never falls.
bool wf_silence_misses(struct wf_op *op, const struct wf_alert *a, Wf__Signal *repeat);

// True if the silence suppresses alerts at that time. That stays so before *until.
bool wf_silence_is_active(struct wf_db *db, struct wf_arena *a, const Wf__Silence *s, wf_unix_ms at,
                          wf_unix_ms *until);

void wf_silence_fall_due(struct wf_op *op, const char *name);

#endif
