// SPDX-License-Identifier: Apache-2.0
#include "inbound/intake/legacy.h"

#include <string.h>

#include "base/limits/api.h"
#include "inbound/intake/body.h"
#include "inbound/intake/reading.h"

// Checks the key before the body is parsed. It is in the body, the query or the authorization.
static int read_keyed(struct wf_intake *in, const char *name,
                      int (*read)(struct wf_intake *in, json_t *root, struct wf_err *err),
                      struct wf_err *err)
{
    struct wf_err undecoded;
    int decoding = wf_body_decode(in, &undecoded);
    const char *key = wf_body_scan_member(in->arena, in->body, name);
    int rc = wf_intake_admit(in, *key ? key : wf_intake_param(in, name), err);
    in->alerting = rc == WF_OK;
    if (rc != WF_OK)
        return rc;
    if (decoding == WF_OK)
        return wf_intake_alert_body(in, WF_JSON_MEMORY_MAX, read, err);
    *err = undecoded;
    return decoding;
}

// --- PagerDuty ----------------------------------------------------------------------------------

static int event_of(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    json_t *details = json_object_get(root, "details"),
           *contexts = json_object_get(root, "contexts");
    Wf__IntakeAction action = (Wf__IntakeAction)wf_word_among(
        wf_intake_member(in, root, "event_type"), "trigger acknowledge resolve");
    bool trigger = action == WF__INTAKE_ACTION__TRIGGER;
    if (!action)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "'event_type' must be trigger, acknowledge or resolve");
    in->alerting = trigger;
    s.key = wf_intake_key(
        in, wf_text_or(wf_intake_member(in, root, "incident_key"), trigger ? in->fresh : ""));
    if (!*s.key)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "'incident_key' is required to acknowledge or resolve");
    if (trigger) {
        s.summary = wf_intake_member(in, root, "description");
        s.source = wf_intake_member(in, root, "client");
        s.details = wf_intake_lines(in, details);
        s.url = wf_intake_member(in, root, "client_url");
        s.runbook_url = WF_INTAKE_FIRST(in, details, "runbook_url", "runbook");
        wf_intake_region(in, &s, json_string_value(json_object_get(details, "region")));
    }
    for (size_t i = 0; trigger && i < json_array_size(contexts); i++) {
        const json_t *link = json_array_get(contexts, i);
        const char **to =
            strcasestr(wf_intake_member(in, link, "text"), "runbook") ? &s.runbook_url : &s.url;
        *to = wf_text_or(*to, wf_intake_member(in, link, "href"));
    }
    wf_intake_add(in, action, &s);
    return WF_OK;
}

static int read_event(struct wf_intake *in, struct wf_err *err)
{
    return read_keyed(in, wf_events_v1.key_member, event_of, err);
}

static int answer_event(const char *key, const struct wf_err *err, struct wf_buf *out)
{
    if (err) {
        int status = wf_events_alert.answer(key, err, out);
        return status == 429 ? 403 : status; // clients of v1 retry after 403
    }
    wf_intake_quote(
        out, "{\"status\":\"success\",\"message\":\"Event processed\",\"incident_key\":", key,
        "}\n");
    return 200;
}

// --- Alertmanager -------------------------------------------------------------------------------

static int read_prometheus(struct wf_intake *in, struct wf_err *err)
{
    return wf_prometheus_alerts.read(in, err);
}

static int answer_prometheus(const char *key, const struct wf_err *err, struct wf_buf *out)
{
    int status = err ? wf_intake_status(err, (struct wf_intake_statuses){400, 400, 503}) : 200;
    (void)key;
    wf_intake_quote(out, "{\"status\":", err ? "error" : "success", "");
    if (err) {
        wf_intake_quote(out, ",\"errorType\":", status < 500 ? "bad_data" : "server_error", "");
        wf_intake_quote(out, ",\"error\":", err->msg, "");
    }
    wf_buf_puts(out, "}\n");
    return status;
}

// --- Opsgenie -----------------------------------------------------------------------------------

