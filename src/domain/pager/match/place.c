// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/match/place.h"

#include <endian.h>
#include <string.h>

#include "base/hash.h"
#include "domain/pager/match/labels.h"

// A value that was cut, or may have been dropped. It equals no value, not even itself.
static constexpr int64_t UNKNOWN = -1;

// Of several labels for one part, the first in this table counts.
static const struct {
    const char *name;
    enum wf_place_part part;
} labels[] = {
    {"env", WF_PLACE_ENVIRONMENT},
    {"environment", WF_PLACE_ENVIRONMENT},
    {"stage", WF_PLACE_ENVIRONMENT},
    {"region", WF_PLACE_REGION},
    {"datacenter", WF_PLACE_DATACENTER},
    {"dc", WF_PLACE_DC},
    {"cluster", WF_PLACE_CLUSTER},
    {"zone", WF_PLACE_ZONE},
    {"availability_zone", WF_PLACE_AVAILABILITY_ZONE},
};
enum { LABELS = sizeof labels / sizeof *labels };

static const char *const production[] = {"prod", "production", "prd", "live"};

// The state machine must not depend on the locale.
static char lower(char c)
{
    return c >= 'A' && c <= 'Z' ? (char)(c - 'A' + 'a') : c;
}

static bool is_word(const char *text, const char *word)
{
    while (*word && lower(*text) == *word) {
        text++;
        word++;
    }
    return !*text && !*word;
}

static size_t row_of(const char *label)
{
    size_t i = 0;

    while (i < LABELS && !is_word(label, labels[i].name))
        i++;
    return i;
}

enum wf_place_part wf_place_part_of(const char *label)
{
    size_t i = row_of(label);

    return i < LABELS ? labels[i].part : WF_PLACE_PARTS;
}

static int64_t finish(struct wf_hash *h)
{
    uint8_t hash[WF_HASH_SIZE];
    uint64_t n;

    wf_hash_final(h, hash);
    memcpy(&n, hash, sizeof n);
    return (int64_t)(le64toh(n) >> 1 | 1);
}

static void add_value(struct wf_hash *h, enum wf_place_part part, const char *value)
{
    char chunk[64];

    for (size_t i = 0; part == WF_PLACE_ENVIRONMENT && i < sizeof production / sizeof *production;
         i++)
        if (is_word(value, production[i]))
            value = production[0];
    for (size_t left = strlen(value) + 1, n; left > 0; left -= n, value += n) {
        for (n = 0; n < left && n < sizeof chunk; n++)
            chunk[n] = lower(value[n]);
        wf_hash_update(h, chunk, n);
    }
}

int64_t wf_place_value(enum wf_place_part part, const char *value)
{
    struct wf_hash h;

    if (!*value)
        return 0;
    wf_hash_init(&h);
    add_value(&h, part, value);
    return finish(&h);
}

static int64_t value_of(enum wf_place_part part, const Wf__Label *l)
{
    struct wf_hash h;

    if (l->cut)
        return UNKNOWN;
    wf_hash_init(&h);
    for (size_t i = 0; i <= l->n_more_values; i++)
        add_value(&h, part, wf_label_value(l, i));
    return finish(&h);
}

static void find_labels(const Wf__Signal *s, const Wf__Label *out[WF_PLACE_PARTS])
{
    const Wf__Label *by_row[LABELS + 1] = {};

    for (size_t i = s->n_labels; i-- > 0;)
        if (*s->labels[i]->value)
            by_row[row_of(s->labels[i]->name)] = s->labels[i];
    for (size_t i = LABELS; i-- > 0;)
        if (by_row[i])
            out[labels[i].part] = by_row[i];
}

const Wf__Label *wf_place_label(const Wf__Signal *s, enum wf_place_part part)
{
    const Wf__Label *found[WF_PLACE_PARTS] = {};

    find_labels(s, found);
    return found[part];
}

struct wf_place wf_place_of(const Wf__Signal *s)
{
    const Wf__Label *found[WF_PLACE_PARTS] = {};
    struct wf_place p;

    find_labels(s, found);
    for (enum wf_place_part i = 0; i < WF_PLACE_PARTS; i++)
        p.part[i] = found[i] ? value_of(i, found[i]) : s->dropped_labels > 0 ? UNKNOWN : 0;
    return p;
}

int64_t wf_place_key(const struct wf_place *p)
{
    struct wf_hash h;

    wf_hash_init(&h);
    for (size_t i = 0; i < WF_PLACE_PARTS; i++)
        wf_hash_update(&h, &(uint64_t){htole64((uint64_t)p->part[i])}, sizeof(uint64_t));
    return finish(&h);
}

enum wf_place_part wf_place_difference(const struct wf_place *cause, const struct wf_place *alert,
                                       bool environment_only)
{
    enum wf_place_part end = environment_only ? WF_PLACE_REGION : WF_PLACE_ZONE;
    int64_t environment = cause->part[WF_PLACE_ENVIRONMENT];

    if (environment != 0 && alert->part[WF_PLACE_ENVIRONMENT] == 0 &&
        environment != wf_place_value(WF_PLACE_ENVIRONMENT, production[0]))
        return WF_PLACE_ENVIRONMENT;
    for (enum wf_place_part i = 0; i < end; i++)
        if (cause->part[i] != 0 && alert->part[i] != 0 &&
            (cause->part[i] != alert->part[i] || cause->part[i] == UNKNOWN))
            return i;
    return WF_PLACE_PARTS;
}

const char *wf_place_text(struct wf_arena *a, const Wf__Signal *s)
{
    enum { VALUE_SHOWN = 60 };
    const Wf__Label *found[WF_PLACE_PARTS] = {};
    const char *text = "", *last = "";

    find_labels(s, found);
    for (size_t i = 0; i < WF_PLACE_PARTS; i++)
        if (found[i] && strcmp(found[i]->value, last) != 0) {
            last = found[i]->value;
            text = wf_arena_printf(a, "%s%s%s", text, *text ? " " : "",
                                   wf_arena_cut(a, last, VALUE_SHOWN));
        }
    return text;
}
