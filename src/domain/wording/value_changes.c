// SPDX-License-Identifier: Apache-2.0
#include "domain/wording/value_changes.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "domain/pager/redactor.h"
#include "domain/wording/filter.h"
#include "domain/wording/value_text.h"
#include "proto/arena.h"
#include "proto/fields.h"

enum {
    CHANGES_MAX = 100,  // of one entry
    QUOTED_MAX = 300,   // bytes of a value in a description
    ALIGNED_MAX = 4096, // pairs of items that are compared to align two lists
    EQUAL_SCORE = 1000, // more than a message has fields
};

struct comparison {
    struct wf_arena *arena;
    Wf__AuditEntry *entry;
    const char *place; // "step 2", or ""
    struct wf_value_names names;
};

static struct comparison inside(const struct comparison *c, const char *part)
{
    return (struct comparison){c->arena, c->entry, wf_list_append(c->arena, c->place, ", ", part),
                               c->names};
}

// Returns the value as a description shows it. f may be NULL.
static const char *named(const struct comparison *c, const ProtobufCFieldDescriptor *f,
                         const char *value)
{
    const char *name = f && c->names.find ? c->names.find(c->names.ctx, f->name, value) : NULL;

    return name && *name ? wf_text_without_private(c->arena, name) : value;
}

static void add(const struct comparison *c, const char *label, const char *before,
                const char *after, const char *description)
{
    struct wf_arena *a = c->arena;
    Wf__AuditEntry *e = c->entry;

    if (e->n_changes > CHANGES_MAX)
        return;
    Wf__ValueChange *v = wf_arena_message(a, &wf__value_change__descriptor);
    v->description = "changed more values, which the event log has";
    if (e->n_changes < CHANGES_MAX) {
        v->field = *c->place ? wf_arena_printf(a, "%s, %s", c->place, label) : label;
        v->before = before;
        v->after = after;
        v->description =
            *c->place ? wf_arena_printf(a, "%s: %s", c->place, description) : description;
    }
    e->changes = wf_arena_grow(a, e->changes, e->n_changes++, v);
}

static bool is_quotable(const char *value)
{
    return strlen(value) <= QUOTED_MAX && strcmp(value, WF_HIDDEN) != 0;
}

static void add_value(const struct comparison *c, const ProtobufCFieldDescriptor *f,
                      const char *label, const char *before, const char *after)
{
    struct wf_arena *a = c->arena;
    bool quoted = is_quotable(before) && is_quotable(after) && strcmp(before, after) != 0;
    const char *description;

    if (!*after)
        description = wf_arena_printf(a, "removed the %s", label);
    else if (!*before && quoted)
        description = wf_arena_printf(a, "set the %s to %s", label, named(c, f, after));
    else if (!*before)
        description = wf_arena_printf(a, "set the %s", label);
    else if (strstr(before, WF_REDACTED) && !strstr(after, WF_REDACTED))
        description = wf_arena_printf(a, "may have changed the %s, which was redacted", label);
    else if (quoted)
        description = wf_arena_printf(a, "changed the %s from %s to %s", label, named(c, f, before),
                                      named(c, f, after));
    else
        description = wf_arena_printf(a, "changed the %s", label);
    add(c, label, before, after, description);
}

void wf_describe_difference(struct wf_arena *a, const char *label, const char *before,
                            const char *after, Wf__AuditEntry *entry)
{
    if (strcmp(before, after) != 0)
        add_value(&(struct comparison){.arena = a, .entry = entry, .place = ""}, NULL, label,
                  before, after);
}

// Returns "one escalation step", "two escalation steps" or "12 escalation steps".
static const char *counted(struct wf_arena *a, size_t n, const char *one, const char *many)
{
    static const char *const numbers[] = {"no",   "one", "two",   "three", "four",
                                          "five", "six", "seven", "eight", "nine"};

    if (n >= sizeof numbers / sizeof *numbers)
        return wf_arena_printf(a, "%zu %s", n, many);
    return wf_arena_printf(a, "%s %s", numbers[n], n == 1 ? one : many);
}

// --- texts ---

// Returns a part of the field's text, as wf_value_text() shows it.
static const char *part_of(struct wf_arena *a, struct wf_values values, const char *part, size_t n)
{
    ProtobufCMessage *m = wf_arena_message(a, values.message->descriptor);

    *(const char **)wf_field_at(m, values.field->name) = wf_arena_copy(a, part, n);
    return wf_values_text(a, wf_values_of(m, values.field));
}

