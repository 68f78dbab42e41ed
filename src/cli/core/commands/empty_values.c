// SPDX-License-Identifier: Apache-2.0
#include "cli/core/commands/empty_values.h"

#include <glib.h>
#include <string.h>

#include "base/text/words.h"

#define BLANKS " \t\r\n"

// Parameters outside a resource that may be empty, by their names.
#define FREE_TEXT                                                                                  \
    "author broken ca call cert data display doing email evidence impact key name note page "      \
    "proxy-username reason request-id source text timezone title token url username who zone"
// A resource's fields that select everything, or page nobody, while they are empty, besides its lists.
#define SELECTING_FIELDS "hosted_domain instead_of monthly policy service user"

// Returns "service" for the field "silence.service", and NULL for a parameter that sets no field of a resource.
static const char *resource_field(const struct wf_cli_param *p)
{
    const char *dot = p->field ? strchr(p->field, '.') : NULL;

    return dot && !p->key ? dot + 1 : NULL;
}

static bool may_be_empty(const struct wf_cli_param *p)
{
    const char *field = resource_field(p);

    if (p->kind == WF_PARAM_TEXT)
        return g_strcmp0(p->field, "query") != 0;
    if (p->kind == WF_PARAM_REST || (field && g_str_has_prefix(p->field, "signal.")))
        return true; // an alert pages with whatever it has
    if (p->kind != WF_PARAM_STRING || p->filter)
        return false;
    return field ? !wf_word_among(field, SELECTING_FIELDS)
                 : p->flag && wf_word_among(p->name, FREE_TEXT);
}

static bool is_empty(const struct wf_cli_value *v)
{
    bool is_list = v->param->kind == WF_PARAM_LIST || v->param->filter;

    return !v->text[strspn(v->text, is_list ? BLANKS "," : BLANKS)];
}

// "host=$HOST" would match every alert without that label.
static bool lacks_matcher_value(const struct wf_cli_value *v)
{
    const char *op = v->text + strcspn(v->text, "=!~");

    return wf_word_among(v->param->name, "match match-detail auto-post") && *op &&
           !op[strspn(op, "=!~" BLANKS)];
}

const char *wf_cli_clearing_words(const ProtobufCMessageDescriptor *request,
                                  const struct wf_cli_param *p)
{
    const char *field = resource_field(p);

    if (p->none)
        return p->none;
    bool clears = p->flag && field && !strchr(field, '.') && !may_be_empty(p) &&
                  (p->kind == WF_PARAM_STRING || p->kind == WF_PARAM_LIST) && request &&
                  protobuf_c_message_descriptor_get_field_by_name(request, "update_mask");
    return clears ? "none" : NULL;
}

static int refuse(const struct wf_cli_command *c, const struct wf_cli_param *p, struct wf_err *err)
{
    const char *name = p->flag ? wf_cli_flag_name(p) : p->name, *dashes = p->flag ? "--" : "";
    const char *words = wf_cli_clearing_words(c->method ? wf_cli_request_type(c) : NULL, p);

    if (p->filter)
        return wf_fail(err, WF_INVALID_ARGUMENT, "--%s is empty: use --all for all open alerts",
                       name);
    if (words)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "%s%s is empty: give a value, or \"%.*s\" to clear it", dashes, name,
                       (int)strcspn(words, " "), words);
    return wf_fail(err, WF_INVALID_ARGUMENT, "%s%s is empty: give a value%s", dashes, name,
                   p->required ? "" : ", or leave it out");
}

int wf_cli_check_empty_values(const struct wf_cli_args *args, struct wf_err *err)
{
    if (args->command->traits & WF_CLI_TAKES_EMPTY)
        return WF_OK;
    for (size_t i = 0; i < args->n; i++) {
        const struct wf_cli_value *v = &args->values[i];
        if (is_empty(v) && !may_be_empty(v->param))
            return refuse(args->command, v->param, err);
        if (lacks_matcher_value(v))
            return wf_fail(err, WF_INVALID_ARGUMENT,
                           "--%s %s has no value: add one, or write '%s\"\"' for an empty value",
                           v->param->name, v->text, v->text);
    }
    return WF_OK;
}
