// SPDX-License-Identifier: Apache-2.0
#include "state/maintenance/service_maintenance.h"

#include <string.h>
#include <sys/param.h>

#include "proto/fields.h"
#include "proto/time.h"
#include "state/core/due.h"
#include "state/core/refuse.h"
#include "state/core/resources/things.h"
#include "state/alerts/ledger.h"
#include "state/maintenance/maintenance_adjust.h"
#include "state/maintenance/maintenance_dependents.h"
#include "state/maintenance/maintenance_holds.h"
#include "state/maintenance/maintenance_reads.h"

enum { BOOKED_MAX = 100 }; // windows of one service that its fields create

// True if the request has keep_booked_maintenance, and concerns the fields.
static bool keeps_booked(const struct wf_op *op)
{
    if (op->cmd->request_case != WF__COMMAND__REQUEST_UPDATE_SERVICE)
        return false;
    const Wf__UpdateServiceRequest *r = op->cmd->update_service;
    size_t n = r->update_mask ? r->update_mask->n_paths : 0;
    bool concerns = n == 0 && r->service->maintenance_ends_at;
    for (size_t i = 0; i < n; i++)
        concerns |= strcmp(r->update_mask->paths[i], "maintenance_ends_at") == 0;
    return concerns && r->keep_booked_maintenance;
}

// The start is the present time if the fields have none.
static struct wf_window window_of(const struct wf_op *op, const Wf__Service *s)
{
    return (struct wf_window){
        .starts = s->maintenance_starts_at ? wf_timestamp_ms(s->maintenance_starts_at) : op->time,
        .ends = wf_timestamp_ms(s->maintenance_ends_at)};
}

// True if the service's fields show m's window.
static bool shows(const Wf__Service *s, const Wf__Maintenance *m)
{
    return s && wf_maintenance_is_simple(m) && strcmp(m->services[0], s->name) == 0 &&
           wf_timestamp_ms(s->maintenance_ends_at) == wf_timestamp_ms(m->ends_at) &&
           (!s->maintenance_starts_at ||
            wf_timestamp_ms(s->maintenance_starts_at) == wf_timestamp_ms(m->starts_at));
}

static const char *say(struct wf_op *op, const char *did, const Wf__Maintenance *m)
{
    return wf_arena_printf(op->arena, "%s %s the maintenance %s", op->display, did, m->name);
}

// --- checks ---

static bool is_window_field(const char *name)
{
    return strcmp(name, "maintenance_starts_at") == 0 || strcmp(name, "maintenance_ends_at") == 0;
}

static bool sets_only_window(const Wf__UpdateServiceRequest *r)
{
    const ProtobufCMessageDescriptor *d = &wf__service__descriptor;
    size_t n = r->update_mask ? r->update_mask->n_paths : 0;

    for (size_t i = 0; i < n; i++)
        if (!is_window_field(r->update_mask->paths[i]))
            return false;
    for (unsigned i = 0; n == 0 && i < d->n_fields; i++) {
        const char *name = d->fields[i].name;
        if (wf_field_is_set(&d->fields[i], &r->service->base) && !is_window_field(name) &&
            strcmp(name, "name") != 0 && strcmp(name, "revision") != 0)
            return false;
    }
    return true;
}

bool wf_service_maintenance_is_shared(struct wf_op *op, const ProtobufCMessage *thing)
{
    const Wf__Service *s = (const Wf__Service *)thing;

    if (!wf_has_schema(op, WF_SCHEMA_9) ||
        op->cmd->request_case != WF__COMMAND__REQUEST_UPDATE_SERVICE)
        return false;
    const Wf__UpdateServiceRequest *r = op->cmd->update_service;
    return r->service && strcmp(r->service->name, s->name) == 0 && sets_only_window(r) &&
           wf_may_maintain(op, s);
}

