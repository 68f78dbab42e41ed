// SPDX-License-Identifier: Apache-2.0
#include "query/wording/situation.h"

#include <glib.h>
#include <string.h>

#include "domain/pager/alert_kind.h"
#include "domain/pager/delivery/readers.h"
#include "domain/wording/page_facts.h"
#include "proto/time.h"
#include "query/outages/shared_place.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/private_texts.h"
#include "state/core/queries/reader.h"
#include "state/core/resources/display_names.h"
#include "state/incident/incident.h"
#include "state/integrations/sources.h"
#include "state/outages/cause_tables.h"
#include "state/outages/dependencies.h"
#include "state/outages/outage_counts.h"
#include "state/outages/cause_facts.h"
#include "state/outages/place_holds.h"

enum {
    MINUTE_MS = 60000,
    RECENT_INCIDENT_MS = 30 * MINUTE_MS,
    INCIDENTS_READ = 30, // the newest open ones
    TITLE_SHOWN = 80,
    OTHER_SERVICES_MIN = 2,
};

struct page {
    struct wf_db *db;
    struct wf_arena *a;
    wf_unix_ms now;
    Wf__Delivery *d;
    const Wf__Alert *alert;
    bool shared; // others read it too, so it names no private or quiet incident
};

static const char *person(const struct page *p, const char *user)
{
    return wf_display_name_of(p->db, p->a, "user", user);
}

static const char *length_of(const struct page *p, int64_t ms)
{
    int minutes = (int)((MAX(ms, 0) + MINUTE_MS / 2) / MINUTE_MS);

    if (ms < MINUTE_MS)
        return wf_arena_printf(p->a, "%d s", (int)MAX(ms / 1000, 1));
    return minutes < 120 ? wf_arena_printf(p->a, "%d min", minutes)
                         : wf_arena_printf(p->a, "%d h", (minutes + 30) / 60);
}

// --- incidents ----------------------------------------------------------------------------------

static bool may_name(const struct page *p, const Wf__Incident *inc)
{
    return inc && !inc->drill && !(p->shared && inc->visibility);
}

// Returns "Also open: INC-2, SEV1, postgres is down. Di commands."
static const char *incident_line(const struct page *p, const Wf__Incident *inc)
{
    const Wf__Incident *own = wf_open_incident_of(p->db, p->a, p->alert);
    const char *text = wf_arena_printf(
        p->a, "%s %s", own && strcmp(own->id, inc->id) == 0 ? "Part of" : "Also open:", inc->id);

    if (inc->severity)
        text = wf_arena_printf(p->a, "%s, SEV%d", text, (int)inc->severity);
    if (!wf_is_private(inc))
        text = wf_arena_printf(p->a, "%s, %s", text, wf_shorten(p->a, inc->title, TITLE_SHOWN));
    if (!strchr(".!?", text[strlen(text) - 1]))
        text = wf_arena_printf(p->a, "%s.", text);
    return *inc->commander
               ? wf_arena_printf(p->a, "%s %s commands.", text, person(p, inc->commander))
               : text;
}

// An alert that is attached to an incident does not add its service to the incident's.
static bool is_about_dependency(const struct page *p, const struct wf_dependencies *needed,
                                const Wf__Incident *inc)
{
    for (size_t i = 0; i < inc->n_services; i++)
        if (wf_dependency_index(needed, inc->services[i]) > 0)
            return true;
    enum { CAUSES_READ = 20 };
    sqlite3_stmt *q =
        wf_db_query(p->db, "SELECT service FROM causes WHERE incident = ? AND incident > 0 LIMIT ?",
                    "ii", (int64_t)wf_incident_number(inc->id), (int64_t)CAUSES_READ);
    bool found = false;
    while (!found && wf_db_next(p->db, q))
        found = wf_dependency_index(needed, wf_db_text(q, 0)) > 0;
    wf_db_done(q);
    return found;
}

