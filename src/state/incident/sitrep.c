// SPDX-License-Identifier: Apache-2.0
#include "state/incident/sitrep.h"

#include "base/limits.h"
#include "base/limits/state.h"
#include "proto/post_label.h"
#include "proto/time.h"
#include "state/auth/access.h"
#include "state/core/events/events.h"
#include "state/core/hooks.h"
#include "state/core/refuse.h"
#include "state/core/db/rows.h"
#include "state/core/resources/update.h"
#include "state/incident/incident.h"
#include "state/incident/roles.h"
#include "state/incident/spooled_post.h"

// Returns the event of the newest sitrep with a number in that range, or NULL.
static Wf__Event *newest_between(struct wf_db *db, struct wf_arena *a, uint64_t incident,
                                 int64_t first, int64_t last)
{
    int64_t seq =
        wf_db_int(db, 0,
                  "SELECT seq FROM sitreps WHERE incident = ?1 AND number BETWEEN ?2 AND ?3"
                  " ORDER BY number DESC, version DESC LIMIT 1",
                  "iii", (int64_t)incident, first, last);
    Wf__Event *e = seq != 0 ? wf_event_read(db, a, (uint64_t)seq) : NULL;

    return e && e->what_case == WF__EVENT__WHAT_SITREP ? e : NULL;
}

Wf__Event *wf_sitrep_current(struct wf_db *db, struct wf_arena *a, uint64_t incident)
{
    int64_t last = wf_db_int(db, 0, "SELECT max(number) FROM sitreps WHERE incident = ?", "i",
                             (int64_t)incident);
    struct wf_arena_mark mark = wf_arena_here(a);
    Wf__Event *e;

    while ((e = newest_between(db, a, incident, 0, last--)) &&
           wf_is_superseded(e->sitrep->no_quorum))
        wf_arena_back(a, mark);
    return e;
}

Wf__Sitrep *wf_sitrep_read(struct wf_db *db, struct wf_arena *a, uint64_t incident, uint32_t number)
{
    Wf__Event *e = number != 0 ? newest_between(db, a, incident, number, number)
                               : wf_sitrep_current(db, a, incident);

    return e ? e->sitrep : NULL;
}

int64_t wf_sitrep_interval_s(struct wf_db *db, struct wf_arena *a, uint64_t incident)
{
    const Wf__Event *e = wf_sitrep_current(db, a, incident);

    if (e && e->sitrep->version > 1) // an amendment has its own posted_at
        e = wf_event_read(
            db, a,
            (uint64_t)wf_db_int(
                db, 0, "SELECT seq FROM sitreps WHERE incident = ? AND number = ? AND version = 1",
                "ii", (int64_t)incident, (int64_t)e->sitrep->number));
    if (!e || e->what_case != WF__EVENT__WHAT_SITREP || !e->sitrep->next_due_at)
        return 0;
    return (wf_timestamp_ms(e->sitrep->next_due_at) - wf_timestamp_ms(e->sitrep->posted_at)) / 1000;
}

// Returns the seconds until the next sitrep if the request names none.
static int64_t default_interval_s(struct wf_op *op, const Wf__Incident *inc)
{
    int64_t previous =
        wf_has_schema(op, WF_SCHEMA_9)
            ? wf_sitrep_interval_s(&op->s->db, op->arena, wf_incident_number(inc->id))
            : 0;

    return previous != 0 ? previous : op->s->hooks->drill_sitrep_s(op, inc);
}

bool wf_check_reporter(struct wf_op *op, const Wf__Incident *inc, uint64_t epoch)
{
    const Wf__RoleAssignment *scribe = wf_role_find(inc, WF__INCIDENT_ROLE__SCRIBE, "");

    if (wf_holds(op, scribe))
        return wf_need_epoch(op, inc, epoch);
    return wf_need_command(op, inc, epoch);
}

bool wf_check_sitrep(struct wf_op *op, const Wf__Incident *inc, uint64_t epoch)
{
    return wf_check_reporter(op, inc, epoch) && wf_need_open(op, inc, "post a sitrep");
}

static void put(struct wf_op *op, Wf__Incident *inc, Wf__Sitrep *s)
{
    uint64_t incident = wf_incident_number(inc->id);
    int64_t row = s->number;

    if (op->s->alone) // the cluster may give this number to another sitrep
        s->number = 0;
    s->posted_at = wf_arena_time(op->arena, wf_when(op));
    s->posted_by = (Wf__Actor *)op->actor;
    Wf__Event *e =
        s->version == 1
            ? wf_event_new(op, WF__EVENT__WHAT_SITREP, "%s by %s: %s",
                           wf_numbered(op->arena, "Sitrep", s->number), op->display,
                           wf_arena_cut(op->arena, s->what_is_broken, 300))
            : wf_event_new(op, WF__EVENT__WHAT_SITREP, "Sitrep %u amended by %s (version %u): %s",
                           s->number, op->display, s->version,
                           wf_arena_cut(op->arena, s->what_is_broken, 300));
    e->sitrep = s;
    wf_db_run(&op->s->db, "INSERT INTO sitreps VALUES(?, ?, ?, ?)", "iiii", (int64_t)incident, row,
              (int64_t)s->version, (int64_t)wf_event_append(op, incident, e));
    wf_post_record(op, incident, e->seq);
}

