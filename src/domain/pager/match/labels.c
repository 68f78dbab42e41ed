// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/match/labels.h"

#include <string.h>
#include <sys/param.h>

#include "base/limits.h"
#include "base/limits/alerts.h"
#include "domain/pager/match/signal.h"

enum { LABEL_FRAME = 7, VALUE_FRAME = 3 }; // protobuf's bytes around a name and a value, at most
enum { SHORTEST_CUT = 64 };                // shorter values are dropped whole

Wf__Label *wf_label_find(const Wf__Signal *s, const char *name)
{
    for (size_t i = 0; i < s->n_labels; i++)
        if (s->labels[i]->name[0] == name[0] && strcmp(s->labels[i]->name, name) == 0)
            return s->labels[i];
    return NULL;
}

const char *wf_label_value(const Wf__Label *l, size_t i)
{
    return i == 0 ? l->value : l->more_values[i - 1];
}

bool wf_label_has(const Wf__Label *l, const char *value)
{
    for (size_t i = 0; i <= l->n_more_values; i++)
        if (strcmp(wf_label_value(l, i), value) == 0)
            return true;
    return false;
}

bool wf_labels_equal(const Wf__Signal *a, const Wf__Signal *b)
{
    bool same = a->n_labels == b->n_labels && a->dropped_labels == b->dropped_labels;

    for (size_t i = 0; same && i < a->n_labels; i++) {
        const Wf__Label *x = a->labels[i], *y = b->labels[i];
        same = strcmp(x->name, y->name) == 0 && x->n_more_values == y->n_more_values;
        for (size_t k = 0; same && k <= x->n_more_values; k++)
            same = strcmp(wf_label_value(x, k), wf_label_value(y, k)) == 0;
    }
    return same;
}

bool wf_label_lists_recipients(const Wf__Label *l)
{
    static const char *const names[] = {"responder", "responders", "team", "teams"};

    for (size_t k = 0; l->n_more_values > 0 && k < sizeof names / sizeof *names; k++)
        if (strcmp(l->name, names[k]) == 0)
            return true;
    return false;
}

const Wf__Label *wf_recipients_label(const Wf__Signal *s)
{
    for (size_t i = 0; i < s->n_labels; i++)
        if (wf_label_lists_recipients(s->labels[i]))
            return s->labels[i];
    return NULL;
}

size_t wf_recipients_start(const Wf__Label *l)
{
    return l->n_more_values > 0 && strncmp(l->value, "[\"", 2) == 0;
}

size_t wf_label_first_shown(const Wf__Label *l)
{
    return strcmp(l->name, "tags") == 0 ? wf_tags_start(l) : wf_recipients_start(l);
}

size_t wf_tags_start(const Wf__Label *l)
{
    return wf_recipients_start(l) || strcmp(l->value, "[]") == 0 || strcmp(l->value, "[\"\"]") == 0;
}

// --- fitting ---

struct fitting {
    struct wf_arena *arena;
    Wf__Signal *out;
    size_t value_max;
    size_t bytes, values; // used so far
};

static size_t size_with(const Wf__Signal *s, size_t value_max)
{
    size_t bytes = 0;

    for (size_t i = 0; i < MIN(s->n_labels, WF_LABELS_MAX); i++) {
        bytes += LABEL_FRAME + strnlen(s->labels[i]->name, WF_NAME_MAX);
        for (size_t k = 0; k <= s->labels[i]->n_more_values; k++)
            bytes += VALUE_FRAME + strnlen(wf_label_value(s->labels[i], k), value_max);
    }
    return bytes;
}

static bool reserve(struct fitting *f, size_t bytes)
{
    if (f->values == WF_LABELS_MAX || f->bytes + bytes > WF_LABELS_BYTES)
        return false;
    f->values++;
    f->bytes += bytes;
    return true;
}

static void drop(struct fitting *f, const char *name)
{
    enum { NAMED = 8 };
    Wf__Signal *out = f->out;

    if (out->dropped_labels <= NAMED)
        out->dropped_names = wf_signal_line(
            f->arena,
            wf_arena_printf(f->arena, "%s%s%s", out->dropped_names, *out->dropped_names ? ", " : "",
                            out->dropped_labels < NAMED ? name : "..."),
            WF_LABEL_VALUE_MAX);
    out->dropped_labels += out->dropped_labels < UINT32_MAX;
}

// False if there is no room for the value.
static bool add_value(struct fitting *f, Wf__Label *l, const char *given)
{
    const char *value = wf_signal_line(f->arena, given, f->value_max);

    if (!reserve(f, VALUE_FRAME + strlen(value)))
        return false;
    if (wf_label_has(l, value))
        return true;
    l->more_values = wf_arena_grow(f->arena, l->more_values, l->n_more_values++, (void *)value);
    return true;
}

static void add_label(struct fitting *f, const Wf__Label *given)
{
    const char *name = wf_signal_line(f->arena, given->name, WF_NAME_MAX);
    Wf__Label *l = wf_label_find(f->out, name);
    bool is_new = !l;

    if (is_new) {
        const char *value = wf_signal_line(f->arena, given->value, f->value_max);
        if (!reserve(f, LABEL_FRAME + strlen(name) + VALUE_FRAME + strlen(value))) {
            drop(f, name);
            return;
        }
        l = f->out->labels[f->out->n_labels++] = wf_arena_alloc(f->arena, sizeof *l);
        wf__label__init(l);
        l->name = name;
        l->value = value;
    }
    l->cut = l->cut || given->cut || strlen(given->name) > WF_NAME_MAX;
    for (size_t i = 0; i <= given->n_more_values; i++) {
        const char *value = wf_label_value(given, i);
        bool kept = (is_new && i == 0) || add_value(f, l, value);
        l->cut = l->cut || !kept || strlen(value) > f->value_max;
    }
}

void wf_labels_fit(struct wf_arena *a, const Wf__Signal *s, Wf__Signal *out)
{
    // Each label is compared with those that are kept, so the number of labels read has a limit.
    size_t n = MIN(s->n_labels, 2 * WF_LABELS_MAX);
    struct fitting f = {.arena = a, .out = out, .value_max = WF_LABEL_BYTES};

    while (f.value_max > SHORTEST_CUT && size_with(s, f.value_max) > WF_LABELS_BYTES)
        f.value_max /= 2;
    out->dropped_labels = s->dropped_labels;
    if (s->dropped_labels > 0)
        out->dropped_names = wf_signal_line(a, s->dropped_names, WF_LABEL_VALUE_MAX);
    out->labels = wf_arena_calloc(a, MIN(n, WF_LABELS_MAX), sizeof *out->labels);
    for (size_t i = 0; i < n; i++)
        add_label(&f, s->labels[i]);
    for (size_t i = n; i < s->n_labels; i++)
        drop(&f, s->labels[i]->name);
    for (size_t i = 0; n < s->n_labels && i < out->n_labels;
         i++) // unread labels may continue a list
        out->labels[i]->cut = out->labels[i]->cut || out->labels[i]->n_more_values > 0;
}
