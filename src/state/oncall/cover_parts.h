// SPDX-License-Identifier: Apache-2.0
// Answers to all cover requests of somebody's time off, and to a part of a request's hours. Since schema 4.
#ifndef WF_STATE_COVER_PARTS_H
#define WF_STATE_COVER_PARTS_H

#include "state/core/machine.h"

// True if an ID in a request to accept or decline names time off.
bool wf_is_time_off_id(const struct wf_op *op, const char *id);

// The hours that are not accepted become new requests.
void wf_cover_accept_parts(struct wf_op *op, const Wf__AcceptShiftRequest *r);

// Lists the requests of time off that the caller may answer: those to the caller, and the open ones in the caller's
// schedules; or, unless schedule is "", in that schedule. Those that the caller has declined count only if there are no
// others. Refuses if there are none.
size_t wf_need_time_off_requests(struct wf_op *op, const char *id, const char *schedule,
                                 Wf__Override ***out);

#endif
