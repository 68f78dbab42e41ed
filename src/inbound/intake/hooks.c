// SPDX-License-Identifier: Apache-2.0
// Webhooks: Alertmanager's, Grafana's, and any JSON with a mapping.
#include <glib.h>
#include <string.h>

#include "base/hash.h"
#include "base/limits.h"
#include "base/limits/intake.h"
#include "inbound/intake/body.h"
#include "inbound/intake/mapping.h"
#include "inbound/intake/reading.h"

const char *wf_intake_key(struct wf_intake *in, const char *key)
{
    uint8_t hash[WF_HASH_SIZE];
    if (strlen(key) <= WF_ALERT_KEY_MAX)
        return key;
    wf_hash_pair(key, strlen(key), "", 0, hash);
    return wf_hex(hash, sizeof hash, wf_arena_alloc(in->arena, WF_HASH_HEX_SIZE));
}

static void add_resolve(struct wf_intake *in, const char *key)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    s.key = key;
    wf_intake_add(in, WF__INTAKE_ACTION__RESOLVE, &s);
}

// --- Alertmanager and Grafana ---

void wf_intake_grafana_state(struct wf_intake *in, Wf__Signal *s, const char *state)
{
    const char *rule = "";
    for (size_t i = 0; i < s->n_labels; i++) {
        const Wf__Label *l = s->labels[i];
        if (wf_word_among(l->name, "alertname tags") &&
            wf_word_among(l->value, "DatasourceNoData DatasourceError alertname:DatasourceNoData "
                                    "alertname:DatasourceError"))
            state = l->value;
        if (strcmp(l->name, "rulename") == 0)
            rule = l->value;
    }
    bool no_data = strcasestr(state, "nodata") || wf_word_among(state, "no_data");
    if (!no_data && !strcasestr(state, "error"))
        return;
    s->values = "";
    s->summary = wf_arena_printf(in->arena, "%s: %s", no_data ? "No data" : "Query error",
                                 *rule && strcmp(s->summary, state) == 0 ? rule : s->summary);
}

// Grafana sends the results of a rule's queries and expressions as {"B": 93.4, "C": 1}. Without data, it
// sets each to -1.
static const char *grafana_values(struct wf_intake *in, json_t *values)
{
    enum { VALUES_MAX = 8, NAME_SHOWN = 20 };
    const char *text = "";
    bool measured = false;
    int n = 0;
    for (void *i = json_object_iter(values); i && n++ < VALUES_MAX;
         i = json_object_iter_next(values, i)) {
        double value = json_number_value(json_object_iter_value(i));
        measured |= json_is_number(json_object_iter_value(i)) && value != -1;
        if (json_is_number(json_object_iter_value(i)))
            text = wf_arena_printf(
                in->arena, value > -1e5 && value < 1e5 ? "%s%s%s=%.5g" : "%s%s%s=%.0f", text,
                *text ? ", " : "", wf_arena_cut(in->arena, json_object_iter_key(i), NAME_SHOWN),
                value);
    }
    return measured ? text : "";
}

void wf_intake_alert(struct wf_intake *in, const json_t *alert, const char *key, bool resolved)
{
    json_t *labels = json_object_get(alert, "labels");
    json_t *notes = json_object_get(alert, "annotations");
    Wf__Signal s = WF__SIGNAL__INIT;
    const char *error = wf_intake_member(in, notes, "Error"); // of Grafana's query
    wf_unix_ms began;
    if (resolved) {
        add_resolve(in, key);
        return;
    }
    s.key = key;
    s.summary = wf_text_or(WF_INTAKE_FIRST(in, notes, "summary", "title"),
                           wf_intake_member(in, labels, "alertname"));
    s.severity = wf_intake_severity(WF_INTAKE_FIRST(in, labels, "severity", "priority"));
    s.source = WF_INTAKE_FIRST(in, labels, "instance", "job");
    s.details = WF_INTAKE_FIRST(in, notes, "description", "message");
    if (*error)
        s.details = wf_arena_printf(in->arena, "%s%s%s", error, *s.details ? "\n" : "", s.details);
    s.values = grafana_values(in, json_object_get(alert, "values"));
    s.url = WF_INTAKE_FIRST(in, alert, "panelURL", "dashboardURL", "generatorURL");
    s.runbook_url = WF_INTAKE_FIRST(in, notes, "runbook_url", "runbook", "runbookURL", "playbook");
    s.runbook_url =
        wf_text_or(s.runbook_url, WF_INTAKE_FIRST(in, labels, "runbook_url", "runbook"));
    wf_intake_labels(in, &s, labels);
    if (!labels)
        wf_intake_labels_unread(&s);
    wf_intake_grafana_state(in, &s, wf_intake_member(in, notes, "grafana_state_reason"));
    wf_intake_add(in, WF__INTAKE_ACTION__TRIGGER, &s);
    if (wf_rfc3339_parse(wf_intake_member(in, alert, "startsAt"), &began) == WF_OK && began > 0)
        in->items[in->n_items - 1]->began_ms = began;
}