void wf_service_maintenance_check(struct wf_op *op, Wf__Service *s)
{
    struct wf_db *db = &op->s->db;

    if (!keeps_booked(op))
        return;
    struct wf_window w = window_of(op, s);
    const Wf__Service *old = (void *)wf_thing_find(db, op->arena, &wf_kind_service, s->name);
    if (w.ends <= op->time && old && window_of(op, old).starts > op->time) {
        s->maintenance_starts_at = old->maintenance_starts_at; // resuming leaves a booked window
        s->maintenance_ends_at = old->maintenance_ends_at;
    } else if (w.ends > op->time &&
               wf_db_int(db, 0,
                         "SELECT count(*) FROM maintenance_services WHERE service = ?"
                         " AND ends_at > ? AND NOT (starts_at < ? AND ends_at > ?)",
                         "siii", s->name, op->time, w.ends, w.starts) >= BOOKED_MAX) {
        wf_refuse_field(op, WF_WHY_TOO_MANY, "maintenance_ends_at", BOOKED_MAX,
                        "%s has %d windows of maintenance already: delete some, or use "
                        "maintenance that repeats",
                        wf_named(op, "service", s->name), BOOKED_MAX);
    }
}

static bool asks_to_resume(const struct wf_op *op)
{
    return keeps_booked(op) &&
           wf_timestamp_ms(op->cmd->update_service->service->maintenance_ends_at) <= op->time;
}

// The fields do not show every window, so such a request counts even if they stay as they are.
const char *wf_service_maintenance_updating(struct wf_op *op, const Wf__Service *s)
{
    return keeps_booked(op) ? wf_arena_printf(op->arena, "%s %s the service %s", op->display,
                                              asks_to_resume(op) ? "resumed" : "changed", s->name)
                            : NULL;
}

// --- setting the fields ---

static const char *free_name(struct wf_op *op, const char *service)
{
    for (uint64_t n = op->s->meta.last_seq + 1;; n++) {
        const char *name = wf_arena_printf(op->arena, "%.42s-%llu", service, (unsigned long long)n);
        if (wf_thing_revision(&op->s->db, &wf_kind_maintenance, name) == 0)
            return name;
    }
}

static Wf__Maintenance *new_maintenance(struct wf_op *op, const Wf__Service *s)
{
    Wf__Maintenance *m = wf_arena_message(op->arena, &wf__maintenance__descriptor);

    m->name = free_name(op, s->name);
    m->manager = op->actor->kind == WF__ACTOR_KIND__USER ? op->actor->name : "";
    m->services = (const char **)wf_arena_calloc(op->arena, 1, sizeof *m->services);
    m->services[m->n_services++] = s->name;
    m->from_service = true;
    m->starts_at = s->maintenance_starts_at;
    m->began_at = m->starts_at ? NULL : wf_arena_time(op->arena, op->time);
    m->ends_at = s->maintenance_ends_at;
    return m;
}

static void take_times(struct wf_op *op, Wf__Maintenance *m, const Wf__Service *s)
{
    wf_unix_ms began = MIN(wf_window_only(m).starts, op->time);

    m->starts_at = s->maintenance_starts_at;
    m->began_at = m->starts_at ? NULL : wf_arena_time(op->arena, began);
    m->ends_at = s->maintenance_ends_at;
    m->n_exceptions = 0;
    wf_thing_replace(op, &wf_kind_maintenance, &m->base, say(op, "changed", m));
}

// True if the new times w take the place of m. w.ends is past if the fields are cleared.
static bool is_replaced(const struct wf_op *op, const Wf__Service *old, const Wf__Maintenance *m,
                        struct wf_window w)
{
    struct wf_window own = wf_window_only(m);
    bool overlaps = wf_windows_overlap(own, w);

    if (!wf_maintenance_is_simple(m) || own.ends <= op->time)
        return false;
    if (keeps_booked(op))
        return overlaps;
    return (m->from_service || shows(old, m)) &&
           (overlaps || own.starts > op->time || w.ends <= op->time);
}

static void note_ended(struct wf_op *op, Wf__UpdateServiceResponse *answer,
                       const Wf__Maintenance *m, struct wf_window w)
{
    answer->ended_windows =
        wf_arena_grow(op->arena, answer->ended_windows, answer->n_ended_windows++,
                      wf_window_describe(op->arena, m, w, op->time));
}

