// SPDX-License-Identifier: Apache-2.0
#include "state/postmortems/actions.h"

#include <string.h>

#include "base/limits/state.h"
#include "base/text/date.h"
#include "domain/pager/due_date.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/core/due.h"
#include "state/core/events/events.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/resources/display_names.h"
#include "state/core/resources/things.h"
#include "state/core/resources/update.h"
#include "state/incident/incident.h"
#include "state/incident/tasks.h"
#include "state/notices/notices.h"
#include "state/postmortems/postmortem.h"
#include "state/trackers/tickets.h"

enum { PER_INCIDENT = 1000, DAY = 24 * 3600 * 1000, DAYS_AHEAD = 2 * 366 };
_Static_assert(WF_ACTIONS_MAX < PER_INCIDENT, "ids of two incidents' actions would meet");

static int64_t id_of(uint64_t incident, uint32_t number)
{
    return (int64_t)incident * PER_INCIDENT + number;
}

int64_t wf_action_id(const Wf__Action *x)
{
    return id_of(wf_incident_number(x->incident_id), x->number);
}

static const char *due_date(struct wf_arena *a, const Wf__Action *x, const char *format)
{
    return wf_arena_text(a, WF_UTC_TEXT(wf_due_date_of(x), format));
}

// Action items from before schema 10 were stored without their date.
void wf_action_complete(struct wf_db *db, struct wf_arena *a, Wf__Action *x)
{
    wf_ticket_complete(db, wf_action_id(x), x);
    if (!*x->due_date)
        x->due_date = due_date(a, x, WF_DUE_DATE_FORMAT);
}

Wf__Action *wf_action_read(struct wf_db *db, struct wf_arena *a, int64_t id)
{
    Wf__Action *x = wf_rows_doc(db, a, &wf__action__descriptor,
                                wf_db_query(db, "SELECT doc FROM actions WHERE id = ?", "i", id));

    if (x && wf_schema_version(db) >= WF_SCHEMA_10)
        wf_action_complete(db, a, x);
    else if (x)
        wf_ticket_complete(db, id, x);
    return x;
}

void wf_action_store(struct wf_op *op, const Wf__Action *x)
{
    struct wf_bytes doc = wf_row_pack(op->arena, &x->base);

    wf_db_run(&op->s->db,
              "REPLACE INTO actions(id, state, owner, due_at, doc) VALUES(?, ?, ?, ?, ?)", "iisib",
              wf_action_id(x), x->overdue ? 0 : (int64_t)x->state, x->owner,
              wf_timestamp_ms(x->due_at), doc.data, doc.len);
    if (wf_has_schema(op, WF_SCHEMA_9))
        wf_db_run(&op->s->db, "UPDATE actions SET team = ?, closed_at = ? WHERE id = ?", "sii",
                  x->team, x->closed_at ? wf_timestamp_ms(x->closed_at) : 0, wf_action_id(x));
    if (wf_has_schema(op, WF_SCHEMA_10) && x->task_number != 0)
        wf_task_follow_action(op, x);
}

void wf_action_record(struct wf_op *op, Wf__Action *x, Wf__ActionChange change, const char *text)
{
    Wf__Event *e = wf_event_new(op, WF__EVENT__WHAT_ACTION, "%s", text);

    e->action = wf_arena_clone(op->arena, &x->base);
    if (wf_has_schema(op, WF_SCHEMA_9))
        e->action->change = change;
    wf_event_append(op, wf_incident_number(x->incident_id), e);
    wf_action_store(op, x);
}

// did: "Ada added".
static const char *sentence(struct wf_op *op, const Wf__Action *x, const char *did)
{
    char date[WF_RFC3339_SIZE];

    return wf_arena_printf(
        op->arena, "%s action %u (%s, by %.10s): %s", did, x->number,
        *x->owner ? wf_display_name(op, x->owner) : wf_arena_printf(op->arena, "team %s", x->team),
        *x->due_date ? x->due_date : wf_rfc3339(wf_timestamp_ms(x->due_at), date), x->title);
}

static const char *by_caller(struct wf_op *op, const Wf__Action *x, const char *did)
{
    return sentence(op, x, wf_arena_printf(op->arena, "%s %s", op->display, did));
}