// Says which firing a recent resolve ends, so that a replica's late copy of that firing can be recognised.
static void name_ended_firing(struct wf_intake *in, const json_t *alert, Wf__IntakeItem *item)
{
    enum { RECENT_MS = 30 * 60000 };
    wf_unix_ms began, ended;
    if (wf_rfc3339_parse(wf_intake_member(in, alert, "startsAt"), &began) == WF_OK && began > 0 &&
        wf_rfc3339_parse(wf_intake_member(in, alert, "endsAt"), &ended) == WF_OK &&
        ended > in->now - RECENT_MS && ended < in->now + RECENT_MS)
        item->began_ms = began;
}

// Grafana's Test button sends these labels, and a URL that is empty or only a query, such as "?orgId=1".
// Any other URL, also a relative or malformed one, belongs to a rule, whose alert may be real.
static bool is_grafana_test(struct wf_intake *in, const json_t *alert)
{
    const json_t *labels = json_object_get(alert, "labels");
    const char *url = wf_intake_member(in, alert, "generatorURL");
    return strcmp(wf_intake_member(in, labels, "alertname"), "TestAlert") == 0 &&
           strcmp(wf_intake_member(in, labels, "instance"), "Grafana") == 0 &&
           (*url == '\0' || *url == '?');
}

static void add_alert(struct wf_intake *in, const json_t *alert)
{
    const char *key = WF_INTAKE_FIRST(in, alert, "fingerprint", "labels", "annotations");
    bool resolved = wf_word_among(wf_intake_member(in, alert, "status"), "resolved");
    bool test = !resolved && is_grafana_test(in, alert); // a test alert has no key
    key = test ? "" : wf_intake_key(in, *key ? key : wf_intake_dump(in->arena, alert));
    wf_intake_alert(in, alert, key, resolved);
    Wf__IntakeItem *item = in->items[in->n_items - 1];
    item->signal->test = test;
    if (resolved)
        name_ended_firing(in, alert, item);
}

static int mapped_of(struct wf_intake *in, json_t *root, struct wf_err *err);

static int group_of(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    const json_t *alerts = json_is_array(root) ? root : json_object_get(root, "alerts");
    if (!json_is_array(alerts)) // a custom payload template
        return mapped_of(in, root, err);
    if (json_integer_value(json_object_get(root, "truncatedAlerts")) > 0)
        wf_intake_warn(in, "the sender left out other alerts of this group: raise its max_alerts");
    if (in->n_items + json_array_size(alerts) > WF_ALERTS_OPEN_MAX)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_TOO_LONG,
                              "'alerts' has more than %d entries", WF_ALERTS_OPEN_MAX);
    for (size_t i = 0; i < json_array_size(alerts); i++)
        add_alert(in, json_array_get(alerts, i));
    return WF_OK;
}

