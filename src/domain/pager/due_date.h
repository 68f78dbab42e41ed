// SPDX-License-Identifier: Apache-2.0
// The date on which an action item is due. It is the same in every time zone. Pure, any thread.
#ifndef WF_PAGER_DUE_DATE_H
#define WF_PAGER_DUE_DATE_H

#include "base/clock.h"
#include "watchfire/v1/postmortem.pb-c.h"

#define WF_DUE_DATE_FORMAT "%Y-%m-%d"

// Each returns a time on that date, to be formatted as UTC. The first is for a time that came without a date, as
// AddActionRequest.due_date describes.
wf_unix_ms wf_due_date_from_time(wf_unix_ms due_at);
wf_unix_ms wf_due_date_of(const Wf__Action *x);

// True if the text has the form "2027-01-20", and that is the date of due_at in some time zone.
bool wf_due_date_fits(const char *date, wf_unix_ms due_at);

#endif
