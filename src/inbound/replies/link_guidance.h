// SPDX-License-Identifier: Apache-2.0
// The runbook and the recent deploys on the page behind a link (inbound/replies/link_page.h). Pure functions,
// any thread.
#ifndef WF_REPLIES_LINK_GUIDANCE_H
#define WF_REPLIES_LINK_GUIDANCE_H

#include "inbound/replies/link_page.h"

enum wf_runbook_form {
    WF_RUNBOOK_OPEN,
    WF_RUNBOOK_FOLDED,
    WF_RUNBOOK_LINKED, // only a link to wf_link_runbook_page()
};

// True if there is a runbook, the link is personal, and the service lets a link show it.
bool wf_link_shows_runbook(const struct wf_link_view *v);

// Appends the runbook's card, or a link to the console if it needs a login, or nothing.
void wf_link_put_runbook(struct wf_buf *out, const struct wf_link_view *v,
                         enum wf_runbook_form form);

// The query string of the page that has only the runbook.
#define WF_LINK_RUNBOOK "runbook"
// Appends that page. Requires wf_link_shows_runbook().
void wf_link_runbook_page(struct wf_buf *out, const struct wf_link_view *v);

// Append the newest change as a row of facts, and the newest few as a card. Nothing without changes.
// Each text takes at most max bytes.
void wf_link_put_last_change(struct wf_buf *out, const struct wf_link_view *v, size_t max);
void wf_link_put_changes(struct wf_buf *out, const struct wf_link_view *v, size_t max);

#endif
