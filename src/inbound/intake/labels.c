// SPDX-License-Identifier: Apache-2.0
// Labels and tags in the shapes that senders use: objects, lists and text.
#include <glib.h>
#include <string.h>

#include "base/limits.h"
#include "base/limits/api.h"
#include "inbound/intake/reading.h"
#include "net/rpc/json_tree.h"

#define QUOTES     "\"'"
#define SEPARATORS " \t\r\n,;&|{}[]"

void wf_intake_labels_unread(Wf__Signal *s)
{
    s->dropped_labels = 1;
    s->dropped_names = "any that could not be read";
}

// One label beyond the limit is enough for wf_labels_fit() to record the cut.
static bool has_room(const Wf__Signal *s)
{
    return s->n_labels <= 2 * (size_t)WF_LABELS_MAX;
}

void wf_intake_label_parts(struct wf_intake *in, Wf__Signal *s, const char *name, const char *text)
{
    while (*(text += strspn(text, ", \t\r\n")) && has_room(s)) {
        size_t n = strcspn(text, ",");
        wf_intake_label(in, s, name, g_strchomp(wf_arena_copy(in->arena, text, n)));
        text += n;
    }
}

void wf_intake_tags(struct wf_intake *in, Wf__Signal *s, const json_t *tags)
{
    wf_intake_label_values(in, s, "tags", tags);
    if (json_is_string(tags))
        wf_intake_label_parts(in, s, "tags", json_string_value(tags));
}

// Returns where the value begins if the text starts with "name=" or "name:", else NULL.
static const char *after_name(const char *text)
{
    size_t n = strcspn(text, "=:" SEPARATORS);
    const char *sign = text + n + strspn(text + n, " ");
    if (n == 0 || (*sign != '=' && (*sign != ':' || sign[1] == '/')))
        return NULL;
    return sign + 1 + strspn(sign + 1, " ");
}

// Takes a value off the text. It ends with its quotes, at a comma, or before the next name.
static const char *take_value(struct wf_arena *a, const char **text)
{
    const char *start = *text, *end;
    if (*start && strchr(QUOTES, *start) && (end = strchr(start + 1, *start))) {
        *text = end + 1;
        return wf_arena_copy(a, start + 1, (size_t)(end - start - 1));
    }
    do {
        end = *text + strcspn(*text, SEPARATORS);
        *text = end + strspn(end, SEPARATORS);
    } while (**text && !memchr(end, ',', (size_t)(*text - end)) && !after_name(*text));
    return wf_arena_copy(a, start, (size_t)(end - start));
}

// In "team=db,net", net is taken as another team.
static void add_pairs(struct wf_intake *in, Wf__Signal *s, const char *text)
{
    const char *name = "tags";
    while (*(text += strspn(text, SEPARATORS)) && has_room(s)) {
        const char *value = after_name(text);
        if (value) {
            text += strspn(text, QUOTES);
            name = wf_arena_copy(in->arena, text, strcspn(text, "=: " QUOTES));
            text = value;
        } else {
            wf_intake_labels_unread(s);
        }
        wf_intake_label(in, s, name, take_value(in->arena, &text));
    }
}

static void add_members(struct wf_intake *in, Wf__Signal *s, json_t *object)
{
    for (void *i = json_object_iter(object); i; i = json_object_iter_next(object, i))
        wf_intake_label_values(in, s, json_object_iter_key(i), json_object_iter_value(i));
}

// A matcher cannot tell an empty label from a missing one, so a name without a value is a tag.
static void add_named(struct wf_intake *in, Wf__Signal *s, const char *name, const json_t *value)
{
    if (*wf_intake_text(in, value))
        wf_intake_label_values(in, s, name, value);
    else
        wf_intake_label(in, s, "tags", name);
}

// An entry is {"name": "env", "value": "prod"}, {"env": "prod"}, ["env", "prod"], "env=prod" or a tag.
static void add_entry(struct wf_intake *in, Wf__Signal *s, json_t *entry)
{
    const char *name = WF_INTAKE_FIRST(in, entry, "name", "key", "tag", "Name", "Key");
    const char *text = wf_intake_text(in, entry);
    const json_t *value =
        json_object_get(entry, json_object_get(entry, "Value") ? "Value" : "value");
    if (*name && value)
        add_named(in, s, name, value);
    else if (json_is_object(entry))
        add_members(in, s, entry);
    else if (json_array_size(entry) == 2)
        add_named(in, s, wf_intake_text(in, json_array_get(entry, 0)), json_array_get(entry, 1));
    else if (json_is_array(entry) || strpbrk(text, "=:"))
        add_pairs(in, s, text);
    else
        wf_intake_label(in, s, "tags", text);
}

static void add_collection(struct wf_intake *in, Wf__Signal *s, json_t *labels)
{
    add_members(in, s, labels);
    for (size_t i = 0; i < json_array_size(labels); i++)
        add_entry(in, s, json_array_get(labels, i));
}

void wf_intake_labels_text(struct wf_intake *in, Wf__Signal *s, const char *text)
{
    size_t before = s->n_labels;
    struct wf_arena tree;
    json_error_t e;
    json_t *labels;
    wf_arena_init(&tree, WF_JSON_MEMORY_MAX);
    if (wf_json_tree(text, strlen(text), 0, &tree, &labels, &e) == WF_OK)
        add_collection(in, s, labels);
    else
        add_pairs(in, s, text);
    for (size_t i = before; labels && i < s->n_labels; i++) { // they point into the tree
        s->labels[i]->name = wf_arena_cut(in->arena, s->labels[i]->name, 2 * (size_t)WF_NAME_MAX);
        s->labels[i]->value = wf_arena_text(in->arena, s->labels[i]->value);
    }
    wf_arena_reset(&tree);
}

void wf_intake_labels(struct wf_intake *in, Wf__Signal *s, json_t *labels)
{
    if (json_is_object(labels) || json_is_array(labels))
        add_collection(in, s, labels);
    else if (labels)
        wf_intake_labels_text(in, s, wf_intake_text(in, labels));
}

void wf_intake_tag_set(struct wf_intake *in, Wf__Signal *s, json_t *tags)
{
    if (!json_is_object(tags))
        wf_intake_labels(in, s, tags);
    for (void *i = json_object_iter(tags); i; i = json_object_iter_next(tags, i))
        add_named(in, s, json_object_iter_key(i), json_object_iter_value(i));
}
