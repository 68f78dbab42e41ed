// SPDX-License-Identifier: Apache-2.0
// A page can have 20,000 alerts, and the rarest of them may matter most. So each one is read, but only
// as far as its problem, without unpacking it.
#include "query/wording/request_title.h"
#include "query/wording/extent.h"

#include <glib.h>
#include <stdlib.h>
#include <string.h>

#include "base/limits/delivery.h"
#include "domain/wording/alerts.h"
#include "domain/wording/subject.h"
#include "state/core/db/rows.h"
#include "state/core/queries/audience.h"
#include "state/core/queries/reader.h"
#include "state/alerts/alerts.h"
#include "state/outbox/outbox.h"
#include "state/outbox/slices.h"
#include "state/degraded/spooled.h"
#include "query/alerts/alert_glance.h"

enum {
    PROBLEMS_LISTED = 9,
    SIMILAR_ROWS = 100, // of a service's open alerts; every page about one alert reads them
    SIMILAR_KEPT = 8,
    BYTES_MAX = 32 << 20, // of the alerts that one page reads. Usual ones have 1 kB
};

struct problem {
    uint64_t hash;
    unsigned rank, alerts;
    const struct rule *rule;
    int64_t examples[WF_SUBJECT_VALUES];
};

struct rule {
    struct problem all;
    struct problem *variants[WF_RULE_WORDINGS_MAX];
    unsigned n_variants; // WF_RULE_WORDINGS_MAX + 1 if there are too many
};

struct survey {
    struct wf_db *db;
    struct wf_arena *a;
    struct wf_audience *to;
    GHashTable *by_hash;
    GPtrArray *rules;
    size_t bytes;
    bool one_group;
};

// --- one packed alert ---------------------------------------------------------------------------

// Column 1 of the row is the packed alert.
static struct wf_alert_glance glance_at(struct survey *s, sqlite3_stmt *row)
{
    const uint8_t *doc = sqlite3_column_blob(row, 1);
    size_t length = (size_t)sqlite3_column_bytes(row, 1);

    s->bytes += length;
    return s->one_group ? wf_alert_glance_in_group(doc, length) : wf_alert_glance_at(doc, length);
}

static Wf__Alert *read_described(const struct survey *s, int64_t number)
{
    Wf__Alert *m = wf_alert_read(s->db, s->a, number);

    if (!m || !m->signal)
        return NULL;
    wf_describe_alert(s->to, m);
    wf_request_name_incident(s->db, s->a, m, false);
    return m;
}

// --- several alerts -----------------------------------------------------------------------------

static void count_alert(struct problem *p, int64_t alert)
{
    if (p->alerts < WF_SUBJECT_VALUES)
        p->examples[p->alerts] = alert;
    p->alerts++;
}

// A rule counts once for each environment and place, so that a storm in staging hides no alert of production.
static struct rule *rule_of(struct survey *s, const struct wf_alert_glance *g, sqlite3_stmt *row)
{
    const uint8_t *doc = sqlite3_column_blob(row, 1);
    uint64_t hash = g->rule ^ wf_packed_alert_place(doc, (size_t)sqlite3_column_bytes(row, 1));
    struct rule *r = g_hash_table_lookup(s->by_hash, &hash);

    if (r)
        return r;
    r = wf_arena_alloc(s->a, sizeof *r);
    *r = (struct rule){.all = {.hash = hash, .rank = g->rank, .rule = r}};
    g_hash_table_insert(s->by_hash, &r->all.hash, r);
    g_ptr_array_add(s->rules, r);
    return r;
}

// Returns NULL if the rule has too many.
static struct problem *variant_of(struct survey *s, struct rule *r, const struct wf_alert_glance *g)
{
    if (r->n_variants > WF_RULE_WORDINGS_MAX)
        return NULL;
    uint64_t hash = wf_hash_wording(&g->summary);
    for (unsigned i = 0; i < r->n_variants; i++)
        if (r->variants[i]->hash == hash)
            return r->variants[i];
    if (++r->n_variants > WF_RULE_WORDINGS_MAX)
        return NULL;
    struct problem *p = r->variants[r->n_variants - 1] = wf_arena_alloc(s->a, sizeof *p);
    *p = (struct problem){.hash = hash, .rank = g->rank, .rule = r};
    return p;
}

