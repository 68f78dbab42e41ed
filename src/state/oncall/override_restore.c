// SPDX-License-Identifier: Apache-2.0
#include "state/oncall/override_restore.h"

#include <string.h>

#include "proto/time.h"
#include "state/core/resources/things.h"
#include "state/oncall/override_rules.h"

bool wf_overrides_agree(const Wf__Override *a, const Wf__Override *b)
{
    if (!a || !b)
        return a == b;
    return strcmp(a->user, b->user) == 0 && strcmp(a->instead_of, b->instead_of) == 0 &&
           wf_timestamp_ms(a->starts_at) == wf_timestamp_ms(b->starts_at) &&
           wf_timestamp_ms(a->ends_at) == wf_timestamp_ms(b->ends_at) &&
           !a->offered == !b->offered && !a->swap == !b->swap;
}

bool wf_override_is_restorable(struct wf_op *op, const Wf__Override *before,
                               const Wf__Override *after)
{
    struct wf_op trial = *op;

    if (wf_timestamp_ms(before->ends_at) <= op->time ||
        wf_thing_revision(&op->s->db, &wf_kind_schedule, before->schedule) == 0 ||
        !wf_overrides_agree(wf_override_find(op, before->id), after))
        return false;
    if (!after && before->swap && wf_timestamp_ms(before->starts_at) <= op->time)
        return false;
    return (after || wf_need_override_room(&trial, before->schedule, 1)) &&
           wf_need_roster_room(&trial, before->schedule, before->user, "");
}

void wf_override_restore(struct wf_op *op, const Wf__Override *before, const char *leaver)
{
    Wf__Override o = *before;

    wf_override_put(op, &o,
                    wf_arena_printf(op->arena,
                                    "%s restored the override %s in %s, because %s is back",
                                    op->display, o.id, o.schedule, leaver));
    o.revision = before->revision; // overrides apply in the order of their revisions
    wf_override_amend(op, &o);
}