// Without "alerts" it is Grafana's legacy alerting, or the formatted webhook of Grafana OnCall.
static int grafana_of(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    const char *state = wf_intake_member(in, root, "state");
    s.key = wf_intake_key(in, WF_INTAKE_FIRST(in, root, "alert_uid", "ruleId", "title"));
    if (json_object_get(root, "alerts") || !*s.key)
        return group_of(in, root, err);
    s.summary = wf_intake_member(in, root, "title");
    s.details = wf_intake_member(in, root, "message");
    s.url = WF_INTAKE_FIRST(in, root, "link_to_upstream_details", "ruleUrl");
    wf_intake_tag_set(in, &s, json_object_get(root, "tags"));
    wf_intake_grafana_state(in, &s, wf_word_among(state, "no_data") ? state : "");
    // The Test button of legacy alerting has no rule.
    s.test = strcmp(s.key, "0") == 0 && wf_word_among(state, "alerting") &&
             strcmp(wf_intake_member(in, root, "ruleName"), "Test notification") == 0;
    if (s.test)
        s.key = "";
    if (wf_word_among(state, "ok"))
        add_resolve(in, s.key);
    else if (!wf_word_among(state, "paused pending"))
        wf_intake_add(in, WF__INTAKE_ACTION__TRIGGER, &s);
    return WF_OK;
}

// An element of a top-level list is an alert, or a whole notification.
static int element_of(struct wf_intake *in, json_t *element, struct wf_err *err)
{
    if (json_object_get(element, "alerts") ||
        !*WF_INTAKE_FIRST(in, element, "fingerprint", "labels", "annotations"))
        return grafana_of(in, element, err);
    add_alert(in, element);
    return WF_OK;
}

static int alertmanager_body(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    int rc = wf_intake_each(in, root, json_is_array(root) ? element_of : group_of, err);
    // Grafana can send to this address too, and adds its organisation.
    for (size_t i = 0; i < in->n_items && !json_object_get(root, "orgId"); i++)
        in->items[i]->from_prometheus = in->items[i]->action == WF__INTAKE_ACTION__TRIGGER;
    return rc;
}

static int grafana_body(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    return wf_intake_each(in, root, json_is_array(root) ? element_of : grafana_of, err);
}

// --- any JSON ---

// Returns where the sender has a field: at the path in the query, or under the field's own name.
static const char *path_of(struct wf_intake *in, const char *name)
{
    const char *path = wf_intake_param(in, name);
    return path ? path : name;
}

static json_t *field(struct wf_intake *in, json_t *root, const char *name)
{
    return wf_mapping_follow(root, path_of(in, name));
}

static bool is_resolved(struct wf_intake *in, const char *status)
{
    const char *word = wf_intake_param(in, "resolved");
    return word ? *status && strcasecmp(status, word) == 0
                : wf_word_among(status, "resolved resolve closed close ok up recovery recovered") >
                      0;
}

static int mapped_of(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    json_t *details = field(in, root, "details"), *labels = field(in, root, "labels");
    (void)err;
    s.summary = wf_intake_text(in, field(in, root, "summary"));
    s.key = wf_intake_text(in, field(in, root, "key"));
    s.key = wf_intake_key(in, wf_text_or(s.key, wf_text_or(s.summary, in->fresh)));
    if (is_resolved(in, wf_intake_text(in, field(in, root, "status")))) {
        add_resolve(in, s.key);
        return WF_OK;
    }
    wf_intake_set_severity(in, &s, wf_intake_text(in, field(in, root, "severity")));
    s.source = wf_intake_text(in, field(in, root, "source"));
    s.details = wf_intake_lines(in, details || *s.summary ? details : root);
    if (!*s.summary)
        s.summary = WF_INTAKE_FIRST(in, root, "title", "subject", "message", "msg", "text");
    s.url = wf_intake_text(in, field(in, root, "url"));
    s.runbook_url = wf_intake_text(in, field(in, root, "runbook_url"));
    wf_intake_labels(in, &s, labels);
    if (!labels && !json_is_object(root))
        wf_intake_labels_unread(&s);
    wf_intake_tags(in, &s, field(in, root, "tags"));
    wf_intake_region(in, &s, json_string_value(json_object_get(root, "region")));
    wf_intake_add(in, WF__INTAKE_ACTION__TRIGGER, &s);
    return WF_OK;
}

