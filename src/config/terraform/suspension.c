// SPDX-License-Identifier: Apache-2.0
#include "config/terraform/suspension.h"

#include "base/limits/state.h"
#include "config/terraform/drivers.h"

// A token whose scopes exclude the method sees no suspensions.
static void *list_suspended(void *op)
{
    json_t *ids = json_object(), *page = NULL;
    do {
        page = wf_tf_try(op, "AccessService/ListGrants",
                         json_pack("{siss}", "page_size", WF_PAGE_SIZE_MAX, "page_token",
                                   wf_tf_text(page, "next_page_token")));
        const json_t *grants = json_object_get(page, "grants");
        for (size_t i = 0; i < json_array_size(grants); i++)
            json_object_set_new(ids, wf_tf_text(json_array_get(grants, i), "id"), json_true());
    } while (*wf_tf_text(page, "next_page_token"));
    return ids;
}

bool wf_tf_is_suspended(struct wf_tf_op *op, const char *prefix, const char *name)
{
    static GOnce once = G_ONCE_INIT;
    return op->provider->config && wf_tf_flag(g_once(&once, list_suspended, op),
                                              wf_arena_printf(&op->arena, "%s%s", prefix, name));
}

static bool is_settings(const struct wf_tf_op *op)
{
    return op->type->driver == &wf_tf_settings_driver;
}

// Each setting has its own grant. Only the settings that value has are listed.
static json_t *suspended_grants(struct wf_tf_op *op, const json_t *value)
{
    const char *prefix = op->type->grant_prefix, *id = wf_tf_text(value, "id");
    json_t *ids = wf_tf_keep(op, json_array());
    if (wf_tf_is_suspended(op, prefix, id))
        json_array_append_new(ids, json_sprintf("%s%s", prefix, id));
    for (const struct wf_tf_attribute *a = op->type->attributes; a && is_settings(op); a = a->next)
        if (json_object_get(value, a->name) && wf_tf_is_suspended(op, prefix, a->name))
            json_array_append_new(ids, json_sprintf("%s%s", prefix, a->name));
    return ids;
}

void wf_tf_read_suspension(struct wf_tf_op *op, json_t *stored)
{
    if (op->type->grant_prefix && json_array_size(suspended_grants(op, stored)) > 0)
        wf_tf_set(stored, "suspended", json_true());
}

void wf_tf_plan_resumption(struct wf_tf_op *op, const json_t *config, json_t *planned)
{
    if (!wf_tf_flag(planned, "suspended") ||
        (is_settings(op) && json_array_size(suspended_grants(op, config)) == 0))
        return;
    wf_tf_set(planned, "suspended", json_false());
    wf_tf_warn(op, "This resumes a suspended resource",
               "The credential that configured it was revoked, and the apply takes ownership. If "
               "that credential was stolen, replace the resource and its secrets instead.");
}

void wf_tf_resume(struct wf_tf_op *op, const json_t *prior, const json_t *config,
                  const json_t *state)
{
    if (op->failed || !state || !wf_tf_flag(prior, "suspended") || wf_tf_flag(state, "suspended"))
        return;
    json_t *ids = suspended_grants(op, is_settings(op) ? config : state);
    // An error would stop the rest of every apply with a token that may not take ownership.
    if (json_array_size(ids) > 0 &&
        !wf_tf_try(op, "AccessService/AdoptGrants", json_pack("{sO}", "ids", ids)))
        wf_tf_warn(op, "The resource stays suspended", op->last_error);
}
