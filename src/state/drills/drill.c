// SPDX-License-Identifier: Apache-2.0
#include "state/drills/drill.h"

#include <inttypes.h>
#include <string.h>

#include "base/limits/alerts.h"
#include "base/limits/state.h"
#include "domain/pager/bulletin.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/auth/grants.h"
#include "state/core/allowance.h"
#include "state/core/due.h"
#include "state/core/events/events.h"
#include "state/core/methods.h"
#include "state/core/queries/page.h"
#include "state/core/queries/reader.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/incident/incident.h"
#include "state/alerts/ledger.h"
#include "state/responders/muster.h"
#include "state/chat/messages/chat.h"
#include "state/status_page/site.h"

enum { DAY_S = 86400, TITLE_MAX = 190 };
_Static_assert(TITLE_MAX + sizeof WF_DRILL_MARK <= WF_TITLE_MAX, "the mark must fit in a title");

#define NOT_A_DRILL "%s is a real incident, and no drill"

static Wf__Drill *read_row(struct wf_db *db, struct wf_arena *a, uint64_t incident)
{
    return wf_rows_doc(
        db, a, &wf__drill__descriptor,
        wf_db_query(db, "SELECT doc FROM drills WHERE incident = ?", "i", (int64_t)incident));
}

static Wf__Drill *drill_of(struct wf_op *op, const char *id)
{
    return read_row(&op->s->db, op->arena, wf_incident_number(id));
}

static void store(struct wf_op *op, const Wf__Drill *d)
{
    struct wf_bytes doc = wf_row_pack(op->arena, &d->base);

    wf_db_run(&op->s->db, "REPLACE INTO drills VALUES(?, ?, ?)", "isb",
              (int64_t)wf_incident_number(d->incident_id), d->ended_at ? "" : d->director, doc.data,
              doc.len);
}

void wf_drills_load(struct wf_state *s)
{
    s->may_have.drills = wf_db_int(&s->db, 0, "SELECT 1 FROM drills", "");
}

// --- what keeps it apart ------------------------------------------------------------------------

static bool takes_part(const Wf__Drill *d, const char *user)
{
    for (size_t i = 0; d && i < d->n_participants; i++)
        if (strcmp(d->participants[i], user) == 0)
            return true;
    return false;
}

bool wf_drill_may_call(struct wf_op *op, const Wf__Incident *inc, const char *user)
{
    return !inc->drill || takes_part(drill_of(op, inc->id), user);
}

bool wf_drill_choose(struct wf_op *op, const Wf__Incident *inc, struct wf_chosen *c)
{
    size_t n = c->n;

    if (!inc || !inc->drill || n == 0)
        return true;
    const Wf__Drill *d = drill_of(op, inc->id);
    c->n = 0;
    for (size_t i = 0; i < n; i++) {
        if (!takes_part(d, c->user[i])) {
            c->lacks = wf_arena_printf(op->arena, "%s takes no part in the drill", c->user[i]);
            continue;
        }
        c->user[c->n] = c->user[i];
        c->why[c->n++] = c->why[i];
    }
    return c->n > 0 || wf_refuse(op, WF_FAILED_PRECONDITION, WF_WHY_IS_A_DRILL,
                                 "nobody was paged: %s %s", c->lacks, inc->id);
}

int64_t wf_drill_sitrep_s(struct wf_op *op, const Wf__Incident *inc)
{
    return wf_first_sitrep_interval_s(&op->s->db, op->arena, inc);
}

int64_t wf_first_sitrep_interval_s(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc)
{
    const Wf__Drill *d = inc->drill ? read_row(db, a, wf_incident_number(inc->id)) : NULL;
    int64_t s = WF_SITREP_MIN_DEFAULT * 60 / (d && d->speed > 0 ? d->speed : 1);

    return s > WF_SITREP_MIN_MIN * 60 ? s : WF_SITREP_MIN_MIN * 60;
}

// --- the report ---------------------------------------------------------------------------------

