// SPDX-License-Identifier: Apache-2.0
#include "query/alerts/alert_glance.h"

#include <glib.h>
#include <string.h>

#include "domain/pager/match/place.h"
#include "domain/wording/senders.h"
#include "state/alerts/alert_scan.h"

// Field numbers of Alert, Signal and Label.
enum { ALERT_SERVICE = 2, ALERT_SIGNAL = 3, ALERT_STATE = 4, ALERT_URGENCY = 5, ALERT_KIND = 1360 };
enum { SIGNAL_KEY = 1, SIGNAL_SUMMARY = 2, SIGNAL_SEVERITY = 3, SIGNAL_LABELS = 8 };
enum { LABEL_NAME = 1, LABEL_VALUE = 2, LABEL_MORE_VALUES = 3 };

uint64_t wf_hash_field(uint64_t hash, const struct wf_wire_field *f)
{
    static const uint64_t fnv_prime = UINT64_C(1099511628211);

    for (size_t i = 0; i < f->len; i++)
        hash = (hash ^ f->data[i]) * fnv_prime;
    return (hash ^ f->len) * fnv_prime;
}

uint64_t wf_hash_wording(const struct wf_wire_field *summary)
{
    struct wf_wire_field word = {.data = summary->data};
    uint64_t hash = 0;
    bool has_digit = false;

    for (size_t i = 0; i <= summary->len; i++) {
        if (i < summary->len && summary->data[i] != ' ') {
            has_digit |= g_ascii_isdigit(summary->data[i]);
            word.len++;
            continue;
        }
        hash = has_digit ? hash : wf_hash_field(hash, &word);
        word.data = i < summary->len ? summary->data + i + 1 : NULL;
        word.len = 0;
        has_digit = false;
    }
    return hash;
}

// Returns the label's value if its name is "alertname", or else zeros.
static struct wf_wire_field alertname_in(const struct wf_wire_field *label)
{
    static const char wanted[] = "alertname";
    struct wf_wire w = wf_wire_of(label->data, label->len);
    struct wf_wire_field name, value;
    bool found = wf_wire_next(&w, &name) && name.number == LABEL_NAME &&
                 name.len == strlen(wanted) && memcmp(name.data, wanted, name.len) == 0 &&
                 wf_wire_next(&w, &value) && value.number == LABEL_VALUE;

    return found ? value : (struct wf_wire_field){0};
}

// Fields are packed in the order of their numbers.
static void read_signal(const struct wf_wire_field *signal, struct wf_alert_glance *g)
{
    struct wf_wire w = wf_wire_of(signal->data, signal->len);
    struct wf_wire_field f, key = {0}, alertname = {0};

    while (alertname.len == 0 && wf_wire_next(&w, &f) && f.number <= SIGNAL_LABELS) {
        if (f.number == SIGNAL_KEY)
            key = f;
        else if (f.number == SIGNAL_SUMMARY)
            g->summary = f;
        else if (f.number == SIGNAL_SEVERITY)
            g->rank = (unsigned)f.value;
        else if (f.number == SIGNAL_LABELS)
            alertname = alertname_in(&f);
    }
    g->named = alertname.len > 0 &&
               wf_alertname_names_problem(wf_sender_style_of((const char *)key.data, key.len),
                                          (const char *)alertname.data, alertname.len);
    g->scope ^= g->rank;
    g->rule = wf_hash_field(g->scope, g->named ? &alertname : &g->summary);
}

static struct wf_alert_glance glance(const uint8_t *doc, size_t length, bool with_service)
{
    enum { LOW_URGENCY_RANK = 10 };
    struct wf_wire w = wf_wire_of(doc, length);
    struct wf_alert_glance g = {.scope = UINT64_C(14695981039346656037)};
    bool has_service = false;

    for (struct wf_wire_field f; wf_wire_next(&w, &f) && f.number <= ALERT_URGENCY;) {
        has_service |= f.number == ALERT_SERVICE;
        if (f.number == ALERT_SERVICE && with_service)
            g.scope = wf_hash_field(g.scope, &f);
        else if (f.number == ALERT_SIGNAL)
            read_signal(&f, &g);
        else if (f.number == ALERT_STATE)
            g.state = (Wf__AlertState)f.value;
        else if (f.number == ALERT_URGENCY && f.value == WF__URGENCY__LOW)
            g.rank += LOW_URGENCY_RANK;
    }
    if (!has_service) // as in wf_waiting_rank()
        g.rank += wf_packed_field(doc, length, ALERT_KIND).value == WF__ALERT_KIND__SITREP_DUE;
    return g;
}

struct wf_alert_glance wf_alert_glance_at(const uint8_t *doc, size_t length)
{
    return glance(doc, length, true);
}

struct wf_alert_glance wf_alert_glance_in_group(const uint8_t *doc, size_t length)
{
    return glance(doc, length, false);
}

// wf_place_value() is slow for tens of thousands of alerts, and they have few different values.
static uint64_t hash_place_value(enum wf_place_part part, const struct wf_wire_field *value)
{
    enum { CACHED = 256 };
    static thread_local struct {
        uint64_t raw, normalized;
    } cache[CACHED];
    uint64_t raw = wf_hash_field(part + 1, value) | 1;
    size_t slot = (raw >> 32 ^ raw >> 1) % CACHED;

    if (cache[slot].raw != raw) {
        g_autofree char *text = g_strndup((const char *)value->data, value->len);
        cache[slot].raw = raw;
        cache[slot].normalized = (uint64_t)wf_place_value(part, text) * (2U * part + 1);
    }
    return cache[slot].normalized;
}

// Returns 0 for a label that names no environment or place.
static uint64_t hash_place_label(const struct wf_wire_field *label)
{
    enum { NAME_SIZE = 32 };
    struct wf_wire w = wf_wire_of(label->data, label->len);
    struct wf_wire_field f;
    char name[NAME_SIZE];
    uint64_t hash = 0;

    if (!wf_wire_next(&w, &f) || f.number != LABEL_NAME || f.len >= sizeof name)
        return 0;
    *(char *)mempcpy(name, f.data, f.len) = '\0';
    enum wf_place_part part = wf_place_part_of(name);
    while (part != WF_PLACE_PARTS && wf_wire_next(&w, &f) && f.number <= LABEL_MORE_VALUES)
        hash += hash_place_value(part, &f);
    return hash;
}

// The order of the labels does not matter.
uint64_t wf_packed_alert_place(const uint8_t *doc, size_t length)
{
    struct wf_wire_field signal = wf_packed_field(doc, length, ALERT_SIGNAL);
    struct wf_wire w = wf_wire_of(signal.data, signal.len);
    uint64_t hash = 0;

    for (struct wf_wire_field f; wf_wire_next(&w, &f) && f.number <= SIGNAL_LABELS;)
        if (f.number == SIGNAL_LABELS)
            hash += hash_place_label(&f);
    return hash;
}
