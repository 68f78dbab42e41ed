// SPDX-License-Identifier: Apache-2.0
// Shares one start and one end between an incident and its outage on the status page. From schema 10.
//
// - A time that somebody has set on one of the two also holds for the other, unless that has one of its own.
// - Otherwise the outage has the times of its posts. A duplicate's outage also ends with the kept incident.
// - An incident without a set start begins with its earliest duplicate.
// - A time is not shared if the outage or the incident would then end before it begins.
#ifndef WF_STATE_STATUS_PAGE_INCIDENT_TIMES_H
#define WF_STATE_STATUS_PAGE_INCIDENT_TIMES_H

#include "state/core/machine.h"

// Updates the stored bulletins, and the times in inc, which the caller then stores.
void wf_times_share(struct wf_op *op, Wf__Incident *inc);
// Gives a new bulletin, whose level is set, the incident's corrected times. is_first: its story has no other.
void wf_times_give_bulletin(const Wf__Incident *inc, Wf__Bulletin *b, bool is_first);
// Removes a new post's times if they only repeat the incident's corrected times, so that the outage follows those.
void wf_times_drop_repeated(const Wf__Incident *inc, Wf__StatusPost *post);

#endif
