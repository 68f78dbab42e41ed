// SPDX-License-Identifier: Apache-2.0
#include "query/forecast/planned_hold.h"

#include <string.h>

#include "proto/time.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "state/forecast/forecast.h"
#include "state/alert_rules/route.h"
#include "state/alert_rules/silence.h"

static Wf__Hold *hold_at(struct wf_db *db, struct wf_arena *a, const Wf__Service *service,
                         wf_unix_ms at)
{
    struct wf_case c = {
        db, a, service, wf_any_critical_alert(a, service), .at = at, .steps = WF_SILENCE_STEPS};
    Wf__Hold *h = wf_silence_hold(&c, 0);

    if (!h)
        h = wf_holds_early(&c, 0, at, WF__URGENCY__HIGH);
    return h && wf_hold_is_planned(h) ? h : NULL;
}

Wf__Hold *wf_forecast_planned_hold(struct wf_db *db, struct wf_arena *a, const Wf__Service *service,
                                   wf_unix_ms at)
{
    Wf__Hold *first = hold_at(db, a, service, at);

    for (int i = 1; first && first->ends_at && i < WF_FORECAST_HOLDS; i++) {
        const Wf__Hold *next = hold_at(db, a, service, wf_timestamp_ms(first->ends_at));
        if (!next)
            break;
        first->ends_at = next->ends_at;
    }
    return first;
}

static bool is_listed(const Wf__ServiceActivity *activity, const char *service)
{
    for (size_t i = 0; i < activity->n_routed_to; i++)
        if (strcmp(activity->routed_to[i], service) == 0)
            return true;
    return false;
}

void wf_forecast_routed_away(struct wf_db *db, struct wf_arena *a, const Wf__Service *service,
                             wf_unix_ms at, Wf__ServiceActivity *out)
{
    sqlite3_stmt *q = wf_routes_of(db, service->name);
    size_t kept = 0;

    while (wf_db_next(db, q)) {
        const Wf__Route *r = wf_row_doc(db, a, &wf__route__descriptor, q);
        if (!r)
            break;
        out->routed_by_label |= *r->to_label != '\0';
        if (*r->to_service && strcmp(r->to_service, service->name) != 0 &&
            !is_listed(out, r->to_service))
            out->routed_to = wf_arena_grow(a, out->routed_to, out->n_routed_to++,
                                           wf_arena_text(a, r->to_service));
    }
    wf_db_done(q);
    for (size_t i = 0; i < out->n_routed_to; i++) {
        const Wf__Service *to = (void *)wf_thing_find(db, a, &wf_kind_service, out->routed_to[i]);
        if (to && !hold_at(db, a, to, at))
            out->routed_to[kept++] = out->routed_to[i];
    }
    out->n_routed_to = kept;
}
