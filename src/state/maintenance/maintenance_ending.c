// SPDX-License-Identifier: Apache-2.0
#include "state/maintenance/maintenance_ending.h"

#include <sys/param.h>

#include "proto/time.h"
#include "state/core/actors.h"
#include "state/core/due.h"
#include "state/core/refuse.h"
#include "state/core/resources/display_names.h"
#include "state/core/resources/ownership.h"
#include "state/notices/notices.h"
#include "state/maintenance/maintenance_holds.h"

enum {
    NOTICE_MS = 15 * 60000, // before the end; a short window gets half of its time
    RECHECK_MIN_MS = 1000,
    RECHECK_MAX_MS = 60000,
    EXTEND_MINUTES_MAX = 240,
};

void wf_maintenance_ending_watch(struct wf_op *op, const char *name, wf_unix_ms ends)
{
    wf_due_set(op, WF_DUE_MAINTENANCE_ENDING, name, ends - MIN(NOTICE_MS, (ends - op->time) / 2));
}

static bool may_respond(struct wf_op *op, const char *user)
{
    struct wf_user_row row;

    return wf_user_find(&op->s->db, user, &row) && wf_role_suffices(row.role, WF__ROLE__RESPONDER);
}

static const char *title_of(struct wf_op *op, const Wf__Maintenance *m)
{
    if (*m->display_name)
        return m->display_name;
    return m->n_services == 1 ? wf_display_name_of(&op->s->db, op->arena, "service", m->services[0])
                              : m->name;
}

static void tell(struct wf_op *op, const Wf__Maintenance *m, struct wf_window w, uint32_t alerts)
{
    const struct wf_notice *notice = WF_NOTICE(
        MAINTENANCE_ENDING, wf_arena_printf(op->arena, "The maintenance %s ends soon", m->name),
        .id = m->name, .text = title_of(op, m), .number = (int32_t)alerts,
        .starts_at = wf_arena_time(op->arena, w.starts),
        .ends_at = wf_arena_time(op->arena, w.ends));

    if (may_respond(op, m->manager)) {
        // Whoever booked a single window is probably at work in it, so a text message will do.
        if (!wf_notices_assigned(op, m->manager, notice) && !wf_maintenance_repeats(m))
            wf_notices_tell(op, m->manager, WF__PAGE_KIND__REMINDER, notice);
        return;
    }
    // A script has booked it, or its owner has left.
    const ProtobufCMessage *service =
        wf_thing_find(&op->s->db, op->arena, &wf_kind_service, m->services[0]);
    const char *owner = service ? wf_owner_person(&op->s->db, op->arena, service) : "";
    if (may_respond(op, owner))
        wf_notices_assigned(op, owner, notice);
}

void wf_maintenance_ending_fall_due(struct wf_op *op, const char *name)
{
    struct wf_db *db = &op->s->db;
    const Wf__Maintenance *m = wf_maintenance_find(db, op->arena, name);
    struct wf_window w;

    if (!wf_window_running(db, op->arena, m, op->time, &w))
        return;
    uint32_t alerts = wf_maintenance_held_alerts(db, op->arena, m, w.ends);
    wf_unix_ms again = op->time + MAX(RECHECK_MIN_MS, MIN(RECHECK_MAX_MS, (w.ends - op->time) / 4));
    op->work += (unsigned)(m->n_services + alerts) / 16;
    if (alerts > 0)
        tell(op, m, w, alerts);
    else if (again < w.ends) // an alert may still come
        wf_due_set(op, WF_DUE_MAINTENANCE_ENDING, name, again);
}

const char *wf_maintenance_ending_request(struct wf_op *op, const Wf__Page *p, uint32_t minutes,
                                          Wf__AdjustMaintenanceRequest *r)
{
    struct wf_window w;

    if (op->spooled || p->notice_kind != WF__NOTICE_KIND__MAINTENANCE_ENDING || !p->facts) {
        wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_CHANGEABLE, "%s",
                  op->spooled ? "extending maintenance needs a quorum: try again later"
                              : "this message is not about maintenance");
        return NULL;
    }
    if (!wf_need_range(op, "extend_minutes", minutes, 1, EXTEND_MINUTES_MAX))
        return NULL;
    wf_unix_ms ends = wf_timestamp_ms(p->facts->ends_at);
    const Wf__Maintenance *m = wf_maintenance_find(&op->s->db, op->arena, p->facts->id);
    if (!wf_window_running(&op->s->db, op->arena, m, ends - 1, &w) || w.ends != ends)
        return "Nothing was done: the maintenance has changed since this message";
    r->name = m->name;
    r->action = WF__MAINTENANCE_ACTION__EXTEND;
    r->window = wf_arena_time(op->arena, ends - 1);
    r->ends_at = wf_arena_time(op->arena, MAX(ends, op->time) + minutes * INT64_C(60000));
    return "The maintenance is extended";
}
