// SPDX-License-Identifier: Apache-2.0
#include "query/alerts/alert_fold.h"

#include <stdlib.h>
#include <string.h>

#include "proto/names.h"
#include "state/core/db/rows.h"
#include "state/core/db/schema.h"
#include "state/alerts/alerts.h"
#include "state/outages/cause_ids.h"
#include "state/outages/cause_tables.h"
#include "query/alerts/alert_glance.h"
#include "state/alerts/alert_scan.h"

// Field numbers of Alert, Signal and Hold.
enum {
    ALERT_SIGNAL = 3,
    ALERT_STATE = 4,
    ALERT_URGENCY = 5,
    ALERT_ACKNOWLEDGED_BY = 9,
    ALERT_INCIDENT_ID = 19,
    ALERT_HOLD = 20,
    ALERT_MERGED_INTO = 30,
    ALERT_MERGED = 31,
    ALERT_SHADOW = 60,
    ALERT_POLICY = 610,
    ALERT_RETURNS_TO = 3820,
};
enum { SIGNAL_SEVERITY = 3, HOLD_ALERT_ID = 3 };

// The wordings that a rule's alerts have. It begins with its key in the table of rules.
struct rule {
    uint64_t hash, wordings[WF_RULE_WORDINGS_MAX];
    unsigned n; // WF_RULE_WORDINGS_MAX + 1 if there are more
};

static uint64_t hash_number(uint64_t hash, uint64_t number)
{
    return wf_hash_field(
        hash, &(struct wf_wire_field){.data = (const uint8_t *)&number, .len = sizeof number});
}

// --- one packed alert ---------------------------------------------------------------------------

// Without an alertname, only the summary tells problems apart, so each word keeps what stands before its numbered
// part. "web-7" and "web-7d9f-x2k4q" then count as the same word, but "db-1" does not.
static uint64_t hash_stems(uint64_t hash, const struct wf_wire_field *summary)
{
    const uint8_t *text = summary->data;

    for (size_t start = 0, end; start < summary->len; start = end + 1) {
        size_t stem = 0, part = 0;
        bool numbered = false;
        for (end = start; end < summary->len && text[end] != ' '; end++) {
            if (!numbered && g_ascii_isdigit(text[end])) {
                numbered = true;
                stem = part > 0 ? part : end - start;
            } else if (text[end] == '-') {
                part = end + 1 - start;
            }
        }
        hash = wf_hash_field(hash, &(struct wf_wire_field){.data = text + start,
                                                           .len = numbered ? stem : end - start});
    }
    return hash;
}

static uint64_t hash_value(uint64_t hash, const struct wf_wire_field *f)
{
    return wf_hash_field(hash_number(hash, f->value << 16 | f->number), f);
}

// The time at which a hold ends differs from alert to alert.
static uint64_t hash_hold(uint64_t hash, const struct wf_wire_field *hold)
{
    struct wf_wire w = wf_wire_of(hold->data, hold->len);

    for (struct wf_wire_field f; wf_wire_next(&w, &f) && f.number <= HOLD_ALERT_ID;)
        hash = hash_value(hash, &f);
    return hash;
}

static int64_t alert_number_in(const struct wf_wire_field *f)
{
    char id[WF_ID_SIZE] = "";

    if (f->len > 0 && f->len < sizeof id)
        memcpy(id, f->data, f->len);
    return wf_alert_number(id);
}

static void read_field(struct wf_listed *m, const struct wf_wire_field *f)
{
    switch (f->number) {
    case ALERT_SIGNAL:
        m->severity = (uint8_t)wf_packed_field(f->data, f->len, SIGNAL_SEVERITY).value;
        break;
    case ALERT_STATE:
        m->state = (uint8_t)f->value;
        break;
    case ALERT_MERGED_INTO:
        m->merged_into = alert_number_in(f);
        m->in_merge = true;
        break;
    case ALERT_MERGED:
        m->in_merge = true;
        break;
    case ALERT_HOLD:
        m->handling = hash_hold(m->handling, f);
        break;
    case ALERT_URGENCY:
        m->low_urgency = f->value == WF__URGENCY__LOW;
        [[fallthrough]];
    case ALERT_ACKNOWLEDGED_BY:
    case ALERT_INCIDENT_ID:
    case ALERT_SHADOW:
    case ALERT_POLICY:
    case ALERT_RETURNS_TO:
        m->handling = hash_value(m->handling, f);
        break;
    default:
        break;
    }
}

struct wf_listed wf_listed_read(const Wf__ListAlertsRequest *q, int64_t number, struct wf_bytes doc)
{
    bool compares = q->fold || *q->same_as;
    bool whole = compares || q->fold_merged || *q->merged_into;
    struct wf_wire w = wf_wire_of(doc.data, doc.len);
    struct wf_listed m = {.number = number};

