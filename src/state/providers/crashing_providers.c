// SPDX-License-Identifier: Apache-2.0
#include "state/providers/crashing_providers.h"

#include "base/work/work.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"

// True if some members report the provider, and the node is not among them.
static bool is_reported_by_others(struct wf_db *db, const char *provider, const char *node)
{
    return wf_db_int(db, 0,
                     "SELECT min(name != ?) FROM marks WHERE kind = ? AND part = ? || '/' || ?",
                     "siss", node, (int64_t)WF_MARK_ASIDE,
                     wf_work_traits_of(WF_WORK_PROVIDER)->code, provider) != 0;
}

void wf_provider_demote_if_crashing(struct wf_op *op, struct wf_way_provider *provider)
{
    if (!is_reported_by_others(&op->s->db, provider->m->name, ""))
        return;
    Wf__Provider *last = wf_arena_clone(op->arena, &provider->m->base);
    last->rank = UINT32_MAX;
    provider->m = last;
    provider->failed = true;
}

bool wf_state_provider_crashes_others(struct wf_state_reader *r, const char *provider,
                                      const char *node)
{
    struct wf_err err;
    bool reported = is_reported_by_others(r->db, provider, node);

    return wf_reader_finish(r, WF_OK, &err) == WF_OK && reported;
}
