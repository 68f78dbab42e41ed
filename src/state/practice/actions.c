// SPDX-License-Identifier: Apache-2.0
#include "state/practice/actions.h"

#include "base/limits/state.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/core/due.h"
#include "state/core/events/events.h"
#include "state/core/queries/page.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/update.h"
#include "state/incident/incident.h"
#include "state/paging/delivery/notices.h"
#include "state/practice/postmortem.h"

enum { PER_INCIDENT = 1000, DAY = 24 * 3600 * 1000, DAYS_AHEAD = 2 * 366 };
_Static_assert(WF_ACTIONS_MAX < PER_INCIDENT, "ids of two incidents' actions would meet");

static int64_t id_of(uint64_t incident, uint32_t number)
{
    return (int64_t)incident * PER_INCIDENT + number;
}

static Wf__Action *read_row(struct wf_op *op, int64_t id)
{
    return wf_rows_doc(&op->s->db, op->arena, &wf__action__descriptor,
                       wf_db_query(&op->s->db, "SELECT doc FROM actions WHERE id = ?", "i", id));
}

// Stores the action and appends its event. did: "Ada added".
static void tell(struct wf_op *op, Wf__Action *x, const char *did)
{
    uint64_t incident = wf_incident_number(x->incident_id);
    struct wf_bytes doc = wf_row_pack(op->arena, &x->base);
    char date[WF_RFC3339_SIZE];
    Wf__Event *e = wf_event_new(op, WF__EVENT__WHAT_ACTION, "%s action %u (%s, by %.10s): %s", did,
                                x->number, wf_display_name(op, x->owner),
                                wf_rfc3339(wf_timestamp_ms(x->due_at), date), x->title);

    e->action = x;
    wf_event_append(op, incident, e);
    wf_db_run(&op->s->db, "REPLACE INTO actions VALUES(?, ?, ?, ?, ?)", "iisib",
              id_of(incident, x->number), x->overdue ? 0 : (int64_t)x->state, x->owner,
              wf_timestamp_ms(x->due_at), doc.data, doc.len);
}

// Like tell(), for what the caller did.
static void changed_by_caller(struct wf_op *op, Wf__Action *x, const char *did)
{
    bool open = x->state == WF__ACTION_STATE__OPEN;
    wf_unix_ms due = wf_timestamp_ms(x->due_at);

    x->overdue = open && due <= op->time;
    tell(op, x, wf_arena_printf(op->arena, "%s %s", op->display, did));
    wf_due_set(op, WF_DUE_ACTION,
               wf_due_id(op, id_of(wf_incident_number(x->incident_id), x->number)),
               !open        ? 0
               : x->overdue ? op->time + DAY
                            : due);
}

static bool is_of_drill(struct wf_op *op, const Wf__Action *x)
{
    return wf_db_int(&op->s->db, 0, "SELECT 1 FROM drills WHERE incident = ?", "i",
                     (int64_t)wf_incident_number(x->incident_id));
}

static void notify_owner(struct wf_op *op, const Wf__Action *x)
{
    char due[WF_RFC3339_SIZE];
    const char *text = wf_arena_printf(
        op->arena, "%s assigned you action item %u of %s, due %s: %s", op->actor->name, x->number,
        x->incident_id, wf_rfc3339(wf_timestamp_ms(x->due_at), due), x->title);

    wf_notices_assigned(op, x->owner,
                        WF_NOTICE(ACTION_ASSIGNED, text, .user = op->actor->name,
                                  .id = x->incident_id, .text = x->title, .ends_at = x->due_at,
                                  .drill = is_of_drill(op, x)));
}

enum { TITLE = 1, OWNER = 2, DUE_AT = 4, STATE = 8 };

static const char *due_date_problem(const struct wf_op *op, wf_unix_ms due)
{
    if (!wf_has_schema(op, WF_SCHEMA_9)) // old logs replay to the same refusal
        return "due_at must be within the next two years";
    return due <= op->time ? "the due date is in the past: choose a later date"
                           : "the due date is more than two years away: choose an earlier date";
}

static void check(struct wf_op *op, Wf__Action *x, uint32_t fields)
{
    wf_unix_ms due = wf_timestamp_ms(x->due_at);

    op->within = "action.";
    wf_need_line(op, "title", x->title, 1, WF_TITLE_MAX);
    if ((fields & OWNER) && wf_need_line(op, "owner", x->owner, 1, WF_USER_NAME_MAX))
        wf_need_recipient(op, "owner", x->owner, WF__INCIDENT_ROLE__SCRIBE);
    if ((fields & DUE_AT) && wf_need_message(op, "due_at", x->due_at) &&
        (due <= op->time || due > op->time + (int64_t)DAYS_AHEAD * DAY))
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "due_at", 0, "%s", due_date_problem(op, due));
    if (x->state == WF__ACTION_STATE__UNSPECIFIED)
        wf_refuse_field(op, WF_WHY_REQUIRED, "state", 0, "state is missing");
    x->due_at = wf_arena_time(op->arena, due);
}