// Notes the time since then, unless it has happened before.
static void clock_first(struct wf_op *op, Google__Protobuf__Duration **took,
                        const Google__Protobuf__Timestamp *since)
{
    int64_t ms = op->time - wf_timestamp_ms(since);

    if (*took)
        return;
    *took = wf_arena_alloc(op->arena, sizeof **took);
    wf_duration_init(*took, ms > 0 ? ms : 0);
}

// The incident's row is as it was before this command.
static bool sitrep_is_late(struct wf_op *op, uint64_t incident)
{
    const Wf__Incident *was = wf_incident_read(&op->s->db, op->arena, incident, false);

    return was && was->next_sitrep_due_at && wf_timestamp_ms(was->next_sitrep_due_at) < op->time;
}

static void count_command(struct wf_op *op, Wf__Drill *d, const Wf__Event *e)
{
    const Wf__RoleChanged *c = e->what_case == WF__EVENT__WHAT_ROLE ? e->role : NULL;
    bool directs = op->cmd->request_case == WF__COMMAND__REQUEST_START_DRILL ||
                   op->cmd->request_case == WF__COMMAND__REQUEST_STOP_DRILL;
    bool taken = c && c->role->role == WF__INCIDENT_ROLE__COMMANDER &&
                 (c->action == WF__ROLE_ACTION__ACCEPTED || c->action == WF__ROLE_ACTION__TAKEN);

    if (directs)
        return;
    d->hand_offs += taken && d->to_commander;
    if (taken || (!c && !d->ended_at && wf_is(op, d->director)))
        clock_first(op, &d->to_commander, d->started_at);
}

static void count_state(struct wf_op *op, Wf__Drill *d, uint64_t incident, Wf__IncidentState to)
{
    d->ended_at = NULL;
    if (to != WF__INCIDENT_STATE__RESOLVED)
        return;
    d->ended_at = wf_arena_time(op->arena, op->time);
    d->missed_sitreps += sitrep_is_late(op, incident);
    wf_db_run(&op->s->db, "DELETE FROM cues WHERE incident = ?", "i", (int64_t)incident);
    wf_due_set(op, WF_DUE_CUE, d->incident_id, 0);
    wf_grants_forget(op, wf_db_query(&op->s->db, "SELECT ?", "s",
                                     wf_grant_id(op->arena, WF_GRANT_DRILL, d->incident_id)));
}

void wf_drill_mark(struct wf_op *op, uint64_t incident, Wf__Event *e)
{
    Wf__Drill *d = op->s->may_have.drills ? read_row(&op->s->db, op->arena, incident) : NULL;

    if (!d)
        return;
    e->drill = true;
    if (e->announcement[0] != '\0')
        e->announcement = wf_drill_marked(op->arena, e->announcement);
    count_command(op, d, e);
    if (e->what_case == WF__EVENT__WHAT_STATE_CHANGED)
        count_state(op, d, incident, e->state_changed->to);
    if (e->what_case == WF__EVENT__WHAT_STATUS)
        clock_first(op, &d->to_status_post, d->started_at);
    if (e->what_case == WF__EVENT__WHAT_SITREP && e->sitrep->version == 1) {
        d->sitreps++;
        d->missed_sitreps += sitrep_is_late(op, incident);
    }
    d->loop_answers += e->what_case == WF__EVENT__WHAT_PROMPT && !e->prompt->later;
    d->played += e->what_case == WF__EVENT__WHAT_CUE;
    if (e->what_case == WF__EVENT__WHAT_CUE && e->cue->alert[0] != '\0' && !d->alerted_at)
        d->alerted_at = wf_arena_time(op->arena, op->time);
    store(op, d);
}

// Whose the calls of its cues are. No user has such a name.
static const char *player_of(struct wf_op *op, const char *id)
{
    return wf_arena_printf(op->arena, "%s/cues", id);
}

void wf_drill_acknowledged(struct wf_op *op, const struct wf_alert *call)
{
    Wf__Drill *d = drill_of(op, call->m->incident_id);

    if (!d || strcmp(call->owner + 1, player_of(op, d->incident_id)) != 0)
        return;
    clock_first(op, &d->to_acknowledge, d->alerted_at);
    store(op, d);
}

// --- cues ---------------------------------------------------------------------------------------

