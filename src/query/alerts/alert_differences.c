// SPDX-License-Identifier: Apache-2.0
#include "query/alerts/alert_differences.h"

#include <string.h>

#include "base/text/words.h"
#include "domain/wording/folded.h"
#include "state/core/db/rows.h"
#include "query/alerts/alert_glance.h"
#include "state/alerts/alert_scan.h"

// Field numbers of Alert, Signal and Label.
enum { ALERT_SIGNAL = 3, SIGNAL_SUMMARY = 2, SIGNAL_SOURCE = 4, SIGNAL_LABELS = 8, LABEL_NAME = 1 };
// Each alert may have labels of its own, so the names that one row keeps are limited.
enum { NAMES_MAX = 4096, NAMES_LISTED = 10 };

// The first value of a label or a field, and how many alerts have that value.
struct tally {
    uint64_t name_hash; // its key in the table of labels
    uint64_t value_hash;
    uint32_t alerts;
    const char *name;
};

struct comparison {
    struct wf_arena *a;
    GHashTable *labels; // struct tally
    struct tally summary, source;
    uint32_t alerts;
};

static void count_value(struct tally *t, const struct wf_wire_field *value)
{
    uint64_t hash = wf_hash_field(0, value);

    if (t->alerts == 0)
        t->value_hash = hash;
    t->alerts += t->value_hash == hash;
}

static void count_label(struct comparison *c, const struct wf_wire_field *label)
{
    struct wf_wire_field name = wf_packed_field(label->data, label->len, LABEL_NAME);
    uint64_t hash = wf_hash_field(0, &name);
    struct tally *t = g_hash_table_lookup(c->labels, &hash);

    if (!t) {
        if (name.len == 0 || g_hash_table_size(c->labels) == NAMES_MAX)
            return;
        t = wf_arena_alloc(c->a, sizeof *t);
        *t = (struct tally){.name_hash = hash, .name = wf_text_of_bytes(c->a, name.data, name.len)};
        g_hash_table_add(c->labels, t);
    }
    count_value(t, label);
}

static void count_alert(struct comparison *c, const uint8_t *doc, size_t length)
{
    struct wf_wire_field signal = wf_packed_field(doc, length, ALERT_SIGNAL);
    struct wf_wire_field summary = {}, source = {};
    struct wf_wire w = wf_wire_of(signal.data, signal.len);

    for (struct wf_wire_field f; wf_wire_next(&w, &f) && f.number <= SIGNAL_LABELS;) {
        if (f.number == SIGNAL_SUMMARY)
            summary = f;
        else if (f.number == SIGNAL_SOURCE)
            source = f;
        else if (f.number == SIGNAL_LABELS)
            count_label(c, &f);
    }
    count_value(&c->summary, &summary);
    count_value(&c->source, &source);
    c->alerts++;
}

static int by_name(const void *a, const void *b)
{
    return strcmp(((const struct tally *)a)->name, ((const struct tally *)b)->name);
}

Wf__AlertDifferences *wf_alert_differences(struct wf_db *db, struct wf_arena *a,
                                           const struct wf_listed *row)
{
    Wf__AlertDifferences *d = WF_NEW(a, Wf__AlertDifferences, wf__alert_differences__init);

    if (row->identical == 0)
        return d;
    g_autoptr(GHashTable) labels = g_hash_table_new(g_int64_hash, g_int64_equal);
    struct comparison c = {.a = a, .labels = labels};
    for (const struct wf_listed *m = row; m; m = m->next_similar) {
        sqlite3_stmt *q = wf_db_query(db, "SELECT doc FROM alerts WHERE id = ?", "i", m->number);
        if (wf_db_next(db, q)) {
            const uint8_t *doc = sqlite3_column_blob(q, 0);
            count_alert(&c, doc, (size_t)sqlite3_column_bytes(q, 0));
        }
        wf_db_done(q);
    }
    g_autoptr(GList) all = g_list_sort(g_hash_table_get_values(labels), by_name);
    d->labels = (const char **)wf_arena_calloc(a, NAMES_LISTED, sizeof *d->labels);
    for (const GList *next = all; next; next = next->next) {
        const struct tally *t = next->data;
        if (t->alerts < c.alerts && ++d->label_count <= NAMES_LISTED)
            d->labels[d->n_labels++] = t->name;
    }
    d->summaries = c.summary.alerts < c.alerts;
    d->sources = c.source.alerts < c.alerts;
    d->description = wf_differences_text(a, d);
    return d;
}