    for (struct wf_wire_field f; wf_wire_next(&w, &f) && (whole || f.number <= ALERT_URGENCY);)
        read_field(&m, &f);
    m.waiting = wf_packed_alert_is_waiting(doc, m.state);
    if (!compares)
        return m;
    const struct wf_alert_glance g = wf_alert_glance_at(doc.data, doc.len);
    m.rule = g.named ? g.rule : hash_stems(g.scope, &g.summary);
    m.wording = g.named ? wf_hash_wording(&g.summary) : 0;
    m.location = wf_packed_alert_place(doc.data, doc.len);
    return m;
}

bool wf_listed_in_tab(const Wf__ListAlertsRequest *q, const struct wf_listed *m)
{
    return (!q->state || m->state == q->state) &&
           (!q->waiting || m->waiting == (q->waiting == WF__WAITING_FILTER__WAITING));
}

// --- all matches --------------------------------------------------------------------------------

static struct wf_listed *match_at(const GArray *matches, size_t i)
{
    return &g_array_index(matches, struct wf_listed, i);
}

static int newest_first(const void *a, const void *b)
{
    int64_t x = ((const struct wf_listed *)a)->number, y = ((const struct wf_listed *)b)->number;

    return (x < y) - (x > y);
}

struct wf_listed *wf_listed_find(const GArray *matches, int64_t number)
{
    const struct wf_listed key = {.number = number};

    return number == 0 || matches->len == 0
               ? NULL
               : bsearch(&key, matches->data, matches->len, sizeof key, newest_first);
}

static void read_symptoms(struct wf_db *db, GArray *matches)
{
    sqlite3_stmt *q = wf_db_query(
        db, "SELECT alert, cause FROM symptoms INDEXED BY symptoms_waiting WHERE ended_at = 0", "");

    while (wf_db_next(db, q)) {
        int64_t number = sqlite3_column_int64(q, 1);
        struct wf_listed *symptom = wf_listed_find(matches, sqlite3_column_int64(q, 0));
        struct wf_listed *cause = wf_listed_find(matches, number);
        if (symptom)
            symptom->cause = number;
        if (cause)
            cause->is_cause = true;
    }
}

static void keep_symptoms_of(GArray *matches, int64_t cause)
{
    unsigned kept = 0;

    for (size_t i = 0; i < matches->len; i++)
        if (match_at(matches, i)->cause == cause)
            *match_at(matches, kept++) = *match_at(matches, i);
    g_array_set_size(matches, kept);
}

// A merged alert stays in the list if the filters hide the alert that it is merged into.
static void fold_merged(GArray *matches)
{
    for (size_t i = 0; i < matches->len; i++) {
        struct wf_listed *m = match_at(matches, i), *into = wf_listed_find(matches, m->merged_into);
        if (into) {
            into->merged++;
            m->place = WF_PLACE_NONE;
        }
    }
}

static void count_wording(GHashTable *rules, const struct wf_listed *m)
{
    struct rule *r = g_hash_table_lookup(rules, &m->rule);

    if (!r) {
        r = g_new0(struct rule, 1);
        r->hash = m->rule;
        g_hash_table_add(rules, r);
    }
    if (r->n > WF_RULE_WORDINGS_MAX)
        return;
    for (unsigned i = 0; i < r->n; i++)
        if (r->wordings[i] == m->wording)
            return;
    if (r->n < WF_RULE_WORDINGS_MAX)
        r->wordings[r->n] = m->wording;
    r->n++;
}

// Returns a table of struct rule by hash.
static GHashTable *count_wordings(const GArray *matches)
{
    GHashTable *rules = g_hash_table_new_full(g_int64_hash, g_int64_equal, g_free, NULL);

    for (size_t i = 0; i < matches->len; i++)
        if (match_at(matches, i)->wording != 0)
            count_wording(rules, match_at(matches, i));
    return rules;
}

static uint64_t problem_of(GHashTable *rules, const struct wf_listed *m)
{
    const struct rule *r = m->wording != 0 ? g_hash_table_lookup(rules, &m->rule) : NULL;

    if (m->is_cause || m->in_merge)
        return hash_number(0, (uint64_t)m->number);
    return hash_number(hash_number(m->rule, m->location),
                       r && r->n > WF_RULE_WORDINGS_MAX ? 0 : m->wording);
}

// Identical alerts have the same identity.
static uint64_t identity_of(GHashTable *rules, const struct wf_listed *m)
{
    return hash_number(hash_number(problem_of(rules, m) ^ m->handling, m->state * 2U + m->waiting),
                       (uint64_t)m->cause);
}

