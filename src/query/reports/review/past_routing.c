// SPDX-License-Identifier: Apache-2.0
#include "query/reports/review/past_routing.h"

#include <glib.h>
#include <string.h>

#include "domain/pager/match/labels.h"
#include "proto/fields.h"
#include "proto/time.h"
#include "state/core/events/events.h"
#include "state/core/resources/things.h"
#include "state/integrations/routing_keys.h"

// A route is logged when the alert opens, after the messages of its first step.
enum { FIRST_RECORDS = 64 };

// Returns the resource that the alert's label of that name refers to, or NULL.
static const ProtobufCMessage *monitor_of(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m,
                                          const char *label, const struct wf_kind *kind)
{
    const Wf__Label *name = wf_label_find(m->signal, label);

    return name ? wf_thing_find(db, a, kind, name->value) : NULL;
}

const Wf__Heartbeat *wf_past_heartbeat(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m)
{
    if (!g_str_has_prefix(m->signal->key, "heartbeat/"))
        return NULL;
    return (const Wf__Heartbeat *)monitor_of(db, a, m, "heartbeat", &wf_kind_heartbeat);
}

const char *wf_past_origin(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m)
{
    static const struct {
        const char *label;
        const struct wf_kind *kind;
    } monitors[] = {
        {"probe", &wf_kind_probe}, {"vital", &wf_kind_vital}, {"mailbox", &wf_kind_mailbox}};
    const Wf__Heartbeat *heartbeat = wf_past_heartbeat(db, a, m);

    if (heartbeat)
        return heartbeat->use_routes ? heartbeat->service : NULL;
    if (m->n_routing_key_ids > 0) {
        const char *service = wf_routing_key_service(db, a, m->routing_key_ids[0]);
        return service ? service : m->service;
    }
    for (size_t i = 0; i < G_N_ELEMENTS(monitors); i++) {
        const ProtobufCMessage *monitor = monitor_of(db, a, m, monitors[i].label, monitors[i].kind);
        if (monitor)
            return wf_field_text(monitor, "service");
    }
    return m->service;
}

bool wf_past_route(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m, const char *origin,
                   struct wf_past_routing *out)
{
    const Wf__Service *first = (const void *)wf_thing_find(db, a, &wf_kind_service, origin);
    int64_t steps = wf_route_steps(m->signal);
    struct wf_case c = {db, a, first, m->signal, wf_timestamp_ms(m->triggered_at), .steps = steps};

    *out = (struct wf_past_routing){0};
    if (!first)
        return false;
    out->last = wf_route_find(&c);
    out->target = c.service;
    out->wait_route = c.wait_route;
    out->steps = steps - c.steps;
    return c.steps >= 0 && strcmp(c.service->name, m->service) == 0 &&
           (!*m->policy || strcmp(c.service->policy, m->policy) == 0);
}

bool wf_past_was_routed(struct wf_db *db, struct wf_arena *a, int64_t alert)
{
    sqlite3_stmt *q =
        wf_db_query(db, "SELECT seq FROM ledger WHERE subject = ? ORDER BY seq LIMIT ?", "ii",
                    alert, (int64_t)FIRST_RECORDS);

    while (wf_db_next(db, q)) {
        const Wf__Event *e = wf_event_read(db, a, (uint64_t)sqlite3_column_int64(q, 0));
        if (e && e->what_case == WF__EVENT__WHAT_PAGER &&
            e->pager->action == WF__PAGER_ACTION__ROUTED) {
            wf_db_done(q);
            return true;
        }
    }
    return false;
}
