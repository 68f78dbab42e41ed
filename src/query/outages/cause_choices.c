// SPDX-License-Identifier: Apache-2.0
#include "query/outages/cause_choices.h"

#include <glib.h>
#include <string.h>

#include "base/limits/alerts.h"
#include "proto/time.h"
#include "query/outages/outage.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/core/resources/things.h"
#include "state/outages/cause_tables.h"
#include "state/outages/nearby_alerts.h"
#include "state/services/restriction.h"

enum {
    SERVICES_MIN = 3, // with fewer, nobody is asked which is the cause
    ROWS_MAX = 100,
};

// --- which alert is proposed --------------------------------------------------------------------

bool wf_may_be_named(struct wf_db *db, const Wf__Alert *m)
{
    return m->signal && m->state != WF__ALERT_STATE__RESOLVED && m->urgency == WF__URGENCY__HIGH &&
           !m->shadow && wf_is_ordinary_alert(db, m->signal, m);
}

// Returns the ID of the alert into which it is merged, or of its group's first alert; or NULL.
static const char *leader_of(const Wf__Alert *m)
{
    if (*m->merged_into)
        return m->merged_into;
    return m->hold && m->hold->kind == WF__HOLD_KIND__GROUP ? m->hold->alert_id : NULL;
}

static bool waits(const Wf__Alert *m)
{
    return wf_cause_of_hold(m->hold ? m->hold : m->ack_hold) != 0;
}

const Wf__Alert *wf_cause_to_propose(struct wf_db *db, struct wf_arena *a, const Wf__Alert *m)
{
    if (m && leader_of(m))
        m = wf_alert_read(db, a, wf_alert_number(leader_of(m)));
    return m && wf_may_be_named(db, m) && !waits(m) ? m : NULL;
}

// An alert that already has symptoms comes first. An acknowledged symptom of the incident need not wait at the moment.
const Wf__Alert *wf_cause_of_incident(struct wf_db *db, struct wf_arena *a, const Wf__Incident *inc)
{
    int64_t open[WF_LINKED_MAX];
    const Wf__Alert *first = NULL;

    if (wf_schema_version(db) < WF_SCHEMA_9)
        return NULL;
    size_t n = wf_rows_numbers(db,
                               wf_db_query(db,
                                           "SELECT n FROM marks CROSS JOIN open_alerts ON id = n"
                                           " WHERE kind = ? AND name = ? ORDER BY n",
                                           "is", (int64_t)WF_MARK_ALERTS, inc->id),
                               open, WF_LINKED_MAX);
    for (size_t i = 0; i < n; i++) {
        const Wf__Alert *m = wf_cause_to_propose(db, a, wf_alert_read(db, a, open[i]));
        if (m && wf_has_symptoms(db, wf_alert_number(m->id)))
            return m;
        if (m && !first &&
            !wf_db_int(db, 0,
                       "SELECT 1 FROM symptoms s CROSS JOIN causes c ON c.alert = cause"
                       " WHERE s.alert = ? AND phase <> ?",
                       "ii", wf_alert_number(m->id), (int64_t)WF_CAUSE_ENDED))
            first = m;
    }
    return first;
}

// --- the rows -----------------------------------------------------------------------------------

// The alert with the lowest values stands for its row.
struct standing {
    int verdict; // 0: it is the proposed cause; 1: selected; 2: selectable; 3: neither
    bool follows;
    Wf__AlertSeverity severity;
    int64_t number;
};

struct row {
    Wf__AlertingService *m;
    Wf__Service *service;
    int64_t first;
    struct standing shown;
    unsigned checked;
    uint32_t taken, taken_if_chosen;
    bool outlasted; // the shown alert has
    bool pages;     // one of its alerts waits for no cause
};

struct choices {
    struct wf_db *db;
    struct wf_arena *a;
    const struct wf_cause *cause; // or NULL
    wf_unix_ms now;
    GHashTable *rows;      // by place and service
    GHashTable *by_labels; // the same rows
    const char *user;      // to whom teams' restrictions apply, or ""
};

