// SPDX-License-Identifier: Apache-2.0
// Whoever is paged for a restricted service can resolve and silence it (state/services/restriction.h). So people
// from outside cannot put themselves on call in a schedule that pages for such a service.
#ifndef WF_STATE_RESTRICTED_SHIFTS_H
#define WF_STATE_RESTRICTED_SHIFTS_H

#include "state/core/machine.h"

// Refuses with TEAM_RESTRICTED, unless the caller is in the schedule's layers, owns it, is an admin, or has the
// team's rights for each restricted service that uses it. Unknown schedules pass.
bool wf_need_open_schedule(struct wf_op *op, const char *schedule);

#endif
