// SPDX-License-Identifier: Apache-2.0
#include "config/code/history.h"

#include <string.h>

#include "base/limits/replay.h"
#include "config/code/lines.h"
#include "net/rpc/json.h"
#include "proto/time.h"

enum { DAY_MS = 86400000 };

void wf_old_history_init(struct wf_old_history *h)
{
    *h = (struct wf_old_history){
        .pager = "", .alerts = g_ptr_array_new(), .timelines = g_ptr_array_new()};
    wf_arena_init_sure(&h->arena);
}

void wf_old_history_free(struct wf_old_history *h)
{
    g_ptr_array_unref(h->alerts);
    g_ptr_array_unref(h->timelines);
    wf_arena_free(&h->arena);
}

static wf_unix_ms time_of(const Wf__PastAlert *alert)
{
    return wf_timestamp_ms(alert->triggered_at);
}

static int by_time(const void *a, const void *b)
{
    wf_unix_ms x = time_of(*(Wf__PastAlert *const *)a), y = time_of(*(Wf__PastAlert *const *)b);
    return (x > y) - (x < y);
}

int wf_old_history_read(struct wf_old_history *h, const struct wf_schema *schema,
                        struct wf_bytes text, struct wf_err *err)
{
    struct wf_lines lines = wf_lines_of(text);
    size_t read = 0;
    bool complete = false;

    while (wf_lines_next(&lines)) {
        ProtobufCMessage *m = NULL;
        int rc = wf_json_read(schema, &wf__history_line__descriptor, lines.text, lines.len,
                              &h->arena, &m, err);
        const Wf__HistoryLine *line = (void *)m;
        if (read == 0 && (rc != WF_OK || !(g_str_equal(line->pager, "opsgenie") ||
                                           g_str_equal(line->pager, "pagerduty"))))
            break;
        if (rc != WF_OK)
            return wf_wrap(err, WF_INVALID_ARGUMENT,
                           "line %zu is damaged, so run dump-pager.sh again to repair it",
                           lines.number);
        if (read == 0)
            h->pager = line->pager;
        if (line->alert)
            g_ptr_array_add(h->alerts, line->alert);
        if (line->timeline)
            g_ptr_array_add(h->timelines, line->timeline);
        complete = read > 0 && line->lines == read;
        h->recipients_when_due = line->recipients_when_due;
        read++;
    }
    if (read == 0)
        return wf_fail(
            err, WF_INVALID_ARGUMENT,
            "this is no alert history: create one with `dump-pager.sh PAGER --history FILE`");
    if (!complete)
        return wf_fail(err, WF_INVALID_ARGUMENT,
                       "the history is incomplete: run dump-pager.sh with the same --history file "
                       "to finish it");
    g_ptr_array_sort(h->alerts, by_time);
    return WF_OK;
}

static void replace_id(GHashTable *names, const char *kind, const char **id)
{
    g_autofree char *key = g_strconcat(kind, " ", *id, NULL);
    const Wf__ImportedName *found = g_hash_table_lookup(names, key);
    *id = found ? found->name : "";
}

void wf_old_history_name(struct wf_old_history *h, const Wf__ImportReport *report)
{
    g_autoptr(GHashTable) names = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);

    for (size_t i = 0; i < report->n_names; i++)
        g_hash_table_insert(
            names, g_strconcat(report->names[i]->kind, " ", report->names[i]->old_id, NULL),
            report->names[i]);
    for (unsigned i = 0; i < h->alerts->len; i++) {
        Wf__PastAlert *alert = h->alerts->pdata[i];
        alert->integration = alert->service;
        replace_id(names, "integration", &alert->service);
        for (size_t k = 0; k < alert->n_pages; k++)
            replace_id(names, "user", &alert->pages[k]->user);
    }
    for (unsigned i = 0; i < h->timelines->len; i++) {
        Wf__PastTimeline *t = h->timelines->pdata[i];
        replace_id(names, "schedule", &t->schedule);
        for (size_t k = 0; k < t->n_shifts; k++)
            replace_id(names, "user", &t->shifts[k]->user);
    }
}

// A batch has the alerts of at most a day, and the shifts of three days for their escalation.
Wf__ReplayAlertsRequest wf_old_history_batch(struct wf_old_history *h, size_t from)
{
    Wf__ReplayAlertsRequest q = WF__REPLAY_ALERTS_REQUEST__INIT;
    size_t most = MIN(h->alerts->len - from, WF_REPLAY_ALERTS_MAX), bytes = 0;

    q.pager = h->pager;
    q.recipients_when_due = h->recipients_when_due;
    q.alerts = (Wf__PastAlert **)h->alerts->pdata + from;
    wf_unix_ms start = time_of(q.alerts[0]);
    while (q.n_alerts < most && bytes < WF_REPLAY_BYTES &&
           time_of(q.alerts[q.n_alerts]) < start + DAY_MS)
        bytes += wf__past_alert__get_packed_size(q.alerts[q.n_alerts++]);
    q.timelines =
        (Wf__PastTimeline **)wf_arena_calloc(&h->arena, h->timelines->len + 1, sizeof(void *));
    for (; q.n_timelines < h->timelines->len; q.n_timelines++) {
        const Wf__PastTimeline *all = h->timelines->pdata[q.n_timelines];
        Wf__PastTimeline *t = q.timelines[q.n_timelines] =
            wf_arena_message(&h->arena, all->base.descriptor);
        t->schedule = all->schedule;
        t->shifts = (Wf__PastShift **)wf_arena_calloc(&h->arena, all->n_shifts + 1, sizeof(void *));
        for (size_t i = 0; i < all->n_shifts; i++)
            if (wf_timestamp_ms(all->shifts[i]->ends_at) > start &&
                wf_timestamp_ms(all->shifts[i]->starts_at) < start + 3LL * DAY_MS)
                t->shifts[t->n_shifts++] = all->shifts[i];
    }
    return q;
}
