// SPDX-License-Identifier: Apache-2.0
// A noisy week, and the requests of the weekly review.
#ifndef WF_TESTS_REVIEW_RIG_H
#define WF_TESTS_REVIEW_RIG_H

#include "state/paging_rig.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

#include "state/core/machine.h"
#include "state/alerts/alerts.h"
#include "query/reports/report.h"

// The rig begins on Saturday 30 June 2012 at 03:18 UTC.
enum { MINUTE = 60, HOUR = 3600, DAY = 24 * HOUR, WEEK = 7 * DAY };
enum { MONDAY = 2 * DAY - 3 * HOUR - 18 * MINUTE };

static inline bool never(void *ctx)
{
    (void)ctx;
    return false;
}

static inline int zone(const char *name, wf_unix_ms from, wf_unix_ms to, struct wf_zone *out,
                       struct wf_err *err)
{
    (void)from, (void)to;
    *out = (struct wf_zone){.n = 1};
    out->parts[0].offset = strcmp(name, "Asia/Tokyo") == 0 ? 9 * HOUR * 1000 : 0;
    return strcmp(name, "Atlantis") == 0 ? wf_fail(err, WF_INVALID_ARGUMENT, "no zone") : WF_OK;
}

#define ASK (&(struct wf_report_ask){"ada", rig.w.now, {never, NULL}, zone})

// Returns NULL after an error.
static inline const void *report(const ProtobufCMessage *request)
{
    ProtobufCMessage *response;

    while (next_message())
        continue;
    return wf_state_report(rig.w.r, ASK, request, &response, &rig.w.err) == WF_OK ? response : NULL;
}

#define REVIEW(...)                                                                                \
    ({                                                                                             \
        Wf__GetPagerReviewRequest q = WF__GET_PAGER_REVIEW_REQUEST__INIT;                          \
        __VA_ARGS__;                                                                               \
        (const Wf__GetPagerReviewResponse *)report(&q.base);                                       \
    })
#define LISTED(which, ...)                                                                         \
    ({                                                                                             \
        Wf__ListReportAlertsRequest q = WF__LIST_REPORT_ALERTS_REQUEST__INIT;                      \
        q.figure = WF__REPORT_FIGURE__##which;                                                     \
        __VA_ARGS__;                                                                               \
        ((const Wf__ListReportAlertsResponse *)report(&q.base))->total;                            \
    })

// "NIGHTS/INTERRUPTIONS after NIGHTS/INTERRUPTIONS".
static inline const char *shown(const Wf__ReviewFigures *f)
{
    static char text[64];

    snprintf(text, sizeof text, "%u/%u after %u/%u", f->disturbed_nights, f->interruptions,
             f->previous_disturbed_nights, f->previous_interruptions);
    return text;
}

static inline void signal_at(int64_t s, const char *action, const char *key, const char *summary,
                             const char *more)
{
    until(s);
    ok(NULL, "intake",
       "'key_hash':" KEY ",'items':[{'action':'INTAKE_ACTION_%s','signal':{'key':'%s',"
       "'summary':'%s'%s}}]",
       action, key, summary, more);
}

static inline void fires(int64_t s, int64_t lasts, const char *summary)
{
    signal_at(s, "TRIGGER", summary, summary, "");
    signal_at(s + lasts, "RESOLVE", summary, "", "");
}

static inline int newest_alert(void)
{
    return (int)wf_db_int(&rig.w.s->db, 0, "SELECT max(id) FROM alerts", "");
}

// Twelve replicas fall behind within seconds, and recover one by one after 40 minutes.
static inline void storm(int64_t s)
{
    char name[32];

    for (int i = 0; i < 24; i++) {
        snprintf(name, sizeof name, "Replica lag on db-%d", i % 12);
        signal_at(s + i / 12 * 40 * MINUTE + i % 12, i < 12 ? "TRIGGER" : "RESOLVE", name, name,
                  ",'labels':[{'name':'alertname','value':'ReplicaLag'}]");
    }
}

static inline void play_week(int64_t monday)
{
    for (int day = 0; day < 4; day++)
        fires(monday + day * DAY + 3 * HOUR, 130 + day * 15, "Backup job late");
    storm(monday + 4 * DAY + 2 * HOUR);
    for (int i = 0; i < 6; i++) // the later ones inherit part of a wait from the earlier ones
        fires(monday + 4 * DAY + 14 * HOUR + i * 250, 200, "Checkout is slow");
    until(monday + WEEK);
}

static inline void set_up(void)
{
    contact("sam", "NTFY", AFTER(0));
    contact("tia", "NTFY", AFTER(0));
    steps(STEP("sam", 3600) "," STEP("tia", 3600));
    ok("ada", "create_team", "'team':{'name':'ops'}");
    ok("ada", "update_service", "'service':{'name':'web','team':'ops'}");
}

#endif
