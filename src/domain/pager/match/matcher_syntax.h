// SPDX-License-Identifier: Apache-2.0
// Matchers as Prometheus users type them: stage!='prod', team==db, {a="b", c=~`d.*`}. They are
// rewritten to the stored form of domain/pager/match/matcher.h, whose meaning never changes. Pure functions, any
// thread. Arenas must not fail.
#ifndef WF_PAGER_MATCHER_SYNTAX_H
#define WF_PAGER_MATCHER_SYNTAX_H

#include "base/arena.h"

// Replaces *list with a list of stored matchers in the arena, and returns NULL. A matcher that
// already means what it looks like keeps its text. Otherwise returns a sentence that names the
// matcher and its problem. Regular expressions are not compiled: see wf_matcher_fault().
const char *wf_matchers_normalize(struct wf_arena *a, const char ***list, size_t *n);
// The same for an update. Matchers that are among the stored ones stay as they are.
const char *wf_matchers_normalize_new(struct wf_arena *a, const char ***list, size_t *n,
                                      const char *const *stored, size_t n_stored);

// Returns a sentence that says why a stored matcher looks mistaken, or NULL.
const char *wf_matcher_warning(struct wf_arena *a, const char *stored);

#endif
