// SPDX-License-Identifier: Apache-2.0
#include "base/text/date.h"

#include <time.h>

char *wf_date_text(wf_unix_ms t, enum wf_date_zone zone, const char *format,
                   char out[WF_DATE_TEXT_SIZE])
{
    time_t seconds = t / 1000;
    struct tm tm;

    if (zone == WF_DATE_PROCESS_ZONE)
        tzset();
    if (!(zone == WF_DATE_UTC ? gmtime_r(&seconds, &tm) : localtime_r(&seconds, &tm)) ||
        strftime(out, WF_DATE_TEXT_SIZE, format, &tm) == 0)
        *out = '\0';
    return out;
}
