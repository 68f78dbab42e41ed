// SPDX-License-Identifier: Apache-2.0
// Checks that a command changes nothing if it is refused after it has written.
#ifndef WF_TESTS_STATE_LATE_REFUSAL_H
#define WF_TESTS_STATE_LATE_REFUSAL_H

#include "state/core/machine.h"

// Returns a hash of each table, and of the state in memory. It leaves out what every entry changes, and the
// callers' quotas. Free it with g_strfreev().
char **state_contents(struct wf_state *s);

// Returns the names of the tables that differ from `before`, each followed by a space. Free it with g_free().
char *state_changes(struct wf_state *s, char **before);

// For wf_state.after_rule.
void refuse_late(struct wf_op *op);

// Applies the command to a copy of the state, refuses it when its rule has succeeded, and fails the test if the copy
// has changed. world_apply() calls it, so every write that has a test is checked with that test's data. To save
// time, a process checks each type of command once.
void check_late_refusal(struct wf_state *s, struct wf_bytes command, wf_unix_ms now);

#endif
