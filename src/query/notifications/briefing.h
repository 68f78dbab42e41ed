// SPDX-License-Identifier: Apache-2.0
// Reads what fills in the reader of a page's link. The link is the only credential, so:
//
// - A private incident shows nothing.
// - A link that went to a shared channel shows nothing.
// - A link that went to a suspended contact method, or through a suspended provider, shows nothing.
// - A service that keeps its runbooks behind a login does the same with the notes of its alerts.
#ifndef WF_STATE_READS_BRIEFING_H
#define WF_STATE_READS_BRIEFING_H

#include "base/result.h"
#include "domain/pager/briefing.h"
#include "watchfire/internal/v1/pager.pb-c.h"

struct wf_state_reader;

struct wf_page_link {
    uint64_t page;        // the number of the page that carried the link
    bool personal;        // see wf_link_is_personal()
    bool held;            // its person is deactivated, and can only answer pages
    const char *cause_id; // an alert that the reader proposes as the cause; may be NULL
};

// d is what the link shows, and must have an alert or be a notice about an outage. The reader's earlier messages stay valid.
int wf_state_briefing(struct wf_state_reader *r, struct wf_page_link link, const Wf__Delivery *d,
                      struct wf_briefing *out, struct wf_err *err);

#endif
