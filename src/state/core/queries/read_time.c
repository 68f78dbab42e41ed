// SPDX-License-Identifier: Apache-2.0
#include "state/core/queries/read_time.h"

#include "state/core/queries/reader.h"

void wf_reader_set_time(struct wf_state_reader *r, wf_unix_ms now)
{
    r->now = now;
    r->used_now = false;
}

wf_unix_ms wf_reader_now(struct wf_state_reader *r)
{
    wf_unix_ms applied = wf_db_int(r->db, 0, "SELECT time FROM meta", "");

    r->used_now = true;
    return r->now > applied ? r->now : applied;
}

bool wf_reader_used_time(const struct wf_state_reader *r)
{
    return r->used_now;
}
