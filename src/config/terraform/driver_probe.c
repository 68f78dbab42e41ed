// SPDX-License-Identifier: Apache-2.0
// Probes, whose secret headers the cluster compares but never returns.
#include <string.h>

#include "config/terraform/drivers.h"
#include "config/terraform/removal.h"
#include "domain/pager/secret_header.h"
#include "domain/pager/secret_loss.h"

static const char *line_at(const json_t *headers, size_t i)
{
    const char *line = json_string_value(json_array_get(headers, i));
    return line ? line : "";
}

static json_t *headers_of(struct wf_tf_op *op, const json_t *probe, enum wf_header_form form)
{
    const json_t *headers = json_object_get(probe, "headers");
    json_t *found = wf_tf_keep(op, json_array());
    for (size_t i = 0; i < json_array_size(headers); i++)
        if (wf_header_form(line_at(headers, i)) == form)
            json_array_append(found, json_array_get(headers, i));
    return found;
}

// A header that stays hidden could not be compared, because the caller may not change the probe.
static void assume_unchanged(json_t *headers, const json_t *known)
{
    for (size_t i = 0; i < MIN(json_array_size(headers), json_array_size(known)); i++)
        if (g_str_has_suffix(line_at(headers, i), ": " WF_HEADER_HIDDEN) &&
            wf_header_form(line_at(known, i)) != WF_HEADER_IS_PUBLIC &&
            wf_headers_have_same_name(line_at(headers, i), line_at(known, i)) &&
            !g_str_has_suffix(line_at(known, i), WF_HEADER_DIFFERENT))
            json_array_set(headers, i, json_array_get(known, i));
}

static json_t *read_probe(struct wf_tf_op *op, json_t *state)
{
    json_t *stored = wf_tf_named_driver.read(op, state),
           *known = headers_of(op, state, WF_HEADER_IS_PLAIN);
    if (json_array_size(known) == 0 ||
        json_array_size(headers_of(op, stored, WF_HEADER_IS_HIDDEN)) == 0)
        return stored;
    const json_t *response = wf_tf_call_if_found(
        op, "ProbeService/GetProbe",
        json_pack("{sssO}", "name", wf_tf_text(state, "name"), "known_headers", known));
    json_t *compared = json_object_get(json_object_get(response, "probe"), "headers");
    assume_unchanged(compared, json_object_get(state, "headers"));
    wf_tf_set(stored, "headers", compared);
    return stored;
}

static json_t *create_probe(struct wf_tf_op *op, json_t *planned)
{
    return wf_tf_named_driver.create(op, planned);
}

static bool may_disclose(struct wf_tf_op *op, json_t *prior, json_t *planned)
{
    json_auto_t *problems = json_object(); // validation has reported them
    return wf_probe_may_disclose(
        wf_tf_to_message(&op->arena, op->type->message, prior, problems),
        wf_tf_to_message(&op->arena, op->type->message, planned, problems));
}

// A plan cannot tell whether the apply first deletes the credentials, as it does to replace a
// watchfire_probe_credentials. So the plan only warns of their loss. The apply is refused if they are
// still stored, unless it has postponed their deletion.
static json_t *update_probe(struct wf_tf_op *op, json_t *prior, json_t *planned, json_t *fields)
{
    bool discloses = json_array_size(fields) > 0 && may_disclose(op, prior, planned);
    if (discloses && json_array_size(headers_of(op, planned, WF_HEADER_IS_PLAIN)) > 0 &&
        !wf_tf_contains(fields, "headers"))
        json_array_append_new(fields, json_string("headers"));
    if (!discloses || !wf_tf_flag(prior, "authenticated") ||
        !(op->recorded || wf_tf_has_postponed(op, prior)))
        return wf_tf_named_driver.update(op, prior, planned, fields);
    wf_tf_call(op, "ProbeService/UpdateProbe",
               json_pack("{sOs{sO}sb}", "probe", planned, "update_mask", "paths", fields,
                         "delete_credentials", true));
    return op->recorded ? NULL : wf_tf_named_driver.read(op, planned);
}

static void remove_probe(struct wf_tf_op *op, json_t *state)
{
    wf_tf_named_driver.remove(op, state);
}

static void plan_probe(struct wf_tf_op *op, json_t *prior, json_t *planned)
{
    wf_tf_named_driver.plan(op, prior, planned);
}

const struct wf_tf_driver wf_tf_probe_driver = {.read = read_probe,
                                                .create = create_probe,
                                                .update = update_probe,
                                                .remove = remove_probe,
                                                .plan = plan_probe,
                                                .import_id = "name"};
