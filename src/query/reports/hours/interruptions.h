// SPDX-License-Identifier: Apache-2.0
// Joins a person's urgent pages into interruptions. The pages are in the table `urgent_pages`
// (state/outbox/notified.h); those from before schema 4 are the steps in the event log.
#ifndef WF_STATE_INTERRUPTIONS_H
#define WF_STATE_INTERRUPTIONS_H

#include "query/reports/hours/duty.h"
#include "query/reports/tally.h"

// Returns the time before which the tables of the past have nothing: that of the migration to schema
// 4, or now if it is still to come. 0 for a cluster that began with schema 4.
wf_unix_ms wf_interruptions_kept_since(struct wf_db *db, wf_unix_ms now);

struct wf_urgent_page {
    wf_unix_ms at;
    const char *user;
    int64_t alert;   // the most urgent in the message
    uint32_t alerts; // for which it is the person's first message; 0: it is a further message
    Wf__Channel channel;
    struct wf_bytes doc; // the packed alert, if the visitor wants it and it came with the page
};
struct wf_urgent_page_visitor {
    void (*visit)(void *ctx, const struct wf_urgent_page *page);
    void *ctx;
    bool wants_docs;
    // If not NULL, pages to users who are not in this JSON array may be left out.
    const char *users;
};
// Visits everybody's urgent pages in that time, oldest first.
int wf_urgent_pages_each(const struct wf_tally *t, wf_unix_ms from, wf_unix_ms until,
                         struct wf_urgent_page_visitor v, struct wf_err *err);

// Both need wf_duty_count() first.
// Adds each person's interruptions and wake-ups to their figures.
int wf_interruptions_count(struct wf_duty *d, struct wf_tally *t, struct wf_err *err);
// Answers the request, whose user is d->user.
int wf_interruptions_list(struct wf_duty *d, struct wf_tally *t,
                          const Wf__ListInterruptionsRequest *q, ProtobufCMessage **out,
                          struct wf_err *err);

#endif