// Like wf_action_record(), for a change that may affect the reminders.
static void record_and_remind(struct wf_op *op, Wf__Action *x, Wf__ActionChange change,
                              const char *text)
{
    bool open = x->state == WF__ACTION_STATE__OPEN;
    wf_unix_ms due = wf_timestamp_ms(x->due_at);

    x->overdue = open && due <= op->time;
    wf_action_record(op, x, change, text);
    wf_due_set(op, WF_DUE_ACTION, wf_due_id(op, wf_action_id(x)),
               !open        ? 0
               : x->overdue ? op->time + DAY
                            : due);
}

void wf_action_record_state(struct wf_op *op, Wf__Action *x, const char *text)
{
    x->closed_at = x->state == WF__ACTION_STATE__OPEN ? NULL : wf_arena_time(op->arena, op->time);
    record_and_remind(op, x,
                      x->state == WF__ACTION_STATE__OPEN   ? WF__ACTION_CHANGE__REOPENED
                      : x->state == WF__ACTION_STATE__DONE ? WF__ACTION_CHANGE__DONE
                                                           : WF__ACTION_CHANGE__DROPPED,
                      text);
}

static bool is_of_drill(struct wf_op *op, const Wf__Action *x)
{
    return wf_db_int(&op->s->db, 0, "SELECT 1 FROM drills WHERE incident = ?", "i",
                     (int64_t)wf_incident_number(x->incident_id));
}

// Returns the action's owner, or else its team's.
static const char *person_of(struct wf_op *op, const Wf__Action *x)
{
    const Wf__Team *team =
        *x->owner ? NULL : (void *)wf_thing_find(&op->s->db, op->arena, &wf_kind_team, x->team);

    return team ? team->manager : x->owner;
}

// A team's owner reads whose action it is.
static const char *notice_title(struct wf_op *op, const Wf__Action *x)
{
    return *x->owner ? x->title
                     : wf_arena_printf(op->arena, "%s (team %s)", x->title,
                                       wf_display_name_of(&op->s->db, op->arena, "team", x->team));
}

static void notify_owner(struct wf_op *op, const Wf__Action *x)
{
    char due[WF_RFC3339_SIZE];
    const char *text = wf_arena_printf(
        op->arena, "%s assigned you action item %u of %s, due %s: %s", op->actor->name, x->number,
        x->incident_id, wf_rfc3339(wf_timestamp_ms(x->due_at), due), x->title);

    wf_notices_assigned(op, person_of(op, x),
                        WF_NOTICE(ACTION_ASSIGNED, text, .user = op->actor->name,
                                  .id = x->incident_id, .text = notice_title(op, x),
                                  .detail = *x->due_date ? due_date(op->arena, x, "%-d %b") : "",
                                  .ends_at = x->due_at, .drill = is_of_drill(op, x)));
}

void wf_action_tell_refusal(struct wf_op *op, const Wf__Action *x)
{
    const char *text = wf_arena_printf(op->arena, "Action item %u of %s has no ticket yet: %s",
                                       x->number, x->incident_id, x->ticket->problem);

    wf_notices_assigned(op, person_of(op, x),
                        WF_NOTICE(TICKET_REFUSED, text, .id = x->incident_id,
                                  .other_id = x->ticket->tracker, .text = notice_title(op, x),
                                  .detail = x->ticket->problem, .drill = is_of_drill(op, x)));
}

enum { TITLE = 1, OWNER = 2, DUE_AT = 4, STATE = 8, TEAM = 16 };

static const char *due_date_problem(const struct wf_op *op, wf_unix_ms due)
{
    if (!wf_has_schema(op, WF_SCHEMA_9)) // old logs replay to the same refusal
        return "due_at must be within the next two years";
    return due <= op->time ? "the due date is in the past: choose a later date"
                           : "the due date is more than two years away: choose an earlier date";
}

