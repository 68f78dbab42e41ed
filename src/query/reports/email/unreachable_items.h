// SPDX-License-Identifier: Apache-2.0
// The part of the weekly email that names the people who have a shift in the coming week, and cannot be paged.
#ifndef WF_STATE_REPORTS_UNREACHABLE_ITEMS_H
#define WF_STATE_REPORTS_UNREACHABLE_ITEMS_H

#include "query/reports/tally.h"

// Appends a list to the notice, unless it would be empty. It covers the schedules that the user owns, and those that
// the user's services page.
void wf_report_unreachable(struct wf_tally *t, const char *user, Wf__Notice *notice);

#endif
