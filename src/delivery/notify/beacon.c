// SPDX-License-Identifier: Apache-2.0
#include "delivery/notify/beacon.h"

#include <glib.h>
#include <stdlib.h>

#include "base/limits/probes.h"
#include "base/telemetry/log.h"
#include "base/work/set_aside.h"
#include "delivery/notify/courier.h"
#include "cluster/port/settings.h"
#include "state/members/problem_alerts.h"
#include "query/forecast/pageable.h"
#include "state/paging.h"

enum { TRIES = 4 }; // in the time of one heartbeat, while they fail

struct wf_beacon {
    struct wf_sender_options o;
    struct wf_courier *courier;
    const char *region;
    const char *pattern; // of a settings snapshot; NULL: there is no heartbeat
    char *url;           // a secret: it is in no log
    uint64_t every_ms, next;
    bool flying, failing;
    bool had_operator; // with a contact method, at any time since the start
    bool withheld;
    struct wf_pulse_metrics metric;
};

static pthread_mutex_t failure_lock = PTHREAD_MUTEX_INITIALIZER;
static char last_failure[200] = "the server's log has the error";

const char *wf_beacon_failure(struct wf_arena *a)
{
    pthread_mutex_lock(&failure_lock);
    const char *text = wf_arena_text(a, last_failure);
    pthread_mutex_unlock(&failure_lock);
    return text;
}

static void note_failure(const struct wf_dispatch_end *end)
{
    pthread_mutex_lock(&failure_lock);
    if (end->failure)
        g_strlcpy(last_failure, end->failure, sizeof last_failure);
    else
        g_snprintf(last_failure, sizeof last_failure, "HTTP %u", (unsigned)end->status);
    pthread_mutex_unlock(&failure_lock);
}

static void on_back(void *beacon, const struct wf_dispatch_end *end)
{
    struct wf_beacon *p = beacon;
    bool failed = end->failure || end->status / 100 != 2;
    if (failed && !p->failing)
        wf_log(WF_LOG_WARN, "pager.heartbeat_url does not accept the heartbeat",
               end->failure ? "why" : "status",
               end->failure ? end->failure : wf_log_u((unsigned)end->status), NULL);
    else if (!failed && p->failing)
        wf_log(WF_LOG_INFO, "pager.heartbeat_url accepts the heartbeat again", NULL);
    wf_metric_add(failed ? p->metric.failures : p->metric.sent, 1);
    if (failed) {
        note_failure(end);
        p->next = uv_now(p->o.loop) + p->every_ms / TRIES;
    }
    p->failing = failed;
    wf_metric_set(p->metric.failing, failed);
    p->flying = false;
}

// The view stays as it is when the consensus thread is stuck; the state's age does not.
static bool is_well(const struct wf_beacon *p)
{
    struct wf_board *board = p->o.port->board;
    int64_t age = wf_board_age_ms(board);
    struct wf_view view;
    wf_board_view(board, &view);
    return view.ready && age >= 0 && age < WF_PULSE_LATE_MS &&
           wf_state_settled(p->o.reader, wf_board_time(board) - WF_PULSE_LATE_MS);
}

// Only the missing heartbeat can tell anybody that the operators cannot be paged. A cluster whose
// operators have yet to add a contact method raises no such alarm.
static bool must_withhold(struct wf_beacon *p)
{
    struct wf_operator_paging paging;
    struct wf_err err;
    if (wf_state_operator_paging(p->o.reader, wf_board_time(p->o.port->board), &paging, &err) !=
        WF_OK)
        return true;
    p->had_operator |=
        wf_has_contact(&paging.any) || wf_state_has_worked(p->o.reader, WF_SUBJECT_OPERATORS);
    bool withheld = p->had_operator && !wf_can_be_paged(&paging.any);
    if (withheld && !p->withheld)
        wf_log(WF_LOG_WARN, "the external heartbeat stops, because no operator can be paged", "why",
               wf_is_reached(&paging.any)    ? "only email is left, which wakes nobody"
               : wf_has_contact(&paging.any) ? "no working provider sends to their contact methods"
                                             : "they have no contact method for urgent pages",
               NULL);
    else if (!withheld && p->withheld)
        wf_log(WF_LOG_INFO, "the external heartbeat resumes, because an operator can be paged",
               NULL);
    p->withheld = withheld;
    return withheld;
}

// A new URL gets its first heartbeat at once.
static void follow_settings(struct wf_beacon *p)
{
    const char *pattern = wf_settings_now()->heartbeat_url;
    if (g_strcmp0(pattern, p->pattern) == 0)
        return;
    p->pattern = pattern;
    p->next = 0;
    p->failing = false;
    g_clear_pointer(&p->url, g_free);
    if (!pattern) {
        wf_metric_hide(p->metric.failing);
        return;
    }
    GString *own = g_string_new(pattern);
    g_string_replace(own, "{region}", p->region, 0);
    g_string_replace(own, "{node}", p->o.node, 0);
    p->url = g_string_free(own, false);
    wf_metric_set(p->metric.failing, 0);
}

uint64_t wf_beacon_due(const struct wf_beacon *p)
{
    return p->url ? p->next : UINT64_MAX;
}

void wf_beacon_beat(struct wf_beacon *p)
{
    static const struct wf_work job = {.kind = WF_WORK_JOB, .name = "external-heartbeat"};
    if (!p || p->flying || wf_is_set_aside(&job))
        return;
    WF_WORKING_ON(&job);
    follow_settings(p);
    if (!p->url || uv_now(p->o.loop) < p->next || !is_well(p))
        return;
    if (must_withhold(p)) {
        p->next = uv_now(p->o.loop) + p->every_ms / TRIES;
        return;
    }
    p->next = uv_now(p->o.loop) + p->every_ms;
    p->flying = wf_courier_send(p->courier, &(struct wf_dispatch){.url = p->url},
                                WF_SOUNDING_WAIT_MS, on_back, p) != NULL;
}

struct wf_beacon *wf_beacon_new(const struct wf_sender_options *o, const char *region,
                                unsigned seconds)
{
    struct wf_beacon *p = calloc(1, sizeof *p);
    if (!p || !(p->courier = wf_courier_new(o->loop, o->ca))) {
        free(p);
        return NULL;
    }
    p->o = *o;
    p->every_ms = seconds * 1000;
    p->region = region;
    wf_pulse_metrics_init(&p->metric, o->metrics, NULL);
    wf_metric_hide(p->metric.failing);
    follow_settings(p);
    return p;
}

void wf_beacon_close(struct wf_beacon *p)
{
    if (!p)
        return;
    wf_courier_close(p->courier);
    g_free(p->url);
    free(p);
}