static void check_owners(struct wf_op *op, const Wf__Action *x, uint32_t fields)
{
    bool reopened = (fields & STATE) && x->state == WF__ACTION_STATE__OPEN;

    if (wf_has_schema(op, WF_SCHEMA_9) && !*x->owner && !*x->team)
        wf_refuse_field(op, WF_WHY_REQUIRED, "owner", 0, "an action item needs an owner or a team");
    else if ((fields & OWNER) && (*x->owner || !*x->team) &&
             wf_need_line(op, "owner", x->owner, 1, WF_USER_NAME_MAX))
        wf_need_recipient(op, "owner", x->owner, WF__INCIDENT_ROLE__SCRIBE);
    // The team of a closed action may have been deleted.
    if (*x->team && ((fields & TEAM) || (!*x->owner && (reopened || (fields & OWNER)))))
        wf_need_thing(op, &wf_kind_team, "team", x->team);
}

static void check(struct wf_op *op, Wf__Action *x, uint32_t fields)
{
    wf_unix_ms due = wf_timestamp_ms(x->due_at);

    wf_need_line(op, "title", x->title, 1, WF_TITLE_MAX);
    check_owners(op, x, fields);
    if ((fields & DUE_AT) && wf_need_message(op, "due_at", x->due_at) &&
        (due <= op->time || due > op->time + (int64_t)DAYS_AHEAD * DAY))
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "due_at", 0, "%s", due_date_problem(op, due));
    if (x->state == WF__ACTION_STATE__UNSPECIFIED)
        wf_refuse_field(op, WF_WHY_REQUIRED, "state", 0, "state is missing");
    x->due_at = wf_arena_time(op->arena, due);
}

// Sets the date after a change of due_at. `given` is the request's due_date.
static void set_due_date(struct wf_op *op, Wf__Action *x, const char *given)
{
    if (!wf_has_schema(op, WF_SCHEMA_10) || !wf_fits(op))
        return;
    op->within = "";
    if (*given && !wf_due_date_fits(given, wf_timestamp_ms(x->due_at)))
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "due_date", 0,
                        "due_date must be the date of due_at in your time zone, such as %s",
                        WF_UTC_TEXT(wf_timestamp_ms(x->due_at), WF_DUE_DATE_FORMAT));
    x->due_date = given;
    x->due_date = due_date(op->arena, x, WF_DUE_DATE_FORMAT);
}

bool wf_action_prepare(struct wf_op *op, Wf__Action *x, uint32_t skip, const char *within)
{
    int64_t first = id_of(wf_incident_number(x->incident_id), 0);

    x->number =
        1 + skip +
        (uint32_t)wf_db_int(&op->s->db, 0, "SELECT count(*) FROM actions WHERE id > ? AND id < ?",
                            "ii", first, first + PER_INCIDENT);
    x->state = WF__ACTION_STATE__OPEN;
    if (wf_has_schema(op, WF_SCHEMA_9))
        x->created_at = wf_arena_time(op->arena, op->time);
    op->within = within;
    check(op, x, OWNER | TEAM | DUE_AT);
    if (x->number > WF_ACTIONS_MAX && skip > 0)
        wf_refuse(op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY,
                  "%s has room for %u more action items: choose fewer tasks", x->incident_id, skip);
    else if (x->number > WF_ACTIONS_MAX)
        wf_refuse_at(op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY, "title", WF_ACTIONS_MAX,
                     "%s has %d actions: change one that is not needed", x->incident_id,
                     WF_ACTIONS_MAX);
    set_due_date(op, x, x->due_date);
    return wf_fits(op);
}

void wf_action_create(struct wf_op *op, Wf__Action *x)
{
    const char *text = by_caller(op, x, "added");

    if (wf_has_schema(op, WF_SCHEMA_10) && x->task_number != 0)
        text = wf_arena_printf(op->arena, "%s made task %u due on %s: %s", op->display,
                               x->task_number, x->due_date, x->title);
    else if (wf_has_schema(op, WF_SCHEMA_10))
        x->task_number = wf_task_next_number(&op->s->db, wf_incident_number(x->incident_id));
    record_and_remind(op, x, WF__ACTION_CHANGE__CREATED, text);
    if (x->ticket)
        wf_ticket_begin(op, wf_action_id(x), x->ticket);
    notify_owner(op, x);
}

