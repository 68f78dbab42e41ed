// SPDX-License-Identifier: Apache-2.0
#include "api/doctor/problem_watch.h"

#include <string.h>

#include "api/core/pool.h"
#include "api/doctor/lasting_problems.h"
#include "base/telemetry/log.h"
#include "state/members/problem_alerts.h"
#include "query/forecast/pageable.h"

enum {
    SCANS_PER_INTERVAL = 4,
    LASTING_MIN_MS =
        10000,         // an election or a key rotation is no problem, however short the interval
    FAULTS_MAX = 2000, // of one code, to bound the memory
};

struct watch {
    struct wf_pool_job job; // first: its callbacks get its address
    struct wf_api *api;
    GHashTable *streaks;
    struct wf_problem_metrics metrics[WF_PROBLEM_CODES][2]; // warnings, then critical findings
    struct wf_operator_metrics operators;
    uint64_t next_ms, requested;
    unsigned own_faults; // a hash of this node's faults at the last scan
    bool scanning;

    // These belong to one scan.
    struct wf_ask *status;
    struct wf_diagnosis page; // the pool has it while the job is submitted
    struct wf_diagnosis all;  // the findings that are not advice
    unsigned counts[WF_PROBLEM_CODES][2], kept[WF_PROBLEM_CODES];
    bool operators_unreachable;
};

static void begin_diagnosis(struct wf_diagnosis *d, struct wf_api *api)
{
    *d = (struct wf_diagnosis){.api = api,
                               .reader = api->reader,
                               .now = wf_api_time(api),
                               .response = WF__DIAGNOSE_RESPONSE__INIT};
    wf_arena_init_sure(&d->arena);
}

static void note_working(void *d, const char *subject)
{
    wf_doctor_works(d, subject);
}

static void keep_page(struct watch *w)
{
    struct wf_diagnosis *all = &w->all;
    Wf__DiagnoseResponse *r = &all->response;
    for (size_t i = 0; i < w->page.response.n_findings; i++) {
        const Wf__DoctorFinding *f = w->page.response.findings[i];
        const struct wf_problem *row = wf_problem_by_code(f->code);
        if (row)
            w->counts[row - wf_problems][f->severity == WF__DOCTOR_SEVERITY__CRITICAL]++;
        if (f->alerting > WF__DOCTOR_ALERTING__ADVICE &&
            (!row || w->kept[row - wf_problems]++ < FAULTS_MAX))
            wf_doctor_append(all, wf_arena_clone(&all->arena, &f->base));
    }
    for (size_t i = 0; i < w->page.n_working && all->n_working < WF_WORKING_BATCH; i++)
        all->working = wf_arena_grow(&all->arena, all->working, all->n_working++,
                                     wf_arena_text(&all->arena, w->page.working[i]));
    r->next_page_token = wf_arena_text(&all->arena, w->page.response.next_page_token);
}

// As for the external heartbeat, a new cluster whose operators have no contact method yet does not count.
static int check_operators(struct watch *w, struct wf_state_reader *reader, struct wf_err *err)
{
    struct wf_operator_paging paging;
    int rc = wf_state_operator_paging(reader, w->page.now, &paging, err);
    w->operators_unreachable =
        rc == WF_OK && !wf_can_be_paged(&paging.any) &&
        (wf_has_contact(&paging.any) || wf_state_has_worked(reader, WF_SUBJECT_OPERATORS));
    return rc;
}

static int read_page(struct wf_pool_job *job, struct wf_state_reader *reader,
                     struct wf_arena *unused)
{
    struct watch *w = (struct watch *)job;
    (void)unused;
    w->page.reader = reader;
    int rc = wf_doctor_check_lists(&w->page, w->all.response.next_page_token, &job->err);
    if (rc == WF_OK && !*w->page.response.next_page_token)
        rc = wf_state_newly_working(reader, w->page.now, note_working, &w->page, &job->err);
    if (rc == WF_OK && !*w->page.response.next_page_token)
        rc = check_operators(w, reader, &job->err);
    keep_page(w);
    return rc;
}

static void set_metrics(struct watch *w)
{
    if (!w->operators.unreachable)
        wf_operator_metrics_init(&w->operators, w->api->o.metrics, NULL);
    wf_metric_set(w->operators.unreachable, w->operators_unreachable);
    for (int code = 0; code < WF_PROBLEM_CODES; code++)
        for (int critical = 0; critical < 2; critical++) {
            struct wf_problem_metrics *m = &w->metrics[code][critical];
            if (w->counts[code][critical] == 0) {
                wf_metric_hide(m->findings);
                continue;
            }
            if (!m->findings)
                wf_problem_metrics_init(m, w->api->o.metrics,
                                        WF_DOCTOR_TEXT(&w->all, "code=\"%s\",severity=\"%s\"",
                                                       wf_problems[code].code,
                                                       critical ? "critical" : "warning"));
            wf_metric_set(m->findings, w->counts[code][critical]);
        }
}

