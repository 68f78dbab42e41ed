// SPDX-License-Identifier: Apache-2.0
// ReplayAlerts, on the pool. The real integrations read the alerts' bodies.
#include <glib.h>
#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#include "api/core/context.h"
#include "api/core/pool_call.h"
#include "api/services/rules.h"
#include "base/limits/replay.h"
#include "domain/pager/match/matcher.h"
#include "inbound/intake/intake.h"
#include "proto/names.h"
#include "proto/report_text.h"
#include "proto/time.h"
#include "query/incident/replay.h"

static const struct wf_protocol *protocol_of(const char *pager)
{
    if (strcmp(pager, "opsgenie") == 0)
        return &wf_opsgenie_create;
    return strcmp(pager, "pagerduty") == 0 ? &wf_events_alert : NULL;
}

static int admit_any_key(void *ctx, const char *key, struct wf_err *err)
{
    (void)ctx, (void)key, (void)err;
    return WF_OK;
}

// NULL unless the body is intact and triggers one alert.
static const Wf__Signal *signal_of(struct wf_arena *a, const char *pager,
                                   const Wf__PastAlert *alert, const char *body)
{
    struct wf_intake in = {.arena = a,
                           .parts = (const char *[3]){NULL},
                           .query = "apiKey=replay",
                           .body = {(const uint8_t *)body, strlen(body)},
                           .now = wf_timestamp_ms(alert->triggered_at),
                           .fresh = "replay",
                           .admit = admit_any_key};
    struct wf_err err;

    if (protocol_of(pager)->read(&in, &err) != WF_OK || in.damaged || in.n_items != 1 ||
        in.items[0]->action != WF__INTAKE_ACTION__TRIGGER)
        return NULL;
    return in.items[0]->signal;
}

static struct wf_replay_signal signals_of(struct wf_arena *a, const char *pager,
                                          const Wf__PastAlert *alert)
{
    struct wf_replay_signal s = {signal_of(a, pager, alert, alert->body), NULL};
    json_auto_t *body = s.by_name ? json_loads(alert->body, 0, NULL) : NULL;
    json_t *responders = json_object_get(body, "responders");
    bool named = false;

    for (size_t i = 0; i < json_array_size(responders); i++) {
        json_t *one = json_array_get(responders, i);
        named |= json_object_get(one, "id") && json_object_del(one, "name") == 0;
    }
    g_autofree char *text = named ? json_dumps(body, JSON_COMPACT) : NULL;
    s.by_id = text ? signal_of(a, pager, alert, wf_arena_text(a, text)) : NULL;
    return s;
}

static void put_pages(struct wf_buf *out, const Wf__ReplayedAlert *alert,
                      Wf__PastPage *const *pages, size_t n)
{
    g_autoptr(GString) text = g_string_new("");

    for (size_t i = 0; i < n; i++) {
        long long seconds =
            (wf_timestamp_ms(pages[i]->at) - wf_timestamp_ms(alert->triggered_at)) / 1000;
        g_string_append_printf(text, "%s%s after %lld s", i ? ", " : "",
                               *pages[i]->user ? pages[i]->user : pages[i]->old_name, seconds);
    }
    wf_csv_cell(out, text->str);
}

static const char CSV_HEADER[] = "id,triggered_at,stopped_at,service,summary,old_pager_paged,"
                                 "watchfire_would_page,cause,rules,alert,outcome\n";

