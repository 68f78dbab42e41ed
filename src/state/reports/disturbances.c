// SPDX-License-Identifier: Apache-2.0
#include "state/reports/disturbances.h"

#include <stdlib.h>
#include <string.h>

#include "domain/pager/delivery/channel.h"
#include "domain/pager/delivery/throttle.h"
#include "state/paging/delivery/waiting.h"
#include "state/paging/triage/alert_scan.h"
#include "state/reports/interruptions.h"
#include "state/reports/noise.h"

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
    all->services = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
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
    g_hash_table_unref(all->services);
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

static const struct wf_tally_row *service_of(struct wf_disturbances *all, struct wf_wire_field f)
{
    char name[WF_NAME_MAX + 1];

    if (f.len == 0 || f.len >= sizeof name)
        return NULL;
    memcpy(name, f.data, f.len);
    name[f.len] = '\0';
    struct wf_tally_row *row = g_hash_table_lookup(all->services, name);
    if (!row && (row = wf_tally_service(all->t, name)))
        g_hash_table_insert(all->services, g_strdup(name), row);
    return row;
}

// Does not unpack the alert, because a large company's year has a million. doc is empty if it is deleted.
static void visit_alert(struct wf_disturbances *all, struct wf_disturbance d, struct wf_bytes doc)
{
    enum { ALERT_SERVICE = 2, ALERT_SIGNAL = 3, SIGNAL_SUMMARY = 2 };
    struct wf_wire_field signal = wf_packed_field(doc.data, doc.len, ALERT_SIGNAL);
    struct wf_wire_field summary = wf_packed_field(signal.data, signal.len, SIGNAL_SUMMARY);

    d.service = service_of(all, wf_packed_field(doc.data, doc.len, ALERT_SERVICE));
    if (!(all->t->all || (d.service && d.service->chosen)) || wf_packed_alert_is_test(doc))
        return;
    if (d.service)
        d.key = wf_noise_key_of(d.service->m.name, (const char *)summary.data, summary.len);
    all->visit(all, &d);
}

static void read_and_visit(struct wf_disturbances *all, struct wf_disturbance d)
{
    struct wf_db *db = all->t->r->db;
    sqlite3_stmt *q = wf_db_query(db, "SELECT doc FROM alerts WHERE id = ?", "i", d.alert);
    struct wf_bytes doc = {0};

    if (wf_db_next(db, q) && (doc.data = sqlite3_column_blob(q, 0)))
        doc.len = (size_t)sqlite3_column_bytes(q, 0);
    visit_alert(all, d, doc);
    wf_db_done(q);
}

static void visit_page(void *ctx, const struct wf_urgent_page *p)
{
    struct wf_disturbances *all = ctx;
    struct wf_db *db = all->t->r->db;

    if (wf_channel_of(p->channel)->quiet)
        return;
    struct wf_disturbance d = {p->at, wf_duty_person(&all->duty, p->user), .alert = p->alert};
    d.night = wf_disturbance_night(all, d.person, d.at);
    if (p->doc.data)
        visit_alert(all, d, p->doc);
    else
        read_and_visit(all, d);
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
        read_and_visit(all, d);
    }
}

int wf_disturbances_scan(struct wf_disturbances *all, wf_unix_ms from, wf_unix_ms until,
                         struct wf_err *err)
{
    g_hash_table_remove_all(all->latest);
    return wf_urgent_pages_each(all->t, from, until,
                                (struct wf_urgent_page_visitor){visit_page, all, true}, err);
}
