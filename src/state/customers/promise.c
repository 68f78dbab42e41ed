// SPDX-License-Identifier: Apache-2.0
#include "state/customers/promise.h"

#include <sys/param.h>

#include "domain/pager/delivery/way.h"
#include "proto/time.h"
#include "state/core/due.h"
#include "state/core/events/events.h"
#include "state/core/hooks.h"
#include "state/core/db/rows.h"
#include "state/incident/incident.h"
#include "state/incident/roles.h"
#include "state/responders/muster.h"
#include "state/chat/messages/chat.h"
#include "state/contact_methods/contacts.h"
#include "state/notices/notices.h"
#include "state/status_page/status.h"
#include "state/status_page/stories.h"

enum { MINUTE_MS = 60000, REMINDER_MS = 5 * MINUTE_MS };

struct promise {
    wf_unix_ms made, due; // due is 0 if there is no promise
};

static struct promise promise_of(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc)
{
    const Wf__StatusPost *post = wf_status_newest(db, a, wf_incident_number(inc->id));
    // An incident without posts may have inherited a duplicate's.
    const Wf__Bulletin *inherited = post ? NULL : wf_story_newest(db, a, inc->id);
    struct promise p = {0};

    if (post && post->kind != WF__STATUS_KIND__RESOLVED)
        p = (struct promise){wf_timestamp_ms(post->posted_at),
                             wf_timestamp_ms(post->next_update_at)};
    else if (inherited && inherited->level != 0)
        p = (struct promise){inherited->at_ms, inherited->next_ms};
    if (*inc->duplicate_of || p.due <= wf_timestamp_ms(inc->reopened_at))
        p.due = 0;
    return p;
}

static const char *owner_of(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc)
{
    const Wf__RoleAssignment *comms = wf_role_find(inc, WF__INCIDENT_ROLE__COMMUNICATIONS, "");
    struct wf_user_row user;

    if (!comms || !wf_user_find(db, comms->holder, &user) || user.role < WF__ROLE__RESPONDER)
        return inc->commander;
    return wf_contacts_reach(db, a, comms->holder, WF__URGENCY__HIGH) ||
                   !wf_contacts_reach(db, a, inc->commander, WF__URGENCY__HIGH)
               ? comms->holder
               : inc->commander;
}

// True if a provider has accepted one of the alert's pages.
static bool page_left(struct wf_db *db, struct wf_arena *a, int64_t alert)
{
    bool left = false;
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT doc FROM told CROSS JOIN pages ON id = page WHERE alert = ?", "i", alert);

    while (!left && wf_db_next(db, q)) {
        const Wf__Page *p = wf_row_doc(db, a, &wf__page__descriptor, q);
        left = p && wf_way_left(p);
    }
    wf_db_done(q);
    return left;
}

void wf_promise_summarize(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc,
                          Wf__CustomerSummary *s)
{
    wf_unix_ms due = promise_of(db, a, inc).due;

    if (due == 0)
        return;
    s->update_due_at = wf_arena_time(a, due);
    s->update_owner = owner_of(db, a, inc);
    s->update_owner_paged = wf_mark(db, WF_MARK_OVERDUE, inc->id, s->update_owner) == due &&
                            page_left(db, a, wf_mark(db, WF_MARK_OVERDUE, inc->id, ""));
}

// --- the reminder and the page ------------------------------------------------------------------

static void remind(struct wf_op *op, const Wf__Incident *inc, const char *owner, wf_unix_ms due)
{
    struct wf_db *db = &op->s->db;
    long long minutes = MAX(1, (due - op->time + MINUTE_MS / 2) / MINUTE_MS);

    if (wf_mark(db, WF_MARK_PROMISE, inc->id, owner) == due)
        return;
    wf_mark_set(db, WF_MARK_PROMISE, inc->id, owner, due);
    const char *text = wf_arena_printf(op->arena, "%sA status update for %s is due in %lld min",
                                       inc->drill ? WF_DRILL_MARK : "", inc->id, minutes);
    const struct wf_notice *message = &(struct wf_notice){
        inc->drill ? WF__NOTICE_KIND__DRILL_UPDATE_DUE : WF__NOTICE_KIND__UPDATE_DUE,
        wf_arena_printf(op->arena, "%s: %s", text, inc->title),
        {.id = inc->id, .text = inc->title, .number = (int32_t)minutes}};
    // Somebody who takes no updates would still rather be reminded than paged.
    if (op->s->hooks->drill_may_call(op, inc, owner) &&
        !wf_notices_tell(op, owner, WF__PAGE_KIND__REMINDER, message))
        wf_notices_warn(op, owner, message);
    wf_chat_say_in(op, wf_incident_number(inc->id),
                   wf_arena_printf(op->arena, "%s (%s)", text, wf_display_name(op, owner)));
}

