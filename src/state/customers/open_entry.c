// SPDX-License-Identifier: Apache-2.0
#include "state/customers/open_entry.h"

#include <string.h>

#include "proto/time.h"
#include "state/core/due.h"
#include "state/core/db/rows.h"
#include "state/incident/incident.h"
#include "state/incident/roles.h"
#include "state/notices/notices.h"
#include "state/status_page/site.h"
#include "state/status_page/stories.h"

enum { FIRST_MS = 15 * 60000, SECOND_MS = 4 * 3600000, DAY_MS = 86400000 };

// Returns the newest update of the entry if customers see the resolved incident as ongoing, or NULL.
static const Wf__Bulletin *left_open(struct wf_op *op, const Wf__Incident *inc)
{
    struct wf_db *db = &op->s->db;

    if (!inc->resolved_at || *inc->duplicate_of || !wf_site_read(db, op->arena))
        return NULL;
    const Wf__Bulletin *last = wf_story_newest(db, op->arena, inc->id);
    return last && last->level != 0 ? last : NULL;
}

static wf_unix_ms next_reminder(const struct wf_op *op, const Wf__Incident *inc)
{
    wf_unix_ms resolved = wf_timestamp_ms(inc->resolved_at);
    int64_t age = op->time - resolved;

    if (age < FIRST_MS)
        return resolved + FIRST_MS;
    return resolved + (age < SECOND_MS ? SECOND_MS : (age / DAY_MS + 1) * DAY_MS);
}

void wf_open_entry_look(struct wf_op *op, const Wf__Incident *inc)
{
    if (!wf_has_schema(op, WF_SCHEMA_8))
        return;
    if (left_open(op, inc))
        wf_due_by(op, WF_DUE_OPEN_ENTRY, inc->id, next_reminder(op, inc));
    else if (wf_due_at(&op->s->db, WF_DUE_OPEN_ENTRY, inc->id) != 0)
        wf_due_set(op, WF_DUE_OPEN_ENTRY, inc->id, 0);
}

void wf_open_entry_fall_due(struct wf_op *op, const char *incident)
{
    uint64_t number = wf_incident_number(incident);
    const Wf__Incident *inc = wf_incident_read(&op->s->db, op->arena, number, false);
    const Wf__Bulletin *entry = inc ? left_open(op, inc) : NULL;

    if (!entry)
        return;
    const Wf__RoleAssignment *comms = wf_role_find(inc, WF__INCIDENT_ROLE__COMMUNICATIONS, "");
    const char *text = wf_arena_printf(
        op->arena, "%s is resolved, but the status page still shows it as ongoing", inc->id);
    // The heading is public, unlike the title of a private incident.
    const struct wf_notice *reminder =
        WF_NOTICE(STATUS_ENTRY_OPEN, text, .id = inc->id, .text = entry->title,
                  .starts_at = inc->resolved_at);
    wf_notices_assigned(op, inc->commander, reminder);
    if (comms && *comms->holder && strcmp(comms->holder, inc->commander) != 0)
        wf_notices_assigned(op, comms->holder, reminder);
    wf_due_set(op, WF_DUE_OPEN_ENTRY, inc->id, next_reminder(op, inc));
}

void wf_open_entries_migrated(struct wf_op *op)
{
    wf_db_run(&op->s->db,
              WF_DUE_INSERT "SELECT ?, 'INC-' || max(i.id), ? FROM stories s"
                            " CROSS JOIN incidents i ON i.id = CAST(substr(owner, 5) AS INTEGER)"
                            " WHERE level >= ? AND owner LIKE 'INC-%' AND resolved_at IS NOT NULL"
                            " GROUP BY commander" WF_DUE_SOONER,
              "iii", (int64_t)WF_DUE_OPEN_ENTRY, op->time + FIRST_MS,
              (int64_t)WF__STORY_LEVEL__INVESTIGATING);
    wf_due_count_rows(op);
}
