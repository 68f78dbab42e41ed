// SPDX-License-Identifier: Apache-2.0
#include "query/reports/disturbances.h"

#include <stdlib.h>
#include <string.h>

#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/throttle.h"
#include "state/core/db/schema.h"
#include "state/core/private_texts.h"
#include "state/incident/incident.h"
#include "state/outbox/waiting.h"
#include "query/reports/alert_facts.h"
#include "query/reports/hours/interruptions.h"

// The rate limit sends a storm's second message exactly a minute after the first. Without some slack,
// the provider's latency would decide whether the two count once.
enum { JOINED_MS = WF_THROTTLE_MS + 5000 };
static const int64_t HOUR_MS = 3600000;

struct latest {
    const void *figure, *person;
    wf_unix_ms interrupted_at;
    int64_t night;
};

static unsigned hash_latest(const void *key)
{
    const struct latest *l = key;

    return g_direct_hash(l->figure) * 2654435761U + g_direct_hash(l->person);
}

static int is_same_latest(const void *a, const void *b)
{
    const struct latest *x = a, *y = b;

    return x->figure == y->figure && x->person == y->person;
}

void wf_disturbances_init(struct wf_disturbances *all, struct wf_tally *t, wf_unix_ms earliest,
                          void (*visit)(struct wf_disturbances *, const struct wf_disturbance *),
                          void *ctx)
{
    *all = (struct wf_disturbances){.t = t, .visit = visit, .ctx = ctx};
    wf_arena_init_sure(&all->arena);
    all->latest = g_hash_table_new(hash_latest, is_same_latest);
    wf_duty_init(&all->duty, t->r, t->ask);
    all->duty.now = t->until;
    all->duty.first_day = earliest / WF_DAY_MS;
    all->duty.last_day = t->until / WF_DAY_MS;
    all->duty.night_starts = WF_SLEEP_FROM * HOUR_MS;
    all->duty.night_ends = WF_SLEEP_UNTIL * HOUR_MS;
    all->duty.user = all->duty.time_zone = "";
}

void wf_disturbances_clear(struct wf_disturbances *all)
{
    wf_duty_clear(&all->duty);
    g_hash_table_unref(all->latest);
    wf_arena_free(&all->arena);
}

int64_t wf_disturbance_night(struct wf_disturbances *all, struct wf_duty_person *p, wf_unix_ms at)
{
    wf_local_ms local = wf_zone_shows(&wf_duty_zone_at(&all->duty, p, at)->clock, at);

    return wf_duty_is_night(&all->duty, local) ? (local - all->duty.night_starts) / WF_DAY_MS : 0;
}

enum wf_novelty wf_disturbance_count(struct wf_disturbances *all, const void *figure,
                                     const struct wf_disturbance *d)
{
    struct latest key = {.figure = figure, .person = d->person};
    struct latest *l = g_hash_table_lookup(all->latest, &key);

    if (!l) {
        l = wf_arena_alloc(&all->arena, sizeof *l);
        *l = key;
        g_hash_table_add(all->latest, l);
    }
    if (llabs(d->at - l->interrupted_at) <= JOINED_MS)
        return WF_ALREADY_COUNTED;
    l->interrupted_at = d->at;
    if (d->night <= l->night)
        return WF_NEW_INTERRUPTION;
    l->night = d->night;
    return WF_NEW_NIGHT;
}

// Adds the teams that pass the filter, and returns the number of rows.
static size_t add_teams(struct wf_tally *t, sqlite3_stmt *q, GPtrArray *teams)
{
    size_t rows = 0;

    for (; wf_db_next(t->r->db, q); rows++) {
        struct wf_tally_row *team = wf_tally_team(t, wf_db_text(q, 0));
        if (team && (t->all || team->passes))
            g_ptr_array_add(teams, team);
    }
    return rows;
}

