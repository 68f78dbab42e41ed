// SPDX-License-Identifier: Apache-2.0
// Webhooks: Alertmanager's, Grafana's, and any JSON with a mapping.
#include <stdlib.h>
#include <string.h>

#include "base/hash.h"
#include "http/url.h"
#include "intake/reading.h"

// These senders know no limit for a key, so a long one is replaced by its hash.
const char *wf_intake_key(struct wf_intake *in, const char *key)
{
    uint8_t hash[WF_HASH_SIZE];
    if (strlen(key) <= WF_ALERT_KEY_MAX)
        return key;
    wf_hash_pair(key, strlen(key), "", 0, hash);
    return wf_hex(hash, sizeof hash, wf_arena_alloc(in->arena, WF_HASH_HEX_SIZE));
}

// Returns the first of these members that is not empty.
#define FIRST(in, object, ...) first(in, object, (const char *const[]){__VA_ARGS__, NULL})
static const char *first(struct wf_intake *in, const json_t *object, const char *const *names)
{
    const char *text = "";
    while (*names && !*text)
        text = wf_intake_member(in, object, *names++);
    return text;
}

static void add_resolve(struct wf_intake *in, const char *key)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    s.key = key;
    wf_intake_add(in, WF__INTAKE_ACTION__RESOLVE, &s);
}

// --- Alertmanager and Grafana ---

void wf_intake_alert(struct wf_intake *in, const json_t *alert, const char *key, bool resolved)
{
    json_t *labels = json_object_get(alert, "labels");
    json_t *notes = json_object_get(alert, "annotations");
    Wf__Signal s = WF__SIGNAL__INIT;
    wf_unix_ms began;
    if (resolved) {
        add_resolve(in, key);
        return;
    }
    s.key = key;
    s.summary = wf_intake_either(FIRST(in, notes, "summary", "title"),
                                 wf_intake_member(in, labels, "alertname"));
    s.severity = wf_intake_severity(FIRST(in, labels, "severity", "priority"));
    s.source = FIRST(in, labels, "instance", "job");
    s.details = FIRST(in, notes, "description", "message");
    s.url = FIRST(in, alert, "panelURL", "dashboardURL", "generatorURL");
    s.runbook_url = FIRST(in, notes, "runbook_url", "runbook");
    wf_intake_labels(in, &s, labels);
    wf_intake_add(in, WF__INTAKE_ACTION__TRIGGER, &s);
    if (wf_rfc3339_parse(wf_intake_member(in, alert, "startsAt"), &began) == WF_OK && began > 0)
        in->items[in->n_items - 1]->began_ms = began;
}

static int add_alert(struct wf_intake *in, const json_t *alert, struct wf_err *err)
{
    const char *key = wf_intake_key(in, FIRST(in, alert, "fingerprint", "labels"));
    if (!*key)
        return wf_fail(err, WF_INVALID_ARGUMENT, "'alerts[%zu]' needs 'fingerprint' or 'labels'",
                       in->n_items);
    wf_intake_alert(in, alert, key,
                    wf_intake_among(wf_intake_member(in, alert, "status"), "resolved"));
    return WF_OK;
}

static int group_of(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    const json_t *alerts = json_object_get(root, "alerts");
    int rc = WF_OK;
    if (!json_is_array(alerts))
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "'alerts' must be a list: send a body of your own to /hooks/json");
    if (json_array_size(alerts) > WF_ALERTS_OPEN_MAX)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_LONG,
                              "'alerts' has more than %d entries", WF_ALERTS_OPEN_MAX);
    for (size_t i = 0; i < json_array_size(alerts) && rc == WF_OK; i++)
        rc = add_alert(in, json_array_get(alerts, i), err);
    return rc;
}

// Without "alerts" it is Grafana's legacy alerting, or the formatted webhook of Grafana OnCall.
static int grafana_of(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    const char *state = wf_intake_member(in, root, "state");
    s.key = wf_intake_key(in, FIRST(in, root, "alert_uid", "ruleId", "title"));
    if (json_object_get(root, "alerts") || !*s.key)
        return group_of(in, root, err);
    s.summary = wf_intake_member(in, root, "title");
    s.details = wf_intake_member(in, root, "message");
    s.url = FIRST(in, root, "link_to_upstream_details", "ruleUrl");
    if (wf_intake_among(state, "ok"))
        add_resolve(in, s.key);
    else if (!wf_intake_among(state, "paused pending"))
        wf_intake_add(in, WF__INTAKE_ACTION__TRIGGER, &s);
    return WF_OK;
}

