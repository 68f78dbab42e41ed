// SPDX-License-Identifier: Apache-2.0
#include "state/outbound/update_link.h"

#include "state/auth/grants.h"
#include "state/core/rows.h"

void wf_update_links_end(struct wf_op *op, const char *stakeholder)
{
    if (wf_has_schema(op, WF_SCHEMA_4))
        wf_mark_set(&op->s->db, WF_MARK_LINKS_ENDED,
                    wf_grant_id(op->arena, WF_GRANT_STAKEHOLDER, stakeholder), "",
                    (int64_t)op->s->meta.last_seq);
}

uint64_t wf_update_link_holder(struct wf_db *db, struct wf_arena *a, const Wf__Stakeholder *s,
                               uint64_t seq)
{
    const char *id = wf_grant_id(a, WF_GRANT_STAKEHOLDER, s->name);

    if (s->disabled || s->no_links || (int64_t)seq <= wf_mark(db, WF_MARK_LINKS_ENDED, id, ""))
        return 0;
    return (uint64_t)wf_db_int(db, 0, "SELECT n FROM grants WHERE id = ? AND NOT orphan", "s", id);
}
