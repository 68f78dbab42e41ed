// SPDX-License-Identifier: Apache-2.0
// Puts the conflicts of conflict_search.h into responses. A conflict refuses nothing.
#ifndef WF_STATE_CONFLICTS_H
#define WF_STATE_CONFLICTS_H

#include "state/oncall/shift_report.h"

// Adds the conflicts that a command has caused to its shift report.
void wf_conflicts_report(struct wf_op *op, const struct wf_shift_changes *changes,
                         Wf__ShiftReport *report);

// Fills the field "conflicts" of the response to a change of a policy, or to a request for cover.
void wf_conflicts_answer(struct wf_op *op);

// Lists who is their own backup in a policy in the four weeks from that time, in the arena.
size_t wf_conflicts_of_policy(struct wf_db *db, struct wf_arena *a, const Wf__Policy *policy,
                              wf_unix_ms at, Wf__Conflict ***out);

// Lists the first max shifts in a period in which nobody is on call who can be paged, in the arena.
size_t wf_paging_gaps(struct wf_db *db, struct wf_arena *a, const char *schedule,
                      struct wf_period period, size_t max, Wf__Shift ***out);

// The API handlers have filled in the requests' times, which are not in the past.
int wf_query_conflicts(struct wf_state_reader *r, const Wf__ListConflictsRequest *q,
                       ProtobufCMessage **out, struct wf_err *err);
// Answers like wf_state_query(), but does not look for people who cannot be paged, which takes the longest.
int wf_state_shift_conflicts(struct wf_state_reader *r, const Wf__ListConflictsRequest *q,
                             ProtobufCMessage **out, struct wf_err *err);
int wf_query_cover_candidates(struct wf_state_reader *r, const Wf__ListCoverCandidatesRequest *q,
                              ProtobufCMessage **out, struct wf_err *err);
// Adds the conflicts to wf_query_cover_requests().
int wf_query_cover_requests_and_conflicts(struct wf_state_reader *r,
                                          const Wf__ListCoverRequestsRequest *q,
                                          ProtobufCMessage **out, struct wf_err *err);

// True if accepting the request would give the user no conflict, such as their own time off.
bool wf_is_free_to_cover(struct wf_db *db, struct wf_arena *a, const Wf__Override *request,
                         const char *user);

#endif