void wf_action_add(struct wf_op *op, const Wf__AddActionRequest *r)
{
    const Wf__Postmortem *p = wf_postmortem_load(op, "incident_id", r->incident_id);
    Wf__Action *x = WF_NEW(op->arena, Wf__Action, wf__action__init);

    if (!p || !wf_need_message(op, "action", r->action))
        return;
    int64_t first = id_of(wf_incident_number(p->incident_id), 0);
    x->incident_id = p->incident_id;
    x->number = 1 + (uint32_t)wf_db_int(&op->s->db, 0,
                                        "SELECT count(*) FROM actions WHERE id > ? AND id < ?",
                                        "ii", first, first + PER_INCIDENT);
    x->title = r->action->title;
    x->owner = r->action->owner;
    x->due_at = r->action->due_at;
    x->state = WF__ACTION_STATE__OPEN;
    check(op, x, OWNER | DUE_AT);
    if (x->number > WF_ACTIONS_MAX)
        wf_refuse_at(op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY, "title", WF_ACTIONS_MAX,
                     "%s has %d actions: change one that is not needed", p->incident_id,
                     WF_ACTIONS_MAX);
    if (!wf_fits(op))
        return;
    changed_by_caller(op, x, "added");
    notify_owner(op, x);
    WF_ANSWER(op, Wf__AddActionResponse, wf__add_action_response__init)->action = x;
}

void wf_action_update(struct wf_op *op, const Wf__UpdateActionRequest *r)
{
    static const char *const fields[] = {"title", "owner", "due_at", "state", NULL};
    uint64_t incident = wf_need_incident(op, r->incident_id);

    if (incident == 0 || !wf_need_message(op, "action", r->action))
        return;
    uint32_t number = r->action->number;
    Wf__Action *x = number < PER_INCIDENT ? read_row(op, id_of(incident, number)) : NULL;
    if (!x) {
        wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_ACTION, "action.number", 0,
                     "%s has no action %u", r->incident_id, number);
        return;
    }
    uint32_t changed = wf_update(op, &x->base, &r->action->base, r->update_mask, fields);
    check(op, x, changed);
    if (!wf_fits(op) ||
        !wf_need_change(op, changed != 0,
                        wf_arena_printf(op->arena, "action %u of %s", number, r->incident_id)))
        return;
    if (changed & STATE)
        x->closed_at =
            x->state == WF__ACTION_STATE__OPEN ? NULL : wf_arena_time(op->arena, op->time);
    changed_by_caller(op, x,
                      !(changed & STATE)                   ? "changed"
                      : x->state == WF__ACTION_STATE__OPEN ? "reopened"
                      : x->state == WF__ACTION_STATE__DONE ? "finished"
                                                           : "dropped");
    if ((changed & (OWNER | STATE)) && x->state == WF__ACTION_STATE__OPEN)
        notify_owner(op, x);
    WF_ANSWER(op, Wf__UpdateActionResponse, wf__update_action_response__init)->action = x;
}

void wf_action_fall_due(struct wf_op *op, const char *id)
{
    Wf__Action *x = read_row(op, wf_due_number(id));

    if (!x || x->state != WF__ACTION_STATE__OPEN)
        return;
    if (wf_timestamp_ms(x->due_at) > op->time) { // time was set back
        wf_due_set(op, WF_DUE_ACTION, id, wf_timestamp_ms(x->due_at));
        return;
    }
    if (!x->overdue) {
        x->overdue = true;
        tell(op, x, "Overdue:");
    }
    const char *text = wf_arena_printf(
        op->arena, "Your action is overdue: %s. If it is done: watchfire action done %s %u",
        x->title, x->incident_id, x->number);
    wf_notices_tell(op, x->owner, WF__PAGE_KIND__REMINDER,
                    WF_NOTICE(ACTION_OVERDUE, text, .id = x->incident_id, .text = x->title,
                              .drill = is_of_drill(op, x)));
    wf_due_set(op, WF_DUE_ACTION, id, op->time + 7LL * DAY);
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
    return n;
}

// A page's token is the id of the last action before it. A page ends early if few actions fit the filter.
int wf_query_actions(struct wf_state_reader *r, const Wf__ListActionsRequest *req,
                     ProtobufCMessage **out, struct wf_err *err)
{
    Wf__ListActionsResponse *answer =
        WF_NEW(&r->arena, Wf__ListActionsResponse, wf__list_actions_response__init);
    int64_t states = req->overdue ? 0
                     : req->all   ? WF__ACTION_STATE__DROPPED
                                  : WF__ACTION_STATE__OPEN;
    struct wf_page page;
    int rc = wf_page_begin(&page, req->page_size, req->page_token, err);

    if (rc != WF_OK)
        return rc;
    answer->actions = wf_reader_rows(r, page.size);
    int64_t after = wf_db_int(r->db, 0, "SELECT due_at FROM actions WHERE id = ?", "i", page.below);
    sqlite3_stmt *q = wf_db_query(r->db,
                                  "SELECT doc, id, state <= ?3 AND ?4 IN ('', owner) FROM actions"
                                  " WHERE (due_at, id) > (?1, ?2) ORDER BY due_at, id",
                                  "iiis", after, page.below, states, req->owner);
    for (int seen = 0; wf_db_next(r->db, q) && !(page.more = seen == WF_SCAN_ROWS); seen++) {
        if (!sqlite3_column_int(q, 2)) {
            page.last = sqlite3_column_int64(q, 1);
            continue;
        }
        Wf__Action *x = wf_row_doc(r->db, &r->arena, &wf__action__descriptor, q);
        if (!x || !wf_page_take(&page, &x->base, sqlite3_column_int64(q, 1)))
            break;
        answer->actions[answer->n_actions++] = x;
    }
    wf_db_done(q);
    answer->next_page_token = wf_page_next(&page, &r->arena);
    *out = &answer->base;
    return WF_OK;
}
