// SPDX-License-Identifier: Apache-2.0
#include "state/integrations/late_firing.h"

#include <inttypes.h>
#include <stdlib.h>

#include "state/core/due.h"
#include "state/core/resources/things.h"
#include "state/alerts/alert_text.h"
#include "state/escalation/escalation.h"
#include "state/alerts/ledger.h"
#include "state/alert_rules/route.h"
#include "state/services/service_names.h"
#include "state/degraded/early_answers.h"

enum {
    LATE_MS = 60000, // by default, each replica waits 15 seconds longer than the one before it
    POSTPONED_MS = 6 * 60000, // the default group interval is five minutes
};

static const char *timer_of(struct wf_op *op, int64_t alert, const char *service)
{
    return wf_arena_printf(op->arena, "%" PRId64 "/%s", alert, service);
}

static bool is_late_copy(const struct wf_op *op, const Wf__IntakeItem *item,
                         struct wf_ended_firing last)
{
    return item->action == WF__INTAKE_ACTION__TRIGGER && item->began_ms == last.began &&
           op->time - last.resolved_at <= LATE_MS && item->lease_seconds == 0 && !op->spooled &&
           !op->s->alone;
}

bool wf_late_firing_postpones(struct wf_op *op, const char *service, const Wf__IntakeItem *item)
{
    bool resolves = item->action == WF__INTAKE_ACTION__RESOLVE;
    const char *key = item->signal->key;
    struct wf_alert a;

    if (item->began_ms <= 0 || !*key || !wf_has_schema(op, WF_SCHEMA_5) ||
        (!resolves && item->action != WF__INTAKE_ACTION__TRIGGER))
        return false;
    int64_t open = resolves ? wf_route_alert(op, service, key) : 0;
    if (open != 0) {
        wf_ended_firing_note(op, service, key,
                             (struct wf_ended_firing){open, item->began_ms, op->time});
        return false;
    }
    struct wf_ended_firing last = wf_ended_firing_of(&op->s->db, service, key);
    if (last.alert == 0 || (!resolves && wf_route_alert(op, service, key) != 0))
        return false;
    const char *timer = timer_of(op, last.alert, service);
    if (!is_late_copy(op, item, last) || !wf_alert_load(op, last.alert, &a) || a.m->redacted ||
        wf_alert_fit(op, item->signal)->severity < a.m->signal->severity) {
        wf_due_set(op, WF_DUE_LATE_FIRING, timer, 0);
        return false;
    }
    if (wf_due_at(&op->s->db, WF_DUE_LATE_FIRING, timer) == 0)
        wf_alert_note(op, &a, WF__PAGER_ACTION__FLAPPING,
                      "was sent again after its resolve, and opens a new alert in 6 min unless its "
                      "source resolves it again");
    wf_due_by(op, WF_DUE_LATE_FIRING, timer, op->time + POSTPONED_MS);
    return true;
}

void wf_late_firing_fall_due(struct wf_op *op, const char *id)
{
    struct wf_db *db = &op->s->db;
    struct wf_alert a;
    char *slash;

    if (!wf_alert_load(op, strtoll(id, &slash, 10), &a) || *slash != '/')
        return;
    const void *service = wf_thing_find(db, op->arena, &wf_kind_service,
                                        wf_service_current_name(db, op->arena, slash + 1));
    if (service)
        wf_route_signal(op, &wf_the_pager, service, a.m->signal);
}
