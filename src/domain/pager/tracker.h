// SPDX-License-Identifier: Apache-2.0
// The addresses of an issue tracker and of its tickets. Pure, any thread. The arena must not fail.
#ifndef WF_PAGER_TRACKER_H
#define WF_PAGER_TRACKER_H

#include "base/arena.h"
#include "watchfire/v1/postmortem.pb-c.h"
#include "watchfire/v1/tracker.pb-c.h"

static inline bool wf_tracker_is_github(const Wf__Tracker *t)
{
    return t->type == WF__TRACKER_TYPE__GITHUB;
}

// Both return an address without a final slash. Paths such as "/issue" or "/repos" follow the second.
const char *wf_tracker_site(struct wf_arena *a, const Wf__Tracker *t);
const char *wf_tracker_api(struct wf_arena *a, const Wf__Tracker *t);

// True if the text has the form of a project of that tracker: "OPS", or "example/shop".
bool wf_tracker_is_project(const Wf__Tracker *t, const char *text, size_t len);
// True for "OPS-12" or "example/shop#12", in any project.
bool wf_ticket_is_key(const Wf__Tracker *t, const char *key);
// Returns the key of the ticket that a user has named by key, number or URL. NULL unless it is in the tracker's project.
const char *wf_ticket_key_of(struct wf_arena *a, const Wf__Tracker *t, const char *text);
// Returns what the address of a board, a queue or a list shows as its selected ticket, for wf_ticket_key_of(). Returns
// the text itself unless it is such an address on the tracker's server.
const char *wf_ticket_selected_in(struct wf_arena *a, const Wf__Tracker *t, const char *text);
// Requires wf_ticket_is_key().
const char *wf_ticket_url(struct wf_arena *a, const Wf__Tracker *t, const char *key);

// Returns the account that the tracker's settings give for a user, or NULL.
const char *wf_tracker_account_of(const Wf__Tracker *t, const char *user);

// Returns a text that differs whenever something that Watchfire stores about a ticket differs.
const char *wf_ticket_snapshot(struct wf_arena *a, Wf__ActionState state, const char *key,
                               const char *status);

#endif
