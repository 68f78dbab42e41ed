// SPDX-License-Identifier: Apache-2.0
// PagerDuty's Events API v2.
#include <string.h>

#include "base/utf8.h"
#include "intake/reading.h"

static void read_links(struct wf_intake *in, const json_t *root, Wf__Signal *s)
{
    const json_t *links = json_object_get(root, "links");
    for (size_t i = 0; i < json_array_size(links); i++) {
        const json_t *link = json_array_get(links, i);
        bool runbook = strcasestr(wf_intake_member(in, link, "text"), "runbook") != NULL;
        const char **to = runbook ? &s->runbook_url : &s->url;
        *to = wf_intake_either(*to, wf_intake_member(in, link, "href"));
    }
    s->url = wf_intake_either(s->url, wf_intake_member(in, root, "client_url"));
}

static int read_payload(struct wf_intake *in, const json_t *root, Wf__Signal *s, struct wf_err *err)
{
    static const char *const labels[] = {"component", "group", "class"};
    const json_t *payload = json_object_get(root, "payload");
    json_t *details = json_object_get(payload, "custom_details");
    const char *severity = wf_intake_member(in, payload, "severity");
    if (!json_is_object(payload))
        return wf_fail(err, WF_INVALID_ARGUMENT, "'payload' must be an object");
    s->severity = wf_intake_severity(severity);
    if (*severity && !s->severity)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "'payload.severity' must be critical, error, warning or info");
    s->summary = wf_intake_member(in, payload, "summary");
    s->source = wf_intake_member(in, payload, "source");
    s->details = wf_intake_lines(in, details);
    s->runbook_url = wf_intake_member(in, details, "runbook_url");
    for (size_t i = 0; i < sizeof labels / sizeof *labels; i++)
        wf_intake_label(in, s, labels[i], wf_intake_member(in, payload, labels[i]));
    read_links(in, root, s);
    return WF_OK;
}

static int alert_of(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    int rc = wf_intake_admit(in, wf_intake_member(in, root, "routing_key"), err);
    if (rc != WF_OK)
        return rc;
    Wf__IntakeAction action = (Wf__IntakeAction)wf_intake_among(
        wf_intake_member(in, root, "event_action"), "trigger acknowledge resolve");
    bool trigger = action == WF__INTAKE_ACTION__TRIGGER;
    s.key = wf_intake_either(wf_intake_member(in, root, "dedup_key"), trigger ? in->fresh : "");
    size_t len = strlen(s.key);
    if (!action)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "'event_action' must be trigger, acknowledge or resolve");
    if (len == 0 || len > WF_ALERT_KEY_MAX || wf_utf8_length(s.key, len) > WF_DEDUP_KEY_MAX)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "'dedup_key' must have 1 to %d characters, in at most %d bytes",
                       WF_DEDUP_KEY_MAX, WF_ALERT_KEY_MAX);
    rc = trigger ? read_payload(in, root, &s, err) : WF_OK;
    if (rc == WF_OK)
        wf_intake_add(in, action, &s);
    return rc;
}

static int change_of(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    int rc = wf_intake_admit(in, wf_intake_member(in, root, "routing_key"), err);
    if (rc == WF_OK)
        rc = read_payload(in, root, &s, err);
    if (rc == WF_OK)
        wf_intake_add(in, WF__INTAKE_ACTION__CHANGE, &s);
    return rc;
}

// Returns the end of the JSON string whose text begins at p.
static const uint8_t *string_end(const uint8_t *p, const uint8_t *end)
{
    while (p < end && *p != '"')
        p += *p == '\\' && p + 1 < end ? 2 : 1;
    return p;
}

// Finds the outermost object's routing key in one pass, without a tree. "": there is none.
static const char *find_key(struct wf_intake *in)
{
    static const char name[] = "routing_key";
    const uint8_t *end = in->body.data + in->body.len;
    bool named = false;
    int depth = 0;
    for (const uint8_t *p = in->body.data; p < end; p += p < end) {
        depth += (*p == '{') - (*p == '}');
        named = named && *p != ',';
        if (*p != '"')
            continue;
        const uint8_t *text = p + 1;
        p = string_end(text, end);
        size_t len = (size_t)(p - text);
        if (named)
            return wf_arena_copy(in->arena, text, len < WF_NAME_MAX ? len : WF_NAME_MAX);
        named = depth == 1 && len == strlen(name) && memcmp(text, name, len) == 0;
    }
    return "";
}

static int admit_if_long(struct wf_intake *in, struct wf_err *err)
{
    return in->body.len > WF_STRANGER_JSON_MAX ? wf_intake_admit(in, find_key(in), err) : WF_OK;
}

static int read_alert(struct wf_intake *in, struct wf_err *err)
{
    int rc = admit_if_long(in, err);
    return rc == WF_OK ? wf_intake_json(in, WF_JSON_MEMORY_MAX, alert_of, err) : rc;
}

static int read_change(struct wf_intake *in, struct wf_err *err)
{
    int rc = admit_if_long(in, err);
    return rc == WF_OK ? wf_intake_json(in, WF_JSON_MEMORY_MAX, change_of, err) : rc;
}

static int refuse(const struct wf_err *err, struct wf_buf *out)
{
    int status = wf_intake_status(err, (struct wf_intake_statuses){400, 400, 429});
    bool again = status == 429 || status == 503;
    wf_intake_quote(out, "{\"status\":", again ? "try again" : "invalid event", ",");
    wf_intake_quote(out, "\"message\":", again ? "Event not confirmed" : "Event object is invalid",
                    ",");
    wf_intake_quote(out, "\"errors\":[", err->msg, "]}\n");
    return status;
}

static int answer(const char *key, const struct wf_err *err, struct wf_buf *out)
{
    if (err)
        return refuse(err, out);
    wf_buf_puts(out, "{\"status\":\"success\",\"message\":");
    if (*key)
        wf_intake_quote(out, "\"Event processed\",\"dedup_key\":", key, "}\n");
    else
        wf_buf_puts(out, "\"Change event processed\"}\n");
    return 202;
}

const struct wf_protocol wf_events_alert = {read_alert, answer, "application/json"};
const struct wf_protocol wf_events_change = {read_change, answer, "application/json"};
