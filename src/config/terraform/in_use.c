// SPDX-License-Identifier: Apache-2.0
#include "config/terraform/in_use.h"

#include <stdlib.h>

#include "base/limits/state.h"
#include "base/text/value.h"
#include "config/terraform/drivers.h"
#include "domain/pager/secret_header.h"
#include "watchfire/v1/probe.pb-c.h"
#include "watchfire/v1/site.pb-c.h"

#define MOVED_BLOCK "If you only renamed a block or a for_each key, add a moved block."
#define KEEP_NAME   MOVED_BLOCK " Change display_name instead of name."

// True if the user has allowed the deletion, or the cluster is not known yet.
static bool skips_check(const struct wf_tf_op *op)
{
    json_t *config = op->provider->config;
    const json_t *argument = json_object_get(config, "delete_in_use");
    const char *variable = getenv(WF_TF_DELETE_IN_USE_ENV);
    bool allowed;

    if (op->failed || !config || wf_tf_has_unknown(config))
        return true;
    return argument ? json_is_true(argument)
                    : variable && wf_parse_bool(variable, &allowed) && allowed;
}

static void refuse(struct wf_tf_op *op, const char *loss, const char *advice)
{
    wf_tf_refuse(op, "This deletes something that is in use",
                 wf_arena_printf(&op->arena,
                                 "Terraform would delete %s. %s\n\nTo delete it anyway, plan and "
                                 "apply with " WF_TF_DELETE_IN_USE_ENV "=true.",
                                 loss, advice));
}

static void check_key(struct wf_tf_op *op, const json_t *key)
{
    if (*wf_tf_text(key, "last_used_at"))
        refuse(op,
               wf_arena_printf(&op->arena, "integration key %s (%s) of service %s, last used at %s",
                               wf_tf_text(key, "id"), wf_tf_text(key, "name"),
                               wf_tf_text(key, "service"), wf_tf_text(key, "last_used_at")),
               "Its senders' alerts would be rejected. " MOVED_BLOCK);
}

static void check_service(struct wf_tf_op *op, const char *name)
{
    json_t *page = NULL;
    do {
        page = wf_tf_call_if_found(op, "ServiceService/ListRoutingKeys",
                                   json_pack("{sssiss}", "service", name, "page_size",
                                             WF_PAGE_SIZE_MAX, "page_token",
                                             wf_tf_text(page, "next_page_token")));
        const json_t *keys = json_object_get(page, "keys");
        for (size_t i = 0; i < json_array_size(keys); i++)
            check_key(op, json_array_get(keys, i));
    } while (*wf_tf_text(page, "next_page_token"));
}

static const json_t *condition_of(struct wf_tf_op *op, json_t *state)
{
    return json_object_get(op->type->driver->read(op, state), "condition");
}

static void check_site(struct wf_tf_op *op, json_t *state)
{
    json_int_t n = json_integer_value(json_object_get(condition_of(op, state), "subscribers"));
    if (n > 0)
        refuse(op,
               wf_arena_printf(&op->arena, "status page %s with its %d subscriber%s",
                               wf_tf_text(state, "name"), (int)n, n == 1 ? "" : "s"),
               KEEP_NAME);
}

void wf_tf_check_in_use(struct wf_tf_op *op, json_t *state)
{
    if (skips_check(op))
        return;
    if (op->type->driver == &wf_tf_key_driver)
        check_key(op, op->type->driver->read(op, state));
    else if (op->type->driver == &wf_tf_service_driver)
        check_service(op, wf_tf_text(state, "name"));
    else if (op->type->message == &wf__site__descriptor)
        check_site(op, state);
}

// True if only the cluster has the value of a secret header, as after an import.
static bool has_hidden_header(const json_t *probe)
{
    const json_t *headers = json_object_get(probe, "headers");
    for (size_t i = 0; i < json_array_size(headers); i++) {
        const char *header = json_string_value(json_array_get(headers, i));
        if (header && g_str_has_suffix(header, ": " WF_HEADER_HIDDEN))
            return true;
    }
    return false;
}

void wf_tf_check_credentials(struct wf_tf_op *op, json_t *state)
{
    if (op->type->message == &wf__probe__descriptor && !skips_check(op) &&
        (has_hidden_header(state) || *wf_tf_text(condition_of(op, state), "credentials")))
        refuse(
            op,
            wf_arena_printf(&op->arena, "probe %s with its credentials", wf_tf_text(state, "name")),
            KEEP_NAME);
}