static bool is_before(const struct standing *x, const struct standing *y)
{
    if (x->verdict != y->verdict)
        return x->verdict < y->verdict;
    if (x->follows != y->follows)
        return y->follows;
    return x->severity != y->severity ? x->severity < y->severity : x->number < y->number;
}

static struct row *row_of(const struct choices *c, const Wf__Alert *m)
{
    const struct wf_place place = wf_place_of(m->signal);
    g_autofree char *key = g_strdup_printf("%lld %s", (long long)wf_place_key(&place), m->service);
    struct row *row = g_hash_table_lookup(c->rows, key);

    if (row)
        return row;
    row = wf_arena_calloc(c->a, 1, sizeof *row);
    row->m = WF_NEW(c->a, Wf__AlertingService, wf__alerting_service__init);
    row->service = (void *)wf_thing_find(c->db, c->a, &wf_kind_service, m->service);
    row->m->team = row->service ? row->service->team : "";
    row->m->place = wf_place_text(c->a, m->signal);
    row->first = INT64_MAX;
    row->shown.verdict = INT_MAX;
    g_hash_table_insert(c->rows, wf_arena_text(c->a, key), row);
    return row;
}

// The hashes of a place take much longer than this look-up by its labels' text.
static struct row *cached_row_of(const struct choices *c, const Wf__Alert *m)
{
    g_autoptr(GString) key = g_string_sized_new(256);
    bool plain = m->signal->dropped_labels == 0;

    g_string_append(key, m->service);
    for (size_t i = 0; i < m->signal->n_labels; i++) {
        const Wf__Label *l = m->signal->labels[i];
        if (wf_place_part_of(l->name) == WF_PLACE_PARTS)
            continue;
        plain &= !l->cut && l->n_more_values == 0 && !strchr(l->value, '\n');
        g_string_append(g_string_append_c(key, '\n'), l->name);
        g_string_append(g_string_append_c(key, '='), l->value);
    }
    struct row *row = plain ? g_hash_table_lookup(c->by_labels, key->str) : row_of(c, m);
    if (!row)
        g_hash_table_insert(c->by_labels, g_strdup(key->str), row = row_of(c, m));
    return row;
}

static void judge(const struct choices *c, struct row *row, const Wf__Alert *m)
{
    const struct wf_named_cause naming = {.user = c->user, .seq = UINT64_MAX, .at = INT64_MAX};
    struct standing s = {3, leader_of(m) != NULL, m->signal->severity, wf_alert_number(m->id)};
    struct wf_case alert = {c->db,     c->a, row->service, m->signal, c->now, WF_SILENCE_STEPS,
                            .alert = m};
    struct wf_naming_doubt doubt = {};
    const char *fault = NULL;

    if (c->cause && s.number == c->cause->alert) {
        s.verdict = 0;
    } else if (c->cause && row->service && row->checked++ < WF_NAMING_CHECKED &&
               !(fault = wf_naming_fault(&alert, c->cause, &naming,
                                         wf_timestamp_ms(m->triggered_at)))) {
        doubt = wf_naming_doubt(&alert, c->cause);
        s.verdict = doubt.reason ? 2 : 1;
    }
    if (!is_before(&s, &row->shown))
        return;
    row->shown = s;
    row->outlasted = doubt.outlasted;
    row->m->selected = s.verdict == 1;
    row->m->selectable = s.verdict == 1 || s.verdict == 2;
    row->m->reason = fault ? fault : doubt.reason ? doubt.reason : "";
    row->m->waits = waits(m);
    row->m->kept_apart = doubt.kept_apart && !waits(m);
}

