// SPDX-License-Identifier: Apache-2.0
#include "api/jobs/table.h"

#include "api/doctor/rounds.h"
#include "api/jobs/crash_alerts.h"
#include "api/jobs/mailbox_poller.h"
#include "api/jobs/mailing.h"
#include "api/jobs/modem_inbox.h"
#include "api/jobs/renewals.h"
#include "api/jobs/sip_events.h"
#include "api/jobs/slack_apps.h"
#include "api/jobs/telegram_poller.h"

#define SIDE_JOB(id)   .work = {.kind = WF_WORK_JOB, .name = {id}}
#define PAGING_JOB(id) .work = {.kind = WF_WORK_PAGING_JOB, .name = {id}}

const struct wf_api_job wf_api_jobs[] = {
    {PAGING_JOB("mailbox-scheduler"), .tick = wf_mailbox_poller_tick,
     .stop = wf_mailbox_poller_stop},
    {SIDE_JOB("report-emails"), .tick = wf_mailing_tick, .stop = wf_mailing_end},
    {PAGING_JOB("modem-replies"), .tick = wf_modem_inbox_tick},
    {PAGING_JOB("telegram-replies"), .tick = wf_telegram_poller_tick},
    {PAGING_JOB("slack-socket"), .tick = wf_slack_apps_tick, .stop = wf_slack_apps_stop},
    {PAGING_JOB("path-tests"), .tick = wf_rounds_tick, .stop = wf_rounds_stop},
    {PAGING_JOB("sip-replies"), .tick = wf_sip_events_tick},
    {PAGING_JOB("shift-planning"), .tick = wf_plans_extend},
    {PAGING_JOB("time-zones"), .tick = wf_clocks_renew},
    {PAGING_JOB("crash-alerts"), .tick = wf_crash_alerts_tick},
    {.tick = NULL},
};