// Each element of a list is an alert, unless the mapping picks elements itself: summary=0.title.
static int json_body(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    static const char *const fields[] = {"key",      "summary", "status",
                                         "severity", "details", "labels"};
    for (size_t i = 0; json_is_array(root) && i < sizeof fields / sizeof *fields; i++)
        if (field(in, root, fields[i]))
            return mapped_of(in, root, err);
    return wf_intake_each(in, root, mapped_of, err);
}

// A body that cannot be parsed always triggers. With its key, a later resolve still ends the alert.
// The summary does not replace the key, which may be in the part that could not be read.
static void add_unparsed(struct wf_intake *in)
{
    Wf__Signal s = WF__SIGNAL__INIT;
    s.details = wf_text_of_bytes(in->arena, in->body.data, in->body.len);
    const char *text = wf_body_repair_json(in->arena, s.details + strspn(s.details, " \t\r\n"));
    struct wf_bytes json = {(const uint8_t *)text, strlen(text)};
    s.summary = wf_text_or(wf_body_scan_member(in->arena, json, path_of(in, "summary")),
                           wf_arena_cut(in->arena, s.details, WF_NAME_MAX));
    if (*text != '[') { // the first alert of a list does not speak for the others
        const char *labels = wf_body_scan_member(in->arena, json, path_of(in, "labels"));
        if (!g_str_has_suffix(text, labels)) // else they may end in the middle of a value
            wf_intake_labels_text(in, &s, labels);
        s.key = wf_body_scan_member(in->arena, json, path_of(in, "key"));
        wf_intake_set_severity(in, &s,
                               wf_body_scan_member(in->arena, json, path_of(in, "severity")));
    }
    s.key = wf_intake_key(in, g_str_has_suffix(text, s.key) ? s.details : s.key);
    wf_intake_labels_unread(&s);
    wf_intake_add(in, WF__INTAKE_ACTION__TRIGGER, &s);
}

// --- the protocols ---

static int read_hook(struct wf_intake *in, const char *routing_key,
                     int (*read)(struct wf_intake *in, json_t *root, struct wf_err *err),
                     struct wf_err *err)
{
    int rc = wf_intake_admit(in, routing_key, err);
    if (rc != WF_OK)
        return rc;
    in->alerting = true;
    rc = wf_intake_alert_body(in, WF_HOOK_MEMORY_MAX, read, err);
    if (rc == WF_OK || !in->decoded || in->body.len == 0 ||
        !wf_reason_is(err->reason, WF_WHY_MALFORMED))
        return rc;
    add_unparsed(in);
    return WF_OK;
}

static int read_alertmanager(struct wf_intake *in, struct wf_err *err)
{
    return read_hook(in, in->parts[0], alertmanager_body, err);
}

static int read_grafana(struct wf_intake *in, struct wf_err *err)
{
    return read_hook(in, in->parts[0], grafana_body, err);
}

static int read_json(struct wf_intake *in, struct wf_err *err)
{
    return read_hook(in, in->parts[0], json_body, err);
}

static int named_body(struct wf_intake *in, json_t *root, struct wf_err *err)
{
    (void)err;
    wf_mapping_apply(in, wf_integration_find(in->parts[0]), root);
    return WF_OK;
}

static int read_named(struct wf_intake *in, struct wf_err *err)
{
    const struct wf_integration *tool = wf_integration_find(in->parts[0]);
    if (!tool || !tool->mapping.key)
        return wf_fail_reason(err, WF_INVALID_ARGUMENT, WF_WHY_UNKNOWN_NAME,
                              "unknown webhook: `watchfire key types` lists the URL for each tool");
    return read_hook(in, in->parts[1], named_body, err);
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

const struct wf_protocol wf_hook_alertmanager = {read_alertmanager, answer, "application/json",
                                                 NULL};
const struct wf_protocol wf_hook_grafana = {read_grafana, answer, "application/json", NULL};
const struct wf_protocol wf_hook_json = {read_json, answer, "application/json", NULL};
const struct wf_protocol wf_hook_named = {read_named, answer, "application/json", NULL};