static void put_row(struct wf_buf *out, const Wf__PastAlert *old, const Wf__ReplayedAlert *r)
{
    g_autoptr(GString) rules = g_string_new("");
    char time[WF_RFC3339_SIZE];

    for (size_t i = 0; i < r->n_rules; i++)
        g_string_append_printf(rules, "%s%s %s", i ? ", " : "", r->rules[i]->kind,
                               r->rules[i]->name);
    if (*r->unimported_rule)
        g_string_append_printf(rules, ", %s in the old pager", r->unimported_rule);
    wf_csv_cell(out, r->id);
    wf_csv_cell(out, wf_rfc3339(wf_timestamp_ms(old->triggered_at), time));
    wf_csv_cell(out, wf_rfc3339(wf_timestamp_ms(old->stopped_at), time));
    wf_csv_cell(out, old->service);
    wf_csv_cell(out, r->summary);
    put_pages(out, r, r->old_pages, r->n_old_pages);
    put_pages(out, r, r->pages, r->n_pages);
    wf_csv_cell(out, r->description);
    wf_csv_cell(out, rules->str);
    wf_csv_cell(out, old->body);
    wf_buf_printf(out, "%s\n", wf_enum_name(&wf__replay_outcome__descriptor, (int)r->outcome));
}

static int run_replay(struct wf_pool_job *job, struct wf_state_reader *reader,
                      struct wf_arena *arena)
{
    struct wf_pool_call *c = (struct wf_pool_call *)job;
    const Wf__ReplayAlertsRequest *q = (const void *)wf_call_request(c->call);
    Wf__ReplayAlertsResponse response = WF__REPLAY_ALERTS_RESPONSE__INIT;
    struct wf_replay_signal signals[WF_REPLAY_ALERTS_MAX] = {0};
    Wf__ReplayedAlert *results[WF_REPLAY_ALERTS_MAX];
    WF_SCOPED_BUF(csv, WF_RESPONSE_MAX);

    for (size_t i = 0; i < q->n_unimported_rules; i++)
        for (size_t k = 0; k < q->unimported_rules[i]->n_matchers; k++)
            if (k == WF_MATCHERS_MAX || wf_matcher_fault(q->unimported_rules[i]->matchers[k]))
                return wf_fail_reason(&job->err, WF_INVALID_ARGUMENT, WF_WHY_OUT_OF_RANGE,
                                      "unimported_rules: a rule has an invalid matcher, or too "
                                      "many: send the rules from PreviewImport");
    for (size_t i = 0; i < q->n_alerts; i++)
        signals[i] = signals_of(arena, q->pager, q->alerts[i]);
    int rc = wf_state_replay(reader, q, signals, arena, results, &job->err);
    if (rc != WF_OK)
        return rc;
    for (size_t i = 0; i < q->n_alerts; i++)
        put_row(&csv, q->alerts[i], results[i]);
    if (csv.failed)
        return wf_fail_reason(&job->err, WF_INVALID_ARGUMENT, WF_WHY_TOO_LONG,
                              "alerts: the result is too large: send fewer alerts at once");
    response.alerts = results;
    response.n_alerts = q->n_alerts;
    response.csv_header = CSV_HEADER;
    response.csv_rows = wf_buf_text(&csv);
    response.read = &c->info.m;
    wf_call_encode(c->call, &response.base, &c->response);
    return WF_OK;
}

void wf_replay_alerts(struct wf_api *api, struct wf_call *call, const struct wf_principal *who,
                      const Wf__ReadInfo *info)
{
    const Wf__ReplayAlertsRequest *q = (const void *)wf_call_request(call);

    if (!protocol_of(q->pager)) {
        wf_call_refuse(call, WF_INVALID_ARGUMENT, WF_WHY_REQUIRED,
                       "pager: must be opsgenie or pagerduty");
        return;
    }
    if (q->n_alerts > WF_REPLAY_ALERTS_MAX) {
        wf_call_refuse(call, WF_INVALID_ARGUMENT, WF_WHY_TOO_MANY,
                       "alerts: send at most " G_STRINGIFY(WF_REPLAY_ALERTS_MAX) " at once");
        return;
    }
    struct wf_pool_call *c = calloc(1, sizeof *c);
    if (c) {
        c->job.run = run_replay;
        c->job.done = wf_pool_call_done;
    }
    wf_pool_call_submit(api, WF_POOL_REPORTS, c, call, who, info);
}
