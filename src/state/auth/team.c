// SPDX-License-Identifier: Apache-2.0
#include <string.h>

#include "base/limits/state.h"
#include "state/auth/groups.h"
#include "state/core/due.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/things.h"
#include "watchfire/v1/team.pb-c.h"

static void check(struct wf_op *op, ProtobufCMessage *thing)
{
    Wf__Team *t = (Wf__Team *)thing;

    wf_need_names_up_to(op, "members", t->members, t->n_members,
                        wf_raised_limit(op, WF_LIST_MAX, WF_TEAM_MEMBERS_MAX));
    wf_need_line(op, "chat_channel", t->chat_channel, 0, WF_CHANNEL_MAX);
}

// For state/accounts/successors.h. Call it after the team is stored.
static void note_leavers(struct wf_op *op, const char *team, const char *const *members, size_t n)
{
    struct wf_db *db = &op->s->db;

    for (size_t i = 0; i < n; i++)
        if (wf_db_int(db, 0,
                      "SELECT 1 FROM users WHERE name = ?1 AND NOT EXISTS"
                      " (SELECT 1 FROM named WHERE user = ?1 AND kind = ?2 AND thing = ?3)",
                      "sis", members[i], (int64_t)WF__CONFIG_CHANGED__THING_TEAM, team))
            wf_mark_set(db, WF_MARK_LEFT_TEAM, members[i], team, op->time);
}

// A restriction, and who is a member, decide which silences apply to the team's services
// (state/services/restriction.h). The team may also own a service that another team restricts.
static void changed(struct wf_op *op, const void *before, const void *after)
{
    const Wf__Team *old = before, *team = after;
    struct wf_db *db = &op->s->db;
    bool was = old && old->restricted, is = team && team->restricted;

    if (old && team && wf_has_schema(op, WF_SCHEMA_9)) {
        note_leavers(op, team->name, old->members, old->n_members);
        note_leavers(op, team->name, old->synced_members, old->n_synced_members);
    }
    if (was != is)
        wf_mark_set(db, WF_MARK_RESTRICTED, (team ? team : old)->name, "", is);
    // The team's owner is the account owner of its key customers (state/customers/affected.h).
    if (old && team && strcmp(old->manager, team->manager) != 0 &&
        wf_db_int(db, 0, "SELECT 1 FROM named WHERE user = 'team/' || ? AND kind = ?", "si",
                  team->name, (int64_t)WF__CONFIG_CHANGED__THING_CUSTOMER))
        wf_due_by(op, WF_DUE_CUSTOMERS, "", op->time);
    if (!old || !team || !wf_has_schema(op, WF_SCHEMA_4) ||
        !wf_db_int(db, 0, "SELECT 1 FROM silences", "") ||
        !(was ||
          wf_db_int(db, 0, "SELECT 1 FROM marks WHERE kind = ?", "i", (int64_t)WF_MARK_RESTRICTED)))
        return;
    wf_db_run(db,
              WF_DUE_INSERT "SELECT ?, thing, ? FROM named WHERE user = 'team/' || ?"
                            " AND kind = ?" WF_DUE_SOONER,
              "iisi", (int64_t)WF_DUE_ALERTS, op->time, team->name,
              (int64_t)WF__CONFIG_CHANGED__THING_SERVICE);
    wf_due_count_rows(op);
}

static bool may_go(struct wf_op *op, const char *name)
{
    if (wf_has_schema(op, WF_SCHEMA_9) &&
        wf_db_int(&op->s->db, 0, "SELECT 1 FROM actions WHERE team = ? AND state <= 1", "s", name))
        return wf_refuse(
            op, WF_FAILED_PRECONDITION, WF_WHY_IN_USE,
            "the team %s has open action items: close them, or give them to another team",
            wf_named(op, "team", name));
    return wf_need_unmapped_team(op, name);
}

const struct wf_kind wf_kind_team = {
    .service = &wf__team_service__descriptor,
    .type = &wf__team__descriptor,
    .names = {{.field = "manager"}, {.field = "members"}, {.field = "synced_members"}},
    .check = check,
    .changed = changed,
    .may_go = may_go,
};