static int netdata_of(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    const char *name = wf_intake_member(in, root, "name"),
               *chart = wf_intake_member(in, root, "chart");
    const char *status = wf_intake_member(in, root, "status"),
               *value = wf_intake_member(in, root, "value");
    if (!*name)
        return wf_fail(err, WF_INVALID_ARGUMENT, "'name' is required");
    s.source = wf_intake_member(in, root, "host");
    s.key = wf_intake_key(in, wf_arena_printf(in->arena, "%s/%s/%s", s.source, chart, name));
    if (wf_word_among(status, "clear removed")) {
        wf_intake_add(in, WF__INTAKE_ACTION__RESOLVE, &s);
        return WF_OK;
    }
    wf_intake_set_severity(in, &s, status);
    s.summary = wf_arena_printf(in->arena, "%s on %s is %s", name, s.source, status);
    s.details = wf_intake_member(in, root, "info");
    if (*value)
        s.details = wf_arena_printf(in->arena, "%s\nValue: %s %s", s.details, value,
                                    wf_intake_member(in, root, "units"));
    wf_intake_label(in, &s, "alertname", name);
    wf_intake_label(in, &s, "host", s.source);
    wf_intake_label(in, &s, "chart", chart);
    wf_intake_add(in, WF__INTAKE_ACTION__TRIGGER, &s);
    return WF_OK;
}

static int icinga_of(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    const char *type = wf_intake_member(in, root, "notification_type");
    const char *check = wf_word_among(wf_intake_member(in, root, "entity_type"), "host")
                            ? ""
                            : wf_intake_member(in, root, "service_desc");
    const char *state = wf_intake_member(in, root, *check ? "service_state" : "host_state");
    s.source = wf_intake_member(in, root, "host_name");
    if (!*s.source)
        return wf_fail(err, WF_INVALID_ARGUMENT, "'host_name' is required");
    s.key =
        wf_intake_key(in, *check ? wf_arena_printf(in->arena, "%s/%s", s.source, check) : s.source);
    if (wf_word_among(type, "acknowledgement")) {
        wf_intake_add(in, WF__INTAKE_ACTION__ACKNOWLEDGE, &s);
    } else if (wf_word_among(type, "recovery") ||
               (wf_word_among(state, "ok up") && !wf_word_among(type, "problem flappingstart"))) {
        wf_intake_add(in, WF__INTAKE_ACTION__RESOLVE, &s);
    } else if (!wf_word_among(type, "downtimestart")) {
        s.severity = wf_intake_severity(wf_word_among(state, "down") ? "critical" : state);
        s.summary =
            wf_arena_printf(in->arena, "%s%s%s is %s", check, *check ? " on " : "", s.source,
                            wf_word_among(type, "flappingstart") ? "flapping" : state);
        s.details = wf_intake_member(in, root, *check ? "service_output" : "host_output");
        wf_intake_label(in, &s, "host", s.source);
        wf_intake_label(in, &s, "alertname", check);
        wf_intake_label_parts(in, &s, "responder",
                              WF_INTAKE_FIRST(in, root, "responders", "teams"));
        wf_intake_label_parts(in, &s, "tags", wf_intake_member(in, root, "tags"));
        wf_intake_add(in, WF__INTAKE_ACTION__TRIGGER, &s);
    }
    return WF_OK;
}

static int read_netdata(struct wf_intake *in, struct wf_err *err)
{
    return read_keyed(in, wf_opsgenie_netdata.key_member, netdata_of, err);
}

static int read_icinga(struct wf_intake *in, struct wf_err *err)
{
    return read_keyed(in, wf_opsgenie_icinga.key_member, icinga_of, err);
}

// Both senders treat 202 as a failure.
static int answer_opsgenie(const char *key, const struct wf_err *err, struct wf_buf *out)
{
    int status = wf_opsgenie_create.answer(key, err, out);
    return err ? status : 200;
}

static const char json[] = "application/json";
const struct wf_protocol wf_events_v1 = {read_event, answer_event, json, "service_key"};
const struct wf_protocol wf_prometheus_v1 = {read_prometheus, answer_prometheus, json, NULL};
const struct wf_protocol wf_opsgenie_netdata = {read_netdata, answer_opsgenie, json, "apiKey"};
const struct wf_protocol wf_opsgenie_icinga = {read_icinga, answer_opsgenie, json, "apiKey"};