// The first replaced maintenance takes the new times, so that its alerts stay suppressed under the same name.
static void set_window(struct wf_op *op, const Wf__Service *old, const Wf__Service *s,
                       Wf__UpdateServiceResponse *answer)
{
    struct wf_window w = window_of(op, s);
    Wf__Maintenance **all, *taker = NULL;
    size_t n = wf_maintenance_of_service(&op->s->db, op->arena, s->name, 0, &all), n_replaced = 0;

    for (size_t i = 0; i < n; i++) {
        if (is_replaced(op, old, all[i], w)) {
            note_ended(op, answer, all[i], wf_window_only(all[i]));
            all[n_replaced++] = all[i];
        } else if (all[i]->from_service && wf_window_only(all[i]).ends <= op->time) {
            all[n_replaced++] = all[i]; // frequent deployments leave no pile of past windows
        }
    }
    for (size_t i = 0; i < n_replaced && w.ends > op->time && !taker; i++)
        if (wf_window_only(all[i]).ends > op->time)
            take_times(op, taker = all[i], s);
    if (w.ends > op->time && !taker) {
        taker = new_maintenance(op, s);
        wf_thing_add(op, &wf_kind_maintenance, &taker->base, say(op, "made", taker));
    }
    for (size_t i = 0; i < n_replaced; i++)
        if (all[i] != taker)
            wf_thing_drop(op, &wf_kind_maintenance, &all[i]->base, say(op, "deleted", all[i]));
    answer->maintenance = taker ? taker->name : "";
    if (!op->bulk)
        answer->n_dependents = wf_maintenance_dependents(op, taker, &answer->dependents);
}

// --- resuming ---

static void take_out(struct wf_op *op, Wf__Maintenance *m, const char *service)
{
    const char **left = (const char **)wf_arena_calloc(op->arena, m->n_services, sizeof *left);
    size_t n = 0;

    for (size_t i = 0; i < m->n_services; i++)
        if (strcmp(m->services[i], service) != 0)
            left[n++] = m->services[i];
    m->services = left;
    m->n_services = n;
}

static void resume_in(struct wf_op *op, Wf__Maintenance *m, struct wf_window w, const char *service)
{
    bool ends = m->n_services == 1 && wf_may_change_maintenance(op, m);

    if (m->from_service) {
        wf_thing_drop(op, &wf_kind_maintenance, &m->base, say(op, "ended", m));
        return;
    }
    if (ends) {
        wf_window_move(op, m, w, (struct wf_window){.starts = w.starts, .ends = op->time});
    } else if (wf_maintenance_repeats(m)) {
        Wf__MaintenanceException *e = wf_window_except(op, m, w);
        const char **resumed =
            (const char **)wf_arena_calloc(op->arena, e->n_resumed_services + 1, sizeof *resumed);
        for (size_t i = 0; i < e->n_resumed_services; i++)
            resumed[i] = e->resumed_services[i];
        resumed[e->n_resumed_services++] = service;
        e->resumed_services = resumed;
    } else {
        take_out(op, m, service);
    }
    wf_thing_replace(op, &wf_kind_maintenance, &m->base, say(op, ends ? "ended" : "changed", m));
}

static void resume(struct wf_op *op, const Wf__Service *s, Wf__UpdateServiceResponse *answer)
{
    Wf__Maintenance **all;
    size_t n = wf_maintenance_of_service(&op->s->db, op->arena, s->name, op->time, &all);
    struct wf_window w;

    for (size_t i = 0; i < n; i++) {
        if (!wf_window_running(&op->s->db, op->arena, all[i], op->time, &w) ||
            wf_window_skips(&w, s->name))
            continue;
        note_ended(op, answer, all[i], w);
        resume_in(op, all[i], w, s->name);
    }
}

// --- the service's requests ---

static void forget_service(struct wf_op *op, const char *service)
{
    struct wf_arena_mark mark = wf_arena_here(op->arena);
    const char *name;

    // Each turn removes the row that it has found.
    while ((name = wf_thing_named_by(op, &wf_kind_service, service, &wf_kind_maintenance, ""))) {
        Wf__Maintenance *m = wf_maintenance_find(&op->s->db, op->arena, name);
        if (!m)
            return;
        if (m->n_services == 1 && !*m->body) {
            wf_thing_drop(op, &wf_kind_maintenance, &m->base, say(op, "deleted", m));
        } else {
            take_out(op, m, service);
            wf_thing_replace(op, &wf_kind_maintenance, &m->base, say(op, "changed", m));
        }
        wf_arena_back(op->arena, mark);
    }
}

