// SPDX-License-Identifier: Apache-2.0
// Reads the outage that the page behind a personal link shows. The results are in the reader's arena.
#ifndef WF_STATE_READS_LINK_OUTAGE_H
#define WF_STATE_READS_LINK_OUTAGE_H

#include "domain/pager/link_outage.h"
#include "state/core/queries/reader.h"
#include "watchfire/internal/v1/pager.pb-c.h"

struct wf_link_subject {
    const char *user;
    const Wf__Alert *alert;       // the page's alert if it has a service, or NULL
    const Wf__Incident *incident; // the page's incident if the link may show it, or NULL
    bool offers_command;          // the page asks the reader to command that incident
    const char *cause_id;         // an alert that the reader proposes instead of their own, or ""
    const char *asked_about;      // the cause or place hold that the page asks about, or ""
};

struct wf_link_outage wf_link_outage_of_page(struct wf_state_reader *r,
                                             const struct wf_link_subject *s);
// Requires wf_notice_has_outage_link().
struct wf_link_outage wf_link_outage_of_notice(struct wf_state_reader *r, const Wf__Page *notice);

#endif