// Of two texts with several lines, shows the lines from the first difference to the last. False for other values.
static bool compare_lines(const struct comparison *c, const char *label, struct wf_values old,
                          struct wf_values new)
{
    if (old.field->type != PROTOBUF_C_TYPE_STRING || old.n == 0 || new.n == 0)
        return false;
    const char *x = *(const char *const *)wf_values_at(old, 0);
    const char *y = *(const char *const *)wf_values_at(new, 0);

    if (!strchr(x, '\n') && !strchr(y, '\n'))
        return false;
    // The filter needs the whole text: only its first line shows that a private key is one.
    x = wf_filter_text(&(struct wf_filter){.arena = c->arena}, x);
    y = wf_filter_text(&(struct wf_filter){.arena = c->arena}, y);
    bool only_secrets_differ = strcmp(x, y) == 0;
    size_t start = 0, nx = strlen(x), ny = strlen(y), end_x = nx, end_y = ny;
    for (size_t i = 0; x[i] && x[i] == y[i]; i++)
        start = x[i] == '\n' ? i + 1 : start;
    for (size_t i = 1; i <= MIN(nx, ny) - start && x[nx - i] == y[ny - i]; i++)
        if (x[nx - i] == '\n') {
            end_x = nx - i;
            end_y = ny - i;
        }
    add(c, wf_arena_printf(c->arena, "%s (changed lines)", label),
        only_secrets_differ ? WF_HIDDEN : part_of(c->arena, old, x + start, end_x - start),
        only_secrets_differ ? WF_HIDDEN : part_of(c->arena, new, y + start, end_y - start),
        wf_arena_printf(c->arena, "edited the %s", label));
    return true;
}

// --- lists of names and numbers ---

static int compare_texts(const void *x, const void *y)
{
    return strcmp(*(const char *const *)x, *(const char *const *)y);
}

// Returns a text that is equal for equal values, also if they are hidden.
static const char *key_of(struct wf_arena *a, struct wf_values values, size_t i)
{
    return values.field->type == PROTOBUF_C_TYPE_STRING
               ? *(const char *const *)wf_values_at(values, i)
               : wf_value_text(a, values, i);
}

// Returns the values that others lacks, for a description: themselves, or their number. "" if there are none.
static const char *missing_from(const struct comparison *c, struct wf_values values,
                                struct wf_values others)
{
    struct wf_arena *a = c->arena;
    const char **sorted = wf_arena_calloc(a, others.n + 1, sizeof *sorted), *text = "";
    bool hidden = false;
    size_t n = 0;

    for (size_t i = 0; i < others.n; i++)
        sorted[i] = key_of(a, others, i);
    qsort(sorted, others.n, sizeof *sorted, compare_texts);
    for (size_t i = 0; i < values.n; i++) {
        const char *key = key_of(a, values, i);
        if (bsearch(&key, sorted, others.n, sizeof *sorted, compare_texts))
            continue;
        n++;
        if (!hidden) {
            const char *value = named(c, values.field, wf_value_text(a, values, i));
            text = wf_list_append(a, text, ", ", value);
            hidden = !is_quotable(value) || !is_quotable(text);
        }
    }
    return hidden ? counted(a, n, "entry", "entries") : text;
}

static void compare_lists(const struct comparison *c, const char *label, struct wf_values old,
                          struct wf_values new)
{
    struct wf_arena *a = c->arena;
    const char *added = missing_from(c, new, old), *removed = missing_from(c, old, new);
    const char *description;

    if (*added && *removed)
        description = wf_arena_printf(a, "replaced %s with %s in the %s", removed, added, label);
    else if (*added)
        description = wf_arena_printf(a, "added %s to the %s", added, label);
    else if (*removed)
        description = wf_arena_printf(a, "removed %s from the %s", removed, label);
    else
        description = wf_arena_printf(a, "changed the order of the %s", label);
    add(c, label, wf_values_text(a, old), wf_values_text(a, new), description);
}

// --- lists of messages ---

static void compare_messages(const struct comparison *c, const ProtobufCMessage *old,
                             const ProtobufCMessage *new);

static const ProtobufCMessage *item_of(struct wf_values values, size_t i)
{
    return *(const ProtobufCMessage *const *)wf_values_at(values, i);
}

// Returns what one item is called, if people edit the list's items one by one. NULL: items are replaced whole.
static const char *item_noun(const ProtobufCFieldDescriptor *f)
{
    const char *type = ((const ProtobufCMessageDescriptor *)f->descriptor)->short_name;

    return strcmp(type, "PolicyStep") == 0 ? "escalation step"
           : strcmp(type, "Layer") == 0    ? "rotation"
                                           : NULL;
}

// Returns the item's name, or else its number.
static const char *item_label(struct wf_arena *a, struct wf_values values, size_t i)
{
    const char *name = wf_field_text(item_of(values, i), "name");

    return *name ? wf_text_without_private(a, name) : wf_arena_printf(a, "%zu", i + 1);
}

