// SPDX-License-Identifier: Apache-2.0
#include "base/work/work.h"

#include <string.h>

#include "base/text/utf8.h"

static const struct wf_work_traits traits[WF_WORK_KINDS] = {
    [WF_WORK_UNKNOWN] = {"unknown", "unknown work", NULL, "", 0},
    [WF_WORK_PROBE] = {"probe", "probe $s", "all probes",
                       "This server would not notice an outage there", 3},
    [WF_WORK_PROVIDER] = {"provider", "provider $n", NULL,
                          "Its pages go through another server or provider, if there is one", 2},
    [WF_WORK_HEALTH_CHECK] = {"provider", "the health check of provider $s",
                              "all provider health checks", "Pages are still sent", 3},
    [WF_WORK_PAGE_TEXT] = {"page-text", "the text of pages for service $s", "the text of all pages",
                           "These pages are sent without the alert's text", 3},
    [WF_WORK_MESSAGE] = {"message", "$n messages through provider $s", "all $n messages",
                         "These messages fail", 3},
    [WF_WORK_WEBHOOK] = {"webhook", "webhook $s", "all outgoing webhooks", "Deliveries wait", 3},
    [WF_WORK_STAKEHOLDER] = {"stakeholder", "updates to stakeholder $s",
                             "updates to all stakeholders", "Deliveries fail and are retried", 3},
    [WF_WORK_PRIMARY_PAGER] = {"primary-pager", "primary pager $n", NULL, "Requests to it fail", 0},
    [WF_WORK_MAILBOX] = {"mailbox", "mailbox $s", "all mailboxes",
                         "Emails stay unread and open no alerts", 3},
    [WF_WORK_MARKDOWN] = {"markdown", "the formatting of one text", "the formatting of all text",
                          "Its Markdown is shown as typed", 3},
    [WF_WORK_STATUS_PAGE] = {"status-page", "the status page", NULL,
                             "The page is unavailable, and its mirror is not updated", 0},
    [WF_WORK_JOB] = {"job", "background job $n", NULL, "The job does not run", 0},
    [WF_WORK_SNAPSHOT] = {"job", "snapshots", NULL,
                          "Its Raft log keeps growing, and redacted text stays on its disk", 0},
    [WF_WORK_CALL] = {"api", "$n calls by $s", "all $n calls", "These calls are refused", 3},
    [WF_WORK_ROUTE] = {"http", "one client's requests to $n", "all requests to $n",
                       "These requests get HTTP 503", 3},
    [WF_WORK_ALERT_REQUEST] = {"alert-request", "an alert request from $n",
                               "all alert requests from $n",
                               "With a valid key, such a request opens an alert without its text",
                               2},
    [WF_WORK_SETTINGS] =
        {"settings", "the $s cluster settings", NULL,
         "It uses the last settings that worked, or else only its own configuration", 0},
    [WF_WORK_PAGE] = {"page", "page $s", NULL, "That page fails, and its alert escalates", 0},
    [WF_WORK_PRIVATE_COPY] = {"private-copy", "its $s copy of the state for degraded mode", NULL,
                              "Without a quorum, it sends no updates, and may send no pages", 0},
};

const struct wf_work_traits *wf_work_traits_of(enum wf_work_kind kind)
{
    return &traits[kind];
}

struct wf_work wf_work_of(enum wf_work_kind kind, const char *name, const char *subject,
                          uint64_t version)
{
    struct wf_work work = {.kind = kind, .version = version};
    wf_utf8_copy(work.name, sizeof work.name, name);
    wf_utf8_copy(work.subject, sizeof work.subject, subject);
    return work;
}

const char *wf_work_describe(const struct wf_work *work, char out[WF_WORK_DESCRIPTION_SIZE])
{
    const struct wf_work_traits *t = &traits[work->kind];
    char *end = out;
    for (const char *p = t->all && strcmp(work->subject, WF_WORK_ALL) == 0 ? t->all : t->one; *p;
         p++) {
        if (*p == '$')
            end = stpcpy(end, *++p == 'n' ? work->name : work->subject);
        else
            *end++ = *p;
    }
    *end = '\0';
    return out;
}
