// SPDX-License-Identifier: Apache-2.0
// Opens and closes readers (state/state.h).
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "state/core/queries/reader.h"
#include "query/search/search.h"

static int connect(struct wf_state_reader *r, const struct wf_state *s, struct wf_err *err)
{
    char path[4096];

    if (!s->dir) {
        r->db = (struct wf_db *)&s->db;
        return WF_OK;
    }
    r->dir = strdup(s->dir);
    if (!r->dir)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory opening a reader");
    snprintf(path, sizeof path, "%s/state.db", s->dir);
    r->db = &r->own;
    int rc = wf_db_open_state(r->db, path, SQLITE_OPEN_READONLY, err);
    if (rc != WF_OK)
        return rc;
    wf_db_exec(r->db, "PRAGMA query_only = ON");
    wf_db_exec(r->db, "PRAGMA trusted_schema = OFF");
    return wf_db_fault(r->db, err);
}

int wf_state_reader_open(struct wf_state_reader **out, const struct wf_state *s, struct wf_err *err)
{
    struct wf_state_reader *r = calloc(1, sizeof *r);

    if (!r)
        return wf_fail(err, WF_RESOURCE_EXHAUSTED, "out of memory opening a reader");
    wf_arena_init_sure(&r->arena);
    r->state = (struct wf_state *)s;
    int rc = connect(r, s, err);
    if (rc != WF_OK) {
        wf_state_reader_close(r);
        return wf_wrap(err, rc, "open a reader of the state");
    }
    *out = r;
    return WF_OK;
}

void wf_state_reader_close(struct wf_state_reader *r)
{
    if (!r)
        return;
    wf_search_close(&r->search);
    if (r->db == &r->own)
        wf_db_close(&r->own);
    wf_arena_free(&r->arena);
    free(r->dir);
    free(r);
}