// Returns how likely one item is a later version of the other. 0: it is not.
static int likeness(struct wf_values old, size_t i, struct wf_values new, size_t k)
{
    const ProtobufCMessage *x = item_of(old, i), *y = item_of(new, k);
    const ProtobufCMessageDescriptor *d = x->descriptor;
    bool equal = true;
    int score = 1;

    for (const ProtobufCFieldDescriptor *f = d->fields; f < d->fields + d->n_fields; f++)
        if (!wf_field_equal(f, x, y))
            equal = equal && !wf_field_is_audited(d, f);
        else if (wf_field_is_set(f, x))
            score +=
                f->label == PROTOBUF_C_LABEL_REPEATED || f->type == PROTOBUF_C_TYPE_STRING ? 3 : 1;
    return equal ? EQUAL_SCORE : item_noun(old.field) ? score : 0;
}

// Returns for each old item the position of its new version plus one, or 0. The pairs keep their order.
static size_t *align(struct wf_arena *a, struct wf_values old, struct wf_values new)
{
    size_t *partners = wf_arena_calloc(a, old.n + 1, sizeof *partners);
    size_t first = 0, n = old.n, m = new.n;

    for (; first < n && first < m && likeness(old, first, new, first) == EQUAL_SCORE; first++)
        partners[first] = first + 1;
    while (first < n && first < m && likeness(old, n - 1, new, m - 1) == EQUAL_SCORE)
        partners[--n] = m--;
    n -= first;
    m -= first;
    if (n * m > ALIGNED_MAX)
        return partners;
    // best[i * width + k] is the best score for the items from i and k on.
    size_t width = m + 1;
    int *best = wf_arena_calloc(a, (n + 1) * width, sizeof *best);
    for (size_t i = n; i-- > 0;)
        for (size_t k = m; k-- > 0;) {
            int paired = likeness(old, first + i, new, first + k) + best[(i + 1) * width + k + 1];
            int unpaired = MAX(best[(i + 1) * width + k], best[i * width + k + 1]);
            best[i * width + k] = MAX(paired, unpaired);
        }
    for (size_t i = 0, k = 0; i < n && k < m;) {
        int score = likeness(old, first + i, new, first + k);
        if (score > 0 && best[i * width + k] == score + best[(i + 1) * width + k + 1])
            partners[first + i++] = first + ++k;
        else if (best[i * width + k] == best[(i + 1) * width + k])
            i++;
        else
            k++;
    }
    return partners;
}

// Returns a line for each step or rotation, which begins with its number or name.
static const char *labelled_items(struct wf_arena *a, struct wf_values values)
{
    const char *text = "";

    for (size_t i = 0; i < values.n; i++)
        text = wf_list_append(
            a, text, "\n",
            wf_arena_printf(a, "%s %s", item_label(a, values, i), wf_value_text(a, values, i)));
    return text;
}

// Adds one change for all items that have no partner. They were removed from old, or else added to new. Of a list
// that may be long, such as holidays, it shows only those items.
static void add_unpaired(const struct comparison *c, const char *label, struct wf_values old,
                         struct wf_values new, const size_t *partners, bool removed)
{
    struct wf_arena *a = c->arena;
    struct wf_values values = removed ? old : new;
    const char *noun = item_noun(values.field), *text = "", *verb = removed ? "removed" : "added";
    size_t n = 0;

    for (size_t i = 0; i < values.n; i++)
        if (partners[i] == 0) {
            n++;
            text = wf_list_append(a, text, ", ", wf_value_text(a, values, i));
        }
    if (n > 0 && noun)
        add(c, label, labelled_items(a, old), labelled_items(a, new),
            wf_arena_printf(a, "%s %s", verb, counted(a, n, noun, label)));
    else if (n > 0)
        add(c, label, removed ? text : "", removed ? "" : text,
            wf_arena_printf(a, "%s %s %s the %s", verb, counted(a, n, "entry", "entries"),
                            removed ? "from" : "to", label));
}

// NOLINTNEXTLINE(misc-no-recursion): resources do not contain themselves
static void compare_items(const struct comparison *c, const char *label, struct wf_values old,
                          struct wf_values new)
{
    struct wf_arena *a = c->arena;
    size_t *partners = align(a, old, new),
           *origins = wf_arena_calloc(a, new.n + 1, sizeof *origins);