// Returns a dependency's incident, or else the alert's own, or else a recent one; of several the worst and newest.
static const Wf__Incident *find_incident(const struct page *p)
{
    enum { UNRELATED, RECENT, OWN, DEPENDENCY };
    int64_t open[INCIDENTS_READ];
    size_t n = wf_rows_numbers(
        p->db, wf_db_query(p->db, "SELECT id FROM incidents WHERE state <> 4 ORDER BY id DESC", ""),
        open, INCIDENTS_READ);
    struct wf_dependencies needed = {.n = 0};
    const Wf__Incident *best = NULL;
    int best_rank = 0;

    if (n > 0 && p->d->service)
        wf_dependencies_of(p->db, p->a, p->d->service, &needed);
    const Wf__Incident *own = wf_open_incident_of(p->db, p->a, p->alert);
    for (size_t i = 0; i < n; i++) {
        const Wf__Incident *inc = wf_incident_read(p->db, p->a, (uint64_t)open[i], false);
        if (!may_name(p, inc))
            continue;
        wf_unix_ms began = wf_timestamp_ms(inc->reopened_at ? inc->reopened_at : inc->declared_at);
        int kind = needed.n > 1 && is_about_dependency(p, &needed, inc) ? DEPENDENCY
                   : own && strcmp(own->id, inc->id) == 0               ? OWN
                   : p->now - began <= RECENT_INCIDENT_MS               ? RECENT
                                                                        : UNRELATED;
        int rank = 8 * kind + (inc->severity ? 8 - (int)inc->severity : 0);
        if (kind != UNRELATED && rank > best_rank) {
            best = inc;
            best_rank = rank;
        }
    }
    return best;
}

// Returns the worst and newest incident for which alerts wait or that holds a place, or NULL.
static const Wf__Incident *find_holding_incident(const struct page *p)
{
    int64_t numbers[INCIDENTS_READ];
    size_t n = wf_rows_numbers(
        p->db,
        wf_db_query(p->db,
                    "SELECT DISTINCT incident FROM causes c WHERE incident > 0 AND (alert > ?"
                    " AND until > ? OR EXISTS(SELECT 1 FROM symptom_counts WHERE cause = c.alert"
                    " AND waiting > 0)) ORDER BY incident DESC",
                    "ii", WF_PLACE_CAUSE, p->now),
        numbers, INCIDENTS_READ);
    const Wf__Incident *best = NULL;

    for (size_t i = 0; i < n; i++) {
        const Wf__Incident *inc = wf_incident_read(p->db, p->a, (uint64_t)numbers[i], false);
        if (inc && *inc->duplicate_of)
            inc = wf_incident_survivor(p->db, p->a, inc);
        if (may_name(p, inc) && !inc->resolved_at &&
            (!best || (inc->severity && (!best->severity || inc->severity < best->severity))))
            best = inc;
    }
    return best;
}

// --- an alert that has waited -------------------------------------------------------------------

struct wait {
    struct wf_cause_facts cause;
    wf_unix_ms began, ended;
};

static bool read_wait(const struct page *p, struct wait *w)
{
    sqlite3_stmt *q =
        wf_db_query(p->db,
                    "SELECT cause, ended_at, (SELECT min(held_at) FROM symptoms WHERE alert = ?1)"
                    " FROM symptoms WHERE alert = ?1 ORDER BY ended_at = 0 DESC, ended_at DESC",
                    "i", wf_alert_number(p->alert->id));

    if (!wf_db_next(p->db, q))
        return false;
    int64_t cause = sqlite3_column_int64(q, 0);
    w->ended = sqlite3_column_int64(q, 1);
    w->began = sqlite3_column_int64(q, 2);
    wf_db_done(q);
    return w->ended != 0 && wf_cause_facts(p->db, p->a, cause, &w->cause);
}

static bool reached_limit(const struct page *p, const struct wait *w)
{
    const Wf__Service *s = p->d->service;
    int64_t limit = s && s->inhibit_for ? wf_duration_ms(s->inhibit_for) : WF_LONE_SYMPTOM_MS;

    return w->ended >= wf_timestamp_ms(p->alert->triggered_at) + limit;
}

