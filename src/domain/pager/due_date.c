// SPDX-License-Identifier: Apache-2.0
#include "domain/pager/due_date.h"

#include <string.h>

#include "base/text/date.h"
#include "proto/time.h"

enum { SECOND = 1000, QUARTER = 900 * SECOND, HOUR = 4 * QUARTER };
enum { WESTERNMOST = -12 * HOUR, EASTERNMOST = 14 * HOUR }; // offsets of time zones

// The console stores the last second of a local day. Zones that are 24 hours apart, such as Hawaii and Kiribati, end
// their days at the same time, so one of them has to be assumed.
wf_unix_ms wf_due_date_from_time(wf_unix_ms due_at)
{
    return (due_at + SECOND) % QUARTER == 0 ? due_at - 10 * HOUR : due_at;
}

// Returns a time on that date, or 0.
static wf_unix_ms find_near(const char *date, wf_unix_ms due_at)
{
    const wf_unix_ms times[] = {due_at + WESTERNMOST, due_at, due_at + EASTERNMOST};

    for (size_t i = 0; i < sizeof times / sizeof *times; i++)
        if (strcmp(date, WF_UTC_TEXT(times[i], WF_DUE_DATE_FORMAT)) == 0)
            return times[i];
    return 0;
}

wf_unix_ms wf_due_date_of(const Wf__Action *x)
{
    wf_unix_ms due_at = wf_timestamp_ms(x->due_at), found = find_near(x->due_date, due_at);

    return found != 0 ? found : wf_due_date_from_time(due_at);
}

bool wf_due_date_fits(const char *date, wf_unix_ms due_at)
{
    return find_near(date, due_at) != 0;
}