    for (size_t i = 0; i < old.n; i++)
        if (partners[i] != 0)
            origins[partners[i] - 1] = i + 1;
    add_unpaired(c, label, old, new, partners, true);
    add_unpaired(c, label, old, new, origins, false);
    for (size_t k = 0; k < new.n &&item_noun(old.field); k++) {
        if (origins[k] == 0)
            continue;
        const char *item = wf_arena_printf(a, "%s %s", item_noun(old.field), item_label(a, new, k));
        const struct comparison inner = inside(c, item);
        compare_messages(&inner, item_of(old, origins[k] - 1), item_of(new, k));
    }
}

// --- messages ---

// The durations that have a default, which the comments of their fields state too.
static const struct {
    const char *message, *field, *value;
} defaults[] = {
    {"Hotline", "ring_time", "20s"},    {"Mailbox", "every", "30s"},
    {"Mailbox", "grace", "5m"},         {"PolicyStep", "wait", "5m"},
    {"PrimaryPager", "wait", "5m"},     {"Probe", "every", "10s"},
    {"Probe", "timeout", "5s"},         {"Service", "ack_timeout", "30m"},
    {"Service", "group_window", "10m"}, {"Service", "inhibit_for", "30m"},
    {"Site", "publish_within", "5m"},   {"Tracker", "every", "2m"},
    {"Vital", "alert_after", "30s"},    {"Vital", "fresh_for", "5m"},
};

// Returns the field's values, or "5m (default)" if it is not set and a default applies.
static const char *text_in_effect(struct wf_arena *a, struct wf_values values)
{
    for (size_t i = 0; values.n == 0 && i < sizeof defaults / sizeof *defaults; i++)
        if (strcmp(defaults[i].message, values.message->descriptor->short_name) == 0 &&
            strcmp(defaults[i].field, values.field->name) == 0)
            return wf_arena_printf(a, "%s (default)", defaults[i].value);
    return wf_values_text(a, values);
}

// NOLINTNEXTLINE(misc-no-recursion): resources do not contain themselves
static void compare_field(const struct comparison *c, struct wf_values old, struct wf_values new)
{
    struct wf_arena *a = c->arena;
    const ProtobufCFieldDescriptor *f = old.field;
    const char *label = wf_field_label(a, old.message->descriptor, f);
    bool is_list = f->label == PROTOBUF_C_LABEL_REPEATED;

    if (is_list && wf_field_is_nested(f))
        compare_items(c, label, old, new);
    else if (is_list)
        compare_lists(c, label, old, new);
    else if (wf_field_is_nested(f) && old.n > 0 && new.n > 0) {
        const struct comparison inner = inside(c, label);
        compare_messages(&inner, item_of(old, 0), item_of(new, 0));
    } else if (f->type == PROTOBUF_C_TYPE_BOOL)
        add(c, label, wf_value_text(a, old, 0), wf_value_text(a, new, 0),
            wf_arena_printf(a, "turned %s \"%s\"", wf_value_text(a, new, 0), label));
    else if (!compare_lines(c, label, old, new))
        add_value(c, f, label, text_in_effect(a, old), text_in_effect(a, new));
}

// NOLINTNEXTLINE(misc-no-recursion): resources do not contain themselves
static void compare_messages(const struct comparison *c, const ProtobufCMessage *old,
                             const ProtobufCMessage *new)
{
    const ProtobufCMessageDescriptor *d = old->descriptor;

    for (const ProtobufCFieldDescriptor *f = d->fields; f < d->fields + d->n_fields; f++)
        if (!wf_field_equal(f, old, new) && wf_field_is_audited(d, f))
            compare_field(c, wf_values_of(old, f), wf_values_of(new, f));
}

// Lists the values of a new or deleted resource.
static void list_values(const struct comparison *c, const ProtobufCMessage *m, bool deleted)
{
    const ProtobufCMessageDescriptor *d = m->descriptor;

    for (const ProtobufCFieldDescriptor *f = d->fields; f < d->fields + d->n_fields; f++) {
        if (!wf_field_is_set(f, m) || !wf_field_is_audited(d, f))
            continue;
        const char *label = wf_field_label(c->arena, d, f);
        const char *text = wf_values_text(c->arena, wf_values_of(m, f));
        add(c, label, deleted ? text : "", deleted ? "" : text,
            wf_arena_printf(c->arena, "%s: %s%s", label, wf_arena_cut(c->arena, text, QUOTED_MAX),
                            strlen(text) > QUOTED_MAX ? "…" : ""));
    }
}

void wf_describe_differences(struct wf_arena *a, struct wf_value_names names,
                             const ProtobufCMessage *before, const ProtobufCMessage *after,
                             Wf__AuditEntry *entry)
{
    const struct comparison c = {a, entry, "", names};

    if (before && after)
        compare_messages(&c, before, after);
    else
        list_values(&c, before ? before : after, before != NULL);
}
