// SPDX-License-Identifier: Apache-2.0
// Creating and migrating the tables takes longer than most test cases. So a process creates its
// first state of each schema version, and starts the later ones from a copy. One thread at a time.
#ifndef WF_TESTS_PREPARED_STATE_H
#define WF_TESTS_PREPARED_STATE_H

#include "base/version.h"
#include "state/state.h"

// Starts zeroed, and lives as long as the process.
struct prepared_states {
    struct prepared_state {
        struct sqlite3 *memory;
        char *files[2];
        size_t sizes[2];
    } at[WF_SCHEMA_VERSION + 1];
};

// Opens a state in the empty directory dir, or in memory for NULL. Returns true if it is a copy.
// Otherwise it is empty: apply the genesis, and call prepared_state_keep().
bool prepared_state_open(struct prepared_states *all, int schema, const char *dir,
                         struct wf_state **out);
void prepared_state_keep(struct prepared_states *all, int schema, struct wf_state *s);

#endif