// Counts the rows (number, packed alert) by problem. Returns how many it has counted.
static unsigned count_problems(struct survey *s, sqlite3_stmt *rows)
{
    unsigned counted = 0;

    while (s->bytes < BYTES_MAX && counted < WF_BUNDLE_MAX && wf_db_next(s->db, rows)) {
        struct wf_alert_glance g = glance_at(s, rows);
        if (g.state == WF__ALERT_STATE__RESOLVED)
            continue;
        struct rule *r = rule_of(s, &g, rows);
        struct problem *variant = variant_of(s, r, &g);
        count_alert(&r->all, sqlite3_column_int64(rows, 0));
        if (variant)
            count_alert(variant, sqlite3_column_int64(rows, 0));
        counted++;
    }
    wf_db_done(rows);
    return counted;
}

static int worst_and_rarest_first(const void *a, const void *b)
{
    const struct problem *x = *(struct problem *const *)a, *y = *(struct problem *const *)b;

    if (x->rank != y->rank)
        return x->rank < y->rank ? -1 : 1;
    if (x->rule->all.alerts != y->rule->all.alerts)
        return x->rule->all.alerts < y->rule->all.alerts ? -1 : 1;
    if (x->alerts != y->alerts)
        return x->alerts < y->alerts ? -1 : 1;
    return (x->examples[0] > y->examples[0]) - (x->examples[0] < y->examples[0]);
}

static void list_problems(const struct survey *s, Wf__PageExtent *e)
{
    g_autoptr(GPtrArray) problems = g_ptr_array_new();

    for (size_t i = 0; i < s->rules->len; i++) {
        struct rule *r = s->rules->pdata[i];
        if (r->n_variants > WF_RULE_WORDINGS_MAX)
            g_ptr_array_add(problems, &r->all);
        else
            for (unsigned k = 0; k < r->n_variants; k++)
                g_ptr_array_add(problems, r->variants[k]);
    }
    g_ptr_array_sort(problems, worst_and_rarest_first);
    e->problem_count = problems->len;
    for (size_t i = 0; i < problems->len && i < PROBLEMS_LISTED; i++) {
        const struct problem *p = problems->pdata[i];
        Wf__AlertProblem *out = WF_NEW(s->a, Wf__AlertProblem, wf__alert_problem__init);
        out->alerts = p->alerts;
        for (size_t k = 0; k < p->alerts && k < WF_SUBJECT_VALUES; k++) {
            Wf__Alert *m = read_described(s, p->examples[k]);
            if (m)
                out->examples = wf_arena_grow(s->a, out->examples, out->n_examples++, m);
        }
        if (out->n_examples == 0)
            continue;
        const char *service = out->examples[0]->service;
        out->service_name = *service ? wf_display_name_of(s->db, s->a, "service", service) : "";
        e->problems = wf_arena_grow(s->a, e->problems, e->n_problems++, out);
    }
}

// A leader's followers in other services depend on it, and are not in its group.
#define GROUP_OF(leader)                                                                           \
    " CROSS JOIN followers f ON f.leader = " leader ".alert CROSS JOIN alerts a ON a.id = f.alert" \
    " AND a.owner = " leader ".owner"
#define CLAIMED_ROWS " WHERE w.contact = ?2 AND kind = 1" WF_CLAIMED_BY("?1")

static sqlite3_stmt *told_rows(struct wf_db *db, int64_t page)
{
    return wf_db_query(
        db, "SELECT id, doc FROM told t CROSS JOIN alerts ON id = t.alert WHERE page = ?", "i",
        page);
}