void wf_action_add(struct wf_op *op, const Wf__AddActionRequest *r)
{
    const Wf__Postmortem *p = wf_postmortem_load(op, "incident_id", r->incident_id);
    Wf__Action *x = WF_NEW(op->arena, Wf__Action, wf__action__init);

    if (!p || !wf_need_message(op, "action", r->action))
        return;
    if (r->no_ticket && (*r->tracker || *r->ticket)) {
        wf_refuse_field(
            op, WF_WHY_OUT_OF_RANGE, "no_ticket", 0,
            "the request names a tracker or a ticket, and asks for no ticket: choose one");
        return;
    }
    x->incident_id = p->incident_id;
    x->title = r->action->title;
    x->owner = r->action->owner;
    x->team = r->action->team;
    x->due_at = r->action->due_at;
    x->due_date = r->due_date;
    if (!wf_action_prepare(op, x, 0, "action."))
        return;
    if (wf_has_schema(op, WF_SCHEMA_9) && !r->no_ticket)
        x->ticket = wf_ticket_plan(op, op->incident, x,
                                   (struct wf_ticket_wish){r->tracker, r->ticket, false});
    if (!wf_fits(op))
        return;
    wf_action_create(op, x);
    WF_ANSWER(op, Wf__AddActionResponse, wf__add_action_response__init)->action = x;
}

Wf__Action *wf_need_action(struct wf_op *op, const char *incident_id, const char *field,
                           uint32_t number)
{
    uint64_t incident = wf_need_incident(op, incident_id);
    Wf__Action *x = incident != 0 && number < PER_INCIDENT
                        ? wf_action_read(&op->s->db, op->arena, id_of(incident, number))
                        : NULL;

    if (incident != 0 && !x)
        wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_ACTION, field, 0, "%s has no action %u",
                     incident_id, number);
    return x;
}

void wf_action_update(struct wf_op *op, const Wf__UpdateActionRequest *r)
{
    const char *const fields[] = {
        "title", "owner", "due_at", "state", wf_has_schema(op, WF_SCHEMA_9) ? "team" : NULL, NULL};
    Wf__Action *x;

    if (wf_need_incident(op, r->incident_id) == 0 || !wf_need_message(op, "action", r->action) ||
        !(x = wf_need_action(op, r->incident_id, "action.number", r->action->number)))
        return;
    uint32_t changed = (uint32_t)wf_update(op, &x->base, &r->action->base, r->update_mask, fields);
    op->within = "action.";
    check(op, x, changed);
    if (changed & DUE_AT)
        set_due_date(op, x, r->due_date);
    if (!wf_fits(op) ||
        !wf_need_change(op, changed != 0,
                        wf_arena_printf(op->arena, "action %u of %s", x->number, r->incident_id)))
        return;
    if (changed & STATE)
        wf_action_record_state(op, x,
                               by_caller(op, x,
                                         x->state == WF__ACTION_STATE__OPEN   ? "reopened"
                                         : x->state == WF__ACTION_STATE__DONE ? "finished"
                                                                              : "dropped"));
    else
        record_and_remind(op, x, WF__ACTION_CHANGE__UPDATED, by_caller(op, x, "changed"));
    wf_ticket_push(op, wf_action_id(x), x,
                   (changed & STATE ? WF_PUSH_STATE : 0) | (changed & TITLE ? WF_PUSH_TITLE : 0) |
                       (changed & OWNER ? WF_PUSH_OWNER : 0) |
                       (changed & DUE_AT ? WF_PUSH_DUE_DATE : 0));
    if ((changed & (OWNER | STATE | (*x->owner ? 0 : TEAM))) && x->state == WF__ACTION_STATE__OPEN)
        notify_owner(op, x);
    WF_ANSWER(op, Wf__UpdateActionResponse, wf__update_action_response__init)->action = x;
}