static void count_alert(void *ctx, const Wf__Alert *m)
{
    const struct choices *c = ctx;

    if (m->shadow || (m->hold && wf_hold_is_planned(m->hold)))
        return;
    struct row *row = cached_row_of(c, m);
    judge(c, row, m);
    row->first = MIN(row->first, wf_alert_number(m->id));
    row->pages |= !leader_of(m) && !waits(m);
    row->m->alerts++;
    if (!c->cause || (*c->user && wf_restricted_by(c->db, c->a, row->service, m, c->user)))
        return;
    bool taken = wf_naming_takes(c->db, m, c->cause, false);
    row->taken += taken;
    row->taken_if_chosen += taken || wf_naming_takes(c->db, m, c->cause, true);
}

static int by_first(const void *x, const void *y)
{
    int64_t a = ((const struct row *)x)->first, b = ((const struct row *)y)->first;

    return (a > b) - (a < b);
}

static bool is_worth_asking(struct wf_db *db, const GList *rows)
{
    g_autoptr(GHashTable) services = g_hash_table_new(g_str_hash, g_str_equal);
    size_t paging = 0;
    bool named = false;

    for (; rows; rows = rows->next) {
        const struct row *row = rows->data;
        if (row->m->kept_apart)
            return true;
        if (row->service)
            g_hash_table_add(services, (void *)row->service->name);
        paging += row->pages;
        // A person may have named the wrong cause, so the question remains.
        named |=
            wf_db_int(db, 0, "SELECT 1 FROM named_causes WHERE cause = ?", "i", row->shown.number);
    }
    return g_hash_table_size(services) >= SERVICES_MIN && (paging >= 2 || named);
}

static void add_rows(struct wf_db *db, struct wf_arena *a, const Wf__Alert *cause, int64_t near,
                     wf_unix_ms at, bool always, const char *user, Wf__GetOutageResponse *out)
{
    g_autoptr(GHashTable) rows = g_hash_table_new(g_str_hash, g_str_equal);
    g_autoptr(GHashTable) by_labels = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    struct choices c = {db,   a,         NULL, wf_db_int(db, 0, "SELECT time FROM meta", ""),
                        rows, by_labels, user};
    const Wf__Service *service =
        cause ? (void *)wf_thing_find(db, a, &wf_kind_service, cause->service) : NULL;
    struct wf_cause proposed = {};

    if (wf_schema_version(db) < WF_SCHEMA_9)
        return;
    if (service) {
        proposed = wf_cause_proposed(db, service, cause);
        c.cause = &proposed;
        wf_alerts_near_cause(db, c.cause, count_alert, &c);
    } else {
        wf_nearby_alerts(db, near, at - WF_CAUSE_WINDOW_MS, at + WF_CAUSE_WINDOW_MS, count_alert,
                         &c);
    }
    g_autoptr(GList) all = g_list_sort(g_hash_table_get_values(rows), by_first);
    if (!always && !is_worth_asking(db, all))
        return;
    out->proposed_cause = c.cause ? wf_outage_alert(db, a, proposed.alert) : NULL;
    out->alerting = wf_arena_calloc(a, ROWS_MAX, sizeof(void *));
    for (const GList *s = all; s && out->n_alerting < ROWS_MAX; s = s->next) {
        const struct row *row = s->data;
        if (row->m->selectable)
            row->m->alerts = row->outlasted ? row->taken_if_chosen : row->taken;
        if ((row->m->alert = wf_outage_alert(db, a, row->shown.number)))
            out->alerting[out->n_alerting++] = row->m;
    }
}

void wf_cause_choices_add(struct wf_db *db, struct wf_arena *a, const Wf__Alert *cause,
                          int64_t near, wf_unix_ms at, const char *user, Wf__GetOutageResponse *out)
{
    add_rows(db, a, cause, near, at, false, user, out);
}

void wf_cause_choices_list(struct wf_db *db, struct wf_arena *a, const Wf__Alert *cause,
                           Wf__GetOutageResponse *out)
{
    add_rows(db, a, cause, wf_alert_number(cause->id), wf_timestamp_ms(cause->triggered_at), true,
             "", out);
}