static Wf__Cue *cue_at(struct wf_op *op, const Wf__Drill *d, uint32_t number)
{
    return wf_rows_doc(&op->s->db, op->arena, &wf__cue__descriptor,
                       wf_db_query(&op->s->db,
                                   "SELECT doc FROM cues WHERE incident = ? AND number = ?", "ii",
                                   (int64_t)wf_incident_number(d->incident_id), (int64_t)number));
}

static void page(struct wf_op *op, const Wf__Drill *d, const Wf__Incident *inc, const char *summary)
{
    const struct wf_muster_call call = {
        .by = &wf_the_pager, .whose = player_of(op, inc->id), .summary = summary, .incident = inc};
    struct wf_chosen c = {0};

    wf_choose(op->arena, &c, d->participants, d->n_participants, WF_PAGE_REASON(op->arena, DRILL));
    wf_muster_call(op, &call, &c);
}

static void play(struct wf_op *op, const Wf__Drill *d, const Wf__Incident *inc, Wf__Cue *cue)
{
    uint64_t incident = wf_incident_number(inc->id);
    const Wf__Actor *caller = op->actor;
    const char *kind = *cue->alert ? "Alert" : *cue->fact ? "Fact" : "Message";
    const char *text =
        wf_arena_printf(op->arena, "%s%s%s: %s%s%s", kind, *cue->from ? " from " : "", cue->from,
                        cue->alert, cue->fact, cue->message);
    Wf__Event *e = wf_event_new(op, WF__EVENT__WHAT_CUE, "%s", text);

    e->cue = cue;
    op->actor = &wf_the_pager;
    wf_event_append(op, incident, e);
    op->actor = caller;
    if (*cue->alert)
        page(op, d, inc, cue->alert);
    else
        wf_chat_say_in(op, incident, wf_drill_marked(op->arena, text));
}

// Plays one cue. The next is due as long after this one was as the scenario says, so a late tick makes
// no later cue late.
void wf_drill_fall_due(struct wf_op *op, const char *id)
{
    enum { ORPHAN_MS = 60000 }; // somebody may have adopted it by then
    const Wf__Incident *inc =
        wf_incident_read(&op->s->db, op->arena, wf_incident_number(id), false);
    const Wf__Drill *d = drill_of(op, id);
    Wf__Cue *cue = inc && d && d->speed > 0 ? cue_at(op, d, d->played) : NULL;
    struct wf_user_row director;

    if (!cue || !wf_user_find(&op->s->db, d->director, &director) ||
        !wf_role_suffices(director.role, WF__ROLE__RESPONDER))
        return;
    if (wf_orphaned(&op->s->db, wf_grant_id(op->arena, WF_GRANT_DRILL, id))) {
        wf_due_set(op, WF_DUE_CUE, id, op->time + ORPHAN_MS);
        return;
    }
    if (op->s->people >= WF_ENTRY_PEOPLE) { // real alerts have had this entry's share
        wf_due_set(op, WF_DUE_CUE, id, op->due_at);
        op->work = WF_DUE_STEP;
        return;
    }
    const Wf__Cue *next = cue_at(op, d, d->played + 1);
    play(op, d, inc, cue);
    if (next)
        wf_due_set(op, WF_DUE_CUE, id,
                   op->due_at + wf_duration_ms(next->at) / d->speed -
                       wf_duration_ms(cue->at) / d->speed);
}

// --- starting and stopping ----------------------------------------------------------------------

// Checks a cue that follows one at *at milliseconds, and moves that on.
static void check_cue(struct wf_op *op, const Wf__Cue *cue, size_t i, int64_t *at)
{
    int64_t before = *at;

    op->within = wf_arena_printf(op->arena, "scenario.cues[%zu].", i);
    if (wf_need_duration(op, "at", cue->at, 0, 0, DAY_S, at) && *at < before)
        wf_refuse_field(op, WF_WHY_OUT_OF_RANGE, "at", 0,
                        "cue %zu is earlier than the one before it: put them in order", i + 1);
    if ((*cue->alert != '\0') + (*cue->fact != '\0') + (*cue->message != '\0') != 1)
        wf_refuse_field(op, WF_WHY_REQUIRED, "fact", 0,
                        "cue %zu needs exactly one of alert, fact and message", i + 1);
    wf_need_line(op, "alert", cue->alert, 0, WF_REASON_MAX);
    wf_need_line(op, "fact", cue->fact, 0, WF_REASON_MAX);
    wf_need_line(op, "message", cue->message, 0, WF_REASON_MAX);
    wf_need_line(op, "from", cue->from, 0, WF_NAME_MAX);
}

