// SPDX-License-Identifier: Apache-2.0
#include "config/terraform/lifecycle.h"

#include <string.h>

#include "config/code/defaults.h"
#include "domain/pager/match/matcher_syntax.h"
#include "domain/pager/normalize.h"
#include "config/terraform/removal.h"
#include "config/terraform/suspension.h"

// --- comparing ---

static void normalize_matchers(struct wf_tf_op *op, ProtobufCMessage *m)
{
    const ProtobufCMessageDescriptor *d = m->descriptor;
    for (const ProtobufCFieldDescriptor *f = d->fields; f < d->fields + d->n_fields; f++)
        if (f->label == PROTOBUF_C_LABEL_REPEATED && f->type == PROTOBUF_C_TYPE_STRING &&
            (g_str_has_suffix(f->name, "matchers") || strcmp(f->name, "auto_post") == 0))
            (void)wf_matchers_normalize(&op->arena, G_STRUCT_MEMBER_P(m, f->offset),
                                        G_STRUCT_MEMBER_P(m, f->quantifier_offset));
}

static bool is_past(const json_t *value, const char *name)
{
    wf_unix_ms time = wf_tf_time(value, name);
    return time != 0 && time <= wf_clock_unix_ms();
}

static ProtobufCMessage *message_of(struct wf_tf_op *op, json_t *value)
{
    json_auto_t *ignored = json_object();
    return wf_tf_to_message(&op->arena, op->type->message, value, ignored);
}

json_t *wf_tf_canonical(struct wf_tf_op *op, json_t *value)
{
    ProtobufCMessage *m = message_of(op, value);
    wf_normalize(m, &op->arena);
    normalize_matchers(op, m);
    json_t *out = wf_tf_keep(op, wf_tf_from_message(m));
    for (const struct wf_tf_attribute *a = op->type->attributes; a; a = a->next)
        if (!a->field)
            wf_tf_set(out, a->name, json_object_get(value, a->name));
    // The cluster moves an override's start from the past to the time of its creation.
    if (op->type->message == &wf__override__descriptor && is_past(out, "starts_at"))
        json_object_del(out, "starts_at");
    return out;
}

static bool same_attribute(const struct wf_tf_attribute *a, const json_t *x, const json_t *y);

static bool same_value(const struct wf_tf_attribute *nested, const json_t *x, const json_t *y)
{
    if (!x || !y || !nested)
        return x == y || json_equal(x, y);
    for (size_t i = 0; i < MAX(json_array_size(x), json_array_size(y)); i++)
        if (!same_value(nested, json_array_get(x, i), json_array_get(y, i)))
            return false;
    for (const struct wf_tf_attribute *a = nested; a; a = a->next)
        if (!same_attribute(a, x, y))
            return false;
    return true;
}

// Compares an attribute of two canonical objects, without the nested fields that the cluster sets.
static bool same_attribute(const struct wf_tf_attribute *a, const json_t *x, const json_t *y)
{
    return same_value(a->nested, json_object_get(x, a->name), json_object_get(y, a->name));
}

// Returns the attribute's value. Where it is unset, that is "", 0, false or [].
static json_t *value_or_zero(struct wf_tf_op *op, const struct wf_tf_attribute *a,
                             const json_t *object)
{
    json_t *value = json_object_get(object, a->name);
    if (value || a->flags & WF_TF_LOCAL || (a->nested && !a->list))
        return value;
    return wf_tf_keep(op, wf_tf_zero(a));
}

static void fill_zeros(struct wf_tf_op *op, const struct wf_tf_attribute *attributes, json_t *value)
{
    for (size_t i = 0; i < json_array_size(value); i++)
        fill_zeros(op, attributes, json_array_get(value, i));
    for (const struct wf_tf_attribute *a = attributes; a && json_is_object(value); a = a->next) {
        wf_tf_set(value, a->name, value_or_zero(op, a, value));
        if (a->flags & WF_TF_READ_ONLY)
            fill_zeros(op, a->nested, json_object_get(value, a->name));
    }
}

// --- personal attributes ---

// Returns the set of those that value omits.
static json_t *omitted_personal(struct wf_tf_op *op, const json_t *value)
{
    json_t *names = wf_tf_keep(op, json_object());
    for (const struct wf_tf_attribute *a = op->type->attributes; a; a = a->next)
        if (a->flags & WF_TF_PERSONAL && !json_object_get(value, a->name))
            json_object_set_new(names, a->name, json_true());
    return names;
}

