// SPDX-License-Identifier: Apache-2.0
// Merges what nodes took and did without a quorum, into the cluster's state or a private copy alike.
// The rules:
//
// - An item counts once, however many nodes bring it.
// - Its command is judged now, in its own caller's name. Steps and answers count from its own time.
// - A node that is behind may have taken an item from one that was removed or revoked. Such an item
//   does not count, but the copy of the node that made it still does. Of what it has taken from others
//   meanwhile, only that counts which wakes somebody, or has a routing key and was passed on only once.
//   Nor do its own pages and answers count, once it has taken any item: a thief may have shaped them.
//   A private copy also judges others' items by the oustings that its node was told.
// - An old word does not undo a newer one: it resolves no alert that was repeated since, and opens
//   none that was resolved since.
// - A source's answer that reached the log before its alert still counts (state/degraded/early_answers.h).
// - A resolve that is refused ends nothing, but the firing after it pages (state/integrations/episodes.h).
// - A person who was told that a command is done is told if it does not count, and so are the owners.
// - Provisional numbers of alerts and pages go on naming them for WF_SPOOL_KEPT_MS.
#ifndef WF_STATE_SPOOLED_H
#define WF_STATE_SPOOLED_H

#include "state/auth/givers.h"

// True if an item may have such a command. Posts have their own rules (state/degraded/posts.h).
bool wf_spooled_takes(int request_case);
// The same, if every member of a cluster with that schema can also merge the command.
bool wf_spooled_takes_at(int request_case, int schema);
// Returns what the command is to wake somebody for, in one line, or NULL.
const char *wf_spooled_alarm(struct wf_arena *a, const Wf__Command *c);
// Returns what a person answers with the command, or UNSPECIFIED.
Wf__Answer wf_spooled_answer(const Wf__Command *c);
// True if a person may acknowledge, snooze or resolve with the command.
bool wf_spooled_stops_paging(const Wf__Command *c);
// Returns an item's share of the WF_INTAKE_MAX of a command; more than that if it is malformed.
size_t wf_spooled_cost(const Wf__SpoolItem *item);

// True if no other node has passed the item on.
static inline bool wf_spooled_is_own(const Wf__SpoolItem *item)
{
    return item->good_at == UINT64_MAX;
}

// In a private copy the response is the Result of the last item's command.
void wf_spooled_merge(struct wf_op *op, const Wf__SpoolCommand *c);
// Notes in an item that the copy has just merged whose word it is. The name belongs to the copy. Moves the message of
// a private page out of c, which is the item's command.
void wf_spooled_promise(struct wf_state *copy, struct wf_arena *a, const Wf__Command *c,
                        Wf__SpoolItem *item);
void wf_spooled_signal(struct wf_op *op, const Wf__SignalCommand *c);

// Return the number of the row that a number stands for.
int64_t wf_spooled_alert(struct wf_db *db, int64_t number);
int64_t wf_spooled_page(struct wf_db *db, int64_t number);

// The command, if it is an item's, has opened or repeated that alert.
void wf_spooled_names(struct wf_op *op, int64_t alert);
// The command, if it is an item's, counts as that person's word on that alert; 0: on none, or several.
void wf_spooled_heed(struct wf_op *op, const char *person, int64_t alert);
// Adds an item's region and time to a record, and returns the sentence with them.
const char *wf_spooled_mark(struct wf_op *op, Wf__PagerRecord *r, const char *sentence);

#endif
