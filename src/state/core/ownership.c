// SPDX-License-Identifier: Apache-2.0
#include "state/core/ownership.h"

#include "proto/fields.h"
#include "state/core/actors.h"

bool wf_team_has(struct wf_db *db, const char *team, const char *user)
{
    return *team &&
           wf_db_int(db, 0, "SELECT 1 FROM named WHERE user = ? AND kind = ? AND thing = ?", "sis",
                     user, (int64_t)WF__CONFIG_CHANGED__THING_TEAM, team);
}

bool wf_caller_in_team(struct wf_op *op, const char *team)
{
    return op->actor->kind == WF__ACTOR_KIND__USER &&
           wf_team_has(&op->s->db, team, op->actor->name);
}

bool wf_caller_owns(struct wf_op *op, const ProtobufCMessage *resource)
{
    return wf_is(op, wf_field_text(resource, "manager")) ||
           wf_caller_in_team(op, wf_field_text(resource, "owner_team"));
}