static void check(struct wf_op *op, const Wf__StartDrillRequest *r)
{
    const Wf__Scenario *s = r->scenario;
    int64_t at = 0;

    wf_need_range(op, "speed", r->speed, 0, WF_SPEED_MAX);
    wf_need_url(op, "call_url", r->call_url, 0);
    if (wf_need_names(op, "participants", r->participants, r->n_participants))
        for (size_t i = 0; i < r->n_participants; i++)
            wf_need_recipient(op, "participants", r->participants[i], WF__INCIDENT_ROLE__SCRIBE);
    op->within = "scenario.";
    wf_need_user_name(op, "name", s->name);
    wf_need_line(op, "title", s->title, 1, TITLE_MAX);
    wf_need_names(op, "component_groups", s->component_groups, s->n_component_groups);
    if (wf_need_range(op, "cues", s->n_cues, 1, WF_CUES_MAX))
        for (size_t i = 0; i < s->n_cues; i++)
            check_cue(op, s->cues[i], i, &at);
    op->within = "";
}

static bool may_start(struct wf_op *op)
{
    struct wf_err why;

    // A token that is only for drills must not page people by them.
    if (wf_check_call(op->who, WF_METHOD_PATH(Alert, CallPeople), WF__ROLE__RESPONDER, &why) !=
        WF_OK)
        return wf_refuse_err(op, &why);
    if (!wf_need_taker(op, WF__INCIDENT_ROLE__COMMANDER))
        return false;
    return wf_db_int(&op->s->db, 0, "SELECT count(*) FROM drills WHERE director = ?", "s",
                     op->actor->name) < WF_DRILLS_MAX ||
           wf_refuse(op, WF_RESOURCE_EXHAUSTED, WF_WHY_TOO_MANY,
                     "you are already running %d drills: stop one (watchfire drill list)",
                     WF_DRILLS_MAX);
}

// A scenario may have been written for another status page. Posts with components that this page lacks are refused.
static void choose_components(struct wf_op *op, const Wf__Scenario *s, Wf__Incident *inc)
{
    const Wf__Site *site =
        wf_has_schema(op, WF_SCHEMA_10) ? wf_site_read(&op->s->db, op->arena) : NULL;

    for (size_t i = 0; i < s->n_component_groups; i++)
        if (!site || wf_site_component(site, s->component_groups[i]))
            inc->component_groups =
                wf_arena_grow(op->arena, inc->component_groups, inc->n_component_groups++,
                              wf_arena_text(op->arena, s->component_groups[i]));
}

