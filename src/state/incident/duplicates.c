// SPDX-License-Identifier: Apache-2.0
#include "state/incident/duplicates.h"

#include "state/core/db/rows.h"
#include "state/core/due.h"
#include "state/incident/incident.h"
#include "state/incident/roles.h"

enum { RESPONDERS_MAX = 100, MERGES_FOLLOWED = 64 };

bool wf_incident_leads_to(struct wf_db *db, struct wf_arena *a, uint64_t incident, uint64_t kept)
{
    for (int i = 0; i < MERGES_FOLLOWED && incident != 0 && incident != kept; i++) {
        const Wf__Incident *inc = wf_incident_read(db, a, incident, false);
        incident = inc ? wf_incident_number(inc->duplicate_of) : 0;
    }
    return incident == kept;
}

size_t wf_merged_responders(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc,
                            Wf__MergedResponder ***out)
{
    int64_t numbers[RESPONDERS_MAX]; // each has at least its commander
    size_t n = 0;
    size_t n_duplicates =
        wf_rows_numbers(db,
                        wf_db_query(db, "SELECT n FROM marks WHERE kind = ? AND name = ?", "is",
                                    (int64_t)WF_MARK_DUPLICATES, inc->id),
                        numbers, RESPONDERS_MAX);

    for (size_t i = 0; i < n_duplicates; i++) {
        const Wf__Incident *other = wf_incident_read(db, a, (uint64_t)numbers[i], false);
        if (!other || !wf_incident_leads_to(db, a, wf_incident_number(other->duplicate_of),
                                            wf_incident_number(inc->id)))
            continue;
        for (size_t k = 0; k < other->n_roles && n < RESPONDERS_MAX; k++) {
            const Wf__RoleAssignment *role = other->roles[k];
            if (!*role->holder)
                continue;
            Wf__MergedResponder *r = WF_NEW(a, Wf__MergedResponder, wf__merged_responder__init);
            r->user = role->holder;
            r->incident_id = other->id;
            r->role = wf_role_label(a, (int)role->role, role->group);
            *out = wf_arena_grow(a, *out, n++, r);
        }
    }
    return n;
}

void wf_duplicates_end(struct wf_op *op, const Wf__Incident *inc)
{
    if (!wf_has_schema(op, WF_SCHEMA_9))
        return;
    wf_db_run(&op->s->db,
              WF_DUE_INSERT
              "SELECT ?, part, ? FROM marks WHERE kind = ? AND name = ?" WF_DUE_SOONER,
              "iiis", (int64_t)WF_DUE_SUMMONS, op->time, (int64_t)WF_MARK_DUPLICATES, inc->id);
    wf_due_count_rows(op);
}