// Somebody who works through a row's alerts will acknowledge or resolve the model too. The request's state then says
// which of that problem's alerts are meant.
static void keep_identical(GArray *matches, GHashTable *rules, const struct wf_listed *model,
                           Wf__AlertState state)
{
    bool moved_on = model->state == WF__ALERT_STATE__RESOLVED || (state && state != model->state);
    uint64_t (*key_of)(GHashTable *, const struct wf_listed *) =
        moved_on ? problem_of : identity_of;
    uint64_t wanted = key_of(rules, model);

    for (size_t i = 0; i < matches->len; i++)
        if (key_of(rules, match_at(matches, i)) != wanted)
            match_at(matches, i)->place = WF_PLACE_NONE;
}

// A tab hides a cause like any other filter. A triggered alert never stands behind a cause.
static bool stands_behind_cause(const GArray *matches, const struct wf_listed *m,
                                const Wf__ListAlertsRequest *q)
{
    const struct wf_listed *cause = wf_listed_find(matches, m->cause);

    return cause && cause->place == WF_PLACE_ROW && wf_listed_in_tab(q, cause) && !m->is_cause &&
           m->state != WF__ALERT_STATE__TRIGGERED;
}

// The oldest alert gets the row, so that the row stays in place while more arrive.
static void fold_problems(GArray *matches, GHashTable *rules, const Wf__ListAlertsRequest *q)
{
    g_autoptr(GHashTable) rows = g_hash_table_new(g_int64_hash, g_int64_equal);

    for (size_t i = matches->len; i-- > 0;) {
        struct wf_listed *m = match_at(matches, i);
        if (m->place != WF_PLACE_ROW)
            continue;
        if (stands_behind_cause(matches, m, q)) {
            m->place = WF_PLACE_SYMPTOM;
            continue;
        }
        m->identity = identity_of(rules, m);
        struct wf_listed *row = g_hash_table_lookup(rows, &m->identity);
        if (row) {
            row->identical++;
            m->next_similar = row->next_similar;
            row->next_similar = m;
            m->place = WF_PLACE_IDENTICAL;
        } else {
            g_hash_table_insert(rows, &m->identity, m);
        }
    }
}

// Reads the alert that a filter names, whether or not it matches the other filters.
static int read_named(struct wf_db *db, const Wf__ListAlertsRequest *q, const char *id,
                      struct wf_listed *out, struct wf_err *err)
{
    int64_t number = wf_alert_number(id);
    sqlite3_stmt *row = wf_db_query(db, "SELECT doc FROM alerts WHERE id = ?", "i", number);

    if (!wf_db_next(db, row))
        return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_UNKNOWN_ALERT, "there is no alert %s", id);
    struct wf_bytes doc = {.data = sqlite3_column_blob(row, 0)};
    doc.len = (size_t)sqlite3_column_bytes(row, 0);
    *out = wf_listed_read(q, number, doc);
    wf_db_done(row);
    if (wf_schema_version(db) >= WF_SCHEMA_9) {
        out->cause = wf_symptom_cause(db, number);
        out->is_cause = wf_has_symptoms(db, number);
    }
    return WF_OK;
}

// Sets only the number of a place hold.
static int read_cause(struct wf_db *db, const Wf__ListAlertsRequest *q, struct wf_listed *out,
                      struct wf_err *err)
{
    out->number = wf_cause_number(q->behind);
    if (!wf_cause_is_place(out->number))
        return read_named(db, q, q->behind, out, err);
    if (wf_schema_version(db) >= WF_SCHEMA_10 &&
        wf_db_int(db, 0, "SELECT 1 FROM place_holds WHERE cause = ?", "i", out->number))
        return WF_OK;
    return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_UNKNOWN_ALERT, "there is no place hold %s",
                          q->behind);
}

int wf_listed_fold(struct wf_db *db, const Wf__ListAlertsRequest *q, GArray *matches,
                   struct wf_err *err)
{
    struct wf_listed cause = {0}, model = {0};
    int rc = *q->behind ? read_cause(db, q, &cause, err) : WF_OK;

    if (rc == WF_OK && *q->same_as)
        rc = read_named(db, q, q->same_as, &model, err);
    if (rc != WF_OK)
        return rc;
    if ((q->fold || q->group_waiting || *q->behind || *q->same_as) &&
        wf_schema_version(db) >= WF_SCHEMA_9)
        read_symptoms(db, matches);
    if (*q->behind)
        keep_symptoms_of(matches, cause.number);
    if (q->fold_merged)
        fold_merged(matches);
    g_autoptr(GHashTable) rules = count_wordings(matches);
    if (*q->same_as)
        keep_identical(matches, rules, &model, q->state);
    if (q->fold)
        fold_problems(matches, rules, q);
    return WF_OK;
}
