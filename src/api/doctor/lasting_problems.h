// SPDX-License-Identifier: Apache-2.0
// Decides which self-monitoring alerts should open and resolve, from the findings of a whole
// diagnosis. It does no I/O. The rules:
//
// - The findings of one cause share an alert, which is urgent if one of them is.
// - An alert opens, resolves or changes its urgency once the findings have differed from it for a
//   while. So an alert that somebody resolves comes back if its problem lasts.
// - No alert opens for a cause that already has its own alert.
#ifndef WF_API_LASTING_PROBLEMS_H
#define WF_API_LASTING_PROBLEMS_H

#include <glib.h>

#include "api/doctor/diagnosis.h"

// Needs d->alerts, and d's complete findings without the advice. *streaks is NULL at first, and is
// replaced by each call. The result is in d's arena.
Wf__ProblemsCommand wf_lasting_problems(GHashTable **streaks, struct wf_diagnosis *d,
                                        uint64_t now_ms, uint64_t lasting_ms);

#endif
