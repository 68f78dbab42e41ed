// SPDX-License-Identifier: Apache-2.0
#include "state/outages/symptom_services.h"

#include <string.h>

#include "base/limits/alerts.h"
#include "state/core/db/marks.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/private_texts.h"
#include "state/outages/place_holds.h"

enum { SERVICES_MAX = 500 };

static void add_service(struct wf_arena *a, Wf__Incident *inc, const char *service)
{
    for (size_t i = 0; i < inc->n_symptom_services; i++)
        if (strcmp(inc->symptom_services[i], service) == 0)
            return;
    inc->symptom_services = wf_arena_grow(a, inc->symptom_services, inc->n_symptom_services++,
                                          wf_arena_text(a, service));
}

void wf_symptom_services_add(struct wf_db *db, struct wf_arena *a, Wf__Incident *inc)
{
    int64_t causes[WF_LINKED_MAX + WF_PLACE_HOLDS_SHOWN];

    if (wf_schema_version(db) < WF_SCHEMA_9)
        return;
    size_t n = wf_rows_numbers(db,
                               wf_db_query(db, "SELECT n FROM marks WHERE kind = ? AND name = ?",
                                           "is", (int64_t)WF_MARK_ALERTS, inc->id),
                               causes, WF_LINKED_MAX);
    n +=
        wf_place_holds_of(db, wf_incident_number(inc->id), false, causes + n, WF_PLACE_HOLDS_SHOWN);
    for (size_t i = 0; i < n; i++) {
        sqlite3_stmt *q =
            wf_db_query(db, "SELECT service FROM symptoms WHERE cause = ? GROUP BY urgent, service",
                        "i", causes[i]);
        while (inc->n_symptom_services < SERVICES_MAX && wf_db_next(db, q))
            add_service(a, inc, wf_db_text(q, 0));
        wf_db_done(q);
    }
}

void wf_symptom_services_keep(struct wf_op *op, Wf__Incident *inc)
{
    if (wf_has_schema(op, WF_SCHEMA_10) && !wf_is_private(inc)) // its services are hidden
        wf_symptom_services_add(&op->s->db, op->arena, inc);
}
