// SPDX-License-Identifier: Apache-2.0
#include "api/jobs/mailing.h"

#include <stdatomic.h>
#include <stdlib.h>

#include "api/core/context.h"
#include "api/core/zones.h"
#include "base/assert.h"
#include "base/telemetry/log.h"
#include "state/reports/report.h"

enum { ROUND_MS = 5 * 60 * 1000 };

struct wf_mailing {
    uv_work_t work;
    struct wf_work job;
    struct wf_api *api;
    atomic_bool stop;
    // The pool's, while it works.
    struct wf_report_ask ask;
    wf_mono_ns until;
    struct wf_state_reader *reader;
    Wf__MailReportCommand *mail;
};

static bool over(void *ctx)
{
    struct wf_mailing *m = ctx;
    return m->stop || wf_clock_mono_ns() >= m->until;
}

static void run(uv_work_t *work)
{
    struct wf_mailing *m = work->data;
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
    struct wf_api *api = ask->user;
    if (!ask->err)
        api->mailed = 0; // another one may be due
    wf_ask_free(ask);
}

static void done(uv_work_t *work, int status)
{
    struct wf_mailing *m = work->data;
    struct wf_api *api = m->api;
    struct wf_command c;
    WF_WORKING_ON(&m->job);
    (void)status; // the work is never cancelled
    if (m->mail && !m->stop) {
        wf_command_by_node(&c, api->o.node, "", WF__COMMAND__REQUEST_MAIL_REPORT, m->mail);
        c.m.sender = api->o.node;
        (void)wf_port_ask(api->o.port, wf_ask_command(&c, on_mailed, api)); // else the next round
    }
    wf_state_reader_close(m->reader);
    free(m);
    api->mailing = NULL;
    api->jobs--;
}

void wf_mailing_tick(struct wf_api *api)
{
    wf_unix_ms now = wf_api_time(api);
    struct wf_mailing *m;
    struct wf_view view;
    wf_board_view(api->o.port->board, &view);
    if (!view.leading || !view.ready || api->draining || api->mailing ||
        api->mailed == now / ROUND_MS)
        return;
    api->mailed = now / ROUND_MS;
    if (!wf_state_has_mail(api->reader) || !(m = calloc(1, sizeof *m)))
        return;
    m->work.data = api->mailing = m;
    m->api = api;
    m->job = wf_work_current();
    m->ask = (struct wf_report_ask){.now = now, .limit = {over, m}, .zone = wf_zone_read};
    api->jobs++;
    int rc = uv_queue_work(api->o.loop, &m->work, run, done);
    WF_ASSERT(rc == 0);
}

void wf_mailing_end(struct wf_api *api)
{
    if (api->mailing)
        api->mailing->stop = true;
}