static void end_page(struct wf_op *op, const Wf__Incident *inc)
{
    struct wf_db *db = &op->s->db;
    int64_t call = wf_mark(db, WF_MARK_OVERDUE, inc->id, "");

    wf_marks_drop(db, WF_MARK_OVERDUE, inc->id);
    if (call == 0)
        return;
    wf_muster_dismiss(op, call, &wf_the_pager, "its cause is settled");
    wf_mark_set(db, WF_MARK_CALLS, inc->id, wf_alert_id(op->arena, call), 0);
}

static void page(struct wf_op *op, const Wf__Incident *inc, const char *owner, wf_unix_ms due)
{
    struct wf_db *db = &op->s->db;
    bool pages = op->s->hooks->drill_may_call(op, inc, owner) &&
                 wf_contacts_reach(db, op->arena, owner, WF__URGENCY__HIGH);
    Wf__Event *e = wf_event_new(op, WF__EVENT__WHAT_UPDATE_OVERDUE,
                                "The promised status update is overdue. %s %s", owner,
                                pages ? "is paged" : "cannot be paged");

    e->update_overdue = WF_NEW(op->arena, Wf__UpdateOverdue, wf__update_overdue__init);
    e->update_overdue->due_at = wf_arena_time(op->arena, due);
    e->update_overdue->owner = owner;
    e->update_overdue->paged = pages;
    wf_event_append(op, wf_incident_number(inc->id), e);
    wf_mark_set(db, WF_MARK_OVERDUE, inc->id, owner, due);
    if (!pages)
        return;
    const struct wf_muster_call call = {
        .by = &wf_the_pager,
        .whose = inc->id,
        .summary = wf_arena_printf(op->arena, "The status update for %s is overdue", inc->id),
        .kind = WF__ALERT_KIND__UPDATE_OVERDUE,
        .facts = WF_FACTS(.id = inc->id),
        .incident = inc};
    const Wf__PageReason *why = owner == inc->commander
                                    ? WF_PAGE_REASON(op->arena, COMMANDER)
                                    : WF_PAGE_REASON(op->arena, ROLE_HOLDER, .role = "Comms");
    const Wf__Alert *m = wf_muster_call(op, &call, &WF_ONE_CHOSEN(owner, why));
    wf_mark_set(db, WF_MARK_OVERDUE, inc->id, "", wf_alert_number(m->id));
}

void wf_promise_fall_due(struct wf_op *op, const char *incident)
{
    struct wf_db *db = &op->s->db;
    const Wf__Incident *inc = wf_incident_read(db, op->arena, wf_incident_number(incident), false);

    if (!inc)
        return;
    struct promise p = promise_of(db, op->arena, inc);
    const char *owner = owner_of(db, op->arena, inc);
    if (!op->s->hooks->drill_may_call(op, inc, owner))
        owner = inc->commander;
    bool overdue =
        p.due > wf_mark(db, WF_MARK_PROMISE, "", "") && p.due <= op->time && !inc->resolved_at;
    if (overdue && wf_mark(db, WF_MARK_OVERDUE, incident, owner) == p.due)
        return;
    end_page(op, inc);
    if (overdue)
        page(op, inc, owner, p.due);
    if (p.due <= op->time) {
        wf_marks_drop(db, WF_MARK_PROMISE, incident);
        return;
    }
    wf_unix_ms remind_at = p.due - MIN(REMINDER_MS, MAX(p.due - p.made, 0) / 3);
    if (remind_at <= op->time)
        remind(op, inc, owner, p.due);
    wf_due_set(op, WF_DUE_PROMISE, incident, remind_at > op->time ? remind_at : p.due);
}

void wf_promise_look(struct wf_op *op, const Wf__Incident *inc)
{
    struct wf_db *db = &op->s->db;

    if (promise_of(db, op->arena, inc).due != 0 ||
        wf_db_int(db, 0, "SELECT 1 FROM marks WHERE kind IN (?, ?) AND name = ?", "iis",
                  (int64_t)WF_MARK_PROMISE, (int64_t)WF_MARK_OVERDUE, inc->id))
        wf_due_set(op, WF_DUE_PROMISE, inc->id, op->time);
    else if (wf_due_at(db, WF_DUE_PROMISE, inc->id) != 0)
        wf_due_set(op, WF_DUE_PROMISE, inc->id, 0);
}

void wf_promises_migrated(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;

    wf_db_run(
        db, WF_DUE_INSERT "SELECT ?, 'INC-' || id, ? FROM incidents WHERE state <> 4" WF_DUE_SOONER,
        "ii", (int64_t)WF_DUE_PROMISE, op->time);
    if (wf_due_count_rows(op) > 0)
        wf_mark_set(db, WF_MARK_PROMISE, "", "", op->time);
}