// The leader learns of this node's own faults from its report, which would take up to an interval.
static void report_own_faults(struct watch *w)
{
    const char *subject = WF_DOCTOR_TEXT(&w->all, "node %s", w->api->o.node);
    unsigned hash = 0;
    for (size_t i = 0; i < w->all.response.n_findings; i++) {
        const Wf__DoctorFinding *f = w->all.response.findings[i];
        if (f->alerting != WF__DOCTOR_ALERTING__OWN_ALERT && strcmp(f->subject, subject) == 0)
            hash += g_str_hash(f->code);
    }
    if (hash != w->own_faults)
        wf_peer_reports_request(w->api->o.reports);
    w->own_faults = hash;
}

// A failed health check or heartbeat stands for a whole interval, so a problem must last longer.
static int propose(struct watch *w, struct wf_err *err)
{
    struct wf_api *api = w->api;
    uint64_t interval = wf_peer_reports_options(api->o.reports)->interval_ms;
    struct wf_view view;
    wf_board_view(api->o.port->board, &view);
    int rc = wf_state_problem_alerts(api->reader, &w->all.arena, &w->all.alerts, err);
    if (rc != WF_OK)
        return rc;
    Wf__ProblemsCommand c = wf_lasting_problems(&w->streaks, &w->all, uv_now(api->o.loop),
                                                MAX(interval + interval / 8, LASTING_MIN_MS));
    // Members of an unsupported release may not know a problem, and would store its alert differently.
    if (view.leading && view.ready && api->o.port->board->schema >= WF_SCHEMA_SUPPORTED &&
        c.n_lasting + c.n_ended + c.n_working > 0)
        wf_doctor_propose(api, WF__COMMAND__REQUEST_PROBLEMS, &c);
    return WF_OK;
}

static void end_scan(struct watch *w)
{
    wf_arena_free(&w->page.arena);
    wf_arena_free(&w->all.arena);
    g_clear_pointer(&w->status, wf_ask_free);
    w->scanning = false;
}

static void submit(struct watch *w)
{
    if (!wf_pool_submit(w->api->pools[WF_POOL_SCANS], &w->job, 0, 1))
        end_scan(w);
}

static void on_page(struct wf_pool_job *job)
{
    struct watch *w = (struct watch *)job;
    if (w->api->draining) {
        end_scan(w);
        return;
    }
    if (job->rc == WF_OK && *w->all.response.next_page_token) {
        wf_arena_free(&w->page.arena);
        begin_diagnosis(&w->page, w->api);
        submit(w);
        return;
    }
    if (job->rc == WF_OK && propose(w, &job->err) == WF_OK) {
        set_metrics(w);
        report_own_faults(w);
    } else {
        wf_log(WF_LOG_WARN, "the checks for problems failed", "error", job->err.msg, NULL);
    }
    end_scan(w);
}

static void on_status(struct wf_ask *ask)
{
    struct watch *w = ask->user;
    const struct wf_node_ask *answer = wf_node_ask_of(ask);
    if (ask->err || w->api->draining || answer->status.self.role == WF_SPARE) {
        w->scanning = false;
        wf_ask_free(ask);
        return;
    }
    w->status = ask;
    memset(w->counts, 0, sizeof w->counts);
    memset(w->kept, 0, sizeof w->kept);
    begin_diagnosis(&w->all, w->api);
    begin_diagnosis(&w->page, w->api);
    w->page.status = &answer->status;
    wf_doctor_check_node(&w->page, answer);
    submit(w);
}

static void tick(struct wf_api *api, void *state)
{
    struct watch *w = state;
    uint64_t now = uv_now(api->o.loop);
    if (!api->o.polls || !api->o.reports || api->draining || w->scanning)
        return;
    uint64_t requested = wf_peer_reports_requested(api->o.reports);
    uint64_t period = wf_peer_reports_options(api->o.reports)->interval_ms / SCANS_PER_INTERVAL;
    if (!w->api) // the first scan waits for the other members' reports
        w->next_ms = now + period;
    w->api = api;
    if (now < w->next_ms && requested == w->requested)
        return;
    w->requested = requested;
    w->next_ms = now + period;
    w->job.run = read_page;
    w->job.done = on_page;
    w->scanning =
        wf_port_ask(api->o.port, wf_node_ask_new(WF_ASK_STATUS, NULL, on_status, w)) == WF_OK;
}

static void stop(struct wf_api *api, void *state)
{
    struct watch *w = state;
    (void)api;
    if (w->status && wf_pool_cancel(&w->job))
        end_scan(w);
    g_clear_pointer(&w->streaks, g_hash_table_unref);
}

const struct wf_api_job wf_problem_watch_job = {
    .work = {.kind = WF_WORK_JOB, .name = "problem-checks"},
    .size = sizeof(struct watch),
    .tick = tick,
    .stop = stop};
