// SPDX-License-Identifier: Apache-2.0
#include "config/terraform/changes.h"

#include <string.h>

enum { CARRIED_BYTES_MAX = 256 * 1024 }; // a quarter of a request

static bool creation_affects_others(const struct wf_tf_change *c)
{
    static const char *const types[] = {"watchfire_provider",
                                        "watchfire_site",
                                        "watchfire_checklist",
                                        "watchfire_override",
                                        "watchfire_holiday_calendar",
                                        "watchfire_settings",
                                        NULL};
    return c->type->setter || g_strv_contains(types, c->type->name) ||
           strcmp(wf_tf_text(c->value, "role"), "admin") == 0; // lets the last admin leave
}

struct wf_tf_change *wf_tf_change_new(struct wf_tf_op *op, enum wf_tf_action action, json_t *prior,
                                      json_t *config, json_t *planned)
{
    struct wf_tf_change *c = g_new(struct wf_tf_change, 1);
    json_t *value = wf_tf_keep(op, json_copy(config ? planned : prior));
    bool can_be_tried = true;
    *c = (struct wf_tf_change){.type = op->type,
                               .action = action,
                               .unknown = json_array(),
                               .calls = json_array(),
                               .op = op};
    for (const struct wf_tf_attribute *a = op->type->attributes; a; a = a->next) {
        if (!a->field || !wf_tf_has_unknown(json_object_get(config, a->name)))
            continue;
        json_array_append_new(c->unknown, json_string(a->name));
        wf_tf_set(value, a->name, json_object_get(prior, a->name));
        can_be_tried &= prior || !(a->flags & WF_TF_REQUIRED);
    }
    c->value = json_deep_copy(value);
    c->incomplete = !prior && json_array_size(c->unknown) > 0;
    c->carried = prior || (!c->incomplete && creation_affects_others(c));
    if (can_be_tried)
        c->driver_error = g_strdup(wf_tf_record(op, op->type, action == WF_TF_CREATE ? NULL : prior,
                                                config ? value : NULL, c->calls));
    return c;
}

void wf_tf_changes_init(struct wf_tf_changes *list)
{
    *list = (struct wf_tf_changes){.all = g_ptr_array_new(),
                                   .by_name = g_hash_table_new(g_str_hash, g_str_equal)};
}

void wf_tf_changes_add(struct wf_tf_changes *list, struct wf_tf_change *c)
{
    const char *name = wf_tf_text(c->value, "name");
    g_ptr_array_add(list->all, c);
    if (!*name || !c->type->section || c->type->setter)
        return;
    GSList *before = g_hash_table_lookup(list->by_name, name), *after = g_slist_append(before, c);
    if (!before)
        g_hash_table_insert(list->by_name, g_strdup(name), after);
}

const struct wf_tf_change *wf_tf_changes_find(const struct wf_tf_changes *list, const char *kind,
                                              const char *name)
{
    for (const GSList *l = g_hash_table_lookup(list->by_name, name); l; l = l->next) {
        const struct wf_tf_change *c = l->data;
        if (strcmp(c->type->section->word, kind) == 0)
            return c;
    }
    return NULL;
}

// Any string counts as a name. A wrong match only adds another change of the same plan.
static void find_named(const struct wf_tf_changes *list, json_t *value, GPtrArray *out)
{
    for (size_t i = 0; i < json_array_size(value); i++)
        find_named(list, json_array_get(value, i), out);
    for (void *it = json_object_iter(value); it; it = json_object_iter_next(value, it))
        find_named(list, json_object_iter_value(it), out);
    if (json_is_string(value))
        for (GSList *l = g_hash_table_lookup(list->by_name, json_string_value(value)); l;
             l = l->next)
            g_ptr_array_add(out, l->data);
}

bool wf_tf_changes_lack(const struct wf_tf_changes *list, const struct wf_tf_change *c)
{
    g_autoptr(GPtrArray) named = g_ptr_array_new();
    json_auto_t *references = json_copy(c->value);
    if (!c->type->setter) { // a secret's name is that of its owner
        json_object_del(references, "name");
        json_object_del(references, "id");
    }
    find_named(list, references, named);
    for (unsigned i = 0; i < named->len; i++) {
        const struct wf_tf_change *other = named->pdata[i];
        if (other != c && other->action != WF_TF_DELETE && (other->incomplete || other->refused))
            return true;
    }
    return false;
}

static void limit_carried(struct wf_tf_changes *list)
{
    size_t n = 0, bytes = 0;
    for (unsigned i = 0; i < list->all->len; i++) {
        const struct wf_tf_change *c = list->all->pdata[i];
        n += c->carried;
        for (size_t k = 0; c->carried && k < json_array_size(c->calls); k++)
            bytes += strlen(wf_tf_text(json_array_get(c->calls, k), "request")) / 2;
    }
    if (n <= WF_TF_CARRIED_MAX && bytes <= CARRIED_BYTES_MAX)
        return;
    list->truncated = true;
    for (unsigned i = 0; i < list->all->len; i++) {
        struct wf_tf_change *c = list->all->pdata[i];
        c->carried = c->carried && c->op;
    }
}

static void append_selected(const struct wf_tf_changes *list, bool deletions, GPtrArray *out)
{
    for (unsigned i = 0; i < list->all->len; i++) {
        struct wf_tf_change *c = list->all->pdata[i];
        if (c->selection == list->selection && (c->action == WF_TF_DELETE) == deletions)
            g_ptr_array_add(out, c);
    }
}

void wf_tf_changes_select(struct wf_tf_changes *list, bool incomplete, GPtrArray *out)
{
    g_autoptr(GPtrArray) wanted = g_ptr_array_new();
    limit_carried(list);
    list->selection++;
    for (unsigned i = 0; i < list->all->len; i++) {
        struct wf_tf_change *c = list->all->pdata[i];
        if (c->carried || (c->op && c->incomplete == incomplete))
            g_ptr_array_add(wanted, c);
    }
    for (unsigned i = 0; i < wanted->len; i++) {
        struct wf_tf_change *c = wanted->pdata[i];
        if (c->selection == list->selection || c->failed || (c->incomplete && !incomplete))
            continue;
        c->selection = list->selection;
        find_named(list, c->value, wanted);
    }
    g_ptr_array_set_size(out, 0);
    append_selected(list, true, out);
    append_selected(list, false, out);
}