// An apply with 0.3.0 cleared the omitted attributes, so those with a value were configured.
static void infer_unmanaged(struct wf_tf_op *op, json_t *state)
{
    if (!op->unmanaged)
        op->unmanaged = omitted_personal(op, wf_tf_canonical(op, state));
}

// --- planning ---

void wf_tf_validate(struct wf_tf_op *op, json_t *config)
{
    wf_tf_message(op, op->type->message, config);
    if (op->type->driver->validate)
        op->type->driver->validate(op, config);
    for (const struct wf_tf_attribute *a = op->type->attributes; a; a = a->next) {
        const json_t *value = json_object_get(config, a->name);
        // The API would read an empty user as the caller, and an empty secret as its removal.
        if (a->flags & (WF_TF_REQUIRED | WF_TF_LOCAL) && json_is_string(value) &&
            json_string_length(value) == 0)
            wf_tf_error(op, a->name, "The value must not be empty.");
    }
}

void wf_tf_validate_filters(struct wf_tf_op *op, const json_t *config)
{
    for (const struct wf_tf_attribute *a = op->type->attributes; a; a = a->next) {
        const json_t *value = json_object_get(config, a->name);
        const char *all = wf_empty_selects(op->type->message, a->name);
        if (all && value && !wf_tf_is_unknown(value) &&
            json_string_length(value) + json_array_size(value) == 0)
            wf_tf_error(op, a->name,
                        "The value must not be empty. To select %s, omit it or set it to null.",
                        all);
    }
}

// Whether a probe follows redirects by default depends on two other attributes.
static bool default_is_unknown(const struct wf_tf_attribute *a, json_t *config)
{
    return a->flags & WF_TF_DEFAULT && strcmp(a->name, "redirects") == 0 &&
           (wf_tf_has_unknown(json_object_get(config, "url")) ||
            wf_tf_has_unknown(json_object_get(config, "statuses")));
}

// True if an attribute that the configuration omits keeps its value. m is the configuration as a message.
static bool is_kept(const struct wf_tf_op *op, const struct wf_tf_attribute *a, json_t *config,
                    const ProtobufCMessage *m)
{
    if (a->flags & WF_TF_DEFAULT)
        return wf_default_of(m, a->field);
    if (a->kept_with)
        return !json_object_get(config, a->kept_with);
    return a->flags & WF_TF_KEPT || wf_tf_flag(op->unmanaged, a->name);
}

static json_t *plan_creation(struct wf_tf_op *op, json_t *config)
{
    json_t *planned = wf_tf_keep(op, json_copy(config));
    ProtobufCMessage *m = message_of(op, config);
    for (const struct wf_tf_attribute *a = op->type->attributes; a; a = a->next) {
        if (json_object_get(config, a->name))
            continue;
        if (a->flags & WF_TF_DEFAULT && !default_is_unknown(a, config)) {
            wf_default_set(&op->arena, m, a->field);
            wf_tf_set(planned, a->name,
                      json_object_get(wf_tf_keep(op, wf_tf_from_message(m)), a->name));
        } else if (a->flags & (WF_TF_KEPT | WF_TF_READ_ONLY)) {
            json_object_set_new(planned, a->name, wf_tf_unknown());
        }
    }
    return planned;
}

static json_t *plan_update(struct wf_tf_op *op, json_t *prior, json_t *config, json_t *replace)
{
    json_t *planned = wf_tf_keep(op, json_copy(prior));
    const json_t *before = wf_tf_canonical(op, prior), *after = wf_tf_canonical(op, config);
    const ProtobufCMessage *m = message_of(op, config);
    infer_unmanaged(op, prior);
    for (const struct wf_tf_attribute *a = op->type->attributes; a; a = a->next) {
        json_t *wanted = json_object_get(config, a->name);
        if (!wanted && default_is_unknown(a, config))
            wanted = wf_tf_keep(op, wf_tf_unknown());
        if (a->flags & WF_TF_READ_ONLY || (!wanted && is_kept(op, a, config, m)))
            continue;
        bool same = !wf_tf_has_unknown(wanted) && same_attribute(a, before, after);
        // Terraform accepts the prior value instead of the configured one, unless it is null.
        if (!same || !json_object_get(prior, a->name))
            wf_tf_set(planned, a->name, wanted);
        bool new_parent = a->flags & WF_TF_PARENT && wf_tf_is_unknown(wanted);
        if (!same && (a->flags & WF_TF_REPLACES || new_parent || is_past(prior, "ends_at")))
            json_array_append_new(replace, json_string(a->name));
    }
    if (op->type->driver->plan)
        op->type->driver->plan(op, prior, planned);
    wf_tf_plan_resumption(op, config, planned);
    return planned;
}

