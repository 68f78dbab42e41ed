// SPDX-License-Identifier: Apache-2.0
// Tells people whom a cut-off node has paged that the cluster had resolved or acknowledged the alert. They were not
// on the record when the cluster sent its own update. From schema 8.
//
// - A person gets one notice for all resolved alerts of a merge, and one for all acknowledged alerts, through
//   wf_quiet_contact().
// - Only pages that a provider may have taken count.
// - Nobody is told who has heard of the end since the page, or whose response is still needed.
#ifndef WF_STATE_PAGING_SPOOL_NEEDLESS_PAGES_H
#define WF_STATE_PAGING_SPOOL_NEEDLESS_PAGES_H

#include "state/alerts/alerts.h"

// Call when the merge first records that the page, made at that time, is about the alert.
void wf_needless_page_note(struct wf_op *op, const Wf__Page *p, const struct wf_alert *a,
                           wf_unix_ms made);
// The handler of WF_DUE_NEEDLESS_PAGE.
void wf_needless_pages_fall_due(struct wf_op *op, const char *user);

#endif