static void check_sections(struct wf_op *op, const Wf__Sitrep *s)
{
    wf_need_text(op, "what_is_broken", s->what_is_broken, 1, WF_BODY_MAX);
    wf_need_text(op, "impact", s->impact, 1, WF_BODY_MAX);
    wf_need_text(op, "being_done", s->being_done, 1, WF_BODY_MAX);
    wf_need_text(op, "who", s->who, 1, WF_BODY_MAX);
}

static bool check_superseded(struct wf_op *op, const Wf__Incident *inc)
{
    struct wf_op trial = *op; // takes the refusal

    return wf_post_check_superseded(
        op, inc, wf_check_reporter(&trial, inc, 0) && !inc->resolved_at,
        wf_sitrep_current(&op->s->db, op->arena, wf_incident_number(inc->id)),
        WF_RESEND_SEEN_UPDATE);
}

void wf_sitrep_post(struct wf_op *op, const Wf__PostSitrepRequest *r)
{
    Wf__Incident *inc = wf_incident_load(op, r->incident_id);
    Wf__Sitrep *s = WF_NEW(op->arena, Wf__Sitrep, wf__sitrep__init);
    int64_t due;

    if (!inc)
        return;
    s->what_is_broken = r->what_is_broken;
    s->impact = r->impact;
    s->being_done = r->being_done;
    s->who = r->who;
    check_sections(op, s);
    wf_need_duration(op, "next_due_in", r->next_due_in, default_interval_s(op, inc),
                     WF_SITREP_MIN_MIN * 60, WF_SITREP_MIN_MAX * 60, &due);
    bool accepted = wf_accepted_post(op) != NULL;
    if (!wf_fits(op) || (!accepted && !wf_check_sitrep(op, inc, r->command_epoch)))
        return;
    wf_post_begin(op, inc);
    s->no_quorum = op->no_quorum;
    s->number = ++inc->last_sitrep;
    s->version = 1;
    if (wf_has_schema(op, WF_SCHEMA_4) && !op->spooled)
        s->support_tickets = op->s->hooks->support_in_words(&op->s->db, op->arena, inc);
    s->next_due_at = wf_arena_time(op->arena, wf_when(op) + due);
    if (!accepted || !check_superseded(op, inc))
        inc->next_sitrep_due_at = s->next_due_at;
    put(op, inc, s);
    wf_incident_store(op, inc);
    WF_ANSWER(op, Wf__PostSitrepResponse, wf__post_sitrep_response__init)->sitrep = s;
}

static Wf__Sitrep *load(struct wf_op *op, const Wf__Incident *inc, uint32_t number)
{
    Wf__Sitrep *s =
        number == 0 ? NULL
                    : wf_sitrep_read(&op->s->db, op->arena, wf_incident_number(inc->id), number);

    if (!s)
        wf_refuse_at(op, WF_NOT_FOUND, WF_WHY_UNKNOWN_SITREP, "sitrep.number", 0,
                     "%s has no sitrep %u", inc->id, number);
    return s;
}

void wf_sitrep_amend(struct wf_op *op, const Wf__AmendSitrepRequest *r)
{
    static const char *const sections[] = {"what_is_broken", "impact", "being_done", "who", NULL};
    Wf__Incident *inc = wf_incident_load(op, r->incident_id);
    Wf__Sitrep *s;

    if (!inc || !wf_need_message(op, "sitrep", r->sitrep) ||
        !(s = load(op, inc, r->sitrep->number)))
        return;
    uint32_t changed = wf_update(op, &s->base, &r->sitrep->base, r->update_mask, sections);
    op->within = "sitrep.";
    check_sections(op, s);
    if (!wf_fits(op) || !wf_check_reporter(op, inc, r->command_epoch) ||
        !wf_need_change(op, changed != 0,
                        wf_arena_printf(op->arena, "sitrep %u of %s", s->number, inc->id)))
        return;
    s->version++;
    put(op, inc, s);
    WF_ANSWER(op, Wf__AmendSitrepResponse, wf__amend_sitrep_response__init)->sitrep = s;
}