json_t *wf_tf_plan(struct wf_tf_op *op, json_t *prior, json_t *config, json_t *replace)
{
    if (!config)
        return NULL;
    wf_tf_validate(op, config);
    json_t *planned = prior ? plan_update(op, prior, config, replace) : plan_creation(op, config);
    op->unmanaged = omitted_personal(op, config);
    return planned;
}

// --- applying ---

static json_t *changed_fields(struct wf_tf_op *op, json_t *prior, json_t *planned)
{
    const json_t *before = wf_tf_canonical(op, prior), *after = wf_tf_canonical(op, planned);
    json_t *fields = wf_tf_keep(op, json_array());
    for (const struct wf_tf_attribute *a = op->type->attributes; a; a = a->next)
        if (a->field && !wf_tf_is_unknown(json_object_get(planned, a->name)) &&
            !same_attribute(a, before, after))
            json_array_append_new(fields, json_string(a->field->name));
    return fields;
}

json_t *wf_tf_apply(struct wf_tf_op *op, json_t *prior, json_t *planned)
{
    const struct wf_tf_driver *driver = op->type->driver;
    json_t *stored = NULL;
    if (!planned) {
        if (*wf_tf_text(prior, "id"))
            wf_tf_remove(op, prior);
        return op->failed ? prior : NULL;
    }
    if (prior && driver->update)
        stored = driver->update(op, prior, planned, changed_fields(op, prior, planned));
    else if (!prior && is_past(planned, "ends_at"))
        wf_tf_warn(op, "The resource has already ended",
                   "ends_at is in the past, so nothing was created in the cluster.");
    else if (!prior)
        stored = wf_tf_create(op, planned);
    if (op->failed && (prior || !stored))
        return prior;
    for (const struct wf_tf_attribute *a = op->type->attributes; a; a = a->next)
        if (wf_tf_is_unknown(json_object_get(planned, a->name)))
            wf_tf_set(planned, a->name, value_or_zero(op, a, stored));
    return planned;
}

// --- reading ---

json_t *wf_tf_refresh(struct wf_tf_op *op, json_t *state)
{
    if (!*wf_tf_text(state, "id")) // it had ended before it was created
        return state;
    infer_unmanaged(op, state);
    json_t *stored = op->type->driver->read(op, state);
    if (!stored) // the cluster deletes what has ended, and that is no drift
        return op->failed || is_past(state, "ends_at") ? state : NULL;
    wf_tf_read_suspension(op, stored);
    const json_t *before = wf_tf_canonical(op, state), *after = wf_tf_canonical(op, stored);
    for (const struct wf_tf_attribute *a = op->type->attributes; a; a = a->next)
        if (!(a->flags & WF_TF_LOCAL) && !same_attribute(a, before, after))
            wf_tf_set(state, a->name, value_or_zero(op, a, stored));
    return state;
}

// Unset attributes become zeros, because a plan can keep those whether or not they are configured.
json_t *wf_tf_import(struct wf_tf_op *op, const char *id)
{
    const char *format = op->type->driver->import_id;
    if (!format) {
        wf_tf_error(op, "", "A secret cannot be read or imported. Apply %s to overwrite it.",
                    op->type->name);
        return NULL;
    }
    g_auto(GStrv) names = g_strsplit(format, "/", -1);
    g_auto(GStrv) parts = g_strsplit(id, "/", (int)g_strv_length(names));
    json_t *key = wf_tf_keep(op, json_object());
    for (size_t i = 0; parts[i] && *parts[i]; i++)
        json_object_set_new(key, names[i], json_string(parts[i]));
    json_t *stored =
        json_object_size(key) == g_strv_length(names) ? op->type->driver->read(op, key) : NULL;
    if (!stored && !op->failed)
        wf_tf_error(op, "", "There is no %s \"%s\". The import ID is its %s.", op->type->name, id,
                    format);
    op->unmanaged = omitted_personal(op, NULL);
    fill_zeros(op, op->type->attributes, stored);
    return stored;
}

json_t *wf_tf_read_data(struct wf_tf_op *op, json_t *config)
{
    json_t *stored = op->type->driver->read(op, config);
    if (!stored && !op->failed)
        wf_tf_error(op, "name", "There is no %s \"%s\".", op->type->name,
                    wf_tf_text(config, "name"));
    fill_zeros(op, op->type->attributes, stored);
    for (const struct wf_tf_attribute *a = op->type->attributes; stored && a; a = a->next)
        if (!(a->flags & WF_TF_READ_ONLY))
            wf_tf_set(stored, a->name, json_object_get(config, a->name));
    return stored;
}