static void read_bundle(struct survey *s, const Wf__Page *page, Wf__PageExtent *e)
{
    int64_t number = wf_spooled_page(s->db, (int64_t)page->number);
    int64_t contact = (int64_t)page->contact;

    count_problems(s, told_rows(s->db, number));
    if (wf_slices_has_claims(s->db, page))
        count_problems(
            s, wf_db_query(
                   s->db,
                   "SELECT id, doc FROM waiting w CROSS JOIN alerts ON id = w.alert" CLAIMED_ROWS,
                   "ii", number, contact));
    if (!wf_db_int(s->db, 0, "SELECT 1 FROM followers LIMIT 1", ""))
        return;
    e->grouped = count_problems(
        s, wf_db_query(s->db, "SELECT a.id, a.doc FROM told t" GROUP_OF("t") " WHERE page = ?", "i",
                       number));
    e->grouped += count_problems(
        s, wf_db_query(s->db, "SELECT a.id, a.doc FROM waiting w" GROUP_OF("w") CLAIMED_ROWS, "ii",
                       number, contact));
}

static sqlite3_stmt *own_row(const struct survey *s, int64_t alert)
{
    return wf_db_query(s->db, "SELECT id, doc FROM alerts WHERE id = ?", "i", alert);
}

// The alerts of a moved group change their service a moment after its first alert has paged.
static void read_group(struct survey *s, int64_t leader, const Wf__Alert *m, Wf__PageExtent *e)
{
    s->one_group = true;
    if (!wf_db_int(s->db, 0, "SELECT 1 FROM followers WHERE leader = ?", "i", leader) ||
        count_problems(s, own_row(s, leader)) == 0)
        return;
    e->grouped = count_problems(
        s, wf_db_query(s->db,
                       "SELECT id, doc FROM followers CROSS JOIN alerts ON id = alert"
                       " WHERE leader = ? AND (owner = ? OR ?)",
                       "isi", leader, m->service, (int64_t)(*m->moved_group != '\0')));
}

static bool is_relieved(const struct survey *s, int64_t alert, const char *user)
{
    struct wf_arena_mark mark = wf_arena_here(s->a);
    const Wf__Alert *m = wf_alert_read(s->db, s->a, alert);
    const Wf__PagedPerson *p = m ? wf_alert_person(m, user) : NULL;
    bool relieved = !p || p->relieved;

    wf_arena_back(s->a, mark);
    return relieved;
}

// States are numbered from triggered to resolved.
static bool is_more_pressing(const struct wf_alert_glance *x, const struct wf_alert_glance *y)
{
    return x->state != y->state ? x->state < y->state : x->rank < y->rank;
}

Wf__Page *wf_state_current_bundle(struct wf_state_reader *r, const Wf__Delivery *d)
{
    struct wf_db *db = r->db;
    struct survey s = {.db = db, .a = &r->arena};

    if (d->page->kind != WF__PAGE_KIND__ALERT || d->page->alerts <= 1 || !d->alert)
        return NULL;
    int64_t number = wf_spooled_page(db, (int64_t)d->page->number);
    Wf__Page *page = wf_outbox_read(db, s.a, number);
    if (!page)
        return NULL;
    sqlite3_stmt *q = own_row(&s, (int64_t)page->alert);
    struct wf_alert_glance best =
        wf_db_next(db, q) ? glance_at(&s, q) : (struct wf_alert_glance){0};
    unsigned resolved = 0;

    wf_db_done(q);
    // An alert that was given to somebody else gives way to any that is still open.
    bool given_away = best.state != WF__ALERT_STATE__RESOLVED &&
                      is_relieved(&s, (int64_t)page->alert, page->user);
    const bool has_moved = given_away;
    Wf__AlertState own = given_away ? WF__ALERT_STATE__RESOLVED : best.state;

    q = told_rows(db, number);
    while (s.bytes < BYTES_MAX && wf_db_next(db, q)) {
        struct wf_alert_glance g = glance_at(&s, q);
        int64_t alert = sqlite3_column_int64(q, 0);
        resolved += g.state == WF__ALERT_STATE__RESOLVED ||
                    (has_moved && is_relieved(&s, alert, page->user));
        if (g.state < own && (given_away || is_more_pressing(&g, &best)) &&
            !is_relieved(&s, alert, page->user)) {
            given_away = false;
            best = g;
            page->alert = (uint64_t)alert;
        }
    }
    wf_db_done(q);
    if (best.state != WF__ALERT_STATE__RESOLVED && resolved < page->alerts)
        page->alerts -= resolved;
    else if (given_away) // nothing else is left, so the page offers to take it back
        page->alerts = 1;
    return page;
}

