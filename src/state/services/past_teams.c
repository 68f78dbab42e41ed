// SPDX-License-Identifier: Apache-2.0
#include "state/services/past_teams.h"

#include <string.h>

void wf_past_teams_keep(struct wf_op *op, const Wf__Service *old, const Wf__Service *s)
{
    if (!old || !wf_has_schema(op, WF_SCHEMA_9))
        return;
    // A rename gets a row too, because a deleted service no longer knows its former names.
    if (s && strcmp(old->name, s->name) == 0 && strcmp(old->team, s->team) == 0 &&
        strcmp(old->owner_team, s->owner_team) == 0)
        return;
    wf_db_run(&op->s->db, "INSERT OR IGNORE INTO past_teams VALUES(?, ?, ?, ?)", "isss", op->time,
              old->name, old->team, old->owner_team);
}

void wf_past_teams_note_request(struct wf_op *op, int64_t request, const char *user)
{
    if (wf_has_schema(op, WF_SCHEMA_9))
        wf_db_run(&op->s->db,
                  "INSERT OR IGNORE INTO request_teams SELECT ?1, ?2, ''"
                  " UNION ALL SELECT ?1, user, thing FROM named WHERE user = ?2 AND kind = ?3",
                  "isi", request, user, (int64_t)WF__CONFIG_CHANGED__THING_TEAM);
}
