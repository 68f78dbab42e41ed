// SPDX-License-Identifier: Apache-2.0
#include "config/terraform/dry_run.h"

#include <stdlib.h>
#include <string.h>

#include "config/terraform/lifecycle.h"

const char *wf_tf_record(struct wf_tf_op *op, const struct wf_tf_type *type, const json_t *prior,
                         const json_t *planned, json_t *calls)
{
    struct wf_tf_op trial;
    wf_tf_op_begin(&trial, op->provider);
    trial.type = type;
    trial.recorded = calls;
    wf_tf_apply(&trial, wf_tf_keep(&trial, json_deep_copy(prior)),
                wf_tf_keep(&trial, json_deep_copy(planned)));
    const char *error = trial.failed ? wf_arena_text(&op->arena, trial.last_error) : NULL;
    wf_tf_op_end(&trial);
    return error;
}

json_t *wf_tf_dry_run(struct wf_tf_op *op, json_t *calls, bool as_admin)
{
    json_t *all = wf_tf_keep(op, json_array());
    if (json_array_size(calls) == 0)
        return all;
    const json_t *response =
        wf_tf_try(op, "PreviewService/PreviewChanges",
                  json_pack("{sOsbsb}", "calls", calls, "as_admin", as_admin, "keep_going", true));
    json_array_extend(all, json_object_get(response, "consequences"));
    return response ? all : NULL;
}

bool wf_tf_refusal_of(const json_t *consequence, struct wf_tf_refusal *out)
{
    const json_t *violation = json_object_get(consequence, "refusal");
    const char *path = wf_tf_text(violation, "field"), *dot = strchr(path, '.');
    if (!g_str_has_prefix(path, "calls["))
        return false;
    *out = (struct wf_tf_refusal){
        .call = strtoul(path + strlen("calls["), NULL, 10),
        .code = (int)json_integer_value(json_object_get(consequence, "status_code")),
        .reason = wf_tf_text(violation, "reason"),
        .field = dot ? dot + 1 : "",
        .message = wf_tf_text(violation, "message")};
    return true;
}
