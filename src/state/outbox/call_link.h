// SPDX-License-Identifier: Apache-2.0
// A phone call cannot carry a link, so whoever answers one gets its link in a quiet message. From schema 8.
//
// - A call is answered when the person presses a key, or the provider reports that somebody has picked up.
// - Nothing is sent if another contact method of the person has a link to the alert, or is about to get one.
// - The message is an update with Page.call_page. Its link shows and answers the page of the call.
// - A server without a quorum sends none. The cluster does when it merges the call, if the alert is still open.
#ifndef WF_STATE_PAGING_DELIVERY_CALL_LINK_H
#define WF_STATE_PAGING_DELIVERY_CALL_LINK_H

#include "state/core/machine.h"

// Call whenever a page is stored.
void wf_call_link_watch(struct wf_op *op, const Wf__Page *p);
// The handler of WF_DUE_CALL_LINK. id is the number of the call's page.
void wf_call_link_fall_due(struct wf_op *op, const char *id);

// Returns the page that p's link stands for, in the arena: the call that p follows, or else p.
Wf__Page *wf_page_behind_link(struct wf_db *db, struct wf_arena *a, Wf__Page *p);
// Records that the page's link has paged the incident commander.
void wf_link_paged_commander(struct wf_op *op, Wf__Page *p);

#endif
