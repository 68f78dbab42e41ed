// SPDX-License-Identifier: Apache-2.0
// One version of a post-mortem as a document. Markdown output keeps the Markdown of the parts and of
// action titles, and HTML output renders the parts and notes. All other text is escaped, because it
// can come from alerts. Pure, any thread.
#ifndef WF_INTAKE_DOCUMENT_H
#define WF_INTAKE_DOCUMENT_H

#include "base/buf.h"
#include "watchfire/v1/postmortem.pb-c.h"
#include "domain/wording/describe.h"

struct wf_document_options {
    Wf__DocumentFormat format;
    Wf__PostmortemVersion version;
    struct wf_time_zone zone;        // for HTML; Markdown is in UTC
    const Wf__OutageSummary *outage; // for the internal version; may be NULL
};

// Owners are shown as p has them, so the caller replaces them with display names. The public version
// has no names, timeline or actions; without a public_title, it is headed by p->title.
void wf_document_write(struct wf_buf *out, const Wf__Postmortem *p,
                       const struct wf_document_options *options);

#endif
