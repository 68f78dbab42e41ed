// SPDX-License-Identifier: Apache-2.0
#include "query/outages/alert_samples.h"

#include <string.h>

#include "base/limits/alerts.h"
#include "domain/pager/match/matcher.h"
#include "query/alerts/alert_glance.h"
#include "state/alerts/alert_scan.h"
#include "state/core/db/rows.h"
#include "state/outages/cause_ids.h"
#include "state/services/service_names.h"

// Field numbers.
enum {
    ALERT_SERVICE = 2,
    ALERT_SIGNAL = 3,
    ALERT_URGENCY = 5,
    ALERT_COUNT = 6,
    ALERT_TRIGGERED_AT = 7,
    ALERT_REPEATED_AT = 8,
    ALERT_RESOLVED_BY = 11,
    ALERT_RESOLVED_AT = 12,
    ALERT_HOLD = 20,
    ALERT_LEASED = 22,
    ALERT_SHADOW = 60,
    ALERT_DRILL = 161,
    ALERT_ROUTING_KEY_IDS = 163,
    ALERT_ACK_HOLD = 1020,
    ALERT_KIND = 1360,
    ALERT_EXPIRED = 4411,
    ALERT_FROM_PROMETHEUS = 4412,
};
enum { SIGNAL_KEY = 1, SIGNAL_LABELS = 8, SIGNAL_DROPPED_LABELS = 11, SIGNAL_TEST = 1420 };
enum { HOLD_KIND = 1, HOLD_ALERT_ID = 3, HOLD_PLACE_HOLD_ID = 3151 };
enum { LABEL_NAME = 1, TIME_SECONDS = 1, TIME_NANOS = 2 };

enum { SHORT_TEXT = 128, PLACE_LABELS_MAX = 16 };

struct wf_sampler wf_sampler_of(struct wf_db *db, struct wf_arena *a)
{
    return (struct wf_sampler){.db = db,
                               .arena = a,
                               .alerts = g_hash_table_new(g_int64_hash, g_int64_equal),
                               .places = g_hash_table_new(g_int64_hash, g_int64_equal),
                               .services = g_hash_table_new(g_str_hash, g_str_equal)};
}

void wf_sampler_clear(struct wf_sampler *s)
{
    g_hash_table_unref(s->alerts);
    g_hash_table_unref(s->places);
    g_hash_table_unref(s->services);
}

const char *wf_sampler_service(struct wf_sampler *s, const char *name)
{
    const char *known = g_hash_table_lookup(s->services, name);

    if (known)
        return known;
    char *stored = wf_arena_text(s->arena, name);
    const char *current = wf_service_current_name(s->db, s->arena, stored);
    known = strcmp(current, stored) == 0 ? stored : wf_sampler_service(s, current);
    g_hash_table_insert(s->services, stored, (void *)known);
    return known;
}

// --- fields -------------------------------------------------------------------------------------

// Returns "" for a longer text, which is no name or ID.
static const char *short_text(const struct wf_wire_field *f, char out[SHORT_TEXT])
{
    size_t n = f->len < SHORT_TEXT ? f->len : 0;

    if (n > 0)
        memcpy(out, f->data, n);
    out[n] = '\0';
    return out;
}
#define TEXT_OF(f) short_text(f, text)

static wf_unix_ms time_of(const struct wf_wire_field *t)
{
    return (int64_t)wf_packed_field(t->data, t->len, TIME_SECONDS).value * 1000 +
           (int64_t)wf_packed_field(t->data, t->len, TIME_NANOS).value / 1000000;
}

// Alerts with the same bytes in these labels share the result.
static const struct wf_sampled_place *
place_of(struct wf_sampler *s, const struct wf_wire_field *labels, size_t n, bool dropped)
{
    uint64_t hash = 1 + dropped;

    for (size_t i = 0; i < n; i++)
        hash = wf_hash_field(hash, &labels[i]);
    struct wf_sampled_place *p = g_hash_table_lookup(s->places, &hash);
    if (p)
        return p;
    p = wf_arena_alloc(s->arena, sizeof *p);
    wf__signal__init(&p->signal);
    p->signal.dropped_labels = dropped;
    for (size_t i = 0; i < n; i++) {
        Wf__Label *l =
            wf_arena_unpack(s->arena, &wf__label__descriptor, labels[i].len, labels[i].data);
        if (l)
            p->signal.labels = wf_arena_grow(s->arena, p->signal.labels, p->signal.n_labels++, l);
    }
    p->place = wf_place_of(&p->signal);
    uint64_t *key = wf_arena_alloc(s->arena, sizeof *key);
    *key = hash;
    g_hash_table_insert(s->places, key, p);
    return p;
}

