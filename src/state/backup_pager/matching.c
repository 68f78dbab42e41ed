// SPDX-License-Identifier: Apache-2.0
#include "state/backup_pager/matching.h"

#include <stdlib.h>
#include <sys/param.h>

#include "state/core/db/rows.h"
#include "state/services/service_aliases.h"

// Alerts that are this close to an incident's creation are bound in order, because the clocks and delays differ.
enum { SAME_TIME_MS = 10000 };

int64_t wf_primary_incident_ref(struct wf_op *op, const Wf__PrimaryPager *p, const char *id)
{
    // No title has a line feed.
    return *id ? wf_primary_ref(p, "", "", wf_arena_printf(op->arena, "\n%s", id)) : 0;
}

static const char *id_alias(struct wf_op *op, const Wf__PrimaryPager *p, const char *id)
{
    return wf_arena_printf(op->arena, "primary_pager/%s/%s", p->name, id);
}

void wf_primary_learn_service(struct wf_op *op, const Wf__PrimaryPager *p, const char *id,
                              const char *service)
{
    if (*id)
        wf_service_alias_set(op, id_alias(op, p, id), service);
}

int64_t wf_primary_webhook_ref(struct wf_op *op, const Wf__PrimaryPager *p,
                               const Wf__PrimaryEventCommand *c)
{
    int64_t ref = wf_primary_ref(p, c->service, c->key, c->title);

    // An alert keeps the title that its service had when it opened.
    if (!wf_has_schema(op, WF_SCHEMA_5) || !*c->service ||
        wf_db_int(&op->s->db, 0,
                  *c->key ? "SELECT 1 FROM primary_links WHERE by_key = ? AND closed_at = 0"
                          : "SELECT 1 FROM primary_links WHERE by_title = ? AND closed_at = 0"
                            " AND +incident = 0",
                  "i", ref))
        return ref;
    const Wf__Service *s = wf_service_by_alias(op, id_alias(op, p, c->service_id));
    if (!s)
        s = wf_service_by_alias(op, c->service);
    return s ? wf_primary_ref(p, wf_service_title(s), c->key, c->title) : ref;
}

bool wf_primary_bound_link(struct wf_op *op, int64_t incident, struct wf_primary_link *out)
{
    int64_t alert = wf_db_int(&op->s->db, 0,
                              "SELECT alert FROM primary_links WHERE incident = ? AND incident <> 0"
                              " ORDER BY alert DESC",
                              "i", incident);

    return wf_primary_link_read(&op->s->db, op->arena, alert, out);
}

// True if the incident may be that of an alert that was resolved before any webhook matched it.
static bool may_be_over(struct wf_db *db, const struct wf_keyless_incident *incident)
{
    return wf_db_int(db, 0,
                     "SELECT 1 FROM primary_links WHERE by_title = ? AND closed_at >= max(?, 1)"
                     " AND +incident = 0",
                     "ii", incident->title, incident->created_at);
}

// Lists the first open alerts that the incident may belong to.
static size_t candidates(struct wf_db *db, const struct wf_keyless_incident *incident,
                         int64_t out[WF_PRIMARY_MATCHES_MAX])
{
    return wf_rows_numbers(
        db,
        wf_db_query(db,
                    "SELECT alert FROM primary_links WHERE by_title = ? AND closed_at = 0"
                    " AND (incident = 0 OR flags & ?) AND opened_at <= max(?, ?) ORDER BY alert",
                    "iiii", incident->title, (int64_t)WF_PRIMARY_INCIDENT_OVER, incident->at,
                    incident->created_at + WF_PRIMARY_EARLY_MS),
        out, WF_PRIMARY_MATCHES_MAX);
}

int64_t wf_primary_bind_by_title(struct wf_op *op, const struct wf_keyless_incident *incident)
{
    struct wf_db *db = &op->s->db;
    struct wf_primary_link l, best = {0};
    int64_t alerts[WF_PRIMARY_MATCHES_MAX], least = INT64_MAX;
    size_t n = may_be_over(db, incident) ? 0 : candidates(db, incident, alerts);
    int64_t contested =
        WF_PRIMARY_AMBIGUOUS | (wf_has_schema(op, WF_SCHEMA_9) ? WF_PRIMARY_CONTESTED : 0);

    for (size_t i = 0; i < n && wf_primary_link_read(db, op->arena, alerts[i], &l); i++) {
        int64_t distance = llabs(l.opened_at - incident->created_at) / SAME_TIME_MS;
        if (n > 1 && (l.flags & contested) != contested) {
            l.flags |= contested;
            wf_primary_link_store(db, &l);
        }
        if (distance < least) {
            least = distance;
            best = l;
        }
    }
    wf_db_run(db, "UPDATE primary_events SET title = ? WHERE ref = ?", "ii",
              best.alert != 0 ? INT64_C(0) : incident->title, incident->ref);
    if (best.alert == 0)
        return 0;
    if (least > WF_PRIMARY_EARLY_MS / SAME_TIME_MS)
        best.flags |= WF_PRIMARY_AMBIGUOUS;
    if (wf_primary_early_incident(op, &best) != 0)
        best.flags |= contested;
    wf_primary_link_store(db, &best);
    wf_primary_link_bind(db, best.alert, incident->ref);
    return best.alert;
}

bool wf_primary_is_contested(struct wf_op *op, const struct wf_primary_link *l,
                             wf_unix_ms created_at)
{
    int64_t reach = llabs(l->opened_at - created_at) + SAME_TIME_MS;

    if (!wf_has_schema(op, WF_SCHEMA_9) || l->flags & WF_PRIMARY_FORWARDS)
        return false;
    // The incident may have come before its own alert, which then has none, or a doubtful one.
    return l->flags & WF_PRIMARY_CONTESTED ||
           wf_db_int(
               &op->s->db, 0,
               "SELECT 1 FROM primary_links WHERE by_title = ? AND closed_at = 0"
               " AND alert <> ? AND (incident = 0 OR flags & ?) AND opened_at BETWEEN ? AND ?",
               "iiiii", l->by_title, l->alert, (int64_t)WF_PRIMARY_CONTESTED, created_at - reach,
               created_at + MIN(reach, WF_PRIMARY_EARLY_MS));
}

int64_t wf_primary_early_incident(struct wf_op *op, const struct wf_primary_link *l)
{
    if (!wf_has_schema(op, WF_SCHEMA_5))
        return 0;
    return wf_db_int(&op->s->db, 0,
                     "SELECT ref FROM primary_events WHERE title = ? AND title <> 0"
                     " AND created_at >= ? AND action < ? ORDER BY created_at, ref",
                     "iii", l->by_title, l->opened_at - WF_PRIMARY_EARLY_MS,
                     (int64_t)WF__PRIMARY_ACTION__AUTO_RESOLVED);
}
