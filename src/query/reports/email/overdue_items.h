// SPDX-License-Identifier: Apache-2.0
// The part of Monday's email that lists overdue post-mortems and action items.
#ifndef WF_STATE_REPORTS_OVERDUE_ITEMS_H
#define WF_STATE_REPORTS_OVERDUE_ITEMS_H

#include "query/reports/tally.h"

// Appends what is overdue now, the oldest first. An action that has a team is listed for that team's owner. Anything
// else is listed for the owners of the incident's services, and of the teams of the person who owns the work.
void wf_report_overdue(struct wf_tally *t, const char *user, Wf__Notice *notice);

#endif