static void read_signal(struct wf_sampler *s, const struct wf_wire_field *signal,
                        struct wf_alert_sample *out)
{
    static const char heartbeat[] = "heartbeat/";
    struct wf_wire w = wf_wire_of(signal->data, signal->len);
    struct wf_wire_field labels[PLACE_LABELS_MAX];
    char text[SHORT_TEXT];
    bool dropped = false;
    size_t n = 0;

    for (struct wf_wire_field f; wf_wire_next(&w, &f);) {
        if (f.number == SIGNAL_KEY) {
            out->key = wf_hash_field(1, &f);
            if (g_str_has_prefix(TEXT_OF(&f), heartbeat))
                out->heartbeat = wf_arena_text(s->arena, text + strlen(heartbeat));
        } else if (f.number == SIGNAL_LABELS) {
            const struct wf_wire_field name = wf_packed_field(f.data, f.len, LABEL_NAME);
            if (n < PLACE_LABELS_MAX && wf_place_part_of(TEXT_OF(&name)) != WF_PLACE_PARTS)
                labels[n++] = f;
        } else if (f.number == SIGNAL_DROPPED_LABELS) {
            dropped = f.value > 0;
        } else if (f.number == SIGNAL_TEST) {
            out->pages = false;
        }
    }
    out->where = place_of(s, labels, n, dropped);
}

static void read_hold(const struct wf_wire_field *hold, bool suppresses,
                      struct wf_alert_sample *out)
{
    struct wf_wire w = wf_wire_of(hold->data, hold->len);
    char text[SHORT_TEXT];
    uint64_t kind = 0;

    for (struct wf_wire_field f; wf_wire_next(&w, &f);)
        if (f.number == HOLD_KIND)
            kind = f.value;
        else if (kind == WF__HOLD_KIND__DEPENDENCY &&
                 (f.number == HOLD_ALERT_ID || f.number == HOLD_PLACE_HOLD_ID))
            out->cause = wf_cause_number(TEXT_OF(&f));
    if (suppresses && (kind == WF__HOLD_KIND__SILENCE || kind == WF__HOLD_KIND__MAINTENANCE))
        out->pages = false;
}

static void read_source_field(const struct wf_wire_field *f, struct wf_sourced_alert *out)
{
    char text[SHORT_TEXT];
    size_t keys = 0;

    switch (f->number) {
    case ALERT_COUNT:
        out->count = f->value;
        break;
    case ALERT_TRIGGERED_AT:
        out->triggered_at = time_of(f);
        break;
    case ALERT_REPEATED_AT:
        out->repeated_at = time_of(f);
        break;
    case ALERT_RESOLVED_AT:
        out->resolved_at = time_of(f);
        break;
    case ALERT_RESOLVED_BY:
        out->resolved_by_key = wf_id_number("key-", TEXT_OF(f)) != 0;
        break;
    case ALERT_ROUTING_KEY_IDS:
        while (keys < WF_SOURCE_KEYS_MAX && out->keys[keys] != 0)
            keys++;
        if (keys < WF_SOURCE_KEYS_MAX)
            out->keys[keys] = (int64_t)wf_id_number("key-", TEXT_OF(f));
        break;
    default:
        out->leased |= f->number == ALERT_LEASED;
        out->expired |= f->number == ALERT_EXPIRED;
        out->from_prometheus |= f->number == ALERT_FROM_PROMETHEUS;
    }
}

// A field that has its default value is not stored.
static void read_alert(struct wf_sampler *s, struct wf_wire w, struct wf_alert_sample *out)
{
    struct wf_wire_field service = {}, signal = {};
    char text[SHORT_TEXT];

    for (struct wf_wire_field f; wf_wire_next(&w, &f);) {
        if (f.number == ALERT_SERVICE)
            service = f;
        else if (f.number == ALERT_SIGNAL)
            signal = f;
        else if (f.number == ALERT_URGENCY)
            out->pages = f.value == WF__URGENCY__HIGH && service.len > 0;
        else if (f.number == ALERT_HOLD || f.number == ALERT_ACK_HOLD)
            read_hold(&f, f.number == ALERT_HOLD, out);
        else if (f.number == ALERT_SHADOW || f.number == ALERT_DRILL || f.number == ALERT_KIND)
            out->pages = false;
        else
            read_source_field(&f, &out->source);
        out->shadow |= f.number == ALERT_SHADOW;
    }
    read_signal(s, &signal, out);
    out->service = wf_sampler_service(s, TEXT_OF(&service));
    out->source.place = &out->where->place;
    if (out->source.resolved_at != 0)
        out->cause = 0;
}

