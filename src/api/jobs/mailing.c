// SPDX-License-Identifier: Apache-2.0
// The leader looks every five minutes for reports that are due, writes them one by one on the pool, and
// proposes them (state/notices/report_mail.h). Front thread.
#include <stdatomic.h>

#include "api/core/zones.h"
#include "api/jobs/jobs.h"
#include "base/assert.h"
#include "base/telemetry/log.h"
#include "query/reports/report.h"

struct mailing {
    uv_work_t work;
    struct wf_work job;
    struct wf_api *api;
    int64_t round; // in which it has looked last
    bool writing;
    atomic_bool stop; // the node stops: a report that is being written is given up
    // The pool's, while it works.
    struct wf_report_ask ask;
    wf_mono_ns until;
    struct wf_state_reader *reader;
    Wf__MailReportCommand *mail;
};

static bool over(void *ctx)
{
    struct mailing *m = ctx;
    return m->stop || wf_clock_mono_ns() >= m->until;
}

static void run(uv_work_t *work)
{
    struct mailing *m = work->data;
    struct wf_err err;
    WF_WORKING_WITHIN(&m->job, WF_HANG_SLOW);
    m->until = wf_clock_mono_ns() + WF_REPORT_MS * 1000000ull;
    if (wf_state_reader_open(&m->reader, m->api->o.state, &err) == WF_OK &&
        wf_state_report_due(m->reader, &m->ask, &m->mail, &err) == WF_OK)
        return;
    wf_log(WF_LOG_WARN, "failed to email reports", "why", err.msg, NULL);
    m->mail = NULL;
}

static void on_mailed(struct wf_ask *ask)
{
    struct mailing *m = ask->user;
    if (!ask->err)
        m->round = 0; // another one may be due
    wf_ask_free(ask);
}

static void done(uv_work_t *work, int status)
{
    struct mailing *m = work->data;
    struct wf_api *api = m->api;
    struct wf_command c;
    WF_WORKING_ON(&m->job);
    (void)status; // the work is never cancelled
    if (m->mail && !m->stop) {
        wf_command_by_node(&c, api->o.node, "", WF__COMMAND__REQUEST_MAIL_REPORT, m->mail);
        c.m.sender = api->o.node;
        (void)wf_port_ask(api->o.port, wf_ask_command(&c, on_mailed, m)); // else the next round
    }
    wf_state_reader_close(m->reader);
    m->reader = NULL;
    m->mail = NULL;
    m->writing = false;
    api->jobs--;
}

static void tick(struct wf_api *api, void *state)
{
    struct mailing *m = state;
    wf_unix_ms now = wf_api_time(api);
    struct wf_view view;
    wf_board_view(api->o.port->board, &view);
    if (!view.leading || !view.ready || api->draining || m->writing ||
        m->round == now / WF_REPORT_ROUND_MS)
        return;
    m->round = now / WF_REPORT_ROUND_MS;
    if (!wf_state_has_mail(api->reader))
        return;
    m->writing = true;
    m->work.data = m;
    m->api = api;
    m->job = wf_work_current();
    m->ask = (struct wf_report_ask){.now = now, .limit = {over, m}, .zone = wf_zone_read};
    api->jobs++;
    int rc = uv_queue_work(api->o.loop, &m->work, run, done);
    WF_ASSERT(rc == 0);
}

static void stop(struct wf_api *api, void *state)
{
    (void)api;
    ((struct mailing *)state)->stop = true;
}

const struct wf_api_job wf_mailing_job = {.work = {.kind = WF_WORK_JOB, .name = "report-emails"},
                                          .size = sizeof(struct mailing),
                                          .tick = tick,
                                          .stop = stop};
