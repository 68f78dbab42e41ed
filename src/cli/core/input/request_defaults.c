// SPDX-License-Identifier: Apache-2.0
#include "cli/core/input/request_defaults.h"

#include <glib.h>

#include "config/code/defaults.h"
#include "proto/fields.h"
#include "proto/traits.h"

// Returns the last value that a flag gives the field, or NULL.
static const char *given(const struct wf_cli_args *args, const char *path)
{
    for (size_t i = args->n; i-- > 0;)
        if (g_strcmp0(args->values[i].param->field, path) == 0)
            return args->values[i].text;
    return NULL;
}

static int complete(const struct wf_cli_args *args, ProtobufCMessage *request, const char *name,
                    const ProtobufCMessage *resource, struct wf_err *err)
{
    const ProtobufCMessageDescriptor *d = resource->descriptor;
    bool creates = g_str_has_prefix(request->descriptor->short_name, "Create");
    int rc = WF_OK;

    for (unsigned i = 0; rc == WF_OK && i < d->n_fields; i++) {
        const char *value = creates ? wf_default_of(resource, &d->fields[i])
                                    : wf_field_properties(d, d->fields[i].name).initial;
        g_autofree char *path = g_strconcat(name, ".", d->fields[i].name, NULL);
        const char *text = given(args, path);
        if (value && (text ? g_str_equal(text, "default") : creates))
            rc = wf_cli_request_set(request, path, WF_PARAM_STRING, value, err);
    }
    return rc;
}

int wf_cli_request_defaults(const struct wf_cli_args *args, ProtobufCMessage *request,
                            struct wf_err *err)
{
    int rc = WF_OK;

    for (struct wf_field_iter it = wf_fields_of(request); rc == WF_OK && wf_field_next(&it);)
        if (it.nested)
            rc = complete(args, request, it.field->name, it.nested, err);
    return rc;
}