// --- alerts -------------------------------------------------------------------------------------

static bool may_read(struct wf_sampler *s)
{
    s->exhausted |=
        g_hash_table_size(s->alerts) >= WF_ALERT_SCAN_MAX || s->bytes > WF_ALERT_SCAN_BYTES;
    return !s->exhausted;
}

// Column 0 is the packed alert.
static const struct wf_alert_sample *sample_row(struct wf_sampler *s, sqlite3_stmt *q,
                                                int64_t number)
{
    const uint8_t *doc = sqlite3_column_blob(q, 0);
    size_t length = (size_t)sqlite3_column_bytes(q, 0);
    struct wf_alert_sample *m = wf_arena_calloc(s->arena, 1, sizeof *m);

    m->source.number = number;
    read_alert(s, wf_wire_of(doc, length), m);
    s->bytes += length;
    g_hash_table_insert(s->alerts, &m->source.number, m);
    return m;
}

const struct wf_alert_sample *wf_sample(struct wf_sampler *s, int64_t number)
{
    const struct wf_alert_sample *m = g_hash_table_lookup(s->alerts, &number);

    if (m || !may_read(s))
        return m;
    sqlite3_stmt *q = wf_db_query(s->db, "SELECT doc FROM alerts WHERE id = ?", "i", number);
    if (!wf_db_next(s->db, q))
        return nullptr;
    m = sample_row(s, q, number);
    wf_db_done(q);
    return m;
}

// A step to the next row costs much less than a search for it.
void wf_sample_ahead(struct wf_sampler *s, const int64_t *ascending, size_t n)
{
    enum { STEPS_MAX = 8 };
    sqlite3_stmt *q = nullptr;
    int64_t at = 0;

    for (size_t i = 0; i < n && may_read(s); i++) {
        if (g_hash_table_contains(s->alerts, &ascending[i]))
            continue;
        if (q && ascending[i] - at > STEPS_MAX) {
            wf_db_done(q);
            q = nullptr;
        }
        if (!q)
            q = wf_db_query(s->db, "SELECT doc, id FROM alerts WHERE id >= ? ORDER BY id", "i",
                            ascending[i]);
        while (at < ascending[i]) {
            if (!wf_db_next(s->db, q))
                return;
            at = sqlite3_column_int64(q, 1);
        }
        if (at == ascending[i])
            sample_row(s, q, at);
    }
    if (q)
        wf_db_done(q);
}

bool wf_sample_end_is_in_doubt(struct wf_db *db, const struct wf_source_gaps *open,
                               const struct wf_alert_sample *m)
{
    if (!m || m->source.resolved_at == 0)
        return false;
    for (size_t i = 0; i < open->n; i++)
        if (wf_source_doubt(db, &open->all[i], &m->source).from != INT64_MAX)
            return true;
    return m->source.expired;
}

size_t wf_open_alert_numbers(struct wf_sampler *s, int64_t last, size_t max, int64_t **out)
{
    *out = wf_arena_alloc(s->arena, max * sizeof **out);
    return wf_rows_numbers(
        s->db,
        wf_db_query(s->db, "SELECT id FROM open_alerts WHERE id <= ? ORDER BY id DESC", "i", last),
        *out, max);
}

// --- held places --------------------------------------------------------------------------------

struct wf_held_place wf_held_place_of(const Wf__PlaceHold *hold)
{
    struct wf_held_place held = {.exact = true};
    struct wf_matcher m;

    for (size_t i = 0; i < hold->n_matchers; i++) {
        enum wf_place_part part =
            !wf_matcher_read(hold->matchers[i], &m) && !m.pattern && !m.negated && *m.value
                ? wf_place_part_of(m.name)
                : WF_PLACE_PARTS;
        if (part == WF_PLACE_PARTS || held.place.part[part] != 0)
            held.exact = false;
        else
            held.place.part[part] = wf_place_value(part, m.value);
    }
    return held;
}

bool wf_held_place_has(const struct wf_held_place *held, const struct wf_place *place)
{
    for (size_t i = 0; i < WF_PLACE_PARTS; i++)
        if (held->place.part[i] != 0 && held->place.part[i] != place->part[i])
            return false;
    return true;
}