static const char *why_the_hold_ended(const struct page *p, const struct wait *w, const char *it)
{
    const Wf__PlaceHold *hold = w->cause.place_hold;

    switch (hold->state) {
    case WF__PLACE_HOLD_STATE__UNATTENDED:
        return ". Its commander is no longer active.";
    case WF__PLACE_HOLD_STATE__RELEASED:
        return wf_arena_printf(p->a, ", until %s ended that hold.", person(p, hold->released_by));
    case WF__PLACE_HOLD_STATE__RESOLVED:
        return wf_arena_printf(p->a, ". Its incident is resolved. %s is still open.", it);
    case WF__PLACE_HOLD_STATE__EXPIRED:
        return ". That hold has reached its limit of a day.";
    default:
        return ".";
    }
}

static const char *how_the_cause_ended(const struct page *p, const Wf__Alert *cause, const char *it)
{
    const char *ago = length_of(p, p->now - wf_timestamp_ms(cause->resolved_at));

    if (wf_alert_has_recovered(p->db, p->a, cause))
        return wf_arena_printf(p->a, ", which recovered %s ago. %s has not.", ago, it);
    return wf_arena_printf(p->a, ", which %s %s ago. %s, so it may still be broken.",
                           cause->expired ? "expired" : "was closed", ago,
                           cause->expired ? "Nobody repeated it" : "Its source is silent");
}

// Returns what follows "Held for 48 min behind ALT-9 (postgres)". `it` is the page's alert.
static const char *why_it_ended(const struct page *p, const struct wait *w, const char *it)
{
    const Wf__Alert *cause = w->cause.alert;
    const struct wf_cause row = w->cause.row;

    if (wf_symptom_is_released(p->db, wf_alert_number(p->alert->id))) {
        wf_unix_ms worsened = wf_timestamp_ms(p->alert->worsened_at);
        return w->began <= worsened && worsened <= w->ended
                   ? wf_arena_printf(p->a, ". %s then got worse.", it)
                   : ", until somebody asked for this page.";
    }
    if (!cause)
        return why_the_hold_ended(p, w, it);
    if (*cause->merged_into)
        return wf_arena_printf(p->a, ", which was merged into %s.", cause->merged_into);
    if (cause->resolved_at)
        return how_the_cause_ended(p, cause, it);
    if (*w->cause.maintenance && row.until <= w->ended)
        return ", which is in maintenance. Nobody has said that the planned work is the cause.";
    if (row.alert == 0 || row.phase == WF_CAUSE_IDLE)
        return wf_arena_printf(p->a, ". %s no longer pages anybody.", cause->id);
    if (row.until <= w->ended && *w->cause.worker)
        return wf_arena_printf(p->a, ". %s has %s, but has shown no activity for %s.",
                               person(p, w->cause.worker), cause->id,
                               length_of(p, p->now - row.active_at));
    if (row.until <= w->ended)
        return wf_arena_printf(p->a, ". Nobody is working on %s.", cause->id);
    return reached_limit(p, w) ? wf_arena_printf(p->a,
                                                 ", which is still open. %s may have another "
                                                 "cause, so it waits no longer.",
                                                 it)
                               : ", which is still open.";
}

static bool tell_wait(const struct page *p)
{
    Wf__Delivery *d = p->d;
    bool bundle = d->page->alerts > 1;
    struct wait w;

    if (!read_wait(p, &w))
        return false;
    const char *behind = w.cause.alert
                             ? wf_arena_printf(p->a, "behind %s (%s)", w.cause.id, w.cause.service)
                             : wf_arena_printf(p->a, "in the outage of %s", w.cause.service);
    d->situation_id = w.cause.alert ? w.cause.id : "";
    d->situation =
        wf_arena_printf(p->a, "%s%s for %s %s%s", bundle ? p->alert->id : "",
                        bundle ? " was held" : "Held", length_of(p, w.ended - w.began), behind,
                        why_it_ended(p, &w, bundle ? p->alert->id : "This alert"));
    const Wf__Incident *inc = may_name(p, w.cause.incident) ? w.cause.incident : NULL;
    if (inc) {
        d->situation = wf_arena_printf(p->a, "%s %s", d->situation, incident_line(p, inc));
        d->situation_id = inc->id;
    }
    return true;
}

