// SPDX-License-Identifier: Apache-2.0
// A server's status and actions, by the cluster's record. The leader decides a change of members by who answers at
// that moment (cluster/replication/node/membership.c), so only two of its refusals are known beforehand.
#include "query/actions/trial.h"
#include "state/core/db/rows.h"
#include "state/core/refuse.h"
#include "state/members/invitations.h"

static const char *status_of(struct wf_db *db, const char *name, int64_t role)
{
    if (wf_liveness_is_down(db, name))
        return "down";
    return role == WF__MEMBER_ROLE__VOTER     ? "voter"
           : role == WF__MEMBER_ROLE__STANDBY ? "standby"
                                              : "spare";
}

// The only voter is the leader, and has nobody to hand over to.
static bool check_remove(struct wf_op *op, const char *name, int64_t role)
{
    return role != WF__MEMBER_ROLE__VOTER ||
           wf_db_int(&op->s->db, 0, "SELECT count(*) FROM members WHERE role = ?", "i", role) > 1 ||
           wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_IS_LEADER,
                     "%s is the only voter: replace it, or promote another server first", name);
}

static bool check_promote(struct wf_op *op, const char *name)
{
    return !wf_liveness_is_down(&op->s->db, name) ||
           wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_NOT_ANSWERING,
                     "%s is not answering; start it, or check its log", name);
}

bool wf_try_server(struct wf_trial *t, const char *name)
{
    struct wf_op *op = &t->op;
    int64_t role = wf_db_int(&op->s->db, 0, "SELECT role FROM members WHERE name = ?", "s", name);

    if (role == 0)
        return false;
    t->out->status = status_of(&op->s->db, name, role);
    WF_TRY_ACTION(t, "invite", INVITE_MEMBER, wf_need_inviter(op) && wf_need_member_room(op));
    WF_TRY_ACTION(t, "set_second_address", SET_SECOND_ADDRESS, true);
    WF_TRY_ACTION(t, "remove", REMOVE_MEMBER, check_remove(op, name, role));
    if (role != WF__MEMBER_ROLE__VOTER)
        WF_TRY_ACTION(t, "promote", ASSIGN_MEMBER, check_promote(op, name));
    return true;
}