// --- any JSON ---

// Follows a path such as "checks.0.name".
static json_t *follow(json_t *at, const char *path)
{
    for (size_t n; at && *path; path += n + (path[n] == '.')) {
        n = strcspn(path, ".");
        if (json_is_array(at) && n > 0 && strspn(path, "0123456789") == n)
            at = json_array_get(at, strtoul(path, NULL, 10));
        else
            at = json_object_getn(at, path, n);
    }
    return at;
}

static int mapped_of(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    enum { KEY, SUMMARY, SEVERITY, SOURCE, DETAILS, URL, RUNBOOK, LABELS, STATUS, FIELDS };
    static const char *const names[FIELDS] = {"key", "summary",     "severity", "source", "details",
                                              "url", "runbook_url", "labels",   "status"};
    Wf__Signal s = WF__SIGNAL__INIT;
    json_t *v[FIELDS];
    char *path, *resolved;
    size_t len;
    for (int i = 0; i < FIELDS; i++) {
        if (wf_url_param(in->query, names[i], in->arena, &path, &len, err) != WF_OK)
            return WF_INVALID_ARGUMENT;
        v[i] = follow(root, path ? path : names[i]);
    }
    if (wf_url_param(in->query, "resolved", in->arena, &resolved, &len, err) != WF_OK)
        return WF_INVALID_ARGUMENT;
    const char *status = wf_intake_text(in, v[STATUS]);
    s.summary = wf_intake_text(in, v[SUMMARY]);
    s.key = wf_intake_either(wf_intake_text(in, v[KEY]), wf_intake_either(s.summary, in->fresh));
    s.key = wf_intake_key(in, s.key);
    if (resolved ? *status && strcasecmp(status, resolved) == 0
                 : wf_intake_among(status, "resolved resolve closed close ok up recovery") > 0) {
        add_resolve(in, s.key);
        return WF_OK;
    }
    s.severity = wf_intake_severity(wf_intake_text(in, v[SEVERITY]));
    s.source = wf_intake_text(in, v[SOURCE]);
    s.details = wf_intake_lines(in, v[DETAILS] || *s.summary ? v[DETAILS] : root);
    s.url = wf_intake_text(in, v[URL]);
    s.runbook_url = wf_intake_text(in, v[RUNBOOK]);
    wf_intake_labels(in, &s, v[LABELS]);
    wf_intake_add(in, WF__INTAKE_ACTION__TRIGGER, &s);
    return WF_OK;
}

// --- the protocols ---

static int read_alertmanager(struct wf_intake *in, struct wf_err *err)
{
    int rc = wf_intake_admit(in, in->parts[0], err);
    return rc == WF_OK ? wf_intake_json(in, WF_HOOK_MEMORY_MAX, group_of, err) : rc;
}

static int read_grafana(struct wf_intake *in, struct wf_err *err)
{
    int rc = wf_intake_admit(in, in->parts[0], err);
    return rc == WF_OK ? wf_intake_json(in, WF_HOOK_MEMORY_MAX, grafana_of, err) : rc;
}

static int read_json(struct wf_intake *in, struct wf_err *err)
{
    int rc = wf_intake_admit(in, in->parts[0], err);
    return rc == WF_OK ? wf_intake_json(in, WF_HOOK_MEMORY_MAX, mapped_of, err) : rc;
}

static int answer(const char *key, const struct wf_err *err, struct wf_buf *out)
{
    if (err)
        wf_intake_quote(out, "{\"status\":\"error\",\"error\":", err->msg, "}\n");
    else if (*key)
        wf_intake_quote(out, "{\"status\":\"success\",\"key\":", key, "}\n");
    else
        wf_buf_puts(out, "{\"status\":\"success\"}\n");
    // Alertmanager's webhook does not try again after 429.
    return err ? wf_intake_status(err, (struct wf_intake_statuses){400, 400, 503}) : 200;
}

const struct wf_protocol wf_hook_alertmanager = {read_alertmanager, answer, "application/json"};
const struct wf_protocol wf_hook_grafana = {read_grafana, answer, "application/json"};
const struct wf_protocol wf_hook_json = {read_json, answer, "application/json"};
