// SPDX-License-Identifier: Apache-2.0
// PagerDuty's Events API v2.
#include <string.h>

#include "base/limits.h"
#include "base/limits/api.h"
#include "base/limits/intake.h"
#include "base/text/value.h"
#include "inbound/intake/body.h"
#include "inbound/intake/reading.h"

static void read_links(struct wf_intake *in, const json_t *root, Wf__Signal *s)
{
    const json_t *links = json_object_get(root, "links");
    for (size_t i = 0; i < json_array_size(links); i++) {
        const json_t *link = json_array_get(links, i);
        bool runbook = strcasestr(wf_intake_member(in, link, "text"), "runbook") != NULL;
        const char **to = runbook ? &s->runbook_url : &s->url;
        *to = wf_text_or(*to, wf_intake_member(in, link, "href"));
    }
    s->url = wf_text_or(s->url, wf_intake_member(in, root, "client_url"));
}

static void read_payload(struct wf_intake *in, const json_t *root, Wf__Signal *s)
{
    static const char *const labels[] = {"component", "group", "class"};
    const json_t *payload = json_object_get(root, "payload");
    if (!json_is_object(payload)) { // a flat form, or the fields of Events v1
        s->summary = WF_INTAKE_FIRST(in, root, "payload", "description");
        payload = root;
    }
    json_t *details = json_object_get(payload, "custom_details");
    wf_intake_set_severity(in, s, wf_intake_member(in, payload, "severity"));
    s->summary = wf_text_or(wf_intake_member(in, payload, "summary"), s->summary);
    s->source = wf_intake_member(in, payload, "source");
    s->details = wf_intake_lines(in, details);
    s->runbook_url = WF_INTAKE_FIRST(in, details, "runbook_url", "runbook");
    for (size_t i = 0; i < sizeof labels / sizeof *labels; i++)
        wf_intake_label_values(in, s, labels[i], json_object_get(payload, labels[i]));
    wf_intake_region(in, s, json_string_value(json_object_get(details, "region")));
    read_links(in, root, s);
}

// Templates often fill in the sender's own word for the action.
static Wf__IntakeAction action_of(const char *word)
{
    if (wf_word_among(word, "trigger triggered firing alerting problem"))
        return WF__INTAKE_ACTION__TRIGGER;
    if (wf_word_among(word, "acknowledge acknowledged acknowledgement"))
        return WF__INTAKE_ACTION__ACKNOWLEDGE;
    return wf_word_among(word, "resolve resolved recovery") ? WF__INTAKE_ACTION__RESOLVE
                                                            : WF__INTAKE_ACTION__UNSPECIFIED;
}

static int alert_of(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    const char *routing_key = wf_intake_member(in, root, "routing_key");
    if (in->n_items > 0 && strcmp(routing_key, in->routing_key) != 0)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "all events of a request need the same 'routing_key'");
    int rc = wf_intake_admit(in, routing_key, err);
    if (rc != WF_OK)
        return rc;
    const char *word = wf_intake_member(in, root, "event_action");
    Wf__IntakeAction action = action_of(word);
    bool trigger = action == WF__INTAKE_ACTION__TRIGGER;
    s.key = wf_text_or(wf_intake_member(in, root, "dedup_key"), trigger ? in->fresh : "");
    s.key = wf_intake_key(in, s.key);
    if (!action) {
        in->alerting = *WF_INTAKE_FIRST(in, root, "payload", "summary", "description") != '\0';
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "'event_action' must be trigger, acknowledge or resolve");
    }
    if (!*s.key)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "'dedup_key' is required to acknowledge or resolve");
    if (trigger)
        read_payload(in, root, &s);
    wf_intake_add(in, action, &s);
    return WF_OK;
}

static int alerts_of(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    int rc = wf_intake_each(in, root, alert_of, err);
    if (rc == WF_OK)
        in->key = in->items[0]->signal->key;
    else if (json_array_size(root) > 1)
        in->damaged = true; // the other events are refused, too
    return rc;
}

// PagerDuty's change events have no field for the author, so senders put it into the details.
static void read_author_and_time(struct wf_intake *in, const json_t *payload, Wf__IntakeItem *item)
{
    static const char *const names[] = {"author", "deployed_by", "user", "actor"};
    const json_t *details = json_object_get(payload, "custom_details");
    struct wf_datetime t;
    for (size_t i = 0; i < sizeof names / sizeof *names && !*item->note_by; i++) {
        const json_t *author = json_object_get(details, names[i]);
        if (json_is_object(author)) // such as a user record of the CI system
            author = json_object_get(author, "name");
        item->note_by = wf_arena_cut(in->arena, wf_intake_text(in, author), WF_NAME_MAX);
    }
    if (wf_parse_datetime(wf_intake_member(in, payload, "timestamp"), &t) && t.has_offset)
        item->began_ms = t.local_ms - t.offset_ms;
}

static int change_of(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    int rc = wf_intake_admit(in, wf_intake_member(in, root, "routing_key"), err);
    if (rc != WF_OK)
        return rc;
    if (!json_is_object(json_object_get(root, "payload")))
        return wf_fail(err, WF_INVALID_ARGUMENT, "'payload' must be an object");
    read_payload(in, root, &s);
    wf_intake_add(in, WF__INTAKE_ACTION__CHANGE, &s);
    const json_t *payload = json_object_get(root, "payload");
    const json_t *details = json_object_get(payload, "custom_details");
    Wf__IntakeItem *item = in->items[in->n_items - 1];
    read_author_and_time(in, payload, item);
    item->service = wf_arena_cut(in->arena, wf_intake_member(in, details, "service"), WF_NAME_MAX);
    return WF_OK;
}

// Finds the routing key of JSON or of a form without parsing the body. "": there is none.
static const char *find_key(struct wf_intake *in)
{
    size_t len;
    const char *key = wf_body_scan_member(in->arena, in->body, "routing_key");
    if (*key)
        return wf_arena_cut(in->arena, key, WF_NAME_MAX);
    key = wf_body_next_routing_key(wf_text_of_bytes(in->arena, in->body.data, in->body.len), &len);
    return key && len <= WF_NAME_MAX ? wf_arena_copy(in->arena, key, len) : "";
}

static int admit_if_long(struct wf_intake *in, struct wf_err *err)
{
    int rc = wf_body_decode(in, err);
    return rc == WF_OK && in->body.len > WF_STRANGER_JSON_MAX
               ? wf_intake_admit(in, find_key(in), err)
               : rc;
}

static int read_alert(struct wf_intake *in, struct wf_err *err)
{
    struct wf_err ignored;
    in->body_max = WF_EVENT_BYTES_MAX; // the route receives more, so that the key can be found
    int rc = admit_if_long(in, err);
    if (rc == WF_OK)
        rc = wf_intake_alert_body(in, WF_JSON_MEMORY_MAX, alerts_of, err);
    if (rc == WF_INVALID_ARGUMENT && (in->damaged || wf_reason_is(err->reason, WF_WHY_MALFORMED) ||
                                      wf_reason_is(err->reason, WF_WHY_TOO_LONG)))
        in->alerting = wf_intake_admit(in, find_key(in), &ignored) == WF_OK;
    return rc;
}

static int read_change(struct wf_intake *in, struct wf_err *err)
{
    int rc = admit_if_long(in, err);
    return rc == WF_OK ? wf_intake_alert_body(in, WF_JSON_MEMORY_MAX, change_of, err) : rc;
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

const struct wf_protocol wf_events_alert = {read_alert, answer, "application/json", "routing_key"};
const struct wf_protocol wf_events_change = {read_change, answer, "application/json",
                                             "routing_key"};
