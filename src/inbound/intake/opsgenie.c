// SPDX-License-Identifier: Apache-2.0
// Opsgenie's alert API. Requests by id are in intake/opsgenie/. A request's id is the alias in hexadecimal: it is
// given out only after the commit, so nothing has to be remembered of it.
#include <string.h>

#include "base/hash.h"
#include "base/limits.h"
#include "base/limits/api.h"
#include "base/text/utf8.h"
#include "inbound/intake/opsgenie/request.h"
#include "inbound/intake/reading.h"
#include "domain/pager/match/signal.h"

static void add_responder(struct wf_intake *in, Wf__Signal *s, const json_t *who)
{
    wf_intake_label(in, s, "responder",
                    json_is_string(who) ? json_string_value(who)
                                        : WF_INTAKE_FIRST(in, who, "name", "username", "id"));
}

// "teams" and "recipients" are the names in older versions of the API.
static void add_responders(struct wf_intake *in, Wf__Signal *s, const json_t *root)
{
    static const char *const names[] = {"responders", "teams", "recipients"};
    for (size_t k = 0; k < sizeof names / sizeof *names; k++) {
        const json_t *list = json_object_get(root, names[k]);
        if (json_is_string(list))
            wf_intake_label_parts(in, s, "responder", json_string_value(list));
        else
            add_responder(in, s, list); // if it is a single one
        for (size_t i = 0; i < json_array_size(list); i++)
            add_responder(in, s, json_array_get(list, i));
    }
}

static int alert_of(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    json_t *details = json_object_get(root, "details");
    const char *source = wf_intake_member(in, root, "source");
    if (!json_is_object(root))
        return wf_fail(err, WF_INVALID_ARGUMENT, "the body must be an object");
    s.key = wf_intake_key(in, wf_text_or(wf_intake_member(in, root, "alias"), in->fresh));
    wf_intake_set_severity(in, &s, wf_text_or(wf_intake_member(in, root, "priority"), "P3"));
    s.summary = wf_intake_member(in, root, "message");
    s.details = wf_intake_member(in, root, "description");
    s.url = wf_is_web_url(source) ? source : ""; // Alertmanager's is an address
    s.source = wf_text_or(wf_intake_member(in, root, "entity"), source);
    s.runbook_url = WF_INTAKE_FIRST(in, details, "runbook_url", "runbook");
    add_responders(in, &s, root);
    wf_intake_tags(in, &s, json_object_get(root, "tags"));
    wf_intake_label(in, &s, "note", wf_intake_member(in, root, "note"));
    wf_intake_labels(in, &s, details);
    wf_intake_grafana_state(in, &s, "");
    wf_intake_add(in, WF__INTAKE_ACTION__TRIGGER, &s);
    return WF_OK;
}

static int alerts_of(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    return wf_intake_each(in, root, alert_of, err);
}

static int read_create(struct wf_intake *in, struct wf_err *err)
{
    int rc = wf_og_admit(in, err);
    in->alerting = rc == WF_OK;
    return rc == WF_OK ? wf_intake_alert_body(in, WF_JSON_MEMORY_MAX, alerts_of, err) : rc;
}

// Reads which alert the path names.
static int read_alias(struct wf_intake *in, struct wf_err *err)
{
    const char *type = wf_intake_param(in, "identifierType");
    int rc = wf_og_admit(in, err);
    if (rc != WF_OK)
        return rc;
    if (type && *type && !wf_word_among(type, "alias id"))
        return wf_fail(err, WF_INVALID_ARGUMENT, "'identifierType' must be alias or id");
    if (!wf_utf8_valid(in->parts[0], strlen(in->parts[0])))
        return wf_fail(err, WF_INVALID_ARGUMENT, "'alias' must be UTF-8");
    in->key = wf_intake_key(in, in->parts[0]);
    return WF_OK;
}

