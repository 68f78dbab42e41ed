// SPDX-License-Identifier: Apache-2.0
#include "query/oncall/zone_use.h"

#include <string.h>

#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/auth/users.h"
#include "state/core/queries/reader.h"
#include "state/core/resources/things.h"
#include "state/oncall/schedule.h"
#include "state/oncall/shifts.h"
#include "state/oncall/time_off.h"

enum { SCHEDULES_READ = 100 }; // the doctor asks on the thread that also receives alerts

const Wf__SchedulePlan *wf_state_stored_plan(struct wf_state_reader *r, const char *name,
                                             const Wf__Schedule **rules)
{
    const Wf__SchedulePlan *plan = wf_shifts_plan_of(r->db, &r->arena, name);

    *rules = (const Wf__Schedule *)wf_thing_find(r->db, &r->arena, &wf_kind_schedule, name);
    return wf_reader_finish(r, WF_OK, NULL) == WF_OK && *rules ? plan : NULL;
}

// A schedule from an older release's `apply` has a plan, but no row in clocks.
static const char *first_plan_version(struct wf_db *db, struct wf_arena *a)
{
    const Wf__SchedulePlan *plan = NULL;
    sqlite3_stmt *q = wf_db_query(db, "SELECT schedule FROM plans ORDER BY schedule LIMIT ?", "i",
                                  (int64_t)SCHEDULES_READ);

    while (!plan && wf_db_next(db, q)) {
        const Wf__Schedule *s = (void *)wf_thing_find(db, a, &wf_kind_schedule, wf_db_text(q, 0));
        if (s && strcmp(s->time_zone, "UTC") != 0)
            plan = wf_shifts_plan_of(db, a, s->name);
    }
    wf_db_done(q);
    return plan ? plan->time_zones : "";
}

const char *wf_state_tzdata_in_use(struct wf_state_reader *r, struct wf_arena *a)
{
    const char *planned = first_plan_version(r->db, a);
    const char *newest = wf_rows_text(
        r->db, a,
        wf_db_query(r->db,
                    "SELECT max(coalesce(max(version), ''), ?) FROM clocks WHERE name <> 'UTC'",
                    "s", planned));

    return wf_reader_finish(r, WF_OK, NULL) == WF_OK && newest ? newest : "";
}

const char *wf_state_absentee_zone(struct wf_state_reader *r, const char *user,
                                   const char *time_off)
{
    const Wf__TimeOff *t = *time_off && wf_schema_version(r->db) >= WF_SCHEMA_4
                               ? wf_time_off_find(r->db, &r->arena, time_off)
                               : NULL;
    const char *zone = wf_user_zone(r->db, &r->arena, t ? t->user : user);

    return wf_reader_finish(r, WF_OK, NULL) == WF_OK ? zone : NULL;
}
