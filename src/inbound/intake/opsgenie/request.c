// SPDX-License-Identifier: Apache-2.0
#include "inbound/intake/opsgenie/request.h"

#include <glib.h>
#include <string.h>

#include "base/limits.h"
#include "base/limits/api.h"
#include "base/text/utf8.h"
#include "inbound/intake/body.h"
#include "inbound/intake/opsgenie/output.h"
#include "inbound/intake/reading.h"
#include "domain/pager/match/signal.h"

enum { ADDRESS_MAX = 254 };

int wf_og_admit(struct wf_intake *in, struct wf_err *err)
{
    return wf_intake_admit(in, wf_intake_param(in, "apiKey"), err);
}

const char *wf_og_param(struct wf_intake *in, const char *name)
{
    const char *value = wf_intake_param(in, name);
    return value ? value : "";
}

int wf_og_number_param(struct wf_intake *in, const char *name, int64_t min, int64_t max,
                       int64_t *value, struct wf_err *err)
{
    const char *text = wf_og_param(in, name);
    if (!*text || g_ascii_string_to_signed(text, 10, min, max, value, NULL))
        return WF_OK;
    return wf_fail(err, WF_INVALID_ARGUMENT, "'%s' must be a number from %" PRId64 " to %" PRId64,
                   name, min, max);
}

int wf_og_read_identifier(struct wf_intake *in, int64_t *number, struct wf_err *err)
{
    const char *type = wf_text_or(wf_og_param(in, "identifierType"), "id"), *text = in->parts[0];
    *number = wf_word_among(type, "id") ? wf_og_alert_number(text) : 0;
    if (!wf_word_among(type, "id alias tiny"))
        return wf_fail(err, WF_INVALID_ARGUMENT, "'identifierType' must be id, alias or tiny");
    if (wf_word_among(type, "tiny") &&
        !g_ascii_string_to_signed(text, 10, 1, INT64_MAX, number, NULL))
        return wf_fail(err, WF_INVALID_ARGUMENT, "a tiny id is the alert's number: 42 for ALT-42");
    if (!wf_utf8_valid(text, strlen(text)))
        return wf_fail(err, WF_INVALID_ARGUMENT, "'alias' must be UTF-8");
    in->key =
        *number ? wf_arena_printf(in->arena, WF_OG_ID_FORMAT, *number) : wf_intake_key(in, text);
    return WF_OK;
}

// A DELETE has its list in the query: "tags=a,b" or "tags=a&tags=b".
static void add_params(struct wf_intake *in, Wf__Signal *s, const char *wanted)
{
    const char *rest = in->query, *name, *value;
    while (wf_body_next_field(in->arena, &rest, &name, &value))
        if (strcmp(name, wanted) == 0)
            wf_intake_label_parts(in, s, wanted, value);
}

// Returns what is missing or wrong, or NULL.
static const char *read_fields(struct wf_intake *in, json_t *root, Wf__AlertEditCommand *c,
                               Wf__Signal *s)
{
    const json_t *tags = json_object_get(root, "tags");
    switch (c->edit) {
    case WF__ALERT_EDIT__NOTE:
        return *c->note ? NULL : "'note' is required";
    case WF__ALERT_EDIT__SNOOZE:
        return wf_rfc3339_parse(wf_intake_member(in, root, "endTime"), &c->until_ms) == WF_OK
                   ? NULL
                   : "'endTime' must be a time such as 2027-04-05T18:00:00Z";
    case WF__ALERT_EDIT__ASSIGN:
        c->owner = wf_arena_cut(
            in->arena, WF_INTAKE_FIRST(in, json_object_get(root, "owner"), "username", "id"),
            ADDRESS_MAX);
        return *c->owner ? NULL : "'owner' needs a 'username'";
    case WF__ALERT_EDIT__SEVERITY:
        s->severity = wf_og_severity(wf_intake_member(in, root, "priority"));
        return s->severity ? NULL : "'priority' must be P1, P2, P3, P4 or P5";
    case WF__ALERT_EDIT__TEXT:
        s->summary = wf_intake_member(in, root, "message");
        s->details = wf_intake_member(in, root, "description");
        return NULL;
    case WF__ALERT_EDIT__ADD_TAGS:
        for (size_t i = 0; i < json_array_size(tags); i++)
            wf_intake_label(in, s, "tags", wf_intake_text(in, json_array_get(tags, i)));
        return json_is_array(tags) ? NULL : "'tags' must be a list";
    case WF__ALERT_EDIT__REMOVE_TAGS:
        add_params(in, s, "tags");
        return s->n_labels > 0 ? NULL : "the parameter 'tags' is required";
    case WF__ALERT_EDIT__SET_LABELS:
        wf_intake_labels(in, s, json_object_get(root, "details"));
        return json_is_object(json_object_get(root, "details")) ? NULL
                                                                : "'details' must be an object";
    case WF__ALERT_EDIT__REMOVE_LABELS:
        add_params(in, s, "keys");
        for (size_t i = 0; i < s->n_labels; i++)
            s->labels[i]->name = s->labels[i]->value;
        return s->n_labels > 0 ? NULL : "the parameter 'keys' is required";
    default:
        return NULL;
    }
}

static const char *member_or_param(struct wf_intake *in, const json_t *root, const char *name,
                                   size_t max)
{
    return wf_arena_cut(in->arena,
                        wf_text_or(wf_intake_member(in, root, name), wf_og_param(in, name)), max);
}

static int edit_of(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    Wf__AlertEditCommand *c = in->ctx;
    Wf__Signal s = WF__SIGNAL__INIT;
    c->note = member_or_param(in, root, "note", WF_BODY_MAX);
    c->user = member_or_param(in, root, "user", WF_NAME_MAX);
    const char *problem = read_fields(in, root, c, &s);
    if (problem)
        return wf_fail(err, WF_INVALID_ARGUMENT, "%s", problem);
    c->signal = wf_signal_fit(in->arena, &s);
    if (!*s.summary)
        c->signal->summary = "";
    return WF_OK;
}

int wf_og_read_edit(struct wf_intake *in, Wf__AlertEdit edit, Wf__AlertEditCommand *out,
                    struct wf_err *err)
{
    int64_t number;
    int rc = wf_og_read_identifier(in, &number, err);
    if (rc != WF_OK)
        return rc;
    struct wf_intake body = *in;
    wf__alert_edit_command__init(out);
    out->edit = edit;
    out->alert = (uint64_t)number;
    out->alias = number ? "" : in->key;
    body.ctx = out;
    return in->body.len > 0 || in->body_skipped
               ? wf_intake_alert_body(&body, WF_JSON_MEMORY_MAX, edit_of, err)
               : edit_of(&body, NULL, err);
}
