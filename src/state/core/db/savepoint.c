// SPDX-License-Identifier: Apache-2.0
#include "state/core/db/savepoint.h"

struct wf_meta wf_apply_try(struct wf_op *op)
{
    wf_db_run(&op->s->db, "SAVEPOINT try", "");
    return op->s->meta;
}

void wf_apply_keep(struct wf_op *op)
{
    wf_db_run(&op->s->db, "RELEASE try", "");
}

void wf_apply_take_back(struct wf_op *op, const struct wf_meta *before)
{
    struct wf_state *s = op->s;

    wf_db_run(&s->db, "ROLLBACK TO try", "");
    wf_apply_keep(op);
    s->meta = *before;
    s->due_changed = true; // what else is in memory is looked up again
    s->access++;
    op->result.seq = 0;
    op->spent = 0;
}
