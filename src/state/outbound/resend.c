// SPDX-License-Identifier: Apache-2.0
#include "state/outbound/resend.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits/state.h"
#include "domain/pager/bulletin.h"
#include "state/auth/access.h"
#include "state/core/events/events.h"
#include "state/core/db/rows.h"
#include "state/incident/incident.h"
#include "state/incident/sitrep.h"
#include "state/incident/spooled_post.h"
#include "state/outbound/fan_out.h"
#include "state/chat/messages/chat.h"
#include "state/notices/notices.h"
#include "state/degraded/updates.h"

// Returns the declaration, change of state or sitrep that stakeholders should have received last.
static int64_t current_update(struct wf_op *op, const Wf__Incident *inc)
{
    uint64_t number = wf_incident_number(inc->id);
    const Wf__Event *sitrep =
        inc->resolved_at ? NULL : wf_sitrep_current(&op->s->db, op->arena, number);
    int64_t change = wf_db_int(
        &op->s->db, 0,
        "SELECT max(seq) FROM (SELECT seq, kind FROM events WHERE incident = ?"
        " ORDER BY seq DESC LIMIT ?) WHERE kind IN (?, ?, ?, ?)",
        "iiiiii", (int64_t)number, (int64_t)WF_SCAN_ROWS, (int64_t)WF__EVENT__WHAT_ANNOUNCED,
        (int64_t)WF__EVENT__WHAT_DECLARED, (int64_t)WF__EVENT__WHAT_STATE_CHANGED,
        // The declaration has the first severity.
        (int64_t)(wf_has_schema(op, WF_SCHEMA_7) && !inc->resolved_at ? WF__EVENT__WHAT_UPDATED
                                                                      : 0));

    return MAX(change, sitrep ? (int64_t)sitrep->seq : 0);
}

// Returns the status post that webhooks should have received last, or its edit, which is not sent.
static int64_t current_status(struct wf_op *op, const Wf__Incident *inc)
{
    const Wf__Event *e = wf_status_current(&op->s->db, op->arena, wf_incident_number(inc->id));

    return e ? (int64_t)e->seq : 0;
}

static void resend(struct wf_op *op, int64_t seq, enum wf_resent why)
{
    const Wf__Event *e = seq != 0 ? wf_event_read(&op->s->db, op->arena, (uint64_t)seq) : NULL;

    if (!e)
        return;
    if (why > wf_update_resent(&op->s->db, e->seq))
        wf_mark_set(&op->s->db, WF_MARK_RESENT, wf_due_id(op, seq), "", why);
    wf_outbound_event(op, e);
}

static void resend_unless_in_order(struct wf_op *op, const char *incident, int64_t seq,
                                   enum wf_resent why)
{
    const Wf__Event *e = wf_event_read(&op->s->db, op->arena, (uint64_t)seq);

    if (!e || e->no_quorum || !wf_resend_is_in_order(&op->s->db, incident, seq))
        resend(op, seq, why);
}

// A duplicate's last update is its merge. If the incident has ended since, that must arrive after the merge again.
static void resend_ending(struct wf_op *op, const Wf__Incident *inc, int64_t merge,
                          enum wf_resent why)
{
    struct wf_db *db = &op->s->db;

    if (!wf_has_schema(op, WF_SCHEMA_7) || !wf_incident_survivor(db, op->arena, inc)->resolved_at)
        return;
    while (*inc->duplicate_of &&
           (inc = wf_incident_read(db, op->arena, wf_incident_number(inc->duplicate_of), false))) {
        int64_t next = current_update(op, inc);
        if (next <= merge) // the merge has said that it is resolved
            return;
        resend(op, next, why);
        merge = next;
    }
}

static void report_superseded(struct wf_op *op, const Wf__Incident *inc, int64_t count)
{
    struct wf_db *db = &op->s->db;
    const char *commander = wf_incident_survivor(db, op->arena, inc)->commander;
    const char *part = WF_RESEND_AUTHOR;
    const struct wf_notice *notice = WF_NOTICE(
        POSTS_SUPERSEDED, wf_arena_printf(op->arena, "Posts to %s are superseded", inc->id),
        .id = inc->id, .number = (int32_t)count);

    wf_notices_warn(op, commander, notice);
    while ((part = wf_rows_text(db, op->arena,
                                wf_db_query(db,
                                            "SELECT part FROM marks WHERE kind = ? AND name = ?"
                                            " AND part > ? ORDER BY part",
                                            "iss", (int64_t)WF_MARK_RESEND, inc->id, part)))) {
        const char *author = part + strlen(WF_RESEND_AUTHOR);
        if (strcmp(author, commander) != 0)
            wf_notices_warn(op, author, notice);
    }
}

// The announcement channel may have heard from the cut-off server last, and no further announcement follows.
static void announce_ending(struct wf_op *op, const Wf__Incident *inc)
{
    const Wf__Incident *survivor = wf_incident_survivor(&op->s->db, op->arena, inc);
    const char *names = wf_bulletin_list(op->arena, inc->provisional_ids, inc->n_provisional_ids);

    if (!wf_has_schema(op, WF_SCHEMA_7) || !op->s->chat || !survivor->resolved_at ||
        inc->visibility || inc->drill)
        return;
    wf_chat_tell_all(op, "",
                     wf_arena_printf(op->arena,
                                     "%s%s%s%s is resolved. Messages marked \"no quorum\" may be "
                                     "out of date.",
                                     inc->id, *names ? " (also announced as " : "", names,
                                     *names ? ")" : ""));
}

static void tell_channels(struct wf_op *op, const Wf__Incident *inc)
{
    const char *state = inc->resolved_at
                            ? "resolved"
                            : wf_arena_printf(op->arena, "open, and its commander is %s",
                                              wf_display_name(op, inc->commander));

    if (*inc->duplicate_of)
        state = wf_arena_printf(op->arena, "merged into %s", inc->duplicate_of);
    wf_chat_say_in(op, wf_incident_number(inc->id),
                   wf_arena_printf(op->arena,
                                   "%s%s is %s. Messages marked \"no quorum\" may be out of date.",
                                   inc->drill ? WF_DRILL_MARK : "", inc->id, state));
}

void wf_resend_fall_due(struct wf_op *op, const char *incident)
{
    struct wf_db *db = &op->s->db;
    const Wf__Incident *inc = wf_incident_read(db, op->arena, wf_incident_number(incident), false);
    int64_t sent = wf_mark(db, WF_MARK_RESEND, incident, "");
    int64_t superseded = wf_mark(db, WF_MARK_RESEND, incident, WF_RESEND_SUPERSEDED);

    if (!inc)
        return;
    int64_t update = current_update(op, inc), status = current_status(op, inc);
    enum wf_resent why = sent == WF_RESEND_ALWAYS ? WF_RESENT_AS_NEWS : WF_RESENT_FOR_ORDER;
    if (sent < update) {
        if (update > wf_mark(db, WF_MARK_RESEND, incident, WF_RESEND_SEEN_UPDATE))
            resend_unless_in_order(op, incident, update, why);
        tell_channels(op, inc);
        announce_ending(op, inc);
    }
    resend_ending(op, inc, update, why);
    if (sent < status && status > wf_mark(db, WF_MARK_RESEND, incident, WF_RESEND_SEEN_STATUS))
        resend_unless_in_order(op, incident, status, why);
    if (superseded > 0)
        report_superseded(op, inc, superseded);
    wf_marks_drop(db, WF_MARK_RESEND, incident);
}
