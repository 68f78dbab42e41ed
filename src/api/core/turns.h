// SPDX-License-Identifier: Apache-2.0
// The queue of calls. The node works on a limited number of calls at a time (WF_CALLS_AT_WORK).
// Further calls wait in a lane for each caller, and callers take turns, however many connections
// and streams they have. Front thread.
#ifndef WF_API_TURNS_H
#define WF_API_TURNS_H

#include "api/core/authorize.h"

// Changes of policies, services, silences, routes and contacts that are under way. Each may read many
// schedules or services, or compile patterns, and all of them may become one entry.
enum { WF_RULE_CHANGES_AT_WORK = 8 };

struct wf_turns;

struct wf_turns *wf_turns_new(void); // NULL: out of memory
// Requires that no call waits.
void wf_turns_free(struct wf_turns *t);

// Returns the cost of a call, in units of one change. It depends on the rows of a list, and on the
// memory that the request takes. A change of a schedule costs as much as hundreds of others.
unsigned wf_turns_cost(const struct wf_call *call);
// Count a call as started, and as answered by the node.
void wf_turns_begin(struct wf_turns *t, unsigned cost);
void wf_turns_end(struct wf_turns *t, unsigned cost);

// True if the next call must wait.
bool wf_turns_taken(const struct wf_turns *t);
// Adds a call to the queue. who is the caller, and shown the credential, which is checked again
// when the call's turn comes. RESOURCE_EXHAUSTED if the caller already has as many calls waiting as
// are left for others.
int wf_turns_wait(struct wf_turns *t, struct wf_call *call, const char *who,
                  const struct wf_credential *shown, struct wf_err *err);
// Returns the next call if the node has room for it, else NULL. The reference belongs to the caller
// of this function.
struct wf_call *wf_turns_next(struct wf_turns *t, struct wf_credential *shown);

#endif
