// SPDX-License-Identifier: Apache-2.0
#include "config/terraform/refusals.h"

#include <string.h>

#include "base/limits/state.h"
#include "config/terraform/drivers.h"

static GMutex managed_lock;
static json_t *managed; // a set of addresses

static const char *address_of(struct wf_tf_op *op, const struct wf_tf_type *t, const json_t *value)
{
    return wf_arena_printf(&op->arena, "%s/%s", t->name, wf_tf_text(value, "name"));
}

void wf_tf_note_managed(struct wf_tf_op *op, const json_t *state)
{
    g_mutex_lock(&managed_lock);
    if (!managed)
        managed = json_object();
    json_object_set_new(managed, address_of(op, op->type, state), json_true());
    g_mutex_unlock(&managed_lock);
}

static bool is_managed(struct wf_tf_op *op, const struct wf_tf_change *c)
{
    g_mutex_lock(&managed_lock);
    bool found = wf_tf_flag(managed, address_of(op, c->type, c->value));
    g_mutex_unlock(&managed_lock);
    return found;
}

// Returns a resource that refers to c's, and that the plan so far does not delete (or update).
static const json_t *remaining_dependent(struct wf_tf_op *op, const struct wf_tf_changes *list,
                                         struct wf_tf_change *c, bool or_update)
{
    if (!c->dependents && c->type->section)
        c->dependents = json_deep_copy(
            wf_tf_try(op, "ConfigService/ListDependents",
                      json_pack("{sssssi}", "kind", c->type->section->word, "name",
                                wf_tf_text(c->value, "name"), "page_size", WF_PAGE_SIZE_MAX)));
    const json_t *all = json_object_get(c->dependents, "dependents");
    for (size_t i = 0; i < json_array_size(all); i++) {
        const json_t *d = json_array_get(all, i);
        const struct wf_tf_change *other =
            wf_tf_changes_find(list, wf_tf_text(d, "kind"), wf_tf_text(d, "name"));
        if (!other || other->refused || json_array_size(other->unknown) > 0 ||
            (other->action != WF_TF_DELETE && !or_update))
            return d;
    }
    return NULL;
}

bool wf_tf_driver_refuses(struct wf_tf_op *op, const struct wf_tf_changes *list,
                          struct wf_tf_change *c, struct wf_tf_refusal *out)
{
    bool user = c->type->driver == &wf_tf_user_driver;
    *out = (struct wf_tf_refusal){
        .code = user && c->action == WF_TF_CREATE ? WF_ALREADY_EXISTS : WF_FAILED_PRECONDITION,
        .reason = "",
        .field = "",
        .message = c->driver_error};
    if (!user || c->action != WF_TF_DELETE || *wf_tf_text(c->value, "successor"))
        return c->driver_error != NULL;
    const json_t *d = remaining_dependent(op, list, c, false);
    out->reason = wf_reason_name(WF_WHY_STILL_USED);
    out->message =
        wf_arena_printf(&op->arena, "user %s is removed without a successor, but is used by %s %s",
                        wf_tf_text(c->value, "name"), wf_tf_text(d, "kind"), wf_tf_text(d, "name"));
    return d != NULL;
}

static enum wf_tf_verdict judge_deletion(struct wf_tf_op *op, const struct wf_tf_changes *list,
                                         struct wf_tf_change *c, const struct wf_tf_refusal *r)
{
    if (r->code == WF_NOT_FOUND && strcmp(r->field, "successor") != 0) // deleted with its owner
        return WF_TF_IGNORE;
    if (!wf_reason_is(r->reason, WF_WHY_STILL_USED))
        return WF_TF_PROBABLE;
    bool user = c->type->driver == &wf_tf_user_driver;
    bool may_be_freed = user || remaining_dependent(op, list, c, true) || !c->dependents;
    if (list->truncated && json_object_get(c->dependents, "dependents"))
        return WF_TF_IGNORE;
    return may_be_freed ? WF_TF_WARN : WF_TF_CERTAIN;
}

// True if a path such as "policy.steps[0].users" leads through an unknown attribute.
static bool concerns_unknown(const struct wf_tf_change *c, const char *path)
{
    g_auto(GStrv) parts = g_strsplit_set(path, ".[", -1);
    for (size_t i = 0; parts[i]; i++)
        if (wf_tf_contains(c->unknown, wf_tf_attribute_name(parts[i])))
            return true;
    return !*path;
}

enum wf_tf_verdict wf_tf_judge(struct wf_tf_op *op, const struct wf_tf_changes *list,
                               struct wf_tf_change *c, const struct wf_tf_refusal *r)
{
    bool deletes_first = c->replaces && !c->replaces->refused;
    if (r->code == WF_PERMISSION_DENIED)
        return deletes_first ? WF_TF_CERTAIN : WF_TF_WARN;
    if (r->code == WF_NOT_FOUND && wf_tf_changes_lack(list, c))
        return WF_TF_IGNORE;
    if (c->action == WF_TF_DELETE)
        return judge_deletion(op, list, c, r);
    if (r->code == WF_ALREADY_EXISTS && c->action == WF_TF_CREATE && !deletes_first &&
        is_managed(op, c))
        return WF_TF_IGNORE;
    if (json_array_size(c->unknown) > 0) {
        if (concerns_unknown(c, r->field) || wf_reason_is(r->reason, WF_WHY_REQUIRED))
            return WF_TF_IGNORE;
        // Whether another field is valid can depend on the unknown values.
        return c->replaces || g_str_has_suffix(r->field, "name") ? WF_TF_PROBABLE : WF_TF_WARN;
    }
    bool invalid = r->code == WF_INVALID_ARGUMENT && !wf_reason_is(r->reason, WF_WHY_TOO_MANY);
    return invalid ? WF_TF_CERTAIN : WF_TF_PROBABLE;
}