// --- one alert ----------------------------------------------------------------------------------

// True if a person has resolved the alert. The alerts of its group then end a moment later.
static bool ends_its_group(const struct survey *s, int64_t alert)
{
    if (!wf_db_int(s->db, 0, "SELECT 1 FROM followers WHERE leader = ?", "i", alert))
        return false;
    const Wf__Alert *m = wf_alert_read(s->db, s->a, alert);
    const Wf__PagedPerson *p = m ? wf_alert_person(m, m->resolved_by) : NULL;

    return p && p->answer == WF__ANSWER__RESOLVE;
}

static void read_similar(struct survey *s, int64_t alert, const char *service, Wf__PageExtent *e)
{
    int64_t kept[SIMILAR_KEPT], ending = ends_its_group(s, alert) ? alert : 0;
    sqlite3_stmt *q = own_row(s, alert);
    uint64_t rule = wf_db_next(s->db, q) ? glance_at(s, q).rule : 0;
    unsigned rows = 0, found = 0;

    wf_db_done(q);
    q = wf_db_query(s->db,
                    "SELECT o.id, doc FROM open_alerts o CROSS JOIN alerts a ON a.id = o.id"
                    " WHERE o.owner = ? AND o.id <> ? AND NOT EXISTS"
                    " (SELECT 1 FROM followers f WHERE f.alert = o.id AND f.leader = ?) LIMIT ?",
                    "siii", service, alert, ending, (int64_t)SIMILAR_ROWS);
    for (; wf_db_next(s->db, q); rows++) {
        if (glance_at(s, q).rule != rule)
            continue;
        if (found < SIMILAR_KEPT)
            kept[found] = sqlite3_column_int64(q, 0);
        found++;
    }
    e->similar_count = found;
    e->more_similar = rows == SIMILAR_ROWS;
    for (size_t i = 0; i < found && i < SIMILAR_KEPT; i++) {
        Wf__Alert *m = wf_alert_read(s->db, s->a, kept[i]);
        if (m && m->signal)
            e->similar = wf_arena_grow(s->a, e->similar, e->n_similar++, m);
    }
}

Wf__Delivery *wf_state_with_extent(struct wf_state_reader *r, const Wf__Delivery *d)
{
    Wf__Delivery *out = wf_arena_alloc(&r->arena, sizeof *out);
    const Wf__Page *page = d->page;
    bool pages = page->kind == WF__PAGE_KIND__ALERT, card = page->post && page->post->card;

    *out = *d;
    if (!d->alert || (!pages && !card && page->kind != WF__PAGE_KIND__UPDATE))
        return out;
    struct wf_state_audience audience;
    g_autoptr(GHashTable) by_hash = g_hash_table_new(g_int64_hash, g_int64_equal);
    g_autoptr(GPtrArray) rules = g_ptr_array_new();
    struct survey s = {.db = r->db,
                       .a = &r->arena,
                       .to = wf_state_audience_init(&audience, r->db, &r->arena),
                       .by_hash = by_hash,
                       .rules = rules};
    Wf__PageExtent *e = out->extent = WF_NEW(s.a, Wf__PageExtent, wf__page_extent__init);
    const char *service = d->alert->service;
    bool bundle = pages && page->alerts > 1;

    if (bundle)
        read_bundle(&s, page, e);
    else if (*service && (pages || card))
        read_group(&s, (int64_t)page->alert, d->alert, e);
    if (bundle || e->grouped > 0)
        list_problems(&s, e);
    else if (*service)
        read_similar(&s, (int64_t)page->alert, service, e);
    return out;
}
