// SPDX-License-Identifier: Apache-2.0
#include "state/oncall/restricted_shifts.h"

#include "state/core/resources/ownership.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"

static bool belongs_to(struct wf_op *op, const char *schedule)
{
    struct wf_db *db = &op->s->db;

    if (wf_db_int(db, 0, "SELECT 1 FROM named WHERE user = ? AND kind = ? AND thing = ?", "sis",
                  op->actor->name, (int64_t)WF__CONFIG_CHANGED__THING_SCHEDULE, schedule))
        return true;
    const ProtobufCMessage *s = wf_thing_find(db, op->arena, &wf_kind_schedule, schedule);

    return !s || wf_caller_owns(op, s);
}

static bool is_insider(struct wf_op *op, const char *service)
{
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    const Wf__Service *s =
        (const Wf__Service *)wf_thing_find(&op->s->db, op->arena, &wf_kind_service, service);
    bool inside =
        !s || wf_caller_owns(op, &s->base) ||
        (wf_mark(&op->s->db, WF_MARK_RESTRICTED, s->team, "") && wf_caller_in_team(op, s->team));

    wf_arena_back(op->arena, mark);
    return inside;
}

// Lists the restricted teams and their services whose policy, or the policy of a route from or to them, has the schedule.
static sqlite3_stmt *select_restricted(struct wf_db *db, const char *schedule)
{
    return wf_db_query(
        db,
        "SELECT m.name, s.thing FROM marks m CROSS JOIN named s ON s.user = 'team/' || m.name"
        " AND s.kind = ?2 WHERE m.kind = ?1 AND EXISTS(SELECT 1 FROM named p"
        " WHERE p.user = 'schedule/' || ?3 AND p.kind = ?4 AND (EXISTS(SELECT 1 FROM named"
        " WHERE user = 'policy/' || p.thing AND kind = ?2 AND thing = s.thing) OR EXISTS(SELECT 1"
        " FROM named r CROSS JOIN named u ON u.user = 'service/' || s.thing AND u.kind = ?5"
        " AND u.thing = r.thing WHERE r.user = 'policy/' || p.thing AND r.kind = ?5)))"
        " ORDER BY m.name, s.thing",
        "iisii", (int64_t)WF_MARK_RESTRICTED, (int64_t)WF__CONFIG_CHANGED__THING_SERVICE, schedule,
        (int64_t)WF__CONFIG_CHANGED__THING_POLICY, (int64_t)WF__CONFIG_CHANGED__THING_ROUTE);
}

bool wf_need_open_schedule(struct wf_op *op, const char *schedule)
{
    struct wf_db *db = &op->s->db;

    if (op->actor->role == WF__ROLE__ADMIN || belongs_to(op, schedule))
        return true;
    sqlite3_stmt *q = select_restricted(db, schedule);
    while (wf_db_next(db, q)) {
        const char *team = wf_db_text(q, 0), *service = wf_db_text(q, 1);
        if (wf_caller_in_team(op, team) || is_insider(op, service))
            continue;
        wf_refuse_holder(op, WF_PERMISSION_DENIED, WF_WHY_TEAM_RESTRICTED, team, 0,
                         "you cannot put yourself on call in %s, because it pages for the service "
                         "%s, which the team %s restricts: ask the schedule's owner or an admin",
                         wf_named(op, "schedule", schedule), wf_named(op, "service", service),
                         wf_named(op, "team", team));
        wf_db_done(q);
        return false;
    }
    return true;
}