void wf_drill_start(struct wf_op *op, const Wf__StartDrillRequest *r)
{
    const Wf__Scenario *s = r->scenario;

    if (!may_start(op) || !wf_need_message(op, "scenario", s))
        return;
    check(op, r);
    if (!wf_fits(op))
        return;
    uint64_t number = op->s->meta.incidents + 1;
    Wf__Drill *d = WF_NEW(op->arena, Wf__Drill, wf__drill__init);
    d->incident_id = wf_arena_printf(op->arena, "INC-%" PRIu64, number);
    d->scenario = s->name;
    d->speed = r->speed > 0 ? r->speed : 1;
    d->director = op->actor->name;
    d->participants = r->n_participants > 0 ? r->participants : &d->director;
    d->n_participants = r->n_participants > 0 ? r->n_participants : 1;
    d->started_at = wf_arena_time(op->arena, op->time);
    d->cues = (uint32_t)s->n_cues;
    op->s->may_have.drills = true;
    store(op, d);
    for (size_t i = 0; i < s->n_cues; i++) {
        struct wf_bytes doc = wf_row_pack(op->arena, &s->cues[i]->base);
        wf_db_run(&op->s->db, "INSERT INTO cues VALUES(?, ?, ?)", "iib", (int64_t)number,
                  (int64_t)i, doc.data, doc.len);
    }
    wf_due_set(op, WF_DUE_CUE, d->incident_id,
               op->time + wf_duration_ms(s->cues[0]->at) / d->speed);

    Wf__Incident *inc = WF_NEW(op->arena, Wf__Incident, wf__incident__init);
    inc->drill = true;
    inc->title = wf_drill_marked(op->arena, s->title);
    inc->severity = s->severity != 0 ? s->severity : WF__SEVERITY__SEV3;
    choose_components(op, s, inc);
    inc->call_url = r->call_url;
    wf_incident_open(op, inc, d->director);
    wf_grant_put(op, &(struct wf_new_grant){.kind = WF_GRANT_DRILL,
                                            .name = d->incident_id,
                                            .what = wf_arena_printf(op->arena, "drill %s", s->name),
                                            .role = WF__ROLE__RESPONDER});
    // The pager will write the cues, an alert's three times, and the director has asked for it.
    wf_allowance_spend(op, 3 * protobuf_c_message_get_packed_size(&s->base));
    WF_ANSWER(op, Wf__StartDrillResponse, wf__start_drill_response__init)->drill = d;
}

bool wf_check_drill_stop(struct wf_op *op, const Wf__Incident *inc)
{
    const Wf__Drill *d = drill_of(op, inc->id);

    if (!d)
        return wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_NOT_A_DRILL, "incident_id", 0, NOT_A_DRILL,
                            inc->id);
    return (wf_is(op, d->director) || wf_need_command(op, inc, 0)) &&
           wf_need_open(op, inc, "stop it again");
}

void wf_drill_stop(struct wf_op *op, const Wf__StopDrillRequest *r)
{
    Wf__Incident *inc = wf_incident_load(op, r->incident_id);

    if (!inc || !wf_check_drill_stop(op, inc))
        return;
    wf_incident_end(op, inc, wf_arena_printf(op->arena, "stopped the drill %s", inc->id));
    WF_ANSWER(op, Wf__StopDrillResponse, wf__stop_drill_response__init)->drill =
        drill_of(op, inc->id);
}

// --- reading ------------------------------------------------------------------------------------

int wf_query_drill(struct wf_state_reader *r, const Wf__GetDrillRequest *q, ProtobufCMessage **out,
                   struct wf_err *err)
{
    Wf__GetDrillResponse *answer =
        WF_NEW(&r->arena, Wf__GetDrillResponse, wf__get_drill_response__init);
    uint64_t number;
    int rc = wf_reader_need_incident(r, q->incident_id, &number, err);

    if (rc != WF_OK)
        return rc;
    if (!(answer->drill = read_row(r->db, &r->arena, number)))
        return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_NOT_A_DRILL, NOT_A_DRILL, q->incident_id);
    *out = &answer->base;
    return WF_OK;
}

int wf_query_drills(struct wf_state_reader *r, const Wf__ListDrillsRequest *req,
                    ProtobufCMessage **out, struct wf_err *err)
{
    Wf__ListDrillsResponse *answer =
        WF_NEW(&r->arena, Wf__ListDrillsResponse, wf__list_drills_response__init);
    struct wf_page page;
    int rc = wf_page_begin(&page, req->page_size, req->page_token, err);

    if (rc != WF_OK)
        return rc;
    answer->drills = wf_reader_rows(r, page.size);
    sqlite3_stmt *q = wf_db_query(
        r->db, "SELECT doc, incident FROM drills WHERE incident < ? ORDER BY incident DESC", "i",
        page.below);
    while (wf_db_next(r->db, q)) {
        Wf__Drill *d = wf_row_doc(r->db, &r->arena, &wf__drill__descriptor, q);
        if (!d || !wf_page_take(&page, &d->base, sqlite3_column_int64(q, 1)))
            break;
        answer->drills[answer->n_drills++] = d;
    }
    wf_db_done(q);
    answer->next_page_token = wf_page_next(&page, &r->arena);
    *out = &answer->base;
    return WF_OK;
}
