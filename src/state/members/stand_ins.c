// SPDX-License-Identifier: Apache-2.0
#include "state/members/stand_ins.h"

#include "state/core/events/audit.h"
#include "state/core/queries/reader.h"
#include "state/core/db/rows.h"
#include "state/members/liveness.h"

#define SAY(...) wf_arena_printf(op->arena, __VA_ARGS__)

static bool is_off(struct wf_db *db)
{
    return wf_mark(db, WF_MARK_GROUNDED, "", "") != 0;
}

void wf_stand_ins_switch(struct wf_op *op, const Wf__SetAutopilotRequest *r)
{
    const char *word = r->disabled ? "off" : "on";

    if (is_off(&op->s->db) != (bool)r->disabled)
        wf_cluster_event(op, WF__CLUSTER_ACTION__AUTOPILOT_SET, "", word,
                         SAY("%s switched the autopilot %s", op->display, word));
    wf_mark_set(&op->s->db, WF_MARK_GROUNDED, "", "", r->disabled);
    WF_ANSWER(op, Wf__SetAutopilotResponse, wf__set_autopilot_response__init)->disabled =
        r->disabled;
}

// A plan that the roles have overtaken has no effect. It replaces one that came to nothing.
void wf_stand_in_plan(struct wf_op *op, const Wf__AutopilotCommand *c)
{
    wf_db_run(&op->s->db,
              "REPLACE INTO stand_ins SELECT a.name, b.name FROM members a, members b"
              " WHERE a.name = ? AND a.role = ? AND b.name = ? AND b.role = ?",
              "sisi", c->stand_in, (int64_t)WF__MEMBER_ROLE__STANDBY, c->voter,
              (int64_t)WF__MEMBER_ROLE__VOTER);
}

void wf_stand_ins_forget(struct wf_op *op, const char *name)
{
    wf_db_run(&op->s->db, "DELETE FROM stand_ins WHERE ? IN (node, voter)", "s", name);
}

// Returns the reason. Either of the member's partners may be NULL.
static const char *demoted(struct wf_op *op, const char *name, const char *voter,
                           const char *stand_in)
{
    if (voter)
        wf_stand_ins_forget(op, name);
    if (!stand_in)
        return SAY("%s has its vote back", voter);
    if (voter)
        wf_db_run(&op->s->db, "REPLACE INTO stand_ins SELECT ?1, ?2 WHERE ?1 <> ?2", "ss", stand_in,
                  voter);
    return SAY("%s, and %s votes in its place", wf_liveness_words(op, name), stand_in);
}

bool wf_stand_ins_tell(struct wf_op *op, const Wf__Member *m)
{
    struct wf_db *db = &op->s->db;
    bool votes = m->role == WF__MEMBER_ROLE__VOTER;
    const char *voter = wf_rows_text(
        db, op->arena, wf_db_query(db, "SELECT voter FROM stand_ins WHERE node = ?", "s", m->name));
    const char *stand_in = wf_rows_text(
        db, op->arena,
        wf_db_query(
            db, "SELECT node FROM stand_ins, members WHERE voter = ? AND name = node AND role = ?",
            "si", m->name, (int64_t)WF__MEMBER_ROLE__VOTER));

    if (!voter && !stand_in)
        return false;
    const char *why = !votes     ? demoted(op, m->name, voter, stand_in)
                      : stand_in ? "it is back"
                                 : wf_liveness_words(op, voter);
    const char *detail = SAY("%s: %s", votes ? "voter" : "standby", why);
    wf_cluster_event(
        op, votes ? WF__CLUSTER_ACTION__MEMBER_PROMOTED : WF__CLUSTER_ACTION__MEMBER_DEMOTED,
        m->name, detail, SAY("The autopilot made %s a %s", m->name, detail));
    return true;
}

bool wf_stand_ins_each(struct wf_state *s,
                       void (*each)(void *ctx, const char *stand_in, const char *voter), void *ctx)
{
    sqlite3_stmt *q = wf_db_query(&s->db, "SELECT node, voter FROM stand_ins", "");

    while (wf_db_next(&s->db, q))
        each(ctx, wf_db_text(q, 0), wf_db_text(q, 1));
    return !is_off(&s->db) && !s->db.broken;
}

int wf_query_autopilot(struct wf_state_reader *r, const Wf__GetAutopilotRequest *q,
                       ProtobufCMessage **out, struct wf_err *err)
{
    Wf__GetAutopilotResponse *a =
        WF_NEW(&r->arena, Wf__GetAutopilotResponse, wf__get_autopilot_response__init);
    sqlite3_stmt *row =
        wf_db_query(r->db,
                    "SELECT name, role, voter FROM members LEFT JOIN stand_ins ON node = name"
                    " WHERE role = ?1 OR (role > ?1 AND voter IS NOT NULL) ORDER BY name LIMIT ?2",
                    "ii", (int64_t)WF__MEMBER_ROLE__STANDBY, (int64_t)WF_MEMBERS_MAX);

    (void)q, (void)err;
    a->stand_ins = wf_reader_rows(r, WF_MEMBERS_MAX);
    a->standbys = wf_reader_rows(r, WF_MEMBERS_MAX);
    while (wf_db_next(r->db, row)) {
        const char *name = wf_arena_text(&r->arena, wf_db_text(row, 0));
        if (sqlite3_column_int(row, 1) == WF__MEMBER_ROLE__VOTER) {
            Wf__StandIn *s = WF_NEW(&r->arena, Wf__StandIn, wf__stand_in__init);
            s->node = name;
            s->voter = wf_arena_text(&r->arena, wf_db_text(row, 2));
            a->stand_ins[a->n_stand_ins++] = s;
        } else if (wf_mark(r->db, WF_MARK_MEMBER, name, "health") != WF__MEMBER_HEALTH__DOWN) {
            a->standbys[a->n_standbys++] = name;
        }
    }
    a->disabled = is_off(r->db);
    *out = &a->base;
    return WF_OK;
}