// A request from before schema 9 counts for the person's present teams.
static void add_teams_of_person(struct wf_tally *t, const struct wf_disturbance *d,
                                GPtrArray *teams)
{
    struct wf_db *db = t->r->db;
    const char *user = d->person->m.user;

    if (t->schema >= WF_SCHEMA_9 &&
        add_teams(t,
                  wf_db_query(db, "SELECT team FROM request_teams WHERE alert = ? AND user = ?",
                              "is", d->alert, user),
                  teams) > 0)
        return;
    add_teams(t,
              wf_db_query(db, "SELECT thing FROM named WHERE user = ? AND kind = ?", "si", user,
                          (int64_t)WF__CONFIG_CHANGED__THING_TEAM),
              teams);
}

// True if one of the incident's services passes the filter.
static bool add_teams_of_incident(struct wf_disturbances *all, uint64_t incident, wf_unix_ms at,
                                  GPtrArray *teams)
{
    struct wf_arena_mark mark = wf_arena_here(&all->arena);
    const Wf__Incident *inc =
        incident != 0 ? wf_incident_read(all->t->r->db, &all->arena, incident, false) : NULL;
    bool passes = false;

    for (size_t i = 0; inc && !wf_is_private(inc) && i < inc->n_services; i++) {
        const struct wf_tally_term *term =
            wf_tally_term_at(wf_tally_service(all->t, inc->services[i]), at);
        passes |= term->chosen;
        if (term->chosen && term->team)
            g_ptr_array_add(teams, term->team);
    }
    wf_arena_back(&all->arena, mark);
    return passes;
}

static void visit_request(struct wf_disturbances *all, struct wf_disturbance d, uint64_t incident)
{
    struct wf_tally *t = all->t;
    g_autoptr(GPtrArray) teams = g_ptr_array_new();
    bool passes = add_teams_of_incident(all, incident, d.at, teams);

    add_teams_of_person(t, &d, teams);
    d.teams = (const struct wf_tally_row *const *)teams->pdata;
    d.n_teams = teams->len;
    if (t->all || passes || d.n_teams > 0 ||
        (t->own_requests && strcmp(t->own_requests, d.person->m.user) == 0))
        all->visit(all, &d);
    else if (d.at >= t->from)
        t->hides_requests = true;
}

static void visit_alert(struct wf_disturbances *all, struct wf_disturbance d,
                        struct wf_alert_facts alert)
{
    const struct wf_tally_row *team = wf_tally_term_at(alert.service, d.at)->team;

    if (alert.is_test)
        return;
    if (alert.is_known && !alert.service) {
        visit_request(all, d, alert.incident);
        return;
    }
    d.service = alert.service;
    d.key = alert.noise_key;
    d.teams = &team;
    d.n_teams = team != NULL;
    if (wf_tally_includes(all->t, d.service, d.at))
        all->visit(all, &d);
}

static void visit_page(void *ctx, const struct wf_urgent_page *p)
{
    struct wf_disturbances *all = ctx;
    struct wf_db *db = all->t->r->db;

    if (wf_channel_of(p->channel)->quiet)
        return;
    struct wf_disturbance d = {p->at, wf_duty_person(&all->duty, p->user), .alert = p->alert};
    d.night = wf_disturbance_night(all, d.person, d.at);
    visit_alert(all, d,
                p->doc.data ? wf_alert_facts_of(all->t, p->doc)
                            : wf_alert_facts_read(all->t, d.alert));
    if (p->alerts == 1)
        return;
    sqlite3_stmt *others = wf_db_query(
        db,
        "SELECT alert FROM told WHERE page = (SELECT max(page) FROM told WHERE alert = ?1"
        " AND contact IN (SELECT id FROM contacts WHERE user = ?2 AND channel = ?3) AND at <= ?4)"
        " AND alert <> ?1 AND rank < ?5",
        "isiii", p->alert, p->user, (int64_t)p->channel, p->at, (int64_t)WF_RANK_LOW);
    while (wf_db_next(db, others)) {
        d.alert = sqlite3_column_int64(others, 0);
        visit_alert(all, d, wf_alert_facts_read(all->t, d.alert));
    }
}

int wf_disturbances_scan(struct wf_disturbances *all, wf_unix_ms from, wf_unix_ms until,
                         struct wf_err *err)
{
    g_hash_table_remove_all(all->latest);
    return wf_urgent_pages_each(all->t, from, until,
                                (struct wf_urgent_page_visitor){visit_page, all, true, NULL}, err);
}
