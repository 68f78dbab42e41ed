// SPDX-License-Identifier: Apache-2.0
// Opsgenie's alert API. An alert's id is its alias. A request's id is the alias in hexadecimal: it is
// given out only after the commit, so nothing has to be remembered of it.
#include <string.h>

#include "base/hash.h"
#include "base/utf8.h"
#include "http/url.h"
#include "intake/reading.h"

static int check_alias(const char *alias, size_t len, struct wf_err *err)
{
    if (len <= WF_ALERT_KEY_MAX && wf_utf8_valid(alias, len))
        return WF_OK;
    return wf_fail(err, WF_INVALID_ARGUMENT, "'alias' must be UTF-8 of at most %d bytes",
                   WF_ALERT_KEY_MAX);
}

static int alert_of(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    json_t *details = json_object_get(root, "details");
    json_t *responder = json_array_get(json_object_get(root, "responders"), 0);
    if (!json_is_object(root))
        return wf_fail(err, WF_INVALID_ARGUMENT, "the body must be an object");
    s.key = wf_intake_either(wf_intake_member(in, root, "alias"), in->fresh);
    if (check_alias(s.key, strlen(s.key), err) != WF_OK)
        return WF_INVALID_ARGUMENT;
    s.severity = wf_intake_severity(wf_intake_either(wf_intake_member(in, root, "priority"), "P3"));
    if (!s.severity)
        return wf_fail(err, WF_INVALID_ARGUMENT, "'priority' must be one of P1 to P5");
    s.summary = wf_intake_member(in, root, "message");
    s.details = wf_intake_member(in, root, "description");
    s.url = wf_intake_member(in, root, "source"); // Alertmanager's is an address
    s.source = wf_intake_either(wf_intake_member(in, root, "entity"), s.url);
    s.runbook_url = wf_intake_member(in, details, "runbook_url");
    wf_intake_label(in, &s, "tags", wf_intake_member(in, root, "tags"));
    wf_intake_label(in, &s, "note", wf_intake_member(in, root, "note"));
    const char *who = wf_intake_either(wf_intake_member(in, responder, "name"),
                                       wf_intake_member(in, responder, "username"));
    wf_intake_label(in, &s, "responder",
                    wf_intake_either(who, wf_intake_member(in, responder, "id")));
    wf_intake_labels(in, &s, details);
    wf_intake_add(in, WF__INTAKE_ACTION__TRIGGER, &s);
    return WF_OK;
}

static int read_create(struct wf_intake *in, struct wf_err *err)
{
    int rc = wf_intake_admit(in, NULL, err);
    return rc == WF_OK ? wf_intake_json(in, WF_JSON_MEMORY_MAX, alert_of, err) : rc;
}

// Reads which alert the path names.
static int read_alias(struct wf_intake *in, struct wf_err *err)
{
    char *type = NULL;
    size_t len;
    int rc = wf_intake_admit(in, NULL, err);
    if (rc == WF_OK)
        rc = wf_url_param(in->query, "identifierType", in->arena, &type, &len, err);
    if (rc == WF_OK && type && !wf_intake_among(type, "alias id"))
        rc = wf_fail(err, WF_INVALID_ARGUMENT, "'identifierType' must be alias or id");
    if (rc == WF_OK)
        rc = check_alias(in->parts[0], strlen(in->parts[0]), err);
    if (rc == WF_OK)
        in->key = in->parts[0];
    return rc;
}

static int read_action(struct wf_intake *in, Wf__IntakeAction action, struct wf_err *err)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    int rc = read_alias(in, err);
    s.key = in->key;
    if (rc == WF_OK)
        wf_intake_add(in, action, &s);
    return rc;
}

static int read_close(struct wf_intake *in, struct wf_err *err)
{
    return read_action(in, WF__INTAKE_ACTION__RESOLVE, err);
}

static int read_acknowledge(struct wf_intake *in, struct wf_err *err)
{
    return read_action(in, WF__INTAKE_ACTION__ACKNOWLEDGE, err);
}

static int read_request(struct wf_intake *in, struct wf_err *err)
{
    size_t len = strlen(in->parts[0]) / 2;
    char *alias = wf_arena_calloc(in->arena, len + 1, 1);
    int rc = wf_intake_admit(in, NULL, err);
    if (rc != WF_OK)
        return rc;
    if (wf_unhex(in->parts[0], (uint8_t *)alias, len) != WF_OK ||
        check_alias(alias, len, NULL) != WF_OK)
        return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_UNKNOWN_NAME, "there is no such request");
    in->key = alias;
    return WF_OK;
}

static int read_ping(struct wf_intake *in, struct wf_err *err)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    char *key;
    size_t len;
    int rc = wf_url_param(in->query, "apiKey", in->arena, &key, &len, err);
    if (rc == WF_OK)
        rc = wf_intake_admit(in, key, err);
    s.key = in->parts[0];
    return rc == WF_OK ? wf_intake_beat(in, WF__INTAKE_ACTION__PING, &s, err) : rc;
}

static void put_end(const char *key, struct wf_buf *out)
{
    char id[2 * WF_ALERT_KEY_MAX + 1];
    wf_intake_quote(
        out, ",\"took\":0.0,\"requestId\":", wf_hex((const uint8_t *)key, strlen(key), id), "}\n");
}

static int answer(const char *key, const struct wf_err *err, struct wf_buf *out)
{
    if (err)
        wf_intake_quote(out, "{\"message\":", err->msg, "");
    else
        wf_buf_puts(out, "{\"result\":\"Request will be processed\"");
    put_end(err ? "" : key, out);
    return err ? wf_intake_status(err, (struct wf_intake_statuses){401, 422, 429}) : 202;
}

static int answer_request(const char *key, const struct wf_err *err, struct wf_buf *out)
{
    if (err)
        return answer(key, err, out);
    wf_buf_puts(out, "{\"data\":{\"success\":true,\"isSuccess\":true,\"status\":\"Processed\"");
    wf_intake_quote(out, ",\"alertId\":", key, "");
    wf_intake_quote(out, ",\"alias\":", key, "}");
    put_end(key, out);
    return 200;
}

static const char json[] = "application/json";
const struct wf_protocol wf_opsgenie_create = {read_create, answer, json};
const struct wf_protocol wf_opsgenie_close = {read_close, answer, json};
const struct wf_protocol wf_opsgenie_acknowledge = {read_acknowledge, answer, json};
// An alert keeps the words with which it has paged, so an update has no item.
const struct wf_protocol wf_opsgenie_update = {read_alias, answer, json};
const struct wf_protocol wf_opsgenie_request = {read_request, answer_request, json};
const struct wf_protocol wf_opsgenie_ping = {read_ping, answer, json};