static int update_of(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    (void)err;
    s.key = in->key;
    s.summary = wf_intake_member(in, root, "message");
    s.details = wf_intake_member(in, root, "description");
    if (*s.summary || *s.details)
        wf_intake_add(in, WF__INTAKE_ACTION__UPDATE, &s);
    return WF_OK;
}

static int read_update(struct wf_intake *in, struct wf_err *err)
{
    int rc = read_alias(in, err);
    return rc == WF_OK && (in->body.len > 0 || in->body_skipped)
               ? wf_intake_alert_body(in, WF_JSON_MEMORY_MAX, update_of, err)
               : rc;
}

static int note_of(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    Wf__IntakeItem *item = in->items[0];
    (void)err;
    item->note = wf_arena_cut(in->arena, wf_intake_member(in, root, "note"), WF_BODY_MAX);
    if (*item->note)
        item->note_by = wf_arena_cut(in->arena, wf_intake_member(in, root, "user"), WF_NAME_MAX);
    return WF_OK;
}

static int read_action(struct wf_intake *in, Wf__IntakeAction action, struct wf_err *err)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    int rc = read_alias(in, err);
    s.key = in->key;
    if (rc != WF_OK)
        return rc;
    wf_intake_add(in, action, &s);
    struct wf_err ignored; // an unreadable note must not keep the alert open
    if (in->body.len > 0)
        (void)wf_intake_alert_body(in, WF_JSON_MEMORY_MAX, note_of, &ignored);
    return WF_OK;
}

static int read_close(struct wf_intake *in, struct wf_err *err)
{
    return read_action(in, WF__INTAKE_ACTION__RESOLVE, err);
}

static int read_acknowledge(struct wf_intake *in, struct wf_err *err)
{
    return read_action(in, WF__INTAKE_ACTION__ACKNOWLEDGE, err);
}

// The key is "ID ALIAS". Only the state knows the alert's id, so api/http/opsgenie.c puts it in front.
static int read_request(struct wf_intake *in, struct wf_err *err)
{
    size_t len = strlen(in->parts[0]) / 2;
    char *alias = wf_arena_calloc(in->arena, len + 1, 1);
    int rc = wf_og_admit(in, err);
    if (rc != WF_OK)
        return rc;
    if (wf_unhex(in->parts[0], (uint8_t *)alias, len) != WF_OK || len > WF_ALERT_KEY_MAX ||
        !wf_utf8_valid(alias, len))
        return wf_fail_reason(err, WF_NOT_FOUND, WF_WHY_UNKNOWN_NAME, "there is no such request");
    in->key = wf_arena_printf(in->arena, " %s", alias);
    return WF_OK;
}

static int read_ping(struct wf_intake *in, struct wf_err *err)
{
    int rc = wf_og_admit(in, err);
    return rc == WF_OK ? wf_intake_ping(in, in->parts[0], NULL, err) : rc;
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
    int id_length = (int)strcspn(key, " ");
    const char *alias = key + id_length + (key[id_length] != '\0');
    wf_buf_puts(out, "{\"data\":{\"success\":true,\"isSuccess\":true,\"status\":\"Processed\"");
    wf_buf_printf(out, ",\"alertId\":\"%.*s\"", id_length, key);
    wf_intake_quote(out, ",\"alias\":", alias, "}");
    put_end(alias, out);
    return 200;
}

static const char json[] = "application/json";
const struct wf_protocol wf_opsgenie_create = {read_create, answer, json, NULL};
const struct wf_protocol wf_opsgenie_close = {read_close, answer, json, NULL};
const struct wf_protocol wf_opsgenie_acknowledge = {read_acknowledge, answer, json, NULL};
const struct wf_protocol wf_opsgenie_update = {read_update, answer, json, NULL};
const struct wf_protocol wf_opsgenie_request = {read_request, answer_request, json, NULL};
const struct wf_protocol wf_opsgenie_ping = {read_ping, answer, json, NULL};