static bool has_other_times(const Wf__Service *old, const Wf__Service *s)
{
    if (!old)
        return s->maintenance_ends_at != NULL;
    return wf_timestamp_ms(old->maintenance_starts_at) !=
               wf_timestamp_ms(s->maintenance_starts_at) ||
           wf_timestamp_ms(old->maintenance_ends_at) != wf_timestamp_ms(s->maintenance_ends_at);
}

void wf_service_maintenance_finish(struct wf_op *op, const ProtobufCMessage *request,
                                   const void *before, const void *after)
{
    const Wf__Service *old = before, *s = after;
    Wf__UpdateServiceResponse unused = WF__UPDATE_SERVICE_RESPONSE__INIT;
    Wf__UpdateServiceResponse *answer =
        request->descriptor == &wf__update_service_request__descriptor
            ? (Wf__UpdateServiceResponse *)op->response
            : &unused;

    if (!wf_has_schema(op, WF_SCHEMA_9))
        return;
    if (!s) {
        forget_service(op, old->name);
        return;
    }
    if (asks_to_resume(op))
        resume(op, s, answer);
    else if (keeps_booked(op) || has_other_times(old, s))
        set_window(op, old, s, answer);
    else
        return;
    if (!op->bulk)
        answer->n_windows =
            wf_service_windows(&op->s->db, op->arena, s, op->time, &answer->windows);
}

// --- changes from elsewhere ---

void wf_service_maintenance_follow(struct wf_op *op, const Wf__Maintenance *old,
                                   const Wf__Maintenance *m)
{
    if (!old || !wf_maintenance_is_simple(old) ||
        op->cmd->request_case == WF__COMMAND__REQUEST_UPDATE_SERVICE ||
        (!m && wf_window_only(old).ends <= op->time))
        return;
    Wf__Service *s =
        (Wf__Service *)wf_thing_find(&op->s->db, op->arena, &wf_kind_service, old->services[0]);
    if (!shows(s, old) ||
        (m && shows(s, m) && (s->maintenance_starts_at || wf_window_only(m).starts <= op->time)))
        return;
    bool stays = m && wf_maintenance_is_simple(m) && strcmp(m->services[0], s->name) == 0 &&
                 wf_window_only(m).ends > op->time;
    s->maintenance_starts_at = stays ? m->starts_at : NULL;
    s->maintenance_ends_at = stays ? m->ends_at : NULL;
    wf_thing_replace(op, &wf_kind_service, &s->base,
                     wf_arena_printf(op->arena, "The maintenance of %s %s", s->name,
                                     stays ? "has other times" : "was ended or changed"));
}

void wf_service_maintenance_rename(struct wf_op *op, const char *from, const char *to)
{
    Wf__Maintenance **all;

    if (!wf_has_schema(op, WF_SCHEMA_9))
        return;
    wf_db_run(&op->s->db, "UPDATE maintenance_services SET service = ? WHERE service = ?", "ss", to,
              from);
    size_t n = wf_maintenance_of_service(&op->s->db, op->arena, to, op->time, &all);
    for (size_t i = 0; i < n; i++) {
        for (size_t k = 0; k < all[i]->n_exceptions; k++) {
            Wf__MaintenanceException *e = all[i]->exceptions[k];
            for (size_t j = 0; j < e->n_resumed_services; j++)
                if (strcmp(e->resumed_services[j], from) == 0)
                    e->resumed_services[j] = to;
        }
        if (all[i]->n_exceptions > 0)
            wf_thing_amend(op, &wf_kind_maintenance, &all[i]->base);
    }
}

static void migrate(struct wf_op *op, ProtobufCMessage *thing, int64_t now)
{
    const Wf__Service *s = (const Wf__Service *)thing;

    if (wf_timestamp_ms(s->maintenance_ends_at) <= now)
        return;
    Wf__Maintenance *m = new_maintenance(op, s);
    wf_due_set(op, WF_DUE_RESUME, s->name, 0);
    wf_thing_add(op, &wf_kind_maintenance, &m->base,
                 wf_arena_printf(op->arena,
                                 "The maintenance %s was created from the window of the service %s",
                                 m->name, s->name));
}

void wf_service_maintenance_migrated(struct wf_op *op)
{
    const Wf__Actor *caller = op->actor;

    op->actor = &wf_the_pager;
    wf_things_each(op, &wf_kind_service, migrate, op->time);
    op->actor = caller;
}
