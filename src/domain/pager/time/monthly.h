// SPDX-License-Identifier: Apache-2.0
// One day of each month, such as "second tuesday". Pure functions, any thread.
#ifndef WF_PAGER_MONTHLY_H
#define WF_PAGER_MONTHLY_H

#include "base/text/value.h"
#include "domain/pager/time/hours.h"

#define WF_MONTHLY_EXAMPLES "\"second tuesday\", \"last friday\", \"day 15\" or \"last day\""

struct wf_monthly {
    int nth;     // from 1; 0: the last
    int weekday; // 1 is Monday; 0: nth counts days, and a day that a month lacks is its last day
};

// Parses the stored form. The state machine uses this, so the texts that it accepts must not change.
bool wf_monthly_parse(const char *text, struct wf_monthly *out);
// Converts what people type, such as "2nd Tue" or "the 15th of every month", to the stored form.
bool wf_monthly_normalize(const char *text, char out[WF_VALUE_SIZE]);

// Like wf_hours_within(), but the hours begin only on that day. No hours: the whole day.
bool wf_monthly_within(struct wf_monthly rule, Wf__Hours *const *hours, size_t n,
                       const struct wf_zone *zone, wf_unix_ms at, wf_unix_ms *until);

// Finds the first window that ends after a time. hours may be NULL for the whole day. False if the
// clock skips all windows in the next months.
bool wf_monthly_window(struct wf_monthly rule, const Wf__Hours *hours, const struct wf_zone *zone,
                       wf_unix_ms after, wf_unix_ms *starts, wf_unix_ms *ends);

#endif
