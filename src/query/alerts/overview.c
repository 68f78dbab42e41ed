// SPDX-License-Identifier: Apache-2.0
#include "query/alerts/overview.h"

#include "base/limits/state.h"
#include "domain/pager/bulletin.h"
#include "state/auth/access.h"
#include "state/core/near.h"
#include "state/core/queries/page.h"
#include "state/incident/incident.h"
#include "state/incident/sitrep.h"
#include "state/postmortems/postmortem.h"
#include "state/status_page/site.h"
#include "state/status_page/status.h"

enum { OPEN = 100, RESOLVED = 10 };

static void open_ones(struct wf_db *db, struct wf_arena *a, Wf__GetOverviewResponse *o)
{
    struct wf_page page = {.size = OPEN, .below = INT64_MAX};

    o->open = wf_arena_alloc(a, OPEN * sizeof(void *));
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT id FROM incidents WHERE state <> 4 ORDER BY id DESC LIMIT ?", "i",
                    (int64_t)OPEN + 1);
    while (wf_db_next(db, q)) {
        Wf__IncidentSummary *s = WF_NEW(a, Wf__IncidentSummary, wf__incident_summary__init);
        int64_t id = sqlite3_column_int64(q, 0);
        s->incident = wf_incident_read(db, a, (uint64_t)id, true);
        s->sitrep = wf_sitrep_read(db, a, (uint64_t)id, 0);
        s->status = wf_status_newest(db, a, (uint64_t)id);
        if (!s->incident || !wf_page_take(&page, &s->base, id)) {
            wf_db_done(q);
            break;
        }
        o->open[o->n_open++] = s;
    }
    o->more_open = page.more;
}

// Reads the incidents whose numbers the query gives, which are at most RESOLVED.
static size_t read_all(struct wf_db *db, struct wf_arena *a, sqlite3_stmt *q, Wf__Incident ***out)
{
    size_t n = 0;

    *out = wf_arena_alloc(a, RESOLVED * sizeof(void *));
    while (wf_db_next(db, q)) {
        Wf__Incident *inc = wf_incident_read(db, a, (uint64_t)sqlite3_column_int64(q, 0), true);
        if (inc)
            (*out)[n++] = inc;
    }
    return n;
}

void wf_overview_fill(struct wf_db *db, struct wf_arena *a, Wf__GetOverviewResponse *o)
{
    static const char resolved[] = "SELECT id FROM incidents WHERE resolved_at IS NOT NULL"
                                   " ORDER BY resolved_at DESC, id DESC LIMIT ?";
    static const char still_public[] =
        "SELECT DISTINCT i.id FROM (SELECT owner FROM stories WHERE level >= ?"
        " ORDER BY level DESC, id DESC LIMIT ?) s CROSS JOIN incidents i"
        " ON i.id = CAST(substr(s.owner, length('INC-') + 1) AS INTEGER)"
        " WHERE i.state = 4 ORDER BY i.id DESC LIMIT ?";

    open_ones(db, a, o);
    o->n_resolved =
        read_all(db, a, wf_db_query(db, resolved, "i", (int64_t)RESOLVED), &o->resolved);
    if (wf_site_read(db, a))
        o->n_still_public =
            read_all(db, a,
                     wf_db_query(db, still_public, "iii", (int64_t)WF__STORY_LEVEL__INVESTIGATING,
                                 (int64_t)WF_SCAN_ROWS, (int64_t)RESOLVED),
                     &o->still_public);
    wf_near_overview(db, a, o);
    wf_postmortem_overview(db, o);
    o->command_role = wf_command_role(db);
}