// --- the lines ----------------------------------------------------------------------------------

static bool tell_incident(const struct page *p)
{
    const Wf__Incident *inc = find_incident(p);

    if (inc) {
        p->d->situation = incident_line(p, inc);
        p->d->situation_id = inc->id;
    }
    return inc != NULL;
}

static void add_sentence(const struct page *p, const char *text)
{
    if (*text)
        p->d->situation =
            *p->d->situation ? wf_arena_printf(p->a, "%s %s", p->d->situation, text) : text;
}

// Such an incident is named at any age, also beside another. False if there is none.
static bool tell_holding_incident(const struct page *p)
{
    const Wf__Incident *inc = find_holding_incident(p);

    if (inc && strcmp(p->d->situation_id, inc->id) != 0)
        add_sentence(p, incident_line(p, inc));
    if (inc && wf_incident_number(p->d->situation_id) == 0)
        p->d->situation_id = inc->id;
    return inc != NULL;
}

static void tell_other_services(const struct page *p)
{
    unsigned others = wf_alerting_beside(p->db, p->alert, p->now);
    unsigned on_page = MAX(p->d->page->services, 1) - 1;

    if (others >= on_page + OTHER_SERVICES_MIN)
        p->d->situation =
            wf_arena_printf(p->a, "%u other services began alerting in the last %d minutes.",
                            others - on_page, WF_CAUSE_WINDOW_MS / MINUTE_MS);
}

static void tell_waiting(const struct page *p)
{
    int64_t cause = wf_alert_number(p->alert->id);
    unsigned n = wf_symptom_sum(p->db, cause, NULL).waiting;

    if (n > 0)
        p->d->waiting = wf_arena_printf(p->a, "%u alert%s in %s", n, n == 1 ? "" : "s",
                                        wf_symptom_services(p->db, p->a, cause, NULL));
}

static void word_hold(const struct page *p, Wf__Hold *h)
{
    struct wf_cause_facts cause;

    if (wf_cause_of_hold(h) == 0 || *h->place_hold_id ||
        !wf_cause_facts(p->db, p->a, wf_cause_of_hold(h), &cause))
        return;
    h->cause = *cause.worker ? wf_arena_printf(p->a, "%s, acknowledged by %s", cause.title,
                                               person(p, cause.worker))
                             : cause.title;
}

void wf_word_situation(struct wf_db *db, struct wf_arena *a, wf_unix_ms now, Wf__Delivery *d)
{
    const Wf__Alert *m = d->alert;
    bool card = wf_page_is_card(d);

    if (!m || !m->signal || (!card && d->page->kind != WF__PAGE_KIND__ALERT) ||
        wf_schema_version(db) < WF_SCHEMA_9)
        return;
    const struct page p = {
        db, a, now, d, m, .shared = card || wf_others_may_read(d->page->channel, d->address)};
    if (card)
        word_hold(&p, m->hold ? m->hold : m->ack_hold);
    if (m->urgency != WF__URGENCY__HIGH || m->drill || m->signal->test || wf_alert_is_request(m) ||
        wf_alert_is_incident_duty(m) || wf_alert_question(m) ||
        (card && m->state != WF__ALERT_STATE__TRIGGERED))
        return;
    if (!card)
        tell_waiting(&p);
    bool waited = tell_wait(&p), told = waited || tell_incident(&p);
    if (!tell_holding_incident(&p) && !told && !*d->waiting)
        tell_other_services(&p);
    if (!waited)
        add_sentence(&p, wf_shared_place_sentence(db, a, m, now));
}

void wf_state_word_situation(struct wf_state_reader *r, wf_unix_ms now, Wf__Delivery *d)
{
    wf_word_situation(r->db, &r->arena, now, d);
}