void wf_action_fall_due(struct wf_op *op, const char *id)
{
    Wf__Action *x = wf_action_read(&op->s->db, op->arena, wf_due_number(id));

    if (!x || x->state != WF__ACTION_STATE__OPEN)
        return;
    if (wf_timestamp_ms(x->due_at) > op->time) { // time was set back
        wf_due_set(op, WF_DUE_ACTION, id, wf_timestamp_ms(x->due_at));
        return;
    }
    if (!x->overdue) {
        x->overdue = true;
        wf_action_record(op, x, WF__ACTION_CHANGE__OVERDUE, sentence(op, x, "Overdue:"));
    }
    const char *text = wf_arena_printf(
        op->arena, "Your action is overdue: %s. If it is done: watchfire action done %s %u",
        x->title, x->incident_id, x->number);
    wf_notices_tell(op, person_of(op, x), WF__PAGE_KIND__REMINDER,
                    WF_NOTICE(ACTION_OVERDUE, text, .id = x->incident_id,
                              .text = notice_title(op, x), .drill = is_of_drill(op, x)));
    wf_due_set(op, WF_DUE_ACTION, id, op->time + 7LL * DAY);
}

void wf_actions_migrated(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;
    struct wf_arena_mark mark = wf_arena_here(op->arena);

    for (int64_t id = 0;
         (id = wf_db_int(db, 0, "SELECT id FROM actions WHERE id > ? AND state > ? ORDER BY id",
                         "ii", id, (int64_t)WF__ACTION_STATE__OPEN));) {
        const Wf__Action *x = wf_action_read(db, op->arena, id);
        if (x)
            wf_action_store(op, x);
        wf_arena_back(op->arena, mark);
    }
}

// Converting closed the task. If somebody has reopened it since, it is separate work, and may have been converted again.
static bool continues_its_task(struct wf_db *db, uint64_t incident, const Wf__Action *x)
{
    return wf_db_int(db, 0,
                     "SELECT 1 FROM tasks WHERE incident = ? AND number = ? AND closed = 1"
                     " AND moved_to = 0 AND action_number = 0",
                     "ii", (int64_t)incident, (int64_t)x->task_number);
}

void wf_actions_become_tasks(struct wf_op *op)
{
    struct wf_db *db = &op->s->db;
    struct wf_arena_mark mark = wf_arena_here(op->arena);

    for (int64_t id = 0;
         (id = wf_db_int(db, 0, "SELECT id FROM actions WHERE id > ? ORDER BY id", "i", id));) {
        Wf__Action *x = wf_action_read(db, op->arena, id);
        if (x && !continues_its_task(db, (uint64_t)id / PER_INCIDENT, x))
            x->task_number = wf_task_next_number(db, (uint64_t)id / PER_INCIDENT);
        if (x)
            wf_action_store(op, x);
        wf_arena_back(op->arena, mark);
    }
}

// --- reading ------------------------------------------------------------------------------------

size_t wf_actions_of(struct wf_db *db, struct wf_arena *a, uint64_t incident, Wf__Action ***out)
{
    sqlite3_stmt *q = wf_db_query(db, "SELECT doc FROM actions WHERE id > ? AND id < ? ORDER BY id",
                                  "ii", id_of(incident, 0), id_of(incident + 1, 0));
    size_t n = 0;

    *out = wf_arena_calloc(a, WF_ACTIONS_MAX, sizeof **out);
    while (n < WF_ACTIONS_MAX && wf_db_next(db, q))
        if (((*out)[n] = wf_row_doc(db, a, &wf__action__descriptor, q)))
            n++;
    wf_db_done(q);
    for (size_t i = 0; i < n; i++)
        wf_action_complete(db, a, (*out)[i]);
    return n;
}

void wf_task_describe(struct wf_db *db, struct wf_arena *a, uint64_t incident, Wf__Task *t)
{
    uint32_t number = wf_task_action(db, incident, t->number);
    const Wf__Action *x = number != 0 ? wf_action_read(db, a, id_of(incident, number)) : NULL;

    if (!x)
        return;
    t->action_number = number;
    t->due_date = x->due_date;
    t->overdue = x->overdue;
    t->team = x->team;
    t->ticket = x->ticket ? x->ticket->key : "";
}

size_t wf_tasks_described(struct wf_db *db, struct wf_arena *a, uint64_t incident, Wf__Task ***out)
{
    size_t n = wf_tasks_open(db, a, incident, out);

    for (size_t i = 0; i < n; i++)
        wf_task_describe(db, a, incident, (*out)[i]);
    return n;
}
