// SPDX-License-Identifier: Apache-2.0
// Internals of a reader. Only src/state and src/query include this.
#ifndef WF_STATE_READER_H
#define WF_STATE_READER_H

#include "state/core/machine.h"

// The connection of query/search/search.h.
struct wf_search {
    struct wf_db db;
    bool open;
};

struct wf_state_reader {
    const struct wf_principal *caller; // during wf_state_query_for(); otherwise NULL
    struct wf_db own;                  // its own connection, unless the state is in memory
    struct wf_db *db;                  // own, or the writer's connection
    struct wf_arena arena;             // of the current query
    struct wf_search search;           // opened by the first search
    char *dir;                         // NULL: in memory
    struct wf_state *state; // only damaged and hooks are used; it must outlive the reader
    wf_unix_ms now;         // see state/core/queries/read_time.h
    bool used_now;
};

// Ends a query that returned rc. A failure of the connection takes precedence. The reader stays
// usable, because the next query may succeed. Damage to the state is reported (wf_state_damaged).
int wf_reader_finish(struct wf_state_reader *r, int rc, struct wf_err *err);

// Begins one snapshot for all parts of an answer. False if the reader is pinned and so already has
// one.
bool wf_reader_begin(struct wf_state_reader *r);
int wf_reader_end(struct wf_state_reader *r, bool begun, int rc, struct wf_err *err);

// Returns the incident's number. WF_NOT_FOUND if there is no incident with that id.
int wf_reader_need_incident(struct wf_state_reader *r, const char *id, uint64_t *number,
                            struct wf_err *err);

// Allocates an array for n rows of an answer, in the arena.
void *wf_reader_rows(struct wf_state_reader *r, size_t n);

#endif
